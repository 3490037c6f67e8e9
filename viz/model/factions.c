/* factions.c -- what each process believes, summed up; who believes the same; what others believe
 * of a host that does not run.
 *
 * The hash of a slot table is the sum of a hash of each (owner, slots, epoch), so that the order of
 * the rows plays no part. Equal sets of slots have equal ids. */
#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"
#include "viz/model/internal.h"

#include <stdlib.h>

/* --- rows --- */

static uint64_t claim_hash(uint32_t node, const Belief *belief)
{
    uint64_t hash = hash_u64(HASH_START, (uint64_t)node << 32 | belief->slots);
    return hash_u64(hash, belief->epoch);
}

/* Adds what a belief contributes to the sums, or takes it away again. */
static void count_claim(RowSummary *row, NodeId node, const Belief *belief, bool add)
{
    if (!belief->known || belief->slots == SLOTS_EMPTY) return;
    uint64_t hash = claim_hash(node, belief);
    uint16_t voter = (belief->flags & FLAG_PRIMARY) != 0;
    row->hash = add ? row->hash + hash : row->hash - hash;
    row->size = (uint16_t)(add ? row->size + voter : row->size - voter);
}

static void put(uint64_t *set, NodeId node, bool is_in)
{
    if (is_in) bitset_add(set, node);
    else bitset_remove(set, node);
}

static void note_opinion(RowSummary *row, NodeId node, const Belief *belief)
{
    bool failed = belief->known && (belief->flags & FLAG_FAIL);
    put(row->known, node, belief->known);
    put(row->failed, node, failed);
    put(row->suspected, node, belief->known && !failed && (belief->flags & FLAG_PFAIL));
}

/* Most processes believe nearly the same. So this begins with the sums of a `similar` one, unless that is HOST_NONE,
 * and visits only the cells that differ. */
static void sum_up(const TraceState *state, RowSummary *rows, HostId host, HostId similar)
{
    RowSummary *row = &rows[host];
    const Belief blank = belief_blank();
    const BeliefCell *cells = state_belief_cells(state, host);
    const BeliefCell *others = similar == HOST_NONE ? NULL : state_belief_cells(state, similar);
    NodeId self = state->hosts.items[host].node;
    NodeId other = others ? state->hosts.items[similar].node : NODE_NONE;
    *row = others ? rows[similar] : (RowSummary){0};
    for (uint32_t node = 0, count = state->nodes.count; node < count; node++) {
        if (others && cells[node] == others[node] && node != other) continue;
        const Belief *belief = state_belief(state, host, (NodeId)node);
        if (others)
            count_claim(row, (NodeId)node, state_belief(state, similar, (NodeId)node), false);
        count_claim(row, (NodeId)node, belief, true);
        note_opinion(row, (NodeId)node, belief);
    }
    if (self < state->nodes.count) note_opinion(row, self, &blank);
}

void model_touch_belief(Model *model, HostId host, NodeId node, const Belief *before)
{
    if (host >= model->cache->rows.count || model->cache->rows.items[host].stale) return;
    RowSummary *row = &model->cache->rows.items[host];
    const Belief *now = state_belief(&model->state, host, node);
    count_claim(row, node, before, false);
    count_claim(row, node, now, true);
    if (node != model->state.hosts.items[host].node) note_opinion(row, node, now);
}

Opinion model_opinion(const Model *model, HostId host)
{
    SIM_ASSERT(host < model->cache->rows.count);
    const RowSummary *row = &model->cache->rows.items[host];
    return (Opinion){.known = row->known, .suspected = row->suspected, .failed = row->failed};
}

void model_derive_rows(Model *model)
{
    ModelCache *cache = model->cache;
    while (cache->rows.count < model->state.hosts.count) {
        array_push(NULL, &cache->rows, (RowSummary){.stale = true});
    }
    HostId previous = HOST_NONE;
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        if (!cache->rows.items[i].stale) continue;
        cache->rows.items[i] = (RowSummary){0};
        if (!model_is_live(&model->state.hosts.items[i]) || model->state.nodes.count == 0) continue;
        sum_up(&model->state, cache->rows.items, (HostId)i, previous);
        previous = (HostId)i;
    }
}

/* --- factions --- */

typedef struct Member {
    uint64_t hash;
    HostId host;
} Member;

static int by_hash(const void *left, const void *right)
{
    const Member *a = left, *b = right;
    if (a->hash != b->hash) return a->hash < b->hash ? -1 : 1;
    return (a->host > b->host) - (a->host < b->host);
}

static int by_size(const void *left, const void *right)
{
    const Faction *a = left, *b = right;
    if (a->hosts != b->hosts) return a->hosts > b->hosts ? -1 : 1;
    return (a->first > b->first) - (a->first < b->first);
}

/* A server without cluster mode has no opinion on slots. */
static bool has_opinion(const HostState *host)
{
    return model_is_live(host) && state_in_cluster(host);
}

static bool is_voter(const Model *model, HostId host)
{
    const HostState *process = &model->state.hosts.items[host];
    const Belief *self = state_belief(&model->state, host, process->node);
    return self->known && (self->flags & FLAG_PRIMARY) && self->slots != SLOTS_EMPTY;
}

static void name_members(Model *model)
{
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        HostModel *host = &model->hosts.items[i];
        host->faction = FACTION_NONE;
        if (!has_opinion(&model->state.hosts.items[i])) continue;
        uint16_t index = 0;
        while (model->factions.items[index].hash != model->cache->rows.items[i].hash) index++;
        host->faction = index;
    }
}

