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

/* The loop of list_collection.c prints this like a field of INFO: a primary's keys in slots that it does not own. */
#define HIDDEN_KEYS_FIELD "hidden_keys"

/* The allowance for pasted times, which are rounded and were not read at one moment. */
#define LISTS_TOLERANCE_S 2

/* What a pasted node list says about the link from the node that printed it to one listed node. */
typedef enum Contact {
    CONTACT_UNLISTED,
    CONTACT_ANSWERS,
    CONTACT_SILENT, /* a link is open or opening, but pings get no answer */
    CONTACT_CLOSED, /* the link is `disconnected`, or the node is flagged as failing in a list without link states */
    CONTACT_NO_ADDRESS /* the node has the flag `noaddr` */
} Contact;

typedef struct ListEntry {
    const TwinRow *row; /* the node's line in the pasted list; NULL if the list lacks the node */
    Belief belief;
    Contact contact;
} ListEntry;

typedef struct NodeList {
    const TwinView *view;
    NodeId reporter;    /* the node that printed this list; NODE_NONE if no node answers */
    bool is_anonymous;  /* it is unknown which node printed the list, so `reporter` is a guess */
    uint64_t newest_ms; /* the list's latest ping or pong time, about when it was printed; or 0 */
    ListEntry *entries; /* what the list says about each node, by NodeId */
} NodeList;

typedef struct ListedNode {
    const NodeList *own; /* the list that this node has printed, or NULL */
    /* The pasted list used as this node's table: its own, else that of a node that reaches it; NULL if it is down. */
    const NodeList *source;
    uint64_t reached_by[BITSET_WORDS(TWIN_NODES_MAX)]; /* the lists that show this node reachable */
    uint64_t silent_ms; /* the age of the oldest ping to this node that is unanswered */
    AddrId prompt;      /* where its list was taken, by its prompt or its pod; or ADDR_NONE */
    const TwinPod *pod; /* its row in the table of pods, or NULL */
    bool has_moved;     /* no list reaches it, and the pods show that its listed address is stale */
    bool is_replaced;   /* another node ID answers at this node's address */
    bool is_at_prompt;  /* its address is taken from `prompt`, not from a list */
    bool has_guessed_bus_port;
    bool contradicts_table; /* the node reports cluster_state:fail, but its list implies ok */
} ListedNode;

typedef struct Lists {
    const Twin *twin;
    DiagnosisInput input;
    ARRAY_OF(NodeList) items;
    ListedNode *nodes; /* what the lists show about each node, by NodeId */
    NodeId node_count;
    TwinView merged; /* a list pieced together, if the input has no CLUSTER NODES or nodes.conf */
    /* Open slots whose migration partner is unknown. Each `peer` is instead the node that has the slot open. */
    OpenSlotStates lone_marks;
    bool is_isolated; /* there are more than two nodes, and no list reaches another node */
    bool
        uses_pods; /* the input has a table of pods, whose addresses are those that nodes announce */
    bool knows_timeout;
    bool has_guessed_min_replicas;
    ListDiagnosis *out;
} Lists;

void lists_init(Lists *lists, const Twin *twin, ListDiagnosis *out);
void lists_deinit(Lists *lists);
bool lists_use(const Lists *lists, const TwinView *view);
/* Returns the latest ping or pong time in a node list, which is about when it was printed; 0 if it has none. */
uint64_t lists_newest_time(const TwinView *view);
/* Returns whether the ping times prove that the node which printed this CLUSTER NODES has printed a later one. */
bool lists_have_newer(const Lists *lists, const TwinView *view);
/* Finds a field of a node's INFO or CLUSTER INFO. Returns false if the input does not have it. */
bool lists_field(const Lists *lists, NodeId node, const char *name, Slice *value);
bool lists_field_is(const Lists *lists, NodeId node, const char *name, const char *value);
bool lists_number(const Lists *lists, NodeId node, const char *name, int64_t *number);
/* Returns the node's release, else the first one in the input. Its major number is 0 if there is none. */
Release lists_release(const Lists *lists, NodeId node);
/* Returns the release that the node itself reports. Its major number is 0 if the input does not show it. */
Release lists_own_release(const Lists *lists, NodeId node);
/* Returns whether the input has the count of hidden keys of every primary. */
bool lists_count_hidden_keys(const Lists *lists);
/* Gets the number of keys that the node reports in all its databases. Returns false if the input does not show it. */
bool lists_keys(const Lists *lists, NodeId node, uint64_t *keys);
/* Returns the entry about the node that has the highest epoch in any pasted node list, or NULL if none has the node. */
const ListEntry *lists_newest(const Lists *lists, NodeId node);
/* Returns the union of the flags (such as `fail`) that the pasted node lists show for the node. */
uint16_t lists_flags(const Lists *lists, NodeId node);

