/* events_nodes.c -- the events of faults, failure detection, outages and failovers. */
#include "sim/analysis/episodes/harm.h"

#include "sim/analysis/diagnosis/input/input.h"
#include "sim/analysis/facts/sides.h"
#include "sim/base/text/scan.h"
#include "sim/world/command.h"
#include "sim/world/form_plan.h"

#define CONDITION_DELAY (10 * SIM_MS) /* a shorter OOM, pause or similar state gets no event */

static void set_timer(Episodes *self, EpisodeTimer timer, SimTime due)
{
    if (due < self->timers[timer]) self->timers[timer] = due;
}

static void add(Episodes *self, Verb verb, HostId host)
{
    groups_add(self, verb, host, HOST_NONE, 0);
}

/* --- faults --- */

static Verb verb_of_rule(const NetRuleState *rule)
{
    if (rule->port != PORT_ANY) return VERB_FIREWALL;
    if (!rule_cuts(rule)) return VERB_DEGRADE;
    return rule->oneway ? VERB_ONE_WAY : VERB_CUT;
}

static Verb verb_of_fault(const Fault *fault)
{
    static const Verb exits[EXIT_COUNT] = {[EXIT_KILLED] = VERB_CRASH,
                                           [EXIT_POWER] = VERB_POWER,
                                           [EXIT_SHUTDOWN] = VERB_SHUTDOWN,
                                           [EXIT_REFUSED] = VERB_ABORT,
                                           [EXIT_FAILED] = VERB_ABORT};
    static const Verb others[] = {
        [FAULT_FREEZE] = VERB_FREEZE,       [FAULT_SLOW] = VERB_SLOW,
        [FAULT_DISK_FULL] = VERB_DISK_FULL, [FAULT_DISK_SLOW] = VERB_DISK_SLOW,
        [FAULT_CLOCK] = VERB_CLOCK,         [FAULT_MESSAGE] = VERB_MESSAGE};
    if (fault->rule) return verb_of_rule(fault->rule);
    if (fault->planned != PLANNED_NONE)
        return fault->planned == PLANNED_RESTART ? VERB_ROLL : VERB_LEAVE;
    return fault->kind == FAULT_EXIT ? exits[fault->reason] : others[fault->kind];
}

/* Returns whether the record only repeats a fault that its host had already, such as the same slowdown. */
static bool repeats_fault(const Episodes *self, const TraceRecord *record)
{
    const FaultList *faults = &self->facts->faults;
    Text before = {0}, after = {0};
    TraceRecord earlier;
    for (uint32_t i = 0; i < faults->all.count; i++) {
        if (faults->all.items[i].end_seq != record->seq) continue;
        trace_get(self->trace, faults->all.items[i].seq, &earlier);
        fault_host_sentence(&earlier, 1, &before);
        fault_host_sentence(record, 1, &after);
    }
    bool is_same = before.size > 0 && strcmp(text_chars(&before), text_chars(&after)) == 0;
    text_deinit(&before);
    text_deinit(&after);
    return is_same;
}

/* The simulator starts all nodes of a twin, and at once kills those that are down. Only its command tells these exits
 * from a crash that the scenario begins with. */
static void take_formation(Episodes *self)
{
    Text texts = {0};
    for (uint32_t i = 0; i < trace_command_count(self->trace); i++) {
        uint32_t size;
        Command command;
        FormPlan plan = {0};
        Error err;
        const uint8_t *bytes = trace_command(self->trace, i, &size);
        text_clear(&texts);
        if (!command_decode(bytes, size, &command, &texts, &err) || command.time > self->now.time)
            break;
        bool has_plan = command.kind == CMD_FORM && formplan_is_twin(command.text) &&
                        formplan_read(command.text, &plan, &err);
        for (uint32_t k = 0; has_plan && k < plan.nodes.count; k++)
            if (plan.nodes.items[k].is_dead && plan.nodes.items[k].host < self->hosts.count)
                bitset_add(self->starts_down.words, plan.nodes.items[k].host);
        formplan_deinit(&plan);
    }
    text_deinit(&texts);
}

