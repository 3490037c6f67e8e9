/* process_internal.h -- This header has the parts of a turn (one iteration of a server's event loop) that process.c
 * shares with the fast paths, such as quiet.c and batch.c. */
#ifndef WORLD_PROCESS_INTERNAL_H
#define WORLD_PROCESS_INTERNAL_H

#include "sim/world/world.h"

/* Returns true if the event was posted for the host's present process, not for an earlier one. */
static inline bool process_is_current(const Host *host, const Event *event)
{
    return host->process == event->b;
}

/* Returns true if the process is free to begin a turn. */
static inline bool process_can_run(const Sim *sim, const Host *host)
{
    return host->status == PROCESS_RUNNING && host->busy_until <= sim->now && !host->exiting;
}

/* Returns true if the network event is the arrival of an untraced bus message; never on a client connection. */
static inline bool process_is_bus_message(const NetHappening *happening)
{
    return happening->kind == NET_ARRIVED && (happening->payload & PAYLOAD_TAG) == PAYLOAD_MSG;
}

/* Returns the bus message in a packet's payload, traced or not, or MSG_NONE if the packet carries something else. */
static inline MsgId process_bus_message(const Sim *sim, uint64_t payload)
{
    uint32_t number = (uint32_t)(payload & UINT32_MAX);
    if ((payload & PAYLOAD_TAG) == PAYLOAD_FLIGHT) return sim->flights.items[number].msg;
    return (payload & PAYLOAD_TAG) == PAYLOAD_MSG ? number : MSG_NONE;
}

/* Returns the host's wall clock, like mstime() in redis-server. A fault may have set it wrong (clock.c). */
static inline NodeMs process_clock(const Host *host, SimTime now)
{
    return NODE_CLOCK_BASE_MS + (NodeMs)(now / SIM_MS) + (NodeMs)host->clock_ms;
}

/* Returns the NodeEnv for a call into the node. Unlike process_env, it keeps the host's fast path on (quiet.h). */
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
        .client = {false, false}, /* listed so that gcc does not zero the whole struct first */
        .log = host->log,
        .out = &sim->effects,
        .mem = sim->mem,
    };
}

/* Returns true if the turn has queued bus packets. In Redis those need another pass of the event loop, whereas replies
 * and the replication stream are written before the loop sleeps. */
static inline bool process_has_written(const Sim *sim)
{
    for (uint32_t i = 0; i < sim->effects.items.count; i++) {
        EffectKind kind = sim->effects.items.items[i].kind;
        if (kind == EFFECT_SEND || kind == EFFECT_SEND_LINK) return true;
    }
    return false;
}

/* Returns when the event loop, asleep since the end of its last turn, wakes for the next tick. */
static inline SimTime process_wakes_at(const Host *host)
{
    SimTime slept = host->busy_until, due = host->next_cron;
    SimSpan sleep = due > slept ? due - slept : 0;
    if (sleep == CRON_PERIOD) return due + TIMER_SLACK; /* no turn has run since the last tick */
    return slept + (sleep + SIM_MS - 1) / SIM_MS * SIM_MS + TIMER_SLACK;
}

static inline void process_post_cron(Sim *sim, HostId number, SimTime time)
{
    Host *host = world_host(sim, number);
    host->next_cron = time;
    queue_post(sim->queue,
               (Event){.time = time, .kind = EVENT_CRON, .a = number, .b = host->process});
}

/* Records the MSG_RECEIVED of a traced message, and makes it the cause of the records that follow. */
void process_note_arrival(Sim *sim, HostId number, uint64_t payload);
/* Posts an EVENT_WAKE, at which the process reads its inbox, if one is needed. */
void process_post_wake(Sim *sim, HostId number);
/* The three steps of a full turn: remove an entry from the inbox, process it, and carry out the effects. */
NetHappening process_take_out(Sim *sim, Host *host, uint32_t index);
void process_take_happening(Sim *sim, HostId number, const NetHappening *happening);
void process_end_turn(Sim *sim, HostId number);
/* Ends a turn after its effects: sends replies, records the server's state, and schedules its exit or next tick. */
void process_finish_turn(Sim *sim, HostId number, SimTime done);

/* Discards a network event that no process can receive, and counts its payload as lost. */
void process_lose_happening(Sim *sim, const NetHappening *happening);

#endif
