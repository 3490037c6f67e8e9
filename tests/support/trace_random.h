/* trace_random.h -- This module makes random but valid traces for the tests of sim/trace and sim/analysis/export. */
#ifndef SUPPORT_TRACE_RANDOM_H
#define SUPPORT_TRACE_RANDOM_H

#include "sim/base/rng.h"
#include "sim/trace/record.h"
#include "sim/trace/state/state.h"
#include "sim/trace/trace.h"

/* Generates records, each of which is valid after those generated before it. */
typedef struct TraceRandom {
    Rng rng;
    TraceState state; /* the result of applying all records so far */
    Text scratch[4];  /* holds the texts of the last record */
    uint32_t hosts_max, nodes_max;
} TraceRandom;

void trace_random_init(TraceRandom *random, uint64_t seed);
void trace_random_deinit(TraceRandom *random);
/* Returns the next record, which has already been applied to random->state. */
TraceRecord trace_random_next(TraceRandom *random);

/* Makes a trace of `count` random records, with a keyframe every `spacing` records (0: none) and a few commands. */
Trace *trace_random_make(uint64_t seed, uint32_t count, uint32_t spacing);

#endif
