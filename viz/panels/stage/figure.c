/* figure.c -- draws the figure in the dashboard's main panel, finds where its hosts are, and outlines the selection. */
#include "viz/panels/stage/stage.h"

#include "sim/trace/record.h"
#include "viz/figures/diagram/transition.h"
#include "viz/figures/motion/figures.h"
#include "viz/scene/film.h"
#include "viz/scene/panel.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define END_REACH   14.0f /* an arrow that ends within this many px of a node belongs to it */
#define RING_GAP    5.0f
#define ARROW_REACH 10.0f /* labels keep this far from an arrow, to clear the dots on it */
#define RING_CORNER 20.0f /* corner radius of a selected host's outline, before scaling */

/* Returns true if the script's current narration contains `word`. */
static bool card_says(const Model *model, const char *word)
{
    TraceRecord record;
    size_t size = strlen(word);
    if (!model->trace || model->state.say_seq <= model->state.step_seq) return false;
    trace_get(model->trace, model->state.say_seq, &record);
    TraceText text = record.type == TRACE_SAY ? record.u.SAY.text : (TraceText){0};
    for (size_t i = 0; i + size <= text.size; i++) {
        if (memcmp(text.chars + i, word, size) == 0) return true;
    }
    return false;
}

/* Returns true if the figure should show epochs: as the script's last figure options say, or, if they do not mention
 * epochs, if the current narration does. */
static bool shows_epochs(const Model *model, const RunIndex *index)
{
    Records figures = records_between(&index->records, TRACE_FIGURE, 0, model->state.seq);
    TraceRecord record;
    if (records_take_last(&figures, &record)) {
        FigureInput chosen = {.rows = record.u.FIGURE.rows};
        if (figure_lists(&chosen, "show", "epochs")) return true;
        if (figure_lists(&chosen, "hide", "epochs")) return false;
    }
    return card_says(model, "epoch") || card_says(model, "Epoch");
}

/* Writes the options of the figure. In a large cluster, a running or recent migration gets its own layout, unless the
 * user is selecting slots or drawing a partition. */
static void write_options(const Model *model, const UiState *ui, const RunIndex *index,
                          FigureKind kind, Text *rows)
{
    if (kind == FIGURE_GOSSIP) text_append(rows, "show\tmesh\n");
    if ((kind == FIGURE_GOSSIP || kind == FIGURE_CLUSTER) && shows_epochs(model, index))
        text_append(rows, "show\tepochs\n");
    if (kind != FIGURE_CLUSTER || panel_has_few_nodes(model)) return;
    text_append(rows, "show\tservice\n");
    const SlotMigration *migration = migrations_last(&index->facts->migrations, model->state.seq);
    if (!migration || !panel_is_truth(model, ui) || ui->has_choice || ui->dragging_wall) return;
    if (migration->end.seq == 0 || model->time < migration->end.time + FIGURE_HOLD)
        text_append(rows, "migration\t%llu\n", (unsigned long long)migration->begin.seq);
}

/* Removes from the figure's actors the crashed nodes that no running node knows any more, unless they are selected. */
static void remove_forgotten(FigureInput *input, const UiState *ui)
{
    const Model *model = input->model;
    const HostState *hosts = model->state.hosts.items;
    bool any_runs = false;
    for (uint32_t host = 0; host < model->hosts.count; host++)
        any_runs = any_runs || state_runs_node(&hosts[host]);
    for (uint32_t host = 0; any_runs && host < model->hosts.count; host++) {
        if (hosts[host].status == PROCESS_DEAD && state_in_cluster(&hosts[host]) &&
            host != ui->selected && !stage_is_known(model, (HostId)host))
            bitset_remove(input->actors, host);
    }
}

