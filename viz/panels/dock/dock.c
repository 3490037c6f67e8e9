/* dock.c -- what the tabs of the side panel share. */
#include "viz/panels/dock/dock.h"

#include "sim/base/text/utf8.h"
#include "viz/scene/real.h"

#include <math.h>
#include <stdarg.h>
#include <stdio.h>

#define CELL_GAP 10.0F

static const TextStyle table_style = {.size = TEXT_SIZE_DENSE, .is_mono = true};

void dock_sentence(const Scene *scene, Rect rect, const char *format, ...)
{
    char sentence[512];
    va_list args;
    va_start(args, format);
    vsnprintf(sentence, sizeof(sentence), format, args);
    va_end(args);
    rect = rect_inset(rect, 16, 20);
    prose_draw(scene->surface, (Prose){18, 25, rect.w, FONT_SANS_MEDIUM, dock_colors(scene)->text2},
               (Point){rect.x, rect.y}, trace_text(sentence));
}

/* --- tables --- */

float dock_text_width(const Scene *scene, const char *text)
{
    return diagram_text_width(&scene->surface->page, table_style, text);
}

/* diagram_text measures once for each letter that it omits, so most of them are dropped beforehand. */
void dock_write(const Scene *scene, Rect rect, Color color, const char *text)
{
    TextStyle style = table_style;
    Slice whole = slice_of(text);
    uint32_t size = 0, columns = (uint32_t)(fmaxf(rect.w, 0) / dock_text_width(scene, "0"));
    if (columns == 0) return;
    for (uint32_t i = 0; i < columns + 2 && size < whole.size; i++)
        size += utf8_size_at(whole, size);
    style.color = color;
    style.width = rect.w;
    diagram_label(&scene->surface->page, (Point){rect.x, rect_center(rect).y}, style, "%.*s",
                  (int)size, text);
}

DockRow dock_row(const Scene *scene, Rect *room, const DockColumn *columns)
{
    return (DockRow){scene, columns, rect_take_top(room, DOCK_LINE)};
}

void dock_cell(DockRow *row, Color color, const char *format, ...)
{
    const Theme *colors = dock_colors(row->scene);
    const DockColumn *column = row->column++;
    char text[256];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    Rect cell = rect_take_left(&row->rest, column->width);
    if (column->width < DOCK_REST) cell.w -= CELL_GAP;
    if (color == COLOR_NONE) color = column->is_strong ? colors->text : colors->text2;
    dock_write(row->scene, cell, color, text);
}

void dock_titles(const Scene *scene, Rect *room, const DockColumn *columns)
{
    Rect row = rect_take_top(room, DOCK_LINE);
    for (; row.w > 0; columns++) {
        Rect cell = rect_take_left(&row, columns->width);
        if (cell.w > 0)
            diagram_text(&scene->surface->page, (Point){cell.x, rect_center(cell).y},
                         (TextStyle){.size = TEXT_SIZE_DENSE,
                                     .color = dock_colors(scene)->text3,
                                     .width = cell.w},
                         columns->title);
    }
}

void dock_highlight(const Scene *scene, Rect row)
{
    draw_rect(&scene->surface->page.list, rect_inset(row, -10, 0), 4, dock_colors(scene)->raised,
              STROKE_NONE);
}

/* --- the bar --- */

static void address_caption(const Scene *scene, Text *out)
{
    const Model *model = scene->model;
    HostId host = scene->ui->selected;
    if (real_is_program(host)) text_append(out, "%s", real_name(scene->ui, host));
    if (host >= model->state.hosts.count) return;
    const HostState *state = &model->state.hosts.items[host];
    text_append(out, "%s", state->name);
    if (state->addr != ADDR_NONE) text_append(out, "  ");
    panel_address(model, host, out);
}

void dock_caption(const Scene *scene, Text *out)
{
    switch ((int)scene->ui->dock) {
    case DOCK_INSPECTOR:
    case DOCK_TABLE:
    case DOCK_LOG:
    case DOCK_COMMANDS: address_caption(scene, out); break;
    default: break;
    }
}

void dock_draw(const Scene *scene, Rect rect)
{
    static void (*const tabs[DOCK_COUNT])(const Scene *, Rect) = {
        [DOCK_INSPECTOR] = dock_inspector, [DOCK_TABLE] = dock_inspector,
        [DOCK_COMMANDS] = dock_commands,   [DOCK_SEQUENCE] = dock_sequence,
        [DOCK_EVENTS] = dock_events,       [DOCK_LOG] = dock_log};
    if (tabs[scene->ui->dock]) tabs[scene->ui->dock](scene, rect);
}
