/* recorded_service.c -- This file finds the recorded causes of failed requests and of data at risk (recorded.h). */
#include "sim/analysis/diagnosis/recorded/recorded_internal.h"

#include "sim/analysis/facts/run_facts.h"

#define COMPARED_MAX                                                                               \
    32U /* reading the tables of more refusing nodes than this is too slow for a frame */

void recorded_block(const CauseQuery *query, RecordedCause *best)
{
    for (uint32_t i = 0; i < query->state->hosts.count; i++) {
        Reason reason = query_host(query, (HostId)i)->observed.reasons[DECISION_BLOCK];
        if (reason.id == REASON_NONE || !hosts_has(&query->subjects, i) ||
            query_host(query, (HostId)i)->status != PROCESS_RUNNING)
            continue;
        HostId target = state_host_of(query->state, reason.peer);
        CauseForm form = target != HOST_NONE ? RECORDED_MIGRATE : RECORDED_LONG_COMMAND;
        if (reason.id == REASON_SCRIPT) form = RECORDED_SCRIPT;
        if (reason.id == REASON_DISK_WAIT) form = RECORDED_DISK_WAIT;
        recorded_offer(best, form,
                       &(Clause){.who = hosts_one((HostId)i), .other = hosts_one(target)});
    }
}

/* --- cluster_state:fail --- */

/* Counts the primaries (m) and the slots without an owner (n) in the host's table, and lists the flagged primaries. */
static Clause read_table(const TraceState *state, HostId host)
{
    Clause table = {.n = SLOT_COUNT};
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        const Belief *belief = state_belief(state, host, (NodeId)node);
        table.n -= bitpool_members(state->slots, belief->slots);
        if (!sides_is_voter(belief)) continue;
        table.m++;
        if (belief->flags & (FLAG_PFAIL | FLAG_FAIL))
            bitset_add(table.other.words, state->nodes.items[node].host);
    }
    return table;
}

static void offer_failed_owner(const CauseQuery *query, HostId host, NodeId node,
                               RecordedCause *best)
{
    const TraceState *state = query->state;
    HostId owner = state_host_of(state, node);
    const Belief *belief = state_belief(state, host, node);
    if (!(belief->flags & FLAG_FAIL) || belief->slots == SLOTS_EMPTY) return;
    Clause data = {.who = hosts_one(host), .other = hosts_one(owner)};
    bool is_back = query_host(query, owner)->node == node && hosts_has(&query->majority, owner) &&
                   service_claim(state, owner) != SLOTS_EMPTY &&
                   state_reachable_both_ways(state, host, owner);
    if (!is_back) data.n = bitpool_members(state->slots, belief->slots);
    recorded_offer(best, is_back ? RECORDED_STILL_MARKED : RECORDED_FAILED_OWNER, &data);
}

/* The delay after a minority lasts one node timeout, but at most 5 s. It also applies to a replica promoted in it. */
static CauseForm form_of_rejoin(const CauseQuery *query, HostId host, SimTime end)
{
    const Promotion *won =
        query->facts ? failovers_last(&query->facts->failovers, query->state->seq, host) : NULL;
    SimSpan left = won ? clock_since(end, won->time) : SIM_TIME_NEVER;
    bool is_recent = left < 5 * SIM_SEC && left < query_host(query, host)->node_timeout_ms * SIM_MS;
    return is_recent ? RECORDED_PROMOTED_DELAY : RECORDED_REJOIN_DELAY;
}

/* Returns why the host refuses requests, if it is a working primary in `among`. */
static Reason refusal_of(const CauseQuery *query, const HostBits *among, uint32_t host)
{
    const HostState *process = query_host(query, (HostId)host);
    bool counts = sides_is_responsive(process) && (!among || hosts_has(among, host)) &&
                  service_claim(query->state, (HostId)host) != SLOTS_EMPTY;
    return counts ? process->observed.reasons[DECISION_STATE] : (Reason){0};
}

/* Of several failed owners, the answer has the one that most nodes give as their reason. It names all nodes that refuse
 * requests with that mark, also those that are not subjects or have recorded another failed owner. */
