/* capture.c -- runs other programs through libuv and collects their output; see capture.h. */
#include "viz/os/capture.h"

#include "viz/os/interrupt.h"

#include <signal.h>
#include <string.h>
#include <uv.h>

#define GRACE_MS 5000
#define TICK_MS  20

/* The state of one running program. A Job can be reused once all its libuv handles are closed. */
typedef struct Job {
    Capture *capture;
    uv_process_t process;
    uv_pipe_t pipes[2]; /* standard output and standard error */
    uv_pipe_t input;
    uv_write_t writing;
    uint32_t open_handles;
    uint32_t errors_kept;
    uint64_t deadline_ms;
    bool is_stopping;
    char buffer[65536];
} Job;

static void on_close(uv_handle_t *handle)
{
    ((Job *)handle->data)->open_handles--;
}

static void close_handle(void *handle)
{
    if (!uv_is_closing(handle)) uv_close(handle, on_close);
}

/* Ends the job's program. It also closes the output pipes, which a child of that program might otherwise keep open. */
static void stop(Job *job, CaptureEnd end)
{
    if (job->capture->end == CAPTURE_EXITED) job->capture->end = end;
    if (!uv_is_closing((uv_handle_t *)&job->process))
        uv_process_kill(&job->process, job->is_stopping ? SIGKILL : SIGTERM);
    job->is_stopping = true;
    job->deadline_ms = uv_now(job->input.loop) + GRACE_MS;
    close_handle(&job->input);
    close_handle(&job->pipes[0]);
    close_handle(&job->pipes[1]);
}

static void on_process_exit(uv_process_t *process, int64_t status, int signal_number)
{
    (void)status;
    (void)signal_number;
    close_handle(process);
}

static void lend_buffer(uv_handle_t *handle, size_t wanted, uv_buf_t *buffer)
{
    Job *job = handle->data;
    (void)wanted;
    *buffer = uv_buf_init(job->buffer, sizeof(job->buffer));
}

static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer)
{
    Job *job = stream->data;
    bool is_output = stream == (uv_stream_t *)&job->pipes[0];
    Text *text = is_output ? &job->capture->output : &job->capture->errors;
    if (size < 0) close_handle(stream);
    else if (text->size + (size_t)size > CAPTURE_SIZE_MAX) stop(job, CAPTURE_TOO_LARGE);
    else text_append_bytes(text, buffer->base, (uint32_t)size);
    if (is_output || job->errors_kept == 0 || text->size <= job->errors_kept) return;
    memmove(text->chars, text->chars + text->size - job->errors_kept, job->errors_kept);
    text_cut(text, job->errors_kept);
}

static void on_written(uv_write_t *request, int status)
{
    (void)status; /* the program need not read its input */
    close_handle(request->handle);
}

static void write_input(Job *job)
{
    Slice input = job->capture->input;
    uv_buf_t buffer = uv_buf_init((char *)(uintptr_t)input.chars, input.size);
    if (input.size == 0 ||
        uv_write(&job->writing, (uv_stream_t *)&job->input, &buffer, 1, on_written) != 0)
        close_handle(&job->input);
}

/* Starts the job's program. Returns 0 or a libuv error code. */
static int spawn(uv_loop_t *loop, Job *job)
{
    uv_stdio_container_t stdio[3] = {{.flags = (uv_stdio_flags)(UV_CREATE_PIPE | UV_READABLE_PIPE),
                                      .data.stream = (uv_stream_t *)&job->input}};
    uv_pipe_init(loop, &job->input, 0);
    job->input.data = job;
    for (uint32_t i = 0; i < 2; i++) {
        uv_pipe_init(loop, &job->pipes[i], 0);
        job->pipes[i].data = job;
        stdio[i + 1].flags = (uv_stdio_flags)(UV_CREATE_PIPE | UV_WRITABLE_PIPE);
        stdio[i + 1].data.stream = (uv_stream_t *)&job->pipes[i];
    }
    size_t size = job->capture->arguments.count * sizeof(char *);
    /* The extra element is the terminating NULL. */
    char **arguments = mem_alloc(NULL, size + sizeof(char *));
    memcpy((void *)arguments, (const void *)job->capture->arguments.items, size);
    uv_process_options_t options = {.exit_cb = on_process_exit,
                                    .file = arguments[0],
                                    .args = arguments,
                                    .cwd = job->capture->folder,
                                    .stdio_count = 3,
                                    .stdio = stdio};
    int error = uv_spawn(loop, &job->process, &options);
    job->process.data = job;
    mem_free(NULL, (void *)arguments, size + sizeof(char *));
    return error;
}

