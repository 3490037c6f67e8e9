/* exchange_labels.h -- These functions write the short labels of an Exchange (exchanges.h). They replace addresses and
 * node IDs with node names, which a reader can find in the figure. */
#ifndef SCENE_EXCHANGE_LABELS_H
#define SCENE_EXCHANGE_LABELS_H

#include "viz/scene/exchanges.h"

/* Returns the first key of a command, including the form MIGRATE ... KEYS, which request_key does not handle. */
TraceText exchange_key(TraceText command);
/* Writes the label exchange->request: a short form of the command, after "ASKING, " if ASKING preceded it. */
void exchange_label_request(const TraceState *state, Exchange *exchange);
/* Writes the label exchange->reply from a reply's text in the trace. For MOVED or ASK, also sets redirect_to. */
void exchange_label_reply(const TraceState *state, TraceText reply, Exchange *exchange);
/* If the reply's label begins with a digit, rewrites it as "5", [5] or (integer) 5, so that it cannot be confused with
 * the sequence number that a figure prints before it. */
void exchange_delimit_reply(Exchange *exchange);
/* Writes the label exchange->reply, and sets redirect_to, for a MOVED or ASK that a client library has followed. */
void exchange_label_redirect(const TraceState *state, const Redirect *redirect, Exchange *exchange);

#endif
