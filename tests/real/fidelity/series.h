/* series.h -- runs of real servers, our runs with the same fields, and a verdict about each figure. */
#ifndef REAL_FIDELITY_SERIES_H
#define REAL_FIDELITY_SERIES_H

#include "tests/real/fidelity/samples.h"
#include "tests/real/replay/oracle.h"

#include <stdint.h>

typedef struct Series {
    cJSON *file, *again_file;
    const cJSON *runs;
    /* A median of a dozen runs is uncertain by more than the 5% of T that is asked for. So where again.json
     * has more runs, the verdict is about all. NULL: it has none. */
    const cJSON *again;
    cJSON *ours;
    const char *profile; /* of the version that was measured */
    bool is_valkey;
    uint32_t timeout_ms, primaries, replicas;
} Series;

/* The runs are the list `list` of this file. Prints the heading. */
Series series_open(const char *file, const char *list);
void series_close(Series *series);
/* Begins one of our runs, and gives a field to the last one. */
void series_add_run(Series *series);
void series_note(Series *series, const char *key, double value);

typedef enum Verdict {
    VERDICT_TIMES, /* ms: the medians within 5% of T, and the distributions alike */
    VERDICT_MEDIAN, /* ms: the medians only, where the speed of the machine shapes the distribution */
    VERDICT_RANGE, /* ms: our median lies between the fastest and the slowest real run */
    VERDICT_EQUAL, /* a count: equal medians */
    VERDICT_SHARE  /* in how many runs it is above 0: equal within the error of the measurement */
} Verdict;

typedef struct Figure {
    const char *name, *key;
    Verdict verdict;
} Figure;

/* A row for each figure that the measured runs have. */
void series_compare(const Series *series, const Figure *figures, uint32_t count,
                    FidelityReport *report);

#endif
