/* twin.h -- a real cluster as its texts describe it, and the scenario that starts like it.
 *
 *     Twin twin = {0};
 *     twin_read(&twin, "nodes.txt", text, &err);   once for each text
 *     twin_finish(&twin, &err);                    sorts, and fills in what no text says
 *     twin_script(&twin, &out);                    the scenario (docs/howto/twin.md)
 *     twin_deinit(&twin);
 *
 * Reading a text:
 *   paste.c            lines, without markup (markup.c) and prefixes (prefix.c)
 *   read.c             offers each line to read_nodes.c, read_check.c, read_topology.c, read_config.c and read_info.c
 *   read_prompts.c     prompts, command lines (shell_line.c) and headings; read_errors.c has errors in place of replies
 *   read_problems.c    errors in any line, also of a server log (read_log.c); problems.h keeps them
 *   logs.c             which log lines (log_line.c) are from one server, and end its faults
 *   problems_info.c    those that the fields of INFO show
 *   lines.c, tokens.c  the fields of a node line, and the elements of a nested reply
 *   address.c          IP addresses, names and ports
 *   sections.c         which node the lines are about; each section becomes a view (view.c)
 *   merge.c            the node lists of all views as one
 * Finishing:
 *   twin.c             roles, order, open slots and key counts
 *   missing.c          whether lines of a node list are missing
 *   versions.c         the profile of each node
 *   settings.c         its directives, from settings_read.c and layer.c
 *   zones.c            its zone
 *   assumptions.c      what the input leaves open
 * Writing:
 *   account.c          what was taken, assumed and not used
 *   hide.c             other IDs, addresses and host names
 *   script.c           the scenario in Lua */
#ifndef TWIN_TWIN_H
#define TWIN_TWIN_H

#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/base/error.h"
#include "sim/base/ids.h"
#include "sim/base/text/ip.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/config/config.h"
#include "sim/config/settings.h"

#define TWIN_NODES_MAX 1000
#define TWIN_NAME_SIZE 128 /* of a host name, an address or a zone, with its NUL */
#define TWIN_NO_NODE   UINT32_MAX

typedef struct TwinNode {
    char id[NODE_ID_SIZE + 1], primary[NODE_ID_SIZE + 1]; /* primary "": it follows nobody */
    char host_name[TWIN_NAME_SIZE];
    char place[TWIN_NAME_SIZE]; /* the availability zone that the text names; "" */
    char zone[TWIN_NAME_SIZE];  /* what twin_finish makes of it */
    char ip[IP_BUS_TEXT_SIZE];  /* IPv4, IPv6 or the name that it announces; "": unknown */
    uint16_t port, bus_port;
    uint16_t other_port; /* the plain port if is_tls, otherwise the TLS port; 0: none, or unknown */
    bool is_tls;         /* `port` is its TLS port (tls-cluster) */
    uint16_t flags;      /* FLAG_*; of several texts the newest */
    uint64_t epoch;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    bool has_epoch;
    bool has_keys;
    uint64_t keys;
    uint32_t follows; /* index of the primary, after twin_finish; TWIN_NO_NODE */
    /* Where it was read, and how good that text is for this node. */
    uint32_t file, line;
    uint64_t rank;
    Profile profile;
    bool is_omitted;  /* a primary that `--cluster check` left out, but that a replica names */
    bool is_unlinked; /* a replica that reports no link to its running primary */
    bool cannot_sync; /* a replica whose version cannot have loaded the data of its primary */
} TwinNode;

/* One half of a slot on its way. */
typedef struct TwinMove {
    char id[NODE_ID_SIZE + 1], other[NODE_ID_SIZE + 1]; /* other "": no text names it */
    uint32_t node, to;                                  /* indexes, after twin_finish */
    uint16_t slot;
    bool importing;
    bool is_guessed; /* only the other half stands in a text */
} TwinMove;

/* A directive of the twin. That of the cluster comes before those of single nodes. */
typedef struct TwinSetting {
    const char *name;
    char value[CONFIG_VALUE_SIZE];
    uint32_t node; /* TWIN_NO_NODE: the whole cluster */
} TwinSetting;

typedef struct TwinZone {
    char name[TWIN_NAME_SIZE], pattern[TWIN_NAME_SIZE]; /* pattern "": its nodes are listed */
} TwinZone;

