/* label_predicates.c -- what each chip and node label of the cluster figure claims about the simulator; see labels.h.
 *
 * In a pattern, # stands for a number, @ for the name of a host, and * for any text. A text that matches no pattern as
 * a whole is split at its commas, semicolons or colons, and each part must hold. */
#include "tests/beats/labels.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define TICK                                                                                       \
    0.21 /* seconds by which a wait can be off: a label rounds up, and a node acts at its next tick */

/* A label that matches a pattern, with the values in its text. */
typedef struct Claim {
    SimTruth *truth;
    const TraceState *state;
    const Label *label;
    double numbers[3];
    uint32_t number_count;
    HostId named[3];
    uint32_t named_count;
    char words[OBJECT_TEXT_SIZE];
    uint32_t argument; /* from the table of patterns */
} Claim;

typedef bool HostPredicate(const Claim *claim, HostId host);

static const HostState *process_of(const Claim *claim, HostId host)
{
    return &claim->state->hosts.items[host];
}

static uint32_t count_hosts(const Claim *claim, HostPredicate *holds)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        count += hosts_has(&claim->label->hosts, i) && holds(claim, (HostId)i);
    return count;
}

static bool is_number(const Claim *claim, uint32_t index, uint64_t count)
{
    return llround(claim->numbers[index]) == (long long)count;
}

/* --- processes and roles --- */

static bool is_down(const Claim *claim, HostId host)
{
    return process_of(claim, host)->status == PROCESS_DEAD ||
           process_of(claim, host)->status == PROCESS_ABSENT;
}

static bool is_frozen(const Claim *claim, HostId host)
{
    return process_of(claim, host)->status == PROCESS_IS_FROZEN;
}

static bool is_running(const Claim *claim, HostId host)
{
    return process_of(claim, host)->status == PROCESS_RUNNING;
}

static bool has_condition(const Claim *claim, HostId host)
{
    return process_of(claim, host)->observed.condition & claim->argument;
}

static bool is_silent(const Claim *claim, HostId host)
{
    return !is_running(claim, host) ||
           process_of(claim, host)->observed.condition & (CONDITION_BLOCKED | CONDITION_BUSY);
}

/* The argument says whether the host has lost power. */
static bool has_exited(const Claim *claim, HostId host)
{
    double since = (double)process_of(claim, host)->since / SIM_SEC;
    return is_down(claim, host) && claim->truth->past[host].has_crashed != claim->argument &&
           (claim->number_count == 0 || fabs(since - claim->numbers[0]) <= 0.051);
}

static bool has_restarted(const Claim *claim, HostId host)
{
    return !is_down(claim, host) &&
           (claim->truth->past[host].was_down || process_of(claim, host)->since > 0);
}

static bool has_full_disk(const Claim *claim, HostId host)
{
    return process_of(claim, host)->disk_full;
}

static bool is_slowed(const Claim *claim, HostId host)
{
    return process_of(claim, host)->slow_permille == llround(claim->numbers[0] * 1000);
}

static HostId primary_of(const Claim *claim, HostId host)
{
    return state_host_of(claim->state, state_own_entry(claim->state, host)->primary);
}

static bool claims_slots(const Claim *claim, HostId host)
{
    return state_own_entry(claim->state, host)->slots != SLOTS_EMPTY;
}

static bool has_common_slot(const Claim *claim, HostId a, HostId b)
{
    if (!claims_slots(claim, a) || !claims_slots(claim, b)) return false;
    const uint64_t *one =
                       bitpool_words(claim->state->slots, state_own_entry(claim->state, a)->slots),
                   *other =
                       bitpool_words(claim->state->slots, state_own_entry(claim->state, b)->slots);
    for (uint32_t i = 0; i < BITSET_WORDS(SLOT_COUNT); i++)
        if (one[i] & other[i]) return true;
    return false;
}

/* Whether `host` has been a replica of `old`, or of one of its replicas, and has claimed slots. */
static bool has_succeeded(const Claim *claim, HostId host, HostId old)
{
    const HostPast *past = claim->truth->past;
    bool follows = hosts_has(&past[host].followed, old);
    return host != old && follows && past[host].has_owned &&
           (is_down(claim, host) || !claims_slots(claim, old) || has_common_slot(claim, host, old));
}

static bool is_replaced(const Claim *claim, HostId host)
{
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        if (has_succeeded(claim, (HostId)i, host) &&
            (!claims_slots(claim, host) || is_down(claim, (HostId)i) ||
             state_own_entry(claim->state, (HostId)i)->epoch >
                 state_own_entry(claim->state, host)->epoch))
            return true;
    return false;
}

static bool has_replaced(const Claim *claim, HostId host)
{
    return has_succeeded(claim, host, claim->named[0]);
}

static bool is_replaced_by(const Claim *claim, HostId host)
{
    return has_succeeded(claim, claim->named[0], host);
}

static bool is_rival(const Claim *claim, HostId host)
{
    return has_common_slot(claim, host, claim->named[0]);
}

static bool replicates(const Claim *claim, HostId host)
{
    return is_down(claim, host) ? hosts_has(&claim->truth->past[host].followed, claim->named[0])
                                : primary_of(claim, host) == claim->named[0];
}

