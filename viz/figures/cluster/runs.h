/* runs.h -- This module divides the slot bar of a side into *runs*, consecutive slots with one owner, and decides which
 * of them get a funnel to that owner. bar.c draws the result. */
#ifndef CLUSTER_RUNS_H
#define CLUSTER_RUNS_H

#include "viz/figures/cluster/cluster.h"

#define RUNS_MAX 32u /* a bar with more runs is drawn as a texture */

typedef struct SlotRun {
    uint16_t first, last;
    HostId owner; /* HOST_NONE: no owner, or several owners that are not drawn */
    RangeState state;
    bool is_contested;
    bool is_main; /* the run is in the range that holds most of a drawn owner's slots */
    /* Lower end of the run's funnel, from the first row down to the node; 0 px wide without a funnel. */
    Rect mouth;
} SlotRun;

typedef struct Bar {
    HostId owners[SLOT_COUNT];
    SlotRun runs[RUNS_MAX];
    uint32_t count;
    bool is_texture; /* there are more than RUNS_MAX runs */
    bool has_funnels;
} Bar;

void cluster_find_runs(const Cluster *self, const Side *side, Bar *bar);
SlotRun cluster_run_at(const Cluster *self, const Side *side, uint32_t slot, HostId owner);

#endif
