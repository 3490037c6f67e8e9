/* facts.c -- see facts.h. Short ways are not needed here: clusters are small, and what is plain is
 * less likely to make the mistakes of viz/model once more. */
#include "tests/viz/facts.h"

#include "sim/base/bitset.h"
#include "sim/trace/record.h"

#include <stdio.h>
#include <string.h>

bool fact_is_node(const Facts *facts, HostId host)
{
    return host < facts->state->hosts.count &&
           facts->state->hosts.items[host].status != PROCESS_NEVER &&
           facts->state->hosts.items[host].node_timeout_ms > 0; /* else without cluster mode */
}

bool fact_runs(const Facts *facts, HostId host)
{
    return fact_is_node(facts, host) && facts->state->hosts.items[host].status == PROCESS_RUNNING;
}

bool fact_lives(const Facts *facts, HostId host)
{
    return fact_runs(facts, host) || (host < facts->state->hosts.count &&
                                      facts->state->hosts.items[host].status == PROCESS_IS_FROZEN);
}

HostId fact_host(const Facts *facts, const char *name)
{
    for (uint32_t i = 0; i < facts->state->hosts.count; i++) {
        if (strcmp(facts->state->hosts.items[i].name, name) == 0) return (HostId)i;
    }
    return HOST_NONE;
}

/* What the process of the host believes of itself; NULL when it is dead. */
static const Belief *self_of(const Facts *facts, HostId host)
{
    if (!fact_lives(facts, host)) return NULL;
    const Belief *self = state_belief(facts->state, host, facts->state->hosts.items[host].node);
    return self->known ? self : NULL;
}

bool fact_is_primary(const Facts *facts, HostId host)
{
    const Belief *self = self_of(facts, host);
    return self && (self->flags & FLAG_PRIMARY);
}

/* --- slots --- */

/* test_facts checks the recorded conditions against real requests. */
static bool is_hindered(const HostState *process)
{
    return process->observed.condition &
           ~(CONDITION_READS_WHEN_DOWN | CONDITION_SAVE_FAILS | CONDITION_LINK_STALLED);
}

/* protocol.md §9.4: CLUSTERDOWN, MOVED and ASK come before a write is done. */
bool fact_takes_writes(const Facts *facts, HostId host, uint32_t slot)
{
    const Belief *self = self_of(facts, host);
    const HostState *process = &facts->state->hosts.items[host];
    if (!self || !fact_runs(facts, host) || process->state != STATE_OK) return false;
    if (is_hindered(process)) return false;
    if (!(self->flags & FLAG_PRIMARY)) return false;
    if (!bitset_has(bitpool_words(facts->state->slots, self->slots), slot)) return false;
    for (uint32_t i = 0; i < process->open_slots.count; i++) {
        const OpenSlotState *open = &process->open_slots.items[i];
        if (open->slot == slot && !open->importing && open->keys == 0) return false;
    }
    return true;
}

uint32_t fact_contested(const Facts *facts)
{
    uint32_t count = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) count += facts->writers[slot] >= 2;
    return count;
}

/* Of a dead node the others' word counts: that of the most who agree. */
static const Belief *claim_of(const Facts *facts, HostId host)
{
    NodeId node = facts->state->hosts.items[host].node;
    if (fact_lives(facts, host)) return self_of(facts, host);
    if (node == NODE_NONE || facts->speaker == HOST_NONE) return NULL;
    const Belief *belief = state_belief(facts->state, facts->speaker, node);
    return belief->known ? belief : NULL;
}

/* protocol.md §13.4: the source of an atomic migration pauses its writes, for at most ten seconds. */
static void subtract_paused(Facts *facts)
{
    uint64_t seen[BITSET_WORDS_HOSTS] = {0};
    TraceRecord record, last;
    trace_get(facts->trace, facts->state->seq, &last);
    for (uint64_t seq = last.seq; seq > 0; seq--) {
        trace_get(facts->trace, seq, &record);
        if (record.time + 11 * SIM_SEC < last.time) break;
        const TraceATOMIC_MIGRATION *move = &record.u.ATOMIC_MIGRATION;
        if (record.type != TRACE_ATOMIC_MIGRATION || move->importing) continue;
        if (bitset_has(seen, record.host)) continue;
        bitset_add(seen, record.host);
        if (move->step != ATOMIC_PAUSES && move->step != ATOMIC_GRANTS) continue;
        for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
            if (bitset_has(bitpool_words(facts->state->slots, move->slots), slot))
                facts->writers[slot] -= fact_takes_writes(facts, record.host, slot);
        }
    }
}

