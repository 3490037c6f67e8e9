/* predicates_admin.c -- This file has the predicates of the sentences on membership, migrations and the operator's tool
 * (claim.h). The name, plan and error of an operation are inputs of the run. Its effect is read from the nodes. */
#include "tests/sentences/claim.h"

#include <stdio.h>
#include <stdlib.h>

#include "sim/config/rule.h"
#include "sim/trace/narration/steps.h"
#include "sim/world/world.h"

#define EACH_INPUT(input, claim)                                                                   \
    const LoggedInput *input = (claim)->log->inputs.items;                                         \
    (input) && (input) < (claim)->log->inputs.items + (claim)->log->inputs.count;                  \
    (input)++

/* --- membership --- */

static bool is_first_start(const HostSample *before, const HostSample *after)
{
    return change_is_start(before, after) && before->status == PROCESS_ABSENT;
}

VERB_HOLDS(NEW)
{
    HostMask hosts = claim_find(claim, is_first_start).hosts;
    return who_is(claim, hosts) && count_is(claim->text.n, mask_count(hosts));
}

static bool has_met(const HostSample *before, const HostSample *after)
{
    return sample_has_process(before) && mask_count(before->table.known) == 1 &&
           mask_count(after->table.known) > 1;
}

static bool has_joined(const HostSample *before, const HostSample *after)
{
    return has_met(before, after) && after->slot_count == 0;
}

/* clang-format off */
VERB_HOLDS(MEET) { return who_is_among(claim, claim_find(claim, has_met).hosts); }
VERB_HOLDS(JOIN) { return who_is_among(claim, claim_find(claim, has_joined).hosts); }
/* clang-format on */

SENTENCE_HOLDS(RULE_JOIN)
{
    Changes changes = claim_find(claim, has_joined);
    return changes.hosts && rule_on(&changes.samples.items[0]->rules, RULE_GOSSIP_SECTION);
}

static bool has_new_primary(const HostSample *before, const HostSample *after)
{
    return after->primary != HOST_NONE && after->primary != before->primary;
}

static bool has_adopted(const HostSample *before, const HostSample *after)
{
    if (!has_new_primary(before, after) || before->is_primary) return false;
    for (EACH_HOST(host, before->table.known & ~before->table.suspected))
        if (before->table.primaries[host] == after->primary) return false;
    return true;
}

/* clang-format off */
VERB_HOLDS(FOLLOW)         { return claim_has_followed(claim, has_new_primary); }
VERB_HOLDS(ADOPT)          { return claim_has_followed(claim, has_adopted); }
/* clang-format on */

VERB_HOLDS(FORGET)
{
    HostMask forgotten = 0, forgetting = 0;
    claim->last_event = claim->end.time;
    for (uint32_t i = 0; i < claim->now.next; i++) {
        const HostSample *after = claim->log->samples.items[i], *before = after->before;
        /* Only the next event shows that the node was not reset. */
        if (!before || after->at.last.time + SAMPLE_SPACING < claim->begin.time) continue;
        HostMask removed = (before->table.known & ~after->table.known) |
                           (before->table.old_ids & ~after->table.old_ids);
        if (!claim_select(&claim->text.who, removed) || mask_count(after->table.known) == 1)
            continue;
        forgotten |= removed;
        forgetting |= mask_of(after->host);
    }
    claim->roles[NOUN_PRIMARY] |= cluster_select(&claim->first, sample_is_voter);
    return who_is_among(claim, forgotten) && other_is_among(claim, forgetting);
}

static bool has_left(const HostSample *before, const HostSample *after)
{
    bool is_reset = sample_has_process(before) && mask_count(before->table.known) > 1 &&
                    mask_count(after->table.known) == 1;
    return is_reset || (change_is_exit(before, after) && !after->has_power);
}

/* A node leaves by a reset, or is switched off by an operation that removes it. */
VERB_HOLDS(LEAVE)
{
    Changes changes = claim_find(claim, has_left);
    HostMask hosts = 0;
    for (uint32_t i = 0; i < changes.samples.count; i++)
        if (changes.samples.items[i]->has_power || claim_has_steps(claim))
            hosts |= mask_of(changes.samples.items[i]->host);
    claim->least = 1;
    return who_is_among(claim, hosts);
}

