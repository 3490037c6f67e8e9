/* reshard.c -- the layout of a migration, and its header; see reshard.h and reshard_parts.h. */
#include "viz/figures/cluster/reshard_parts.h"

#include "sim/analysis/metrics/impact.h"
#include "viz/figures/input/outcomes.h"

#include <math.h>
#include <string.h>

#define HEIGHT_MIN  420.0F
#define GUTTER      84.0F  /* width of the left margin, which names the bars and rows */
#define KEY_X       420.0F /* x of the legend, to the right of the migration's status text */
#define CLICK_REACH 4.0F

FigureText reshard_count(uint64_t count, const char *noun)
{
    return bands_text("%s %s%s", count_text(count).chars, noun, count == 1 ? "" : "s");
}

bool reshard_label(Diagram *diagram, Point at, TextStyle style, const char *text)
{
    float room = style.width;
    style.width = 0;
    if (diagram_text_width(diagram, style, text) > room) return false;
    diagram_label(diagram, at, style, "%s", text);
    return true;
}

void reshard_meter(Diagram *diagram, Rect rect, uint32_t moved, uint32_t planned, Color color)
{
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "progress");
    draw_rect(&diagram->list, rect, rect.h / 2, diagram->colors.line2, STROKE_NONE);
    if (moved < planned) rect.w = fmaxf(rect.w * (float)moved / (float)planned, rect.h);
    if (moved > 0) draw_rect(&diagram->list, rect, rect.h / 2, color, STROKE_NONE);
}

/* --- the header --- */

/* Draws a text at the left of *row if it fits, and removes that width from the row. */
static void put_text(Diagram *diagram, Rect *row, TextStyle style, const char *text)
{
    float width = diagram_text_width(diagram, style, text);
    style.width = row->w;
    if (reshard_label(diagram, (Point){row->x, rect_center(*row).y}, style, text))
        rect_take_left(row, width + 16);
}

static FigureText title_of(const Reshard *self)
{
    const MigrationProgress *progress = &self->progress;
    if (!self->has_plan)
        return bands_text("%s moved", reshard_count(progress->moved, "slot").chars);
    return bands_text("%s of %s moved", count_text(progress->moved).chars,
                      reshard_count(progress->planned, "slot").chars);
}

static void put_progress(const Reshard *self, Rect *row, float meter_width)
{
    const MigrationProgress *progress = &self->progress;
    Diagram *diagram = self->diagram;
    FigureText keys = reshard_count(progress->keys, "key");
    TextStyle style = {.size = figure_is_narrow(self->input) ? TEXT_SIZE_DENSE : 20};
    if (self->has_plan) {
        keys = bands_text("%u%%, %s", progress->moved * 100 / progress->planned, keys.chars);
        if (progress->moved == 0 && self->copy.text.chars[0]) {
            put_text(diagram, row, style, self->copy.text.chars);
            return;
        }
        float width =
            fminf(meter_width, row->w - diagram_text_width(diagram, style, keys.chars) - 18);
        reshard_meter(diagram, rect_inset(rect_take_left(row, width), 0, row->h / 2 - 7),
                      progress->moved, progress->planned, diagram->colors.text);
        rect_take_left(row, 16);
    }
    put_text(diagram, row, style, keys.chars);
}

static void put_status(const Reshard *self, Rect *row)
{
    static const char *const states[] = {[MIGRATION_RUNNING] = "running for",
                                         [MIGRATION_FINISHED] = "finished in",
                                         [MIGRATION_STOPPED] = "stopped after"};
    const MigrationProgress *progress = &self->progress;
    const Theme *colors = &self->diagram->colors;
    SimTime end =
        progress->status == MIGRATION_RUNNING ? self->input->model->time : self->last->end.time;
    const char *way = progress->is_atomic ? "Atomic migration" : "Migration";
    FigureText text = bands_text("%s %s %s s", way, states[progress->status],
                                 impact_seconds(end - self->first->begin.time).chars);
    if (end == self->first->begin.time) text = bands_text("%s begins", way);
    bool has_stopped = progress->status == MIGRATION_STOPPED;
    if (has_stopped && progress->open_slot < SLOT_COUNT)
        text = bands_text("Stopped; slot %u is open", progress->open_slot);
    FigureText stall = reshard_stall(self->input, self->last);
    if (stall.chars[0]) text = bands_text("%s: %s", way, stall.chars);
    put_text(self->diagram, row,
             (TextStyle){18, .color = has_stopped || stall.chars[0] ? colors->danger_text
                                                                    : colors->text2},
             text.chars);
}

