/* lanes.h -- This header declares what the lane*.c files share. They fill the lanes (rows) of the timeline from a
 * History; other folders call only lanes_build (model.h). */
#ifndef MODEL_LANES_H
#define MODEL_LANES_H

#include "sim/base/text/utf8.h"
#include "viz/model/internal.h"

/* The inputs and the output of one call of lanes_build. */
typedef struct LaneWork {
    Lanes *lanes;
    const Model *model;
    const History *history;
    const LaneOptions *options;
    uint64_t seq;           /* the last record that may be shown */
    uint32_t hosts;         /* number of hosts at record `seq` */
    SimTime from, now;      /* the span of the timeline that may show events */
    uint32_t used;          /* number of lanes filled so far */
    char name[32], due[32]; /* buffers for a formatted node name and a formatted time */
} LaneWork;

/* Returns the precision for %.*s that prints at most `most` bytes of a name, without a partial character. */
static inline int name_part(const char *name, uint32_t most)
{
    return (int)utf8_prefix(slice_of(name), most);
}

/* Adds a lane (row) with a printf-style label to the timeline. The pointer is valid until the next call. */
Lane *lane_add(LaneWork *work, const char *format, ...) __attribute__((format(printf, 2, 3)));
void lane_set_short_label(Lane *lane, const char *label);
/* Adds a bar from `from` to `to` (SIM_TIME_NEVER: not ended yet) to a lane of the timeline. Its printf-style text is
 * truncated if necessary. Returns NULL and adds nothing if the bar is outside the timeline's range. */
LaneSpan *lane_bar(LaneWork *work, Lane *lane, SimTime from, SimTime to, const char *format, ...)
    __attribute__((format(printf, 5, 6)));
LaneSpan *lane_tick(LaneWork *work, Lane *lane, SimTime at, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Adds a timer's expiry, which may lie in the future, to a lane. Returns NULL if `at` is outside the timeline. */
LaneSpan *lane_expect(LaneWork *work, Lane *lane, SimTime at, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Formats a time in seconds, such as "27.35". The result is valid until the next call. */
const char *lane_due(LaneWork *work, SimTime time);
const char *lane_host(const LaneWork *work, HostId host);
/* Names a node after its host, as trace_node_name does: "n1", or "n1#2" for the host's second node. The result is valid
 * until the next call. */
const char *lane_node(LaneWork *work, NodeId node);

/* The History's events (Marks) of one kind that lie in the visible time range of the timeline. */
typedef struct MarkSlice {
    const Mark *items;
    uint32_t count;
} MarkSlice;
MarkSlice lane_marks(const LaneWork *work, MarkKind kind);
/* Returns the History's events of one kind up to the last record shown, including those before the visible range. */
MarkSlice lane_marks_all(const LaneWork *work, MarkKind kind);
/* Returns true if a client request has ended by record work->seq. */
bool lane_has_clients(const LaneWork *work);

/* The sides ("islands") of the last network partition in the visible time range of the timeline. */
typedef struct Split {
    uint32_t count; /* number of sides of the partition; 1 if there is no partition */
    bool in_force;  /* the partition has not healed yet */
    SimTime since;
    uint16_t island_of[HOSTS_MAX];
} Split;
void lanes_split(const LaneWork *work, Split *split);

void lanes_faults(LaneWork *work);
void lanes_beliefs(LaneWork *work, uint32_t most);
void lanes_states(LaneWork *work, const Split *split);
void lanes_roles(LaneWork *work);
/* Adds a timeline lane for real clients; returns false instead if they had no errors, waits or lost connections. */
bool lanes_real(LaneWork *work);
void lanes_owners(LaneWork *work);
/* Adds the timeline's rows for one migrating slot. They must be rebuilt whenever lanes_slot_key changes. */
void lanes_slot(LaneWork *work);
uint64_t lanes_slot_key(const LaneWork *work);
void lanes_fill_keys(const LaneWork *work, Lane *lane);
/* Adds the timeline's rows for a slot migration: pauses, sources, slots moved, redirects and errors. They must be
 * rebuilt whenever lanes_moves_key changes, whereas lanes_curves refills their curves each time. */
void lanes_moves(LaneWork *work);
uint64_t lanes_moves_key(const LaneWork *work);
void lanes_curves(const LaneWork *work);
/* Adds the timeline's lanes for an operation such as a rolling restart: its steps by shard, and its failovers. Returns
 * false if no such operation is visible. */
bool lanes_procedure(LaneWork *work);
uint64_t lanes_procedure_key(const LaneWork *work);
SimTime lane_bin_end(const LaneOptions *options, uint32_t bin);

#endif
