/* quiet.h -- This module runs shortened turns for a server whose only work is to answer the cluster bus. It exists only
 * for speed: test_long_way runs the same clusters with Sim.long_way, in which no host becomes quiet, and compares the
 * traces.
 *
 * Nearly all turns of a large cluster are a PING, a PONG or a tick at a server without clients. In a full turn,
 * process.c asks the server, its clients, persistence, replication, logs and open slots whether they have work. When a
 * full turn leaves no work, the host is *quiet*: until process_env is next called for it, its turns involve only its
 * Node. A message then costs a third less time in a cluster of 300 nodes, and a fifth less in one of 10. */
#ifndef WORLD_QUIET_H
#define WORLD_QUIET_H

#include "sim/world/world.h"

/* Makes the host quiet if the full turn that has just ended left no work. */
void quiet_begin(Sim *sim, Host *host);
/* Runs a short turn for a bus message or a refused connection, at a host whose process can run. Returns false if a full
 * turn is needed. */
bool quiet_take(Sim *sim, const NetHappening *happening);
/* The two halves of quiet_take for a bus message. `env` must refer to Host.facts. */
bool quiet_step(Sim *sim, const NetHappening *happening, NodeEnv *env);
void quiet_end_turn(Sim *sim, HostId host, NodeEnv *env);
/* Runs a short turn for a tick for which the event loop has woken. Returns false if a full turn is needed. */
bool quiet_tick(Sim *sim, HostId host);

/* Bypasses the queue for an event at `time` if that would be the next one: advances the clock, counts the event, and
 * returns true. The caller must then run the event at once. */
static inline bool quiet_jump(Sim *sim, SimTime time)
{
    if (sim->light.queue || sim->samples_load) return false; /* these may have earlier work */
    if (time > sim->until || queue_next_time(sim->queue) <= time) return false;
    sim->now = time;
    sim->event_count++;
    return true;
}

#define QUIET_HOSTS_MAX 256 /* in a larger cluster, nearly every tick has work */

/* Runs EVENT_CRON and the following EVENT_CRON_WAKE in one step if the tick has no work. Returns false if the event
 * must be run normally. */
bool quiet_pass_tick(Sim *sim, const Event *event);
static inline bool quiet_may_pass(const Sim *sim, const Event *event)
{
    return event->kind == EVENT_CRON && !sim->light.queue && !sim->samples_load &&
           sim->hosts.count < QUIET_HOSTS_MAX;
}

#endif
