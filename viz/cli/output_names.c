/* output_names.c -- warns of an output file whose name promises another format than its option writes. The exports of
 * pictures are not listed here, because their name chooses the format (viz/app/options.c). */
#include "viz/cli/cli.h"

#include <string.h>
#include <strings.h>

static const struct {
    const char *command; /* NULL for all that have the option */
    const char *option, *ending, *format;
} outputs[] = {
    {NULL, "--json", ".json", "JSON"},       {NULL, "--measures", ".json", "JSON"},
    {NULL, "--ready-file", ".json", "JSON"}, {NULL, "--junit", ".xml", "JUnit XML"},
    {NULL, "--trace", ".trace", "a trace"},  {NULL, "--record", ".trace", "a trace"},
    {"page", "-o", ".html", "HTML"},         {"twin", "-o", ".lua", "a scenario"},
    {"shrink", "-o", ".lua", "a scenario"},  {"exam", "-o", ".txt", "plain text"},
};

/* Returns whether the name ends like a well-known format other than `ending`. A .jsonl file counts as JSON. */
static bool names_other_format(const char *name, const char *ending)
{
    static const char *const endings[] = {".csv",   ".gif",  ".gz",   ".html", ".jpg",  ".json",
                                          ".jsonl", ".lua",  ".mp4",  ".pdf",  ".png",  ".svg",
                                          ".trace", ".webm", ".xlsx", ".xml",  ".yaml", ".zip"};
    const char *dot = strrchr(name, '.');
    for (size_t i = 0; dot && i < ARRAY_LENGTH(endings); i++) {
        if (strcasecmp(dot, endings[i]) == 0) return strncasecmp(dot, ending, strlen(ending)) != 0;
    }
    return false;
}

static void warn_of_name(const Option *option, const char *name, const char *ending,
                         const char *format)
{
    Error warning;
    if (!names_other_format(name, ending)) return;
    error_set(&warning,
              "%s %s: this option writes %s, whatever the name says; choose a name that ends in %s",
              option->name, name, format, ending);
    report_warning(warning.text);
}

void cli_warn_of_output_names(const CommandLine *line)
{
    const OptionValue *values = line->values;
    for (const Option *option = line->command->options; option->name; option++) {
        const char *name = values[option->id].text;
        if (!name) continue;
        for (size_t i = 0; i < ARRAY_LENGTH(outputs); i++) {
            if (strcmp(option->name, outputs[i].option) == 0 &&
                (!outputs[i].command || strcmp(line->command->name, outputs[i].command) == 0))
                warn_of_name(option, name, outputs[i].ending, outputs[i].format);
        }
        if (option->id != OPTION_OUTPUT || strcmp(option->value, "DIR") != 0) continue;
        if (values[OPTION_ZIP].given) warn_of_name(option, name, ".zip", "a ZIP archive");
        else if (values[OPTION_SUBMISSION].given) warn_of_name(option, name, ".json", "JSON");
        else warn_of_name(option, name, "/", "a folder");
    }
}
