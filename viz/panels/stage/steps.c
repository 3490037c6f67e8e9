/* steps.c -- an operation in steps, on the stage: the rail with the steps round the one under way; what it
 * does now, what it waits for and what comes next; a tick on each node that was restarted, and a ring
 * round the one that restarts. */
#include "viz/panels/stage/stage.h"

#include "viz/figures/cluster/figure.h"
#include "sim/base/text/duration.h"
#include "viz/scene/film.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"
#include "viz/ui/rich.h"

#include <math.h>
#include <string.h>
#include <stdio.h>

#define GLIDE_MS    400.0f
#define CELLS       5u
#define CELLS_LOW   3u
#define GAP         8.0f
#define RADIUS      6.0f
#define LEAD        30.0f /* before the words: a check, or the number of the step */
#define BAR_HEIGHT  3.0f
#define RAIL_TOP    70.0f /* below the two lines of the title */
#define RAIL_HEIGHT 44.0f
#define RAIL_LOW    26.0f
#define RAIL_GAP    10.0f
#define BOXES       92.0f
#define BOXES_FLAT  52.0f /* without their last line */
#define BOXES_GAP   10.0f
#define BOXES_FROM  640.0f /* height of a stage that has room for them */
#define FLAT_FROM   470.0f
#define TICK_PART   0.5f /* of a node's radius */
#define TICK_MOST   9.0f
#define TICK_LEAST  3.5f /* of a mark: a dot */
#define TICK_SMALL  6.5f /* of a named node */

/* ---- room ---- */

void stage_steps_divide(StageMap *map, const Model *model, const UiState *ui, Rect rect)
{
    StepsRoom *steps = &map->steps;
    if (!steps->procedure) return;
    float high = map->is_low ? RAIL_LOW : RAIL_HEIGHT;
    steps->rail = (Rect){rect.x + 24, rect.y + (map->is_low ? 6 : RAIL_TOP), rect.w - 32, high};
    float boxes = rect.h >= BOXES_FROM ? BOXES : rect.h >= FLAT_FROM ? BOXES_FLAT : 0;
    float bottom = rect_bottom(rect) - (map->is_low ? 8 : LEGEND_HEIGHT + 4);
    steps->boxes = (Rect){rect.x + 24, bottom - boxes, rect.w - 32, boxes};
    steps->taken = fminf(1, film_ms(ui, steps->procedure->begun, model->time) / GLIDE_MS);
    float top = rect_bottom(steps->rail) + RAIL_GAP - map->field.y;
    if (top < 0) top = 0;
    float foot = boxes > 0 ? boxes + BOXES_GAP : 0;
    map->field.y += top * steps->taken;
    map->field.h -= (top + foot) * steps->taken;
    if (map->field.h < 1) map->field.h = 1;
}

/* ---- the rail ---- */

/* Which steps stand there: those of the shard under way, and one cell for the next shard; else the one
 * before now and what follows. */
typedef struct Cells {
    uint32_t first, count;
    uint32_t number; /* of the first one: within its shard, or of all */
    bool has_next;   /* the last one stands for another shard, where the same is done again */
} Cells;

static Cells find_cells(const ProcedureModel *procedure, uint32_t most)
{
    const ProcedureStep *steps = procedure->steps.items;
    uint32_t count = procedure->steps.count,
             now = procedure->now < count ? procedure->now : count - 1;
    uint32_t first = now, end = now + 1;
    uint16_t shard = steps[now].shard;
    while (first > 0 && steps[first - 1].shard == shard) first--;
    while (end < count && steps[end].shard == shard) end++;
    bool by_shard = shard != SHARD_NONE && steps[now].kind != STEP_MOVE && end - first > 1;
    if (!by_shard) {
        uint32_t from = now > 0 ? now - 1 : 0;
        if (from + most > count) from = count > most ? count - most : 0;
        return (Cells){from, count - from < most ? count - from : most, from + 1, false};
    }
    Cells cells = {.first = first, .number = 1};
    if (end - first > most) { /* the next one is seen, too */
        if (now + 2 > first + most) cells.first = now + 2 - most;
        if (cells.first + most > end) cells.first = end - most;
        cells.number += cells.first - first;
    }
    cells.has_next = end < count && end - cells.first < most;
    cells.count = end - cells.first + cells.has_next;
    if (cells.count > most) cells.count = most;
    return cells;
}

