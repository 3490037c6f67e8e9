/* reshard.c -- the layout of a migration, with its header and its legend; see reshard.h and reshard_parts.h. */
#include "viz/figures/cluster/reshard_parts.h"

#include "viz/figures/input/areas.h"
#include "viz/scene/real.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <string.h>

#define HEIGHT_MIN  300.0F
#define LEGEND_ROW  26.0F
#define CLICK_REACH 4.0F

bool reshard_label(Diagram *diagram, Point at, TextStyle style, const char *text)
{
    float room = style.width;
    style.width = 0;
    if (diagram_text_width(diagram, style, text) > room) return false;
    diagram_label(diagram, at, style, "%s", text);
    return true;
}

/* --- the header --- */

static void draw_progress(const Reshard *self, Rect rect)
{
    const MigrationProgress *progress = &self->progress;
    Diagram *diagram = self->diagram;
    TextStyle style = {figure_is_narrow(self->input) ? RESHARD_TEXT : 20, WEIGHT_SEMIBOLD,
                       .align = ALIGN_RIGHT};
    FigureText all = bands_count(self->has_plan ? progress->planned : progress->moved, "slot");
    FigureText text =
        self->has_plan ? bands_text("%s of %s moved", count_text(progress->moved).chars, all.chars)
                       : bands_text("%s moved", all.chars);
    bool is_copying = progress->moved == 0 && self->copy.chars[0];
    description_add_text(&diagram->description, TOPIC_RESULT, "A migration has %s.",
                         is_copying ? self->copy.chars : text.chars);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "progress");
    diagram_text(diagram, (Point){rect_right(rect), rect_center(rect).y}, style,
                 is_copying ? self->copy.chars : text.chars);
    /* The bar leaves room for the longest count, so that it does not move. */
    rect_take_right(
        &rect,
        diagram_text_width(
            diagram, style,
            bands_text("0%s of %s moved", count_text(progress->planned).chars, all.chars).chars) +
            6);
    if (!self->has_plan || is_copying || rect.w < 30) return;
    Rect bar = rect_inset(rect_take_right(&rect, fminf(rect.w, 160)), 0, rect.h / 2 - 7);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "progress");
    draw_rect(&diagram->list, bar, bar.h / 2, diagram->colors.line2, STROKE_NONE);
    bar.w = fmaxf(bar.w * fminf((float)progress->moved / (float)progress->planned, 1), bar.h);
    if (progress->moved > 0)
        draw_rect(&diagram->list, bar, bar.h / 2, diagram->colors.text, STROKE_NONE);
}

/* Returns why the migration does not go on, or "". */
static FigureText obstacle_of(const Reshard *self)
{
    if (self->progress.status != MIGRATION_STOPPED) return reshard_stall(self->input, self->last);
    if (self->progress.open_slot == SLOT_COUNT) return bands_text("stopped");
    return bands_text("stopped; slot %u is open", self->progress.open_slot);
}

/* Draws the first clients that fit, from the right of `row`. Real clients go first. */
static void draw_clients(const Reshard *self, Rect row)
{
    const Model *model = self->input->model;
    const RealIndex *real = &self->input->index->real;
    uint32_t programs = array_until(&real->programs, model->state.seq);
    for (uint32_t i = 0, count = 0; i < programs + model->hosts.count && count < 3; i++) {
        if (i >= programs && !figure_is_client(self->input, (HostId)(i - programs))) continue;
        ClientLook look = i < programs ? (ClientLook){(HostId)(REAL_FIRST + i),
                                                      real->programs.items[i].name, false}
                                       : figure_client_look(model, (HostId)(i - programs));
        float width = diagram_client_width(self->diagram, look) + 32;
        if (width > row.w) return;
        diagram_client(self->diagram, look, rect_inset(rect_take_right(&row, width), 16, 6));
        count++;
    }
}

