/* main.c -- `make stories`: random stories on real redis-servers and on virtual nodes.
 *
 *     build/stories [--profile NAME] [--seed N] [--count N] [--jobs N] [--port N]
 *                   [--plays N] [--shrink PLAYS] [--keep FOLDER]
 *     build/stories --play FILE      this story instead of random ones
 *     build/stories --follow FILE    a recording, on virtual nodes only
 *
 * --plays (5) decides whether a difference repeats, and --shrink (24) limits the plays that reduce
 * it. --keep saves the recordings and logs. Each job uses 20 ports, and about 0.6 s of CPU in 10 s.
 *
 * Each story is a process of its own, so that nothing of it outlives it: its servers end with it,
 * and what it left on disk is removed here. Exit status 1 when stories differ, 2 when it cannot be
 * done. */
#include "tests/real/histories/real/real.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define JOBS_MAX   100
#define PORT_FIRST 15000 /* below those that a kernel gives to connections */
#define PORT_RUNS  8     /* ranges above it; without --port, the process number chooses one */
#define SPACING_MS 250   /* between two starts: starting servers is the most expensive part */
#define FOLDER     "slotscope-stories-"

typedef struct Options {
    uint64_t seed, count, jobs, port, plays, shrink;
    const char *profile, *play, *follow, *keep;
} Options;

typedef struct Job {
    pid_t pid; /* 0: free */
    uint64_t seed;
} Job;

static volatile sig_atomic_t interrupted;

static void on_signal(int number)
{
    interrupted = number;
}

/* --- folders --- */

/* Servers wait for fsync of nodes.conf, and on a disk many of them wait for each other. */
static const char *parent_folder(void)
{
    return access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp";
}

static void remove_folder(const char *path)
{
    char command[300];
    snprintf(command, sizeof(command), "rm -rf '%s'", path);
    if (system(command) != 0) fprintf(stderr, "stories: %s stays\n", path);
}

/* What a run left behind that was ended with all its processes. */
static void remove_old_folders(void)
{
    DIR *list = opendir(parent_folder());
    for (struct dirent *entry; list && (entry = readdir(list));) {
        char path[300];
        long pid;
        if (sscanf(entry->d_name, FOLDER "%ld", &pid) != 1 || pid <= 0) continue;
        if (kill((pid_t)pid, 0) == 0 || errno != ESRCH) continue;
        snprintf(path, sizeof(path), "%s/%s", parent_folder(), entry->d_name);
        remove_folder(path);
    }
    if (list) closedir(list);
}

/* --- many --- */

static void job_folder(const char *root, uint64_t seed, char *path, size_t size)
{
    snprintf(path, size, "%s/%" PRIu64, root, seed);
}

static void start_job(Job *job, uint64_t port, const Options *options, const char *root,
                      uint64_t seed)
{
    char folder[128];
    pid_t parent = getpid();
    job_folder(root, seed, folder, sizeof(folder));
    mkdir(folder, 0700);
    fflush(NULL);
    job->seed = seed;
    job->pid = fork();
    if (job->pid != 0) return;
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) _exit(END_IMPOSSIBLE);
    signal(SIGINT, SIG_DFL);
    signal(SIGTERM, SIG_DFL);
    setvbuf(stdout, NULL, _IOFBF, 1 << 16); /* what one story prints stays together */
    Story story;
    const char *file = options->follow ? options->follow : options->play;
    Trial trial = {{folder, (uint16_t)port},
                   options->keep,
                   root,
                   (uint32_t)options->plays,
                   (uint32_t)options->shrink};
    if (!file) story_draw(&story, seed, options->profile);
    else if (!story_read(&story, file)) exit(END_IMPOSSIBLE);
    exit((int)(options->follow ? verdict_follow(&story) : verdict_play(&story, &trial)));
}

typedef struct Tally {
    uint64_t ends[END_COUNT], stopped;
} Tally;

static void end_job(Job *job, const char *root, int status, Tally *tally)
{
    char folder[128];
    job_folder(root, job->seed, folder, sizeof(folder));
    remove_folder(folder);
    job->pid = 0;
    if (WIFEXITED(status) && WEXITSTATUS(status) < END_COUNT) {
        tally->ends[WEXITSTATUS(status)]++;
    } else if (!interrupted) {
        tally->stopped++;
        printf("== story %" PRIu64 ": the simulator stopped (see above)\n", job->seed);
    }
}

static Job *find_job(Job *jobs, uint64_t count, pid_t pid)
{
    for (uint64_t i = 0; i < count; i++)
        if (jobs[i].pid == pid) return &jobs[i];
    return NULL;
}

