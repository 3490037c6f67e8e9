/* talk.h -- the replies of nodes, in words. */
#ifndef SCENE_TALK_H
#define SCENE_TALK_H

#include "viz/model/model.h"

/* A reply as a trace keeps it: "OK", "\"two\"", "MOVED to n1". */
void talk_reply(const Model *model, TraceText reply, Text *out);

#endif
