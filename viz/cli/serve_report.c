/* serve_report.c -- the report on the clients at the end of `slotscope serve`. */
#include "viz/cli/serve.h"

bool serve_report_open(Serving *serving, Error *err)
{
    const OptionValue *values = serving->line->values;
    return (!values[OPTION_JSON].given && !values[OPTION_JUNIT].given) ||
           error_set(err, "--json and --junit are not available");
}

void serve_report_configure(Serving *serving, GatewayConfig *config)
{
    (void)serving, (void)config;
}

void serve_report_turn(Serving *serving)
{
    (void)serving;
}

void serve_report_end(Serving *serving)
{
    (void)serving;
}

bool serve_report_write(Serving *serving, Error *err)
{
    (void)serving, (void)err;
    return true;
}

void serve_report_close(Serving *serving)
{
    (void)serving;
}
