/* names.c -- formats sets of hosts and nodes as short lists, such as "n2-n6". */
#include "sim/trace/names.h"

#include "sim/base/bitset.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define PIECES_MAX 5  /* the most names or ranges in a list; a longer list is replaced by a count */
#define EXAMPLES   3  /* the names shown after a count, as in "57 nodes (n1, n3, n7, ...)" */
#define LABEL_MAX  31 /* the most bytes in a list of names for a label */

/* A host's or node's name, split into a prefix and a number, such as "n" and 12. */
typedef struct Name {
    Text text;
    uint32_t stem;   /* the length of the part before the number */
    uint64_t number; /* the number at the end of the name; 0 if there is none */
} Name;

static void split(Name *name)
{
    const char *chars = text_chars(&name->text);
    uint32_t at = name->text.size;
    while (at > 0 && chars[at - 1] >= '0' && chars[at - 1] <= '9') at--;
    name->stem = at;
    name->number = name->text.size - at <= 9 ? strtoull(chars + at, NULL, 10) : 0;
}

static bool follows(const Name *a, const Name *b)
{
    return a->stem == b->stem && memcmp(a->text.chars, b->text.chars, a->stem) == 0 &&
           a->number > 0 && b->number == a->number + 1;
}

typedef ARRAY_OF(Name) Names;

/* Returns the end of the range of consecutively numbered names that starts at `from`. A range needs three names. */
static uint32_t run_end(const Names *names, uint32_t from)
{
    uint32_t end = from + 1;
    while (end < names->count && follows(&names->items[end - 1], &names->items[end])) end++;
    return end - from >= 3 ? end : from + 1;
}

/* Appends the names and frees them. If they are too many, appends a count such as "57 nodes" and returns false. */
static bool append_names(Names *names, NameStyle style, const char *noun, Text *out)
{
    uint32_t pieces = 0, piece = 0, start = out->size;
    for (uint32_t i = 0; i < names->count; i++) split(&names->items[i]);
    for (uint32_t i = 0; i < names->count; i = run_end(names, i)) pieces++;
    if (names->count == 0) text_append(out, "no node");
    for (uint32_t i = 0, end; i < names->count && pieces <= PIECES_MAX; i = end, piece++) {
        end = run_end(names, i);
        if (piece > 0)
            text_append(out, style == NAMES_LABEL ? " " : piece + 1 == pieces ? " and " : ", ");
        text_append(out, "%s", text_chars(&names->items[i].text));
        if (end > i + 1) text_append(out, "-%s", text_chars(&names->items[end - 1].text));
    }
    bool fits = pieces <= PIECES_MAX && (style != NAMES_LABEL || out->size - start <= LABEL_MAX);
    if (!fits) {
        text_cut(out, start);
        text_append(out, "%" PRIu32 " %s", names->count, noun);
        for (uint32_t i = 0; style == NAMES_SENTENCE && i < EXAMPLES; i++)
            text_append(out, "%s%s, ", i == 0 ? " (" : "", text_chars(&names->items[i].text));
        if (style == NAMES_SENTENCE) text_append(out, "...)");
    }
    for (uint32_t i = 0; i < names->count; i++) text_deinit(&names->items[i].text);
    array_deinit(NULL, names);
    return fits;
}

/* Returns the zone that consists of exactly these servers, or NULL if there is none. */
static const char *whole_zone(const TraceState *state, const uint64_t *hosts)
{
    const char *zone = NULL;
    for (uint32_t i = 0; i < state->hosts.count && !zone; i++) {
        if (bitset_has(hosts, i)) zone = state->hosts.items[i].zone;
    }
    for (uint32_t i = 0; i < state->hosts.count && zone; i++) {
        if (state->hosts.items[i].status == PROCESS_NEVER) continue;
        bool is_there = strcmp(state->hosts.items[i].zone, zone) == 0;
        if (is_there != bitset_has(hosts, i) || *zone == '\0') zone = NULL;
    }
    return zone;
}

void name_of_node(const TraceState *state, NodeId node, Text *out)
{
    if (node >= state->nodes.count) {
        text_append(out, "no node");
        return;
    }
    if (state->nodes.items[node].origin == NODE_ABSENT) {
        text_append(out, "node %.8s", state->nodes.items[node].id);
        return;
    }
    HostId host = state->nodes.items[node].host;
    const HostState *row = &state->hosts.items[host];
    if (row->node != node && row->node != NODE_NONE) text_append(out, "the former ");
    text_append(out, "%s", row->name);
}

