/* serve.h -- These functions put the nodes of the run in the window behind real ports, so that real clients can connect
 * while the user watches. */
#ifndef APP_SERVE_H
#define APP_SERVE_H

#include "sim/gateway/gateway.h"
#include "viz/app/options.h"
#include "viz/assignment/assignment.h"

typedef struct Serving {
    App *app;
    Gateway *gateway;
    uint64_t left_at; /* the wall ms at which serving last paused for the window */
    /* These are set if the scenario grades a program. */
    Assignment *assignment;
    FreePorts *free_ports;
    bool is_graded;
    int status; /* the exit status that the verdicts give */
} Serving;

/* This screen is never shown. It lies below the run screen, and serves the clients between its frames. */
extern const ScreenKind serve_screen_kind;

/* Completes the options of the run, and forks the program that is to be graded, if any. Call it before the run
 * opens. */
[[nodiscard]] bool serve_prepare(Serving *serving, Options *options, Error *err);
[[nodiscard]] bool serve_open(Serving *serving, App *app, const Options *options, Error *err);
/* Ends the program and the gateway, and returns the exit status. */
int serve_close(Serving *serving);

#endif