void recorded_refusal(const CauseQuery *query, const HostBits *among, RecordedCause *best)
{
    const TraceState *state = query->state;
    uint16_t mentions[NODES_MAX] = {0};
    NodeId owner = NODE_NONE;
    uint32_t tables = 0;
    bool may_compare = hosts_count(&query->subjects) <= COMPARED_MAX || state->nodes.count <= 256;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        HostId host = (HostId)i;
        Reason reason = refusal_of(query, among, host);
        if (reason.id == REASON_NONE ||
            !(hosts_has(&query->subjects, host) ||
              hosts_has(&query->subjects, state_host_of(state, reason.peer))))
            continue;
        if (reason.id == REASON_FAILED_OWNER) {
            if (reason.peer == NODE_NONE) continue;
            mentions[reason.peer]++;
            if (owner == NODE_NONE || mentions[reason.peer] > mentions[owner]) owner = reason.peer;
        } else if (reason.id == REASON_STARTING || reason.id == REASON_REJOIN_DELAY) {
            if (reason.at + 100 * SIM_MS < state->time) continue; /* it has just resumed */
            CauseForm form = reason.id == REASON_STARTING ? RECORDED_STARTING
                                                          : form_of_rejoin(query, host, reason.at);
            recorded_offer(best, form, &(Clause){.who = hosts_one(host), .t = reason.at});
        } else if (may_compare || tables++ == 0) {
            Clause table = read_table(state, host);
            Clause data = {.who = hosts_one(host), .n = table.n};
            if (reason.id == REASON_MINORITY)
                data = (Clause){.who = data.who, .other = table.other, .m = table.m};
            /* The side that comes nearest to a majority explains most. */
            if (best->form == RECORDED_MINORITY && hosts_count(&data.other) > 0 &&
                hosts_count(&data.other) < hosts_count(&best->data.other))
                best->form = RECORDED_NONE;
            if (data.n > 0 || hosts_count(&data.other) > 0)
                recorded_offer(best, data.n > 0 ? RECORDED_UNCOVERED : RECORDED_MINORITY, &data);
        }
    }
    for (uint32_t i = 0; i < state->hosts.count && owner != NODE_NONE; i++)
        if (refusal_of(query, among, i).id == REASON_FAILED_OWNER)
            offer_failed_owner(query, (HostId)i, owner, best);
    if (query->witness != HOST_NONE) best->data.totals[0] = query_host(query, query->witness)->size;
}

/* --- data --- */

/* The witness may not have heard of a promotion that has just happened. */
static bool is_owner(const CauseQuery *query, HostId host)
{
    NodeId node = query_host(query, host)->node;
    if (node >= query->state->nodes.count) return false;
    const Belief *own = state_own_entry(query->state, host), *listed = query_belief(query, node);
    return sides_is_voter(own->epoch > listed->epoch ? own : listed);
}

void recorded_split_brain(const CauseQuery *query, RecordedCause *best)
{
    const TraceState *state = query->state;
    for (uint32_t i = 0; i < state->hosts.count && best->form == RECORDED_NONE; i++) {
        const Belief *own = state_own_entry(state, (HostId)i);
        if (!hosts_has(&query->subjects, i) || !sides_is_voter(own) || is_owner(query, (HostId)i) ||
            observed_result(query_host(query, (HostId)i), ACCESS_WRITE) != RESULT_SERVED ||
            !query_belief(query, query_host(query, (HostId)i)->node)->known)
            continue;
        uint32_t slot = bitset_next(bitpool_words(state->slots, own->slots), SLOT_COUNT, 0);
        for (uint32_t node = 0; node < state->nodes.count; node++) {
            const Belief *rival = query_belief(query, (NodeId)node);
            if (rival->epoch > own->epoch && bitpool_has(state->slots, rival->slots, slot))
                recorded_offer(best, RECORDED_SPLIT_BRAIN,
                               &(Clause){.who = hosts_one((HostId)i),
                                         .other = hosts_one(state->nodes.items[node].host)});
        }
    }
}

/* The writes of a primary that reaches a replica are at risk only if the primary itself has lost them. */
static bool reaches_replica(const TraceState *state, HostId host)
{
    for (uint32_t i = 0; i < state->hosts.count && state_runs_node(&state->hosts.items[host]); i++)
        if (state_own_entry(state, (HostId)i)->primary == state->hosts.items[host].node &&
            !rules_cut_path(state->rules.items, state->rules.count, host, (HostId)i))
            return true;
    return false;
}

void recorded_unreplicated(const CauseQuery *query, RecordedCause *best)
{
    Clause data = {.noun = "primaries"};
    for (uint32_t i = 0; i < query->state->hosts.count; i++) {
        uint64_t writes = query_host(query, (HostId)i)->observed.at_risk;
        if (writes == 0 || !hosts_has(&query->subjects, i) || !is_owner(query, (HostId)i) ||
            reaches_replica(query->state, (HostId)i))
            continue;
        bitset_add(data.who.words, i);
        data.n += writes;
    }
    if (data.n > 0) recorded_offer(best, RECORDED_UNREPLICATED, &data);
}

