/* serve_control.c -- the faults that clients and --chaos inject into `slotscope serve`. */
#include "lua/host/script_chaos.h"
#include "lua/host/script_control.h"
#include "viz/cli/serve/serve.h"

#define REPAIR_STEP         (50 * SIM_MS)
#define EXIT_CLUSTER_FAILED 3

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
    config->obey = serving->assignment ? assignment_refuse_control : obey;
    config->has_control_port = serving->plan.has_control && !serving->assignment;
    config->control_port = serving->plan.control_port;
}

void serve_control_begin(Serving *serving)
{
    if (!serving->plan.has_chaos) return;
    serving->control = mem_alloc(NULL, sizeof(*serving->control));
    fprintf(serving->out, "To repeat these faults: %s\n", text_chars(&serving->reproduce));
    fflush(serving->out);
}

/* Drives --chaos. Its faults begin when the first client connects, so a program's startup time does not affect them. */
bool serve_control_turn(Serving *serving, Error *err)
{
    ServeControl *chaos = serving->control;
    if (!chaos || !gateway_has_had_client(serving->gateway)) return true;
    script_chaos_continue(serving->script);
    if (chaos->has_begun) return true;
    chaos->has_begun = true;
    return script_chaos_begin(serving->script, serving->plan.chaos_kinds, err);
}

static const char *why_no_fault(const ServeControl *chaos)
{
    if (!chaos->has_begun) return "no client has connected to a node";
    if (!chaos->outcome.is_default)
        return "the run ended too soon, or the cluster allows none of the kinds of --faults";
    return "the run ended too soon; the first one comes up to 0.4 s after the first client "
           "connects, if the cluster is healthy";
}

/* Stops --chaos, and simulates until its last fault is repaired, so that the report can tell which writes survived. */
void serve_control_end(Serving *serving)
{
    ServeControl *chaos = serving->control;
    if (!chaos) return;
    while (script_chaos_stop(serving->script))
        serve_scenario_run(serving, sim_now(script_sim(serving->script)) + REPAIR_STEP);
    script_chaos_outcome(serving->script, &chaos->outcome);
    chaos->outcome.is_default = serving->plan.chaos_kinds == CHAOS_DEFAULT_KINDS;
    if (chaos->outcome.faults > 0) return;
    fprintf(stderr, "slotscope: warning: --chaos has injected no fault, because %s\n",
            why_no_fault(chaos));
}

void serve_control_judge(Serving *serving)
{
    const ChaosOutcome *chaos = serve_control_outcome(serving);
    ServeOutcome *outcome = &serving->outcome;
    if (!chaos || chaos->failure.size == 0) return;
    if (outcome->status == EXIT_FINE && !chaos->is_default) outcome->status = EXIT_CLUSTER_FAILED;
    if (outcome->status != EXIT_FINE && outcome->problem.text[0] == '\0')
        error_set(
            &outcome->problem,
            "the cluster failed, so the run does not show whether the application is correct");
}

const ChaosOutcome *serve_control_outcome(const Serving *serving)
{
    return serving->control ? &serving->control->outcome : NULL;
}

void serve_control_close(Serving *serving)
{
    if (serving->control) script_chaos_outcome_deinit(&serving->control->outcome);
    mem_free(NULL, serving->control, sizeof(*serving->control));
}
