/* closing.c -- This file writes the caption that closes a run: its harm, and the faults and the obstacle behind most of
 * it.
 *
 * It reads only this run, so it can name a fault without which the harm would be the same (see lua/run/trials.h). */
#include "sim/analysis/episodes/caption.h"

#include "sim/analysis/episodes/fault_name.h"
#include "sim/base/hash/hash.h"

#include <string.h>

/* A second fault is named if it has a part in this percentage of the time for which the first is blamed. */
#define SECOND_PERCENT 45U

typedef struct MainCauses {
    const Fault *faults[2]; /* NULL if there are fewer */
    const Harm *longest; /* one with the obstacle that has lasted longest; NULL without an outage */
    const Fault *loss;   /* the failure in loss_blame, unless that is about a mere risk */
    LossBlame loss_blame;
    Sentence loss_rule;
    bool has_lost_keys; /* they outnumber the lost writes */
} MainCauses;

/* --- selecting --- */

/* Returns for how long clients have suffered this harm. Without clients, all time with unserved slots counts. */
static SimSpan weight_of(const Episodes *self, const Harm *harm, const ClientImpact *impact)
{
    Stretch period = harm_period(self, harm);
    SimTime open;
    const Stretches *over =
        outages_of_client(&self->facts->outages, HOST_NONE, self->now.time, &open);
    if (period.to <= period.from || (harm->share == SENTENCE_NONE && !harm->is_felt)) return 0;
    /* Slots that are still unserved matter more than any outage that has ended. */
    if (impact->is_unserved && !impact->is_open)
        return period.to == self->now.time ? period.to - period.from : 0;
    if (impact_is_unnoticed(impact) || !impact->has_requests ||
        (impact->is_open && period.to == self->now.time))
        return period.to - period.from;
    SimSpan ended = stretches_within(over, period.from, period.to);
    if (!impact->is_open) return ended;
    /* The rest of an open outage is that of the requests that still wait. */
    SimTime waiting_since = clock_since(
        self->now.time, clock_since(impact->outage, stretches_within(over, 0, self->now.time)));
    return waiting_since <= period.from ? period.to - period.from
                                        : ended + clock_since(period.to, waiting_since);
}

static bool is_blamed_for_obstacle(const Episodes *self, const Harm *harm, const Fault *fault)
{
    for (uint32_t i = 0; i < harm->blame.count; i++)
        if (&self->facts->faults.all.items[harm->blame.faults[i]] == fault)
            return blame_has_caused(self, harm, fault);
    return false;
}

/* Returns whether two network faults of one kind have the same name. Only that of a cut has both its ends. */
static bool name_same_hosts(const Episodes *self, const Fault *a, const Fault *b)
{
    if (a->rule->port == PORT_ANY && rule_cuts(a->rule))
        return memcmp(a->rule->from, b->rule->from, sizeof(a->rule->from)) == 0 &&
               memcmp(a->rule->to, b->rule->to, sizeof(a->rule->to)) == 0;
    HostBits first = fault_name_hosts(a, &self->facts->outline),
             second = fault_name_hosts(b, &self->facts->outline);
    return hosts_equal(&first, &second);
}

/* Returns whether two faults are of one kind and simultaneous, so that one phrase names both. */
static bool share_phrase(const Episodes *self, const Fault *a, const Fault *b)
{
    if (a->from != b->from ||
        groups_fault_precedes_run(self, a) != groups_fault_precedes_run(self, b))
        return false;
    const RunEvent *first = groups_event_at(self, a->seq), *second = groups_event_at(self, b->seq);
    return first && second && first->verb == second->verb &&
           (a->rule && b->rule ? name_same_hosts(self, a, b) : a->rule == b->rule);
}

static bool is_named_with(const Episodes *self, const Fault *a, const Fault *b)
{
    return a == b || share_phrase(self, a, b);
}

