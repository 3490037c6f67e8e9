/* heat.h -- This module finds which slots, nodes and keys get the most requests, for the heat map of the slots.
 *
 * All numbers are for the last whole second, so that they can be read during playback. They come from
 * sim/analysis/metrics, like those of the Metrics tab and the JSON file, so a weighted request counts with its
 * weight. */
#ifndef SCENE_HEAT_H
#define SCENE_HEAT_H

#include "viz/scene/scene.h"

#define HEAT_SLOTS    5u /* how many of the hottest slots are listed */
#define HEAT_KEY_SIZE 48u

typedef struct HotSlot {
    uint16_t slot;
    uint32_t requests;
    char key[HEAT_KEY_SIZE]; /* the slot's busiest key; "" if unknown */
    uint32_t percent;        /* approximate share of the slot's requests for its busiest key */
} HotSlot;

typedef struct Heat {
    SimTime to; /* the end of the measured second */
    uint64_t total;
    uint32_t most; /* the highest number of requests for one slot */
    uint32_t requests[SLOT_COUNT];
    HotSlot hottest[HEAT_SLOTS]; /* the slots with unusually many requests, the busiest first */
    uint32_t count;
    HostId busiest; /* the node with the most requests, or HOST_NONE */
    uint64_t busiest_requests;
    uint32_t primaries; /* number of primaries with slots, to compute their average load */
} Heat;

HeatMode heat_mode(const Model *model, const UiState *ui);
/* Returns the request counts per slot for the last whole second, or NULL if there are no client metrics. If `before` is
 * not NULL, it gets the counts of the second before, to animate the change. */
const Heat *heat_now(const Model *model, const UiState *ui, const Heat **before);
/* Counts the keys that clients have written in each slot so far, and returns the highest count. */
uint32_t heat_keys(const Model *model, const UiState *ui, uint32_t keys[SLOT_COUNT]);

#endif
