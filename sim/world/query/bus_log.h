/* bus_log.h -- A BusLog is a bounded buffer of the latest heartbeats with their contents, for a view that shows them.
 *
 * A trace has no contents of heartbeats, and below level 2 no heartbeats at all. The buffer is not part of the trace,
 * and keeping it changes nothing in the run. In a cluster that is traced at level 2 it has every heartbeat, and
 * every vote request, which has the same header. Otherwise
 * it has a sample, and all heartbeats of one chosen host. */
#ifndef WORLD_QUERY_BUS_LOG_H
#define WORLD_QUERY_BUS_LOG_H

#include "sim/base/array.h"
#include "sim/base/ids.h"
#include "sim/base/time.h"
#include "sim/trace/enums.h"

#define BUS_LOG_SIZE    32768U /* the most heartbeats that are kept */
#define BUS_LOG_ENTRIES 6U     /* the most gossip entries of a heartbeat that are kept */

typedef struct Sim Sim;

typedef struct LoggedGossip {
    NodeId node;
    uint16_t flags;
} LoggedGossip;

typedef struct LoggedHeartbeat {
    SimTime sent, due; /* `due` is the time of arrival; 0 if its link is cut or not connected */
    uint64_t seq;      /* its MSG_SENT record; 0 if the trace has none */
    uint64_t current_epoch, config_epoch;
    uint32_t bytes;
    SlotsId slots; /* a replica announces the slots and the config epoch of its primary */
    HostId from, to;
    NodeId replica_of; /* NODE_NONE if the sender is a primary */
    uint16_t gossip_count;
    MsgKind kind;
    LoggedGossip
        gossip[BUS_LOG_ENTRIES]; /* the last entries, among which are the suspected nodes */
} LoggedHeartbeat;

typedef struct BusLog {
    ARRAY_OF(LoggedHeartbeat) ring;
    uint64_t count; /* the heartbeats logged so far, which are numbered from 0 */
    HostId focus;
    SimTime focus_since; /* from when the log has all heartbeats of `focus` */
    SimTime next_sample;
    HostId pinger,
        pinged; /* of the last PING of the sample, whose PONG belongs to the sample too */
} BusLog;

/* Starts the log if there is none, and from now on logs all heartbeats of `focus`, which may be HOST_NONE. */
void sim_log_bus(Sim *sim, HostId focus);
const BusLog *sim_bus_log(const Sim *sim); /* NULL unless the log has been started */

/* Returns when `host` sent the ping that `node` has not answered so far, or SIM_TIME_NEVER. */
SimTime sim_unanswered_ping(const Sim *sim, HostId host, NodeId node);

/* Returns the heartbeat with this number, or NULL if the log does not hold it. */
const LoggedHeartbeat *bus_log_at(const BusLog *log, uint64_t number);
/* Returns the number of the first heartbeat in the log that was sent at `time` or later, or else log->count. */
uint64_t bus_log_find(const BusLog *log, SimTime time);

#endif
