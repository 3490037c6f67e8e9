/* trial.c -- see trial.h. */
#include "viz/cli/shrink/trial.h"

#include "lua/run/unused_settings.h"
#include "lua/shrink/shrink.h"
#include "sim/analysis/branch/condition.h"
#include "sim/analysis/branch/ending.h"
#include "sim/trace/record.h"
#include "sim/world/injection.h"

#include <string.h>

void trial_forget(Failure *failure)
{
    text_deinit(&failure->what);
    text_deinit(&failure->kind);
}

/* --- ways to fail --- */

/* Of an invariant its name; of another expect its text, with # for each number: "n5 took 12.3 s" is "n# took #.# s". */
static void read_kind(Failure *failure)
{
    static const char mark[] = "invariant \"";
    const char *text = text_chars(&failure->what);
    const char *end =
        strncmp(text, mark, sizeof(mark) - 1) == 0 ? strchr(text + sizeof(mark) - 1, '"') : NULL;
    failure->is_rule = end != NULL;
    if (end) {
        text_append_bytes(&failure->kind, text, (uint32_t)(end - text) + 1);
        return;
    }
    for (const char *c = text; *c; c++) {
        bool is_digit = *c >= '0' && *c <= '9', follows = c > text && c[-1] >= '0' && c[-1] <= '9';
        if (!is_digit) text_append_bytes(&failure->kind, c, 1);
        else if (!follows) text_append(&failure->kind, "#");
    }
}

/* Counts the faults that are active after record `seq`. */
static uint32_t count_standing(const Trace *trace, uint64_t seq)
{
    FaultList faults = {0};
    faults_read_trace(&faults, trace, seq);
    uint32_t count = faults.active.count;
    faults_deinit(&faults);
    return count;
}

/* The first expect behind `seq` that has failed so. */
static bool find_expect(const Trace *trace, uint64_t *seq, const Failure *wanted, Failure *failure)
{
    for (; *seq <= trace_count(trace); ++*seq) {
        TraceRecord record;
        trace_get(trace, *seq, &record);
        if (record.type != TRACE_EXPECT || record.u.EXPECT.held) continue;
        Failure found = {.is_there = true, .at = record.time};
        text_append_bytes(&found.what, record.u.EXPECT.text.chars, record.u.EXPECT.text.size);
        read_kind(&found);
        if (!wanted || strcmp(text_chars(&found.kind), text_chars(&wanted->kind)) == 0) {
            found.standing = count_standing(trace, *seq);
            *failure = found;
            return true;
        }
        trial_forget(&found);
    }
    return false;
}

static void judge_end(const Trial *trial, const Sim *sim, Failure *failure)
{
    RunNumbers numbers = {0};
    ending_numbers(sim, &numbers);
    failure->is_there = condition_holds(trial->condition, &numbers);
    text_append(&failure->what, "%s", trial->condition);
    text_append(&failure->kind, "%s", trial->condition);
    failure->at = sim_now(sim);
    failure->standing = count_standing(sim_trace(sim), trace_count(sim_trace(sim)));
    numbers_deinit(&numbers);
}

/* --- runs --- */

typedef struct Watch {
    const Sim *sim;
    uint64_t seq;
    const Failure *wanted;
    Failure *failure;
} Watch;

static bool has_not_failed(void *state)
{
    Watch *watch = state;
    return !find_expect(sim_trace(watch->sim), &watch->seq, watch->wanted, watch->failure);
}

/* A scenario and its seed, and the faults that its run omits. */
typedef struct Variant {
    const Text *text;
    uint64_t seed;
    ScriptSkippedFault omitted;
} Variant;

static const ScriptSkippedFault all_faults = {true, SCRIPT_ANY_FAULT, .time = SCRIPT_ANY_TIME};

static Script *play(const Trial *trial, const Variant *variant, const Failure *wanted,
                    Failure *failure, Error *err)
{
    const Text *text = variant->text;
    Origin origin = *trial->origin;
    origin.seed = variant->seed;
    script_variation_add(&origin.variation, variant->omitted, "");
    origin.is_strict = true; /* as in `run`, which must fail on the result in the same way */
    origin.source = (ByteWriter){0};
    bytes_put_raw(&origin.source, text_chars(text), text->size + 1);
    origin.source.size--; /* the NUL is not counted */
    Script *script = origin_begin_search(&origin, err);
    bytes_deinit(&origin.source);
    if (!script) return NULL;
    const Sim *sim = script_sim(script);
    Watch watch = {sim, 1, wanted, failure};
    RunGoal goal = trial->goal;
    goal.observe = trial->condition ? NULL : has_not_failed;
    goal.state = &watch;
    failure->end = runner_advance(script, &goal, err);
    if (trial->condition && failure->end != RUN_FAILED) judge_end(trial, sim, failure);
    return script;
}

Script *trial_play(const Trial *trial, const Text *text, uint64_t seed, const Failure *wanted,
                   Failure *failure, Error *err)
{
    return play(trial, &(Variant){text, seed, {0}}, wanted, failure, err);
}

/* `run` would refuse such a text. A setting of the command line is instead left out of the printed command. */
static bool ignores_saved_setting(Script *script, RunStatus end)
{
    Error ignored;
    for (uint32_t i = 0; script_setting(script, i); i++)
        if (script_is_saved_setting(script, i) && unused_settings_has(script, end, i, &ignored) &&
            !unused_settings_is_pending(script, end, i))
            return true;
    return false;
}

