/* judge.c -- verifies the points that students claim, using the teacher's copy of the scenario (homework.h).
 *
 * Each distinct answer or try of the class, and each student's lab, is one check in a process of its own. Checking a
 * try costs a run of the lesson, so a lost try is checked only if it could win now: the student had another version of
 * the scenario or program, and has no confirmed win. If the present rules do not confirm points that were earned
 * under their first edition, these are checked by that. */
#include "lua/classroom/homework/homework.h"
#include "lua/host/judge.h"
#include "lua/host/try.h"

#include <string.h>

/* The most tries of one student at one knob or challenge that are simulated again, besides the first claimed win. */
#define TRIES_MAX 200u

typedef struct Check {
    const Assigned *scenario;
    const WorkQuestion *question; /* the question to check; NULL to check a lab's goals */
    const char *text;
    WorkRecord *record;
    /* The lab goals confirmed so far; in shared memory, so that they survive if the child process exceeds a limit. */
    GoalSet *confirmed;
    uint32_t claimed; /* the points of the answer */
    RulesEdition edition;
} Check;

/* A student's answer, try or met goal whose points have yet to be verified. */
typedef struct Claim {
    WorkEntry *entry;
    uint32_t points; /* the points that the student's file claims */
    uint32_t check;
    const WorkQuestion *question;
    StudentWork *work;
    GradeReport *paper, *differences;
} Claim;

typedef struct Judge {
    ARRAY_OF(Check) checks;
    ARRAY_OF(GradeReport) results; /* one for each check */
    uint32_t done;                 /* the number of `checks` that have already run */
    ARRAY_OF(Claim) claims; /* the students' answers that the current batch of checks verifies */
    GoalSet *unused_sets;   /* shared memory not yet used; each check of a lab takes one GoalSet */
    GradeJobsRunner *run_jobs;
} Judge;

/* --- in another process --- */

/* Both kinds of check return whether they confirm all that is claimed. */
static bool check_goals(const Check *check, Script *script, GradeReport *result)
{
    Error why;
    bool is_same = work_same_edition(check->record, &check->scenario->blank);
    if (!work_replay_goals(check->record, script, is_same ? REPLAY_EXACT : REPLAY_TOLERANT,
                           check->confirmed, &why))
        grade_report_add_error(result, "the replay failed: %s", why.text);
    for (uint32_t i = 0; i < check->record->entries.count; i++) {
        const WorkEntry *entry = &check->record->entries.items[i];
        if (entry->kind == WORK_GOAL && !(*check->confirmed & goal_set_of(entry->number)))
            return false;
    }
    return true;
}

static bool is_complete_try(const WorkQuestion *question, const char *text)
{
    size_t size = strlen(text);
    if (!question->needs_forecast) return size <= TRY_TEXT_MAX;
    return size > 2 && size <= TRY_TEXT_MAX + 2 && text[size - 2] == '@';
}

static bool check_answer(const Check *check, Script *script, GradeReport *result)
{
    AnswerGrade grade = {0};
    Error why = {"the try is too long, or lacks its forecast"};
    if ((check->question->kind != WORK_ASKS_TRY || is_complete_try(check->question, check->text)) &&
        script_judge(script, check->question->index, check->text, &grade, &why))
        array_push(NULL, &result->marks, (QuestionGrade){.points = grade.points});
    else grade_report_add_error(result, "%s", why.text);
    bool is_confirmed = grade.points >= check->claimed;
    answer_grade_deinit(&grade);
    return is_confirmed;
}

static bool check_on(const Check *check, Script *script, GradeReport *result)
{
    return (check->question ? check_answer : check_goals)(check, script, result);
}

/* Replaces *result only if the claim is confirmed. */
static bool check_by_first_edition(const Check *check, bool uses_default, GradeReport *result)
{
    WorkRecord settings = {0};
    GradeReport report = {0};
    Script *script = assigned_play_first_edition(check->scenario, uses_default, &settings);
    bool is_confirmed = script && check_on(check, script, &report);
    grade_report_deinit(is_confirmed ? result : &report);
    if (is_confirmed) *result = report;
    script_destroy(script);
    work_deinit(&settings);
    return is_confirmed;
}

