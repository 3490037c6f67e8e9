/* lists_addresses.c -- This file infers from pasted node lists where each node listens, and what it announces.
 *
 * The address at which another node reaches it is certain. Without one, the prompt is the best evidence, because the
 * line of `myself` keeps an old IP and shows a wrongly announced one (protocol.md §4.5). */
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/base/text/ip.h"
#include "sim/trace/address.h"

#include <stdio.h>
#include <string.h>

#define UNKNOWN_IP "ADDRESS" /* the placeholder in repair commands for a node whose IP is unknown */

/* --- the table of addresses --- */

/* Returns the ID of an address, and adds it to the table if it is new. Equal IP texts get the same `ip` number. */
static AddrId intern(Lists *lists, const char *ip, uint16_t port, uint16_t bus_port)
{
    TraceState *state = &lists->input.state;
    AddrState addr = {.ip = state->addrs.count, .port = port, .bus_port = bus_port};
    snprintf(addr.name.chars, sizeof(addr.name.chars), "%s", ip[0] ? ip : UNKNOWN_IP);
    for (AddrId id = 1; ip[0] && id < state->addrs.count; id++) {
        const AddrState *old = &state->addrs.items[id];
        if (strcmp(old->name.chars, addr.name.chars) != 0) continue;
        if (old->port == port && old->bus_port == bus_port) return id;
        addr.ip = old->ip;
    }
    array_push(NULL, &state->addrs, addr);
    return state->addrs.count - 1;
}

AddrId lists_read_address(Lists *lists, const char *text, NodeId node)
{
    TwinNode read = {0};
    if (!twin_view_address(text, &read) || (!read.ip[0] && read.bus_port == 0)) return ADDR_NONE;
    /* With TLS, a list can show either port of a node. */
    const TwinNode *known = node == NODE_NONE ? NULL : &lists->twin->nodes.items[node];
    if (known && read.port == known->other_port) read.port = known->port;
    return intern(lists, read.ip, read.port, read.bus_port);
}

bool lists_has_ip(const Lists *lists, AddrId addr)
{
    return addr != ADDR_NONE && strcmp(lists_addr(lists, addr)->name.chars, UNKNOWN_IP) != 0;
}

static AddrId with_ports(Lists *lists, AddrId ip, uint16_t port, uint16_t bus_port)
{
    return intern(lists, addr_ip(lists_addr(lists, ip)).chars, port, bus_port);
}

static bool is_loopback(const Lists *lists, AddrId addr)
{
    return ip_is_loopback(addr_ip(lists_addr(lists, addr)).chars);
}

/* --- evidence --- */

/* Returns the address that another node lists for this node, or ADDR_NONE. */
static AddrId listed_by_others(const Lists *lists, NodeId node, bool must_answer)
{
    for (EACH_LIST(list, lists)) {
        const ListEntry *entry = &list->entries[node];
        if (list->reporter == node && !list->is_anonymous) continue;
        if ((!must_answer || list_reaches(list, node)) && lists_has_ip(lists, entry->belief.addr))
            return entry->belief.addr;
    }
    return ADDR_NONE;
}

/* Returns whether the redis-cli prompt pasted above the node's list has its real IP, not a host name or a tunnel's. */
static bool is_prompt_usable(const Lists *lists, NodeId node, AddrId listed)
{
    AddrId prompt = lists->nodes[node].prompt;
    IpText normalised;
    if (!lists_has_ip(lists, prompt)) return false;
    if (!lists_has_ip(lists, listed)) return true;
    if (ip_parse(slice_of(addr_ip(lists_addr(lists, prompt)).chars), &normalised) == IP_NAME ||
        (is_loopback(lists, prompt) && !is_loopback(lists, listed)))
        return false;
    for (NodeId other = 0; other < lists->node_count; other++) {
        if (other != node && lists->nodes[other].prompt == prompt) return false;
    }
    return true;
}

/* Returns the offset from the client port to the bus port if all reachable nodes agree on it, and otherwise 0. */
static int32_t usual_bus_offset(const Lists *lists)
{
    int32_t usual = 0;
    for (NodeId node = 0; node < lists->node_count; node++) {
        AddrId reached = listed_by_others(lists, node, true);
        if (reached == ADDR_NONE) continue;
        int32_t offset = lists_addr(lists, reached)->bus_port - lists_addr(lists, reached)->port;
        if (usual != 0 && offset != usual) return 0;
        usual = offset;
    }
    return usual;
}

/* --- by node --- */

static AddrId self_reported(Lists *lists, NodeId node)
{
    AddrId own = lists->nodes[node].own->entries[node].belief.addr;
    AddrId listed = listed_by_others(lists, node, false);
    if (lists_has_ip(lists, own) || listed == ADDR_NONE) return own;
    if (own == ADDR_NONE) return listed;
    return with_ports(lists, listed, lists_addr(lists, own)->port,
                      lists_addr(lists, own)->bus_port);
}

/* Infers the address of a node that has printed a node list, but that no other node reaches. */
static AddrId locate(Lists *lists, NodeId node, AddrId reported, int32_t bus_offset)
{
    ListedNode *listed = &lists->nodes[node];
    AddrState said = *lists_addr(lists, reported), prompt = *lists_addr(lists, listed->prompt);
    bool is_missed = listed_by_others(lists, node, false) != ADDR_NONE;
    bool is_alone = !list_reaches_any(lists, listed->own);
    if (!is_missed && !is_alone) return reported;
    if (is_prompt_usable(lists, node, reported) &&
        (prompt.ip != said.ip || prompt.port != said.port) &&
        (is_missed || listed->own->view->rows.count > 1 || !lists_has_ip(lists, reported))) {
        listed->is_at_prompt = lists_has_ip(lists, reported);
        return with_ports(lists, listed->prompt, prompt.port,
                          prompt.port == said.port ? said.bus_port : prompt.bus_port);
    }
    int32_t usual_port = said.port + bus_offset;
    listed->has_guessed_bus_port = !is_alone && bus_offset != 0 && usual_port != said.bus_port &&
                                   usual_port > 0 && usual_port <= UINT16_MAX;
    if (!listed->has_guessed_bus_port) return reported;
    return with_ports(lists, reported, said.port, (uint16_t)usual_port);
}

