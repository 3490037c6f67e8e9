/* drill.c -- the folder of a drill (docs/howto/twin.md) as weak places: reading it, choosing a failure, and drilling
 * the repaired twin beside it. */
#include "viz/app/app.h"

#include "viz/app/overview.h"
#include "viz/os/program.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define REPAIRED "repaired" /* the folder of the repaired twin, inside the first */

static bool read_folder(const char *folder, SweepPlan *plan, SweepResults *results,
                        DrillCluster *cluster, size_t *size, Error *err)
{
    char *text = overview_read_text(folder, "cluster.json", err);
    bool fine = text && cluster_read(cluster, text, err);
    free(text);
    if (!fine) return false;
    if (overview_read(folder, plan, results, size, err)) return true;
    cluster_deinit(cluster);
    return false;
}

/* A drill that still runs tells what it has so far. */
static void read_repaired(DrillScreen *board, const char *folder)
{
    Text path = {0};
    SweepPlan plan;
    SweepResults results = {0};
    DrillCluster cluster;
    Error err = {{0}};
    size_t size;
    text_append(&path, "%s/" REPAIRED, folder);
    if (read_folder(text_chars(&path), &plan, &results, &cluster, &size, &err)) {
        results_sort(&results);
        drill_screen_add_repaired(board, &plan, &results, &cluster);
        plan_deinit(&plan);
        results_deinit(&results);
    }
    text_deinit(&path);
}

bool drill_open(DrillScreen *board, const char *folder, Error *err)
{
    SweepPlan plan;
    SweepResults results = {0};
    DrillCluster cluster;
    size_t size;
    if (!read_folder(folder, &plan, &results, &cluster, &size, err)) return false;
    drill_screen_open(board, &plan, &results, &cluster);
    board->read_size = size;
    read_repaired(board, folder);
    return true;
}

void drill_reload(DrillScreen *board, const char *folder)
{
    DrillScreen fresh;
    Error err = {{0}};
    if ((board->drill.is_finished && !board->is_repairing) || !drill_open(&fresh, folder, &err))
        return;
    drill_screen_replace(board, &fresh);
}

/* --- the repaired twin --- */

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
    text_append(add_argument(arguments, folder), "/" REPAIRED);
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

static bool drill_repair(DrillScreen *board, const char *folder, Error *err)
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
    else board->is_repairing = board->dirty = true;
    for (uint32_t i = 0; i < arguments.count; i++) text_deinit(&arguments.items[i]);
    array_deinit(NULL, &arguments);
    array_deinit(NULL, &words);
    return process > 0;
}

/* --- keys and clicks --- */

enum { STEP = DRILL_SCREEN_REPAIR + 1, COPY };

static const Binding keys[] = {
    {{KEY_RETURN, 'o'}, DRILL_SCREEN_OPEN, 0, "Open the selected failure's run"},
    {{KEY_RIGHT}, STEP, 1, "Next failure"},
    {{KEY_LEFT}, STEP, -1, "Previous failure"},
    {{'r'}, DRILL_SCREEN_REPAIR, 0, "Repair the twin, and repeat the drill"},
    {{'c'}, COPY, 0, "Copy the run's command"},
    {{0}, 0, 0, NULL}};

static void act(void *self, Shell *shell, Hit hit)
{
    Overview *overview = self;
    DrillScreen *board = &overview->board;
    if (hit.action == STEP) drill_screen_step(board, (int)hit.argument);
    else if (hit.action == COPY) drill_screen_command(board, &shell->copied);
    else if (hit.action != DRILL_SCREEN_REPAIR) overview_push_run(overview, false);
    else if (hit_find(&board->hits, DRILL_SCREEN_REPAIR, 0))
        drill_repair(board, overview->folder, &shell->problem);
}

static bool input(void *self, Shell *shell, const Input *event)
{
    (void)shell;
    if (event->kind == INPUT_MOUSE_MOVE || event->kind == INPUT_MOUSE_UP)
        drill_screen_point(&((Overview *)self)->board, event->at);
    return false;
}

const ScreenKind drill_screen_kind = {.title = "A drill",
                                      .keys = {keys, quit_keys},
                                      .frame = overview_frame,
                                      .input = input,
                                      .act = act,
                                      .work = overview_work,
                                      .resume = overview_resume,
                                      .close = overview_close_run};
