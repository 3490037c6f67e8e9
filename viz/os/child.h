/* child.h -- a piece of work in a copy of this process: what it changes is gone afterwards, but for its result. So one
 * run can go on in many ways from the same moment. */
#ifndef OS_CHILD_H
#define OS_CHILD_H

#include "sim/base/text/text.h"

typedef enum ChildEnd { CHILD_DONE, CHILD_CRASHED, CHILD_NOT_STARTED } ChildEnd;

/* Ends by itself after so many seconds on the wall. `signal_number` is of a crash. */
ChildEnd run_in_child(void (*work)(void *state, Text *result), void *state, unsigned seconds,
                      Text *result, int *signal_number);
/* For a child that allocates little: it would clear 2 MiB for each huge page that it begins. */
void child_avoid_huge_pages(void);
/* The result of `step` in a child that prints no errors; false if it crashes. */
bool child_try(bool (*step)(void *state), void *state);

#endif
