/* course.c -- the entry points for a page of a course's site, which may play only a part of its lesson. */
#include "viz/course/course.h"
#include "viz/app/learner_state.h"
#include "viz/web/web.h"

/* Hides the numbers of the built-in lessons. Call it before page_open. */
EXPORT void page_hide_numbers(void)
{
    course_hide_numbers();
}

/* Marks the lesson as an entry of a course; call it after page_open. `next_title` is "" in the last entry. */
EXPORT void page_set_course(const char *next_title, bool has_previous)
{
    CoursePlace *place = &web_app()->lesson.screen.course;
    place->has_list = true;
    place->has_previous = has_previous;
    snprintf(place->next_title, sizeof(place->next_title), "%s", next_title);
}

static const char *string_of(const cJSON *object, const char *key)
{
    const char *value = cJSON_GetStringValue(cJSON_GetObjectItem(object, key));
    return value ? value : "";
}

static Part part_of(const cJSON *object)
{
    return (Part){.from = string_of(object, "from"), .to = string_of(object, "to")};
}

/* Limits the lesson to the part that `json` describes (viz/cli/site/site.c). Returns an error message, or "". */
EXPORT const char *page_select_part(const char *json)
{
    static cJSON *part; /* the lesson borrows its strings */
    static Error problem;
    App *app = web_app();
    CoursePlace *place = &app->lesson.screen.course;
    cJSON_Delete(part);
    part = cJSON_Parse(json);
    app->lesson.is_ungraded = cJSON_HasObjectItem(part, "isUngraded");
    const cJSON *assigned = cJSON_GetObjectItem(part, "assigned");
    for (const cJSON *each = assigned ? assigned->child : NULL; each; each = each->next)
        array_push(NULL, &app->lesson.assigned, part_of(each));
    if (!lesson_select_part(app, part_of(part), &problem)) return problem.text;
    snprintf(place->heading, sizeof(place->heading), "%s", string_of(part, "heading"));
    snprintf(place->step, sizeof(place->step), "%s", string_of(part, "step"));
    return "";
}

/* Whether the learner has reached the end of the part, and has answered or tried each of its questions. */
EXPORT bool page_is_part_done(void)
{
    App *app = web_app();
    Parts parts = {.items = &app->lesson.screen.course.part, .count = 1};
    if (!app->lesson.has_reached_end || !parts.items->from) return false;
    WorkQuestions questions = {0}, others = {0};
    work_questions_read(&questions, app->source.script);
    work_questions_keep(&questions, parts_have_record, &parts, &others);
    bool is_done =
        questions.list.count == 0 || work_score(&app->learner->record, &questions).is_done;
    work_questions_deinit(&questions);
    work_questions_deinit(&others);
    return is_done;
}