static bool run_check(void *checks, uint32_t number, GradeReport *result, Error *err)
{
    const Check *check = (Check *)checks + number;
    (void)err;
    if (!check_on(check, check->scenario->script, result) &&
        check->edition == RULES_EDITION_FIRST && !check_by_first_edition(check, true, result))
        check_by_first_edition(check, false, result);
    return true;
}

static uint32_t cpu_seconds(void *checks, uint32_t number)
{
    const Check *check = (Check *)checks + number;
    return 3 * check->scenario->cpu_seconds *
           (1 + (check->question ? 1 : check->scenario->questions.list.count));
}

/* --- what is checked --- */

static uint32_t find_check(Judge *judge, Check wanted)
{
    for (uint32_t i = 0; i < judge->checks.count; i++) {
        const Check *check = &judge->checks.items[i];
        if (check->question == wanted.question && check->record == wanted.record &&
            check->claimed == wanted.claimed && check->edition == wanted.edition &&
            strcmp(check->text, wanted.text) == 0)
            return i;
    }
    if (!wanted.question) wanted.confirmed = judge->unused_sets++;
    array_push(NULL, &judge->checks, wanted);
    array_push(NULL, &judge->results, (GradeReport){0});
    return judge->checks.count - 1;
}

static void add_claim(Judge *judge, const Assigned *scenario, Claim claim, WorkEntry *entry)
{
    bool is_goal = entry->kind == WORK_GOAL;
    RulesEdition edition = work_rules_edition(claim.work->record);
    claim.entry = entry;
    claim.points = entry->points;
    claim.check = find_check(
        judge, is_goal ? (Check){scenario, NULL, "", claim.work->record, NULL, 0, edition}
                       : (Check){scenario, claim.question, entry->text, NULL, NULL, claim.points,
                                 edition});
    array_push(NULL, &judge->claims, claim);
}

/* Queues the verification of the answers that decide a student's points for a question: the first one, and the first
 * that claims full points. It sets the points of all answers to 0, until the verification restores them. */
static void claim_decisive(Judge *judge, const Assigned *scenario, Claim claim)
{
    const WorkRecord *record = claim.work->record;
    bool needs_first = claim.question->kind != WORK_ASKS_TRY, has_win = false;
    if (claim.question->kind == WORK_ASKS_PREDICTION || claim.question->kind == WORK_ASKS_CARD)
        return;
    for (uint32_t i = 0; i < record->entries.count; i++) {
        WorkEntry *entry = &record->entries.items[i];
        if (!work_answers(entry, claim.question)) continue;
        bool is_win = entry->points >= claim.question->maximum;
        if (needs_first || (is_win && !has_win)) add_claim(judge, scenario, claim, entry);
        has_win |= is_win;
        needs_first = false;
        entry->points = 0;
    }
}

static void claim_other_tries(Judge *judge, const Assigned *scenario, Claim claim)
{
    const WorkRecord *record = claim.work->record;
    WorkMark mark = work_mark(record, claim.question);
    if (claim.question->kind != WORK_ASKS_TRY || mark.state != WORK_WRONG ||
        work_same_edition(record, &scenario->blank))
        return;
    if (mark.tries > TRIES_MAX) {
        grade_report_add_error(claim.differences,
                               "%s: only the first %u of %u lost tries were replayed",
                               text_chars(&claim.question->name), TRIES_MAX, mark.tries);
        mark.tries = TRIES_MAX;
    }
    for (WorkEntry *entry = record->entries.items; mark.tries > 0; entry++) {
        if (!work_answers(entry, claim.question)) continue;
        add_claim(judge, scenario, claim, entry);
        mark.tries--;
    }
}

/* --- rounds --- */

GradeReport *homework_differences(const Homework *homework, Student *student)
{
    return homework->is_one_student ? &student->withheld : &student->paper;
}

static bool has_other_version(const WorkRecord *record, const Assigned *scenario)
{
    return strcmp(text_chars(&record->version), text_chars(&scenario->blank.version)) != 0;
}

/* Returns whether honest work could fail verification because the student had another version of the lab or program.
 * For a knob or challenge only the program counts, since the teacher might have corrected the scenario on purpose. */
static bool depends_on_edition(const Claim *claim, const Assigned *scenario)
{
    const WorkRecord *record = claim->work->record;
    if (claim->question->kind == WORK_ASKS_GOAL)
        return !work_same_edition(record, &scenario->blank);
    return claim->question->kind == WORK_ASKS_TRY && has_other_version(record, scenario);
}

