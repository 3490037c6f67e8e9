/* nodes.h -- These functions find the node that an ID, an address or a line of CLUSTER NODES refers to, so that the
 * terminal can show a badge with its name. They are private to viz/terminal. */
#ifndef TERMINAL_NODES_H
#define TERMINAL_NODES_H

#include "sim/twin/twin.h"
#include "viz/terminal/internal.h"

#define NO_BADGE ((TerminalBadge){HOST_NONE, SHARD_NONE, false})
#define ELLIPSIS "\xE2\x80\xA6"

/* The address on which the server of a host listens; NULL for a client. */
const AddrState *terminal_server_address(const Model *model, HostId host);
/* Returns the current node ID of a host; empty if it has none. */
Slice terminal_host_id(const Model *model, HostId host);
/* These return the host that has or had the ID, or that has the address; HOST_NONE if there is none. */
HostId terminal_host_with_id(const Model *model, Slice id);
HostId terminal_host_at(const Model *model, Slice address);

/* Returns a host's badge, the label that shows its name, shard and role, as they are now. */
TerminalBadge terminal_badge(const TerminalModel *terminal, HostId host);
/* Returns the name label of a host, styled as a primary of its shard at the time of the output `block`. */
TerminalBadge terminal_primary_badge(const TerminalModel *terminal, const TerminalBlock *block,
                                     HostId host);
/* Appends a node's badge (name label) to a text. The badge is shown, but is left out when the text is copied. */
void terminal_add_badge(const TerminalModel *terminal, TerminalBadge badge, StyledText *text);
void terminal_add_short_id(Slice id, TerminalStyle style, StyledText *text);

typedef struct ListedNode {
    TwinNode node;
    TerminalBadge badge;
    uint32_t slot_count;
    uint32_t open_count;
    TwinMove open; /* the first slot that the node is importing or migrating */
    bool is_connected;
    uint32_t flags_at, times_at, times_end; /* where flags and ping/pong times are in the line */
} ListedNode;

/* Parses a line of CLUSTER NODES. Returns false for any other line. */
bool terminal_listed_node(const TerminalModel *terminal, const TerminalBlock *block, Slice line,
                          ListedNode *listed);

#endif
