/* run_setting.c -- This file formats the --set settings and the command line of a run, without passwords. */
#include "sim/base/run_setting.h"

#include "sim/base/text/quote.h"
#include "sim/base/text/redact.h"

#include <inttypes.h>

void run_command_line(Text *out, const char *command, const char *path, const uint64_t *seed,
                      const RunSetting *settings, uint32_t count)
{
    text_append(out, "slotscope %s ", command);
    quote_shell_path(out, path);
    if (seed) text_append(out, " --seed %" PRIu64, *seed);
    for (uint32_t i = 0; i < count; i++) {
        Text shown = {0};
        run_setting_redact(&shown, settings[i]);
        text_append(out, " --set ");
        quote_shell(out, slice_of(text_chars(&shown)));
        text_deinit(&shown);
    }
}

bool run_setting_redact(Text *out, RunSetting setting)
{
    Text text = {0};
    uint32_t start = out->size;
    text_append(&text, "%s=%s", setting.name, setting.value);
    redact_argument(out, &(Slice){text.chars, text.size}, 0);
    bool has_secret = strcmp(text_chars(out) + start, text_chars(&text)) != 0;
    text_deinit(&text);
    return has_secret;
}
