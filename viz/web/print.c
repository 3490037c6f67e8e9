/* print.c -- steps through a run for player/print.ts, which turns each step into a printed slide. */
#include "viz/web/web.h"

#include "viz/app/learner_state.h"
#include "viz/app/render_shots.h"
#include "viz/screens/lesson/control/look_ahead.h"
#include "viz/screens/run/control/lab.h"

EM_JS(void, js_add_slide, (void), { Module.addSlide(); });

static bool add_slide(void *state)
{
    App *app = state;
    if (!run_is_shown(app)) lesson_screen_finish(&app->lesson.screen);
    js_add_slide();
    return true;
}

/* Returns false and sets *err if it stops before the end. */
static bool add_beats(App *app, BeatRange range, bool hides_answers, Error *err)
{
    uint32_t open = range.first;
    while (open <= range.last && !(hides_answers && (app->lab || look_ahead_is_open(app, open))))
        open++;
    app->learner->store = (LearnerStore){}; /* or the slides would say what each answer costs */
    learner_notify(app->learner, NULL);
    if (open > range.first &&
        !shots_walk(app, (BeatRange){range.first, open - 1}, false, add_slide, app, err))
        return false;
    if (open > range.last) return true;
    lesson_go_to(app, open);
    if (app->lab) lab_finish_preparing(app);
    else turn_complete(app);
    add_slide(app);
    return error_set(
        err, app->lab
                 ? "The later goals are not printed, because they show solutions."
                 : "The later steps show the answer. To print them, answer or skip this first.");
}

/* Shows each slide of the open run, and calls Module.addSlide for it. This answers the questions, so it needs a module
 * of its own. Returns why the slides end early, or "". */
EXPORT const char *page_print(bool hides_answers)
{
    static Error err;
    App *app = web_app();
    bool is_lesson = lesson_show(app, 0);
    app->ui.is_export = app->lesson.screen.surface.is_export = true;
    if (!is_lesson) run_open(app);
    if (!is_lesson && app->run.screen.is_endless) return "";
    BeatRange range = shots_range(app, &(Options){.pictures.format = RENDER_PDF});
    for (uint32_t step = range.first; !is_lesson && step <= range.last; step++) {
        run_go_to(app, step, true);
        add_slide(app);
    }
    bool is_whole = !is_lesson || add_beats(app, range, hides_answers, &err);
    return is_whole && shots_check_script(app, &err) ? "" : err.text;
}
