/* homework.h -- This module grades hand-in files (docs/reference/grading.md#hand-in-files). It assigns their records to
 * students, verifies the points that the records claim, and turns them into marks. It reads no files and prints
 * nothing; `slotscope grade` does both. */
#ifndef HOMEWORK_HOMEWORK_H
#define HOMEWORK_HOMEWORK_H

#include "lua/classroom/grading/gradebook.h"
#include "lua/classroom/homework/assigned.h"
#include "lua/classroom/work/hand_in.h"
#include "lua/classroom/work/verify.h"

typedef struct HomeworkFile {
    Text path;
    Text account;        /* the student's ID, if a learning platform has put it into the path */
    Text account_name;   /* the name beside that ID */
    uint32_t name_start; /* where the name that the student gave the file begins in the path */
    HandIn contents;
    HandInStatus status;
    Error problem; /* set unless the status is HAND_IN_OK */
    bool is_exam;
    bool is_skipped; /* it is not a hand-in file, and no report mentions it */
    /* How many work records in this file are ignored as duplicates or older saves. */
    uint32_t replaced;
    bool is_outdated; /* one of its work records is ignored because a later save exists */
} HomeworkFile;

typedef struct StudentWork {
    WorkRecord *record; /* owned by `file`; NULL if there is none */
    HomeworkFile *file;
    bool is_handed_in; /* the student submitted work on this scenario, gradable or not */
    bool is_ambiguous; /* the student submitted conflicting versions, so none counts */
    ARRAY_OF(const WorkQuestion *) open; /* questions whose claimed points could not be verified */
} StudentWork;

typedef struct Student {
    GradeReport paper;
    GradeReport withheld; /* errors hidden from the student, since they reveal right answers */
    Text key;             /* the student's name, normalised for comparison (student_key) */
    const char *account, *account_name;
    ARRAY_OF(const HomeworkFile *) uploads;
    Text files;                 /* their paths, as a list */
    Text notices;               /* lines for the teacher */
    bool is_merged;             /* the student's graded work comes from several files */
    ARRAY_OF(StudentWork) work; /* one for each scenario of the assignment */
} Student;

typedef struct Homework {
    const AssignedList *scenarios; /* the scenarios of the assignment; borrowed, as is `title` */
    const char *title;
    const Roster *roster; /* the platform's table of the class; borrowed, or NULL */
    bool is_assigned;     /* the teacher chose the scenarios; else the submitted files name them */
    bool is_one_student;
    bool is_here; /* the current folder has students' files, so no scenario is taken from it */
    ARRAY_OF(HomeworkFile) files;
    GradeReport unread; /* an error for each path that could not be read */
    ARRAY_OF(Student) students;
} Homework;

/* Adds a submitted file. `bytes` holds its first HAND_IN_SIZE_MAX + 1 bytes; `is_read` is false if reading failed. */
void homework_add_file(Homework *homework, const char *path, const Text *bytes, bool is_read);
void homework_deinit(Homework *homework);
void homework_find_accounts(Homework *homework);
void homework_find_students(Homework *homework);
/* Gives the students their names from the roster, if there is one, and adds those who have handed in nothing. */
void homework_apply_roster(Homework *homework);
Student *homework_add_student(Homework *homework, const char *name);
Student *homework_student_of_account(Homework *homework, const char *account); /* or NULL */
void homework_give_file(Student *student, const HomeworkFile *file);

/* Takes the place of homework_find_students if the files are programs, which were listed from `folder`. */
void homework_find_programs(Homework *homework, const char *folder);
/* Returns the path of a program's file within the student's own folder. */
const char *homework_own_name(const HomeworkFile *file);
/* Sets *name to the student's file that a word of the teacher's command stands for: the file of that name, or else a
 * similar one with the same ending. Returns how many files fit equally well. */
uint32_t homework_find_program(const Student *student, const char *word, const char **name);

/* Verifies the points that students claim by replaying their work in child processes. `shared` is zeroed shared memory
 * with a GoalSet for each student and scenario. Returns false and sets *err if no student can be graded. */
[[nodiscard]] bool homework_judge(Homework *homework, GradeJobsRunner *run_jobs, GoalSet *shared,
                                  Error *err);
/* Returns whether the student claims points for this question that the replay could neither confirm nor refute. If
 * `question` is NULL, any question counts. */
bool homework_is_open(const StudentWork *work, const WorkQuestion *question);
void homework_report(const Homework *homework, Student *student);
/* Moves the student's report into the gradebook, as its last row. */
void homework_add_row(const Homework *homework, Student *student, Gradebook *book);
/* Returns the report for errors about wrongly claimed points: a hidden one if only one student is being graded. */
GradeReport *homework_differences(const Homework *homework, Student *student);

/* These add a note or an error about a file; only the teacher sees `path`. A report has each sentence only once, so a
 * duplicate file does not change it. */
void homework_note(Student *student, const char *path, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void homework_error(GradeReport *paper, const char *path, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Adds a note that is not in the student's feedback. */
void homework_note_privately(Student *student, const char *line);
void homework_note_missing(const Homework *homework, Student *student);
/* Notes each student's resets, and work that shares its identifier with another student's. */
void homework_note_origins(Homework *homework);

#endif
