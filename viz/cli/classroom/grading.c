/* grading.c -- see grading.h. */
#include "viz/cli/classroom/grading.h"

#include "sim/trace/record.h"
#include "viz/text/printer.h"

#include <ctype.h>
#include <string.h>
#include <time.h>

/* A student's answers may need a run of their own. It may take this much CPU time, plus a multiple of the time that
 * finding the keys took on this machine. */
#define CPU_SECONDS 10
#define CPU_FACTOR  4

/* --- the run --- */

void grading_append_title(Script *script, const char *path, Text *out)
{
    TraceRecord record;
    const Trace *trace = sim_trace(script_sim(script));
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        trace_get(trace, seq, &record);
        if (record.type != TRACE_TITLE) continue;
        text_append_bytes(out, record.u.TITLE.text.chars, record.u.TITLE.text.size);
        return;
    }
    text_append(out, "%s", text_file_name(path));
}

uint32_t grading_cpu_seconds(clock_t begun)
{
    return CPU_SECONDS + (uint32_t)(CPU_FACTOR * (clock() - begun) / CLOCKS_PER_SEC);
}

void grading_report_guessed_types(Script *script, const char *path)
{
    for (uint32_t i = 0; i < script_question_count(script); i++) {
        AnswerKey key = {.key = {0}};
        Error warning;
        bool is_guessed = script_question(script, i).kind == QUESTION_EXERCISE &&
                          script_answer_key(script, i, &key, &warning) && key.is_guessed;
        answer_key_deinit(&key);
        if (!is_guessed) continue;
        ScriptQuestion question = script_question(script, i);
        error_set(&warning,
                  "%s: the exercise \"%s\" is graded %s; add type = \"word\" or type = \"cards\" "
                  "to choose",
                  path, question.name, question.most > 1 ? "letter by letter" : "as one word");
        report_warning(warning.text);
    }
}

bool grading_play(Grading *grading, Error *err)
{
    clock_t begun = clock();
    if (!answer_keys_find(&grading->keys, &grading->origin, err)) return false;
    grading_report_guessed_types(grading->keys.run->script, text_chars(&grading->origin.path));
    grading->cpu_seconds = (1 + grading->keys.run->challenges.count) * grading_cpu_seconds(begun);
    grading_append_title(grading->keys.run->script, text_chars(&grading->origin.path),
                         &grading->title);
    return grading_questions(grading)->count + grading->keys.run->challenges.count > 0 ||
           error_set(err, "%s has nothing to grade: it calls neither exercise nor predict",
                     text_chars(&grading->origin.path));
}

void grading_deinit(Grading *grading)
{
    answer_keys_deinit(&grading->keys);
    text_deinit(&grading->title);
    origin_deinit(&grading->origin);
}

const Questions *grading_questions(const Grading *grading)
{
    return &grading->keys.run->questions;
}

static AnswerFit fit_answer(void *state, uint32_t index, const char *cell)
{
    const Grading *grading = state;
    const Question *question = &grading_questions(grading)->items[index];
    AnswerGrade grade = {0};
    bool ok = script_judge(grading->keys.run->script, question->number, cell, &grade, NULL) &&
              !grade.is_doubtful;
    bool is_right = grade.points > 0 && grade.points == question->most;
    answer_grade_deinit(&grade);
    return !ok ? FIT_MALFORMED : is_right ? FIT_RIGHT : FIT_WRONG;
}

ColumnQuiz grading_quiz(Grading *grading)
{
    return (ColumnQuiz){grading_questions(grading), fit_answer, grading,
                        grading->keys.run->challenges};
}

static bool share_answer(const Questions *questions, const AnswerColumns *sheet, uint32_t a,
                         uint32_t b)
{
    if (strcmp(text_chars(&questions->items[a].name), text_chars(&questions->items[b].name)) != 0)
        return false;
    for (uint32_t i = 0; sheet && i < sheet->columns.count; i++) {
        const Column *column = &sheet->columns.items[i];
        if (columns_column_answers(column, questions, a) &&
            columns_column_answers(column, questions, b))
            return true;
    }
    return !sheet;
}

