/* main.c -- the program `slotscope`: finds the command, parses its options and runs it. */
#include "viz/cli/cli.h"

#include "sim/base/text/quote.h"
#include "viz/os/output.h"
#include "viz/os/program.h"
#include "viz/os/scenarios.h"
#include "viz/os/wrong_file.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

static int (*const handlers[])(const CommandLine *line) = {
#define COMMAND(name, ...) cmd_##name,
#include "viz/os/commands.def"
#undef COMMAND
};

static bool is_help(const char *word)
{
    return strcmp(word, "help") == 0 || strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0;
}

static int print_help(int count, char *const *names)
{
    Error err = {{0}};
    if (count > 1) return cli_refuse("help takes one command, not %d", count);
    const CliCommand *command = count > 0 ? cli_find_command(names[0], &err) : NULL;
    if (command) cli_print_help(command);
    else if (count == 0 || is_help(names[0])) cli_print_commands();
    else if (strcmp(names[0], "lua") == 0 || strcmp(names[0], "api") == 0)
        puts("The manual's page reference/lua.md describes the scenario API.\n"
             "`slotscope new my.lua` writes a commented scenario, and sets up completion.");
    else return cli_refuse("%s", err.text);
    return EXIT_FINE;
}

/* The first argument is not a command. If it names a scenario or a trace, the message says what to type. */
static int refuse_command(const char *word, const Error *err)
{
    Text path = {0}, quoted = {0};
    struct stat about;
    bool exists = scenario_find(word, &path, NULL) && stat(text_chars(&path), &about) == 0 &&
                  S_ISREG(about.st_mode);
    quote_shell_path(&quoted, word);
    const char *file = text_chars(&quoted);
    if (exists && file_describes_cluster(text_chars(&path)))
        cli_refuse("%s needs a command; `slotscope explain %s` diagnoses that cluster", file, file);
    else if (exists)
        cli_refuse("%s needs a command; `slotscope view %s` opens it in a window, and `slotscope "
                   "run %s` prints it",
                   file, file, file);
    else if (file_is_named_lua(word))
        cli_refuse("%s is not a command, and there is no such file; `slotscope new %s` creates it",
                   file, file);
    else cli_refuse("%s", err->text);
    text_deinit(&path);
    text_deinit(&quoted);
    return EXIT_BAD_INPUT;
}

static int run_command(int argc, char **argv)
{
    CommandLine line;
    Error err = {{0}};
    int status = EXIT_FINE;
    const CliCommand *command = cli_find_command(argv[1], &err);
    if (!command) return refuse_command(argv[1], &err);
    bool ok = command_line_parse(&line, command, argc - 2, argv + 2, &err);
    line.argv = argv;
    for (uint32_t i = 0; i < line.files.count; i++) output_protect(line.files.items[i]);
    if (!ok) status = cli_refuse("%s: %s", command->name, err.text);
    else if (line.wants_help) cli_print_help(command);
    else status = handlers[command - cli_commands](&line);
    if (status != EXIT_BAD_INPUT && !line.wants_help) cli_warn_of_output_names(&line);
    command_line_deinit(&line);
    return status;
}

int main(int argc, char **argv)
{
    if (argc < 2) {
        cli_print_commands();
        return cli_close_output(EXIT_BAD_INPUT);
    }
    const char *name = argv[1];
    int status;
    program_reserve_standard_streams();
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN); /* the write fails instead, and the temporary file is removed */
    if (is_help(name)) {
        status = print_help(argc - 2, argv + 2);
    } else if (strcmp(name, "--version") == 0) {
        status = argc > 2 ? cli_refuse("--version takes no arguments") : EXIT_FINE;
        if (status == EXIT_FINE) program_print_version("slotscope");
    } else if (name[0] == '-') {
        status = cli_refuse("expected a command, not the option \"%.*s\"; `slotscope --help` lists "
                            "the commands",
                            options_name_size(name), name);
    } else {
        status = run_command(argc, argv);
    }
    return cli_close_output(status);
}
