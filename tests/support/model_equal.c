/* model_equal.c -- are two Models the same, field by field; and a Model as text. */
#include "sim/base/bitset.h"
#include "viz/model/internal.h"

#include <inttypes.h>
#include <string.h>

static bool differ(Text *why, const char *what, uint32_t index)
{
    if (why) text_append(why, "%s %u differs", what, index);
    return false;
}

#define SAME(field) (a->field == b->field)

static bool same_host(const HostModel *a, const HostModel *b)
{
    return SAME(shard) && SAME(island) && SAME(faction) && SAME(cluster) && SAME(is_apart) &&
           SAME(is_primary) && SAME(primary) && SAME(slots) && SAME(slot_count) && SAME(epoch) &&
           SAME(worst_flag) && SAME(suspected_by) && SAME(failed_by) && SAME(accepts) &&
           SAME(deadline) && SAME(deadline_at) && SAME(deadline_from) && SAME(deadline_at_latest) &&
           SAME(deadline_peer) && SAME(voted) && SAME(voted_for) && SAME(version);
}

static bool same_island(const Island *a, const Island *b)
{
    return SAME(number) && SAME(hosts) && SAME(voters) && SAME(size) && SAME(has_majority) &&
           SAME(observer) && SAME(write_stop);
}

static bool same_faction(const Faction *a, const Faction *b)
{
    return SAME(hash) && SAME(first) && SAME(hosts) && SAME(voters);
}

static bool same_shard(const Shard *a, const Shard *b)
{
    return SAME(founder) && SAME(owner) && SAME(slots) && SAME(epoch);
}

static bool same_election(const ElectionModel *a, const ElectionModel *b)
{
    return SAME(active) && SAME(candidate) && SAME(epoch) && SAME(votes) && SAME(given) &&
           SAME(needed) && SAME(asked_at);
}

static bool same_contest(const Contest *a, const Contest *b)
{
    return SAME(a) && SAME(b) && SAME(epoch_a) && SAME(epoch_b) && SAME(first_slot) &&
           SAME(count) && SAME(total) && SAME(since);
}

static bool same_open_slot(const OpenSlotModel *a, const OpenSlotModel *b)
{
    return SAME(slot) && SAME(source) && SAME(target) && SAME(migrating) && SAME(importing) &&
           SAME(source_keys) && SAME(target_keys);
}

static bool same_part(const OperationPart *a, const OperationPart *b)
{
    return SAME(from) && SAME(to) && SAME(planned) && SAME(moved);
}

static bool same_range(const PlannedRange *a, const PlannedRange *b)
{
    return SAME(first) && SAME(last) && SAME(from) && SAME(to);
}

static bool same_atomic(const AtomicModel *a, const AtomicModel *b)
{
    return SAME(is_there) && SAME(source) && SAME(target) && SAME(set) && SAME(gives) &&
           SAME(takes) && SAME(keys) && SAME(came) && SAME(copied) && SAME(paused) && SAME(taken) &&
           SAME(released) && SAME(is_lost);
}

static bool same_operation(const OperationModel *a, const OperationModel *b)
{
    if (a->parts.count != b->parts.count) return false;
    for (uint32_t i = 0; i < a->parts.count; i++) {
        if (!same_part(&a->parts.items[i], &b->parts.items[i])) return false;
    }
    if (a->plan.count != b->plan.count) return false;
    for (uint32_t i = 0; i < a->plan.count; i++) {
        if (!same_range(&a->plan.items[i], &b->plan.items[i])) return false;
    }
    return SAME(seq) && SAME(begun) && SAME(ended) && SAME(last_moved) && SAME(done) &&
           SAME(is_broken) && SAME(planned) && SAME(moved) && SAME(keys) && SAME(recent) &&
           SAME(recent_keys) && SAME(left) && same_atomic(&a->atomic, &b->atomic) &&
           strcmp(a->name, b->name) == 0 &&
           memcmp(a->planned_slots, b->planned_slots, sizeof(a->planned_slots)) == 0 &&
           memcmp(a->moved_slots, b->moved_slots, sizeof(a->moved_slots)) == 0 &&
           memcmp(a->recent_slots, b->recent_slots, sizeof(a->recent_slots)) == 0;
}

