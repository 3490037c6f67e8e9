/* main.c -- `make stories`: random stories on real redis-servers and on virtual nodes.
 *
 *     build/stories [--profile NAME] [--seed N] [--count N] [--jobs N] [--keep FOLDER]
 *     build/stories --play FILE
 *
 * Each story is a process of its own, so that nothing of it outlives it: its servers end with it,
 * and what it left on disk is removed here. Exit status 1 when stories differ, 2 when it cannot be
 * done. */
#include "tests/real/histories/real/real.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define JOBS_MAX      16
#define SHORTER_PLAYS 24
#define FOLDER        "slotscope-stories-"

/* What a story's process ends with. */
enum { END_ALIKE, END_DIFFERENT, END_IMPOSSIBLE, END_ONCE, END_LATE, END_COUNT };

typedef struct Options {
    uint64_t seed, count, jobs;
    const char *profile, *play, *keep;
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

/* --- one story --- */

static void print_story(const Story *story, const Text *why)
{
    Story plain = story_copy(story, UINT32_MAX);
    Text text = {0};
    story_write(&plain, &text);
    printf("%s%s", text_chars(&text), text_chars(why));
    text_deinit(&text);
    story_deinit(&plain);
}

/* With what the real servers did; `kind` is "differs-" for what virtual nodes do otherwise. */
static void keep_story(const Story *story, const char *folder, const char *kind)
{
    char path[256];
    Text text = {0};
    if (!folder) return;
    if (story->name[0]) snprintf(path, sizeof(path), "%s/%s%s.story", folder, kind, story->name);
    else snprintf(path, sizeof(path), "%s/%s%" PRIu64 ".story", folder, kind, story->seed);
    FILE *file = fopen(path, "w");
    story_write(story, &text);
    if (!file || fputs(text_chars(&text), file) < 0 || fclose(file) != 0)
        fprintf(stderr, "stories: cannot write %s\n", path);
    text_deinit(&text);
}

/* A difference counts when it comes twice. */
static int play(Story *story, const char *folder, const char *keep)
{
    Text why = {0};
    Outcome outcome = duel(story, folder, &why);
    if (outcome == OUTCOME_IMPOSSIBLE) return END_IMPOSSIBLE;
    if (outcome == OUTCOME_LATE) {
        printf("== story %" PRIu64 ": this machine was too busy, and the last step differed:\n",
               story->seed);
        print_story(story, &why);
        return END_LATE;
    }
    if (outcome == OUTCOME_ALIKE) {
        keep_story(story, keep, "");
        return END_ALIKE;
    }
    Story again = story_copy(story, UINT32_MAX);
    Text first = {0};
    text_append(&first, "%s", text_chars(&why));
    if (duel(&again, folder, &why) != OUTCOME_DIFFERENT) {
        printf("== story %" PRIu64
               " differed once at its last step, and not when it was played again\n",
               story->seed);
        print_story(story, &first);
        keep_story(story, keep, "once-");
        return END_ONCE;
    }
    shorten(&again, folder, SHORTER_PLAYS, &why);
    printf("== story %" PRIu64 " differs; the last step of this:\n", story->seed);
    print_story(&again, &why);
    keep_story(&again, keep, "differs-");
    return END_DIFFERENT;
}

/* --- folders --- */

static void remove_folder(const char *path)
{
    char command[300];
    snprintf(command, sizeof(command), "rm -rf '%s'", path);
    if (system(command) != 0) fprintf(stderr, "stories: %s stays\n", path);
}

/* What a run left behind that was ended with all its processes. */
static void remove_old_folders(void)
{
    DIR *list = opendir("/tmp");
    for (struct dirent *entry; list && (entry = readdir(list));) {
        char path[300];
        long pid;
        if (sscanf(entry->d_name, FOLDER "%ld", &pid) != 1 || pid <= 0) continue;
        if (kill((pid_t)pid, 0) == 0 || errno != ESRCH) continue;
        snprintf(path, sizeof(path), "/tmp/%s", entry->d_name);
        remove_folder(path);
    }
    if (list) closedir(list);
}

/* --- many --- */

static void job_folder(const char *root, uint64_t seed, char *path, size_t size)
{
    snprintf(path, size, "%s/%" PRIu64, root, seed);
}

static void start_job(Job *job, const Options *options, const char *root, uint64_t seed)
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
    if (!options->play) story_draw(&story, seed, options->profile);
    else if (!story_read(&story, options->play)) exit(END_IMPOSSIBLE);
    exit(play(&story, folder, options->keep));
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
            start_job(job, options, root, options->seed + next++);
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
        [END_LATE] = "cannot be judged: this machine was too busy",
        [END_IMPOSSIBLE] = "could not be played"};
    uint64_t played = tally->ends[END_ALIKE] + tally->ends[END_DIFFERENT] + tally->ends[END_ONCE];
    printf("%" PRIu64 " stories played, %" PRIu64 " a minute\n", played, played * 60000 / (ms + 1));
    for (int i = 0; i < END_COUNT; i++)
        if (words[i] && (tally->ends[i] > 0 || i == END_DIFFERENT))
            printf("%6" PRIu64 " %s\n", tally->ends[i], words[i]);
    if (tally->stopped > 0) printf("%6" PRIu64 " stopped the simulator\n", tally->stopped);
}

int main(int argc, char **argv)
{
    Options options = {.profile = PROFILE_DEFAULT, .seed = 1, .count = 500, .jobs = 4};
    for (int i = 1; i < argc; i += 2) {
        if (read_option(argv[i], argv[i + 1], &options)) continue;
        fprintf(stderr,
                "stories: options are --profile NAME, --seed N, --count N, --jobs N (1 to %d), "
                "--keep FOLDER, "
                "--play FILE\n",
                JOBS_MAX);
        return 2;
    }
    if (options.play) options.count = 1;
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
    snprintf(root, sizeof(root), "/tmp/" FOLDER "%ld", (long)getpid());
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