static void draw_lead(const Stage *stage, Rect lead, uint32_t index, uint32_t told, Color ink)
{
    const ProcedureModel *procedure = stage->map.steps.procedure;
    char number[12];
    if (index < procedure->now) {
        icon_draw(stage->list, ICON_CHECK, rect_center(lead), 12, ink);
    } else if (index == procedure->now && procedure->ended) {
        icon_draw(stage->list, ICON_WARNING, rect_center(lead), 14, ink);
    } else {
        snprintf(number, sizeof(number), "%u", told);
        label_in(&stage->ui, lead, ALIGN_CENTER, 0, TYPE_BODY, ink, number);
    }
}

/* How much of the step under way has passed, by those that are done: a guess, so it never fills the bar. */
static void draw_progress(const Stage *stage, Rect cell)
{
    const ProcedureModel *procedure = stage->map.steps.procedure;
    const ProcedureStep *step = &procedure->steps.items[procedure->now];
    if (step->guess == 0 || step->begun == SIM_TIME_NEVER || procedure->ended) return;
    float part = (float)(stage->model->time - step->begun) / (float)step->guess;
    Color fill, ink;
    bool has_hue = shard_hue(&stage->palette, step->shard, &fill, &ink);
    Rect bar = {cell.x + RADIUS, rect_bottom(cell) - BAR_HEIGHT,
                (cell.w - 2 * RADIUS) * fminf(part, 0.95f), BAR_HEIGHT};
    if (bar.w < BAR_HEIGHT) return;
    draw_rect(stage->list, bar, 0, has_hue ? fill : stage->theme->text3, STROKE_NONE);
}

/* "Shard D", "the same again" */
static void next_shard(const Stage *stage, uint32_t index, Text *first, Text *second)
{
    char name[SHARD_NAME_SIZE];
    uint16_t shard = stage->map.steps.procedure->steps.items[index].shard;
    shard_name(&stage->palette, shard, name);
    text_append(first, shard == SHARD_NONE ? "Other nodes" : "Shard %s", name);
    text_append(second, "same steps");
}

static void draw_cell(const Stage *stage, Rect cell, uint32_t index, uint32_t told, bool is_next)
{
    const Theme *theme = stage->theme;
    const ProcedureModel *procedure = stage->map.steps.procedure;
    bool is_now = index == procedure->now, is_done = index < procedure->now;
    Color ink = is_now ? theme->ink : is_done ? theme->text : theme->text2;
    Color under = is_now ? theme->ink : theme->text2;
    Stroke edge = is_now || is_done ? STROKE_NONE : stroke_dashed(theme->line2, 1, 4, 3);
    draw_rect(stage->list, cell, RADIUS,
              is_now    ? theme->invert
              : is_done ? theme->raised
                        : theme->stage,
              edge);
    Rect rest = cell;
    char number[12];
    snprintf(number, sizeof(number), "%u", told);
    float lead = fmaxf(LEAD, label_width(&stage->ui, TYPE_BODY, number) + 14);
    draw_lead(stage, rect_take_left(&rest, lead), index, told, ink);
    rest.w -= 4;
    Text first = {0}, second = {0};
    if (is_next) next_shard(stage, index, &first, &second);
    else procedure_step_words(stage->model, index, &first, &second);
    if (stage->map.is_low || second.size == 0) {
        label_in(&stage->ui, rest, ALIGN_LEFT, 0, TYPE_BODY_STRONG, ink, text_chars(&first));
    } else {
        Rect top = {rest.x, rest.y + 4, rest.w, 18}, low = {rest.x, rest.y + 22, rest.w, 16};
        label_in(&stage->ui, top, ALIGN_LEFT, 0, TYPE_BODY_STRONG, ink, text_chars(&first));
        label_in(&stage->ui, low, ALIGN_LEFT, 0, TYPE_LABEL, under, text_chars(&second));
    }
    if (is_now) draw_progress(stage, cell);
    text_deinit(&first);
    text_deinit(&second);
}