static void begin_fault(Episodes *self, const TraceRecord *record)
{
    const FaultList *faults = &self->facts->faults;
    const Fault *fault = &faults->all.items[faults->all.count - 1];
    if (fault->kind == FAULT_EXIT) {
        HostTrack *track = &self->hosts.items[fault->host];
        track->conditions = 0;
        track->is_down |= track->is_ok;
        track->is_ok = track->syncs = false;
        HostTrack *primary =
            track->primary == HOST_NONE ? track : &self->hosts.items[track->primary];
        if (primary->successor == fault->host) primary->handover_at = SIM_TIME_NEVER;
        if (track->has_left || fault->planned == PLANNED_REMOVAL)
            roles_set(self, fault->host, HOST_ABSENT);
        if (track->has_left) return;
    } else if (fault->kind < FAULT_NETWORK && repeats_fault(self, record)) {
        return;
    }
    RunEvent *event = groups_add(self, verb_of_fault(fault), fault->host,
                                 fault->kind == FAULT_MESSAGE ? record->u.MSG_FAULT.to : HOST_NONE,
                                 faults->all.count - 1);
    if (event->verb == VERB_ABORT && faults_full_disk(faults, fault))
        event->wording =
            self->hosts.items[fault->host].cannot_save ? SENTENCE_ABORT_CONF : SENTENCE_ABORT_DISK;
    if (fault->kind == FAULT_EXIT) self->hosts.items[fault->host].cannot_save = false;
}

/* A file can exist without any data, so an owner of slots has restarted from disk only once it logs that it has loaded
 * some. */
static void take_load(Episodes *self, HostId host)
{
    SimTime start = self->facts->outline.hosts.items[host].since;
    if (self->hosts.items[host].role != HOST_OWNER) return;
    for (RunEvent *event = self->events.items + self->events.count - 1;
         event > self->events.items && event->at.time >= start; event--)
        if (event->verb == VERB_RESTART && event->host == host) event->verb = VERB_RELOAD;
}

static void take_log(Episodes *self, const TraceRecord *record)
{
    Slice line = {record->u.LOGGED.text.chars, record->u.LOGGED.text.size};
    if (scan_has(line, "DB loaded from")) take_load(self, record->host);
    if (scan_has(line, "Fatal: can't update cluster config file"))
        self->hosts.items[record->host].cannot_save = true;
}

static bool has_network_fault(const FaultList *faults)
{
    for (uint32_t i = 0; i < faults->active.count; i++)
        if (faults->all.items[faults->active.items[i]].rule) return true;
    return false;
}

static void end_fault(Episodes *self, const TraceRecord *record)
{
    const FaultList *faults = &self->facts->faults;
    uint32_t index = faults->all.count;
    while (index > 0 && faults->all.items[index - 1].end_seq != record->seq) index--;
    if (index == 0 || faults->all.items[index - 1].planned == PLANNED_RESTART) return;
    const Fault *fault = &faults->all.items[index - 1];
    Verb verb = fault->kind == FAULT_FREEZE ? VERB_THAW : VERB_RESTORE;
    if (fault->rule) verb = has_network_fault(faults) ? VERB_RELINK : VERB_HEAL;
    if (fault->kind == FAULT_EXIT) verb = fault->is_final ? VERB_WIPE : VERB_RESTART;
    groups_add(self, verb, fault->host, HOST_NONE, index - 1);
}

/* --- detection --- */

static const HostBits *majority_of(Episodes *self)
{
    if (!self->knows_majority) sides_find_majority(&self->facts->outline, self->majority.words);
    self->knows_majority = true;
    return &self->majority;
}

/* Returns whether the node that flags another as PFAIL was on the smaller side of a network cut that has since healed.
 * Such a node's pings can still time out just after the healing. */
static bool was_on_smaller_side(const Fault *cause, const TraceRecord *suspicion)
{
    if (!cause || !cause->rule || fault_is_active(cause, suspicion->seq)) return false;
    uint32_t from = bitset_count(cause->rule->from, BITSET_WORDS_HOSTS),
             to = bitset_count(cause->rule->to, BITSET_WORDS_HOSTS);
    return bitset_has(cause->rule->from, suspicion->host) ? from < to : to < from;
}

