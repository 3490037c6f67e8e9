/* quiet.h -- short turns for a server that has nothing to do but to answer the cluster bus.
 *
 * What a turn is, process.c says. Nothing here changes what happens: test_long_way runs
 * the same clusters with Sim.long_way, in which no host becomes quiet, and compares the traces.
 *
 * Nearly all turns of a large cluster are a PING, a PONG or a tick at a server without clients. In
 * each of them process.c asks the server, its clients, persistence, replication, logs and open
 * slots whether they have something to do. When a whole turn has left nothing to do, the host is
 * *quiet*, and until somebody calls process_env for it again only its node has a part in a turn. In
 * a cluster of 300 nodes a message costs a third less time, in one of 10 nodes a fifth. */
#ifndef WORLD_QUIET_H
#define WORLD_QUIET_H

#include "sim/world/world.h"

/* After a whole turn: makes the host quiet if nothing is left to do. */
void quiet_begin(Sim *sim, Host *host);
/* The turn of a message or of a refused connection at a host that can run. False: it needs a whole turn. */
bool quiet_take(Sim *sim, const NetHappening *happening);
/* The two halves of quiet_take for a message. `env` has Host.facts. */
bool quiet_step(Sim *sim, const NetHappening *happening, NodeEnv *env);
void quiet_end_turn(Sim *sim, HostId host, NodeEnv *env);
/* The turn of a tick for which the event loop has woken. False: it needs a whole turn. */
bool quiet_tick(Sim *sim, HostId host);

/* If an event at `time` would be the next one, the clock moves there and the event is counted: the
 * caller runs it at once, and it needs no place in the queue. */
static inline bool quiet_jump(Sim *sim, SimTime time)
{
    if (sim->light.queue || sim->samples_load) return false; /* they may have work before */
    if (time > sim->until || queue_next_time(sim->queue) <= time) return false;
    sim->now = time;
    sim->event_count++;
    return true;
}

#define QUIET_HOSTS_MAX 256 /* of more nodes each has something to do in nearly every tick */

/* EVENT_CRON and the EVENT_CRON_WAKE that follows it, in one go, if the tick has nothing to do.
 * False: run the event. */
bool quiet_pass_tick(Sim *sim, const Event *event);
static inline bool quiet_may_pass(const Sim *sim, const Event *event)
{
    return event->kind == EVENT_CRON && !sim->light.queue && !sim->samples_load &&
           sim->hosts.count < QUIET_HOSTS_MAX;
}

#endif