/* --- rolling restarts --- */

static bool is_planned_stop(const HostSample *before, const HostSample *after)
{
    return change_is_exit(before, after) && !after->is_commanded && !after->has_failed;
}

/* An operation has shut the subjects down, each after the one before had started again. With a version, those that have
 * started have changed to it. */
VERB_HOLDS(ROLL)
{
    Changes changes = claim_find(claim, is_planned_stop);
    uint32_t upgraded = 0;
    for (uint32_t i = 0; i < changes.samples.count; i++) {
        const HostSample *stop = changes.samples.items[i];
        SimTime until = i + 1 < changes.samples.count ? changes.samples.items[i + 1]->at.last.time
                                                      : claim->end.time;
        const HostSample *start = claim_find_last(claim, stop->host, until, change_is_start);
        if (!start || start->at.last.time < stop->at.last.time) {
            if (i + 1 < changes.samples.count) return false;
            continue;
        }
        if (!text_is(claim->text.state, "%s",
                     profile_name(profile_nearest(rules_release(&start->rules)))))
            return false;
        upgraded +=
            !release_same_line(rules_release(&start->rules), rules_release(&stop->before->rules));
    }
    return claim_has_steps(claim) && who_is(claim, changes.hosts) &&
           count_is(claim->text.n, changes.samples.count) &&
           (!claim->text.state.chars || upgraded > 0);
}

/* clang-format off */
SENTENCE_HOLDS(ROLL_VERSION)      { return verb_holds_ROLL(claim); }
/* clang-format on */

/* --- operations --- */

static bool is_news(const LoggedInput *input, OperationNews kind)
{
    return input->command.kind == CMD_OPERATION && input->command.u.operation.news == kind;
}

static const LoggedInput *related(const Claim *claim, const LoggedInput *input, OperationNews kind)
{
    return claim_operation(claim, input->command.u.operation.number, kind, claim->end);
}

/* Returns the last operation with this name that has run during the period, or NULL. */
static const LoggedInput *find_running(const Claim *claim, const char *name)
{
    const LoggedInput *found = NULL;
    for (EACH_INPUT(input, claim)) {
        if (!is_news(input, OPERATION_BEGINS) || moment_is_after(input->at.first, claim->end) ||
            strcmp(input->text, name) != 0)
            continue;
        const LoggedInput *end = related(claim, input, OPERATION_ENDS);
        if (!end || !moment_is_after(claim->begin, end->at.last)) found = input;
    }
    return found;
}

/* A caption has the name of a host where the tool prints a node ID. */
static bool contains(const Claim *claim, const char *text, Slice part)
{
    char plain[512];
    snprintf(plain, sizeof(plain), "%.*s", (int)part.size, part.chars ? part.chars : "");
    if (!part.chars || (part.size > 0 && strstr(text, plain))) return true;
    char *last = strrchr(plain, ' ');
    if (last) last[strcspn(last, "\"")] = '\0'; /* the name can end a quoted reply */
    for (EACH_HOST(host, last ? claim->now.nodes : 0)) {
        if (strcmp(last + 1, sim_host_name(claim->log->sim, host)) != 0) continue;
        snprintf(last + 1, sizeof(plain) - (size_t)(last + 1 - plain), "%.16s",
                 sim_node_id(claim->log->sim, claim->first.hosts[host]->identity));
        return strstr(text, plain) != NULL;
    }
    return false;
}

static bool is_failure(const Claim *claim, const LoggedInput *input)
{
    return is_news(input, OPERATION_ENDS) && !input->command.u.operation.done &&
           claim_covers(claim, input->at);
}

/* A caption names the tool where the error says that the operator was killed. */
static bool has_printed_error(const Claim *claim, const LoggedInput *end)
{
    if (strcmp(end->text, OPERATION_KILLED) != 0)
        return contains(claim, end->text, claim->text.text);
    bool is_cli = steps_is_of_redis_cli(trace_text(related(claim, end, OPERATION_BEGINS)->text));
    return text_is(claim->text.text, "%s was killed", is_cli ? "`redis-cli`" : "its script");
}

VERB_HOLDS(ERROR)
{
    for (EACH_INPUT(input, claim))
        if (is_failure(claim, input) && has_printed_error(claim, input) &&
            text_is(claim->text.state, "%s", related(claim, input, OPERATION_BEGINS)->text))
            return true;
    return false;
}

