/* skip.h -- This function reports a check that cannot run on this machine, so that it is counted as skipped. */
#ifndef SUPPORT_SKIP_H
#define SUPPORT_SKIP_H

#include <stdio.h>

/* Prints the line that tests/run.py counts as a skip. */
static inline void test_skip(const char *check, const char *reason)
{
    printf("\nSKIP: %s: %s\n", check, reason);
}

#endif
