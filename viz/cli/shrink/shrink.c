/* shrink.c -- `slotscope shrink`: the smallest scenario that still fails as a run does (docs/howto/sweeps.md).
 *
 * It changes the text of the scenario: a statement less, fewer nodes, a shorter wait (lua/shrink/shrink.h). Each
 * change is played in a process of its own, and kept when the run fails in the same way. The changes come in a fixed
 * order. Of those that are played together the first one that fails counts: so the number of processes changes
 * nothing. */
#include "viz/cli/shrink/trial.h"
#include "viz/os/pool.h"
#include "viz/text/printer.h"
#include "viz/text/record.h"

#include "lua/shrink/shrink.h"
#include "sim/analysis/branch/condition.h"
#include "sim/analysis/branch/ending.h"
#include "sim/analysis/check/check.h"
#include "sim/base/hash/hash.h"
#include "sim/base/text/quote.h"
#include "sim/trace/fault.h"
#include "sim/trace/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define TOGETHER 16u /* runs between two decisions */
#define SEEDS    12u /* other random numbers with which a smaller text may fail */
#define DRAWS    48u /* the same while its faults are drawn, too */
#define ROUNDS   12u
#define SHORT    1000u /* bytes of a text for which many times are tried */

typedef struct Shrink {
    Trial trial;
    Origin origin;
    Text text; /* the smallest so far */
    uint64_t seed;
    uint32_t seeds; /* that each change is tried with */
    uint32_t jobs, runs, runs_max;
    double timeout;
    Progress progress;
    bool needs_no_fault; /* a run of the original without its faults has failed in the same way */
    ARRAY_OF(uint64_t) passing; /* hashes of the texts and seeds that are known not to fail */
    /* of the changes that are played now */
    const ShrinkEdits *changes;
    uint32_t first, best; /* numbers of runs */
    uint64_t lightest;
    bool weighs; /* all are played, and the one in which least happens counts */
} Shrink;

/* --- trying --- */

/* The seed of the run itself comes first, then small ones. */
static uint64_t seed_of(const Shrink *shrink, uint32_t index)
{
    if (index == 0) return shrink->seed;
    return index >= shrink->seed ? index + 1u : index;
}

/* How much happens in a run up to its failure; 0: it does not fail so. */
static uint64_t weight_of(const Shrink *shrink, const Text *text, uint64_t seed)
{
    Failure failure = {0};
    Error err;
    uint32_t count = 0;
    if (!trial_fails(&shrink->trial, text, seed)) return 0;
    Script *script = trial_play(&shrink->trial, text, seed, &shrink->trial.wanted, &failure, &err);
    if (script) script_faults(script, &count);
    uint64_t weight = (uint64_t)(count + 1) << 32 | failure.at / SIM_MS;
    script_destroy(script);
    trial_forget(&failure);
    return weight;
}

/* Writes the text of a run, and returns a hash of it and its seed. */
static uint64_t prepare(const Shrink *shrink, uint32_t run, Text *text)
{
    shrink_apply(&shrink->text, &shrink->changes->items[run / shrink->seeds], text);
    uint64_t hash = hash_u64(HASH_START, seed_of(shrink, run % shrink->seeds));
    return hash_bytes(hash, text_chars(text), text->size);
}

/* The result is empty if the run cannot count: it has passed before, or an earlier one has failed. */
static void work(void *state, uint32_t task, Text *result)
{
    Shrink *shrink = state;
    uint32_t run = shrink->first + task;
    Text text = {0};
    uint64_t hash = prepare(shrink, run, &text), seed = seed_of(shrink, run % shrink->seeds);
    bool is_needed = shrink->weighs || run < shrink->best;
    for (uint32_t i = 0; is_needed && i < shrink->passing.count; i++)
        is_needed = shrink->passing.items[i] != hash;
    if (is_needed) {
        uint64_t weight = shrink->weighs ? weight_of(shrink, &text, seed)
                                         : trial_fails(&shrink->trial, &text, seed);
        if (weight > 0) shrink->best = run; /* in this worker's copy */
        text_append(result, "%" PRIu64, weight);
    }
    text_deinit(&text);
}