static void read_slots(Facts *facts)
{
    uint64_t epochs[SLOT_COUNT] = {0};
    bool writes[HOSTS_MAX] = {false}, given_up[HOSTS_MAX] = {false};
    memset(facts->writers, 0, sizeof(facts->writers));
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) facts->holder[slot] = HOST_NONE;
    for (uint32_t i = 0; i < facts->state->hosts.count; i++) {
        bool is_shown = fact_is_node(facts, (HostId)i) && !bitset_has(facts->apart, i);
        const Belief *claim = is_shown ? claim_of(facts, (HostId)i) : NULL;
        if (!claim || !(claim->flags & FLAG_PRIMARY) || claim->slots == SLOTS_EMPTY) continue;
        const uint64_t *words = bitpool_words(facts->state->slots, claim->slots);
        bool is_writer = fact_runs(facts, (HostId)i) &&
                         facts->state->hosts.items[i].state == STATE_OK &&
                         !is_hindered(&facts->state->hosts.items[i]);
        writes[i] = is_writer;
        given_up[i] = !is_writer && fact_doubts(facts, (HostId)i, FLAG_FAIL) > 0;
        for (uint32_t slot = bitset_next(words, SLOT_COUNT, 0); slot < SLOT_COUNT;
             slot = bitset_next(words, SLOT_COUNT, slot + 1)) {
            HostId other = facts->holder[slot];
            bool displaces = other != HOST_NONE && is_writer && given_up[other];
            bool yields = other != HOST_NONE && given_up[i] && writes[other];
            if (other == HOST_NONE || displaces || (claim->epoch > epochs[slot] && !yields)) {
                facts->holder[slot] = (HostId)i;
                epochs[slot] = claim->epoch;
            }
            facts->writers[slot] = (uint16_t)(facts->writers[slot] + is_writer);
        }
        const OpenSlotStates *open = &facts->state->hosts.items[i].open_slots;
        for (uint32_t k = 0; k < open->count && is_writer; k++) {
            const OpenSlotState *mark = &open->items[k];
            bool sends_on = !mark->importing && mark->keys == 0 && bitset_has(words, mark->slot);
            if (sends_on) facts->writers[mark->slot]--;
        }
    }
    if (fact_contested(facts) > 0) subtract_paused(facts);
}

/* --- tables --- */

/* Do two processes name the same owners, slots and epochs? */
static bool have_same_table(const Facts *facts, HostId a, HostId b)
{
    for (uint32_t node = 0; node < facts->state->nodes.count; node++) {
        const Belief *one = state_belief(facts->state, a, (NodeId)node);
        const Belief *other = state_belief(facts->state, b, (NodeId)node);
        SlotsId one_slots = one->known ? one->slots : SLOTS_EMPTY;
        SlotsId other_slots = other->known ? other->slots : SLOTS_EMPTY;
        if (one_slots != other_slots) return false;
        if (one_slots != SLOTS_EMPTY && one->epoch != other->epoch) return false;
    }
    return true;
}

static void read_tables(Facts *facts)
{
    HostId firsts[HOSTS_MAX];
    uint32_t counts[HOSTS_MAX];
    facts->tables = facts->largest = facts->running = 0;
    facts->speaker = HOST_NONE;
    for (uint32_t i = 0; i < facts->state->hosts.count; i++) {
        facts->running += fact_runs(facts, (HostId)i);
        if (!fact_lives(facts, (HostId)i) || bitset_has(facts->apart, i)) continue;
        uint32_t k = 0;
        while (k < facts->tables && !have_same_table(facts, firsts[k], (HostId)i)) k++;
        if (k == facts->tables) {
            firsts[k] = (HostId)i;
            counts[k] = 0;
            facts->tables++;
        }
        counts[k]++;
    }
    for (uint32_t k = 0; k < facts->tables; k++) {
        if (counts[k] <= facts->largest) continue;
        facts->largest = counts[k];
        facts->speaker = firsts[k];
    }
}

uint32_t fact_doubts(const Facts *facts, HostId host, uint16_t flag)
{
    NodeId node = facts->state->hosts.items[host].node;
    uint32_t count = 0;
    for (uint32_t i = 0; i < facts->state->hosts.count && node != NODE_NONE; i++) {
        if (i == host || !fact_runs(facts, (HostId)i)) continue;
        const Belief *belief = state_belief(facts->state, (HostId)i, node);
        if (!belief->known) continue;
        if (flag == FLAG_FAIL) count += (belief->flags & FLAG_FAIL) != 0;
        else count += (belief->flags & (FLAG_FAIL | FLAG_PFAIL)) == FLAG_PFAIL;
    }
    return count;
}

