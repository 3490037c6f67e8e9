/* ask.c -- see ask.h. */
#include "viz/ui/ask.h"

#include "viz/ui/field.h"
#include "viz/ui/label.h"

#include <stdarg.h>
#include <stdio.h>

#define WIDTH       620.0f
#define MARGIN      24.0f
#define TITLE       50.0f
#define ROW         34.0f
#define ROW_LOW     30.0f
#define FOOT        40.0f
#define WRONG       24.0f
#define NUMBER      26.0f
#define LINE        40.0f
#define ABOUT_LEAST 60.0f /* px in which it says something */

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

static float row_height(bool projector)
{
    return projector ? ROW_LOW : ROW;
}

static Rect panel_of(const Ask *ask, bool projector, float width, float height)
{
    float rows = ask->is_typing ? LINE : row_height(projector) * (float)ask->count;
    float high = TITLE + rows + FOOT + (ask->wrong[0] ? WRONG : 0);
    float wide = width - 32 < WIDTH ? width - 32 : WIDTH;
    return (Rect){(width - wide) / 2, (height - high) / 2, wide, high};
}

static Rect row_of(const Ask *ask, bool projector, float width, float height, uint32_t row)
{
    Rect panel = panel_of(ask, projector, width, height);
    float high = row_height(projector);
    return (Rect){panel.x + MARGIN / 2, panel.y + TITLE + high * (float)row, panel.w - MARGIN,
                  high};
}

int ask_row_at(const Ask *ask, bool projector, float width, float height, Point at)
{
    for (uint32_t i = 0; i < ask->count && !ask->is_typing; i++)
        if (rect_contains(row_of(ask, projector, width, height, i), at)) return (int)i;
    return -1;
}

static void draw_row(const Ui *ui, const Ask *ask, Rect rect, uint32_t index)
{
    const Theme *theme = ui->theme;
    const AskRow *row = &ask->rows[index];
    bool is_chosen = ask->chosen == index;
    Color ink = is_chosen ? theme->ink : theme->text;
    char number[8];
    if (is_chosen) draw_rect(ui->list, rect, 7, theme->invert, STROKE_NONE);
    snprintf(number, sizeof(number), "%u", index + 1);
    float x = rect.x + MARGIN / 2, y = label_middle(ui, rect, TYPE_TITLE);
    label_draw(ui, (Point){x, y}, ALIGN_LEFT, TYPE_TABLE, is_chosen ? theme->ink : theme->text3,
               number);
    x += NUMBER;
    float room = rect_right(rect) - MARGIN / 2 - x;
    x += label_cut(ui, (Point){x, y}, room, TYPE_TITLE, ink, row->words) + 16;
    room = rect_right(rect) - MARGIN / 2 - x;
    if (row->about[0] && label_width(ui, TYPE_BODY, row->about) <= room && room > ABOUT_LEAST)
        label_draw(ui, (Point){rect_right(rect) - MARGIN / 2, y}, ALIGN_RIGHT, TYPE_BODY,
                   is_chosen ? theme->ink : theme->text2, row->about);
}

void ask_draw(const Ui *ui, const Ask *ask, float width, float height)
{
    const Theme *theme = ui->theme;
    Rect panel = panel_of(ask, ui->projector, width, height);
    draw_rect(ui->list, panel, 10, theme->panel, stroke_solid(theme->line2, 1));
    label_cut(ui, (Point){panel.x + MARGIN, panel.y + 32}, panel.w - 2 * MARGIN, TYPE_STAGE_TITLE,
              theme->text, ask->title);
    float y = panel.y + TITLE;
    if (ask->is_typing) {
        field_draw(ui, rect_inset((Rect){panel.x, y, panel.w, LINE}, MARGIN, 2), &ask->line, true,
                   "");
        y += LINE;
    } else {
        for (uint32_t i = 0; i < ask->count; i++)
            draw_row(ui, ask, row_of(ask, ui->projector, width, height, i), i);
        y += row_height(ui->projector) * (float)ask->count;
    }
    if (ask->wrong[0]) {
        label_cut(ui, (Point){panel.x + MARGIN, y + 20}, panel.w - 2 * MARGIN, TYPE_BODY_STRONG,
                  theme->danger_text, ask->wrong);
        y += WRONG;
    }
    label_cut(ui, (Point){panel.x + MARGIN, y + 24}, panel.w - 2 * MARGIN, TYPE_BODY, theme->text2,
              ask->is_typing ? "Enter: run   Esc: back"
                             : "Number or Enter: select   Up, Down: move   Esc: back");
}
