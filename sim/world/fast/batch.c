/* batch.c -- This file processes the bus packets that wait at a node of a large cluster in one turn (batch.h).
 *
 * In the list of effects, an EFFECT_NEXT_PACKET follows those of each packet, and names the trace record that causes
 * the next ones. The last names none, because the work before sleep results from all packets together. */
#include "sim/world/fast/batch.h"

#include "sim/base/cache.h"
#include "sim/cluster/fast/large.h"
#include "sim/world/process_internal.h"
#include "sim/world/fast/quiet.h"
#include "sim/world/fast/refusals.h"

static MsgId message_of(const Sim *sim, const NetHappening *happening)
{
    return happening->kind == NET_ARRIVED ? process_bus_message(sim, happening->payload) : MSG_NONE;
}

static bool is_bus_packet(const Sim *sim, const NetHappening *happening)
{
    if (happening->kind == NET_CONNECTED)
        return sim->link_use.items[happening->link >> 1] == LINK_BUS;
    return message_of(sim, happening) != MSG_NONE;
}

static bool has_next_packet(const Sim *sim, const Host *host)
{
    if (host->inbox_head == host->inbox.count) return false;
    if (host->is_first_round && host->round_count == 0) return false; /* a cron tick runs first */
    if (host->is_refused && refusals_come_first(host)) return false;
    return is_bus_packet(sim, &host->inbox.items[host->inbox_head]);
}

/* Returns true if the effects from index `first` on can be postponed until another packet has been processed. Only
 * records and sends can, and not during a handshake, whose records point to an ID that could be freed. */
static bool can_defer(const Sim *sim, const Host *host, uint32_t first)
{
    for (uint32_t i = first; i < sim->effects.items.count; i++) {
        EffectKind kind = sim->effects.items.items[i].kind;
        if (kind != EFFECT_RECORD && kind != EFFECT_SEND && kind != EFFECT_SEND_LINK) return false;
    }
    return host->node->derived.handshakes_live == 0;
}

static MsgId message_ahead(const Sim *sim, const Host *host, uint32_t ahead)
{
    uint32_t index = host->inbox_head + ahead;
    return index < host->inbox.count ? message_of(sim, &host->inbox.items[index]) : MSG_NONE;
}

/* Prefetches the data of the next four packets in the inbox into the CPU cache, more of it for the nearer ones. */
static void prefetch_inbox(const Sim *sim, const Host *host, const NodeEnv *env)
{
    msg_prefetch_address(sim->msgs, message_ahead(sim, host, 3));
    msg_prefetch_header(sim->msgs, message_ahead(sim, host, 2));
    const Msg *second = msg_glimpse(sim->msgs, message_ahead(sim, host, 1));
    if (second) node_prefetch_sender(host->node, second);
    const Msg *next = msg_glimpse(sim->msgs, message_ahead(sim, host, 0));
    if (!next) return;
    node_prefetch_entries(host->node, next);
    size_t connection = host->inbox.items[host->inbox_head].link >> 1;
    cache_fetch_line(env->connections + connection * env->connection_size);
}

/* Processes one packet, and returns the trace record that is the cause of its effects. */
static uint64_t take_packet(Sim *sim, const NetHappening *happening, NodeEnv *env)
{
    sim->cause = 0;
    prefetch_inbox(sim, world_host(sim, happening->host), env);
    if (!quiet_step(sim, happening, env)) process_take_happening(sim, happening->host, happening);
    return sim->cause;
}

bool batch_take(Sim *sim, const NetHappening *first)
{
    Host *host = world_host(sim, first->host);
    if (!node_is_in_large_cluster(host->node) || sim->config.skips_observations) return false;
    if (!is_bus_packet(sim, first) || !has_next_packet(sim, host)) return false;

    NodeEnv env = process_env_with(sim, host, &host->facts);
    uint64_t first_cause = take_packet(sim, first, &env);
    uint32_t deferred = 0;
    while (has_next_packet(sim, host) && can_defer(sim, host, deferred)) {
        effect_push(&env, (Effect){.kind = EFFECT_NEXT_PACKET});
        deferred = sim->effects.items.count;
        if (host->is_first_round) host->round_count--;
        NetHappening next = process_take_out(sim, host, host->inbox_head);
        uint64_t cause = take_packet(sim, &next, &env);
        sim->effects.items.items[deferred - 1].u.cause = cause;
    }
    if (deferred > 0) effect_push(&env, (Effect){.kind = EFFECT_NEXT_PACKET});
    sim->cause = first_cause;
    if (host->quiet) quiet_end_turn(sim, first->host, &env);
    else process_end_turn(sim, first->host);
    return true;
}
