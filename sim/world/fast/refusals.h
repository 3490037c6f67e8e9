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

/* Notes a bus connection that will be refused, without opening it. Returns false if it must be simulated in full. */
bool refusals_add(Sim *sim, HostId host, const Effect *effect);
/* Returns the real link for a placeholder that the fast path gave the node, after opening the skipped connections. */
LinkId refusals_link(Sim *sim, HostId host, LinkId placeholder);

/* The functions below require a host whose refused connections are on the fast path (Host.is_refused). */

/* Call at the end of a turn. If the host has other work, the connections that the fast path skipped are opened. */
void refusals_end_turn(Sim *sim, HostId host);
/* Charges the host the CPU time for the refused connections before its next input. Call before reading its inbox. */
void refusals_advance(Sim *sim, HostId host);
/* Charges the host for the refused connections before this network event, which the caller must then run or enqueue. */
void refusals_on_happening(Sim *sim, const NetHappening *happening);
/* Returns true if a refused connection must be handled before the first entry of the inbox, which must not be empty. */
bool refusals_come_first(const Host *host);
/* Posts an EVENT_WAKE as a timer, so that it can be cancelled if the host's connection attempts leave the fast path. */
void refusals_post_wake(Sim *sim, Event wake);
void refusals_on_event(Sim *sim, const Event *event); /* handles EVENT_REFUSALS */
/* Leaves the fast path: opens the host's connections to crashed nodes after all. Call it only between two turns. */
void refusals_expand(Sim *sim, HostId host);

/* Opens, for all hosts, the connections to crashed nodes that the fast path has skipped, which makes the count of
 * events exact. Call this before a Command is executed, and before a host begins to listen. */
void refusals_expand_all(Sim *sim);

#endif
