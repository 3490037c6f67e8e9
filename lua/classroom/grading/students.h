/* students.h -- These functions compare the names of students, and derive a student's name from the path of a file if
 * the file does not contain it. The result depends on the paths of all files:
 *
 *     exams/Anna.txt                                    Anna
 *     exams/Anna/exam.txt                               Anna: the file's name says nothing
 *     Anna Müller_4711_assignsubmission_file/exam.txt   Anna Müller: so Moodle names its folders
 *     monday/Anna.txt  monday/Ben.txt  friday/Anna.txt  monday/Anna, Ben, friday/Anna */
#ifndef GRADING_STUDENTS_H
#define GRADING_STUDENTS_H

#include "sim/base/text/text.h"

/* Appends the name of the student of paths[which]. */
void student_of_path(const char *const *paths, uint32_t count, uint32_t which, Text *out);

/* Appends a text that is equal for all spellings of one name. Unicode form (NFKC), case, invisible characters and
 * repeated spaces do not count. Accents and the positions of spaces do: "Yi Nan" is not "Yin An". */
void student_key(const char *name, Text *key);

#endif
