/* learner.c -- plays a lab for tests, as a learner would (learner.h). */
#include "tests/scenarios/labs/learner.h"

#include "lua/classroom/work/actions.h"
#include "sim/trace/narration/picture.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>

#define TICK      (250 * SIM_MS)
#define TICKS_MAX 800
#define TASK_MAX  150U /* the longest task text that fits the screen, in characters */
#define TEXT_MAX  200U

static bool is(TraceText text, const char *word)
{
    return trace_text_equal(text, trace_text(word));
}

static void read_lab(Learner *learner, const TraceLAB *lab)
{
    static const char *const phases[] = {"prepare", "goal", "met", "failed", "end"};
    bool is_task = is(lab->kind, "task"),
         is_feedback = is(lab->kind, "feedback") || is(lab->kind, "failed") || is(lab->kind, "met");
    PictureRow row;
    for (uint32_t i = 0; i < ARRAY_LENGTH(phases); i++) {
        if (is(lab->kind, phases[i])) learner->phase = (LearnerPhase)i;
    }
    if (is_task) learner->wants_evidence = false;
    if (is_task || is_feedback) text_clear(&learner->feedback);
    if (is(lab->kind, "hints")) text_clear(&learner->hint);
    for (uint32_t i = 0; picture_row(lab->rows, i, &row) && row.count > 1; i++) {
        TraceText name = row.cells[0], value = row.cells[1];
        learner->wants_evidence |= is(name, "evidence");
        learner->has_long_text |= value.size > (is_task ? TASK_MAX : TEXT_MAX);
        if (is_feedback && is(name, "text"))
            text_append_bytes(&learner->feedback, value.chars, value.size);
        if (is(name, "line") && learner->hint.size == 0)
            text_append_bytes(&learner->hint, value.chars, value.size);
    }
}

static void record_goal(Learner *learner, const TraceRecord *record)
{
    if (is(record->u.LAB.kind, "met"))
        work_add_goal(&learner->work, learner->goal, learner->begun_at, record->time);
    if (!is(record->u.LAB.kind, "goal")) return;
    learner->goal++;
    learner->begun_at = record->time;
}

static void read_terminal(Learner *learner, const TraceTERMINAL *record)
{
    if (is(record->kind, "prompt")) learner->is_busy = false;
    if (is(record->kind, "output"))
        text_append_bytes(&learner->output, record->text.chars, record->text.size);
    if (!is(record->kind, "input")) return;
    learner->is_busy = true;
    text_clear(&learner->output);
}

static bool pass(Learner *learner, SimSpan span)
{
    Sim *sim = script_sim(learner->script);
    ScriptStatus status = script_run(learner->script, sim_now(sim) + span, &learner->err);
    while (learner->seq < trace_count(sim_trace(sim))) {
        TraceRecord record;
        trace_get(sim_trace(sim), ++learner->seq, &record);
        if (record.type == TRACE_LAB) read_lab(learner, &record.u.LAB);
        if (record.type == TRACE_LAB) record_goal(learner, &record);
        if (record.type == TRACE_TERMINAL) read_terminal(learner, &record.u.TERMINAL);
    }
    return status != SCRIPT_FAILED;
}

static bool act(Learner *learner, const char *lua)
{
    work_add_line(&learner->work, sim_now(script_sim(learner->script)), lua);
    return script_do(learner->script, lua, &learner->err) && pass(learner, TICK);
}

static void wait_during(Learner *learner, LearnerPhase phase)
{
    for (int i = 0; i < TICKS_MAX && learner->phase == phase; i++) pass(learner, TICK);
}

static void append_with_expressions(const char *line, Text *lua)
{
    text_append(lua, "terminal([[");
    for (; *line; line++) {
        if (*line == '<') text_append(lua, "]] .. (");
        else if (*line == '>') text_append(lua, ") .. [[");
        else text_append_bytes(lua, line, 1);
    }
    text_append(lua, "]], { background = true })");
}

