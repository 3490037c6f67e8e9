/* lane_procedure.c -- an operation in steps, on the timeline: shard after shard, with what is still planned
 * behind now; and who has taken over from whom. */
#include "viz/model/lanes.h"

#include <stdio.h>
#include <string.h>

#define LATE (250 * SIM_MS) /* what takes longer than guessed moves the plan so far at once */

/* It is seen when a part of it lies in the window; a new step, a new plan, or a delay changes it. */
static const OperationTrack *visible(const LaneWork *work)
{
    const OperationTrack *track = history_procedure(work->history, work->seq);
    if (!track) return NULL;
    bool is_over = track->ended_seq && track->ended_seq <= work->seq;
    return is_over && track->ended < work->from ? NULL : track;
}

uint64_t lanes_procedure_key(const LaneWork *work)
{
    const OperationTrack *track = visible(work);
    if (!track) return 0;
    bool is_over = track->ended_seq && track->ended_seq <= work->seq;
    uint64_t key = track->seq << 20 | (uint64_t)array_until(&track->news, work->seq) << 1 | is_over;
    return key ^ (is_over ? 0 : work->now / LATE << 40);
}

static const char *title_of(const ProcedureModel *procedure)
{
    static const char *const titles[][2] = {
        {"rolling_restart", "Restart"}, {"resize", "Resize"}, {"scale", "Scale"},
        {"replace", "Replace"},         {"drain", "Drain"},   {"spread_zones", "Zones"},
        {"reconcile", "Reconcile"}};
    for (size_t i = 0; i < ARRAY_LENGTH(titles); i++) {
        if (strcmp(titles[i][0], procedure->name) == 0) return titles[i][1];
    }
    return "Operation";
}

/* Steps that have one bar: those of one shard while nodes restart, else each has its own. */
typedef struct Group {
    uint32_t first, end;
    uint16_t shard;
    char text[48];
} Group;

static const char *host_of(const LaneWork *work, HostId host)
{
    return host < work->history->hosts.count ? lane_host(work, host) : "a new node";
}

static void name_step(const LaneWork *work, const ProcedureStep *step, Group *group)
{
    const size_t size = sizeof(group->text);
    const char *host = host_of(work, step->host), *other = host_of(work, step->other);
    switch (step->kind) {
    case STEP_MOVE:
        snprintf(group->text, size, "%u slot%s to %s", step->slots, step->slots == 1 ? "" : "s",
                 other);
        break;
    case STEP_ADD: snprintf(group->text, size, "%s joins", host); break;
    case STEP_FOLLOW: snprintf(group->text, size, "%s syncs", host); break;
    case STEP_REMOVE: snprintf(group->text, size, "%s leaves", host); break;
    case STEP_PROMOTE: snprintf(group->text, size, "%s takes over", host); break;
    case STEP_RESTART: snprintf(group->text, size, "%s restarts", host); break;
    case STEP_OTHER: snprintf(group->text, size, "step %u", group->first + 1); break;
    }
}

static Group group_at(LaneWork *work, const ProcedureModel *procedure, uint32_t first,
                      bool by_shard)
{
    const ProcedureStep *steps = procedure->steps.items;
    Group group = {.first = first, .end = first + 1, .shard = steps[first].shard};
    while (by_shard && group.end < procedure->steps.count && steps[group.end].shard == group.shard)
        group.end++;
    if (by_shard && group.shard == SHARD_NONE) snprintf(group.text, sizeof(group.text), "others");
    else if (by_shard)
        snprintf(group.text, sizeof(group.text), "%s's shard",
                 lane_node(work, work->model->shards.items[group.shard].founder));
    else name_step(work, &steps[first], &group);
    return group;
}

/* The part of a group that is planned, from `at` on; returns where it ends. */
static SimTime add_planned(LaneWork *work, Lane *lane, const ProcedureModel *procedure,
                           const Group *group, SimTime at)
{
    bool is_begun = group->first <= procedure->now;
    SimSpan span = 0;
    for (uint32_t i = group->first; i < group->end; i++) {
        if (i > procedure->now) span += procedure->steps.items[i].guess;
    }
    if (is_begun) { /* what is left of the step under way comes first */
        const ProcedureStep *step = &procedure->steps.items[procedure->now];
        SimTime end = step->begun == SIM_TIME_NEVER ? at : step->begun + step->guess;
        if (end > at) span += end - at;
    }
    if (span == 0 || at > work->options->to) return at + span;
    LaneSpan planned = {.mark = LANE_PLANNED,
                        .from = at,
                        .to = at + span < work->options->to ? at + span : work->options->to,
                        .shard = group->shard,
                        .toward = SHARD_NONE};
    if (!is_begun) snprintf(planned.text, sizeof(planned.text), "%s", group->text);
    array_push(NULL, &lane->spans, planned);
    return at + span;
}