/* One that crashes or takes too long is no smaller scenario. */
static void take(void *state, uint32_t task, PoolEnd end, int signal_number, const char *result)
{
    Shrink *shrink = state;
    (void)signal_number;
    uint64_t weight = end == POOL_DONE ? strtoull(result, NULL, 10) : 0;
    uint32_t run = shrink->first + task;
    if (strcmp(result, "0") == 0) {
        Text text = {0};
        array_push(NULL, &shrink->passing, prepare(shrink, run, &text));
        text_deinit(&text);
    }
    if (weight == 0 || weight > shrink->lightest) return;
    if (weight < shrink->lightest || run < shrink->best) shrink->best = run;
    shrink->lightest = weight;
}

static void show_progress(void *state)
{
    Shrink *shrink = state;
    progress_show(&shrink->progress, "%u of at most %u runs", shrink->runs, shrink->runs_max);
}

static void accept(Shrink *shrink, const ShrinkEdit *change, uint64_t seed)
{
    Text text = {0};
    shrink_apply(&shrink->text, change, &text);
    text_deinit(&shrink->text);
    shrink->text = text;
    shrink->seed = seed;
}

/* Keeps the first change, from `from` on, with which the run still fails. Returns its number; the count when there is
 * none. */
static uint32_t try_changes(Shrink *shrink, const ShrinkEdits *changes, uint32_t from, Error *err)
{
    uint32_t all = changes->count * shrink->seeds;
    shrink->changes = changes;
    shrink->best = UINT32_MAX;
    shrink->lightest = UINT64_MAX;
    for (shrink->first = from * shrink->seeds; shrink->first < all && !interrupt_signal;
         shrink->first += TOGETHER) {
        uint32_t count = all - shrink->first < TOGETHER ? all - shrink->first : TOGETHER;
        if (shrink->runs + count > shrink->runs_max || err->text[0] != '\0') break;
        Pool pool = {.jobs = shrink->jobs,
                     .count = count,
                     .limit = shrink->timeout,
                     .state = shrink,
                     .work = work,
                     .take = take,
                     .tick = show_progress,
                     .stop = &interrupt_signal};
        if (!pool_run(&pool, err) || interrupt_signal) break;
        shrink->runs += count;
        bool is_last = shrink->first + TOGETHER >= all;
        if (shrink->best == UINT32_MAX || (shrink->weighs && !is_last)) continue;
        uint32_t found = shrink->best / shrink->seeds;
        accept(shrink, &changes->items[found], seed_of(shrink, shrink->best % shrink->seeds));
        return found;
    }
    return changes->count;
}

/* --- the search --- */

typedef void Finder(const Text *text, ShrinkEdits *changes);

/* All changes of one kind, until none of them is left that fails. */
static bool reduce(Shrink *shrink, Finder *find, bool once, Error *err)
{
    ShrinkEdits changes = {0};
    uint32_t from = 0;
    bool has_changed = false;
    do {
        shrink_clear(&changes);
        find(&shrink->text, &changes);
        if (from >= changes.count) break;
        uint32_t found = try_changes(shrink, &changes, from, err);
        if (found == changes.count) break;
        has_changed = true;
        from = found; /* those before have just been tried */
    } while (!once);
    shrink_deinit(&changes);
    return has_changed;
}

/* Half of all statements, a quarter, ..., one (Zeller's delta debugging). */
static bool leave_out(Shrink *shrink, Error *err)
{
    ShrinkEdits changes = {0};
    bool has_changed = false;
    uint32_t count = 1;
    shrink_without(&shrink->text, 1, &changes);
    while (count * 2 <= changes.count) count *= 2;
    for (; count > 0; count /= 2) {
        uint32_t from = 0;
        for (;;) {
            shrink_clear(&changes);
            shrink_without(&shrink->text, count, &changes);
            if (from >= changes.count) break;
            from = try_changes(shrink, &changes, from, err);
            if (from == changes.count) break;
            has_changed = true;
        }
    }
    shrink_deinit(&changes);
    return has_changed;
}