/* Returns a host's own entry or, while it is down, the newest one that another node has about it. */
static const Belief *last_claim(const Claim *claim, HostId host)
{
    const Belief *best = state_own_entry(claim->state, host);
    NodeId node = process_of(claim, host)->node;
    for (uint32_t i = 0; i < claim->state->hosts.count && is_down(claim, host) && node != NODE_NONE;
         i++) {
        const Belief *belief = state_belief(claim->state, (HostId)i, node);
        if (belief->epoch > best->epoch && belief->slots != SLOTS_EMPTY) best = belief;
    }
    return best;
}

/* A voter answers, and claims at least one slot that no other node claims with a higher epoch. */
static bool is_voter(const Claim *claim, HostId host)
{
    const TraceState *state = claim->state;
    const Belief *own = state_own_entry(state, host);
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    if (is_silent(claim, host) || !claims_slots(claim, host)) return false;
    memcpy(slots, bitpool_words(state->slots, own->slots), sizeof(slots));
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const Belief *rival = last_claim(claim, (HostId)i);
        if (rival->slots == SLOTS_EMPTY || rival->epoch <= own->epoch) continue;
        const uint64_t *taken = bitpool_words(state->slots, rival->slots);
        for (size_t k = 0; k < ARRAY_LENGTH(slots); k++) slots[k] &= ~taken[k];
    }
    return bitset_next(slots, SLOT_COUNT, 0) < SLOT_COUNT;
}

static bool has_epoch(const Claim *claim, HostId host)
{
    return is_down(claim, host) || is_number(claim, 0, state_own_entry(claim->state, host)->epoch);
}

static bool is_syncing(const Claim *claim, HostId host)
{
    return process_of(claim, host)->repl == REPL_SYNC;
}

static bool has_primary_down(const Claim *claim, HostId host)
{
    return primary_of(claim, host) != HOST_NONE && is_down(claim, primary_of(claim, host));
}

static bool has_primary_cut_off(const Claim *claim, HostId host)
{
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        if ((hosts_has(&claim->truth->past[host].followed, i) ||
             hosts_has(&claim->truth->past[i].followed, host) || i == primary_of(claim, host)) &&
            !state_reachable_both_ways(claim->state, host, (HostId)i))
            return true;
    return false;
}

static bool has_no_replica(const Claim *claim, HostId host)
{
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        if (state_own_entry(claim->state, (HostId)i)->primary == process_of(claim, host)->node)
            return false;
    return true;
}

/* A removed node has no role, or is down. Other nodes knew it, and now none does; or most do not, once it is down. */
static bool is_removed(const Claim *claim, HostId host)
{
    NodeId node = process_of(claim, host)->node;
    uint32_t running = 0, knowing = 0;
    if (claim->truth->past[host].known_as != node + 1 || claims_slots(claim, host) ||
        primary_of(claim, host) != HOST_NONE)
        return false;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++) {
        running += i != host && state_runs_node(process_of(claim, (HostId)i)) &&
                   process_of(claim, (HostId)i)->size > 0;
        knowing += i != host && state_belief(claim->state, (HostId)i, node)->known;
    }
    return running > 0 && (knowing == 0 || (is_down(claim, host) && 2 * knowing < running &&
                                            !claim->truth->past[host].has_owned));
}

/* --- failure detection, refusals and elections --- */

uint32_t truth_count_flags(const SimTruth *truth, HostId host, uint16_t flags, bool only_voters)
{
    const TraceState *state = &truth->state;
    uint32_t count = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++)
        count += state->hosts.items[i].status == PROCESS_RUNNING &&
                 (!only_voters || state_own_entry(state, (HostId)i)->slots != SLOTS_EMPTY) &&
                 state_belief(state, (HostId)i, state->hosts.items[host].node)->flags & flags;
    return count;
}

static bool is_flagged(const Claim *claim, HostId host)
{
    return truth_count_flags(claim->truth, host, (uint16_t)claim->argument, false) > 0;
}

static bool is_unsuspected(const Claim *claim, HostId host)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        count += is_voter(claim, (HostId)i) &&
                 state_belief(claim->state, (HostId)i, process_of(claim, host)->node)->flags &
                     (FLAG_PFAIL | FLAG_FAIL);
    return count == 0;
}

/* Whether some running node counts this many primaries with slots. */
static bool is_cluster_size(const Claim *claim, uint32_t index)
{
    for (uint32_t i = 0; i < claim->state->hosts.count; i++) {
        uint32_t count = 0;
        for (uint32_t node = 0; node < claim->state->nodes.count && is_running(claim, (HostId)i);
             node++)
            count += state_belief(claim->state, (HostId)i, (NodeId)node)->slots != SLOTS_EMPTY;
        if (is_number(claim, index, count)) return true;
    }
    return false;
}

static bool is_suspected_by(const Claim *claim, HostId host)
{
    uint32_t least = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        least += is_voter(claim, (HostId)i) &&
                 state_belief(claim->state, (HostId)i, process_of(claim, host)->node)->flags &
                     FLAG_PFAIL;
    return claim->numbers[0] >= least &&
           claim->numbers[0] <= truth_count_flags(claim->truth, host, FLAG_PFAIL, true) &&
           is_cluster_size(claim, 1);
}

