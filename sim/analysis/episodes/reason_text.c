/* reason_text.c -- the short reason that follows what clients get, if the line has room. */
#include "sim/analysis/episodes/effect.h"

#include "sim/analysis/facts/sides.h"

#define START_DELAY (2 * SIM_SEC) /* protocol.md §5.7 */

static void say_if_it_fits(const Effect *self, Sentence sentence, Clause clause)
{
    uint32_t size = self->out->effect.size;
    clause.seq = self->state->seq;
    template_say(self->episodes, sentence, &clause, &self->out->effect);
    if (template_length(&self->out->effect) > LINE_LENGTH) text_cut(&self->out->effect, size);
}

static HostId first_harmed(const Effect *self)
{
    uint32_t host = bitset_next(self->harmed.words, HOSTS_MAX, 0);
    return host < HOSTS_MAX ? (HostId)host : HOST_NONE;
}

/* Would the first and the last unserved range be served with a current slot map? */
static bool has_stale_map(const Effect *self)
{
    uint16_t first = SLOT_COUNT, last = 0;
    for (uint32_t i = 0; i < self->worst.ranges.count; i++) {
        if (self->worst.ranges.items[i].state < SERVICE_WAITING) continue;
        last = self->worst.ranges.items[i].first;
        if (first == SLOT_COUNT) first = last;
    }
    HostId client = first_harmed(self);
    return client != HOST_NONE &&
           service_of_slot(self->state, (SlotRequest){client, first, ACCESS_WRITE}).result ==
               RESULT_SERVED &&
           service_of_slot(self->state, (SlotRequest){client, last, ACCESS_WRITE}).result ==
               RESULT_SERVED;
}

static Clause quorum_clause(const Effect *self)
{
    HostId observer = effect_observer(self, HOST_NONE);
    uint32_t size = observer == HOST_NONE ? 0 : self->state->hosts.items[observer].size;
    return (Clause){.n = sides_quorum(size), .m = size};
}

static const RunEvent *last_event(const Effect *self)
{
    IndexRange events = groups_events(self->episodes, (IndexRange){self->group, self->group + 1},
                                      (Moment){self->state->seq, self->time});
    return &self->episodes->events.items[events.end - 1];
}

/* Is a primary silent for the majority, while no node of that suspects it? */
static bool awaits_timeout(const Effect *self)
{
    HostId observer = effect_observer(self, HOST_NONE);
    bool awaits = false;
    for (uint32_t i = 0; i < self->worst.ranges.count && observer != HOST_NONE; i++) {
        const ServiceRange *range = &self->worst.ranges.items[i];
        if (range->state < SERVICE_WAITING || range->host == HOST_NONE) continue;
        const HostState *host = &self->state->hosts.items[range->host];
        if (host->node == NODE_NONE ||
            (state_runs_node(host) && state_reachable(self->state, range->host, observer)) ||
            state_belief(self->state, observer, host->node)->flags & (FLAG_PFAIL | FLAG_FAIL))
            return false;
        awaits = true;
    }
    return awaits;
}

/* What decides the cluster_state of a node (protocol.md §5.6). */
typedef struct OwnerTable {
    bool has_failed_owner, is_complete, has_quorum;
} OwnerTable;

static OwnerTable owner_table(const TraceState *state, HostId host)
{
    uint32_t slots = 0, reachable = 0, flags = 0;
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        const Belief *belief = state_belief(state, host, (NodeId)node);
        if (!sides_is_voter(belief)) continue;
        slots += bitpool_members(state->slots, belief->slots);
        reachable += !(belief->flags & (FLAG_PFAIL | FLAG_FAIL));
        flags |= belief->flags;
    }
    return (OwnerTable){flags & FLAG_FAIL, slots == SLOT_COUNT,
                        reachable >= sides_quorum(state->hosts.items[host].size)};
}

/* Why nodes of the majority do not serve the client. */
static void say_reason_of_majority(const Effect *self, const RunEvent *opener)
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
        if (!has_majority || range->result != RESULT_CLUSTERDOWN || opener->verb == VERB_COVERAGE)
            continue;
        OwnerTable table = owner_table(self->state, range->host);
        Clause clause = {0};
        bitset_add(clause.who.words, range->host);
        SimTime started = self->state->hosts.items[range->host].since;
        if (started > 0 && self->time < started + START_DELAY + STATE_DELAY)
            say_if_it_fits(self, SENTENCE_JUST_STARTED, clause);
        else if (table.has_failed_owner) say_if_it_fits(self, SENTENCE_UNREPLACED, clause);
        else if (table.is_complete && table.has_quorum)
            say_if_it_fits(self, SENTENCE_REJOINING, clause);
        return;
    }
    if (is_unnoticed && unserved_slots(&self->worst) < SLOT_COUNT)
        say_if_it_fits(self, SENTENCE_UNNOTICED, unreached);
}

/* With full coverage, the state of a node fails right after it has marked an owner. */
static bool serves_partially(const Effect *self)
{
    HostId observer = effect_observer(self, HOST_NONE);
    const RunEvent *last = last_event(self);
    return observer != HOST_NONE && last->verb == VERB_MARK &&
           self->time > last->at.time + STATE_DELAY && unserved_slots(&self->worst) < SLOT_COUNT &&
           self->state->hosts.items[observer].state == STATE_OK &&
           owner_table(self->state, observer).has_failed_owner;
}

void reason_of_outage(const Effect *self)
{
    const RunEvent *opener = groups_opener(self->episodes, self->group);
    Clause quorum = quorum_clause(self);
    if (hosts_count(&self->served) > 0) {
        say_if_it_fits(self, SENTENCE_OTHERS_SERVED, (Clause){.who = self->served});
    } else if (opener->verb == VERB_CAUSE) {
        if (self->episodes->explanations.items[opener->number].needs_repair)
            say_if_it_fits(self, SENTENCE_NO_RECOVERY, quorum);
    } else if (has_stale_map(self)) {
        say_if_it_fits(self, SENTENCE_STALE_MAP, (Clause){.who = self->harmed});
    } else if (serves_partially(self)) {
        say_if_it_fits(self, SENTENCE_PARTIAL, quorum);
    } else if (hosts_count(&self->majority) == 0) {
        if (quorum.m > 1) say_if_it_fits(self, SENTENCE_NO_QUORUM, quorum);
    } else if (last_event(self)->verb == VERB_SUSPECT) {
        say_if_it_fits(self, SENTENCE_NEEDS_QUORUM, quorum);
    } else if (groups_kind(self->episodes, self->group) == EPISODE_FAULT && awaits_timeout(self)) {
        say_if_it_fits(self, SENTENCE_UNDETECTED, quorum);
    } else {
        say_reason_of_majority(self, opener);
    }
}

void reason_of_service(const Effect *self)
{
    if (last_event(self)->verb == VERB_SUSPECT)
        say_if_it_fits(self, SENTENCE_NEEDS_QUORUM, quorum_clause(self));
}
