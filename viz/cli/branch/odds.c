/* odds.c -- `slotscope odds`: the moment that decided how a run ended (docs/howto/sweeps.md).
 *
 * The run is played once for each look at its moments. At a moment it stands, and each future goes on from there in a
 * copy of this process. */
#include "sim/analysis/branch/condition.h"
#include "sim/analysis/branch/ending.h"
#include "sim/analysis/branch/odds.h"
#include "sim/analysis/export/json.h"
#include "sim/base/version.h"
#include "sim/trace/record.h"
#include "viz/cli/origin.h"
#include "viz/os/child.h"
#include "viz/os/pool.h"
#include "viz/os/run_progress.h"
#include "viz/text/printer.h"
#include "viz/text/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define BAR 40 /* letters of a line of 100 % */

typedef struct Search {
    Origin origin;
    const char *condition;
    uint32_t jobs;
    double timeout;
    Odds odds;
    Script *run;      /* at its end */
    Script *script;   /* stands at a moment */
    uint32_t hits;    /* of that moment */
    uint32_t played;  /* futures so far */
    uint32_t planned; /* futures so far, and those of the moments that are wanted now */
    uint32_t limited; /* those of them that did not end */
    uint64_t scanned; /* the records of `script` that have been searched for a promotion */
    bool may_end_early;
    bool is_decided, holds; /* of the condition, for `script` before its end */
    Error mistake;          /* a future that could not be played */
    bool is_finished;       /* no signal has stopped the search */
    Progress progress;
} Search;

/* --- one future --- */

/* Returns false once the rest of the run cannot change whether the condition holds. */
static bool is_undecided(void *state)
{
    Search *search = state;
    const Sim *sim = script_sim(search->script);
    bool has_promotion = false;
    while (search->may_end_early && search->scanned < trace_count(sim_trace(sim))) {
        TraceRecord record;
        trace_get(sim_trace(sim), ++search->scanned, &record);
        has_promotion |=
            record.type == TRACE_ROLE_CHANGED && record.u.ROLE_CHANGED.reason == ROLE_PROMOTED;
    }
    if (has_promotion && !search->is_decided) {
        RunNumbers numbers = {0};
        numbers_read(&numbers, sim_trace(sim), &(RunEnd){0});
        search->is_decided = condition_is_decided(search->condition, &numbers);
        search->holds = condition_holds(search->condition, &numbers);
        numbers_deinit(&numbers);
    }
    return !search->is_decided;
}

typedef struct Branch {
    Search *search;
    uint32_t number;
} Branch;

/* A script that fails in its future has an end like any other: what it had reported by then counts.
 * The result has two digits: whether the condition holds, and whether the limit was reached. */
static void play(void *state, Text *result)
{
    const Branch *future = state;
    Search *search = future->search;
    RunGoal goal = search->origin.goal;
    goal.observe = is_undecided;
    goal.state = search;
    RunNumbers numbers = {0};
    Error err = {{0}};
    Text line = {0};
    text_append(&line, "reseed(%u)", future->number);
    bool is_limited = script_do(search->script, text_chars(&line), &err) &&
                      runner_advance(search->script, &goal, &err) == RUN_LIMITED;
    if (!search->is_decided) {
        ending_numbers(script_sim(search->script), &numbers);
        search->holds = condition_holds(search->condition, &numbers);
    }
    text_append(result, "%d%d", search->holds, is_limited);
}

static void work(void *state, uint32_t task, Text *result)
{
    Search *search = state;
    Branch future = {search, task + 1};
    int signal_number = 0;
    ChildEnd end =
        run_in_child(play, &future, (unsigned)search->timeout + 1, result, &signal_number);
    if (end == CHILD_DONE) return;
    text_clear(result);
    text_append(result, end == CHILD_CRASHED ? "a branch crashed: %s" : "%s",
                end == CHILD_CRASHED ? strsignal(signal_number) : "a process cannot be started");
}

