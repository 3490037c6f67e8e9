/* serve.h -- These functions put the nodes of the run in the window behind real ports, so that real clients can connect
 * while the user watches. */
#ifndef APP_SERVE_H
#define APP_SERVE_H

#include "sim/gateway/gateway.h"
#include "viz/app/options.h"

typedef struct Serving {
    App *app;
    Gateway *gateway;
    uint64_t left_at; /* the wall ms at which serving last paused for the window */
} Serving;

/* This screen is never shown. It lies below the run screen, and serves the clients between its frames. */
extern const ScreenKind serve_screen_kind;

void serve_options(Options *options);
Gateway *serve_open(App *app, const Options *options, Error *err);
/* Serves the clients for `frame_ms`, then shows the end of the run unless the user is looking at the past. */
bool serve_frame(App *app, Gateway *gateway, uint32_t frame_ms, Error *err);

#endif
