/* clock.c -- This file keeps the virtual time of the run in step with real time (gateway.h). */
#include "sim/gateway/gateway_internal.h"

#define AHEAD_MAX (5 * SIM_MS) /* how far virtual time may get ahead of real time */
#define STEP      (50 * SIM_US)
/* The real time after which the simulation pauses for the sockets, and the virtual time between two checks of it. */
#define WORK_MAX  (50 * SIM_MS)
#define WORK_STEP (10 * SIM_MS)

static SimTime real_time(const Gateway *gateway)
{
    return (gateway->paused > 0 ? gateway->paused : uv_hrtime()) - gateway->began;
}

void clock_start(Gateway *gateway)
{
    gateway->began = uv_hrtime() - sim_now(gateway->sim);
}

void gateway_pause(Gateway *gateway, bool paused)
{
    uint64_t now = uv_hrtime();
    if (paused == (gateway->paused > 0)) return;
    if (!paused) gateway->began += now - gateway->paused;
    gateway->paused = paused ? now : 0;
}

/* Advances the run to `time`, and returns false if that takes more than WORK_MAX. Without this limit, a run that is
 * slower than real time would have more to catch up with in each turn than in the one before. */
static bool run_to(Gateway *gateway, SimTime time)
{
    uint64_t deadline = uv_hrtime() + WORK_MAX;
    for (SimTime reached = sim_now(gateway->sim); reached < time;) {
        if (uv_hrtime() > deadline) return false;
        reached = time - reached > WORK_STEP ? reached + WORK_STEP : time;
        gateway->config.run(gateway->config.state, reached);
    }
    return true;
}

void clock_catch_up(Gateway *gateway)
{
    if (!gateway->is_current) run_to(gateway, real_time(gateway));
    gateway->is_current = gateway->is_owed = true;
}

void clock_run(Gateway *gateway)
{
    Sim *sim = gateway->sim;
    SimTime now = real_time(gateway);
    bool has_caught_up = run_to(gateway, now);
    while (has_caught_up && gateway->is_owed && gateway->paused == 0 && !sim_gate_has_news(sim) &&
           sim_now(sim) < now + AHEAD_MAX)
        run_to(gateway, sim_now(sim) + STEP);
    if (sim_gate_has_news(sim)) gateway->is_owed = false;
}

bool clock_holds_replies(const Gateway *gateway)
{
    return sim_gate_has_delayed_news(gateway->sim) && sim_now(gateway->sim) > real_time(gateway);
}

uint32_t clock_wait_ms(const Gateway *gateway, uint32_t most)
{
    SimTime next = sim_next_time(gateway->sim), now = real_time(gateway);
    if (gateway->paused > 0) return most;
    if (gateway->is_owed || sim_gate_has_news(gateway->sim)) return most > 0;
    if (next <= now) return 0;
    SimSpan wait = (next - now + SIM_MS - 1) / SIM_MS;
    return wait < most ? (uint32_t)wait : most;
}
