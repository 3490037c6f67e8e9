/* report.c -- fills one student's report with the points for each question and a log of the work (homework.h). */
#include "lua/classroom/homework/homework.h"
#include "lua/host/judge.h"
#include "lua/host/try.h"
#include "sim/base/text/quote.h"

#include <stdio.h>
#include <string.h>

/* --- answers --- */

static void append_choice(const Assigned *scenario, const WorkQuestion *question, uint32_t choice,
                          Text *out)
{
    const char *at = text_chars(&question->choices);
    Text label = {0};
    for (uint32_t i = 1; i < choice && *at; i++) {
        at += strcspn(at, "\n");
        at += *at == '\n';
    }
    if (choice > 0 && *at) text_append_bytes(&label, at, (uint32_t)strcspn(at, "\n"));
    else text_append(&label, "choice %u", choice);
    scenario->append_plain(out, text_chars(&label));
    text_deinit(&label);
}

/* Rewrites "9 s @ No", a try and the outcome that the student expected, as `9 s, with the forecast "No"`. */
static void spell_out_forecast(Text *answer)
{
    const char *chars = text_chars(answer), *separator = NULL;
    for (const char *at = chars; (at = strstr(at, " @ ")) != NULL; at++) separator = at;
    if (!separator) return;
    Text spelled = {0};
    text_append(&spelled, "%.*s, with the forecast \"%s\"", (int)(separator - chars), chars,
                separator + strlen(" @ "));
    text_deinit(answer);
    *answer = spelled;
}

/* Appends an answer in the wording of the choices that the student saw. A long answer is only quoted, not parsed,
 * because this runs in the main process, which has no CPU limit. */
static void append_answer(const Assigned *scenario, const WorkQuestion *question,
                          const WorkEntry *entry, Text *out)
{
    AnswerGrade grade = {0};
    Error ignored;
    if (entry->kind == WORK_GOAL)
        text_append(out, entry->points > 0 ? "met" : "not met in the replay");
    else if (entry->kind == WORK_PREDICTION || entry->kind == WORK_CARD)
        append_choice(scenario, question, entry->choice, out);
    else if (strlen(entry->text) > TRY_TEXT_MAX ||
             !script_read_answer(scenario->script, question->index, entry->text, &grade, &ignored))
        quote_terminal(out, slice_of(entry->text), TERMINAL_LINE);
    else if (question->choices.size > 0) scenario->append_plain(out, text_chars(&grade.readable));
    else quote_terminal(out, slice_of(text_chars(&grade.readable)), TERMINAL_LINE);
    answer_grade_deinit(&grade);
}

/* Appends a line with the scenario's explanation of why this answer is wrong, if it has one. */
static void append_reason(const Assigned *scenario, const WorkQuestion *question,
                          const WorkEntry *entry, Text *out)
{
    AnswerGrade grade = {0};
    Error ignored;
    uint32_t card = entry->kind == WORK_CARD ? entry->part - 1 : 0;
    if (entry->kind == WORK_PREDICTION || entry->kind == WORK_CARD)
        (void)script_judge_choice(scenario->script, question->index, card, entry->choice, &grade,
                                  &ignored); /* an invalid answer has no explanation */
    else if (entry->kind == WORK_ANSWER && strlen(entry->text) <= TRY_TEXT_MAX)
        (void)script_judge(scenario->script, question->index, entry->text, &grade, &ignored);
    if (grade.why.size > 0) {
        text_append(out, "Explanation: ");
        scenario->append_plain(out, text_chars(&grade.why));
        text_append(out, "\n");
    }
    answer_grade_deinit(&grade);
}

static void append_effort(const WorkQuestion *question, WorkMark mark, Text *out)
{
    if (mark.state == WORK_LATE) text_append(out, " (after the solution was shown)");
    if (mark.tries > 1 && question->kind == WORK_ASKS_TRY && mark.state == WORK_RIGHT)
        text_append(out, " (first try; won on try %u)", mark.tries);
    else if (mark.tries > 1) text_append(out, " (first of %u tries)", mark.tries);
    if (mark.hints > 0 && question->kind != WORK_ASKS_CARD)
        text_append(out, " (%u hint%s)", mark.hints, mark.hints == 1 ? "" : "s");
}

/* --- marks --- */

