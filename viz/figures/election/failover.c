/* failover.c -- see failover.h. */
#include "viz/figures/election/failover.h"

#include "sim/trace/record.h"

uint16_t failover_flag(const Model *model, HostId observer, HostId host)
{
    const TraceState *state = &model->state;
    if (observer >= state->hosts.count || host >= state->hosts.count) return 0;
    NodeId node = state->hosts.items[host].node;
    if (node >= state->nodes.count) return 0;
    uint16_t flags = state_belief(state, observer, node)->flags;
    return flags & FLAG_FAIL ? FLAG_FAIL : flags & FLAG_PFAIL;
}

HostId failover_primary_of(const FigureInput *input, HostId host, uint64_t seq)
{
    TraceRecord record;
    if (host == HOST_NONE) return HOST_NONE;
    Records records = records_between(&input->index->records, TRACE_SELF_REPL, 0, seq);
    while (records_take_last(&records, &record)) {
        if (record.host == host && record.u.SELF_REPL.primary != NODE_NONE)
            return figure_host_of(input->model, record.u.SELF_REPL.primary);
    }
    return HOST_NONE;
}

uint32_t failover_reporters(const Model *model, HostId observer, HostId subject, uint64_t *hosts)
{
    if (observer >= model->state.hosts.count) return 0;
    const ReportMatrix *reports = &model->state.hosts.items[observer].reports;
    uint32_t count = figure_is_voter(model, observer) && failover_flag(model, observer, subject);
    if (count > 0) bitset_add(hosts, observer);
    for (uint32_t peer = 0; peer < model->state.nodes.count && reports->row_of.count > 0; peer++) {
        if (model->state.nodes.items[peer].host != subject) continue;
        for (uint32_t node = 0; node < reports->row_of.count; node++) {
            if (!reports_has(reports, (Report){(NodeId)peer, (NodeId)node})) continue;
            HostId reporter = figure_host_of(model, (NodeId)node);
            if (!figure_is_voter(model, reporter)) continue;
            bitset_add(hosts, reporter);
            count++;
        }
    }
    return count;
}

static Moment moment_of(const TraceRecord *record)
{
    return (Moment){record->seq, record->time};
}

/* --- the subject --- */

static bool has_majority(const Model *model, HostId host)
{
    uint16_t island = model->hosts.items[host].island;
    return island < model->islands.count && model->islands.items[island].has_majority;
}

int failover_severity(const Model *model, HostId host)
{
    const HostModel *host_model = &model->hosts.items[host];
    const Shard *shard =
        host_model->shard < model->shards.count ? &model->shards.items[host_model->shard] : NULL;
    if (!shard || shard->owner != host || shard->slots == 0) return 0;
    if (model->state.hosts.items[host].status != PROCESS_RUNNING) return 3;
    if (host_model->island < model->islands.count && model->islands.count > 1 &&
        !model->islands.items[host_model->island].has_majority &&
        model_cut_since(model) != SIM_TIME_NEVER)
        return 2;
    return host_model->worst_flag != 0;
}

/* Returns the primary whose replica most recently was promoted or asked for votes, and sets *seq to that record. */
static HostId last_contested(const FigureInput *input, uint64_t *seq)
{
    TraceRecord asked = {0};
    Records elections = figure_records(input, TRACE_ELECTION_STARTED, 0);
    records_take_last(&elections, &asked);
    const Promotion *promotion =
        failovers_last(&input->index->facts->failovers, input->model->state.seq, HOST_NONE);
    bool is_later = promotion && promotion->seq > asked.seq;
    *seq = is_later ? promotion->seq : asked.seq;
    if (is_later) return promotion->replaced;
    return asked.seq ? failover_primary_of(input, asked.host, asked.seq) : HOST_NONE;
}

