/* labels.h -- A Label is one text of the cluster figure with the nodes that it is about. labels.c finds the labels of a
 * still, and label_patterns.c finds the predicate that compares each with the simulator. */
#ifndef BEATS_LABELS_H
#define BEATS_LABELS_H

#include "sim/analysis/diagnosis/recorded/clause.h"
#include "sim/world/query/details.h"
#include "tests/beats/checks.h"

/* What the test has seen of one host while it advanced the simulator in small steps. */
typedef struct HostPast {
    HostBits followed;  /* the primaries that it has replicated */
    uint32_t most_keys; /* the most keys that it has stored */
    bool has_owned;     /* it has claimed slots */
    bool was_down;      /* it has been without a process after its first start */
    bool is_down;
    bool has_crashed;  /* its last process has exited while the host had power */
    NodeId first_node; /* 1 + its first node */
    NodeId known_as;   /* 1 + the last of its nodes that another host has known */
} HostPast;

/* The simulator's own state. Nothing here is read from a trace. */
typedef struct SimTruth {
    Sim *sim;
    TraceState state;
    HostDetails details[HOSTS_MAX];
    HostPast past[HOSTS_MAX];
    SimTime last_request; /* when a request of a workload was last seen without its reply */
    uint64_t imported[BITSET_WORDS(SLOT_COUNT)]; /* the slots that a node was seen to import */
    SimTime imported_after,
        last_frame; /* the frame before the last new one of them; the last frame */
} SimTruth;

typedef enum LabelPlace {
    PLACE_HEADER = 1, /* about the nodes of a band */
    PLACE_ZONE = 2,   /* about the nodes of a zone in a band */
    PLACE_BLOCK = 4,  /* about the group of nodes below it */
    PLACE_NODE = 8,   /* a note or an entry of the footer: about each of its nodes */
    PLACE_ARROW = 16  /* on an arrow, from the label's one node to `peer` */
} LabelPlace;

typedef struct Label {
    LabelPlace place;
    HostBits hosts;
    HostId peer;
    const uint32_t *bar; /* in a header: the slots of the bar below it, by RangeState */
} Label;

typedef enum LabelVerdict { LABEL_UNKNOWN, LABEL_FALSE, LABEL_TRUE } LabelVerdict;

/* Returns LABEL_UNKNOWN if there is no predicate for the text. */
LabelVerdict label_judge(SimTruth *truth, const Label *label, const char *text);

#endif
