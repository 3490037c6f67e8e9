/* procedure.c -- see procedure.h. */
#include "viz/scene/procedure.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/scene/markup.h"
#include "viz/scene/panel.h"
#include "viz/scene/shard.h"

#include <string.h>

/* ---- which one ---- */

/* A broken one stays until the lesson goes on, so that somebody can go on with it. */
const ProcedureModel *procedure_now(const Model *model)
{
    const ProcedureModel *procedure = &model->procedure;
    if (procedure->seq == 0 || procedure->steps.count == 0) return NULL;
    if (procedure->ended == 0) return procedure;
    bool stays = procedure->done ? model->time < procedure->ended + PROCEDURE_STAYS
                                 : model->state.step_seq < procedure->ended_seq;
    return stays ? procedure : NULL;
}

const ProcedureModel *procedure_shown(const Model *model, const UiState *ui)
{
    return panel_is_truth(model, ui) ? procedure_now(model) : NULL;
}

uint32_t procedure_shards(const Model *model, uint16_t shards[2])
{
    const ProcedureModel *procedure = procedure_now(model);
    uint32_t count = 0;
    if (!procedure || procedure->now >= procedure->steps.count) return 0;
    const ProcedureStep *step = &procedure->steps.items[procedure->now];
    if (step->shard != SHARD_NONE) shards[count++] = step->shard;
    if (step->kind != STEP_MOVE || step->host >= model->hosts.count) return count;
    uint16_t source = model->hosts.items[step->host].shard;
    if (source != SHARD_NONE && source != step->shard) shards[count++] = source;
    return count;
}

/* ---- numbers ---- */

static uint32_t count_of(const ProcedureModel *procedure, StepKind kind)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < procedure->steps.count; i++)
        count += procedure->steps.items[i].kind == kind;
    return count;
}

bool procedure_restarts(const ProcedureModel *procedure)
{
    return count_of(procedure, STEP_RESTART) > 0;
}

bool procedure_counts(const ProcedureModel *procedure, uint32_t step)
{
    bool is_restart = procedure->steps.items[step].kind == STEP_RESTART;
    return is_restart || count_of(procedure, STEP_RESTART) == 0;
}

ProcedureCount procedure_count(const ProcedureModel *procedure)
{
    ProcedureCount count = {0, count_of(procedure, STEP_RESTART)};
    bool has_restarts = count.all > 0;
    if (!has_restarts) count.all = procedure->steps.count;
    for (uint32_t i = 0; i < procedure->now; i++)
        count.done += !has_restarts || procedure->steps.items[i].kind == STEP_RESTART;
    return count;
}

/* ---- sentences ---- */

typedef struct Name { /* what an operation is called; %u: how many of its steps of that kind */
    const char *name, *title;
    StepKind counted;
} Name;

static const Name names[] = {
    {"rolling_restart", "Rolling restart of %u nodes", STEP_RESTART},
    {"resize", "Resizing %u nodes", STEP_RESTART},
    {"scale", "Scaling the cluster", STEP_OTHER},
    {"replace", "Replacing a node", STEP_OTHER},
    {"drain", "Draining a node", STEP_OTHER},
    {"spread_zones", "Spreading the shards across zones", STEP_OTHER},
    {"reconcile", "Reconciling the cluster", STEP_OTHER},
};

void procedure_title(const Model *model, Text *out)
{
    const ProcedureModel *procedure = &model->procedure;
    for (uint32_t i = 0; i < ARRAY_LENGTH(names); i++) {
        if (strcmp(names[i].name, procedure->name) != 0) continue;
        uint32_t count = count_of(procedure, names[i].counted);
        const char *title = names[i].title, *number = strstr(title, "%u");
        if (number) {
            text_append_bytes(out, title, (uint32_t)(number - title));
            text_append(out, "%u%s", count, number + 2);
            if (count == 1) break;
        } else {
            text_append(out, "%s", title);
        }
        return;
    }
    if (out->size == 0) text_append(out, "Operation: %s", procedure->name);
    for (uint32_t i = 0; i < out->size; i++) {
        if (out->chars[i] == '_') out->chars[i] = ' ';
    }
}

