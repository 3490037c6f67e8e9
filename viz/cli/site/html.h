/* html.h -- These functions write the HTML documents of `slotscope page` and `slotscope site`. They escape every text,
 * so that a scenario cannot inject markup. */
#ifndef CLI_HTML_H
#define CLI_HTML_H

#include "sim/analysis/export/json.h"

#define HTML_ENGLISH "en"

void html_append_text(Text *out, const char *text);
/* Appends ` name="value"`. */
void html_append_attribute(Text *out, const char *name, const char *value);
/* Appends ` href="name.html"`, percent-encoded. */
void html_append_href(Text *out, const char *name);

/* Begins a document, and leaves its <head> open. `language` is that of the author's text; `root_class` may be NULL. */
void html_begin(Text *out, const char *language, const char *root_class, const char *title);
/* Begins the <body>. Its language is English, like the controls; elements with the author's text override that. */
void html_begin_body(Text *out, const char *language, const char *body_class);
/* Appends <script id="run"> with the JSON of a scenario, for the player (viz/web/player/session.ts). */
void html_append_run(Text *out, const cJSON *run);
/* These two append the tag that loads a stylesheet or a script. `prefix` is the URL of the file's folder, or "". */
void html_link_style(Text *out, const char *prefix, const char *file);
void html_link_script(Text *out, const char *prefix, const char *file);
void html_end(Text *out);

#endif