/* What is left out without other random numbers: most of a run has nothing to do with its failure. */
static void reduce_lines(Shrink *shrink, Error *err)
{
    bool has_changed = true;
    shrink->seeds = 1;
    while (has_changed && !interrupt_signal) {
        has_changed = leave_out(shrink, err);
        has_changed |= reduce(shrink, shrink_straight, false, err);
        has_changed |= reduce(shrink, shrink_hoisted, false, err);
        has_changed |= reduce(shrink, shrink_lists, false, err);
    }
}

static void one_less(const Text *text, ShrinkEdits *changes)
{
    shrink_without(text, 1, changes);
}

/* A change that moves the moment that matters, such as fewer nodes, is tried with many seeds: it must come again. */
static void search(Shrink *shrink, Error *err)
{
    reduce_lines(shrink, err);
    shrink->seeds = SEEDS;
    reduce(shrink, shrink_formed, true, err);
    for (uint32_t round = 0; round < ROUNDS && !interrupt_signal; round++) {
        shrink->seeds = SEEDS;
        bool has_changed = reduce(shrink, shrink_nodes, true, err);
        shrink->seeds = DRAWS;
        while (reduce(shrink, one_less, true, err) && !interrupt_signal) {
            has_changed = true;
            reduce_lines(shrink, err);
            shrink->seeds = DRAWS;
        }
        shrink->seeds = SEEDS;
        if (shrink->text.size < SHORT) {
            has_changed |= reduce(shrink, shrink_shifted, false, err);
            has_changed |= reduce(shrink, shrink_merged, false, err);
        }
        shrink->seeds = 1;
        has_changed |= reduce(shrink, shrink_values, false, err);
        if (!has_changed) break;
    }
}

/* --- the run itself --- */

/* What a run is made of, for people. */
typedef struct Weight {
    uint32_t faults, nodes, clients;
    SimTime time;
} Weight;

static bool is_failover(const TraceRecord *record)
{
    static const char word[] = "CLUSTER FAILOVER";
    const TraceText *text = &record->u.CALL_SENT.command;
    return text->size >= sizeof(word) - 1 && strncasecmp(text->chars, word, sizeof(word) - 1) == 0;
}

static Weight weigh(const Trace *trace)
{
    Weight weight = {.time = trace_end(trace)};
    FaultList faults = {0};
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        faults_read(&faults, &record);
        weight.nodes += record.type == TRACE_HOST_ADDED;
        weight.clients += record.type == TRACE_CLIENT_ADDED;
        weight.faults += record.type == TRACE_CALL_SENT && is_failover(&record);
    }
    for (uint32_t i = 0; i < faults.all.count; i++)
        weight.faults += faults.all.items[i].planned == PLANNED_NONE;
    faults_deinit(&faults);
    return weight;
}

/* A recorded run has no conditions: only an invariant that is a rule of the protocol is known by its name. */
static bool restore_invariant(const Failure *failure, Text *text, Error *err)
{
    Text plain = {0};
    for (int rule = 0; rule <= CHECK_RULE_COUNT && plain.size == 0; rule++) {
        const char *name = rule < CHECK_RULE_COUNT ? check_rule_name((CheckRule)rule) : "protocol";
        text_append(&plain, "invariant \"%s\"", name);
        if (strcmp(text_chars(&plain), text_chars(&failure->kind)) != 0) text_clear(&plain);
    }
    bool is_known = plain.size > 0;
    Text rest = {0};
    shrink_unasked(text, &rest);
    text_append(&plain, "\n%s", text_chars(&rest));
    text_deinit(&rest);
    text_deinit(text);
    *text = plain;
    return is_known || error_set(err,
                                 "a trace does not store the condition of the expectation \"%s\"; "
                                 "shrink the original scenario, or specify the failure with --when",
                                 text_chars(&failure->what));
}

