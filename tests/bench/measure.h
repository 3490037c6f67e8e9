/* measure.h -- what all benchmarks share: CPU time, figures, and turns between two programs.
 *
 * A header alone, so that `make bench BASE=commit` can build today's benchmarks with the library of
 * an older commit by copying this folder. For the same reason the benchmarks of clusters use only
 * sim.h and the fixture. */
#ifndef BENCH_MEASURE_H
#define BENCH_MEASURE_H

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <time.h>

/* CPU time of this process: other programs on the machine count less than in wall time. */
static inline double cpu_seconds(void)
{
    struct timespec now;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

/* The most memory that this process ever had, in MiB: what `top` shows, with the trace. */
static inline double process_mebibytes(void)
{
    struct rusage usage;
    getrusage(RUSAGE_SELF, &usage);
    return (double)usage.ru_maxrss / 1024;
}

/* One line: what was measured, and the share of a target when there is one (0: none). */
static inline void figure(const char *name, double value, double target)
{
    int decimals = value < 0.1 ? 4 : value < 1 ? 3 : value < 10 ? 2 : value < 100 ? 1 : 0;
    printf("%-52s %10.*f", name, decimals, value);
    if (target > 0) printf("   %.2f of %.0f", value / target, target);
    printf("\n");
    fflush(stdout);
}

/* With the argument --turns a program says "." when a piece of work is done and waits for a line
 * before the next one: .ci/bench.sh lets two programs work in turn, so that the noise of
 * the machine hits both. */
static bool has_turns;

static inline void next_turn(void)
{
    if (!has_turns) return;
    printf(".\n");
    fflush(stdout);
    char line[8];
    if (!fgets(line, sizeof(line), stdin)) exit(1); /* who gave the turns is gone */
}

/* Takes --turns, if it is there, out of the arguments and returns how many are left. */
static inline int read_turns(int argc, char **argv)
{
    has_turns = argc > 1 && strcmp(argv[1], "--turns") == 0;
    if (!has_turns) return argc;
    memmove(argv + 1, argv + 2, (size_t)(argc - 2) * sizeof(*argv));
    next_turn();
    return argc - 1;
}

#endif
