/* run_setting.c -- This file formats the --set settings and the command line of a run, without passwords. */
#include "sim/base/run_setting.h"

#include "sim/base/text/password_search.h"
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
        Text text = {0}, shown = {0};
        text_append(&text, "%s=%s", settings[i].name, settings[i].value);
        redact_argument(&shown, &(Slice){text.chars, text.size}, 0);
        text_append(out, " --set ");
        quote_shell(out, slice_of(text_chars(&shown)));
        text_deinit(&text);
        text_deinit(&shown);
    }
}

bool run_setting_has_password(RunSetting setting)
{
    Slice value = slice_of(setting.value);
    return password_in_assignment(slice_of(setting.name), value) || password_in_text(value);
}
