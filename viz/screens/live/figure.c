/* figure.c -- the cluster figure in real time; see screen.h.
 *
 * Each frame is a new still. When more than its traffic has changed, a transition leads from the
 * previous still to the present one, while time goes on. */
#include "viz/screens/live/parts.h"

#include "sim/base/hash.h"
#include "sim/trace/picture.h"
#include "sim/trace/record.h"
#include "viz/draw/transform.h"
#include "viz/figures/diagram/transition.h"
#include "viz/figures/motion/figures.h"

#include <string.h>

/* A range of keys has no cards, and the other options belong to their own kind of figure. */
static bool keeps_row(const PictureRow *row, FigureKind kind)
{
    if (row->count < 2) return false;
    FigureText name = figure_text(row->cells[0]);
    if (strcmp(name.chars, "key") == 0) return !strstr(figure_text(row->cells[1]).chars, "..");
    if (strcmp(name.chars, "show") == 0 || strcmp(name.chars, "hide") == 0)
        return kind == FIGURE_CLUSTER;
    return strcmp(name.chars, "actor") == 0 || strcmp(name.chars, "cluster") == 0;
}

void live_figure_begin(LiveFigure *figure, const Model *model, uint64_t record)
{
    TraceRecord chosen = {0};
    PictureRow row;
    text_clear(&figure->rows);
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

static FigureInput input_of(const LiveFigure *figure, const MotionSource *source)
{
    const Model *model = source->model;
    uint64_t clusters[BITSET_WORDS_HOSTS] = {0};
    FigureInput input = {.model = model,
                         .index = source->index,
                         .kind = FIGURE_CLUSTER,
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
    return input;
}

void live_figure_hosts(const LiveFigure *figure, const MotionSource *source, uint64_t *hosts)
{
    FigureInput input = input_of(figure, source);
    memcpy(hosts, input.actors, sizeof(input.actors));
}

/* Ranges and counts change all the time while slots move, and need no transition. */
static uint64_t shape_of(const Diagram *still)
{
    uint64_t hash = HASH_START;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        ObjectKind kind = object->kind;
        bool has_place = kind == OBJECT_NODE || kind == OBJECT_CLIENT || kind == OBJECT_PARTITION;
        if (has_place || kind == OBJECT_LINK || kind == OBJECT_PILL)
            hash = hash_u64(hash_u64(hash, object->id), object->state);
        if (has_place) hash = hash_bytes(hash, &object->bounds, sizeof(object->bounds));
    }
    return hash;
}

void live_figure_draw(DrawList *list, LiveScreen *live, const MotionSource *source)
{
    LiveFigure *figure = &live->figure;
    bool is_changing = figure->elapsed < figure->change_ms;
    if (!is_changing) {
        Diagram spare = figure->before;
        figure->before = figure->still;
        figure->still = spare;
    }
    FigureInput input = input_of(figure, source);
    input.area = live_figure_area(live);
    ShardPalette palette = figure_palette(&input, source->theme);
    figure_draw_with(&figure->still, &input, source->metrics, &palette);
    uint64_t shape = shape_of(&figure->still);
    if (shape != figure->shape && !is_changing && !live->is_still &&
        figure->before.objects.count > 0) {
        TransitionTime time = transition_time(&figure->before, &figure->still);
        figure->change_ms = time.travel + time.change;
        figure->elapsed = 0;
    }
    figure->shape = shape;
    if (figure->elapsed < figure->change_ms)
        transition_draw(list, &figure->before, &figure->still,
                        (float)figure->elapsed / (float)figure->change_ms);
    else draw_copy(list, &figure->still.list, 0, figure->still.list.items.count, TRANSFORM_NONE, 1);
}

void live_figure_deinit(LiveFigure *figure)
{
    text_deinit(&figure->rows);
    diagram_deinit(&figure->before);
    diagram_deinit(&figure->still);
}