/* Adds an event for the first suspicion of a node. Nodes in a minority suspect all others, so their suspicions count
 * only if no side has a majority. */
static void take_suspicion(Episodes *self, const TraceRecord *record)
{
    const TraceState *outline = &self->facts->outline;
    const Failovers *failovers = &self->facts->failovers;
    NodeId node = record->u.SUSPECTED.peer;
    HostId host = state_host_of(outline, node);
    if (host == HOST_NONE || self->hosts.items[host].is_suspected ||
        outline->hosts.items[host].node != node)
        return;
    if (!hosts_has(majority_of(self), record->host) && hosts_count(&self->majority) > 0) return;
    const Fault *cause = faults_behind(&self->facts->faults, record);
    if (bitset_has(self->majority.words, host) && was_on_smaller_side(cause, record)) return;
    bool is_partial = bitset_has(self->majority.words, host) &&
                      !state_reachable_both_ways(outline, record->host, host);
    const HostState *process = &outline->hosts.items[host];
    bool was_cut_first = !state_runs_node(process) && cause && cause->kind == FAULT_NETWORK &&
                         cause->from < process->since;
    HostId named = is_partial || was_cut_first ? record->host : HOST_NONE;
    /* A replica's suspicion does not count towards FAIL, so it is an event only if the sentence names the replica. */
    if (named == HOST_NONE && self->hosts.items[record->host].role != HOST_OWNER) return;
    self->hosts.items[host].is_suspected = true;
    SimTime down = failovers->failures.items[failovers->failure_of.items[node] - 1].down;
    if (down < self->detected_until && !(groups_last(self)->verbs & VERB_BIT(VERB_SUSPECT))) return;
    if (self->hosts.items[host].role != HOST_OWNER) return; /* no failover can follow */
    if (down >= self->detected_until) self->detected_until = down + SIM_SEC;
    /* A node that has just joined may not know all primaries yet, and its count does not matter. */
    bool is_voter = self->hosts.items[record->host].role == HOST_OWNER;
    groups_add(self, VERB_SUSPECT, host, named, 0)->voters =
        outline->hosts.items[is_voter ? record->host : host].size;
}

/* Reading a setting takes all commands of the run, so it is done once for the many marks of a large failure. */
static bool needs_coverage(Episodes *self, HostId host)
{
    if (self->coverage_groups != self->groups.count)
        self->needs_coverage =
            input_config_at(self->trace, &self->facts->outline, host, self->now.time)
                .require_full_coverage;
    self->coverage_groups = self->groups.count;
    return self->needs_coverage;
}

/* `judge` has decided on the mark, or is HOST_NONE. If the mark stops the cluster, that is the event instead. */
static void take_mark(Episodes *self, NodeId node, HostId judge)
{
    HostId host = state_host_of(&self->facts->outline, node);
    if (host != HOST_NONE) self->hosts.items[host].mark_new_until = self->now.time + STATE_DELAY;
    if (host == HOST_NONE || judge == HOST_NONE || self->hosts.items[host].is_marked) return;
    uint64_t verbs = groups_last(self)->verbs;
    self->hosts.items[host].is_marked = true;
    if (verbs & VERB_BIT(VERB_COVERAGE) && self->hosts.items[host].role == HOST_OWNER)
        add(self, VERB_COVERAGE, host);
    else if (verbs & VERB_BIT(VERB_SUSPECT) && self->hosts.items[host].role == HOST_OWNER &&
             !needs_coverage(self, judge))
        add(self, VERB_MARK, host);
}

static void take_clearing(Episodes *self, NodeId node)
{
    HostId host = state_host_of(&self->facts->outline, node);
    if (host != HOST_NONE)
        self->hosts.items[host].is_suspected = self->hosts.items[host].is_marked = false;
}

/* --- outages --- */

