/* clientmap.c -- the map of a client as runs of slots (clientmap.h). */
#include "sim/trace/state/clientmap.h"

#include "sim/base/assert.h"
#include "sim/base/text/scan.h"

#include <inttypes.h>
#include <string.h>

void clientmap_add(Mem *mem, ClientMap *map, uint16_t first, HostId host)
{
    SIM_ASSERT(first < SLOT_COUNT);
    HostId before = map->count > 0 ? map->items[map->count - 1].host : HOST_NONE;
    if (map->count > 0) SIM_ASSERT(first > map->items[map->count - 1].first);
    if (host != before) array_push(mem, map, ((ClientMapPart){first, host}));
}

/* How many parts begin at this slot or before it. */
static uint32_t parts_up_to(const ClientMap *map, uint32_t slot)
{
    uint32_t at;
    array_search(at, 0, map->count, map->items[at].first <= slot);
    return at;
}

HostId clientmap_host(const ClientMap *map, uint16_t slot)
{
    uint32_t parts = parts_up_to(map, slot);
    return parts > 0 ? map->items[parts - 1].host : HOST_NONE;
}

/* --- changes as text --- */

void clientmap_append_change(Text *text, uint16_t first, uint16_t last, HostId host)
{
    text_append(text, text->size > 0 ? " %u" : "%u", first);
    if (last > first) text_append(text, "-%u", last);
    if (host == HOST_NONE) text_append(text, "=-");
    else text_append(text, "=%u", host);
}

static bool take_number(TraceText text, uint32_t *at, uint32_t limit, uint32_t *number)
{
    uint64_t value;
    bool ok = scan_number(text, at, UINT32_MAX, &value) && value < limit;
    *number = (uint32_t)value;
    return ok;
}

static bool take(TraceText text, uint32_t *at, char wanted)
{
    if (*at >= text.size || text.chars[*at] != wanted) return false;
    ++*at;
    return true;
}

/* "5460-5470=2": its slots and its host. */
static bool take_change(TraceText text, uint32_t *at, uint32_t host_count, uint32_t *first,
                        uint32_t *last, HostId *host)
{
    uint32_t number;
    if (!take_number(text, at, SLOT_COUNT, first)) return false;
    *last = *first;
    if (take(text, at, '-') && !take_number(text, at, SLOT_COUNT, last)) return false;
    if (*last < *first || !take(text, at, '=')) return false;
    *host = HOST_NONE;
    if (take(text, at, '-')) return true;
    if (!take_number(text, at, host_count, &number)) return false;
    *host = (HostId)number;
    return true;
}

/* What `from` says of the slots from `begin` to before `end`. */
static void copy_part(Mem *mem, const ClientMap *from, uint32_t begin, uint32_t end, ClientMap *to)
{
    if (begin >= end) return;
    clientmap_add(mem, to, (uint16_t)begin, clientmap_host(from, (uint16_t)begin));
    uint32_t first = parts_up_to(from, begin), count = parts_up_to(from, end - 1) - first;
    if (count == 0) return;
    array_reserve(mem, to, to->count + count);
    memcpy(to->items + to->count, from->items + first, count * sizeof(*to->items));
    to->count += count;
}

bool clientmap_change(Mem *mem, const ClientMap *from, TraceText changes, uint32_t host_count,
                      ClientMap *to)
{
    uint32_t at = 0, next = 0, first, last;
    HostId host;
    SIM_ASSERT(to->count == 0);
    while (at < changes.size) {
        if (next > 0 && !take(changes, &at, ' ')) return false;
        if (!take_change(changes, &at, host_count, &first, &last, &host)) return false;
        if (first < next) return false;
        copy_part(mem, from, next, first, to);
        clientmap_add(mem, to, (uint16_t)first, host);
        next = last + 1;
    }
    copy_part(mem, from, next, SLOT_COUNT, to);
    return true;
}
