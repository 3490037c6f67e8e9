/* obstacle.c -- This file selects the cause that keeps requests from being served. It starts at the hosts at which they
 * fail, and asks the recorded reasons and the diagnosis about these. */
#include "sim/analysis/episodes/harm.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/facts/sides.h"

#define LARGE_HOSTS 100U /* a diagnosis of more hosts is too slow to follow every change */

typedef enum Culprit { CULPRIT_NONE, CULPRIT_WHO, CULPRIT_OTHER } Culprit;

static const struct {
    Culprit culprit;
    const char *reason;
} obstacles[RECORDED_COUNT] = {
#define OBSTACLE(form, culprit, reason) [RECORDED_##form] = {CULPRIT_##culprit, reason},
#include "sim/analysis/episodes/obstacles.def"
#undef OBSTACLE
};

const char *obstacle_reason(CauseForm form)
{
    return obstacles[form].reason ? obstacles[form].reason : "";
}

const HostBits *obstacle_culprits(const RecordedCause *obstacle)
{
    static const HostBits none;
    Culprit culprit = obstacles[obstacle->form].culprit;
    if (culprit == CULPRIT_NONE) return &none;
    return culprit == CULPRIT_WHO ? &obstacle->data.who : &obstacle->data.other;
}

/* --- the recorded reasons --- */

/* The hosts at which requests fail, by their result. */
typedef struct Failures {
    HostBits hosts[RESULT_COUNT];
    HostBits working, degraded; /* `working` have a majority, but the client does not reach them */
    HostBits sources;           /* of open slots whose requests fail at another host */
    uint32_t slots, working_slots, open_slots;
    HostId
        informed; /* a node with a majority that the client reaches, if possible one that refuses; or HOST_NONE */
} Failures;

/* A node that refuses requests because of a failed owner is not a root of the outage, but that owner is. */
static HostId root_of(Assessment *self, const ServiceRange *range)
{
    const TraceState *state = self->query.state;
    Reason reason = state->hosts.items[range->host].observed.reasons[DECISION_STATE];
    if (range->result != RESULT_CLUSTERDOWN) return range->host;
    if (reason.id == REASON_FAILED_OWNER || reason.id == REASON_UNCOVERED)
        self->episodes->forms |= UINT64_C(1) << RECORDED_FAILED_OWNER;
    if (reason.id == REASON_FAILED_OWNER) return state_host_of(state, reason.peer);
    return reason.id == REASON_MINORITY && !hosts_has(&self->query.majority, range->host)
               ? range->host
               : HOST_NONE;
}

static Failures read_failures(Assessment *self)
{
    Failures failures = {.informed = HOST_NONE};
    for (EACH_RANGE(range, self)) {
        uint32_t count = range->last + 1U - range->first;
        if (range->state == SERVICE_DEGRADED) bitset_add(failures.degraded.words, range->host);
        if (range->result != RESULT_UNREACHABLE && hosts_has(&self->query.majority, range->host) &&
            (failures.informed == HOST_NONE || range->result == RESULT_CLUSTERDOWN))
            failures.informed = range->host;
        if (range->state < SERVICE_PAUSED || range->host == HOST_NONE) continue;
        failures.slots += count;
        if (range->entry != range->host && count == 1) {
            bitset_add(failures.sources.words, range->entry);
            failures.open_slots++;
        }
        if (range->result == RESULT_UNREACHABLE && hosts_has(&self->query.majority, range->host)) {
            /* A node without slots would not serve the request if the client reached it. */
            if (service_claim(self->query.state, range->host) == SLOTS_EMPTY) continue;
            bitset_add(failures.working.words, range->host);
            failures.working_slots += count;
            continue;
        }
        /* A node that is loading has not yet left cluster_state:fail, so its error is CLUSTERDOWN. */
        bool is_loading =
            range->result == RESULT_CLUSTERDOWN &&
            self->query.state->hosts.items[range->host].observed.condition & CONDITION_LOADING;
        bitset_add(failures.hosts[is_loading ? RESULT_LOADING : range->result].words, range->host);
        HostId root = root_of(self, range);
        if (root != HOST_NONE) bitset_add(self->roots.words, root);
    }
    return failures;
}

