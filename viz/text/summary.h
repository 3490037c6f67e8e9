/* summary.h -- A Summary collects how a run ended, for the last lines of `slotscope run`: its expectations, its reports
 * and its totals. */
#ifndef TEXT_SUMMARY_H
#define TEXT_SUMMARY_H

#include "sim/base/array.h"
#include "sim/config/release.h"
#include "sim/trace/trace.h"
#include "sim/world/workload/calls.h"
#include "viz/text/metrics.h"
#include "viz/text/printer.h"

#define SUMMARY_IDLE_SETTINGS "these settings have no effect in the simulation: "

typedef struct SummaryFailure {
    SimTime time;
    Text text;
} SummaryFailure;

typedef struct SummaryReport {
    Text name, value;
} SummaryReport;

/* The releases that the nodes have run. A zeroed Release stands for that of the trace's header. */
typedef struct SummaryReleases {
    ARRAY_OF(Release) of_host; /* a client has PRODUCT_COUNT */
    Release of_new_hosts;
    bool is_changed; /* at `changed_at`; a release that is replaced at once was never run */
    SimTime changed_at;
    ReleaseList run;
} SummaryReleases;

/* A zeroed Summary is empty, and ready to use. */
typedef struct Summary {
    uint64_t seq; /* the number of records read so far */
    SimTime end;
    uint64_t seed, events, bus_bytes; /* the caller fills in events and bus_bytes */
    uint32_t held, failed;
    bool is_lesson, is_lab; /* is_lesson is also true for a lab */

    bool chose_level; /* set by the caller: the default trace level omitted most bus messages */
    const char *idle_settings; /* set by the caller: the redis.conf directives that had no effect */
    RepeatedCalls repeated;    /* set by the caller */
    SummaryReleases releases;
    ARRAY_OF(SummaryFailure) failures;
    ARRAY_OF(SummaryReport) reports; /* the last value that the script reported for each name */
} Summary;

/* Reads the next record, which the caller has decoded. */
void summary_take(Summary *summary, const TraceRecord *record);
/* Reads the records that were added to the trace since the last call, and copies the trace's end time and seed. */
void summary_read(Summary *summary, const Trace *trace);
void summary_deinit(Summary *summary);
/* Prints the verdict on a finished run, and the rest of its summary. run->metrics must be set. */
void summary_print(const Summary *summary, const VerdictSubject *run, Printer *printer);
/* Prints only the failed expectations. */
void summary_failures(const Summary *summary, Printer *printer);

#endif
