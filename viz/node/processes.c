/* processes.c -- This file implements the modules of viz/os for workers, children and signals (host.h). */
#include "viz/node/host.h"

#include "viz/os/address_space.h"
#include "viz/os/capture.h"
#include "viz/os/child.h"
#include "viz/os/cores.h"
#include "viz/os/interrupt.h"

#include <stdio.h>

void node_append(Text *text, const char *bytes, uint32_t size)
{
    text_append_bytes(text, bytes, size);
}

/* --- interrupt.h --- */

volatile sig_atomic_t *interrupt_poll(void)
{
    static volatile sig_atomic_t number;
    number = js_signal();
    return &number;
}

/* The host removes the temporary files, because a signal cannot interrupt WebAssembly. */
void interrupt_guard_outputs(void)
{
}

void interrupt_catch(void)
{
    js_catch_signals();
}

/* --- pool.h --- */

const char *node_work(const Pool *pool, uint32_t task)
{
    static Text result;
    text_clear(&result);
    pool->work(pool->state, task, &result);
    return text_chars(&result);
}

void node_take(const Pool *pool, uint32_t task, PoolEnd end, int signal_number, const char *result)
{
    pool->take(pool->state, task, end, signal_number, result);
}

bool node_follows(const Pool *pool, uint32_t task)
{
    return pool->follows && task < pool->count && pool->follows(pool->state, task);
}

bool node_tick(const Pool *pool)
{
    if (pool->tick) pool->tick(pool->state);
    (void)interrupt_poll(); /* pool->stop usually points to its flag */
    return *pool->stop != 0;
}

bool pool_run(const Pool *pool, Error *err)
{
    Text problem = {0};
    (void)fflush(NULL); /* a worker that exits would write the buffers again */
    js_pool(pool, pool->jobs, pool->count, pool->limit, pool->is_isolated, &problem);
    bool ok = problem.size == 0 || error_set(err, "%s", text_chars(&problem));
    text_deinit(&problem);
    return ok;
}

void pool_limit_task(uint32_t cpu_seconds, size_t more_memory)
{
    js_limit_task(cpu_seconds, more_memory);
}

void *address_space_share(size_t size)
{
    void *memory = mem_alloc(NULL, size);
    js_share(memory, size);
    return memory;
}

void address_space_unshare(void *memory, size_t size)
{
    js_share(NULL, 0);
    mem_free(NULL, memory, size);
}

uint32_t cores_available(void)
{
    return js_cores();
}

/* --- child.h --- */

const char *node_child(void (*work)(void *state, Text *result), void *state)
{
    Text result = {0};
    work(state, &result);
    return text_chars(&result);
}

/* Only the pool around a child limits its time. */
ChildEnd run_in_child(void (*work)(void *state, Text *result), void *state, unsigned seconds,
                      Text *result, int *signal_number)
{
    (void)seconds;
    (void)fflush(NULL);
    int end = js_child(work, state, false, result);
    *signal_number = end > 0 ? end : 0;
    return end > 0 ? CHILD_CRASHED : CHILD_DONE;
}

void child_avoid_huge_pages(void)
{
}

typedef struct Attempt {
    bool (*step)(void *state);
    void *state;
} Attempt;

static void attempt_step(void *state, Text *result)
{
    const Attempt *attempt = state;
    if (attempt->step(attempt->state)) text_append(result, "ok");
}

bool child_try(bool (*step)(void *state), void *state)
{
    Text result = {0};
    (void)fflush(NULL);
    js_child(attempt_step, &(Attempt){step, state}, true, &result);
    bool ok = result.size > 0;
    text_deinit(&result);
    return ok;
}

/* --- capture.h --- */

void capture_run(Capture *captures, uint32_t count, const CaptureBatch *batch)
{
    uint32_t next = 0, running = 0;
    while (running > 0 || (next < count && !interrupt_signal)) {
        int ended = (int)next;
        if (running < batch->parallel && next < count && !interrupt_signal) {
            Capture *each = &captures[next++];
            each->end = CAPTURE_NOT_STARTED;
            if (!batch->begin || batch->begin(batch->state, (uint32_t)ended, each)) {
                js_capture(ended, each->arguments.items, each->arguments.count,
                           each->folder ? each->folder : "", each->input.chars, each->input.size,
                           batch->seconds, batch->errors_kept);
                running++;
                continue;
            }
        } else {
            ended = js_await_capture();
            Capture *each = &captures[ended];
            each->end = (CaptureEnd)js_take_capture(&each->output, &each->errors);
            running--;
        }
        if (batch->end) batch->end(batch->state, (uint32_t)ended, &captures[ended]);
    }
    for (; next < count; next++) captures[next].end = CAPTURE_TIMED_OUT;
}

void capture_deinit(Capture *capture)
{
    array_deinit(NULL, &capture->arguments);
    text_deinit(&capture->output);
    text_deinit(&capture->errors);
}
