/* run_command.c -- see run_command.h. */
#include "sim/sweep/run_command.h"

#include "sim/base/quote.h"

#include <inttypes.h>

void run_command_append(const char *verb, const char *path, uint64_t seed, const SweepPlan *plan,
                        uint32_t group, Text *out)
{
    SweepSetting setting;
    Text word = {0};
    text_append(out, "slotscope %s ", verb);
    quote_shell_path(out, path);
    text_append(out, " --seed %" PRIu64, seed);
    for (uint32_t i = 0; plan_setting(plan, &plan->groups.items[group], i, &setting); i++) {
        text_clear(&word);
        text_append(&word, "%s=%s", setting.name, setting.value);
        text_append(out, " --set ");
        quote_shell(out, slice_of(text_chars(&word)));
    }
    text_deinit(&word);
}
