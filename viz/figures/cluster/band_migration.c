/* band_migration.c -- finds the migration to show, and the slots that it has yet to move; see bands.h. */
#include "viz/figures/cluster/bands.h"

#define PAUSE_MAX (200 * SIM_MS) /* between two slots of a real redis-cli */

static bool is_own(const Bands *self)
{
    const MigrationProgress *progress = &self->migration.progress;
    if (!self->is_stage) return self->is_shown_cluster;
    return progress->pairs.count > 0 && bitset_has(self->hosts, progress->pairs.items->to);
}

/* Whether a node has been added, or an unplanned fault has begun, since the migration ended. */
static bool is_superseded(const Bands *self)
{
    const FaultList *faults = &self->input->index->facts->faults;
    Moment end = {0};
    for (const SlotMigration *at = self->migration.first; at <= self->migration.last; at++)
        if (at->end.seq > end.seq) end = at->end;
    /* Without a plan, a fault directly after the last move may be what has ended the migration. */
    if (self->migration.progress.planned == 0) end.time += MIGRATION_SERIES_GAP;
    for (uint32_t i = array_until(&faults->all, end.seq),
                  count = array_until(&faults->all, self->model->state.seq);
         i < count; i++)
        if (!faults->all.items[i].planned && faults->all.items[i].from >= end.time) return true;
    return figure_records(self->input, TRACE_HOST_ADDED, end.seq).count > 0;
}

void bands_find_migration(Bands *self)
{
    self->migration = migration_group_read(self->model, self->input->index);
    if (!is_own(self)) self->migration.last = NULL;
    if (!self->migration.last || !self->is_stage || !self->has_bar) return;
    self->has_order = true;
    self->shows_migration = bands_migration_is_open(self) || !is_superseded(self);
    figure_color_migration(self->diagram, self->model, self->input->index);
    for (const SlotMigration *at = self->input->index->facts->migrations.list.items;
         at <= self->migration.last; at++)
        for (uint32_t i = 0, end = array_until(&at->moves, self->model->state.seq); i < end; i++)
            bitset_add(self->received, at->moves.items[i].slot);
}

bool bands_migration_is_open(const Bands *self)
{
    const MigrationProgress *progress = &self->migration.progress;
    return progress->status == MIGRATION_RUNNING ||
           (progress->status == MIGRATION_STOPPED &&
            (progress->moved < progress->planned || self->model->open_slots.count > 0));
}

/* `scale` chooses its slots again after each step, so a pair of nodes can finish without some slots of the plan. */
static bool is_pair_finished(const MigrationProgress *progress, PlannedRange range)
{
    bool is_listed = false;
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        const PairProgress *pair = &progress->pairs.items[i];
        if (pair->from != range.from || pair->to != range.to) continue;
        if (pair->moved < pair->planned) return false;
        is_listed = true;
    }
    return is_listed;
}

static void add_planned(Bands *self, PlannedRange range)
{
    const Member *target = bands_member(self, range.to);
    if (is_pair_finished(&self->migration.progress, range)) return;
    for (uint32_t slot = range.first, end; target && slot <= range.last; slot = end + 1) {
        for (end = slot; end <= range.last && !bitset_has(self->moved, end) &&
                         self->shard_at[end] != target->shard;)
            end++;
        if (end > slot)
            array_push(NULL, &self->planned,
                       (ShardRange){(uint16_t)slot, (uint16_t)(end - 1), target->shard});
    }
}

void bands_find_plan(Bands *self)
{
    const MigrationGroup *group = &self->migration;
    Moment now = {self->model->state.seq, self->model->time};
    if (!self->shows_migration) return;
    const Migrations *all = &self->input->index->facts->migrations;
    for (const SlotMigration *at = group->first; at <= group->last; at++)
        for (uint32_t i = 0, end = array_until(&at->moves, now.seq); i < end; i++)
            bitset_add(self->moved, at->moves.items[i].slot);
    for (const SlotMigration *at = group->first; at <= group->last; at++) {
        bool is_complete = migration_status(at, now) == MIGRATION_FINISHED ||
                           array_until(&at->moves, now.seq) >= at->planned;
        const SlotMigration *last = migrations_last_part(all, at, now.seq);
        if (last != at && migration_plans_rest(last)) continue;
        for (uint32_t i = 0; i < at->plan.count && !is_complete; i++)
            add_planned(self, at->plan.items[i]);
    }
    for (uint32_t i = 0; i < group->progress.pairs.count; i++) {
        const Member *target = bands_member(self, group->progress.pairs.items[i].to);
        if (target) self->shards.items[target->shard].is_target = true;
    }
}

/* Moves without a plan count as running for a while after the last one, in case another follows. */
bool bands_are_slots_moving(const Bands *self)
{
    Moment end = self->migration.last->end;
    return self->migration.progress.status == MIGRATION_RUNNING &&
           (self->migration.progress.planned > 0 || end.seq == 0 ||
            end.seq > self->model->state.seq || self->model->time < end.time + PAUSE_MAX);
}

uint32_t bands_current_slot(const Bands *self)
{
    const MigrationGroup *group = &self->migration;
    uint32_t count = array_until(&group->last->transfers, self->model->state.seq);
    if (!bands_are_slots_moving(self) || group->progress.is_atomic) return SLOT_COUNT;
    return group->progress.open_slot == SLOT_COUNT && count > 0
               ? group->last->transfers.items[count - 1].slot
               : group->progress.open_slot;
}