static void leave_open(const Claim *claim, const Assigned *scenario, const GradeReport *result)
{
    const WorkRecord *record = claim->work->record;
    const char *cause = result->errors.size > 0
                            ? text_chars(&result->errors)
                            : "the replay on this edition does not reach the recorded result";
    Text remedy = {0};
    if (depends_on_edition(claim, scenario))
        text_append(&remedy, "Slotscope %s%s, or ", text_chars(&record->version),
                    record->edition == scenario->blank.edition
                        ? ""
                        : " with the text of the scenario that the student had");
    array_push(NULL, &claim->work->open, claim->question);
    homework_error(claim->question->kind == WORK_ASKS_GOAL || result->is_ungraded
                       ? claim->paper
                       : claim->differences,
                   text_chars(&claim->work->file->path),
                   "%s, %s: %s; the grade stays open, and needs %sthe teacher's decision",
                   text_chars(&record->scenario), text_chars(&claim->question->name), cause,
                   text_chars(&remedy));
    text_deinit(&remedy);
}

static void settle(const Judge *judge, const Claim *claim)
{
    const Check *check = &judge->checks.items[claim->check];
    const GradeReport *result = &judge->results.items[claim->check];
    uint32_t points = result->marks.count > 0 ? result->marks.items[0].points : 0;
    if (!check->question) points = (*check->confirmed & goal_set_of(claim->entry->number)) != 0;
    claim->entry->points = points;
    if (points == claim->points && (points > 0 || !result->is_ungraded)) return;
    if (points < claim->points &&
        (result->is_ungraded || depends_on_edition(claim, check->scenario))) {
        leave_open(claim, check->scenario, result);
        return;
    }
    homework_error(result->is_ungraded ? claim->paper : claim->differences,
                   text_chars(&claim->work->file->path), "%s, %s: %s",
                   text_chars(&claim->work->record->scenario), text_chars(&claim->question->name),
                   result->errors.size > 0
                       ? text_chars(&result->errors)
                       : "the replay, which counts, differs from the recorded result; "
                         "check whether the scenario or the file was changed");
}

bool homework_is_open(const StudentWork *work, const WorkQuestion *question)
{
    for (uint32_t i = 0; i < work->open.count; i++) {
        const WorkQuestion *open = work->open.items[i];
        /* An unverified try needs no decision by the teacher if another try at the question has won. */
        if ((!question || open == question) && work_mark(work->record, open).state != WORK_RIGHT)
            return true;
    }
    return false;
}

static bool run_round(Judge *judge, Homework *homework,
                      void (*collect)(Judge *, const Assigned *, Claim), Error *err)
{
    array_clear(&judge->claims);
    for (uint32_t i = 0; i < homework->students.count; i++) {
        Student *student = &homework->students.items[i];
        for (uint32_t k = 0; k < student->work.count; k++) {
            const Assigned *scenario = &homework->scenarios->items[k];
            Claim claim = {.work = &student->work.items[k],
                           .paper = &student->paper,
                           .differences = homework_differences(homework, student)};
            for (uint32_t q = 0; claim.work->record && q < scenario->questions.list.count; q++) {
                claim.question = &scenario->questions.list.items[q];
                collect(judge, scenario, claim);
            }
        }
    }
    if (judge->checks.count > judge->done) {
        GradeJobs jobs = {judge->results.items + judge->done, judge->checks.count - judge->done,
                          judge->checks.items + judge->done, cpu_seconds, run_check};
        if (!judge->run_jobs(&jobs, err)) return false;
        judge->done = judge->checks.count;
    }
    for (uint32_t i = 0; i < judge->claims.count; i++) settle(judge, &judge->claims.items[i]);
    return true;
}

bool homework_judge(Homework *homework, GradeJobsRunner *run_jobs, GoalSet *shared, Error *err)
{
    Judge judge = {.run_jobs = run_jobs, .unused_sets = shared};
    bool ok = run_round(&judge, homework, claim_decisive, err) &&
              run_round(&judge, homework, claim_other_tries, err);
    for (uint32_t i = 0; i < judge.results.count; i++) grade_report_deinit(&judge.results.items[i]);
    array_deinit(NULL, &judge.results);
    array_deinit(NULL, &judge.checks);
    array_deinit(NULL, &judge.claims);
    return ok;
}
