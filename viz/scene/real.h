/* real.h -- These functions give the state of real clients at one moment. Real clients are programs outside the
 * simulator that connect to served nodes (docs/howto/test-an-application.md).
 *
 * A REAL_CLIENTS record describes one program at one node, and is valid until the next such record. The view shows a
 * program like a client machine. Its HostId is REAL_FIRST or higher, so it matches no host. */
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

/* Returns how many programs have connected up to record `seq`, including those that have disconnected. */
uint32_t real_count(const UiState *ui, uint64_t seq);
const char *real_name(const UiState *ui, HostId program); /* returns a name such as "redis-py" */

/* The current activity of one real client program at one node, or its sum over all nodes. */
typedef struct RealNow {
    HostId program, to;
    const RealTold *told; /* the last REAL_CLIENTS record; NULL in a sum over all nodes */
    uint32_t connections, answers, redirects, errors, lost, waiting;
    SimSpan waits;
} RealNow;

/* Gets the current activity of the `i`th (real client, node) pair. Returns false if the pair has no connection and no
 * recent activity. */
bool real_now(const Model *model, const UiState *ui, uint32_t i, RealNow *now);
uint32_t real_pairs(const UiState *ui); /* the number of (real client, node) pairs */

#endif
