/* series.h -- A Series collects the values of one measure or report over all runs of a sweep, sorted within each group
 * of settings, so that quantiles can be read from it. */
#ifndef ANALYSIS_SWEEP_SERIES_H
#define ANALYSIS_SWEEP_SERIES_H

#include "sim/analysis/sweep/results.h"

typedef struct Series {
    char *name;
    bool is_report; /* the scenario's script reported this value; it is not built in */
    ARRAY_OF(double) values;
    uint32_t in_seconds; /* how many of the values have "s" as their recorded unit */
    uint32_t *ends;      /* by combination of settings: where its values end in Series.values */
    uint32_t groups;
} Series;

typedef struct SeriesList {
    ARRAY_OF(Series) items; /* results that the script reported first, then built-in ones */
} SeriesList;

void series_read(SeriesList *list, const SweepResults *sorted, uint32_t groups);
void series_deinit(SeriesList *list);
/* Returns the sorted values of the runs with the combination of settings number `group`, and sets *count. */
const double *series_values(const Series *series, uint32_t group, uint32_t *count);
/* Returns a quantile of sorted values by nearest rank, without interpolation: for `part` 0.9, the 90th of 100. */
double series_quantile(const double *values, uint32_t count, double part);

#endif
