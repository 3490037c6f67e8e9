/* hosts.c -- machines come into a run: nodes and clients, their addresses, identities and zones. */
#include "sim/cluster/announce.h"
#include "sim/cluster/labels.h"
#include "sim/config/conffile.h"
#include "sim/trace/record.h"
#include "sim/world/carry.h"
#include "sim/world/faults/zone_links.h"
#include "sim/world/routes.h"

#include <string.h>

/* --- addresses --- */

static AddrPlace find_place(const Sim *sim, const AddrState *addr)
{
    AddrPlace place = {HOST_NONE, HOST_NONE, HOST_NONE};
    for (uint32_t i = sim->hosts.count; i-- > 0;) {
        const Host *host = &sim->hosts.items[i];
        if (host->ip != addr->ip) continue;
        place.machine = (HostId)i;
        if (host->is_client) continue;
        if (host->bus_port == addr->bus_port) place.bus = (HostId)i;
        if (host->port == addr->port) place.clients = (HostId)i;
    }
    return place;
}

/* Somebody has come to this IP, or has left it. */
static void settle(Sim *sim, uint32_t ip)
{
    for (uint32_t i = 1; i < sim->addrs.count; i++) {
        const AddrState *addr = &sim->addrs.items[i];
        if (addr->ip == ip) sim->addr_places.items[i] = find_place(sim, addr);
    }
}

uint32_t world_find_ip(const Sim *sim, const AddrState *addr)
{
    for (uint32_t i = 1; addr->ip == IP_UNNUMBERED && i < sim->addrs.count; i++) {
        if (addr_same_ip(&sim->addrs.items[i], addr)) return sim->addrs.items[i].ip;
    }
    return addr->ip;
}

AddrId world_addr(Sim *sim, AddrState addr)
{
    addr.ip = world_find_ip(sim, &addr);
    for (uint32_t i = 1; i < sim->addrs.count; i++) {
        if (sim->addrs.items[i].ip == addr.ip && addr_equal(&sim->addrs.items[i], &addr)) return i;
    }
    if (addr.ip == IP_UNNUMBERED) addr.ip = IP_TEXT_FIRST + sim->addrs.count;
    sim->needs_routes |= addr_is_name(&addr);
    array_push(sim->mem, &sim->addrs, addr);
    array_push(sim->mem, &sim->addr_places, find_place(sim, &addr));
    world_define_addr(sim, sim->addrs.count - 1);
    return sim->addrs.count - 1;
}

static Slice conf_value(const Host *host, const char *name, ConfLine *line)
{
    Slice conf = {text_chars(&host->conf), host->conf.size};
    return conf_find(conf, name, line) ? slice_of(line->value) : (Slice){0};
}

static void read_labels(Sim *sim, Host *host)
{
    Slice conf = {text_chars(&host->conf), host->conf.size}, values[LABEL_COUNT] = {{0}};
    ConfLine line, last[LABEL_COUNT];
    while (conf_next(&conf, &line)) {
        for (uint32_t i = 0; i < LABEL_COUNT; i++) {
            if (!slice_is(slice_of(line.name), label_directive((Label)i))) continue;
            last[i] = line;
            values[i] = slice_of(last[i].value);
        }
    }
    world_set_labels(sim, host, values);
}

void world_read_told(Sim *sim, Host *host)
{
    ConfLine lines[4];
    AnnounceWords words = {.ip = conf_value(host, "cluster-announce-ip", &lines[0]),
                           .port = conf_value(host, "cluster-announce-port", &lines[1]),
                           .bus_port = conf_value(host, "cluster-announce-bus-port", &lines[2]),
                           .tls_port = conf_value(host, "cluster-announce-tls-port", &lines[3]),
                           .is_tls = host->ports.is_tls};
    AddrState told = announce_addr(sim->addrs.items[host->addr], &words, &host->rules);
    host->tells_ip = announce_ip(words.ip, &told);
    host->told = world_addr(sim, told);
    routes_claim_name(sim, host, words.ip);
    read_labels(sim, host);
}

/* Where the process of a host listens, with the IP of `machine`. If its port is not that of redis.conf, as on a shared
 * machine, the second port is shifted by as much. */
