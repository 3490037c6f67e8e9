/* impact.h -- This module computes and formats the three numbers with which every summary starts: the outage, the
 * failed requests and the discarded writes (docs/reference/metrics.md). */
#ifndef ANALYSIS_METRICS_IMPACT_H
#define ANALYSIS_METRICS_IMPACT_H

#include "sim/analysis/metrics/metrics.h"

typedef struct ClientImpact {
    SimSpan outage;
    uint64_t failed, requests;
    uint64_t pending; /* requests counted as failed that still wait, and could yet succeed */
    uint64_t discarded, at_risk, lost_keys, keys_at_risk;
    SimSpan unserved;  /* the time in which some slot was not served (unserved.h) */
    uint64_t evicted;  /* keys; not in the trace, so the caller sets it from the simulation */
    bool is_unserved;  /* some slot is still not served */
    bool has_requests; /* a workload or a real client has sent requests */
    bool is_open;      /* the outage has not ended */
    bool knows_writes; /* the trace records which acknowledged writes are lost or may be */
    bool knows_keys;   /* it records the same for keys */
} ClientImpact;

/* Returns the impact on all clients up to `until`, which must be SIM_TIME_NEVER if `metrics` keeps only totals. */
ClientImpact impact_of(const Metrics *metrics, SimTime until);

/* Returns the impact from `since` to the end. The caller passes the number of requests that had failed before `since`,
 * because a Metrics that keeps only totals does not know it. */
ClientImpact impact_since(const Metrics *metrics, SimTime since, uint64_t failed_before);
ClientImpact impact_of_trace(const Trace *trace, SimTime until);

/* Returns whether slots were unserved for clearly longer than clients have noticed, as in a run without requests. */
bool impact_is_unnoticed(const ClientImpact *impact);
/* Returns the outage, or the time with unserved slots if that went unnoticed. */
SimSpan impact_downtime(const ClientImpact *impact);

/* Returns whether there is anything to report: requests, unserved slots, or writes or keys that are lost or may be. */
bool impact_exists(const ClientImpact *impact);
/* Returns whether there was an outage, a failed request, an unserved slot, or data that is lost, evicted or at risk. */
bool impact_is_harmful(const ClientImpact *impact);

/* Appends a line such as "outage 7.1 s; 270 of 10000 requests failed; 12 writes discarded". */
void impact_append(const ClientImpact *impact, Text *out);
/* Adds the outage, failed requests and losses, if the trace has them, to a JSON object, as a sweep names them. */
struct cJSON;
void impact_add_json(const ClientImpact *impact, struct cJSON *object);

/* An outage in seconds, such as "7.1". A short one has three decimals ("0.003"), so that it does not read as zero. */
typedef struct OutageText {
    char chars[24];
} OutageText;
OutageText impact_seconds(SimSpan outage);

#endif
