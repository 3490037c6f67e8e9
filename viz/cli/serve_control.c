/* serve_control.c -- the faults that clients and --chaos inject into `slotscope serve`. */
#include "sim/gateway/control.h"
#include "viz/cli/serve.h"

static bool obey(void *state, const Slices *words, Error *err)
{
    Serving *serving = state;
    Text line = {0};
    bool done =
        control_line(words, &line, err) && script_do(serving->script, text_chars(&line), err);
    text_deinit(&line);
    return done;
}

void serve_control_configure(Serving *serving, GatewayConfig *config)
{
    (void)serving;
    config->obey = obey;
}

bool serve_control_open(Serving *serving, Error *err)
{
    return !serving->line->values[OPTION_CONTROL_PORT].given ||
           error_set(err, "--control-port is not available");
}

bool serve_control_begin(Serving *serving, Error *err)
{
    return !serving->line->values[OPTION_CHAOS].given || error_set(err, "--chaos is not available");
}

void serve_control_turn(Serving *serving)
{
    (void)serving;
}

void serve_control_end(Serving *serving)
{
    (void)serving;
}

void serve_control_close(Serving *serving)
{
    (void)serving;
}