/* The run does not satisfy the condition, which may name a measure that does not exist. */
static void explain_condition(const char *condition, const Sim *sim, Error *err)
{
    RunNumbers numbers = {0};
    ending_numbers(sim, &numbers);
    if (condition_check(condition, &numbers, err))
        error_set(
            err,
            "this run does not satisfy the condition %s; `slotscope sweep` finds seeds that do",
            condition);
    numbers_deinit(&numbers);
}

static bool find_failure(Shrink *shrink, const Text *source, Weight *weight, Error *err)
{
    Trial *trial = &shrink->trial;
    Script *script = trial_play(trial, source, shrink->seed, NULL, &trial->wanted, err);
    if (!script) return false;
    const Sim *sim = script_sim(script);
    *weight = weigh(sim_trace(sim));
    bool fails = trial->wanted.is_there;
    if (trial->wanted.end == RUN_LIMITED) report_warning(err->text);
    if (!cli_check_settings(script, trial->wanted.end, err) ||
        (!fails && trial->wanted.end == RUN_FAILED)) {
        script_destroy(script);
        return false; /* *err says what is wrong */
    }
    if (!fails && trial->condition) explain_condition(trial->condition, sim, err);
    else if (!fails)
        error_set(err, "this run passes every expectation and invariant; select a failing run with "
                       "--seed, or specify the failure with --when");
    trial->goal = (RunGoal){.until = sim_now(sim) + SIM_SEC};
    script_destroy(script);
    return fails;
}

/* --- random faults --- */

/* Plays the text as it is, and puts the faults that a nemesis draws in the place of its call. False: it draws none. */
static bool draw_faults(const Shrink *shrink, ShrinkEdits *changes)
{
    Failure failure = {0};
    Error err;
    uint32_t count = 0;
    ShrinkEdit change = {.from = 0, .to = shrink->text.size};
    Script *script = trial_play(&shrink->trial, &shrink->text, shrink->seed, &shrink->trial.wanted,
                                &failure, &err);
    const ScriptFault *faults = script ? script_faults(script, &count) : NULL;
    bool is_drawn = count > 0 && shrink_drawn(&shrink->text, faults, count,
                                              sim_now(script_sim(script)), &change.put);
    if (is_drawn) array_push(NULL, changes, change);
    else text_deinit(&change.put);
    script_destroy(script);
    trial_forget(&failure);
    return is_drawn;
}

/* The text to begin with, and what shows that its failure comes from faults. */
static void begin(Shrink *shrink, const Text *source)
{
    ShrinkEdits changes = {0};
    Trial *trial = &shrink->trial;
    shrink_tidy(source, &shrink->text);
    shrink->needs_no_fault = trial_fails_without_faults(trial, &shrink->text, shrink->seed);
    trial->proof = trial_find_proof(trial, &shrink->text, shrink->seed);
    if (trial->proof != PROOF_CALM && draw_faults(shrink, &changes)) { /* one of them may show it */
        accept(shrink, &changes.items[0], shrink->seed);
        trial->proof = trial_find_proof(trial, &shrink->text, shrink->seed);
    }
    shrink_deinit(&changes);
}

/* As long as faults are drawn, a smaller cluster finds the same failure by itself, with another seed. Of the seeds that
 * do, the one counts that needs the fewest faults. */
static void reduce_nemesis(Shrink *shrink, Error *err)
{
    ShrinkEdits changes = {0};
    if (!draw_faults(shrink, &changes)) return;
    shrink_clear(&changes);
    shrink->seeds = DRAWS;
    reduce(shrink, shrink_formed, true, err);
    reduce(shrink, shrink_nodes, true, err);
    leave_out(shrink, err);
    ShrinkEdit same = {.from = 0, .to = 0};
    array_push(NULL, &changes, same);
    shrink->seeds = 4 * DRAWS;
    shrink->weighs = true;
    try_changes(shrink, &changes, 0, err);
    shrink->weighs = false;
    shrink_clear(&changes);
    shrink->seeds = SEEDS;
    if (draw_faults(shrink, &changes)) try_changes(shrink, &changes, 0, err);
    shrink_deinit(&changes);
}

