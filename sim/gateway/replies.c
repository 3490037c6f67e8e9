/* replies.c -- This file writes replies to clients. What the kernel does not accept waits in the client's backlog, a
 * list of blocks.
 *
 * The backlog is the output buffer of the virtual node. Its size is reported to the simulator, so the node's limits
 * apply, and it is written only while the node could write it. */
#include "sim/gateway/gateway_internal.h"

#include <string.h>

#define BLOCK_SIZE (64u * 1024)

typedef struct Block {
    struct Block *next;
    uint32_t start, end; /* the range of `bytes` that is still to be written to the socket */
    char bytes[BLOCK_SIZE];
} Block;

/* --- the backlog --- */

static void append(Client *client, Slice bytes)
{
    Backlog *backlog = &client->backlog;
    backlog->size += bytes.size;
    client->gateway->backlog_size += bytes.size;
    while (bytes.size > 0) {
        if (!backlog->last || backlog->last->end == BLOCK_SIZE) {
            Block *block = mem_alloc(NULL, sizeof(*block));
            *(backlog->last ? &backlog->last->next : &backlog->first) = block;
            backlog->last = block;
        }
        Block *last = backlog->last;
        uint32_t size = bytes.size < BLOCK_SIZE - last->end ? bytes.size : BLOCK_SIZE - last->end;
        memcpy(last->bytes + last->end, bytes.chars, size);
        last->end += size;
        bytes = (Slice){bytes.chars + size, bytes.size - size};
    }
    if (!backlog->is_listed) array_push(NULL, &client->gateway->slow, client);
    backlog->is_listed = true;
}

/* Removes `size` bytes from the first block of the client's unsent replies, and frees the block if it is used up. */
static void consume(Client *client, uint32_t size)
{
    Backlog *backlog = &client->backlog;
    Block *first = backlog->first;
    backlog->size -= size;
    client->gateway->backlog_size -= size;
    first->start += size;
    if (first->start < first->end) return;
    backlog->first = first->next;
    if (!backlog->first) backlog->last = NULL;
    mem_free(NULL, first, sizeof(*first));
}

void replies_deinit(Client *client)
{
    const Backlog *backlog = &client->backlog;
    while (backlog->first) consume(client, backlog->first->end - backlog->first->start);
}

/* --- writing --- */

/* Writes without blocking, and returns how many bytes the kernel has taken. Errors are left to a later uv_write. */
static uint32_t try_write(Client *client, Slice bytes)
{
    uv_buf_t buffer = uv_buf_init((char *)(uintptr_t)bytes.chars, bytes.size);
    int taken = uv_try_write((uv_stream_t *)&client->tcp, &buffer, 1);
    return taken > 0 ? (uint32_t)taken : 0;
}

static void flush(Client *client);

static void on_written(uv_write_t *write, int status)
{
    Client *client = write->handle->data;
    if (status < 0 || client->is_closing) {
        connections_close(client);
        return;
    }
    consume(client, client->backlog.writing);
    client->backlog.writing = 0;
    flush(client);
}

/* Writes as much of the client's unsent replies as the kernel takes now, and has libuv write the next block later. */
static void flush(Client *client)
{
    Backlog *backlog = &client->backlog;
    if (client->conn > 0 && !sim_gate_can_write(client->gateway->sim, client->conn)) return;
    while (backlog->first && backlog->writing == 0) {
        Block *first = backlog->first;
        uv_buf_t rest = uv_buf_init(first->bytes + first->start, first->end - first->start);
        uint32_t taken = try_write(client, (Slice){rest.base, (uint32_t)rest.len});
        if (taken > 0) {
            consume(client, taken);
            continue;
        }
        backlog->writing = (uint32_t)rest.len;
        if (uv_write(&backlog->write, (uv_stream_t *)&client->tcp, &rest, 1, on_written) != 0)
            connections_close(client);
    }
    if (backlog->first || !client->is_ending) return;
    client->is_ending = false;
    connections_shut_down(client);
}

void replies_send(Client *client, Slice bytes)
{
    if (client->is_closing || bytes.size == 0) return;
    uint32_t taken = client->backlog.size == 0 ? try_write(client, bytes) : 0;
    if (taken < bytes.size) append(client, (Slice){bytes.chars + taken, bytes.size - taken});
}

static void report_backlog(Client *client)
{
    Error err;
    Backlog *backlog = &client->backlog;
    if (client->conn == 0 || backlog->size == backlog->reported) return;
    Command command = {.kind = CMD_GATE_BACKLOG, .host = HOST_NONE};
    command.u.backlog.conn = client->conn;
    command.u.backlog.bytes = backlog->reported = backlog->size;
    (void)sim_submit(client->gateway->sim, &command, NULL,
                     &err); /* the connection may have ended */
}

static void serve_slow_client(Client *client)
{
    Backlog *backlog = &client->backlog;
    flush(client);
    report_backlog(client);
    if (client->is_closing || backlog->size > 0) return;
    backlog->is_listed = false;
    clients_remove(&client->gateway->slow, client);
}

static void deliver(Client *client, const GateNews *news)
{
    client->answered += news->bytes.size;
    if (client->gateway->shows_clients)
        account_answer(client->gateway->account, &client->caller, news->bytes);
    relay_give(&client->relay, news->bytes);
    if (news->ended) relay_end(&client->relay);
    if (news->ended) connections_end(client, news);
}

void replies_deliver(Gateway *gateway)
{
    GateNews news;
    while (sim_gate_next(gateway->sim, &news)) {
        Client *client = connections_find(gateway, news.conn);
        if (client) deliver(client, &news);
    }
    for (uint32_t i = gateway->slow.count; i-- > 0;) serve_slow_client(gateway->slow.items[i]);
}
