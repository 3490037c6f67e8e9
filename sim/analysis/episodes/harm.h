/* harm.h -- This header declares what the files that assess the harm of a run share. */
#ifndef ANALYSIS_EPISODES_HARM_H
#define ANALYSIS_EPISODES_HARM_H

#include "sim/analysis/episodes/internal.h"
#include "sim/analysis/facts/availability.h"

#define CONFIRM_TIME SIM_SEC /* a shorter change gets no episode of its own */

/* The input for assessing the moment that has just been read. */
typedef struct Assessment {
    Episodes *episodes;
    CauseQuery query;
    bool has_lasted;    /* nothing has changed for a while, so even a large cluster is diagnosed */
    HostId from;        /* the client that is worst off, or a node that stands for one */
    Availability slots; /* what that sender gets */
    /* Set by obstacle_find: the hosts at which requests fail, or because of which others refuse them. */
    HostBits roots;
    /* Also set by obstacle_find: the question that has found the obstacle, or WHY_COUNT; and its subjects. */
    CauseQuestion question;
    HostBits subjects;
} Assessment;

/* Use as for (EACH_RANGE(range, assessment)). */
#define EACH_RANGE(range, assessment)                                                              \
    const ServiceRange *range = (assessment)->slots.ranges.items;                                  \
    (range) < (assessment)->slots.ranges.items + (assessment)->slots.ranges.count;                 \
    (range)++

/* Returns the last assessment up to a moment. */
const Harm *harm_at(const Episodes *self, Moment moment);
/* Returns the assessment between two moments that has held longest, or NULL if there is none. */
const Harm *harm_longest(const Episodes *self, Moment begin, Moment end);
Stretch harm_period(const Episodes *self, const Harm *harm);
bool harm_is_aftermath(const Episodes *self); /* requests may still suffer from a past outage */
/* Returns whether all slots are served, but clients have not recovered since some were not. */
bool harm_follows_outage(const Episodes *self, const Harm *harm);
/* Returns whether that is so in the first seconds, which need no obstacle of their own. */
bool harm_is_recovery(const Episodes *self, const Harm *harm);
bool harm_has_same_share(const Harm *a, const Harm *b); /* within five points */
bool harm_is_routine(CauseForm form);                   /* every failover has this obstacle */

static inline bool harm_is_same_cause(const RecordedCause *a, const RecordedCause *b)
{
    return a->form == b->form && hosts_equal(&a->data.who, &b->data.who) &&
           hosts_equal(&a->data.other, &b->data.other);
}

static inline bool harm_is_unexplained(const Harm *harm)
{
    return (harm->is_felt || harm->slots > 0) && harm->obstacle.form == RECORDED_NONE;
}

/* Returns what keeps requests from being served; its form is RECORDED_NONE if that is unknown. */
RecordedCause obstacle_find(Assessment *self);
/* Returns the harm's obstacle as the nodes report it in a later state. Its form is RECORDED_NONE if it has ended. */
RecordedCause obstacle_confirm(const Harm *harm, const TraceState *state);
/* Returns whether the sentence of an earlier obstacle is still true, although the harm's may be about further hosts. */
bool obstacle_holds(const Harm *harm, const TraceState *state, const RecordedCause *earlier);
/* Returns the replicas with a majority that wait for their election or its votes, with their primaries as `other`. */
Clause obstacle_find_candidates(const Harm *harm, const TraceState *state);
/* Returns why writes are at risk, or else the primaries that have lost their replicas. */
RecordedCause obstacle_find_risk(Assessment *self, bool has_outage);
/* Returns whether the obstacle is an open import whose slot has no working owner in the importer's table, so that the
 * importer refuses all requests (protocol.md §9.8). */
bool obstacle_stops_importer(const TraceState *state, const RecordedCause *obstacle);
const char *obstacle_reason(CauseForm form); /* its clause for a verdict, or "" */
const HostBits *obstacle_culprits(const RecordedCause *obstacle);

Blame blame_outage(const Assessment *self, const RecordedCause *obstacle);
/* Returns whether a fault that a harm is blamed on is behind its obstacle, and not only behind further slots. */
bool blame_has_caused(const Episodes *self, const Harm *harm, const Fault *fault);

/* Data that a primary had when it failed, and that its replicas lacked. */
typedef struct DataLoss {
    const Fault *failure;
    HostId primary, successor; /* the successor is HOST_NONE without a failover */
    uint64_t count;            /* of writes or keys */
} DataLoss;

/* The causes of lost data, or of data at risk. */
typedef struct LossBlame {
    const Fault *failure;      /* the fault that has taken the data away; NULL if it is unknown */
    Blame faults;              /* that fault, and those that had kept the data from the replicas */
    HostBits wrong_masterauth; /* the replicas that could not log in */
    bool is_risk;              /* the data is not lost for good */
} LossBlame;

/* Returns the causes of the run's main loss, whose event is `loss` or NULL, or else those of its data at risk. */
LossBlame blame_loss(const Episodes *self, const RunEvent *loss);
void blame_add_to_loss(const Episodes *self, const Fault *fault, LossBlame *blame);
/* Adds what has kept the data from the replicas, and returns whether there is anything. */
bool replication_blame(const Episodes *self, const DataLoss *loss, LossBlame *blame);
/* Returns whether the replica's link is up now, and no fault holds it up. */
bool replication_is_current(const Episodes *self, HostId replica);
/* Returns the host that `replica` has replicated after record `seq`, or HOST_NONE. */
HostId replication_primary_at(const Episodes *self, HostId replica, uint64_t seq);

#endif