/* Parses an address such as "10.0.0.1:6379@16379". Returns ADDR_NONE for ":0@0" and for a text that is not an address.
 * `node` may be NODE_NONE. */
AddrId lists_read_address(Lists *lists, const char *text, NodeId node);
void lists_find_addresses(Lists *lists);
/* Why clients may be unable to reach a node at the address in its `myself` line of CLUSTER NODES. */
typedef enum AddressDoubt {
    DOUBT_NONE,
    DOUBT_PROMPT, /* the operator queried the node at another IP than the one that it reports */
    DOUBT_RANGE   /* the node reports a private IP, but its peers are all in another range */
} AddressDoubt;
AddressDoubt lists_doubt_own_address(const Lists *lists, NodeId node);
bool lists_has_ip(const Lists *lists, AddrId addr);
/* Returns whether a node other than `except` has the IP and the client port of the address. */
bool lists_is_taken(const Lists *lists, AddrId addr, NodeId except, bool must_run);
/* Sets ListedNode.pod. Call it before lists_find_addresses, and lists_find_moved_nodes after that. */
void lists_match_pods(Lists *lists);
void lists_find_moved_nodes(Lists *lists);
/* Returns whether the pod is not running, or a connection to its address has failed. */
bool lists_pod_is_down(const Lists *lists, const TwinPod *pod);
/* Returns whether the pod belongs to another workload than the nodes, so that its status says nothing about them. */
bool lists_pod_is_unrelated(const Lists *lists, const TwinPod *pod);
/* Returns whether the pod runs a node of this cluster at a new address, which the operator has not yet queried. */
bool lists_is_new_pod(const Lists *lists, const TwinPod *pod);
/* The stages that infer the state of the cluster from the pasted node lists; call them in this order. */
void lists_infer_state(Lists *lists);
void lists_infer_open_slots(Lists *lists);
void lists_infer_network(Lists *lists);
/* Returns whether the primary has been started since its replica lost the link. */
bool lists_has_restarted_alone(const Lists *lists, NodeId primary, NodeId replica);
/* Returns whether the primary has just restarted with the data of its replica, which is already fetching a copy. */
bool lists_copies_reloaded_primary(const Lists *lists, NodeId replica, NodeId primary);
/* Returns the table entry that a running node has for itself. */
Belief lists_own_belief(const Lists *lists, NodeId node);

/* Returns whether the input shows the whole cluster, so that a node or slot that it lacks does not exist. Each node
 * that answers must have its own CLUSTER NODES, and the others must be unable to form a working cluster elsewhere. */
bool lists_are_complete(const Survey *survey);
/* Returns whether the nodes that no list reaches may well be running, so that nothing may assume that they are down. */
bool lists_doubt_silence(const Lists *lists);

void lists_find_disagreements(const Survey *survey);
/* Appends a sentence about the defect lowered-epoch, if the node reports an epoch below that in other lists. */
void lists_append_lowered_epoch(const Lists *lists, NodeId node, Text *out);
/* Adds one warning against `--cluster fix` if a cause is an open slot, unless the version is known to be safe. Pasted
 * text does not show on which node the keys are, so nothing else rules the defect out. Call it after all causes. */
void lists_warn_of_fix(Diagnosis *diagnosis, const Twin *twin);
void lists_find_risks(const Survey *survey);
void lists_find_remarks(const Survey *survey);
/* Adds a remark to a diagnosis. Returns its text for the caller to extend, valid until the next remark is added. */
Text *remarks_add(Remarks *remarks, const char *id, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Appends the name of the node that printed a list, such as "*n1*", or else the list's place in the input. */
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

/* Writes into *out how an operator can collect the missing state. `survey` is NULL if there is no usable node list. */
void list_collection_write(Collection *out, const Twin *twin, const Survey *survey);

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

static inline bool list_reaches_any(const Lists *lists, const NodeList *list)
{
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (node != list->reporter && list_reaches(list, node)) return true;
    }
    return false;
}

/* Usage: for (EACH_LIST(list, lists)) */
#define EACH_VIEW(view, twin)  EACH_ITEM(TwinView, view, &(twin)->views)
#define EACH_LIST(list, lists) EACH_ITEM(NodeList, list, &(lists)->items)

#endif
