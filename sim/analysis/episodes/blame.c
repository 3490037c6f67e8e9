/* blame.c -- This file finds the faults behind an obstacle or a loss, from which the verdict selects. */
#include "sim/analysis/episodes/harm.h"

#include "sim/analysis/episodes/fault_name.h"
#include "sim/base/bitset_compare.h"

#define RECENT_FAULTS 256U /* how many of the latest faults are searched for one that has ended */

/* A partition concerns its smaller side, and a fault between two sides of similar size concerns both. */
static bool concerns(const Episodes *self, const Fault *fault, const HostBits *hosts)
{
    HostBits own = fault_name_hosts(fault, &self->facts->outline), both = own;
    if (fault->rule && fault->rule->port == PORT_ANY) {
        hosts_add_all(&both, fault->rule->from);
        hosts_add_all(&both, fault->rule->to);
        if (hosts_count(&both) <= 2 * hosts_count(&own) + 1) own = both;
    }
    return bitset_intersects(own.words, hosts->words, BITSET_WORDS_HOSTS);
}

/* Can the fault by itself make other nodes lose their contact with a host? */
static bool is_severe(const Fault *fault)
{
    return fault->kind == FAULT_EXIT || fault->kind == FAULT_FREEZE ||
           (fault_is_cut(fault) && fault->rule->port != PORT_CLIENTS);
}

/* Returns the fault that stands for this one: the full disk that made a server exit, or the first of its kind that
 * began in the same instant. */
static const Fault *origin_of(const Episodes *self, const Fault *fault)
{
    const Fault *all = self->facts->faults.all.items;
    const RunEvent *event = groups_event_at(self, fault->seq);
    const Fault *disk = faults_full_disk(&self->facts->faults, fault);
    if (disk) return disk;
    while (event && !fault->rule && fault > all && fault[-1].from == fault->from &&
           event[-1].verb == event->verb && event[-1].at.seq == fault[-1].seq &&
           groups_fault_precedes_run(self, fault - 1) == groups_fault_precedes_run(self, fault))
        fault--, event--;
    return fault;
}

static void add(const Episodes *self, const Fault *fault, Blame *blame)
{
    if (!fault || blame->count == BLAMED_MAX) return;
    uint32_t index = (uint32_t)(origin_of(self, fault) - self->facts->faults.all.items);
    for (uint32_t i = 0; i < blame->count; i++)
        if (blame->faults[i] == index) return;
    blame->faults[blame->count++] = index;
}

/* Can the fault delay the messages of a host so much that it seems to have failed? */
static bool is_slowdown(const Fault *fault)
{
    return fault->kind == FAULT_DISK_SLOW || fault->kind == FAULT_SLOW ||
           (fault->rule && !fault_is_cut(fault));
}

static bool is_exit(const Fault *fault)
{
    return fault->kind == FAULT_EXIT;
}

static bool is_wipe(const Fault *fault)
{
    return fault->is_final;
}

/* Returns the last matching fault of these hosts that began up to record `seq`, or NULL. */
static const Fault *last_fault(const Episodes *self, const HostBits *hosts, uint64_t seq,
                               bool (*matches)(const Fault *))
{
    const FaultList *faults = &self->facts->faults;
    uint32_t end = array_until(&faults->all, seq);
    for (uint32_t i = end; i-- > 0 && i + RECENT_FAULTS >= end;) {
        const Fault *fault = &faults->all.items[i];
        if (matches(fault) && concerns(self, fault, hosts)) return fault;
    }
    return NULL;
}

/* Returns the fault that best explains why these hosts were out of contact at record `seq`, or NULL. */
static const Fault *last_failure(const Episodes *self, const HostBits *hosts, uint64_t seq)
{
    const Fault *severe = last_fault(self, hosts, seq, is_severe);
    return severe ? severe : last_fault(self, hosts, seq, is_slowdown);
}

static bool lacks_votes(CauseForm form)
{
    return form == RECORDED_AWAITING_VOTES || form == RECORDED_ELECTION_LOST ||
           form == RECORDED_VOTE_REFUSED || form == RECORDED_ELECTION_MISSED;
}

static bool blocks_requests(const Assessment *self, const Fault *fault)
{
    const NetRuleState *rule = fault->rule;
    for (EACH_RANGE(range, self))
        if (rule && range->result == RESULT_UNREACHABLE &&
            (rule_cuts_path(rule, self->from, range->host) ||
             rule_cuts_path(rule, range->host, self->from) ||
             rules_close_port(rule, 1, self->from, range->host, PORT_CLIENTS)))
            return true;
    return false;
}

