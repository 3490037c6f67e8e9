/* terminal_run.c -- submits the lines typed in the terminal to the simulation; see terminal.h. */
#include "viz/screens/run/control/terminal_state.h"

#include "viz/app/actions.h"
#include "viz/screens/run/control/lab.h"
#include "viz/app/learner.h"
#include "viz/app/live_run.h"

#include <string.h>

#define REPLY_STRIDE ((SimSpan)100 * SIM_US)
#define REPLY_SPAN ((SimSpan)100 * SIM_MS) /* the longest virtual time that await_reply simulates */
/* The most events that await_reply simulates, so that the frame is not delayed. */
#define REPLY_EVENTS 5000U

bool app_terminal_refuse(App *app, const char *reason)
{
    app_terminal_clear_footer(app);
    text_append(&app->terminal->notice, "%s", reason);
    app->ui.message[0] = '\0';
    return false;
}

const char *app_terminal_notice(const App *app)
{
    return text_chars(&app->terminal->notice);
}

static bool is_replaying(const App *app)
{
    return app->run.pending.action == RUN_TERMINAL || app->pause.pending.action == RUN_TERMINAL ||
           lab_is_preparing(app) || learner_is_replaying(app);
}

const char *app_terminal_pending(const App *app)
{
    return is_replaying(app) ? text_chars(&app->terminal->pending) : "";
}

bool app_terminal_check_size(App *app, const char *text)
{
    return strlen(app_terminal_pending(app)) + strlen(text) <= APP_TERMINAL_TEXT_MAX ||
           app_terminal_refuse(
               app, "The terminal takes at most 64 KiB at once. Enter the text in smaller parts.");
}

bool app_terminal_is_stopped(const App *app)
{
    return app->ui.paused;
}

HostId app_terminal_target(const App *app)
{
    const TraceState *state = &app->model.state;
    HostId host = app->ui.selected;
    bool is_server = host < state->hosts.count && state->hosts.items[host].status != PROCESS_NEVER;
    return is_server && !lab_is_shown(app) ? host : HOST_NONE;
}

/* Simulates until the command has replied, even while the clock is stopped: every reply takes some virtual time. */
static void await_reply(App *app)
{
    Source *source = &app->source;
    const Sim *sim = script_sim(source->script);
    SimTime begin = source_end(source);
    uint64_t events = sim_event_count(sim) + REPLY_EVENTS;
    for (SimSpan span = REPLY_STRIDE; span <= REPLY_SPAN && sim_event_count(sim) < events;
         span += REPLY_STRIDE + span / 8) {
        if (!app_terminal_status(app).is_running || app->ui.question_open) return;
        source_run(source, begin + span);
        play_jump(app, source_end(source));
    }
}

static bool enter(App *app, Slice text)
{
    TerminalStatus before = app_terminal_status(app);
    if (!hand_enter(app, text, app_terminal_target(app)))
        return app_terminal_refuse(app, app->ui.message);
    app->ui.message[0] = '\0'; /* no message is needed, because the terminal shows the line */
    text_clear(&app->run.screen.event); /* remove the message about the previous action */
    if (!before.is_running && !memchr(text.chars, '\n', text.size))
        app->terminal->entered = before.row_count;
    if (app_terminal_is_stopped(app)) await_reply(app);
    return true;
}

void app_terminal_flush(App *app)
{
    Text *pending = &app->terminal->pending;
    if (pending->size > 0) enter(app, (Slice){pending->chars, pending->size - 1});
    text_clear(pending);
}

static bool enter_after_replay(App *app, const char *text)
{
    AppTerminal *self = app->terminal;
    if (!app_terminal_pending(app)[0]) {
        size_t size = strcspn(text, "\n");
        text_clear(&self->pending);
        terminal_text_clear(&self->echo);
        terminal_text_add(&self->echo, TERMINAL_PROMPT, slice_of(app_terminal_status(app).prompt));
        terminal_text_add(&self->echo, TERMINAL_INPUT,
                          (Slice){text, size < EDIT_SIZE ? (uint32_t)size : EDIT_SIZE});
    }
    text_append(&self->pending, "%s\n", text);
    if (!is_replaying(app) && run_is_shown(app))
        run_command(app, (RunCommand){RUN_TERMINAL, HOST_NONE, 0});
    else if (!is_replaying(app)) lesson_pause_for(app, (Hit){.action = RUN_TERMINAL});
    if (is_replaying(app) || self->pending.size == 0) return self->notice.size == 0;
    text_clear(&self->pending);
    return app_terminal_refuse(
        app, app->run.pending.action
                 ? "Your last change is still being simulated. Enter the line again in a moment."
                 : "This run cannot be changed here. Type the line in free play instead.");
}

bool app_terminal_submit(App *app, const char *text)
{
    app_terminal_clear_footer(app);
    if (!app_terminal_check_size(app, text)) return false;
    app_terminal_unmark(app);
    app_terminal_show_end(app);
    if (is_replaying(app)) return enter_after_replay(app, text);
    bool is_endless = run_is_shown(app) && app->run.screen.is_endless && !app->run.pending.action;
    if (lab_is_shown(app)) return enter(app, slice_of(text));
    if (is_endless && run_is_at_present(app)) {
        source_run(&app->source, run_action_time(app, app->time));
        live_show_present(app);
        return enter(app, slice_of(text));
    }
    if (run_is_shown(app) && !hand_can_change(app, app->time))
        return app_terminal_refuse(app, app->ui.message);
    return enter_after_replay(app, text);
}

void app_terminal_interrupt(App *app)
{
    app_terminal_submit(app, "^C");
}

void app_terminal_end_input(App *app)
{
    app_terminal_submit(app, "^D");
}

void app_terminal_undo(App *app)
{
    if (app->lab) app_terminal_refuse(app, "A lab has no undo. Restart the goal instead.");
    else if (run_is_shown(app)) run_command(app, (RunCommand){.action = RUN_UNDO});
}
