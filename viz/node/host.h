/* host.h -- In the npm package, the command line program is WebAssembly that runs under Node.js. This header declares
 * what its host, the TypeScript in viz/node/host, provides and calls.
 *
 * The files of this folder replace those modules of viz/os and sim/gateway that need processes, signals or sockets.
 * The program's whole state is its linear memory, so a copy of that memory takes the place of fork().
 *
 * A function that can fail returns a negative errno. The names begin with js_, because the simulator uses host_. */
#ifndef NODE_HOST_H
#define NODE_HOST_H

#include "sim/base/text/text.h"
#include "viz/os/pool.h"

#include <stddef.h>
#include <stdint.h>

#define NODE_EXPORT __attribute__((used, visibility("default")))

/* --- files.ts --- */

typedef struct NodeStat {
    uint64_t device, inode, mode, size, modified_ns;
} NodeStat;

/* Describes the file `path`, or `descriptor` if that is NULL. */
int js_stat(const char *path, int descriptor, bool follows_links, NodeStat *about);
int js_realpath(const char *path, char *real, size_t size);
int js_duplicate(int descriptor);
int js_umask(void);

/* --- program.ts --- */

char *js_getenv(const char *name); /* the value is never freed */
int js_pid(void);
int js_probe_process(int process); /* 0 if it exists */
uint32_t js_cores(void);
void js_sleep(double ms);
/* From now on, the first signal only changes the result of js_signal, which is 0 until then. */
void js_catch_signals(void);
int js_signal(void);
/* Runs node_child and then restores the memory. Returns 0, -1 if the work has exited, or the signal of a crash. */
int js_child(void (*work)(void *state, Text *result), void *state, bool is_silent, Text *result);
/* After this program has ended, the host runs `words` (page or site), opens the result, and repeats that whenever the
 * file `path` is saved. Each page gets the `attributes` in its <html> tag. */
void js_view(const char *const *words, uint32_t count, const char *path, const char *attributes);

/* --- pool.ts --- */

/* If a worker cannot be started, it stops and appends the error to *problem. */
void js_pool(const Pool *pool, uint32_t jobs, uint32_t count, double limit, bool is_isolated,
             Text *problem);
void js_limit_task(uint32_t cpu_seconds, size_t more_memory);
/* Workers write their changes of this memory back; NULL ends that. */
void js_share(void *memory, size_t size);

/* --- streams.ts. A positive ID names a listener or a connection. --- */

enum { NODE_COMMAND = -1 }; /* the ID of the standard input and output of the user's command */
typedef enum NodeEnd { NODE_SHUT_DOWN, NODE_CLOSE, NODE_RESET } NodeEnd;

/* Returns the port, which the system chooses if `port` is 0. */
int js_listen(uint32_t ip, int port, int *id);
int js_accept(int listener, uint32_t *ip, int *port);
/* Receives the events of all streams. If there is none, it waits for one for at most `ms`. */
void js_receive(uint32_t ms);
bool js_is_readable(int id); /* a connection, data or the end of the input is waiting */
/* Returns the number of bytes, 0 if none is waiting, UV_EOF, or an error. */
int js_read(int id, char *bytes, size_t size);
/* Queues bytes. With `is_awaited`, js_unsent falls as soon as they are sent; otherwise it falls in larger steps. */
void js_write(int id, const char *bytes, size_t size, bool is_awaited);
int js_unsent(int id);
void js_end(int id, NodeEnd how);

/* Starts the user's command. `variables` has names and values in turn. */
void js_launch(const char *const *words, uint32_t count, const char *const *variables,
               uint32_t variable_count, bool is_piped);
int js_command_status(void); /* as launch_poll gives it, or -1 while the command runs */
int js_command_error(void);  /* the errno with which it could not be started, or 0 */
bool js_end_command(void);   /* returns whether any of its processes was left */

/* Starts a program of capture.h. A signal to this process ends it. */
void js_capture(int id, const char *const *words, uint32_t count, const char *folder,
                const char *input, uint32_t input_size, uint32_t seconds, uint32_t errors_kept);
int js_await_capture(void);                      /* returns the ID of one that has ended */
int js_take_capture(Text *output, Text *errors); /* returns the CaptureEnd of that one */

/* --- called by the host --- */

NODE_EXPORT void node_append(Text *text, const char *bytes, uint32_t size);
NODE_EXPORT const char *node_child(void (*work)(void *state, Text *result), void *state);
NODE_EXPORT const char *node_work(const Pool *pool, uint32_t task);
NODE_EXPORT void node_take(const Pool *pool, uint32_t task, PoolEnd end, int signal_number,
                           const char *result);
NODE_EXPORT bool node_follows(const Pool *pool, uint32_t task);
NODE_EXPORT bool node_tick(const Pool *pool); /* returns whether the pool is to stop */

#endif
