/* band_progress.c -- shows how far a migration has come, and between which nodes keys are moving; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/describe.h"
#include "viz/figures/cluster/figure.h"

#include <math.h>
#include <string.h>

#define STALL_LEAST    (2 * SIM_SEC)
#define COUNTED_SHARDS 8U /* with more shards, the primaries do not show their numbers of slots */
#define GAUGE_WIDTH    136.0F
#define ARC_POINTS     13U

/* --- the progress --- */

FigureText bands_stall_text(const Bands *self)
{
    static const TraceType types[] = {TRACE_SLOT_OPENED, TRACE_SLOT_KEYS, TRACE_ATOMIC_MIGRATION};
    const SlotMigration *migration = self->migration.last;
    SimTime now = self->model->time;
    uint32_t moves = array_until(&migration->moves, self->model->state.seq);
    SimTime last = moves > 0 ? migration->moves.items[moves - 1].time : migration->begin.time;
    TraceRecord record;
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        Records records = figure_records(self->input, types[i], migration->begin.seq);
        if (records_take_last(&records, &record) && record.time > last) last = record.time;
    }
    if (now < last + STALL_LEAST) return (FigureText){""};
    return bands_text("no progress for %u s", (unsigned)((now - last) / SIM_SEC));
}

/* Returns why the migration does not go on, or "". */
static FigureText problem_text(const Bands *self)
{
    const Model *model = self->model;
    MigrationStatus status = self->migration.progress.status;
    if (status == MIGRATION_RUNNING) return bands_stall_text(self);
    if (status == MIGRATION_FINISHED) return (FigureText){""};
    return model->open_slots.count > 0
               ? bands_text("slot %u is open", model->open_slots.items->slot)
               : bands_text("migration stopped");
}

static FigureText moved_text(uint32_t moved, uint32_t planned)
{
    if (planned == 0) return bands_text("%s moved", bands_count(moved, "slot").chars);
    return bands_text("%s of %s moved", count_text(moved).chars,
                      bands_count(planned, "slot").chars);
}

FigureText bands_copy_text(const Bands *self)
{
    AtomicModel move = model_atomic_move(self->model, self->migration.last, SLOT_COUNT);
    if (!move.is_there || move.keys == 0 || move.taken != SIM_TIME_NEVER ||
        move.released != SIM_TIME_NEVER || self->migration.progress.status != MIGRATION_RUNNING)
        return (FigureText){""};
    /* Clients add keys during the copy. */
    uint32_t keys = move.came > move.keys ? move.came : move.keys;
    return bands_text("%s of %s copied", count_text(move.came).chars,
                      bands_count(keys, "key").chars);
}

static void draw_meter(const Bands *self, const char *text, bool has_gauge)
{
    Diagram *diagram = self->diagram;
    const MigrationProgress *progress = &self->migration.progress;
    Rect rect = self->meter;
    TextStyle style = {self->is_narrow ? BAND_TEXT : 20, WEIGHT_SEMIBOLD, .align = ALIGN_RIGHT};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "progress");
    diagram_text(diagram, (Point){rect_right(rect), rect_center(rect).y}, style, text);
    /* The gauge leaves room for the longest count, so that it does not move. */
    FigureText longest = moved_text(progress->planned, progress->planned);
    rect_take_right(&rect, diagram_text_width(diagram, style, longest.chars) + style.size);
    if (!has_gauge || rect.w < 30) return;
    Rect gauge = rect_inset(rect_take_right(&rect, fminf(rect.w, GAUGE_WIDTH)), 0, rect.h / 2 - 7);
    draw_rect(&diagram->list, gauge, gauge.h / 2, diagram->colors.line2, STROKE_NONE);
    gauge.w = fmaxf(gauge.w * (float)progress->moved / (float)progress->planned, gauge.h);
    if (progress->moved > 0)
        draw_rect(&diagram->list, gauge, gauge.h / 2, diagram->colors.text, STROKE_NONE);
}

