/* paper.h -- the marks of one student: as a text to hand out, as a row of a table, and as the results.json that
 * autograders of courses take. */
#ifndef MARKS_PAPER_H
#define MARKS_PAPER_H

#include "sim/base/array.h"
#include "sim/base/text.h"

typedef struct Mark {
    Text name, question; /* "answers"; what was asked */
    Text given;          /* as the student wrote it; "" nothing */
    Text sentence;       /* "3 of 5 are right": names right answers where the student's is wrong */
    Text why;            /* explains what is wrong, or "" */
    uint32_t points, most;
} Mark;

typedef struct Paper {
    Text student;
    Text title;           /* of the scenario */
    ARRAY_OF(Text) about; /* what the class's file says about the student, as it stands there */
    Text note;            /* for student and teacher, a sentence a line; "" nothing */
    Text errors;          /* the lines of the note that are errors */
    bool is_ungraded;     /* the submission could not be graded: its 0 points are no result */
    ARRAY_OF(Mark) marks;
} Paper;

void paper_deinit(Paper *paper);
void paper_add_note(Paper *paper, const char *format, ...) __attribute__((format(printf, 2, 3)));
void paper_add_error(Paper *paper, const char *format, ...) __attribute__((format(printf, 2, 3)));
uint32_t paper_points(const Paper *paper);
uint32_t paper_most(const Paper *paper);

/* With right answers and their reasons. */
void paper_text(const Paper *paper, Text *out);
/* Without them: a student may hand in again. `seconds`: how long it took to grade; 0: not said. The fields are those of
 * Gradescope's description; each text is declared to be plain. */
void paper_results(const Paper *paper, uint32_t seconds, Text *out);
/* Is this the start of a file that paper_text or paper_results wrote, in any release? */
bool paper_is_text(const char *head);
bool paper_is_results(const char *head);

/* Carries grades and notes from the process that computed them; paper_unpack replaces those of *paper. */
void paper_pack(const Paper *paper, Text *out);
bool paper_unpack(Paper *paper, const char *packed);

#endif
