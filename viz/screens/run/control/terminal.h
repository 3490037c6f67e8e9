/* terminal.h -- This module runs the terminal in which the user types commands for a run, in the window and in the
 * browser.
 *
 * The terminal's contents are read from the trace (viz/terminal). What the user enters becomes a line of Lua, and thus
 * a user action like any other. */
#ifndef APP_TERMINAL_H
#define APP_TERMINAL_H

#include "viz/draw/transform.h"
#include "viz/scene/shard.h"
#include "viz/sdl/input.h"

#define APP_TERMINAL_TEXT_MAX 65536u /* bytes that can be entered at once */
#define APP_TERMINAL_NO_ROW   UINT32_MAX

typedef struct App App;
typedef struct TerminalModel TerminalModel;
typedef struct TerminalOptions TerminalOptions;

void app_terminal_create(App *app);
void app_terminal_destroy(App *app);
void app_terminal_forget_run(App *app); /* call after app->source has been replaced */
/* Returns the contents of the terminal, updated to the moment that is shown. */
TerminalModel *app_terminal_model(App *app);
TerminalOptions *app_terminal_options(App *app);
bool app_terminal_is_empty(const App *app); /* true if the trace so far has no terminal output */

bool app_terminal_is_open(const App *app); /* the side panel shows it */
void app_terminal_open(App *app);          /* opens the terminal, and gives it the keyboard focus */
/* Starts redis-cli for `host`. If the terminal is busy, the command is only placed at the prompt. */
void app_terminal_connect(App *app, HostId host);
bool app_terminal_has_focus(const App *app); /* if so, keys are text and not shortcuts */
void app_terminal_focus(App *app, bool has_focus);

/* Selects the row that the footer explains, or APP_TERMINAL_NO_ROW. The row and its node are then called "pointed". */
void app_terminal_point(App *app, uint32_t row);
void app_terminal_show_from(App *app, uint32_t row); /* scrolls so that this row stays visible */
uint32_t app_terminal_pointed_row(App *app);
HostId app_terminal_pointed_host(App *app);
/* Does a click on a node insert that node into the input line, instead of opening its menu? */
bool app_terminal_click_inserts(App *app, bool has_line);
/* Inserts the node's ID at the cursor, or its address where the line needs one. False if the host is not a server. */
bool app_terminal_insert_id(App *app, HostId host);
/* Replaces the input line, and takes the focus. */
void app_terminal_set_line(App *app, const char *text);

/* Drawing the terminal, in terminal_frame.c. */
/* Draws the terminal into app->list. `rect` is in the screen's coordinates, which `to_window` maps to the window. */
void app_terminal_draw(App *app, Rect rect, Transform to_window, const ShardPalette *palette);

/* Entering commands, in terminal_run.c. */
/* Enters one or more lines at the moment that is shown. If it returns false, app_terminal_notice has the reason. */
bool app_terminal_submit(App *app, const char *text);
void app_terminal_interrupt(App *app); /* does what Ctrl+C does in a shell */
void app_terminal_end_input(App *app); /* does what Ctrl+D does in a shell */
/* Returns the entered lines that wait for a replay up to the shown moment, each with its line feed; "" if none. */
const char *app_terminal_pending(const App *app);
/* Enters the lines that had to wait for a replay of the run. Call it when the replay has reached their moment. */
void app_terminal_flush(App *app);
const char *app_terminal_notice(const App *app); /* the footer's message, such as an error, or "" */

/* The keyboard and clipboard, in terminal_keys.c. Each function returns false if the input is not for the terminal. */
bool app_terminal_input(App *app, const Input *input);
/* Collects what is typed while a lesson is being paused to open the terminal, so that it does not act as shortcuts. */
bool app_terminal_type_ahead(App *app, const Input *input);
bool app_terminal_paste(App *app, const char *text);
/* Appends what the user has copied since the last call. */
bool app_terminal_take_copied(App *app, Text *text);

#endif