static bool is_behind(const Assessment *self, const Fault *fault, const HostBits *hosts,
                      CauseForm form)
{
    const TraceState *state = self->query.state;
    HostBits running = *hosts;
    if (blocks_requests(self, fault)) return true;
    /* The network does not matter to a node that is down. */
    for (uint32_t i = 0; fault->rule && i < state->hosts.count; i++)
        if (state->hosts.items[i].status != PROCESS_RUNNING) bitset_remove(running.words, i);
    if (!concerns(self->episodes, fault, &running)) return false;
    if (fault->kind == FAULT_DISK_FULL)
        return state->hosts.items[fault->host].observed.condition & CONDITION_MISCONF;
    if (fault->kind == FAULT_DISK_SLOW) return form == RECORDED_DISK_WAIT;
    if (form == RECORDED_NOREPLICAS) return !fault->rule || fault->rule->port != PORT_BUS;
    if (is_slowdown(fault) && (lacks_votes(form) || form == RECORDED_MINORITY)) return true;
    return form == RECORDED_DEGRADED ? !is_severe(fault)
                                     : is_severe(fault) && form != RECORDED_MISCONF;
}

/* Returns the hosts whose faults can have a part in an obstacle. */
static HostBits involved_hosts(const Assessment *self, const RecordedCause *obstacle)
{
    const Episodes *episodes = self->episodes;
    const HostBits *who = &obstacle->data.who;
    CauseForm form = obstacle->form;
    HostBits hosts = self->roots;
    bool needs_voters = form == RECORDED_NO_MAJORITY || lacks_votes(form);
    hosts_add_all(&hosts, obstacle_culprits(obstacle)->words);
    if (lacks_votes(form)) hosts_add_all(&hosts, who->words);
    for (uint32_t i = 0; i < episodes->hosts.count; i++) {
        const HostTrack *track = &episodes->hosts.items[i];
        if (needs_voters && track->role == HOST_OWNER) bitset_add(hosts.words, i);
        if (form != RECORDED_NOREPLICAS) continue;
        /* A replaced primary is missing as a replica of its successor. */
        HostId primary =
            track->role == HOST_REPLACED
                ? failovers_successor(&episodes->facts->failovers, (HostId)i, episodes->now.seq)
                : track->primary;
        if (hosts_has(who, primary)) bitset_add(hosts.words, i);
    }
    return hosts;
}

/* Does MIGRATE wait for a target that has paused its clients, as one does before its shutdown? */
static bool awaits_pause(const TraceState *state, const RecordedCause *obstacle)
{
    if (obstacle->form != RECORDED_MIGRATE) return false;
    uint32_t target = bitset_next(obstacle->data.other.words, HOSTS_MAX, 0);
    return target < state->hosts.count && state->hosts.items[target].status == PROCESS_RUNNING &&
           state->hosts.items[target].observed.condition &
               (CONDITION_WRITES_PAUSED | CONDITION_ALL_PAUSED);
}

Blame blame_outage(const Assessment *self, const RecordedCause *obstacle)
{
    const Episodes *episodes = self->episodes;
    const FaultList *faults = &episodes->facts->faults;
    const HostBits *culprits = obstacle_culprits(obstacle);
    const Blame *before = &harm_at(episodes, episodes->now)->blame;
    CauseForm form = obstacle->form;
    uint64_t now = episodes->now.seq;
    HostBits hosts = involved_hosts(self, obstacle);
    /* A failed election delays the next one, and a minority delays service, even if their faults have ended. */
    bool is_delay =
        lacks_votes(form) || form == RECORDED_REJOIN_DELAY || form == RECORDED_PROMOTED_DELAY;
    Blame blame = is_delay ? *before : (Blame){.count = 0};
    bool has_culprit = false;
    for (uint32_t i = 0; i < faults->active.count && blame.count < BLAMED_MAX; i++) {
        const Fault *fault = &faults->all.items[faults->active.items[i]];
        if (!is_behind(self, fault, &hosts, form)) continue;
        add(episodes, fault, &blame);
        has_culprit |= concerns(episodes, fault, culprits);
    }
    if (awaits_pause(self->query.state, obstacle)) return blame;
    /* Each primary waits because of its own restart. */
    for (uint32_t i = 0; form == RECORDED_STARTING && i < episodes->hosts.count; i++) {
        HostBits host = hosts_one((HostId)i);
        if (hosts_has(culprits, i))
            add(episodes, last_fault(episodes, &host, now, is_exit), &blame);
    }
    if (form == RECORDED_NEW_IDENTITY)
        add(episodes, last_fault(episodes, culprits, now, is_wipe), &blame);
    else if (!has_culprit) add(episodes, last_failure(episodes, culprits, now), &blame);
    /* A fault of the target can leave a slot open as well as one of the source. */
    if (form == RECORDED_IMPORT_BLOCKED && blame.count == 0)
        add(episodes, last_failure(episodes, &obstacle->data.who, now), &blame);
    /* A delay after the end of a fault still belongs to that fault, unlike a limit that a server has reached. */
    bool is_own = form == RECORDED_OOM || form == RECORDED_PAUSED || form == RECORDED_SCRIPT ||
                  form == RECORDED_LONG_COMMAND;
    if (blame.count > 0 || is_own) return blame;
    if (before->count > 0) return *before;
    add(episodes, last_failure(episodes, &hosts, now), &blame);
    return blame;
}