/* Returns the node that a voter on the majority side suspected last, after record `after`; else HOST_NONE. */
static HostId last_suspected(const FigureInput *input, uint64_t after)
{
    const Model *model = input->model;
    TraceRecord record;
    Records records = figure_records(input, TRACE_SUSPECTED, after);
    while (records_take_last(&records, &record)) {
        if (figure_is_voter(model, record.host) && has_majority(model, record.host))
            return figure_host_of(model, record.u.SUSPECTED.peer);
    }
    return HOST_NONE;
}

/* Returns the node that crashed or froze last after record `after` and has not recovered, or HOST_NONE. */
static HostId last_stopped(const FigureInput *input, uint64_t after)
{
    const FaultList *faults = &input->index->facts->faults;
    uint64_t now = input->model->state.seq;
    for (uint32_t i = array_until(&faults->all, now);
         i-- > 0 && faults->all.items[i].seq > after;) {
        const Fault *fault = &faults->all.items[i];
        if (failover_is_stop(fault) && fault_is_active(fault, now) &&
            figure_has_actor(input, fault->host))
            return fault->host;
    }
    return HOST_NONE;
}

static HostId find_subject(const FigureInput *input)
{
    const Model *model = input->model;
    HostId subject = figure_node_option(input, "subject");
    if (subject != HOST_NONE) return subject;
    uint64_t seq;
    HostId contested = last_contested(input, &seq);
    if (contested != HOST_NONE && (model->election.active || seq > input->messages))
        return contested;
    int worst = 0;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        int severity =
            figure_has_actor(input, (HostId)host) ? failover_severity(model, (HostId)host) : 0;
        if (severity <= worst) continue;
        worst = severity;
        subject = (HostId)host;
    }
    if (subject == HOST_NONE) subject = last_stopped(input, seq);
    if (subject == HOST_NONE) subject = last_suspected(input, seq);
    return subject != HOST_NONE ? subject : contested;
}

/* --- its silence --- */

static bool separates_from_voter(const Model *model, const Fault *fault, HostId subject)
{
    if (!fault_is_cut(fault)) return false;
    const NetRuleState *rule = fault->rule;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        bool is_between = (bitset_has(rule->from, subject) && bitset_has(rule->to, host)) ||
                          (bitset_has(rule->to, subject) && bitset_has(rule->from, host));
        if (is_between && host != subject && figure_is_voter(model, (HostId)host)) return true;
    }
    return false;
}

/* Returns the fault that keeps `subject` from answering at record `seq`: its exit or freeze, or else the oldest network
 * cut between it and a voter. Returns NULL if there is none. */
static const Fault *fault_at(const FigureInput *input, HostId subject, uint64_t seq)
{
    const FaultList *faults = &input->index->facts->faults;
    const Fault *cut = NULL;
    for (uint32_t i = array_until(&faults->all, seq); i-- > 0;) {
        const Fault *fault = &faults->all.items[i];
        if (!fault_is_active(fault, seq)) continue;
        if (fault->host == subject && failover_is_stop(fault)) return fault;
        if (separates_from_voter(input->model, fault, subject)) cut = fault;
    }
    return cut;
}

/* Whether a SUSPECTED record no longer matters: `host` now has a new node ID, and the old ID is no longer flagged. */
static bool is_obsolete(const TraceState *state, const TraceRecord *suspicion, HostId host)
{
    NodeId peer = suspicion->u.SUSPECTED.peer;
    return peer != state->hosts.items[host].node &&
           !(state_belief(state, suspicion->host, peer)->flags & (FLAG_PFAIL | FLAG_FAIL));
}

/* Finds when and why the failed node stopped answering, from its last SUSPECTED record between `after` and `until`. */
static void find_past_silence(Failover *self, const FigureInput *input, uint64_t after,
                              uint64_t until)
{
    TraceRecord record;
    Records records = records_between(&input->index->records, TRACE_SUSPECTED, after, until);
    while (records_take_last(&records, &record)) {
        if (figure_host_of(input->model, record.u.SUSPECTED.peer) != self->subject) continue;
        if (!self->promoted.seq && is_obsolete(&input->model->state, &record, self->subject))
            continue;
        SimSpan silence = record.u.SUSPECTED.silence;
        SimTime since = record.time > silence ? record.time - silence : 0;
        uint64_t seq = trace_last_at(input->model->trace, since);
        self->fault = faults_behind(&input->index->facts->faults, &record);
        self->begin = (Moment){seq > 0 ? seq : 1, since};
        return;
    }
}