/* Adds an empty grade for a question to the report. The items (cards) of an exercise share one grade. */
static void begin_mark(const Assigned *scenario, const WorkQuestion *question, bool has_prefix,
                       GradeReport *paper)
{
    QuestionGrade grade = {0};
    ScriptQuestion asked = {.name = text_chars(&question->name),
                            .text = text_chars(&question->text)};
    if (question->kind == WORK_ASKS_CARD)
        asked = script_question(scenario->script, question->index);
    if (has_prefix) text_append(&grade.name, "%s: ", text_chars(&scenario->blank.scenario));
    text_append(&grade.name, "%s", asked.name);
    scenario->append_plain(&grade.question, asked.text);
    array_push(NULL, &paper->marks, grade);
}

static void fill_mark(const Assigned *scenario, const WorkQuestion *question, WorkMark mark,
                      QuestionGrade *grade)
{
    Text answer = {0}, card = {0};
    bool is_card = question->kind == WORK_ASKS_CARD &&
                   script_question(scenario->script, question->index).most > 1;
    grade->points += mark.points;
    grade->most += question->maximum;
    grade->is_forfeited |= mark.saw_solution && !mark.first;
    if (mark.first) {
        append_answer(scenario, question, mark.first, &answer);
        if (is_card)
            text_append(&grade->given, "%s%u. ", grade->given.size > 0 ? "; " : "", question->part);
        text_append(&grade->given, "%s", text_chars(&answer));
        if (question->needs_forecast) spell_out_forecast(&grade->given);
        append_effort(question, mark, &grade->given);
    }
    const char *counted = mark.tries > 0 ? text_chars(&answer) : "";
    text_append(&grade->readable, "%s%s", grade->readable.size > 0 ? "; " : "", counted);
    if (is_card) {
        scenario->append_plain(&card, text_chars(&question->text));
        question_grade_add_card(grade, text_chars(&card), counted, mark.state == WORK_RIGHT);
        if (mark.state == WORK_WRONG)
            text_append(&grade->why, "Card %u is wrong: %s\n", question->part, text_chars(&card));
    }
    if (mark.first && mark.state == WORK_WRONG)
        append_reason(scenario, question, mark.first, &grade->why);
    text_deinit(&answer);
    text_deinit(&card);
}

/* --- the log --- */

static void append_subject(const Assigned *scenario, const WorkEntry *entry, Text *out)
{
    for (uint32_t i = 0; i < scenario->questions.list.count; i++) {
        const WorkQuestion *question = &scenario->questions.list.items[i];
        if (question->kind == WORK_ASKS_PREDICTION || question->number != entry->number) continue;
        Text answer = {0};
        if (work_answers(entry, question)) append_answer(scenario, question, entry, &answer);
        if (question->needs_forecast) spell_out_forecast(&answer);
        text_append(out, "%s: %s", text_chars(&question->name), text_chars(&answer));
        text_deinit(&answer);
        return;
    }
}

static void log_entry(const Assigned *scenario, const WorkEntry *entry, Text *out)
{
    static const char *const words[WORK_KIND_COUNT] = {
        [WORK_ANSWER] = "",
        [WORK_TRY] = "",
        [WORK_GOAL] = "",
        [WORK_SOLUTION] = "solution shown",
        [WORK_HINT] = "hint",
        [WORK_TYPED] = "typed: ",
        [WORK_EVIDENCE] = "evidence: ",
        [WORK_SKIP] = "skipped a goal",
        [WORK_COMMAND] = "ignored in grading: an injected fault",
        [WORK_LUA] = "ignored in grading: the Lua line ",
        [WORK_REWIND] = "restarted"};
    if (!words[entry->kind]) return;
    text_append(out, "  ");
    if (entry->kind < WORK_TYPED) append_subject(scenario, entry, out);
    text_append(out, "%s", words[entry->kind]);
    if (entry->kind == WORK_HINT && entry->part > 0) text_append(out, " %u", entry->part);
    if (entry->kind >= WORK_TYPED && entry->kind != WORK_COMMAND)
        quote_terminal(out, slice_of(entry->text), TERMINAL_LINE);
    text_append(out, "\n");
}

