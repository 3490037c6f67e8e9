/* refusals.h -- a short way for the connection attempts of a tick that crashed nodes will refuse.
 *
 * A node tries to connect to each crashed node in every tick: with 330 of 2,000 nodes down, that is five million
 * attempts in a simulated second. Each has a connection, an event for the refusal, and a turn of the event loop. For a
 * quiet host (quiet.h) such a turn only removes the link and takes time. So the world keeps a list of the attempts
 * instead, gives the node placeholders for their links, and computes how long the refusals keep the process busy.
 *
 * Whenever more than that could happen, the list is *expanded* into the connections, events and inbox entries that
 * the long way has at that moment. Nothing here changes what happens, nor the count of events: see test_long_way. */
#ifndef WORLD_REFUSALS_H
#define WORLD_REFUSALS_H

#include "sim/world/world.h"

/* EFFECT_LINK_OPEN. False: the attempt needs a real connection. */
bool refusals_add(Sim *sim, HostId host, const Effect *effect);
/* The real link of a placeholder; the list is expanded for it. */
LinkId refusals_link(Sim *sim, HostId host, LinkId placeholder);

/* The calls below are only for a host with Host.is_refused. */

/* A turn has ended: the list is expanded unless the host is quiet and its node has no work left. */
void refusals_end_turn(Sim *sim, HostId host);
/* Books the refusals that come before the host's next input. Called before each look at its inbox. */
void refusals_advance(Sim *sim, HostId host);
/* The same when `happening` arrives. The caller then runs its turn or appends it to the inbox. */
void refusals_on_happening(Sim *sim, const NetHappening *happening);
/* Whether a refusal waits before the first entry of the inbox, which must not be empty. */
bool refusals_come_first(const Host *host);
/* Posts an EVENT_WAKE that an expansion can take back. */
void refusals_post_wake(Sim *sim, Event wake);
void refusals_on_event(Sim *sim, const Event *event); /* EVENT_REFUSALS */
void refusals_expand(Sim *sim, HostId host);          /* between two turns */

/* Before a command, and before a host begins to listen. Afterwards Sim.event_count is exact. */
void refusals_expand_all(Sim *sim);

#endif
