/* html.h -- the HTML documents of `page` and `site`. Every text is escaped, so that it stays text. */
#ifndef CLI_HTML_H
#define CLI_HTML_H

#include "sim/analysis/export/json.h"

#define HTML_ENGLISH "en"

void html_append_text(Text *out, const char *text);
/* Appends ` name="value"`. */
void html_append_attribute(Text *out, const char *name, const char *value);
/* Appends ` href="name.html"`, percent-encoded. */
void html_append_href(Text *out, const char *name);

/* Leaves the head open. `language` is the author's; `root_class` may be NULL. */
void html_begin(Text *out, const char *language, const char *root_class, const char *title);
/* The body is English, as the controls are; elements with the author's text override that. */
void html_begin_body(Text *out, const char *language, const char *body_class);
/* The element #run, which the player reads (viz/web/player/session.ts). */
void html_append_run(Text *out, const cJSON *run);
/* `prefix` is the URL of the file's folder, or "". */
void html_link_style(Text *out, const char *prefix, const char *file);
void html_link_script(Text *out, const char *prefix, const char *file);
void html_end(Text *out);

#endif
