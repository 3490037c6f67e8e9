/* homework.h -- how `slotscope grade` grades hand-in files (docs/reference/grading.md#hand-in-files).
 *
 * - homework.c           the command, for a class or an autograder
 * - homework_files.c     reads what was handed in
 * - homework_accounts.c  finds the accounts of learning platforms in the paths
 * - homework_students.c  decides whose work each record is, and whether it counts
 * - homework_judge.c     replaces the points that the records claim
 * - homework_notes.c     notes and errors about the files
 * - homework_report.c    turns records into marks */
#ifndef CLI_HOMEWORK_H
#define CLI_HOMEWORK_H

#include "lua/classroom/work/hand_in.h"
#include "viz/cli/classroom/assignment.h"
#include "viz/cli/classroom/grade.h"

typedef struct HomeworkFile {
    Text path;
    Text account; /* the student's ID, if a learning platform has put it into the path */
    HandIn contents;
    HandInStatus status;
    Error problem; /* unless the status is HAND_IN_OK */
    bool is_exam;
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
    Assignment assignment;
    bool is_assigned; /* the teacher has named the scenarios */
    bool is_one_student;
    bool is_here; /* the current folder has students' files */
    ARRAY_OF(HomeworkFile) files;
    GradeReport unread; /* an error for each path that could not be read */
    ARRAY_OF(Student) students;
} Homework;

/* Adds a file, or all files of a folder. */
bool homework_read(Homework *homework, const char *path, Error *err);
void homework_find_accounts(Homework *homework);
void homework_find_students(Homework *homework);
/* False and *err if no student can be graded. */
bool homework_judge(Homework *homework, Error *err);
/* Does the student claim points for this question that the replay could neither confirm nor refute? NULL: for any. */
bool homework_is_open(const StudentWork *work, const WorkQuestion *question);
void homework_report(const Homework *homework, Student *student);
/* The report that takes errors about differences between the replay and the record. */
GradeReport *homework_differences(const Homework *homework, Student *student);

/* Only the teacher sees `path`. A report has each sentence once, so a copy of a file does not change it. */
void homework_note(Student *student, const char *path, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void homework_error(GradeReport *paper, const char *path, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void homework_note_missing(const Homework *homework, Student *student);
void homework_print_copies(const Homework *homework);
void homework_print_notices(const Student *student);

#endif