/* Draws the numbers of redirects and errors since the migration began. */
static void draw_requests(const Reshard *self, Rect row)
{
    const RunIndex *index = self->input->index;
    const Model *model = self->input->model;
    if (array_until(&index->clients, model->state.seq) == 0) return;
    Outcomes got = outcomes_since(self->input, self->first->begin);
    const Theme *colors = &self->diagram->colors;
    TextStyle style = {figure_is_narrow(self->input) ? TEXT_SIZE_DENSE : 18, .align = ALIGN_RIGHT,
                       .width = row.w,
                       .color = got.errors > 0 ? colors->danger_text : colors->text2};
    FigureText text = bands_text("%s, %s", reshard_count(got.redirects, "redirect").chars,
                                 reshard_count(got.errors, "error").chars);
    reshard_label(self->diagram, (Point){rect_right(row), rect_center(row).y}, style, text.chars);
}

static void draw_header(const Reshard *self, Rect *room)
{
    bool is_narrow = figure_is_narrow(self->input), is_portrait = figure_is_portrait(self->input);
    Rect row = rect_take_top(room, is_portrait ? 30 : 38);
    put_text(self->diagram, &row, (TextStyle){is_portrait ? 20 : 24, .weight = WEIGHT_BOLD},
             title_of(self).chars);
    if (is_portrait) row = rect_take_top(room, 26);
    put_progress(self, &row, is_narrow ? 240 : fminf(240, row.w - 520));
    if (is_narrow) row = rect_take_top(room, 36);
    float left =
        vantage_draw_worst(self->diagram, self->input,
                           is_portrait ? (Rect){row.x + row.w / 2, row.y, row.w / 2, row.h} : row);
    if (is_narrow) row.w = left - row.x;
    else row = rect_take_top(room, 26);
    if (!is_narrow || self->progress.status == MIGRATION_STOPPED) put_status(self, &row);
    if (!is_narrow && self->diagram->palette.by_position) {
        rect_take_left(&row, fmaxf(room->x + KEY_X - row.x, 0));
        reshard_draw_key(self, &row);
    }
    draw_requests(self, row);
}

/* --- the whole --- */

/* Draws what hinders the nodes of a row. Nodes with the same first remark share it. */
static void draw_remarks(Diagram *diagram, const FigureInput *input, const ReshardRow *row)
{
    const unsigned topics = ABOUT_SERVICE | ABOUT_MACHINE;
    uint64_t done[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < row->host_count; i++) {
        Remark remark = remark_on_node(input, row->hosts[i], topics).items[0];
        uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
        if (!remark.forms[0].chars[0] || bitset_has(done, row->hosts[i])) continue;
        for (uint32_t k = i; k < row->host_count; k++) {
            Remarks other = remark_on_node(input, row->hosts[k], topics);
            if (strcmp(other.items[0].forms[0].chars, remark.forms[0].chars) != 0) continue;
            bitset_add(hosts, row->hosts[k]);
            bitset_add(done, row->hosts[k]);
        }
        const ReshardColumn *column = &row->columns[row->column_of[row->hosts[i]]];
        callout_on_hosts(diagram, input, hosts, remark,
                         (Rect){column->x, column->rect.y, 0, column->rect.h});
    }
}

static void draw_all(Reshard *self)
{
    Diagram *diagram = self->diagram;
    Rect room = self->input->area;
    bool is_narrow = figure_is_narrow(self->input);
    Color background = diagram->background;
    diagram->is_dense = true;
    diagram->background = diagram->colors.hull1;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "band");
    draw_rect(&diagram->list, figure_frame(room), 12, diagram->background, STROKE_NONE);
    reshard_find_columns(self, room.w - (is_narrow ? 0 : GUTTER));
    draw_header(self, &room);
    reshard_draw_bars(self, &room, is_narrow ? 58 : GUTTER);
    if (is_narrow && diagram->palette.by_position) {
        Rect key = rect_take_top(&room, 18);
        reshard_draw_key(self, &key);
    }
    rect_take_top(&room, 8);
    rect_take_bottom(&room, 4);
    FigureInput below_bars = *self->input;
    below_bars.area = room;
    Rect gutter = rect_take_left(&room, is_narrow ? 0 : GUTTER);
    reshard_draw_arrows(self, reshard_draw_nodes(self, room));
    TextStyle style = {20, WEIGHT_BOLD, .width = gutter.w};
    reshard_label(diagram, (Point){gutter.x, rect_center(self->sources.columns[0].rect).y}, style,
                  "from");
    reshard_label(diagram, (Point){gutter.x, rect_center(self->targets.columns[0].rect).y}, style,
                  "to");
    draw_remarks(diagram, &below_bars, &self->sources);
    draw_remarks(diagram, &below_bars, &self->targets);
    DegradedLinks links = callout_find_links(&below_bars);
    callout_on_links(diagram, &below_bars, &links);
    diagram->background = background;
}