/* If two ranges overlap, the upper end of one lies in the other. */
bool grading_check_names(Grading *grading, const AnswerColumns *sheet, Error *err)
{
    const Questions *questions = grading_questions(grading);
    const AnswerKey *keys = grading->keys.run->keys.items;
    for (uint32_t a = 0, count = questions_exercise_count(questions); a < count; a++) {
        for (uint32_t b = 0; b < a; b++) {
            if (!share_answer(questions, sheet, a, b) ||
                fit_answer(grading, a, text_chars(&keys[b].right)) == FIT_RIGHT ||
                fit_answer(grading, b, text_chars(&keys[a].right)) == FIT_RIGHT)
                continue;
            return error_set(
                err, "%s: no answer can solve both exercises named \"%s\"; give each its own name",
                text_chars(&grading->origin.path), text_chars(&questions->items[a].name));
        }
    }
    return true;
}

void grading_append_lines(const Grading *grading, Text *out)
{
    const KeyRun *run = grading->keys.run;
    bool has_letters =
        questions_exercise_count(&run->questions) == 0 && !script_names_predictions(run->script);
    if (has_letters && run->questions.count > 0) text_append(out, " predictions=...");
    for (uint32_t i = 0; !has_letters && i < run->questions.count; i++) {
        if (questions_counts_in_text(&run->questions, i))
            text_append(out, " %s=...", text_chars(&run->questions.items[i].name));
    }
    for (uint32_t i = 0; i < run->challenges.count; i++)
        text_append(out, " %s=...", text_chars(&run->challenges.items[i].name));
}

/* --- one student --- */

void grading_append_plain(Text *out, const char *prose)
{
    Printer printer = {.width = UINT32_MAX / 2};
    printer_prose(&printer, "", STYLE_PLAIN, prose, STYLE_PLAIN);
    while (printer.out.size > 0 && printer.out.chars[printer.out.size - 1] == '\n')
        text_cut(&printer.out, printer.out.size - 1);
    text_append(out, "%s", text_chars(&printer.out));
    text_deinit(&printer.out);
}

/* The question, and under it the choices. */
static void copy_question(const Question *question, QuestionGrade *mark)
{
    const char *choices = text_chars(&question->choices);
    text_append(&mark->name, "%s", text_chars(&question->name));
    grading_append_plain(&mark->question, text_chars(&question->question));
    for (char letter = 'a'; *choices; letter++) {
        size_t size = strcspn(choices, "\n");
        Text choice = {0};
        text_append_bytes(&choice, choices, (uint32_t)size);
        text_append(&mark->question, "\n%c) ", letter);
        grading_append_plain(&mark->question, text_chars(&choice));
        text_deinit(&choice);
        choices += size + (choices[size] == '\n');
    }
}

/* The challenges follow the questions. */
static const Question *question_at(const Grading *grading, uint32_t index)
{
    const Questions *questions = grading_questions(grading);
    return index < questions->count
               ? &questions->items[index]
               : &grading->keys.run->challenges.items[index - questions->count];
}

static bool counts(const Question *question, const Answer *answer)
{
    return question->most > 0 && answer->is_asked;
}

void grading_begin_paper(const Grading *grading, const Answers *answers, GradeReport *paper)
{
    text_append(&paper->title, "%s", text_chars(&grading->title));
    for (uint32_t i = 0; i < answers->count; i++) {
        const Question *question = question_at(grading, i);
        const Text *given = &answers->items[i].text;
        if (!counts(question, &answers->items[i])) continue;
        QuestionGrade mark = {.most = question->most};
        copy_question(question, &mark);
        text_append(&mark.given, "%s", text_chars(given));
        array_push(NULL, &paper->marks, mark);
    }
}

