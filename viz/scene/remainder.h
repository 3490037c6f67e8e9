/* remainder.h -- A Remainder is what the latest planned migration has yet to move, in terms of the present primaries. A
 * failover or a repair may have happened since it stopped. */
#ifndef SCENE_REMAINDER_H
#define SCENE_REMAINDER_H

#include "viz/model/model.h"
#include "viz/scene/run_index.h"

typedef struct Remainder {
    uint32_t slots; /* 0 if the migration runs, or has nothing left to move */
    bool is_atomic;
    /* An operation runs. A resumed `scale` has no migration yet while it replaces a lost replica. */
    bool has_operation;
    uint32_t
        scale_in; /* the final number of primaries if a `scale` has some left to empty; else 0 */
    /* No slot is open, all slots have a running owner, and so can the remaining ones. */
    bool can_resume;
    HostId target; /* the only node that gets slots, or HOST_NONE */
    bool is_range; /* it gets exactly the slots from `first` to `last` */
    uint16_t first, last;
    int32_t
        change[HOSTS_MAX]; /* how many slots each primary has yet to get, or to give if negative */
} Remainder;

void remainder_read(const Model *model, const RunIndex *index, Remainder *out);
/* Returns whether a migration has left slots open, unmoved or with a dead owner, or waits for a node that is down. */
bool remainder_is_stuck(const Model *model, const Remainder *remainder);

#endif
