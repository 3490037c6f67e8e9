/* run_setting.h -- the settings of a run (--set name=value), and the command that repeats it. */
#ifndef BASE_RUN_SETTING_H
#define BASE_RUN_SETTING_H

#include "sim/base/text/text.h"

#define RUN_SETTINGS_MAX 128u

typedef struct RunSetting {
    const char *name, *value;
} RunSetting;

/* Appends "slotscope run my.lua --seed 7 --set T=5s", quoted for a shell and without passwords. */
void run_command_line(Text *out, const char *command, const char *path, uint64_t seed,
                      const RunSetting *settings, uint32_t count);
/* Appends "name=value" without passwords, and returns whether it has one. */
bool run_setting_redact(Text *out, RunSetting setting);

#endif
