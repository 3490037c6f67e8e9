/* remainder.c -- see remainder.h. */
#include "viz/scene/remainder.h"

#include <string.h>

static bool runs(const Model *model, HostId host)
{
    return host < model->hosts.count && model->state.hosts.items[host].status == PROCESS_RUNNING;
}

/* Returns the primary that now stands for a node of the plan. */
static HostId successor_of(const Model *model, const RunIndex *index, HostId host)
{
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *node = &model->hosts.items[host];
        if (node->is_primary && runs(model, host)) break;
        HostId next = node->is_primary || node->primary == NODE_NONE
                          ? failovers_successor(&index->facts->failovers, host, model->state.seq)
                          : state_host_of(&model->state, node->primary);
        if (next >= model->hosts.count) break;
        host = next;
    }
    return host;
}

/* An atomic import that a node retries by itself has a plan too, but no operation. */
static const SlotMigration *last_planned(const Model *model, const RunIndex *index)
{
    const Migrations *all = &index->facts->migrations;
    const SlotMigration *migration = migrations_last(all, model->state.seq);
    while (migration && (migration->planned == 0 || migration->operation == 0))
        migration = migrations_last(all, migration->begin.seq - 1);
    return migration;
}

/* Subtracts the slots that have reached a target and are still there, including those that a repair has moved. */
static void subtract_arrived(const Model *model, const RunIndex *index, const SlotMigration *first,
                             Remainder *out)
{
    const Migrations *all = &index->facts->migrations;
    uint64_t seen[BITSET_WORDS(SLOT_COUNT)] = {};
    for (const SlotMigration *at = first; at < all->list.items + all->list.count; at++) {
        for (uint32_t i = 0, end = array_until(&at->moves, model->state.seq); i < end; i++) {
            const MovedSlot *move = &at->moves.items[i];
            HostId holder = model->holder_host[move->slot];
            if (bitset_has(seen, move->slot) || holder == HOST_NONE || out->change[holder] <= 0 ||
                holder != successor_of(model, index, move->to))
                continue;
            bitset_add(seen, move->slot);
            out->change[holder]--;
        }
    }
}

/* Only the first unfinished pair can have been affected by the interruption, so its source evens out the sums. */
static void count_sources(const Model *model, const RunIndex *index,
                          const MigrationProgress *progress, Remainder *out)
{
    int32_t surplus = (int32_t)out->slots;
    HostId first = HOST_NONE;
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        const PairProgress *pair = &progress->pairs.items[i];
        if (pair->moved >= pair->planned) continue;
        HostId source = successor_of(model, index, pair->from);
        if (first == HOST_NONE) first = source;
        out->change[source] -= (int32_t)(pair->planned - pair->moved);
        surplus -= (int32_t)(pair->planned - pair->moved);
    }
    if (first == HOST_NONE)
        first = successor_of(model, index, progress->pairs.items[progress->pairs.count - 1].from);
    out->change[first] -= surplus;
}

static void find_range(const Model *model, const SlotMigration *migration, Remainder *out)
{
    uint32_t count = 0;
    out->first = SLOT_COUNT - 1;
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        for (uint16_t slot = migration->plan.items[i].first; slot <= migration->plan.items[i].last;
             slot++) {
            if (model->holder_host[slot] == out->target) continue;
            count++;
            if (slot < out->first) out->first = slot;
            if (slot > out->last) out->last = slot;
        }
    }
    out->is_range = count == out->slots && out->last + 1U - out->first == count;
}

static bool can_resume(const Model *model, const Remainder *remainder)
{
    const AtomicModel *atomic = &model->operation.atomic;
    bool imports = atomic->is_there && runs(model, atomic->target) &&
                   !atomic_step_is_final(atomic->takes) &&
                   model->state.hosts.items[atomic->target].since < model->operation.begun;
    uint32_t served = 0;
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < model->hosts.count; host++) {
        const HostModel *node = &model->hosts.items[host];
        bool is_ready = node->is_primary && runs(model, host) && node->worst_flag == 0 &&
                        model->state.hosts.items[host].state == STATE_OK;
        if (is_ready) served += node->slot_count;
        else if (remainder->change[host] != 0) return false;
    }
    return served == SLOT_COUNT && model->open_slots.count == 0 && model->islands.count <= 1 &&
           !imports;
}

/* Returns how many primaries keep slots, or 0 if all do. */
static uint32_t count_remaining(const Model *model, const Remainder *remainder)
{
    uint32_t owners = 0, remaining = 0;
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < model->hosts.count; host++) {
        int32_t slots = model->hosts.items[host].slot_count;
        owners += slots > 0;
        remaining += slots + remainder->change[host] > 0;
    }
    return remaining < owners ? remaining : 0;
}

void remainder_read(const Model *model, const RunIndex *index, Remainder *out)
{
    Moment now = {model->state.seq, model->time};
    const SlotMigration *migration = index->facts ? last_planned(model, index) : nullptr;
    *out = (Remainder){.target = HOST_NONE};
    out->has_operation = index->facts && operations_any_running(&index->facts->operations, now.seq);
    if (!migration || migration_status(migration, now) != MIGRATION_STOPPED) return;
    MigrationProgress progress = {};
    migration_progress(migration, now, &progress);
    for (uint32_t i = 0; i < progress.pairs.count; i++)
        out->change[successor_of(model, index, progress.pairs.items[i].to)] +=
            (int32_t)progress.pairs.items[i].planned;
    subtract_arrived(model, index, migration, out);
    uint32_t targets = 0;
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < model->hosts.count; host++) {
        if (out->change[host] == 0) continue;
        out->slots += (uint32_t)out->change[host];
        out->target = targets++ == 0 ? host : HOST_NONE;
    }
    if (out->slots > 0) count_sources(model, index, &progress, out);
    if (out->target != HOST_NONE) find_range(model, migration, out);
    out->is_atomic = progress.is_atomic;
    if (strcmp(migration->name, "scale") == 0) out->scale_in = count_remaining(model, out);
    out->can_resume = out->slots > 0 && can_resume(model, out);
    migration_progress_deinit(&progress);
}

/* Returns whether a node that went down during the operation still owns slots. */
static bool has_lost_owner(const Model *model)
{
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < model->hosts.count; host++) {
        SimTime since = model->state.hosts.items[host].since;
        if (model->hosts.items[host].slot_count > 0 && !runs(model, host) &&
            since >= model->operation.begun && since <= model->operation.ended)
            return true;
    }
    return false;
}

bool remainder_is_stuck(const Model *model, const Remainder *remainder)
{
    const OperationModel *operation = &model->operation;
    const AtomicModel *atomic = &operation->atomic;
    if (operation->seq == 0) return false;
    if (operation->ended > 0)
        return !remainder->has_operation &&
               (remainder->slots > 0 || model->open_slots.count > 0 || has_lost_owner(model));
    return atomic->is_there && atomic->taken == SIM_TIME_NEVER &&
           (!runs(model, atomic->source) || !runs(model, atomic->target) ||
            atomic->takes >= ATOMIC_FAILED);
}