static AddrId listening_addr(Sim *sim, const Host *host, const AddrState *machine)
{
    AddrState addr = {.port = host->port, .bus_port = host->bus_port};
    int32_t shift = host->port_of_conf != 0 ? host->port_of_conf : host->port;
    int32_t other = host->ports.other + shift - host->ports.main;
    if (host->ports.other != 0)
        addr.other_port = other > 0 && other <= UINT16_MAX ? (uint16_t)other : host->ports.other;
    return world_addr(sim, addr_with_ip(&addr, machine));
}

static void read_ports(Sim *sim, Host *host)
{
    host->ports = ports_read((Slice){text_chars(&host->conf), host->conf.size});
    sim->needs_routes |= host->ports.is_tls || host->ports.replicates_in_tls;
}

static void note_moved(Sim *sim, HostId number)
{
    TraceRecord record = {.type = TRACE_HOST_MOVED};
    record.u.HOST_MOVED.addr = world_host(sim, number)->addr;
    world_note(sim, number, &record);
}

void world_read_ports(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    AddrId before = host->addr;
    read_ports(sim, host);
    host->addr = listening_addr(sim, host, &sim->addrs.items[before]);
    if (host->addr != before) note_moved(sim, number);
}

/* A client's machine has no ports. */
static void place_host(Sim *sim, Host *host, const AddrState *machine)
{
    if (!host->is_client) read_ports(sim, host);
    host->addr = listening_addr(sim, host, machine);
    host->ip = sim->addrs.items[host->addr].ip;
    if (host->is_client) host->told = host->addr;
    else world_read_told(sim, host);
}

AddrId world_own_addr(Sim *sim, const Host *host)
{
    const NodeDisk *disk = &host->disk;
    SIM_ASSERT(disk->self != NODE_NONE && disk->self < disk->peers.count);
    AddrId saved = disk->knows_ip ? disk->peers.items[disk->self].addr : ADDR_NONE;
    if (saved == ADDR_NONE || host->tells_ip) return host->told;
    return world_addr(sim, addr_with_ip(&sim->addrs.items[host->told], &sim->addrs.items[saved]));
}

/* --- identities and zones --- */

/* 160 random bits as 40 hexadecimal digits (protocol.md §2.1), never one that exists. */
NodeId world_new_identity(Sim *sim, HostId host)
{
    static const char digits[] = "0123456789abcdef";
    SIM_ASSERT(sim->directory.nodes.count < NODES_MAX);

    char id[NODE_ID_SIZE];
    for (int i = 0; i < NODE_ID_SIZE; i++) id[i] = digits[rng_below(&sim->identity_rng, 16)];
    return world_name_identity(sim, host, id);
}

void world_set_labels(Sim *sim, Host *host, const Slice *values)
{
    host->labels = labels_make(values, host->labels, sim->mem);
    sim->directory.has_labels |= host->labels != NULL;
    if (host->identity != NODE_NONE)
        sim->directory.nodes.items[host->identity].labels = host->labels;
}

NodeId world_name_identity(Sim *sim, HostId host, const char *id)
{
    NodeEntry entry = {
        .host = host, .addr = world_host(sim, host)->told, .labels = world_host(sim, host)->labels};
    SIM_ASSERT(sim->directory.nodes.count < NODES_MAX);
    memcpy(entry.id, id, NODE_ID_SIZE);
    array_push(sim->mem, &sim->directory.nodes, entry);
    NodeId node = (NodeId)(sim->directory.nodes.count - 1);

    TraceRecord record = {.type = TRACE_NODE_DEFINED};
    record.u.NODE_DEFINED.node = node;
    record.u.NODE_DEFINED.id = (TraceText){entry.id, NODE_ID_SIZE};
    world_note(sim, host, &record);
    return node;
}

/* The number of a zone, defining it when it is new. */
static uint8_t zone_number(Sim *sim, const char *name)
{
    for (uint32_t i = 0; i < sim->zone_names.count; i++) {
        if (strcmp(sim->zone_names.items[i].chars, name) == 0) return (uint8_t)i;
    }
    SIM_ASSERT(sim->zone_names.count < ZONES_MAX);
    ZoneName zone = {{0}};
    memcpy(zone.chars, name, strlen(name));
    array_push(sim->mem, &sim->zone_names, zone);
    return (uint8_t)(sim->zone_names.count - 1);
}