static bool suspects_peer(const Claim *claim, HostId host)
{
    for (uint32_t node = 0; node < claim->state->nodes.count; node++)
        if (state_host_of(claim->state, (NodeId)node) == claim->label->peer &&
            state_belief(claim->state, host, (NodeId)node)->flags & (FLAG_PFAIL | FLAG_FAIL))
            return true;
    return false;
}

static bool refuses(const Claim *claim, HostId host)
{
    return is_running(claim, host) && claims_slots(claim, host) &&
           observed_rejects(process_of(claim, host), ACCESS_WRITE);
}

static bool refuses_reads(const Claim *claim, HostId host)
{
    return refuses(claim, host) && observed_rejects(process_of(claim, host), ACCESS_READ);
}

static bool serves_reads(const Claim *claim, HostId host)
{
    return observed_result(process_of(claim, host), ACCESS_READ) == RESULT_SERVED;
}

static bool accepts_writes(const Claim *claim, HostId host)
{
    return claims_slots(claim, host) &&
           observed_result(process_of(claim, host), ACCESS_WRITE) == RESULT_SERVED;
}

static double seconds_left(const Claim *claim, SimTime until)
{
    return fmax(((double)until - (double)sim_now(claim->truth->sim)) / SIM_SEC, 0);
}

/* The argument is the reason, which must also have the peer that the text names. */
static bool fails_because(const Claim *claim, HostId host)
{
    const HostState *process = process_of(claim, host);
    Reason reason = process->observed.reasons[DECISION_STATE];
    return process->state == STATE_FAIL && reason.id == claim->argument &&
           (claim->named_count == 0 || state_host_of(claim->state, reason.peer) == claim->named[0]);
}

/* Also notes the end of the wait, so that labels.c can check that the node does not serve earlier. */
static bool waits(const Claim *claim, HostId host)
{
    Reason reason = process_of(claim, host)->observed.reasons[DECISION_STATE];
    double seconds = claim->numbers[0];
    if (process_of(claim, host)->state != STATE_FAIL ||
        (reason.id != REASON_STARTING && reason.id != REASON_REJOIN_DELAY))
        return false;
    if (claim->label->place == PLACE_HEADER) return seconds_left(claim, reason.at) <= seconds;
    claim->truth->past[host].refuses_until =
        sim_now(claim->truth->sim) + (SimSpan)(fmax(seconds - TICK, 0) * SIM_SEC);
    return fabs(seconds_left(claim, reason.at) - seconds) < TICK;
}

static bool is_candidate(const Claim *claim, HostId host)
{
    const HostState *process = process_of(claim, host);
    return process->auth_sent && primary_of(claim, host) != HOST_NONE &&
           (claim->number_count == 0 ||
            (is_number(claim, 0, process->votes) && is_number(claim, 1, process->size / 2U + 1)));
}

static bool waits_for_election(const Claim *claim, HostId host)
{
    Reason reason = process_of(claim, host)->observed.reasons[DECISION_ELECTION];
    bool is_retry = claim->argument == REASON_ELECTION_LOST && reason.id == REASON_ELECTION_MISSED;
    return (reason.id == claim->argument || is_retry) && primary_of(claim, host) != HOST_NONE &&
           (claim->number_count == 0 ||
            fabs(seconds_left(claim, reason.at) - claim->numbers[0]) < TICK);
}

static bool has_voted(const Claim *claim, HostId host)
{
    HostId candidate = claim->named[0];
    uint64_t voted = process_of(claim, host)->last_vote_epoch;
    return is_down(claim, host) || is_down(claim, candidate) ||
           (voted > 0 && (voted == process_of(claim, candidate)->auth_epoch ||
                          voted == state_own_entry(claim->state, candidate)->epoch));
}

/* The argument is the kind of decision, whose peer is named by the text or is at the end of the arrow. */
static bool has_decided(const Claim *claim, HostId host)
{
    Reason reason = process_of(claim, host)->observed.reasons[claim->argument];
    HostId peer = claim->label->place == PLACE_ARROW ? claim->label->peer : claim->named[0];
    return reason.id != REASON_NONE && state_host_of(claim->state, reason.peer) == peer;
}

static bool was_refused(const Claim *claim, HostId host)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++) {
        Reason reason = process_of(claim, (HostId)i)->observed.reasons[DECISION_VOTE];
        count += reason.id != REASON_NONE && state_host_of(claim->state, reason.peer) == host;
    }
    return claim->numbers[0] > 0 && claim->numbers[0] <= count;
}

static bool is_blocked_by(const Claim *claim, HostId host)
{
    return is_silent(claim, host) &&
           process_of(claim, host)->observed.reasons[DECISION_BLOCK].id == claim->argument;
}

/* Counts the responsive primaries that the host reaches, and itself. */
static uint32_t count_reached(const Claim *claim, HostId host)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        count += is_voter(claim, (HostId)i) &&
                 (i == host || state_reachable_both_ways(claim->state, host, (HostId)i));
    return count;
}

static bool reaches(const Claim *claim, HostId host)
{
    return is_number(claim, 0, count_reached(claim, host)) && is_cluster_size(claim, 1);
}