static bool same_migration_node(const MigrationNode *a, const MigrationNode *b)
{
    return SAME(host) && SAME(is_target) && SAME(since) && SAME(round);
}

static bool same_migration(const MigrationModel *a, const MigrationModel *b)
{
    if (a->nodes.count != b->nodes.count) return false;
    for (uint32_t i = 0; i < a->nodes.count; i++) {
        if (!same_migration_node(&a->nodes.items[i], &b->nodes.items[i])) return false;
    }
    return SAME(slot) && SAME(source) && SAME(target) && SAME(ended);
}

static bool same_procedure(const ProcedureModel *a, const ProcedureModel *b)
{
    if (a->steps.count != b->steps.count) return false;
    for (uint32_t i = 0; i < a->steps.count; i++) {
        const ProcedureStep *one = &a->steps.items[i], *other = &b->steps.items[i];
        bool is_same = one->kind == other->kind && one->host == other->host &&
                       one->other == other->other && one->slots == other->slots &&
                       one->shard == other->shard && one->begun == other->begun &&
                       one->ended == other->ended;
        if (!is_same) return false;
    }
    return SAME(seq) && SAME(steps_seq) && SAME(waits_seq) && SAME(ended_seq) && SAME(begun) &&
           SAME(ended) && SAME(done) && SAME(before) && SAME(now) &&
           strcmp(a->name, b->name) == 0 &&
           memcmp(a->restarted, b->restarted, sizeof(a->restarted)) == 0;
}

#define SAME_ARRAY(array, same, what)                                                              \
    do {                                                                                           \
        if (a->array.count != b->array.count) return differ(why, "count of " what, 0);             \
        for (uint32_t i = 0; i < a->array.count; i++) {                                            \
            if (!same(&a->array.items[i], &b->array.items[i])) return differ(why, what, i);        \
        }                                                                                          \
    } while (false)

bool model_equal(const Model *a, const Model *b, Text *why)
{
    if (!state_equal(&a->state, &b->state, why)) return false;
    SAME_ARRAY(hosts, same_host, "host");
    SAME_ARRAY(islands, same_island, "island");
    SAME_ARRAY(factions, same_faction, "faction");
    SAME_ARRAY(shards, same_shard, "shard");
    SAME_ARRAY(open_slots, same_open_slot, "open slot");
    for (uint32_t i = 0; i < SLOT_COUNT; i++) {
        if (!SAME(owner_shard[i])) return differ(why, "shard of slot", i);
        if (!SAME(holder_host[i])) return differ(why, "holder of slot", i);
        if (!SAME(owner_host[i])) return differ(why, "owner of slot", i);
        if (!SAME(second_host[i])) return differ(why, "second owner of slot", i);
    }
    if (!same_election(&a->election, &b->election)) return differ(why, "election", 0);
    if (!same_operation(&a->operation, &b->operation)) return differ(why, "operation", 0);
    if (!same_migration(&a->migration, &b->migration)) return differ(why, "migration", 0);
    if (!same_procedure(&a->procedure, &b->procedure)) return differ(why, "procedure", 0);
    if (!same_contest(&a->contest, &b->contest)) return differ(why, "contest", 0);
    if (!SAME(time)) return differ(why, "time", 0);
    if (!SAME(covered)) return differ(why, "covered", 0);
    if (!SAME(running) || !SAME(states_ok) || !SAME(states_fail)) return differ(why, "states", 0);
    if (!SAME(epoch_low) || !SAME(epoch_high)) return differ(why, "epochs", 0);
    return SAME(derived_seq) ? true : differ(why, "derived_seq", 0);
}
