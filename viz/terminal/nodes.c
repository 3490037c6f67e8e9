/* nodes.c -- see nodes.h. */
#include "viz/terminal/nodes.h"

#include "sim/twin/read/lines.h"
#include "viz/model/exits.h"

#include <stdio.h>

#define SHORT_ID_SIZE 6

const AddrState *terminal_server_address(const Model *model, HostId host)
{
    const TraceState *state = &model->state;
    if (host >= state->hosts.count || state->hosts.items[host].status == PROCESS_NEVER) return NULL;
    AddrId addr = state->hosts.items[host].addr;
    return addr != ADDR_NONE && addr < state->addrs.count ? &state->addrs.items[addr] : NULL;
}

Slice terminal_host_id(const Model *model, HostId host)
{
    NodeId node = model->state.hosts.items[host].node;
    return node < model->state.nodes.count
               ? (Slice){model->state.nodes.items[node].id, NODE_ID_SIZE}
               : slice_of("");
}

HostId terminal_host_with_id(const Model *model, Slice id)
{
    for (uint32_t i = 0; id.size == NODE_ID_SIZE && i < model->state.nodes.count; i++) {
        const NodeState *node = &model->state.nodes.items[i];
        if (node->origin != NODE_ABSENT && memcmp(node->id, id.chars, NODE_ID_SIZE) == 0)
            return node->host;
    }
    return HOST_NONE;
}

HostId terminal_host_at(const Model *model, Slice address)
{
    TwinNode place = {.line = 0};
    AddrState wanted = {0};
    if (!line_read_address(address, &place, NULL) ||
        addr_set_ip(&wanted, slice_of(place.ip)) == IP_INVALID)
        return HOST_NONE;
    for (uint32_t host = model->state.hosts.count; host-- > 0;) {
        const AddrState *addr = terminal_server_address(model, (HostId)host);
        if (addr && addr->port == place.port && addr_same_ip(addr, &wanted)) return (HostId)host;
    }
    return HOST_NONE;
}

TerminalBadge terminal_badge(const TerminalModel *terminal, HostId host)
{
    if (host >= terminal->model->hosts.count) return NO_BADGE;
    const HostModel *known = &terminal->model->hosts.items[host];
    bool is_replica = known->primary != NODE_NONE ||
                      (!known->is_primary && model_exited_as_replica(terminal->model, host));
    if (terminal->options.conceals_roles) return (TerminalBadge){host, SHARD_NONE, false};
    return (TerminalBadge){host, is_replica || known->slot_count > 0 ? known->shard : SHARD_NONE,
                           is_replica};
}

TerminalBadge terminal_primary_badge(const TerminalModel *terminal, const TerminalBlock *block,
                                     HostId host)
{
    if (host >= terminal->model->hosts.count) return NO_BADGE;
    uint16_t shards[HOSTS_MAX];
    model_shards_at(terminal->model, 0, block->seq, shards);
    return (TerminalBadge){host, shards[host], false};
}

void terminal_add_badge(const TerminalModel *terminal, TerminalBadge badge, StyledText *text)
{
    const HostState *host = &terminal->model->state.hosts.items[badge.host];
    char name[sizeof(host->name)];
    terminal_printable(slice_of(host->name), name, sizeof(name));
    terminal_text_substitute(text, TERMINAL_BADGE, slice_of(name), slice_of(""))->badge = badge;
}

void terminal_add_short_id(Slice id, TerminalStyle style, StyledText *text)
{
    char shown[SHORT_ID_SIZE + sizeof(ELLIPSIS)];
    snprintf(shown, sizeof(shown), "%.*s" ELLIPSIS, SHORT_ID_SIZE, id.chars);
    terminal_text_substitute(text, style, slice_of(shown), id);
}

static TerminalBadge listed_badge(const TerminalModel *terminal, const TerminalBlock *block,
                                  const ListedNode *listed, Slice address)
{
    const Model *model = terminal->model;
    const TwinNode *node = &listed->node;
    TerminalBadge badge = {terminal_host_with_id(model, slice_of(node->id)), SHARD_NONE,
                           (node->flags & FLAG_REPLICA) != 0};
    if (node->flags & FLAG_HANDSHAKE) badge.host = terminal_host_at(model, address);
    HostId owner =
        badge.is_replica ? terminal_host_with_id(model, slice_of(node->primary)) : badge.host;
    if (badge.is_replica || listed->slot_count > 0)
        badge.shard = terminal_primary_badge(terminal, block, owner).shard;
    return badge;
}

bool terminal_listed_node(const TerminalModel *terminal, const TerminalBlock *block, Slice line,
                          ListedNode *listed)
{
    if (block->kind != BLOCK_NODES) return false;
    Words words = {0};
    Twin twin = {0};
    *listed = (ListedNode){0};
    line_split(line, &words);
    uint32_t start = line_node_start(&words);
    bool is_read = start < words.count && line_read_node(words.items + start, words.count - start,
                                                         &listed->node, &twin, NULL);
    if (is_read) {
        const Slice *fields = words.items + start;
        listed->slot_count = bitset_count(listed->node.slots, BITSET_WORDS(SLOT_COUNT));
        listed->open_count = twin.moves.count;
        if (twin.moves.count > 0) listed->open = twin.moves.items[0];
        listed->flags_at = (uint32_t)(fields[2].chars - line.chars);
        listed->times_at = (uint32_t)(fields[4].chars - line.chars);
        listed->times_end = (uint32_t)(fields[5].chars - line.chars) + fields[5].size;
        listed->is_connected = slice_is(fields[7], "connected");
        listed->badge = listed_badge(terminal, block, listed, fields[1]);
    }
    array_deinit(NULL, &twin.moves);
    array_deinit(NULL, &words);
    return is_read;
}
