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

/* Lets the host's next turns skip all but the cluster bus, if the turn that has just ended left no other work. */
void quiet_begin(Sim *sim, Host *host);
/* Handles a bus message or a refused connection in a turn that skips clients, persistence and replication. The process
 * must be free to run. Returns false if a full turn is needed. */
bool quiet_take(Sim *sim, const NetHappening *happening);
/* The next two process one bus message, and end the turn, at a server with no other work. `env` must use Host.facts. */
bool quiet_step(Sim *sim, const NetHappening *happening, NodeEnv *env);
void quiet_end_turn(Sim *sim, HostId host, NodeEnv *env);
/* Runs a cron tick that involves only the cluster protocol. Returns false if the server needs a full turn. */
bool quiet_tick(Sim *sim, HostId host);

/* Saves posting an event for `time` if it would be the next in the queue anyway: advances the clock, counts the event,
 * and returns true. The caller must then do the event's work at once. */
static inline bool quiet_jump(Sim *sim, SimTime time)
{
    /* timing-only requests or a sample of the load could be due before `time` */
    if (sim->light.queue || sim->samples_load) return false;
    if (time > sim->until || queue_next_time(sim->queue) <= time) return false;
    sim->now = time;
    sim->event_count++;
    return true;
}

#define QUIET_HOSTS_MAX 256 /* from this cluster size on, too few cron ticks are idle to skip */

/* Skips an idle cron tick in one step instead of two events. Returns false if the event must be run normally. */
bool quiet_pass_tick(Sim *sim, const Event *event);
static inline bool quiet_may_pass(const Sim *sim, const Event *event)
{
    return event->kind == EVENT_CRON && !sim->light.queue && !sim->samples_load &&
           sim->hosts.count < QUIET_HOSTS_MAX;
}

#endif