VERB_HOLDS(REFUSE)
{
    claim->last_event = claim->end.time;
    for (EACH_INPUT(input, claim)) {
        const char *reply = NULL;
        if (input->command.kind == CMD_CALL && !moment_is_after(input->at.first, claim->end) &&
            who_is_among(claim, mask_of(input->command.host)) &&
            contains(claim, input->text, claim->text.state) &&
            sim_call_status(claim->log->sim, input->command.u.number, &reply) == CALL_DONE &&
            strstr(reply, "ERR") && contains(claim, reply, claim->text.text))
            return true;
    }
    return false;
}

SENTENCE_HOLDS(RULE_FIX)
{
    return find_running(claim, "fix");
}

VERB_HOLDS(FIX)
{
    for (EACH_INPUT(input, claim))
        claim->most += is_news(input, OPERATION_BEGINS) && claim_covers(claim, input->at) &&
                       strcmp(input->text, "fix") == 0;
    return claim->most > 0;
}

static bool has_open_slot(const HostSample *host)
{
    return sample_has_process(host) && host->open_count > 0;
}

SENTENCE_HOLDS(NONE_OPEN)
{
    const LoggedInput *begun = find_running(claim, "fix");
    if (!begun) return false;
    ClusterSample then = cluster_at(claim->log, begun->at.last, true);
    return cluster_select(&then, has_open_slot) == 0;
}

SENTENCE_HOLDS(NOT_FINISHED)
{
    claim->begin = (Moment){0, 0};
    return verb_holds_ERROR(claim);
}

/* --- the course of a rolling restart --- */

/* Returns the first list of steps of the rolling restart to which the input belongs, or NULL. */
static const LoggedInput *restart_plan_of(const Claim *claim, const LoggedInput *news)
{
    if (strcmp(related(claim, news, OPERATION_BEGINS)->text, "rolling_restart") != 0) return NULL;
    for (EACH_INPUT(input, claim))
        if (is_news(input, OPERATION_LISTS) &&
            input->command.u.operation.number == news->command.u.operation.number)
            return input;
    return NULL;
}

static uint32_t count_planned_restarts(const LoggedInput *plan)
{
    uint32_t count = 0;
    for (const char *at = plan->text; (at = strstr(at, "restart\t")) != NULL; at++) count++;
    return count;
}

/* Returns the hosts that have started between the plan and `end`; with `needs_stop`, only after a planned stop. */
static HostMask find_restarted(const Claim *claim, const LoggedInput *plan, const LoggedInput *end,
                               bool needs_stop)
{
    HostMask hosts = 0;
    for (EACH_HOST(host, claim->now.nodes)) {
        const HostSample *start = claim_find_last(claim, host, end->at.last.time, change_is_start);
        const HostSample *stop = claim_find_last(claim, host, end->at.last.time, is_planned_stop);
        bool is_planned = start && stop && stop->at.last.time >= plan->at.last.time &&
                          stop->at.last.time < start->at.last.time && !start->is_commanded;
        if (start && start->at.last.time >= plan->at.last.time && (is_planned || !needs_stop))
            hosts |= mask_of(host);
    }
    return hosts;
}

VERB_HOLDS(ROLL_BEGIN)
{
    claim->last_event = claim->end.time;
    for (EACH_INPUT(input, claim))
        if (is_news(input, OPERATION_LISTS) && claim_covers(claim, input->at) &&
            restart_plan_of(claim, input) == input &&
            count_is(claim->text.n, count_planned_restarts(input)))
            return true;
    return false;
}

VERB_HOLDS(ROLL_END)
{
    claim->last_event = claim->end.time;
    for (EACH_INPUT(input, claim)) {
        if (!is_news(input, OPERATION_ENDS) || !input->command.u.operation.done ||
            !claim_covers(claim, input->at))
            continue;
        const LoggedInput *plan = restart_plan_of(claim, input);
        if (plan && time_is(claim->text.t, input->at.last.time - plan->at.last.time, 0) &&
            mask_count(find_restarted(claim, plan, input, false)) >= count_planned_restarts(plan))
            return true;
    }
    return false;
}

