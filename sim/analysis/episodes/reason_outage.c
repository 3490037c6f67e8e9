/* reason_outage.c -- This file gives the reasons why slots are served slowly or not at all (effect.h). */
#include "sim/analysis/episodes/effect.h"

#include <stdio.h>

#include "sim/analysis/facts/sides.h"
#include "sim/cluster/clusterstate.h"

/* Returns whether a primary has stopped answering the majority side, but is not suspected yet. */
static bool awaits_timeout(const ClientEffect *self)
{
    HostId observer = effect_observer(self, HOST_NONE);
    bool awaits = false;
    for (uint32_t i = 0; i < self->worst.ranges.count && observer != HOST_NONE; i++) {
        const ServiceRange *range = &self->worst.ranges.items[i];
        if (range->state < SERVICE_WAITING || range->host == HOST_NONE) continue;
        const HostState *host = &self->state->hosts.items[range->host];
        bool answers = state_runs_node(host) && state_reachable(self->state, range->host, observer);
        if (answers && range->result == RESULT_UNREACHABLE) continue;
        if (answers || range->result == RESULT_CLUSTERDOWN || host->node == NODE_NONE) return false;
        awaits |=
            !(state_belief(self->state, observer, host->node)->flags & (FLAG_PFAIL | FLAG_FAIL));
    }
    return awaits;
}

/* The properties of a node's table that decide its cluster_state (protocol.md §5.6). */
typedef struct OwnerSummary {
    HostBits failed;
    bool has_failed_owner, is_complete, has_quorum;
} OwnerSummary;

static OwnerSummary owner_table(const TraceState *state, HostId host)
{
    uint32_t slots = 0, reachable = 0, flags = 0;
    HostBits failed = {{0}};
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        const Belief *belief = state_belief(state, host, (NodeId)node);
        if (!sides_is_voter(belief)) continue;
        slots += bitpool_members(state->slots, belief->slots);
        reachable += !(belief->flags & (FLAG_PFAIL | FLAG_FAIL));
        flags |= belief->flags;
        HostId owner = state_host_of(state, (NodeId)node);
        if (belief->flags & FLAG_FAIL && owner != HOST_NONE) bitset_add(failed.words, owner);
    }
    return (OwnerSummary){failed, flags & FLAG_FAIL, slots == SLOT_COUNT,
                          reachable >= sides_quorum(state->hosts.items[host].size)};
}

/* Returns whether the host has just restarted, and so still refuses requests for 2 s. HostState.since alone cannot show
 * that, because it also changes when a frozen process resumes. */
static bool has_just_started(const ClientEffect *self, HostId host)
{
    const FaultList *faults = &self->episodes->facts->faults;
    if (self->time >=
        self->state->hosts.items[host].since + WRITABLE_DELAY_MS * SIM_MS + STATE_DELAY)
        return false;
    for (uint32_t i = faults->all.count; i-- > 0;) {
        const Fault *fault = &faults->all.items[i];
        if (fault->host == host && fault->end_seq <= self->state->seq &&
            (fault->kind == FAULT_EXIT || fault->kind == FAULT_FREEZE))
            return fault->kind == FAULT_EXIT;
    }
    return false;
}

/* Explains that the observer refuses requests because these owners are still marked FAIL (protocol.md §5.5). */
static bool say_failed_owners(const ClientEffect *self, HostId observer, const HostBits *failed)
{
    bool are_back = true, are_owners = true;
    uint8_t roles[HOSTS_MAX];
    roles_at(self->episodes, self->state->seq, roles);
    for (uint32_t i = 0; i < self->state->hosts.count; i++) {
        if (!bitset_has(failed->words, i)) continue;
        are_owners &= roles[i] == HOST_OWNER;
        are_back &= bitset_has(self->majority.words, i) &&
                    observed_result(&self->state->hosts.items[i], ACCESS_READ) != RESULT_NO_REPLY &&
                    service_claim(self->state, (HostId)i) != SLOTS_EMPTY &&
                    state_reachable_both_ways(self->state, observer, (HostId)i);
    }
    if (!are_owners)
        return reason_say(self, SENTENCE_STILL_LISTED,
                          (Clause){.who = *failed, .other = hosts_one(observer)});
    return hosts_count(failed) > 0 &&
           reason_say(self, are_back ? SENTENCE_STILL_MARKED : SENTENCE_UNREPLACED,
                      (Clause){.who = *failed});
}

