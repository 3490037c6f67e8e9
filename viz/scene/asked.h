/* asked.h -- These functions format a client's request and its reply for the panels: "GET cart:6", "\"6 apples\"". */
#ifndef SCENE_ASKED_H
#define SCENE_ASKED_H

#include "viz/model/model.h"
#include "viz/scene/run_index.h"

/* Appends the command in a short form, such as "MGET user:1 and 2 more". */
void asked_question(const Model *model, const ClientEvent *event, Text *out);
/* Appends the result, such as "OK" or "\"6 apples\"". */
void asked_answer(const Model *model, const ClientEvent *event, Text *out);
/* Returns the latency from the request to the reply; 0 if it is unknown. */
SimSpan asked_took(const Model *model, const ClientEvent *event);

#endif