static void draw_rail(const Stage *stage)
{
    const ProcedureModel *procedure = stage->map.steps.procedure;
    uint32_t most = stage->map.is_low ? CELLS_LOW : CELLS;
    Cells cells = find_cells(procedure, most);
    for (uint32_t i = 0; i < cells.count; i++) {
        bool is_next = cells.has_next && i + 1 == cells.count;
        Rect rect = rect_column(stage->map.steps.rail, i, most, GAP);
        draw_cell(stage, rect, cells.first + i, cells.number + i, is_next);
    }
}

/* ---- now, waits for, next ---- */

typedef struct Box {
    const char *label;
    Text sentence, more;
    bool is_solid, is_planned;
} Box;

static void draw_box(const Stage *stage, Rect rect, const Box *box)
{
    const Theme *theme = stage->theme;
    Stroke edge = box->is_planned ? stroke_dashed(theme->line2, 1, 4, 3)
                  : box->is_solid ? STROKE_NONE
                                  : stroke_solid(theme->line2, 1);
    draw_rect(stage->list, rect, 8, box->is_solid ? theme->raised : theme->stage, edge);
    Rect inside = rect_inset(rect, 20, rect.h < BOXES ? 6 : 12);
    Rect line = rect_take_top(&inside, 18);
    label_in(&stage->ui, line, ALIGN_LEFT, 0, TYPE_LABEL, theme->text2, box->label);
    static const TypeRole roles[] = {TYPE_NARRATION, TYPE_QUESTION, TYPE_BODY, TYPE_LABEL};
    RichStyle style = {.color = theme->text2, .bold_color = theme->text};
    for (uint32_t i = 0; i < ARRAY_LENGTH(roles);
         i++) { /* the largest type in which it is one line */
        style.role = roles[i];
        if (rich_width(&stage->ui, 1e6f, &style, text_chars(&box->sentence)) <= inside.w) break;
    }
    bool is_long = rich_width(&stage->ui, 1e6f, &style, text_chars(&box->sentence)) > inside.w;
    style.lines_max = is_long && rect.h >= BOXES ? 3 : 1;
    inside.y += rect.h < BOXES || is_long ? 0 : 3;
    inside.y += rich_draw(&stage->ui, inside, &style, text_chars(&box->sentence));
    if (is_long || rect.h < BOXES || box->more.size == 0) return;
    label_draw(&stage->ui, (Point){inside.x, inside.y + 15}, ALIGN_LEFT, TYPE_TABLE, theme->text2,
               text_chars(&box->more));
}

static void about(Text *out, const char *words, SimSpan span)
{
    if (span > 0) text_append(out, "%s%s", words, duration_text(span, DURATION_ESTIMATE).chars);
}

static void fill_working(const Stage *stage, Box boxes[3])
{
    const Model *model = stage->model;
    const ProcedureModel *procedure = stage->map.steps.procedure;
    uint32_t now = procedure->now, count = procedure->steps.count;
    boxes[0].label = "Now";
    boxes[1].label = "Waiting until";
    boxes[2].label = "Next";
    if (now < count) {
        procedure_sentence(model, now, &boxes[0].sentence);
        SimTime begun = procedure->steps.items[now].begun;
        if (begun != SIM_TIME_NEVER && model->time >= begun + SIM_SEC) {
            text_append(
                &boxes[0].more, "for %s",
                duration_text((model->time - begun) / SIM_SEC * SIM_SEC, DURATION_ELAPSED).chars);
        }
    } else {
        text_append(&boxes[0].sentence, "All steps are done");
    }
    if (procedure_waits(model, &boxes[1].sentence).then_stops)
        boxes[1].label = "Waiting until (then stops)";
    if (boxes[1].sentence.size == 0) text_append(&boxes[1].sentence, "not waiting");
    else about(&boxes[1].more, "about ", model_step_left(model));
    if (now + 1 < count) {
        procedure_sentence(model, now + 1, &boxes[2].sentence);
        about(&boxes[2].more, "takes about ", procedure->steps.items[now + 1].guess);
    } else {
        text_append(&boxes[2].sentence, "nothing");
    }
}

