/* course_file.c -- loads a course file and the scenarios that it lists; see course_file.h. */
#include "viz/os/course_file.h"

#include "lua/syntax/beats.h"
#include "lua/syntax/compiles.h"
#include "lua/syntax/source_text.h"
#include "viz/os/files.h"
#include "viz/os/scenarios.h"
#include "viz/os/wrong_file.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

/* Returns the length of a file name without its suffix ".lua". */
static size_t stem_size(const char *name)
{
    size_t size = strlen(name);
    return size > 4 && strcasecmp(name + size - 4, ".lua") == 0 ? size - 4 : size;
}

static bool has_lua_suffix(const char *name)
{
    return name[stem_size(name)] != '\0';
}

static bool is_file(const char *path)
{
    struct stat about;
    return stat(path, &about) == 0 && S_ISREG(about.st_mode);
}

static bool find_beside(const char *course, const char *entry, Text *path)
{
    if (entry[strspn(entry, "0123456789")] == '\0') return false;
    int folder = entry[0] == '/' ? 0 : (int)(text_file_name(course) - course);
    text_append(path, "%.*s%s%s", folder, course, entry, has_lua_suffix(entry) ? "" : ".lua");
    if (is_file(text_chars(path))) return true;
    text_clear(path);
    return false;
}

/* Finds a course's entry among the scenarios that come with the program, so that a copy of scenarios/course.txt works
 * in any folder. An entry that ends in .lua must match exactly: a missing zones.lua does not become 17-zones.lua. */
static bool find_shipped(const char *entry, Text *path, Error *err)
{
    Text name = {0};
    bool lacks_root = strchr(entry, '/') && strncmp(entry, "scenarios/", 10) != 0;
    text_append(&name, "%s%s", lacks_root ? "scenarios/" : "", entry);
    bool found = scenario_find_shipped(text_chars(&name), path, err);
    text_deinit(&name);
    if (has_lua_suffix(entry))
        return (found && strcmp(text_file_name(text_chars(path)), text_file_name(entry)) == 0) ||
               error_set(err, "there is no file %s; give its path relative to the course file",
                         entry);
    if (found || !strpbrk(entry, " \t,;/\"")) return found;
    return error_set(err,
                     "there is no lesson \"%s\"; write one a line, as in `9` or `mine.lua | About "
                     "it`, a heading as `## Chapter`, and text for students as `> Text`",
                     entry);
}

static bool load(CourseScenario *scenario, const char *course, const char *written, Error *err)
{
    Text entry = {0};
    for (const char *at = written; *at != '\0'; at++)
        text_append_bytes(&entry, *at == '\\' ? "/" : at, 1); /* a path from Windows */
    bool is_beside = find_beside(course, text_chars(&entry), &scenario->path);
    bool found = is_beside || find_shipped(text_chars(&entry), &scenario->path, err);
    text_deinit(&entry);
    const char *path = text_chars(&scenario->path), *file = text_file_name(path);
    if (!found || !file_read_scenario(path, &scenario->source, err)) return false;
    text_append_bytes(&scenario->name, file, (uint32_t)stem_size(file));
    scenario->is_shipped = !is_beside || scenario_origin(path) != SCENARIO_OWN;
    scenario->is_assignment = beats_has_asks(
        (Slice){(const char *)scenario->source.bytes, (uint32_t)scenario->source.size});
    return true;
}

/* Rejects two scenarios whose names differ at most in case. Pages and stored work are named after the scenario, and
 * some file systems ignore case. */
static bool check_unique(const CourseFile *course, uint32_t index, Error *err)
{
    const char *name = text_chars(&course->scenarios.items[index].name);
    for (uint32_t i = 0; i < index; i++) {
        Part part = course_file_part(course, index), other = course_file_part(course, i);
        if (course_file_is_same_lesson(course, index, i) && !part_is_whole(&part) &&
            !part_is_whole(&other))
            continue;
        if (strcasecmp(name, text_chars(&course->scenarios.items[i].name)) == 0)
            return error_set(err, "line %u already lists a lesson named %s; remove or rename one",
                             course->syllabus.entries.items[i].line, name);
    }
    return true;
}

static bool read_text(const char *path, Text *text, Error *err)
{
    ByteWriter bytes = {0};
    SourceProblem problem = {0};
    bool ok = file_read(path, SCRIPT_SIZE_MAX, &bytes, err);
    if (ok && (has_lua_suffix(path) || file_is_trace(&bytes)))
        ok = error_set(
            err, "%s is not a course file; write a text file that lists one lesson a line", path);
    if (ok &&
        !source_text_read((Slice){(const char *)bytes.bytes, (uint32_t)bytes.size}, text, &problem))
        ok = error_set(err, "%s:%d: %s", path, problem.line > 0 ? problem.line : 1,
                       problem.what.text);
    bytes_deinit(&bytes);
    return ok;
}

bool course_file_read(CourseFile *course, const char *path, Error *err)
{
    Text text = {0};
    *course = (CourseFile){0};
    text_append(&course->path, "%s", path);
    bool ok = read_text(path, &text, err) &&
              syllabus_read(&course->syllabus, path, text_chars(&text), err);
    text_deinit(&text);
    for (uint32_t i = 0; ok && i < course->syllabus.entries.count; i++) {
        const SyllabusEntry *entry = &course->syllabus.entries.items[i];
        Error problem;
        array_push(NULL, &course->scenarios, (CourseScenario){0});
        ok = (load(&course->scenarios.items[i], path, entry->scenario, &problem) &&
              check_unique(course, i, &problem)) ||
             error_set(err, "%s:%u: %s", path, entry->line, problem.text);
    }
    return ok;
}

