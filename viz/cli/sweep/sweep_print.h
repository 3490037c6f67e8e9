/* sweep_print.h -- This module prints the results of a sweep to standard output. */
#ifndef CLI_SWEEP_PRINT_H
#define CLI_SWEEP_PRINT_H

#include "viz/cli/sweep/runs.h"

/* Prints the table of results, and each failed run with the command that reproduces it. `path` is that of the scenario.
 * Returns the number of failed runs. */
uint32_t sweep_print(const Runs *runs, const char *path, const char *measure);

#endif
