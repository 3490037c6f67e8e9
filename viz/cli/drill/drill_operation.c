/* drill_operation.c -- see drill_operation.h. */
#include "viz/cli/drill/drill_operation.h"

#include "sim/analysis/drill/drill_run.h"
#include "sim/analysis/sweep/line.h"
#include "viz/cli/cli.h"
#include "viz/cli/drill/drill_survey.h"
#include "viz/cli/sweep/sweep_folder.h"
#include "viz/os/child.h"

#include <string.h>

static Script *open_run(Runs *runs, const char *fault, uint64_t seed,
                        RunSetting settings[RUN_SETTINGS_MAX], Error *err)
{
    RunSetting setting = {"fault", fault};
    SweepGroup group = {&setting, 1};
    ScriptOptions options = {.seed = seed,
                             .has_level = true,
                             .level = 1,
                             .is_strict = true,
                             .settings = settings,
                             .setting_count = plan_settings(&runs->plan, &group, settings)};
    Script *script = cli_open_run(runs->path, &runs->source, RUN_STREAMED, options, err);
    if (!script || cli_import(&runs->rdb, script, err)) return script;
    script_destroy(script);
    return NULL;
}

typedef struct Display {
    Progress *progress; /* NULL in a worker */
    const Sim *sim;
} Display;

static bool show_progress(void *state)
{
    const Display *display = state;
    if (display->progress)
        progress_show(display->progress, "The undisturbed run: %.0f s simulated",
                      (double)sim_now(display->sim) / SIM_SEC);
    return true;
}

/* An operation that begins within the limit may take any time, as long as it makes progress. */
static bool play_to_end(Script *script, Progress *shown, Error *err)
{
    Display display = {shown, script_sim(script)};
    SimSpan limit = runner_limit_time(RUN_LIMIT_LESSON);
    for (SimTime until = limit;;) {
        RunGoal goal = {.until = until, .observe = show_progress, .state = &display};
        RunStatus status = runner_advance(script, &goal, err);
        if (status != RUN_STOPPED) return status == RUN_FINISHED;
        DrillRun *run = script_drill_run(script);
        SimTime progress = run ? drill_run_progress(run, limit) : 0;
        if (progress + limit <= until) {
            runner_describe_limit(until, "a drill plays the whole scenario", err);
            return false;
        }
        until = progress + limit;
    }
}

static void finish(Runs *runs, Script *script, const SweepGroup *group, uint64_t seed, Error *err,
                   Text *line)
{
    if (script && play_to_end(script, NULL, err))
        drill_run_write(script_drill_run(script), group, seed, line);
    else line_write_end(group, seed, "mistake", err->text, line);
    if (script) runs_protect_folder(runs, sim_trace(script_sim(script)));
}

static void read_undisturbed(DrillOperation *self, Runs *runs)
{
    const SweepGroup *group = &runs->plan.groups.items[0];
    for (uint32_t i = 0; i < runs->results.lines.count; i++) {
        const SweepLine *line = &runs->results.lines.items[i];
        if (line->group != 0 || line->seed != self->seed) continue;
        text_append(&self->undisturbed, "%s", line->chars);
        return;
    }
    if (self->seed == runs->plan.first && !self->is_probe_late) {
        text_append(&self->undisturbed, "%s", text_chars(&self->probe));
        if (self->is_probe_private && runs->folder) folder_restrict(runs->folder);
        return;
    }
    Error err = {{0}};
    Script *script = open_run(runs, drill_fault_value(group), self->seed, self->settings, &err);
    finish(runs, script, group, self->seed, &err, &self->undisturbed);
    script_destroy(script);
}

/* --- the failures of one seed --- */

/* Returns the time of the fault that the undisturbed run has chosen for the group, or SIM_TIME_NEVER. */
static SimTime read_fault(const DrillOperation *self, const SweepGroup *group, Text *fault)
{
    SimTime time;
    text_clear(fault);
    drill_chosen_fault(text_chars(&self->undisturbed), drill_fault_value(group), fault);
    const char *space = strrchr(text_chars(fault), ' ');
    return space && text_parse_span(space + 1, &time, NULL) ? time : SIM_TIME_NEVER;
}

static void play_prefix(DrillOperation *self, Runs *runs, Error *err)
{
    const SweepGroup *groups = runs->plan.groups.items, *first = groups;
    Text *fault = &self->earliest;
    for (const SweepGroup *group = groups; group < groups + runs->plan.groups.count; group++)
        if (read_fault(self, group, fault) < read_fault(self, first, fault)) first = group;
    SimTime time = read_fault(self, first, fault);
    self->prefix = open_run(runs, text_chars(fault), self->seed, self->settings, err);
    if (!self->prefix) return;
    /* The next call reports an error again. */
    runner_advance_to(self->prefix, time - (time > 0), err);
    if (script_drill_run(self->prefix)) drill_run_read(script_drill_run(self->prefix));
}

typedef struct Failure {
    DrillOperation *operation;
    Runs *runs;
    const SweepGroup *group;
    Text fault;
    SimTime time;
    Error err;
} Failure;

