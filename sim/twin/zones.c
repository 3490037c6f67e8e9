/* zones.c -- see zones.h. */
#include "sim/twin/zones.h"

#include "sim/cluster/nodestext.h"
#include "sim/twin/address.h"

#include <string.h>

#define LABELS_MAX 16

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
        if (strchr("0123456789", name[0]) || strchr(name, ':') || strlen(name) > 20) return true;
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

void zones_guess(Twin *twin)
{
    Division division;
    uint32_t best = WAYS, most = 499;
    for (uint32_t way = 0; way < WAYS; way++) {
        if (!divide(twin, way, &division)) continue;
        uint32_t apart =
            way == 0 ? 1001 : count_apart(twin, way); /* no guess is better than a fact */
        if (apart <= most) continue;
        most = apart;
        best = way;
    }
    if (best == WAYS || !divide(twin, best, &division)) return;
    keep(twin, best, &division);
}