static void start(uv_loop_t *loop, Job *job, Capture *capture, const CaptureBatch *batch)
{
    *job = (Job){.capture = capture, .open_handles = 4, .errors_kept = batch->errors_kept};
    int error = spawn(loop, job);
    uv_update_time(loop);
    job->deadline_ms = uv_now(loop) + (uint64_t)batch->seconds * 1000;
    if (error != 0) {
        text_append(&capture->errors, "%s", uv_strerror(error));
        close_handle(&job->process);
        stop(job, error == UV_ENOENT ? CAPTURE_NOT_FOUND : CAPTURE_NOT_STARTED);
        return;
    }
    write_input(job);
    uv_read_start((uv_stream_t *)&job->pipes[0], lend_buffer, on_read);
    uv_read_start((uv_stream_t *)&job->pipes[1], lend_buffer, on_read);
}

/* Does nothing: the timer exists only to wake the event loop, so that the programs' deadlines are checked. */
static void on_tick(uv_timer_t *timer)
{
    (void)timer;
}

void capture_run(Capture *captures, uint32_t count, const CaptureBatch *batch)
{
    uv_loop_t loop;
    uv_timer_t timer;
    Job *jobs = mem_alloc(NULL, batch->parallel * sizeof(*jobs));
    struct sigaction before;
    sigaction(SIGPIPE, &(struct sigaction){.sa_handler = SIG_IGN}, &before);
    uv_loop_init(&loop);
    uv_timer_init(&loop, &timer);
    uv_timer_start(&timer, on_tick, TICK_MS, TICK_MS);
    uint32_t next = 0;
    for (bool is_busy = true; is_busy;) {
        is_busy = false;
        for (Job *job = jobs; job < jobs + batch->parallel; job++) {
            if (job->open_handles == 0 && job->capture) {
                if (batch->end)
                    batch->end(batch->state, (uint32_t)(job->capture - captures), job->capture);
                job->capture = NULL;
            }
            if (!job->capture && next < count && !interrupt_signal) {
                job->capture = &captures[next];
                if (batch->begin && !batch->begin(batch->state, next, job->capture))
                    job->capture->end = CAPTURE_NOT_STARTED;
                else start(&loop, job, job->capture, batch);
                next++;
            }
            if (!job->capture) continue;
            if (job->open_handles > 0 &&
                ((interrupt_signal && !job->is_stopping) || uv_now(&loop) > job->deadline_ms))
                stop(job, CAPTURE_TIMED_OUT);
            is_busy = true;
        }
        if (is_busy) uv_run(&loop, UV_RUN_ONCE);
    }
    for (; next < count; next++) captures[next].end = CAPTURE_TIMED_OUT;
    uv_close((uv_handle_t *)&timer, NULL);
    uv_run(&loop, UV_RUN_DEFAULT);
    uv_loop_close(&loop);
    sigaction(SIGPIPE, &before, NULL);
    mem_free(NULL, jobs, batch->parallel * sizeof(*jobs));
}

void capture_deinit(Capture *capture)
{
    array_deinit(NULL, &capture->arguments);
    text_deinit(&capture->output);
    text_deinit(&capture->errors);
}
