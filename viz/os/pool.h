/* pool.h -- A Pool runs numbered tasks in several worker processes, for commands such as `sweep` that play many runs.
 *
 * Each worker takes the next task when it is free. If a worker crashes or exceeds the time limit, only its task fails:
 * `take` gets the reason, and a new worker is started. */
#ifndef OS_POOL_H
#define OS_POOL_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"

#include <signal.h>

typedef enum PoolEnd { POOL_DONE, POOL_CRASHED, POOL_TOO_SLOW } PoolEnd;

typedef struct Pool {
    uint32_t jobs, count; /* numbers of worker processes and of tasks */
    double limit;         /* seconds of real time allowed for one task */
    void *state;
    void (*work)(void *state, uint32_t task, Text *result); /* runs one task, in a worker process */
    /* Called in the parent as each task ends. `result` is "" except for POOL_DONE; `signal` is that of a crash. */
    void (*take)(void *state, uint32_t task, PoolEnd end, int signal, const char *result);
    /* Returns whether the task should run in the worker of the task before it, to reuse its state; may be NULL. */
    bool (*follows)(void *state, uint32_t task);
    void (*tick)(void *state); /* called a few times per second; may be NULL */
    /* Once this flag is set, all workers are ended; the results so far remain valid. */
    const volatile sig_atomic_t *stop;
    bool is_isolated; /* each task runs in a new worker process */
} Pool;

/* Runs all tasks. Returns false and sets *err if no process can be started. */
[[nodiscard]] bool pool_run(const Pool *pool, Error *err);

/* Limits the CPU time and additional memory of the calling task, which must have its own process (Pool.is_isolated). A
 * task that exceeds them ends as POOL_CRASHED, with SIGXCPU for time or signal 0 for memory. No limit is raised. */
void pool_limit_task(uint32_t cpu_seconds, size_t more_memory);

#endif
