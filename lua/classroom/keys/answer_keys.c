/* answer_keys.c -- see answer_keys.h. */
#include "lua/classroom/keys/answer_keys.h"

#include "lua/classroom/grading/words.h"

#include <ctype.h>
#include <string.h>

#define TRIALS_MAX 3

/* --- one run --- */

static void run_destroy(KeyRun *run)
{
    if (!run) return;
    script_destroy(run->script);
    questions_deinit(&run->questions);
    questions_deinit(&run->challenges);
    for (uint32_t i = 0; i < run->keys.count; i++) answer_key_deinit(&run->keys.items[i]);
    for (uint32_t i = 0; i < run->texts.count; i++) text_deinit(&run->texts.items[i]);
    array_deinit(NULL, &run->keys);
    array_deinit(NULL, &run->texts);
    mem_free(NULL, run, sizeof(*run));
}

static KeyRun *run_create(const KeyScenario *scenario)
{
    KeyRun *run = mem_alloc(NULL, sizeof(*run));
    *run = (KeyRun){.scenario = *scenario};
    for (uint32_t i = 0; i < scenario->options.setting_count; i++)
        run->settings[i] = scenario->options.settings[i];
    run->scenario.options.settings = run->settings;
    return run;
}

static const char *keep(KeyRun *run, const Text *text)
{
    Text copy = {0};
    text_append(&copy, "%s", text_chars(text));
    array_push(NULL, &run->texts, copy);
    return text_chars(&copy);
}

/* Passes an answer to the run as a setting, which replaces a --set of that name. If several exercises share a name,
 * only the answer to the first is used. */
static bool set_answer(KeyRun *run, const Questions *questions, uint32_t exercise,
                       const Text *answer, Error *err)
{
    ScriptOptions *options = &run->scenario.options;
    const Text *name = &questions->items[exercise].name;
    for (uint32_t i = 0; i < exercise; i++) {
        if (strcmp(text_chars(&questions->items[i].name), text_chars(name)) == 0) return true;
    }
    uint32_t at = 0;
    while (at < options->setting_count && strcmp(run->settings[at].name, text_chars(name)) != 0)
        at++;
    if (at == RUN_SETTINGS_MAX)
        return error_set(err, "%s has more than %u exercises and settings", run->scenario.path,
                         RUN_SETTINGS_MAX);
    options->setting_count += at == options->setting_count;
    run->settings[at].name = keep(run, name);
    run->settings[at].value = keep(run, answer);
    return true;
}

static void add_questions(Questions *questions, Script *script, QuestionKind kind)
{
    bool is_named = kind == QUESTION_PREDICTION && script_names_predictions(script);
    for (uint32_t i = 0, predictions = 0; i < script_question_count(script); i++) {
        ScriptQuestion asked = script_question(script, i);
        Question question = {.most = asked.most,
                             .number = i,
                             .is_named = is_named,
                             .predictions_before = predictions};
        predictions += asked.kind == QUESTION_PREDICTION;
        if (asked.kind != kind || asked.is_replaced) continue;
        text_append(&question.name, "%s", asked.name);
        text_append(&question.question, "%s", asked.text);
        text_append(&question.cards, "%s", asked.cards);
        text_append(&question.label, "%s", asked.label);
        if (kind == QUESTION_PREDICTION) text_append(&question.choices, "%s", asked.choices);
        array_push(NULL, questions, question);
    }
}

static bool run_play(KeyRun *run, Error *err)
{
    const KeyScenario *scenario = &run->scenario;
    run->script =
        runner_open(scenario->path, scenario->source, RUN_MEASURED, scenario->options, err);
    if (!run->script) return false;
    script_begin_grading(run->script, run->asks_retired);
    if (!runner_is_ok(runner_advance(run->script, &scenario->goal, err))) return false;
    add_questions(&run->questions, run->script, QUESTION_EXERCISE);
    add_questions(&run->questions, run->script, QUESTION_PREDICTION);
    add_questions(&run->challenges, run->script, QUESTION_CHALLENGE);
    add_questions(&run->challenges, run->script, QUESTION_KNOB);
    for (uint32_t i = 0; i < run->questions.count; i++) {
        AnswerKey key = {.key = {0}};
        if (!script_answer_key(run->script, run->questions.items[i].number, &key, err))
            return false;
        array_push(NULL, &run->keys, key);
    }
    return true;
}

/* --- comparing runs --- */

/* Returns the correct answer in run `other` to a question of `run`; NULL if `other` did not ask that question. */
static const char *key_in(const KeyRun *other, const KeyRun *run, uint32_t question)
{
    const char *name = text_chars(&run->questions.items[question].name);
    uint32_t earlier = 0;
    for (uint32_t i = 0; i < question; i++)
        earlier += strcmp(text_chars(&run->questions.items[i].name), name) == 0;
    for (uint32_t i = 0; i < other->questions.count; i++) {
        if (strcmp(text_chars(&other->questions.items[i].name), name) == 0 && earlier-- == 0)
            return text_chars(&other->keys.items[i].key);
    }
    return NULL;
}

/* Returns the first question whose correct answer differs between two runs, or QUESTION_NONE. If `excused` (a run
 * without answers) is given, it ignores a question that `other` did not ask, or for which it agrees with `excused`. */
