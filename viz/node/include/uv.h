/* uv.h -- This header declares the part of libuv's interface that sim/gateway uses. viz/node/uv.c implements it on the
 * sockets of Node.js. */
#ifndef NODE_UV_H
#define NODE_UV_H

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdint.h>
#include <sys/socket.h>
#include <sys/types.h>

enum { UV_EOF = -4095 };
typedef enum uv_run_mode { UV_RUN_DEFAULT, UV_RUN_ONCE, UV_RUN_NOWAIT } uv_run_mode;
typedef int uv_os_fd_t;
typedef struct NodeHandle uv_handle_t, uv_stream_t, uv_tcp_t, uv_timer_t;
typedef struct NodeRequest uv_write_t, uv_shutdown_t;

typedef struct NodeBuffer {
    char *base;
    size_t len;
} uv_buf_t;

typedef struct NodeLoop {
    uv_handle_t *handles;
    uint32_t wait_ms; /* of its only timer */
} uv_loop_t;

typedef void (*uv_close_cb)(uv_handle_t *handle);
typedef void (*uv_connection_cb)(uv_stream_t *listener, int status);
typedef void (*uv_alloc_cb)(uv_handle_t *handle, size_t size, uv_buf_t *buffer);
typedef void (*uv_read_cb)(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer);
typedef void (*uv_write_cb)(uv_write_t *request, int status);

struct NodeRequest {
    void *data;
    uv_stream_t *handle;
    uv_write_cb on_done;
    uv_write_t *next;
};

struct NodeHandle {
    void *data;
    uv_loop_t *loop;
    uv_handle_t *next;
    int id; /* of the host's stream; 0 if it has none */
    bool is_closing;
    struct sockaddr_in address; /* a listener's own, or the peer of a connection */
    uv_write_t *requests;       /* in the order in which they were made */
    uv_close_cb on_close;
    uv_connection_cb on_connection;
    uv_alloc_cb on_alloc;
    uv_read_cb on_read;
};

uint64_t uv_hrtime(void);
const char *uv_strerror(int status);
int uv_ip4_addr(const char *ip, int port, struct sockaddr_in *address);
uv_buf_t uv_buf_init(char *base, unsigned size);

int uv_loop_init(uv_loop_t *loop);
int uv_run(uv_loop_t *loop, uv_run_mode mode);
int uv_timer_start(uv_timer_t *timer, void (*on_due)(uv_timer_t *timer), uint32_t ms,
                   uint32_t repeat_ms);
void uv_close(uv_handle_t *handle, uv_close_cb on_close);

int uv_tcp_init(uv_loop_t *loop, uv_tcp_t *tcp);
int uv_tcp_bind(uv_tcp_t *tcp, const struct sockaddr *address, unsigned flags);
int uv_listen(uv_stream_t *listener, int backlog, uv_connection_cb on_connection);
int uv_accept(uv_stream_t *listener, uv_stream_t *client);
int uv_tcp_getpeername(const uv_tcp_t *tcp, struct sockaddr *address, int *size);
int uv_fileno(const uv_handle_t *handle, uv_os_fd_t *descriptor);
int uv_read_start(uv_stream_t *stream, uv_alloc_cb on_alloc, uv_read_cb on_read);
int uv_try_write(uv_stream_t *stream, const uv_buf_t *buffer, unsigned count);
int uv_write(uv_write_t *request, uv_stream_t *stream, const uv_buf_t *buffer, unsigned count,
             uv_write_cb on_done);
int uv_shutdown(uv_shutdown_t *request, uv_stream_t *stream, uv_write_cb on_done);
int uv_tcp_close_reset(uv_tcp_t *tcp, uv_close_cb on_close);

#define uv_tcp_getsockname      uv_tcp_getpeername
#define uv_timer_init           uv_tcp_init
#define uv_timer_stop(timer)    ((void)((timer)->loop->wait_ms = 0))
#define uv_read_stop(stream)    ((void)((stream)->on_read = NULL))
#define uv_is_closing(handle)   ((handle)->is_closing)
#define uv_tcp_nodelay(tcp, on) ((void)0) /* the host sets it for all connections */
#define uv_update_time(loop)    ((void)0)
#define uv_loop_close(loop)     ((void)0)

#endif