typedef struct TwinView TwinView;           /* view.h */
typedef struct TwinNote TwinNote;           /* account.h */
typedef struct TwinProblem TwinProblem;     /* problems.h */
typedef struct TwinLogSpan TwinLogSpan;     /* logs.h */
typedef struct TwinDirective TwinDirective; /* settings.h */

/* The parts of the account. */
typedef enum TwinNoteKind { TWIN_TAKEN, TWIN_ASSUMED, TWIN_UNUSED } TwinNoteKind;

/* In the format of a note: an ID, address or name, which an anonymous twin leaves out. */
#define TWIN_PRIVATE(format) "\x01" format "\x02"

typedef struct Twin {
    ARRAY_OF(TwinView) views; /* in the order of the input */
    ARRAY_OF(TwinNode) nodes; /* primaries by their slots, then replicas */
    ARRAY_OF(TwinMove) moves;
    ARRAY_OF(TwinDirective) directives; /* of the input, in its order */
    Text directive_lines;
    uint64_t given[BITSET_WORDS(SETTINGS_MAX)]; /* the directives that the input sets */
    ARRAY_OF(TwinSetting) settings;
    ARRAY_OF(TwinZone) zones;
    ARRAY_OF(Text) files;
    ARRAY_OF(TwinProblem) problems;
    ARRAY_OF(TwinLogSpan) log_spans;
    ARRAY_OF(TwinNote) notes;
    uint32_t reading_notes; /* so many of them were made before twin_finish */
    uint64_t missing_nodes; /* that CLUSTER INFO counts, and an input without CLUSTER NODES lacks */
    uint16_t logged_port;   /* of the last start in a server log; 0: none */
    uint64_t epoch;
    uint64_t slot_epoch[SLOT_COUNT]; /* of the best claim so far, plus one; 0: none */
    uint32_t slot_node[SLOT_COUNT];
    Profile profile;       /* of most nodes */
    bool has_newer_server; /* than the version that its profile simulates */
    bool is_live;      /* the first text was collected by the program, so its lines are not cited */
    bool is_collected; /* that text is from the servers themselves, so nothing is cut off */
    bool is_hidden;    /* IDs, addresses and host names are others (twin_hide) */
} Twin;

/* Adds what a text says. False and *err, which names file and line, for a text that is no such
 * thing, or is damaged. `file` is what its text is called in sentences. */
bool twin_read(Twin *twin, const char *file, Slice text, Error *err);
/* When all texts are read: order, primaries, zones. False and *err when they make no cluster. */
bool twin_finish(Twin *twin, Error *err);
/* After twin_finish: other IDs, addresses, host names and zones, the same ones for the same. */
void twin_hide(Twin *twin);
void twin_script(const Twin *twin, Text *out);
/* What was taken, assumed and not used, as lines that are safe for a terminal. */
void twin_account(const Twin *twin, Text *out);
/* One part of the account, a sentence a line. */
void twin_notes(const Twin *twin, TwinNoteKind kind, Text *out);
/* The same for input that could not be read, without what only the scenario leaves out. */
void twin_unread_notes(const Twin *twin, Text *out);
void twin_deinit(Twin *twin);
Twin *twin_create(void);
void twin_destroy(Twin *twin); /* NULL is allowed */
/* Whether a text is about a real cluster, with or without a node list, and is not a scenario. */
bool twin_text_describes_cluster(Slice text);

/* A node that does not run: others believe so, or it has no address any more. */
bool twin_is_dead(const TwinNode *node);
uint32_t twin_find(const Twin *twin, const char *id); /* TWIN_NO_NODE when there is none */
/* The configuration that the scenario gives to a node; its `version` is the profile of the node. */
NodeConfig twin_node_config(const Twin *twin, uint32_t node);
/* Whether the input sets this simulated directive, for any node and to any value. */
bool twin_has_directive(const Twin *twin, const char *name);
/* Whether "10.0.0.1:6379" or "host:6379" is the address of the node. */
bool twin_node_is_at(const TwinNode *node, const char *address);
/* Adds a sentence to the account. */
void twin_note(Twin *twin, TwinNoteKind kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* The line of CLUSTER NODES for a node, times 0, its open slots at the end; without line end. */
void twin_node_line(const Twin *twin, uint32_t index, Text *out);
/* All of these lines and the current epoch, as a Lua string: the value of the option `like`. */
void twin_nodes_literal(const Twin *twin, Text *out);

#endif
