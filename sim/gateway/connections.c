/* connections.c -- This file accepts and ends the TCP connections of clients. Each has one simulated connection in the
 * run. */
#include "sim/gateway/gateway_internal.h"

#include <unistd.h>

/* --- lists --- */

void clients_remove(Clients *clients, const Client *client)
{
    for (uint32_t i = clients->count; i-- > 0;) {
        if (clients->items[i] != client) continue;
        array_remove(clients, i);
        return;
    }
}

static uint32_t index_of_conn(const Gateway *gateway, uint32_t conn)
{
    uint32_t at;
    array_search(at, 0, gateway->by_conn.count, gateway->by_conn.items[at]->conn < conn);
    return at;
}

Client *connections_find(const Gateway *gateway, uint32_t conn)
{
    uint32_t at = index_of_conn(gateway, conn);
    Client *client = at < gateway->by_conn.count ? gateway->by_conn.items[at] : NULL;
    return client && client->conn == conn ? client : NULL;
}

static void forget_conn(Client *client)
{
    Gateway *gateway = client->gateway;
    if (client->conn == 0) return;
    uint32_t at = index_of_conn(gateway, client->conn);
    array_remove(&gateway->by_conn, at);
    client->conn = 0;
}

/* --- the end --- */

static void on_closed(uv_handle_t *handle)
{
    Client *client = handle->data;
    replies_deinit(client);
    relay_deinit(&client->relay);
    text_deinit(&client->input);
    mem_free(NULL, client, sizeof(*client));
}

/* Closes the client's simulated connection, and removes the client from the gateway's lists. Its socket stays open. */
static void detach(Client *client)
{
    Gateway *gateway = client->gateway;
    client->is_closing = true;
    controls_watch(client);
    requests_stop(client);
    if (client->backlog.is_listed) clients_remove(&gateway->slow, client);
    if (client->conn > 0)
        gateway_submit(gateway, CMD_GATE_CLOSE, HOST_NONE, client->conn, (Slice){NULL, 0});
    account_close(gateway->account, &client->caller, client->is_orphan);
    forget_conn(client);
    Client *last = gateway->clients.items[--gateway->clients.count];
    last->place = client->place;
    gateway->clients.items[client->place] = last;
}

void connections_close(Client *client)
{
    if (client->is_closing) return;
    detach(client);
    uv_close((uv_handle_t *)&client->tcp, on_closed);
}

static void reset(Client *client)
{
    detach(client);
    if (uv_tcp_close_reset(&client->tcp, on_closed) != 0)
        uv_close((uv_handle_t *)&client->tcp, on_closed);
}

static void give_buffer(uv_handle_t *handle, size_t wanted, uv_buf_t *buffer)
{
    const Client *client = handle->data;
    (void)wanted;
    *buffer = uv_buf_init(client->gateway->bytes, READ_SIZE);
}

/* Handles input from a client whose node has died: data is answered with a TCP reset, as by a real kernel. */
static void on_orphan_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer)
{
    Client *client = stream->data;
    Gateway *gateway = client->gateway;
    struct linger abortive = {.l_onoff = 1};
    uv_os_fd_t fd;
    (void)buffer;
    if (size == 0) return;
    clock_catch_up(gateway);
    if (size > 0) sim_audit_note_late_request(gateway->sim, client->host, client->program);
    else sim_audit_note_disconnect(gateway->sim, client->host, client->program);
    clients_remove(&gateway->orphans, client);
    if (size > 0 && uv_fileno((uv_handle_t *)stream, &fd) == 0)
        (void)setsockopt(fd, SOL_SOCKET, SO_LINGER, &abortive, sizeof(abortive));
    uv_close((uv_handle_t *)stream, on_closed);
}

/* After a node has crashed, keeps its client's socket half open until the client detects it. The report on real clients
 * needs that moment, because the client's attempts to reconnect to a closed port cannot be seen. */
static void keep_orphan(Client *client)
{
    detach(client);
    if (uv_read_start((uv_stream_t *)&client->tcp, give_buffer, on_orphan_read) == 0)
        array_push(NULL, &client->gateway->orphans, client);
    else uv_close((uv_handle_t *)&client->tcp, on_closed);
}

void connections_close_orphans(Gateway *gateway)
{
    for (uint32_t i = 0; i < gateway->orphans.count; i++)
        uv_close((uv_handle_t *)&gateway->orphans.items[i]->tcp, on_closed);
    array_deinit(NULL, &gateway->orphans);
}

