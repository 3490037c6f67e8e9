/* backlog.c -- the output buffer of a client outside the simulator: replies that its socket has not taken
 * (protocol.md §10.6). The gateway holds the bytes. The server knows their number, for CLIENT LIST, INFO and
 * maxmemory. */
#include "sim/server/server_internal.h"

#include <inttypes.h>

/* How long INFO remembers the largest client output buffer (Redis: CLIENTS_PEAK_MEM_USAGE_SLOTS). */
#define PEAK_MS 8000

void backlog_set(Server *server, Client *client, uint64_t bytes)
{
    Backlogs *all = &server->backlogs;
    *(client->backlog_is_stream ? &all->of_replicas : &all->of_others) -= client->backlog;
    client->backlog = bytes;
    client->backlog_is_stream = client->follower.is_on;
    *(client->backlog_is_stream ? &all->of_replicas : &all->of_others) += bytes;
}

void server_set_backlog(Server *server, ClientId id, uint64_t bytes, SimTime now)
{
    Backlogs *all = &server->backlogs;
    Client *client = server_client(server, id);
    uint64_t now_ms = server_unix_ms(server->parts.unix_base_ms, now);
    all->is_known = true;
    if (!client) return;
    /* A shrinking output buffer means that the client reads its replies, so reset its idle time. */
    if (bytes < client->backlog && !client->follower.is_on) client->last_ms = now_ms;
    backlog_set(server, client, bytes);
    if (bytes < all->peak && now_ms < all->peak_ms + PEAK_MS) return;
    all->peak = bytes;
    all->peak_ms = now_ms;
}

void backlog_append_info(const Server *server, uint64_t now_ms, Text *out)
{
    const Backlogs *all = &server->backlogs;
    uint64_t largest = now_ms < all->peak_ms + PEAK_MS ? all->peak : 0;
    if (!all->is_known) return;
    for (uint32_t i = 0; i < server->clients.count; i++)
        if (server->clients.items[i]->backlog > largest)
            largest = server->clients.items[i]->backlog;
    text_append(out, "client_recent_max_output_buffer:%" PRIu64 "\r\n", largest);
}