/* Explains CLUSTERDOWN after a failover whose winner claimed only some slots, and left the rest on the failed node. */
static bool of_partial_claim(const ClientEffect *self, HostId observer, const HostBits *failed)
{
    const TraceState *state = self->state;
    const RunEvent *won = effect_event(self, VERB_PROMOTE);
    if (!won || !bitset_has(failed->words, won->other)) return false;
    NodeId winner = state->hosts.items[won->host].node, old = state->hosts.items[won->other].node;
    if (winner >= state->nodes.count || old >= state->nodes.count ||
        !sides_is_voter(state_belief(state, observer, winner)))
        return false;
    SlotsId left = state_belief(state, observer, old)->slots;
    uint32_t slot = bitset_next(bitpool_words(state->slots, left), SLOT_COUNT, 0);
    /* If another node claims the slot that seems left behind, the observer's table is merely out of date. */
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (i != won->other && bitpool_has(state->slots, service_claim(state, (HostId)i), slot))
            return false;
    Clause clause = {.who = hosts_one(won->host),
                     .other = hosts_one(won->other),
                     .n = bitpool_members(state->slots, left)};
    return reason_say(self, SENTENCE_NOT_CLAIMED, clause);
}

/* Explains why a node that reaches the majority replies CLUSTERDOWN. */
static bool of_refusal(const ClientEffect *self, HostId host)
{
    OwnerSummary table = owner_table(self->state, host);
    Clause clause = {.who = hosts_one(host)};
    if (has_just_started(self, host) && reason_say(self, SENTENCE_JUST_STARTED, clause))
        return true;
    if (table.has_failed_owner)
        return of_partial_claim(self, host, &table.failed) ||
               say_failed_owners(self, host, &table.failed);
    if (!table.has_quorum) return reason_say(self, SENTENCE_NOT_REJOINED, clause);
    return table.is_complete && service_claim(self->state, host) != SLOTS_EMPTY &&
           reason_say(self, SENTENCE_REJOINING, clause);
}

/* Explains why nodes on the majority side do not serve the client. */
static bool of_majority(const ClientEffect *self)
{
    bool is_unnoticed = true;
    Clause unreached = {0};
    for (uint32_t i = 0; i < self->worst.ranges.count; i++) {
        const ServiceRange *range = &self->worst.ranges.items[i];
        if (range->state < SERVICE_WAITING) continue;
        bool has_majority =
            range->host != HOST_NONE && bitset_has(self->majority.words, range->host);
        is_unnoticed &= has_majority && range->result == RESULT_UNREACHABLE;
        if (is_unnoticed) bitset_add(unreached.who.words, range->host);
        if (has_majority && range->result == RESULT_CLUSTERDOWN)
            return of_refusal(self, range->host);
    }
    if (is_unnoticed) return reason_say(self, SENTENCE_UNNOTICED, unreached);
    /* If several clients are unserved, one may be on the majority side: look there for a primary in CLUSTERDOWN. */
    for (uint32_t i = 0; i < self->state->hosts.count && hosts_count(&self->harmed) > 1; i++)
        if (bitset_has(self->majority.words, i) &&
            service_claim(self->state, (HostId)i) != SLOTS_EMPTY &&
            self->state->hosts.items[i].state != STATE_OK)
            return of_refusal(self, (HostId)i);
    return false;
}

bool reason_say_open(const ClientEffect *self, Sentence sentence, HostId source, uint16_t slot)
{
    const OpenSlotStates *open = &self->state->hosts.items[source].open_slots;
    for (uint32_t k = 0; k < open->count; k++) {
        if (open->items[k].slot != slot || open->items[k].importing) continue;
        char number[8];
        snprintf(number, sizeof(number), "%d", slot);
        return reason_say(
            self, sentence,
            (Clause){.who = hosts_one(source),
                     .other = hosts_one(state_host_of(self->state, open->items[k].peer)),
                     .text = number});
    }
    return false;
}

/* Explains the case in which the only unserved slot is open, and its source redirects with ASK. */
static bool of_open_slot(const ClientEffect *self)
{
    for (uint32_t i = 0; i < self->worst.ranges.count && unserved_slots(&self->worst) == 1; i++) {
        const ServiceRange *range = &self->worst.ranges.items[i];
        if (range->state < SERVICE_WAITING || range->entry == HOST_NONE) continue;
        return reason_say_open(self, SENTENCE_OPEN_SLOT, range->entry, range->first);
    }
    return false;
}

/* Returns whether the cluster still serves the slots of other primaries although one is marked FAIL. With
 * cluster-require-full-coverage, cluster_state would have become fail right after the FAIL. */
static bool serves_partially(const ClientEffect *self)
{
    HostId observer = effect_observer(self, HOST_NONE);
    return observer != HOST_NONE && self->last->verb == VERB_MARK &&
           self->time > self->last->at.time + STATE_DELAY &&
           unserved_slots(&self->worst) < SLOT_COUNT &&
           self->state->hosts.items[observer].state == STATE_OK &&
           owner_table(self->state, observer).has_failed_owner;
}

