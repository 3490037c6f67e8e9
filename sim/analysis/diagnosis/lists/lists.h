/* lists.h -- This module turns the node lists of a real cluster into a DiagnosisInput. It is internal to
 * list_diagnosis.h.
 *
 * A list shows what one node believes. Everything else is inferred: a node runs if it has a list or another node
 * reaches it, and the network has a fault wherever a node does not reach one that runs. Each node has a host of its
 * own, so its HostId, its NodeId and its index in the twin are equal. */
#ifndef DIAGNOSIS_LISTS_H
#define DIAGNOSIS_LISTS_H

#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/analysis/diagnosis/lists/list_diagnosis.h"
#include "sim/twin/view.h"

/* A host's name is its number between two NAME_MARKs, until list_diagnosis.c inserts the real name. Real names can be
 * too long for the fixed buffers in which sentences are built. */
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
    const TwinRow *row; /* NULL if the list does not have the node */
    Belief belief;
    Contact contact;
} ListEntry;

typedef struct NodeList {
    const TwinView *view;
    NodeId reporter;    /* the node whose list this is; NODE_NONE if no node answers */
    bool is_anonymous;  /* the input does not name the reporter, so an answering node stands in */
    uint64_t newest_ms; /* the latest ping or pong, about when the list was taken; 0 if unknown */
    ListEntry *entries; /* by NodeId */
} NodeList;

typedef struct ListedNode {
    const NodeList *own; /* its own list, or NULL */
    /* `own`, or else the best list that reaches it; NULL if it does not run. */
    const NodeList *source;
    uint64_t reached_by[BITSET_WORDS(TWIN_NODES_MAX)]; /* the lists in which it answers */
    uint64_t silent_ms;                                /* the age of its oldest unanswered ping */
    AddrId prompt;     /* the address at which its list was read, or ADDR_NONE */
    bool is_replaced;  /* another node ID answers at its address */
    bool is_at_prompt; /* its address is taken from the prompt, since no list has it */
    bool has_guessed_bus_port;
    bool contradicts_table; /* it reports cluster_state:fail, but its table implies ok */
} ListedNode;

typedef struct Lists {
    const Twin *twin;
    DiagnosisInput input;
    ARRAY_OF(NodeList) items;
    ListedNode *nodes; /* by NodeId */
    NodeId node_count;
    TwinView merged; /* the only list if the input has neither CLUSTER NODES nor a nodes.conf */
    /* Open slots whose other end is unknown; `peer` is the node with the mark. */
    OpenSlotStates lone_marks;
    bool knows_timeout;
    bool has_guessed_min_replicas;
    ListDiagnosis *out;
} Lists;

void lists_init(Lists *lists, const Twin *twin, ListDiagnosis *out);
void lists_deinit(Lists *lists);
bool lists_use(const Lists *lists, const TwinView *view);
/* Finds a field of a node's INFO or CLUSTER INFO. Returns false if the input does not have it. */
bool lists_field(const Lists *lists, NodeId node, const char *name, Slice *value);
bool lists_field_is(const Lists *lists, NodeId node, const char *name, const char *value);
bool lists_number(const Lists *lists, NodeId node, const char *name, int64_t *number);
/* Gets the number of keys that the node reports in all its databases. Returns false if the input does not show it. */
bool lists_keys(const Lists *lists, NodeId node, uint64_t *keys);
/* Returns the node's entry with the highest epoch in any list, or NULL if no list has the node. */
const ListEntry *lists_newest(const Lists *lists, NodeId node);
/* Returns the union of the flags that the lists have for the node. */
uint16_t lists_flags(const Lists *lists, NodeId node);

/* Parses an address such as "10.0.0.1:6379@16379". Returns ADDR_NONE for ":0@0" and for a text that is not an address.
 * `node` may be NODE_NONE. */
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
/* The steps that infer the state from the lists; call them in this order. */
void lists_infer_state(Lists *lists);
void lists_infer_open_slots(Lists *lists);
void lists_infer_network(Lists *lists);
/* Returns the table entry that a running node has for itself. */
Belief lists_own_belief(const Lists *lists, NodeId node);

/* Whether the input shows the whole cluster, so that what it lacks does not exist: each node that answers has its own
 * CLUSTER NODES, and the silent ones cannot be a working cluster elsewhere. */
bool lists_are_complete(const Survey *survey);

void lists_find_disagreements(const Survey *survey);
/* Appends a sentence about the defect lowered-epoch if the node's own epoch is lower than in another list. */
void lists_append_lowered_epoch(const Lists *lists, NodeId node, Text *out);
void lists_find_risks(const Survey *survey);
void lists_find_remarks(const Survey *survey);
/* Returns the text of the new remark, which is valid until the next one is added. */
Text *remarks_add(Remarks *remarks, const char *id, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Appends the name of a list: "*n1*", or its place in the input if the list is anonymous. */
void lists_append_source(const Survey *survey, const NodeList *list, Text *out);
void lists_append_line(const Twin *twin, uint32_t file, uint32_t line, Text *out);
void lists_append_place(const Lists *lists, const TwinView *view, Text *out);

void lists_add_repairs(Diagnosis *diagnosis, const Survey *survey);

static inline const AddrState *lists_addr(const Lists *lists, AddrId addr)
{
    return &lists->input.state.addrs.items[addr];
}

static inline bool lists_runs(const Lists *lists, NodeId node)
{
    return lists->nodes[node].source != NULL;
}

static inline HostState *lists_host(Lists *lists, NodeId node)
{
    return &lists->input.state.hosts.items[node];
}

static inline bool list_has_links(const NodeList *list)
{
    return list->view->list == LIST_NODES;
}

static inline bool list_reaches(const NodeList *list, NodeId node)
{
    return list->entries[node].contact == CONTACT_ANSWERS;
}

/* Usage: for (EACH_LIST(list, lists)) */
#define EACH_LIST(list, lists)                                                                     \
    const NodeList *list = (lists)->items.items;                                                   \
    list < (lists)->items.items + (lists)->items.count;                                            \
    list++

#endif