/* Returns whether a client with a workload reaches the host. In a run without workloads, it always returns true. */
static bool has_client(const Episodes *self, HostId host)
{
    bool has_any = false;
    for (uint32_t i = 0; i < self->hosts.count; i++) {
        if (self->hosts.items[i].role != HOST_CLIENT) continue;
        if (state_reachable_both_ways(&self->facts->outline, (HostId)i, host)) return true;
        has_any = true;
    }
    return !has_any;
}

/* Adds an outage event when a primary changes to cluster_state:fail. Primaries that do so for the same reason after one
 * fault share one episode. `peer` is the host that the reason names. */
static void take_refusal(Episodes *self, HostId host, HostId peer)
{
    const HostTrack *track = &self->hosts.items[host];
    Verb verb = track->reason.id == REASON_MINORITY ? VERB_MINORITY : VERB_DOWN;
    const HostTrack *hosts = self->hosts.items;
    if (track->reason.id == REASON_FAILED_OWNER && peer != HOST_NONE &&
        (self->now.time < hosts[peer].mark_new_until ||
         self->outage_verbs & VERB_BIT(VERB_COVERAGE)))
        verb = VERB_COVERAGE;
    /* An old primary that stops serving after a failover gets an event too, because that ends a split-brain. */
    bool ends_split = track->role == HOST_REPLACED && verb == VERB_MINORITY &&
                      self->facts->outline.hosts.items[host].observed.at_risk > 0;
    if (track->role != HOST_OWNER && !ends_split) return;
    bool is_new = !(self->outage_verbs & VERB_BIT(verb));
    if (verb == VERB_COVERAGE) {
        for (uint32_t i = 0; is_new && i < self->hosts.count; i++)
            if (self->now.time < hosts[i].mark_new_until &&
                (i == peer || hosts[i].role == HOST_OWNER))
                add(self, VERB_COVERAGE, (HostId)i);
    } else if (is_new && hosts_count(majority_of(self)) > 0 && !has_client(self, host)) {
        return;
    } else if (is_new || groups_last(self)->verbs & VERB_BIT(verb)) {
        add(self, verb, host);
    }
    self->outage_verbs |= VERB_BIT(verb);
}

static void take_acceptance(Episodes *self, HostId host)
{
    if (self->hosts.items[host].role != HOST_OWNER || !has_client(self, host)) return;
    add(self, VERB_ACCEPT, host);
    self->outage_verbs = 0;
}

/* A node can hear that a source has become a replica just before it hears who has that source's last slot. If a run has
 * clients, its verdict counts so brief a CLUSTERDOWN only if a request fails, and so does the story. */
static bool may_be_unnoticed(const Episodes *self, Reason reason)
{
    const SlotMigration *last = migrations_last(&self->facts->migrations, self->now.seq);
    if (reason.id != REASON_UNCOVERED || !last ||
        (last->end.seq > 0 && self->now.time > last->end.time + EPISODES_DELAY))
        return false;
    for (uint32_t i = 0; i < self->hosts.count; i++)
        if (self->hosts.items[i].role == HOST_CLIENT) return true;
    return false;
}

void node_events_confirm_refusals(Episodes *self, bool has_failed_request)
{
    for (uint32_t i = 0; i < self->hosts.count; i++) {
        HostTrack *track = &self->hosts.items[i];
        if (!track->defers_refusal) continue;
        track->defers_refusal = false;
        if (track->is_down || has_failed_request) take_refusal(self, (HostId)i, HOST_NONE);
        if (!track->is_down && has_failed_request) take_acceptance(self, (HostId)i);
    }
}