static void play_failure(void *state, Text *line)
{
    Failure *failure = state;
    DrillOperation *self = failure->operation;
    self->settings[failure->runs->plan.fixed.count].value = text_chars(&failure->fault);
    if (self->prefix) script_postpone_fault(self->prefix, failure->time);
    finish(failure->runs, self->prefix, failure->group, self->seed, &failure->err, line);
}

static void fork_failure(Failure *failure, Text *line)
{
    DrillOperation *self = failure->operation;
    int signal_number = 0;
    char why[32] = "no process can be started";
    if (!self->prefix) play_prefix(self, failure->runs, &failure->err);
    unsigned timeout = (unsigned)failure->runs->timeout + 1; /* nobody waits for it any longer */
    ChildEnd end = run_in_child(play_failure, failure, timeout, line, &signal_number);
    if (end == CHILD_DONE && line->size > 0) return;
    if (end != CHILD_NOT_STARTED) snprintf(why, sizeof(why), "signal %d", signal_number);
    text_clear(line);
    line_write_end(failure->group, self->seed, "crashed", why, line);
}

void drill_operation_run(DrillOperation *self, Runs *runs, const SweepGroup *group, uint64_t seed,
                         Text *line)
{
    if (self->undisturbed.size == 0 || self->seed != seed) {
        script_destroy(self->prefix);
        self->prefix = NULL;
        self->seed = seed;
        text_clear(&self->undisturbed);
        read_undisturbed(self, runs);
    }
    const char *undisturbed = text_chars(&self->undisturbed);
    Failure failure = {.operation = self, .runs = runs, .group = group};
    failure.time = read_fault(self, group, &failure.fault);
    if (group == runs->plan.groups.items) text_append(line, "%s", undisturbed);
    else if (failure.time != SIM_TIME_NEVER) fork_failure(&failure, line);
    else if (drill_line_is_undisturbed(undisturbed))
        line_write_end(group, seed, DRILL_SKIPPED, "no node has this part with this seed", line);
    else line_write_end(group, seed, "mistake", "the undisturbed run has no result", line);
    text_deinit(&failure.fault);
}

void drill_operation_deinit(DrillOperation *self)
{
    script_destroy(self->prefix);
    text_deinit(&self->probe);
    text_deinit(&self->undisturbed);
    text_deinit(&self->earliest);
}

/* --- the plan --- */

Script *drill_operation_probe(DrillOperation *self, Runs *runs, Error *err)
{
    RunSetting fault = {"fault", drill_kind_word(DRILL_UNDISTURBED)};
    Progress progress = progress_begin();
    Script *script = open_run(runs, fault.value, runs->plan.first, self->settings, err);
    bool ok = script && play_to_end(script, &progress, err);
    progress_clear(&progress);
    if (!ok) {
        script_destroy(script);
        return NULL;
    }
    drill_run_write(script_drill_run(script), &(SweepGroup){&fault, 1}, runs->plan.first,
                    &self->probe);
    self->is_probe_late = progress_clock() - progress.begun >= runs->timeout;
    self->is_probe_private = file_access_of_trace(sim_trace(script_sim(script))) == OUTPUT_PRIVATE;
    return script;
}

static bool survey_before(Runs *runs, SimTime time, DrillCluster *cluster, Error *err)
{
    RunSetting settings[RUN_SETTINGS_MAX];
    Script *script =
        open_run(runs, drill_kind_word(DRILL_UNDISTURBED), runs->plan.first, settings, err);
    bool ok = script && runner_is_ok(runner_advance_to(script, time, err));
    if (ok) drill_survey(script, cluster);
    if (ok && cluster->shards == 0)
        ok = error_set(err, "%s has no cluster with slots when its first operation begins",
                       runs->path);
    if (ok) drill_check(script, cluster);
    cluster->is_during = true;
    script_destroy(script);
    return ok;
}

bool drill_operation_plan(Runs *runs, SimTime begin, const char *line, const char *asked,
                          DrillCluster *cluster, Error *err)
{
    uint32_t wanted, kinds = 1U << DRILL_UNDISTURBED;
    if (!drill_read_parts(asked, &wanted, err) || !survey_before(runs, begin, cluster, err))
        return false;
    Text fault = {0};
    const char *absent = NULL;
    for (uint32_t kind = DRILL_UNDISTURBED + 1; kind < DRILL_KINDS; kind++) {
        const char *part = drill_kind_word((DrillKind)kind);
        bool exists = drill_chosen_fault(line, part, &fault);
        bool is_wanted = wanted >> kind & 1;
        if (exists && is_wanted) kinds |= 1U << kind;
        else if (exists) drill_note(&cluster->untried, part, "not named in --faults");
        else if (is_wanted && asked) absent = part;
    }
    text_deinit(&fault);
    if (absent)
        return error_set(err, "--faults %s: no node has this part in the operation", absent);
    drill_note_inapplicable(cluster, kinds);
    drill_plan(cluster, kinds, &runs->plan);
    return true;
}
