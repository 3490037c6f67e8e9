/* dock.c -- the dock: its tab bar, and what its tabs share. */
#include "viz/panels/dock/dock.h"

#include "viz/scene/panel.h"
#include "viz/scene/real.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <stdarg.h>
#include <stdio.h>

#include <string.h>

#define OVER_MARGIN 24.0f

static const char *const titles[DOCK_COUNT] = {
    [DOCK_INSPECTOR] = "Inspector", [DOCK_WHY] = "Why?",        [DOCK_AGREEMENT] = "Agreement",
    [DOCK_METRICS] = "Metrics",     [DOCK_CONSOLE] = "Console", [DOCK_SOURCE] = "Source",
    [DOCK_COMMANDS] = "Commands"};

const char *dock_faction_letter(uint32_t faction)
{
    static const char *const letters[] = {"\xCE\xB1", "\xCE\xB2", "\xCE\xB3",
                                          "\xCE\xB4", "\xCE\xB5", "\xCE\xB6"};
    return faction < ARRAY_LENGTH(letters) ? letters[faction] : "";
}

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
    table_draw(&scene->draw, rect_inset(rect, 24, 8), &table);
}

/* --- the bar --- */

static void address_caption(const Scene *scene, Text *out)
{
    const Model *model = scene->model;
    HostId host = scene->ui->selected;
    if (real_is_program(host)) text_append(out, "%s", real_name(scene->ui, host));
    if (scene->ui->chosen_message || host >= model->state.hosts.count) return;
    const HostState *state = &model->state.hosts.items[host];
    text_append(out, "%s%s%s", scene->reason ? scene->reason : "", scene->reason ? " " : "",
                state->name);
    if (state->addr != ADDR_NONE) text_append(out, "  ");
    panel_address(model, host, out);
}

void dock_caption(const Scene *scene, Text *out)
{
    uint32_t factions = scene->model->opinions;
    switch (scene->ui->dock) {
    case DOCK_INSPECTOR:
    case DOCK_WHY:
    case DOCK_CONSOLE: address_caption(scene, out); break;
    case DOCK_AGREEMENT:
        if (factions > 0) text_append(out, "%u faction%s", factions, factions == 1 ? "" : "s");
        break;
    case DOCK_SOURCE:
        if (scene->ui->source_text && scene->ui->source_name)
            text_append(out, "%s", scene->ui->source_name);
        break;
    case DOCK_METRICS:
        if (dock_has_service(scene)) dock_service_caption(scene, out);
        break;
    case DOCK_COMMANDS:
    case DOCK_COUNT: break;
    }
}

static void draw_caption(const Scene *scene, Rect bar)
{
    Text caption = {0};
    dock_caption(scene, &caption);
    float left = bar.x + 24;
    for (int i = 0; i < DOCK_COUNT; i++)
        left += label_width(&scene->draw, TYPE_BODY_STRONG, titles[i]) + 28;
    Rect room = {left, bar.y, rect_right(bar) - 24 - left, bar.h};
    bool fits = label_width(&scene->draw, TYPE_TABLE, text_chars(&caption)) <= room.w;
    /* Better the node's name alone than half of its address. */
    char *gap = caption.size > 0 ? strstr(caption.chars, "  ") : NULL;
    if (!fits && gap) *gap = '\0';
    if (room.w > 20) {
        label_in(&scene->draw, room, ALIGN_RIGHT, 0, TYPE_TABLE, scene->draw.theme->text2,
                 text_chars(&caption));
    }
    text_deinit(&caption);
}

void dock_draw(const Scene *scene, Rect rect)
{
    ui_panel(&scene->draw, rect);
    Rect rest = rect;
    Rect bar = rect_take_top(&rest, DOCK_TAB_BAR);
    control_tabs(&scene->draw, bar, titles, DOCK_COUNT, (uint32_t)scene->ui->dock, ACTION_DOCK_TAB);
    draw_caption(scene, bar);
    draw_clip(scene->draw.list, rest);
    switch (scene->ui->dock) {
    case DOCK_INSPECTOR: dock_inspector(scene, rest); break;
    case DOCK_WHY: dock_why(scene, rest); break;
    case DOCK_AGREEMENT: dock_agreement(scene, rest); break;
    case DOCK_METRICS: dock_metrics(scene, rest); break;
    case DOCK_CONSOLE: dock_console(scene, rest); break;
    case DOCK_SOURCE: dock_source(scene, rest); break;
    case DOCK_COMMANDS: dock_commands(scene, rest); break;
    case DOCK_COUNT: break;
    }
    draw_unclip(scene->draw.list);
}

Rect scene_dock_rect(const UiState *ui, const Layout *layout)
{
    if (ui->dock_over) {
        float top = layout->header.h + OVER_MARGIN;
        float bottom = layout->timeline.y - OVER_MARGIN;
        return (Rect){OVER_MARGIN, top, ui->width - 2 * OVER_MARGIN, bottom - top};
    }
    return layout->full ? layout->dock : (Rect){0};
}

void scene_dock(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                const TextMetrics *metrics)
{
    if (!layout->full || ui->dock_over) return; /* hidden, or drawn by the overlay */
    UiState shown = *ui;
    Scene scene = {
        .draw = panel_ui_with_hits(list, NULL, ui, metrics), .model = model, .ui = &shown};
    scene.reason = dock_follow(model, &shown);
    dock_draw(&scene, layout->dock);
}

int scene_dock_tab_at(const UiState *ui, const Layout *layout, const TextMetrics *metrics, Point at)
{
    Rect rect = scene_dock_rect(ui, layout);
    DrawList list = {0};
    HitList hits = {0};
    Ui draw = panel_ui_with_hits(&list, &hits, ui, metrics);
    if (rect.w <= 0 || !rect_contains(rect, at)) return -1;
    control_tabs(&draw, rect_take_top(&rect, DOCK_TAB_BAR), titles, DOCK_COUNT, 0, ACTION_DOCK_TAB);
    const Hit *hit = hit_at(&hits, at);
    int tab = hit ? (int)hit->argument : -1;
    draw_deinit(&list);
    hit_deinit(&hits);
    return tab;
}
