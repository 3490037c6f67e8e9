/* draw_expect.h -- These helpers let the tests of viz/draw and viz/ui compare a draw list with its text form, and give
 * them a Ui that needs no font. */
#ifndef TESTS_DRAW_EXPECT_H
#define TESTS_DRAW_EXPECT_H

#include "viz/ui/ui.h"

/* True if the list's text form is `want`; else prints both, named by `row`. */
bool draw_is(const char *row, const DrawList *list, const char *want);
/* These count the lines of the list's text form that begin with `start`, and the occurrences of `part` in that form. */
uint32_t draw_lines(const DrawList *list, const char *start);
uint32_t draw_occurs(const DrawList *list, const char *part);
/* Returns a point inside the first text that begins with `start`. The test fails if there is none. */
Point draw_text_at(const DrawList *list, const char *start);

/* Returns the rectangle that a text covers, from its baseline to the height of capitals (0.73 em). */
Rect draw_ink(const DrawList *list, const TextMetrics *metrics, const DrawItem *text);

/* A Ui with a list of its own, plain metrics and the dark theme. */
typedef struct UiBench {
    DrawList list;
    TextMetrics metrics;
    Ui ui;
} UiBench;
void bench_init(UiBench *bench);
void bench_deinit(UiBench *bench);

#endif