static void draw_still(Diagram *still, FigureKind kind, const Model *model, const UiState *ui,
                       Rect area, const TextMetrics *metrics)
{
    static const RunFacts empty_facts;
    static const RunIndex empty_index = {.facts = &empty_facts};
    const RunIndex *index = ui->index ? ui->index : &empty_index;
    HostId observer = stage_observer(model, ui);
    Model *seen = observer == HOST_NONE ? NULL : model_seen_create(model, observer);
    Text rows = {0};
    write_options(model, ui, index, kind, &rows);
    FigureInput input = {.model = seen ? seen : model,
                         .index = index,
                         .kind = kind,
                         .rows = trace_text(text_chars(&rows)),
                         .area = area,
                         .is_question = ui->question_open};
    figure_input_follow(&input, model->state.step_seq);
    figure_input_prepare(&input);
    if (!seen) remove_forgotten(&input, ui);
    for (uint32_t host = 0; seen && host < seen->hosts.count; host++) {
        if (seen->hosts.items[host].cluster == CLUSTER_NONE) bitset_remove(input.actors, host);
    }
    ShardPalette palette = shard_palette(model, ui); /* the same shard colours as in the slot map */
    figure_draw_with(still, &input, metrics, &palette);
    model_seen_destroy(seen);
    text_deinit(&rows);
}

static FigureFit fit_field(const StageMap *map, const UiState *ui, bool is_dense)
{
    Rect room = {map->field.x - 24, map->field.y, map->field.w + 32, map->field.h};
    bool is_projector = panel_ui(NULL, ui, NULL).projector;
    return is_dense ? figure_fit_dense(room, is_projector) : figure_fit(room, is_projector);
}

FigureFit stage_fit(const StageMap *map, const UiState *ui)
{
    return fit_field(map, ui, map->has_many_nodes && map->figure == FIGURE_CLUSTER);
}

/* Notes in `plan` whether a transition between two figures is playing, and its progress. Returns the last moment before
 * that transition, or the current time if there is none. */
static SimTime find_change(StagePlan *plan, const Model *model, const UiState *ui)
{
    SimTime now = model->time;
    uint32_t span = ui->film.count;
    while (span > 0 && ui->film.slow[span - 1].from > now) span--;
    /* While playback is stopped, the figure shows the exact moment, never a transition. */
    bool plays = !ui->paused && !ui->question_open && !ui->is_reading;
    plan->is_changing = plays && span > 0 && now < ui->film.slow[span - 1].to &&
                        ui->film.slow[span - 1].from > 0 && panel_has_few_nodes(model);
    if (!plan->is_changing) return now;
    SimTime from = ui->film.slow[span - 1].from, to = ui->film.slow[span - 1].to;
    plan->part = (float)(now - from) / (float)(to - from);
    return from - 1;
}

void stage_plan_transition(StagePlan *plan, Model *model, const UiState *ui, Rect stage,
                           const TextMetrics *metrics)
{
    Moment now = {model->state.seq, model->time};
    SimTime before = find_change(plan, model, ui);
    if (!plan->is_changing) return;
    StageMap map;
    model_seek(model, before);
    stage_map(&map, model, ui, stage);
    draw_still(&plan->before, map.figure, model, ui, stage_fit(&map, ui).area, metrics);
    model_seek_moment(model, now.seq, now.time);
}

static void copy_figure(DrawList *list, const StagePlan *plan)
{
    DrawList frame = {0};
    if (plan->is_changing) transition_draw(&frame, &plan->before, &plan->still, plan->part);
    else figure_fit_draw(list, &plan->still, plan->fit);
    draw_copy(list, &frame, 0, frame.items.count, plan->fit.transform, 1);
    draw_deinit(&frame);
}

void stage_plan_figure(StagePlan *plan, const StageMap *map, const Model *model, const UiState *ui,
                       const TextMetrics *metrics)
{
    plan->fit = stage_fit(map, ui);
    draw_still(&plan->still, map->figure, model, ui, plan->fit.area, metrics);
    /* The scale assumed normal text, but the figure came out in its dense style with small text: redraw it to match. */
    if (plan->still.is_dense && !map->has_many_nodes) {
        plan->fit = fit_field(map, ui, true);
        plan->is_changing = false;
        draw_still(&plan->still, map->figure, model, ui, plan->fit.area, metrics);
    }
    for (uint32_t i = plan->still.objects.count; i-- > 0;) { /* keeps a host's first shape */
        const DiagramObject *object = &plan->still.objects.items[i];
        HostId host = object->host;
        if (!diagram_is_host(object) || host >= plan->places.count) continue;
        Rect body = transform_rect(plan->fit.transform, object->bounds);
        plan->places.items[host] = (HostPlace){rect_center(body), fminf(body.w, body.h) / 2, body};
    }
}