static bool has_struck(const Episodes *self, const Fault *fault, const RecordedCause *obstacle)
{
    return concerns(self, fault, &obstacle->data.who) ||
           concerns(self, fault, &obstacle->data.other);
}

/* MIGRATE can block a source without any fault. Other obstacles follow from some fault, even one of another host. */
bool blame_has_caused(const Episodes *self, const Harm *harm, const Fault *fault)
{
    if (has_struck(self, fault, &harm->obstacle)) return true;
    for (uint32_t i = 0; i < harm->blame.count; i++)
        if (has_struck(self, &self->facts->faults.all.items[harm->blame.faults[i]],
                       &harm->obstacle))
            return false;
    return harm->obstacle.form != RECORDED_MIGRATE;
}

/* --- lost data --- */

void blame_add_to_loss(const Episodes *self, const Fault *fault, LossBlame *blame)
{
    add(self, fault, &blame->faults);
}

/* A node that copies its primary loses what that lacks: because it has restarted, or else because it was promoted
 * without that data. */
static DataLoss find_failure(const Episodes *self, const RunEvent *loss)
{
    HostBits holder = hosts_one(loss->host), primary = hosts_one(loss->other);
    const Promotion *won = loss->other == HOST_NONE
                               ? NULL
                               : failovers_last(&self->facts->failovers, loss->at.seq, loss->other);
    DataLoss found = {last_fault(self, &primary, loss->at.seq, is_exit), loss->other, HOST_NONE, 0};
    bool is_split = loss->rule == SENTENCE_LOST_BY_CUT || loss->rule == SENTENCE_LOST_BY_FREEZE;
    if (won && (is_split || !found.failure || found.failure->seq < won->seq)) {
        HostBits replaced = hosts_one(won->replaced);
        found = (DataLoss){last_failure(self, &replaced, won->seq), won->replaced, won->host, 0};
    }
    if (!found.failure)
        found =
            (DataLoss){last_fault(self, &holder, loss->at.seq, is_exit), loss->host, HOST_NONE, 0};
    if (!found.failure) found.failure = last_failure(self, &holder, loss->at.seq);
    if (loss->rule == SENTENCE_DROPPED) found.failure = NULL;
    return found;
}

/* Has one of the hosts given slots to `target` before record `seq`? */
static bool has_given_slots(const Episodes *self, const HostBits *hosts, HostId target,
                            uint64_t seq)
{
    const Migrations *migrations = &self->facts->migrations;
    for (uint32_t i = 0; i < migrations->list.count; i++) {
        const SlotMigration *migration = &migrations->list.items[i];
        for (uint32_t k = array_until(&migration->moves, seq); k-- > 0;)
            if (migration->moves.items[k].to == target &&
                hosts_has(hosts, migration->moves.items[k].from))
                return true;
    }
    return false;
}

/* Returns the last failure, up to record `seq`, of a primary whose data `holder` can have: the holder itself, its own
 * primary, or the target of a migration from one of these. */
