/* talk.h -- This module shortens the replies of nodes for the panels, and replaces addresses with node names. */
#ifndef SCENE_TALK_H
#define SCENE_TALK_H

#include "viz/model/model.h"

/* Appends a reply, given in the form that a trace stores, as a label: "OK", "\"two\"", "MOVED to n1". */
void talk_reply(const Model *model, TraceText reply, Text *out);

#endif
