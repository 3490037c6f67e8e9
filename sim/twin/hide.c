/* hide.c -- a twin that can be shown to anybody: other IDs, addresses, host names and zone names.
 * They follow from the order of the nodes alone, so nobody can work out the old ones. Nodes that
 * share an address or a zone still do; ports stay. */
#include "sim/base/rng.h"
#include "sim/trace/state/state.h"
#include "sim/twin/address.h"
#include "sim/twin/view.h"
#include "sim/twin/zones.h"

#include <stdio.h>
#include <string.h>

/* 40 hex digits for node number `index`. */
static void draw_id(uint32_t index, char *id)
{
    Rng rng = rng_derive(1, "twin", index);
    for (uint32_t i = 0; i < NODE_ID_SIZE; i++) id[i] = "0123456789abcdef"[rng_below(&rng, 16)];
}

bool twin_id_is_anonymous(const char *id)
{
    char drawn[NODE_ID_SIZE];
    for (uint32_t i = 0; i < TWIN_NODES_MAX; i++) {
        draw_id(i, drawn);
        if (memcmp(id, drawn, NODE_ID_SIZE) == 0) return true;
    }
    return false;
}

static uint32_t zone_index(const Twin *twin, const TwinNode *node)
{
    uint32_t z = 0;
    while (z < twin->zones.count && strcmp(twin->zones.items[z].name, node->zone) != 0) z++;
    return z;
}

/* Machine `number` of a zone, from 1 on, with an address of this kind. */
static void write_ip(IpKind kind, uint32_t zone, uint32_t number, char *out)
{
    if (kind == IP_V6) snprintf(out, IP_BUS_TEXT_SIZE, "fd00:%u::%u", zone, number);
    else if (kind == IP_NAME)
        snprintf(out, IP_BUS_TEXT_SIZE, "host-%u.zone-%u.example", number, zone);
    else
        snprintf(out, IP_BUS_TEXT_SIZE, "10.%u.%u.%u", zone, (number - 1) / 250,
                 (number - 1) % 250 + 1);
}

/* Its IP, or without one its host name, stands for the machine of a node. */
static const char *machine_of(const TwinNode *node)
{
    return node->ip[0] || node->flags & FLAG_NOADDR ? node->ip : node->host_name;
}

/* Each address keeps its kind, and all nodes of a machine get the same one. */
static void hide_addresses(Twin *twin)
{
    uint32_t count = twin->nodes.count;
    IpText *ips = mem_alloc(NULL, count * sizeof(*ips));
    uint32_t given[256] = {0};
    for (uint32_t i = 0; i < count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        uint32_t same = 0, zone = zone_index(twin, node) + 1;
        while (same < i && strcmp(machine_of(&twin->nodes.items[same]), machine_of(node)) != 0)
            same++;
        if (!machine_of(node)[0]) continue;
        if (same < i) ips[i] = ips[same];
        else
            write_ip(node->ip[0] ? twin_ip_kind(node) : IP_NAME, zone, ++given[zone & 255],
                     ips[i].chars);
    }
    for (uint32_t i = 0; i < count; i++)
        memcpy(twin->nodes.items[i].ip, ips[i].chars, IP_BUS_TEXT_SIZE);
    mem_free(NULL, ips, count * sizeof(*ips));
}

/* The pattern of the hidden addresses of a zone; none if they are of several kinds, or if a machine is in two zones. */
static void write_pattern(const Twin *twin, uint32_t number, TwinZone *zone)
{
    for (IpKind kind = IP_V4; kind <= IP_NAME; kind++) {
        bool fits = true;
        if (kind == IP_NAME)
            snprintf(zone->pattern, sizeof(zone->pattern), "*.zone-%u.example", number);
        else
            snprintf(zone->pattern, sizeof(zone->pattern), kind == IP_V4 ? "10.%u.*" : "fd00:%u::*",
                     number);
        for (uint32_t i = 0; fits && i < twin->nodes.count; i++) {
            const TwinNode *node = &twin->nodes.items[i];
            fits = zones_match(zone->pattern, node->ip) == (strcmp(node->zone, zone->name) == 0);
        }
        if (fits) return;
    }
    zone->pattern[0] = '\0';
}

/* Without host names, MOVED could name no node. */
static void drop_host_name_endpoints(Twin *twin)
{
    for (uint32_t i = twin->settings.count; i-- > 0;) {
        TwinSetting *setting = &twin->settings.items[i];
        if (strcmp(setting->name, "cluster-preferred-endpoint-type") != 0) continue;
        if (strcmp(setting->value, "hostname") != 0) continue;
        memcpy(setting->value, "ip", sizeof("ip"));
        twin_note(twin, TWIN_ASSUMED,
                  "cluster-preferred-endpoint-type is ip, because host names are hidden");
    }
}

void twin_hide(Twin *twin)
{
    hide_addresses(twin);
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        TwinNode *node = &twin->nodes.items[i];
        uint32_t zone = zone_index(twin, node);
        draw_id(i, node->id);
        if (node->follows != TWIN_NO_NODE) draw_id(node->follows, node->primary);
        node->host_name[0] = node->place[0] = node->zone[0] = '\0';
        if (zone < twin->zones.count) node->zone[0] = (char)('a' + zone), node->zone[1] = '\0';
    }
    for (uint32_t i = 0; i < twin->moves.count; i++) {
        TwinMove *move = &twin->moves.items[i];
        draw_id(move->node, move->id);
        draw_id(move->to, move->other);
    }
    for (uint32_t z = 0; z < twin->zones.count; z++) {
        TwinZone *zone = &twin->zones.items[z];
        *zone = (TwinZone){{(char)('a' + z)}, {0}};
        write_pattern(twin, z + 1, zone);
    }
    for (uint32_t i = 0; i < twin->views.count; i++) { /* the account needs only their nodes */
        TwinView *view = &twin->views.items[i];
        twin_view_deinit(view);
        *view = (TwinView){.node = view->node};
    }
    drop_host_name_endpoints(twin);
    twin->is_hidden = true;
}
