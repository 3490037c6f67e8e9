/* grade_report.h -- A GradeReport, also called a paper, holds the marks of one student. Every form of grading produces
 * one. It is written as a text for the student, as a row of a table, or as the results.json of an autograder. */
#ifndef GRADING_GRADE_REPORT_H
#define GRADING_GRADE_REPORT_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"

typedef struct CardMark {
    Text text;     /* the wording of one item of an exercise, without markup; may be "" */
    Text readable; /* the label of the choice that the student made; "" if unanswered */
    bool is_right;
} CardMark;

typedef struct QuestionGrade {
    Text name, question; /* a name such as "answers", and the text of the question */
    Text given;          /* the answer as the student wrote it; "" if there is none */
    Text sentence;       /* a summary of the result, such as "3 of 5 are correct" */
    Text why;            /* explains what is wrong, or "" */
    uint32_t points, most;
    /* The teacher must still grade this answer manually, so its points mean nothing yet. This is not serialised. */
    bool is_open;
    bool is_forfeited; /* the solution was shown before any answer; not serialised either */
    bool is_verdict;   /* `given` and `readable` are the verdict on a program, and not an answer */
    /* The answer in the wording of the choices, so that all spellings of it give one text; "" if it was not graded. */
    Text readable;
    ARRAY_OF(CardMark) cards; /* the result of each item, if the exercise is graded by item */
} QuestionGrade;

typedef struct GradeReport {
    Text student;
    Text account;         /* the ID on a learning platform, in digits; may be "" */
    Text title;           /* of the scenario */
    ARRAY_OF(Text) about; /* the student's table cells that are not answers, such as the name */
    Text note;            /* for the student and the teacher, a sentence per line; may be "" */
    Text errors;          /* those lines of the report's notes that describe errors */
    bool is_ungraded;     /* the submission could not be graded, so its 0 points mean nothing */
    bool is_absent;       /* is_ungraded because nothing was handed in; not serialised */
    Text private_note;    /* like `note`, but only for the teacher's table; not serialised */
    ARRAY_OF(QuestionGrade) marks;
    uint32_t hints, tries; /* over all questions, if Gradebook.has_effort is set */
    Text appendix;         /* extra text at the end of the report; grade_report_pack omits it */
} GradeReport;

/* Appends the result of the next item (card) of an exercise to its grade. Both texts are copied. */
void question_grade_add_card(QuestionGrade *mark, const char *text, const char *readable,
                             bool is_right);

void grade_report_deinit(GradeReport *paper);
void grade_report_add_note(GradeReport *paper, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void grade_report_add_error(GradeReport *paper, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
uint32_t grade_report_points(const GradeReport *paper);
uint32_t grade_report_most(const GradeReport *paper);
/* Returns whether the teacher must still grade any answer manually. The report has no total until then. */
bool grade_report_is_open(const GradeReport *paper);

/* Whether a report shows its scores. A student who is allowed to resubmit could derive correct answers from them. */
typedef enum ScoreVisibility { SCORES_VISIBLE, SCORES_WITHHELD } ScoreVisibility;

/* Appends the report as plain text, with the explanations of wrong answers. */
void grade_report_text(const GradeReport *paper, Text *out);
/* Appends the results.json that Gradescope specifies, with each text declared as plain. It omits the explanations,
 * because the student may submit again. `seconds` is the duration of grading; 0 omits it. */
void grade_report_results(const GradeReport *paper, ScoreVisibility scores, uint32_t seconds,
                          Text *out);
/* These recognise a student's report from any release by the file's first bytes: as text, or as results.json. */
bool grade_report_is_text(const char *head);
bool grade_report_is_results(const char *head);

/* Serialises a report's grades and notes, to pass them between processes. Unpacking replaces those in *paper. */
void grade_report_pack(const GradeReport *paper, Text *out);
bool grade_report_unpack(GradeReport *paper, const char *packed);

/* A batch of submissions, each to be graded in a child process with a CPU time limit. A GradeJobsRunner runs it. */
typedef struct GradeJobs {
    /* One report for each submission, with all questions at 0 points. A report with is_ungraded set is skipped. */
    GradeReport *papers;
    uint32_t count;
    void *state;
    uint32_t (*cpu_seconds)(void *state, uint32_t paper);
    /* Grades one submission into *paper, in a child process. Returns false and sets *err to abort the whole batch. */
    bool (*grade)(void *state, uint32_t number, GradeReport *paper, Error *err);
} GradeJobs;
typedef bool GradeJobsRunner(const GradeJobs *jobs, Error *err);

#endif
