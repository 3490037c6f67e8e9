/* repair.c -- starts the drill of the repaired twin in another process, which writes into the first drill's folder. */
#include "viz/app/overview.h"
#include "viz/os/program.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

typedef ARRAY_OF(Text) Arguments;

static Text *add_argument(Arguments *arguments, const char *start)
{
    array_push(NULL, arguments, (Text){0});
    text_append(&arguments->items[arguments->count - 1], "%s", start);
    return &arguments->items[arguments->count - 1];
}

/* The same kinds of failure, seeds and settings as in the first drill. */
static void list_arguments(const DrillScreen *board, const char *folder, Arguments *arguments)
{
    Text *program = add_argument(arguments, "");
    text_append(program, program_folder(program) ? "/slotscope" : "slotscope");
    add_argument(arguments, "drill");
    text_append(add_argument(arguments, folder), "/scenario.lua");
    add_argument(arguments, "--repair");
    add_argument(arguments, "--resume");
    add_argument(arguments, "-o");
    text_append(add_argument(arguments, folder), "/" DRILL_REPAIRED);
    text_append(add_argument(arguments, "--seeds="), "%llu..%llu",
                (unsigned long long)board->plan.first, (unsigned long long)board->plan.last);
    for (uint32_t i = 0; i < board->plan.fixed.count; i++) {
        const RunSetting *setting = &board->plan.fixed.items[i];
        if (strcmp(setting->name, "repair") != 0)
            text_append(add_argument(arguments, "--set="), "%s=%s", setting->name, setting->value);
    }
    uint32_t planned = 0;
    for (uint32_t i = 0; i < board->drill.faults.count; i++)
        planned |= 1u << board->drill.faults.items[i].kind;
    Text *kinds = add_argument(arguments, "--faults=");
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++)
        if (planned >> kind & 1)
            text_append(kinds, "%s%s", drill_kind_word((DrillKind)kind),
                        planned >> kind > 1 ? "," : "");
}

bool drill_repair(DrillScreen *board, const char *folder, Error *err)
{
    Arguments arguments = {0};
    ARRAY_OF(char *) words = {0};
    list_arguments(board, folder, &arguments);
    for (uint32_t i = 0; i < arguments.count; i++)
        array_push(NULL, &words, arguments.items[i].chars);
    array_push(NULL, &words, NULL);
    pid_t process = fork();
    if (process == 0) {
        if (fork() != 0) _exit(0); /* it has no parent that waits for it */
        int nowhere = open("/dev/null", O_WRONLY);
        if (nowhere >= 0) dup2(nowhere, STDOUT_FILENO);
        execv(words.items[0], words.items);
        _exit(127);
    }
    if (process > 0) waitpid(process, NULL, 0);
    if (process < 0)
        error_set(err, "the drill of the repaired twin cannot be started: %s", strerror(errno));
    else board->is_repairing = true;
    for (uint32_t i = 0; i < arguments.count; i++) text_deinit(&arguments.items[i]);
    array_deinit(NULL, &arguments);
    array_deinit(NULL, &words);
    return process > 0;
}
