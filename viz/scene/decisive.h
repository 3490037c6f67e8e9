/* decisive.h -- A DecisiveIndex lists the messages of a run that change a flag, a vote, a role or an owner, and the
 * periods in which playback slows so that their flight can be followed.
 *
 * Most are decisive by their type. A heartbeat is known to be so only when its receiver has acted on it, and only in a
 * trace of level 2. */
#ifndef SCENE_DECISIVE_H
#define SCENE_DECISIVE_H

#include "sim/analysis/metrics/requests.h"
#include "sim/base/bitset.h"
#include "sim/trace/state/state.h"
#include "viz/scene/record_lists.h"

#define WAVE_MS 1400U /* the wall time in which a wave is played */

typedef enum Purpose : uint8_t {
    PURPOSE_ROUTINE,
    PURPOSE_REPORT, /* a heartbeat brings a failure report to a primary with slots */
    PURPOSE_FAIL,
    PURPOSE_REQUEST,
    PURPOSE_VOTE,
    PURPOSE_OWNER, /* a heartbeat announces a promotion, or makes its receiver change its role */
    PURPOSE_UPDATE,
    PURPOSE_ALIVE, /* a heartbeat clears its sender's FAIL flag */
    PURPOSE_MEET,
    PURPOSE_HANDOVER
} Purpose;

/* A message of the cluster bus on its way. */
typedef struct Transit {
    uint64_t seq;      /* its MSG_SENT record, or a key of message.h if the trace has none */
    SimTime sent, due; /* `due` is the time of arrival; 0 if its link is cut or not connected */
    SimTime retried;   /* when TCP has sent it again with success, after the link was cut; else 0 */
    HostId from, to;
    NodeId subject; /* the node that a report or a FAIL is about; otherwise NODE_NONE */
    MsgKind kind;
    Purpose purpose;
    bool is_in_wave; /* at the time of its record; a wave can also grow over it later */
} Transit;

/* Decisive messages with one purpose whose flights overlap, such as a broadcast. */
typedef struct Wave {
    SimTime from, to;
    Purpose purpose;
} Wave;

typedef struct DecisiveIndex {
    ARRAY_OF(Transit) messages;               /* in the order of their records */
    ARRAY_OF(Wave) waves;                     /* only the first few of each phase of a failover */
    RecordNumbers heartbeats;                 /* the MSG_SENT records of all PINGs and PONGs */
    uint64_t failed[BITSET_WORDS(NODES_MAX)]; /* the nodes that are marked FAIL, at trace level 2 */
} DecisiveIndex;

/* Reads the next record. `outline` is the state after it, in which each host knows its own slots. */
void decisive_add(DecisiveIndex *index, const Trace *trace, const TraceState *outline,
                  const TraceRecord *record);
void decisive_deinit(DecisiveIndex *index); /* leaves the index empty and usable */

Transit transit_of(const TraceRecord *sent); /* `sent` is a MSG_SENT; the purpose is routine */
/* Returns the flight that is the latest at `now`: the first, or the retry. One that does not arrive has a typical
 * length. */
Stretch transit_flight(const Transit *transit, SimTime now);
/* Returns the decisive message with this MSG_SENT record, or NULL. */
const Transit *decisive_find(const DecisiveIndex *index, uint64_t seq);
/* Playback would advance from `now` by `span` in `wall_ms`. Returns the part of `span` that leads up to the next
 * wave, or the shorter time by which it advances within a wave. With `is_hidden`, the figure shows no message of the
 * waves that have begun, so they do not slow it. */
SimSpan decisive_slow(const DecisiveIndex *index, SimTime now, SimSpan span, uint32_t wall_ms,
                      bool is_hidden);
bool decisive_is_in_wave(const DecisiveIndex *index, SimTime now);

#endif