static bool cannot_replace(const Claim *claim, HostId host)
{
    return hosts_has(&claim->truth->past[host].followed, claim->named[0]) &&
           (is_silent(claim, host) ||
            count_reached(claim, host) <= process_of(claim, host)->size / 2U);
}

/* --- data, slots and links --- */

/* The simulator counts writes at the node that acknowledged them, and a label at one that stores them. So the count is
 * at most the total, and the node is not a working primary whose replicas all receive its writes. */
static bool has_writes_at_risk(const Claim *claim, HostId host)
{
    uint64_t total = 0;
    bool is_safe = is_voter(claim, host) && !has_no_replica(claim, host) &&
                   !has_restarted(claim, host) && claim->state->rules.count == 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++) {
        total += process_of(claim, (HostId)i)->observed.at_risk;
        if (hosts_has(&claim->truth->past[i].followed, host))
            is_safe &= !is_silent(claim, (HostId)i) &&
                       process_of(claim, (HostId)i)->repl == REPL_CONNECTED;
    }
    return claim->numbers[0] > 0 && claim->numbers[0] <= (double)total &&
           (!is_safe || claim->label->place != PLACE_NODE);
}

static bool has_lost_writes(const Claim *claim, HostId host)
{
    uint64_t total = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        total += process_of(claim, (HostId)i)->observed.discarded;
    return host != HOST_NONE && claim->numbers[0] > 0 && claim->numbers[0] <= (double)total;
}

static bool stores_keys(const Claim *claim, HostId host)
{
    return claim->numbers[0] > 0 &&
           claim->numbers[0] <= (is_down(claim, host) ? claim->truth->past[host].most_keys
                                                      : claim->truth->details[host].keys);
}

/* A client can add a few keys between two samples. */
static bool had_keys(const Claim *claim, HostId host)
{
    return claim->numbers[0] > 0 && claim->numbers[0] <= claim->truth->past[host].most_keys + 5;
}

/* The argument says whether the slot is imported. */
static bool has_open_slot(const Claim *claim, HostId host)
{
    const OpenSlotStates *open = &process_of(claim, host)->open_slots;
    HostId peer = claim->label->place == PLACE_ARROW ? claim->label->peer
                  : claim->named_count > 0           ? claim->named[0]
                                                     : HOST_NONE;
    for (uint32_t i = 0; i < open->count; i++)
        if (open->items[i].importing == claim->argument &&
            (claim->number_count == 0 || is_number(claim, 0, open->items[i].slot)) &&
            (peer == HOST_NONE || state_host_of(claim->state, open->items[i].peer) == peer))
            return true;
    return false;
}

/* Whether some workload sends requests to the named node for a slot that this host claims, or that no process does. */
static bool is_bypassed(const Claim *claim, HostId host)
{
    const Sim *sim = claim->truth->sim;
    for (uint32_t workload = 1; workload <= sim_workload_count(sim); workload++)
        for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
            if (sim_workload_owner(sim, workload, (uint16_t)slot) == claim->named[1] &&
                host != claim->named[1] &&
                (is_down(claim, host) ||
                 bitpool_has(claim->state->slots, state_own_entry(claim->state, host)->slots,
                             slot)))
                return true;
    return false;
}

typedef enum LinkFault {
    LINK_CUT,
    LINK_ONE_WAY,
    LINK_BUS_PORT,
    LINK_CLIENT_PORT,
    LINK_LOSS,
    LINK_LATENCY
} LinkFault;

static bool has_link_fault(const Claim *claim, HostId host)
{
    for (const NetRuleState *rule = claim->state->rules.items;
         rule < claim->state->rules.items + claim->state->rules.count; rule++) {
        const bool matches[] = {[LINK_CUT] = rule->cut && !rule->oneway,
                                [LINK_ONE_WAY] = rule->cut && rule->oneway,
                                [LINK_BUS_PORT] = rule->port == PORT_BUS,
                                [LINK_CLIENT_PORT] = rule->port == PORT_CLIENTS,
                                [LINK_LOSS] = is_number(claim, 0, rule->loss_ppm / 10000),
                                [LINK_LATENCY] = is_number(claim, 0, rule->latency / SIM_MS)};
        if (matches[claim->argument] &&
            (bitset_has(rule->from, host) || bitset_has(rule->to, host)))
            return true;
    }
    return false;
}

static bool is_in_zone(const Claim *claim, HostId host)
{
    const char *zone = process_of(claim, host)->zone, *words = claim->words;
    if (strncmp(words, "\xE2\x80\xA6", 3) == 0) return strstr(zone, words + 3) != NULL;
    return zone[0] ? strstr(words, zone) != NULL : claim->label->place == PLACE_ZONE;
}

static bool is_any(const Claim *claim, HostId host)
{
    return host < claim->state->hosts.count;
}

/* --- sets of nodes --- */

static bool is_failed(const Claim *claim, HostId host)
{
    return is_down(claim, host) &&
           (claim->label->place != PLACE_HEADER || !is_removed(claim, host));
}

static bool is_down_and_flagged(const Claim *claim, HostId host)
{
    return is_down(claim, host) && is_flagged(claim, host);
}

static bool is_member(const Claim *claim, HostId host)
{
    return claim->label->place != PLACE_HEADER || !is_removed(claim, host);
}

