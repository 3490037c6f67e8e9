/* grade_report.h -- A GradeReport, also called a paper, holds the marks of one student. Every form of grading produces
 * one. It is written as a text for the student, as a row of a table, or as the results.json of an autograder. */
#ifndef GRADING_GRADE_REPORT_H
#define GRADING_GRADE_REPORT_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"

typedef struct CardMark {
    Text text;     /* of the card, without markup; "" if it has only a position */
    Text readable; /* the label that was chosen; "" for a blank */
    bool is_right;
} CardMark;

typedef struct QuestionGrade {
    Text name, question; /* a name such as "answers", and the text of the question */
    Text given;          /* the answer as the student wrote it; "" if there is none */
    Text sentence;       /* "3 of 5 are correct" */
    Text why;            /* explains what is wrong, or "" */
    uint32_t points, most;
    /* The teacher must decide this mark, so its points mean nothing yet. grade_report_pack omits this flag. */
    bool is_open;
    /* The answer with the labels that the student saw, equal for all spellings; "" if not judged. */
    Text readable;
    ARRAY_OF(CardMark) cards; /* one for each point, if it was judged card by card */
} QuestionGrade;

typedef struct GradeReport {
    Text student;
    Text title;           /* of the scenario */
    ARRAY_OF(Text) about; /* the student's cells that hold no answers, as in the class table */
    Text note;            /* for the student and the teacher, a sentence per line; may be "" */
    Text errors;          /* the lines of the note that are errors */
    bool is_ungraded;     /* the submission could not be graded, so its 0 points mean nothing */
    ARRAY_OF(QuestionGrade) marks;
    Text appendix; /* ends the text of the report; grade_report_pack omits it */
} GradeReport;

/* Adds the next card. Both texts are copied. */
void question_grade_add_card(QuestionGrade *mark, const char *text, const char *readable,
                             bool is_right);

void grade_report_deinit(GradeReport *paper);
void grade_report_add_note(GradeReport *paper, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void grade_report_add_error(GradeReport *paper, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
uint32_t grade_report_points(const GradeReport *paper);
uint32_t grade_report_most(const GradeReport *paper);
/* Returns whether any mark awaits the teacher's decision. Such a paper has no total yet. */
bool grade_report_is_open(const GradeReport *paper);

/* A student who may submit again could derive the key from the scores of several submissions. */
typedef enum ScoreVisibility { SCORES_VISIBLE, SCORES_WITHHELD } ScoreVisibility;

/* Appends the report as plain text, with the explanations of wrong answers. */
void grade_report_text(const GradeReport *paper, Text *out);
/* Appends the results.json that Gradescope specifies, with each text declared as plain. It omits the explanations,
 * because the student may submit again. `seconds` is the duration of grading; 0 omits it. */
void grade_report_results(const GradeReport *paper, ScoreVisibility scores, uint32_t seconds,
                          Text *out);
/* Is this the start of a file that grade_report_text or grade_report_results wrote, in any release? */
bool grade_report_is_text(const char *head);
bool grade_report_is_results(const char *head);

/* Serialises the marks and notes, to pass them between processes. grade_report_unpack replaces those of *paper. */
void grade_report_pack(const GradeReport *paper, Text *out);
bool grade_report_unpack(GradeReport *paper, const char *packed);

/* Papers that are each graded in a process of its own, with a limit of CPU time. The program provides the processes. */
typedef struct GradeJobs {
    /* Each paper has its marks at 0 points. A paper that has is_ungraded set is not graded. */
    GradeReport *papers;
    uint32_t count;
    void *state;
    uint32_t (*cpu_seconds)(void *state, uint32_t paper);
    /* Grades one paper, in a child process. Returns false and sets *err to abort the grading of all papers. */
    bool (*grade)(void *state, uint32_t number, GradeReport *paper, Error *err);
} GradeJobs;
typedef bool GradeJobsRunner(const GradeJobs *jobs, Error *err);

#endif