static void select_faults(const Episodes *self, const ClientImpact *impact, MainCauses *causes)
{
    const FaultList *faults = &self->facts->faults;
    size_t size = (faults->all.count + 1) * sizeof(SimSpan);
    SimSpan *spans = mem_alloc(NULL, size), least = 0;
    for (const Harm *harm = self->harms.items; harm < self->harms.items + self->harms.count;
         harm++) {
        SimSpan weight = weight_of(self, harm, impact);
        for (uint32_t i = 0; i < harm->blame.count; i++) spans[harm->blame.faults[i]] += weight;
        if (harm->blame.count == 0)
            least += weight; /* no fault is named if most has other causes */
    }
    for (uint32_t rank = 0; rank < 2; rank++) {
        uint32_t best = 0;
        for (uint32_t i = 0; i < faults->all.count; i++)
            if (spans[i] > spans[best]) best = i;
        if (spans[best] <= least) break;
        causes->faults[rank] = &faults->all.items[best];
        least = spans[best] / 100 * SECOND_PERCENT;
        spans[best] = 0;
        /* The fault behind a loss leaves no room for another second one. */
        const Fault *loss = causes->loss;
        if (!loss || is_named_with(self, loss, causes->faults[0])) continue;
        for (uint32_t i = 0; i < faults->all.count; i++)
            if (!is_named_with(self, loss, &faults->all.items[i])) spans[i] = 0;
    }
    mem_free(NULL, spans, size);
    const Fault *first = causes->faults[0], *second = causes->faults[1];
    if (second && share_phrase(self, first, second)) causes->faults[1] = NULL;
}

/* The reason in a verdict must belong to a fault that the verdict names. */
static bool is_reason_of(const Episodes *self, const Harm *harm, const MainCauses *causes)
{
    const Fault *first = causes->faults[0], *second = causes->faults[1];
    return !first || is_blamed_for_obstacle(self, harm, first) ||
           is_blamed_for_obstacle(self, harm, second);
}

static MainCauses select_causes(const Episodes *self, const ClientImpact *impact)
{
    MainCauses causes = {.longest = NULL};
    SimSpan spans[RECORDED_COUNT] = {0}, most = 0, assessed = 0;
    const RunEvent *loss = event_text_loss(self, (IndexRange){0, self->events.count});
    causes.loss_blame = blame_loss(self, loss);
    causes.loss = causes.loss_blame.is_risk ? NULL : causes.loss_blame.failure;
    select_faults(self, impact, &causes);
    for (const Harm *harm = self->harms.items; harm < self->harms.items + self->harms.count;
         harm++) {
        SimSpan *span = &spans[harm->obstacle.form];
        assessed += weight_of(self, harm, impact);
        if (harm_is_recovery(self, harm)) continue;
        if (is_reason_of(self, harm, &causes)) *span += weight_of(self, harm, impact);
        if (*span <= most) continue;
        most = *span;
        causes.longest = harm;
    }
    /* Slow requests count as harm only once they have ended. An obstacle of the rest is not that of the outage. */
    if (impact->has_requests && 3 * assessed < impact->outage &&
        (impact->is_open || !impact->is_unserved))
        causes.longest = NULL;
    causes.has_lost_keys = impact->lost_keys > impact->discarded;
    causes.loss_rule = loss ? loss->rule : SENTENCE_NONE;
    for (uint32_t i = 0; causes.loss && i < ARRAY_LENGTH(causes.faults); i++) {
        if (causes.faults[i] && share_phrase(self, causes.loss, causes.faults[i]))
            causes.loss = causes.faults[i];
    }
    return causes;
}

static uint64_t hash_fault(const Episodes *self, const Fault *fault)
{
    if (!fault) return 0;
    HostBits hosts = fault_name_hosts(fault, &self->facts->outline);
    return hash_bytes(hash_u64(hash_u64(HASH_START, fault->kind), fault->reason), &hosts,
                      sizeof(hosts));
}

/* The sum of two faults' hashes does not depend on which of them has done more harm. */
VerdictCauses closing_causes(const Episodes *self, const ClientImpact *impact)
{
    MainCauses causes = select_causes(self, impact);
    uint64_t faults = hash_fault(self, causes.faults[0]) + hash_fault(self, causes.faults[1]);
    const char *reason =
        obstacle_reason(causes.longest ? causes.longest->obstacle.form : RECORDED_NONE);
    uint64_t outage = hash_bytes(hash_u64(HASH_START, faults), reason, strlen(reason));
    return (VerdictCauses){outage, causes.loss ? hash_fault(self, causes.loss) : outage};
}

