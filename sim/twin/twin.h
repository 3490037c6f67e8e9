/* twin.h -- A Twin is a model of a real cluster, built from pasted node lists, INFO and configuration files. It yields
 * a scenario that starts in the same state, and the input for a diagnosis of that cluster.
 *
 *   Twin twin = {0};
 *   twin_read(&twin, "nodes.txt", text, &err);     once for each text
 *   twin_finish(&twin, &err);                      sorts the nodes, and fills in what no text says
 *   twin_script(&twin, &out);                      writes the scenario (docs/howto/twin.md)
 *   twin_deinit(&twin); */
#ifndef TWIN_TWIN_H
#define TWIN_TWIN_H

#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/base/error.h"
#include "sim/base/ids.h"
#include "sim/base/placeholder.h"
#include "sim/base/text/ip.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/config/config.h"
#include "sim/config/settings.h"

#define TWIN_NODES_MAX 1000
#define TWIN_NAME_SIZE 128 /* bytes of a host name, an address or a zone, with its NUL */
#define TWIN_NO_NODE   UINT32_MAX

typedef struct TwinNode {
    char id[NODE_ID_SIZE + 1], primary[NODE_ID_SIZE + 1]; /* primary: its primary's ID, or "" */
    char host_name[TWIN_NAME_SIZE];
    char place[TWIN_NAME_SIZE]; /* the node's availability zone according to the input, or "" */
    char zone[TWIN_NAME_SIZE];  /* the node's zone in the scenario, set by twin_finish */
    /* the IPv4 or IPv6 address or name that the node announces; "": unknown */
    char ip[IP_BUS_TEXT_SIZE];
    uint16_t port, bus_port;
    /* the non-TLS port if is_tls, otherwise the TLS port; 0: none, or unknown */
    uint16_t other_port;
    bool is_tls;    /* `port` is its TLS port (tls-cluster) */
    uint16_t flags; /* FLAG_* bits, from the newest input text that lists the node */
    uint64_t epoch;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    bool has_epoch;
    bool has_keys;
    uint64_t keys;
    bool has_size; /* its INFO, or that of a replica, has the keys and the used memory */
    DataSize size;
    DataRanges ranges; /* where its data is, if its slots were measured */
    uint32_t follows;  /* index of its primary (set by twin_finish), or TWIN_NO_NODE */
    /* The input file and line that describe the node. If several do, the text with the highest epoch wins. */
    uint32_t file, line;
    uint64_t rank;
    Release release;       /* the one that is simulated */
    bool has_shard_id;     /* its line has the field shard-id, as in a nodes.conf since Redis 7.2 */
    bool is_omitted;       /* a primary that `--cluster check` left out, but that a replica names */
    bool is_unlinked;      /* a replica that reports no link to its running primary */
    bool cannot_sync;      /* a replica whose version cannot have loaded the data of its primary */
    bool lacks_masterauth; /* it has an empty one, although its shard requires a password */
    bool has_password, has_masterauth; /* its directives; false unless the twin has such a node */
    const char *cannot_write; /* "rdb" or "aof" if its INFO shows that error; otherwise NULL */
} TwinNode;

/* One side of an open slot: a node is migrating the slot to another node, or importing it from there. */
typedef struct TwinMove {
    char id[NODE_ID_SIZE + 1], other[NODE_ID_SIZE + 1]; /* `other`: the peer's ID, or "" */
    uint32_t node, to; /* after twin_finish: indexes in Twin.nodes of this node and its peer */
    uint16_t slot;
    bool importing;
    /* the input shows only the peer's side of this migration, so this side is inferred */
    bool is_guessed;
} TwinMove;

/* A directive that the scenario sets. Directives for the whole cluster precede those for single nodes. */
typedef struct TwinSetting {
    const char *name;
    char value[CONFIG_VALUE_SIZE];
    uint32_t node; /* the index of the node that gets the directive; TWIN_NO_NODE: all nodes */
} TwinSetting;

typedef struct TwinZone {
    char name[TWIN_NAME_SIZE], pattern[TWIN_NAME_SIZE]; /* pattern: a glob for its nodes, or "" */
} TwinZone;

/* A row of `kubectl get pods -o wide`. */
typedef struct TwinPod {
    char name[TWIN_NAME_SIZE], namespace_name[TWIN_NAME_SIZE]; /* only -A shows the namespace */
    IpText ip;                                                 /* "" if the pod has none */
    bool is_running;
} TwinPod;

typedef struct TwinView TwinView;           /* what one node reported (view.h) */
typedef struct TwinNote TwinNote;           /* a remark on the input (account.h) */
typedef struct TwinProblem TwinProblem;     /* an error in the input (problems.h) */
typedef struct TwinLogSpan TwinLogSpan;     /* log lines of one process (logs.h) */
typedef struct TwinDirective TwinDirective; /* a configuration line (settings.h) */

/* The three parts of the report on a twin's input: what was taken from it, what was assumed, and what was not used. */
typedef enum TwinNoteKind { TWIN_TAKEN, TWIN_ASSUMED, TWIN_UNUSED } TwinNoteKind;

