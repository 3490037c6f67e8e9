/* assignment.c -- see assignment.h. */
#include "viz/cli/classroom/assignment.h"

#include "viz/cli/classroom/grading.h"
#include "viz/os/course_file.h"
#include "viz/os/scenarios.h"

#include <unistd.h>

#define LOCAL_COURSE "course.txt"

/* --- playing --- */

bool assignment_add(Assignment *assignment, const char *path, const ByteWriter *source, Error *err)
{
    const OptionValue *until = &assignment->line->values[OPTION_UNTIL];
    RunGoal goal = {.until = until->given ? until->number : SIM_TIME_MAX,
                    .limit = until->given ? RUN_LIMIT_NONE : RUN_LIMIT_LESSON,
                    .remedy = RUN_REMEDY_UNTIL};
    ScriptOptions options = cli_run_options(assignment->line);
    Slice text = {(const char *)source->bytes, (uint32_t)source->size};
    clock_t begun = clock();
    options.seed = cli_seed(assignment->line, source);
    array_push(NULL, &assignment->scenarios, (Assigned){.append_plain = grading_append_plain});
    Assigned *added = &assignment->scenarios.items[assignment->scenarios.count - 1];
    if (!assigned_play(added, path, text, options, goal, err)) return false;
    added->cpu_seconds = grading_cpu_seconds(begun);
    grading_append_title(added->script, path, &added->blank.title);
    text_clear(&assignment->title);
    text_append(&assignment->title, "%s",
                assignment->scenarios.count == 1 ? text_chars(&added->blank.title) : "Homework");
    return true;
}

void assignment_deinit(Assignment *assignment)
{
    assigned_deinit(&assignment->scenarios);
    text_deinit(&assignment->title);
}

/* --- files --- */

static bool add_file(Assignment *assignment, const char *path, Error *err)
{
    ByteWriter source = {0};
    bool ok =
        file_read_scenario(path, &source, err) && assignment_add(assignment, path, &source, err);
    bytes_deinit(&source);
    return ok;
}

/* Leaves the scenario that was added last, for entry `first`, only the questions in the course's parts of it. */
static bool keep_parts(Assignment *assignment, const CourseFile *course, uint32_t first, Error *err)
{
    Assigned *added = &assignment->scenarios.items[assignment->scenarios.count - 1];
    Parts parts = {0};
    bool ok =
        course_file_find_parts(course, first, sim_trace(script_sim(added->script)), &parts, err);
    work_questions_keep(&added->questions, parts_have_record, &parts, &added->unassigned);
    array_deinit(NULL, &parts);
    return ok;
}

static bool add_course(Assignment *assignment, const char *path, Error *err)
{
    CourseFile course;
    bool ok = course_file_read(&course, path, err);
    for (uint32_t i = 0; ok && i < course.scenarios.count; i++) {
        const CourseScenario *each = &course.scenarios.items[i];
        if (each->is_assignment) continue;
        uint32_t first = 0;
        while (!course_file_is_same_lesson(&course, first, i)) first++;
        ok =
            first < i || (assignment_add(assignment, text_chars(&each->path), &each->source, err) &&
                          keep_parts(assignment, &course, i, err));
    }
    if (ok && course.syllabus.title[0]) {
        text_clear(&assignment->title);
        text_append(&assignment->title, "%s", course.syllabus.title);
    }
    course_file_deinit(&course);
    return ok;
}

bool assignment_read(Assignment *assignment, const char *path, Error *err)
{
    bool is_scenario = work_scenario_name(path).size < strlen(text_file_name(path));
    if (!(is_scenario ? add_file : add_course)(assignment, path, err)) return false;
    return assignment_maximum(assignment) > 0 ||
           error_set(err, "%s has nothing to grade; expected a lesson with questions, or a lab",
                     path);
}

/* Finds the file of the scenario `name`. The name comes from a student's hand-in, so one with a "/" is refused. */
static bool find_path(const char *name, const CourseFile *course, bool searches_here, Text *path)
{
    if (strchr(name, '/')) return false;
    for (uint32_t i = 0; i < course->scenarios.count; i++) {
        if (strcmp(text_chars(&course->scenarios.items[i].name), name) != 0) continue;
        text_append(path, "%s", text_chars(&course->scenarios.items[i].path));
        return true;
    }
    text_append(path, "%s.lua", name);
    if (searches_here && access(text_chars(path), F_OK) == 0) return true;
    text_clear(path);
    return scenario_find_shipped(name, path, NULL) &&
           slice_equal(work_scenario_name(text_chars(path)), slice_of(name));
}

bool assignment_search(Assignment *assignment, const char *const *names, uint32_t count,
                       bool searches_here, Error *err)
{
    CourseFile course = {0};
    bool ok = !searches_here || access(LOCAL_COURSE, F_OK) != 0 ||
              course_file_read(&course, LOCAL_COURSE, err);
    for (uint32_t i = 0; ok && i < count; i++) {
        Text path = {0};
        if (find_path(names[i], &course, searches_here, &path))
            ok = add_file(assignment, text_chars(&path), err);
        text_deinit(&path);
    }
    course_file_deinit(&course);
    return ok;
}

uint32_t assignment_maximum(const Assignment *assignment)
{
    return assigned_maximum(&assignment->scenarios);
}
