/* observed.h -- This module defines what the simulator records about a host in addition to its beliefs, such as a pause
 * or a full memory, and derives from that the result of a request.
 *
 * Observations never influence a run. Traces have them from format 3 and level 1 on, and reasons and lost keys from
 * format 4 on (docs/reference/trace.md). */
#ifndef TRACE_OBSERVED_H
#define TRACE_OBSERVED_H

#include <stdint.h>

#include "sim/base/ids.h"
#include "sim/base/time.h"
#include "sim/trace/enums.h"

/* Bit flags for the condition of a server. Trace files store these values. */
enum {
    CONDITION_WRITES_PAUSED = 1,
    CONDITION_ALL_PAUSED = 2,
    CONDITION_LOADING = 4,
    CONDITION_BUSY = 8,     /* a script has exceeded busy-reply-threshold */
    CONDITION_BLOCKED = 16, /* one command blocks the event loop for BLOCKED_MIN or longer */
    CONDITION_NOREPLICAS = 32,
    CONDITION_OOM = 64,
    CONDITION_MISCONF = 128,
    CONDITION_READS_WHEN_DOWN = 256, /* cluster-allow-reads-when-down */
    CONDITION_SAVE_FAILS = 512,      /* saving RDB files fails, which leads to MISCONF errors */
    /* This flag and CONDITION_DATA_ON_DISK describe a host on which no server process is running. */
    CONDITION_NO_POWER = 1024,
    CONDITION_DATA_ON_DISK = 2048, /* a start would load an RDB or append-only file */
    /* A network fault has ended, but the replica's link still waits for a TCP retransmission. */
    CONDITION_LINK_STALLED = 4096,
    CONDITION_HAS_EVICTED = 8192 /* `evicted_keys` of INFO is not 0 */
};

#define BLOCKED_MIN (100 * SIM_MS)
#define WAITING_MIN (250 * SIM_MS) /* an unanswered request is "waiting" after this long */

/* Why a process has made one decision as it did. The protocol sets it where it decides. docs/reference/trace.md says
 * what the other fields mean for each `id`. Without a reason, all fields are zero. */
typedef struct Reason {
    SimTime at; /* when the wait ends; for a refused vote, when it was refused; else 0 */
    uint32_t number;
    NodeId peer;
    ReasonId id;
} Reason;

static inline bool reason_equal(Reason a, Reason b)
{
    return a.id == b.id && a.peer == b.peer && a.number == b.number && a.at == b.at;
}

typedef struct Observed {
    uint64_t discarded; /* writes that this host acknowledged and no copy of the data has */
    uint64_t at_risk;   /* acknowledged writes held only by a copy that may be overwritten */
    uint64_t lost_keys; /* keys of which this host had the last copy, and that exist nowhere now */
    /* Keys that clients do not see, and of which this host has the only copy. `stranded_keys` counts those of them that
     * a primary stores in slots that it does not own, and `keys_in_transit` those that exist only in its messages. */
    uint64_t keys_at_risk, stranded_keys, keys_in_transit;
    Reason reasons[DECISION_COUNT]; /* by Decision; a process starts without any */
    uint32_t waiting; /* on a client host: its requests that are unanswered after WAITING_MIN */
    uint16_t condition;
} Observed;

typedef enum Access { ACCESS_READ, ACCESS_WRITE } Access;

/* The outcome of a request. */
typedef enum RequestResult {
    RESULT_SERVED,
    RESULT_PAUSED,      /* the request is held until the server's pause of clients ends */
    RESULT_NO_REPLY,    /* the server is frozen, blocked or without power */
    RESULT_UNREACHABLE, /* the network drops the request or its reply */
    RESULT_REFUSED,     /* no process accepts the connection */
    RESULT_NO_OWNER,    /* the slot is unassigned, or the redirects do not end */
    RESULT_CLUSTERDOWN, /* this value and all later ones are error replies of the server */

    RESULT_OOM,
    RESULT_MISCONF,
    RESULT_NOREPLICAS,
    RESULT_LOADING,
    RESULT_BUSY,
    RESULT_COUNT
} RequestResult;

static inline bool result_is_wait(RequestResult result)
{
    return result == RESULT_PAUSED || result == RESULT_NO_REPLY || result == RESULT_UNREACHABLE;
}

struct HostState;

/* What a server does with a GET or SET for a slot that it owns, in the order of protocol.md §1.4. Only the status,
 * cluster state, cluster mode and condition of `host` are read. */
RequestResult observed_result(const struct HostState *host, Access access);
/* Returns a request's outcome after only the checks that a server makes for any slot, before it would redirect. */
RequestResult observed_admission(const struct HostState *host, Access access);

/* Returns whether the server answers a read or a write (`access`) for a slot that it owns with an error reply. */
bool observed_rejects(const struct HostState *host, Access access);

struct TraceRecord;
/* Fills in a record of the type REASON_CHANGED. */
void reason_write(Decision decision, Reason reason, struct TraceRecord *record);

struct Text;
void observed_append_condition(uint16_t condition, struct Text *out); /* as "writes paused, OOM" */

#endif
