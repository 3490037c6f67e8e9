/* shard_copies.h -- This module determines what is lost when one node of a shard replaces its data with that of
 * another.
 *
 * A replica copies whatever its primary has (protocol.md §10.2), and so does a primary that has lost its slots
 * (§6.10). The causes of a diagnosis and the stakes of a repair ask this module, which
 * reads the copies from a simulator, from a trace, or from the INFO of real servers. Key counts alone cannot show that
 * one copy contains another, so it also compares the replication IDs and offsets (§10.3). */
#ifndef DIAGNOSIS_SHARD_COPIES_H
#define DIAGNOSIS_SHARD_COPIES_H

#include "sim/analysis/diagnosis/causes/findings.h"

/* When one node (erased) copies another (kept), a CopyVerdict says whether the erased node loses data. */
typedef enum CopyVerdict {
    COPY_CONTAINED, /* nothing shows that the kept copy lacks data */
    /* With these verdicts, the kept copy may lack some data. */
    COPY_UNCOMPARED,   /* the input lacks the data to compare the two nodes */
    COPY_SUCCESSOR,    /* the kept node has replaced the erased one, which is down */
    COPY_MAY_BE_OLD,   /* the kept node is a replica that is unfit for election, as by stale data */
    COPY_ON_DISK,      /* the kept node is down, and may restart without its data */
    COPY_OF_STRANGER,  /* another node ID answers at the address of the kept node */
    COPY_DISCONNECTED, /* the kept node lost its link to the erased one before that failed */
    COPY_DELETED,      /* the kept node has all writes of the erased one, but fewer keys */
    /* With the remaining verdicts, the erased node can have the only copy of some data. */
    COPY_RESTARTED, /* the kept node has restarted since the other one, which is down, last answered */
    COPY_EMPTY,
    COPY_SMALLER,
    COPY_DIVERGED /* the erased copy has writes that are not in the history of the kept one */
} CopyVerdict;

typedef struct CopyComparison {
    NodeId kept, erased;
    CopyVerdict verdict;
} CopyComparison;

/* Gets the number of keys that the node has, or would load from its disk. Returns false if that is unknown. */
bool shard_copy_keys(const Survey *survey, NodeId node, uint64_t *keys);
bool shard_copy_is_empty(const Survey *survey, NodeId node); /* false if the count is unknown */
/* Returns whether `node` has newer data than `other`, a replica of the same primary. Sets *is_tie if undecidable. */
bool shard_copy_is_newer(const Survey *survey, NodeId node, NodeId other, bool *is_tie);
/* Returns the node whose data this node will copy once it is connected, or NODE_NONE if it keeps its own data. */
NodeId shard_copy_source(const Survey *survey, NodeId node);
/* Returns whether a node of a real cluster does not answer, but may still have its keys in memory. */
bool shard_copy_may_be_frozen(const Survey *survey, NodeId node);
/* Returns the seconds for which the replica's link has been down, or 0 if its primary's failure accounts for them. */
int64_t shard_copy_disconnected_s(const Survey *survey, NodeId replica, NodeId primary);

CopyComparison shard_copy_compare(const Survey *survey, NodeId kept, NodeId erased);

static inline bool shard_copy_is_unique(CopyComparison comparison)
{
    return comparison.verdict >= COPY_RESTARTED;
}

/* Returns whether the node is a replica, disconnected from its running primary, with the only copy of some data. */
bool shard_copy_is_isolated(const Survey *survey, NodeId node);

/* Appends one sentence about what the erased node can lose by copying the kept one. */
void shard_copy_append_loss(const Survey *survey, CopyComparison comparison, Text *out);
/* For each disconnected replica with the only copy of some data, adds a warning to the first cause that names it. */
void shard_copies_warn(Findings *findings);

#endif