static bool zone_fits(const Sim *sim, const char *name)
{
    for (uint32_t i = 0; i < sim->zone_names.count; i++) {
        if (strcmp(sim->zone_names.items[i].chars, name) == 0) return true;
    }
    return sim->zone_names.count < ZONES_MAX;
}

/* --- adding a host --- */

static AddrState added_machine(const Command *command)
{
    return (AddrState){.ip = command->u.add.ip, .name = command->u.add.ip_name};
}

bool allow_add(Sim *sim, const Command *command, Error *err)
{
    if (sim->hosts.count >= HOSTS_MAX) {
        return error_set(err, "host \"%s\" would be number %d; at most %d hosts are allowed",
                         command->u.add.name, HOSTS_MAX + 1, HOSTS_MAX);
    }
    if (command->u.add.name[0] == '\0') return error_set(err, "a host needs a name");
    if (sim_find_host(sim, command->u.add.name) != HOST_NONE) {
        return error_set(err, "a host called \"%s\" already exists", command->u.add.name);
    }
    if (!zone_fits(sim, command->u.add.zone)) {
        return error_set(err, "cannot add zone \"%s\": at most %d zones are allowed",
                         command->u.add.zone, ZONES_MAX);
    }
    AddrState machine = added_machine(command);
    uint32_t ip = world_find_ip(sim, &machine);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *other = &sim->hosts.items[i];
        bool is_node = !other->is_client && command->kind == CMD_HOST_ADD;
        bool same_port = !is_node || other->port == command->u.add.port;
        if (other->ip == ip && same_port) {
            return error_set(err, "host \"%s\" has the address of \"%s\"", command->u.add.name,
                             other->name);
        }
    }
    return true;
}

/* --- another address --- */

/* Bus port 0: the old one as long as the port stays, else that of redis.conf, else port + 10000. */
static AddrState wanted_addr(const Host *host, const Command *command)
{
    AddrState addr = command->u.addr;
    if (addr.bus_port != 0) return addr;
    addr.bus_port = conf_port((Slice){text_chars(&host->conf), host->conf.size}, "cluster-port");
    if (addr.port == host->port) addr.bus_port = host->bus_port;
    else if (addr.bus_port == 0 && addr.port <= UINT16_MAX - 10000)
        addr.bus_port = (uint16_t)(addr.port + 10000);
    return addr;
}

/* Two servers can have one IP if neither wants a port that the other has. */
static bool shares_port(const Host *other, const AddrState *addr)
{
    if (other->is_client) return true;
    return other->port == addr->port || other->bus_port == addr->bus_port ||
           other->port == addr->bus_port || other->bus_port == addr->port;
}

bool allow_move(Sim *sim, const Command *command, Error *err)
{
    const AddrState addr = wanted_addr(world_host(sim, command->host), command);
    const char *name = world_host(sim, command->host)->name;
    if (addr.ip == 0 || addr.port == 0 || addr.bus_port == 0 || addr.port == addr.bus_port) {
        return error_set(err, "%s needs an IP and two different ports, for clients and for the bus",
                         name);
    }
    uint32_t ip = world_find_ip(sim, &addr);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *other = &sim->hosts.items[i];
        if (i == command->host || other->ip != ip || !shares_port(other, &addr)) continue;
        return error_set(err, "%s cannot have the address %s (bus port %u): %s uses it", name,
                         addr_text(&addr).chars, addr.bus_port, other->name);
    }
    return true;
}

uint32_t command_move(Sim *sim, const Command *command)
{
    Host *host = world_host(sim, command->host);
    const AddrState addr = wanted_addr(host, command);
    uint32_t left = host->ip;
    host->port = addr.port;
    host->bus_port = addr.bus_port;
    host->port_of_conf = 0;
    place_host(sim, host, &addr);
    settle(sim, left);
    settle(sim, host->ip);
    if (left != host->ip) net_move_host(sim->net, command->host);
    note_moved(sim, command->host);
    return 0;
}

/* Its process listens at another port, and its bus at the old one. */
static void change_port(Sim *sim, HostId number, uint16_t port)
{
    Host *host = world_host(sim, number);
    host->port = port;
    host->addr = listening_addr(sim, host, &sim->addrs.items[host->addr]);
    settle(sim, host->ip);
    note_moved(sim, number);
}

