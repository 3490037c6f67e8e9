/* clock.c -- the wall clocks of hosts, which may be wrong and jump (protocol.md §17.2).
 *
 * By its wall clock redis-server judges pings, votes, replicas and the expiry of keys. Its event loop
 * sleeps by another one, which never jumps: that is Sim.now. */
#include "sim/trace/record.h"
#include "sim/world/carry.h"

#define CLOCK_WRONG_MAX (12 * 3600 * SIM_SEC) /* 32 bits hold a run of 48 days and this */

uint64_t clock_unix_base_ms(const Sim *sim, const Host *host)
{
    return trace_header(sim->trace)->unix_base_ms + (uint64_t)(int64_t)host->clock_ms;
}

bool allow_clock(Sim *sim, const Command *command, Error *err)
{
    (void)sim;
    return command->u.clock.by <= CLOCK_WRONG_MAX ||
           error_set(err, "a clock offset is at most 12 hours");
}

uint32_t command_set_clock(Sim *sim, const Command *command)
{
    Host *host = world_host(sim, command->host);
    int32_t ms = (int32_t)(command->u.clock.by / SIM_MS);
    host->clock_ms = command->u.clock.behind ? -ms : ms;
    if (host->server) server_set_clock(host->server, clock_unix_base_ms(sim, host));
    host->clock_jumped = host->node != NULL;
    host->quiet = false;
    TraceRecord record = {.type = TRACE_CLOCK_SET};
    record.u.CLOCK_SET.behind = command->u.clock.behind;
    record.u.CLOCK_SET.by = (SimSpan)ms * SIM_MS;
    world_note(sim, command->host, &record);
    return 0;
}