static bool is_refusing_voter(const Claim *claim, HostId host)
{
    return is_voter(claim, host) && refuses(claim, host);
}

static bool is_replaced_claimant(const Claim *claim, HostId host)
{
    return is_running(claim, host) && claims_slots(claim, host) && is_replaced(claim, host);
}

static bool is_replica(const Claim *claim, HostId host)
{
    return is_down(claim, host) ? hosts_count(&claim->truth->past[host].followed) > 0
                                : primary_of(claim, host) != HOST_NONE;
}

static bool is_primary(const Claim *claim, HostId host)
{
    return is_down(claim, host) ? claim->truth->past[host].has_owned : claims_slots(claim, host);
}

static bool is_promoted(const Claim *claim, HostId host)
{
    return is_primary(claim, host) && hosts_count(&claim->truth->past[host].followed) > 0;
}

static bool is_demoted(const Claim *claim, HostId host)
{
    return is_replica(claim, host) && claim->truth->past[host].has_owned;
}

/* The argument says whether the voters are a majority. The numbers, if any, are those present and all. */
static bool counts_voters(const Claim *claim)
{
    uint32_t present = count_hosts(claim, is_voter);
    if (claim->number_count > 0)
        return is_number(claim, 0, present) && is_cluster_size(claim, 1) &&
               (2 * claim->numbers[0] > claim->numbers[1]) == claim->argument;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        if (hosts_has(&claim->label->hosts, i) && is_running(claim, (HostId)i) &&
            (2 * present > process_of(claim, (HostId)i)->size) == claim->argument)
            return true;
    return false;
}

static bool reaches_majority(const Claim *claim, HostId host)
{
    return is_voter(claim, host) && 2 * count_reached(claim, host) > claim->numbers[1];
}

static bool counts_no_majority(const Claim *claim, HostId host)
{
    return claims_slots(claim, host) && !is_silent(claim, host) &&
           process_of(claim, host)->observed.reasons[DECISION_STATE].id == REASON_MINORITY;
}

static bool has_regained(const Claim *claim, HostId host)
{
    return claims_slots(claim, host) && !is_silent(claim, host) &&
           process_of(claim, host)->observed.reasons[DECISION_STATE].id == REASON_REJOIN_DELAY;
}

static bool has_regained_majority(const Claim *claim)
{
    return counts_voters(claim) && count_hosts(claim, has_regained) > 0 &&
           count_hosts(claim, counts_no_majority) == 0;
}

static bool all_refuse(const Claim *claim)
{
    return count_hosts(claim, is_refusing_voter) == count_hosts(claim, is_voter);
}

/* Whether no node of the label reaches, in both directions, a running voter that is not one of them. */
static bool are_cut_off(const Claim *claim)
{
    const HostBits *hosts = &claim->label->hosts;
    for (uint32_t voter = 0; voter < claim->state->hosts.count; voter++) {
        if (hosts_has(hosts, voter) || !is_voter(claim, (HostId)voter)) continue;
        for (uint32_t i = 0; i < claim->state->hosts.count; i++)
            if (hosts_has(hosts, i) &&
                state_reachable_both_ways(claim->state, (HostId)i, (HostId)voter))
                return false;
    }
    return claim->state->rules.count > 0;
}

/* The argument is a RangeState. check_probes compares the slot bars with real writes. */
static bool matches_bar(const Claim *claim)
{
    double slots = claim->label->bar[claim->argument];
    return claim->words[0] == '%'
               ? slots > 0 && fabs(100 * slots / SLOT_COUNT - claim->numbers[0]) < 2
               : is_number(claim, 0, (uint64_t)slots);
}

/* The waiting requests are counted once in each tick. */
static bool has_waiting_requests(const Claim *claim)
{
    return sim_now(claim->truth->sim) <= claim->truth->last_request + 120 * SIM_MS;
}

static bool reaches_two_sides(const Claim *claim)
{
    uint32_t inside = 0, outside = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        if (process_of(claim, (HostId)i)->status != PROCESS_NEVER &&
            state_reachable_both_ways(claim->state, claim->named[0], (HostId)i))
            ++*(hosts_has(&claim->label->hosts, i) ? &inside : &outside);
    return inside > 0 && outside > 0;
}

static bool has_isolated_client(const Claim *claim)
{
    for (uint32_t client = 0; client < claim->state->hosts.count; client++) {
        bool is_isolated = process_of(claim, (HostId)client)->status == PROCESS_NEVER;
        for (uint32_t i = 0; i < claim->state->hosts.count; i++)
            is_isolated &= process_of(claim, (HostId)i)->status == PROCESS_NEVER ||
                           !state_reachable_both_ways(claim->state, (HostId)client, (HostId)i);
        if (is_isolated) return true;
    }
    return false;
}

static bool has_zones(const Claim *claim)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++) {
        bool is_new = hosts_has(&claim->label->hosts, i);
        for (uint32_t k = 0; k < i; k++)
            is_new &=
                !hosts_has(&claim->label->hosts, k) ||
                strcmp(process_of(claim, (HostId)i)->zone, process_of(claim, (HostId)k)->zone) != 0;
        count += is_new;
    }
    return is_number(claim, 0, count);
}