/* Whether a line is a heading, or begins with the number of a lesson, or names a scenario's file. */
static bool has_course_line(const char *text)
{
    for (const char *at = text; at; at = strchr(at, '\n')) {
        at += strspn(at, "\r\n\t -*");
        if (strspn(at, "#0123456789") > 0) return true;
    }
    return strstr(text, ".lua") != NULL;
}

static bool is_valid_course(const char *path)
{
    CourseFile course;
    bool is_valid = course_file_read(&course, path, &(Error){{0}});
    course_file_deinit(&course);
    return is_valid;
}

static bool resembles_course(const char *path, const char *text)
{
    const char *dot = strrchr(path, '.'), *chapter = strstr(text, "\n## ");
    bool is_txt = dot && strcasecmp(dot, ".txt") == 0, is_md = dot && strcasecmp(dot, ".md") == 0;
    if (is_txt && chapter) return true;
    return (chapter || ((is_txt || is_md) && has_course_line(text))) &&
           wrong_file_check(path, NULL);
}

/* The contents decide, since a scenario or the node list of a real cluster may have any name too. A file that is no
 * valid course counts as one if it looks like one, so that the user gets the error of a course and not that of Lua. */
static bool holds_course(const char *path)
{
    Text text = {0};
    bool is_course = is_file(path) && !file_holds_trace(path) && read_text(path, &text, NULL) &&
                     !scenario_compiles((Slice){text_chars(&text), text.size}) &&
                     (is_valid_course(path) || resembles_course(path, text_chars(&text)));
    text_deinit(&text);
    return is_course;
}

bool course_file_find(const char *name, Text *path)
{
    if (holds_course(name)) text_append(path, "%s", name);
    if (path->size > 0 || (strcmp(name, "tour") != 0 && strcmp(name, "lecture") != 0) ||
        is_file(name))
        return path->size > 0;
    return course_file_find_shipped(name, path, NULL);
}

bool course_file_find_shipped(const char *name, Text *path, Error *err)
{
    if (!scenario_find_shipped("free-play", path, err)) return false;
    /* These files lie above the folders of the scenarios. */
    text_cut(path, (uint32_t)(text_file_name(path->chars) - path->chars) - 1);
    text_cut(path, (uint32_t)(text_file_name(path->chars) - path->chars));
    text_append(path, "%s.txt", name);
    return true;
}

Part course_file_part(const CourseFile *course, uint32_t index)
{
    const SyllabusEntry *entry = &course->syllabus.entries.items[index];
    return (Part){.from = entry->from, .to = entry->to};
}

bool course_file_find_part(const CourseFile *course, uint32_t index, const Trace *trace, Part *part,
                           Error *err)
{
    Error problem;
    *part = course_file_part(course, index);
    return part_finish(part, trace, &problem) ||
           error_set(err, "%s:%u: %s", text_chars(&course->path),
                     course->syllabus.entries.items[index].line, problem.text);
}

bool course_file_find_parts(const CourseFile *course, uint32_t index, const Trace *trace,
                            Parts *parts, Error *err)
{
    for (uint32_t i = 0; i < course->scenarios.count; i++) {
        if (!course_file_is_same_lesson(course, index, i)) continue;
        Part part = course_file_part(course, i);
        if (!part_is_whole(&part) && !course_file_find_part(course, i, trace, &part, err))
            return false;
        array_push(NULL, parts, part);
    }
    return true;
}

bool course_file_has_parts(const CourseFile *course)
{
    for (uint32_t i = 0; i < course->scenarios.count; i++) {
        Part part = course_file_part(course, i);
        if (!part_is_whole(&part)) return true;
    }
    return false;
}

void course_file_step(const CourseFile *course, uint32_t index, char *out, size_t size)
{
    const Syllabus *syllabus = &course->syllabus;
    out[0] = '\0';
    if (syllabus->chapters.count > 1)
        snprintf(out, size, "%u of %u", syllabus->entries.items[index].chapter + 1,
                 syllabus->chapters.count);
}

const char *course_file_heading(const CourseFile *course, uint32_t index)
{
    const Syllabus *syllabus = &course->syllabus;
    const char *chapter = syllabus->chapters.items[syllabus->entries.items[index].chapter].title;
    return chapter[0] ? chapter : syllabus->title;
}

bool course_file_is_same_lesson(const CourseFile *course, uint32_t index, uint32_t other)
{
    return strcmp(text_chars(&course->scenarios.items[index].path),
                  text_chars(&course->scenarios.items[other].path)) == 0;
}

void course_file_deinit(CourseFile *course)
{
    for (uint32_t i = 0; i < course->scenarios.count; i++) {
        text_deinit(&course->scenarios.items[i].path);
        text_deinit(&course->scenarios.items[i].name);
        bytes_deinit(&course->scenarios.items[i].source);
    }
    array_deinit(NULL, &course->scenarios);
    syllabus_deinit(&course->syllabus);
    text_deinit(&course->path);
    *course = (CourseFile){0};
}
