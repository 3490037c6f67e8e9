/* clientmap.h -- where a client believes the slots to be: runs of slots, each with a host, in order.
 *
 * A part reaches to the next one, the last to the last slot. Neighbours differ, and nothing stands
 * for slots at the beginning that belong to nobody: so equal maps have equal parts. */
#ifndef TRACE_CLIENTMAP_H
#define TRACE_CLIENTMAP_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/ids.h"
#include "sim/trace/trace.h"

typedef struct ClientMapPart {
    uint16_t first; /* slot */
    HostId host;    /* HOST_NONE: it knows nobody */
} ClientMapPart;
typedef ARRAY_OF(ClientMapPart) ClientMap;

/* From slot `first` on it is `host`; `first` lies behind all that was added before. */
void clientmap_add(Mem *mem, ClientMap *map, uint16_t first, HostId host);
HostId clientmap_host(const ClientMap *map, uint16_t slot);

/* Changes as a record tells them: "0-5460=2 5462=-", slots in order, with numbers of hosts. */
void clientmap_append_change(Text *text, uint16_t first, uint16_t last, HostId host);
/* Makes *to (empty) of `from` and its changes; false when the text is malformed or names a host
 * beyond the first `host_count`. */
bool clientmap_change(Mem *mem, const ClientMap *from, TraceText changes, uint32_t host_count,
                      ClientMap *to);

#endif
