/* owners.h -- what both forms of the figure know about slots: their runs, the nodes that own them,
 * and the operation that moves them. */
#ifndef SLOTS_OWNERS_H
#define SLOTS_OWNERS_H

#include "viz/figures/input/input.h"

#define SLOT_RUNS_MAX 432u
#define OWNERS_MAX    12u

typedef struct SlotRun { /* consecutive slots of one host */
    uint16_t first, last;
    HostId host;
} SlotRun;

typedef struct SlotRuns {
    SlotRun items[SLOT_RUNS_MAX];
    uint32_t count;
} SlotRuns;

/* The runs of a table in painting order: narrow ones last, since they are drawn wider than they
 * are. Of narrow runs that would cover each other, only the first is listed. */
void slots_runs(SlotRuns *runs, const HostId hosts[SLOT_COUNT]);
uint16_t slots_shard(const Model *model, HostId host); /* SHARD_NONE for HOST_NONE */
/* The look of a run of the true owners, without a label. */
RangeLook slots_range_look(const Model *model, SlotRun run);
/* The middle of a slot on a bar of all slots. */
float slots_x(Rect bar, uint16_t slot);

typedef struct Owners {
    HostId hosts[OWNERS_MAX]; /* by shard */
    uint32_t count;
    uint32_t others;           /* primaries that are left out */
    uint16_t slots[HOSTS_MAX]; /* how many each host owns */
} Owners;

/* The primaries among the actors and `wanted`. If not all fit into `room` places, one place remains
 * for the others, and named nodes, those of a move and the wanted ones are preferred. */
void slots_choose_owners(Owners *owners, const FigureInput *input, const uint64_t *wanted,
                         uint32_t room);

/* The operation that is running, has ended in this scene or has left slots open; else NULL. */
const OperationModel *slots_operation(const FigureInput *input);
/* The slots of a planned range that have not moved yet; `first` is above `last` if there is none. */
SlotRun slots_remaining(const OperationModel *operation, PlannedRange range);

#endif