static bool enter(Learner *learner, const char *line)
{
    Text lua = {0};
    if (strchr(line, '<')) append_with_expressions(line, &lua);
    else work_action_line(&(WorkEntry){.kind = WORK_TYPED, .text = line}, &lua);
    bool ok = act(learner, text_chars(&lua));
    text_deinit(&lua);
    for (int i = 0; ok && i < TICKS_MAX && learner->is_busy; i++) ok = pass(learner, TICK);
    return ok && !learner->is_busy && pass(learner, TICK);
}

static bool select_line(Learner *learner, const char *part)
{
    const char *output = text_chars(&learner->output), *line = strstr(output, part);
    Text lua = {0}, selected = {0};
    if (!line) return false;
    while (line > output && line[-1] != '\n') line--;
    text_append_bytes(&selected, line, (uint32_t)strcspn(line, "\r\n"));
    work_action_line(&(WorkEntry){.kind = WORK_EVIDENCE, .text = text_chars(&selected)}, &lua);
    bool ok = act(learner, text_chars(&lua));
    text_deinit(&selected);
    text_deinit(&lua);
    return ok;
}

static bool continue_when_met(Learner *learner)
{
    wait_during(learner, LEARNER_WORKING);
    if (learner->phase != LEARNER_MET || !act(learner, LAB_CONTINUE)) return false;
    wait_during(learner, LEARNER_PREPARING);
    return true;
}

static bool follow_hints(Learner *learner)
{
    int lines = 0;
    for (int i = 0; i < TICKS_MAX && lines < 20 && learner->phase == LEARNER_WORKING; i++) {
        if (learner->hint.size > 0) {
            lines++;
            if (!enter(learner, text_chars(&learner->hint))) return false;
            if (learner->wants_evidence) select_line(learner, "");
        }
        if (!pass(learner, SIM_SEC)) return false;
    }
    return continue_when_met(learner);
}

static bool reads(Learner *learner, LearnerPhase phase, const char *part)
{
    for (int i = 0; i < TICKS_MAX && pass(learner, TICK); i++) {
        if (learner->phase == phase && strstr(text_chars(&learner->feedback), part)) return true;
    }
    return false;
}

bool learner_step(Learner *learner, const char *step)
{
    TraceText verb = {step, (uint32_t)strcspn(step, " ")};
    const char *rest = step + verb.size + (step[verb.size] == ' ');
    if (is(verb, "$")) return enter(learner, rest);
    if (is(verb, "lua")) return act(learner, rest);
    if (is(verb, "select")) return select_line(learner, rest);
    if (is(verb, "hints")) return follow_hints(learner);
    if (is(verb, "solve")) return act(learner, LAB_SOLVE) && continue_when_met(learner);
    if (is(verb, "met")) return continue_when_met(learner);
    if (is(verb, "feedback")) return reads(learner, LEARNER_WORKING, rest);
    if (is(verb, "silent")) return learner->feedback.size == 0;
    if (is(verb, "why")) return reads(learner, LEARNER_MET, rest);
    if (is(verb, "failed")) return reads(learner, LEARNER_FAILED, rest);
    if (is(verb, "idle"))
        return pass(learner, strtoul(rest, NULL, 10) * SIM_SEC) &&
               learner->phase == LEARNER_WORKING;
    return is(verb, "end") && learner->phase == LEARNER_DONE &&
           !script_is_interrupted(learner->script);
}

void learner_open(Learner *learner, const char *path, const ScriptOptions *options)
{
    size_t size;
    char *source = script_read_file(path, &size);
    *learner = (Learner){0};
    CU_ASSERT_PTR_NOT_NULL_FATAL(source);
    learner->script = script_create(path, source, size, options, &learner->err);
    free(source);
    CU_ASSERT_FATAL(learner->script && script_is_lab(learner->script));
    script_attach_learner(learner->script);
    wait_during(learner, LEARNER_PREPARING);
}

void learner_close(Learner *learner)
{
    script_destroy(learner->script);
    work_deinit(&learner->work);
    text_deinit(&learner->feedback);
    text_deinit(&learner->hint);
    text_deinit(&learner->output);
}