static DataLoss find_related_failure(const Episodes *self, HostId holder, uint64_t seq)
{
    const FaultList *faults = &self->facts->faults;
    uint32_t end = array_until(&faults->all, seq);
    for (uint32_t i = end; i-- > 0 && i + RECENT_FAULTS >= end;) {
        const Fault *fault = &faults->all.items[i];
        if (!is_exit(fault) || replication_primary_at(self, fault->host, fault->seq) != HOST_NONE)
            continue;
        HostBits shard = hosts_one(replication_primary_at(self, holder, fault->seq));
        bitset_add(shard.words, holder);
        if (hosts_has(&shard, fault->host) || has_given_slots(self, &shard, fault->host, seq))
            return (DataLoss){fault, fault->host, HOST_NONE, 0};
    }
    return (DataLoss){NULL, HOST_NONE, HOST_NONE, 0};
}

/* Adds the faults that have kept the data from the replicas, and returns whether there are any. They make no difference
 * if the primary is back before a failover could begin, because its replicas then copy whatever it has. */
static bool blame_replication(const Episodes *self, DataLoss loss, LossBlame *blame)
{
    const Failovers *failovers = &self->facts->failovers;
    const Fault *failure = loss.failure;
    if (!failure) return false;
    for (uint32_t i = array_until(&failovers->promotions, failure->seq);
         i < failovers->promotions.count && loss.successor == HOST_NONE; i++) {
        const Promotion *won = &failovers->promotions.items[i];
        if (won->replaced == loss.primary && won->seq < failure->end_seq)
            loss.successor = won->host;
    }
    SimSpan timeout = self->facts->outline.hosts.items[loss.primary].node_timeout_ms * SIM_MS;
    if ((loss.successor == HOST_NONE && failure->to - failure->from < timeout) ||
        !replication_blame(self, &loss, blame))
        return false;
    add(self, failure, &blame->faults);
    if (!blame->failure) blame->failure = origin_of(self, failure);
    return true;
}

static bool blame_lost_data(const Episodes *self, const RunEvent *loss, LossBlame *blame)
{
    DataLoss direct = find_failure(self, loss);
    DataLoss related = find_related_failure(self, loss->host, loss->at.seq);
    const Fault *failure = direct.failure;
    direct.count = related.count = loss->number;
    *blame = (LossBlame){.failure = failure ? origin_of(self, failure) : NULL};
    add(self, failure, &blame->faults);
    /* A replica that is merely slow would not have been promoted any sooner without its fault. */
    if (loss->rule == SENTENCE_EMPTIED) direct.count = related.count = 0;
    if (blame_replication(self, direct, blame)) return true;
    if (direct.successor != HOST_NONE || !related.failure || related.failure == failure)
        return false;
    /* A replica has exited with the last copy, as its primary was down already. */
    if (failure && is_exit(failure) && fault_is_active(related.failure, failure->seq) &&
        replication_primary_at(self, failure->host, failure->seq) == related.primary) {
        add(self, related.failure, &blame->faults);
        return true;
    }
    /* The holder had only an old copy of keys that it had given away. */
    LossBlame of_target = {.failure = NULL};
    if ((failure && is_exit(failure) && failure->seq > related.failure->seq) ||
        !blame_replication(self, related, &of_target))
        return false;
    *blame = of_target;
    return true;
}

/* Data at risk gets causes only if a replica was behind. Otherwise the cause of the outage explains it. */
LossBlame blame_loss(const Episodes *self, const RunEvent *loss)
{
    const TraceState *outline = &self->facts->outline;
    LossBlame lost = {.failure = NULL}, at_risk = {.is_risk = true};
    if (loss && blame_lost_data(self, loss, &lost)) return lost;
    HostId holder = HOST_NONE;
    uint64_t most = loss ? loss->number : 0;
    for (uint32_t i = 0; i < outline->hosts.count; i++) {
        const Observed *observed = &outline->hosts.items[i].observed;
        uint64_t count = observed->keys_at_risk - observed->keys_in_transit;
        if (observed->at_risk > count) count = observed->at_risk;
        if (count <= most) continue;
        most = count;
        holder = (HostId)i;
    }
    if (holder == HOST_NONE) return lost;
    DataLoss risk = find_related_failure(self, holder, self->now.seq);
    HostId successor = failovers_successor(&self->facts->failovers, holder, self->now.seq);
    if (successor != HOST_NONE)
        risk = find_failure(self, &(RunEvent){self->now, .host = holder, .other = successor});
    risk.count = most;
    return blame_replication(self, risk, &at_risk) ? at_risk : lost;
}
