/* web.h -- This header declares what the C entry points of the browser player share. viz/web/player/module.ts declares
 * the entry points for TypeScript.
 *
 * Texts are passed in and out as UTF-8. A returned text is valid until the next call. */
#ifndef WEB_WEB_H
#define WEB_WEB_H

#include "sim/analysis/export/json.h"
#include "viz/app/app.h"

#include <emscripten.h>

#define EXPORT EMSCRIPTEN_KEEPALIVE

/* page.c */
App *web_app(void);
TextMetrics web_metrics(void);
/* Call this after work whose duration must not count as playback time. */
void web_restart_clock(void);

/* lesson.c */
void page_show_dashboard(void);
void page_activate(int action, int argument);

/* work.c */
void web_add_work(cJSON *object);

/* walkthrough.c */
void web_add_chapters(cJSON *object);

/* content.c */
const char *web_json(cJSON *json); /* returns the JSON as text, and frees `json` */
/* Adds the colours of a node's symbol to a run of text. */
void web_add_glyph(cJSON *run, NodeLook look, const ShardPalette *palette);
/* Adds markup as a list of runs, in which the nodes of the model have the colours of the palette. */
void web_add_runs(cJSON *object, const char *name, const char *markup, const Model *model,
                  const ShardPalette *palette);
void web_add_items(cJSON *object, const char *name, const Content *content, const Model *model,
                   const ShardPalette *palette);
/* Adds the text alternative of a figure, and the position of each host after the transform. */
void web_add_figure(cJSON *object, const Diagram *still, const Model *model, Transform transform);

#endif
