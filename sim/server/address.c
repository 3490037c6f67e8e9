/* address.c -- where a server listens and what it tells of that, by CONFIG SET (protocol.md §4.5,
 * §9.3). */
#include "sim/cluster/announce.h"
#include "sim/cluster/labels.h"
#include "sim/cluster/nodestext.h"
#include "sim/config/rule.h"
#include "sim/server/server_inside.h"

void address_read_endpoint(Server *server)
{
    Slice kept = configure_kept(server, "cluster-preferred-endpoint-type");
    EndpointType type = ENDPOINT_IP;
    if (slice_is(kept, "hostname")) type = ENDPOINT_HOSTNAME;
    if (slice_is(kept, "unknown-endpoint")) type = ENDPOINT_UNKNOWN;
    server->parts.node->endpoint = type;
}

void server_endpoint(const Server *server, NodeId node, Text *out)
{
    const Node *self = server->parts.node;
    AddrState addr = labels_client_addr(&self->labels, node, server->addrs[self->peers[node].addr]);
    Text ip = {.mem = server->mem};
    nodestext_ip(addr.ip, &ip); /* nothing for a node whose address is not known (noaddr) */
    text_append(out, "%s:%u", labels_endpoint(self, node, text_chars(&ip)), addr.port);
    text_deinit(&ip);
}

/* What the packets of the cluster bus say (deriveAnnouncedPorts). */
static AddrState told_address(const Server *server)
{
    int64_t bus_port;
    AddrState listens = server->addrs[server->parts.listens];
    AnnounceWords words = {.ip = configure_kept(server, "cluster-announce-ip"),
                           .port = configure_kept(server, "cluster-announce-port"),
                           .bus_port = configure_kept(server, "cluster-announce-bus-port")};
    /* After CONFIG SET port it tells a bus port that is 10000 higher, and still listens at the old. */
    bool is_set = slice_integer(configure_kept(server, "cluster-port"), &bus_port) && bus_port > 0;
    if (server->port_is_new && !is_set) listens.bus_port = (uint16_t)(listens.port + 10000);
    return announce_addr(listens, &words);
}

static AddrId resolve(Server *server, AddrState addr)
{
    const AdminResolver *world = server->parts.resolver;
    AddrId id = world->resolve(world->state, addr.ip, addr.port, addr.bus_port);
    server->addrs = world->table(world->state);
    return id;
}

bool address_listen(Server *server, Slice word)
{
    int64_t port;
    const AdminResolver *world = server->parts.resolver;
    Node *node = server->parts.node;
    bool is_port = slice_integer(word, &port) && port > 0;
    if (!is_port || port == server->addrs[server->parts.listens].port) return true;
    AddrId listens = world->listen(world->state, node->host, (uint16_t)port);
    if (listens == ADDR_NONE) return false;
    server->addrs = world->table(world->state);
    server->parts.listens = listens;
    server->port_is_new = true;
    node->addr = resolve(server, told_address(server)); /* its own record stays as it was */
    return true;
}

/* The node's own record has the new ports at once, and the IP that it announces. Without one it keeps
 * the IP that it has learned, unless it announced one before (told_ip): then it waits for the next
 * PING to learn its own. */
static void announce(Server *server, bool told_ip, NodeEnv *env)
{
    uint32_t ip;
    Node *node = server->parts.node;
    AddrState told = told_address(server), own = told;
    bool tells_ip = announce_ip(configure_kept(server, "cluster-announce-ip"), &ip);
    bool knows_ip = tells_ip || (!told_ip && node->knows_ip);
    if (knows_ip && !tells_ip) own.ip = server->addrs[node_me(node)->addr].ip;
    AddrId told_id = resolve(server, told), own_id = resolve(server, own);
    announce_change(node, told_id, own_id, knows_ip, env);
}

static void announce_labels(const Request *request)
{
    Node *node = request->server->parts.node;
    const AdminResolver *world = request->server->parts.resolver;
    Slice values[LABEL_COUNT];
    bool has_changed = false;
    for (uint32_t i = 0; i < LABEL_COUNT; i++) {
        values[i] = configure_kept(request->server, label_directive((Label)i));
        has_changed |= configure_sets(request, label_directive((Label)i));
    }
    if (!has_changed) return;
    world->set_labels(world->state, node->host, values);
    labels_hear(node, node->self, request->env);
}

void address_on_config(Request *request, bool told_ip)
{
    Server *server = request->server;
    address_read_endpoint(server);
    if (!server_in_cluster(server)) return;
    bool is_address = configure_sets(request, "cluster-announce-ip") ||
                      configure_sets(request, "cluster-announce-port") ||
                      configure_sets(request, "cluster-announce-bus-port");
    is_address |=
        configure_sets(request, "port") && rule_on(request->env->rules, RULE_NEW_PORT_ANNOUNCED);
    if (is_address) announce(server, told_ip, request->env);
    announce_labels(request);
}
