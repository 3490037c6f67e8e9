/* options.h -- This module parses the command lines of both programs, from the table in commands.def.
 *
 * It accepts `--seed 7`, `--seed=7` and `-o FILE`. `--` ends the options, and `-` is an operand. */
#ifndef OS_OPTIONS_H
#define OS_OPTIONS_H

#include "sim/base/array.h"
#include "sim/base/run_setting.h"

/* Identifies an option by its meaning. Commands may spell it differently: OPTION_RECORD is both `exam -o` and `serve
 * --record`. */
/* clang-format off */
typedef enum OptionId {
    /* Options that set up a run. */
    OPTION_SEED, OPTION_PROFILE, OPTION_SET, OPTION_UNTIL, OPTION_LEVEL, OPTION_RDB,
    /* Options that choose the output. */
    OPTION_OUTPUT, OPTION_TRACE, OPTION_JSON, OPTION_MEASURES, OPTION_RECORD, OPTION_QUIET,
    OPTION_STORY, OPTION_LOG, OPTION_LUA, OPTION_ANONYMOUS, OPTION_PLAYER, OPTION_GUIDE, OPTION_LANGUAGE,
    OPTION_ALLOW_SECRETS,
    /* Options of the commands that play many runs, such as `sweep` and `drill`. */
    OPTION_SEEDS, OPTION_RUNS, OPTION_JOBS, OPTION_TIMEOUT, OPTION_VARY, OPTION_RESUME,
    OPTION_SHARD, OPTION_MEASURE, OPTION_FAULTS, OPTION_REPAIR, OPTION_WHEN, OPTION_ALL, OPTION_JUNIT,
    OPTION_COMPLETE, OPTION_DURING,
    /* Options for branching a run. */
    OPTION_FORK, OPTION_DO, OPTION_RULE, OPTION_BRANCH_PROFILE, OPTION_BY_RULE, OPTION_RESEED,
    /* Options for grading, and for `serve`. */
    OPTION_ANSWERS, OPTION_ZIP, OPTION_SUBMISSION, OPTION_COURSE, OPTION_PORT, OPTION_BIND, OPTION_PRIMARIES,
    OPTION_REPLICAS, OPTION_NODE_TIMEOUT, OPTION_READY_FILE, OPTION_ANNOUNCE, OPTION_CONTROL_PORT,
    OPTION_CHAOS, OPTION_FAIL_ON, OPTION_FAIL_ON_LOSS, OPTION_RULES, OPTION_NAME, OPTION_GRADEBOOK, OPTION_COLUMN,
    /* Options for reading a real cluster. */
    OPTION_CONNECT, OPTION_CLI, OPTION_SCRIPT, OPTION_DETAILS, OPTION_TRY_CHANGES,
    /* Options of the window and of rendered images. */
    OPTION_VIEW, OPTION_RENDER, OPTION_PLOT, OPTION_EXAM, OPTION_FROM, OPTION_AT, OPTION_BEAT, OPTION_SELECT,
    OPTION_AS, OPTION_LENS, OPTION_TAB, OPTION_SIZE, OPTION_SCALE, OPTION_THEME, OPTION_CLIENT,
    OPTION_NODE, OPTION_TITLE,
    OPTION_COUNT
} OptionId;
/* clang-format on */

typedef enum OptionKind {
    KIND_FLAG,
    KIND_TEXT,
    KIND_NUMBER,  /* an integer from Option.low to Option.high */
    KIND_TIME,    /* a virtual time: "90", "1.5min", "end" */
    KIND_CHOICE,  /* one of Option.choices; OptionValue.number is its index */
    KIND_SETTING, /* name=value; may be repeated */
    KIND_FILES,   /* a file name; may be repeated */
    KIND_PROFILE, /* a server version, such as valkey-9.1; short for --set profile=NAME */
} OptionKind;

typedef struct Option {
    OptionId id;
    OptionKind kind;
    const char *name;  /* such as "--seed" or "-o"; NULL ends a list of options */
    const char *value; /* the value's name in the help; for FILE and DIR, shells complete paths */
    const char *help;
    const char *fallback; /* the default, as it would be typed */
    const char *choices;  /* the allowed values, such as "dark, light, contrast" */
    uint64_t low, high;
    bool is_required;
} Option;

typedef struct CliCommand {
    const char *name, *operands, *summary;
    const char *text, *examples; /* for the help; every line ends in a newline */
    const Option *options;
    bool is_lenient; /* a value may be any text, and a repeated option replaces the earlier one */
} CliCommand;

typedef struct OptionValue {
    bool given;
    const char *text; /* the option's value as typed, or else its default, or else NULL */
    uint64_t number;
} OptionValue;

/* A parsed command line. Its strings point into the arguments. */
typedef struct CommandLine {
    const CliCommand *command;
    char **argv; /* the process's whole argv, if main() has set it */
    bool wants_help;
    OptionValue values[OPTION_COUNT];
    ARRAY_OF(RunSetting) settings; /* the name=value pairs from --set and --profile */
    ARRAY_OF(RunSetting) variants; /* the name=value pairs from --vary or --rule */
    ARRAY_OF(const char *) files;  /* the RDB files given with --rdb */
    ARRAY_OF(const char *) operands;
    uint32_t trailing; /* how many of the operands follow `--` */
    ARRAY_OF(Text) copies;
} CommandLine;

/* Parses the arguments that follow the command's name. Call command_line_deinit even after a failure. */
[[nodiscard]] bool command_line_parse(CommandLine *line, const CliCommand *command, int count,
                                      char *const *arguments, Error *err);
void command_line_deinit(CommandLine *line);
/* A copy of the text that lives as long as the command line. */
const char *command_line_copy(CommandLine *line, const char *text, size_t size);

/* Returns the length of the option's name in an argument: "-a" of "-aVALUE", "--pass" of "--pass=VALUE". Error messages
 * print only this part of an unknown option, because its value may be a password. */
int options_name_size(const char *word);

/* Parses a decimal integer from 0 to `high`, and nothing else. */
bool options_number(const char *chars, uint64_t high, uint64_t *number);

#endif
