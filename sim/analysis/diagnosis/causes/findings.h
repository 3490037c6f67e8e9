/* findings.h -- These functions turn a Survey into the causes and sentences of a diagnosis. Each find_ function looks
 * for one group of causes and adds them to a Findings; summarize then derives the impact and the outlook. */
#ifndef DIAGNOSIS_FINDINGS_H
#define DIAGNOSIS_FINDINGS_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/diagnosis/forecast/survey.h"

typedef struct Findings {
    const Survey *survey;
    Diagnosis *out;
    /* The nodes whose faults prevent a failover or a write. A cause about one of them explains the outage. */
    uint64_t involved[BITSET_WORDS(NODES_MAX)];
    bool is_uncertain;   /* the state does not tell whether the cluster will serve or recover */
    bool has_obstacle;   /* some cause makes requests fail or prevents a recovery, and will last */
    bool misses_replica; /* a client cannot reach a replica from which it reads */
    bool loses_keys;     /* a replica is about to copy a primary that restarted empty */
} Findings;

/* Flags for a cause of a diagnosis. PASSES: it ends by itself. LASTS: it stays until it is repaired. DECISIVE: it makes
 * requests fail or delays a recovery. */
enum { PASSES = 0, LASTS = 1, DECISIVE = 2 };

/* Builds a temporary list of nodes for findings_add, as in NODES(replica, primary). */
#define NODES(...)                                                                                 \
    (&(Nodes){.items = (NodeId[]){__VA_ARGS__},                                                    \
              .count = sizeof((NodeId[]){__VA_ARGS__}) / sizeof(NodeId)})

/* Adds a cause with a formatted sentence; `nodes` may be NULL. The returned pointer is valid until the next call. */
Cause *findings_add(Findings *findings, CauseKind kind, unsigned weight, const Nodes *nodes,
                    const char *format, ...) __attribute__((format(printf, 5, 6)));
/* Returns the cause flag DECISIVE if a fault of one of `nodes` prevents a failover or a write, and otherwise 0. */
unsigned findings_weight(const Findings *findings, const Nodes *nodes);
/* Puts the causes into their order, and gives a short form to each that has none. */
void findings_sort(Findings *findings);
void cause_deinit(Cause *cause);

/* Replaces *out with the diagnosis of the surveyed cluster: all causes, their impact on clients, and the outlook. */
void findings_collect(Diagnosis *out, const Survey *survey, const uint64_t *hosts);
/* Surveys the input, does the same and shortens the result. Then it frees the input. */
void diagnose_input(Diagnosis *out, DiagnosisInput *input, const uint64_t *hosts);
void find_failover_causes(Findings *findings);
void find_slot_causes(Findings *findings);
/* Does a running node list no owner for some slot? It then replies CLUSTERDOWN instead of MOVED. */
bool some_table_has_gap(const Survey *survey);
void find_network_causes(Findings *findings);
void find_node_causes(Findings *findings);
void find_stranded_keys(Findings *findings);
/* Adds causes for the hosts that do not run. The bit set `needed` has the hosts whose absence clients notice. */
void find_downtimes(Findings *findings, const uint64_t *hosts, const uint64_t *needed);
/* Adds causes for the nodes that pasted node lists show as not answering. `needed` has those that clients need. */
void find_silent_nodes(Findings *findings, const uint64_t *needed);
/* Adds a cause and returns true if the pasted text omits unreachable nodes, which probably own these unowned slots. */
bool find_unreached_owners(Findings *findings, const uint64_t *slots);
void find_failed_persistence(Findings *findings, NodeId node);
void find_reported_pause(Findings *findings, NodeId node);
/* Adds a cause if `node` is a replica that, if an operator promoted it, would refuse writes for min-replicas-to-write.
 * If it is a primary that refuses writes only because its replicas lag, marks the forecast as uncertain instead. */
void find_missing_replicas(Findings *findings, NodeId node);
void findings_add_sub_replica(Findings *findings, NodeId replica);
void findings_add_outsiders(Findings *findings);
void find_unmet_nodes(Findings *findings);
/* Adds a cause and returns true if pasted node lists show that this handshake of `node` has been started again. */
bool find_returning_handshake(Findings *findings, NodeId node, const HandshakeState *handshake);
bool has_returning_handshake(const Diagnosis *diagnosis);
void find_list_causes(Findings *findings);
/* Adds causes for running atomic migrations, and for open slots that only a replica marks. */
void find_list_migrations(Findings *findings);
/* Adds a cause if releases that differ can explain the causes found so far. */
void find_mixed_releases(Findings *findings);
/* Reports node lists that disagree, if the diagnosis has no other cause. Call it after all other causes are found. */
void find_unexplained_disagreement(Findings *findings);
void find_standalone(Findings *findings, const uint64_t *hosts);
/* Adds the causes that only delay a recovery. Call it late, because it depends on the causes found so far. */
void find_delays(Findings *findings);
void find_defects(Findings *findings); /* attributes the causes found to known server defects */
/* Gives the causes found their recorded data and sentences, and lists what else the nodes have recorded. */
void find_recorded(Findings *findings);
void summarize(Findings *findings);
/* These are the parts of summarize for an input with a Future. `is_explained`: a present cause is decisive. */
void correct_by_branch(Findings *findings, bool is_explained);
void summarize_branch(Findings *findings);
/* Appends to the forecast that it is only an estimate, if so, and the keys that are lost or at risk. */
void summarize_qualifications(Diagnosis *out);
bool diagnosis_has(const Diagnosis *diagnosis, CauseKind kind);
/* These two return the first such cause, or NULL. CAUSE_KIND_COUNT stands for any kind, and HOST_NONE for any host. */
const Cause *diagnosis_find_decisive(const Diagnosis *diagnosis, CauseKind kind);
Cause *diagnosis_find_about(const Diagnosis *diagnosis, CauseKind kind, HostId host);
#define FAULT_REMAINS        "Every slot is served, but the fault remains until it is repaired."
#define CLIENT_STAYS_CUT_OFF "The %s, but the client stays cut off."
/* Diagnoses a run in which none of the chosen hosts is a cluster node. */
void diagnose_standalone(Findings *findings, const uint64_t *hosts);

/* Shortens a diagnosis to three causes of each kind. The hosts of the omitted causes are added to the third. */
void diagnosis_shorten(Diagnosis *diagnosis);

/* --- parts of sentences; a result can be an argument of findings_add --- */

typedef struct Words {
    char chars[128];
} Words;

Words words_format(const char *format, ...) __attribute__((format(printf, 1, 2)));
Words words_host(const Survey *survey, HostId host); /* the name in markup, as "*n1*" */
/* Names the node by its host, or as "node 500d81aa" if no host of the run has that node. */
Words words_node(const Survey *survey, NodeId node);
Words words_hosts(const Survey *survey, const Hosts *hosts); /* as "*n1*, *n2* and 5 more" */
Words words_nodes(const Survey *survey, const Nodes *nodes);
Words words_number(uint32_t number); /* a word below ten ("two"), else digits ("13") */
Words words_capital(Words words);
Words words_slots(const uint64_t *slots); /* as "slot 5", "slots 0-999" or "1200 slots" */

#define NAME(survey, node) (words_node((survey), (node)).chars)
#define LIST(survey, list) (words_nodes((survey), (list)).chars)
/* Chooses the singular or the plural form of a verb by the length of a list. */
#define VERB(list, one, many) ((list)->count == 1 ? (one) : (many))

#endif
