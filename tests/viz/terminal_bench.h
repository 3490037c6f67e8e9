/* terminal_bench.h -- These functions let tests type into the window's terminal, and read what its panel draws. */
#ifndef TESTS_TERMINAL_BENCH_H
#define TESTS_TERMINAL_BENCH_H

#include "tests/viz/app_bench.h"
#include "viz/screens/run/control/terminal_state.h"

void enter_line(Bench *bench, const char *line);
void press_control(Bench *bench, uint32_t key);
const char *typed_line(const Bench *bench);
const char *node_id_of(const Bench *bench, HostId host);
const char *shown_prompt(Bench *bench);
uint32_t panel_count(const Bench *bench, const char *part); /* occurrences in the dumped panel */
Point panel_text_at(const Bench *bench, const char *start); /* in window coordinates */

#endif
