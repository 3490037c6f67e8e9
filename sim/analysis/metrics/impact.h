/* impact.h -- the three numbers that every summary starts with: outage, failed requests and discarded writes
 * (docs/reference/metrics.md). */
#ifndef ANALYSIS_METRICS_IMPACT_H
#define ANALYSIS_METRICS_IMPACT_H

#include "sim/analysis/metrics/metrics.h"

typedef struct ClientImpact {
    SimSpan outage;
    uint64_t failed, requests;
    uint64_t pending; /* of the failed ones: they still wait, and may yet succeed */
    uint64_t discarded, at_risk;
    bool has_requests; /* of a workload or a real client */
    bool is_open;      /* the outage has not ended */
    bool knows_writes; /* the trace records their fate */
} ClientImpact;

/* Of all clients, from the start of the run to `until`; for a Metrics of totals that is SIM_TIME_NEVER. */
ClientImpact impact_of(const Metrics *metrics, SimTime until);

/* From `since` to the end. A Metrics of totals cannot tell how many requests had failed by then, so the caller does. */
ClientImpact impact_since(const Metrics *metrics, SimTime since, uint64_t failed_before);
ClientImpact impact_of_trace(const Trace *trace, SimTime until);

/* Is there anything to report? */
bool impact_exists(const ClientImpact *impact);

/* "outage 7.1 s; 270 of 10000 requests failed; 12 writes discarded" */
void impact_append(const ClientImpact *impact, Text *out);
/* Adds the known ones to a JSON object, under their names in a sweep. */
struct cJSON;
void impact_add_json(const ClientImpact *impact, struct cJSON *object);

/* "7.1"; "0.003", so that a short outage does not read as none. */
typedef struct OutageText {
    char chars[24];
} OutageText;
OutageText impact_seconds(SimSpan outage);

#endif