static bool lists_members(const Claim *claim)
{
    for (uint32_t i = 0; i < claim->named_count; i++)
        if (!hosts_has(&claim->label->hosts, claim->named[i])) return false;
    return claim->numbers[0] < hosts_count(&claim->label->hosts);
}

/* --- the table --- */

typedef enum Quantifier {
    EACH, /* the predicate holds for each node of the label; in a header, for each voter that refuses */
    SOME,    /* for at least one */
    EXACTLY, /* for as many as the first number says */
    AT_LEAST, /* for at least as many: a caption counts a node only for the first of its roles or faults */
    WHOLE /* `whole` holds for the label */
} Quantifier;

typedef struct LabelPattern {
    const char *texts; /* alternatives, separated by | */
    unsigned places;
    Quantifier quantifier;
    HostPredicate *holds;
    uint32_t argument;
    bool (*whole)(const Claim *claim);
} LabelPattern;

#define NODE(texts, holds, argument)                                                               \
    {                                                                                              \
        texts, PLACE_NODE | PLACE_BLOCK | PLACE_ZONE, EACH, holds, argument, NULL                  \
    }
#define REASON(texts, holds, argument)                                                             \
    {                                                                                              \
        texts, PLACE_NODE | PLACE_HEADER, EACH, holds, argument, NULL                              \
    }
#define ARROW(texts, holds, argument)                                                              \
    {                                                                                              \
        texts, PLACE_ARROW, EACH, holds, argument, NULL                                            \
    }
#define SET(texts, quantifier, holds, argument)                                                    \
    {                                                                                              \
        texts, PLACE_HEADER | PLACE_BLOCK | PLACE_ZONE, quantifier, holds, argument, NULL          \
    }
#define HEADER(texts, whole, argument)                                                             \
    {                                                                                              \
        texts, PLACE_HEADER, WHOLE, NULL, argument, whole                                          \
    }

