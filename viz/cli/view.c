/* view.c -- `slotscope view`, `slotscope render` and `slotscope plot`: hand over to slotscope-view, the program
 * beside this one. */
#include "viz/cli/cli.h"
#include "viz/os/files.h"
#include "viz/os/scenarios.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

typedef ARRAY_OF(char *) Words;

static void push(Words *words, const char *word)
{
    size_t size = strlen(word) + 1;
    char *copy = mem_alloc(NULL, size);
    memcpy(copy, word, size);
    array_push(NULL, words, copy);
}

static void push_settings(Words *words, const CommandLine *line)
{
    for (uint32_t i = 0; i < line->settings.count; i++) {
        Text text = {0};
        text_append(&text, "%s=%s", line->settings.items[i].name, line->settings.items[i].value);
        push(words, "--set");
        push(words, text_chars(&text));
        text_deinit(&text);
    }
}

static void push_options(Words *words, const char *command, const CommandLine *line)
{
    uint32_t count;
    const Option *options = cli_options(command, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (!line->values[i].given) continue;
        push(words, options[i].name);
        push(words, line->values[i].text);
    }
    push_settings(words, line);
}

static bool push_file(Words *words, const CommandLine *line)
{
    Text path = {0};
    bool found = cli_find_file(line, "a scenario (.lua) or a trace", &path);
    if (found) push(words, text_chars(&path));
    text_deinit(&path);
    return found;
}

static void free_words(Words *words)
{
    for (uint32_t i = 0; i < words->count; i++) {
        if (words->items[i]) mem_free(NULL, words->items[i], strlen(words->items[i]) + 1);
    }
    array_deinit(NULL, words);
}

/* What is wrong has been told. */
static int refuse(Words *words)
{
    free_words(words);
    return EXIT_BAD_INPUT;
}

/* Replaces this process; returns only when that is not possible. */
static int hand_over(Words *words)
{
    Text program = {0};
    if (program_folder(&program)) text_append(&program, "/");
    text_append(&program, "slotscope-view");
    array_push(NULL, words, NULL);
    execv(text_chars(&program), words->items);
    int status =
        errno == ENOENT
            ? cli_refuse("there is no %s; `make` builds it (the view needs SDL2), and `slotscope "
                         "run` tells the same in text",
                         text_chars(&program))
            : cli_refuse("%s cannot be started: %s", text_chars(&program), strerror(errno));
    text_deinit(&program);
    free_words(words);
    return status;
}

int cmd_view(const CommandLine *line)
{
    Words words = {0};
    push(&words, "slotscope-view");
    push_options(&words, "view", line);
    return push_file(&words, line) ? hand_over(&words) : refuse(&words);
}

int view_serve(const CommandLine *line, const char *path)
{
    Words words = {0};
    const OptionValue *port = &line->values[SERVE_PORT];
    push(&words, "slotscope-view");
    push(&words, "--serve");
    push(&words, port->given ? port->text : "7000");
    uint32_t count;
    const Option *options = cli_options("serve", &count);
    for (uint32_t i = 0; i < count; i++) {
        if (!line->values[i].given || i == SERVE_PORT || i == SERVE_VIEW || i == SERVE_RDB)
            continue;
        push(&words, options[i].name);
        push(&words, line->values[i].text);
    }
    for (uint32_t i = 0; i < line->files.count; i++) {
        push(&words, "--rdb");
        push(&words, line->files.items[i]);
    }
    push_settings(&words, line);
    push(&words, path);
    return hand_over(&words);
}

int view_exam(const CommandLine *line)
{
    Words words = {0};
    push(&words, "slotscope-view");
    push(&words, "--exam");
    if (line->values[EXAM_SEED].given) {
        push(&words, "--seed");
        push(&words, line->values[EXAM_SEED].text);
    }
    if (line->values[EXAM_OUTPUT].given) {
        push(&words, "--record");
        push(&words, line->values[EXAM_OUTPUT].text);
    }
    if (line->operands.count > 0) push(&words, line->operands.items[0]);
    return hand_over(&words);
}

static void push_pair(Words *words, const char *option, const char *value)
{
    push(words, option);
    push(words, value);
}

int view_fork(const CommandLine *line, const char *path, uint64_t seed, const char *change)
{
    static const uint32_t passed[] = {FORK_UNTIL, FORK_SIZE, FORK_SCALE, FORK_THEME};
    const OptionValue *picture = &line->values[FORK_PICTURE], *show = &line->values[FORK_SHOW];
    uint32_t count;
    const Option *options = cli_options("fork", &count);
    Words words = {0};
    Text digits = {0};
    push(&words, "slotscope-view");
    if (picture->given) {
        push(&words, "--render");
        push_pair(&words, "-o", picture->text);
        push_pair(&words, "--at", show->given ? show->text : "best");
    }
    push_pair(&words, "--fork", line->values[FORK_AT].text);
    push_pair(&words, "--do", change);
    text_append(&digits, "%" PRIu64, seed);
    push_pair(&words, "--seed", text_chars(&digits));
    text_deinit(&digits);
    for (size_t i = 0; i < ARRAY_LENGTH(passed); i++)
        if (line->values[passed[i]].given)
            push_pair(&words, options[passed[i]].name, line->values[passed[i]].text);
    for (uint32_t i = 0; i < line->settings.count; i++) {
        const Setting *setting = &line->settings.items[i];
        Text text = {0};
        if (setting->option != FORK_SET) continue;
        text_append(&text, "%s=%s", setting->name, setting->value);
        push_pair(&words, "--set", text_chars(&text));
        text_deinit(&text);
    }
    push(&words, path);
    fflush(stdout); /* what was told so far stands before what the other program says */
    return hand_over(&words);
}

/* The picture of a folder has no moment. */
static bool is_folder(const CommandLine *line)
{
    struct stat about;
    return line->operands.count == 1 && stat(line->operands.items[0], &about) == 0 &&
           S_ISDIR(about.st_mode);
}

int cmd_render(const CommandLine *line)
{
    Words words = {0};
    if (is_folder(line) && !line->values[0].given && line->values[1].given) {
        push(&words, "slotscope-view");
        push_pair(&words, "--at", "end");
        push(&words, "--render");
        push_options(&words, "render", line);
        return push_file(&words, line) ? hand_over(&words) : refuse(&words);
    }
    if (line->operands.count > 0 && (!line->values[0].given || !line->values[1].given))
        return cli_refuse(
            "render wants --at T[,T...] and -o PNG, as in --at 12.5,end -o picture.png");
    push(&words, "slotscope-view");
    push(&words, "--render");
    push_options(&words, "render", line);
    return push_file(&words, line) ? hand_over(&words) : refuse(&words);
}

int cmd_plot(const CommandLine *line)
{
    Words words = {0};
    if (line->operands.count == 0)
        return cli_refuse("which file? a scenario (.lua) or a trace is wanted");
    if (!line->values[0].given) return cli_refuse("plot wants -o PNG, as in -o picture.png");
    push(&words, "slotscope-view");
    push(&words, "--plot");
    push_options(&words, "plot", line);
    for (uint32_t i = 0; i < line->operands.count; i++) {
        Text path = {0};
        Error err = {{0}};
        bool found = scenario_find(line->operands.items[i], &path, &err);
        if (found) push(&words, text_chars(&path));
        else cli_refuse("%s", err.text);
        text_deinit(&path);
        if (!found) return refuse(&words);
    }
    return hand_over(&words);
}