/* A fault, the end of one, or a command. */
static bool interferes(const TraceRecord *record)
{
    return record->type == TRACE_NET_RULE_ADDED || record->type == TRACE_FIREWALL_ADDED ||
           record->type == TRACE_NET_RULE_REMOVED || record->type == TRACE_PROCESS_STARTED ||
           record->type == TRACE_PROCESS_EXITED || record->type == TRACE_PROCESS_FROZEN ||
           record->type == TRACE_PROCESS_THAWED || record->type == TRACE_ROLE_CHANGED;
}

SimTime fact_stops_at(const Facts *facts, HostId host, SimTime due)
{
    TraceRecord record;
    for (uint64_t seq = facts->state->seq + 1; seq <= trace_count(facts->trace); seq++) {
        trace_get(facts->trace, seq, &record);
        if (record.type == TRACE_SELF_STATE && record.host == host &&
            record.u.SELF_STATE.state == STATE_FAIL)
            return record.time;
        if (interferes(&record) && record.time <= due) break;
        if (record.time > due + 2 * SIM_SEC) return record.time;
    }
    return SIM_TIME_NEVER;
}

uint32_t fact_states(const Facts *facts, ClusterState state)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < facts->state->hosts.count; i++)
        count += fact_runs(facts, (HostId)i) && facts->state->hosts.items[i].state == state;
    return count;
}

/* --- who reaches whom --- */

static void spread(Facts *facts, HostId from)
{
    for (uint32_t i = 0; i < facts->state->hosts.count; i++) {
        bool is_new = fact_is_node(facts, (HostId)i) && facts->group_of[i] == UINT16_MAX;
        if (!is_new || !state_reachable(facts->state, from, (HostId)i) ||
            !state_reachable(facts->state, (HostId)i, from))
            continue;
        facts->group_of[i] = facts->group_of[from];
        spread(facts, (HostId)i);
    }
}

static void read_groups(Facts *facts)
{
    facts->groups = 0;
    memset(facts->group_of, 0xFF, sizeof(facts->group_of));
    for (uint32_t i = 0; i < facts->state->hosts.count; i++) {
        if (!fact_is_node(facts, (HostId)i) || facts->group_of[i] != UINT16_MAX) continue;
        facts->group_of[i] = (uint16_t)facts->groups++;
        spread(facts, (HostId)i);
    }
}

static void zone_name(const char *zone, char out[FACT_NAME_SIZE])
{
    snprintf(out, FACT_NAME_SIZE, strlen(zone) == 1 ? "zone %s" : "%s", zone);
}

/* Is the zone all in the group (1), all outside (0), or parted (-1)? */
static int zone_side(const Facts *facts, const char *zone, uint16_t group)
{
    uint32_t inside = 0, outside = 0;
    for (uint32_t i = 0; i < facts->state->hosts.count; i++) {
        if (!fact_is_node(facts, (HostId)i)) continue;
        if (strcmp(facts->state->hosts.items[i].zone, zone) != 0) continue;
        if (facts->group_of[i] == group) inside++;
        else outside++;
    }
    return inside == 0 ? 0 : outside == 0 ? 1 : -1;
}

void fact_group_name(const Facts *facts, uint16_t group, char out[FACT_NAME_SIZE])
{
    char zone[FACT_NAME_SIZE];
    const HostState *first = NULL;
    out[0] = '\0';
    for (uint32_t i = 0; i < facts->state->hosts.count; i++) {
        if (facts->group_of[i] != group) continue;
        const HostState *host = &facts->state->hosts.items[i];
        if (!first) first = host;
        zone_name(host->zone, zone);
        size_t size = strlen(out);
        if (host->zone[0] == '\0' || zone_side(facts, host->zone, group) != 1) {
            snprintf(out, FACT_NAME_SIZE, "%s's side", first->name);
            return;
        }
        if (strstr(out, zone) == NULL)
            snprintf(out + size, FACT_NAME_SIZE - size, "%s%s", size ? " + " : "", zone);
    }
}

int fact_group(const Facts *facts, const char *name)
{
    char known[FACT_NAME_SIZE];
    for (uint32_t group = 0; group < facts->groups; group++) {
        fact_group_name(facts, (uint16_t)group, known);
        if (strcmp(known, name) == 0) return (int)group;
    }
    for (uint32_t i = 0; i < facts->state->hosts.count; i++) {
        if (!fact_is_node(facts, (HostId)i)) continue;
        zone_name(facts->state->hosts.items[i].zone, known);
        if (strcmp(known, name) == 0) return facts->group_of[i];
    }
    return -1;
}

static uint32_t group_runs(const Facts *facts, uint16_t group)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < facts->state->hosts.count; i++)
        count += facts->group_of[i] == group && fact_runs(facts, (HostId)i);
    return count;
}