/* A failover needs the meter, and may follow from a partition, a flag, or a primary that does not answer. */
static bool leaves_meter_free(const Bands *self)
{
    for (uint32_t i = 0; i < self->members.count; i++) {
        const Member *member = &self->members.items[i];
        if (bands_is_owner(member) && (member->is_silent || member->flag)) return true;
        if (member->predecessor != HOST_NONE && member->is_named) return true;
    }
    return self->sides.count > 1 || self->meter.w <= 0 || self->name.chars[0];
}

void bands_draw_progress(Bands *self)
{
    const MigrationGroup *group = &self->migration;
    if (!group->last || (!self->shows_migration && !bands_migration_is_open(self) &&
                         group->last->end.seq < self->input->begin.seq))
        return;
    FigureText moved = moved_text(group->progress.moved, group->progress.planned);
    FigureText copy = bands_copy_text(self), problem = problem_text(self);
    bool is_copying = self->shows_migration && group->progress.moved == 0 && copy.chars[0];
    FigureText text = is_copying ? copy : moved;
    if (problem.chars[0]) text = bands_text("%s; %s", text.chars, problem.chars);
    if (self->shows_migration && !problem.chars[0] && !leaves_meter_free(self) &&
        bands_reserve_words(self, text.chars))
        draw_meter(self, text.chars, group->progress.planned > 0 && !is_copying);
    else if (!bands_put_in_footer(self, "migration", (Remark){TONE_PLAIN, {text, problem}})) return;
    description_add_text(&self->diagram->description, TOPIC_RESULT, "A migration has %s.",
                         text.chars);
}

/* --- the arrows of keys --- */

/* Returns how far the arc hangs below two nodes. It stays above the middle of the gap to their replicas. */
static float depth_of(const Bands *self, const Member *from)
{
    float gap = rect_bottom(self->bands[from->band].body) - rect_bottom(from->rect);
    for (uint32_t i = 0; i < self->members.count; i++) {
        float below = self->members.items[i].rect.y - rect_bottom(from->rect);
        if (below > 0) gap = fminf(gap, below);
    }
    return fminf(fmaxf(gap * 0.42F, 10), 26);
}

static void label_arrow(Bands *self, Point lowest)
{
    Diagram *diagram = self->diagram;
    uint32_t slot = bands_current_slot(self);
    FigureText text = slot < SLOT_COUNT                    ? bands_text("keys of slot %u", slot)
                      : self->migration.progress.moved > 0 ? bands_copy_text(self)
                                                           : (FigureText){""};
    TextStyle style = {BAND_TEXT, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER,
                       .on = diagram->background};
    float width = diagram_text_width(diagram, style, text.chars) + 10;
    Rect plate = {fminf(fmaxf(lowest.x - width / 2, self->left), self->right - width), lowest.y + 8,
                  width, 22};
    for (uint32_t i = 0; i < self->members.count; i++)
        if (rect_meets(plate, self->members.items[i].rect)) return;
    if (self->is_grouped || self->has_zone_rows ||
        rect_bottom(plate) > rect_bottom(self->bands->body) ||
        !bands_reserve_words(self, text.chars))
        return;
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "moving keys");
    draw_rect(&diagram->list, plate, 4, style.on, STROKE_NONE);
    diagram_text(diagram, rect_center(plate), style, text.chars);
    array_push(NULL, &self->taken, plate);
}

/* Returns where an arc meets a node: beside its replication link, or at its side if the other node is higher. */
static Point end_at(Rect node, Rect other)
{
    float way = other.x > node.x ? 1.0F : -1.0F;
    if (rect_bottom(other) < node.y)
        return (Point){rect_center(node).x + way * (node.w / 2 + 3), rect_bottom(node) - 6};
    return (Point){rect_center(node).x + way * node.w / 5, rect_bottom(node) + 2};
}

