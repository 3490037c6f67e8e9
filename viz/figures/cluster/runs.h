/* runs.h -- the ranges of a side's slot bar, and their funnels. */
#ifndef CLUSTER_RUNS_H
#define CLUSTER_RUNS_H

#include "viz/figures/cluster/cluster.h"

#define RUNS_MAX 32u /* a bar with more is drawn as a texture */

typedef struct SlotRun {
    uint16_t first, last;
    HostId owner; /* HOST_NONE: none, or several that are not drawn */
    RangeState state;
    bool is_contested;
    bool is_main; /* it lies in a range with most of the slots of a node that is drawn */
    Rect mouth;   /* of its funnel, from the first row down to the node; no funnel if 0 px wide */
} SlotRun;

typedef struct Bar {
    HostId owners[SLOT_COUNT];
    SlotRun runs[RUNS_MAX];
    uint32_t count;
    bool is_texture; /* it has too many runs */
    bool has_funnels;
} Bar;

void cluster_find_runs(const Cluster *self, const Side *side, Bar *bar);
SlotRun cluster_run_at(const Cluster *self, const Side *side, uint32_t slot, HostId owner);

#endif
