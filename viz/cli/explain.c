/* explain.c -- `slotscope explain`: the diagnosis of a run at one moment (docs/howto/explain.md).
 *
 * A scenario is run up to that moment, and a trace is replayed, so that repairs can be tested on
 * branches. A trace that this version does not reproduce is diagnosed from its records. */
#include "lua/eval/redis_script.h"
#include "sim/trace/clusters.h"
#include "viz/cli/cli.h"
#include "viz/cli/explanation.h"
#include "viz/cli/origin.h"
#include "viz/cli/replay.h"

#include <stdio.h>

/* The run at the chosen moment. */
typedef struct Subject {
    SimTime time; /* SIM_TIME_MAX: its end, which is not known yet */
    Origin origin;
    Script *script;
    Trace *recorded;
    Sim *replayed;
    Sim *sim; /* of the script, or the replayed one; NULL: there are only the records */
} Subject;

static void subject_deinit(Subject *subject)
{
    script_destroy(subject->script);
    sim_destroy(subject->replayed);
    trace_destroy(subject->recorded);
    origin_deinit(&subject->origin);
}

/* --- reaching the moment --- */

static bool settle_time(Subject *subject, SimTime end, Error *err)
{
    if (subject->time == SIM_TIME_MAX) subject->time = end;
    if (subject->time <= end) return true;
    Text text = {0};
    text_append_time(&text, end);
    error_set(err, "--at is after the end: this run ends at %s s", text_chars(&text));
    text_deinit(&text);
    return false;
}

static bool run_scenario(Subject *subject, Error *err)
{
    Origin *origin = &subject->origin;
    origin->until_option = "--at";
    origin->has_until = subject->time != SIM_TIME_MAX;
    if (origin->has_until) origin->until = subject->time;
    subject->script = origin_begin(origin, ORIGIN_ALL, err);
    /* origin_end alone would not start a script that is explained at time 0. */
    if (!subject->script || script_run(subject->script, 0, err) == SCRIPT_FAILED) return false;
    if (!origin_end(origin, subject->script, err)) return false;
    subject->sim = script_sim(subject->script);
    const char *unused = origin->has_until ? NULL : script_unused_setting(subject->script);
    if (unused) return error_set(err, "--set %s: the scenario has no such setting", unused);
    return settle_time(subject, sim_now(subject->sim), err);
}

static bool replay_trace(Subject *subject, const CommandLine *line, const char *path, Error *err)
{
    for (const Option *option = line->command->options; option->name; option++) {
        if (line->values[option->id].given && option->id != OPTION_AT && option->id != OPTION_JSON)
            return error_set(err, "%s is a trace of a finished run, so %s has no effect; remove it",
                             path, option->name);
    }
    const Trace *recorded = subject->recorded = file_read_trace(path, err);
    if (!recorded || !settle_time(subject, trace_end(recorded), err)) return false;
    if (!replay_is_same(recorded)) return true;
    SimConfig config = sim_config_of(recorded);
    config.scripts = redis_script_engine();
    if (config.trace_level == 0) config.trace_level = 1; /* the level does not change the run */
    subject->sim = subject->replayed = sim_replay(&config, recorded, subject->time, err);
    return subject->sim != NULL;
}

/* --- the diagnosis --- */

static bool owns_slots(const TraceState *state, HostId host)
{
    NodeId node = state->hosts.items[host].node;
    return state_belief(state, host, node)->slots != SLOTS_EMPTY;
}

/* A node that is alone and has no slots is not a cluster of its own: it has yet to join one. Unless
 * there are several clusters, all servers count as one. */