/* Appends "rome + oslo" if the hosts are whole zones, and if that fits into a label. */
static bool append_zones(const TraceState *state, const uint64_t *hosts, Text *out)
{
    uint32_t start = out->size, count = state->hosts.count;
    bool fits = true;
    for (uint32_t i = bitset_next(hosts, count, 0); fits && i < count;
         i = bitset_next(hosts, count, i + 1)) {
        const char *zone = state->hosts.items[i].zone;
        uint32_t first = 0;
        while (strcmp(state->hosts.items[first].zone, zone) != 0) first++;
        if (first < i && bitset_has(hosts, first)) continue; /* this zone is already in the text */
        text_append(out, "%s%s%s", out->size > start ? " + " : "", strlen(zone) == 1 ? "zone " : "",
                    zone);
        fits = *zone != '\0' && out->size - start <= LABEL_MAX;
        for (uint32_t k = first; fits && k < count; k++)
            fits = bitset_has(hosts, k) || strcmp(state->hosts.items[k].zone, zone) != 0;
    }
    if (!fits) text_cut(out, start);
    return out->size > start;
}

static bool append_hosts(const TraceState *state, const uint64_t *hosts, NameStyle style,
                         const char *noun, Text *out)
{
    Names names = {0};
    for (uint32_t i = bitset_next(hosts, HOSTS_MAX, 0); i < HOSTS_MAX;
         i = bitset_next(hosts, HOSTS_MAX, i + 1)) {
        Name name = {0};
        text_append(&name.text, "%s", i < state->hosts.count ? state->hosts.items[i].name : "?");
        array_push(NULL, &names, name);
    }
    return append_names(&names, style, noun, out);
}

/* Appends the names of clients after the node names that begin at offset `start` of *out. */
static void append_clients(const TraceState *state, const uint64_t *clients, NameStyle style,
                           uint32_t start, Text *out)
{
    uint32_t end = out->size;
    if (bitset_count(clients, BITSET_WORDS_HOSTS) == 0) return;
    if (end > start) text_append(out, style == NAMES_LABEL ? " + " : " and ");
    append_hosts(state, clients, style, "clients", out);
    if (style == NAMES_LABEL && out->size - start > LABEL_MAX) text_cut(out, end);
}

void names_of_hosts(const TraceState *state, const uint64_t *hosts, NameStyle style, Text *out)
{
    if (style == NAMES_LABEL && append_zones(state, hosts, out)) return;
    uint64_t nodes[BITSET_WORDS_HOSTS] = {0}, clients[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = bitset_next(hosts, HOSTS_MAX, 0); i < HOSTS_MAX;
         i = bitset_next(hosts, HOSTS_MAX, i + 1)) {
        bool is_client = i < state->hosts.count && state->hosts.items[i].status == PROCESS_NEVER;
        bitset_add(is_client ? clients : nodes, i);
    }
    uint32_t count = bitset_count(nodes, BITSET_WORDS_HOSTS), start = out->size;
    const char *zone =
        style == NAMES_SENTENCE && count > PIECES_MAX ? whole_zone(state, nodes) : NULL;
    if (!zone && append_hosts(state, hosts, style, "hosts", out)) return;
    text_cut(out, start);
    if (zone) text_append(out, "the %" PRIu32 " nodes of %s", count, zone);
    else if (count > 0) append_hosts(state, nodes, style, "nodes", out);
    append_clients(state, clients, style, start, out);
}

void names_of_nodes(const TraceState *state, const uint64_t *nodes, Text *out)
{
    Names names = {0};
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    uint32_t count = bitset_count(nodes, NODES_MAX / 64);
    for (uint32_t i = 0; i < state->nodes.count && count > PIECES_MAX; i++) {
        if (bitset_has(nodes, i)) bitset_add(hosts, state->nodes.items[i].host);
    }
    if (count > PIECES_MAX && whole_zone(state, hosts)) {
        names_of_hosts(state, hosts, NAMES_SENTENCE, out);
        return;
    }
    for (uint32_t i = bitset_next(nodes, NODES_MAX, 0); i < NODES_MAX;
         i = bitset_next(nodes, NODES_MAX, i + 1)) {
        Name name = {0};
        name_of_node(state, (NodeId)i, &name.text);
        array_push(NULL, &names, name);
    }
    append_names(&names, NAMES_SENTENCE, "nodes", out);
}