/* These two set *found unless it has a cause already, so that the first of several candidates counts. */
static void ask(Assessment *self, CauseQuestion question, const HostBits *subjects,
                RecordedCause *found)
{
    CauseQuery query = self->query;
    query.subjects = *subjects;
    if (found->form != RECORDED_NONE || hosts_count(subjects) == 0) return;
    *found = recorded_find(&query, question);
    self->question = found->form == RECORDED_NONE ? WHY_COUNT : question;
    self->subjects = *subjects;
}

static void offer(CauseForm form, const HostBits *hosts, RecordedCause *found)
{
    if (found->form == RECORDED_NONE && hosts_count(hosts) > 0)
        *found = (RecordedCause){form, {.who = *hosts}};
}

/* The usual witness is the winner of the last election, which does not know of the slots that it has left behind. */
static void find_left_behind(const Assessment *self, HostId witness, RecordedCause *found)
{
    CauseQuery query = self->query;
    query.subjects = self->roots;
    query.witness = witness;
    if (found->form != RECORDED_NONE) return;
    RecordedCause cause = recorded_find(&query, WHY_NO_FAILOVER);
    if (cause.form == RECORDED_LEFT_BEHIND) *found = cause;
}

/* Returns those of the hosts that the network does not cut off from the majority. Whether any other is blocked makes no
 * difference to an outage. */
static HostBits find_connected(const Assessment *self, const HostBits *hosts)
{
    const TraceState *state = self->query.state;
    const HostBits *majority = &self->query.majority;
    HostBits connected = *hosts;
    if (hosts_count(majority) == 0) return connected;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        /* A host always reaches itself. */
        if (hosts_has(hosts, i) && !hosts_has(majority, i) &&
            sides_count_reached(state, (HostId)i, majority->words) == 1)
            bitset_remove(connected.words, i);
    }
    return connected;
}

/* Returns those of the hosts that are not `unreplaced` and marked FAIL. The obstacle of the others is whatever holds up
 * their failover, which a replica records only at its next tick. */
static HostBits find_merely_silent(const Assessment *self, HostBits hosts,
                                   const HostBits *unreplaced)
{
    const TraceState *state = self->query.state;
    HostId witness = self->query.witness;
    if (!hosts_has(&self->query.majority, witness)) return hosts;
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        const Belief *belief = state_belief(state, witness, (NodeId)node);
        HostId host = state_host_of(state, (NodeId)node);
        if (hosts_has(unreplaced, host) && sides_is_voter(belief) && belief->flags & FLAG_FAIL)
            bitset_remove(hosts.words, host);
    }
    return hosts;
}

/* Returns whether the client has had waiting requests since an outage. Some libraries back off for many seconds. */
static bool is_retrying(const Assessment *self)
{
    const Episodes *episodes = self->episodes;
    return self->from != HOST_NONE && episodes->hosts.items[self->from].is_affected &&
           self->query.state->hosts.items[self->from].observed.waiting > 0 &&
           harm_follows_outage(episodes, harm_at(episodes, episodes->now));
}

