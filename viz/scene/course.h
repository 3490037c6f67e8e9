/* course.h -- the lessons of the course: their files, their numbers and the parts that they form. */
#ifndef SCENE_COURSE_H
#define SCENE_COURSE_H

#include <stdint.h>

#define COURSE_PARTS        4u
#define COURSE_PART_LESSONS 5u
#define COURSE_LESSONS      (COURSE_PARTS * COURSE_PART_LESSONS)

/* The number of the lesson with this file name or path; 0 for any other scenario, including a
 * user's own 01-x.lua. */
uint32_t course_number(const char *path);
const char *course_part_name(uint32_t part); /* from 0 */

#endif
