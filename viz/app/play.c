/* play.c -- how wall time reaches the screen that is shown; see play.h. */
#include "viz/app/app.h"

#include "viz/screens/run/control/next_step.h"
#include "viz/screens/run/control/requests.h"
#include "viz/screens/run/control/end_trials.h"

#define FRAME_MS_MAX 100 /* a machine that was busy does not jump ahead */

void play_jump(App *app, SimTime time)
{
    SimTime end = source_end(&app->source);
    app->time = time < end ? time : end;
    model_seek(&app->model, app->time);
    question_settle(app);
    app->dirty = true;
}

void play_pause(App *app)
{
    app->ui.paused = !app->ui.paused;
    if (app->ui.is_served && !app->ui.paused) play_jump(app, source_end(&app->source));
    app->dirty = true;
}

bool play_is_busy(App *app)
{
    if (app->branches) return branch_works(app) || !app->branches->picture.ui.paused;
    if (!run_is_shown(app)) return lesson_is_busy(app);
    return run_is_busy(app) || tabs_are_busy(app) || tab_why_has_work(app) ||
           end_trials_have_work(app) || requests_have_work(app) || next_step_has_work(app);
}

void wall_start(Wall *wall, const App *app)
{
    wall->last = wall->milliseconds(wall->state);
    wall->stood = app->ui.paused || app->ui.question_open;
}

void play_turn(App *app, Wall *wall)
{
    uint64_t now = wall->milliseconds(wall->state), passed = wall->stood ? 0 : now - wall->last;
    /* The frames of a large cluster are further apart, and must still add up to the wall time. */
    uint32_t most = FRAME_MS_MAX + 2 * wall->spare_ms, ms = passed > most ? most : (uint32_t)passed;
    wall->last = now;
    if (app->branches) branch_turn(app, ms, wall);
    else if (run_is_shown(app)) run_pass_time(app, ms, wall);
    else lesson_pass_time(app, ms);
    if (tabs_are_busy(app)) app->dirty = true;
    tab_why_turn(app, wall);
    end_trials_work(app, wall);
    requests_work(app, wall);
    next_step_work(app, wall);
    wall->stood = !play_is_busy(app);
}
