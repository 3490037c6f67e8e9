/* gradebook.h -- the papers of a whole class, and the table of their marks. */
#ifndef GRADING_GRADEBOOK_H
#define GRADING_GRADEBOOK_H

#include "lua/classroom/grading/grade_report.h"

#define GRADEBOOK_TABLE_NAME   "marks.csv"
#define GRADEBOOK_MISSED_NAME  "missed.csv"
#define GRADEBOOK_EARLIER_NAME "earlier"

/* All papers have the same marks, in the same order. */
typedef struct Gradebook {
    ARRAY_OF(GradeReport) papers;
    ARRAY_OF(Text)
    headings; /* of what the class's file says about each student: Paper.about has as many */
    /* Which headings identify a student; if none is listed, the first. */
    ARRAY_OF(uint32_t) identity;
    char separator; /* of the table; the class's file has the same */
    bool is_exam;   /* its marks are not questions, so none is listed as missed */
} Gradebook;

void gradebook_deinit(Gradebook *book);
char gradebook_separator(const Gradebook *book);
/* Appends a table as a file that spreadsheets read as UTF-8. */
void gradebook_encode(const Text *table, Text *out);
/* A row for each student. Every cell is a text or a number for a spreadsheet, never a formula. */
void gradebook_table(const Gradebook *book, Text *out);
/* Is this the start of such a table, of any release? */
bool gradebook_is_table(const char *head);
/* The name of a folder for each paper, in their order: the student's name, without what a folder's name cannot have. A
 * second one of the same name is "Anna (2)". */
typedef ARRAY_OF(Text) FolderNames;
void gradebook_folders(const Gradebook *book, FolderNames *names);
void folder_names_deinit(FolderNames *names);

#endif
