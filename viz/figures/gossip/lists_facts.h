/* lists_facts.h -- what the lists show: their nodes, and the state of each entry. */
#ifndef GOSSIP_LISTS_FACTS_H
#define GOSSIP_LISTS_FACTS_H

#include "viz/figures/gossip/lists.h"

#define LISTS_MAX 7u

typedef struct Entry {
    EntryState state;
    HostId from;  /* the sender of the message that has added, changed or removed it; HOST_NONE */
    uint64_t seq; /* the record of that change */
    const char *part; /* what has changed */
    SimSpan left;     /* ENTRY_FORGOTTEN: until its node accepts gossip about it again; may be 0 */
    uint64_t ignored; /* ENTRY_FORGOTTEN: a HEARTBEAT record with such gossip; 0: none */
    HostId gossiper;  /* its sender */
    /* The HEARTBEAT record of a PING from its node while it was absent; 0: none. */
    uint64_t untrusted;
} Entry;

typedef struct Lists {
    Diagram *diagram;
    const FigureInput *input;
    const TraceState *state;
    HostId hosts[LISTS_MAX], subject;
    uint32_t count, total;               /* nodes with a list; all */
    Entry entries[LISTS_MAX][LISTS_MAX]; /* by list and row */
} Lists;

/* The subject and the nodes that the sentence names always get a list. */
void lists_choose_nodes(Lists *self);
void lists_find_entries(Lists *self);
NodeId lists_node_at(const Lists *self, uint32_t place);
Belief lists_belief_at(const Lists *self, uint32_t list, uint32_t row);
bool lists_shows_disk(const Lists *self, HostId host);
/* An entry has room for an address only without an ID and slots. */
bool lists_shows_stored_addresses(const Lists *self);

#endif