/* A narrow area has room only for the meter, or for an obstacle. */
static void draw_header(const Reshard *self, Rect *room)
{
    Diagram *diagram = self->diagram;
    Rect frame = figure_frame(*room), meter = figure_meter_rect(frame);
    Rect row = {room->x, meter.y, meter.x - room->x - 40, meter.h};
    FigureText obstacle = obstacle_of(self);
    TextStyle style = {22, .weight = WEIGHT_SEMIBOLD};
    float y = rect_center(row).y;
    bool is_wide = frame.w >= FIGURE_METER_BESIDE;
    if (is_wide) {
        const char *title = self->progress.is_atomic ? "Atomic migration" : "Migration";
        diagram_label(diagram, (Point){row.x, y}, style, "%s", title);
        rect_take_left(&row, diagram_text_width(diagram, style, title) + 14);
    }
    style = (TextStyle){RESHARD_TEXT, WEIGHT_SEMIBOLD, .color = diagram->colors.danger_text};
    if (obstacle.chars[0]) {
        description_add_text(&diagram->description, TOPIC_RESULT,
                             "The migration is labelled \"%s\".", obstacle.chars);
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "progress");
        diagram_text(diagram, (Point){row.x, y}, style, obstacle.chars);
        rect_take_left(&row, diagram_text_width(diagram, style, obstacle.chars));
    }
    if (is_wide) draw_clients(self, row);
    if (is_wide || !obstacle.chars[0]) draw_progress(self, meter);
    rect_take_top(room, rect_bottom(meter) + 6 - room->y);
}

/* --- the legend --- */

/* Returns the slots of each node of a side: their mean if the counts are within 5%, and otherwise their range. */
static FigureText share_text(const Reshard *self, const ReshardSide *side, ReshardBar bar,
                             bool *is_rounded)
{
    uint32_t least = SLOT_COUNT, most = 0, sum = 0, count = side->host_count;
    SIM_ASSERT(count > 0);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t share = self->shares[bar][side->hosts[i]];
        if (share < least) least = share;
        if (share > most) most = share;
        sum += share;
    }
    if (most - least > most / 20)
        return bands_text("%s–%s", count_text(least).chars, count_text(most).chars);
    *is_rounded = least < most && !*is_rounded;
    return bands_text("%s%s", *is_rounded ? "about " : "",
                      count_text((sum + count / 2) / count).chars);
}

/* Draws the hues of a side and its change, such as "40 sources: about 410 → 328 slots each". */
static void draw_side(const Reshard *self, const ReshardSide *side, const char *noun, Rect row)
{
    Diagram *diagram = self->diagram;
    bool is_rounded = false, is_one = side->host_count == 1;
    FigureText before = share_text(self, side, BAR_BEFORE, &is_rounded);
    FigureText after = share_text(self, side, BAR_PLAN, &is_rounded);
    FigureText who = is_one ? bands_text("%s %s", noun,
                                         self->input->model->state.hosts.items[side->hosts[0]].name)
                            : bands_count(side->host_count, noun);
    FigureText brief = bands_text("%s: %s → %s", who.chars, before.chars, after.chars);
    description_add_text(&diagram->description, TOPIC_SLOTS,
                         is_one ? "The %s %s goes from %s to %s slots."
                                : "The %ss, %s, go from %s to %s slots each.",
                         noun, cluster_names(self->input->model, side->members).chars, before.chars,
                         after.chars);
    FigureText forms[] = {bands_text("%s slots%s", brief.chars, is_one ? "" : " each"), brief, who};
    uint32_t drained = 0; /* a primary that loses its last slot replicates the target */
    for (uint32_t i = 0; i < side->host_count && side == &self->sources; i++)
        drained += figure_node_look(self->input->model, side->hosts[i]).role == NODE_REPLICATES;
    if (drained > 0 && is_one) forms[0] = bands_text("%s slots; it is a replica now", brief.chars);
    else if (drained > 0)
        forms[0] = bands_text("%s slots each; %u %s now", brief.chars, drained,
                              drained == 1 ? "is a replica" : "are replicas");
    TextStyle style = {figure_is_narrow(self->input) ? RESHARD_TEXT : 20,
                       .color = diagram->colors.text2};
    if (side == &self->targets && !figure_is_narrow(self->input))
        row = rect_take_right(
            &row, fminf(row.w, diagram_text_width(diagram, style, forms[0].chars) + 34));
    Rect swatch = rect_inset(rect_take_left(&row, 24), 0, row.h / 2 - 8);
    uint32_t hues = side->host_count <= SHARD_HUES ? side->host_count : 1;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "legend");
    for (uint32_t i = 0; i < hues; i++)
        draw_rect(&diagram->list, rect_column(swatch, i, hues, 0), 0,
                  diagram_fill(diagram, self->shards[side->hosts[i]]), STROKE_NONE);
    style.width = row.w - 8;
    for (size_t i = 0; i < ARRAY_LENGTH(forms); i++) {
        if (reshard_label(diagram, (Point){row.x + 8, rect_center(row).y}, style, forms[i].chars))
            return;
    }
}

