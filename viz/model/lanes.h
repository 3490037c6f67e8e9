/* lanes.h -- what the files that fill the timeline's lanes share. */
#ifndef MODEL_LANES_H
#define MODEL_LANES_H

#include "sim/base/text/utf8.h"
#include "viz/model/internal.h"

/* One build of the lanes: what is read, and where the lanes go. */
typedef struct LaneWork {
    Lanes *lanes;
    const Model *model;
    const History *history;
    const LaneOptions *options;
    uint64_t seq;           /* nothing after it is told */
    uint32_t hosts;         /* that there were then */
    SimTime from, now;      /* the visible part of the window */
    uint32_t used;          /* lanes so far */
    char name[32], due[32]; /* of lane_node, lane_due */
} LaneWork;

/* The size for %.*s of at most `most` bytes of a name, without a partial character. */
static inline int name_part(const char *name, uint32_t most)
{
    return (int)utf8_prefix(slice_of(name), most);
}

/* A new lane; the pointer is good until the next one. */
Lane *lane_add(LaneWork *work, const char *format, ...) __attribute__((format(printf, 2, 3)));
void lane_set_short_label(Lane *lane, const char *label);
/* Appends a span; text as of printf, cut when too long. Bars outside of the window are left out and
 * NULL is returned. `to` SIM_TIME_NEVER: open. */
LaneSpan *lane_bar(LaneWork *work, Lane *lane, SimTime from, SimTime to, const char *format, ...)
    __attribute__((format(printf, 5, 6)));
LaneSpan *lane_tick(LaneWork *work, Lane *lane, SimTime at, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* A moment still to come, or past; only within the window. */
LaneSpan *lane_expect(LaneWork *work, Lane *lane, SimTime at, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* "27.35"; good until the next one. */
const char *lane_due(LaneWork *work, SimTime time);
const char *lane_host(const LaneWork *work, HostId host);
/* As trace_node_name: the host where it was born, "n1#2" for the second; good until the next one.
 */
const char *lane_node(LaneWork *work, NodeId node);

/* The marks of a kind inside the visible part of the window. */
typedef struct MarkSlice {
    const Mark *items;
    uint32_t count;
} MarkSlice;
MarkSlice lane_marks(const LaneWork *work, MarkKind kind);
/* All up to now, those before the window included. */
MarkSlice lane_marks_all(const LaneWork *work, MarkKind kind);
/* A request has ended by now. What the history has read beyond now does not count. */
bool lane_has_clients(const LaneWork *work);

/* The islands of the last cut that the visible part of the window shows. */
typedef struct Split {
    uint32_t count; /* islands; 1: no cut */
    bool in_force;  /* still, now */
    SimTime since;
    uint16_t island_of[HOSTS_MAX];
} Split;
void lanes_split(const LaneWork *work, Split *split);

void lanes_faults(LaneWork *work);
void lanes_beliefs(LaneWork *work, uint32_t most);
void lanes_states(LaneWork *work, const Split *split);
void lanes_roles(LaneWork *work);
bool lanes_real(LaneWork *work); /* lane_real.c; false: real clients had no trouble, and no lane */
void lanes_owners(LaneWork *work);
/* lane_slot.c. One slot that moves; the key as below. */
void lanes_slot(LaneWork *work);
uint64_t lanes_slot_key(const LaneWork *work);
void lanes_fill_keys(const LaneWork *work, Lane *lane);
/* lane_moves.c. The key changes when these lanes must be built anew; curves are filled each time. */
void lanes_moves(LaneWork *work);
uint64_t lanes_moves_key(const LaneWork *work);
void lanes_curves(const LaneWork *work);
/* lane_procedure.c: an operation in steps, by shard, and who has taken over from whom. False: none is seen. */
bool lanes_procedure(LaneWork *work);
uint64_t lanes_procedure_key(const LaneWork *work);
SimTime lane_bin_end(const LaneOptions *options, uint32_t bin);

#endif
