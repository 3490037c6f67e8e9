/* label_predicates.c -- what each label of the cluster figure claims about the simulator; see
 * label_predicates.h. */
#include "tests/beats/label_predicates.h"

#include <math.h>
#include <string.h>

static const HostState *process_of(const Claim *claim, HostId host)
{
    return &claim->state->hosts.items[host];
}

uint32_t count_hosts(const Claim *claim, HostPredicate *holds)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        count += hosts_has(&claim->label->hosts, i) && holds(claim, (HostId)i);
    return count;
}

bool is_number(const Claim *claim, uint32_t index, uint64_t count)
{
    return llround(claim->numbers[index]) == (long long)count;
}

/* --- processes and roles --- */

bool is_down(const Claim *claim, HostId host)
{
    return process_of(claim, host)->status == PROCESS_DEAD ||
           process_of(claim, host)->status == PROCESS_ABSENT;
}

bool is_frozen(const Claim *claim, HostId host)
{
    return process_of(claim, host)->status == PROCESS_IS_FROZEN;
}

static bool is_running(const Claim *claim, HostId host)
{
    return process_of(claim, host)->status == PROCESS_RUNNING;
}

bool has_condition(const Claim *claim, HostId host)
{
    return process_of(claim, host)->observed.condition & claim->argument;
}

bool is_silent(const Claim *claim, HostId host)
{
    return !is_running(claim, host) ||
           process_of(claim, host)->observed.condition & (CONDITION_BLOCKED | CONDITION_BUSY);
}

/* The argument says whether the host has lost power. */
bool has_exited(const Claim *claim, HostId host)
{
    return is_down(claim, host) && claim->truth->past[host].has_crashed != claim->argument;
}

bool has_restarted(const Claim *claim, HostId host)
{
    return !is_down(claim, host) &&
           (claim->truth->past[host].was_down || process_of(claim, host)->since > 0);
}

bool has_full_disk(const Claim *claim, HostId host)
{
    return process_of(claim, host)->disk_full;
}

bool is_slowed(const Claim *claim, HostId host)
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

bool is_replaced(const Claim *claim, HostId host)
{
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        if (has_succeeded(claim, (HostId)i, host) &&
            (!claims_slots(claim, host) || is_down(claim, (HostId)i) ||
             state_own_entry(claim->state, (HostId)i)->epoch >
                 state_own_entry(claim->state, host)->epoch))
            return true;
    return false;
}

bool is_rival(const Claim *claim, HostId host)
{
    return has_common_slot(claim, host, claim->named[0]);
}

bool replicates(const Claim *claim, HostId host)
{
    return is_down(claim, host) ? hosts_has(&claim->truth->past[host].followed, claim->named[0])
                                : primary_of(claim, host) == claim->named[0];
}

bool lacks_slots(const Claim *claim, HostId host)
{
    return !is_down(claim, host) && !claims_slots(claim, host);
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
bool is_voter(const Claim *claim, HostId host)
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

bool has_epoch(const Claim *claim, HostId host)
{
    return is_down(claim, host) || is_number(claim, 0, state_own_entry(claim->state, host)->epoch);
}

/* The other epoch is that of a node that has replicated the same primary. The argument says whether it is lower. */
bool compares_epochs(const Claim *claim, HostId host)
{
    const HostPast *past = claim->truth->past;
    if (!has_epoch(claim, host) || (claim->numbers[0] > claim->numbers[1]) != claim->argument)
        return false;
    for (uint32_t other = 0; other < claim->state->hosts.count; other++) {
        if (other == host ||
            !is_number(claim, 1, state_own_entry(claim->state, (HostId)other)->epoch))
            continue;
        for (uint32_t old = 0; old < claim->state->hosts.count; old++)
            if (hosts_has(&past[host].followed, old) && hosts_has(&past[other].followed, old))
                return true;
    }
    return false;
}

/* The argument is a ReplState. */
bool has_link_state(const Claim *claim, HostId host)
{
    return process_of(claim, host)->repl == claim->argument;
}

bool has_new_id(const Claim *claim, HostId host)
{
    NodeId first = claim->truth->past[host].first_node;
    return has_restarted(claim, host) && first != 0 && first != process_of(claim, host)->node + 1;
}

bool lacks_primary(const Claim *claim, HostId host)
{
    HostId primary = primary_of(claim, host);
    return primary != HOST_NONE &&
           (is_silent(claim, primary) || !state_reachable_both_ways(claim->state, host, primary));
}

bool has_no_replica(const Claim *claim, HostId host)
{
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        if (state_own_entry(claim->state, (HostId)i)->primary == process_of(claim, host)->node)
            return false;
    return true;
}

/* A removed node has no role, or is down. Other nodes knew it, and now none does; or most do not, once it is down. */
bool is_removed(const Claim *claim, HostId host)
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

static uint32_t count_flags(const SimTruth *truth, HostId host, uint16_t flags)
{
    const TraceState *state = &truth->state;
    uint32_t count = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++)
        count += state->hosts.items[i].status == PROCESS_RUNNING &&
                 state_belief(state, (HostId)i, state->hosts.items[host].node)->flags & flags;
    return count;
}

