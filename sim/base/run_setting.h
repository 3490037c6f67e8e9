/* run_setting.h -- This module formats the settings of a run (--set name=value) and the command line that repeats the
 * run. It removes passwords, so that reports can include both. */
#ifndef BASE_RUN_SETTING_H
#define BASE_RUN_SETTING_H

#include "sim/base/text/text.h"

#define RUN_SETTINGS_MAX 128u

typedef struct RunSetting {
    const char *name, *value;
} RunSetting;

/* Appends "slotscope run my.lua --seed 7 --set T=5s", quoted for a shell and without passwords. `seed` may be NULL. */
void run_command_line(Text *out, const char *command, const char *path, const uint64_t *seed,
                      const RunSetting *settings, uint32_t count);
/* Whether the setting is a password, or is a text that has one. */
[[nodiscard]] bool run_setting_has_password(RunSetting setting);

#endif