/* Marks an ID, address or name in the format string of a remark for the user, so that an anonymized twin hides it. */
#define TWIN_PRIVATE(format) "\x01" format "\x02"

constexpr uint32_t TWIN_ID_HASHES = 1U << 14;
uint16_t twin_id_hash(const char *id);

typedef struct Twin {
    ARRAY_OF(TwinView) views; /* what each node reported, in the order of the input */
    ARRAY_OF(TwinNode) nodes; /* the primaries in the order of their slots, then the replicas */
    ARRAY_OF(TwinMove) moves;
    ARRAY_OF(TwinDirective) directives; /* all configuration directives, in input order */
    Text directive_lines;
    uint64_t given[BITSET_WORDS(SETTINGS_MAX)]; /* bit set of the directives that the input sets */
    ARRAY_OF(TwinSetting) settings;
    ARRAY_OF(TwinZone) zones;
    ARRAY_OF(TwinPod) pods;
    ARRAY_OF(Text) files;
    ARRAY_OF(TwinProblem) problems;
    ARRAY_OF(TwinLogSpan) log_spans;
    ARRAY_OF(TwinNote) notes;
    uint32_t reading_notes; /* how many remarks for the user were made before twin_finish */
    /* nodes that CLUSTER INFO counts but no list has; 0 if there is a CLUSTER NODES */
    uint64_t missing_nodes;
    uint16_t logged_port; /* the port of the last server start in a pasted log; 0: none */
    uint64_t epoch;
    /* 1 + the highest configEpoch that claims each slot; 0: no claim */
    uint64_t slot_epoch[SLOT_COUNT];
    uint32_t slot_node[SLOT_COUNT];
    uint16_t likely_node[TWIN_ID_HASHES]; /* by twin_id_hash: a guess that saves a search */
    Release release;                      /* the one that is simulated for most nodes */
    Release named_release;   /* by the user, for an input without a version; otherwise 0.0 */
    bool is_release_assumed; /* the input names no version */
    bool has_newer_server;   /* a real server is newer than every profile */
    /* the first text is from a live cluster, so the report on the input cites no file name or lines for it */
    bool is_live;
    /* Slotscope fetched the first input text from the servers, so it is complete */
    bool is_collected;
    /* If set, twin_read calls it now and then, with the lines of its text that it has read. */
    void (*observe)(void *state, uint32_t done, uint32_t total);
    void *observer;
    bool is_hidden; /* twin_hide has replaced the IDs, addresses and host names */
} Twin;

/* Parses a text and adds its contents to the twin. `file` is the name of the text in messages. Returns false and sets
 * *err, with file and line, if the text is damaged or does not describe a cluster. */
[[nodiscard]] bool twin_read(Twin *twin, const char *file, Slice text, Error *err);
/* Sorts the nodes and resolves their primaries and zones, after all texts are read. Returns false and sets *err if the
 * texts do not make up a cluster. */
[[nodiscard]] bool twin_finish(Twin *twin, Error *err);
/* Anonymizes the twin, after twin_finish. It replaces IDs, addresses, host names and zones; equal values stay equal. */
void twin_hide(Twin *twin);
/* Whether twin_hide gives this ID, of NODE_ID_SIZE digits, to a node. */
[[nodiscard]] bool twin_id_is_anonymous(const char *id);
void twin_script(const Twin *twin, Text *out);
/* Appends the report of what was taken from the input, assumed and not used. It is safe to print to a terminal. */
void twin_account(const Twin *twin, Text *out);
/* Appends one part (taken, assumed or unused) of the report on the input, with one sentence on each line. */
void twin_notes(const Twin *twin, TwinNoteKind kind, Text *out);
/* Appends the report's sentences on unreadable or unused input, except for input that a diagnosis does use. */
void twin_unread_notes(const Twin *twin, Text *out);
void twin_deinit(Twin *twin);
Twin *twin_create(void);
void twin_destroy(Twin *twin); /* NULL is allowed */
/* Whether a text is about a real cluster, with or without a node list, and is not a scenario. */
bool twin_text_describes_cluster(Slice text);

/* Returns whether the node is taken to be down: other nodes flag it as failing, or it has no address. */
bool twin_is_dead(const TwinNode *node);
uint32_t twin_find(const Twin *twin, const char *id); /* TWIN_NO_NODE when there is none */
/* Returns the configuration that the scenario gives to a node, including its simulated server version. */
NodeConfig twin_node_config(const Twin *twin, uint32_t node);
/* Whether the input sets this simulated directive, for any node and to any value. */
bool twin_has_directive(const Twin *twin, const char *name);
/* Whether "10.0.0.1:6379" or "host:6379" is the address of the node. */
bool twin_node_is_at(const TwinNode *node, const char *address);
/* Adds a sentence to the report that tells the user what was taken from the input, assumed or not used. */
void twin_note(Twin *twin, TwinNoteKind kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Appends the node's line of CLUSTER NODES, with its open slots, with times of 0, and without a line feed. */
void twin_node_line(const Twin *twin, uint32_t index, Text *out);
/* Appends the node list and the current epoch as a Lua string, for the option `like` of the scenario's cluster. */
void twin_nodes_literal(const Twin *twin, Text *out);

#endif
