/* serve_control.c -- the faults that clients and --chaos inject into `slotscope serve`. */
#include "lua/host/script_control.h"
#include "viz/cli/serve.h"

#define REPAIR_STEP (50 * SIM_MS)

struct ServeControl { /* exists only with --chaos */
    bool has_begun;
    ChaosOutcome outcome;
};

static bool obey(void *state, const Slices *words, int64_t *ticket, Reply *reply)
{
    return script_control(((Serving *)state)->script, words, ticket, reply);
}

void serve_control_configure(Serving *serving, GatewayConfig *config)
{
    config->obey = obey;
    config->has_control_port = serving->plan.has_control;
    config->control_port = serving->plan.control_port;
}

void serve_control_begin(Serving *serving)
{
    if (!serving->line->values[OPTION_CHAOS].given) return;
    serving->control = mem_alloc(NULL, sizeof(*serving->control));
    fprintf(serving->out, "To repeat these faults: %s\n", text_chars(&serving->reproduce));
    fflush(serving->out);
}

/* The faults begin with the first client, so that they do not depend on how long a program takes to start. */
bool serve_control_turn(Serving *serving, Error *err)
{
    ServeControl *chaos = serving->control;
    if (!chaos || !gateway_has_had_client(serving->gateway)) return true;
    script_chaos_continue(serving->script);
    if (chaos->has_begun) return true;
    chaos->has_begun = true;
    return script_chaos_begin(serving->script, err);
}

/* The last fault is repaired in virtual time, so that the report finds out which writes have survived it. */
void serve_control_end(Serving *serving)
{
    uint32_t faults = 0;
    if (!serving->control) return;
    while (script_chaos_stop(serving->script, &faults))
        serve_scenario_run(serving, sim_now(script_sim(serving->script)) + REPAIR_STEP);
    if (faults > 0) return;
    fprintf(stderr, "slotscope: warning: --chaos has injected no fault, because %s\n",
            serving->control->has_begun
                ? "the run ended too soon; the first one comes up to 0.4 s after the first "
                  "client connects, if the cluster is healthy"
                : "no client has connected to a node");
}

const ChaosOutcome *serve_control_outcome(const Serving *serving)
{
    return serving->control ? &serving->control->outcome : NULL;
}

void serve_control_close(Serving *serving)
{
    mem_free(NULL, serving->control, sizeof(*serving->control));
}
