/* grade.h -- This header connects the files of `slotscope grade` (docs/reference/grading.md), which grades a class
 * table, one student's answers, recorded exams or hand-in files. These files handle the options, input, output and
 * processes, and call lua/classroom to do the grading. */
#ifndef CLI_GRADE_H
#define CLI_GRADE_H

#include "lua/classroom/grading/gradebook.h"
#include "viz/cli/classroom/grading.h"

/* These are the forms of the command. Each prints its errors and returns the exit status. */
int grade_table(Grading *grading, const CommandLine *line);
int grade_hand_in(Grading *grading, const CommandLine *line);
int grade_exams(const CommandLine *line);
int grade_make_zip(const CommandLine *line);
/* Grades hand-in files on this scenario; if it is NULL, on those of --course, or else on those that the files name. */
int grade_homework(const CommandLine *line, const Origin *origin);

/* Returns whether the input is homework: the folder of --hand-in has a hand-in file or, without that option, the
 * operands have more hand-in files than recorded exams. */
bool grade_finds_homework(const CommandLine *line);
bool grade_is_lab(const Origin *origin);

/* These read a file in any of the encodings that a scenario may have. */
bool grade_read_text(const char *path, Text *text, Error *err);
bool grade_read_table(const char *path, Text *text, Error *err);

/* --- processes --- */

/* Runs the jobs in parallel. A paper whose job exceeds a limit gets is_ungraded, and an error that says so. */
bool grade_jobs_run(const GradeJobs *jobs, Error *err);

/* --- output --- */

/* Prints each error of a paper with `place` as its prefix. Returns whether there were any. */
bool grade_print_errors(const char *place, const GradeReport *paper);
/* Adds and prints a note for each paper that has the same identity as another. Both arrays have a text for each
 * paper. */
void grade_note_repeats(Gradebook *book, const Text *identities, const Text *places);
/* Writes the folder that -o names, and prints a summary. Writes nothing if no student was graded, or if one of the
 * files must not be replaced. */
bool grade_write_book(const CommandLine *line, const Gradebook *book, Error *err);
/* Writes the results.json of one student. `begun` is the progress_clock at which grading began. */
bool grade_write_results(const CommandLine *line, const GradeReport *paper, double begun,
                         Error *err);

#endif
