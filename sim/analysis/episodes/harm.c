/* harm.c -- This file assesses the harm whenever service or a recorded reason has changed, and begins a new episode if
 * it changes without an event. */
#include "sim/analysis/episodes/harm.h"

#include "sim/analysis/facts/sides.h"
#include "sim/trace/acquainted.h"
#include "sim/trace/file/file.h"

#define FEW_SLOTS  (SLOT_COUNT / 200U) /* these would round to 0%, so they are counted */
#define SHARE_STEP (SLOT_COUNT / 20U)  /* a smaller change of a share is not reported */
/* Requests that were sent during an outage can fail for this long after it, without a new obstacle. */
#define AFTERMATH (6 * SIM_SEC)

/* --- the slots --- */

/* Returns a node that stands for a client on the majority side: if possible, one that reaches all nodes there. */
static HostId majority_place(const CauseQuery *query)
{
    HostId center = sides_find_center(query->state, query->majority.words);
    return center != HOST_NONE ? center : query->witness;
}

/* Counts the slots that a sender cannot write to even if it knows every owner. */
static uint32_t count_unserved_by_owners(const TraceState *state, HostId from)
{
    uint64_t served[BITSET_WORDS(SLOT_COUNT)] = {0};
    service_served_slots(state, from, ACCESS_WRITE, served);
    return SLOT_COUNT - bitset_count(served, BITSET_WORDS(SLOT_COUNT));
}

/* Fills in self->slots for a sender, and counts those that it cannot write to. A node stands for a client that knows
 * every owner. The pause of a planned operation is no harm by itself. */
static uint32_t count_unserved(Assessment *self, HostId from)
{
    const Episodes *episodes = self->episodes;
    const TraceState *state = self->query.state;
    /* The winner of the last election knows its slots before the others do. */
    const Promotion *last = failovers_last(&episodes->facts->failovers, state->seq, HOST_NONE);
    bool has_winner = last && hosts_has(&self->query.majority, last->host);
    uint32_t count = 0;
    bool is_planned = from == HOST_NONE || !episodes->hosts.items[from].is_affected;
    self->from = from;
    availability_from(&self->slots, state, from, has_winner ? last->host : self->query.witness);
    for (EACH_RANGE(range, self)) {
        if (range->state < SERVICE_PAUSED) continue;
        count += range->last + 1U - range->first;
        is_planned &=
            range->state == SERVICE_PAUSED && !episodes->hosts.items[range->host].conditions;
    }
    if (is_planned) return 0;
    if (from == HOST_NONE || state->hosts.items[from].status == PROCESS_NEVER) return count;
    return count_unserved_by_owners(state, from);
}

/* A few slots can fail only because a client has not used them since they moved. The cluster serves those. */
static Sentence share_of_few(const Assessment *self, const Harm *harm)
{
    const Episodes *episodes = self->episodes;
    Sentence unserved = harm->unreadable == 0             ? SENTENCE_UNSERVED_FEW
                        : harm->unreadable == harm->slots ? SENTENCE_REFUSED_FEW
                                                          : SENTENCE_REFUSED_LEAST;
    if (self->from == HOST_NONE || episodes->hosts.items[self->from].role != HOST_CLIENT)
        return unserved;
    for (uint32_t i = 0; i < episodes->hosts.count; i++)
        if (episodes->hosts.items[i].role == HOST_CLIENT &&
            count_unserved_by_owners(self->query.state, (HostId)i) > 0)
            return unserved;
    return SENTENCE_MISROUTED_FEW;
}

/* The share covers only one cluster. This finds the owners in the run's other clusters that do not accept writes. */
static void assess_other_clusters(const Assessment *self, Harm *harm)
{
    const Episodes *episodes = self->episodes;
    const TraceState *state = self->query.state;
    for (uint32_t i = 0; i < state->hosts.count && self->query.witness != HOST_NONE; i++) {
        if (episodes->hosts.items[i].role != HOST_OWNER || roles_serves(episodes, (HostId)i) ||
            faults_is_forgotten(&episodes->facts->faults, state, (HostId)i) ||
            state_same_cluster(state, (HostId)i, self->query.witness))
            continue;
        bitset_add(harm->hosts.words, i);
        harm->share = SENTENCE_NO_WRITES;
    }
}

