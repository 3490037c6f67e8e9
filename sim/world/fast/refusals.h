/* refusals.h -- This module is a fast path for the bus connections that a tick opens to crashed nodes, which refuse
 * them.
 *
 * A node tries to connect to each crashed node in every tick: with 330 of 2,000 nodes down, that is five million
 * attempts in a simulated second. Each needs a connection, an event for the refusal, and a turn of the event loop. For
 * a quiet host (quiet.h) such a turn only removes the link and takes time. So the world keeps a list of the attempts
 * instead, gives the node placeholders for their links, and computes how long the refusals keep the process busy.
 *
 * Whenever more than that could happen, the list is *expanded* into the connections, events and inbox entries that
 * would exist without the fast path. Neither the run nor its count of events changes: see test_long_way. */
#ifndef WORLD_REFUSALS_H
#define WORLD_REFUSALS_H

#include "sim/world/world.h"

/* Handles an EFFECT_LINK_OPEN on the fast path. Returns false if the attempt needs a full connection. */
bool refusals_add(Sim *sim, HostId host, const Effect *effect);
/* Expands the host's list of attempts, and returns the link that replaces the placeholder. */
LinkId refusals_link(Sim *sim, HostId host, LinkId placeholder);

/* The calls below are only for a host with Host.is_refused. */

/* Call this at the end of a turn. It expands the list unless the host is quiet and its node has no work left. */
void refusals_end_turn(Sim *sim, HostId host);
/* Adds the refusals that precede the host's next input to its busy time. Call this before each look at its inbox. */
void refusals_advance(Sim *sim, HostId host);
/* As refusals_advance, when a network event arrives. The caller then runs its turn or appends it to the inbox. */
void refusals_on_happening(Sim *sim, const NetHappening *happening);
/* Returns true if a refusal must be handled before the first entry of the inbox, which must not be empty. */
bool refusals_come_first(const Host *host);
/* Posts an EVENT_WAKE that an expansion of the list can cancel. */
void refusals_post_wake(Sim *sim, Event wake);
void refusals_on_event(Sim *sim, const Event *event); /* EVENT_REFUSALS */
void refusals_expand(Sim *sim, HostId host);          /* call it only between two turns */

/* Expands the lists of all hosts, which makes Sim.event_count exact. Call this before a command, and before a host
 * begins to listen. */
void refusals_expand_all(Sim *sim);

#endif
