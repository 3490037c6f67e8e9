/* free_play.h -- Free play is a scenario whose run continues without end after its script. This module starts it, and
 * offers its setup, whose choices are settings of the scenario (docs/howto/free-play.md). */
#ifndef APP_FREE_PLAY_H
#define APP_FREE_PLAY_H

#include "viz/app/source.h"
#include "viz/screens/surface/content.h"

#define FREE_PLAY_FILE   "free-play.lua"
#define EMPTY_NODES_FILE "empty-nodes.lua" /* this scenario also opens as free play */
#define SETUP_ROWS       6U

typedef struct App App;

bool free_play_is_named(const char *scenario);  /* `scenario` has no folder or extension */
bool free_play_is_source(const Source *source); /* false for a user's own file of such a name */
/* If the scenario is one for free play, makes its run endless once the script has ended. That is at once for a small
 * cluster. Call it after run_open. */
void free_play_open(App *app);
void free_play_begin(App *app); /* call when the script has ended: restores the saved actions */
/* Prepares free play for a newcomer, who comes from the start screen's cluster or from the tour. She expects the
 * cluster that she has just seen, so saved actions are set aside. Call it after app_present. */
void free_play_introduce(App *app);

void free_play_read_setup(App *app); /* sets the choices of the setup to those of the run */
void free_play_add_setup(const App *app, Content *content);
void free_play_choose(App *app, uint32_t choice); /* handles RUN_SETUP_CHOICE */
/* Appends the chosen settings as lines of name=value. A line with the default value begins with #. */
void free_play_append_settings(const App *app, Text *out);
/* Gets the run's settings that are choices of the setup other than the default, and returns their number. Their texts
 * outlive the run. */
uint32_t free_play_settings(const App *app, ScriptSetting settings[SETUP_ROWS]);
/* Appends the scenario of free play with the run's settings in place. Returns false in any other run. */
bool free_play_append_script(const App *app, Text *out);
/* Starts a new run with the chosen settings or, with `keeps_setup`, with the present ones. A page is asked to apply new
 * settings itself, because its address has them. */
void free_play_start(App *app, bool keeps_setup);

#endif
