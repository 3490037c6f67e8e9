/* exam.c -- see exam.h. */
#include "lua/classroom/exam/exam_internal.h"

#include "lua/classroom/exam/causes.h"
#include "lua/host/guest_script.h"
#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/commands/command.h"
#include "sim/world/query/client_errors.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define RECENT  (10 * SIM_SEC)      /* what the alarm covers */
#define LONGEST (15 * 60 * SIM_SEC) /* of a repair */

static_assert(EXAM_CHOICES == EXAM_CAUSES * EXAM_HOSTS, "a choice is a cause with a node");

static const uint8_t night[] = {
#embed "lua/classroom/exam/night.lua" suffix(, 0)
};
static const uint8_t faults_1[] = {
#embed "lua/classroom/exam/faults_1.lua" suffix(, 0)
};
static const uint8_t faults_2[] = {
#embed "lua/classroom/exam/faults_2.lua" suffix(, 0)
};

/* --- the night --- */

/* A field of a Lua table: whether the flags of the command rule out a change of data or configuration. */
static void append_command(const CommandRow *row, Text *out)
{
    bool reads =
        (row->flags & CF_READONLY) || !(row->flags & (CF_WRITE | CF_ADMIN | CF_MAY_REPLICATE));
    text_append(out, "[\"%s\"] = %s, ", row->name, reads ? "true" : "false");
}

/* The arguments of faults_2.lua. */
static void append_arguments(const Exam *exam, Text *out)
{
    text_append(out, "\"%s\", %u, { ", exam_causes[exam->right / EXAM_HOSTS].word,
                exam->right % EXAM_HOSTS + 1);
    for (uint32_t i = 0; i < command_count(); i++) {
        const CommandRow *row = command_at(i), *sub;
        if (!command_sub(row, 0) || row->arity == -1) append_command(row, out);
        for (uint32_t j = 0; (sub = command_sub(row, j)) != NULL; j++) append_command(sub, out);
    }
    text_append(out, "}");
}

static Script *begin_night(const Exam *exam, Error *err)
{
    Text source = {0};
    ScriptOptions options = {
        .seed = exam->seed, .has_level = true, .level = 1, .reproduce = "slotscope exam"};
    text_append(&source, "local plan = (function(...)\n%send)(",
                exam->rules == EXAM_RULES_1 ? faults_1 : faults_2);
    if (exam->rules == EXAM_RULES_2) append_arguments(exam, &source);
    text_append(&source, ")\n%s", night);
    Script *script = script_create("night.lua", text_chars(&source), source.size, &options, err);
    text_deinit(&source);
    return script;
}

static bool run_to(Script *script, SimTime time, Error *err)
{
    return script_run(script, time, err) != SCRIPT_FAILED;
}

static bool look(Script *script, const ExamStep *step, Error *err)
{
    static const char *const words[EXAM_LOOKS] = {"info", "nodes", "log"};
    char line[40];
    snprintf(line, sizeof(line), "look(%d, \"%s\")", step->host + 1, words[step->look]);
    return script_do(script, line, err) &&
           run_to(script, sim_now(script_sim(script)) + EXAM_LOOK_TIME, err);
}

/* Nothing in the night is left to chance. */
Script *exam_copy_night(const Exam *exam, Error *err)
{
    Script *copy = begin_night(exam, err);
    bool fine = copy && run_to(copy, EXAM_ARRIVAL, err);
    for (uint32_t i = 0; fine && i < exam->steps.count; i++)
        fine = look(copy, &exam->steps.items[i], err);
    if (fine) return copy;
    script_destroy(copy);
    return NULL;
}

/* --- what the night tells --- */

static uint64_t read_number(Script *script, const char *name)
{
    Text text = {0};
    uint64_t number = 0;
    script_read_global(script, name, &text);
    sscanf(text_chars(&text), "%" SCNu64, &number);
    text_deinit(&text);
    return number;
}

static void read_alarm(Exam *exam)
{
    exam->failing = (uint32_t)read_number(exam->script, "failing");
    text_clear(&exam->errors);
    if (exam->failing > 0)
        sim_append_client_errors(script_sim(exam->script), exam_now(exam) - RECENT, &exam->errors);
}

static void list_all_choices(Exam *exam)
{
    for (uint32_t i = 0; i < EXAM_CHOICES; i++) {
        const char node[] = {'n', (char)('1' + i % EXAM_HOSTS), '\0'};
        exam_cause_text(i / EXAM_HOSTS, node, &exam->causes[i]);
    }
    exam->right = exam_choice_of_seed(exam->seed);
}

