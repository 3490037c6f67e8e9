/* process_tree.c -- finds and ends the processes that a command has started; see process_tree.h. */
#include "viz/os/process_tree.h"

#include "viz/os/progress.h"

#include <dirent.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#define GRACE_SECONDS 2.0
#define KILL_SECONDS  1.0 /* most time to wait after SIGKILL; survivors are stuck or zombies */
#define POLL_NS       20000000

#ifdef __linux__
static bool contains(const Pids *pids, pid_t pid)
{
    for (uint32_t i = 0; i < pids->count; i++)
        if (pids->items[i] == pid) return true;
    return false;
}

/* Returns the parent of a process, or 0 if the process is gone. Its stat file begins "PID (NAME) STATE PARENT", and
 * NAME may contain parentheses. */
static pid_t parent_of(pid_t pid)
{
    char path[32], stat[128];
    snprintf(path, sizeof(path), "/proc/%d/stat", (int)pid);
    FILE *file = fopen(path, "r");
    if (!file) return 0;
    stat[fread(stat, 1, sizeof(stat) - 1, file)] = '\0';
    fclose(file);
    const char *rest = strrchr(stat, ')');
    return rest && strlen(rest) > 4 ? (pid_t)strtol(rest + 4, NULL, 10) : 0;
}

/* Adds to `found` the child processes of `root` and of the processes already in `found`, except those in `spared`. */
static void add_children(Pids *found, pid_t root, const Pids *spared)
{
    DIR *folder = opendir("/proc");
    if (!folder) return;
    for (const struct dirent *entry = readdir(folder); entry; entry = readdir(folder)) {
        pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);
        if (pid <= 0 || contains(found, pid) || contains(spared, pid)) continue;
        pid_t parent = parent_of(pid);
        if (parent == root || contains(found, parent)) array_push(NULL, found, pid);
    }
    closedir(folder);
}
#else
static void add_children(Pids *found, pid_t root, const Pids *spared)
{
    (void)found, (void)root, (void)spared;
}
#endif

static void add_descendants(Pids *found, pid_t root, const Pids *spared)
{
    for (uint32_t before = UINT32_MAX; before != found->count;) {
        before = found->count;
        add_children(found, root, spared);
    }
}

void process_tree_adopt(Pids *existing)
{
    siginfo_t child;
    bool has_children = waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT) == 0;
    if (has_children) add_descendants(existing, getpid(), &(Pids){0});
#ifdef __linux__
    prctl(PR_SET_CHILD_SUBREAPER, 1UL, 0UL, 0UL, 0UL);
#endif
}

/* Sends a signal to the group and to `pids`, once to each process. Returns true if any of them exists. */
static bool signal_all(pid_t group, const Pids *pids, int number)
{
    bool exists = kill(-group, number) == 0;
    for (uint32_t i = 0; i < pids->count; i++)
        if (getpgid(pids->items[i]) != group && kill(pids->items[i], number) == 0) exists = true;
    return exists;
}

static void reap(void)
{
    while (waitpid(-1, NULL, WNOHANG) > 0) {
    }
}

bool process_tree_end(pid_t group, pid_t root, const Pids *spared)
{
    Pids found = {0};
    double deadline = progress_clock() + GRACE_SECONDS;
    reap();
    add_descendants(&found, root, spared);
    bool existed = signal_all(group, &found, SIGTERM);
    bool exists = existed && signal_all(group, &found, SIGCONT);
    while (exists && progress_clock() < deadline + KILL_SECONDS) {
        nanosleep(&(struct timespec){.tv_nsec = POLL_NS}, NULL);
        reap();
        add_descendants(&found, root, spared);
        exists = signal_all(group, &found, progress_clock() < deadline ? 0 : SIGKILL);
    }
    array_deinit(NULL, &found);
    return existed;
}
