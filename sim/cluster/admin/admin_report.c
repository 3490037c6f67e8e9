/* admin_report.c -- CLUSTER sub-commands that only tell: NODES, INFO, SLOTS, LINKS, ...
 * (§11.3-11.7). SHARDS is in admin_shards.c. */
#include "sim/base/runs.h"
#include "sim/cluster/admin/admin_call.h"
#include "sim/cluster/failure.h"
#include "sim/cluster/labels.h"
#include "sim/cluster/link.h"
#include "sim/cluster/sendbuf.h"
#include "sim/cluster/admin/nodestext.h"
#include "sim/cluster/table/peers.h"
#include "sim/config/rule.h"

#include <string.h>

static uint64_t unix_base_ms(const AdminCall *call)
{
    return call->resolver ? call->resolver->unix_base_ms : 0;
}

void admin_nodes(AdminCall *call)
{
    Text text = {.mem = call->env->mem};
    nodestext_nodes(call->self, call->env, call->addrs, unix_base_ms(call), &text);
    reply_verbatim(call->reply, "txt", (Slice){text_chars(&text), text.size});
    text_deinit(&text);
}

void admin_info(AdminCall *call)
{
    Text text = {.mem = call->env->mem};
    nodestext_info(call->self, call->env, &text);
    reply_verbatim(call->reply, "txt", (Slice){text_chars(&text), text.size});
    text_deinit(&text);
}

void admin_myid(AdminCall *call)
{
    reply_bulk_format(call->reply, "%.40s", call->env->directory->nodes.items[call->self->self].id);
}

void admin_count_failure_reports(AdminCall *call)
{
    NodeId node;
    if (!admin_find_node(call, call->argv[2], &node)) return;
    reply_integer(call->reply, failure_report_count(call->self, node, call->env));
}

typedef ARRAY_OF(NodeId) Replicas;

/* The replicas of a primary, in the order of the table or of their IDs. The caller frees the list. */
static Replicas replicas_of(const AdminCall *call, NodeId primary)
{
    const Node *self = call->self;
    const NodeEntry *entries = call->env->directory->nodes.items;
    bool sorts = rule_on(call->env->rules, RULE_REPLICAS_SORTED);
    Replicas replicas = {0};
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (ref & PEER_HANDSHAKE || self->peers[ref].primary != primary) continue;
        array_push(call->env->mem, &replicas, ref);
        uint32_t at = replicas.count - 1;
        for (; sorts && at > 0; at--) {
            NodeId before = replicas.items[at - 1];
            if (memcmp(entries[before].id, entries[ref].id, NODE_ID_SIZE) < 0) break;
            replicas.items[at] = before;
        }
        replicas.items[at] = ref;
    }
    return replicas;
}

/* REPLICAS and SLAVES. */
void admin_replicas(AdminCall *call)
{
    Node *self = call->self;
    NodeId node;
    if (!admin_find_node(call, call->argv[2], &node)) return;
    if (self->peers[node].flags & FLAG_REPLICA) {
        admin_error(call, "The specified node is not a master");
        return;
    }
    Replicas replicas = replicas_of(call, node);
    reply_array(call->reply, replicas.count);
    for (uint32_t i = 0; i < replicas.count; i++) {
        NodeId ref = replicas.items[i];
        Text line = {.mem = call->env->mem};
        nodestext_peer(self, ref, call->env, call->addrs, unix_base_ms(call), &line);
        reply_bulk(call->reply, (Slice){text_chars(&line), line.size});
        text_deinit(&line);
    }
    array_deinit(call->env->mem, &replicas);
}

/* --- addresses and offsets --- */

/* As clients are to reach the node. The IP is 0 if it is unknown. */
static AddrState client_addr(const AdminCall *call, NodeId node, ClientSide client)
{
    const Node *self = call->self;
    AddrState addr = call->addrs[self->peers[node].addr];
    if (node == self->self && !self->knows_ip) addr.ip = 0;
    return labels_client_addr(self, node, &addr, client);
}

IpText admin_ip(const AdminCall *call, NodeId node)
{
    AddrState addr = client_addr(call, node, call->env->client);
    return nodestext_ip(&addr);
}

uint16_t admin_port(const AdminCall *call, NodeId node)
{
    return client_addr(call, node, call->env->client).port;
}

uint16_t admin_port_of_kind(const AdminCall *call, NodeId node, bool is_tls)
{
    const AddrState *addr = &call->addrs[call->self->peers[node].addr];
    ClientSide client = {.uses_other_port = is_tls != call->self->is_tls};
    if ((client.uses_other_port ? addr->other_port : addr->port) == 0) return 0;
    return client_addr(call, node, client).port;
}

uint64_t admin_offset(const AdminCall *call, NodeId node)
{
    bool is_self = node == call->self->self;
    return is_self ? call->env->facts->repl_offset : call->self->peers[node].offset;
}

/* --- CLUSTER SLOTS (§11.5) --- */

