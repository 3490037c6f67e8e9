/* dock.c -- what the tabs of the side panel share. */
#include "viz/panels/dock/dock.h"

#include "viz/scene/panel.h"
#include "viz/scene/real.h"
#include "viz/ui/rich.h"

#include <stdarg.h>
#include <stdio.h>

void dock_sentence(const Scene *scene, Rect rect, const char *format, ...)
{
    char sentence[512];
    va_list args;
    va_start(args, format);
    vsnprintf(sentence, sizeof(sentence), format, args);
    va_end(args);
    const Theme *theme = scene->draw.theme;
    RichStyle style = {.role = TYPE_BODY, .color = theme->text2, .bold_color = theme->text};
    Rect inside = rect_inset(rect, 24, 20);
    if (inside.w > 560) inside.w = 560;
    rich_draw(&scene->draw, inside, &style, sentence);
}

void dock_table(const Scene *scene, Rect rect, const TableColumn *columns, const TableTexts *texts)
{
    Table table = {columns, texts->columns, texts->cells, texts->rows, .chosen_row = -1};
    table_draw(&scene->draw, rect_inset(rect, 12, 8), &table);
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
