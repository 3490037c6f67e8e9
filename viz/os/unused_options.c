/* unused_options.c -- reports options that were given but have no effect; see unused_options.h. */
#include "viz/os/unused_options.h"

#include "viz/os/report.h"

static const struct {
    const char *text;
    const OptionId *options; /* terminated by OPTION_COUNT */
} reasons[] = {
#define UNUSED(name, text, ...) {text, (const OptionId[]){__VA_ARGS__, OPTION_COUNT}},
#include "viz/os/unused_options.def"
#undef UNUSED
};

static bool check_option(const CommandLine *line, const Option *option, UnusedReason reason,
                         const char *path, Error *err)
{
    const OptionId *id = reasons[reason].options;
    while (*id != OPTION_COUNT && *id != option->id) id++;
    return *id == OPTION_COUNT || !line->values[*id].given ||
           error_set(err, "%s%s%s, so %s has no effect; remove it", path ? path : "",
                     path ? " " : "", reasons[reason].text, option->name);
}

void unused_options_warn(const CommandLine *line, UnusedReason reason, const char *path)
{
    Error warning;
    for (const Option *option = line->command->options; option->name; option++)
        if (!check_option(line, option, reason, path, &warning)) report_warning(warning.text);
}

bool unused_options_check(const CommandLine *line, UnusedReason reason, const char *path,
                          Error *err)
{
    for (const Option *option = line->command->options; option->name; option++)
        if (!check_option(line, option, reason, path, err)) return false;
    return true;
}
