/* terminal_state.h -- what the files of terminal.h share. */
#ifndef APP_TERMINAL_STATE_H
#define APP_TERMINAL_STATE_H

#include "viz/app/app.h"
#include "viz/app/terminal.h"
#include "viz/panels/terminal/panel.h"

struct AppTerminal {
    TerminalModel *model;
    TerminalOptions options;
    bool is_open, has_focus;

    EditLine line, draft;  /* the draft waits while the line is one of the history */
    uint32_t history_back; /* 0: it is not */
    Text pending;
    StyledText echo;    /* of the first pending line */
    StyledText choices; /* that Tab has found */
    Text notice, copied;

    /* Rows, or TERMINAL_NO_ROW. */
    uint32_t hovered, chosen;
    uint32_t entered; /* of the line whose reply is awaited */

    TerminalPanel panel;
    DrawList list; /* the panel in the window */
    Rect rect;
    Transform to_window;
    uint32_t clicks; /* of the press in the panel; 0: the button is up */
    float wheel;     /* what a touchpad has left of a line */
};

/* terminal.c */
TerminalStatus app_terminal_status(App *app);
bool app_terminal_takes_input(const App *app); /* the panel is shown, and nothing covers it */
bool app_terminal_is_read_only(const App *app);
bool app_terminal_is_past(const App *app); /* the dashboard shows an earlier moment */
void app_terminal_unmark(App *app);        /* drops the selection and the pointed row */
void app_terminal_show_end(App *app);
void app_terminal_clear_footer(App *app); /* drops the notice and the completions */
void app_terminal_toggle_full(App *app);
bool app_terminal_toggle_fold(App *app, uint32_t row);
bool app_terminal_can_point(App *app, uint32_t row); /* it has an explanation, or is a fold */

/* terminal_run.c */
bool app_terminal_refuse(App *app, const char *reason);   /* sets the notice, and returns false */
bool app_terminal_check_size(App *app, const char *text); /* the same if it is too long */
bool app_terminal_is_stopped(const App *app);             /* the clock */
HostId app_terminal_target(const App *app); /* of a command without redis-cli; HOST_NONE */
void app_terminal_undo(App *app);

/* terminal_mouse.c */
bool app_terminal_mouse(App *app, const Input *input);

#endif