/* --- wording --- */

/* Appends a phrase such as "the crash of n1 at 13.0 s", which includes the same faults of other hosts at that time. */
static void append_fault(const Captioning *captioning, const Fault *fault, Text *out)
{
    const Episodes *self = captioning->episodes;
    const FaultList *faults = &self->facts->faults;
    HostBits who = fault_name_hosts(fault, &self->facts->outline);
    for (const Fault *other = faults->all.items; other < faults->all.items + faults->all.count;
         other++)
        if (!other->rule && share_phrase(self, fault, other)) bitset_add(who.words, other->host);
    uint8_t roles[HOSTS_MAX];
    Text name = {0};
    roles_at(self, fault->seq, roles);
    bool is_initial = groups_fault_precedes_run(self, fault);
    if (is_initial)
        clause_fill(&(Clause){.who = who}, template_text(SENTENCE_THE_EARLIER_FAILURE),
                    captioning->state, roles, &name);
    else fault_name(fault, &who, &self->facts->outline, roles, &name);
    Sentence phrase =
        captioning->out->has_picture || is_initial ? SENTENCE_FAULT_UNDATED : SENTENCE_FAULT_DATED;
    clause_fill(&(Clause){.text = name.chars, .t = fault->from}, template_text(phrase),
                captioning->state, roles, out);
    text_deinit(&name);
}

/* Lists the causes of a loss in the order of their starts, and returns their number. */
static uint32_t append_loss_causes(const Captioning *self, const LossBlame *blame, Text *out)
{
    const Fault *all = self->episodes->facts->faults.all.items, *named[BLAMED_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < blame->faults.count; i++) {
        const Fault *fault = &all[blame->faults.faults[i]];
        uint32_t at = 0;
        while (at < count && !is_named_with(self->episodes, named[at], fault)) at++;
        if (at < count) continue;
        for (count++; at > 0 && named[at - 1] > fault; at--) named[at] = named[at - 1];
        named[at] = fault;
    }
    uint32_t total = count + (hosts_count(&blame->wrong_masterauth) > 0);
    for (uint32_t i = 0; i < total; i++) {
        if (i > 0) text_append(out, i + 1 < total ? ", " : " and ");
        if (i < count) append_fault(self, named[i], out);
        else
            clause_fill(&(Clause){.who = blame->wrong_masterauth, .noun = "nodes"},
                        template_text(SENTENCE_THE_MASTERAUTH), self->state, self->roles, out);
    }
    return total;
}

static void say_causes(const Captioning *self, const MainCauses *causes, bool has_outage)
{
    const Fault *first = causes->faults[0], *second = causes->faults[1];
    CauseForm form = causes->longest ? causes->longest->obstacle.form : RECORDED_NONE;
    const char *reason = obstacle_reason(form);
    Text faults = {0};
    if (first) append_fault(self, second && second < first ? second : first, &faults);
    if (second) text_append(&faults, " and ");
    if (second) append_fault(self, second < first ? first : second, &faults);
    Sentence sentence = *reason ? SENTENCE_CAUSED : SENTENCE_CAUSED_SOMEHOW;
    if (!first) sentence = *reason ? SENTENCE_BECAUSE : SENTENCE_CAUSE_UNKNOWN;
    Clause clause = {.text = text_chars(&faults), .state = reason, .n = second ? 2 : 1};
    /* If one fault has also lost a shard's keys, that matters more than what held up the requests. */
    bool is_one_fault = has_outage && first && !second && causes->loss == first;
    if (is_one_fault && causes->loss_rule == SENTENCE_EMPTIED) sentence = SENTENCE_CAUSED_EMPTY;
    else if (is_one_fault && causes->has_lost_keys && form == RECORDED_STARTING) has_outage = false;
    Clause refused = {.who = self->episodes->cross_slot};
    bool has_cross_slot = hosts_count(&refused.who) > 0;
    if (has_outage && !(has_cross_slot && sentence == SENTENCE_CAUSE_UNKNOWN))
        captioning_say(self, sentence, clause, &self->out->effect);
    if (has_cross_slot) captioning_say(self, SENTENCE_CROSS_SLOT, refused, &self->out->effect);
    text_clear(&faults);
    uint32_t loss_causes = append_loss_causes(self, &causes->loss_blame, &faults);
    if (loss_causes > 1 || (causes->loss && (!has_outage || !is_one_fault))) {
        captioning_say(self, causes->loss ? SENTENCE_LOSS_CAUSED : SENTENCE_RISK_CAUSED,
                       (Clause){.text = faults.chars}, &self->out->effect);
    } else if (causes->loss_rule == SENTENCE_LOST_BY_CUT ||
               causes->loss_rule == SENTENCE_LOST_BY_FREEZE) {
        captioning_say(self, SENTENCE_LOSS_BY_FAILOVER, clause, &self->out->effect);
    }
    text_deinit(&faults);
}

