/* view.h -- A TwinView holds what one node reported, before it is merged with the reports of other nodes. A diagnosis
 * needs the separate views to find disagreements.
 *
 * The input is divided into views: the replies that follow one prompt, one nodes.conf, or one configuration file. A
 * node can have several views, and a view need not have a node list. */
#ifndef TWIN_VIEW_H
#define TWIN_VIEW_H

#include "sim/config/profile.h"
#include "sim/twin/twin.h"

/* Where a node list comes from. Only CLUSTER NODES and nodes.conf have epochs and link states. */
typedef enum TwinList {
    LIST_NONE,
    LIST_NODES,      /* CLUSTER NODES */
    LIST_NODES_CONF, /* a nodes.conf, whose node may not be running */
    LIST_CHECK,      /* redis-cli --cluster check */
    LIST_SHARDS,     /* CLUSTER SHARDS */
    LIST_SLOTS,      /* CLUSTER SLOTS */
} TwinList;

typedef struct TwinRange {
    uint16_t first, last;
} TwinRange;

/* One entry of a node list. */
typedef struct TwinRow {
    char id[NODE_ID_SIZE + 1], primary[NODE_ID_SIZE + 1]; /* primary: its primary's ID, or "" */
    char address[TWIN_NAME_SIZE]; /* as written, up to the first comma: "10.0.0.1:6379@16379" */
    uint32_t node; /* index in Twin.nodes (set by twin_finish); TWIN_NO_NODE for a handshake */
    uint32_t line;
    uint16_t flags; /* the node's FLAG_* bits */
    bool is_connected;
    uint64_t epoch;
    uint64_t ping_sent_ms, pong_received_ms; /* Unix time; 0: none */
    uint32_t first_range, range_count; /* the node's slot ranges, as a part of TwinView.ranges */
} TwinRow;

struct TwinView {
    uint32_t file, line; /* the input file and line at which this node's output begins */
    uint32_t node; /* index of the node whose output this view holds; TWIN_NO_NODE if unknown */
    /* The ID of the node whose output this is. The next fields hold further clues to it; each is "" or 0 if unknown. */
    char id[NODE_ID_SIZE + 1];
    char address[TWIN_NAME_SIZE]; /* from redis-cli's prompt or options: "10.0.0.1:6379" */
    uint16_t port;
    /* a heading, line prefix or command line, which may mention the node's host or port */
    Text names;
    Text hosts; /* the addresses and host names in the node's directives, such as bind */

    TwinList list;
    bool is_partial; /* a command such as grep has filtered the node list */
    ARRAY_OF(TwinRow) rows;
    ARRAY_OF(TwinRange) ranges;
    ARRAY_OF(TwinMove) moves; /* the list's open slots; only IDs, `slot` and `importing` are set */
    Text fields;              /* the lines of INFO and CLUSTER INFO: "name:value\n" */
    bool has_data;            /* the node's output has more than a node list, such as INFO */
    bool is_silent;           /* the node did not answer a command */
    bool has_password, has_empty_masterauth; /* by its directives */
    bool has_tls_cluster;
    bool is_over_tls;              /* redis-cli was run with --tls or a rediss:// address */
    uint16_t plain_port, tls_port; /* the directives port and tls-port */
    uint64_t keys, other_keys; /* the number of keys in database 0, and in all other databases */
    uint32_t keys_line;        /* the input line that gives the number of keys; 0: none */
};

/* Appends `node` to the view's node list. `address` is its address as the input spells it. */
TwinRow *twin_view_add(TwinView *view, const TwinNode *node, Slice address);
/* Sets `slots`, a bit set of SLOT_COUNT bits, to the slots of a row. */
void twin_row_slots(const TwinView *view, const TwinRow *row, uint64_t *slots);
/* The value of a field of INFO or CLUSTER INFO, such as "cluster_state"; false if the view has none. */
bool twin_view_field(const TwinView *view, const char *name, Slice *value);
/* Returns the release that the view's INFO shows. Its major number is 0 if there is none. */
Release twin_view_release(const TwinView *view);
/* Returns a field of INFO or CLUSTER INFO as a number, or -1 if the view does not have it. */
int64_t twin_view_number(const TwinView *view, const char *name);
/* Parses an address such as "10.0.0.1:6379@16379" into the address fields of `node`. Returns false if it is invalid. */
bool twin_view_address(const char *address, TwinNode *node);
/* Returns whether the input has a node list that no command such as grep has filtered. */
bool twin_has_whole_list(const Twin *twin);
/* After twin_finish: whether the input shows that the `port` of a node requires TLS. */
bool twin_port_is_tls(const Twin *twin, uint32_t node);
void twin_view_deinit(TwinView *view);

/* Determines which node of the twin each view comes from, and each row describes. twin_finish calls it. */
void twin_views_resolve(Twin *twin);

#endif
