/* grading.h -- A Grading is a scenario that has been played to find its answer keys. It then grades the answers of any
 * number of students, from a class table or from submitted texts. */
#ifndef CLI_GRADING_H
#define CLI_GRADING_H

#include "lua/classroom/grading/answers.h"
#include "lua/classroom/keys/answer_keys.h"
#include "viz/cli/origin.h"

#include <time.h>

typedef struct Grading {
    Origin origin; /* the scenario with its seed and settings; filled by the caller */
    AnswerKeys keys;
    Text title;
    uint32_t cpu_seconds; /* the CPU time limit for grading one student */
} Grading;

/* Plays the scenario to find its correct answers. answer_keys_confirm fails if a student's `answers` change them. */
[[nodiscard]] bool answer_keys_find(AnswerKeys *keys, const Origin *origin, Error *err);
[[nodiscard]] bool answer_keys_confirm(const AnswerKeys *keys, const Origin *origin,
                                       const Text *answers, Error *err);

[[nodiscard]] bool grading_play(Grading *grading, Error *err);
/* If the answers are for the lesson's old questions (Slotscope 1.0), these two grade by those and say so in *notice. */
void grading_fit_table(Grading *grading, const CsvTable *cells, Text *notice);
void grading_fit_text(Grading *grading, const char *text, Text *notice);
void grading_deinit(Grading *grading);
const Questions *grading_questions(const Grading *grading);
ColumnQuiz grading_quiz(Grading *grading);
/* Returns false and sets *err if two exercises share a name, and so get the same answer from a student, but no answer
 * solves both. `sheet` has the columns of a class table, or is NULL for one student's text. */
[[nodiscard]] bool grading_check_names(Grading *grading, const AnswerColumns *sheet, Error *err);
/* Appends a template of the name=answer lines that a student must submit, such as " lost=... stop=...". */
void grading_append_lines(const Grading *grading, Text *out);

/* Begins a student's report: sets its title, and adds an entry with 0 points for each question that is graded. */
void grading_begin_paper(const Grading *grading, const Answers *answers, GradeReport *paper);
/* Judges the answers, and sets their points in a report from grading_begin_paper. Returns false and sets *err if the
 * scenario's correct answers turn out to depend on the student's. */
[[nodiscard]] bool grading_mark(const Grading *grading, const Answers *answers, GradeReport *paper,
                                Error *err);

/* Appends the title of a run, or else the name of its file. */
void grading_append_title(Script *script, const char *path, Text *out);
/* Appends a text of a scenario without its markup for emphasis. */
void grading_append_plain(Text *out, const char *prose);
/* Returns a CPU time limit for rerunning a scenario, based on its first run, from clock() value `begun` until now. */
uint32_t grading_cpu_seconds(clock_t begun);
/* Warns of each exercise that lacks a `type`, so that it is a guess whether to grade its answer whole or by letter. */
void grading_report_guessed_types(Script *script, const char *path);

#endif