SENTENCE_HOLDS(ROLL_STOPS)
{
    for (EACH_INPUT(input, claim)) {
        const LoggedInput *plan = is_failure(claim, input) ? restart_plan_of(claim, input) : NULL;
        if (plan && has_printed_error(claim, input) &&
            count_is(claim->text.m, count_planned_restarts(plan)) &&
            count_is_within(claim->text.n, mask_count(find_restarted(claim, plan, input, true)),
                            mask_count(find_restarted(claim, plan, input, false))))
            return true;
    }
    return false;
}

SENTENCE_HOLDS(ROLL_UNFINISHED)
{
    claim->begin = (Moment){0, 0};
    return sentence_holds_ROLL_STOPS(claim);
}

/* --- migrations --- */

/* The sum of some plans, and of the slots that their targets have taken. */
typedef struct Progress {
    uint32_t plans, planned, moved, reported;
    uint32_t disputed; /* the moved slots that another operation has finished or taken away */
    uint32_t finished; /* like `planned`, but with the moved slots of a plan that has succeeded */
    HostMask sources, targets;
    uint64_t most_keys,
        written; /* the keys in the moved slots, and the writes of clients to those meanwhile */
    bool is_atomic, has_stopped, is_running;
    SimTime begin, last_move, end;
} Progress;

static uint64_t count_writes(const Claim *claim, const uint64_t *slots, SimTime from, SimTime to)
{
    uint64_t count = 0;
    for (uint32_t i = 0; i < claim->log->requests.count; i++) {
        const LoggedRequest *request = &claim->log->requests.items[i];
        count += !request->is_read && request->begun <= to && request->ended.last.time >= from &&
                 bitset_has(slots, request->slot);
    }
    return count;
}

/* Reads a plan such as "0-99=0>3 5462=1>3". */
static Progress read_plan(const char *text, uint64_t *slots)
{
    Progress plan = {.plans = 1};
    for (char *rest; *text; text = rest + (*rest == ' ')) {
        uint32_t first = (uint32_t)strtoul(text, &rest, 10);
        uint32_t last = *rest == '-' ? (uint32_t)strtoul(rest + 1, &rest, 10) : first;
        plan.sources |= mask_of((uint32_t)strtoul(rest + 1, &rest, 10));
        plan.targets |= mask_of((uint32_t)strtoul(rest + 1, &rest, 10));
        plan.planned += last - first + 1;
        bitset_add_range(slots, first, last + 1);
    }
    return plan;
}

static bool is_reported_by(const LoggedInput *plan, const LoggedMove *move)
{
    uint32_t number = plan->command.u.operation.number;
    return move->reporters[0] == number || move->reporters[1] == number;
}

static bool is_fixed(const Claim *claim, const LoggedMove *move)
{
    const LoggedInput *begun =
        claim_operation(claim, move->reporters[0], OPERATION_BEGINS, claim->end);
    return move->reporters[0] && begun && strcmp(begun->text, "fix") == 0;
}

static bool is_undone(const Claim *claim, const LoggedMove *move, Moment at)
{
    const HostSample *target = cluster_at(claim->log, at, true).hosts[move->to];
    return sample_has_process(target) && target->is_primary &&
           !bitpool_has(claim->log->sim->slots, target->slots, move->slot);
}

/* An import takes a slot from its owner, even if the plan names a primary that has been replaced. */
static HostMask actual_sources(const Claim *claim, const AtomicCall *call, HostMask sources)
{
    ClusterSample then = cluster_at(claim->log, (Moment){UINT64_MAX, call->time}, true);
    HostId owners[SLOT_COUNT];
    cluster_owners(&then, owners);
    HostMask owner = mask_of(owners[call->slot]), replaced = 0;
    for (EACH_HOST(host, sources))
        replaced |= mask_of(then.hosts[host]->primary) & owner ? mask_of(host) : 0;
    return replaced && !(sources & owner) ? (sources & ~replaced) | owner : sources;
}

