/* runs.h -- This module divides a slot bar into *runs*, consecutive slots with one owner, and decides which of them get
 * a *funnel*, a tapering link to that owner. bar.c draws the result. */
#ifndef CLUSTER_RUNS_H
#define CLUSTER_RUNS_H

#include "viz/figures/cluster/cluster.h"

#define RUNS_MAX 32u /* a slot bar with more ranges is drawn as fine stripes */

typedef struct SlotRun {
    uint16_t first, last;
    HostId owner; /* HOST_NONE: no owner, or several owners that are not drawn */
    RangeState state;
    bool is_contested;
    bool is_main; /* these slots are in the range that holds most of a drawn owner's slots */
    /* Where the tapering link from these slots meets their owner, extended down to the node; 0 px wide if none. */
    Rect mouth;
} SlotRun;

typedef struct Bar {
    HostId owners[SLOT_COUNT];
    SlotRun runs[RUNS_MAX];
    uint32_t count;
    bool is_texture; /* the bar has too many ranges to draw singly, and is drawn as stripes */
    bool has_funnels;
} Bar;

void cluster_find_runs(const Cluster *self, const Side *side, Bar *bar);
SlotRun cluster_run_at(const Cluster *self, const Side *side, uint32_t slot, HostId owner);

#endif