bool is_flagged(const Claim *claim, HostId host)
{
    return count_flags(claim->truth, host, (uint16_t)claim->argument) > 0;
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

bool accepts_writes(const Claim *claim, HostId host)
{
    return claims_slots(claim, host) &&
           observed_result(process_of(claim, host), ACCESS_WRITE) == RESULT_SERVED;
}

bool is_candidate(const Claim *claim, HostId host)
{
    const HostState *process = process_of(claim, host);
    return process->auth_sent && primary_of(claim, host) != HOST_NONE;
}

/* The argument has a bit for each reason that the text covers. */
bool waits_for_election(const Claim *claim, HostId host)
{
    return claim->argument >> process_of(claim, host)->observed.reasons[DECISION_ELECTION].id & 1 &&
           primary_of(claim, host) != HOST_NONE;
}

/* The argument is the kind of decision, whose peer is named by the text or is at the end of the arrow. */
bool has_decided(const Claim *claim, HostId host)
{
    Reason reason = process_of(claim, host)->observed.reasons[claim->argument];
    HostId peer = claim->label->place == PLACE_ARROW ? claim->label->peer : claim->named[0];
    return reason.id != REASON_NONE && state_host_of(claim->state, reason.peer) == peer;
}

bool is_blocked_by(const Claim *claim, HostId host)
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

bool cannot_replace(const Claim *claim, HostId host)
{
    return hosts_has(&claim->truth->past[host].followed, claim->named[0]) &&
           (is_silent(claim, host) ||
            count_reached(claim, host) <= process_of(claim, host)->size / 2U);
}

/* --- data, slots and links --- */

/* The simulator counts writes at the node that acknowledged them, and a label at one that stores them. So the count is
 * at most the total, and the node is not a working primary whose replicas all receive its writes. */
bool has_writes_at_risk(const Claim *claim, HostId host)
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

bool has_lost_writes(const Claim *claim, HostId host)
{
    uint64_t total = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        total += process_of(claim, (HostId)i)->observed.discarded;
    return host != HOST_NONE && claim->numbers[0] > 0 && claim->numbers[0] <= (double)total;
}

bool stores_keys(const Claim *claim, HostId host)
{
    return claim->numbers[0] > 0 &&
           claim->numbers[0] <= (is_down(claim, host) ? claim->truth->past[host].most_keys
                                                      : claim->truth->details[host].keys);
}

/* A client can add a few keys between two samples. */
bool had_keys(const Claim *claim, HostId host)
{
    return claim->numbers[0] > 0 && claim->numbers[0] <= claim->truth->past[host].most_keys + 5;
}

/* The argument says whether the slot is imported. */
bool has_open_slot(const Claim *claim, HostId host)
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

bool has_link_fault(const Claim *claim, HostId host)
{
    for (const NetRuleState *rule = claim->state->rules.items;
         rule < claim->state->rules.items + claim->state->rules.count; rule++) {
        const bool matches[] = {[LINK_CUT] = rule->cut && !rule->oneway,
                                [LINK_ONE_WAY] = rule->cut && rule->oneway,
                                [LINK_BUS_PORT] = rule->port == PORT_BUS,
                                [LINK_CLIENT_PORT] = rule->port == PORT_CLIENTS,
                                [LINK_LOSS] = is_number(claim, 0, rule->loss_ppm / 10000),
                                [LINK_LATENCY] = is_number(claim, 0, rule->latency / SIM_MS),
                                [LINK_BANDWIDTH] = is_number(claim, 0, rule->bytes_per_s / 1000)};
        if (matches[claim->argument] &&
            (bitset_has(rule->from, host) || bitset_has(rule->to, host)))
            return true;
    }
    return false;
}

bool is_in_zone(const Claim *claim, HostId host)
{
    const char *zone = process_of(claim, host)->zone, *words = claim->words;
    if (strncmp(words, "\xE2\x80\xA6", 3) == 0) return strstr(zone, words + 3) != NULL;
    return zone[0] ? strstr(words, zone) != NULL : claim->label->place == PLACE_ZONE;
}

/* --- sets of nodes --- */

/* The argument is the NodeRole that the node had. */
bool is_down_as(const Claim *claim, HostId host)
{
    return is_down(claim, host) &&
           (claim->argument == NODE_REPLICATES ? is_replica(claim, host) : is_primary(claim, host));
}

/* Whether the host is a primary that has not been replaced, and is frozen or else down, as the argument says. */
bool is_owner_in(const Claim *claim, HostId host)
{
    return is_primary(claim, host) && !is_replaced(claim, host) &&
           (claim->argument == PROCESS_IS_FROZEN ? is_frozen(claim, host) : is_down(claim, host));
}

bool is_failed_owner(const Claim *claim, HostId host)
{
    return is_primary(claim, host) && !is_replaced(claim, host) &&
           count_flags(claim->truth, host, FLAG_FAIL) > 0;
}

/* The argument has a bit for each role that counts. */
bool is_cut_off_as(const Claim *claim, HostId host)
{
    NodeRole role = is_primary(claim, host) ? NODE_OWNS_SLOTS : NODE_REPLICATES;
    for (uint32_t other = 0; other < claim->state->hosts.count; other++)
        if (is_primary(claim, (HostId)other) &&
            !state_reachable_both_ways(claim->state, host, (HostId)other))
            return claim->argument >> role & 1;
    return false;
}

/* A group has a shard for each of its voters, and none for a voter outside it, unless that is cut off. */
bool counts_shards(const Claim *claim)
{
    return claim->numbers[0] >= count_hosts(claim, is_voter) &&
           (claim->state->rules.count > 0 || claim->numbers[0] <= count_hosts(claim, is_primary));
}

bool is_member(const Claim *claim, HostId host)
{
    return claim->label->place != PLACE_HEADER || !is_removed(claim, host);
}

bool is_replica(const Claim *claim, HostId host)
{
    return is_down(claim, host) ? hosts_count(&claim->truth->past[host].followed) > 0
                                : primary_of(claim, host) != HOST_NONE;
}

bool is_primary(const Claim *claim, HostId host)
{
    return is_down(claim, host) ? claim->truth->past[host].has_owned : claims_slots(claim, host);
}

bool is_promoted(const Claim *claim, HostId host)
{
    return is_primary(claim, host) && hosts_count(&claim->truth->past[host].followed) > 0;
}

bool is_demoted(const Claim *claim, HostId host)
{
    return is_replica(claim, host) && claim->truth->past[host].has_owned;
}

/* The argument says whether the voters are a majority. A text with numbers gives those present and all. */
bool counts_voters(const Claim *claim)
{
    uint32_t present = count_hosts(claim, is_voter);
    if (claim->number_count > 0) return is_number(claim, 0, present) && is_cluster_size(claim, 1);
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        if (hosts_has(&claim->label->hosts, i) && is_running(claim, (HostId)i) &&
            (2 * present > process_of(claim, (HostId)i)->size) == claim->argument)
            return true;
    return false;
}

bool reaches_no_majority(const Claim *claim, HostId host)
{
    return is_voter(claim, host) && 2 * count_reached(claim, host) <= process_of(claim, host)->size;
}

/* Whether no node of the label reaches, in both directions, a running voter that is not one of them. */
bool are_cut_off(const Claim *claim)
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
bool matches_bar(const Claim *claim)
{
    double slots = claim->label->bar[claim->argument];
    HostId host = claim->named_count > 0 ? claim->named[0] : HOST_NONE;
    if (host != HOST_NONE && process_of(claim, host)->status != PROCESS_NEVER &&
        (claim->argument <= RANGE_AT_RISK) != accepts_writes(claim, host))
        return false;
    if (claim->number_count == 0) return slots > 0;
    return claim->words[0] == '%'
               ? slots > 0 && fabs(100 * slots / SLOT_COUNT - claim->numbers[0]) < 2
               : is_number(claim, 0, (uint64_t)slots);
}

bool refuses_all(const Claim *claim)
{
    return claim->label->bar[RANGE_REFUSED] == SLOT_COUNT;
}

/* The argument is the reason of a node that refuses. A client can also reach a node of another side. */
bool fails_because(const Claim *claim)
{
    for (uint32_t i = 0; i < claim->state->hosts.count; i++) {
        const HostState *process = process_of(claim, (HostId)i);
        if (is_running(claim, (HostId)i) && process->state == STATE_FAIL &&
            process->observed.reasons[DECISION_STATE].id == claim->argument)
            return true;
    }
    return false;
}

/* The waiting requests are counted once in each tick. */
bool has_waiting_requests(const Claim *claim)
{
    return sim_now(claim->truth->sim) <= claim->truth->last_request + 120 * SIM_MS;
}

bool reaches_two_sides(const Claim *claim)
{
    uint32_t inside = 0, outside = 0;
    for (uint32_t i = 0; i < claim->state->hosts.count; i++)
        if (process_of(claim, (HostId)i)->status != PROCESS_NEVER &&
            state_reachable_both_ways(claim->state, claim->named[0], (HostId)i))
            ++*(hosts_has(&claim->label->hosts, i) ? &inside : &outside);
    return inside > 0 && outside > 0;
}

bool has_isolated_client(const Claim *claim)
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

bool has_zones(const Claim *claim)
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

/* No node has begun to import a slot within that time. */
bool has_stalled(const Claim *claim)
{
    return claim->truth->imported_after + (SimSpan)claim->numbers[0] * SIM_SEC <=
           sim_now(claim->truth->sim);
}
