/* address.c -- where a server listens and what it tells of that, by CONFIG SET (protocol.md §4.5,
 * §9.3). */
#include "sim/cluster/announce.h"
#include "sim/cluster/labels.h"
#include "sim/cluster/admin/nodestext.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"

static void read_endpoint(Server *server)
{
    Slice kept = configure_kept(server, "cluster-preferred-endpoint-type");
    EndpointType type = ENDPOINT_IP;
    if (slice_is(kept, "hostname")) type = ENDPOINT_HOSTNAME;
    if (slice_is(kept, "unknown-endpoint")) type = ENDPOINT_UNKNOWN;
    server->parts.node->endpoint = type;
}

void server_endpoint(const Server *server, NodeId node, ClientSide client, Text *out)
{
    const Node *self = server->parts.node;
    AddrState addr = labels_client_addr(self, node, &server->addrs[self->peers[node].addr], client);
    IpText ip = nodestext_ip(&addr); /* empty for a node whose address is not known (noaddr) */
    text_append(out, "%s:%u", labels_endpoint(self, node, ip.chars), addr.port);
}

OutboundId address_connect(Server *server, NodeId node, OutboundListener *listener)
{
    const AdminResolver *world = server->parts.resolver;
    const Node *self = server->parts.node;
    const AddrState *addr = &server->addrs[self->peers[node].addr];
    IpText ip = addr_ip(addr);
    uint32_t found = world->look_up(world->state, self->host, slice_of(ip.chars), addr->port);
    return outbound_open(server, found, addr->port, listener);
}

uint16_t address_port(const Server *server, bool is_tls)
{
    const AddrState *listens = &server->addrs[server->parts.listens];
    return is_tls == server->parts.ports.is_tls ? listens->port : listens->other_port;
}

bool address_is_fixed(const Server *server, const char *directive, Slice value)
{
    int64_t port;
    const ConfPorts *ports = &server->parts.ports;
    bool is_tls_port = strcmp(directive, "tls-port") == 0, is_yes = slice_is(value, "yes");
    if (strcmp(directive, "tls-cluster") == 0) return is_yes != ports->has_tls_cluster;
    if (strcmp(directive, "tls-replication") == 0) return is_yes != ports->replicates_in_tls;
    if (!is_tls_port && !(ports->is_tls && strcmp(directive, "port") == 0)) return false;
    return !slice_integer(value, &port) || port != address_port(server, is_tls_port);
}

void server_use_other_port(Server *server, ClientId id)
{
    Client *client = server_client(server, id);
    if (client) client->side.uses_other_port = true;
}

/* What the packets of the cluster bus say (deriveAnnouncedPorts). */
static AddrState told_address(const Server *server, const Rules *rules)
{
    int64_t bus_port;
    AddrState listens = server->addrs[server->parts.listens];
    AnnounceWords words = {.ip = configure_kept(server, "cluster-announce-ip"),
                           .port = configure_kept(server, "cluster-announce-port"),
                           .bus_port = configure_kept(server, "cluster-announce-bus-port"),
                           .tls_port = configure_kept(server, "cluster-announce-tls-port"),
                           .is_tls = server->parts.ports.is_tls};
    /* After CONFIG SET port it tells a bus port that is 10000 higher, and still listens at the old. */
    bool is_set = slice_integer(configure_kept(server, "cluster-port"), &bus_port) && bus_port > 0;
    if (server->port_is_new && !is_set) listens.bus_port = (uint16_t)(listens.port + 10000);
    return announce_addr(listens, &words, rules);
}

static AddrId resolve(Server *server, AddrState addr)
{
    const AdminResolver *world = server->parts.resolver;
    AddrId id = world->resolve(world->state, &addr);
    server->addrs = world->table(world->state);
    return id;
}

/* REPLCONF listening-port and ip-address. Most replicas announce where they listen. */
static void announce_to_primary(Server *server)
{
    const AdminResolver *world = server->parts.resolver;
    const ConfPorts *ports = &server->parts.ports;
    Slice ip = configure_kept(server, "replica-announce-ip");
    uint16_t port = (uint16_t)configure_number(server, "replica-announce-port", 0);
    if (ip.size == 0 && port == 0 && ports->is_tls == ports->replicates_in_tls) {
        repl_announce(server->parts.repl, ADDR_NONE);
        return;
    }
    server->addrs = world->table(world->state);
    AddrState addr = server->addrs[server->parts.listens];
    /* Simplified: a name of more than 95 characters has no effect. */
    addr_set_ip(&addr, ip);
    addr.port = port != 0 ? port : address_port(server, ports->replicates_in_tls);
    repl_announce(server->parts.repl, resolve(server, addr));
}

void address_init(Server *server)
{
    server->parts.node->is_tls = server->parts.ports.is_tls;
    read_endpoint(server);
    announce_to_primary(server);
}

bool address_listen(Server *server, Slice word, const Rules *rules)
{
    int64_t port;
    const AdminResolver *world = server->parts.resolver;
    Node *node = server->parts.node;
    bool is_port = slice_integer(word, &port) && port > 0 && !server->parts.ports.is_tls;
    if (!is_port || port == server->addrs[server->parts.listens].port) return true;
    AddrId listens = world->listen(world->state, node->host, (uint16_t)port);
    if (listens == ADDR_NONE) return false;
    server->addrs = world->table(world->state);
    server->parts.listens = listens;
    server->port_is_new = true;
    node->addr = resolve(server, told_address(server, rules)); /* its own record stays as it was */
    return true;
}

/* The node's own record has the new ports at once, and the IP that it announces. Without one it keeps
 * the IP that it has learned, unless it announced one before (told_ip): then it waits for the next
 * PING to learn its own. */
static void announce(Server *server, bool told_ip, NodeEnv *env)
{
    const AdminResolver *world = server->parts.resolver;
    Node *node = server->parts.node;
    AddrState told = told_address(server, env->rules), own = told;
    Slice ip = configure_kept(server, "cluster-announce-ip");
    bool tells_ip = announce_ip(ip, &own);
    world->claim_name(world->state, node->host, ip);
    bool knows_ip = tells_ip || (!told_ip && node->knows_ip);
    if (knows_ip && !tells_ip) own = addr_with_ip(&own, &server->addrs[node_me(node)->addr]);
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
    read_endpoint(server);
    announce_to_primary(server);
    if (!server_in_cluster(server)) return;
    bool is_address = configure_sets(request, "cluster-announce-ip") ||
                      configure_sets(request, "cluster-announce-port") ||
                      configure_sets(request, "cluster-announce-tls-port") ||
                      configure_sets(request, "cluster-announce-bus-port");
    is_address |=
        configure_sets(request, "port") && rule_on(request->env->rules, RULE_NEW_PORT_ANNOUNCED);
    if (is_address) announce(server, told_ip, request->env);
    announce_labels(request);
}