AddrId world_listen(Sim *sim, HostId number, uint16_t port)
{
    Host *host = world_host(sim, number);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *other = &sim->hosts.items[i];
        bool has_port = !other->is_client && (other->port == port || other->bus_port == port);
        if (other->ip == host->ip && has_port) return ADDR_NONE;
    }
    if (host->port_of_conf == 0) host->port_of_conf = host->port;
    change_port(sim, number, port);
    return host->addr;
}

void world_keep_port(Host *host)
{
    if (host->port_of_conf != 0) host->port_of_conf = host->port;
}

void world_return_port(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    uint16_t port = host->port_of_conf;
    if (port == 0) return;
    host->port_of_conf = 0;
    if (port == host->port) { /* redis.conf has the new one: the bus follows it */
        ConfLine line;
        bool is_set = conf_value(host, "cluster-port", &line).size > 0;
        if (!is_set && port <= UINT16_MAX - 10000) host->bus_port = (uint16_t)(port + 10000);
    }
    change_port(sim, number, port);
}

/* What a node's host and a client machine have in common. */
static HostId push_host(Sim *sim, const Command *command, Host host)
{
    HostId number = (HostId)sim->hosts.count;
    memcpy(host.name, command->u.add.name, sizeof(host.name));
    memcpy(host.zone, command->u.add.zone, sizeof(host.zone));
    host.zone_number = zone_number(sim, command->u.add.zone);
    host.slow_permille = 1000;
    host.core_permille = host.machine.core_permille = CORE_USUAL;
    host.powered = true;
    host.since = sim->now;
    host.identity = NODE_NONE;
    host.disk.self = NODE_NONE;
    host.conf.mem = host.written_nodes.mem = sim->mem;
    text_append_bytes(&host.conf, command->text.chars, command->text.size);
    AddrState machine = added_machine(command);
    place_host(sim, &host, &machine);
    array_push(sim->mem, &sim->hosts, host);
    settle(sim, host.ip);
    net_add_host(sim->net, number, host.zone_number);
    return number;
}

uint32_t command_add_client(Sim *sim, const Command *command)
{
    HostId number = push_host(sim, command, (Host){.is_client = true, .status = PROCESS_NEVER});
    const Host *host = world_host(sim, number);
    TraceRecord record = {.type = TRACE_CLIENT_ADDED};
    record.u.CLIENT_ADDED.name = trace_text(host->name);
    record.u.CLIENT_ADDED.zone = trace_text(host->zone);
    record.u.CLIENT_ADDED.addr = host->addr;
    world_note(sim, number, &record);
    if (slice_is(command->text2, GATE_EXTERNAL)) gate_add_machine(sim, number, command->text);
    return number;
}

uint32_t command_add_host(Sim *sim, const Command *command)
{
    HostId next = (HostId)sim->hosts.count;
    Host fresh = {.port = command->u.add.port,
                  .bus_port = command->u.add.bus_port,
                  .config = command->u.add.config,
                  .last_timeout = node_timeout_told(&command->u.add.config),
                  .boots_anew = true,
                  .rules = sim->config.rules,
                  .rng = rng_derive(sim->config.seed, "node", next)};
    HostId number = push_host(sim, command, fresh);
    const Host *host = world_host(sim, number);

    TraceRecord record = {.type = TRACE_HOST_ADDED};
    record.u.HOST_ADDED.name = trace_text(host->name);
    record.u.HOST_ADDED.zone = trace_text(host->zone);
    record.u.HOST_ADDED.addr = host->addr;
    record.u.HOST_ADDED.node_timeout_ms = world_node_timeout(host);
    world_note(sim, number, &record);
    return number;
}

/* --- the paths between them --- */

uint32_t command_set_profile(Sim *sim, const Command *command)
{
    net_set_profile(sim->net, &command->u.profile);
    return 0;
}

bool allow_zones(Sim *sim, const Command *command, Error *err)
{
    return (zone_fits(sim, command->u.zone.a) && zone_fits(sim, command->u.zone.b)) ||
           error_set(err, "at most %d zones are allowed", ZONES_MAX);
}

uint32_t command_set_zone_profile(Sim *sim, const Command *command)
{
    uint8_t a = zone_number(sim, command->u.zone.a);
    uint8_t b = zone_number(sim, command->u.zone.b);
    zone_links_record(sim, command);
    net_set_zone_profile(sim->net, a, b, &command->u.zone.profile);
    return 0;
}
