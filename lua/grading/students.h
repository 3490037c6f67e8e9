/* students.h -- whose submission a file is, judged by the paths of all files of a class.
 *
 *     exams/Anna.txt                                    Anna
 *     exams/Anna/exam.txt                               Anna: the file's name says nothing
 *     Anna Müller_4711_assignsubmission_file/exam.txt   Anna Müller: so Moodle names its folders
 *     monday/Anna.txt  monday/Ben.txt  friday/Anna.txt  monday/Anna, Ben, friday/Anna */
#ifndef GRADING_STUDENTS_H
#define GRADING_STUDENTS_H

#include "sim/base/text.h"

/* Appends the name of the student of paths[which]. */
void student_of_path(const char *const *paths, uint32_t count, uint32_t which, Text *out);

#endif
