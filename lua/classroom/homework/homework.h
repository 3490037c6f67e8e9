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
    Text account; /* the student's ID, if a learning platform has put it into the path */
    HandIn contents;
    HandInStatus status;
    Error problem; /* unless the status is HAND_IN_OK */
    bool is_exam;
    bool is_skipped;   /* it is no hand-in file, and no report mentions it */
    uint32_t replaced; /* records for which a copy or a later state counts */
    bool is_outdated;  /* one of them has a later state */
} HomeworkFile;

typedef struct StudentWork {
    WorkRecord *record; /* in its file; NULL: none */
    HomeworkFile *file;
    bool is_handed_in; /* even if it cannot be graded */
    bool is_ambiguous; /* an autograder has got different versions, so none counts */
    ARRAY_OF(const WorkQuestion *) open; /* see homework_is_open */
} StudentWork;

typedef struct Student {
    GradeReport paper;
    GradeReport withheld; /* errors that would show an autograder's user which answers are right */
    Text key;             /* of the name: student_key */
    const char *account;
    Text files;
    Text notices;               /* lines for the teacher */
    bool is_merged;             /* from several files */
    ARRAY_OF(StudentWork) work; /* one for each scenario of the assignment */
} Student;

typedef struct Homework {
    const AssignedList *scenarios; /* borrowed, like the title */
    const char *title;
    bool is_assigned; /* the teacher has named the scenarios */
    bool is_one_student;
    bool is_here; /* the current folder has students' files */
    ARRAY_OF(HomeworkFile) files;
    GradeReport unread; /* an error for each path that could not be read */
    ARRAY_OF(Student) students;
} Homework;

/* `bytes` holds the first HAND_IN_SIZE_MAX + 1 bytes of the file; `is_read` is false if reading failed. */
void homework_add_file(Homework *homework, const char *path, const Text *bytes, bool is_read);
void homework_deinit(Homework *homework);
void homework_find_accounts(Homework *homework);
void homework_find_students(Homework *homework);
/* Replaces the claimed points with verified ones. `shared` is zeroed memory that the processes of the jobs share, with
 * a GoalSet for each pair of student and scenario. Returns false and sets *err if no student can be graded. */
bool homework_judge(Homework *homework, GradeJobsRunner *run_jobs, GoalSet *shared, Error *err);
/* Does the student claim points for this question that the replay could neither confirm nor refute? NULL: for any. */
bool homework_is_open(const StudentWork *work, const WorkQuestion *question);
void homework_report(const Homework *homework, Student *student);
/* Moves the student's paper into the book, as its last row. */
void homework_add_row(const Homework *homework, Student *student, Gradebook *book);
/* The report that takes errors about differences between the replay and the record. */
GradeReport *homework_differences(const Homework *homework, Student *student);

/* Only the teacher sees `path`. A report has each sentence once, so a copy of a file does not change it. */
void homework_note(Student *student, const char *path, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void homework_error(GradeReport *paper, const char *path, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void homework_note_missing(const Homework *homework, Student *student);

#endif