static void on_shut_down(uv_shutdown_t *request, int status)
{
    Client *client = request->handle->data;
    mem_free(NULL, request, sizeof(*request));
    if (status == 0 && client->is_orphan && !client->is_closing && !client->has_finished)
        keep_orphan(client);
    else connections_close(client);
}

void connections_shut_down(Client *client)
{
    uv_shutdown_t *request = mem_alloc(NULL, sizeof(*request));
    if (uv_shutdown(request, (uv_stream_t *)&client->tcp, on_shut_down) == 0) return;
    mem_free(NULL, request, sizeof(*request));
    connections_close(client);
}

static void note_dropped_reply(const Client *client)
{
    Text text = {0};
    text_append(&text, "a reply of %s to %s is lost, and its connection is reset",
                sim_host_name(client->gateway->sim, client->host),
                client->program[0] != '\0' ? client->program : "a real client");
    gateway_say(client->gateway, text_chars(&text));
    text_deinit(&text);
}

/* If the node has died, the client's socket is reset only if requests were unread, as by a real kernel. A needless
 * reset could cost the client replies that it has received but not read, so it would not know what was executed. */
void connections_end(Client *client, const GateNews *news)
{
    ProcessStatus status = sim_host_status(client->gateway->sim, client->host);
    bool has_unread = news->unread || client->is_waiting;
    forget_conn(client);
    if (client->is_closing) return;
    requests_stop(client);
    client->is_orphan = status != PROCESS_RUNNING && status != PROCESS_IS_FROZEN;
    if (news->dropped_reply) note_dropped_reply(client);
    if (news->reset || (client->is_orphan && has_unread)) reset(client);
    else if (client->backlog.size == 0) connections_shut_down(client);
    else if (news->discards) connections_close(client);
    else client->is_ending = true;
}

/* --- the beginning --- */

/* Returns the client's address, which is all zero if the client has already gone. */
static struct sockaddr_in peer_of(const uv_tcp_t *tcp)
{
    struct sockaddr_in address = {0};
    int size = sizeof(address);
    uv_tcp_getpeername(tcp, (struct sockaddr *)&address, &size);
    return address;
}

/* Checks that one file descriptor is still free. Without one, libuv would close new connections and not report them. */
static bool has_spare_descriptor(const Client *client)
{
    uv_os_fd_t fd;
    int spare = uv_fileno((const uv_handle_t *)&client->tcp, &fd) == 0 ? dup(fd) : -1;
    if (spare >= 0) close(spare);
    return spare >= 0;
}

/* Rejects a client for lack of file descriptors, with the maxclients error, as redis-server would at that limit. */
static void reject(Client *client)
{
    char reply[] = "-ERR max number of clients reached\r\n";
    uv_buf_t buffer = uv_buf_init(reply, sizeof(reply) - 1);
    (void)uv_try_write((uv_stream_t *)&client->tcp, &buffer, 1);
    if (client->gateway->rejected_count++ == 0)
        gateway_say(client->gateway,
                    "Slotscope has reached its limit of open files, and rejects connections");
    connections_close(client);
}

uint64_t gateway_rejected_count(const Gateway *gateway)
{
    return gateway->rejected_count;
}

void connections_accept(uv_stream_t *listener, int status)
{
    const Listener *port = listener->data;
    Gateway *gateway = port->gateway;
    if (status < 0) return;
    Client *client = mem_alloc(NULL, sizeof(*client));
    *client = (Client){.gateway = gateway, .host = port->host, .place = gateway->clients.count};
    uv_tcp_init(&gateway->loop, &client->tcp);
    client->tcp.data = client;
    array_push(NULL, &gateway->clients, client);
    account_open(gateway->account, &client->caller, port->host);
    if (uv_accept(listener, (uv_stream_t *)&client->tcp) != 0) {
        connections_close(client);
        return;
    }
    clock_catch_up(gateway);
    if (!has_spare_descriptor(client)) {
        reject(client);
        return;
    }
    uv_tcp_nodelay(&client->tcp, 1);
    struct sockaddr_in peer = peer_of(&client->tcp);
    client->caller.ip = ntohl(peer.sin_addr.s_addr);
    client->conn = gateway_submit(gateway, CMD_GATE_OPEN, port->host, ntohs(peer.sin_port),
                                  slice_of(GATE_EXTERNAL));
    /* by_conn stays sorted, because connection numbers only grow. */
    if (client->conn > 0) array_push(NULL, &gateway->by_conn, client);
    requests_start(client);
}