/* Returns how many of the `count` slots that the last sender cannot write to fail its reads too. */
static uint32_t count_unreadable(const Assessment *self, uint32_t count)
{
    return count > self->slots.readable ? count - self->slots.readable : 0;
}

/* Selects the sentence for more than a few slots. A few open ones do not change a percentage. */
static Sentence share_of_many(const Assessment *self, const Harm *harm)
{
    bool is_whole = harm->slots == SLOT_COUNT;
    if (harm->unreadable <= FEW_SLOTS) return SENTENCE_UNWRITABLE;
    /* Further slots refuse only writes, or their requests can fail on a degraded link. */
    if (harm->slots - harm->unreadable > (is_whole ? 0 : FEW_SLOTS) ||
        self->slots.slots[SERVICE_DEGRADED] > 0)
        return SENTENCE_UNSERVED_LEAST;
    return is_whole ? SENTENCE_NONE_SERVED : SENTENCE_UNSERVED;
}

/* Finds the share of the clients that are worst off, and leaves the slots of one of them in self->slots. */
static void assess_share(Assessment *self, Harm *harm)
{
    const HostTrack *hosts = self->episodes->hosts.items;
    HostId worst = HOST_NONE;
    uint32_t clients = 0, highest = 0;
    for (uint32_t i = 0; i < self->episodes->hosts.count; i++) {
        if (hosts[i].role != HOST_CLIENT) continue;
        uint32_t count = count_unserved(self, (HostId)i);
        /* Of two clients that cannot write to equally many slots, the one that can read fewer is worse off. */
        uint32_t rank = count * SLOT_COUNT + count_unreadable(self, count) / SHARE_STEP;
        if (rank > highest) harm->hosts = (HostBits){{0}};
        if (rank >= highest) bitset_add(harm->hosts.words, i);
        if (clients++ == 0 || rank > highest ||
            (rank == highest && hosts[i].is_affected && !hosts[worst].is_affected))
            worst = (HostId)i;
        if (rank > highest) highest = rank;
        if (count > harm->slots) harm->slots = count;
        harm->is_felt |= hosts[i].is_affected;
    }
    if (clients != 1)
        harm->slots = count_unserved(self, clients > 0 ? worst : majority_place(&self->query));
    if (hosts_count(&harm->hosts) == clients) harm->hosts = (HostBits){{0}};
    harm->unreadable = count_unreadable(self, harm->slots);
    if (harm->slots == 0) assess_other_clusters(self, harm);
    else if (harm->slots <= FEW_SLOTS) harm->share = share_of_few(self, harm);
    else harm->share = share_of_many(self, harm);
}

/* --- the list --- */

const Harm *harm_at(const Episodes *self, Moment moment)
{
    uint32_t at;
    array_search(at, 1, self->harms.count, !moment_is_after(self->harms.items[at].at, moment));
    return &self->harms.items[at - 1];
}

Stretch harm_period(const Episodes *self, const Harm *harm)
{
    bool is_last = harm + 1 == self->harms.items + self->harms.count;
    return (Stretch){harm->since, is_last ? self->now.time : harm[1].since};
}

bool harm_is_aftermath(const Episodes *self)
{
    for (const Harm *harm = &self->harms.items[self->harms.count - 1];
         harm > self->harms.items && harm_period(self, harm).to + AFTERMATH > self->now.time;
         harm--)
        if (harm->slots > 0) return true;
    return false;
}

/* Returns the end of the outage from which clients have not recovered although all slots are served, or 0. */
static SimTime find_outage_end(const Episodes *self, const Harm *harm)
{
    if (harm->slots > 0) return 0;
    while (harm > self->harms.items && harm->slots == 0 && harm->is_felt) harm--;
    return harm->slots > 0 ? harm_period(self, harm).to : 0;
}

bool harm_follows_outage(const Episodes *self, const Harm *harm)
{
    return find_outage_end(self, harm) > 0;
}

bool harm_is_recovery(const Episodes *self, const Harm *harm)
{
    SimTime end = find_outage_end(self, harm);
    return harm->obstacle.form == RECORDED_NONE && end > 0 && harm->since < end + AFTERMATH;
}

bool harm_has_same_share(const Harm *a, const Harm *b)
{
    return (a->share == SENTENCE_NONE) == (b->share == SENTENCE_NONE) &&
           a->slots < b->slots + SHARE_STEP && b->slots < a->slots + SHARE_STEP;
}

