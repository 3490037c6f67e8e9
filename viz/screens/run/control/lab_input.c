/* lab_input.c -- the buttons and keys of a lab; see lab.h. */
#include "viz/screens/run/control/lab.h"

#include "lua/classroom/work/actions.h"
#include "viz/app/actions.h"
#include "viz/app/learner.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/terminal/terminal.h"

#include <string.h>

static void use_hint(App *app)
{
    const LabState *state = &app->lab->screen.state;
    TraceText line = lab_state_row(state, state->hints, "line", 0);
    Text text = {0};
    text_append_bytes(&text, line.chars, line.size);
    app_terminal_set_line(app, text_chars(&text));
    text_deinit(&text);
}

static void submit_evidence(App *app)
{
    uint32_t row = app_terminal_pointed_row(app);
    Text line = {0}, lua = {0};
    if (row == APP_TERMINAL_NO_ROW || !lab_state_wants_evidence(&app->lab->screen.state)) return;
    terminal_copy(app_terminal_model(app), (TerminalPosition){row, 0},
                  (TerminalPosition){row, UINT32_MAX}, &line);
    text_cut(&line, (uint32_t)strcspn(text_chars(&line), "\n"));
    work_action_line(&(WorkEntry){.kind = WORK_EVIDENCE, .text = text_chars(&line), .node = ""},
                     &lua);
    hand_do(app, text_chars(&lua));
    app_terminal_point(app, APP_TERMINAL_NO_ROW);
    text_deinit(&line);
    text_deinit(&lua);
}

bool lab_enter(App *app)
{
    if (!lab_is_shown(app) || lab_is_preparing(app)) return false;
    const LabState *state = &app->lab->screen.state;
    if (state->phase != LAB_MET) return false;
    if (state->goal + 1 == state->goal_count) app->lesson.has_reached_end = true;
    app_terminal_point(app, APP_TERMINAL_NO_ROW);
    lab_go_to(app, state->goal + 1);
    return true;
}

static void show_next_hint(App *app)
{
    LabScreen *screen = &app->lab->screen;
    uint32_t hints = lab_state_row_count(&screen->state, screen->state.hints, "hint");
    screen->hint = screen->hint < hints ? screen->hint + 1 : 0;
    if (screen->hint > 0 && screen->state.phase == LAB_WORKING)
        learner_add(
            app,
            (WorkEntry){.kind = WORK_HINT, .number = screen->state.goal + 1, .part = screen->hint});
}

static void act(void *self, Shell *shell, Hit hit)
{
    App *app = self;
    (void)shell;
    if (app->lab->screen.is_preparing && hit.action != LESSON_GO_TO) return;
    switch (hit.action) {
    case LAB_ACTION_HINT: show_next_hint(app); break;
    case LAB_ACTION_USE_HINT: use_hint(app); break;
    case LAB_ACTION_EVIDENCE: submit_evidence(app); break;
    case LAB_ACTION_RESTART_GOAL: lab_restart_goal(app); break;
    case LAB_ACTION_NEXT_GOAL: lab_enter(app); break;
    case LESSON_GO_TO: lab_go_to(app, (uint32_t)hit.argument); break;
    case LESSON_MORE_SETTINGS: app->lesson.screen.first_chip = (uint32_t)hit.argument; break;
    case LESSON_WORK: learner_act(app, (uint32_t)hit.argument); break;
    default: run_perform(app, hit); break;
    }
    /* After a click, the learner goes on typing. A key was pressed outside the terminal, and leaves it so. */
    if (hit.rect.w > 0 && lab_is_shown(app) && app_terminal_is_open(app))
        app_terminal_focus(app, true);
}

static const Binding keys[] = {
    {{KEY_RETURN, KEY_RIGHT, KEY_PAGE_DOWN}, LAB_ACTION_NEXT_GOAL, 0, "Continue after a met goal"},
    {{'h'}, LAB_ACTION_HINT, 0, "Next hint"},
    {{'w'}, LESSON_WORK, CARD_OPEN, "Show your work, to hand it in"},
    {{0}, 0, 0, NULL}};

/* A lab has no key Q, so that a stray letter cannot end it. */
const ScreenKind lab_screen_kind = {.title = "A lab",
                                    .keys = {keys, panel_keys, presenter_keys},
                                    .unfocused = {RUN_SELECT, RUN_NOTHING},
                                    .frame = run_screen_draw,
                                    .input = run_screen_input,
                                    .act = act,
                                    .back = run_screen_back,
                                    .work = app_work};