static const LabelPattern patterns[] = {
    NODE("down|all down", is_down, 0),
    NODE("crashed|crashed at # s|stopped|stopped at # s|failed to start|failed to start at # "
         "s|restarts",
         has_exited, false),
    NODE("lost power|lost power at # s", has_exited, true),
    NODE("no power", has_condition, CONDITION_NO_POWER),
    NODE("removed", is_removed, 0),
    NODE("frozen|all frozen", is_frozen, 0),
    NODE("restarted", has_restarted, 0),
    NODE("disk full", has_full_disk, 0),
    NODE("slowed \xC3\x97#", is_slowed, 0),
    NODE("blocked", has_condition, CONDITION_BLOCKED),
    NODE("blocked in MIGRATE", is_blocked_by, REASON_MIGRATE),
    NODE("blocked by its disk", is_blocked_by, REASON_DISK_WAIT),
    NODE("out of memory", has_condition, CONDITION_OOM),
    NODE("cannot save", has_condition, CONDITION_MISCONF),
    NODE("too few replicas", has_condition, CONDITION_NOREPLICAS),
    NODE("loading data", has_condition, CONDITION_LOADING),
    NODE("busy with a script", has_condition, CONDITION_BUSY),
    NODE("paused|pauses writes", has_condition, CONDITION_WRITES_PAUSED | CONDITION_ALL_PAUSED),
    NODE("pauses all requests", has_condition, CONDITION_ALL_PAUSED),
    NODE("still serves reads", serves_reads, 0),
    NODE("still accepts writes", accepts_writes, 0),
    NODE("refuses|refusing|refuses writes", refuses, 0),
    NODE("refuses requests", refuses_reads, 0),
    NODE("replaced @", has_replaced, 0),
    NODE("replaced by @", is_replaced_by, 0),
    NODE("replaced|replaced earlier", is_replaced, 0),
    NODE("without a vote|no vote", is_promoted, 0),
    NODE("claims the slots of @", is_rival, 0),
    NODE("now replicates @", replicates, 0),
    NODE("has epoch #", has_epoch, 0),
    NODE("copies the data|syncs", is_syncing, 0),
    NODE("has no replica", has_no_replica, 0),
    NODE("cannot vote", is_silent, 0),
    NODE("cannot replace @", cannot_replace, 0),
    NODE("its primary is down|their primaries are down|primary down", has_primary_down, 0),
    NODE("its primary is cut off|their primaries are cut off|primary cut off", has_primary_cut_off,
         0),
    NODE("F|FAIL|marked FAIL", is_flagged, FLAG_FAIL),
    NODE("?|PFAIL|suspected", is_flagged, FLAG_PFAIL),
    NODE("suspected by # of #", is_suspected_by, 0),
    NODE("not suspected yet", is_unsuspected, 0),
    NODE("reaches # of #|reaches # of # voters", reaches, 0),
    NODE("candidate|has # of # votes needed", is_candidate, 0),
    NODE("asks in # s|asks for votes in # s", waits_for_election, REASON_ELECTION_DELAY),
    NODE("retry in # s|next election in # s", waits_for_election, REASON_ELECTION_LOST),
    NODE("data too old|its data is too old", waits_for_election, REASON_STALE_DATA),
    NODE("never synced|never synchronized", waits_for_election, REASON_NEVER_SYNCED),
    NODE("no failover|failover is disabled", waits_for_election, REASON_NO_FAILOVER),
    NODE("voted for @", has_voted, 0),
    NODE("no vote for @", has_decided, DECISION_VOTE),
    NODE("# vote refused|# votes refused", was_refused, 0),
    NODE("waits for @", has_decided, DECISION_BLOCK),
    NODE("migrates slot #|migrates slot # to @", has_open_slot, false),
    NODE("imports slot #|imports slot # from @", has_open_slot, true),
    NODE("@ asks @|@ still asks @", is_bypassed, 0),
    NODE("last copy: # key|last copy: # keys", stores_keys, 0),
    NODE("kept 0 of # key|kept 0 of # keys|lost # key|lost # keys", had_keys, 0),
    NODE("cut", has_link_fault, LINK_CUT),
    NODE("cut one way", has_link_fault, LINK_ONE_WAY),
    NODE("bus port closed", has_link_fault, LINK_BUS_PORT),
    NODE("client port closed", has_link_fault, LINK_CLIENT_PORT),
    NODE("loss #%", has_link_fault, LINK_LOSS),
    NODE("latency +# ms", has_link_fault, LINK_LATENCY),
    {"#* at risk|#* only here|#* not replicated|lacks # of its writes", ~0U, SOME,
     has_writes_at_risk, 0, NULL},
    {"# lost|#* write lost|#* writes lost", ~0U, SOME, has_lost_writes, 0, NULL},
    ARROW("MIGRATE", has_decided, DECISION_BLOCK),
    ARROW("vote refused", has_decided, DECISION_VOTE),
    ARROW("suspects", suspects_peer, 0),
    ARROW("ASK", has_open_slot, false),
    HEADER("a majority|# of # voters: a majority|# of #: a majority|a majority by its own table",
           counts_voters, true),
    HEADER("no majority|# of # voters: no majority|# of #: no majority", counts_voters, false),
    HEADER("majority regained|# of # voters: majority regained", has_regained_majority, true),
    SET("# of # voters reach a majority|# of # voters reaches a majority", EXACTLY,
        reaches_majority, 0),
    SET("# voter|# voters|# voters answer", EXACTLY, is_voter, 0),
    SET("# count no majority|# counts no majority|# primary counts no majority|# primaries count "
        "no majority",
        AT_LEAST, counts_no_majority, 0),
    SET("# refuse", EXACTLY, is_refusing_voter, 0),
    HEADER("all refuse", all_refuse, 0),
    {"no majority", PLACE_NODE, EACH, fails_because, REASON_MINORITY, NULL},
    REASON("@ is FAIL|old @ is FAIL|a primary is FAIL", fails_because, REASON_FAILED_OWNER),
    REASON("unassigned slots", fails_because, REASON_UNCOVERED),
    REASON("waits # s|the last waits # s", waits, 0),
    {"# node|# nodes|# nodes on # more sides", PLACE_HEADER, EXACTLY, is_member, 0, NULL},
    SET("# node|# nodes", AT_LEAST, is_any, 0),
    SET("# down", EXACTLY, is_failed, 0),
    SET("# down, FAIL", EXACTLY, is_down_and_flagged, FLAG_FAIL),
    SET("# down, PFAIL", EXACTLY, is_down_and_flagged, FLAG_PFAIL),
    SET("# removed", EXACTLY, is_removed, 0),
    SET("# frozen", EXACTLY, is_frozen, 0),
    SET("# refusing", EXACTLY, refuses, 0),
    SET("# FAIL", AT_LEAST, is_flagged, FLAG_FAIL),
    SET("# PFAIL", AT_LEAST, is_flagged, FLAG_PFAIL),
    SET("# primary replaced|# primaries replaced", EXACTLY, is_replaced_claimant, 0),
    SET("# primary|# primaries", AT_LEAST, is_primary, 0),
    SET("# new primary|# new primaries", AT_LEAST, is_promoted, 0),
    SET("# old primary|# old primaries", AT_LEAST, is_replaced, 0),
    SET("# demoted primary|# demoted primaries", AT_LEAST, is_demoted, 0),
    SET("# replica|# replicas", AT_LEAST, is_replica, 0),
    SET("one way only|one-way cut: packets pass only *", SOME, has_link_fault, LINK_ONE_WAY),
    HEADER("cut off|cut off from each other|# more sides", are_cut_off, 0),
    HEADER("Cut off|Cut off from every node", has_isolated_client, 0),
    HEADER("@ reaches both sides", reaches_two_sides, 0),
    HEADER("# zones", has_zones, 0),
    HEADER("#* served", matches_bar, RANGE_SERVED),
    HEADER("#* slow", matches_bar, RANGE_DEGRADED),
    HEADER("#* paused", matches_bar, RANGE_PAUSED),
    HEADER("#* waiting", matches_bar, RANGE_WAITING),
    HEADER("#* refused", matches_bar, RANGE_REFUSED),
    HEADER("earlier requests still wait", has_waiting_requests, 0),
    {"@|@ and # more", PLACE_BLOCK, WHOLE, NULL, 0, lists_members}};

/* In a header, these words introduce the shares of the slots, and claim nothing themselves. */
static const char connectives[] =
    "slots:|in *, slots:|From here:|A client here would get:|worst of #:|+#";

