/* legible.h -- These functions check that the texts of a draw list can be read, for tests of frames and of the
 * stage. */
#ifndef TESTS_LEGIBLE_H
#define TESTS_LEGIBLE_H

#include "viz/draw/draw.h"

typedef struct Legible {
    const char *row; /* names the test case in failure messages */
    const DrawList *list;
    const TextMetrics *metrics;
    float size_least; /* the smallest font size allowed, in logical px */
    Rect may_cut;     /* where texts may end in an ellipsis */
    Rect may_leave;   /* where texts may be clipped by the edge of their panel */
} Legible;

/* Counts the texts that are too small. Like the other functions here, it prints the first that it finds. */
uint32_t legible_small(const Legible *frame);
/* Counts the texts that end in an ellipsis, or that the edge of a panel cuts. The words of servers and clients
 * (monospaced or quoted) may end in an ellipsis, because they can have any length. */
uint32_t legible_cut(const Legible *frame);
/* Counts the texts that lie under another text, or under a shape that was painted later. A single letter may lie on any
 * text, because it marks a message in flight. */
uint32_t legible_covered(const Legible *frame);

#endif
