/* course.h -- This module describes the built-in course (scenarios/course.txt): its title, its chapters, and the order
 * of its lessons and labs. The commands, the window and the site all take the order from here.
 *
 * A lesson's file name begins with its number. The number identifies the lesson, and says nothing about the order. */
#ifndef COURSE_COURSE_H
#define COURSE_COURSE_H

#include <stdint.h>

#define COURSE_NUMBER_MAX   99u
#define COURSE_CHAPTERS_MAX 26u /* chapters are named A to Z */

typedef struct CourseLesson {
    const char *file; /* the scenario's file name, without its folder */
    uint32_t number;
    uint32_t chapter;  /* index into Course.chapters */
    const char *about; /* its general idea and its duration, as in "Failure detectors · 15 min" */
    uint32_t minutes;
    bool is_lab; /* the file is in scenarios/labs */
} CourseLesson;

typedef struct CourseChapter {
    const char *title;
    char letter;
    uint32_t first, count; /* the chapter's range in Course.lessons */
} CourseChapter;

typedef struct Course {
    const char *title;
    CourseChapter chapters[COURSE_CHAPTERS_MAX];
    CourseLesson lessons[COURSE_NUMBER_MAX];
    uint32_t chapter_count, count;
} Course;

const Course *course_get(void);
uint32_t course_chapter_minutes(uint32_t index); /* the duration of a chapter's lessons */
/* Returns the number of the built-in lesson with this file name or path; 0 for others, such as a user's 01-x.lua. */
uint32_t course_number(const char *path);
/* Does this scenario have both the name and the text of one that opens as free play? */
bool course_is_free_play(const char *path, const char *text);
/* Makes course_number return 0 from now on. The web page of a teacher's course calls this, because that course has its
 * own order. */
void course_hide_numbers(void);
/* Returns the index of a lesson in Course.lessons, or Course.count if no lesson has this number. */
uint32_t course_position(uint32_t number);
/* Returns the number of the next lesson in the course, or 0 if there is none. */
uint32_t course_next(uint32_t number);

#endif