/* Follows a node's cluster_state. The reason for `fail` is REASON_NONE if the trace records none. */
static void take_state(Episodes *self, HostId host, bool is_ok, Reason reason)
{
    HostTrack *track = &self->hosts.items[host];
    /* Ignore the brief CLUSTERDOWN when `--cluster fix` deletes a slot at a node just before naming its new owner. */
    const RunEvent *opener = groups_opener(self, self->groups.count - 1);
    bool is_fixing = reason.id != REASON_MINORITY && reason.id != REASON_FAILED_OWNER &&
                     opener->verb == VERB_FIX && self->now.time < opener->at.time + SIM_SEC;
    if (is_ok && track->is_down && !track->defers_refusal) take_acceptance(self, host);
    track->reason = reason;
    track->is_down = !is_ok && (track->is_down || (track->is_ok && !is_fixing));
    if (track->is_down && track->is_ok) {
        track->defers_refusal = may_be_unnoticed(self, reason);
        if (track->defers_refusal) set_timer(self, TIMER_REFUSALS, self->now.time + EPISODES_DELAY);
        else take_refusal(self, host, state_host_of(&self->facts->outline, reason.peer));
    }
    track->is_ok = is_ok;
}

/* A node records its reason right after its state, so a change to `fail` is taken from that record if there is one. */
static void take_state_record(Episodes *self, const TraceRecord *record)
{
    const TraceREASON_CHANGED *change = &record->u.REASON_CHANGED;
    if (record->type == TRACE_SELF_STATE) {
        bool is_ok = record->u.SELF_STATE.state == STATE_OK;
        if (is_ok || !trace_has_reasons(self->trace))
            take_state(self, record->host, is_ok, (Reason){.peer = NODE_NONE});
    } else if (change->decision == DECISION_STATE && change->reason_id != REASON_NONE) {
        take_state(self, record->host, false,
                   self->facts->outline.hosts.items[record->host].observed.reasons[DECISION_STATE]);
    } else if (change->reason_id == REASON_ELECTION_LOST &&
               hosts_has(majority_of(self), record->host)) {
        HostId primary = state_host_of(&self->facts->outline, change->peer);
        if (primary != HOST_NONE && self->hosts.items[primary].role == HOST_OWNER)
            groups_add(self, VERB_DEFEAT, record->host, primary, 0);
    }
}

static bool is_isolated(const Episodes *self, HostId host)
{
    const TraceState *outline = &self->facts->outline;
    for (uint32_t i = 0; i < outline->hosts.count; i++)
        if (i != host && state_reachable(outline, host, (HostId)i)) return false;
    return outline->hosts.count > 1;
}

/* Adds events when a server begins or ceases to refuse or delay writes (OOM, MISCONF, NOREPLICAS, busy, paused). A
 * planned pause, for CLUSTER FAILOVER, a shutdown or an atomic migration, gets none. */
static void read_condition(Episodes *self, HostId host)
{
    static const struct {
        uint16_t flags;
        Verb verb;
    } rows[] = {{CONDITION_OOM, VERB_OOM},
                {CONDITION_MISCONF, VERB_MISCONF},
                {CONDITION_NOREPLICAS, VERB_NOREPLICAS},
                {CONDITION_BUSY | CONDITION_BLOCKED, VERB_BLOCK},
                {CONDITION_WRITES_PAUSED | CONDITION_ALL_PAUSED, VERB_PAUSE}};
    const HostState *process = &self->facts->outline.hosts.items[host];
    HostTrack *track = &self->hosts.items[host];
    bool serves = track->role == HOST_OWNER || !state_in_cluster(process);
    bool is_planned = (track->handover_at != SIM_TIME_NEVER && !track->is_forced) ||
                      self->migrating.count > 0 || self->facts->faults.operations.count > 0;
    uint16_t before = track->conditions;
    if (process->status == PROCESS_IS_FROZEN) return; /* it refuses nothing until it resumes */
    track->conditions = 0;
    for (size_t i = 0; i < ARRAY_LENGTH(rows) && serves; i++) {
        if (!(process->observed.condition & rows[i].flags) ||
            (rows[i].verb == VERB_PAUSE && is_planned))
            continue;
        /* For the other nodes, one that is cut off has stopped answering already. */
        if (rows[i].verb == VERB_BLOCK && !(before & rows[i].flags) && is_isolated(self, host))
            continue;
        /* Ignore NOREPLICAS at the start, when no replica has acknowledged anything yet. */
        if (rows[i].verb == VERB_NOREPLICAS && self->groups.count == 1 &&
            (self->creation > 0 || self->now.time < SIM_SEC))
            continue;
        track->conditions |= rows[i].flags;
        if (!(before & rows[i].flags)) add(self, rows[i].verb, host);
    }
    if (before && !track->conditions && serves && roles_serves(self, host))
        add(self, VERB_RESUME, host);
}

