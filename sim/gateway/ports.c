/* ports.c -- This file keeps a listening socket open for each node while its process exists. While the node is
 * unreachable, the socket stays open but ignores connection attempts, because a closed port would refuse them. */
#include "sim/gateway/gateway_internal.h"
#include "sim/gateway/silence.h"

#define LISTEN_BACKLOG 511

static bool open_port(Listener *listener, Error *err)
{
    Gateway *gateway = listener->gateway;
    struct sockaddr_in at = gateway->address;
    uint16_t port;
    sim_host_ip(gateway->sim, listener->host, &port);
    listener->port = port;
    at.sin_port = htons(port);
    uv_tcp_init(&gateway->loop, &listener->tcp);
    listener->tcp.data = listener;
    free_ports_unlock(gateway->config.free_ports, port);
    int status = uv_tcp_bind(&listener->tcp, (const struct sockaddr *)&at, 0);
    if (status == 0)
        status = uv_listen((uv_stream_t *)&listener->tcp, LISTEN_BACKLOG, connections_accept);
    free_ports_lock(gateway->config.free_ports, port);
    return status == 0 ||
           error_set(err, "port %u of %s cannot be opened for %s: %s", port,
                     gateway->config.address, sim_host_name(gateway->sim, listener->host),
                     uv_strerror(status));
}

static void on_port_closed(uv_handle_t *handle)
{
    mem_free(NULL, handle->data, sizeof(Listener));
}

static void close_port(Listener **place)
{
    if (*place) uv_close((uv_handle_t *)&(*place)->tcp, on_port_closed);
    *place = NULL;
}

static bool has_moved(const Listener *listener)
{
    uint16_t port;
    sim_host_ip(listener->gateway->sim, listener->host, &port);
    return port != listener->port;
}

static void set_silent(Listener *listener, bool is_silent)
{
    uv_os_fd_t socket;
    if (is_silent != listener->is_silent && uv_fileno((uv_handle_t *)&listener->tcp, &socket) == 0)
        silence_set(socket, is_silent);
    listener->is_silent = is_silent;
}

/* Opens or closes a host's port, or makes it ignore connection attempts, to match the state of the host's process.
 * Returns false and sets *err if a running process cannot get its port. */
static bool follow_process(Gateway *gateway, HostId host, Error *err)
{
    Listener **place = &gateway->listeners.items[host];
    GatePort wanted = sim_gate_port(gateway->sim, host);
    if (wanted == GATE_PORT_CLOSED || (*place && (*place)->is_silent && has_moved(*place)))
        close_port(place);
    if (wanted == GATE_PORT_CLOSED) return true;
    if (!*place) {
        ProcessStatus status = sim_host_status(gateway->sim, host);
        bool runs = status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN;
        Error ignored;
        *place = mem_alloc(NULL, sizeof(Listener));
        **place = (Listener){.gateway = gateway, .host = host};
        if (!open_port(*place, runs ? err : &ignored)) {
            close_port(place);
            return !runs;
        }
    }
    set_silent(*place, wanted == GATE_PORT_SILENT);
    return true;
}

/* Kills a node whose real port is in use, because redis-server would exit too. The other nodes keep running. */
static void end_process(Gateway *gateway, HostId host, const Error *why)
{
    Error err;
    gateway_say(gateway, why->text);
    (void)sim_submit(gateway->sim, &(Command){.kind = CMD_KILL, .host = host}, NULL,
                     &err); /* it may be down already */
}

bool ports_follow(Gateway *gateway, Error *err)
{
    bool fine = true;
    while (gateway->listeners.count < sim_host_count(gateway->sim))
        array_push(NULL, &gateway->listeners, NULL);
    for (uint32_t i = 0; i < gateway->listeners.count; i++) {
        if (sim_host_is_client(gateway->sim, (HostId)i) || follow_process(gateway, (HostId)i, err))
            continue;
        fine = false;
        if (gateway->has_begun) end_process(gateway, (HostId)i, err);
    }
    return fine;
}

void ports_close(Gateway *gateway)
{
    for (uint32_t i = 0; i < gateway->listeners.count; i++)
        close_port(&gateway->listeners.items[i]);
    array_deinit(NULL, &gateway->listeners);
}