static void find_clusters(const Trace *trace, const TraceState *state, Explanation *explanation)
{
    uint16_t cluster_of[HOSTS_MAX];
    uint16_t count = clusters_at(trace, state, cluster_of);
    for (uint16_t number = 0; number < count; number++) {
        ExplainedCluster cluster = {0};
        bool has_slots = false;
        for (HostId host = 0; host < state->hosts.count; host++) {
            if (cluster_of[host] != number) continue;
            bitset_add(cluster.hosts, host);
            has_slots |= owns_slots(state, host);
        }
        if (has_slots || bitset_count(cluster.hosts, BITSET_WORDS_HOSTS) > 1)
            array_push(NULL, &explanation->clusters, cluster);
    }
    if (explanation->clusters.count > 1) return;
    ExplainedCluster all = {0};
    for (HostId host = 0; host < state->hosts.count; host++) {
        if (state->hosts.items[host].status != PROCESS_NEVER) bitset_add(all.hosts, host);
    }
    array_clear(&explanation->clusters);
    array_push(NULL, &explanation->clusters, all);
}

static void diagnose(const Subject *subject, uint64_t seq, const uint64_t *hosts, Diagnosis *out)
{
    if (subject->sim) diagnose_sim(out, subject->sim, hosts);
    else diagnose_trace(out, subject->recorded, seq, subject->time, hosts);
    if (diagnosis_is_healthy(out)) return;
    if (subject->sim) diagnosis_test_repairs(out, subject->sim, hosts);
    else diagnosis_suggest_repairs(out, subject->recorded, seq, hosts);
}

static bool write_results(const Explanation *explanation, OutFile *json, Error *err)
{
    Printer printer = {.width = cli_width(), .colour = cli_wants_colour()};
    Text document = {0};
    if (json->stream != stdout) explanation_print(explanation, &printer);
    fwrite(text_chars(&printer.out), 1, printer.out.size, stdout);
    if (json->stream) explanation_write_json(explanation, &document);
    bool ok = !json->stream || outfile_write(json, text_chars(&document), document.size, err);
    text_deinit(&printer.out);
    text_deinit(&document);
    return ok;
}

static int explain(const Subject *subject, OutFile *json)
{
    const Trace *trace = subject->sim ? sim_trace(subject->sim) : subject->recorded;
    Explanation explanation = {.time = subject->time, .is_stored = !subject->sim};
    Error err = {{0}};
    TraceState state;
    state_init(&state, NULL);
    trace_state_at(trace, trace_last_at(trace, subject->time), &state);
    for (uint32_t i = 0; i < state.hosts.count; i++)
        array_push(NULL, &explanation.names, state.hosts.items[i].name);
    find_clusters(trace, &state, &explanation);
    uint32_t count = explanation.clusters.count;
    for (uint32_t i = 0; i < count; i++) {
        ExplainedCluster *cluster = &explanation.clusters.items[i];
        /* This adds a host that has lost its node ID, which the others still list. */
        if (subject->sim) sim_add_acquainted(subject->sim, cluster->hosts);
        diagnose(subject, state.seq, count > 1 ? cluster->hosts : NULL, &cluster->diagnosis);
    }
    int status = explanation_is_healthy(&explanation) ? EXIT_FINE : EXIT_NOT_HELD;
    if (!write_results(&explanation, json, &err)) status = cli_refuse("%s", err.text);
    explanation_deinit(&explanation);
    state_deinit(&state);
    return status;
}

int cmd_explain(const CommandLine *line)
{
    const OptionValue *output = &line->values[OPTION_JSON];
    Subject subject = {.time = line->values[OPTION_AT].number};
    OutFile json = {0};
    Text found = {0};
    Error err = {{0}};
    int status = EXIT_BAD_INPUT;
    bool is_found = cli_find_file(line, "a scenario (.lua) or a trace", &found);
    const char *path = text_chars(&found);
    bool is_trace = is_found && file_holds_trace(path);
    if (is_trace || (is_found && origin_read(&subject.origin, line))) {
        bool ok =
            (!output->given || outfile_open(&json, output->text, &err)) &&
            (is_trace ? replay_trace(&subject, line, path, &err) : run_scenario(&subject, &err));
        status = ok ? explain(&subject, &json) : cli_refuse("%s", err.text);
    }
    outfile_abandon(&json);
    subject_deinit(&subject);
    text_deinit(&found);
    return status;
}
