/* zones.c -- see zones.h. */
#include "sim/twin/zones.h"

#include "sim/base/text/scan.h"
#include "sim/cluster/admin/nodestext.h"
#include "sim/twin/account.h"
#include "sim/twin/address.h"
#include "sim/twin/read/lines.h"
#include "sim/twin/view.h"

#include <string.h>

#define LABELS_MAX    16
#define ZONE_NAME_MAX 23 /* of the simulator */

bool zones_match(const char *pattern, const char *text)
{
    const char *star = NULL, *retry = NULL;
    while (*text != '\0') {
        if (*pattern == '*') {
            star = ++pattern;
            retry = text;
        } else if (*pattern == *text) {
            pattern++;
            text++;
        } else if (star) {
            pattern = star;
            text = ++retry;
        } else {
            return false;
        }
    }
    while (*pattern == '*') pattern++;
    return *pattern == '\0';
}

/* --- ways to divide --- */

/* Part `label` of a host name, which dots and hyphens divide; "" when there are fewer. */
static void take_label(const char *name, uint32_t label, char *out)
{
    for (uint32_t i = 0; i < label; i++) {
        name += strcspn(name, ".-");
        if (*name == '\0') break;
        name++;
    }
    size_t size = strcspn(name, ".-");
    if (size >= TWIN_NAME_SIZE) size = TWIN_NAME_SIZE - 1;
    memcpy(out, name, size);
    out[size] = '\0';
}

static const char *name_of(const TwinNode *node)
{
    return !node->host_name[0] && twin_ip_kind(node) == IP_NAME ? node->ip : node->host_name;
}

/* Way 0: the zone that the text names; 1, 2: a wide or a narrow prefix of the address; from 3
 * on: a part of the host name. */
#define WAYS (3 + LABELS_MAX)

static void group_of(const TwinNode *node, uint32_t way, char *out)
{
    out[0] = '\0';
    if (way == 0) memcpy(out, node->place, TWIN_NAME_SIZE);
    if (way == 1 || way == 2) memcpy(out, twin_network(node, way == 2).chars, IP_TEXT_SIZE);
    if (way > 2) take_label(name_of(node), way - 3, out);
}

typedef struct Division {
    TwinZone zones[ZONES_GUESSED_MAX];
    uint32_t sizes[ZONES_GUESSED_MAX];
    uint32_t count;
} Division;

/* False when it divides nothing, leaves nodes out, or makes a zone of one node. */
static bool divide(const Twin *twin, uint32_t way, Division *division)
{
    char group[TWIN_NAME_SIZE];
    *division = (Division){.count = 0};
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        if (node->flags & FLAG_NOADDR) continue;
        group_of(node, way, group);
        if (!group[0] && twin_is_dead(node)) continue; /* it could not be asked */
        uint32_t at = 0;
        while (at < division->count && strcmp(division->zones[at].name, group) != 0) at++;
        if (!group[0] || at == ZONES_GUESSED_MAX) return false;
        if (at == division->count)
            memcpy(division->zones[division->count++].name, group, sizeof(group));
        division->sizes[at]++;
    }
    for (uint32_t i = 0; i < division->count; i++) {
        if (division->sizes[i] < 2 && way != 0) return false;
    }
    return division->count > 1;
}

/* Of 1000 replicas, how many are apart from their primary; 500 when there are no replicas. */
static uint32_t count_apart(const Twin *twin, uint32_t way)
{
    uint32_t apart = 0, all = 0;
    char own[TWIN_NAME_SIZE], other[TWIN_NAME_SIZE];
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        if (node->follows == TWIN_NO_NODE) continue;
        group_of(node, way, own);
        group_of(&twin->nodes.items[node->follows], way, other);
        if (!own[0] || !other[0]) continue;
        all++;
        apart += strcmp(own, other) != 0;
    }
    return all ? apart * 1000 / all : 500;
}

/* --- names and patterns --- */

static void sort_zones(Division *division)
{
    for (uint32_t i = 1; i < division->count; i++) {
        for (uint32_t k = i; k > 0; k--) {
            TwinZone *left = &division->zones[k - 1], *right = &division->zones[k], kept = *left;
            size_t a = strlen(left->name), b = strlen(right->name);
            if (a < b || (a == b && strcmp(left->name, right->name) <= 0)) break;
            *left = *right;
            *right = kept;
        }
    }
}

/* The pattern that the nodes of this zone alone have; "" when there is none. */
static void find_pattern(const Twin *twin, uint32_t way, TwinZone *zone)
{
    static const char *const forms[] = {"*-%s.*", "*-%s-*", "*.%s.*", "%s-*",
                                        "%s.*",   "*-%s",   "*.%s"};
    char group[TWIN_NAME_SIZE];
    if (way == 1 || way == 2) memcpy(zone->pattern, zone->name, sizeof(zone->pattern));
    for (uint32_t form = 0; way > 2 && form < ARRAY_LENGTH(forms); form++) {
        Text pattern = {0};
        const char *gap = strstr(forms[form], "%s");
        text_append_bytes(&pattern, forms[form], (uint32_t)(gap - forms[form]));
        text_append(&pattern, "%s%s", zone->name, gap + 2);
        bool fits = pattern.size < TWIN_NAME_SIZE;
        for (uint32_t i = 0; fits && i < twin->nodes.count; i++) {
            const TwinNode *node = &twin->nodes.items[i];
            group_of(node, way, group);
            bool is_in = strcmp(group, zone->name) == 0;
            if (!(node->flags & FLAG_NOADDR))
                fits = is_in == zones_match(text_chars(&pattern), name_of(node));
        }
        if (fits) memcpy(zone->pattern, text_chars(&pattern), pattern.size + 1);
        text_deinit(&pattern);
        if (fits) return;
    }
}