static RecordedCause find_recorded_obstacle(Assessment *self)
{
    static const CauseForm conditions[RESULT_COUNT] = {[RESULT_PAUSED] = RECORDED_PAUSED,
                                                       [RESULT_OOM] = RECORDED_OOM,
                                                       [RESULT_MISCONF] = RECORDED_MISCONF,
                                                       [RESULT_NOREPLICAS] = RECORDED_NOREPLICAS,
                                                       [RESULT_LOADING] = RECORDED_LOADING};
    Failures failures = read_failures(self);
    HostBits sender = hosts_one(self->from), refusing = failures.hosts[RESULT_CLUSTERDOWN];
    RecordedCause found = {.form = RECORDED_NONE};
    HostBits absent = self->roots;
    hosts_remove_all(&absent, self->query.majority.words);
    hosts_add_all(&refusing, failures.hosts[RESULT_NO_OWNER].words);
    /* No failover helps a client that is itself cut off. */
    if (failures.working_slots == 0 ||
        (2 * failures.working_slots <= failures.slots && failures.informed != HOST_NONE)) {
        HostBits connected = find_connected(self, &self->roots);
        ask(self, WHY_BLOCKED, &connected, &found);
        ask(self, WHY_NO_FAILOVER, &absent, &found);
        /* The election of a rival explains nothing once another replica has won. */
        for (uint32_t i = 0; i < self->query.state->hosts.count; i++)
            if (hosts_has(&absent, i) &&
                failovers_successor(&self->episodes->facts->failovers, (HostId)i,
                                    self->episodes->now.seq) != HOST_NONE)
                bitset_remove(absent.words, i);
        ask(self, WHY_ELECTING, &absent, &found);
        ask(self, WHY_NOT_REPLACED, &absent, &found);
        find_left_behind(self, failures.informed, &found);
        ask(self, WHY_MAJORITY_REFUSING, &refusing, &found);
    }
    if (failures.slots > 0) ask(self, WHY_STALE_MAP, &sender, &found);
    if (found.form == RECORDED_NONE && failures.working_slots > 0)
        found = (RecordedCause){RECORDED_UNREACHED, {.who = sender, .other = failures.working}};
    ask(self, WHY_SUBJECT_REFUSING, &refusing, &found);
    for (uint32_t result = 0; result < RESULT_COUNT; result++)
        if (conditions[result]) offer(conditions[result], &failures.hosts[result], &found);
    if (2 * failures.open_slots >= failures.slots)
        ask(self, WHY_SLOT_OPEN, &failures.sources, &found);
    HostBits closed = find_merely_silent(self, failures.hosts[RESULT_REFUSED], &absent);
    HostBits silent = find_merely_silent(self, failures.hosts[RESULT_NO_REPLY], &absent);
    offer(RECORDED_SILENT, &closed, &found);
    offer(RECORDED_SILENT, &silent, &found);
    if (found.form == RECORDED_NONE && hosts_count(&failures.hosts[RESULT_UNREACHABLE]) > 0)
        found = (RecordedCause){RECORDED_UNREACHED,
                                {.who = sender, .other = failures.hosts[RESULT_UNREACHABLE]}};
    if (failures.slots > 0 || harm_is_aftermath(self->episodes)) return found;
    offer(RECORDED_DEGRADED, &failures.degraded, &found);
    if (is_retrying(self)) offer(RECORDED_RETRYING, &sender, &found);
    return found;
}

/* --- the diagnosis --- */

/* A closed bus port explains nothing while all slots are served, or while its node is down or cut off anyway. */
static bool suffers_from_port(const Assessment *self, HostId host)
{
    HostBits closed = hosts_one(host), connected = find_connected(self, &closed);
    return self->slots.slots[SERVICE_REFUSED] + self->slots.slots[SERVICE_WAITING] > 0 &&
           self->query.state->hosts.items[host].status == PROCESS_RUNNING &&
           hosts_has(&connected, host);
}

/* Returns the first decisive cause of the diagnosis that no node records, such as a closed port or a lost node ID. */
static RecordedCause diagnose(const Assessment *self, CauseForm recorded)
{
    const Episodes *episodes = self->episodes;
    Diagnosis diagnosis = {0};
    RecordedCause found = {.form = RECORDED_NONE};
    /* The diagnosis advances the reader of commands in the facts. */
    RunFacts *facts = (RunFacts *)(uintptr_t)episodes->facts;
    diagnose_facts(&diagnosis, episodes->trace, facts, self->query.state, episodes->now.time, NULL);
    for (uint32_t i = 0; i < diagnosis.causes.count && found.form == RECORDED_NONE; i++) {
        const Cause *cause = &diagnosis.causes.items[i];
        if (!cause->is_decisive || !cause->lasts || cause->hosts.count == 0) continue;
        HostBits first = hosts_one(cause->hosts.items[0]);
        const HostTrack *track = &episodes->hosts.items[cause->hosts.items[0]];
        Clause shard = {.who = first, .other = hosts_one(track->primary)};
        bool is_successor = track->role == HOST_REPLICA && hosts_has(&self->roots, track->primary);
        /* An open import matters only once another node claims the slot. */
        if (cause->kind == CAUSE_IMPORT_BLOCKED &&
            (cause->hosts.count < 2 || failovers_successor(&facts->failovers, cause->hosts.items[1],
                                                           episodes->now.seq) == HOST_NONE))
            continue;
        if (cause->recorded.form >= RECORDED_IMPORT_BLOCKED &&
            state_runs_node(&self->query.state->hosts.items[cause->hosts.items[0]]))
            found = cause->recorded;
        if (cause->kind == CAUSE_NEVER_SYNCED && is_successor && recorded == RECORDED_UNAWARE)
            found = (RecordedCause){RECORDED_NEVER_SYNCED, shard};
        if (cause->kind == CAUSE_BUS_PORT_CLOSED && suffers_from_port(self, cause->hosts.items[0]))
            found = (RecordedCause){is_successor ? RECORDED_REPLICA_CLOSED : RECORDED_BUS_CLOSED,
                                    shard};
        if (cause->kind == CAUSE_FAILURE_UNDETECTED) offer(RECORDED_UNDETECTED, &first, &found);
    }
    diagnosis_deinit(&diagnosis);
    return found;
}

