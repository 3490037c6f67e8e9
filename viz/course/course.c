/* course.c -- see course.h. */
#include "viz/course/course.h"

#include "sim/base/array.h"
#include "sim/base/text.h"

#include <stdlib.h>
#include <string.h>

/* The Makefile embeds the file, because a page has no folders. */
static const char *const lines[] = {
#include "course.inc"
};

static void add_chapter(Course *course, const char *title)
{
    uint32_t index = course->chapter_count++;
    SIM_ASSERT(index < COURSE_CHAPTERS_MAX);
    course->chapters[index] = (CourseChapter){title, (char)('A' + index), course->count, 0};
}

static void add_lesson(Course *course, const char *path)
{
    const char *file = text_file_name(path);
    uint32_t number = (uint32_t)strtoul(file, NULL, 10), chapter = course->chapter_count - 1;
    SIM_ASSERT(course->chapter_count > 0 && course->count < COURSE_NUMBER_MAX);
    SIM_ASSERT(number > 0 && number <= COURSE_NUMBER_MAX);
    course->lessons[course->count++] =
        (CourseLesson){file, number, chapter, strncmp(path, "labs/", 5) == 0};
    course->chapters[chapter].count++;
}

const Course *course_get(void)
{
    static Course course;
    if (course.count > 0) return &course;
    for (size_t i = 0; i < ARRAY_LENGTH(lines); i++) {
        const char *line = lines[i];
        if (strncmp(line, "# ", 2) == 0) course.title = line + 2;
        else if (strncmp(line, "## ", 3) == 0) add_chapter(&course, line + 3);
        else if (line[0] != '\0') add_lesson(&course, line);
    }
    return &course;
}

uint32_t course_number(const char *path)
{
    const Course *course = course_get();
    for (uint32_t i = 0; i < course->count; i++) {
        if (strcmp(course->lessons[i].file, text_file_name(path)) == 0)
            return course->lessons[i].number;
    }
    return 0;
}

uint32_t course_position(uint32_t number)
{
    const Course *course = course_get();
    uint32_t at = 0;
    while (at < course->count && course->lessons[at].number != number) at++;
    return at;
}

uint32_t course_next(uint32_t number)
{
    const Course *course = course_get();
    uint32_t at = course_position(number) + 1;
    return at < course->count ? course->lessons[at].number : 0;
}
