/* findings.h -- turns a survey into the causes and sentences of a diagnosis.
 *
 *   findings.c         adding a cause; names and numbers in sentences
 *   why_failover.c     why no replica takes over, or not yet
 *   why_slots.c        owners, open slots, refused writes
 *   why_network.c      partitions, firewalls, addresses
 *   why_nodes.c        processes, replication, membership
 *   why_lists.c        what only the node lists of a real cluster have
 *   why_list_writes.c  refused and paused writes in a real cluster
 *   why_list_members.c its nodes that do not know the others
 *   why_defects.c      known defects of the servers
 *   standalone.c       servers without cluster mode
 *   summary.c          impact and outlook */
#ifndef DIAGNOSIS_FINDINGS_H
#define DIAGNOSIS_FINDINGS_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/diagnosis/forecast/survey.h"

typedef struct Findings {
    const Survey *survey;
    Diagnosis *out;
    /* Nodes whose faults prevent a failover or a write: causes about them are decisive. */
    uint64_t involved[BITSET_WORDS(NODES_MAX)];
    bool is_uncertain;   /* a fault makes the outcome a matter of chance */
    bool has_obstacle;   /* a decisive cause lasts */
    bool misses_replica; /* a client cannot reach a replica from which it reads */
    bool loses_keys;     /* a replica is about to copy a primary that restarted empty */
} Findings;

enum { PASSES = 0, LASTS = 1, DECISIVE = 2 }; /* of a cause; bits */

/* The nodes of a cause, in place: NODES(replica, primary). */
#define NODES(...)                                                                                 \
    (&(Nodes){.items = (NodeId[]){__VA_ARGS__},                                                    \
              .count = sizeof((NodeId[]){__VA_ARGS__}) / sizeof(NodeId)})

/* `nodes` may be NULL. The result is valid until the next call. */
Cause *findings_add(Findings *findings, CauseKind kind, unsigned weight, const Nodes *nodes,
                    const char *format, ...) __attribute__((format(printf, 5, 6)));
bool findings_have(const Findings *findings, CauseKind kind);
/* DECISIVE if one of the nodes is involved. */
unsigned findings_weight(const Findings *findings, const Nodes *nodes);
void findings_sort(Findings *findings);

/* diagnosis.c: replaces *out with all causes, the impact and the outlook. */
void findings_collect(Diagnosis *out, const Survey *survey, const uint64_t *hosts);
void find_failover_causes(Findings *findings);
void find_slot_causes(Findings *findings);
/* Does a running node list no owner for some slot? It then replies CLUSTERDOWN instead of MOVED. */
bool some_table_has_gap(const Survey *survey);
void find_network_causes(Findings *findings);
void find_node_causes(Findings *findings);
/* Hosts that do not run. `needed` has those whose absence clients notice. */
void find_downtimes(Findings *findings, const uint64_t *hosts, const uint64_t *needed);
/* The same for node lists, which show only that a node does not answer. */
void find_silent_nodes(Findings *findings, const uint64_t *needed);
/* False unless the input omits nodes that can own these slots. */
bool find_unreached_owners(Findings *findings, const uint64_t *slots);
void find_failed_persistence(Findings *findings, NodeId node);
void find_reported_pause(Findings *findings, NodeId node);
/* For a replica that only a repair can promote, and a primary whose replicas lag. */
void find_missing_replicas(Findings *findings, NodeId node);
void findings_add_sub_replica(Findings *findings, NodeId replica);
void find_unmet_nodes(Findings *findings);
void find_list_causes(Findings *findings);
void find_unexplained_disagreement(Findings *findings); /* after all other causes */
void find_standalone(Findings *findings, const uint64_t *hosts);
/* Last, because it depends on what else was found. */
void find_delays(Findings *findings);
void find_defects(Findings *findings); /* adds no cause */
void summarize(Findings *findings);
/* A run whose chosen hosts have no cluster node. */
void diagnose_standalone(Findings *findings, const uint64_t *hosts);

/* Keeps three causes of a kind; the subjects of the others are added to the third. */
void diagnosis_shorten(Diagnosis *diagnosis);

/* --- parts of sentences; a result can be an argument of findings_add --- */

typedef struct Words {
    char chars[128];
} Words;

Words words_host(const Survey *survey, HostId host); /* "*n1*" */
Words words_node(const Survey *survey, NodeId node); /* its host; "node 500d81aa" if it is absent */
Words words_hosts(const Survey *survey, const Hosts *hosts); /* "*n1*, *n2* and 5 more" */
Words words_nodes(const Survey *survey, const Nodes *nodes);
Words words_number(uint32_t number);      /* "two", "13" */
Words words_capital(Words words);         /* "Two" */
Words words_slots(const uint64_t *slots); /* "slot 5", "slots 0-999", "1200 slots" */
Words words_address(const AddrState *addr);
Words words_about(SimSpan span); /* "6 s" */

#define NAME(survey, node) (words_node((survey), (node)).chars)
#define LIST(survey, list) (words_nodes((survey), (list)).chars)
/* The form of a verb for a list. */
#define VERB(list, one, many) ((list)->count == 1 ? (one) : (many))

#endif
