/* cluster_sample.h -- These functions answer questions about the logged state of all hosts at one moment: their roles,
 * who reaches whom, and what a write gets. They share no code with sim/analysis. */
#ifndef SENTENCES_CLUSTER_SAMPLE_H
#define SENTENCES_CLUSTER_SAMPLE_H

#include "sim/trace/observed.h"
#include "tests/sentences/runlog.h"

static inline bool sample_has_process(const HostSample *host)
{
    return host->status == PROCESS_RUNNING || host->status == PROCESS_IS_FROZEN;
}

static inline bool sample_is_voter(const HostSample *host)
{
    return host->is_primary && host->slot_count > 0;
}

static inline uint32_t quorum_of_voters(HostMask voters)
{
    return mask_count(voters) / 2 + 1;
}

/* Returns whether the node's table has a majority of primaries that it does not suspect. */
bool sample_counts_majority(const HostSample *host);
/* Returns whether the node's table has an owner for each slot, and none of them is marked FAIL. */
bool sample_is_covered(const HostSample *host);
/* Returns the node from which the host imports the slot or, without `is_importing`, to which it migrates it. */
HostId sample_open_peer(const HostSample *host, uint16_t slot, bool is_importing);
bool sample_claims(const ClusterSample *cluster, const HostSample *host, uint16_t slot);
HostId sample_listed_owner(const ClusterSample *cluster, const HostSample *host, uint16_t slot);

/* Applies the next entry of RunLog.samples. */
void cluster_step(ClusterSample *cluster);
/* Returns the state at a moment. An event whose records lie on both sides of it counts if `includes_event`. */
ClusterSample cluster_at(const RunLog *log, Moment moment, bool includes_event);
/* Returns the state before the event that has the record of this moment. */
ClusterSample cluster_before(const RunLog *log, Moment moment);

/* Returns the nodes for which `test` is true. */
HostMask cluster_select(const ClusterSample *cluster, bool (*test)(const HostSample *));
HostMask cluster_running(const ClusterSample *cluster);
HostMask cluster_blocked(const ClusterSample *cluster);
HostMask cluster_responsive(const ClusterSample *cluster); /* running, and not blocked */
/* Returns the nodes that have not been removed: those with a process, and those that another node knows. */
HostMask cluster_members(const ClusterSample *cluster);
/* Returns the nodes that have been in a cluster, and that no other node knows any more. */
HostMask cluster_removed(const ClusterSample *cluster);
HostMask cluster_replicas_of(const ClusterSample *cluster, HostId primary);
/* Returns the primaries most of whose slots another primary claims with a higher epoch. */
HostMask cluster_replaced(const ClusterSample *cluster);
/* Finds for each slot the primary, running or not, that claims it with the highest epoch. */
void cluster_owners(const ClusterSample *cluster, HostId owners[SLOT_COUNT]);

/* Returns the hosts with which this one exchanges packets in both directions. */
HostMask cluster_linked(const ClusterSample *cluster, HostId host);
/* Returns the nodes with which this one can have a bus connection. */
HostMask cluster_peers(const ClusterSample *cluster, HostId host);
/* Returns whether a responsive node is connected to a majority of the primaries in its table that are responsive. */
bool cluster_has_majority(const ClusterSample *cluster, HostId host);

/* Follows a request for a new key through its redirects, from *at, to the host where it ends. */
RequestResult cluster_request(const ClusterSample *cluster, HostId from, uint16_t slot,
                              Access access, HostId *at);
/* Returns the best result that any primary which claims the slot gives to `from`. */
RequestResult cluster_best_request(const ClusterSample *cluster, HostId from, uint16_t slot,
                                   Access access);

typedef struct UnservedSample {
    uint32_t count, paused;
    uint32_t unmapped; /* further slots that are served, but for which the client knows no node */
} UnservedSample;
/* Counts the slots that fail for `from`. A client follows its slot map, and a node asks the best primary. */
UnservedSample cluster_unserved(const ClusterSample *cluster, HostId from, Access access);

#endif
