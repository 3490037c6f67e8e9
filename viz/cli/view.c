/* view.c -- the commands that draw: they replace this process with slotscope-view, which parses the
 * same arguments with the same table. */
#include "viz/cli/cli.h"
#include "viz/os/course_file.h"
#include "viz/os/program.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static void append_view_path(Text *program)
{
    if (program_folder(program)) text_append(program, "/");
    text_append(program, "slotscope-view");
}

ViewKind cli_view_kind(void)
{
    Text program = {0};
    append_view_path(&program);
    bool exists = access(text_chars(&program), X_OK) == 0;
    text_deinit(&program);
    return exists ? VIEW_WINDOW : VIEW_MISSING;
}

int cli_start_view(const CommandLine *line)
{
    static char name[] = COMMAND_PROGRAM;
    Text program = {0};
    append_view_path(&program);
    fflush(stdout);
    line->argv[0] = name;
    execv(text_chars(&program), line->argv);
    if (errno == ENOENT)
        cli_refuse("the window and pictures need %s, which is missing; use `slotscope page` for a "
                   "browser or `slotscope run` for text, install the Debian package, or build from "
                   "source with SDL2, cairo, Pango and fontconfig",
                   text_chars(&program));
    else cli_refuse("%s cannot be started: %s", text_chars(&program), strerror(errno));
    text_deinit(&program);
    return EXIT_BAD_INPUT;
}

int cmd_render(const CommandLine *line)
{
    Text path = {0};
    bool found = (line->operands.count == 1 && course_file_find(line->operands.items[0], &path)) ||
                 cli_find_file(line, "a scenario (.lua) or a trace", &path);
    text_deinit(&path);
    return found ? cli_start_view(line) : EXIT_BAD_INPUT;
}

int cmd_view(const CommandLine *line)
{
    return line->operands.count == 0 ? cli_start_view(line) : cmd_render(line);
}

int cmd_plot(const CommandLine *line)
{
    return line->operands.count == 0 ? cmd_render(line) : cli_start_view(line);
}
