/* start_screens.c -- opens the screens that lie above the start screen, and saves the progress of the course while a
 * lesson is one of them; see start.h. */
#include "viz/screens/start/control/start.h"

#include "viz/app/learner.h"
#include "viz/app/progress_file.h"

#include <stdio.h>

static const CoursePlace *place_of(const Start *start)
{
    return &start->run->lesson.screen.course;
}

void start_adopt_run(Start *start, App *app)
{
    CoursePlace *place = &app->lesson.screen.course;
    /* A user's file with the name of a lesson has no place in the course, and completes none of it. */
    const Scenario *listed = start->lessons[place->number];
    if (app->source.script && listed && strcmp(listed->path.chars, app->source.name) != 0 &&
        scenario_origin(app->source.name) == SCENARIO_OWN)
        place->number = 0;
    const char *next = start->screen.titles[course_next(place->number)];
    start->run = app;
    reload_begin(&start->reload, app);
    place->has_list = true;
    if (next) snprintf(place->next_title, sizeof(place->next_title), "%s", next);
}

bool start_open_folder(Start *start, Error *err)
{
    Overview *overview = mem_alloc(NULL, sizeof(*overview));
    if (!overview_open(overview, text_chars(&start->path), start->shell, err)) {
        mem_free(NULL, overview, sizeof(*overview));
        return false;
    }
    start->overview = overview;
    return true;
}

/* The exam stays open, so that leaving it loses nothing. After each finished exam, the seed is higher by 1. */
void start_open_exam(Start *start)
{
    if (!start->exam) {
        start->exam = mem_alloc(NULL, sizeof(*start->exam));
        if (!exam_screen_open(&start->exam->desk, start->seed + start->exam_count,
                              &start->screen.message)) {
            mem_free(NULL, start->exam, sizeof(*start->exam));
            start->exam = NULL;
            return;
        }
    }
    exam_push(start->exam, start->shell);
}

void start_close_screens(Start *start, bool closes_exam)
{
    bool was_lesson =
        start->run && place_of(start)->number > 0 && start->playing.scenarios.count == 0;
    StartAction focus = (StartAction)start->screen.controls.items.items[start->screen.focus].action;
    if (start->run && start->run->run.screen.setup[0])
        start->setup_count = free_play_settings(start->run, start->setup);
    reload_deinit(&start->reload);
    app_destroy(&start->run);
    if (start->screen.page == START_HOME)
        start_show_home(start, was_lesson ? START_CONTINUE : focus, 0);
    else if (was_lesson) start_show_course(start, START_CONTINUE);
    if (start->overview) {
        overview_close(start->overview);
        mem_free(NULL, start->overview, sizeof(*start->overview));
        start->overview = NULL;
    }
    if (!start->exam || !(closes_exam || exam_is_over(start->exam->desk.session.exam))) return;
    exam_screen_close(&start->exam->desk);
    mem_free(NULL, start->exam, sizeof(*start->exam));
    start->exam = NULL;
    start->exam_count++;
}

/* --- progress --- */

/* Returns the next lesson. After the last lesson, returns the first one that is not done. */
static uint32_t following_lesson(const CourseProgress *progress, uint32_t number)
{
    uint32_t first = course_get()->lessons[0].number;
    if (course_next(number) > 0) return course_next(number);
    for (number = first; number > 0; number = course_next(number)) {
        if (!progress->is_done[number]) return number;
    }
    return first;
}

static void save_progress(Start *start)
{
    App *app = start->run;
    CourseProgress *progress = &start->screen.progress;
    uint32_t number = place_of(start)->number, beat = lesson_position(app);
    if (number == 0 || app->file.is_edited || place_of(start)->part.from) return;
    bool is_newly_done = !progress->is_done[number] && learner_is_done(app);
    progress->is_done[number] |= is_newly_done;
    bool is_at_end = beat == app->lesson.screen.beats.count;
    if (app->lesson.has_reached_end && (is_at_end || progress->is_done[number])) {
        number = following_lesson(progress, number);
        beat = 0;
    }
    if (!is_newly_done && progress->lesson == number && progress->beat == beat) return;
    progress->lesson = number;
    progress->beat = beat;
    progress_file_write(text_chars(&start->progress_path), progress);
}

void start_follow_run(Start *start)
{
    if (!start->run) return;
    LessonRequest request = start->run->lesson.request;
    uint32_t next = course_next(place_of(start)->number);
    bool is_free_play = start->run->run.screen.is_endless && place_of(start)->number == 0;
    save_progress(start);
    start->run->lesson.request = REQUEST_NOTHING;
    if (request == REQUEST_NOTHING || !shell_may_leave(start->shell)) return;
    shell_return_to(start->shell, start);
    if (request == REQUEST_PREVIOUS) start_choose_entry(start, start->entry - 1, UINT32_MAX);
    if (request != REQUEST_NEXT_LESSON) return;
    if (start->playing.scenarios.count > 0) start_choose_entry(start, start->entry + 1, 0);
    else if (is_free_play) start_choose_course(start, "tour");
    else start_choose_lesson(start, next, 0);
}