/* A replica is listed once it has data and while it is not FAIL. */
static bool is_listed(const AdminCall *call, NodeId replica)
{
    return !(call->self->peers[replica].flags & FLAG_FAIL) && admin_offset(call, replica) != 0;
}

static void add_pair(AdminCall *call, const char *name, const char *value)
{
    reply_bulk_text(call->reply, name);
    reply_bulk_text(call->reply, value);
}

static void list_node(AdminCall *call, NodeId node)
{
    const Node *self = call->self;
    IpText ip = admin_ip(call, node);
    const char *name = labels_get(&self->labels, node, LABEL_HOSTNAME);
    const char *zone = labels_get(&self->labels, node, LABEL_ZONE);
    reply_array(call->reply, 4);
    if (self->endpoint == ENDPOINT_UNKNOWN) reply_null(call->reply);
    else reply_bulk_text(call->reply, labels_endpoint(self, node, ip.chars));
    reply_integer(call->reply, admin_port(call, node));
    reply_bulk_format(call->reply, "%.40s", call->env->directory->nodes.items[node].id);
    /* Metadata: what there is beside the endpoint. */
    bool tells_ip = self->endpoint != ENDPOINT_IP;
    bool tells_name = self->endpoint != ENDPOINT_HOSTNAME && name;
    reply_map(call->reply, (uint32_t)tells_ip + (uint32_t)tells_name + (uint32_t)(zone != NULL));
    if (tells_ip) add_pair(call, "ip", ip.chars);
    if (tells_name) add_pair(call, "hostname", name);
    if (zone) add_pair(call, "availability-zone", zone);
}

static void list_range(AdminCall *call, uint32_t start, uint32_t end)
{
    const Node *self = call->self;
    NodeId owner = self->owner[start];
    uint32_t count = 3;
    Replicas replicas = replicas_of(call, owner);
    for (uint32_t i = 0; i < replicas.count; i++) count += is_listed(call, replicas.items[i]);
    reply_array(call->reply, count);
    reply_integer(call->reply, start);
    reply_integer(call->reply, end);
    list_node(call, owner);
    for (uint32_t i = 0; i < replicas.count; i++) {
        if (is_listed(call, replicas.items[i])) list_node(call, replicas.items[i]);
    }
    array_deinit(call->env->mem, &replicas);
}

/* The first slot after `first` that has another owner. An owner's bitmap is a sixteenth of the table. */
static uint32_t range_end(const AdminCall *call, uint32_t first)
{
    const Node *self = call->self;
    if (self->owner[first] == NODE_NONE) return runs_end(self->owner, SLOT_COUNT, first);
    SlotsId slots = self->peers[self->owner[first]].slots;
    return bitset_next_clear(bitpool_words(call->env->slots, slots), SLOT_COUNT, first + 1);
}

void admin_slots(AdminCall *call)
{
    const NodeId *owner = call->self->owner;
    uint32_t count = 0;
    for (uint32_t first = 0; first < SLOT_COUNT; first = range_end(call, first))
        count += owner[first] != NODE_NONE;
    reply_array(call->reply, count);
    for (uint32_t first = 0, end; first < SLOT_COUNT; first = end) {
        end = range_end(call, first);
        if (owner[first] != NODE_NONE) list_range(call, first, end - 1);
    }
}

/* --- CLUSTER LINKS (§11.7) --- */

static void list_link(AdminCall *call, NodeId node, LinkId link, const char *direction,
                      NodeMs since_ms)
{
    SendBuf buffer = sendbuf_of(link, call->env);
    reply_map(call->reply, 6);
    reply_bulk_text(call->reply, "direction");
    reply_bulk_text(call->reply, direction);
    reply_bulk_text(call->reply, "node");
    reply_bulk_format(call->reply, "%.40s", call->env->directory->nodes.items[node].id);
    reply_bulk_text(call->reply, "create-time");
    reply_integer(call->reply, (int64_t)nodestext_unix_ms(since_ms, unix_base_ms(call)));
    reply_bulk_text(call->reply, "events");
    reply_bulk_text(call->reply, buffer.is_waiting ? "rw" : "r");
    reply_bulk_text(call->reply, "send-buffer-allocated");
    reply_integer(call->reply, (int64_t)buffer.allocated);
    reply_bulk_text(call->reply, "send-buffer-used");
    reply_integer(call->reply, (int64_t)buffer.used);
}

/* Simplified: an inbound link is shown as old as the record it belongs to. */
void admin_links(AdminCall *call)
{
    const Node *self = call->self;
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (ref & PEER_HANDSHAKE) continue;
        count += link_exists(self, ref);
        count += self->in_links[ref] != LINK_NONE;
    }
    reply_array(call->reply, count);
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (ref & PEER_HANDSHAKE) continue;
        const Peer *peer = &self->peers[ref];
        if (link_exists(self, ref))
            list_link(call, ref, node_link(self, ref), "to", peer->link_since_ms);
        if (self->in_links[ref] != LINK_NONE)
            list_link(call, ref, self->in_links[ref], "from", peer->created_ms);
    }
}