/* Draws an arc below the two nodes, and returns its middle. */
static Point draw_arrow(Bands *self, const Member *from, const Member *to)
{
    Diagram *diagram = self->diagram;
    float depth = depth_of(self, from);
    Point start = end_at(from->rect, to->rect), end = end_at(to->rect, from->rect);
    Point path[ARC_POINTS];
    for (uint32_t i = 0; i < ARC_POINTS; i++) {
        float t = (float)i / (ARC_POINTS - 1);
        path[i] = point_between(start, end, t * t * (3 - 2 * t) * 0.6F + t * 0.4F);
        path[i].y += 4 * depth * t * (1 - t);
    }
    DiagramObject *object =
        diagram_arrow(diagram, 0, path, ARC_POINTS,
                      (ArrowStyle){diagram_stroke(diagram, to->look.shard), .width = 4});
    object->id += (uint64_t)from->look.host * HOSTS_MAX + to->look.host;
    object->host = to->look.host;
    object->state = from->look.host;
    object->first_slot = object->last_slot = (uint16_t)bands_current_slot(self);
    memcpy(object->value, CLUSTER_MOVING, sizeof(CLUSTER_MOVING));
    array_push(
        NULL, &self->taken,
        (Rect){fminf(start.x, end.x), fminf(start.y, end.y), fabsf(end.x - start.x), depth + 6});
    return path[ARC_POINTS / 2];
}

void bands_draw_key_arrows(Bands *self)
{
    const MigrationProgress *progress = &self->migration.progress;
    uint32_t count = 0;
    Point middle = {0};
    if (!self->shows_migration || !bands_are_slots_moving(self) || bands_stall_text(self).chars[0])
        return;
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        const PairProgress *pair = &progress->pairs.items[i];
        const Member *from = bands_member(self, pair->from), *to = bands_member(self, pair->to);
        if (!pair->is_active || !from || !to || from->rect.w <= 0 || to->rect.w <= 0 ||
            from->band != to->band || from->is_silent || to->is_silent || from->is_replaced ||
            to->is_replaced)
            continue;
        middle = draw_arrow(self, from, to);
        if (count++ < BAND_FEW)
            description_add(&self->diagram->description,
                            (Statement){TOPIC_EVENTS, from->look.name, "is moving slots to",
                                        "are moving slots to", .object = to->look.name});
    }
    if (count == 1) label_arrow(self, middle);
}

const DiagramObject *cluster_key_arrow(const Diagram *still, HostId from, HostId to)
{
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->kind == OBJECT_ARROW && object->host == to && object->state == from &&
            strcmp(object->value, CLUSTER_MOVING) == 0)
            return object;
    }
    return NULL;
}

/* --- the numbers of slots --- */

static void draw_count(Bands *self, const BandShard *shard)
{
    Diagram *diagram = self->diagram;
    const Member *owner = shard->members;
    CountText count = count_text(shard->slots);
    const char *unit = shard->slots == 1 ? "slot" : "slots";
    TextStyle style = {owner->rect.h > 60 ? 20 : BAND_TEXT, WEIGHT_SEMIBOLD,
                       .on = diagram_tinted(diagram)};
    Rect rect = {rect_right(owner->rect) + 8, rect_center(owner->rect).y - 20,
                 diagram_text_width(diagram, style, "0,000"), 40};
    if (rect_right(rect) > self->right + 12 || bands_is_taken(self, rect) ||
        !bands_reserve_words(self, count.chars))
        return;
    bool has_unit = bands_reserve_words(self, unit);
    diagram_object(diagram, OBJECT_LABEL, owner->look.host, "slot count")->state = shard->slots;
    diagram_text(diagram, (Point){rect.x, rect.y + (has_unit ? 9.0F : 20.0F)}, style, count.chars);
    style = (TextStyle){BAND_TEXT, .color = diagram->colors.text2, .on = style.on};
    if (has_unit) diagram_text(diagram, (Point){rect.x, rect.y + 31}, style, unit);
    array_push(NULL, &self->taken, rect);
}

void bands_draw_slot_counts(Bands *self)
{
    if (!self->shows_migration || self->owning_shards > COUNTED_SHARDS) return;
    for (const BandShard *shard = self->shards.items;
         shard < self->shards.items + self->owning_shards; shard++)
        if (shard->members->has_name && !shard->members->is_drained) draw_count(self, shard);
}
