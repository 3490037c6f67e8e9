/* control_port.c -- see control_port.h. */
#include "sim/gateway/control_port.h"

#include "sim/gateway/control_protocol.h"

#include <string.h>

#define BACKLOG    128
#define READ_SIZE  (64u << 10)
#define OUTPUT_MAX (256u << 10) /* further requests wait while this many reply bytes are unsent */

typedef struct ControlSocket {
    uv_tcp_t tcp;
    uv_write_t write;
    ControlPort *port;
    struct ControlSocket *next;
    ControlClient client;
    Text input, output;
    bool is_reading, is_writing;
    bool has_finished; /* the client has shut down its sending side, or reading has failed */
} ControlSocket;

struct ControlPort {
    uv_tcp_t tcp;
    const Control *control;
    ControlSocket *sockets; /* the open connections, as a linked list */
};

/* --- a connection --- */

static void on_socket_closed(uv_handle_t *handle)
{
    ControlSocket *socket = handle->data;
    control_protocol_deinit(&socket->client);
    text_deinit(&socket->input);
    text_deinit(&socket->output);
    mem_free(NULL, socket, sizeof(*socket));
}

static void close_socket(ControlSocket *socket)
{
    ControlSocket **link = &socket->port->sockets;
    if (uv_is_closing((uv_handle_t *)&socket->tcp)) return;
    while (*link != socket) link = &(*link)->next;
    *link = socket->next;
    uv_close((uv_handle_t *)&socket->tcp, on_socket_closed);
}

static void give_buffer(uv_handle_t *handle, size_t wanted, uv_buf_t *buffer)
{
    ControlSocket *socket = handle->data;
    (void)wanted;
    *buffer = uv_buf_init(text_room(&socket->input, READ_SIZE), READ_SIZE);
}

static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer)
{
    ControlSocket *socket = stream->data;
    (void)buffer;
    if (size > 0) text_wrote(&socket->input, (uint32_t)size);
    if (size < 0) socket->has_finished = true;
    if (!socket->has_finished && socket->input.size < CONTROL_REQUEST_MAX) return;
    uv_read_stop(stream);
    socket->is_reading = false;
}

static void on_written(uv_write_t *write, int status)
{
    ControlSocket *socket = write->handle->data;
    socket->is_writing = false;
    text_clear(&socket->output);
    if (status < 0) close_socket(socket);
}

static void answer_requests(ControlSocket *socket)
{
    Text *input = &socket->input;
    uint32_t done = 0, size = 1;
    while (size > 0 && done < input->size && socket->output.size < OUTPUT_MAX) {
        Slice rest = {input->chars + done, input->size - done};
        size =
            control_protocol_answer(socket->port->control, &socket->client, rest, &socket->output);
        done += size;
    }
    if (done == 0) return;
    memmove(input->chars, input->chars + done, input->size - done);
    text_cut(input, input->size - done);
}

/* Answers a socket's requests and writes the replies. Returns false if the connection should be closed. */
static bool serve_socket(ControlSocket *socket)
{
    uv_stream_t *stream = (uv_stream_t *)&socket->tcp;
    if (socket->is_writing) return true;
    answer_requests(socket);
    if (!socket->is_reading && !socket->has_finished && socket->input.size < CONTROL_REQUEST_MAX)
        socket->is_reading = uv_read_start(stream, give_buffer, on_read) == 0;
    if (socket->output.size == 0)
        return !socket->client.is_closing && (!socket->has_finished || socket->client.is_waiting);
    uv_buf_t buffer = uv_buf_init(socket->output.chars, socket->output.size);
    socket->is_writing = uv_write(&socket->write, stream, &buffer, 1, on_written) == 0;
    return socket->is_writing;
}

void control_port_turn(ControlPort *port)
{
    for (ControlSocket *socket = port->sockets, *next; socket; socket = next) {
        next = socket->next;
        if (!serve_socket(socket)) close_socket(socket);
    }
}

/* --- the listener --- */

static void on_connection(uv_stream_t *stream, int status)
{
    ControlPort *port = stream->data;
    if (status < 0) return;
    ControlSocket *socket = mem_alloc(NULL, sizeof(*socket));
    socket->port = port;
    uv_tcp_init(stream->loop, &socket->tcp);
    socket->tcp.data = socket;
    socket->next = port->sockets;
    port->sockets = socket;
    if (uv_accept(stream, (uv_stream_t *)&socket->tcp) == 0) uv_tcp_nodelay(&socket->tcp, 1);
    else close_socket(socket);
}

static void on_port_closed(uv_handle_t *handle)
{
    ControlPort *port = handle->data;
    mem_free(NULL, port, sizeof(*port));
}

void control_port_close(ControlPort *port)
{
    if (!port) return;
    while (port->sockets) close_socket(port->sockets);
    uv_close((uv_handle_t *)&port->tcp, on_port_closed);
}

ControlPort *control_port_open(uv_loop_t *loop, const Control *control, const char *address,
                               uint16_t port, Error *err)
{
    struct sockaddr_in at;
    ControlPort *opened = mem_alloc(NULL, sizeof(*opened));
    opened->control = control;
    uv_tcp_init(loop, &opened->tcp);
    opened->tcp.data = opened;
    int status = uv_ip4_addr(address, port, &at);
    if (status == 0) status = uv_tcp_bind(&opened->tcp, (const struct sockaddr *)&at, 0);
    if (status == 0) status = uv_listen((uv_stream_t *)&opened->tcp, BACKLOG, on_connection);
    if (status == 0) return opened;
    error_set(err,
              "the control port %u of %s cannot be opened: %s; choose another one, or "
              "--control-port 0 for a free one",
              port, address, uv_strerror(status));
    control_port_close(opened);
    return NULL;
}

uint16_t control_port_number(const ControlPort *port)
{
    struct sockaddr_in at = {0};
    int size = sizeof(at);
    uv_tcp_getsockname(&port->tcp, (struct sockaddr *)&at, &size);
    return ntohs(at.sin_port);
}