static bool fails_so(const Trial *trial, const Variant *variant)
{
    Error err;
    Failure failure = {0};
    Script *script = play(trial, variant, &trial->wanted, &failure, &err);
    /* An expect may be wrong because something was not healed, which the run that is known had healed. */
    bool fails = script && failure.is_there && !ignores_saved_setting(script, failure.end) &&
                 (trial->wanted.is_rule || failure.standing <= trial->wanted.standing);
    script_destroy(script);
    trial_forget(&failure);
    return fails;
}

/* --- why it fails --- */

/* Has an expect of this kind held? */
static bool has_held(const Trace *trace, const Failure *wanted)
{
    bool found = false;
    for (uint64_t seq = 1; seq <= trace_count(trace) && !found; seq++) {
        TraceRecord record;
        Failure other = {0};
        trace_get(trace, seq, &record);
        if (record.type != TRACE_EXPECT || !record.u.EXPECT.held) continue;
        text_append_bytes(&other.what, record.u.EXPECT.text.chars, record.u.EXPECT.text.size);
        read_kind(&other);
        found = strcmp(text_chars(&other.kind), text_chars(&wanted->kind)) == 0;
        trial_forget(&other);
    }
    return found;
}

/* Returns the run if it passes, or NULL. A script that ends with an error shows nothing, unless its expect has held
 * before. */
static Script *play_control(const Trial *trial, const Variant *variant)
{
    Error err;
    Failure failure = {0};
    Script *script = play(trial, variant, &trial->wanted, &failure, &err);
    bool needs_expect = !trial->condition && !trial->wanted.is_rule;
    bool is_good = script && !failure.is_there;
    if (is_good && needs_expect) is_good = has_held(sim_trace(script_sim(script)), &trial->wanted);
    else if (is_good) is_good = failure.end != RUN_FAILED;
    trial_forget(&failure);
    if (is_good) return script;
    script_destroy(script);
    return NULL;
}

/* Omits each fault that is injected before the failure, beginning with the last. */
static Script *omit_one_fault(const Trial *trial, const Text *text, uint64_t seed)
{
    Error err;
    Failure failure = {0};
    FaultList faults = {0};
    Script *good = NULL, *bad = trial_play(trial, text, seed, &trial->wanted, &failure, &err);
    trial_forget(&failure);
    if (!bad) return NULL;
    const Trace *trace = sim_trace(script_sim(bad));
    faults_read_trace(&faults, trace, trace_count(trace));
    FaultInjections injections = injections_find(&faults, trace);
    script_destroy(bad);
    for (uint32_t i = injections.count; i-- > 0 && !good;)
        good =
            play_control(trial, &(Variant){text, seed, script_omission_of(&injections.items[i])});
    array_deinit(NULL, &injections);
    faults_deinit(&faults);
    return good;
}

static Script *omit_one_action(const Trial *trial, const Text *text, uint64_t seed)
{
    ShrinkEdits changes = {0};
    Script *good = NULL;
    shrink_without_action(text, &changes);
    for (uint32_t i = 0; i < changes.count && !good; i++) {
        Text shorter = {0};
        shrink_apply(text, &changes.items[i], &shorter);
        good = play_control(trial, &(Variant){&shorter, seed, {0}});
        text_deinit(&shorter);
    }
    shrink_deinit(&changes);
    return good;
}

Script *trial_find_control(const Trial *trial, Proof proof, const Text *text, uint64_t seed)
{
    Text standard = {0};
    Script *good = NULL;
    bool has_profile = shrink_by_rules(text, &standard);
    switch (proof) {
    case PROOF_NONE: break;
    case PROOF_RULES:
        if (has_profile) good = play_control(trial, &(Variant){&standard, seed, {0}});
        break;
    case PROOF_CALM: good = play_control(trial, &(Variant){&standard, seed, all_faults}); break;
    case PROOF_ONE: good = omit_one_fault(trial, text, seed); break;
    case PROOF_ACTION: good = omit_one_action(trial, text, seed); break;
    }
    text_deinit(&standard);
    return good;
}

static bool is_proved(const Trial *trial, Proof proof, const Text *text, uint64_t seed)
{
    if (proof == PROOF_NONE) return true;
    Script *good = trial_find_control(trial, proof, text, seed);
    bool is_found = good != NULL;
    script_destroy(good);
    return is_found;
}

Proof trial_find_proof(const Trial *trial, const Text *text, uint64_t seed)
{
    if (is_proved(trial, PROOF_CALM, text, seed)) return PROOF_CALM;
    if (is_proved(trial, PROOF_ONE, text, seed)) return PROOF_ONE;
    return is_proved(trial, PROOF_ACTION, text, seed) ? PROOF_ACTION : PROOF_NONE;
}

bool trial_fails_without_faults(const Trial *trial, const Text *text, uint64_t seed)
{
    return fails_so(trial, &(Variant){text, seed, all_faults});
}

bool trial_fails(const Trial *trial, const Text *text, uint64_t seed)
{
    return fails_so(trial, &(Variant){text, seed, {0}}) &&
           is_proved(trial, trial->proof, text, seed);
}
