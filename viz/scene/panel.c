/* panel.c -- see panel.h. */
#include "viz/scene/panel.h"

#include "sim/base/bitset.h"
#include "viz/scene/many.h"

#include <inttypes.h>
#include <stdio.h>

void panel_time(SimTime time, uint32_t decimals, char *out, size_t size)
{
    uint64_t seconds = time / SIM_SEC;
    uint64_t rest = time % SIM_SEC;
    unsigned ms = (unsigned)(rest / SIM_MS), us = (unsigned)(rest % SIM_MS / SIM_US);
    if (decimals == 0) snprintf(out, size, "%" PRIu64, seconds);
    else if (decimals == 1) snprintf(out, size, "%" PRIu64 ".%u", seconds, ms / 100);
    else if (decimals == 2) snprintf(out, size, "%" PRIu64 ".%02u", seconds, ms / 10);
    else if (decimals == 3) snprintf(out, size, "%" PRIu64 ".%03u", seconds, ms);
    else snprintf(out, size, "%" PRIu64 ".%03u %03u", seconds, ms, us);
}

const char *panel_host(const Model *model, HostId host)
{
    return host < model->state.hosts.count ? model->state.hosts.items[host].name : "none";
}

bool panel_is_belief(const Model *model, const UiState *ui)
{
    /* A client has no table, and a server without cluster mode has none. */
    return ui->lens == LENS_NODE && ui->selected < model->state.hosts.count &&
           state_in_cluster(&model->state.hosts.items[ui->selected]);
}

static bool has_map(const Model *model, uint32_t host)
{
    return host < model->state.hosts.count &&
           model->state.hosts.items[host].status == PROCESS_NEVER &&
           model->state.hosts.items[host].client_map.count > 0;
}

HostId panel_client(const Model *model, const UiState *ui)
{
    if (ui->lens != LENS_CLIENT) return HOST_NONE;
    if (has_map(model, ui->selected)) return ui->selected;
    uint64_t lately[BITSET_WORDS_HOSTS];
    many_clients(model, ui, lately);
    uint32_t first = bitset_next(lately, HOSTS_MAX, 0);
    if (first < HOSTS_MAX) return (HostId)first;
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        if (has_map(model, i)) return (HostId)i;
    }
    return HOST_NONE;
}

bool panel_is_truth(const Model *model, const UiState *ui)
{
    return !panel_is_belief(model, ui) && panel_client(model, ui) == HOST_NONE;
}

void panel_node_name(const Model *model, NodeId node, Text *out)
{
    trace_node_name(&model->state, node, out);
}

void panel_address(const Model *model, HostId host, Text *out)
{
    const TraceState *state = &model->state;
    AddrId addr = host < state->hosts.count ? state->hosts.items[host].addr : ADDR_NONE;
    if (addr == ADDR_NONE || addr >= state->addrs.count) return;
    uint32_t port = state->addrs.items[addr].port;
    text_append(out, "%s", addr_ip(&state->addrs.items[addr]).chars);
    if (port != 0) text_append(out, ":%u", port); /* a client has none */
}

bool panel_is_running(const Model *model, HostId host)
{
    if (host >= model->state.hosts.count) return false;
    ProcessStatus status = model->state.hosts.items[host].status;
    return status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN;
}

const Belief *panel_belief(const Model *model, HostId host, NodeId node)
{
    static const Belief blank = {.primary = NODE_NONE};
    if (host >= model->state.host_stride || node >= model->state.node_stride) return &blank;
    return state_belief(&model->state, host, node);
}

bool panel_has_few_nodes(const Model *model)
{
    uint32_t nodes = 0;
    for (uint32_t i = 0; i < model->state.hosts.count; i++)
        nodes += model->state.hosts.items[i].status != PROCESS_NEVER;
    return nodes <= FIGURE_NODES_MAX;
}
