/* hand.c -- what is done by hand: a Command goes in by the one door, and its Lua line is printed.
 *
 * It applies at the end of the run; run_changes.c first replays the run if an earlier moment is shown. */
#include "viz/app/app.h"

#include "lua/classroom/work/actions.h"
#include "sim/base/text/quote.h"
#include "viz/app/actions.h"
#include "viz/screens/run/control/next_step.h"
#include "viz/screens/run/control/requests.h"
#include "viz/screens/run/control/lab.h"
#include "viz/app/learner.h"
#include "viz/screens/run/control/terminal.h"

#include <stdio.h>

void hand_log(const App *app, SimTime time, const char *line)
{
    Text shown = {0};
    if (!app->log) return;
    quote_terminal(&shown, slice_of(line), TERMINAL_LINES);
    fprintf(app->log, "%.3f  %s\n", (double)time / 1e9, text_chars(&shown));
    fflush(app->log);
    text_deinit(&shown);
}

void hand_take_run(App *app, SimTime time)
{
    uint64_t count = trace_count(app->source.trace);
    model_deinit(&app->model);
    model_init(&app->model, app->source.trace);
    run_forget(app);
    requests_forget(app);
    next_step_forget(app);
    run_index_clear(&app->index);
    for (uint32_t i = app->answers.count; i-- > 0;) {
        if (app->answers.items[i].seq > count) array_remove(&app->answers, i);
    }
    for (uint32_t i = app->tallies.count; i-- > 0;) {
        if (app->tallies.items[i].seq > count) array_remove(&app->tallies, i);
    }
    app->lesson.is_stale = true;
    source_close(&app->pause.replay);
    app_terminal_forget_run(app);
    tabs_forget_run(app);
    learner_take_run(app);
    app->ui.chosen_message = 0;
    app->ui.bus = source_bus_log(&app->source);
    play_jump(app, time);
}

bool hand_can_change(App *app, SimTime time)
{
    if (app->ui.question_open) app_message(app, "Answer the question first: press a number.");
    else if (app->ui.is_served && time < source_end(&app->source))
        app_message(app, "The past cannot be changed while real clients are served. End returns to "
                         "the present.");
    else if (app->lab && time < source_end(&app->source))
        app_message(app, "The past of a lab cannot be changed. End returns to the present.");
    else return true;
    return false;
}

/* The last thing done by hand: its line, and the moment that it has led to. */
static void tell_done(App *app)
{
    hand_log(app, source_end(&app->source),
             app->source.by_hand.items[app->source.by_hand.count - 1].lua);
    play_jump(app, source_end(&app->source));
}

static bool report(App *app, bool ok, const Error *err)
{
    if (ok) tell_done(app);
    else app_message(app, "%s.", err->text);
    return ok;
}

/* Grading replays only what a learner does in the terminal. */
static bool is_refused_in_lab(App *app)
{
    if (lab_is_shown(app)) app_message(app, "In a lab, change the cluster from the terminal.");
    return lab_is_shown(app);
}

bool hand_act(App *app, const Command *command)
{
    Error err = {{0}};
    if (is_refused_in_lab(app)) return false;
    return report(app, source_submit(&app->source, command, &err), &err);
}

bool hand_do(App *app, const char *line)
{
    Error err = {{0}};
    if (!work_is_data_line(line) && is_refused_in_lab(app)) return false;
    return report(app, source_do(&app->source, line, &err), &err);
}

bool hand_enter(App *app, Slice lines, HostId host)
{
    Text lua = {0};
    Text typed = {0};
    text_append_bytes(&typed, lines.chars, lines.size);
    const char *node = host != HOST_NONE ? app->model.state.hosts.items[host].name : "";
    work_action_line(&(WorkEntry){.kind = WORK_TYPED, .text = text_chars(&typed), .node = node},
                     &lua);
    bool is_done = hand_do(app, text_chars(&lua));
    text_deinit(&typed);
    text_deinit(&lua);
    return is_done;
}
