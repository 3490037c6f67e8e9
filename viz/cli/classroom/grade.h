/* grade.h -- This header connects the files of `slotscope grade` (docs/reference/grading.md), which grades a class
 * table, one student's answers, recorded exams, hand-in files or programs. These files handle the options, input,
 * output and processes, and call lua/classroom to do the grading. */
#ifndef CLI_GRADE_H
#define CLI_GRADE_H

#include "lua/classroom/homework/homework.h"
#include "viz/cli/classroom/grading.h"

/* One function for each mode of `slotscope grade`. Each prints its errors and returns the exit status. */
int grade_table(Grading *grading, const CommandLine *line);
int grade_hand_in(Grading *grading, const CommandLine *line);
int grade_exams(const CommandLine *line);
int grade_make_zip(const CommandLine *line);
/* Grades hand-in files on the scenario `origin`; if NULL, on the scenarios of --course or those named in the files. */
int grade_homework(const CommandLine *line, const Origin *origin, const Roster *roster);
int grade_programs(const CommandLine *line, const char *scenario, const Roster *roster);

/* Returns whether --course names a scenario that grades programs, and puts its path into the empty *path. With a
 * command after `--`, it may also name a course file that lists such a scenario. */
bool grade_find_assignment(const CommandLine *line, Text *path);

/* Returns whether `grade` should treat its input as hand-in files (learners' saved work): if the folder of --hand-in
 * has at least one or, without that option, if they outnumber the recorded exams among the operands. */
bool grade_finds_homework(const CommandLine *line);
bool grade_is_lab(const Origin *origin);

/* These two read a student's answers and a class table, converting from encodings such as UTF-16 to UTF-8. */
[[nodiscard]] bool grade_read_text(const char *path, Text *text, Error *err);
[[nodiscard]] bool grade_read_table(const char *path, Text *text, Error *err);

/* --- processes --- */

/* Grades the submissions in parallel. One that exceeds the CPU or memory limit gets is_ungraded and an error. */
[[nodiscard]] bool grade_jobs_run(const GradeJobs *jobs, Error *err);

/* --- output --- */

/* Prints each error in a student's report, prefixed by `place`, such as a file name. Returns whether there were any. */
bool grade_print_errors(const char *place, const GradeReport *paper);
/* Adds a note to each report, and prints it, if several submissions come from one student. For each report,
 * `identities` has the text that identifies the student, and `places` the location to print. */
void grade_note_repeats(Gradebook *book, const Text *identities, const Text *places);
/* Writes the folder that -o names, and prints a summary. Writes nothing if no student was graded, or if one of the
 * files must not be replaced. */
[[nodiscard]] bool grade_write_book(const CommandLine *line, const Gradebook *book, Error *err);
/* Prints what concerns each student, and writes that folder. Sets *has_error if a student's report has an error. */
[[nodiscard]] bool grade_write_class(Homework *homework, const CommandLine *line, bool *has_error,
                                     Error *err);
/* Writes one student's results.json for an autograder. `begun` is when grading began, in seconds of progress_clock. */
[[nodiscard]] bool grade_write_results(const CommandLine *line, const GradeReport *paper,
                                       double begun, Error *err);

#endif
