/* terminal_bench.h -- the terminal of the window: input through events, and what its panel draws. */
#ifndef TESTS_TERMINAL_BENCH_H
#define TESTS_TERMINAL_BENCH_H

#include "tests/viz/app_bench.h"
#include "viz/app/terminal_state.h"

void enter_line(Bench *bench, const char *line);
void press_control(Bench *bench, uint32_t key);
const char *typed_line(const Bench *bench);
const char *node_id_of(const Bench *bench, HostId host);
const char *shown_prompt(Bench *bench);
uint32_t panel_count(const Bench *bench, const char *part); /* in the text form of its draw list */
Point panel_text_at(const Bench *bench, const char *start); /* in the window */

#endif
