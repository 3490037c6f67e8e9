/* pool.c -- see pool.h.
 *
 * The numbers of the tasks lie in one pipe, from which all processes read; each has a pipe of its own for
 * what it tells: a frame when it begins a task, and one with the result. */
#include "viz/os/pool.h"

#include "sim/base/array.h"
#include "viz/os/address_space.h"
#include "viz/os/interrupt.h"
#include "viz/os/progress.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>

#define TICK_MS   200
#define BEGINS    UINT32_MAX /* size of a frame that tells that a task begins */
#define NO_TASK   UINT32_MAX
#define READ_SIZE 65536

#if defined(__has_feature)
#if __has_feature(address_sanitizer)
#define HAS_ASAN 1
#endif
#endif
#if defined(__SANITIZE_ADDRESS__) && !defined(HAS_ASAN)
#define HAS_ASAN 1
#endif
#ifndef HAS_ASAN
#define HAS_ASAN 0
#endif
#define ASAN_SLOWDOWN 10

typedef struct Frame {
    uint32_t task, size;
} Frame;

typedef struct Worker {
    pid_t process; /* 0: none */
    int pipe;
    bool is_busy, is_late; /* late: it was ended for that */
    bool has_worked;
    uint32_t task;
    double since;
    Text heard; /* frames that are not whole yet */
} Worker;

typedef struct Run {
    const Pool *pool;
    int tasks[2]; /* read by the workers, written here */
    uint32_t given;
    ARRAY_OF(Worker) workers;
} Run;

/* Returns the task that the same worker runs after `task`, or NO_TASK. Such a task is not in the pipe. */
static uint32_t follower(const Pool *pool, uint32_t task)
{
    bool exists = pool->follows && task + 1 < pool->count && pool->follows(pool->state, task + 1);
    return exists ? task + 1 : NO_TASK;
}

/* --- in a worker --- */

static bool send(int pipe, const void *bytes, size_t size)
{
    const char *at = bytes;
    while (size > 0) {
        ssize_t sent = write(pipe, at, size);
        if (sent < 0 && errno == EINTR) continue;
        if (sent <= 0) return false;
        at += sent;
        size -= (size_t)sent;
    }
    return true;
}

static void work(const Run *run, int pipe, uint32_t task)
{
    signal(SIGINT, SIG_IGN); /* the other process decides */
    while (task != NO_TASK || read(run->tasks[0], &task, sizeof(task)) == (ssize_t)sizeof(task)) {
        Text result = {0};
        Frame frame = {task, BEGINS};
        if (!send(pipe, &frame, sizeof(frame))) break;
        run->pool->work(run->pool->state, task, &result);
        frame.size = result.size;
        bool sent =
            send(pipe, &frame, sizeof(frame)) && send(pipe, text_chars(&result), result.size);
        text_deinit(&result);
        if (!sent || run->pool->is_isolated) break;
        task = follower(run->pool, task);
    }
    _exit(0);
}

static void lower_limit(int resource, rlim_t value)
{
    struct rlimit limit;
    if (getrlimit(resource, &limit) != 0) return;
    /* At the hard limit the kernel sends SIGKILL, which does not say why. */
    if (resource == RLIMIT_CPU && limit.rlim_max > 1 && value >= limit.rlim_max)
        value = limit.rlim_max - 1;
    if (value < limit.rlim_cur) limit.rlim_cur = value;
    setrlimit(resource, &limit);
}

void pool_limit_task(uint32_t cpu_seconds, size_t more_memory)
{
    signal(SIGXCPU, SIG_DFL);
    lower_limit(RLIMIT_CORE, 0);
    lower_limit(RLIMIT_CPU, (rlim_t)cpu_seconds * (HAS_ASAN ? ASAN_SLOWDOWN : 1));
    /* AddressSanitizer reserves terabytes of address space. */
    if (!HAS_ASAN) lower_limit(RLIMIT_AS, address_space_size() + more_memory);
}

/* --- here --- */

static bool start(Run *run, Worker *worker, uint32_t first, Error *err)
{
    int ends[2];
    *worker = (Worker){.pipe = -1};
    if (pipe(ends) != 0) return error_set(err, "a process cannot be started: %s", strerror(errno));
    fflush(
        NULL); /* a process that runs out of memory calls exit, and would write the buffers again */
    pid_t process = fork();
    if (process < 0) {
        close(ends[0]);
        close(ends[1]);
        return error_set(err, "a process cannot be started: %s", strerror(errno));
    }
    if (process == 0) {
        for (uint32_t i = 0; i < run->workers.count; i++)
            if (run->workers.items[i].pipe >= 0) close(run->workers.items[i].pipe);
        close(ends[0]);
        if (run->tasks[1] >= 0) close(run->tasks[1]);
        work(run, ends[1], first);
    }
    close(ends[1]);
    fcntl(ends[0], F_SETFL, O_NONBLOCK);
    worker->process = process;
    worker->pipe = ends[0];
    return true;
}

