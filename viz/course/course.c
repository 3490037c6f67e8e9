/* course.c -- see course.h. */
#include "viz/course/course.h"

#include "viz/course/syllabus.h"

#include <stdlib.h>
#include <string.h>

/* These files are embedded, because the browser build cannot read them. */
static const uint8_t course_text[] = {
#embed "scenarios/course.txt" suffix(, 0)
};
static const uint8_t free_play[] = {
#embed "scenarios/drills/free-play.lua" suffix(, 0)
};
static const uint8_t empty_nodes[] = {
#embed "scenarios/drills/empty-nodes.lua" suffix(, 0)
};

static void read_embedded(Syllabus *syllabus)
{
    bool is_valid = syllabus_read(syllabus, "course.txt", (const char *)course_text, NULL);
    SIM_ASSERT(is_valid);
    SIM_ASSERT(syllabus->chapters.count <= COURSE_CHAPTERS_MAX);
    SIM_ASSERT(syllabus->entries.count <= COURSE_NUMBER_MAX);
}

static CourseLesson lesson_of(const SyllabusEntry *entry)
{
    const char *file = text_file_name(entry->scenario);
    uint32_t number = (uint32_t)strtoul(file, NULL, 10);
    SIM_ASSERT(number > 0 && number <= COURSE_NUMBER_MAX);
    const char *duration = strstr(entry->about, "· ");
    SIM_ASSERT(duration != NULL);
    return (CourseLesson){file,
                          number,
                          entry->chapter,
                          entry->about,
                          (uint32_t)strtoul(duration + strlen("· "), NULL, 10),
                          strncmp(entry->scenario, "labs/", 5) == 0};
}

const Course *course_get(void)
{
    static Syllabus syllabus;
    static Course course;
    if (course.count > 0) return &course;
    read_embedded(&syllabus);
    course.title = syllabus.title;
    course.chapter_count = syllabus.chapters.count;
    course.count = syllabus.entries.count;
    for (uint32_t i = 0; i < course.chapter_count; i++) {
        course.chapters[i] = syllabus.chapters.items[i];
        course.chapters[i].letter = (char)('A' + i);
    }
    for (uint32_t i = 0; i < course.count; i++)
        course.lessons[i] = lesson_of(&syllabus.entries.items[i]);
    return &course;
}

/* If set, no file counts as a numbered lesson. It is never reset, because a web page shows only one course. */
static bool hides_numbers;

void course_hide_numbers(void)
{
    hides_numbers = true;
}

uint32_t course_number(const char *path)
{
    if (hides_numbers) return 0;
    const Course *course = course_get();
    for (uint32_t i = 0; i < course->count; i++) {
        if (strcmp(course->lessons[i].file, text_file_name(path)) == 0)
            return course->lessons[i].number;
    }
    return 0;
}

bool course_is_free_play(const char *path, const char *text)
{
    static const struct {
        const char *file, *text;
    } shipped[] = {{"free-play.lua", (const char *)free_play},
                   {"empty-nodes.lua", (const char *)empty_nodes}};
    for (size_t i = 0; i < ARRAY_LENGTH(shipped); i++) {
        if (strcmp(shipped[i].file, text_file_name(path)) == 0)
            return strcmp(shipped[i].text, text) == 0;
    }
    return false;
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

uint32_t course_chapter_minutes(uint32_t index)
{
    const CourseChapter *chapter = &course_get()->chapters[index];
    uint32_t minutes = 0;
    for (uint32_t i = 0; i < chapter->count; i++)
        minutes += course_get()->lessons[chapter->first + i].minutes;
    return minutes;
}
