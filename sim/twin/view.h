/* view.h -- A TwinView holds what one node reported, before it is merged with the reports of other nodes. A diagnosis
 * needs the separate views to find disagreements.
 *
 * The input is divided into views: the replies that follow one prompt, one nodes.conf, or one configuration file. A
 * node can have several views, and a view need not have a node list. */
#ifndef TWIN_VIEW_H
#define TWIN_VIEW_H

#include "sim/twin/twin.h"

/* The source of a node list. Only the first two have epochs and link states. */
typedef enum TwinList {
    LIST_NONE,
    LIST_NODES,      /* CLUSTER NODES */
    LIST_NODES_CONF, /* a file: the node may not be running */
    LIST_CHECK,      /* redis-cli --cluster check */
    LIST_SHARDS,     /* CLUSTER SHARDS */
    LIST_SLOTS,      /* CLUSTER SLOTS */
} TwinList;

typedef struct TwinRange {
    uint16_t first, last;
} TwinRange;

/* One entry of a node list. */
typedef struct TwinRow {
    char id[NODE_ID_SIZE + 1], primary[NODE_ID_SIZE + 1]; /* primary "": none */
    char address[TWIN_NAME_SIZE]; /* as written, up to the first comma: "10.0.0.1:6379@16379" */
    uint32_t node;                /* index, after twin_finish; TWIN_NO_NODE for a handshake */
    uint32_t line;
    uint16_t flags; /* FLAG_* */
    bool is_connected;
    uint64_t epoch;
    uint64_t ping_sent_ms, pong_received_ms; /* Unix time; 0: none */
    uint32_t first_range, range_count;       /* in TwinView.ranges */
} TwinRow;

struct TwinView {
    uint32_t file, line; /* where it begins */
    uint32_t node; /* the node that reported it (set by twin_finish); TWIN_NO_NODE if unknown */
    /* The following fields identify the reporting node. Each is "" or 0 if the text does not give it. */
    char id[NODE_ID_SIZE + 1];
    char address[TWIN_NAME_SIZE]; /* of the prompt: "10.0.0.1:6379" */
    uint16_t port;
    Text names; /* a heading, prefix or command line, which may mention its host or port */
    Text hosts; /* the addresses and host names in its directives */

    TwinList list;
    bool is_partial; /* a command such as grep has filtered the list */
    ARRAY_OF(TwinRow) rows;
    ARRAY_OF(TwinRange) ranges;
    ARRAY_OF(TwinMove) moves; /* open slots; only the IDs, `slot` and `importing` are set */
    Text fields;              /* the lines of INFO and CLUSTER INFO: "name:value\n" */
    bool has_data;            /* the view has content other than a node list */
    bool is_silent;           /* the node did not answer a command */
    bool has_tls_cluster;
    bool is_over_tls;              /* its command line has --tls or a rediss:// address */
    uint16_t plain_port, tls_port; /* the directives port and tls-port */
    uint64_t keys, other_keys;     /* in database 0, and in the others */
    uint32_t keys_line;            /* 0: the view has no key count */
};

/* Adds `node` to the list. `address` is the word that describes its address. */
TwinRow *twin_view_add(TwinView *view, const TwinNode *node, Slice address);
/* Sets `slots`, a bit set of SLOT_COUNT bits, to the slots of a row. */
void twin_row_slots(const TwinView *view, const TwinRow *row, uint64_t *slots);
/* The value of a field of INFO or CLUSTER INFO, such as "cluster_state"; false if the view has none. */
bool twin_view_field(const TwinView *view, const char *name, Slice *value);
/* Returns a field of INFO or CLUSTER INFO as a number, or -1 if the view does not have it. */
int64_t twin_view_number(const TwinView *view, const char *name);
/* Reads the `address` of a row or a view into the address fields of `node`; false if it is no address. */
bool twin_view_address(const char *address, TwinNode *node);
/* Whether the input has a node list that is not partial. */
bool twin_has_whole_list(const Twin *twin);
/* After twin_finish: whether the input shows that the `port` of a node requires TLS. */
bool twin_port_is_tls(const Twin *twin, uint32_t node);
void twin_view_deinit(TwinView *view);

/* For twin_finish: sets the `node` of all views and rows. */
void twin_views_resolve(Twin *twin);

#endif