/* Counts the moves until the operation ends or plans again. One with steps may move other slots than it has planned. */
static Progress progress_of(const Claim *claim, const LoggedInput *input)
{
    uint64_t planned[LOGGED_WORDS] = {0}, moved[LOGGED_WORDS] = {0};
    Progress plan = read_plan(input->text, planned);
    const LoggedInput *end = related(claim, input, OPERATION_ENDS),
                      *next = related(claim, input, OPERATION_PLANS);
    SimTime from = input->at.last.time, to = next != input ? next->at.last.time
                                             : end         ? end->at.last.time
                                                           : claim->end.time;
    bool has_steps = related(claim, input, OPERATION_LISTS) != NULL;
    for (uint32_t i = 0; i < claim->log->moves.count; i++) {
        const LoggedMove *move = &claim->log->moves.items[i];
        if (move->at.last.time < from || move->at.last.time > to ||
            !(plan.targets & mask_of(move->to)) ||
            !(has_steps || bitset_has(planned, move->slot)) || bitset_has(moved, move->slot) ||
            (move->reporters[0] && !is_reported_by(input, move) && !is_fixed(claim, move)))
            continue;
        bitset_add(moved, move->slot);
        plan.moved++;
        plan.reported += is_reported_by(input, move) && move->reported_at <= to;
        plan.disputed += end && !is_reported_by(input, move) &&
                         (is_fixed(claim, move) || is_undone(claim, move, end->at.last));
        plan.most_keys += move->keys;
        plan.sources |= has_steps ? mask_of(move->from) : 0;
        plan.last_move = move->at.last.time;
    }
    for (uint32_t i = 0; i < claim->log->atomic_calls.count; i++) {
        const AtomicCall *call = &claim->log->atomic_calls.items[i];
        if (call->time < from || call->time > to || !bitset_has(planned, call->slot) ||
            !(plan.targets & mask_of(call->target)))
            continue;
        plan.is_atomic = true;
        /* The target finds the source only when the command has arrived. */
        if (call->is_import && call->time < to)
            plan.sources = actual_sources(claim, call, plan.sources);
    }
    plan.written = count_writes(claim, moved, from, to);
    plan.begin = from;
    plan.end = to;
    plan.has_stopped = end && !end->command.u.operation.done;
    plan.is_running = !end && next == input;
    plan.finished = end && !plan.has_stopped ? plan.moved : plan.planned;
    return plan;
}

typedef enum PlanEvent { PLAN_BEGINS, PLAN_RUNS, PLAN_FINISHES, PLAN_STOPS } PlanEvent;

static bool has_event(const Claim *claim, const LoggedInput *input, const Progress *plan,
                      PlanEvent event)
{
    const LoggedInput *end = related(claim, input, OPERATION_ENDS);
    bool is_current = !end || !moment_is_after(claim->begin, end->at.last);
    if (event == PLAN_BEGINS) return claim_covers(claim, input->at);
    if (event == PLAN_STOPS) return plan->has_stopped && is_current;
    bool is_reported = plan->reported == plan->planned || (end && !plan->has_stopped);
    if (event == PLAN_FINISHES)
        return is_current && plan->moved > 0 &&
               (is_reported || (plan->is_atomic && plan->moved == plan->planned));
    return is_current || plan->last_move >= claim->begin.time;
}

static Progress sum_plans(Claim *claim, PlanEvent event)
{
    Progress sum = {0};
    for (EACH_INPUT(input, claim)) {
        if (!is_news(input, OPERATION_PLANS) || moment_is_after(input->at.first, claim->end) ||
            !*input->text)
            continue;
        Progress plan = progress_of(claim, input);
        if (!has_event(claim, input, &plan, event)) continue;
        sum.plans++;
        sum.planned += plan.planned;
        sum.moved += plan.moved;
        sum.disputed += plan.disputed;
        sum.finished += plan.finished;
        sum.sources |= plan.sources;
        sum.targets |= plan.targets;
        sum.most_keys += plan.most_keys;
        sum.written += plan.written;
        if (sum.plans == 1) sum.begin = plan.begin;
        if (plan.last_move > sum.last_move) sum.last_move = plan.last_move;
        if (plan.end > sum.end) sum.end = plan.end;
        sum.is_atomic |= plan.is_atomic;
        sum.is_running |= plan.is_running;
    }
    claim->roles[NOUN_PRIMARY] |= sum.sources | sum.targets;
    claim->last_event = claim->end.time;
    return sum;
}

