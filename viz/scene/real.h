/* real.h -- real clients at a moment: programs outside the simulator that use served nodes (docs/howto/gateway.md).
 *
 * The trace tells of a program and a node when something changes (TRACE_REAL_CLIENTS), and that holds until the
 * next time. On the stage a program has a place like a machine of clients. Its number is a HostId behind those of
 * all hosts, so whoever looks for a host finds none. */
#ifndef SCENE_REAL_H
#define SCENE_REAL_H

#include "viz/scene/run_index.h"
#include "viz/scene/scene.h"
#include "viz/scene/talk.h"

#define REAL_FIRST ((HostId)HOSTS_MAX)

static inline bool real_is_program(HostId host)
{
    return host >= REAL_FIRST && host != HOST_NONE;
}

/* How many programs have come so far; they stay. */
uint32_t real_count(const UiState *ui, uint64_t seq);
const char *real_name(const UiState *ui, HostId program); /* "redis-py" */

/* A program and a node now, or the sum of all nodes. */
typedef struct RealNow {
    HostId program, to;
    const RealTold *told; /* the last record; NULL: a sum */
    uint32_t connections, answers, redirects, errors, lost, waiting;
    SimSpan waits;
} RealNow;

/* Pair `i` of the index as it is now; false: nothing is open, and nothing has happened lately. */
bool real_now(const Model *model, const UiState *ui, uint32_t i, RealNow *now);
uint32_t real_pairs(const UiState *ui); /* how many `i` there are */
RealNow real_sum(const Model *model, const UiState *ui, HostId program);
void real_rate(uint32_t rate, char *out, size_t size); /* "20 000/s" */
/* "30 open, 120/s", shorter, and shorter again; "" */
void real_pace(const RealNow *sum, uint32_t length, char *out, size_t size);
/* The record of the last request to a node, if it is recent and there are few; else 0. */
uint64_t real_last_request(const Model *model, const UiState *ui, HostId node);
/* The program that has most connections; HOST_NONE. */
HostId real_busiest(const Model *model, const UiState *ui);

#endif
