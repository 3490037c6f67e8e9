/* pool.h -- numbered tasks in processes of their own, several at a time.
 *
 * Each process takes the next number when it is free. One that dies, or needs longer than the limit, ends
 * alone: its task is told with the reason, and another process takes its place. */
#ifndef OS_POOL_H
#define OS_POOL_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"

#include <signal.h>

typedef enum PoolEnd { POOL_DONE, POOL_CRASHED, POOL_TOO_SLOW } PoolEnd;

typedef struct Pool {
    uint32_t jobs, count; /* processes, tasks */
    double limit;         /* seconds on the wall for one task */
    void *state;
    void (*work)(void *state, uint32_t task, Text *result); /* in another process */
    /* In this one, in the order in which they end; `result` is "" but for POOL_DONE, `signal` is of a crash. */
    void (*take)(void *state, uint32_t task, PoolEnd end, int signal, const char *result);
    void (*tick)(void *state);         /* some times a second; may be NULL */
    const volatile sig_atomic_t *stop; /* set: all processes are ended, and what is done is done */
    bool is_isolated;                  /* each task gets a new process */
} Pool;

/* False and *err when no process can be started. */
bool pool_run(const Pool *pool, Error *err);

/* Limits the calling task of an isolated pool. A task that exceeds its CPU time is POOL_CRASHED with the signal
 * SIGXCPU; one that exceeds its memory, with the signal 0. Lower limits that the process has inherited stay. */
void pool_limit_task(uint32_t cpu_seconds, size_t more_memory);

#endif
