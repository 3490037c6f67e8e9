/* blame.c -- This file finds the faults behind an obstacle or a loss, from which the verdict selects. */
#include "sim/analysis/episodes/harm.h"

#include "sim/base/bitset_compare.h"

#define RECENT_FAULTS 256U /* how many of the latest faults are searched for one that has ended */

HostBits blame_hosts(const Episodes *self, const Fault *fault)
{
    const NetRuleState *rule = fault->rule;
    HostBits sides[2] = {{{0}}};
    if (!rule) return hosts_one(fault->host);
    for (uint32_t i = 0; i < self->hosts.count; i++) {
        if (bitset_has(rule->from, i)) bitset_add(sides[0].words, i);
        if (bitset_has(rule->to, i)) bitset_add(sides[1].words, i);
    }
    return sides[rule->port != PORT_ANY || hosts_count(&sides[1]) < hosts_count(&sides[0])];
}

/* A partition concerns its smaller side, and a fault between two sides of similar size concerns both. */
static bool concerns(const Episodes *self, const Fault *fault, const HostBits *hosts)
{
    HostBits own = blame_hosts(self, fault), both = own;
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

const Fault *blame_full_disk(const Episodes *self, const Fault *exit)
{
    for (const Fault *disk = exit; disk > self->facts->faults.all.items;)
        if ((--disk)->kind == FAULT_DISK_FULL && disk->host == exit->host &&
            fault_is_active(disk, exit->seq))
            return disk;
    return NULL;
}

/* Returns the fault that stands for this one: the full disk that made a server exit, or the first of its kind that
 * began in the same instant. */
static const Fault *origin_of(const Episodes *self, const Fault *fault)
{
    const Fault *all = self->facts->faults.all.items;
    const RunEvent *event = groups_event_at(self, fault->seq);
    const Fault *disk = event && event->verb == VERB_ABORT ? blame_full_disk(self, fault) : NULL;
    if (disk) return disk;
    while (event && !fault->rule && fault > all && fault[-1].from == fault->from &&
           event[-1].verb == event->verb && event[-1].at.seq == fault[-1].seq)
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

/* Returns the last severe fault of these hosts that began up to record `seq`, or NULL. */
static const Fault *last_fault(const Episodes *self, const HostBits *hosts, uint64_t seq,
                               bool is_wipe)
{
    const FaultList *faults = &self->facts->faults;
    uint32_t end = array_until(&faults->all, seq);
    for (uint32_t i = end; i-- > 0 && i + RECENT_FAULTS >= end;) {
        const Fault *fault = &faults->all.items[i];
        if (is_severe(fault) && concerns(self, fault, hosts) && (!is_wipe || fault->is_final))
            return fault;
    }
    return NULL;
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
    return form == RECORDED_DEGRADED ? !is_severe(fault)
                                     : is_severe(fault) && form != RECORDED_MISCONF;
}

Blame blame_outage(const Assessment *self, const RecordedCause *obstacle)
{
    const Episodes *episodes = self->episodes;
    const FaultList *faults = &episodes->facts->faults;
    const HostBits *culprits = obstacle_culprits(obstacle);
    CauseForm form = obstacle->form;
    HostBits hosts = self->roots;
    Blame blame = {.count = 0};
    bool has_culprit = false;
    hosts_add_all(&hosts, culprits->words);
    if (form == RECORDED_AWAITING_VOTES || form == RECORDED_ELECTION_LOST)
        hosts_add_all(&hosts, obstacle->data.who.words);
    for (uint32_t i = 0; i < episodes->hosts.count; i++) {
        const HostTrack *track = &episodes->hosts.items[i];
        if ((form == RECORDED_NO_MAJORITY && track->role == HOST_OWNER) ||
            (form == RECORDED_NOREPLICAS && hosts_has(&obstacle->data.who, track->primary)))
            bitset_add(hosts.words, i);
    }
    for (uint32_t i = 0; i < faults->active.count && blame.count < BLAMED_MAX; i++) {
        const Fault *fault = &faults->all.items[faults->active.items[i]];
        if (!is_behind(self, fault, &hosts, form)) continue;
        add(episodes, fault, &blame);
        has_culprit |= concerns(episodes, fault, culprits);
    }
    bool is_wipe = form == RECORDED_NEW_IDENTITY;
    if (!has_culprit || is_wipe)
        add(episodes, last_fault(episodes, culprits, episodes->now.seq, is_wipe), &blame);
    /* A delay after the end of a fault still belongs to that fault, unlike a limit that a server has reached. */
    bool is_own = form == RECORDED_OOM || form == RECORDED_PAUSED || form == RECORDED_SCRIPT ||
                  form == RECORDED_LONG_COMMAND;
    return blame.count > 0 || is_own ? blame : harm_at(episodes, episodes->now)->blame;
}

const Fault *blame_loss(const Episodes *self, const RunEvent *loss)
{
    HostBits hosts = hosts_one(loss->rule == SENTENCE_EMPTIED ? loss->other : loss->host);
    const Promotion *won =
        loss->rule == SENTENCE_LOST_BY_CUT || loss->rule == SENTENCE_LOST_BY_FREEZE
            ? failovers_last(&self->facts->failovers, loss->at.seq, loss->other)
            : NULL;
    const Fault *fault = last_fault(self, &hosts, won ? won->seq : loss->at.seq, false);
    return fault && loss->rule != SENTENCE_DROPPED ? origin_of(self, fault) : NULL;
}
