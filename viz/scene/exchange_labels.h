/* exchange_labels.h -- These functions write the short labels of an Exchange (exchanges.h). They replace addresses and
 * node IDs with node names, which a reader can find in the figure. */
#ifndef SCENE_EXCHANGE_LABELS_H
#define SCENE_EXCHANGE_LABELS_H

#include "viz/scene/exchanges.h"

/* The first key of a command; unlike request_key, it knows MIGRATE ... KEYS. */
TraceText exchange_key(TraceText command);
/* Sets `request` from `command` and `is_asking`. */
void exchange_label_request(const TraceState *state, Exchange *exchange);
/* Sets `reply` and `redirect_to` from a reply as the trace stores it. */
void exchange_label_reply(const TraceState *state, TraceText reply, Exchange *exchange);
/* Quotes or labels a reply that begins with a digit, so that it stands apart from a step number before it: "5" or
 * (integer) 5. */
void exchange_delimit_reply(Exchange *exchange);
/* Sets `reply` and `redirect_to` for a redirect that a client library has followed. */
void exchange_label_redirect(const TraceState *state, const Redirect *redirect, Exchange *exchange);

#endif
