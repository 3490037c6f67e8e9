/* terminal_state.h -- An AppTerminal holds the input line, focus and panel of the terminal. Only the terminal*.c files
 * need these fields and helpers; other code uses terminal.h. */
#ifndef APP_TERMINAL_STATE_H
#define APP_TERMINAL_STATE_H

#include "viz/app/app.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/panels/terminal/panel.h"

struct AppTerminal {
    TerminalModel *model;
    TerminalOptions options;
    bool has_focus;

    EditLine line, draft; /* `draft` keeps the typed line while `line` shows one from the history */
    /* Which history entry the input line shows, counted back from the newest (1); 0 if it shows none. */
    uint32_t history_back;
    Text pending;
    StyledText echo;    /* the prompt and the first entered line, shown while it waits to be run */
    StyledText choices; /* the completions that Tab has found */
    Text notice, copied;

    /* The row under the mouse and the row that was clicked, or TERMINAL_NO_ROW. */
    uint32_t hovered, chosen;
    uint32_t entered; /* the row of the command whose reply is awaited */

    TerminalPanel panel;
    Rect rect;
    Transform to_window;
    uint32_t clicks; /* the click count of the current mouse press; 0 if the button is up */
    float wheel;     /* the fraction of a line that touchpad scrolling has left over */
};

TerminalStatus app_terminal_status(App *app);
bool app_terminal_takes_input(const App *app); /* the terminal is shown in the window */
bool app_terminal_is_past(const App *app);     /* a moment before the present is shown */
void app_terminal_unmark(App *app); /* deselects the text, and the row that is explained */
void app_terminal_show_end(App *app);
void app_terminal_clear_footer(App *app); /* removes the message and the Tab completions */
void app_terminal_toggle_full(App *app);
bool app_terminal_toggle_fold(App *app, uint32_t row);
/* Can the user point at this row? True if it has an explanation, or if it folds and unfolds other rows. */
bool app_terminal_can_point(App *app, uint32_t row);

/* The helpers that terminal_run.c defines. */
bool app_terminal_refuse(App *app, const char *reason);   /* shows `reason`; returns false */
bool app_terminal_check_size(App *app, const char *text); /* refuses text over 64 KiB */
bool app_terminal_is_stopped(const App *app);             /* is virtual time paused? */
/* Returns the node that receives a Redis command typed at the shell prompt, without redis-cli; HOST_NONE if none. */
HostId app_terminal_target(const App *app);
void app_terminal_undo(App *app);

/* Handles a mouse event, and returns whether the terminal has consumed it. */
bool app_terminal_mouse(App *app, const Input *input);

#endif
