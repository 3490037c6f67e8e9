/* overlays.c -- draws what the shell adds to every screen: the buttons for going back and for the keys, the list of
 * keys, and the keyboard focus; see shell.h. */
#include "viz/app/shell/shell.h"

#include "viz/draw/transform.h"
#include "viz/figures/diagram/vocabulary.h"
#include "viz/ui/rect.h"

#include <math.h>

#define GRID        ((Rect){0, 0, 1280, 720})
#define KEY_ROOM    ((Rect){24, 76, 1232, 600})
#define KEYS_WIDTH  236.0F
#define ROW_MAX     40.0F
#define MARGIN_WIDE 40.0F /* the buttons have their full size in a margin of this width */

static void begin(Shell *shell)
{
    diagram_begin(&shell->page, &shell->metrics, &(ShardPalette){.theme = theme_get(shell->theme)});
    shell->page.is_dense = true;
}

static void copy_page(Shell *shell, Transform to_window)
{
    const DrawList *page = &shell->page.list;
    draw_copy(shell->drawn.list, page, 0, page->items.count, to_window, 1);
}

static void draw_button(Shell *shell, Rect margin, ShellAction action)
{
    Diagram *page = &shell->page;
    begin(shell);
    if (action == SHELL_BACK) symbol_chevron(page, (Point){0, 0}, -1, page->colors.text2);
    else
        diagram_text(page, (Point){0, 0},
                     (TextStyle){.weight = WEIGHT_SEMIBOLD,
                                 .align = ALIGN_CENTER,
                                 .color = page->colors.text3},
                     "?");
    copy_page(shell, (Transform){fmaxf(margin.w / MARGIN_WIDE, 0.7F), rect_center(margin)});
    hit_add(&shell->hits, rect_inset(margin, fminf(margin.w - 30, 0) / 2, 0), action, 0);
}

static void draw_key(Shell *shell, const Binding *binding, Rect row, Transform to_window)
{
    Diagram *page = &shell->page;
    Text keys = {0};
    TextStyle style = {.size = 18, .weight = WEIGHT_BOLD, .align = ALIGN_RIGHT};
    Point at = {row.x + KEYS_WIDTH, rect_center(row).y};
    binding_append_keys(binding, &keys);
    diagram_label(page, at, style, "%s", text_chars(&keys));
    style = (TextStyle){.size = 18, .color = page->colors.text2, .width = row.w - KEYS_WIDTH - 16};
    diagram_label(page, (Point){at.x + 16, at.y}, style, "%s", binding->help);
    if (binding->keys[0] != KEY_DIGITS && binding->keys[0] != KEY_LETTERS &&
        binding->action != SHELL_KEYS)
        hit_add(&shell->hits, transform_rect(to_window, row), binding->action, binding->argument);
    text_deinit(&keys);
}

static void draw_keys(Shell *shell)
{
    const ScreenKind *kind = shell_top(shell).kind;
    Diagram *page = &shell->page;
    Transform to_window = transform_fit(GRID, shell->window);
    ARRAY_OF(const Binding *) rows = {0};
    for (const Binding *const *table = kind->keys; *table; table++) {
        for (const Binding *row = *table; row->action && *table != quit_keys; row++) {
            if (row->keys[0] != KEY_NONE) array_push(NULL, &rows, row);
        }
    }
    for (const Binding *row = shell_keys; row->action; row++) array_push(NULL, &rows, row);
    uint32_t column = (rows.count + 1) / 2;
    float height = fminf(KEY_ROOM.h / (float)column, ROW_MAX);
    begin(shell);
    draw_clear(shell->drawn.list);
    draw_rect(shell->drawn.list, shell->window, 0, page->colors.stage, STROKE_NONE);
    diagram_label(page, (Point){40, 40}, (TextStyle){.size = 26, .weight = WEIGHT_BOLD}, "Keys: %s",
                  kind->title);
    diagram_label(page, (Point){40, 698}, (TextStyle){.size = 18, .color = page->colors.text3},
                  "Click a row to perform it. Any key closes this list.");
    for (uint32_t i = 0; i < rows.count; i++) {
        Rect row = rect_column(KEY_ROOM, i / column, 2, 8);
        row.y += height * (float)(i % column);
        row.h = height;
        draw_key(shell, rows.items[i], row, to_window);
    }
    diagram_finish(page);
    copy_page(shell, to_window);
    array_deinit(NULL, &rows);
}

void shell_draw_overlays(Shell *shell, bool leads_back)
{
    Rect margin = shell->drawn.margin;
    const Hit *focus = shell->drawn.hits
                           ? hit_find(shell->drawn.hits, shell->focus.action, shell->focus.argument)
                           : NULL;
    hit_clear(&shell->hits);
    if (shell->is_blank) {
        draw_clear(shell->drawn.list);
        draw_rect(shell->drawn.list, shell->window, 0, (Color)0x000000FF, STROKE_NONE);
    } else if (shell->shows_keys) {
        draw_keys(shell);
    } else if (focus) {
        draw_rect(shell->drawn.list, rect_inset(focus->rect, -3, -3), 8, COLOR_NONE,
                  stroke_solid(theme_get(shell->theme)->text, 2.5F));
    }
    if (shell->is_blank || shell->shows_keys || !shell->has_buttons || margin.w <= 0) return;
    if (leads_back) draw_button(shell, margin, SHELL_BACK);
    margin.x = shell->window.w - rect_right(margin);
    draw_button(shell, margin, SHELL_KEYS);
}

void shell_append_keys(const Binding *const *tables, Text *out)
{
    for (; *tables; tables++) {
        for (const Binding *row = *tables; row->action; row++) {
            if (row->keys[0] == KEY_NONE) continue;
            text_append(out, "| ");
            binding_append_keys(row, out);
            text_append(out, " | %s |\n", row->help);
        }
    }
}
