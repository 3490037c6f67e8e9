/* menu_draw.c -- draws a menu beside its host or button; see menu.h. Its labels are plain text, without markup. */
#include "viz/screens/run/menu.h"

#include "viz/ui/rect.h"

#include <math.h>

#define ROW_HEIGHT   36.0F
#define PADDING      16.0F
#define KEY_ROOM     40.0F
#define WIDTH_MIN    150.0F
#define LABEL_WIDTH  420.0F
#define GAP          12.0F
#define SETUP_ROW    50.0F
#define SETUP_LABELS 160.0F

static const TextStyle row_style = {.size = 18, .weight = WEIGHT_SEMIBOLD, .width = LABEL_WIDTH};

static float setup_width(const Menu *menu, const ContentItem *item)
{
    return content_button_width(&menu->surface, item) + 6;
}

static Rect measure(const Menu *menu)
{
    const Content *content = &menu->content;
    Rect rect = {.w = WIDTH_MIN};
    float row = 0;
    for (uint32_t i = 0; i < content->items.count; i++) {
        const ContentItem *item = &content->items.items[i];
        float width = diagram_text_width(&menu->surface.page, row_style, text_chars(&item->text));
        if (menu->kind != MENU_SETUP) row = width + (item->action ? KEY_ROOM : 0);
        else row = item->action ? row + setup_width(menu, item) : fmaxf(width, SETUP_LABELS);
        rect.w = fmaxf(rect.w, row);
        if (menu->kind != MENU_SETUP) rect.h += ROW_HEIGHT;
        else if (!item->action) rect.h += SETUP_ROW;
    }
    return (Rect){.w = rect.w + 2 * PADDING, .h = rect.h + GAP};
}

/* A host's menu stands beside the host. Any other stands below its button, or else above it. */
static Rect place(const Menu *menu, Rect grid)
{
    Rect rect = measure(menu), anchor = menu->anchor, room = rect_inset(grid, 8, 8);
    if (anchor.w <= 0) anchor = (Rect){(room.w - rect.w) / 2, FIGURE_AREA.y, 0, 0};
    if (menu->kind <= MENU_MOVE) {
        rect.x = rect_right(anchor) + GAP;
        rect.y = anchor.y - ROW_HEIGHT;
        if (rect_right(rect) > rect_right(room)) rect.x = anchor.x - GAP - rect.w;
    } else {
        rect.x = anchor.x;
        rect.y = rect_bottom(anchor) + GAP / 2;
        if (rect_bottom(rect) > rect_bottom(room)) rect.y = anchor.y - GAP / 2 - rect.h;
    }
    rect.x = fmaxf(fminf(rect.x, rect_right(room) - rect.w), room.x);
    rect.y = fmaxf(fminf(rect.y, rect_bottom(room) - rect.h), room.y);
    return rect;
}

static void draw_row(Menu *menu, uint32_t index, Rect row)
{
    const ContentItem *item = &menu->content.items.items[index];
    Diagram *page = &menu->surface.page;
    const Theme *colors = &page->colors;
    bool is_highlighted = item->action && menu->row == index + 1;
    Rect button = rect_inset(row, 6 - PADDING, 0);
    TextStyle style = row_style;
    Point right = {rect_right(row) - 8, rect_center(row).y};
    style.on = is_highlighted ? colors->text : colors->raised;
    style.color = is_highlighted ? colors->ink : item->action ? colors->text : colors->text2;
    diagram_object(page, OBJECT_LABEL, HOST_NONE, text_chars(&item->text));
    if (is_highlighted) draw_rect(&page->list, button, 9, colors->text, STROKE_NONE);
    diagram_text(page, (Point){row.x, right.y}, style, text_chars(&item->text));
    if (item->mark == CONTENT_CHOSEN) symbol_tick(page, right, 8, style.color, 2.5F);
    style = (TextStyle){row_style.size, .align = ALIGN_CENTER, .on = style.on,
                        .color = is_highlighted ? colors->ink : colors->text3};
    diagram_text(page, right, style, text_chars(&item->value));
    if (item->action) hit_add(&menu->surface.hits, button, (uint32_t)item->action, item->argument);
}

/* In the setup, each text begins a row, and the buttons after it stand in that row. */
static void draw_items(Menu *menu, Rect rest)
{
    Rect row = {0};
    for (uint32_t i = 0; i < menu->content.items.count; i++) {
        const ContentItem *item = &menu->content.items.items[i];
        if (menu->kind != MENU_SETUP || !item->action) {
            row = rect_take_top(&rest, menu->kind == MENU_SETUP ? SETUP_ROW : ROW_HEIGHT);
            draw_row(menu, i, row);
            rect_take_left(&row, SETUP_LABELS);
            continue;
        }
        float width = setup_width(menu, item);
        Rect button = rect_inset(item->kind == CONTENT_BUTTON ? rect_take_right(&row, width)
                                                              : rect_take_left(&row, width),
                                 3, 8);
        content_draw_button(&menu->surface, item, button);
        if (menu->row == i + 1)
            draw_rect(&menu->surface.page.list, rect_inset(button, -3, -3), button.h, COLOR_NONE,
                      stroke_solid(menu->surface.page.colors.text, 1.5F));
    }
}

void menu_frame(DrawList *list, Menu *menu, const Surface *surface, Rect grid, Rect window)
{
    Diagram *page = &menu->surface.page;
    HitList *hits = &menu->surface.hits;
    diagram_begin(page, surface->source->metrics, &surface->page.palette);
    hit_clear(hits);
    page->is_dense = true;
    page->background = page->colors.raised;
    Rect rect = place(menu, grid);
    if (rect_right(rect) > grid.w)
        grid.w = rect_right(rect) + rect.x; /* a phone shrinks a wide menu */
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "menu");
    draw_rect(&page->list, rect, 12, page->background, stroke_solid(page->colors.ghost, 1.5F));
    hit_add(hits, rect, RUN_NOTHING, 0);
    draw_items(menu, rect_inset(rect, PADDING, GAP / 2));
    diagram_finish(page);
    Transform to_window = transform_fit(grid, window);
    draw_copy(list, &page->list, 0, page->list.items.count, to_window, 1);
    for (uint32_t i = 0; i < hits->items.count; i++)
        hits->items.items[i].rect = transform_rect(to_window, hits->items.items[i].rect);
}
