/* view.c -- This file replaces viz/cli/view.c. The package has no window, so `view` shows a page in the browser, and
 * the other commands that draw name an alternative. */
#include "sim/base/version.h"
#include "viz/cli/cli.h"
#include "viz/node/host.h"
#include "viz/os/course_file.h"

#include <string.h>

ViewKind cli_view_kind(void)
{
    return VIEW_BROWSER;
}

int cli_start_view(const CommandLine *line)
{
    static const char *const alternatives[][2] = {
        {"render", "`slotscope page` writes a web page, and the slides of the lessons are in "
                   "slotscope-" SLOTSCOPE_VERSION "-slides.tar.gz"},
        {"plot", "`slotscope run --measures FILE` writes the numbers"},
        {"exam", "omit --view to take the exam in the terminal"},
        {"serve", "omit --view, and add --record FILE to view the run afterwards"},
        {"fork", "omit -o and --view to print the differences"}};
    const char *name = line->command->name, *alternative = "`slotscope page` writes a web page";
    for (size_t i = 0; i < ARRAY_LENGTH(alternatives); i++)
        if (strcmp(name, alternatives[i][0]) == 0) alternative = alternatives[i][1];
    return cli_refuse("%s: the npm package has no window and draws no images; %s", name,
                      alternative);
}

int cmd_render(const CommandLine *line)
{
    return cli_start_view(line);
}

int cmd_plot(const CommandLine *line)
{
    return cli_start_view(line);
}

/* Returns the first given option that the command `other` lacks, or NULL. */
static const Option *find_unknown_option(const CommandLine *line, const char *other)
{
    const Option *known = cli_find_command(other, NULL)->options;
    for (const Option *given = line->command->options; given->name; given++) {
        const Option *same = known;
        while (same->name && same->id != given->id) same++;
        if (line->values[given->id].given && !same->name) return given;
    }
    return NULL;
}

static int show(const CommandLine *line, const char *command, const char *path)
{
    const Option *unknown = find_unknown_option(line, command);
    if (unknown)
        return cli_refuse("view: %s needs the window, which the npm package lacks; omit it%s",
                          unknown->name,
                          unknown->id == OPTION_SCALE ? ", and use the browser's zoom" : "");
    ARRAY_OF(const char *) words = {0};
    array_push(NULL, &words, command);
    array_push(NULL, &words, "--allow-secrets"); /* the page stays in a private temporary folder */
    if (line->operands.count == 0) array_push(NULL, &words, path);
    for (char **word = line->argv + 2; *word; word++)
        array_push(NULL, &words,
                   line->operands.count > 0 && *word == line->operands.items[0] ? path : *word);
    js_view(words.items, words.count, path);
    array_deinit(NULL, &words);
    return EXIT_FINE;
}

int cmd_view(const CommandLine *line)
{
    Text path = {0};
    Error err = {{0}};
    int status = EXIT_BAD_INPUT;
    if (line->operands.count == 0)
        status = course_file_find_shipped("course", &path, &err)
                     ? show(line, "site", text_chars(&path))
                     : cli_refuse("%s", err.text);
    else if (line->operands.count == 1 && course_file_find(line->operands.items[0], &path))
        status = show(line, "site", text_chars(&path));
    else if (cli_find_file(line, "a scenario (.lua) or a trace", &path))
        status = show(line, "page", text_chars(&path));
    text_deinit(&path);
    return status;
}