static void find_silence(Failover *self, const FigureInput *input)
{
    const Model *model = input->model;
    uint64_t until = self->promoted.seq ? self->promoted.seq : model->state.seq;
    const Promotion *own = failovers_last(&input->index->facts->failovers, until, self->subject);
    self->fault = fault_at(input, self->subject, until);
    if (!self->fault) find_past_silence(self, input, own ? own->seq : 0, until);
    if (self->fault) self->begin = (Moment){self->fault->seq, self->fault->from};
}

/* Sets self->recovered if the silent node answers again: its fault is over, and its PFAIL or FAIL flags are cleared. */
static void find_recovery(Failover *self, const FigureInput *input)
{
    const Model *model = input->model;
    uint64_t until = self->promoted.seq ? self->promoted.seq : model->state.seq;
    if (!self->begin.seq || fault_at(input, self->subject, until)) return;
    if (!self->promoted.seq && model->hosts.items[self->subject].worst_flag) return;
    TraceRecord record;
    Records records =
        records_between(&input->index->records, TRACE_CLEARED, self->begin.seq, until);
    while (!self->recovered.seq && records_take_last(&records, &record)) {
        if (figure_host_of(model, record.u.CLEARED.peer) == self->subject)
            self->recovered = moment_of(&record);
    }
}

/* --- the milestones --- */

static void find_promotion(Failover *self, const FigureInput *input)
{
    const Failovers *failovers = &input->index->facts->failovers;
    const Model *model = input->model;
    uint16_t shard = model_shard_of(model, self->subject);
    /* A primary that still owns its shard was not replaced; skip failovers of earlier clusters on the same hosts. */
    if (shard < model->shards.count && model->shards.items[shard].owner == self->subject) return;
    for (uint32_t i = array_until(&failovers->promotions, model->state.seq); i-- > 0;) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (promotion->host == self->subject) return; /* the node has since been promoted again */
        if (promotion->replaced != self->subject) continue;
        self->promoted = (Moment){promotion->seq, promotion->time};
        self->candidate = promotion->host;
        return;
    }
}

static void find_election(Failover *self, const FigureInput *input, uint64_t until)
{
    const Promotion *own = failovers_last(&input->index->facts->failovers, until, self->subject);
    uint64_t after = self->recovered.seq > self->begin.seq ? self->recovered.seq : self->begin.seq;
    if (own && own->seq > after) after = own->seq;
    HostId wanted = self->candidate != HOST_NONE ? self->candidate : self->observer;
    if (self->candidate == HOST_NONE && failover_primary_of(input, wanted, until) != self->subject)
        wanted = HOST_NONE;
    TraceRecord record;
    Records records = records_between(&input->index->records, TRACE_ELECTION_STARTED, after, until);
    while (records_take_last(&records, &record)) {
        uint16_t shard = input->model->hosts.items[record.host].shard;
        /* The search for its primary is slow, so a node that is in another shard now is skipped before it. */
        bool is_foreign = wanted == HOST_NONE && shard < input->model->shards.count &&
                          input->model->shards.items[shard].owner != self->subject &&
                          shard != input->model->hosts.items[self->subject].shard;
        if (is_foreign || (wanted != HOST_NONE && record.host != wanted) ||
            failover_primary_of(input, record.host, record.seq) != self->subject)
            continue;
        self->asked = moment_of(&record);
        self->candidate = record.host;
        self->epoch = record.u.ELECTION_STARTED.epoch;
        return;
    }
}