static void take(void *state, uint32_t task, PoolEnd end, int signal_number, const char *result)
{
    Search *search = state;
    (void)task, (void)signal_number;
    search->played++;
    search->limited += end == POOL_DONE && strlen(result) == 2 && result[1] == '1';
    if (end == POOL_TOO_SLOW)
        error_set(&search->mistake, "a branch did not finish within %.0f s; increase --timeout",
                  search->timeout);
    else if (end == POOL_CRASHED) error_set(&search->mistake, "a branch crashed");
    else if (strlen(result) != 2) error_set(&search->mistake, "%s", result);
    else search->hits += result[0] == '1';
}

static void show_progress(void *state)
{
    Search *search = state;
    progress_count(&search->progress, search->played, search->planned, "runs",
                   "and more near each jump");
}

/* --- the moments --- */

static bool play_moment(Search *search, OddsMoment *moment, Error *err)
{
    Pool pool = {.jobs = cli_jobs(search->jobs),
                 .count = search->odds.runs,
                 .limit = search->timeout + 2,
                 .state = search,
                 .work = work,
                 .take = take,
                 .tick = show_progress,
                 .stop = &interrupt_signal};
    search->hits = 0;
    if (runner_advance_to(search->script, moment->time, err) == RUN_FAILED) return false;
    if (!is_undecided(search)) {
        search->hits = search->holds ? pool.count : 0;
        search->played += pool.count;
    } else if (!pool_run(&pool, err)) {
        return false;
    }
    if (interrupt_signal) return true; /* it may have reached the branches too */
    if (search->mistake.text[0] != '\0') return error_set(err, "%s", search->mistake.text);
    moment->hits = search->hits;
    moment->is_known = true;
    return true;
}

static bool look(Search *search, const OddsNumbers *wanted, Error *err)
{
    bool fine = true;
    search->script = origin_begin_search(&search->origin, err);
    if (!search->script) return false;
    search->planned += wanted->count * search->odds.runs;
    search->scanned = 0;
    search->is_decided = false;
    for (uint32_t i = 0; fine && i < wanted->count && !interrupt_signal; i++)
        fine = play_moment(search, &search->odds.moments.items[wanted->items[i]], err);
    script_destroy(search->script);
    search->script = NULL;
    return fine;
}

/* The run itself: its moments, and whether it ends as is asked. */
static bool play_run(Search *search, uint32_t runs, bool *holds, Error *err)
{
    RunNumbers numbers = {0};
    search->run = origin_begin(&search->origin, ORIGIN_ALL, err);
    if (!search->run) return false;
    RunStatus status = run_with_progress(search->run, search->origin.goal, err);
    if (!runner_is_ok(status)) return false;
    cli_warn_of_stop(search->run);
    if (!cli_check_settings(search->run, status, err)) return false;
    ending_numbers(script_sim(search->run), &numbers);
    bool fine = condition_check(search->condition, &numbers, err);
    *holds = fine && condition_holds(search->condition, &numbers);
    odds_begin(&search->odds, sim_trace(script_sim(search->run)), runs);
    numbers_deinit(&numbers);
    return fine;
}

static bool find_moment(Search *search, Error *err)
{
    OddsNumbers wanted = {0};
    bool fine = true;
    while (fine && !interrupt_signal && odds_wanted(&search->odds, &wanted) > 0)
        fine = look(search, &wanted, err);
    array_deinit(NULL, &wanted);
    progress_clear(&search->progress);
    search->is_finished = !interrupt_signal;
    if (search->is_finished) odds_find_steps(&search->odds);
    return fine;
}

/* --- what it has found --- */

static uint32_t percent(const Search *search, uint32_t moment)
{
    return (search->odds.moments.items[moment].hits * 100 + search->odds.runs / 2) /
           search->odds.runs;
}

static void tell_curve(const Search *search, Printer *printer)
{
    for (uint32_t i = 0; i < search->odds.moments.count; i++) {
        const OddsMoment *moment = &search->odds.moments.items[i];
        Text time = {0};
        if (!moment->is_known) continue;
        text_append_time(&time, moment->time);
        text_append(&printer->out, "%12s s  %3u%%  ", text_chars(&time), percent(search, i));
        for (uint32_t k = 0; k < percent(search, i) * BAR / 100; k++)
            text_append(&printer->out, "#");
        text_append(&printer->out, "\n");
        text_deinit(&time);
    }
}

