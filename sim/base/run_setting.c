/* run_setting.c -- see run_setting.h. */
#include "sim/base/run_setting.h"

#include "sim/base/quote.h"

#include <inttypes.h>

void run_command_line(Text *out, const char *command, const char *path, uint64_t seed,
                      const RunSetting *settings, uint32_t count)
{
    text_append(out, "slotscope %s ", command);
    quote_shell_path(out, path);
    text_append(out, " --seed %" PRIu64, seed);
    for (uint32_t i = 0; i < count; i++)
        quote_shell_setting(out, settings[i].name, settings[i].value);
}
