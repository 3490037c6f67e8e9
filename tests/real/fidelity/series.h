/* series.h -- A Series holds runs measured on real servers and simulated runs with the same fields, so that the
 * fidelity report can judge whether each measured quantity agrees. */
#ifndef REAL_FIDELITY_SERIES_H
#define REAL_FIDELITY_SERIES_H

#include "tests/real/fidelity/samples.h"
#include "tests/real/replay/oracle.h"

#include <stdint.h>

typedef struct Series {
    cJSON *file, *again_file;
    const cJSON *runs;
    /* Further measured runs from again.json, or NULL. The median of a dozen runs is uncertain by more than the
     * tolerance of 5% of the node timeout, so the verdict includes these runs. */
    const cJSON *again;
    cJSON *ours;
    const char *profile; /* of the version that was measured */
    bool is_valkey;
    uint32_t timeout_ms, primaries, replicas;
} Series;

/* Reads the measured runs from the JSON array `list` of the oracle file, and prints a heading for the report. */
Series series_open(const char *file, const char *list);
void series_close(Series *series);
/* series_add_run begins a simulated run, and series_note records a value of the latest one. */
void series_add_run(Series *series);
void series_note(Series *series, const char *key, double value);

typedef enum Verdict {
    VERDICT_TIMES,  /* medians within 5% of the node timeout, and similar distributions */
    VERDICT_MEDIAN, /* only the median times, where the machine's speed shapes the distribution */
    VERDICT_RANGE,  /* the simulated median time lies between the fastest and slowest real run */
    VERDICT_EQUAL,  /* a count: equal medians */
    VERDICT_SHARE   /* the shares of runs with a value above 0 agree within the sampling error */
} Verdict;

typedef struct Figure {
    const char *name, *key;
    Verdict verdict;
} Figure;

/* Adds a report row for each of the quantities in `figures` that the measured runs have. */
void series_compare(const Series *series, const Figure *figures, uint32_t count,
                    FidelityReport *report);

#endif