/* Can such a cause lie behind this recorded one? */
static bool may_have_deeper_cause(CauseForm form)
{
    return form == RECORDED_NONE || form == RECORDED_DETECTING || form == RECORDED_UNAWARE ||
           form == RECORDED_NOREPLICAS || form == RECORDED_NO_MAJORITY ||
           form == RECORDED_AWAITING_VOTES || form == RECORDED_ELECTION_LOST ||
           form == RECORDED_MINORITY || form == RECORDED_STILL_MARKED ||
           form == RECORDED_FAILED_OWNER || form == RECORDED_UNCOVERED ||
           form == RECORDED_NO_REPLICA || form == RECORDED_UNDETECTED;
}

RecordedCause obstacle_find(Assessment *self)
{
    Episodes *episodes = self->episodes;
    Diagnosed *last = &episodes->diagnosed;
    self->question = WHY_COUNT;
    RecordedCause found = find_recorded_obstacle(self);
    bool is_served = self->slots.slots[SERVICE_REFUSED] + self->slots.slots[SERVICE_WAITING] == 0;
    if (!may_have_deeper_cause(found.form)) return found;
    /* A diagnosed cause is checked at every change, because its sentence must stay true. */
    bool has_cause = last->cause.form != RECORDED_NONE;
    bool is_known = last->events == episodes->events.count && last->recorded == found.form;
    bool is_cheap = episodes->hosts.count <= LARGE_HOSTS && !is_served;
    if (has_cause ||
        (!is_known && (is_cheap || (self->has_lasted && found.form != RECORDED_DETECTING))))
        *last = (Diagnosed){episodes->events.count, found.form, diagnose(self, found.form)};
    if (last->cause.form == RECORDED_NONE) return found;
    self->question = WHY_COUNT;
    return last->cause;
}

/* Repeats the question that found the obstacle, about `subjects` in `state`. Another form counts as no answer. */
static RecordedCause ask_again(const Harm *harm, const TraceState *state, const HostBits *subjects)
{
    CauseQuery query = harm->query;
    query.state = state;
    query.subjects = *subjects;
    RecordedCause found = recorded_find(&query, harm->question);
    return found.form == harm->obstacle.form ? found : (RecordedCause){.form = RECORDED_NONE};
}

RecordedCause obstacle_confirm(const Harm *harm, const TraceState *state)
{
    if (harm->obstacle.form == RECORDED_NONE || harm->question == WHY_COUNT) return harm->obstacle;
    return ask_again(harm, state, &harm->query.subjects);
}

/* Returns whether all hosts in `who` have marked `other` as FAIL. */
static bool keep_mark(const TraceState *state, const Clause *clause)
{
    NodeId marked = state->hosts.items[bitset_next(clause->other.words, HOSTS_MAX, 0)].node;
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (hosts_has(&clause->who, i) &&
            !(state_belief(state, (HostId)i, marked)->flags & FLAG_FAIL))
            return false;
    return true;
}