void node_events_read_conditions(Episodes *self)
{
    for (uint32_t i = 0; i < self->hosts.count; i++) read_condition(self, (HostId)i);
}

/* --- failovers --- */

static void begin_handover(Episodes *self, HostId replica, bool is_forced)
{
    HostId primary = self->hosts.items[replica].primary;
    if (primary == HOST_NONE) return;
    HostTrack *track = &self->hosts.items[primary];
    /* Another replica has just taken over, and that handover is not complete. */
    if (track->role == HOST_REPLACED && track->handover_at != SIM_TIME_NEVER) return;
    track->handover_at = self->now.time;
    track->successor = replica;
    track->is_forced = is_forced;
    set_timer(self, TIMER_HANDOVER, self->now.time + FAILOVER_MANUAL_TIMEOUT);
    if (!is_forced) groups_add(self, VERB_HANDOVER, replica, primary, 0);
}

void node_events_expire_handovers(Episodes *self)
{
    const TraceState *outline = &self->facts->outline;
    for (uint32_t i = 0; i < self->hosts.count; i++) {
        HostTrack *track = &self->hosts.items[i];
        if (track->handover_at == SIM_TIME_NEVER) continue;
        SimTime asked = track->handover_at, due = asked + FAILOVER_MANUAL_TIMEOUT;
        if (due <= self->now.time) /* Valkey can be configured to wait longer */
            due =
                asked +
                SIM_MS *
                    input_config_at(self->trace, outline, track->successor, due).manual_failover_ms;
        if (due > self->now.time) {
            set_timer(self, TIMER_HANDOVER, due);
            continue;
        }
        track->handover_at = SIM_TIME_NEVER;
        /* The replica may have taken over, and have lost the slots again. */
        const Promotion *won =
            failovers_last(&self->facts->failovers, self->now.seq, track->successor);
        if (self->hosts.items[track->successor].primary != i || (won && won->time >= asked))
            continue;
        RunEvent *event = groups_add(self, VERB_ABANDON, track->successor, (HostId)i, due - asked);
        event->voters = outline->hosts.items[track->successor].size;
        event->wording = track->is_forced ? SENTENCE_ABANDON_FORCE : SENTENCE_NONE;
        event->rule = track->is_forced ? SENTENCE_RULE_FORCE : SENTENCE_NONE;
    }
}

static void take_promotion(Episodes *self, const Promotion *promotion)
{
    HostId old = promotion->replaced;
    if (old == HOST_NONE) return;
    bool is_requested = self->hosts.items[old].handover_at != SIM_TIME_NEVER;
    if (promotion->kind == FAILOVER_MANUAL && is_requested && !self->hosts.items[old].is_marked) {
        RunEvent *event = NULL, *all = self->events.items;
        for (uint32_t i = groups_last(self)->first; i < self->events.count; i++)
            if (all[i].verb == VERB_HANDOVER && all[i].host == promotion->host) event = &all[i];
        if (!event) event = groups_add(self, VERB_HANDOVER, promotion->host, old, 0);
        event->done = promotion->seq;
        self->hosts.items[old].handover_at = promotion->began;
        if (groups_last(self)->handover.seq == 0) groups_last(self)->handover = self->now;
    } else {
        self->hosts.items[old].handover_at = SIM_TIME_NEVER;
        Verb verb = promotion->kind == FAILOVER_FORCE && is_requested ? VERB_FORCE : VERB_PROMOTE;
        if (promotion->kind == FAILOVER_TAKEOVER) verb = VERB_TAKEOVER;
        uint32_t voters = self->facts->outline.hosts.items[promotion->host].size;
        RunEvent *event = groups_add(self, verb, promotion->host, old, 0);
        event->voters = voters;
        for (RunEvent *rival = self->events.items + groups_last(self)->first; rival < event;
             rival++)
            if (rival->verb == VERB_PROMOTE && rival->other == old && rival->host != event->host &&
                self->hosts.items[rival->host].epoch < self->hosts.items[event->host].epoch)
                event->rule = SENTENCE_TWO_WINNERS;
    }
    if (self->hosts.items[old].role == HOST_OWNER) roles_set(self, old, HOST_REPLACED);
    self->hosts.items[promotion->host].mark_new_until = 0; /* a replica's mark has stopped nobody */
}