/* Zones that are numbers or addresses get letters as names: a, b, c. */
static bool needs_letter(const Division *division)
{
    for (uint32_t i = 0; i < division->count; i++) {
        const char *name = division->zones[i].name;
        if (strchr("0123456789", name[0]) || strchr(name, ':') || strlen(name) > ZONE_NAME_MAX)
            return true;
    }
    return false;
}

static void keep(Twin *twin, uint32_t way, Division *division)
{
    char group[TWIN_NAME_SIZE];
    sort_zones(division);
    bool has_letters = needs_letter(division);
    for (uint32_t z = 0; z < division->count; z++) {
        TwinZone zone = division->zones[z];
        find_pattern(twin, way, &zone);
        if (has_letters) memcpy(zone.name, (char[2]){(char)('a' + z), '\0'}, 2);
        for (uint32_t i = 0; i < twin->nodes.count; i++) {
            TwinNode *node = &twin->nodes.items[i];
            group_of(node, way, group);
            if (strcmp(group, division->zones[z].name) == 0 && !(node->flags & FLAG_NOADDR))
                memcpy(node->zone, zone.name, sizeof(node->zone));
        }
        array_push(NULL, &twin->zones, zone);
    }
}

/* --- the account --- */

/* Names that have other characters are left out, as in a node line. */
static void take_named_zones(Twin *twin)
{
    for (uint32_t i = 0; i < twin->views.count; i++) {
        const TwinView *view = &twin->views.items[i];
        Slice name;
        if (!twin_view_field(view, "availability_zone", &name) || name.size == 0) continue;
        if (view->node != TWIN_NO_NODE && scan_is_all(name, SCAN_ALNUM "._-"))
            line_copy(name, twin->nodes.items[view->node].place, TWIN_NAME_SIZE);
        else
            account_cite(twin, TWIN_UNUSED, place_of_line(view->file, view->line),
                         "zones of nodes that could not be identified, or with unusual names",
                         NULL);
    }
}

/* Whether all running nodes name one zone. Otherwise *named are those that name any. */
static bool is_one_named_zone(const Twin *twin, TwinSet *named)
{
    const char *first = NULL;
    bool is_one = true;
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        if (node->place[0]) bitset_add(named->bits, i);
        if (twin_is_dead(node)) continue;
        if (!first) first = node->place;
        is_one = is_one && node->place[0] && strcmp(first, node->place) == 0;
    }
    return first && is_one;
}

static void note_division(Twin *twin, TwinNoteKind kind, const char *topic,
                          const Division *division)
{
    for (uint32_t z = 0; z < division->count; z++) {
        Text name = {0};
        text_append(&name, TWIN_PRIVATE("%s"), division->zones[z].name);
        account_cite(twin, kind, (TwinPlace){0}, topic, text_chars(&name));
        text_deinit(&name);
    }
}

/* Subnets that keep replicas with their primaries are no evidence of zones, but they are a risk if they are zones. */
static void note_no_zones(Twin *twin)
{
    Division division;
    twin_note(
        twin, TWIN_ASSUMED,
        "there are no zones, because none can be inferred from the addresses and host names; a "
        "drill tries no zone failure until you add `zones` to the scenario");
    uint32_t way = divide(twin, 2, &division) ? 2 : 1;
    if (!divide(twin, way, &division)) return;
    sort_zones(&division);
    note_division(twin, TWIN_ASSUMED,
                  count_apart(twin, way) == 0
                      ? "each replica is in the subnet of its primary; if these subnets are zones, "
                        "the failure of one takes a whole shard"
                      : "most replicas are in the subnet of their primary; if these subnets are "
                        "zones, the failure of one can take a whole shard",
                  &division);
}

/* WAYS if no division puts half of the replicas apart from their primaries. */
static uint32_t find_best_way(const Twin *twin)
{
    Division division;
    uint32_t best = WAYS, most = 499;
    if (divide(twin, 0, &division)) return 0; /* no guess is better than a fact */
    for (uint32_t way = 1; way < WAYS; way++) {
        uint32_t apart = divide(twin, way, &division) ? count_apart(twin, way) : 0;
        if (apart <= most) continue;
        most = apart;
        best = way;
    }
    return best;
}

void zones_settle(Twin *twin)
{
    Division division;
    TwinSet named = {{0}};
    take_named_zones(twin);
    if (is_one_named_zone(twin, &named)) {
        twin_note(twin, TWIN_TAKEN,
                  "all nodes are in one availability zone, so its failure stops the cluster");
        return;
    }
    uint32_t way = find_best_way(twin);
    if (way != 0)
        account_nodes(twin, TWIN_UNUSED, "the availability zones of ", &named,
                      ", because other nodes name none or there are more than 12");
    if (way == WAYS || !divide(twin, way, &division)) {
        note_no_zones(twin);
        return;
    }
    keep(twin, way, &division);
    note_division(
        twin, way == 0 ? TWIN_TAKEN : TWIN_ASSUMED,
        way == 0 ? "availability zones"
        : way < 3
            ? "these subnets are zones; if not, correct `zones` in the scenario"
            : "these parts of the host names are zones; if not, correct `zones` in the scenario",
        &division);
}