/* A list from `kubectl exec`, or from a host name, was taken at the address of the node's pod. */
static void use_pod_as_prompt(Lists *lists, NodeId node, AddrId reported)
{
    ListedNode *listed = &lists->nodes[node];
    AddrState said = *lists_addr(lists, reported);
    if (!listed->pod || !listed->pod->is_running || reported == ADDR_NONE) return;
    if (!lists_has_ip(lists, reported) || !is_prompt_usable(lists, node, reported))
        listed->prompt = intern(lists, listed->pod->ip.chars, said.port, said.bus_port);
}

static void place_running(Lists *lists, NodeId node, int32_t bus_offset)
{
    const NodeList *own = lists->nodes[node].own;
    AddrId actual = listed_by_others(lists, node, true), announced = actual;
    if (actual == ADDR_NONE && own) {
        AddrId reported = self_reported(lists, node);
        use_pod_as_prompt(lists, node, reported);
        actual = locate(lists, node, reported, bus_offset);
        /* A node that reaches others has announced an address to them; assume that it is the one in its own line. */
        announced =
            list_reaches_any(lists, own) && lists_has_ip(lists, reported) ? reported : actual;
    }
    if (actual == ADDR_NONE) actual = announced = intern(lists, "", 6379, 16379);
    lists->input.state.hosts.items[node].addr = actual;
    lists->input.details[node].announced = *lists_addr(lists, announced);
}

bool lists_is_taken(const Lists *lists, AddrId addr, NodeId except, bool must_run)
{
    const AddrState *wanted = lists_addr(lists, addr);
    for (NodeId node = 0; node < lists->node_count; node++) {
        const AddrState *at = lists_addr(lists, input_host(&lists->input, node)->addr);
        bool counts = node != except && (!must_run || lists_runs(lists, node));
        if (counts && at->ip == wanted->ip && at->port == wanted->port) return true;
    }
    return false;
}

static void place_silent(Lists *lists, NodeId node)
{
    AddrId addr = listed_by_others(lists, node, false);
    /* `noaddr` means that another node has taken the address. In a pieced-together list it can mean "unknown". */
    bool has_lost_it = lists_flags(lists, node) & FLAG_NOADDR && lists->merged.rows.count == 0;
    lists->nodes[node].is_replaced =
        has_lost_it || (addr != ADDR_NONE && lists_is_taken(lists, addr, node, true));
    if (lists->nodes[node].is_replaced) return;
    lists->input.state.hosts.items[node].addr = addr;
    lists->input.details[node].announced = *lists_addr(lists, addr);
}

/* Returns the first byte of a private IPv4 address, 0 for any other IPv4 address, and -1 if the address is not IPv4. */
static int private_range(const Lists *lists, AddrId addr)
{
    uint32_t ip;
    if (!slice_ip(slice_of(addr_ip(lists_addr(lists, addr)).chars), &ip)) return -1;
    bool is_private = ip >> 24 == 10 || ip >> 20 == 0xAC1 || ip >> 16 == 0xC0A8;
    return is_private ? (int)(ip >> 24) : 0;
}

/* Returns whether the node that printed the list has a private IP, and all its reachable peers another range. */
static bool is_outlier(const Lists *lists, const NodeList *list, AddrId own)
{
    int own_range = private_range(lists, own), range = own_range;
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (node == list->reporter || !list_reaches(list, node)) continue;
        int other = private_range(lists, list->entries[node].belief.addr);
        if (other < 0 || other == own_range || (range != own_range && other != range)) return false;
        range = other;
    }
    return own_range > 0 && range != own_range;
}

AddressDoubt lists_doubt_own_address(const Lists *lists, NodeId node)
{
    const ListedNode *listed = &lists->nodes[node];
    if (!listed->own || listed->own->is_anonymous) return DOUBT_NONE;
    AddrId own = listed->own->entries[node].belief.addr;
    IpText normalised;
    if (!lists_has_ip(lists, own) ||
        ip_parse(slice_of(addr_ip(lists_addr(lists, own)).chars), &normalised) == IP_NAME)
        return DOUBT_NONE;
    if (is_prompt_usable(lists, node, own))
        return lists_addr(lists, listed->prompt)->ip == lists_addr(lists, own)->ip ? DOUBT_NONE
                                                                                   : DOUBT_PROMPT;
    bool is_confirmed = listed_by_others(lists, node, true) != ADDR_NONE;
    return !is_confirmed && is_outlier(lists, listed->own, own) ? DOUBT_RANGE : DOUBT_NONE;
}

void lists_find_addresses(Lists *lists)
{
    int32_t bus_offset = usual_bus_offset(lists);
    for (EACH_LIST(list, lists)) {
        if (!list->is_anonymous && list->view->address[0])
            lists->nodes[list->reporter].prompt =
                lists_read_address(lists, list->view->address, list->reporter);
    }
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (lists->nodes[node].source) place_running(lists, node, bus_offset);
    }
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (!lists->nodes[node].source) place_silent(lists, node);
    }
}