void model_derive_factions(Model *model)
{
    array_clear(&model->factions);
    uint32_t hosts = model->state.hosts.count;
    Member *members = mem_alloc(NULL, hosts * sizeof(*members));
    uint32_t count = 0;
    for (uint32_t i = 0; i < hosts; i++) {
        if (!has_opinion(&model->state.hosts.items[i])) continue;
        members[count++] = (Member){.hash = model->cache->rows.items[i].hash, .host = (HostId)i};
    }
    if (count > 1) qsort(members, count, sizeof(*members), by_hash);
    for (uint32_t i = 0; i < count; i++) {
        if (i == 0 || members[i].hash != members[i - 1].hash) {
            Faction faction = {.hash = members[i].hash, .first = members[i].host};
            array_push(NULL, &model->factions, faction);
        }
        Faction *faction = &model->factions.items[model->factions.count - 1];
        faction->hosts++;
        if (is_voter(model, members[i].host)) faction->voters++;
    }
    mem_free(NULL, members, hosts * sizeof(*members));
    if (model->factions.count > 1) {
        qsort(model->factions.items, model->factions.count, sizeof(Faction), by_size);
    }
    name_members(model);
}

/* --- hosts --- */

/* What is true of the host's node: its own belief, or that of the largest faction that knows it. */
static const Belief *truth_of(const Model *model, HostId host, HostId *observer)
{
    const TraceState *state = &model->state;
    const HostState *process = &state->hosts.items[host];
    if (process->node == NODE_NONE) return NULL;
    if (model_is_live(process)) {
        *observer = host;
        const Belief *self = state_belief(state, host, process->node);
        return self->known ? self : NULL;
    }
    for (uint32_t i = 0; i < model->factions.count; i++) {
        *observer = model->factions.items[i].first;
        const Belief *belief = state_belief(state, *observer, process->node);
        if (belief->known) return belief;
    }
    return NULL;
}

static void derive_host(Model *model, HostId id)
{
    const TraceState *state = &model->state;
    const HostState *process = &state->hosts.items[id];
    uint16_t island = model->hosts.items[id].island, faction = model->hosts.items[id].faction;
    HostModel *host = &model->hosts.items[id];
    *host = (HostModel){.shard = SHARD_NONE,
                        .island = island,
                        .faction = faction,
                        .primary = NODE_NONE,
                        .deadline_peer = NODE_NONE,
                        .voted_for = NODE_NONE};
    HostId observer = HOST_NONE;
    const Belief *truth = truth_of(model, id, &observer);
    if (!truth) return;
    host->is_primary = (truth->flags & FLAG_PRIMARY) != 0;
    host->epoch = truth->epoch;
    if (host->is_primary) {
        host->slots = truth->slots;
        host->slot_count = (uint16_t)bitpool_members(state->slots, truth->slots);
        host->accepts =
            observed_result(process, ACCESS_WRITE) == RESULT_SERVED && truth->slots != SLOTS_EMPTY;
    } else {
        host->primary = truth->primary;
        if (truth->primary != NODE_NONE) {
            host->epoch = state_belief(state, observer, truth->primary)->epoch;
        }
    }
}

/* In how many of the sets added so far each node is. The counts stand upright: one word holds the
 * same digit of 64 of them, so that a set is added word by word: two halves of a thousand nodes
 * hold half a million suspicions, too many to go through in a frame. */
#define DIGITS 13 /* binary; HOSTS_MAX is the highest count */
typedef struct Tally {
    uint64_t digits[NODE_SET_WORDS][DIGITS];
} Tally;
static_assert(HOSTS_MAX < 1 << DIGITS, "a count has too few digits");

static void tally_add(Tally *tally, const uint64_t *set, uint32_t words)
{
    for (uint32_t i = 0; i < words; i++) {
        uint64_t carry = set[i];
        for (uint64_t *digit = tally->digits[i]; carry != 0; digit++) {
            uint64_t both = *digit & carry;
            *digit ^= carry;
            carry = both;
        }
    }
}

static uint16_t tally_count(const Tally *tally, NodeId node)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < DIGITS; i++)
        count |= (uint32_t)(tally->digits[node / 64][i] >> node % 64 & 1) << i;
    return (uint16_t)count;
}

/* Opinions about a former identity of a host do not count. */
static void count_flags(Model *model)
{
    const TraceState *state = &model->state;
    Tally suspected = {0}, failed = {0};
    uint32_t words = BITSET_WORDS(state->nodes.count);
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (state->hosts.items[i].status != PROCESS_RUNNING) continue;
        tally_add(&suspected, model->cache->rows.items[i].suspected, words);
        tally_add(&failed, model->cache->rows.items[i].failed, words);
    }
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        HostModel *host = &model->hosts.items[i];
        NodeId node = state->hosts.items[i].node;
        if (node == NODE_NONE || state->nodes.items[node].host != i) continue;
        host->failed_by = tally_count(&failed, node);
        host->suspected_by = tally_count(&suspected, node);
        if (host->failed_by) host->worst_flag = FLAG_FAIL;
        else if (host->suspected_by) host->worst_flag = FLAG_PFAIL;
    }
}

void model_derive_hosts(Model *model)
{
    for (uint32_t i = 0; i < model->hosts.count; i++) derive_host(model, (HostId)i);
    count_flags(model);
}
