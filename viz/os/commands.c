/* commands.c -- the table of commands and options, their help, and values derived from options; see commands.h. */
#include "viz/os/commands.h"

#include "sim/base/text/quote.h"
#include "sim/config/rules.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- the table --- */

/* clang-format off */
/* The arguments after VALUE are the help text, and optionally designated initializers for more fields of Option. */
#define OPTION(ID, KIND, NAME, VALUE, ...) \
    {.id = OPTION_##ID, .kind = KIND_##KIND, .name = (NAME), .value = (VALUE), .help = __VA_ARGS__}
#define FLAG(ID, NAME, HELP) {.id = OPTION_##ID, .kind = KIND_FLAG, .name = (NAME), .help = (HELP)}
#define REQUIRED .is_required = true
#define END      {.name = NULL}

#define SEED    OPTION(SEED, NUMBER, "--seed", "N", "the random seed", .fallback = "1", .high = UINT64_MAX)
#define PROFILE OPTION(PROFILE, PROFILE, "--profile", "NAME", "a release, such as valkey-8.1 (default redis-7.0)")
#define SET     OPTION(SET, SETTING, "--set", "name=value", "override a setting of the scenario; may be repeated")
#define UNTIL   OPTION(UNTIL, TIME, "--until", "T", "stop at this virtual time, such as 12.5, 800ms or 2min")
#define FROM    OPTION(FROM, TIME, "--from", "T", "start at this virtual time, such as 12.5, 800ms or end")
#define LEVEL   OPTION(LEVEL, NUMBER, "--level", "N", "record 0: faults, 1: and decisions, 2: and messages", .high = 2)
#define RDB     OPTION(RDB, FILES, "--rdb", "FILE", "load the keys of an RDB file first; may be repeated")
#define JOBS    OPTION(JOBS, NUMBER, "--jobs", "N", "parallel processes (default: one per core)", .high = 250)
#define SHARD   OPTION(SHARD, TEXT, "--shard", "K/N", "run only part K of N; merge combines the parts")
#define DRILL_JSON  OPTION(JSON, TEXT, "--json", "FILE", "write the drill's verdict as JSON")
#define DRILL_JUNIT OPTION(JUNIT, TEXT, "--junit", "FILE", "write the drill's verdict as JUnit XML")
#define RESUME  FLAG(RESUME, "--resume", "continue from the results in the output folder")
#define DO      OPTION(DO, TEXT, "--do", "LUA", "run this code in the second branch: 'c.n1:kill()'")
#define BIND    OPTION(BIND, TEXT, "--bind", "IP", "the address to listen on", .fallback = "127.0.0.1")
#define AT_BEAT OPTION(BEAT, TEXT, "--beat", "N", "start at this beat of a lesson or walkthrough")
#define BEATS   OPTION(BEAT, TEXT, "--beat", "N", "a beat; A..B; all; end; in a walkthrough also a time: 8s")
#define TIMES   OPTION(AT, TEXT, "--at", "T[,T...]", "the virtual times to draw, such as 12.5,800ms,end")
#define IMAGE(MORE)    OPTION(OUTPUT, TEXT, "-o", "FILE", "the .png, .svg or .pdf to write", MORE)
#define SEEDS(DEFAULT) OPTION(SEEDS, TEXT, "--seeds", "A..B", "the range of seeds", .fallback = (DEFAULT))
#define TIMEOUT(DEFAULT) \
    OPTION(TIMEOUT, NUMBER, "--timeout", "SECONDS", "limit on the real time of one run", \
           .fallback = (DEFAULT), .high = 86400)
#define ALLOW_SECRETS FLAG(ALLOW_SECRETS, "--allow-secrets", "also publish passwords, and twins that are not anonymous")
#define SCENARIO_OUTPUT OPTION(OUTPUT, TEXT, "-o", "FILE", "write the scenario to this file, not to standard output")
/* Options for what the window shows. Their choices must stay in the order of the enums Lens, DockTab and ThemeName. */
#define FOCUS \
    OPTION(SELECT, TEXT, "--select", "NODE", "select this node, and show its details"), \
    OPTION(AS, TEXT, "--as", "NODE", "show the cluster as this node sees it"), \
    OPTION(LENS, CHOICE, "--lens", "NAME", "point of view", .choices = "truth, node, client"), \
    OPTION(TAB, CHOICE, "--tab", "NAME", "side panel", \
           .choices = "inspector, why, agreement, metrics, console, source, commands, sequence, events, log, " \
                      "slots")
#define APPEARANCE \
    OPTION(SIZE, TEXT, "--size", "WxH", "the size in pixels", .fallback = "1920x1080"), \
    OPTION(SCALE, TEXT, "--scale", "F", "text scale, 0.5 to 4; of a lesson or run, 1 to 1.5"), \
    OPTION(THEME, CHOICE, "--theme", "NAME", "colours", .choices = "dark, light, contrast")
#define SUBJECT \
    OPTION(CLIENT, TEXT, "--client", "NAME", "plot only this client"), \
    OPTION(NODE, TEXT, "--node", "NAME", "plot only this node"), \
    OPTION(TITLE, TEXT, "--title", "TEXT", "the title of the plot (default: that of the scenario)")

const CliCommand cli_commands[] = {
#define COMMAND(name, operands, summary, text, examples, ...) \
    {#name, operands, summary, text, examples, (const Option[]){__VA_ARGS__}, false},
#include "viz/os/commands.def"
#undef COMMAND
};

const CliCommand cli_view_program = {
    "slotscope-view", "[FILE]", "show a run in a window or draw it as images",
    "The commands view, render and plot of slotscope start this program, as does\n"
    "the option --view. FILE is a scenario, a trace, or the output folder of sweep,\n"
    "drill or odds; without it, the start screen opens. F1 in a run lists the keys.\n",
    "  slotscope-view split.trace --from 12.5 --select n1\n"
    "  slotscope-view split.trace --render --at 14,end -o split.png\n"
    "  slotscope-view --version\n",
    (const Option[]){
        SEED, PROFILE, SET, LEVEL, FROM, FOCUS, APPEARANCE,
        FLAG(RENDER, "--render", "draw images instead of opening a window"), TIMES, BEATS, IMAGE(),
        FLAG(PLOT, "--plot", "plot the metrics of up to four files"), SUBJECT,
        OPTION(FORK, TIME, "--fork", "T", "show a second branch that diverges at this time"), DO, UNTIL,
        FLAG(EXAM, "--exam", "take the exam; FILE is an optional record to continue"),
        OPTION(PORT, NUMBER, "--serve", "PORT", "accept real clients; n1 listens on this port", .high = 55535),
        BIND, RDB,
        OPTION(RECORD, TEXT, "--record", "FILE", "record the exam, or with --serve a trace"), END},
    true};
/* clang-format on */

#define COMMAND_COUNT ARRAY_LENGTH(cli_commands)

const CliCommand *cli_find_command(const char *name, Error *err)
{
    const char *names[COMMAND_COUNT + 1] = {[COMMAND_COUNT] = "help"};
    for (size_t i = 0; i < COMMAND_COUNT; i++) {
        if (strcmp(cli_commands[i].name, name) == 0) return &cli_commands[i];
        names[i] = cli_commands[i].name;
    }
    const char *near = text_nearest(name, names, (uint32_t)COMMAND_COUNT + 1);
    int size = name[0] == '-' ? options_name_size(name) : (int)strlen(name);
    const char *rest = name[size] != '\0' ? "..." : "";
    if (near) error_set(err, "there is no command \"%s\"; did you mean %s?", name, near);
    else
        error_set(err, "there is no command \"%.*s%s\"; `slotscope --help` lists them", size, name,
                  rest);
    return NULL;
}

/* --- help --- */

#define HELP_WIDTH  80
#define HELP_INDENT 22 /* the column of an option's description */

#ifdef SLOTSCOPE_NPM
/* The npm package has no window and draws no images (viz/node/view.c). Its help omits these commands and options. */
static const char absent[] =
    ",render,plot,exam --view,serve --view,grade --zip,fork --view,fork -o,fork --show,"
    "fork --size,fork --scale,fork --theme,view --level,view --select,view --as,view --lens,"
    "view --tab,view --size,";
static const char manual_note[] =
    "\nThe npm package shows runs in a browser. To read the manual, including the pages\n"
    "named docs/..., run `slotscope view` and follow the link Manual.\n";
#else
static const char absent[] = "", manual_note[] = "";
#endif

/* `option` is "" for the command itself. */
static bool is_available(const char *command, const char *option)
{
    char entry[64];
    snprintf(entry, sizeof(entry), ",%s%s%s,", command, *option ? " " : "", option);
    return strstr(absent, entry) == NULL;
}

/* Prints the line of a command in the overview, with only its first operand. */
static void print_summary(const char *name, const char *operands, const char *summary)
{
    if (!is_available(name, "")) return;
    printf("  slotscope %s %-*.*s  %s\n", name, 14 - (int)strlen(name), (int)strcspn(operands, " "),
           operands, summary);
}

void cli_print_commands(void)
{
    puts("slotscope - a deterministic simulator of Redis Cluster and Valkey\n\n"
         "Usage: slotscope COMMAND [options] [FILE]\n"
         "A scenario is a Lua FILE, or a name from `slotscope list`, such as 9 or crash.");
#define GROUP(title)                          puts("\n" title ":");
#define COMMAND(name, operands, summary, ...) print_summary(#name, operands, summary);
#include "viz/os/commands.def"
#undef COMMAND
    puts("\nHelp:");
    print_summary("help", "COMMAND", "show the options of a command");
    puts("  slotscope --version\n\n"
         "Example:\n"
         "  slotscope view 9\n"
         "  slotscope new my.lua\n"
         "  slotscope view my.lua");
    fputs(manual_note, stdout);
}

/* Continues the help of an option at this column. .ci/cli_docs.py and the completions join the lines that begin with
 * HELP_INDENT spaces. */
static void print_choices(const char *choices, int column)
{
    column += printf(":");
    while (*choices) {
        int size = (int)strcspn(choices, " ");
        if (column + 1 + size > HELP_WIDTH) column = printf("\n%*s", HELP_INDENT - 1, "") - 1;
        column += printf(" %.*s", size, choices);
        choices += size + (choices[size] == ' ');
    }
}

void cli_print_help(const CliCommand *command)
{
    bool has_options = command->options->name != NULL;
    printf("%s%s%s%s%s - %s\n\n%s%s", command == &cli_view_program ? "" : "slotscope ",
           command->name, has_options ? " [options]" : "", *command->operands ? " " : "",
           command->operands, command->summary, command->text, has_options ? "\n" : "");
    for (const Option *option = command->options; option->name; option++) {
        if (!is_available(command->name, option->name)) continue;
        printf("  %s %-*s  %s", option->name, 17 - (int)strlen(option->name),
               option->value ? option->value : "", option->help);
        if (option->choices)
            print_choices(option->choices, (int)strlen(option->help) + HELP_INDENT);
        if (option->fallback) printf(" (default %s)", option->fallback);
        puts(option->is_required ? " (required)" : "");
    }
    printf("\nExample:\n%s%s", command->examples, manual_note);
}

/* --- derived values --- */

bool cli_beat(const CommandLine *line, bool allows_all, uint32_t *beat, Error *err)
{
    const char *text = line->values[OPTION_BEAT].text;
    *beat = 0;
    if (!line->values[OPTION_BEAT].given || (allows_all && strcmp(text, "all") == 0)) return true;
    if (allows_all && strcmp(text, "end") == 0) *beat = CLI_END_CARD;
    size_t digits = strspn(text, "0123456789");
    if (digits <= 6 && text[digits] == '\0') *beat = (uint32_t)strtoul(text, NULL, 10);
    return *beat > 0 || error_set(err, "--beat %s: expected the number of a beat, from 1%s", text,
                                  allows_all ? ", all, or end" : "");
}

bool cli_scale(const CommandLine *line, float *scale, Error *err)
{
    const char *text = line->values[OPTION_SCALE].text;
    char *end = NULL;
    *scale = text ? strtof(text, &end) : 0;
    return !text || (*end == '\0' && *scale >= 0.5F && *scale <= 4) ||
           error_set(err, "--scale %s: expected a number from 0.5 to 4", text);
}

void cli_describe_missing_beat(const char *path, uint32_t beat, uint32_t count, Error *err)
{
    error_set(err, "--beat %u: %s has %u beat%s", beat, path, count, count == 1 ? "" : "s");
}

const char *cli_served_scenario(const CommandLine *line)
{
    if (line->operands.count > 0) return line->operands.items[0];
    return line->files.count > 0 ? "whole" : "fresh";
}

/* Appends a --rule option as a Lua table field: `["vote-spacing"] = false` for vote-spacing=off. */
static bool append_rule(const RunSetting *rule, Text *lua, Error *err)
{
    static const char *const states[] = {"off", "on", "false", "true", "no", "yes", "0", "1"};
    for (size_t i = 0; i < ARRAY_LENGTH(states); i++) {
        if (strcmp(rule->value, states[i]) != 0) continue;
        text_append(lua, "[");
        quote_lua(lua, slice_of(rule->name));
        text_append(lua, "] = %s", i % 2 ? "true" : "false");
        return true;
    }
    return error_set(err, "--rule %s=%s: expected on or off", rule->name, rule->value);
}

/* Appends --profile and --rule as Lua code: `profile { name = "valkey-9.1", rules = { ["vote-spacing"] = true } }`. */
static bool append_profile(const CommandLine *line, Text *lua, Error *err)
{
    const char *profile = line->values[OPTION_BRANCH_PROFILE].text;
    uint32_t count = line->variants.count;
    Rules rules;
    if (!profile && count == 0) return true;
    text_append(lua, "profile { ");
    if (profile) {
        if (!rules_profile(profile, &rules, err)) return false;
        text_append(lua, "name = ");
        quote_lua(lua, slice_of(profile));
    }
    for (uint32_t i = 0; i < count; i++) {
        text_append(lua, "%s%s", profile || i > 0 ? ", " : "", i == 0 ? "rules = { " : "");
        if (!append_rule(&line->variants.items[i], lua, err)) return false;
    }
    text_append(lua, "%s }", count > 0 ? " }" : "");
    return true;
}

bool cli_seed_is_change(const CommandLine *line)
{
    const OptionValue *values = line->values;
    return strcmp(line->command->name, "fork") == 0 && !values[OPTION_RESEED].given &&
           !values[OPTION_DO].given && !values[OPTION_RULE].given &&
           !values[OPTION_BRANCH_PROFILE].given;
}

bool cli_gives_seed(const CommandLine *line)
{
    return line->values[OPTION_SEED].given && !cli_seed_is_change(line);
}

bool cli_branch_change(const CommandLine *line, Text *lua, Error *err)
{
    const OptionValue *reseed = &line->values[OPTION_RESEED];
    const char *code = line->values[OPTION_DO].text;
    if (!append_profile(line, lua, err)) return false;
    if (cli_seed_is_change(line)) reseed = &line->values[OPTION_SEED];
    if (reseed->given)
        text_append(lua, "%sreseed(%" PRIu64 ")", lua->size > 0 ? " " : "",
                    reseed->number % UINT32_MAX);
    if (code) text_append(lua, "%s%s", lua->size > 0 ? " " : "", code);
    return lua->size > 0 ||
           error_set(err, "the second branch needs a change: give --do 'c.n1:kill()', --rule "
                          "NAME=off, --profile valkey-9.1 or --reseed 2");
}