/* Returns whether the memory of each host has only keys that clients see, so that any others must be in its files. */
static bool have_only_files(const Episodes *self, const HostBits *hosts)
{
    const TraceState *state = &self->facts->outline;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (!hosts_has(hosts, i)) continue;
        const HostTrack *track = &self->hosts.items[i];
        if (!state_runs_node(&state->hosts.items[i]) || track->role == HOST_REPLACED ||
            state->hosts.items[i].observed.stranded_keys > 0 ||
            (track->role == HOST_REPLICA && !replication_is_current(self, (HostId)i)))
            return false;
        for (uint32_t k = 0; k < state->hosts.count; k++)
            if (k != i && self->hosts.items[k].role == HOST_OWNER &&
                service_share_slots(state, track->claim, self->hosts.items[k].claim))
                return false;
    }
    return true;
}

static void say_data(const Captioning *self, const ClientImpact *impact)
{
    Text *out = &self->out->event;
    Clause unseen = recorded_unseen_keys(self->state);
    Clause evicted = {.who = self->episodes->evictors, .noun = "nodes"}; /* roles change */
    bool has_evicted = hosts_count(&evicted.who) > 0;
    if (!impact->knows_writes) captioning_join(self, SENTENCE_COST_UNKNOWN, unseen, out);
    else if (impact->lost_keys > impact->discarded)
        captioning_join(self, SENTENCE_KEYS_LOST, (Clause){.n = impact->lost_keys}, out);
    else if (impact->discarded > 0)
        captioning_join(self, SENTENCE_COST_WRITES, (Clause){.n = impact->discarded}, out);
    else if (impact->has_requests && impact->at_risk == 0 && unseen.n == 0 && !has_evicted)
        captioning_join(self, SENTENCE_COST_NO_LOSS, unseen, out);
    if (has_evicted) captioning_join(self, SENTENCE_EVICTED, evicted, out);
    if (unseen.n > 0 && unseen.n >= impact->at_risk)
        captioning_join(self,
                        have_only_files(self->episodes, &unseen.who) ? SENTENCE_KEYS_IN_FILE
                                                                     : SENTENCE_KEYS_UNSEEN,
                        unseen, out);
    else if (impact->at_risk > 0)
        captioning_join(self, SENTENCE_AT_RISK, (Clause){.n = impact->at_risk}, out);
}

/* A running operation closes its slots by itself. */
static void say_open_slots(const Captioning *self, const Verdict *verdict)
{
    Clause clause = {.n = verdict->open_slots,
                     .slot = (uint16_t)bitset_next(verdict->open, SLOT_COUNT, 0)};
    if (clause.n > 0 && self->episodes->open_operations == 0)
        captioning_say(self, clause.n == 1 ? SENTENCE_LEFT_OPEN : SENTENCE_LEFT_OPEN_MANY, clause,
                       &self->out->effect);
}

/* Returns whether the last migration has stopped before the end of its plan, and if so says where. */
static bool say_stopped_migration(const Captioning *self)
{
    const Migrations *migrations = &self->episodes->facts->migrations;
    const SlotMigration *last = migrations_last(migrations, self->at.seq);
    while (last && strcmp(last->name, "fix") == 0)
        last = migrations_last(migrations, last->begin.seq - 1);
    if (!last) return false;
    MigrationCount count = migration_count(last, self->at);
    return count.status == MIGRATION_STOPPED && count.moved < count.planned &&
           captioning_say(self, SENTENCE_UNFINISHED, (Clause){.n = count.moved, .m = count.planned},
                          &self->out->effect);
}

