/* uv.c -- see include/uv.h. Each write has one buffer, and the only timer just limits a wait. */
#include "viz/node/include/uv.h"

#include "sim/base/assert.h"
#include "viz/node/host.h"

#include <errno.h>
#include <string.h>
#include <time.h>

#define READ_SIZE  65536
#define UNSENT_MAX (256 * 1024) /* stands for the kernel's send buffer */

uint64_t uv_hrtime(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000000000U + (uint64_t)now.tv_nsec;
}

const char *uv_strerror(int status)
{
    return status == -EADDRINUSE ? "address already in use" : strerror(-status);
}

int uv_ip4_addr(const char *ip, int port, struct sockaddr_in *address)
{
    *address = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons((uint16_t)port)};
    return inet_pton(AF_INET, ip, &address->sin_addr) == 1 ? 0 : -EINVAL;
}

uv_buf_t uv_buf_init(char *base, unsigned size)
{
    return (uv_buf_t){base, size};
}

/* --- listeners and connections --- */

int uv_tcp_init(uv_loop_t *loop, uv_tcp_t *tcp)
{
    *tcp = (uv_tcp_t){.data = tcp->data, .loop = loop, .next = loop->handles};
    loop->handles = tcp;
    return 0;
}

int uv_tcp_bind(uv_tcp_t *tcp, const struct sockaddr *address, unsigned flags)
{
    (void)flags;
    memcpy(&tcp->address, address, sizeof(tcp->address));
    return 0;
}

int uv_listen(uv_stream_t *listener, int backlog, uv_connection_cb on_connection)
{
    (void)backlog;
    struct sockaddr_in *address = &listener->address;
    int port = js_listen(ntohl(address->sin_addr.s_addr), ntohs(address->sin_port), &listener->id);
    if (port < 0) return port;
    address->sin_port = htons((uint16_t)port);
    listener->on_connection = on_connection;
    return 0;
}

int uv_accept(uv_stream_t *listener, uv_stream_t *client)
{
    uint32_t ip = 0;
    int port = 0, id = js_accept(listener->id, &ip, &port);
    if (id < 0) return id;
    client->id = id;
    client->address = (struct sockaddr_in){
        .sin_family = AF_INET, .sin_port = htons((uint16_t)port), .sin_addr = {htonl(ip)}};
    return 0;
}

int uv_tcp_getpeername(const uv_tcp_t *tcp, struct sockaddr *address, int *size)
{
    *size = sizeof(tcp->address);
    memcpy(address, &tcp->address, sizeof(tcp->address));
    return 0;
}

/* A socket's descriptor is its negated ID, less one. Only dup and setsockopt accept it. */
int uv_fileno(const uv_handle_t *handle, uv_os_fd_t *descriptor)
{
    *descriptor = -handle->id - 1;
    return 0;
}

/* The gateway sets only SO_LINGER, just before it closes a connection that is to be reset. */
int setsockopt(int descriptor, int level, int name, const void *value, socklen_t size)
{
    (void)value, (void)size;
    SIM_ASSERT(level == SOL_SOCKET && name == SO_LINGER);
    js_end(-descriptor - 1, NODE_RESET);
    return 0;
}

int uv_read_start(uv_stream_t *stream, uv_alloc_cb on_alloc, uv_read_cb on_read)
{
    stream->on_alloc = on_alloc;
    stream->on_read = on_read;
    return 0;
}

int uv_try_write(uv_stream_t *stream, const uv_buf_t *buffer, unsigned count)
{
    SIM_ASSERT(count == 1);
    int unsent = js_unsent(stream->id);
    if (unsent < 0) return unsent;
    if (unsent >= UNSENT_MAX || stream->requests) return -EAGAIN;
    size_t size = buffer->len < UNSENT_MAX ? buffer->len : UNSENT_MAX;
    js_write(stream->id, buffer->base, size, false);
    return (int)size;
}

static int add_request(uv_write_t *request, uv_stream_t *stream, uv_write_cb on_done)
{
    uv_write_t **last = &stream->requests;
    while (*last) last = &(*last)->next;
    *request = (uv_write_t){.data = request->data, .handle = stream, .on_done = on_done};
    *last = request;
    return 0;
}

int uv_write(uv_write_t *request, uv_stream_t *stream, const uv_buf_t *buffer, unsigned count,
             uv_write_cb on_done)
{
    SIM_ASSERT(count == 1);
    js_write(stream->id, buffer->base, buffer->len, true);
    return add_request(request, stream, on_done);
}

int uv_shutdown(uv_shutdown_t *request, uv_stream_t *stream, uv_write_cb on_done)
{
    js_write(stream->id, "", 0, true);
    js_end(stream->id, NODE_SHUT_DOWN);
    return add_request(request, stream, on_done);
}

void uv_close(uv_handle_t *handle, uv_close_cb on_close)
{
    if (handle->id != 0) js_end(handle->id, NODE_CLOSE);
    handle->is_closing = true;
    handle->on_close = on_close;
}

int uv_tcp_close_reset(uv_tcp_t *tcp, uv_close_cb on_close)
{
    js_end(tcp->id, NODE_RESET);
    uv_close(tcp, on_close);
    return 0;
}

/* --- the loop --- */

int uv_loop_init(uv_loop_t *loop)
{
    *loop = (uv_loop_t){0};
    return 0;
}

int uv_timer_start(uv_timer_t *timer, void (*on_due)(uv_timer_t *timer), uint32_t ms,
                   uint32_t repeat_ms)
{
    (void)on_due, (void)repeat_ms;
    timer->loop->wait_ms = ms;
    return 0;
}

static bool can_read(const uv_handle_t *handle)
{
    return !handle->is_closing && (handle->on_read || handle->on_connection) &&
           js_is_readable(handle->id);
}

static bool can_complete(const uv_handle_t *handle)
{
    return handle->requests && (handle->is_closing || js_unsent(handle->id) <= 0);
}

static void complete_requests(uv_handle_t *handle)
{
    while (can_complete(handle)) {
        uv_write_t *request = handle->requests;
        handle->requests = request->next;
        request->on_done(request, handle->is_closing ? -ECANCELED : js_unsent(handle->id));
    }
}

static void read_handle(uv_handle_t *handle)
{
    uv_buf_t buffer;
    while (handle->on_connection && can_read(handle)) handle->on_connection(handle, 0);
    if (!can_read(handle)) return;
    handle->on_alloc(handle, READ_SIZE, &buffer);
    handle->on_read(handle, js_read(handle->id, buffer.base, buffer.len), &buffer);
}

static void release_closed(uv_loop_t *loop)
{
    for (uv_handle_t **link = &loop->handles; *link;) {
        uv_handle_t *handle = *link;
        if (!handle->is_closing) {
            link = &handle->next;
            continue;
        }
        *link = handle->next;
        complete_requests(handle);
        if (handle->on_close) handle->on_close(handle);
    }
}

int uv_run(uv_loop_t *loop, uv_run_mode mode)
{
    bool may_wait = mode == UV_RUN_ONCE;
    for (const uv_handle_t *each = loop->handles; each && may_wait; each = each->next)
        may_wait = !each->is_closing && !can_read(each) && !can_complete(each);
    js_receive(may_wait ? loop->wait_ms : 0);
    for (uv_handle_t *each = loop->handles; each; each = each->next) {
        read_handle(each);
        complete_requests(each);
    }
    release_closed(loop);
    return 0;
}
