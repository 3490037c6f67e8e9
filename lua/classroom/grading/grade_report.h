/* grade_report.h -- the marks of one student: as a text to hand out, as a row of a table, and as the results.json that
 * autograders of courses take. */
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
    Text name, question; /* "answers"; what was asked */
    Text given;          /* as the student wrote it; "" nothing */
    Text sentence;       /* "3 of 5 are correct" */
    Text why;            /* explains what is wrong, or "" */
    uint32_t points, most;
    bool is_open; /* the teacher must decide it, so its points are no result; not packed */
    /* The answer with the labels that the student saw, equal for all spellings; "" if not judged. */
    Text readable;
    ARRAY_OF(CardMark) cards; /* one for each point, if it was judged card by card */
} QuestionGrade;

typedef struct GradeReport {
    Text student;
    Text title;           /* of the scenario */
    ARRAY_OF(Text) about; /* what the class's file says about the student, as it stands there */
    Text note;            /* for student and teacher, a sentence a line; "" nothing */
    Text errors;          /* the lines of the note that are errors */
    bool is_ungraded;     /* the submission could not be graded: its 0 points are no result */
    ARRAY_OF(QuestionGrade) marks;
    Text appendix; /* ends the text of the report; it is not packed */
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
/* Is any of its marks open? Then it has no total yet. */
bool grade_report_is_open(const GradeReport *paper);

/* A student who may submit again could derive the key from the scores of several submissions. */
typedef enum ScoreVisibility { SCORES_VISIBLE, SCORES_WITHHELD } ScoreVisibility;

/* With the explanations of wrong answers. */
void grade_report_text(const GradeReport *paper, Text *out);
/* Without them: a student may hand in again. `seconds`: how long it took to grade; 0: not said. The fields are those of
 * Gradescope's description; each text is declared to be plain. */
void grade_report_results(const GradeReport *paper, ScoreVisibility scores, uint32_t seconds,
                          Text *out);
/* Is this the start of a file that grade_report_text or grade_report_results wrote, in any release? */
bool grade_report_is_text(const char *head);
bool grade_report_is_results(const char *head);

/* Carries grades and notes from the process that computed them; grade_report_unpack replaces those of *paper. */
void grade_report_pack(const GradeReport *paper, Text *out);
bool grade_report_unpack(GradeReport *paper, const char *packed);

/* Papers that are each graded in a process of its own, with a limit of CPU time. The program provides the processes. */
typedef struct GradeJobs {
    /* Each paper has its marks at 0 points. A paper that has is_ungraded set is not graded. */
    GradeReport *papers;
    uint32_t count;
    void *state;
    uint32_t (*cpu_seconds)(void *state, uint32_t paper);
    /* Runs in another process. False and *err if nobody can be graded. */
    bool (*grade)(void *state, uint32_t number, GradeReport *paper, Error *err);
} GradeJobs;
typedef bool GradeJobsRunner(const GradeJobs *jobs, Error *err);

#endif
