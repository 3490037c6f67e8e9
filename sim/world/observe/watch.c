/* watch.c -- This file executes CMD_WATCH, a figure's request for detailed records, and records heartbeats for it. */
#include "sim/world/observe/watch.h"

#include "sim/cluster/gossip.h"
#include "sim/cluster/table/peers.h"
#include "sim/trace/record.h"
#include "sim/world/carry.h"

uint32_t command_watch(Sim *sim, const Command *command)
{
    if (!sim->watch) {
        sim->watch = mem_alloc(sim->mem, sizeof(*sim->watch));
        sim->watch->keys.mem = sim->mem;
    }
    sim->watch->request = command->u.watch;
    sim->watch->includes_all = bitset_next(command->u.watch.hosts, HOSTS_MAX, 0) >= HOSTS_MAX;
    watch_keys_begin(sim, command);
    bool begins = command->u.watch.load && !sim->samples_load;
    sim->samples_load = command->u.watch.load;
    if (begins) watch_load_begin(sim);
    return 0;
}

bool watch_includes(const Watch *watch, HostId host)
{
    return host < HOSTS_MAX && (watch->includes_all || bitset_has(watch->request.hosts, host));
}

uint64_t watch_note(Sim *sim, HostId host, TraceRecord *record)
{
    if (!world_wants(sim, trace_type_level((TraceType)record->type))) return 0;
    record->host = host;
    record->cause = sim->cause;
    record->time = sim->last_record = sim->now;
    return trace_append(sim->trace, record);
}

/* Appends a row for each gossip entry: the node, its flags, and whether it is new to the receiver. */
static void append_gossip(const Node *receiver, const Msg *msg, Text *out)
{
    for (uint32_t i = 0; i < msg->gossip_count; i++) {
        GossipEntry entry = gossip_entry(msg, i);
        text_append(out, "%s%u\t%u\t%d", i > 0 ? "\n" : "", entry.node, entry.flags,
                    !peer_known(receiver, entry.node));
    }
}

void watch_heartbeat(Sim *sim, const NetHappening *happening, const Msg *msg)
{
    const Watch *watch = sim->watch;
    bool is_heartbeat = msg->kind == MSG_PING || msg->kind == MSG_PONG || msg->kind == MSG_MEET;
    if (!watch->request.heartbeats || !is_heartbeat) return;
    HostId from = net_peer(sim->net, happening->link);
    if (!watch_includes(watch, from) || !watch_includes(watch, happening->host)) return;

    Text gossip = {0};
    append_gossip(world_host(sim, happening->host)->node, msg, &gossip);
    TraceRecord record = {.type = TRACE_HEARTBEAT};
    /* msg->slots is already defined in the trace, because the sender has recorded its slots. */
    record.u.HEARTBEAT = (TraceHEARTBEAT){.from = from,
                                          .sender = msg->sender,
                                          .kind = msg->kind,
                                          .bytes = msg->bytes,
                                          .flags = msg->flags,
                                          .epoch = msg->config_epoch,
                                          .slots = msg->slots,
                                          .gossip = {text_chars(&gossip), gossip.size}};
    uint64_t seq = watch_note(sim, happening->host, &record);
    /* If the trace has no MSG_RECEIVED for this heartbeat, later records name the HEARTBEAT record as their cause. */
    if (seq > 0 && !effects_flight(sim, happening->payload)) sim->cause = seq;
    text_deinit(&gossip);
}