/* Sums the slots that nodes have taken since the last plan or operation ended, or else since `fix` began. */
static Progress sum_unplanned(const Claim *claim, const LoggedInput *fix)
{
    const LoggedInput *last = fix ? fix : claim_operation(claim, 0, OPERATION_ENDS, claim->begin);
    Progress sum = {0};
    for (uint32_t i = 0; i < claim->log->moves.count; i++) {
        const LoggedMove *move = &claim->log->moves.items[i];
        if (moment_is_after(move->at.first, claim->end) ||
            (last && moment_is_after(last->at.last, move->at.last)) ||
            (!fix && move->from == HOST_NONE) ||
            !claim_select(&claim->text.other, mask_of(move->to)))
            continue;
        sum.moved++;
        sum.targets |= mask_of(move->to);
        sum.most_keys += move->keys;
    }
    sum.written = sum.most_keys;
    sum.begin = last ? last->at.last.time : 0;
    sum.end = claim->end.time;
    return sum;
}

/* An atomic migration is told by itself if its slots are also in a plan that has stopped. */
static bool is_atomic_call(const Claim *claim)
{
    for (uint32_t i = 0; i < claim->log->atomic_calls.count; i++) {
        const AtomicCall *call = &claim->log->atomic_calls.items[i];
        if (call->time > claim->end.time || !count_is(claim->text.n, call->count)) continue;
        ClusterSample then = cluster_at(claim->log, (Moment){UINT64_MAX, call->time}, true);
        HostId owners[SLOT_COUNT];
        cluster_owners(&then, owners);
        if (who_is_among(claim, mask_of(owners[call->slot]))) return true;
    }
    return false;
}

VERB_HOLDS(MIGRATE)
{
    Progress sum = sum_plans(claim, PLAN_BEGINS);
    if (sum.plans == 0)
        return is_atomic_call(claim) ||
               (count_is_within(claim->text.n, 1, sum_unplanned(claim, NULL).moved) &&
                sentence_holds_MIGRATE_UNPLANNED(claim));
    return (count_is(claim->text.n, sum.planned) || count_is(claim->text.n, sum.finished)) &&
           count_is(claim->text.m, sum.plans) && who_is(claim, sum.sources) &&
           claim_names(claim, &claim->text.other, sum.targets, sum.targets);
}

/* clang-format off */
SENTENCE_HOLDS(MIGRATE_SEVERAL) { return verb_holds_MIGRATE(claim); }
SENTENCE_HOLDS(MIGRATE_ATOMIC)  { return sum_plans(claim, PLAN_RUNS).is_atomic && verb_holds_MIGRATE(claim); }
SENTENCE_HOLDS(MIGRATE_LABEL)   { return verb_holds_MIGRATE(claim) || sentence_holds_MIGRATE_UNPLANNED(claim); }
SENTENCE_HOLDS(BY_SNAPSHOT)     { return sum_plans(claim, PLAN_RUNS).is_atomic; }
/* clang-format on */

SENTENCE_HOLDS(MIGRATE_UNPLANNED)
{
    HostMask sources = 0, targets = 0;
    for (uint32_t i = claim->first.next; i < claim->now.next; i++) {
        const HostSample *host = claim->log->samples.items[i];
        for (uint32_t k = 0; k < host->open_count; k++) {
            sources |= mask_of(host->open[k].is_importing ? host->open[k].peer : host->host);
            targets |= mask_of(host->open[k].is_importing ? host->host : host->open[k].peer);
        }
    }
    for (uint32_t i = 0; i < claim->log->moves.count; i++) {
        const LoggedMove *move = &claim->log->moves.items[i];
        sources |= claim_covers(claim, move->at) ? mask_of(move->from) : 0;
        targets |= claim_covers(claim, move->at) ? mask_of(move->to) : 0;
    }
    claim->last_event = claim->end.time;
    return who_is_among(claim, sources) && other_is_among(claim, targets);
}

/* Returns whether a node had a slot open before the period began. */
static bool was_left_open(const Claim *claim)
{
    for (EACH_HOST(host, cluster_running(&claim->first)))
        if (claim->first.hosts[host]->open_count > 0) return true;
    return false;
}

SENTENCE_HOLDS(FIX_ASSIGNS)
{
    const LoggedInput *fix = find_running(claim, "fix");
    Progress sum = sum_unplanned(claim, fix);
    return (fix || was_left_open(claim)) && count_is_within(claim->text.n, 1, sum.moved) &&
           other_is_among(claim, sum.targets);
}

