/* navigation.c -- see navigation.h. */
#include "viz/app/navigation.h"

#include "viz/app/keys.h"
#include "viz/app/learner.h"
#include "viz/app/progress_file.h"
#include "viz/draw/transform.h"

#include <stdio.h>

#define LESSON_MARGIN ((Rect){0, 24, 40, 32})

static const CoursePlace *place_of(const Navigation *navigation)
{
    return &navigation->app->lesson.screen.course;
}

Navigation navigation_begin(Start *start, App *app)
{
    CoursePlace *place = &app->lesson.screen.course;
    place->has_list = place->number > 0 || app->leads_back;
    const char *next = start->screen.titles[course_next(place->number)];
    if (next) snprintf(place->next_title, sizeof(place->next_title), "%s", next);
    return (Navigation){.start = start, .app = app};
}

void navigation_end(Navigation *navigation)
{
    Start *start = navigation->start;
    start->screen.theme = navigation->app->ui.theme;
    if (place_of(navigation)->number > 0) start_show_course(start, START_CONTINUE);
    exits_deinit(&navigation->exits);
}

/* --- a lesson without beats --- */

static bool is_at_dashboard_end(const Navigation *navigation)
{
    const App *app = navigation->app;
    return place_of(navigation)->number > 0 && !lesson_is_available(app) &&
           app->source.status == SCRIPT_FINISHED && app->time >= source_end(&app->source) &&
           app->ui.paused && !app->ui.question_open && !app->branches;
}

static bool has_overlay(const App *app)
{
    return app->ui.menu_open || app->ui.show_keys || app->ui.remark || app->what_if.is_open ||
           app->branches;
}

/* --- frames and input --- */

void navigation_frame(Navigation *navigation, const TextMetrics *metrics)
{
    App *app = navigation->app;
    const CoursePlace *place = place_of(navigation);
    Rect window = {0, 0, app->ui.width, app->ui.height};
    Exits *exits = &navigation->exits;
    app_frame(app, metrics);
    exits_begin(exits, app->ui.theme, metrics);
    if (!place->has_list) return;
    if (app->lesson.is_shown) {
        if (!app->lesson.screen.is_blank)
            exits_add_back(exits, &app->list,
                           transform_rect(transform_fit(LESSON_GRID, window), LESSON_MARGIN));
    } else if (!has_overlay(app)) {
        exits_add_back(exits, &app->list, (Rect){0, 0, EXITS_MARGIN, app_layout(app).header.h});
        if (is_at_dashboard_end(navigation) && app->ui.message[0] == '\0')
            exits_add_lesson_end(exits, &app->list, window, place->number, place->next_title);
    }
}

static Exit exit_by_key(const Navigation *navigation, const Input *input)
{
    const App *app = navigation->app;
    if (!is_at_dashboard_end(navigation) || has_overlay(app) || keys_are_typing(app))
        return EXIT_NOT_TAKEN;
    uint32_t key = input->kind == INPUT_TEXT ? keys_typed(input).key : input->key;
    if (key != KEY_PAGE_DOWN && key != 'n') return EXIT_NOT_TAKEN;
    return place_of(navigation)->next_title[0] ? EXIT_TO_NEXT_LESSON : EXIT_TO_START;
}

/* Lets Page Down skip a question in the dashboard, because a presenter's remote has no Space key. */
static bool skip_question(App *app, const Input *input)
{
    bool is_skipped = input->kind == INPUT_KEY && input->key == KEY_PAGE_DOWN &&
                      !app->lesson.is_shown && app->ui.question_open && !has_overlay(app) &&
                      !keys_are_typing(app);
    if (is_skipped) app_input(app, &(Input){.kind = INPUT_KEY, .key = ' '});
    return is_skipped;
}

void navigation_input(Navigation *navigation, const Input *input)
{
    App *app = navigation->app;
    Exit taken = EXIT_NOT_TAKEN;
    bool is_left = input->button == BUTTON_LEFT;
    Exit pressed = is_left ? exits_at(&navigation->exits, input->from) : EXIT_NOT_TAKEN;
    /* A press on a navigation button must not reach the timeline beneath it. */
    if (input->kind == INPUT_MOUSE_DOWN && pressed) return;
    if (skip_question(app, input)) return;
    if (input->kind == INPUT_MOUSE_UP && pressed == exits_at(&navigation->exits, input->at))
        taken = pressed;
    if (input->kind == INPUT_KEY || input->kind == INPUT_TEXT)
        taken = exit_by_key(navigation, input);
    if (!taken) {
        /* At the end of a lesson, Esc leads to the start screen, even if the lesson was not opened from there. */
        if (is_at_dashboard_end(navigation)) app->leads_back = true;
        bool had_quit = app->quit;
        app_input(app, input);
        if (had_quit || !app->quit || input->kind != INPUT_KEY || input->key != KEY_ESCAPE) return;
        app->quit = false;
        taken = EXIT_TO_START;
    }
    app->lesson.request = taken == EXIT_TO_START ? REQUEST_ALL_LESSONS : REQUEST_NEXT_LESSON;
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

static void save_progress(Navigation *navigation)
{
    App *app = navigation->app;
    CourseProgress *progress = &navigation->start->screen.progress;
    uint32_t number = place_of(navigation)->number, beat = lesson_position(app);
    if (number == 0) return;
    app->lesson.has_reached_end |= is_at_dashboard_end(navigation);
    bool is_newly_done = !progress->is_done[number] && learner_is_done(app);
    progress->is_done[number] |= is_newly_done;
    bool is_at_end = !app->lesson.is_shown || beat == app->lesson.screen.beats.count;
    if (app->lesson.has_reached_end && (is_at_end || progress->is_done[number])) {
        number = following_lesson(progress, number);
        beat = 0;
    }
    if (!is_newly_done && progress->lesson == number && progress->beat == beat) return;
    progress->lesson = number;
    progress->beat = beat;
    progress_file_write(text_chars(&navigation->start->progress_path), progress);
}

Destination navigation_turn(Navigation *navigation)
{
    App *app = navigation->app;
    LessonRequest request = app->lesson.request;
    app->lesson.request = REQUEST_NOTHING;
    /* Remove the message that the script has ended: the dashboard shows a link to the next lesson instead. */
    if (app->ended && !navigation->has_script_end && is_at_dashboard_end(navigation))
        app->ui.message[0] = '\0';
    navigation->has_script_end = app->ended;
    save_progress(navigation);
    if (app->quit) return DESTINATION_QUIT;
    if (request == REQUEST_NEXT_LESSON)
        return start_choose_lesson(navigation->start, course_next(place_of(navigation)->number), 0);
    return request == REQUEST_ALL_LESSONS ? DESTINATION_START : DESTINATION_SAME;
}