static void append_moment(const Trace *trace, const OddsMoment *moment, Text *out)
{
    TraceRecord record;
    trace_get(trace, moment->seq, &record);
    record_print(trace, moment->seq, out);
    if (record.time == moment->time) return;
    text_append(out, " (injected at ");
    text_append_time(out, moment->time);
    text_append(out, " s)");
}

static void tell_steps(const Search *search, Printer *printer)
{
    const Odds *odds = &search->odds;
    if (odds->steps.count == 0)
        printer_wrap(
            printer, "", STYLE_PLAIN,
            search->is_finished
                ? "No single moment decided the outcome: the probability never jumps."
                : "Incomplete: the search was interrupted before it had measured all moments.",
            STYLE_HEADING);
    for (uint32_t i = 0; i < odds->steps.count; i++) {
        const OddsStep *step = &odds->steps.items[i];
        Text head = {0}, text = {0};
        text_append(&head, "%s%3u%% -> %3u%%  ", i == 0 ? "decisive  " : "          ",
                    percent(search, step->before), percent(search, step->at));
        if (step->at - step->before > 1) {
            text_append(&text, "after ");
            text_append_time(&text, odds->moments.items[step->before].time);
            text_append(&text, ", up to ");
        }
        append_moment(sim_trace(script_sim(search->run)), &odds->moments.items[step->at], &text);
        printer_wrap(printer, text_chars(&head), i == 0 ? STYLE_HEADING : STYLE_PLAIN,
                     text_chars(&text), STYLE_PLAIN);
        text_deinit(&head);
        text_deinit(&text);
    }
}

/* --- the folder --- */

static cJSON *add_seconds(cJSON *to, const char *name, SimTime time)
{
    return cJSON_AddNumberToObject(to, name, (double)time / 1e9);
}

static void write_curve(const Search *search, bool holds, Text *out)
{
    char digits[24];
    const Odds *odds = &search->odds;
    cJSON *root = cJSON_CreateObject();
    cJSON_AddStringToObject(root, "format", "slotscope-odds");
    cJSON_AddNumberToObject(root, "version", 1);
    cJSON_AddBoolToObject(root, "finished", search->is_finished); /* early, for is_unfinished */
    cJSON_AddStringToObject(root, "release", SLOTSCOPE_VERSION);
    cJSON_AddStringToObject(root, "scenario", text_file_name(text_chars(&search->origin.path)));
    snprintf(digits, sizeof(digits), "%" PRIu64, search->origin.seed);
    cJSON_AddStringToObject(root, "seed", digits); /* JSON's numbers end at 2^53 */
    cJSON_AddStringToObject(root, "when", search->condition);
    cJSON_AddBoolToObject(root, "holds", holds);
    cJSON_AddNumberToObject(root, "runs", odds->runs);
    cJSON *moments = cJSON_AddArrayToObject(root, "moments");
    for (uint32_t i = 0; i < odds->moments.count; i++) {
        const OddsMoment *moment = &odds->moments.items[i];
        if (!moment->is_known) continue;
        cJSON *item = cJSON_CreateObject();
        add_seconds(item, "at", moment->time);
        cJSON_AddNumberToObject(item, "hits", moment->hits);
        cJSON_AddItemToArray(moments, item);
    }
    cJSON *steps = cJSON_AddArrayToObject(root, "steps");
    for (uint32_t i = 0; i < odds->steps.count; i++) {
        const OddsStep *step = &odds->steps.items[i];
        cJSON *item = cJSON_CreateObject();
        add_seconds(item, "after", odds->moments.items[step->before].time);
        add_seconds(item, "at", odds->moments.items[step->at].time);
        cJSON_AddNumberToObject(item, "record", (double)odds->moments.items[step->at].seq);
        cJSON_AddItemToArray(steps, item);
    }
    json_print(root, JSON_INDENTED, out);
    cJSON_Delete(root);
}

static bool is_unfinished(const char *head)
{
    return strstr(head, "\"slotscope-odds\"") && strstr(head, "\"finished\":\tfalse");
}