/* --- what it has found --- */

static void append_counts(const Weight *weight, Text *out)
{
    text_append(out, "%u fault%s, %u node%s, %u client%s, ", weight->faults,
                weight->faults == 1 ? "" : "s", weight->nodes, weight->nodes == 1 ? "" : "s",
                weight->clients, weight->clients == 1 ? "" : "s");
    text_append_time(out, weight->time);
    text_append(out, " s");
}

/* Ends a comment line with a text that may contain anything. */
static void end_comment(const Text *text, Text *out)
{
    quote_terminal(out, (Slice){text->chars, text->size}, TERMINAL_LINE);
    text_append(out, "\n");
}

/* Of the two records in which the runs part, the earlier one. */
static void tell_difference(const Trace *bad, const Trace *good, const char *what, Text *out)
{
    TraceDifference found;
    if (!trace_difference(bad, good, 1, &found) && !trace_difference(bad, good, 2, &found)) return;
    const Trace *traces[2] = {bad, good};
    uint64_t seqs[2] = {found.first, found.second};
    TraceRecord records[2] = {{.time = SIM_TIME_NEVER}, {.time = SIM_TIME_NEVER}};
    for (int i = 0; i < 2; i++)
        if (seqs[i] <= trace_count(traces[i])) trace_get(traces[i], seqs[i], &records[i]);
    int earlier = records[1].time < records[0].time;
    text_append(out, "-- %s it passes. First difference%s: ", what, earlier ? ", in that run" : "");
    Text record = {0};
    record_print(traces[earlier], seqs[earlier], &record);
    end_comment(&record, out);
    text_deinit(&record);
}

/* Names the smallest change with which the scenario passes. Returns false if no control run passes. */
static bool append_control(const Shrink *shrink, const Trace *bad, Text *out)
{
    static const struct {
        Proof proof;
        const char *change;
    } controls[] = {{PROOF_RULES, "With the standard rules"},
                    {PROOF_ONE, "Without one of its faults"},
                    {PROOF_CALM, "Without its faults"},
                    {PROOF_ACTION, "Without one of its statements"}};
    for (size_t i = 0; i < ARRAY_LENGTH(controls); i++) {
        Script *good =
            trial_find_control(&shrink->trial, controls[i].proof, &shrink->text, shrink->seed);
        if (!good) continue;
        tell_difference(bad, sim_trace(script_sim(good)), controls[i].change, out);
        script_destroy(good);
        return true;
    }
    return false;
}

/* With the settings that the reduced scenario still reads: `run` refuses the others. */
static void append_command(const Shrink *shrink, const Script *script, const char *path, Text *out)
{
    ScriptSetting used[RUN_SETTINGS_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < shrink->origin.setting_count; i++)
        if (script_uses_setting(script, i)) used[count++] = shrink->origin.settings[i];
    run_command_line(out, "run", path, &shrink->seed, used, count);
}

