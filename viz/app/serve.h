/* serve.h -- These functions put the nodes of the run in the window behind real ports, so that real clients can connect
 * while the user watches. */
#ifndef APP_SERVE_H
#define APP_SERVE_H

#include "sim/gateway/gateway.h"
#include "viz/app/options.h"

void serve_options(Options *options);
Gateway *serve_open(App *app, const Options *options, Error *err);
/* Serves the clients for `frame_ms`, then shows the end of the run unless the user is looking at the past. */
bool serve_frame(App *app, Gateway *gateway, uint32_t frame_ms, Error *err);

#endif
