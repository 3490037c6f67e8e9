/* listing.h -- This module writes the scenario that repeats a run: its script, with a line for each action of the user
 * (docs/howto/free-play.md). The script panel shows that text, and Save and Copy deliver it. */
#ifndef APP_LISTING_H
#define APP_LISTING_H

#include "sim/base/error.h"

typedef struct App App;

/* Fills app->run.screen.script for the moment that is shown. */
void listing_write(App *app);
/* Fills it for a file, which has the seed and the settings even if it has no action. Fails if it does not compile. */
[[nodiscard]] bool listing_export(App *app, Error *err);
/* Call this before a frame. It writes the text only if the panel is open. */
void listing_update(App *app);

#endif