QuorumFacts fact_quorum(const Facts *facts, HostId observer)
{
    QuorumFacts quorum = {0, 0};
    for (uint32_t node = 0; node < facts->state->nodes.count; node++) {
        const Belief *belief = state_belief(facts->state, observer, (NodeId)node);
        if (!belief->known || !(belief->flags & FLAG_PRIMARY) || belief->slots == SLOTS_EMPTY)
            continue;
        HostId host = facts->state->nodes.items[node].host;
        bool is_it = facts->state->hosts.items[host].node == node;
        quorum.size++;
        quorum.voters +=
            is_it && fact_runs(facts, host) && facts->group_of[host] == facts->group_of[observer];
    }
    return quorum;
}

bool fact_counts_majority(const Facts *facts, uint16_t group, bool wanted)
{
    for (uint32_t i = 0; i < facts->state->hosts.count; i++) {
        if (facts->group_of[i] != group || !fact_runs(facts, (HostId)i)) continue;
        QuorumFacts quorum = fact_quorum(facts, (HostId)i);
        if ((quorum.voters > quorum.size / 2) == wanted) return true;
    }
    return group_runs(facts, group) == 0 && !wanted;
}

/* --- votes --- */

static void read_ballots(Facts *facts, const Trace *trace)
{
    TraceRecord record;
    while (facts->seq < facts->state->seq) {
        trace_get(trace, ++facts->seq, &record);
        Ballot ballot = {.host = record.host, .candidate = HOST_NONE};
        if (record.type == TRACE_VOTE_GRANTED)
            ballot.candidate = facts->state->nodes.items[record.u.VOTE_GRANTED.candidate].host;
        else if (record.type != TRACE_ELECTION_STARTED) continue;
        array_push(NULL, &facts->ballots, ballot);
    }
}

uint32_t fact_votes(const Facts *facts, HostId candidate)
{
    uint32_t count = 0;
    for (uint32_t i = facts->ballots.count; i > 0; i--) {
        const Ballot *ballot = &facts->ballots.items[i - 1];
        if (ballot->candidate == HOST_NONE && ballot->host == candidate) break;
        count += ballot->candidate == candidate;
    }
    return count;
}

void facts_free(Facts *facts)
{
    array_deinit(NULL, &facts->ballots);
    *facts = (Facts){0};
}

/* --- clusters --- */

static bool know_each_other(const TraceState *state, HostId a, HostId b)
{
    NodeId one = state->hosts.items[a].node, other = state->hosts.items[b].node;
    if (one == NODE_NONE || other == NODE_NONE) return false;
    return state_belief(state, a, other)->known || state_belief(state, b, one)->known;
}

static bool has_slots(const TraceState *state, HostId host)
{
    NodeId node = state->hosts.items[host].node;
    return node != NODE_NONE && state_belief(state, host, node)->slots != SLOTS_EMPTY;
}

/* Whoever the host knows, directly or through others. */
static uint32_t acquaintances(const TraceState *state, HostId first, uint64_t *set)
{
    uint32_t count = 1;
    memset(set, 0, sizeof(uint64_t) * BITSET_WORDS_HOSTS);
    bitset_add(set, first);
    for (bool any = true; any;) {
        any = false;
        for (uint32_t i = 0; i < state->hosts.count; i++) {
            for (uint32_t k = 0; k < state->hosts.count && !bitset_has(set, i); k++) {
                if (!bitset_has(set, k) || !know_each_other(state, (HostId)i, (HostId)k)) continue;
                bitset_add(set, i);
                count++;
                any = true;
            }
        }
    }
    return count;
}

/* The view tells of one cluster. Another one is apart when it has several nodes, and slots. */
static void read_apart(Facts *facts)
{
    const TraceState *state = facts->state;
    uint64_t shown[BITSET_WORDS_HOSTS] = {0}, other[BITSET_WORDS_HOSTS];
    bool is_shown = false;
    memset(facts->apart, 0, sizeof(facts->apart));
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (!has_slots(state, (HostId)i) || bitset_has(shown, i) || bitset_has(facts->apart, i))
            continue;
        uint32_t count = acquaintances(state, (HostId)i, is_shown ? other : shown);
        for (uint32_t k = 0; is_shown && count > 1 && k < state->hosts.count; k++) {
            if (bitset_has(other, k)) bitset_add(facts->apart, k);
        }
        is_shown = true;
    }
}

void facts_read(Facts *facts, const Trace *trace, const TraceState *state)
{
    facts->trace = trace;
    facts->state = state;
    read_apart(facts);
    read_ballots(facts, trace);
    read_groups(facts);
    read_tables(facts);
    read_slots(facts);
}
