/* migration_group.c -- see migration_group.h. */
#include "viz/figures/input/migration_group.h"

#include <string.h>

/* Whether `earlier` belongs to the group that so far begins with `first`. */
static bool belongs(const SlotMigration *earlier, const SlotMigration *first, uint64_t seq)
{
    if (earlier->resumed_at >= first->begin.seq && earlier->resumed_at <= seq) return true;
    MigrationStatus status = migration_count(earlier, first->begin).status;
    if (status == MIGRATION_RUNNING) return earlier->planned > 0;
    if (earlier + 1 != first) return false;
    bool is_repair = first->planned == 0 && array_until(&first->moves, seq) <= 1;
    if (is_repair) return status == MIGRATION_STOPPED || earlier->planned == 0;
    return status == MIGRATION_FINISHED && earlier->planned > 0 && first->planned > 0 &&
           strcmp(earlier->name, first->name) == 0 &&
           first->begin.time < earlier->end.time + MIGRATION_SERIES_GAP;
}

static void add_progress(MigrationProgress *sum, const MigrationProgress *one)
{
    /* A repair does not finish the plan that it follows. */
    bool is_unfinished = sum->status == MIGRATION_STOPPED && sum->planned > sum->moved + one->moved;
    if (sum->status != MIGRATION_RUNNING && !(is_unfinished && one->status == MIGRATION_FINISHED))
        sum->status = one->status;
    if (one->open_slot < SLOT_COUNT) sum->open_slot = one->open_slot;
    sum->planned += one->planned;
    sum->moved += one->moved;
    sum->keys += one->keys;
    sum->is_atomic |= one->is_atomic;
    for (uint32_t i = 0; i < one->pairs.count; i++)
        array_push(NULL, &sum->pairs, one->pairs.items[i]);
}

/* Reads the progress of one migration. Of the parts of a resumed one, the last has the counts of all. */
static void read_part(const Migrations *all, const SlotMigration *part, Moment now,
                      MigrationProgress *out)
{
    const SlotMigration *last = migrations_last_part(all, part, now.seq);
    MigrationCount count = {MIGRATION_FINISHED, 0, 0};
    migration_progress(part, now, out);
    if (last == part) count = migration_count(part, now);
    else if (migration_plans_rest(last))
        for (uint32_t i = 0; i < out->pairs.count; i++)
            out->pairs.items[i].planned = out->pairs.items[i].moved;
    out->status = count.status;
    out->planned = count.planned;
    out->moved = count.moved;
}

MigrationGroup migration_group_read(const Model *model, const RunIndex *index)
{
    Moment now = {model->state.seq, model->time};
    MigrationGroup group = {.progress = {.status = MIGRATION_FINISHED, .open_slot = SLOT_COUNT}};
    if (!index->facts || model->is_belief) return group;
    const Migrations *all = &index->facts->migrations;
    group.first = group.last = migrations_last(all, now.seq);
    if (!group.last) return group;
    for (const SlotMigration *at = group.last; at > all->list.items; at--)
        if (belongs(at - 1, group.first, now.seq)) group.first = at - 1;
    MigrationProgress one = {0}, *sum = &group.progress;
    for (const SlotMigration *at = group.first; at <= group.last; at++) {
        read_part(all, at, now, &one);
        add_progress(sum, &one);
    }
    if (sum->planned > 0 && sum->moved > sum->planned) sum->moved = sum->planned;
    migration_progress_deinit(&one);
    return group;
}

void migration_group_deinit(MigrationGroup *group)
{
    migration_progress_deinit(&group->progress);
}