bool harm_is_routine(CauseForm form)
{
    return form == RECORDED_NONE || form == RECORDED_DETECTING || form == RECORDED_ELECTION_DELAY;
}

const Harm *harm_longest(const Episodes *self, Moment begin, Moment end)
{
    const Harm *best = NULL;
    SimSpan longest = 0;
    for (const Harm *harm = harm_at(self, end);
         harm > self->harms.items && !moment_is_after(begin, harm->at); harm--) {
        Stretch period = harm_period(self, harm);
        SimSpan span = clock_since(period.to < end.time ? period.to : end.time, harm->at.time);
        if (best && span < longest) continue;
        best = harm;
        longest = span;
    }
    return best;
}

uint32_t harm_reported(const Episodes *self)
{
    if (self->groups.count == 0) return 0;
    if (groups_kind(self, self->groups.count - 1) >= EPISODE_SAY) return groups_last(self)->before;
    const Harm *harm = harm_longest(self, self->events.items[self->events.count - 1].at, self->now);
    return harm ? (uint32_t)(harm - self->harms.items) : groups_last(self)->before;
}

/* --- assessing --- */

void harm_note_change(Episodes *self, bool is_fault)
{
    SimTime *timer = &self->timers[TIMER_ASSESS];
    SimTime due = self->now.time + (is_fault ? FAULT_DELAY : EPISODES_DELAY);
    if (*timer == SIM_TIME_NEVER) self->changed_at = self->now.time;
    if (due < *timer) *timer = due;
}

void harm_take(Episodes *self, const TraceRecord *record)
{
    switch ((unsigned)record->type) {
    case TRACE_SELF_STATE:
    case TRACE_SELF_REPL:
    case TRACE_REASON_CHANGED:
    case TRACE_SERVER_CONDITION:
    case TRACE_PROCESS_STARTED:
    case TRACE_PEER_FLAGS:
    case TRACE_PEER_SLOTS:
    case TRACE_PEER_PRIMARY:
    case TRACE_PEER_REMOVED:
    case TRACE_SELF_ELECTION:
    case TRACE_SLOT_OPENED:
    case TRACE_SLOT_CLOSED:
    case TRACE_WRITES_AT_RISK:
    case TRACE_KEYS_AT_RISK: harm_note_change(self, false); break;
    /* A client reloads its map all through an outage. If that counted, a real change would get no time to spread. */
    case TRACE_CLIENT_MAP:
        if (record->u.CLIENT_MAP.slots.size > 0) harm_note_change(self, false);
        break;
    default: break;
    }
}

/* Most of a run needs no assessment, and so no copy of the nodes' tables. */
static bool may_have_harm(const Episodes *self)
{
    const TraceState *outline = &self->facts->outline;
    const Harm *last = &self->harms.items[self->harms.count - 1];
    if (self->formed == 0 || self->creation > 0) return false;
    if (self->facts->faults.active.count > 0 || last->share != SENTENCE_NONE) return true;
    for (uint32_t i = 0; i < self->hosts.count; i++) {
        const HostTrack *track = &self->hosts.items[i];
        const Observed *observed = &outline->hosts.items[i].observed;
        if (track->is_down || track->conditions || track->wiped_claim != SLOTS_EMPTY ||
            (track->is_affected && track->role == HOST_CLIENT) || observed->at_risk > 0 ||
            observed->keys_at_risk > observed->keys_in_transit)
            return true;
    }
    return false;
}

static bool is_same_cause(const RecordedCause *a, const RecordedCause *b)
{
    return harm_is_same_cause(a, b) && a->data.n == b->data.n && a->data.m == b->data.m &&
           a->data.t == b->data.t && a->data.text == b->data.text && a->data.slot == b->data.slot;
}

static bool is_same(const Harm *a, const Harm *b)
{
    return a->slots == b->slots && a->unreadable == b->unreadable && a->share == b->share &&
           hosts_equal(&a->hosts, &b->hosts) && (a->slots > 0 || a->is_felt == b->is_felt) &&
           a->stops_importer == b->stops_importer && is_same_cause(&a->obstacle, &b->obstacle) &&
           is_same_cause(&a->risk, &b->risk) && memcmp(&a->blame, &b->blame, sizeof(a->blame)) == 0;
}