static void read_offered_choices(Exam *exam)
{
    Text all = {0};
    script_read_global(exam->script, "causes", &all);
    const char *at = text_chars(&all);
    for (uint32_t i = 0; i < EXAM_OFFERED; i++) {
        size_t size = strcspn(at, "\n");
        text_append_bytes(&exam->causes[i], at, (uint32_t)size);
        at += size + (at[size] == '\n');
    }
    text_deinit(&all);
    exam->right = (uint32_t)read_number(exam->script, "right") - 1;
}

bool exam_append_causes(const Exam *exam, Text *out)
{
    Diagnosis diagnosis = {0};
    diagnose_sim(&diagnosis, script_sim(exam->script), NULL);
    for (uint32_t i = 0; i < diagnosis.causes.count && diagnosis.causes.items[i].is_decisive; i++) {
        if (i > 0) text_append(out, " ");
        diagnosis_append_plain(&diagnosis.causes.items[i].text, out);
    }
    bool recovers = diagnosis.outlook == OUTLOOK_HEALTHY || diagnosis.outlook == OUTLOOK_RECOVERS;
    diagnosis_deinit(&diagnosis);
    return recovers;
}

Exam *exam_create(uint64_t seed, ExamRules rules, Error *err)
{
    Exam *exam = mem_alloc(NULL, sizeof(*exam));
    *exam = (Exam){.seed = seed, .rules = rules, .chosen = EXAM_CHOICES, .began = EXAM_NIGHT};
    if (rules == EXAM_RULES_2) list_all_choices(exam);
    exam->script = begin_night(exam, err);
    if (!exam->script || !run_to(exam->script, EXAM_ARRIVAL, err)) {
        exam_destroy(exam);
        return NULL;
    }
    if (rules == EXAM_RULES_1) read_offered_choices(exam);
    exam_append_causes(exam, &exam->truth);
    read_alarm(exam);
    return exam;
}

void exam_destroy(Exam *exam)
{
    if (!exam) return;
    script_destroy(exam->script);
    script_destroy(exam->translator);
    array_deinit(NULL, &exam->steps);
    for (uint32_t i = 0; i < EXAM_CHOICES; i++) text_deinit(&exam->causes[i]);
    text_deinit(&exam->truth);
    text_deinit(&exam->errors);
    mem_free(NULL, exam, sizeof(*exam));
}

/* --- steps --- */

static bool is_possible(const Exam *exam, Error *err)
{
    return !exam->is_over || error_set(err, "the exam is over");
}

bool exam_look(Exam *exam, uint32_t host, ExamLook what, Text *reply, Error *err)
{
    SIM_ASSERT(host < EXAM_HOSTS && what < EXAM_LOOKS);
    ExamStep step = {(uint8_t)host, (uint8_t)what};
    if (!is_possible(exam, err) || !look(exam->script, &step, err)) return false;
    array_push(NULL, &exam->steps, step);
    exam->looks[what]++;
    script_read_global(exam->script, "reply", reply);
    read_alarm(exam);
    if (sim_now(script_sim(exam->script)) >= EXAM_MORNING) exam_give_up(exam);
    return true;
}

bool exam_choose_cause(Exam *exam, uint32_t choice, Error *err)
{
    SIM_ASSERT(choice < (exam->rules == EXAM_RULES_1 ? EXAM_OFFERED : EXAM_CHOICES));
    if (!is_possible(exam, err)) return false;
    if (exam->chosen < EXAM_CHOICES) return error_set(err, "you have already selected a diagnosis");
    exam->chosen = choice;
    return true;
}

static bool is_diagnosis_due(const Exam *exam)
{
    return exam->rules == EXAM_RULES_2 && exam->chosen == EXAM_CHOICES && !exam->is_over;
}

bool exam_check_diagnosed(const Exam *exam, Error *err)
{
    return !is_diagnosis_due(exam) ||
           error_set(err, "submit your diagnosis first: a cause and a node");
}

static void read_outcome(Script *script, ExamOutcome *outcome)
{
    Text trouble = {0};
    outcome->is_served = read_number(script, "served") == 1;
    outcome->after = read_number(script, "after") * SIM_MS;
    outcome->lost = (uint32_t)read_number(script, "lost");
    outcome->actions = (uint32_t)read_number(script, "actions");
    outcome->needless = (uint32_t)read_number(script, "needless");
    script_read_global(script, "trouble", &trouble);
    if (trouble.size > 0) error_set(&outcome->trouble, "%s", text_chars(&trouble));
    text_deinit(&trouble);
}

/* A script that never waits, or wants too much memory, ends the night's own one with it. What it has done
 * stays done. */