/* An unfinished operation is harm that no request shows. */
static void say_unfinished(const Captioning *self, const Verdict *verdict)
{
    const VerdictOperation *failed = verdict_failed_operation(verdict);
    const PlannedOperation *plan =
        failed ? admin_events_operation(self->episodes, failed->run.seq) : NULL;
    bool has_stopped = say_stopped_migration(self);
    if (plan && plan->restarts > 0)
        captioning_say(self, SENTENCE_ROLL_UNFINISHED,
                       (Clause){.n = hosts_count(&plan->restarted), .m = plan->restarts},
                       &self->out->effect);
    else if (failed && !has_stopped)
        captioning_say(self, SENTENCE_NOT_FINISHED, (Clause){.state = failed->run.name},
                       &self->out->effect);
    say_open_slots(self, verdict);
}

/* Returns whether the slots that are still unserved must be named, because no client shows that the outage goes on. */
static bool has_quiet_outage(const Verdict *verdict)
{
    return verdict->unwritable_slots > 0 && !verdict->impact.is_open;
}

static void say_service(const Captioning *self, const Verdict *verdict, bool has_outage)
{
    const ClientImpact *impact = &verdict->impact;
    Text *out = &self->out->event;
    if (has_quiet_outage(verdict)) {
        captioning_say(self,
                       verdict->unreadable_slots > 0 ? SENTENCE_STILL_UNSERVED
                                                     : SENTENCE_STILL_UNWRITABLE,
                       (Clause){.n = verdict->unwritable_slots}, out);
        if (verdict->refusal.result == RESULT_CLUSTERDOWN && verdict->unwritable_slots < SLOT_COUNT)
            captioning_join(self, SENTENCE_STILL_DOWN,
                            (Clause){.who = hosts_one(verdict->refusal.host)}, out);
    } else if (!impact->has_requests) {
        captioning_say(self, has_outage ? SENTENCE_COST_UNMEASURED : SENTENCE_COST_IDLE,
                       (Clause){0}, out);
    } else if (impact_is_unnoticed(impact) && !impact->is_open) {
        captioning_say(self, SENTENCE_COST_UNNOTICED, (Clause){.t = impact->unserved}, out);
    } else {
        captioning_say(self,
                       impact->is_open ? SENTENCE_COST_OPEN
                       : has_outage    ? SENTENCE_COST_OUTAGE
                                       : SENTENCE_COST_NONE,
                       (Clause){.t = impact->outage}, out);
    }
}

void closing_text(const Captioning *self, const Verdict *verdict)
{
    const Episodes *episodes = self->episodes;
    const ClientImpact *impact = &verdict->impact;
    Caption *out = self->out;
    MainCauses causes = select_causes(episodes, impact);
    bool has_outage = impact_downtime(impact) > 0 || impact->failed > 0 || impact->is_open ||
                      impact->is_unserved || (!impact->has_requests && causes.longest);
    if (episodes->failed_checks > episodes->excused_checks)
        captioning_say(self, SENTENCE_END_FAILED,
                       (Clause){.n = episodes->failed_checks - episodes->excused_checks},
                       &out->event);
    if (verdict->knows_slots) say_service(self, verdict, has_outage);
    say_data(self, impact);
    out->is_harmful =
        has_outage || impact->discarded > 0 || impact->lost_keys > 0 || verdict->has_evicted;
    say_causes(self, &causes, has_outage);
    /* The end card has all of the harm, except for keys that clients do not see and the node that still refuses. */
    if (out->has_picture && out->effect.size > 0 && recorded_unseen_keys(self->state).n == 0 &&
        !has_quiet_outage(verdict)) {
        text_deinit(&out->event);
        out->event = out->effect;
        out->effect = (Text){0};
    } else if (!out->has_picture || out->effect.size == 0) {
        say_unfinished(self, verdict);
    }
}
