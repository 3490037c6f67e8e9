/* owners.h -- These functions answer what both forms of the slots figure need to know: the runs of slots with one
 * owner, which owners to draw, and the operation that moves slots. */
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

/* Divides a table of owners into runs, in painting order: narrow runs come last, since they are drawn wider than they
 * are. Of narrow runs that would cover each other, only the first is listed. */
void slots_runs(SlotRuns *runs, const HostId hosts[SLOT_COUNT]);
uint16_t slots_shard(const Model *model, HostId host); /* SHARD_NONE for HOST_NONE */
/* Returns the look of a run on the bar of true owners. Only a run without an owner has a label. */
RangeLook slots_range_look(const Model *model, SlotRun run);
/* The middle of a slot on a bar of all slots. */
float slots_x(Rect bar, uint16_t slot);

typedef struct Owners {
    HostId hosts[OWNERS_MAX]; /* sorted by shard */
    uint32_t count;
    uint32_t others;           /* primaries that are left out */
    uint16_t slots[HOSTS_MAX]; /* how many slots each host owns */
} Owners;

/* Chooses the primaries to draw, from the actors and `wanted`. If they exceed `room` places, one place is kept for the
 * omitted ones, and named nodes, those in a move and those in `wanted` are preferred. */
void slots_choose_owners(Owners *owners, const FigureInput *input, const uint64_t *wanted,
                         uint32_t room);

/* Returns the operation that is running, has ended since the figure was chosen, or has left slots open; else NULL. */
const OperationModel *slots_operation(const FigureInput *input);
/* Returns the slots of a planned range that have not moved yet; `first` exceeds `last` if all have. */
SlotRun slots_remaining(const OperationModel *operation, PlannedRange range);

#endif