static bool go_on(Script *script, const Error *why, Error *err)
{
    const char *sentence = strstr(why->text, ": ");
    Text line = {0};
    text_append(&line, "stopped([==[%s]==])", sentence ? sentence + 2 : why->text);
    bool fine = script_do(script, text_chars(&line), err);
    text_deinit(&line);
    return fine;
}

static bool carry_out(Script *script, const char *text, ExamOutcome *outcome, Error *err)
{
    Error why;
    SimTime begin = sim_now(script_sim(script));
    *outcome = (ExamOutcome){0};
    if (!script_give(script, "repair", "words", slice_of(text), err)) return false;
    for (SimTime time = begin; read_number(script, "done") == 0 && time < begin + LONGEST;
         time += SIM_SEC) {
        if (!run_to(script, time + SIM_SEC, &why) && !go_on(script, &why, err)) return false;
    }
    read_outcome(script, outcome);
    return true;
}

bool exam_run_on_copy(const Exam *exam, const char *script, ExamOutcome *outcome, Error *err)
{
    Script *copy = exam_copy_night(exam, err);
    bool fine = copy && carry_out(copy, script, outcome, err);
    script_destroy(copy);
    return fine;
}

bool exam_try(Exam *exam, const char *script, ExamOutcome *outcome, Error *err)
{
    bool fine = is_possible(exam, err) && exam_check_diagnosed(exam, err) &&
                exam_run_on_copy(exam, script, outcome, err);
    exam->tries += fine;
    return fine;
}

bool exam_repair(Exam *exam, const char *script, ExamOutcome *outcome, Error *err)
{
    if (!is_possible(exam, err)) return false;
    SimTime begin = sim_now(script_sim(exam->script));
    if (!carry_out(exam->script, script, outcome, err)) return false;
    exam->outcome = *outcome;
    exam->is_over = exam->has_repaired = true;
    exam->ended = outcome->is_served ? begin + outcome->after : EXAM_MORNING;
    read_alarm(exam);
    return true;
}

void exam_give_up(Exam *exam)
{
    if (exam->is_over) return;
    exam->is_over = true;
    exam->ended = EXAM_MORNING;
}

/* --- what is known --- */

uint64_t exam_seed(const Exam *exam)
{
    return exam->seed;
}

ExamRules exam_rules(const Exam *exam)
{
    return exam->rules;
}

SimSpan exam_error_time(const Exam *exam)
{
    SimTime end = exam->is_over ? exam->ended : sim_now(script_sim(exam->script));
    return end > exam->began ? end - exam->began : 0;
}

SimTime exam_now(const Exam *exam)
{
    return sim_now(script_sim(exam->script));
}

void exam_clock_text(SimTime time, Text *out)
{
    SimTime seconds = time / SIM_SEC + 2 * 3600 + 57 * 60;
    text_append(out, "%02u:%02u:%02u", (unsigned)(seconds / 3600 % 24),
                (unsigned)(seconds / 60 % 60), (unsigned)(seconds % 60));
}

bool exam_is_failing(const Exam *exam)
{
    return is_diagnosis_due(exam) || exam->failing > 0;
}

void exam_alarm_text(const Exam *exam, Text *out)
{
    if (is_diagnosis_due(exam)) text_append(out, "Requests fail");
    else text_append(out, "%u%% of requests fail", exam->failing);
}

const char *exam_errors(const Exam *exam)
{
    return is_diagnosis_due(exam) ? "" : text_chars(&exam->errors);
}

const char *exam_cause(const Exam *exam, uint32_t choice)
{
    SIM_ASSERT(choice < EXAM_CHOICES);
    return text_chars(&exam->causes[choice]);
}

uint32_t exam_chosen(const Exam *exam)
{
    return exam->chosen;
}

bool exam_is_over(const Exam *exam)
{
    return exam->is_over;
}

const ExamOutcome *exam_outcome(const Exam *exam)
{
    return &exam->outcome;
}

const Trace *exam_trace(const Exam *exam)
{
    SIM_ASSERT(exam->is_over);
    return sim_trace(script_sim(exam->script));
}

const char *exam_truth(const Exam *exam)
{
    SIM_ASSERT(exam->is_over);
    return text_chars(&exam->truth);
}

void exam_answer_text(const Exam *exam, Text *out)
{
    SIM_ASSERT(exam->is_over);
    if (exam->rules == EXAM_RULES_1) return;
    text_append(out, "Correct diagnosis: %s. It is taught in %s.", exam_cause(exam, exam->right),
                exam_causes[exam->right / EXAM_HOSTS].lesson);
}