static bool touches(const Fault *fault, HostId host)
{
    return fault->rule ? bitset_has(fault->rule->from, host) || bitset_has(fault->rule->to, host)
                       : fault->host == host;
}

/* Whether a fault is on a link that the migration uses. A narrow area has no room for remarks, so there any fault of a
 * source or target counts. */
static bool hinders(const FigureInput *input, const SlotMigration *migration, const Fault *fault)
{
    const NetRuleState *rule = fault->rule;
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        HostId from = migration->plan.items[i].from, to = migration->plan.items[i].to;
        if (figure_is_narrow(input) && (touches(fault, from) || touches(fault, to))) return true;
        if (rule && ((bitset_has(rule->from, from) && bitset_has(rule->to, to)) ||
                     (bitset_has(rule->from, to) && bitset_has(rule->to, from))))
            return true;
    }
    return false;
}

/* Whether the option `crash` allows this fault, and it is the end of a source's or a target's process. */
static bool is_shown_crash(const FigureInput *input, const SlotMigration *migration,
                           const Fault *fault)
{
    uint32_t since;
    if (!figure_number(input, "crash", UINT32_MAX, &since) || fault->seq < since || fault->rule ||
        !figure_node_look(input->model, fault->host).is_down)
        return false;
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        if (touches(fault, migration->plan.items[i].from) ||
            touches(fault, migration->plan.items[i].to))
            return true;
    }
    return false;
}

/* Whether an unplanned fault is active. A fault from before the migration counts only if it cuts a link, hinders the
 * migration, or stops a primary with slots. */
static bool has_fault(const FigureInput *input, const SlotMigration *migration)
{
    const FaultList *faults = &input->index->facts->faults;
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const Fault *fault = &faults->all.items[i];
        if (fault->planned || !fault_is_active(fault, input->model->state.seq)) continue;
        if (is_shown_crash(input, migration, fault)) continue;
        if (fault->seq > migration->begin.seq || fault_is_cut(fault)) return true;
        if (hinders(input, migration, fault)) return true;
        if (figure_is_voter(input->model, fault->host) &&
            !state_runs_node(&input->model->state.hosts.items[fault->host]))
            return true;
    }
    return false;
}

bool reshard_draw(Diagram *diagram, const FigureInput *input)
{
    uint32_t seq;
    if (input->area.h < HEIGHT_MIN || !figure_number(input, "migration", UINT32_MAX, &seq))
        return false;
    const Migrations *migrations = &input->index->facts->migrations;
    const SlotMigration *first = migrations_last(migrations, seq);
    if (!first || first->begin.seq > input->model->state.seq || has_fault(input, first))
        return false;
    while (first > migrations->list.items && first[-1].planned > 0 &&
           migration_status(first - 1, first->begin) == MIGRATION_RUNNING)
        first--;
    Reshard *self = mem_alloc(NULL, sizeof(*self));
    self->diagram = diagram;
    self->input = input;
    self->first = first;
    self->last = migrations_last(migrations, input->model->state.seq);
    reshard_read(self);
    draw_all(self);
    migration_progress_deinit(&self->progress);
    mem_free(NULL, self, sizeof(*self));
    return true;
}

int reshard_slot_at(const Diagram *still, Point at)
{
    int slot = -1;
    float nearest = CLICK_REACH;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        Rect rect = object->bounds;
        float distance = fmaxf(rect.x - at.x, at.x - rect_right(rect));
        if (strcmp(object->name, RESHARD_MOVING) != 0 || object->first_slot >= SLOT_COUNT) continue;
        if (at.y < rect.y || at.y > rect_bottom(rect) || distance >= nearest) continue;
        float part = fminf(fmaxf((at.x - rect.x) / rect.w, 0), 1);
        slot = object->first_slot + (int)(part * (float)(object->last_slot - object->first_slot));
        nearest = distance;
    }
    return slot;
}