/* Keys that clients write meanwhile can reach the target without a migration. */
static bool has_received(const Claim *claim, Progress sum, uint32_t least)
{
    PrintedTime span = claim->text.t;
    return other_is_among(claim, sum.targets) && count_is_within(claim->text.n, least, sum.moved) &&
           count_is_within(claim->text.m, clock_since(sum.most_keys, sum.written), sum.most_keys) &&
           (!span.is_given || (span.most >= clock_since(sum.last_move, sum.begin) &&
                               span.least <= sum.end - sum.begin));
}

/* Without a plan, some of the slots may belong to one that runs at the same time. */
VERB_HOLDS(MIGRATED)
{
    Progress planned = sum_plans(claim, PLAN_FINISHES),
             other = sum_unplanned(claim, find_running(claim, "fix"));
    if (planned.plans > 0 && has_received(claim, planned, planned.moved)) return true;
    Progress running = sum_plans(claim, PLAN_RUNS);
    bool has_plan = running.plans > 0;
    /* Without a count, the slots must have gone to a node that is no target of a running plan. */
    if (!claim->text.n.is_given && planned.plans == 0 && has_plan &&
        (other.targets & ~running.targets) == 0)
        return false;
    return (planned.plans == 0 || claim->text.n.value == 1 || is_atomic_call(claim)) &&
           has_received(claim, other, has_plan ? 1 : other.moved);
}

/* Counts the slots that moved between two plans. Of those, *kept are still with a target of
 * the first plan when the second begins. */
static uint32_t count_between(const Claim *claim, const LoggedInput *first, const LoggedInput *next,
                              uint32_t *kept)
{
    uint64_t unused[LOGGED_WORDS] = {0}, seen[LOGGED_WORDS] = {0};
    HostMask targets = read_plan(first->text, unused).targets;
    ClusterSample then = cluster_at(claim->log, next->at.last, true);
    HostId owners[SLOT_COUNT];
    uint32_t count = 0;
    cluster_owners(&then, owners);
    *kept = 0;
    for (uint32_t i = 0; i < claim->log->moves.count; i++) {
        const LoggedMove *move = &claim->log->moves.items[i];
        if (move->at.last.time < first->at.last.time || move->at.last.time > next->at.last.time ||
            bitset_has(seen, move->slot))
            continue;
        bitset_add(seen, move->slot);
        count++;
        *kept += owners[move->slot] == move->to && targets & mask_of(move->to) &&
                 is_reported_by(first, move);
    }
    return count;
}

/* Whether {n} of {m} are the slots of a plan with this event, together with those since an earlier one that stopped. */
static bool counts_all_parts(Claim *claim, PlanEvent event)
{
    for (EACH_INPUT(input, claim)) {
        if (!is_news(input, OPERATION_PLANS) || moment_is_after(input->at.first, claim->end) ||
            !*input->text)
            continue;
        Progress plan = progress_of(claim, input);
        if (event == PLAN_RUNS ? plan.is_running : !has_event(claim, input, &plan, event)) continue;
        uint32_t own = event == PLAN_BEGINS ? 0 : plan.moved, least, most;
        for (const LoggedInput *first = claim->log->inputs.items; first < input; first++) {
            if (!is_news(first, OPERATION_PLANS) || !*first->text) continue;
            Progress stopped = progress_of(claim, first);
            if (!stopped.has_stopped) continue;
            most = count_between(claim, first, input, &least);
            if (count_is_within(claim->text.n, least + own - (own ? plan.disputed : 0),
                                most + own) &&
                (count_is(claim->text.m, stopped.planned) ||
                 count_is_within(claim->text.m, least + plan.planned, most + plan.planned)))
                return true;
        }
    }
    return false;
}

/* clang-format off */
SENTENCE_HOLDS(MIGRATE_RESUMES) { return counts_all_parts(claim, PLAN_BEGINS); }
SENTENCE_HOLDS(RESUMED_LABEL)   { return counts_all_parts(claim, PLAN_BEGINS); }
SENTENCE_HOLDS(RESUMED_ENDS)    { return counts_all_parts(claim, PLAN_FINISHES); }
/* clang-format on */