/* Would a reader who knows `known` learn something from `harm`? A recovery has events of its own. */
static bool is_new(const Harm *known, const Harm *harm)
{
    if (harm->share != SENTENCE_NONE && !harm_has_same_share(known, harm)) return true;
    if (harm_is_unexplained(harm)) return !harm_is_unexplained(known);
    return !harm_is_routine(harm->obstacle.form) &&
           strcmp(obstacle_reason(harm->obstacle.form), obstacle_reason(known->obstacle.form)) != 0;
}

static Harm assess(Episodes *self, bool has_lasted)
{
    Harm harm = {.at = self->now, .since = self->changed_at};
    if (!may_have_harm(self)) return harm;
    trace_state_advance(self->trace, self->now.seq, &self->state);
    Assessment assessment = {self, recorded_query(&self->state, self->facts),
                             .has_lasted = has_lasted};
    assess_share(&assessment, &harm);
    harm.risk = obstacle_find_risk(&assessment, harm.slots > 0);
    if (harm.slots > 0 || harm.is_felt) {
        harm.obstacle = obstacle_find(&assessment);
        harm.question = assessment.question;
        harm.query = assessment.query;
        harm.query.state = NULL;
        harm.query.subjects = assessment.subjects;
        harm.stops_importer = obstacle_stops_importer(&self->state, &harm.obstacle);
        harm.blame = blame_outage(&assessment, &harm.obstacle);
    }
    if (harm.risk.form != RECORDED_NONE) self->forms |= UINT64_C(1) << harm.risk.form;
    if (harm.obstacle.form != RECORDED_NONE) self->forms |= UINT64_C(1) << harm.obstacle.form;
    availability_deinit(&assessment.slots);
    return harm;
}

void harm_assess(Episodes *self)
{
    Harm harm = assess(self, false);
    const Harm *last = &self->harms.items[self->harms.count - 1];
    bool is_first = moment_is_after(self->events.items[self->events.count - 1].at, last->at);
    self->timers[TIMER_ASSESS] = SIM_TIME_NEVER;
    if (!is_first && is_same(last, &harm)) return;
    if (is_first || is_new(last, &harm) || self->timers[TIMER_CONFIRM] == SIM_TIME_NEVER)
        self->timers[TIMER_CONFIRM] =
            harm.since + (harm_is_unexplained(&harm) && harm.slots == 0 ? AFTERMATH : CONFIRM_TIME);
    array_push(NULL, &self->harms, harm);
}

/* Returns whether the last waiting request of a client has just ended, so that its recovery is about to be seen. */
static bool has_settling_client(const Episodes *self)
{
    for (uint32_t i = 0; i < self->hosts.count; i++)
        if (self->hosts.items[i].is_affected &&
            self->facts->outline.hosts.items[i].observed.waiting == 0 &&
            self->now.time < self->hosts.items[i].settled_at + EPISODES_DELAY)
            return true;
    return false;
}

void harm_confirm(Episodes *self)
{
    const EventGroup *group = groups_last(self);
    const Harm *last = &self->harms.items[self->harms.count - 1];
    Moment event = self->events.items[self->events.count - 1].at;
    if ((last->share == SENTENCE_NONE && !last->is_felt) || moment_is_after(event, last->at))
        return;
    if (harm_follows_outage(self, last) && has_settling_client(self)) {
        self->timers[TIMER_CONFIRM] = self->now.time + CONFIRM_TIME;
        return;
    }
    Harm known = self->harms.items[harm_reported(self)];
    /* The explanation of a loss leaves no room for an obstacle. */
    if (group->verbs & (VERB_BIT(VERB_ERASE) | VERB_BIT(VERB_DISCARD)))
        known.obstacle = self->harms.items[group->before].obstacle;
    if (harm_is_unexplained(&known) && known.slots == 0)
        known.is_felt = group->verbs & (VERB_BIT(VERB_CAUSE) | VERB_BIT(VERB_AFFECTED));
    Harm harm = assess(self, true);
    if (!is_new(&known, &harm) || !harm_has_same_share(last, &harm) ||
        (is_new(last, &harm) && self->timers[TIMER_ASSESS] != SIM_TIME_NEVER))
        return;
    harm.since = self->now.time;
    groups_add(self, VERB_CAUSE, HOST_NONE, HOST_NONE, self->harms.count);
    array_push(NULL, &self->harms, harm);
}
