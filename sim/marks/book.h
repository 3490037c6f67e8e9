/* book.h -- the papers of a whole class, and the table of their marks. */
#ifndef MARKS_BOOK_H
#define MARKS_BOOK_H

#include "sim/marks/paper.h"

#define BOOK_TABLE_NAME "marks.csv"

/* All papers have the same marks, in the same order. */
typedef struct Book {
    ARRAY_OF(Paper) papers;
    ARRAY_OF(Text)
    headings;       /* of what the class's file says about each student: Paper.about has as many */
    char separator; /* of the table; the class's file has the same */
} Book;

void book_deinit(Book *book);
/* A row for each student. Every cell is a text or a number for a spreadsheet, never a formula. */
void book_table(const Book *book, Text *out);
/* Is this the start of such a table, of any release? */
bool book_is_table(const char *head);
/* The name of a folder for each paper, in their order: the student's name, without what a folder's name cannot have. A
 * second one of the same name is "Anna (2)". */
typedef ARRAY_OF(Text) FolderNames;
void book_folders(const Book *book, FolderNames *names);
void folder_names_deinit(FolderNames *names);

#endif
