/* lists_read.h -- These functions read from the trace what lists.c draws: which nodes get a list, and the state of
 * each entry. */
#ifndef GOSSIP_LISTS_READ_H
#define GOSSIP_LISTS_READ_H

#include "viz/figures/gossip/lists.h"

#define LISTS_MAX 7u

typedef struct Entry {
    EntryState state;
    HostId from;  /* sender of the message that added, changed or removed the entry, or HOST_NONE */
    uint64_t seq; /* the record of that change */
    const char *part; /* what has changed */
    /* ENTRY_FORGOTTEN: time until gossip about the node is accepted again; may be 0. */
    SimSpan left;
    uint64_t ignored; /* ENTRY_FORGOTTEN: a HEARTBEAT record whose gossip was ignored; 0: none */
    HostId gossiper;  /* the sender of that heartbeat */
    /* The HEARTBEAT record of a PING from the entry's node while it was not listed; 0 if there is none. */
    uint64_t untrusted;
} Entry;

typedef struct Lists {
    Diagram *diagram;
    const FigureInput *input;
    const TraceState *state;
    HostId hosts[LISTS_MAX], subject;
    uint32_t count, total;               /* nodes that get a list; all nodes of the figure */
    Entry entries[LISTS_MAX][LISTS_MAX]; /* by list and row */
} Lists;

/* The subject and the nodes that the sentence names always get a list. */
void lists_choose_nodes(Lists *self);
void lists_find_entries(Lists *self);
NodeId lists_node_at(const Lists *self, uint32_t place);
Belief lists_belief_at(const Lists *self, uint32_t list, uint32_t row);
bool lists_shows_disk(const Lists *self, HostId host);
/* Whether entries show addresses. An entry has room for an address only if it shows neither an ID nor slots. */
bool lists_shows_stored_addresses(const Lists *self);

#endif
