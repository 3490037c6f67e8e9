/* lists_read.h -- These functions read from the trace what lists.c draws: the nodes whose tables of known nodes
 * (*lists*) are shown, and the state of each entry. */
#ifndef GOSSIP_LISTS_READ_H
#define GOSSIP_LISTS_READ_H

#include "viz/figures/gossip/lists.h"

#define LISTS_MAX 7u

typedef struct Entry {
    EntryState state;
    HostId from;  /* sender of the message that added, changed or removed the entry, or HOST_NONE */
    uint64_t seq; /* the record at which the entry was added, changed or removed */
    const char *part; /* what changed in the entry, such as "slots"; it labels the message */
    /* For a forgotten node, the time until gossip about it is accepted again; may be 0. */
    SimSpan left;
    uint64_t ignored; /* a HEARTBEAT whose gossip about the forgotten node was ignored, or 0 */
    HostId gossiper;  /* the sender of the heartbeat whose gossip was ignored */
    /* The record of a PING that the listed node sent before the table's owner knew it; 0 if there is none. */
    uint64_t untrusted;
} Entry;

typedef struct Lists {
    Diagram *diagram;
    const FigureInput *input;
    const TraceState *state;
    HostId hosts[LISTS_MAX], subject;
    uint32_t count, total;               /* nodes whose tables are drawn; all nodes of the figure */
    Entry entries[LISTS_MAX][LISTS_MAX]; /* [a][b]: the entry for node b in the table of node a */
} Lists;

/* Chooses the nodes whose tables are drawn, always including self->subject and those that the beat's sentence names. */
void lists_choose_nodes(Lists *self);
void lists_find_entries(Lists *self);
NodeId lists_node_at(const Lists *self, uint32_t place);
Belief lists_belief_at(const Lists *self, uint32_t list, uint32_t row);
bool lists_shows_disk(const Lists *self, HostId host);
/* Whether the nodes' tables show addresses. An entry has room for one only if it shows neither an ID nor slots. */
bool lists_shows_stored_addresses(const Lists *self);

#endif
