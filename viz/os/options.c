/* options.c -- see options.h. */
#include "viz/os/options.h"

#include "sim/base/text/scan.h"
#include "sim/config/rules.h"

#include <inttypes.h>
#include <string.h>

bool options_number(const char *chars, uint64_t high, uint64_t *number)
{
    return scan_whole_number(slice_of(chars), high, number);
}

int options_name_size(const char *word)
{
    if (word[1] == '-') return (int)strcspn(word, "=");
    int size = word[1] == '\0' ? 1 : 2;
    while (((unsigned char)word[size] & 0xC0) == 0x80) size++; /* the rest of a letter in UTF-8 */
    return size;
}

const char *command_line_copy(CommandLine *line, const char *text, size_t size)
{
    Text copy = {0};
    text_append_bytes(&copy, text, (uint32_t)size);
    array_push(NULL, &line->copies, copy);
    return text_chars(&copy);
}

static const Option *find_option(const CliCommand *command, const char *name)
{
    for (const Option *option = command->options; option->name; option++)
        if (strcmp(option->name, name) == 0) return option;
    return NULL;
}

/* Suggests the only name that begins like this one, or else the nearest. */
static bool refuse_unknown(const CliCommand *command, const char *name, Error *err)
{
    const char *names[OPTION_COUNT + 1], *completed = NULL;
    uint32_t count = 0, completions = 0;
    for (const Option *option = command->options; option->name; option++) {
        names[count++] = option->name;
        if (strlen(name) < 3 || strncmp(option->name, name, strlen(name)) != 0) continue;
        completed = option->name;
        completions++;
    }
    names[count] = "--help";
    const char *near = completions == 1 ? completed : text_nearest(name, names, count + 1);
    int size = options_name_size(name);
    const char *rest = name[size] != '\0' ? "..." : "";
    if (near)
        return error_set(err, "option \"%.*s%s\" is unknown; did you mean %s?", size, name, rest,
                         near);
    return error_set(err, "option \"%.*s%s\" is unknown; %s", size, name, rest,
                     count > 0 ? "--help lists the options" : "this command has no options");
}

static bool add_setting(CommandLine *line, const Option *option, RunSetting setting, Error *err)
{
    uint32_t fixed = line->settings.count, count = fixed + line->variants.count;
    for (uint32_t i = 0; i < count && !line->command->is_lenient; i++) {
        RunSetting other = i < fixed ? line->settings.items[i] : line->variants.items[i - fixed];
        if (strcmp(other.name, setting.name) == 0)
            return error_set(err, "%s %s is given twice", option->name, setting.name);
    }
    if (count == RUN_SETTINGS_MAX)
        return error_set(err, "too many settings; the limit is %u", RUN_SETTINGS_MAX);
    if (option->id == OPTION_SET || option->id == OPTION_PROFILE)
        array_push(NULL, &line->settings, setting);
    else array_push(NULL, &line->variants, setting);
    return true;
}

static bool parse_choice(const char *choices, const char *text, uint64_t *position)
{
    for (*position = 0; *choices; ++*position) {
        size_t size = strcspn(choices, ",");
        if (strlen(text) == size && strncmp(choices, text, size) == 0) return true;
        choices += size + strspn(choices + size, ", ");
    }
    return false;
}

static bool parse_value(CommandLine *line, const Option *option, const char *text, Error *err)
{
    OptionValue *value = &line->values[option->id];
    size_t name_size = strcspn(text, "=");
    Error why = {{0}};
    Rules rules;
    value->text = text;
    switch (option->kind) {
    case KIND_NUMBER:
        return (options_number(text, option->high, &value->number) &&
                value->number >= option->low) ||
               error_set(err, "%s %s: expected an integer from %" PRIu64 " to %" PRIu64,
                         option->name, text, option->low, option->high);
    case KIND_TIME:
        return text_parse_time(text, &value->number, &why) ||
               error_set(err, "%s: %s", option->name, why.text);
    case KIND_CHOICE:
        return parse_choice(option->choices, text, &value->number) ||
               error_set(err, "%s %s: expected one of %s", option->name, text, option->choices);
    case KIND_SETTING:
        if (name_size == 0 || text[name_size] != '=')
            return error_set(err, "%s %s: expected %s", option->name, text, option->value);
        return add_setting(
            line, option,
            (RunSetting){command_line_copy(line, text, name_size), text + name_size + 1}, err);
    case KIND_PROFILE:
        return rules_profile(text, &rules, err) &&
               add_setting(line, option, (RunSetting){"profile", text}, err);
    case KIND_FILES: array_push(NULL, &line->files, text); break;
    case KIND_FLAG:
    case KIND_TEXT: break;
    }
    return *text != '\0' || line->command->is_lenient ||
           error_set(err, "option %s requires a value that is not empty: %s", option->name,
                     option->value);
}

/* Parses the option at arguments[*at], and advances *at to its last argument. */
static bool parse_option(CommandLine *line, int count, char *const *arguments, int *at, Error *err)
{
    const CliCommand *command = line->command;
    const char *name = arguments[*at], *text = name[1] == '-' ? strchr(name, '=') : NULL;
    if (text) name = command_line_copy(line, name, (size_t)(text++ - name));
    const Option *option = find_option(command, name);
    if (!option) return refuse_unknown(command, name, err);
    bool is_repeat = line->values[option->id].given && !command->is_lenient;
    line->values[option->id].given = true;
    if (option->kind == KIND_FLAG) return !text || error_set(err, "option %s takes no value", name);
    if (is_repeat && option->kind != KIND_SETTING && option->kind != KIND_FILES)
        return error_set(err, "option %s is given twice", name);
    if (text) return parse_value(line, option, text, err);

    /* In `--json --quiet` the value is missing; no file is meant to be called --quiet. */
    text = ++*at < count ? arguments[*at] : NULL;
    if (!text ||
        (!command->is_lenient && strncmp(text, "--", 2) == 0 && find_option(command, text)))
        return error_set(err, "option %s requires a value: %s", name, option->value);
    return parse_value(line, option, text, err);
}

bool command_line_parse(CommandLine *line, const CliCommand *command, int count,
                        char *const *arguments, Error *err)
{
    bool only_operands = false;
    *line = (CommandLine){.command = command};
    for (int i = 0; i < count && strcmp(arguments[i], "--") != 0; i++)
        line->wants_help |= strcmp(arguments[i], "--help") == 0 || strcmp(arguments[i], "-h") == 0;
    if (line->wants_help) return true;
    for (int i = 0; i < count; i++) {
        const char *argument = arguments[i];
        line->trailing += only_operands;
        if (only_operands || argument[0] != '-' || argument[1] == '\0')
            array_push(NULL, &line->operands, argument);
        else if (strcmp(argument, "--") == 0) only_operands = true;
        else if (!parse_option(line, count, arguments, &i, err)) return false;
    }
    for (const Option *option = command->options; option->name; option++) {
        if (line->values[option->id].given) continue;
        if (option->is_required)
            return error_set(err, "option %s %s is required: %s", option->name, option->value,
                             option->help);
        if (option->fallback && !parse_value(line, option, option->fallback, err)) return false;
    }
    return true;
}

void command_line_deinit(CommandLine *line)
{
    for (uint32_t i = 0; i < line->copies.count; i++) text_deinit(&line->copies.items[i]);
    array_deinit(NULL, &line->copies);
    array_deinit(NULL, &line->settings);
    array_deinit(NULL, &line->variants);
    array_deinit(NULL, &line->files);
    array_deinit(NULL, &line->operands);
}
