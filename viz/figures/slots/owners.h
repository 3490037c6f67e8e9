/* owners.h -- These functions answer what all forms of the slots figure need to know: the runs (consecutive slots with
 * one owner), which primaries to draw, and the operation that moves slots. */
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

/* Divides the slots into runs with one owner, in painting order: narrow runs come last, since they are drawn wider than
 * to scale. Of narrow runs that would cover each other, only the first is listed. */
void slots_runs(SlotRuns *runs, const HostId hosts[SLOT_COUNT]);
uint16_t slots_shard(const Model *model, HostId host); /* SHARD_NONE for HOST_NONE */
/* Returns how to draw a range of slots: in its shard's colour, and with no label unless it is "no owner". */
RangeLook slots_range_look(const Model *model, SlotRun run);
/* Returns the x of a slot's centre, where `bar` spans all 16,384 slots. */
float slots_x(Rect bar, uint16_t slot);

typedef struct Owners {
    HostId hosts[OWNERS_MAX]; /* the primaries to draw, sorted by shard */
    uint32_t count;
    uint32_t others;           /* number of primaries that the figure omits */
    uint16_t slots[HOSTS_MAX]; /* how many slots each host owns */
} Owners;

/* Chooses at most `room` primaries to draw, from the actors and the set `wanted`; one fewer if "N others" needs a
 * place. It prefers nodes that the beat names, then a migration's source and target, then those in `wanted` or down. */
void slots_choose_owners(Owners *owners, const FigureInput *input, const uint64_t *wanted,
                         uint32_t room);

/* Returns the slot-moving operation if it runs, ended since the figure was chosen, or left slots open; else NULL. */
const OperationModel *slots_operation(const FigureInput *input);
/* Returns the slots of a planned range that have not moved yet; `first` exceeds `last` if all have. */
SlotRun slots_remaining(const OperationModel *operation, PlannedRange range);

#endif
