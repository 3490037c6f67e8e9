/* web.h -- This header declares what the C entry points of the browser player share. viz/web/player/module.ts declares
 * the entry points for TypeScript.
 *
 * Texts are passed in and out as UTF-8. A returned text is valid until the next call. */
#ifndef WEB_WEB_H
#define WEB_WEB_H

#include "sim/analysis/export/json.h"
#include "viz/app/app.h"
#include "viz/screens/results/page.h"

#include <emscripten.h>

#define EXPORT EMSCRIPTEN_KEEPALIVE

App *web_app(void); /* the page's run, or the one that is open above its folder */
Shell *web_shell(void);
TextMetrics web_metrics(void);
/* Call this after work whose duration must not count as playback time. */
void web_restart_clock(void);

void page_activate(int action, int argument);

/* Adds the learner's results to a JSON object: whether the scenario is done, and the card with the points. */
void web_add_work(cJSON *object);

/* Adds what only the run screen has to a JSON object: its chapters, and its side panel. */
void web_add_run(cJSON *object);
/* Whether the top screen has no Content, as two branches have none. The page then shows it as the window draws it. */
bool web_draws_screen(void);

/* The page of a result folder, in folder.c. */
#define WEB_TO_FOLDER (SHELL_QUIT + 1) /* the action that leads from a run back to it */
void web_return_to_folder(void);
App *web_folder_run(void);            /* NULL unless one of its runs is open */
bool web_shows_folder(void);          /* its own screen is the top one */
const ResultsPage *web_results(void); /* NULL unless web_shows_folder */
void web_folder_set_bare(Rect area);  /* call it before each frame */

const char *web_json(cJSON *json); /* returns the JSON as text, and frees `json` */
/* Adds the colours of a node's symbol to `run`, the JSON object for a piece of text that names the node. */
void web_add_glyph(cJSON *run, NodeLook look, const ShardPalette *palette);
/* Adds marked-up text as a JSON array of pieces in one style each. Names of nodes get their colours from `palette`. */
void web_add_runs(cJSON *object, const char *name, const char *markup, const Model *model,
                  const ShardPalette *palette);
/* Without a `model`, the texts of the items are plain, as those of a menu are. */
void web_add_items(cJSON *object, const char *name, const Content *content, const Model *model,
                   const ShardPalette *palette);
/* Adds a figure's description for screen readers to a JSON object, and each host's position after `transform`. */
void web_add_figure(cJSON *object, const Diagram *still, const Model *model, Transform transform);

#endif
