/* commands.h -- This module holds the commands of both programs (commands.def), prints their help, and derives the
 * values that both programs need from a command line. */
#ifndef OS_COMMANDS_H
#define OS_COMMANDS_H

#include "viz/os/options.h"

/* The commands of `slotscope`, in the order of commands.def. */
extern const CliCommand cli_commands[];
/* The options of `slotscope-view` when it is started directly. */
extern const CliCommand cli_view_program;

/* `slotscope` passes its arguments on to slotscope-view, with this text as argv[0]. */
#define COMMAND_PROGRAM "slotscope"

const CliCommand *cli_find_command(const char *name, Error *err);
void cli_print_commands(void);
void cli_print_help(const CliCommand *command);

/* Returns the scenario for `serve`: its operand, or else the default scenario. */
const char *cli_served_scenario(const CommandLine *line);
/* For `fork`: appends the Lua code that changes the second branch. */
[[nodiscard]] bool cli_branch_change(const CommandLine *line, Text *lua, Error *err);
/* Returns true for a `fork` without --do, --rule, --profile or --reseed; its --seed then reseeds the second branch. */
bool cli_seed_is_change(const CommandLine *line);
/* Returns true if the command line gives the seed with which the run begins. */
bool cli_gives_seed(const CommandLine *line);
#define CLI_END_CARD UINT32_MAX /* the result for "--beat end", accepted only with allows_all */
/* Parses the option --beat, which counts from 1. *beat is 0 without the option, and for "all" if `allows_all`. */
[[nodiscard]] bool cli_beat(const CommandLine *line, bool allows_all, uint32_t *beat, Error *err);
/* Parses the option --scale. *scale is 0 without it. */
[[nodiscard]] bool cli_scale(const CommandLine *line, float *scale, Error *err);
void cli_describe_missing_beat(const char *path, uint32_t beat, uint32_t count, Error *err);

#endif
