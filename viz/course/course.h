/* course.h -- the course of scenarios/course.txt: its title, its chapters, and the order of its lessons and labs.
 *
 * A lesson's number begins its file name. It identifies the lesson, and says nothing about the order. */
#ifndef COURSE_COURSE_H
#define COURSE_COURSE_H

#include <stdbool.h>
#include <stdint.h>

#define COURSE_NUMBER_MAX   99u
#define COURSE_CHAPTERS_MAX 26u /* each has a letter */

typedef struct CourseLesson {
    const char *file; /* without its folder */
    uint32_t number;
    uint32_t chapter; /* an index */
    bool is_lab;      /* its folder is labs */
} CourseLesson;

typedef struct CourseChapter {
    const char *title;
    char letter;
    uint32_t first, count; /* of its lessons */
} CourseChapter;

typedef struct Course {
    const char *title;
    CourseChapter chapters[COURSE_CHAPTERS_MAX];
    CourseLesson lessons[COURSE_NUMBER_MAX];
    uint32_t chapter_count, count;
} Course;

const Course *course_get(void);
/* The number of the lesson with this file name or path; 0 for any other scenario, including a
 * user's own 01-x.lua. */
uint32_t course_number(const char *path);
/* From now on course_number returns 0. For a page of a teacher's own course, which has its own order. */
void course_hide_numbers(void);
/* Its index in Course.lessons; Course.count if no lesson has this number. */
uint32_t course_position(uint32_t number);
/* The number of the lesson that follows; 0 if none does. */
uint32_t course_next(uint32_t number);

#endif