static void draw_selection(const Stage *stage, HostId host, const HostPlace *place)
{
    bool is_selected = stage->state->selected == host || stage->observer == host;
    if (!is_selected && stage->state->hovered != host) return;
    Stroke stroke = is_selected ? stroke_solid(stage->theme->text, 1.75f)
                                : stroke_solid(stage->theme->text3, 1);
    draw_rect(stage->list, rect_inset(place->body, -RING_GAP, -RING_GAP),
              RING_CORNER * stage->plan->fit.transform.scale, COLOR_NONE, stroke);
}

void stage_figure(const Stage *stage)
{
    const StagePlan *plan = stage->plan;
    copy_figure(stage->list, plan);
    if (plan->is_changing) return;
    for (uint32_t host = 0; host < stage->plan->places.count; host++) {
        if (!stage_has_place(stage, host)) continue;
        draw_selection(stage, (HostId)host, &stage->plan->places.items[host]);
        stage_step_mark(stage, (HostId)host, &stage->plan->places.items[host]);
    }
}

static bool is_solid(ObjectKind kind)
{
    return kind != OBJECT_SHAPE && kind != OBJECT_FUNNEL && kind != OBJECT_LINK &&
           kind != OBJECT_ARROW;
}

bool stage_covers_text(const Stage *stage, Rect rect)
{
    const Diagram *still = &stage->plan->still;
    Transform transform = stage->plan->fit.transform;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (!rect_meets(rect, transform_rect(transform, object->bounds))) continue;
        for (uint32_t k = 0; k < object->count; k++) {
            const DrawItem *item = &still->list.items.items[object->first + k];
            if (item->kind != DRAW_TEXT) continue;
            Rect text = diagram_item_bounds(&still->list, item, stage->metrics);
            if (rect_meets(rect, transform_rect(transform, text))) return true;
        }
    }
    return false;
}

bool stage_covers_figure(const Stage *stage, Rect rect)
{
    const Diagram *still = &stage->plan->still;
    Transform transform = stage->plan->fit.transform;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (!rect_meets(rect, transform_rect(transform, object->bounds))) continue;
        if (is_solid(object->kind)) return true;
        for (uint32_t k = 1; k < object->path_count; k++) {
            const Point *ends = still->paths.items + object->path_first + k - 1;
            Rect line = {fminf(ends[0].x, ends[1].x), fminf(ends[0].y, ends[1].y),
                         fabsf(ends[1].x - ends[0].x), fabsf(ends[1].y - ends[0].y)};
            line = rect_inset(line, -ARROW_REACH, -ARROW_REACH);
            if (rect_meets(rect, transform_rect(transform, line))) return true;
        }
    }
    return stage_covers_text(stage, rect);
}

static bool ends_at(const Stage *stage, Point end, HostId host)
{
    Rect near = rect_inset(stage->plan->places.items[host].body, -END_REACH, -END_REACH);
    return rect_contains(near, transform_point(stage->plan->fit.transform, end));
}

bool stage_arrow_middle(const Stage *stage, HostId from, HostId to, Point *middle)
{
    const Diagram *still = &stage->plan->still;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        uint32_t count = object->path_count;
        if (object->kind != OBJECT_ARROW || count < 2) continue;
        const Point *path = still->paths.items + object->path_first;
        if (!ends_at(stage, path[0], from) || !ends_at(stage, path[count - 1], to)) continue;
        Point a = path[(count - 1) / 2], b = path[count / 2];
        *middle =
            transform_point(stage->plan->fit.transform, (Point){(a.x + b.x) / 2, (a.y + b.y) / 2});
        return true;
    }
    return false;
}