/* How many shards have been begun, in the order of the plan, and how many there are. */
static uint32_t shards_begun(const ProcedureModel *procedure, uint32_t *all)
{
    uint64_t seen[BITSET_WORDS(HOSTS_MAX)] = {0};
    uint32_t begun = 0;
    *all = 0;
    for (uint32_t i = 0; i < procedure->steps.count; i++) {
        uint16_t shard = procedure->steps.items[i].shard;
        if (shard >= HOSTS_MAX || bitset_has(seen, shard)) continue;
        bitset_add(seen, shard);
        (*all)++;
        if (i <= procedure->now) begun = *all;
    }
    return begun;
}

/* Is each primary that is still to restart replaced before? One without replicas cannot be. */
static bool hands_over(const Model *model)
{
    const ProcedureModel *procedure = &model->procedure;
    uint64_t replaced[BITSET_WORDS_HOSTS] = {0};
    uint32_t restarts = 0;
    if (count_of(procedure, STEP_PROMOTE) == 0) return false;
    for (uint32_t i = procedure->now; i < procedure->steps.count; i++) {
        const ProcedureStep *step = &procedure->steps.items[i];
        if (step->kind == STEP_PROMOTE && step->other < HOSTS_MAX)
            bitset_add(replaced, step->other);
        if (step->kind != STEP_RESTART || step->host >= model->hosts.count) continue;
        restarts++;
        bool serves = model->hosts.items[step->host].slot_count > 0;
        if (serves && !bitset_has(replaced, step->host)) return false;
    }
    return restarts > 0;
}

/* "2 nodes run redis-7.0, 4 run valkey-9.1" */
static void tell_versions(const Model *model, Text *out)
{
    bool is_first = true;
    for (uint32_t i = 0; i < model->versions.count; i++) {
        const VersionModel *version = &model->versions.items[i];
        if (version->running == 0) continue;
        text_append(out, "%s%u%s run%s %s", is_first ? "" : ", ", version->running,
                    !is_first               ? ""
                    : version->running == 1 ? " node"
                                            : " nodes",
                    version->running == 1 ? "s" : "", version->name.chars);
        is_first = false;
    }
}

void procedure_facts(const Model *model, Text *out)
{
    const ProcedureModel *procedure = &model->procedure;
    ProcedureCount count = procedure_count(procedure);
    uint32_t shards;
    if (procedure->ended && procedure->done) {
        text_append(out, "completed in %s",
                    duration_text(procedure->ended - procedure->begun, DURATION_ELAPSED).chars);
        return;
    }
    if (procedure->ended) {
        text_append(out, "interrupted; %u of %u done", count.done, count.all);
        return;
    }
    uint32_t begun = shards_begun(procedure, &shards);
    if (count_of(procedure, STEP_RESTART) > 0 && shards > 1)
        text_append(out, "shard %u of %u", begun, shards);
    else text_append(out, "step %u of %u", procedure->now + 1, procedure->steps.count);
    if (model_is_mixed(model)) {
        text_append(out, "; ");
        tell_versions(model, out);
    } else if (hands_over(model))
        text_append(out, "; a replica takes over before its primary restarts");
}

static const char *name_of(const Model *model, HostId host)
{
    return host < model->state.hosts.count ? panel_host(model, host) : "a new node";
}

/* What a node does that restarts now, by its process and its link to its primary. */
static const char *restart_now(const Model *model, HostId host)
{
    if (host >= model->state.hosts.count) return "restarts";
    const HostState *state = &model->state.hosts.items[host];
    const ProcedureModel *procedure = &model->procedure;
    if (state->status == PROCESS_DEAD || state->status == PROCESS_ABSENT) return "is stopped";
    bool was_stopped = state->since >= procedure->steps.items[procedure->now].begun;
    if (!was_stopped) return "is next";
    if (state->repl_primary != NODE_NONE && state->repl != REPL_CONNECTED)
        return "is synchronising";
    return "is back";
}

/* A step that is neither of the known ones: as the trace has it. */
static void other_words(const Model *model, uint32_t step, Text *out)
{
    TraceRecord record;
    OperationStep told;
    trace_get(model->trace, model->procedure.steps_seq, &record);
    uint32_t number = step + 1 - model->procedure.before;
    if (step >= model->procedure.before && steps_at(record.u.OPERATION_STEPS.steps, number, &told))
        text_append_bytes(out, told.words.chars, told.words.size);
}