/* The scenario, with what it shows in comments: so it can be run as it is. */
static bool write_result(const Shrink *shrink, const Weight *before, const char *path, Text *out,
                         Error *err)
{
    Failure failure = {0};
    Script *script = trial_play(&shrink->trial, &shrink->text, shrink->seed, &shrink->trial.wanted,
                                &failure, err);
    if (!script) return false;
    Weight after = weigh(sim_trace(script_sim(script)));
    Text command = {0};
    append_command(shrink, script, path && strcmp(path, "-") != 0 ? path : "FILE", &command);
    text_append(out,
                interrupt_signal
                    ? "-- Incomplete: the search was interrupted. A partly reduced scenario for: "
                    : "-- The smallest scenario found for: ");
    end_comment(&failure.what, out);
    if (shrink->trial.condition) text_append(out, "-- It satisfies the condition with: ");
    else {
        text_append(out, "-- It fails at ");
        text_append_time(out, failure.at);
        text_append(out, " s with: ");
    }
    end_comment(&command, out);
    text_append(out, "-- It has ");
    append_counts(&after, out);
    text_append(out, "; the original had ");
    append_counts(before, out);
    text_append(out, ". The search took %u runs.\n", shrink->runs);
    if (!append_control(shrink, sim_trace(script_sim(script)), out) && shrink->needs_no_fault &&
        after.faults == 0)
        text_append(out, "-- The result is the same without any fault.\n");
    text_append(out, "\n%s", text_chars(&shrink->text));
    text_deinit(&command);
    script_destroy(script);
    trial_forget(&failure);
    return true;
}

static bool put_out(const Text *text, OutFile *file, Error *err)
{
    bool is_printed = file->stream == stdout;
    file->access = file_access_of_scenario(text_chars(text), text->size);
    bool fine = outfile_write(file, text_chars(text), text->size, err);
    if (is_printed) return fine;
    /* The comments are the summary. */
    const char *end = strstr(text_chars(text), "\n\n");
    for (const char *line = text_chars(text); fine && end && line < end;
         line = strchr(line, '\n') + 1)
        printf("%.*s\n", (int)strcspn(line, "\n") - 3, line + 3);
    return fine;
}

static bool shrink_run(Shrink *shrink, const char *path, Error *err)
{
    Text source = {0}, result = {0};
    Weight before;
    Error trouble = {{0}}; /* a worker cannot be started */
    OutFile file;
    if (!outfile_open_scenario(&file, path ? path : "-", err)) return false;
    text_append_bytes(&source, shrink->origin.source.bytes, (uint32_t)shrink->origin.source.size);
    bool fine = find_failure(shrink, &source, &before, err);
    if (fine && shrink->origin.is_retold && !shrink->trial.condition)
        fine = restore_invariant(&shrink->trial.wanted, &source, err);
    if (fine) {
        begin(shrink, &source);
        reduce_nemesis(shrink, &trouble);
        search(shrink, &trouble);
        progress_clear(&shrink->progress);
        fine = trouble.text[0] == '\0' || error_set(err, "%s", trouble.text);
    }
    fine =
        fine && write_result(shrink, &before, path, &result, err) && put_out(&result, &file, err);
    outfile_abandon(&file);
    text_deinit(&source);
    text_deinit(&result);
    return fine;
}

int cmd_shrink(const CommandLine *line)
{
    Error err = {{0}};
    const OptionValue *values = line->values;
    Shrink shrink = {.jobs = cli_jobs((uint32_t)values[OPTION_JOBS].number),
                     .runs_max = (uint32_t)values[OPTION_RUNS].number,
                     .timeout = (double)values[OPTION_TIMEOUT].number,
                     .progress = progress_begin()};
    if (!origin_read(&shrink.origin, line)) return EXIT_BAD_INPUT;
    interrupt_catch();
    shrink.seed = shrink.origin.seed;
    shrink.trial = (Trial){.origin = &shrink.origin,
                           .condition = values[OPTION_WHEN].text,
                           .goal = shrink.origin.goal};
    bool fine = !shrink.trial.condition || condition_check(shrink.trial.condition, NULL, &err);
    fine = fine && shrink_run(&shrink, values[OPTION_OUTPUT].text, &err);
    text_deinit(&shrink.text);
    array_deinit(NULL, &shrink.passing);
    trial_forget(&shrink.trial.wanted);
    origin_deinit(&shrink.origin);
    if (!fine) return cli_refuse("%s", err.text);
    return interrupt_signal ? 128 + interrupt_signal : EXIT_FINE;
}
