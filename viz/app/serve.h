/* serve.h -- the nodes on the screen behind real ports. */
#ifndef APP_SERVE_H
#define APP_SERVE_H

#include "sim/gateway/gateway.h"
#include "viz/app/options.h"

void serve_options(Options *options);
Gateway *serve_open(App *app, const Options *options, Error *err);
/* Looks after clients for so long; then the present is shown, unless it is paused. */
bool serve_frame(App *app, Gateway *gateway, uint32_t frame_ms, Error *err);

#endif