/* Of one that is over: what it has done, or where it has stopped and why. */
static void fill_over(const Stage *stage, Box boxes[3])
{
    const Model *model = stage->model;
    const ProcedureModel *procedure = stage->map.steps.procedure;
    ProcedureCount count = procedure_count(procedure);
    boxes[0].label = procedure->done ? "Done" : "Stopped at";
    boxes[1].label = procedure->done ? "Duration" : "Reason";
    boxes[2].label = "Remaining";
    if (procedure->done) {
        text_append(&boxes[0].sentence, "%u of %u", count.done, count.all);
        text_append(&boxes[1].sentence, "%s",
                    duration_text(procedure->ended - procedure->begun, DURATION_ELAPSED).chars);
        text_append(&boxes[2].sentence, "nothing");
        return;
    }
    if (procedure->now < procedure->steps.count)
        procedure_sentence(model, procedure->now, &boxes[0].sentence);
    else text_append(&boxes[0].sentence, "the last step");
    procedure_why(model, &boxes[1].sentence);
    if (boxes[1].sentence.size == 0) text_append(&boxes[1].sentence, "not recorded");
    text_append(&boxes[2].sentence, "%u of %u", count.all - count.done, count.all);
}

static void draw_boxes(const Stage *stage)
{
    Box boxes[3] = {{.is_solid = true}, {0}, {.is_planned = true}};
    if (stage->map.steps.boxes.h <= 0) return;
    if (stage->map.steps.procedure->ended) fill_over(stage, boxes);
    else fill_working(stage, boxes);
    for (uint32_t i = 0; i < 3; i++) {
        draw_box(stage, rect_column(stage->map.steps.boxes, i, 3, GAP), &boxes[i]);
        text_deinit(&boxes[i].sentence);
        text_deinit(&boxes[i].more);
    }
}

void stage_steps(const Stage *stage)
{
    if (!stage->map.steps.procedure || stage->map.steps.taken < 1) return;
    draw_rail(stage);
    draw_boxes(stage);
}

/* ---- nodes ---- */

static void draw_tick(const Stage *stage, Point at, float radius)
{
    draw_disc(stage->list, at, radius, stage->theme->invert, STROKE_NONE);
    icon_draw(stage->list, ICON_CHECK, at, radius * 1.3f, stage->theme->ink);
}

void stage_step_mark(const Stage *stage, HostId host, const HostPlace *place)
{
    const ProcedureModel *procedure = stage->map.steps.procedure;
    if (!procedure || host >= HOSTS_MAX) return;
    if (stage_restarts(stage, host)) {
        draw_rect(stage->list, rect_inset(place->body, -5, -5), place->radius + 5, COLOR_NONE,
                  stroke_solid(stage->theme->text, 2));
    } else if (bitset_has(procedure->restarted, host) &&
               !diagram_find(&stage->plan->still, OBJECT_SHAPE, host, CLUSTER_RESTARTED)) {
        float least = place->radius < TICK_MOST ? TICK_LEAST : TICK_SMALL;
        float radius = fminf(TICK_MOST, fmaxf(least, TICK_PART * place->radius));
        Point at = {rect_right(place->body) - 0.1f * place->radius,
                    place->body.y + 0.1f * place->radius};
        draw_disc(stage->list, at, radius + 1.5f, stage->theme->stage, STROKE_NONE);
        if (radius >= 6) draw_tick(stage, at, radius);
        else draw_disc(stage->list, at, radius, stage->theme->invert, STROKE_NONE);
    }
}