static uint32_t first_difference(const KeyRun *run, const KeyRun *other, const KeyRun *excused)
{
    for (uint32_t i = 0; i < run->questions.count; i++) {
        const char *key = key_in(other, run, i),
                   *placeholder = excused ? key_in(excused, run, i) : NULL;
        if (key && strcmp(key, text_chars(&run->keys.items[i].key)) == 0) continue;
        if (excused && (!key || (placeholder && strcmp(key, placeholder) == 0))) continue;
        return i;
    }
    return QUESTION_NONE;
}

static bool refuse(const KeyRun *run, uint32_t question, Error *err)
{
    return error_set(
        err,
        "%s: the answer key of \"%s\" depends on what a student answers, so no class can be "
        "graded with it; compute every key before the scenario reads an answer",
        run->scenario.path, text_chars(&run->questions.items[question].name));
}

/* --- finding the keys --- */

static bool is_name_character(char c)
{
    return isalnum((unsigned char)c) || c == '_';
}

/* Returns whether the scenario may use the value that exercise() returns, and so see a student's answer. A false
 * positive, as in a comment, only costs some extra runs. */
static bool may_use_result(const char *source)
{
    static const char name[] = "exercise";
    for (const char *at = source; (at = strstr(at, name)) != NULL; at++) {
        const char *end = at, *start;
        if (is_name_character(at[strlen(name)]) || (at > source && is_name_character(at[-1])))
            continue;
        while (end > source && isspace((unsigned char)end[-1])) end--;
        for (start = end; start > source && is_name_character(start[-1]);) start--;
        Text word = {0};
        text_append_bytes(&word, start, (uint32_t)(end - start));
        bool is_operand =
            (end > source && strchr("=(,{[", end[-1])) ||
            words_are_any(text_chars(&word), "if|elseif|while|until|not|and|or|return");
        text_deinit(&word);
        if (is_operand) return true;
    }
    return false;
}

/* Runs the scenario with made-up student answers, to see whether its correct answers change. They are the correct ones
 * of the previous run `last`, but wrong ones in trial 0, where `last` had no answers and could hold placeholders. */
static KeyRun *play_trial(const KeyScenario *scenario, const KeyRun *last, uint32_t trial,
                          Error *err)
{
    KeyRun *run = run_create(scenario);
    bool ok = true;
    for (uint32_t i = 0; ok && i < questions_exercise_count(&last->questions); i++) {
        const AnswerKey *key = &last->keys.items[i];
        ok = set_answer(run, &last->questions, i, trial == 0 ? &key->other : &key->right, err);
    }
    if (ok && run_play(run, err)) return run;
    run_destroy(run);
    return NULL;
}

static bool find_stable_keys(AnswerKeys *keys, const KeyScenario *scenario, Error *err)
{
    *keys = (AnswerKeys){.run = run_create(scenario)};
    if (!run_play(keys->run, err)) return false;
    if (!scenario->check_settings(keys->run->script, RUN_FINISHED, err)) return false;
    if (!script_reads_answers(keys->run->script) && !may_use_result(scenario->source.chars))
        return true;
    keys->unanswered = keys->run;
    uint32_t differs = 0;
    for (uint32_t trial = 0; trial < TRIALS_MAX; trial++) {
        KeyRun *next = play_trial(scenario, keys->run, trial, err);
        if (!next && trial == 0)
            continue; /* the scenario may end with an error on a wrong answer */
        if (!next) return false;
        differs = first_difference(next, keys->run, NULL);
        if (keys->run != keys->unanswered) run_destroy(keys->run);
        keys->run = next;
        if (trial > 0 && differs == QUESTION_NONE) return true;
    }
    return refuse(keys->run, differs, err);
}

bool answer_keys_play(AnswerKeys *keys, const KeyScenario *scenario, Error *err)
{
    return find_stable_keys(keys, scenario, err) && script_check_solvable(keys->run->script, err);
}

bool answer_keys_play_retired(AnswerKeys *keys, const KeyScenario *scenario, Error *err)
{
    *keys = (AnswerKeys){.run = run_create(scenario)};
    keys->run->scenario.source = slice_of("");
    keys->run->scenario.options.setting_count = 0;
    keys->run->asks_retired = true;
    return run_play(keys->run, err);
}

bool answer_keys_check(const AnswerKeys *keys, const Text *answers, Error *err)
{
    if (!keys->unanswered) return true;
    const KeyRun *reference = keys->run;
    KeyRun *run = run_create(&keys->unanswered->scenario);
    bool ok = true, is_new = false;
    for (uint32_t i = 0; ok && i < questions_exercise_count(&reference->questions); i++) {
        const Text *right = &reference->keys.items[i].right,
                   *answer = answers[i].size > 0 ? &answers[i] : right;
        is_new |= strcmp(text_chars(answer), text_chars(right)) != 0;
        ok = set_answer(run, &reference->questions, i, answer, err);
    }
    /* Replay with the student's answers, which must not change any correct answer. If the replay fails, accept them. */
    Error ignored;
    if (ok && is_new && run_play(run, &ignored)) {
        uint32_t differs = first_difference(reference, run, keys->unanswered);
        ok = differs == QUESTION_NONE || refuse(reference, differs, err);
    }
    run_destroy(run);
    return ok;
}

void answer_keys_deinit(AnswerKeys *keys)
{
    if (keys->run != keys->unanswered) run_destroy(keys->run);
    run_destroy(keys->unanswered);
}
