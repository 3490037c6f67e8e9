/* zone_links.c -- see zone_links.h. */
#include "sim/world/faults/zone_links.h"

#include "sim/base/bitset.h"
#include "sim/trace/record.h"
#include "sim/world/query/details.h"
#include "sim/world/world.h"

#include <string.h>

/* Smaller increases of a delay do not count. zone_link has larger defaults than the network, so a scenario that
 * restores a link without giving every property would otherwise never end the fault. */
#define DELAY_TOLERANCE SIM_MS

typedef struct ZoneChange {
    uint64_t hosts[2][BITSET_WORDS_HOSTS];
    DegradedZoneLink link;
    uint32_t place; /* the index in Sim.degraded_links, or the count if the link is normal so far */
    NetProfile worse; /* the new properties that are worse than normal; the others are 0 */
    bool degrades;
} ZoneChange;

/* Adds the zone's hosts to the set and sets *number. Returns false if the zone has no host. */
static bool find_zone(const Sim *sim, const char *name, uint64_t *hosts, uint8_t *number)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        if (strcmp(sim->hosts.items[i].zone, name) != 0) continue;
        bitset_add(hosts, i);
        *number = sim->hosts.items[i].zone_number;
    }
    return bitset_count(hosts, BITSET_WORDS_HOSTS) > 0;
}

static NetProfile worse_properties(const NetProfile *now, const NetProfile *normal)
{
    bool is_thinner = normal->bytes_per_s == 0 || now->bytes_per_s < normal->bytes_per_s;
    return (NetProfile){.latency =
                            now->latency > normal->latency + DELAY_TOLERANCE ? now->latency : 0,
                        .jitter = now->jitter > normal->jitter + DELAY_TOLERANCE ? now->jitter : 0,
                        .bytes_per_s = is_thinner ? now->bytes_per_s : 0,
                        .loss_ppm = now->loss_ppm > normal->loss_ppm ? now->loss_ppm : 0};
}

static ZoneChange assess(const Sim *sim, const Command *command)
{
    ZoneChange change = {.place = sim->degraded_links.count};
    uint8_t a = 0, b = 0;
    if (sim->now == 0 || !find_zone(sim, command->u.zone.a, change.hosts[0], &a) ||
        !find_zone(sim, command->u.zone.b, change.hosts[1], &b))
        return change;
    change.link.number = a < b ? (uint32_t)a << 8 | b : (uint32_t)b << 8 | a;
    change.link.normal = net_zone_profile(sim->net, a, b);
    for (uint32_t i = 0; i < sim->degraded_links.count; i++) {
        if (sim->degraded_links.items[i].number != change.link.number) continue;
        change.link = sim->degraded_links.items[i];
        change.place = i;
    }
    change.worse = worse_properties(&command->u.zone.profile, &change.link.normal);
    change.degrades = change.worse.latency > 0 || change.worse.jitter > 0 ||
                      change.worse.bytes_per_s > 0 || change.worse.loss_ppm > 0;
    return change;
}

bool zone_links_degrades(const Sim *sim, const Command *command)
{
    return assess(sim, command).degrades;
}

void zone_links_record(Sim *sim, const Command *command)
{
    ZoneChange change = assess(sim, command);
    bool was_degraded = change.place < sim->degraded_links.count;
    if (!change.degrades && !was_degraded) return;
    if (was_degraded) array_remove(&sim->degraded_links, change.place);
    if (change.degrades) array_push(sim->mem, &sim->degraded_links, change.link);

    Text from = {.mem = sim->mem}, to = {.mem = sim->mem};
    text_append_ranges(&from, change.hosts[0], HOSTS_MAX, ',');
    text_append_ranges(&to, change.hosts[1], HOSTS_MAX, ',');
    TraceRecord record = {.type = TRACE_ZONE_LINK_SET,
                          .u.ZONE_LINK_SET = {.link = change.link.number,
                                              .from = trace_text(text_chars(&from)),
                                              .to = trace_text(text_chars(&to)),
                                              .loss_ppm = change.worse.loss_ppm,
                                              .latency = change.worse.latency,
                                              .jitter = change.worse.jitter,
                                              .bytes_per_s = change.worse.bytes_per_s}};
    world_note(sim, HOST_NONE, &record);
    text_deinit(&from);
    text_deinit(&to);
}

void sim_add_zone_links(const Sim *sim, TraceState *state)
{
    for (uint32_t i = 0; i < sim->degraded_links.count; i++) {
        const DegradedZoneLink *link = &sim->degraded_links.items[i];
        uint8_t a = (uint8_t)(link->number >> 8), b = (uint8_t)link->number;
        NetProfile now = net_zone_profile(sim->net, a, b),
                   worse = worse_properties(&now, &link->normal);
        NetRuleState rule = {.rule = link->number,
                             .is_zone_link = true,
                             .loss_ppm = worse.loss_ppm,
                             .latency = worse.latency,
                             .jitter = worse.jitter,
                             .bytes_per_s = worse.bytes_per_s};
        for (uint32_t host = 0; host < sim->hosts.count; host++) {
            if (sim->hosts.items[host].zone_number == a) bitset_add(rule.from, host);
            if (sim->hosts.items[host].zone_number == b) bitset_add(rule.to, host);
        }
        array_push(state->mem, &state->rules, rule);
    }
}