/* --- matching --- */

static bool read_number(Claim *claim, const char **text)
{
    char digits[24];
    size_t size = 0;
    const char *at = *text;
    for (; size + 1 < sizeof(digits) &&
           (isdigit((unsigned char)*at) ||
            (size > 0 && *at && strchr(",.", *at) && isdigit((unsigned char)at[1])));
         at++)
        if (*at != ',') digits[size++] = *at;
    digits[size] = '\0';
    claim->numbers[claim->number_count++] = strtod(digits, NULL);
    *text = at;
    return size > 0;
}

static bool read_host(Claim *claim, const char **text)
{
    char name[OBJECT_TEXT_SIZE] = "";
    size_t size = strcspn(*text, " ,:");
    if (size >= sizeof(name)) return false;
    memcpy(name, *text, size);
    *text += size;
    claim->named[claim->named_count] = sim_find_host(claim->truth->sim, name);
    return claim->named[claim->named_count++] != HOST_NONE;
}

/* Matches one alternative of a pattern. Its * takes all the text that the rest, which has no placeholder, leaves. */
static bool match_one(Claim *claim, const char *pattern, const char *text)
{
    claim->number_count = claim->named_count = 0;
    claim->numbers[0] = 0;
    for (; *pattern && *pattern != '|'; pattern++) {
        if (*pattern == '*') {
            size_t rest = strcspn(pattern + 1, "|"), size = strlen(text) - rest;
            if (strlen(text) < rest || size >= sizeof(claim->words)) return false;
            memcpy(claim->words, text, size);
            claim->words[size] = '\0';
            text += size;
        } else if (*pattern == '#'   ? !read_number(claim, &text)
                   : *pattern == '@' ? !read_host(claim, &text)
                                     : *text++ != *pattern) {
            return false;
        }
    }
    return *text == '\0';
}

static bool match(Claim *claim, const char *alternatives, const char *text)
{
    for (const char *at = alternatives; at; at = strchr(at, '|') ? strchr(at, '|') + 1 : NULL)
        if (match_one(claim, at, text)) return true;
    return false;
}

static bool evaluate(Claim *claim, const LabelPattern *pattern)
{
    Label refusing = {.place = PLACE_HEADER};
    claim->argument = pattern->argument;
    if (pattern->quantifier == WHOLE) return pattern->whole(claim);
    if (pattern->quantifier == EACH && claim->label->place == PLACE_HEADER) {
        for (uint32_t i = 0; i < claim->state->hosts.count; i++)
            if (hosts_has(&claim->label->hosts, i) && is_refusing_voter(claim, (HostId)i))
                bitset_add(refusing.hosts.words, i);
    }
    Claim own = *claim;
    if (hosts_count(&refusing.hosts) > 0) own.label = &refusing;
    uint32_t count = count_hosts(&own, pattern->holds);
    if (pattern->quantifier == EXACTLY) return is_number(claim, 0, count);
    if (pattern->quantifier == AT_LEAST) return claim->numbers[0] <= count;
    return count > 0 && (pattern->quantifier == SOME || count == hosts_count(&own.label->hosts));
}

static LabelVerdict judge_whole(SimTruth *truth, const Label *label, const char *text)
{
    Claim claim = {truth, &truth->state, .label = label};
    if (label->place == PLACE_HEADER && match(&claim, connectives, text)) return LABEL_TRUE;
    /* A share of the slots has the same ending as a count of writes. */
    if (label->place == PLACE_HEADER && match(&claim, "#* at risk", text) && claim.words[0] &&
        !strstr(text, "write")) {
        claim.argument = RANGE_AT_RISK;
        return matches_bar(&claim) ? LABEL_TRUE : LABEL_FALSE;
    }
    for (const LabelPattern *pattern = patterns; pattern < patterns + ARRAY_LENGTH(patterns);
         pattern++)
        if (pattern->places & label->place && match(&claim, pattern->texts, text))
            return evaluate(&claim, pattern) ? LABEL_TRUE : LABEL_FALSE;
    /* What remains can be the name of the zones of these nodes. */
    if (label->place > PLACE_BLOCK || strpbrk(text, ",;:") || !match(&claim, "*", text))
        return LABEL_UNKNOWN;
    return count_hosts(&claim, is_in_zone) == hosts_count(&label->hosts) ? LABEL_TRUE
                                                                         : LABEL_UNKNOWN;
}

LabelVerdict label_judge(SimTruth *truth, const Label *label, const char *text)
{
    LabelVerdict verdict = judge_whole(truth, label, text);
    if (verdict != LABEL_UNKNOWN) return verdict;
    verdict = LABEL_TRUE;
    for (const char *at = text; *at;) {
        char part[2 * OBJECT_TEXT_SIZE] = "";
        size_t size = 0;
        while (at[size] && size + 1 < sizeof(part) &&
               !(strchr(",;:", at[size]) && at[size + 1] == ' '))
            size++;
        memcpy(part, at, size);
        LabelVerdict own = judge_whole(truth, label, part);
        if (own < verdict) verdict = own;
        at += size + (at[size] ? 2 : 0);
    }
    return verdict;
}
