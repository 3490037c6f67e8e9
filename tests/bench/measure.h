/* measure.h -- These functions let all benchmarks measure CPU time and print their results in the same way. */
#ifndef BENCH_MEASURE_H
#define BENCH_MEASURE_H

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

/* Returns the CPU time of this process, which other programs on the machine affect less than wall time. */
static inline double cpu_seconds(void)
{
    struct timespec now;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

/* Prints one measured value, and its ratio to `target` unless that is 0. */
static inline void figure(const char *name, double value, double target)
{
    int decimals = value < 0.1 ? 4 : value < 1 ? 3 : value < 10 ? 2 : value < 100 ? 1 : 0;
    printf("%-52s %10.*f", name, decimals, value);
    if (target > 0) printf("   %.2f of %.0f", value / target, target);
    printf("\n");
    fflush(stdout);
}

#endif
