/* samples.h -- This module compares samples of real and simulated measurements, and prints the fidelity report's rows.
 * It may use floating point, because it only reports on runs and is no part of one. */
#ifndef REAL_FIDELITY_SAMPLES_H
#define REAL_FIDELITY_SAMPLES_H

#include "sim/base/array.h"

typedef struct Samples {
    ARRAY_OF(double) values;
} Samples;

void samples_add(Samples *samples, double value);
void samples_deinit(Samples *samples);
double samples_median(Samples *samples); /* 0 if empty; sorts the samples in place */
/* Two-sample Kolmogorov-Smirnov test: the probability of a distance at least as large when both
 * come from one distribution (asymptotic formula with the small-sample correction of Stephens). */
double samples_ks(Samples *a, Samples *b);

/* Counts the rows of the fidelity report, one for each compared quantity, and those that failed. */
typedef struct FidelityReport {
    int rows, failed;
} FidelityReport;
void report_heading(const char *text);
void report_row(FidelityReport *report, const char *what, const char *real, const char *ours,
                bool ok, const char *rule);

#endif
