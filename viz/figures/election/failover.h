/* failover.h -- A Failover describes the one failure that the election figure follows, and how far its detection and
 * election have come. All parts of that figure draw from it.
 *
 * It contains nothing later than the moment of the input's model. */
#ifndef ELECTION_FAILOVER_H
#define ELECTION_FAILOVER_H

#include "viz/figures/input/input.h"

/* The stages of one failure. A stage whose Moment has seq 0 has not been reached yet. */
typedef struct Failover {
    HostId subject;     /* the node that is silent or is being replaced; HOST_NONE: none */
    const Fault *fault; /* why the node is silent; NULL if unknown, or for a manual failover */
    Moment begin;       /* when the node stopped answering; unset in a manual failover */
    SimSpan silence;    /* how long a PING had been unanswered when PFAIL was first set */
    Moment suspected;   /* when the first primary flagged the silent node PFAIL */
    Moment failed;      /* when the first node counted a quorum of failure reports and set FAIL */
    Moment asked;       /* when the candidate started its latest election */
    Moment promoted;    /* when the candidate replaced the old primary */
    Moment recovered;   /* when the silent node answered again, instead of being replaced */
    HostId decider;     /* the first node that counted a quorum of failure reports */
    uint16_t reports;   /* how many failure reports that first quorum had */
    HostId candidate;   /* the replica that has won, asked for votes last, or will ask first */
    uint64_t epoch;     /* epoch of the candidate's latest election */
    /* The node whose failure reports are shown: the one in the figure's option `observer`, else the first that counted
     * a quorum, else the voter with the most reports. */
    HostId observer;
    /* The failure is seen from the cut-off node itself, so the figure counts the primaries that this node reaches. */
    bool is_inside;
} Failover;

Failover failover_find(const FigureInput *input);

/* Whether the fault is the exit or freeze of a process. */
static inline bool failover_is_stop(const Fault *fault)
{
    return fault->kind == FAULT_EXIT || fault->kind == FAULT_FREEZE;
}

/* Ranks how badly a slot owner has failed: 3 if it is not running, 2 if it is in the minority of a partition, 1 if it
 * is only flagged PFAIL or FAIL, else 0. A minority suspects all other nodes, so a flag alone counts least. */
int failover_severity(const Model *model, HostId host);
/* Returns the flag that `observer` has set for `host`: FLAG_FAIL, FLAG_PFAIL or 0. */
uint16_t failover_flag(const Model *model, HostId observer, HostId host);
/* The primary that a host last replicated, up to a record; HOST_NONE if there was none. */
HostId failover_primary_of(const FigureInput *input, HostId host, uint64_t seq);
/* Adds to `hosts` the voters whose failure reports about `subject` the node `observer` holds now, its own included.
 * Returns their number. */
uint32_t failover_reporters(const Model *model, HostId observer, HostId subject, uint64_t *hosts);

#endif