static void find_detection(Failover *self, const FigureInput *input, uint64_t until)
{
    const Model *model = input->model;
    const RecordLists *lists = &input->index->records;
    TraceRecord record;
    Records records = records_between(lists, TRACE_FAILED, self->begin.seq, until);
    while (!self->failed.seq && records_take_first(&records, &record)) {
        if (figure_host_of(model, record.u.FAILED.peer) != self->subject) continue;
        self->failed = moment_of(&record);
        self->decider = record.host;
        self->reports = record.u.FAILED.reports;
    }
    records = records_between(lists, TRACE_SUSPECTED, self->begin.seq,
                              self->failed.seq ? self->failed.seq : until);
    while (!self->suspected.seq && records_take_first(&records, &record)) {
        if (figure_host_of(model, record.u.SUSPECTED.peer) != self->subject ||
            record.host == self->candidate || !figure_is_voter(model, record.host))
            continue;
        self->suspected = moment_of(&record);
        self->silence = record.u.SUSPECTED.silence;
        if (self->observer == HOST_NONE && !self->failed.seq) self->observer = record.host;
    }
}

/* Returns the running replica of the primary `subject` whose election is due first, or HOST_NONE. */
static HostId next_candidate(const Model *model, HostId subject)
{
    HostId best = HOST_NONE;
    SimTime earliest = SIM_TIME_NEVER;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostModel *host_model = &model->hosts.items[host];
        if (!state_runs_node(&model->state.hosts.items[host]) || host_model->is_primary ||
            figure_host_of(model, host_model->primary) != subject)
            continue;
        SimTime asks =
            host_model->deadline == DEADLINE_ELECTION ? host_model->deadline_at : SIM_TIME_NEVER;
        if (best != HOST_NONE && asks >= earliest) continue;
        best = (HostId)host;
        earliest = asks;
    }
    return best;
}

/* Returns the running voter that holds the most failure reports about `subject`. Only one on the side of the majority
 * can reach a quorum, so that comes first. On a tie, `first` is preferred. */
static HostId leading_observer(const Model *model, HostId subject, HostId first)
{
    uint64_t unused[BITSET_WORDS_HOSTS] = {0};
    bool is_running = first != HOST_NONE && state_runs_node(&model->state.hosts.items[first]);
    HostId best = is_running ? first : HOST_NONE;
    uint32_t most = failover_reporters(model, best, subject, unused);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (host == subject || !state_runs_node(&model->state.hosts.items[host]) ||
            !figure_is_voter(model, (HostId)host))
            continue;
        uint32_t count = failover_reporters(model, (HostId)host, subject, unused);
        bool is_with = has_majority(model, (HostId)host);
        bool is_better =
            best == HOST_NONE || (is_with == has_majority(model, best) ? count > most : is_with);
        if (!is_better) continue;
        best = (HostId)host;
        most = count;
    }
    return best;
}

Failover failover_find(const FigureInput *input)
{
    HostId chosen = figure_node_option(input, "observer");
    Failover self = {.subject = find_subject(input),
                     .decider = HOST_NONE,
                     .candidate = HOST_NONE,
                     .observer = chosen};
    self.is_inside = chosen != HOST_NONE && (self.subject == chosen || self.subject == HOST_NONE);
    if (self.subject == HOST_NONE) return self;

    find_promotion(&self, input);
    find_silence(&self, input);
    find_recovery(&self, input);
    uint64_t until = self.promoted.seq ? self.promoted.seq : input->model->state.seq;
    find_election(&self, input, until);
    if (self.recovered.seq && (self.asked.seq || self.promoted.seq)) {
        /* The primary recovered before the election, so this is a manual failover, unrelated to its earlier outage. */
        self.fault = NULL;
        self.begin = self.recovered = (Moment){0};
    }
    if (self.begin.seq) find_detection(&self, input, until);
    if (self.candidate == HOST_NONE) self.candidate = next_candidate(input->model, self.subject);
    if (chosen == HOST_NONE)
        self.observer = self.failed.seq
                            ? self.decider
                            : leading_observer(input->model, self.subject, self.observer);
    return self;
}
