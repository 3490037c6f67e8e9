/* lists.h -- node lists as a source of facts; the inside of list_diagnosis.h.
 *
 * A list shows what one node believes. Everything else is inferred: a node runs if it has a list or another node
 * reaches it, and the network has a fault wherever a node does not reach one that runs. Each node has a host of its
 * own, so its HostId, its NodeId and its index in the twin are equal.
 *
 *   lists.c                 chooses one list for each reporting node, and reads its rows
 *   lists_addresses.c       where each node listens, and what it announces
 *   lists_facts.c           processes, and the tables of nodes without a list
 *   lists_open_slots.c      open slots
 *   lists_network.c         network faults
 *   lists_disagreements.c   where the lists differ
 *   lists_complete.c        whether the input shows the whole cluster
 *   lists_risks.c           risks
 *   lists_remarks.c         assumptions and limits
 *   why_lists.c             the causes that only lists have, with why_list_writes.c and why_list_members.c
 *   repair_lists.c          repairs, which repair_proposal.c puts into words
 *   list_problems.c         errors in the input that the lists do not explain
 *   list_collection.c       the commands that collect what is missing
 *   list_diagnosis.c        all of these in order, and the names in the result */
#ifndef DIAGNOSIS_LISTS_H
#define DIAGNOSIS_LISTS_H

#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/analysis/diagnosis/lists/list_diagnosis.h"
#include "sim/twin/view.h"

/* The name of a host is its number between two of these, until list_diagnosis.c replaces it. Real names can be longer
 * than the buffers of sentences. */
#define NAME_MARK '\x1F'

/* What a list says about its link to a node. */
typedef enum Contact {
    CONTACT_UNLISTED,
    CONTACT_ANSWERS,
    CONTACT_SILENT,    /* a link is open or opening, but pings get no answer */
    CONTACT_CLOSED,    /* `disconnected`, or flagged in a list without link states */
    CONTACT_NO_ADDRESS /* `noaddr` */
} Contact;

typedef struct ListEntry {
    const TwinRow *row; /* NULL: unlisted */
    Belief belief;
    Contact contact;
} ListEntry;

typedef struct NodeList {
    const TwinView *view;
    NodeId reporter;    /* NODE_NONE: no node answers */
    bool is_anonymous;  /* the input does not name the reporter, so an answering node stands in */
    uint64_t newest_ms; /* the latest ping or pong: about when the list was taken; 0: unknown */
    ListEntry *entries; /* by NodeId */
} NodeList;

typedef struct ListedNode {
    const NodeList *own; /* NULL: it has no list */
    const NodeList
        *source; /* `own`, or else the best list that reaches it; NULL: it does not run */
    uint64_t reached_by[BITSET_WORDS(TWIN_NODES_MAX)]; /* the lists in which it answers */
    uint64_t silent_ms;                                /* the age of its oldest unanswered ping */
    AddrId prompt;                                     /* where its list was read; ADDR_NONE */
    bool is_replaced;                                  /* another node ID answers at its address */
    bool is_at_prompt;                                 /* no list has its present address */
    bool has_guessed_bus_port;
    bool contradicts_table; /* it reports cluster_state:fail, but its table implies ok */
} ListedNode;

typedef struct Lists {
    const Twin *twin;
    Facts facts;
    ARRAY_OF(NodeList) items;
    ListedNode *nodes; /* by NodeId */
    NodeId node_count;
    TwinView merged; /* the only list if the input has neither CLUSTER NODES nor a nodes.conf */
    OpenSlotStates
        lone_marks; /* whose other end is unknown; `peer` is the node that has the mark */
    bool knows_timeout;
    bool has_guessed_min_replicas;
    ListDiagnosis *out;
} Lists;

void lists_init(Lists *lists, const Twin *twin, ListDiagnosis *out);
void lists_deinit(Lists *lists);
bool lists_use(const Lists *lists, const TwinView *view);
/* A field of INFO or CLUSTER INFO of a node; false if the input has none. */
bool lists_field(const Lists *lists, NodeId node, const char *name, Slice *value);
bool lists_field_is(const Lists *lists, NodeId node, const char *name, const char *value);
bool lists_number(const Lists *lists, NodeId node, const char *name, int64_t *number);
/* The number of keys that the node itself reports, in all databases; false if the input has none. */
bool lists_keys(const Lists *lists, NodeId node, uint64_t *keys);
/* The entry with the highest epoch; NULL if no list has the node. */
const ListEntry *lists_newest(const Lists *lists, NodeId node);
/* The flags that any list has for the node. */
uint16_t lists_flags(const Lists *lists, NodeId node);

/* "10.0.0.1:6379@16379"; ADDR_NONE for ":0@0" and for a text that is no address. `node` may be NODE_NONE. */
AddrId lists_read_address(Lists *lists, const char *text, NodeId node);
void lists_find_addresses(Lists *lists);
/* Why clients may not reach a node at the address in its own line. */
typedef enum AddressDoubt {
    DOUBT_NONE,
    DOUBT_PROMPT, /* its list was read at another IP */
    DOUBT_RANGE   /* that address is private, unlike those of its peers */
} AddressDoubt;
AddressDoubt lists_doubt_own_address(const Lists *lists, NodeId node);
bool lists_has_ip(const Lists *lists, AddrId addr);
/* In this order. */
void lists_infer_facts(Lists *lists);
void lists_infer_open_slots(Lists *lists);
void lists_infer_network(Lists *lists);
/* What a node that runs believes about itself. */
Belief lists_own_belief(const Lists *lists, NodeId node);

/* Whether the input shows the whole cluster, so that what it lacks does not exist: each node that answers has its own
 * CLUSTER NODES, and the silent ones cannot be a working cluster elsewhere. */
bool lists_are_complete(const Survey *survey);

void lists_find_disagreements(const Survey *survey);
/* why_defects.c: a sentence, if the node's own epoch is lower than in another list. */
void lists_append_lowered_epoch(const Lists *lists, NodeId node, Text *out);
void lists_find_risks(const Survey *survey);
void lists_find_remarks(const Survey *survey);
/* Returns the text of the new remark, which is valid until the next one is added. */
Text *remarks_add(Remarks *remarks, const char *id, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* "*n1*", or "line 3 of nodes.txt" for an anonymous list. */
void lists_append_source(const Survey *survey, const NodeList *list, Text *out);
void lists_append_line(const Twin *twin, uint32_t file, uint32_t line, Text *out);
void lists_append_place(const Lists *lists, const TwinView *view, Text *out);

void lists_add_repairs(Diagnosis *diagnosis, const Survey *survey);

static inline const AddrState *lists_addr(const Lists *lists, AddrId addr)
{
    return &lists->facts.state.addrs.items[addr];
}

static inline bool lists_runs(const Lists *lists, NodeId node)
{
    return lists->nodes[node].source != NULL;
}

static inline HostState *lists_host(Lists *lists, NodeId node)
{
    return &lists->facts.state.hosts.items[node];
}

static inline bool list_has_links(const NodeList *list)
{
    return list->view->list == LIST_NODES;
}

static inline bool list_reaches(const NodeList *list, NodeId node)
{
    return list->entries[node].contact == CONTACT_ANSWERS;
}

/* `for (EACH_LIST(list, lists))` */
#define EACH_LIST(list, lists)                                                                     \
    const NodeList *list = (lists)->items.items;                                                   \
    list < (lists)->items.items + (lists)->items.count;                                            \
    list++

#endif
