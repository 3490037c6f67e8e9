/* view.c -- This file replaces viz/cli/view.c. The package has no window, so `view` shows a page in the browser, and
 * the other commands that draw name an alternative. */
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
        {"render", "for slides, open the scenario with `slotscope view`, and print the page"},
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

/* Returns the first given option that neither the command `other` nor a page has, or NULL. */
static const Option *find_unknown_option(const CommandLine *line, const char *other)
{
    const Option *known = cli_find_command(other, NULL)->options;
    for (const Option *given = line->command->options; given->name; given++) {
        const Option *same = known;
        while (same->name && same->id != given->id) same++;
        bool is_for_page = given->id == OPTION_THEME || given->id == OPTION_SCALE;
        if (line->values[given->id].given && !same->name && !is_for_page) return given;
    }
    return NULL;
}

/* Returns how many words the option --theme or --scale takes if it begins with `word`, or else 0. */
static int count_page_words(const char *word)
{
    int size = options_name_size(word);
    bool is_for_page =
        size == (int)strlen("--theme") && (strncmp(word, "--theme", (size_t)size) == 0 ||
                                           strncmp(word, "--scale", (size_t)size) == 0);
    return !is_for_page ? 0 : word[size] == '\0' ? 2 : 1;
}

static int show(const CommandLine *line, const char *command, const char *path)
{
    const Option *unknown = find_unknown_option(line, command);
    if (unknown)
        return cli_refuse("view: %s needs the window, which the npm package lacks; omit it",
                          unknown->name);
    Error err;
    float scale;
    if (!cli_scale(line, &scale, &err)) return cli_refuse("view: %s", err.text);
    Text attributes = {};
    text_append(&attributes, " style=\"--enlargement:clamp(1,%.2f,1.5)\"", (double)scale);
    if (line->values[OPTION_THEME].given)
        text_append(&attributes, " data-viewed-theme=\"%s\"", line->values[OPTION_THEME].text);
    ARRAY_OF(const char *) words = {0};
    array_push(NULL, &words, command);
    array_push(NULL, &words, "--allow-secrets"); /* the page stays in a private temporary folder */
    if (line->operands.count == 0) array_push(NULL, &words, path);
    for (char **word = line->argv + 2; *word; word++) {
        bool is_file = line->operands.count > 0 && *word == line->operands.items[0];
        int skipped = is_file ? 0 : count_page_words(*word);
        if (skipped > 0) word += skipped - 1;
        else array_push(NULL, &words, is_file ? path : *word);
    }
    js_view(words.items, words.count, path, text_chars(&attributes));
    text_deinit(&attributes);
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