/* --- the whole --- */

/* Draws what hinders the first source or target that has an obstacle, for all nodes that share it. */
static void draw_remark(const Reshard *self, const FigureInput *input)
{
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    Remark first = {0};
    Rect anchor = {0};
    for (uint32_t host = 0; host < input->model->hosts.count; host++) {
        if (!reshard_takes_part(self, (HostId)host)) continue;
        Remark remark = remark_on_node(input, (HostId)host, ABOUT_SERVICE | ABOUT_MACHINE).items[0];
        if (!remark.forms[0].chars[0]) continue;
        if (!first.forms[0].chars[0]) {
            first = remark;
            anchor = self->places[host];
        }
        if (strcmp(remark.forms[0].chars, first.forms[0].chars) == 0) bitset_add(hosts, host);
    }
    if (first.forms[0].chars[0]) callout_on_hosts(self->diagram, input, hosts, first, anchor);
}

static void draw_all(Reshard *self)
{
    Diagram *diagram = self->diagram;
    FigureInput rest = *self->input;
    Rect *room = &rest.area;
    Color background = diagram->background;
    diagram->is_dense = true;
    diagram->background = diagram->colors.hull1;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "band");
    draw_rect(&diagram->list, figure_frame(*room), 12, diagram->background, STROKE_NONE);
    draw_header(self, room);
    reshard_draw_bars(self, room);
    Rect legend = rect_take_bottom(room, LEGEND_ROW);
    draw_side(self, &self->sources, "source",
              figure_is_narrow(self->input) ? rect_take_bottom(room, LEGEND_ROW)
                                            : rect_take_left(&legend, legend.w * 0.55F));
    draw_side(self, &self->targets, "target", legend);
    rect_take_bottom(room, room->h / 20);
    reshard_draw_arrows(self, reshard_draw_nodes(self, *room));
    cluster_describe_nodes(diagram, self->input);
    diagram->is_dense = figure_is_narrow(self->input); /* for the size of the remarks */
    draw_remark(self, &rest);
    DegradedLinks links = callout_find_links(&rest);
    callout_on_links(diagram, &rest, &links);
    diagram->is_dense = true;
    diagram->background = background;
}

static bool touches(const Fault *fault, HostId host)
{
    return fault->rule ? bitset_has(fault->rule->from, host) || bitset_has(fault->rule->to, host)
                       : fault->host == host;
}

/* Whether a fault blocks a link that the migration uses. A narrow area has no room for remarks, so there any fault of a
 * source or target counts. */
static bool hinders(const FigureInput *input, const SlotMigration *migration, const Fault *fault)
{
    const NetRuleState *rule = fault->rule;
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        HostId from = migration->plan.items[i].from, to = migration->plan.items[i].to;
        if (figure_is_narrow(input) && (touches(fault, from) || touches(fault, to))) return true;
        if (rule && !link_is_degraded(rule) &&
            ((bitset_has(rule->from, from) && bitset_has(rule->to, to)) ||
             (bitset_has(rule->from, to) && bitset_has(rule->to, from))))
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
