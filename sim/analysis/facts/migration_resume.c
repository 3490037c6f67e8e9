/* migration_resume.c -- decides whether a plan resumes a stopped migration (migrations.h). No tool records that: to
 * resume, an operator starts an ordinary reshard or rebalance. */
#include "sim/analysis/facts/migrations.h"

#include <string.h>

static void add_receivers(SlotMigration *migration, const TraceState *outline)
{
    uint64_t targets[BITSET_WORDS(HOSTS_MAX)] = {};
    for (uint32_t i = 0; i < migration->plan.count; i++)
        bitset_add(targets, migration->plan.items[i].to);
    for (uint32_t host = 0; host < outline->hosts.count; host++) {
        HostId primary = state_host_of(outline, state_own_entry(outline, (HostId)host)->primary);
        if (bitset_has(targets, host) || (primary != HOST_NONE && bitset_has(targets, primary)))
            bitset_add(migration->receivers, host);
    }
}

/* A rebalance also gives a few slots to other primaries, to even out its rounding. */
static bool has_same_receivers(const SlotMigration *next, const SlotMigration *stopped)
{
    uint32_t same = 0;
    for (uint32_t i = 0; i < next->plan.count; i++) {
        const PlannedRange *range = &next->plan.items[i];
        if (bitset_has(stopped->receivers, range->to)) same += range->last - range->first + 1U;
    }
    return 2 * same > next->planned;
}

/* Counts the slots that have moved since `first` began, and have stayed with a receiver. A target that crashes can lose
 * its last slots again. */
static uint32_t count_arrived(const SlotMigration *first, const SlotMigration *next,
                              const TraceState *outline)
{
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {};
    for (const SlotMigration *part = first; part < next; part++)
        for (uint32_t i = 0; i < part->moves.count; i++)
            bitset_add(slots, part->moves.items[i].slot);
    for (uint32_t host = 0; host < outline->hosts.count; host++) {
        if (bitset_has(next->receivers, host) || !state_runs_node(&outline->hosts.items[host]))
            continue;
        const uint64_t *own =
            bitpool_words(outline->slots, state_own_entry(outline, (HostId)host)->slots);
        for (size_t i = 0; i < ARRAY_LENGTH(slots); i++) slots[i] &= ~own[i];
    }
    return bitset_count(slots, ARRAY_LENGTH(slots));
}

/* These operations plan all that is needed for an even cluster, so their plan replaces the rest of a stopped one. */
static bool plans_all(const SlotMigration *migration)
{
    return strcmp(migration->name, "rebalance") == 0 || strcmp(migration->name, "scale") == 0;
}

void migrations_link_plan(Migrations *migrations, const TraceState *outline)
{
    SlotMigration *next = &migrations->list.items[migrations->list.count - 1], *stopped = next;
    next->total = next->planned;
    add_receivers(next, outline);
    do {
        if (stopped == migrations->list.items) return;
    } while ((--stopped)->planned == 0);
    MigrationCount count = migration_count(stopped, next->begin);
    if (count.status != MIGRATION_STOPPED || count.moved >= count.planned ||
        !has_same_receivers(next, stopped))
        return;

    SlotMigration *first = stopped - stopped->earlier_parts;
    for (size_t i = 0; i < ARRAY_LENGTH(next->receivers); i++)
        next->receivers[i] |= stopped->receivers[i];
    uint32_t arrived = count_arrived(first, next, outline);
    if (arrived >= stopped->total) return; /* the repairs have finished it */
    next->earlier_parts = (uint32_t)(next - first);
    next->moved_before = arrived;
    next->total = arrived + next->planned;
    if (!plans_all(next) && next->total < stopped->total) next->total = stopped->total;
    for (SlotMigration *part = stopped; part < next; part++) part->resumed_at = next->begin.seq;
}

MigrationCount migration_count(const SlotMigration *migration, Moment at)
{
    MigrationCount count = {migration_status(migration, at), migration->total,
                            migration->moved_before + array_until(&migration->moves, at.seq)};
    if (count.status == MIGRATION_FINISHED && !migration_plans_rest(migration))
        count.status = MIGRATION_STOPPED;
    return count;
}

const SlotMigration *migrations_last_part(const Migrations *migrations,
                                          const SlotMigration *migration, uint64_t seq)
{
    while (migration->resumed_at > 0 && migration->resumed_at <= seq)
        migration = migrations_last(migrations, migration->resumed_at);
    return migration;
}
