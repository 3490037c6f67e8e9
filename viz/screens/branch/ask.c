/* ask.c -- see ask.h. */
#include "viz/screens/branch/ask.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <stdarg.h>
#include <stdio.h>

#define ASK_WIDTH   760.0F
#define ASK_ROW     38.0F
#define ASK_PADDING 12.0F

AskRow *ask_add(Ask *ask, const char *format, ...)
{
    AskRow *row = &ask->rows[ask->count < ASK_ROWS ? ask->count++ : ASK_ROWS - 1];
    va_list args;
    va_start(args, format);
    vsnprintf(row->words, sizeof(row->words), format, args);
    va_end(args);
    row->about[0] = '\0';
    return row;
}

void ask_step(Ask *ask, int direction)
{
    if (ask->count == 0) return;
    ask->chosen = (ask->chosen + ask->count + (direction > 0 ? 1 : ask->count - 1)) % ask->count;
}

static void draw_answer(Diagram *page, const Ask *ask, Rect rect, uint32_t index)
{
    const AskRow *row = &ask->rows[index];
    bool is_chosen = ask->chosen == index;
    TextStyle faint = {.size = TEXT_SIZE_DENSE,
                       .color = is_chosen ? page->colors.ink : page->colors.text2,
                       .on = is_chosen ? page->colors.text : page->background};
    if (is_chosen)
        draw_rect(&page->list, rect_inset(rect, -ASK_PADDING, 0), 9, faint.on, STROKE_NONE);
    float y = rect_center(rect).y;
    diagram_label(page, (Point){rect_take_left(&rect, 26).x, y}, faint, "%u", index + 1);
    TextStyle style = {.size = 18,
                       .weight = WEIGHT_SEMIBOLD,
                       .color = is_chosen ? faint.color : COLOR_NONE,
                       .on = faint.on,
                       .width = rect.w};
    diagram_text(page, (Point){rect.x, y}, style, row->words);
    rect.w -= diagram_text_width(page, style, row->words) + ASK_PADDING;
    faint.align = ALIGN_RIGHT;
    if (diagram_text_width(page, faint, row->about) <= rect.w)
        diagram_text(page, (Point){rect.x + style.width, y}, faint, row->about);
}

/* Takes a row from the top of *room, and draws a text in it. */
static void draw_ask_line(Diagram *page, Rect *room, TextStyle style, const char *text)
{
    Rect row = rect_take_top(room, ASK_ROW);
    style.width = row.w;
    diagram_text(page, (Point){row.x, rect_center(row).y}, style, text);
}

void ask_draw(Surface *surface, const Ask *ask, Rect grid, uint32_t action)
{
    Diagram *page = &surface->page;
    uint32_t rows = 2 + (ask->is_typing ? 1 : ask->count) + (ask->wrong[0] != '\0');
    Rect room = rect_inset(grid, fmaxf((grid.w - ASK_WIDTH) / 2, 0),
                           ((grid.h - (ASK_ROW * (float)rows)) / 2) - ASK_PADDING);
    page->background = page->colors.panel;
    draw_rect(&page->list, room, 12, page->background, stroke_solid(page->colors.ghost, 1.5F));
    room = rect_inset(room, 2 * ASK_PADDING, ASK_PADDING);
    draw_ask_line(page, &room, (TextStyle){.weight = WEIGHT_SEMIBOLD}, ask->title);
    if (ask->is_typing) {
        ContentItem field = {
            .kind = CONTENT_FIELD, .action = RUN_NOTHING, .number = ask->line.cursor + 1};
        text_append(&field.value, "%s", ask->line.chars);
        content_draw_button(surface, &field, rect_take_top(&room, ASK_ROW));
        text_deinit(&field.value);
    }
    for (uint32_t i = 0; i < ask->count && !ask->is_typing; i++) {
        Rect row = rect_take_top(&room, ASK_ROW);
        draw_answer(page, ask, row, i);
        hit_add(&surface->hits, row, action, i + 1);
    }
    if (ask->wrong[0] != '\0')
        draw_ask_line(page, &room,
                      (TextStyle){.size = TEXT_SIZE_DENSE, .color = page->colors.danger_text},
                      ask->wrong);
    draw_ask_line(page, &room, (TextStyle){.size = TEXT_SIZE_DENSE, .color = page->colors.text2},
                  ask->is_typing ? "Enter: run   Esc: back"
                                 : "Number or Enter: select   Up, Down: move   Esc: back");
}
