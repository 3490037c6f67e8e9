/* grade.h -- This header connects the files of `slotscope grade` (docs/reference/grading.md), which grades a class
 * table, one student's answers, recorded exams or hand-in files. These files handle the options, input, output and
 * processes, and call lua/classroom to do the grading. */
#ifndef CLI_GRADE_H
#define CLI_GRADE_H

#include "lua/classroom/grading/gradebook.h"
#include "viz/cli/classroom/grading.h"

/* Each returns the exit status, after printing what is wrong. */
int grade_table(Grading *grading, const CommandLine *line);
int grade_hand_in(Grading *grading, const CommandLine *line);
int grade_exams(const CommandLine *line);
int grade_make_zip(const CommandLine *line);
/* Grades hand-in files on this scenario; if it is NULL, on those of --course, or else on those that the files name. */
int grade_homework(const CommandLine *line, const Origin *origin);

/* Has the folder of --hand-in any hand-in file, or else the operands more of them than recorded exams? */
bool grade_finds_homework(const CommandLine *line);
bool grade_is_lab(const Origin *origin);

/* A text in any of the encodings that a scenario may have. */
bool grade_read_text(const char *path, Text *text, Error *err);
bool grade_read_table(const char *path, Text *text, Error *err);

/* --- processes --- */

/* A submission that exceeds a limit becomes is_ungraded, with an error that says so. */
bool grade_jobs_run(const GradeJobs *jobs, Error *err);

/* --- output --- */

/* Prints the errors of a paper after this place; returns whether it has any. */
bool grade_print_errors(const char *place, const GradeReport *paper);
/* Notes on each paper whose identity another one has, too, and prints it. Both arrays have a text for each paper. */
void grade_note_repeats(Gradebook *book, const Text *identities, const Text *places);
/* Writes the folder that -o names, and prints a summary. Writes nothing if no student was graded, or if one of the
 * files must not be replaced. */
bool grade_write_book(const CommandLine *line, const Gradebook *book, Error *err);
/* The results.json of one student; `begun`: when the work on it began (progress_clock). */
bool grade_write_results(const CommandLine *line, const GradeReport *paper, double begun,
                         Error *err);

#endif