/* The primary has handed its shard over before. */
static bool was_replaced(const ProcedureModel *procedure, uint32_t index)
{
    const ProcedureStep *steps = procedure->steps.items;
    for (uint32_t i = 0; i < index; i++) {
        if (steps[i].kind == STEP_PROMOTE && steps[i].other == steps[index].host) return true;
    }
    return false;
}

static void append_done(const Model *model, const ProcedureStep *step, Text *second)
{
    if (step->ended == SIM_TIME_NEVER || step->ended > model->time) return;
    text_clear(second);
    text_append(second, "done in %s",
                duration_text(step->ended - step->begun, DURATION_ELAPSED).chars);
}

void procedure_step_words(const Model *model, uint32_t index, Text *first, Text *second)
{
    const ProcedureModel *procedure = &model->procedure;
    const ProcedureStep *step = &procedure->steps.items[index];
    const char *host = name_of(model, step->host), *other = name_of(model, step->other);
    bool is_now = index == procedure->now && procedure->ended == 0;
    switch (step->kind) {
    case STEP_RESTART:
        text_append(first, "%s restarts", host);
        if (is_now) text_append(second, "%s", restart_now(model, step->host));
        else if (was_replaced(procedure, index)) text_append(second, "as a replica");
        break;
    case STEP_PROMOTE:
        text_append(first, "%s takes over", host);
        text_append(second, "from %s", other);
        break;
    case STEP_ADD: text_append(first, "%s joins", host); break;
    case STEP_FOLLOW:
        text_append(first, "%s syncs", host);
        text_append(second, "from %s", other);
        break;
    case STEP_MOVE:
        text_append(first, "%u slot%s", step->slots, step->slots == 1 ? " moves" : "s move");
        text_append(second, "%s to %s", host, other);
        break;
    case STEP_REMOVE: text_append(first, "%s leaves", host); break;
    case STEP_OTHER: other_words(model, index, first); break;
    }
    if (index < procedure->now) append_done(model, step, second);
    if (index == procedure->now && procedure->ended) {
        text_clear(second);
        text_append(second, "interrupted");
    }
}

void procedure_sentence(const Model *model, uint32_t index, Text *out)
{
    const ProcedureModel *procedure = &model->procedure;
    const ProcedureStep *step = &procedure->steps.items[index];
    const char *host = name_of(model, step->host), *other = name_of(model, step->other);
    bool is_now = index == procedure->now && procedure->ended == 0;
    switch (step->kind) {
    case STEP_RESTART:
        text_append(out, "*%s* %s", host, is_now ? restart_now(model, step->host) : "restarts");
        break;
    case STEP_PROMOTE: text_append(out, "*%s* takes over from *%s*", host, other); break;
    case STEP_ADD: text_append(out, "*%s* joins", host); break;
    case STEP_FOLLOW: text_append(out, "*%s* becomes a replica of *%s*", host, other); break;
    case STEP_MOVE:
        text_append(out,
                    step->slots == 1 ? "%u slot moves from *%s* to *%s*"
                                     : "%u slots move from *%s* to *%s*",
                    step->slots, host, other);
        break;
    case STEP_REMOVE: text_append(out, "*%s* leaves", host); break;
    case STEP_OTHER: other_words(model, index, out); break;
    }
}

/* ---- words of the trace ---- */

static StepWait last_wait(const Model *model)
{
    TraceRecord record;
    if (model->procedure.waits_seq == 0) return (StepWait){0};
    trace_get(model->trace, model->procedure.waits_seq, &record);
    return steps_read_wait(record.u.OPERATION_STEP.waits);
}

StepWait procedure_waits(const Model *model, Text *out)
{
    StepWait wait = model->procedure.ended ? (StepWait){0} : last_wait(model);
    if (wait.condition.size > 0) markup_narration(model, wait.condition, out);
    return wait;
}

void procedure_why(const Model *model, Text *out)
{
    TraceRecord record;
    if (model->procedure.ended_seq == 0) return;
    trace_get(model->trace, model->procedure.ended_seq, &record);
    markup_narration(model, record.u.OPERATION_ENDED.why, out);
}

bool procedure_stands(const Model *model)
{
    StepWait wait = last_wait(model);
    return wait.is_paused || wait.then_stops;
}