VERB_HOLDS(INTERRUPT)
{
    Progress sum = sum_plans(claim, PLAN_STOPS);
    if (counts_all_parts(claim, PLAN_STOPS)) return true;
    if (!claim->text.n.is_given && sentence_holds_INTERRUPT_UNPLANNED(claim))
        return true; /* the label */
    return sum.plans > 0 && count_is_within(claim->text.n, sum.moved - sum.disputed, sum.moved) &&
           count_is(claim->text.m, sum.planned);
}

SENTENCE_HOLDS(INTERRUPT_REASON)
{
    return verb_holds_INTERRUPT(claim) && verb_holds_ERROR(claim);
}

static bool abandons_open_slot(const HostSample *before, const HostSample *after)
{
    return before->open_count > 0 &&
           (change_is_exit(before, after) || after->open_count < before->open_count);
}

SENTENCE_HOLDS(INTERRUPT_UNPLANNED)
{
    bool has_ended =
        claim_find(claim, abandons_open_slot).hosts || claim_find(claim, change_is_exit).hosts;
    return has_ended && count_is(claim->text.n, sum_unplanned(claim, NULL).moved);
}

SENTENCE_HOLDS(UNFINISHED)
{
    for (EACH_INPUT(input, claim)) {
        if (!is_news(input, OPERATION_PLANS)) continue;
        Progress plan = progress_of(claim, input);
        if (plan.has_stopped &&
            count_is_within(claim->text.n, plan.moved - plan.disputed, plan.moved) &&
            count_is(claim->text.m, plan.planned))
            return true;
    }
    return counts_all_parts(claim, PLAN_RUNS); /* any plan that has ended */
}

static uint32_t find_open_slots(const Claim *claim, uint64_t *slots)
{
    for (EACH_HOST(number, cluster_select(&claim->now, has_open_slot))) {
        const HostSample *host = claim->now.hosts[number];
        for (uint32_t i = 0; i < host->open_count; i++) bitset_add(slots, host->open[i].slot);
    }
    return bitset_count(slots, LOGGED_WORDS);
}

SENTENCE_HOLDS(LEFT_OPEN)
{
    uint64_t slots[LOGGED_WORDS] = {0};
    return find_open_slots(claim, slots) == 1 &&
           count_is(claim->text.slot, bitset_next(slots, SLOT_COUNT, 0));
}

SENTENCE_HOLDS(LEFT_OPEN_MANY)
{
    uint64_t slots[LOGGED_WORDS] = {0};
    return count_is(claim->text.n, find_open_slots(claim, slots));
}

/* --- rules of migrations --- */

SENTENCE_HOLDS(NONE_LEFT_OPEN)
{
    uint64_t slots[LOGGED_WORDS] = {0};
    return sum_plans(claim, PLAN_STOPS).is_atomic && find_open_slots(claim, slots) == 0;
}

SENTENCE_HOLDS(KEY_BY_KEY)
{
    Claim whole = *claim;
    whole.first = (ClusterSample){.log = claim->log};
    Progress sum = sum_plans(claim, PLAN_RUNS);
    return !sum.is_atomic && sentence_holds_MIGRATE_UNPLANNED(&whole);
}

/* Returns the state when the last migration of the period stopped with this text in its error, or one without hosts. */
static ClusterSample at_failure(const Claim *claim, const char *part)
{
    ClusterSample then = {.log = claim->log};
    for (EACH_INPUT(input, claim))
        if (is_failure(claim, input) && strstr(input->text, part))
            then = cluster_at(claim->log, input->at.last, true);
    return then;
}

SENTENCE_HOLDS(INFORMS_ALL)
{
    ClusterSample then = at_failure(claim, "SETSLOT");
    for (EACH_HOST(host, then.nodes)) {
        const HostSample *exit = claim_find_last(claim, host, then.time, change_is_exit);
        if (exit || !(cluster_responsive(&then) & mask_of(host)) || then.hosts[host]->condition)
            return true;
    }
    return false;
}

SENTENCE_HOLDS(SETSLOT_WAITS)
{
    ClusterSample then = at_failure(claim, "NOREPLICAS");
    for (EACH_HOST(host, cluster_select(&then, sample_is_voter)))
        if (rule_on(&then.hosts[host]->rules, RULE_SETSLOT_REPLICATED) &&
            cluster_replicas_of(&then, host))
            return true;
    return false;
}