static void copy_grade(const AnswerGrade *grade, const char *cards, QuestionGrade *mark)
{
    mark->points = grade->points;
    text_append(&mark->sentence, "%s", text_chars(&grade->sentence));
    grading_append_plain(&mark->why, text_chars(&grade->why));
    grading_append_plain(&mark->readable, text_chars(&grade->readable));
    for (uint32_t i = 0; i < grade->cards.count; i++) {
        Text line = {0}, card = {0}, label = {0};
        size_t size = strcspn(cards, "\n");
        text_append_bytes(&line, cards, (uint32_t)size);
        cards += size + (cards[size] == '\n');
        grading_append_plain(&card, text_chars(&line));
        grading_append_plain(&label, text_chars(&grade->cards.items[i].readable));
        question_grade_add_card(mark, text_chars(&card), text_chars(&label),
                                grade->cards.items[i].is_right);
        text_deinit(&line);
        text_deinit(&card);
        text_deinit(&label);
    }
}

/* A character of "bab-c" or "212-3" is a position, even if a choice has it as its label. */
static bool judge(Script *script, const Question *question, const Text *given, bool is_letter,
                  AnswerGrade *grade, Error *err)
{
    const char *text = text_chars(given);
    if (!is_letter) return script_judge(script, question->number, text, grade, err);
    int letter = tolower((unsigned char)*text),
        choice = letter >= 'a' ? letter - 'a' + 1 : letter - '0';
    return (choice > 0 &&
            script_judge_choice(script, question->number, 0, (uint32_t)choice, grade, NULL)) ||
           error_set(err, "%s=%s: expected the letter or number of a choice",
                     text_chars(&question->name), text);
}

static void check_second(Script *script, const Question *question, const Answer *answer,
                         const AnswerGrade *first, GradeReport *paper)
{
    AnswerGrade second = {0};
    if (!judge(script, question, &answer->second, answer->is_second_letter, &second, NULL) ||
        strcmp(text_chars(&first->readable), text_chars(&second.readable)) != 0)
        grade_report_add_error(paper, "%s has two answers, %s and %s; the first one is graded",
                               text_chars(&question->name), text_chars(&answer->text),
                               text_chars(&answer->second));
    answer_grade_deinit(&second);
}

/* Returns the plainest form of the answer; it is empty if the answer is malformed. */
static Text mark_answer(Script *script, const Question *question, const Answer *answer,
                        QuestionGrade *mark, GradeReport *paper)
{
    Error err = {{0}};
    AnswerGrade grade = {0};
    Text plainest = {0};
    if (!judge(script, question, &answer->text, answer->is_letter, &grade, &err))
        grade_report_add_error(paper, "%s", err.text);
    if (grade.note.size > 0) grade_report_add_note(paper, "%s", text_chars(&grade.note));
    if (answer->second.size > 0) check_second(script, question, answer, &grade, paper);
    copy_grade(&grade, text_chars(&question->cards), mark);
    text_append(&plainest, "%s", text_chars(&grade.plainest));
    answer_grade_deinit(&grade);
    return plainest;
}

bool grading_mark(const Grading *grading, const Answers *answers, GradeReport *paper, Error *err)
{
    ARRAY_OF(Text) plainest = {0};
    for (uint32_t i = 0, marks = 0; i < answers->count; i++) {
        const Question *question = question_at(grading, i);
        array_push(NULL, &plainest, (Text){0});
        if (!counts(question, &answers->items[i])) continue;
        QuestionGrade *mark = &paper->marks.items[marks++];
        if (mark->given.size == 0) continue;
        plainest.items[i] =
            mark_answer(grading->keys.run->script, question, &answers->items[i], mark, paper);
    }
    bool ok = answer_keys_confirm(&grading->keys, &grading->origin, plainest.items, err);
    for (uint32_t i = 0; i < plainest.count; i++) text_deinit(&plainest.items[i]);
    array_deinit(NULL, &plainest);
    return ok;
}
