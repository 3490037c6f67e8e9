/* dock.c -- the dock: its tab bar, and what its tabs share. */
#include "viz/panels/dock/dock.h"

#include "viz/draw/transform.h"
#include "viz/scene/panel.h"
#include "viz/scene/real.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <stdarg.h>
#include <stdio.h>

#include <string.h>

#define OVER_MARGIN       24.0f
#define OVER_MARGIN_SMALL 4.0f /* in the small form */
#define CAPTION_WIDTH     190.0f

static const char *const titles[] = {[DOCK_INSPECTOR] = "Inspector", [DOCK_WHY] = "Why?",
                                     [DOCK_AGREEMENT] = "Agreement", [DOCK_METRICS] = "Metrics",
                                     [DOCK_CONSOLE] = "Console",     [DOCK_SOURCE] = "Source",
                                     [DOCK_COMMANDS] = "Commands",   [DOCK_SEQUENCE] = "Sequence",
                                     [DOCK_EVENTS] = "Events",       [DOCK_LOG] = "Log"};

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
    case DOCK_LOG:
    case DOCK_REQUESTS:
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
    case DOCK_SEQUENCE:
    case DOCK_EVENTS:
    case DOCK_COUNT: break;
    }
}

static float draw_tabs(const Ui *draw, Rect bar, DockTab chosen)
{
    return control_tabs(draw, bar, CAPTION_WIDTH, titles, ARRAY_LENGTH(titles),
                        chosen == DOCK_REQUESTS ? DOCK_CONSOLE : chosen, DOCK_ACTION_TAB);
}

static void draw_caption(const Scene *scene, Rect bar, float left)
{
    Text caption = {0};
    dock_caption(scene, &caption);
    Rect room = {left, bar.y, rect_right(bar) - 24 - left, bar.h};
    /* Better the node's name alone than half of its address, or of the reason for it. */
    const char *shown = text_chars(&caption);
    char *gap = caption.size > 0 ? strstr(caption.chars, "  ") : NULL;
    if (gap && label_width(&scene->draw, TYPE_TABLE, shown) > room.w) *gap = '\0';
    if (scene->reason && strlen(shown) > strlen(scene->reason) &&
        label_width(&scene->draw, TYPE_TABLE, shown) > room.w)
        shown += strlen(scene->reason) + 1;
    if (room.w > 14)
        label_in(&scene->draw, room, ALIGN_RIGHT, 0, TYPE_TABLE, scene->draw.theme->text2, shown);
    text_deinit(&caption);
}

static void draw_terminal(DrawList *list, const DrawList *terminal)
{
    if (!terminal) return;
    draw_copy(list, terminal, 0, terminal->items.count, TRANSFORM_NONE, 1);
    list->caret = terminal->caret;
}

void dock_draw(const Scene *scene, Rect rect)
{
    ui_panel(&scene->draw, rect);
    Rect rest = rect;
    Rect bar = rect_take_top(&rest, DOCK_TAB_BAR);
    draw_caption(scene, bar, draw_tabs(&scene->draw, bar, scene->ui->dock));
    draw_clip(scene->draw.list, rest);
    switch (scene->ui->dock) {
    case DOCK_INSPECTOR: dock_inspector(scene, rest); break;
    case DOCK_WHY: dock_why(scene, rest); break;
    case DOCK_AGREEMENT: dock_agreement(scene, rest); break;
    case DOCK_METRICS: dock_metrics(scene, rest); break;
    case DOCK_CONSOLE: draw_terminal(scene->draw.list, scene->ui->terminal); break;
    case DOCK_REQUESTS: dock_requests(scene, rest); break;
    case DOCK_SOURCE: dock_source(scene, rest); break;
    case DOCK_COMMANDS: dock_commands(scene, rest); break;
    case DOCK_SEQUENCE:
        if (scene->ui->tabs) dock_sequence(scene, rest);
        break;
    case DOCK_EVENTS:
        if (scene->ui->tabs) dock_events(scene, rest);
        break;
    case DOCK_LOG:
        if (scene->ui->tabs) dock_log(scene, rest);
        break;
    case DOCK_COUNT: break;
    }
    draw_unclip(scene->draw.list);
}

bool scene_dock_is_tall(const UiState *ui)
{
    return !ui->dock_follows &&
           (ui->dock == DOCK_WHY || ui->dock == DOCK_SEQUENCE || ui->dock == DOCK_EVENTS ||
            ui->dock == DOCK_LOG || ui->dock == DOCK_CONSOLE);
}

Rect scene_dock_rect(const UiState *ui, const Layout *layout)
{
    Rect dock = layout->dock;
    if (ui->dock_over) {
        float margin = layout->full ? OVER_MARGIN : OVER_MARGIN_SMALL;
        float top = layout->header.h + margin, bottom = layout->timeline.y - margin;
        return (Rect){margin, top, ui->width - 2 * margin, bottom - top};
    }
    if (!layout->full || !scene_dock_is_tall(ui)) return dock;
    return (Rect){dock.x, layout->slots.y, dock.w, rect_bottom(dock) - layout->slots.y};
}

Rect scene_dock_opener(const UiState *ui, const Layout *layout)
{
    if (layout->full || ui->dock_over || ui->is_bare || ui->is_export) return (Rect){0};
    return (Rect){layout->card.x - 8, layout->timeline.y + 3, 66, 20};
}

static void draw_followed(const Ui *draw, const Model *model, const UiState *ui, Rect rect)
{
    UiState shown = *ui;
    Scene scene = {.draw = *draw, .model = model, .ui = &shown};
    scene.reason = dock_follow(model, &shown);
    dock_draw(&scene, rect);
}

void scene_dock(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                const TextMetrics *metrics)
{
    if (!layout->full && layout->dock.w > 0) draw_terminal(list, ui->terminal);
    if (!layout->full || ui->dock_over) return; /* hidden, or drawn by the overlay */
    Ui draw = panel_ui_with_hits(list, NULL, ui, metrics);
    draw_followed(&draw, model, ui, scene_dock_rect(ui, layout));
}

void scene_dock_hits(const Model *model, const UiState *ui, const Layout *layout,
                     const TextMetrics *metrics, HitList *hits)
{
    DrawList list = {0};
    Ui draw = panel_ui_with_hits(&list, hits, ui, metrics);
    Rect rect = scene_dock_rect(ui, layout);
    if (rect.w > 0) draw_followed(&draw, model, ui, rect);
    draw_deinit(&list);
}

int scene_dock_tab_at(const UiState *ui, const Layout *layout, const TextMetrics *metrics, Point at)
{
    Rect rect = scene_dock_rect(ui, layout);
    DrawList list = {0};
    HitList hits = {0};
    Ui draw = panel_ui_with_hits(&list, &hits, ui, metrics);
    if (rect.w <= 0 || !rect_contains(rect, at)) return -1;
    draw_tabs(&draw, rect_take_top(&rect, DOCK_TAB_BAR), ui->dock);
    const Hit *hit = hit_at(&hits, at);
    int tab = hit ? (int)hit->argument : -1;
    draw_deinit(&list);
    hit_deinit(&hits);
    return tab;
}
