/* parts.c -- checks and measures a course file that takes parts of lessons, such as the tour; see checks.h. */
#include "tests/beats/checks.h"

#include "viz/os/course_file.h"

static void check_final_frame(Checker *checker, KnownTerms *known)
{
    checker->app->lesson.screen.elapsed = MOTION_MS_MAX;
    app_frame(checker->app, checker->metrics);
    check_part_terms(checker, known);
}

/* A question is read while it is open, and with the reason for each choice. */
static void check_beat_terms(Checker *checker, uint32_t index, KnownTerms *known)
{
    LessonScreen *screen = &checker->app->lesson.screen;
    uint64_t question = screen->beats.items[index].question;
    uint32_t choices = question > 0 ? lesson_question(screen->source.index, question).count : 0;
    lesson_go_to(checker->app, index);
    check_final_frame(checker, known);
    for (uint32_t choice = 1; choice <= choices; choice++) {
        array_push(NULL, &screen->predictions,
                   ((Prediction){.question = question, .choice = (int)choice}));
        check_final_frame(checker, known);
        array_clear(&screen->predictions);
    }
}

/* The entry's lesson must be open. A whole lesson is measured with its end card. */
static bool check_part(Checker *checker, const CourseFile *course, uint32_t index,
                       KnownTerms *known, Length *length, Error *err)
{
    App *app = checker->app;
    Part part;
    lesson_complete(app);
    if (!course_file_find_part(course, index, app->source.trace, &part, err)) return false;
    uint32_t count = app->lesson.screen.beats.count;
    uint32_t last = part_is_whole(&part) ? count : part.last;
    for (uint32_t beat = part.first; beat <= last && beat < count; beat++)
        check_beat_terms(checker, beat, known);
    array_clear(&app->lesson.screen.predictions);
    for (uint32_t beat = part.first; beat <= last; beat++) measure_beat(app, beat, length);
    return true;
}

bool check_parts(Checker *checker, const AppOptions *options, Error *err)
{
    const char *path = checker->file;
    CourseFile course = {0};
    KnownTerms known = {0};
    Length length = {0};
    bool ok = course_file_read(&course, path, err);
    checker->state = "";
    for (uint32_t i = 0; ok && i < course.scenarios.count; i++) {
        checker->file = text_chars(&course.scenarios.items[i].path);
        ok = app_open(checker->app, checker->file, options, err);
        if (!ok) break;
        use_area(checker, 0);
        if (lesson_show(checker->app, 0))
            ok = check_part(checker, &course, i, &known, &length, err);
        app_close(checker->app);
        array_clear(&checker->reported);
        const SyllabusEntry *entries = course.syllabus.entries.items;
        if (ok && (i + 1 == course.scenarios.count || entries[i + 1].chapter != entries[i].chapter))
            print_length(course_file_heading(&course, i), length);
    }
    checker->file = path;
    array_deinit(NULL, &known);
    course_file_deinit(&course);
    return ok;
}