/* Checked before the work begins. The files of an interrupted search are replaced. */
static bool open_folder(const char *folder, Error *err)
{
    Text path = {0};
    text_append(&path, "%s/odds.json", folder);
    bool is_there = access(text_chars(&path), F_OK) == 0;
    text_deinit(&path);
    if (is_there && !output_check_in(folder, "odds.json", is_unfinished, NULL))
        return error_set(err, "%s already contains results of odds; choose another folder", folder);
    return output_make_folder(folder, err) &&
           output_check_in(folder, "run.trace", is_there ? file_head_is_trace : NULL, err);
}

static bool write_folder(const Search *search, const char *folder, bool holds, Error *err)
{
    static const char *const names[] = {"run.trace", "odds.json", NULL};
    const Trace *trace = sim_trace(script_sim(search->run));
    OutputAccess access = file_access_of_trace(trace);
    ByteWriter run = {0};
    Text curve = {0};
    write_curve(search, holds, &curve);
    trace_write(trace, &run);
    if (access == OUTPUT_PRIVATE) output_restrict_folder(folder, names);
    bool fine =
        file_write_in(folder, "run.trace", file_head_is_trace, access, run.bytes, run.size, err) &&
        file_write_in(folder, "odds.json", is_unfinished, access, curve.chars, curve.size, err);
    text_deinit(&curve);
    bytes_deinit(&run);
    return fine;
}

static void tell(const Search *search, bool holds)
{
    Text text = {0};
    Printer printer = {.width = cli_width(), .colour = cli_wants_colour()};
    printer_wrap(&printer, "", STYLE_PLAIN, text_chars(&search->origin.reproduce), STYLE_HEADING);
    text_append(&text,
                "This run %s the condition %s. At each moment, %u branches continue with different "
                "random numbers. Percentage that satisfy the condition:",
                holds ? "satisfies" : "does not satisfy", search->condition, search->odds.runs);
    printer_wrap(&printer, "", STYLE_PLAIN, text_chars(&text), STYLE_PLAIN);
    text_append(&printer.out, "\n");
    tell_curve(search, &printer);
    text_append(&printer.out, "\n");
    tell_steps(search, &printer);
    fwrite(text_chars(&printer.out), 1, printer.out.size, stdout);
    text_deinit(&printer.out);
    text_deinit(&text);
}

static void warn_of_limit(const Search *search)
{
    Error limit, warning;
    const RunGoal *goal = &search->origin.goal;
    runner_describe_limit(runner_limit_time(goal->limit), goal->remedy, &limit);
    error_set(&warning, "in %u of %u branches, %s", search->limited, search->played, limit.text);
    report_warning(warning.text);
}

int cmd_odds(const CommandLine *line)
{
    Error err = {{0}};
    const OptionValue *values = line->values;
    Search search = {.condition = values[OPTION_WHEN].text,
                     .jobs = (uint32_t)values[OPTION_JOBS].number,
                     .timeout = (double)values[OPTION_TIMEOUT].number,
                     .progress = progress_begin()};
    uint32_t runs = (uint32_t)values[OPTION_RUNS].number;
    bool holds = false;
    if (!origin_read(&search.origin, line)) return EXIT_BAD_INPUT;
    /* A report takes the place of the measure of its name. */
    search.may_end_early = strstr(search.condition, "failover") &&
                           !strstr((const char *)search.origin.source.bytes, "report");
    interrupt_catch();
    const char *folder = values[OPTION_OUTPUT].text;
    bool fine = !folder || open_folder(folder, &err);
    fine = fine && play_run(&search, runs, &holds, &err) && find_moment(&search, &err);
    if (fine) tell(&search, holds);
    if (fine && search.limited > 0) warn_of_limit(&search);
    fine = fine && (!folder || write_folder(&search, folder, holds, &err));
    script_destroy(search.run);
    odds_deinit(&search.odds);
    origin_deinit(&search.origin);
    if (!fine) return cli_refuse("%s", err.text);
    return interrupt_signal ? 128 + interrupt_signal : EXIT_FINE;
}
