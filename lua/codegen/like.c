/* like.c -- see like.h. */
#include "lua/codegen/like.h"

#include "sim/base/bitset.h"
#include "sim/config/conffile.h"
#include "sim/twin/address.h"
#include "sim/twin/twin.h"
#include "sim/world/form_plan.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* The plan of a cluster that is like a real one names IDs (lua/api/hosts/twin.lua). */
bool like_is_meant(const Recording *recording, uint32_t index)
{
    Text texts = {0};
    Command command = {.kind = CMD_KIND_COUNT};
    SimTime time = 0;
    bool is_meant = false;
    for (uint32_t i = index; i < recording->outcomes.count; i++) {
        recording_command(recording, i, &command, &texts);
        if (i == index) time = command.time;
        if (command.time != time || command.kind == CMD_FORM) break;
    }
    if (command.kind == CMD_FORM && command.time == time) is_meant = formplan_is_twin(command.text);
    text_deinit(&texts);
    return is_meant;
}

/* Reads the lines of lua/api/hosts/places.lua, which end the file, and returns those before them. */
static Slice read_address_lines(Slice conf, LikeNode *node)
{
    static const char mark[] = "# the address of this node\n";
    ConfLine line;
    uint32_t at = 0, size = sizeof(mark) - 1;
    while (at + size <= conf.size && memcmp(conf.chars + at, mark, size) != 0) at++;
    if (at + size > conf.size) return conf;
    Slice own = {conf.chars + at, conf.size - at};
    if (node) node->ports = ports_read(own);
    if (node && conf_find(own, "cluster-announce-ip", &line))
        addr_set_ip(&node->announced, slice_of(line.value));
    return (Slice){conf.chars, at};
}

void like_read_conf(Slice conf, Text *common, LikeNode *node)
{
    conf = read_address_lines(conf, node);
    static const char name[] = "cluster-announce-hostname ",
                      quiet[] = "cluster-replica-no-failover yes";
    for (const char *at = conf.chars, *end = at + conf.size; at < end;) {
        const char *stop = memchr(at, '\n', (size_t)(end - at));
        size_t size = stop ? (size_t)(stop - at) + 1 : (size_t)(end - at);
        bool is_name = size > sizeof(name) && memcmp(at, name, sizeof(name) - 1) == 0;
        bool is_quiet = size >= sizeof(quiet) && memcmp(at, quiet, sizeof(quiet) - 1) == 0;
        if (is_name && node)
            snprintf(node->host_name, sizeof(node->host_name), "%.*s", (int)(size - sizeof(name)),
                     at + sizeof(name) - 1);
        if (!is_name && !is_quiet && common) text_append_bytes(common, at, (uint32_t)size);
        at += size;
    }
}

static Slice name_of(const Recording *recording, HostId host)
{
    return slice_of(line_host_name(&(LineNames){.recorded = &recording->state}, host));
}

/* Begins an option on a line of its own. */
static void begin_option(const char *name, Text *out)
{
    if (out->chars[out->size - 1] != '{') text_append(out, ",");
    text_append(out, "\n  %s = ", name);
}

void like_zones(const Recording *recording, const LikeNodes *nodes, Text *out)
{
    bool is_first = true;
    for (uint32_t i = 0; i < nodes->count; i++) {
        const char *zone = nodes->items[i].zone.name;
        bool is_new = zone[0] != '\0';
        for (uint32_t k = 0; k < i; k++)
            is_new = is_new && strcmp(zone, nodes->items[k].zone.name) != 0;
        if (!is_new) continue;
        if (is_first) begin_option("zones", out);
        text_append(out, is_first ? "{ [" : ",\n    [");
        is_first = false;
        quote_lua(out, slice_of(zone));
        text_append(out, "] = {");
        for (uint32_t k = i; k < nodes->count; k++) {
            if (strcmp(zone, nodes->items[k].zone.name) != 0) continue;
            text_append(out, k > i ? ", " : " ");
            quote_lua(out, name_of(recording, nodes->items[k].host));
        }
        text_append(out, " }");
    }
    if (!is_first) text_append(out, " }");
}

