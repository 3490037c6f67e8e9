/* process_internal.h -- parts of a turn that process.c shares with quiet.c and batch.c. */
#ifndef WORLD_PROCESS_INTERNAL_H
#define WORLD_PROCESS_INTERNAL_H

#include "sim/world/world.h"

/* Was the event posted for the process that runs now, not for one before it? */
static inline bool process_is_current(const Host *host, const Event *event)
{
    return host->process == event->b;
}

/* Is the process free to begin a turn? */
static inline bool process_can_run(const Sim *sim, const Host *host)
{
    return host->status == PROCESS_RUNNING && host->busy_until <= sim->now && !host->exiting;
}

/* A message of the bus that the trace does not show. It is never for a client's connection. */
static inline bool process_is_bus_message(const NetHappening *happening)
{
    return happening->kind == NET_ARRIVED && (happening->payload & PAYLOAD_TAG) == PAYLOAD_MSG;
}

/* The bus message of a payload, whether the trace shows it or not; MSG_NONE if it is something else. */
static inline MsgId process_bus_message(const Sim *sim, uint64_t payload)
{
    uint32_t number = (uint32_t)(payload & UINT32_MAX);
    if ((payload & PAYLOAD_TAG) == PAYLOAD_FLIGHT) return sim->flights.items[number].msg;
    return (payload & PAYLOAD_TAG) == PAYLOAD_MSG ? number : MSG_NONE;
}

/* The wall clock of a host, as redis-server's mstime(): it may be wrong (clock.c). */
static inline NodeMs process_clock(const Host *host, SimTime now)
{
    return NODE_CLOCK_BASE_MS + (NodeMs)(now / SIM_MS) + (NodeMs)host->clock_ms;
}

/* The environment of a step, with facts that the caller has. See process_env. */
static inline NodeEnv process_env_with(Sim *sim, Host *host, const NodeFacts *facts)
{
    uint32_t size;
    const char *connections = net_connections(sim->net, &size);
    return (NodeEnv){
        .connections = connections,
        .connection_size = size,
        .link_waits = flow_bus_waits,
        .world = sim,
        .now = sim->now,
        .now_ms = process_clock(host, sim->now),
        .rng = &host->rng,
        .facts = facts,
        .rules = &host->rules,
        .directory = &sim->directory,
        .msgs = sim->msgs,
        .slots = sim->slots,
        .level = sim->config.trace_level,
        .tells_offset = sim->lags && sim->workloads.count > 1,
        .long_way = sim->long_way || host->clock_jumped,
        .client = {false, false}, /* with a member left out, gcc first clears the whole struct */
        .log = host->log,
        .out = &sim->effects,
        .mem = sim->mem,
    };
}

/* Has the turn queued packets for the bus? Their write handlers make the event loop turn once more
 * at once, whatever else happens. (Replies and the stream leave before it sleeps.) */
static inline bool process_has_written(const Sim *sim)
{
    for (uint32_t i = 0; i < sim->effects.items.count; i++) {
        EffectKind kind = sim->effects.items.items[i].kind;
        if (kind == EFFECT_SEND || kind == EFFECT_SEND_LINK) return true;
    }
    return false;
}

/* When the event loop, which went to sleep at the end of its last turn, wakes for the next tick. */
static inline SimTime process_wakes_at(const Host *host)
{
    SimTime slept = host->busy_until, due = host->next_cron;
    SimSpan sleep = due > slept ? due - slept : 0;
    if (sleep == CRON_PERIOD) return due + TIMER_SLACK; /* nothing came since the last tick */
    return slept + (sleep + SIM_MS - 1) / SIM_MS * SIM_MS + TIMER_SLACK;
}

static inline void process_post_cron(Sim *sim, HostId number, SimTime time)
{
    Host *host = world_host(sim, number);
    host->next_cron = time;
    queue_post(sim->queue,
               (Event){.time = time, .kind = EVENT_CRON, .a = number, .b = host->process});
}

/* The record that an arriving packet leaves, as the cause of what follows. */
void process_note_arrival(Sim *sim, HostId number, uint64_t payload);
/* Posts the next look at the inbox, if there is a reason for one. */
void process_post_wake(Sim *sim, HostId number);
/* The steps of a whole turn: an entry leaves the inbox, becomes an input, and has its effects. */
NetHappening process_take_out(Sim *sim, Host *host, uint32_t index);
void process_take_happening(Sim *sim, HostId number, const NetHappening *happening);
void process_end_turn(Sim *sim, HostId number);
/* What comes after the effects of a turn, and concerns the server. */
void process_finish_turn(Sim *sim, HostId number, SimTime done);

/* Nobody takes it: its payload is lost. */
void process_lose_happening(Sim *sim, const NetHappening *happening);

#endif