/* Bars too narrow to be told apart become one. Returns whether all that follows is in it. */
static bool add_crowd(LaneWork *work, Lane *lane, const ProcedureModel *procedure,
                      const Group *group, SimTime at)
{
    const LaneOptions *options = work->options;
    SimSpan bin = options->bins > 0 ? (options->to - options->from) / options->bins : 0, span = 0;
    uint32_t steps = procedure->steps.count - group->first;
    for (uint32_t i = group->first; i < procedure->steps.count; i++)
        span += procedure->steps.items[i].guess;
    if (group->first <= procedure->now || span == 0) return false;
    if (span / steps * (group->end - group->first) >= bin) return false;
    LaneSpan rest = {.mark = LANE_PLANNED, .from = at, .shard = SHARD_NONE, .toward = SHARD_NONE};
    rest.to = at + span < options->to ? at + span : options->to;
    if (at >= options->to) return true;
    snprintf(rest.text, sizeof(rest.text), "%u more steps", steps);
    array_push(NULL, &lane->spans, rest);
    return true;
}

static void add_groups(LaneWork *work, Lane *lane, const ProcedureModel *procedure)
{
    bool by_shard = false;
    SimTime planned = work->now;
    for (uint32_t i = 0; i < procedure->steps.count; i++)
        by_shard |= procedure->steps.items[i].kind == STEP_RESTART;
    for (uint32_t i = 0; i < procedure->steps.count;) {
        Group group = group_at(work, procedure, i, by_shard);
        SimTime from = procedure->steps.items[group.first].begun;
        SimTime to = procedure->steps.items[group.end - 1].ended;
        bool is_now = group.first <= procedure->now && procedure->now < group.end;
        if (is_now && procedure->ended) to = procedure->ended;
        if (from != SIM_TIME_NEVER) {
            LaneSpan *span = lane_bar(work, lane, from, to, "%s", group.text);
            if (span) span->shard = group.shard;
            if (span && is_now && procedure->ended && !procedure->done) span->danger = true;
        }
        if (procedure->ended == 0 && add_crowd(work, lane, procedure, &group, planned)) return;
        if (procedure->ended == 0 && group.end > procedure->now)
            planned = add_planned(work, lane, procedure, &group, planned);
        i = group.end;
    }
}

/* --- new owners --- */

/* From whom a node has taken over, by the plan; HOST_NONE: not by plan. */
static HostId before(const ProcedureModel *procedure, HostId host, SimTime at)
{
    for (uint32_t i = 0; i < procedure->steps.count; i++) {
        const ProcedureStep *step = &procedure->steps.items[i];
        bool is_it = step->kind == STEP_PROMOTE && step->host == host;
        if (is_it && step->begun <= at && at <= step->ended) return step->other;
    }
    return HOST_NONE;
}

static void add_owners(LaneWork *work, const ProcedureModel *procedure)
{
    Lane *lane = lane_add(work, "New owners");
    MarkSlice roles = lane_marks(work, MARK_ROLE);
    for (uint32_t i = 0; i < roles.count; i++) {
        const Mark *mark = &roles.items[i];
        if (mark->value != ROLE_PROMOTED || mark->other != NODE_NONE) continue;
        HostId old = before(procedure, mark->host, mark->time);
        if (old == HOST_NONE)
            lane_tick(work, lane, mark->time, "%s takes over", lane_host(work, mark->host));
        else
            lane_tick(work, lane, mark->time, "%s replaces %s", lane_host(work, mark->host),
                      host_of(work, old));
    }
    SimTime at = work->now;
    for (uint32_t i = procedure->now; i < procedure->steps.count && procedure->ended == 0; i++) {
        const ProcedureStep *step = &procedure->steps.items[i];
        if (step->kind == STEP_PROMOTE && i > procedure->now) {
            lane_expect(work, lane, at, "%s to replace %s", host_of(work, step->host),
                        host_of(work, step->other));
            return; /* the next one only */
        }
        if (step->guess == 0) return; /* nobody can say when */
        bool is_now = i == procedure->now && step->begun != SIM_TIME_NEVER;
        SimTime end = is_now ? step->begun + step->guess : at + step->guess;
        if (end > at) at = end;
    }
}

bool lanes_procedure(LaneWork *work)
{
    if (!visible(work)) return false;
    ProcedureModel procedure = {0};
    procedure_at(work->model, work->seq, work->now, &procedure);
    add_groups(work, lane_add(work, "%s", title_of(&procedure)), &procedure);
    add_owners(work, &procedure);
    array_deinit(NULL, &procedure.steps);
    return true;
}
