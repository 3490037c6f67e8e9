/* band_progress.c -- shows how far a migration has come; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/trace/record.h"

#include <math.h>

#define STALL_LEAST (2 * SIM_SEC)
#define GAUGE_WIDTH 136.0F

FigureText bands_stall_text(const Bands *self)
{
    static const TraceType types[] = {TRACE_SLOT_OPENED, TRACE_SLOT_KEYS, TRACE_ATOMIC_MIGRATION};
    const SlotMigration *migration = self->migration.last;
    SimTime now = self->model->time;
    uint32_t moves = array_until(&migration->moves, self->model->state.seq);
    SimTime last = moves > 0 ? migration->moves.items[moves - 1].time : migration->begin.time;
    TraceRecord record;
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        Records records = figure_records(self->input, (int)types[i], migration->begin.seq);
        if (records_take_last(&records, &record) && record.time > last) last = record.time;
    }
    bool is_complete = migration->planned > 0 && moves >= migration->planned;
    if (is_complete || now < last + STALL_LEAST) return (FigureText){""};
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