/* Returns whether one of the hosts is a subject, replicates one, or is replicated by one. */
static bool is_related(const CauseQuery *query, const HostBits *hosts)
{
    for (uint32_t i = 0; i < query->state->hosts.count; i++) {
        NodeId node = state_own_entry(query->state, (HostId)i)->primary;
        HostId primary = state_host_of(query->state, node);
        if ((hosts_has(hosts, i) || hosts_has(hosts, primary)) &&
            (hosts_has(&query->subjects, i) || hosts_has(&query->subjects, primary)))
            return true;
    }
    return false;
}

Clause recorded_unseen_keys(const TraceState *state)
{
    Clause keys = {.noun = "nodes"};
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const Observed *observed = &state->hosts.items[i].observed;
        if (observed->keys_at_risk <= observed->keys_in_transit) continue;
        bitset_add(keys.who.words, i);
        keys.n += observed->keys_at_risk - observed->keys_in_transit;
    }
    return keys;
}

/* A replica of the replaced primary, or the target of a migration, may lack the writes too. It is named only if it has
 * keys at risk. */
void recorded_missing_data(const CauseQuery *query, RecordedCause *best)
{
    Clause writes = {.noun = "nodes"}, keys = recorded_unseen_keys(query->state);
    HostBits replaced = {{0}};
    for (uint32_t i = 0; query->facts && i < query->state->hosts.count; i++) {
        if (query_host(query, (HostId)i)->observed.at_risk == 0) continue;
        WriteHolders holders = holders_find(query->facts, query->state, (HostId)i);
        if (holders.is_unsure || is_owner(query, holders.primary)) continue;
        HostId primary = holders.primary == i || keys.n == 0 ? holders.primary : HOST_NONE;
        for (uint32_t k = 0; k < query->state->hosts.count; k++)
            if (bitset_has(holders.hosts, k) && (k == primary || hosts_has(&keys.who, k)))
                bitset_add(writes.who.words, k);
        bitset_add(replaced.words, holders.primary);
        writes.n += query_host(query, (HostId)i)->observed.at_risk;
    }
    hosts_add_all(&replaced, writes.who.words);
    if (hosts_count(&writes.who) > 0 && writes.n >= keys.n && is_related(query, &replaced))
        recorded_offer(best, RECORDED_MISSING_WRITES, &writes);
    else if (keys.n > 0 && is_related(query, &keys.who))
        recorded_offer(best, RECORDED_UNSEEN_KEYS, &keys);
}

/* --- redirects --- */

void recorded_open_slot(const CauseQuery *query, RecordedCause *best)
{
    const TraceState *state = query->state;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *source = query_host(query, (HostId)i);
        if (!hosts_has(&query->subjects, i) ||
            observed_result(source, ACCESS_WRITE) != RESULT_SERVED)
            continue;
        for (uint32_t k = 0; k < source->open_slots.count && best->form == RECORDED_NONE; k++) {
            const OpenSlotState *open = &source->open_slots.items[k];
            HostId target = state_host_of(state, open->peer);
            if (!open->importing && target != HOST_NONE &&
                bitpool_has(state->slots, service_claim(state, (HostId)i), open->slot))
                recorded_offer(best, RECORDED_OPEN_SLOT,
                               &(Clause){.who = hosts_one((HostId)i),
                                         .other = hosts_one(target),
                                         .slot = open->slot});
        }
    }
}

void recorded_stale_map(const CauseQuery *query, RecordedCause *best)
{
    const TraceState *state = query->state;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const ClientMap *map = &query_host(query, (HostId)i)->client_map;
        bool counts =
            hosts_has(&query->subjects, i) || query_host(query, (HostId)i)->observed.waiting;
        for (uint32_t k = 0; k < map->count && counts; k++) {
            SlotRequest request = {(HostId)i, map->items[k].first, ACCESS_WRITE};
            SlotResult asked = service_through(state, request, map->items[k].host);
            if (asked.result == RESULT_SERVED || asked.host == HOST_NONE ||
                asked.host != map->items[k].host)
                continue;
            SlotResult current = service_of_slot(state, request);
            if (current.result != RESULT_SERVED || current.host == asked.host ||
                !is_owner(query, current.host) ||
                (sides_is_voter(state_own_entry(state, asked.host)) &&
                 state_own_entry(state, asked.host)->epoch >=
                     state_own_entry(state, current.host)->epoch))
                continue;
            recorded_offer(best, RECORDED_STALE_MAP,
                           &(Clause){.who = hosts_one((HostId)i),
                                     .other = hosts_one(asked.host),
                                     .text = service_predicate(asked.result)});
            return;
        }
    }
}
