/* live_figure.c -- chooses the hosts of a running figure, and animates its changes; see live_figure.h. */
#include "viz/screens/run/live_figure.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "viz/draw/transform.h"
#include "viz/figures/diagram/transition.h"
#include "viz/figures/motion/figures.h"
#include "viz/scene/panel.h"
#include "viz/screens/run/commands.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define ANIMATED_HOSTS 120U /* with more hosts, animating changes would take too long */
#define RECENT_EVENTS  256u
#define CLIENT_WIDTH   200.0f /* px for each client in the figure; 1.5 times that in a partition */

/* Returns true if an option of a lesson's figure carries over to the live figure, which draws no ranges of keys. */
static bool keeps_row(const PictureRow *row, FigureKind kind)
{
    if (row->count < 2) return false;
    FigureText name = figure_text(row->cells[0]);
    if (strcmp(name.chars, "key") == 0)
        return kind != FIGURE_QUEUE && kind != FIGURE_CHART &&
               !strstr(figure_text(row->cells[1]).chars, "..");
    if (strcmp(name.chars, "show") == 0 || strcmp(name.chars, "hide") == 0)
        return kind == FIGURE_CLUSTER;
    return strcmp(name.chars, "actor") == 0 || strcmp(name.chars, "cluster") == 0;
}

static void forget_commands(LiveFigure *figure)
{
    if (figure->commands) mem_free(NULL, figure->commands, sizeof(*figure->commands));
    figure->commands = NULL;
}

void live_figure_begin(LiveFigure *figure, const Model *model, uint64_t record)
{
    TraceRecord chosen = {0};
    PictureRow row;
    forget_commands(figure);
    text_clear(&figure->rows);
    text_append(&figure->rows, "hide\toperator\n"); /* the caption says what the user did */
    figure->subject = HOST_NONE;
    figure->since = model->state.seq;
    figure->host_count = model->hosts.count;
    figure->shape = figure->change_ms = figure->elapsed = 0;
    if (record > 0) trace_get(model->trace, record, &chosen);
    for (uint32_t i = 0; record > 0 && picture_row(chosen.u.FIGURE.rows, i, &row); i++) {
        if (!keeps_row(&row, chosen.u.FIGURE.kind)) continue;
        text_append(&figure->rows, "%.*s\t%.*s\n", (int)row.cells[0].size, row.cells[0].chars,
                    (int)row.cells[1].size, row.cells[1].chars);
    }
}

/* Removes from the figure the hosts of any cluster that covers all slots and does not contain the host `subject`. */
static void remove_other_clusters(FigureInput *input, HostId subject)
{
    const Model *model = input->model;
    uint32_t slots[HOSTS_MAX] = {0};
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostModel *host_model = &model->hosts.items[host];
        if (host_model->cluster < HOSTS_MAX) slots[host_model->cluster] += host_model->slot_count;
    }
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint16_t cluster = model->hosts.items[host].cluster;
        if (cluster < HOSTS_MAX && cluster != model->hosts.items[subject].cluster &&
            slots[cluster] >= SLOT_COUNT)
            bitset_remove(input->actors, host);
    }
}

/* Keeps as many clients as fit: first those that use the drawn nodes, then idle ones, but none that uses others. */
static void choose_clients(FigureInput *input)
{
    const Model *model = input->model;
    const RunIndex *index = input->index;
    uint64_t busy[BITSET_WORDS_HOSTS] = {0}, foreign[BITSET_WORDS_HOSTS] = {0};
    uint32_t end = array_until(&index->clients, model->state.seq);
    bool is_divided = model->islands.count > 1 && !figure_is_portrait(input);
    float room = input->area.w / (is_divided ? 1.5f * CLIENT_WIDTH : CLIENT_WIDTH);
    for (uint32_t i = end; i-- > 0 && end - i <= RECENT_EVENTS;) {
        const ClientEvent *event = &index->clients.items[i];
        HostId node = event->operation.to;
        if (event->client >= HOSTS_MAX) continue;
        bitset_add(node == HOST_NONE || figure_has_actor(input, node) ? busy : foreign,
                   event->client);
    }
    for (int turn = 0; turn < 2; turn++) {
        for (uint32_t host = 0; host < model->hosts.count; host++) {
            if (!figure_is_client(input, (HostId)host) || !bitset_has(input->actors, host) ||
                bitset_has(busy, host) != (turn == 0))
                continue;
            if (room < 1 || bitset_has(foreign, host)) bitset_remove(input->actors, host);
            else room--;
        }
    }
}

FigureInput live_figure_input(const LiveFigure *figure, const MotionSource *source, Rect area)
{
    const Model *model = source->model;
    uint64_t clusters[BITSET_WORDS_HOSTS] = {0};
    FigureInput input = {.model = model,
                         .index = source->index,
                         .kind = FIGURE_CLUSTER,
                         .area = area,
                         .rows = live_text(&figure->rows)};
    figure_input_follow(&input, figure->since);
    figure_input_prepare(&input);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint16_t cluster = model->hosts.items[host].cluster;
        if (host >= figure->host_count) bitset_add(input.actors, host);
        if (bitset_has(input.actors, host) && cluster < HOSTS_MAX) bitset_add(clusters, cluster);
    }
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint16_t cluster = model->hosts.items[host].cluster;
        if (cluster < HOSTS_MAX && bitset_has(clusters, cluster)) bitset_add(input.actors, host);
    }
    if (figure->subject < model->hosts.count) remove_other_clusters(&input, figure->subject);
    choose_clients(&input);
    return input;
}

/* Hashes the objects of a drawn figure, to detect changes that must be animated. Slot ranges and counts are left out,
 * because they change constantly while slots move. */