bool obstacle_holds(const Harm *harm, const TraceState *state, const RecordedCause *earlier)
{
    if (earlier->form == RECORDED_NONE || earlier->form != harm->obstacle.form ||
        harm->question == WHY_COUNT)
        return false;
    const Clause *said = &earlier->data;
    HostBits subjects = harm->query.subjects;
    for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++)
        subjects.words[i] &= said->who.words[i] | said->other.words[i];
    RecordedCause found = ask_again(harm, state, &subjects);
    const Clause *now = &found.data;
    if (found.form != earlier->form || !hosts_equal(&said->other, &now->other)) return false;
    /* A list of the nodes that keep a mark stays true when further nodes refuse requests, but a count does not. */
    bool has_hosts =
        found.form == RECORDED_STILL_MARKED && hosts_count(&said->who) < CLAUSE_NAMES_MAX
            ? keep_mark(state, said)
            : hosts_equal(&said->who, &now->who);
    return has_hosts && said->n == now->n && said->m == now->m && said->k == now->k &&
           said->t == now->t && said->slot == now->slot;
}

Clause obstacle_find_candidates(const Harm *harm, const TraceState *state)
{
    Clause clause = {.noun = "replicas"};
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        Reason reason = host->observed.reasons[DECISION_ELECTION];
        if ((reason.id != REASON_ELECTION_DELAY && reason.id != REASON_AWAITING_VOTES) ||
            !hosts_has(&harm->query.majority, i) || !sides_is_responsive(host))
            continue;
        const Belief *own = state_own_entry(state, (HostId)i);
        HostId primary = state_host_of(state, reason.peer);
        if (primary == HOST_NONE || own->primary != reason.peer ||
            !(state_belief(state, (HostId)i, reason.peer)->flags & FLAG_FAIL))
            continue;
        bitset_add(clause.who.words, i);
        bitset_add(clause.other.words, primary);
        clause.k = sides_quorum(host->size);
    }
    return clause;
}

bool obstacle_stops_importer(const TraceState *state, const RecordedCause *obstacle)
{
    if (obstacle->form != RECORDED_IMPORT_BLOCKED) return false;
    HostId importer = (HostId)bitset_next(obstacle->data.who.words, HOSTS_MAX, 0);
    Reason reason = state->hosts.items[importer].observed.reasons[DECISION_STATE];
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        const Belief *belief = state_belief(state, importer, (NodeId)node);
        if (bitpool_has(state->slots, belief->slots, obstacle->data.slot) &&
            !(belief->flags & FLAG_FAIL))
            return false;
    }
    return reason.id == REASON_FAILED_OWNER || reason.id == REASON_UNCOVERED;
}

/* --- data at risk --- */

/* Finds the running owners of slots whose replicas are all down or cut off. */
static HostBits find_exposed(const Assessment *self)
{
    const TraceState *state = self->query.state;
    const HostTrack *tracks = self->episodes->hosts.items;
    HostBits exposed = {{0}}, copied = {{0}};
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        HostId primary = tracks[i].primary;
        if (tracks[i].role != HOST_REPLICA || primary == HOST_NONE ||
            tracks[primary].role != HOST_OWNER || !state_runs_node(&state->hosts.items[primary]))
            continue;
        bool is_linked =
            state_runs_node(&state->hosts.items[i]) &&
            !rules_cut_path(state->rules.items, state->rules.count, (HostId)i, primary) &&
            !rules_cut_path(state->rules.items, state->rules.count, primary, (HostId)i);
        bitset_add(is_linked ? copied.words : exposed.words, primary);
    }
    hosts_remove_all(&exposed, copied.words);
    return exposed;
}

RecordedCause obstacle_find_risk(Assessment *self, bool has_outage)
{
    const TraceState *state = self->query.state;
    RecordedCause found = {.form = RECORDED_NONE};
    HostBits exposed = find_exposed(self), writers = {{0}};
    /* During an outage, only the writes that a failover would discard are worth a sentence. */
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (state->hosts.items[i].status == PROCESS_RUNNING &&
            !(has_outage && hosts_has(&self->query.majority, i)))
            bitset_add(writers.words, i);
    ask(self, WHY_TWO_OWNERS, &self->query.subjects, &found);
    ask(self, WHY_UNREPLICATED, &writers, &found);
    ask(self, WHY_DATA_MISSING, &self->query.subjects, &found);
    offer(RECORDED_EXPOSED, &exposed, &found);
    /* A loss gets its one number when it happens. */
    if (found.form == RECORDED_UNSEEN_KEYS) found.form = RECORDED_HIDDEN_KEYS;
    found.data.n = 0;
    return found;
}