static void take_role(Episodes *self, const TraceRecord *record)
{
    HostTrack *track = &self->hosts.items[record->host];
    HostId primary = state_host_of(&self->facts->outline, record->u.ROLE_CHANGED.primary);
    const Promotion *promotion = failovers_last(&self->facts->failovers, record->seq, HOST_NONE);
    if (promotion && promotion->seq == record->seq && !track->has_old_votes)
        take_promotion(self, promotion);
    track->has_old_votes = false;
    if (primary == HOST_NONE) return;
    /* The winner of a failover can lose its slots again, to another replica of the old primary or to that itself. */
    const Promotion *own = failovers_last(&self->facts->failovers, record->seq, record->host),
                    *rival = failovers_last(&self->facts->failovers, record->seq, primary);
    bool has_lost = track->role != HOST_REPLICA && own &&
                    (own->replaced == primary || (rival && rival->replaced == own->replaced));
    if (track->role != HOST_REPLACED && !has_lost) return;
    if (track->handover_at == SIM_TIME_NEVER)
        groups_add(self, VERB_DEMOTE, record->host, primary, 0);
    track->handover_at = SIM_TIME_NEVER;
}

void node_events_take(Episodes *self, const TraceRecord *record)
{
    FailoverRequest request;
    if (fault_changes(record)) {
        self->knows_majority = false;
        self->outage_verbs = 0;
        if (fault_started_by(record) != FAULT_NONE) begin_fault(self, record);
        else end_fault(self, record);
    }
    if (record->type == TRACE_CLUSTER_FORMED && self->groups.count == 1) take_formation(self);
    if (record->host >= self->hosts.count) return;
    HostTrack *track = &self->hosts.items[record->host];
    if (failovers_read_request(self->trace, record, &request) &&
        request.kind != FAILOVER_TAKEOVER && request.host < self->hosts.count)
        begin_handover(self, request.host, request.kind == FAILOVER_FORCE);
    switch ((unsigned)record->type) {
    case TRACE_SUSPECTED: take_suspicion(self, record); break;
    case TRACE_FAILED: take_mark(self, record->u.FAILED.peer, record->host); break;
    case TRACE_FAIL_HEARD: take_mark(self, record->u.FAIL_HEARD.peer, HOST_NONE); break;
    case TRACE_CLEARED: take_clearing(self, record->u.CLEARED.peer); break;
    case TRACE_SELF_STATE:
    case TRACE_REASON_CHANGED: take_state_record(self, record); break;
    case TRACE_SELF_REPL: track->syncs = record->u.SELF_REPL.link >= REPL_SYNC; break;
    case TRACE_SERVER_CONDITION:
        if (record->u.SERVER_CONDITION.flags & CONDITION_HAS_EVICTED)
            bitset_add(self->evictors.words, record->host);
        set_timer(self, TIMER_CONDITIONS, record->time + CONDITION_DELAY);
        break;
    case TRACE_PROCESS_THAWED:
        set_timer(self, TIMER_CONDITIONS, record->time + CONDITION_DELAY);
        break;
    case TRACE_RESTARTED_EMPTY:
        groups_add(self, VERB_EMPTY, record->host, HOST_NONE, record->u.RESTARTED_EMPTY.keys);
        break;
    case TRACE_LOGGED: take_log(self, record); break;
    case TRACE_ELECTION_WON:
        track->has_old_votes = record->u.ELECTION_WON.epoch == track->epoch;
        break;
    case TRACE_ROLE_CHANGED: take_role(self, record); break;
    default: loss_events_take(self, record); break;
    }
}
