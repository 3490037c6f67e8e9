/* stage_bench.h -- A StageBench builds a model of any size without simulating, so that tests can draw its stage. */
#ifndef TESTS_STAGE_BENCH_H
#define TESTS_STAGE_BENCH_H

#include "viz/panels/stage/plan.h"
#include "viz/scene/scene.h"

typedef struct StageBench {
    Model model; /* without a trace */
    UiState ui;
    StagePlan plan;
    DrawList list;
    Rect rect;
    TextMetrics metrics;
} StageBench;

/* Creates `hosts` running processes n1, n2, ..., assigned round-robin to `zones` zones (0: no zones). */
void stage_bench_init(StageBench *bench, uint32_t hosts, uint32_t zones, Rect rect);
void stage_bench_deinit(StageBench *bench);
/* Makes the first `shards` hosts primaries with equal shares of the slots, and the others their replicas, distributed
 * as when a cluster is created in the usual way (protocol.md §9.11). */
void stage_bench_create(StageBench *bench, uint32_t shards);
/* Makes all nodes know each other, with all links up. It handles up to 64 hosts. */
void stage_bench_meet(StageBench *bench);
/* Cuts these hosts off from the others. */
void stage_bench_cut(StageBench *bench, const HostId *hosts, uint32_t count);
void stage_bench_kill(StageBench *bench, HostId host);

void stage_bench_plan(StageBench *bench);
void stage_bench_draw(StageBench *bench); /* calls stage_bench_plan first */

#endif