/* Gives out numbers as far as the pipe takes them; behind the last one it is closed. */
static void give(Run *run)
{
    while (run->tasks[1] >= 0 && run->given < run->pool->count) {
        if (write(run->tasks[1], &run->given, sizeof(run->given)) != (ssize_t)sizeof(run->given))
            return;
        while (follower(run->pool, run->given) != NO_TASK) run->given++;
        run->given++;
    }
    if (run->tasks[1] >= 0) close(run->tasks[1]);
    run->tasks[1] = -1;
}

/* Takes the whole frames out of what a worker has told. */
static void take_frames(const Run *run, Worker *worker)
{
    uint32_t at = 0;
    Frame frame;
    while (worker->heard.size - at >= sizeof(frame)) {
        memcpy(&frame, worker->heard.chars + at, sizeof(frame));
        if (frame.size == BEGINS) {
            worker->is_busy = worker->has_worked = true;
            worker->task = frame.task;
            worker->since = progress_clock();
            at += (uint32_t)sizeof(frame);
            continue;
        }
        if (worker->heard.size - at < sizeof(frame) + frame.size) break;
        Text result = {0};
        text_append_bytes(&result, worker->heard.chars + at + sizeof(frame), frame.size);
        run->pool->take(run->pool->state, frame.task, POOL_DONE, 0, text_chars(&result));
        text_deinit(&result);
        worker->is_busy = false;
        at += (uint32_t)sizeof(frame) + frame.size;
    }
    if (at == 0) return;
    memmove(worker->heard.chars, worker->heard.chars + at, worker->heard.size - at);
    worker->heard.size -= at;
}

/* The process has ended: with its last task, or because there is none left. */
static bool bury(Run *run, Worker *worker, Error *err)
{
    int status = 0;
    close(worker->pipe);
    worker->pipe = -1;
    while (waitpid(worker->process, &status, 0) < 0 && errno == EINTR) {
    }
    worker->process = 0;
    text_deinit(&worker->heard);
    uint32_t next = worker->has_worked ? follower(run->pool, worker->task) : NO_TASK;
    if (!worker->is_busy && next == NO_TASK && !(run->pool->is_isolated && worker->has_worked))
        return true;
    PoolEnd end = worker->is_late ? POOL_TOO_SLOW : POOL_CRASHED;
    if (worker->is_busy)
        run->pool->take(run->pool->state, worker->task, end,
                        WIFSIGNALED(status) ? WTERMSIG(status) : 0, "");
    return start(run, worker, next, err);
}

/* False and *err when one that ended cannot be replaced. */
static bool listen_to(Run *run, Worker *worker, Error *err)
{
    char bytes[READ_SIZE];
    for (;;) {
        ssize_t got = read(worker->pipe, bytes, sizeof(bytes));
        if (got > 0) {
            text_append_bytes(&worker->heard, bytes, (uint32_t)got);
            take_frames(run, worker);
        } else if (got == 0) {
            return bury(run, worker, err);
        } else if (errno != EINTR) {
            return true;
        }
    }
}

static void end_slow_ones(const Run *run)
{
    double now = progress_clock();
    for (uint32_t i = 0; i < run->workers.count; i++) {
        Worker *worker = &run->workers.items[i];
        if (!worker->process || !worker->is_busy || worker->is_late) continue;
        if (now - worker->since < run->pool->limit) continue;
        worker->is_late = true;
        kill(worker->process, SIGKILL);
    }
}

static bool turn(Run *run, uint32_t *alive, Error *err)
{
    struct pollfd ends[256];
    uint32_t count = 0;
    Worker *asked[256];
    for (uint32_t i = 0; i < run->workers.count && count < ARRAY_LENGTH(ends); i++) {
        Worker *worker = &run->workers.items[i];
        if (!worker->process) continue;
        asked[count] = worker;
        ends[count++] = (struct pollfd){.fd = worker->pipe, .events = POLLIN};
    }
    *alive = count;
    if (count == 0) return true;
    give(run);
    int ready = poll(ends, count, TICK_MS);
    for (uint32_t i = 0; ready > 0 && i < count; i++)
        if (ends[i].revents && !listen_to(run, asked[i], err)) return false;
    end_slow_ones(run);
    if (run->pool->tick) run->pool->tick(run->pool->state);
    return true;
}

bool pool_run(const Pool *pool, Error *err)
{
    Run run = {.pool = pool};
    if (pipe(run.tasks) != 0)
        return error_set(err, "a pipe cannot be created: %s", strerror(errno));
    fcntl(run.tasks[1], F_SETFL, O_NONBLOCK);
    bool fine = true;
    for (uint32_t i = 0; fine && i < pool->jobs && i < pool->count; i++) {
        Worker worker;
        fine = start(&run, &worker, NO_TASK, err);
        if (fine) array_push(NULL, &run.workers, worker);
    }
    for (uint32_t alive = 1; fine && alive > 0 && !*pool->stop;) fine = turn(&run, &alive, err);
    for (uint32_t i = 0; i < run.workers.count; i++) {
        Worker *worker = &run.workers.items[i];
        if (!worker->process) continue;
        kill(worker->process, SIGKILL);
        worker->is_busy = worker->has_worked = false; /* it will be done again */
        bury(&run, worker, err);
    }
    close(run.tasks[0]);
    if (run.tasks[1] >= 0) close(run.tasks[1]);
    array_deinit(NULL, &run.workers);
    return fine;
}
