/* terminal_state.h -- An AppTerminal holds the input line, focus and panel of the terminal. Only the terminal*.c files
 * need these fields and helpers; other code uses terminal.h. */
#ifndef APP_TERMINAL_STATE_H
#define APP_TERMINAL_STATE_H

#include "viz/app/app.h"
#include "viz/app/terminal.h"
#include "viz/panels/terminal/panel.h"

struct AppTerminal {
    TerminalModel *model;
    TerminalOptions options;
    bool is_open, has_focus;

    EditLine line, draft; /* `draft` keeps the typed line while `line` shows one from the history */
    /* How many entries back in the history `line` is; 0 if it is not recalled. */
    uint32_t history_back;
    Text pending;
    StyledText echo;    /* the echo of the first line in `pending` */
    StyledText choices; /* the completions that Tab has found */
    Text notice, copied;

    /* The row under the mouse and the row that was clicked, or TERMINAL_NO_ROW. */
    uint32_t hovered, chosen;
    uint32_t entered; /* the row of the command whose reply is awaited */

    TerminalPanel panel;
    DrawList list; /* the drawing of the dashboard's Terminal tab */
    Rect rect;
    Transform to_window;
    uint32_t clicks; /* the click count of the current mouse press; 0 if the button is up */
    float wheel;     /* the fraction of a line that touchpad scrolling has left over */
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
/* Does the row have an explanation, or is it a fold? */
bool app_terminal_can_point(App *app, uint32_t row);

/* terminal_run.c */
bool app_terminal_refuse(App *app, const char *reason);   /* sets the notice, and returns false */
bool app_terminal_check_size(App *app, const char *text); /* refuses a text that is too long */
bool app_terminal_is_stopped(const App *app);             /* is the clock of the run stopped? */
/* The host that gets commands without redis-cli, or HOST_NONE. */
HostId app_terminal_target(const App *app);
void app_terminal_undo(App *app);

/* terminal_mouse.c */
bool app_terminal_mouse(App *app, const Input *input);

#endif
