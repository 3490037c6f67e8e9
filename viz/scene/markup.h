/* markup.h -- These functions convert the narration of a script to and from the markup of viz/ui/rich.h. */
#ifndef SCENE_MARKUP_H
#define SCENE_MARKUP_H

#include "viz/model/model.h"

/* Appends `text` as markup, with names of hosts such as n1 in bold. */
void markup_narration(const Model *model, TraceText text, Text *out);
/* Appends `text` as one line, with the markup removed. */
void markup_plain(TraceText text, Text *out);
/* Appends plain text so that none of it is markup. */
void markup_escape(const char *plain, Text *out);

#endif
