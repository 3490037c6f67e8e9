/* child.h -- These functions run a piece of work in a forked child process, and return only its result. The child's
 * changes are discarded, so one run can be continued in many ways from the same moment. */
#ifndef OS_CHILD_H
#define OS_CHILD_H

#include "sim/base/text/text.h"

typedef enum ChildEnd { CHILD_DONE, CHILD_CRASHED, CHILD_NOT_STARTED } ChildEnd;

/* Runs `work` in a child, which is ended after `seconds` of real time, and on Linux also when its parent ends.
 * After a crash, *signal_number is the signal. */
ChildEnd run_in_child(void (*work)(void *state, Text *result), void *state, unsigned seconds,
                      Text *result, int *signal_number);
/* Turns off transparent huge pages. In a child that allocates little, zeroing 2 MiB for each new page wastes time. */
void child_avoid_huge_pages(void);
/* Runs `step` in a child that prints no errors, and returns its result; false if the child crashes. */
bool child_try(bool (*step)(void *state), void *state);

#endif