static void run_all(const Options *options, const char *root, Tally *tally)
{
    Job jobs[JOBS_MAX] = {{0}};
    uint64_t next = 0, left = 0;
    while (!interrupted && (next < options->count || left > 0)) {
        Job *job = find_job(jobs, options->jobs, 0);
        if (job && next < options->count) {
            if (next > 0) poll(NULL, 0, SPACING_MS);
            start_job(job, options->port + (uint64_t)(job - jobs) * SITE_PORTS, options, root,
                      options->seed + next++);
            left++;
            continue;
        }
        int status;
        pid_t pid = waitpid(-1, &status, 0);
        if (pid > 0 && (job = find_job(jobs, options->jobs, pid))) {
            end_job(job, root, status, tally);
            left--;
        }
    }
    for (uint64_t i = 0; i < options->jobs; i++) {
        if (jobs[i].pid == 0) continue;
        kill(jobs[i].pid, SIGKILL);
        waitpid(jobs[i].pid, NULL, 0);
    }
}

/* --- the command line --- */

static bool read_number(const char *text, uint64_t *value)
{
    char *end = NULL;
    *value = strtoull(text, &end, 10);
    return text[0] >= '0' && text[0] <= '9' && *end == '\0';
}

static bool read_option(const char *name, const char *value, Options *options)
{
    if (!value) return false;
    if (strcmp(name, "--play") == 0) options->play = value;
    else if (strcmp(name, "--follow") == 0) options->follow = value;
    else if (strcmp(name, "--shrink") == 0) return read_number(value, &options->shrink);
    else if (strcmp(name, "--plays") == 0)
        return read_number(value, &options->plays) && options->plays > 0 &&
               options->plays <= PLAYS_MAX;
    else if (strcmp(name, "--port") == 0)
        return read_number(value, &options->port) && options->port >= 1024 &&
               options->port <= 30000;
    else if (strcmp(name, "--profile") == 0) options->profile = value;
    else if (strcmp(name, "--keep") == 0) options->keep = value;
    else if (strcmp(name, "--seed") == 0) return read_number(value, &options->seed);
    else if (strcmp(name, "--count") == 0) return read_number(value, &options->count);
    else if (strcmp(name, "--jobs") == 0)
        return read_number(value, &options->jobs) && options->jobs > 0 && options->jobs <= JOBS_MAX;
    else return false;
    return true;
}

static void print_tally(const Tally *tally, uint64_t ms)
{
    static const char *const words[END_COUNT] = {
        [END_DIFFERENT] = "differ",
        [END_ONCE] = "differed once, and not when they were played again",
        [END_UNDECIDED] = "are undecided: too few plays, or this machine was too busy",
        [END_CRASHED] = "made a real server fail an assertion",
        [END_IMPOSSIBLE] = "could not be played"};
    uint64_t played = tally->ends[END_ALIKE] + tally->ends[END_DIFFERENT] + tally->ends[END_ONCE] +
                      tally->ends[END_UNDECIDED] + tally->ends[END_CRASHED];
    printf("%" PRIu64 " stories played, %" PRIu64 " a minute\n", played, played * 60000 / (ms + 1));
    for (int i = 0; i < END_COUNT; i++)
        if (words[i] && (tally->ends[i] > 0 || i == END_DIFFERENT))
            printf("%6" PRIu64 " %s\n", tally->ends[i], words[i]);
    if (tally->stopped > 0) printf("%6" PRIu64 " stopped the simulator\n", tally->stopped);
}

int main(int argc, char **argv)
{
    Options options = {.profile = PROFILE_DEFAULT,
                       .seed = 1,
                       .count = 500,
                       .jobs = 24,
                       .plays = PLAYS_MAX,
                       .shrink = 24};
    options.port = PORT_FIRST + (uint64_t)getpid() % PORT_RUNS * JOBS_MAX * SITE_PORTS;
    for (int i = 1; i < argc; i += 2) {
        if (read_option(argv[i], argv[i + 1], &options)) continue;
        fprintf(stderr,
                "stories: options are --profile NAME, --seed N, --count N, --jobs N (1 to %d), "
                "--port N (1024 to 30000), --plays N (1 to 5), --shrink PLAYS, --keep FOLDER, "
                "--play FILE, "
                "--follow FILE\n",
                JOBS_MAX);
        return 2;
    }
    if (options.play || options.follow) options.count = 1;
    else if (!real_choose_profile(options.profile)) return 2;
    char root[64];
    Tally tally = {.stopped = 0};
    uint64_t begun = clock_ms();
    struct sigaction action = {.sa_handler = on_signal};
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGTERM, &action, NULL);
    sigaction(SIGHUP, &action, NULL);
    setvbuf(stdout, NULL, _IOLBF, 0);
    remove_old_folders();
    snprintf(root, sizeof(root), "%s/" FOLDER "%ld", parent_folder(), (long)getpid());
    if (mkdir(root, 0700) != 0) {
        fprintf(stderr, "stories: cannot make %s: %s\n", root, strerror(errno));
        return 2;
    }
    run_all(&options, root, &tally);
    remove_folder(root);
    print_tally(&tally, clock_ms() - begun);
    if (interrupted) return 128 + interrupted;
    if (tally.ends[END_IMPOSSIBLE] > 0) return 2;
    return tally.ends[END_DIFFERENT] + tally.stopped > 0;
}
