/* live_bench.h -- These functions let tests drive the run screen, a lesson or a lab as a user does. */
#ifndef TESTS_LIVE_BENCH_H
#define TESTS_LIVE_BENCH_H

#include "tests/viz/app_bench.h"

void live_bench_open(Bench *bench, const char *path); /* 1280x720, seed 1; shows no screen yet */
void live_bench_open_key_by_key(Bench *bench);        /* free play, without atomic migration */
void live_bench_pass(Bench *bench, uint32_t wall_ms); /* first finishes a pending replay */
bool live_bench_offers(Bench *bench, uint32_t action);
void live_bench_click(Bench *bench, uint32_t action, int64_t argument);
void live_bench_enter(Bench *bench, const char *line); /* types it, then lets 300 ms pass */
bool live_bench_draws(Bench *bench, const char *words);
bool live_bench_has_output(Bench *bench, const char *words); /* anywhere in the terminal */
bool live_bench_is_legible(Bench *bench);

#endif
