/* failover.h -- A Failover describes the one failure that the election figure follows, and how far its detection and
 * election have come. All parts of that figure draw from it.
 *
 * It contains nothing later than the moment of the input's model. */
#ifndef ELECTION_FAILOVER_H
#define ELECTION_FAILOVER_H

#include "viz/figures/input/input.h"

/* A Moment whose seq is 0 has not happened yet. */
typedef struct Failover {
    HostId subject;     /* the node that is silent or is being replaced; HOST_NONE: none */
    const Fault *fault; /* why the subject is silent; NULL if unknown, or for a manual failover */
    Moment begin;       /* the subject fell silent; unset in a manual failover */
    SimSpan silence;    /* how long a PING had been unanswered at `suspected` */
    Moment suspected;   /* the first primary flagged the subject PFAIL */
    Moment failed;      /* the first node has counted a quorum of failure reports */
    Moment asked;       /* the candidate's latest election has started */
    Moment promoted;    /* the candidate has replaced the subject */
    Moment recovered;   /* the subject answered again, instead of being replaced */
    HostId decider;     /* the node that counted the quorum at `failed` */
    uint16_t reports;   /* how many failure reports the decider counted */
    HostId candidate;   /* the replica that has won, has asked last or will ask first */
    uint64_t epoch;     /* epoch of the election at `asked` */
    /* The node whose failure reports are shown: the option `observer`, the decider, or the voter with the most
     * reports. */
    HostId observer;
    /* The observer is the subject itself, so the figure counts the primaries that it reaches. */
    bool is_inside;
} Failover;

Failover failover_find(const FigureInput *input);

/* Whether the fault stops a process. */
static inline bool failover_is_stop(const Fault *fault)
{
    return fault->kind == FAULT_EXIT || fault->kind == FAULT_FREEZE;
}

/* Returns the flag that `observer` has set for `host`: FLAG_FAIL, FLAG_PFAIL or 0. */
uint16_t failover_flag(const Model *model, HostId observer, HostId host);
/* The primary that a host last replicated, up to a record; HOST_NONE if there was none. */
HostId failover_primary_of(const FigureInput *input, HostId host, uint64_t seq);
/* Adds to `hosts` the voters whose failure reports about the subject the observer holds now, its own
 * included. Returns their number. */
uint32_t failover_reporters(const Model *model, HostId observer, HostId subject, uint64_t *hosts);

#endif