static void report_work(const Assigned *scenario, const StudentWork *work, GradeReport *paper,
                        GradeReport *differences)
{
    const WorkRecord *record = work->record;
    const char *name = text_chars(&record->scenario), *path = text_chars(&work->file->path);
    WorkSummary score = work_score(record, &scenario->questions), seen = record->summary;
    Text log = {0};
    for (uint32_t i = 0; i < record->entries.count; i++)
        log_entry(scenario, &record->entries.items[i], &log);
    if (log.size > 0)
        text_append(&paper->appendix, "\nLog of %s (%s), without predictions and cards:\n%s", name,
                    score.is_done ? "done" : "not done", text_chars(&log));
    text_deinit(&log);
    if (homework_is_open(work, NULL)) return;
    /* Report an error if the score saved in the student's file differs from the verified one. A lower saved score is
     * accepted if it is out of date: saved in mid-lesson (other questions), or merged from two saves (no maximum). */
    uint32_t unassigned = work_score(record, &scenario->unassigned).points;
    if (seen.points == score.points + unassigned)
        return; /* the student has played the whole lesson */
    if (seen.points > score.points ||
        (seen.questions == score.questions && seen.maximum > 0 && seen.points != score.points))
        homework_error(differences, path,
                       "%s does not get the recorded score of %u; check whether the "
                       "scenario or the file was changed",
                       name, seen.points);
}

void homework_report(const Homework *homework, Student *student)
{
    GradeReport *paper = &student->paper;
    text_append(&paper->title, "%s", homework->title);
    for (uint32_t i = 0; i < homework->scenarios->count; i++) {
        const Assigned *scenario = &homework->scenarios->items[i];
        const StudentWork *work = &student->work.items[i];
        for (uint32_t k = 0; k < scenario->questions.list.count; k++) {
            const WorkQuestion *question = &scenario->questions.list.items[k];
            if (question->kind == WORK_ASKS_PREDICTION && question->maximum == 0) continue;
            if (question->part <= 1)
                begin_mark(scenario, question, homework->scenarios->count > 1, paper);
            QuestionGrade *grade = &paper->marks.items[paper->marks.count - 1];
            grade->is_open = homework_is_open(work, question);
            fill_mark(scenario, question,
                      work_mark(work->record ? work->record : &scenario->blank, question), grade);
        }
        if (work->record)
            report_work(scenario, work, paper, homework_differences(homework, student));
    }
}

/* --- the table of the class --- */

/* Adds a cell of student data to the gradebook's last row. For the first row it also adds the column's heading. */
static void add_cell(Gradebook *book, const char *heading, const char *value)
{
    Text cell = {0}, title = {0};
    text_append(&cell, "%s", value);
    array_push(NULL, &book->papers.items[book->papers.count - 1].about, cell);
    if (book->papers.count > 1) return;
    text_append(&title, "%s", heading);
    array_push(NULL, &book->headings, title);
}

/* Points say little if a hint had the whole solution, or if every value of a knob was tried. */
static void add_effort(const Homework *homework, const Student *student, Gradebook *book)
{
    GradeReport *paper = &book->papers.items[book->papers.count - 1];
    book->has_effort = homework->scenarios->count > 0;
    for (uint32_t i = 0; i < student->work.count; i++) {
        const WorkQuestions *questions = &homework->scenarios->items[i].questions;
        const WorkRecord *record = student->work.items[i].record;
        for (uint32_t k = 0; record && k < questions->list.count; k++) {
            const WorkQuestion *question = &questions->list.items[k];
            WorkMark mark = work_mark(record, question);
            paper->hints += mark.hints;
            if (question->kind == WORK_ASKS_TRY || question->kind == WORK_ASKS_EXERCISE)
                paper->tries += mark.tries;
        }
    }
}

void homework_add_row(const Homework *homework, Student *student, Gradebook *book)
{
    text_append(&student->paper.account, "%s", student->account);
    book->has_accounts |= student->account[0] != '\0';
    array_push(NULL, &book->papers, student->paper);
    add_cell(book, "student", text_chars(&student->paper.student));
    add_cell(book, "files", text_chars(&student->files));
    student->paper = (GradeReport){0};
    for (uint32_t i = 0; student->work.count > 1 && i < student->work.count; i++) {
        const Assigned *scenario = &homework->scenarios->items[i];
        const WorkRecord *record = student->work.items[i].record;
        char points[16] = "";
        if (!student->work.items[i].is_handed_in) points[0] = '0';
        if (record && !homework_is_open(&student->work.items[i], NULL))
            snprintf(points, sizeof(points), "%u", work_score(record, &scenario->questions).points);
        add_cell(book, text_chars(&scenario->blank.scenario), points);
    }
    add_effort(homework, student, book);
}
