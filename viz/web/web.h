/* web.h -- what the entry points of the player share. viz/web/player/module.ts declares them.
 *
 * Texts go in and out as UTF-8. A text that is returned is valid until the next call. */
#ifndef WEB_WEB_H
#define WEB_WEB_H

#include "sim/analysis/export/json.h"
#include "viz/app/app.h"

#include <emscripten.h>

#define EXPORT EMSCRIPTEN_KEEPALIVE

/* page.c */
App *web_app(void);
TextMetrics web_metrics(void);
void web_restart_clock(void); /* after work whose duration must not count as playback */

/* lesson.c */
void page_show_dashboard(void);
void page_activate(int action, int argument);

/* work.c */
void web_add_work(cJSON *object);

/* walkthrough.c */
void web_add_chapters(cJSON *object);

/* content.c */
const char *web_json(cJSON *json); /* prints and deletes it */
void web_add_glyph(cJSON *run, NodeLook look, const ShardPalette *palette); /* its colours */
/* Adds markup as a list of runs, in which the nodes of the model have the colours of the palette. */
void web_add_runs(cJSON *object, const char *name, const char *markup, const Model *model,
                  const ShardPalette *palette);
void web_add_items(cJSON *object, const char *name, const Content *content, const Model *model,
                   const ShardPalette *palette);
/* Adds the text alternative of a still, and the place of each host after the transform. */
void web_add_figure(cJSON *object, const Diagram *still, const Model *model, Transform transform);

#endif
