/* clientmap.h -- A ClientMap is a client's slot map, stored as sorted ranges of slots with one host each, so that it
 * stays small in states and records.
 *
 * Each part extends to the start of the next part, or to the last slot. Adjacent parts have different hosts, and
 * leading slots without a host have no part. So equal maps have equal parts. */
#ifndef TRACE_CLIENTMAP_H
#define TRACE_CLIENTMAP_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/ids.h"
#include "sim/trace/trace.h"

typedef struct ClientMapPart {
    uint16_t first; /* the first slot of the range */
    HostId host;    /* HOST_NONE if the client knows no owner */
} ClientMapPart;
typedef ARRAY_OF(ClientMapPart) ClientMap;

/* Assigns the slots from `first` on to `host`. `first` must be higher than in all earlier calls. */
void clientmap_add(Mem *mem, ClientMap *map, uint16_t first, HostId host);
HostId clientmap_host(const ClientMap *map, uint16_t slot);

/* Appends a range of slots and its HostId to the text of a CLIENT_MAP record: "0-5460=2 5462=-" ("-" is no host). */
void clientmap_append_change(Text *text, uint16_t first, uint16_t last, HostId host);
/* Fills the empty map *to with the map `from`, modified by `changes` (the text of a CLIENT_MAP record). Returns false
 * if the text is malformed, or names a host at or above `host_count`. */
bool clientmap_change(Mem *mem, const ClientMap *from, TraceText changes, uint32_t host_count,
                      ClientMap *to);

#endif
