/* series.h -- the numbers of a sweep by measure and group of settings. */
#ifndef ANALYSIS_SWEEP_SERIES_H
#define ANALYSIS_SWEEP_SERIES_H

#include "sim/analysis/sweep/results.h"

typedef struct Series {
    char *name;
    bool is_report; /* the script's own */
    ARRAY_OF(double) values;
    uint32_t *ends; /* by group: where its values end in `values`, which are sorted within it */
    uint32_t groups;
} Series;

typedef struct SeriesList {
    ARRAY_OF(Series) items; /* reports first, in the order in which they first appear */
} SeriesList;

void series_read(SeriesList *list, const SweepResults *sorted, uint32_t groups);
void series_deinit(SeriesList *list);
/* The values of a group, sorted. */
const double *series_values(const Series *series, uint32_t group, uint32_t *count);
/* A value that is there: of 100 the 90th for 0.9. */
double series_quantile(const double *values, uint32_t count, double part);

#endif
