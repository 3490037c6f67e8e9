/* gradebook.h -- A Gradebook holds the papers (GradeReport) of a whole class. It is written as marks.csv, with a row
 * for each student. */
#ifndef GRADING_GRADEBOOK_H
#define GRADING_GRADEBOOK_H

#include "lua/classroom/grading/grade_report.h"
#include "lua/classroom/grading/roster.h"

#define GRADEBOOK_TABLE_NAME   "marks.csv"
#define GRADEBOOK_MISSED_NAME  "missed.csv"
#define GRADEBOOK_UPLOAD_NAME  "upload.csv"
#define GRADEBOOK_EARLIER_NAME "earlier"

/* The reports of all students. Each report has the same questions, in the same order. */
typedef struct Gradebook {
    ARRAY_OF(GradeReport) papers;
    ARRAY_OF(Text) headings; /* the headings of the columns that describe a student */
    /* The indexes of the headings that identify a student; if the list is empty, the first heading does. */
    ARRAY_OF(uint32_t) identity;
    char separator; /* between the cells; the same as in the class table */
    bool is_exam;   /* the grades are for the exam, so no list of missed questions is made */
    /* The table has the columns "hints" and "tries". They come last, since formulas refer to columns by position. */
    bool has_effort;
    bool has_accounts;    /* the column "account" follows those */
    const Roster *roster; /* the platform's table to fill in; borrowed, or NULL */
} Gradebook;

void gradebook_deinit(Gradebook *book);
char gradebook_separator(const Gradebook *book);
/* Appends the table, after a byte order mark if spreadsheets need one to read it as UTF-8. */
void gradebook_encode(const Text *table, Text *out);
/* Appends a table with a row for each student. A spreadsheet reads every cell as a text or a number, never as a
 * formula. */
void gradebook_table(const Gradebook *book, Text *out);
/* Returns the index of the column "note" in that table. It follows the last column that has points. */
uint32_t gradebook_note_column(const Gradebook *book);
/* Returns whether `head` is the beginning of a table that any release of gradebook_table wrote. */
bool gradebook_is_table(const char *head);
/* A folder name for each student's report, in order: the student's name, without characters that a folder name cannot
 * have. A repeated name becomes "Anna (2)". */
typedef ARRAY_OF(Text) FolderNames;
void gradebook_folders(const Gradebook *book, FolderNames *names);
void folder_names_deinit(FolderNames *names);

#endif
