/* sweep_settings.h -- This module finds the settings that had no effect in a sweep. It uses only the stored results, so
 * that a resumed or merged sweep gets the same answer. */
#ifndef CLI_SWEEP_SETTINGS_H
#define CLI_SWEEP_SETTINGS_H

#include "lua/host/script.h"
#include "viz/cli/sweep/runs.h"

/* Adds the settings that this run has not used to its result. */
void sweep_settings_record(const Script *script, Text *line);
/* Prints each setting that has had no effect, and returns false if there is one. A setting that a longer or a missing
 * run may still read does not count. */
[[nodiscard]] bool sweep_settings_check(const Runs *runs);

#endif