/* --- the text of CLUSTER NODES --- */

static uint32_t place_of(const LikeNodes *nodes, HostId host)
{
    uint32_t i = 0;
    while (i < nodes->count && nodes->items[i].host != host) i++;
    return i;
}

static void add_node(Twin *twin, const LikeNode *made, const FormNode *node)
{
    AddrState addr = node->is_elsewhere ? node->seen : made->addr;
    uint16_t role = node->is_replica ? FLAG_REPLICA : FLAG_PRIMARY;
    if (node->marks & FLAG_REPLICA) role = FLAG_REPLICA;
    if (made->announced.ip != 0) addr = addr_with_ip(&addr, &made->announced);
    TwinNode line = {.port = addr.port,
                     .other_port = made->ports.other,
                     .is_tls = made->ports.is_tls,
                     .bus_port = addr.bus_port,
                     .flags = (uint16_t)(role | node->marks),
                     .epoch = node->epoch,
                     .follows = TWIN_NO_NODE};
    twin_set_ip(&line, slice_of(addr_ip(&addr).chars));
    memcpy(line.id, node->id, NODE_ID_SIZE);
    memcpy(line.host_name, made->host_name, sizeof(line.host_name));
    memcpy(line.slots, node->slots, sizeof(line.slots));
    array_push(NULL, &twin->nodes, line);
}

static void add_moves(Twin *twin, const LikeNodes *nodes, const FormPlan *plan)
{
    for (uint32_t i = 0; i < plan->moves.count; i++) {
        const FormMove *half = &plan->moves.items[i];
        TwinMove move = {.node = place_of(nodes, half->host),
                         .to = place_of(nodes, half->other),
                         .slot = half->slot,
                         .importing = half->importing};
        if (move.node < nodes->count && move.to < nodes->count)
            array_push(NULL, &twin->moves, move);
    }
}

void like_keys(const Recording *recording, const Text *text, Text *out)
{
    Error err;
    FormPlan plan = {0};
    bool is_first = true,
         is_read = formplan_read((Slice){text_chars(text), text->size}, &plan, &err);
    for (uint32_t i = 0; is_read && i < plan.nodes.count; i++) {
        const FormNode *node = &plan.nodes.items[i];
        bool has_size = node->real.keys > 0 || node->real.overhead > 0;
        if (node->keys == 0 && !has_size) continue;
        if (is_first) begin_option("keys", out);
        text_append(out, is_first ? "{ " : has_size ? ",\n    " : ", ");
        quote_lua_key(out, name_of(recording, node->host));
        text_append(out, " = ");
        if (has_size) placeholder_append_option(&node->real, &node->ranges, out);
        else text_append(out, "%u", node->keys);
        is_first = false;
    }
    if (!is_first) text_append(out, " }");
    formplan_deinit(&plan);
}

void like_text(const Recording *recording, const LikeNodes *nodes, const Text *text, Text *out)
{
    Error err;
    FormPlan plan = {0};
    Twin *twin = mem_alloc(NULL, sizeof(*twin));
    bool is_read = formplan_read((Slice){text_chars(text), text->size}, &plan, &err);
    for (uint32_t i = 0; i < nodes->count && is_read; i++) {
        const FormNode *node = formplan_node(&plan, nodes->items[i].host);
        if (node) add_node(twin, &nodes->items[i], node);
    }
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const FormNode *node = formplan_node(&plan, nodes->items[i].host);
        uint32_t primary = node->is_replica ? place_of(nodes, node->follows) : nodes->count;
        if (primary < twin->nodes.count)
            memcpy(twin->nodes.items[i].primary, twin->nodes.items[primary].id, NODE_ID_SIZE);
    }
    add_moves(twin, nodes, &plan);
    like_keys(recording, text, out);
    begin_option("like", out);
    twin->epoch = plan.epoch;
    twin_nodes_literal(twin, out);
    formplan_deinit(&plan);
    twin_deinit(twin);
    mem_free(NULL, twin, sizeof(*twin));
}