/* Explains the slots whose owners are down together with all their replicas. */
bool reason_of_stranded(const ClientEffect *self)
{
    const TraceState *state = self->state;
    HostId observer = effect_observer(self, HOST_NONE);
    uint8_t roles[HOSTS_MAX];
    HostBits copied = {{0}};
    SlotsId slots = SLOTS_EMPTY;
    char range[32] = "";
    Clause clause = {.text = range};
    bool stops_nodes = effect_event(self, VERB_CRASH) || effect_event(self, VERB_POWER) ||
                       effect_event(self, VERB_SHUTDOWN) || effect_event(self, VERB_ABORT);
    if (!stops_nodes || observer == HOST_NONE || hosts_count(&self->majority) == 0) return false;
    roles_at(self->episodes, state->seq, roles);
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        HostId primary = state_host_of(state, state_own_entry(state, (HostId)i)->primary);
        if (primary != HOST_NONE) bitset_add(copied.words, primary);
    }
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        if (roles[i] != HOST_OWNER || host->status != PROCESS_DEAD || bitset_has(copied.words, i) ||
            host->node >= state->nodes.count)
            continue;
        bitset_add(clause.who.words, i);
        slots = state_belief(state, observer, host->node)->slots;
        clause.n += bitpool_members(state->slots, slots);
    }
    const uint64_t *words = bitpool_words(state->slots, slots);
    uint32_t first = bitset_next(words, SLOT_COUNT, 0),
             end = bitset_next_clear(words, SLOT_COUNT, first);
    if (clause.n > 1 && end - first == clause.n)
        snprintf(range, sizeof(range), " (%u-%u)", first, end - 1);
    return clause.n > 0 && reason_say(self, SENTENCE_STRANDED, clause);
}

/* Returns whether a node that reaches a majority refuses requests because an owner of slots is marked FAIL. */
static bool lacks_coverage(const ClientEffect *self)
{
    HostId observer = effect_observer(self, HOST_NONE);
    if (observer == HOST_NONE || self->state->hosts.items[observer].state == STATE_OK) return false;
    OwnerSummary table = owner_table(self->state, observer);
    return table.has_failed_owner && table.has_quorum;
}

static bool all_nodes_run(const TraceState *state)
{
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (state_in_cluster(&state->hosts.items[i]) && !state_runs_node(&state->hosts.items[i]))
            return false;
    return true;
}

static bool gets_only_clusterdown(const Availability *availability)
{
    for (uint32_t i = 0; i < availability->ranges.count; i++) {
        const ServiceRange *range = &availability->ranges.items[i];
        if (range->state >= SERVICE_WAITING && range->result != RESULT_CLUSTERDOWN) return false;
    }
    return true;
}

/* Writes a caption's third line for an outage whose cause its first line has named: why the outage goes on. */
static bool of_cause(const ClientEffect *self)
{
    const Explanation *cause = &self->episodes->explanations.items[self->opener->number];
    Sentence sentence = SENTENCE_NO_RECOVERY;
    if (!cause->needs_repair) return lacks_coverage(self) && of_majority(self);
    if (hosts_count(&self->majority) == 0 && all_nodes_run(self->state) &&
        self->state->rules.count > 0)
        sentence = SENTENCE_UNTIL_HEALED;
    else if (lacks_coverage(self) &&
             !strstr(text_chars(&cause->text), "cluster-require-full-coverage"))
        sentence = SENTENCE_NO_COVERAGE;
    return reason_say(self, sentence, (Clause){0});
}

bool reason_of_outage(const ClientEffect *self)
{
    if (unserved_slots(&self->worst) == 0) return false;
    Clause quorum = reason_quorum(self);
    if (of_open_slot(self)) return true;
    if (self->opener->verb == VERB_CAUSE) return of_cause(self);
    if (hosts_count(&self->stale) > 0)
        return reason_say(
            self, gets_only_clusterdown(&self->worst) ? SENTENCE_STALE_REFUSED : SENTENCE_STALE_MAP,
            (Clause){.who = self->stale, .other = self->asked});
    if (serves_partially(self)) return reason_say(self, SENTENCE_PARTIAL, quorum);
    if (hosts_count(&self->majority) == 0)
        return quorum.m > 1 && reason_say(self, SENTENCE_NO_QUORUM, quorum);
    if (groups_kind(self->episodes, self->group) == EPISODE_FAULT && awaits_timeout(self))
        return reason_say(self, SENTENCE_UNDETECTED, quorum);
    return of_majority(self);
}

bool reason_of_slowness(const ClientEffect *self)
{
    Clause clause = {.who = effect_hosts(&self->worst, SERVICE_DEGRADED)};
    HostId observer = effect_observer(self, HOST_NONE);
    if (observer == HOST_NONE || unserved_slots(&self->worst) > 0) return false;
    for (uint32_t i = 0; i < self->state->hosts.count; i++)
        if (bitset_has(clause.who.words, i) &&
            (!bitset_has(self->majority.words, i) ||
             state_belief(self->state, observer, self->state->hosts.items[i].node)->flags &
                 (FLAG_PFAIL | FLAG_FAIL)))
            return false;
    return hosts_count(&clause.who) > 0 && reason_say(self, SENTENCE_UNNOTICED, clause);
}
