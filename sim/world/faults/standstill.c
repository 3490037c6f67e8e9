/* standstill.c -- accept queues, the first round, and the buffers of the kernels (standstill.h). */
#include "sim/world/faults/standstill.h"

#include "sim/world/process_internal.h"

/* --- new connections --- */

void standstill_note(Sim *sim, const NetHappening *connected)
{
    Host *host = world_host(sim, net_peer(sim->net, connected->link));
    if (host->status == PROCESS_IS_FROZEN || host->loading)
        array_push(sim->mem, &host->unaccepted, connected->link >> 1);
}

static bool is_unaccepted(const Host *host, LinkId link)
{
    for (uint32_t i = 0; i < host->unaccepted.count; i++) {
        if (host->unaccepted.items[i] == link >> 1) return true;
    }
    return false;
}

/* --- the first round --- */

void standstill_end(Sim *sim, Host *host)
{
    ARRAY_OF(NetHappening) later = {0};
    uint32_t kept = host->inbox_head;
    for (uint32_t i = kept; i < host->inbox.count; i++) {
        NetHappening happening = host->inbox.items[i];
        if (is_unaccepted(host, happening.link)) array_push(sim->mem, &later, happening);
        else host->inbox.items[kept++] = happening;
    }
    for (uint32_t i = 0; i < later.count; i++) host->inbox.items[kept + i] = later.items[i];
    host->is_first_round = true;
    host->round_count = kept - host->inbox_head;
    array_deinit(sim->mem, &later);
    array_deinit(sim->mem, &host->unaccepted);
}

void standstill_end_round(Host *host)
{
    uint32_t waiting = host->inbox.count - host->inbox_head;
    if (host->is_first_round || waiting == 0) return;
    host->is_first_round = true;
    host->round_count = waiting;
}

bool standstill_is_tick_next(Host *host)
{
    if (!host->is_first_round) return false;
    if (host->round_count > 0) {
        host->round_count--;
        return false;
    }
    host->is_first_round = false;
    return host->cron_due;
}

/* --- the buffers of the kernels --- */

typedef struct Unread { /* on one connection from the sender */
    LinkId link;
    uint64_t bytes;
} Unread;

typedef ARRAY_OF(Unread) UnreadList;

static Unread *unread_on(Sim *sim, UnreadList *list, LinkId link)
{
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->items[i].link == link) return &list->items[i];
    }
    array_push(sim->mem, list, (Unread){.link = link});
    return &list->items[list->count - 1];
}

void standstill_drop_unsent(Sim *sim, HostId number, HostId sender, LinkId only)
{
    UnreadList unread = {0};
    Host *host = world_host(sim, number);
    uint32_t kept = host->inbox_head;
    for (uint32_t i = kept; i < host->inbox.count; i++) {
        NetHappening happening = host->inbox.items[i];
        uint64_t bytes = 0;
        bool is_meant = only == LINK_NONE || happening.link == only;
        if (is_meant && happening.kind == NET_ARRIVED &&
            net_peer(sim->net, happening.link) == sender)
            bytes = unread_on(sim, &unread, happening.link)->bytes += happening.bytes;
        if (flow_beyond_sockets(bytes) > 0) process_lose_happening(sim, &happening);
        else host->inbox.items[kept++] = happening;
    }
    host->inbox.count = kept;
    array_deinit(sim->mem, &unread);
}