static uint64_t shape_of(const Diagram *still)
{
    uint64_t hash = HASH_START;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        ObjectKind kind = object->kind;
        bool has_place = kind == OBJECT_NODE || kind == OBJECT_CLIENT || kind == OBJECT_PARTITION;
        if (has_place || kind == OBJECT_LINK || kind == OBJECT_PILL || kind == OBJECT_KEY)
            hash = hash_u64(hash_u64(hash, object->id), object->state);
        if (has_place) hash = hash_bytes(hash, &object->bounds, sizeof(object->bounds));
    }
    return hash;
}

/* Of two texts that meet, hides the fainter one. It also hides a text over which a box is passing. */
static void hide_overprinted(DrawList *list, uint32_t first, const TextMetrics *metrics)
{
    DrawItem *end = list->items.items + list->items.count;
    for (DrawItem *text = list->items.items + first; text < end; text++) {
        if (text->kind != DRAW_TEXT) continue;
        Rect box = rect_inset(diagram_item_bounds(list, text, metrics), 1, 0.5F);
        for (DrawItem *other = text + 1; other < end && (text->fill & 0xFF); other++) {
            bool is_box = other->kind == DRAW_RECT && (other->fill & 0xFF) > 0x80;
            if ((is_box || other->kind == DRAW_TEXT) &&
                rect_meets(box, diagram_item_bounds(list, other, metrics)))
                (is_box || (text->fill & 0xFF) <= (other->fill & 0xFF) ? text : other)->fill =
                    COLOR_NONE;
        }
    }
}

static void begin_change(LiveFigure *figure, uint32_t ms)
{
    figure->change_ms = ms;
    figure->elapsed = 0;
}

static void draw_frame(DrawList *list, LiveFigure *figure, bool is_overview)
{
    uint32_t first = list->items.count;
    float part =
        figure->elapsed < figure->change_ms ? (float)figure->elapsed / (float)figure->change_ms : 1;
    travel_advance(&figure->travel, part);
    if (part >= 1) {
        draw_copy(list, &figure->still.list, 0, figure->still.list.items.count, TRANSFORM_NONE, 1);
    } else if (is_overview) {
        travel_draw(list, &figure->travel, &figure->still);
    } else {
        transition_draw(list, &figure->before, &figure->still, part);
        hide_overprinted(list, first, figure->still.metrics);
    }
}

/* In the overview of the cluster, only the hosts move. A figure with keys or commands is animated as in a lesson. */
void live_figure_show(DrawList *list, LiveFigure *figure, const MotionSource *source,
                      const FigureInput *input, bool is_still)
{
    bool has_terminal =
        input->kind == FIGURE_CLUSTER && (figure->terminal || figure->revealed_since > 0);
    bool is_animated = !is_still && source->model->hosts.count <= ANIMATED_HOSTS;
    uint32_t message_ms = has_terminal ? live_commands_advance(figure, input, is_animated) : 0;
    bool is_changing = message_ms == 0 && figure->elapsed < figure->change_ms;
    if (!is_changing) {
        Diagram spare = figure->before;
        figure->before = figure->still;
        figure->still = spare;
    }
    ShardPalette palette = figure_palette(input, source->theme);
    FigureInput shown = *input;
    Model *revealed = has_terminal ? live_commands_apply(figure, &shown) : NULL;
    figure_draw_with(&figure->still, &shown, source->metrics, &palette);
    model_seen_destroy(revealed);
    bool is_overview = !has_terminal && figure_lists(input, "show", "service");
    bool has_moved = travel_aim(&figure->travel, &figure->still);
    uint64_t shape = is_overview ? 0 : shape_of(&figure->still);
    if (is_overview) {
        if (has_moved)
            begin_change(
                figure, is_still || fabsf(input->area.w - figure->width) > 1 ? 0 : TRAVEL_TOTAL_MS);
    } else if (message_ms > 0) {
        begin_change(figure, message_ms);
    } else if (shape != figure->shape && !is_changing && is_animated &&
               figure->before.objects.count > 0) {
        TransitionTime time = transition_time(&figure->before, &figure->still);
        begin_change(figure, time.travel + time.change);
    }
    figure->shape = shape;
    figure->width = input->area.w;
    draw_frame(list, figure, is_overview);
}

HostId live_figure_observer(const Model *model, const UiState *ui)
{
    return panel_is_belief(model, ui) ? ui->selected : panel_client(model, ui);
}

Model *live_figure_observe(FigureInput *input, HostId observer)
{
    Model *seen = model_seen_create(input->model, observer);
    input->model = seen;
    for (uint32_t host = 0; host < seen->hosts.count; host++) {
        if (seen->hosts.items[host].cluster == CLUSTER_NONE) bitset_remove(input->actors, host);
    }
    return seen;
}

void live_figure_mark(DrawList *list, HitList *hits, const Diagram *still, const UiState *ui,
                      Transform to_window)
{
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (!diagram_is_host(object)) continue;
        Rect bounds = transform_rect(to_window, object->bounds);
        float gap = fminf(bounds.w / 6, 6 * to_window.scale);
        bool is_selected = object->host == ui->selected;
        hit_add(hits, bounds, RUN_SELECT, object->host);
        if (is_selected || object->host == ui->hovered)
            draw_rect(list, rect_inset(bounds, -gap, -gap), 3 * gap, COLOR_NONE,
                      is_selected ? stroke_solid(still->palette.theme->text, 3 * to_window.scale)
                                  : stroke_solid(still->palette.theme->text3, 2 * to_window.scale));
    }
}

void live_figure_deinit(LiveFigure *figure)
{
    forget_commands(figure);
    text_deinit(&figure->rows);
    travel_deinit(&figure->travel);
    diagram_deinit(&figure->before);
    diagram_deinit(&figure->still);
}
