/* heat.h -- which slots and nodes get the requests, and which keys make them hot.
 *
 * All numbers are those of the last whole second, so that they can be read while time runs. They come from
 * sim/analysis/metrics, as those of the tab Metrics and of the JSON file do: a request of a client with a weight
 * counts as so many. */
#ifndef SCENE_HEAT_H
#define SCENE_HEAT_H

#include "viz/scene/scene.h"

#define HEAT_SLOTS    5u /* the hottest ones, that are told of */
#define HEAT_KEY_SIZE 48u

typedef struct HotSlot {
    uint16_t slot;
    uint32_t requests;
    char key[HEAT_KEY_SIZE]; /* its busiest one; "" not known */
    uint32_t percent;        /* of its requests are for that key, about */
} HotSlot;

typedef struct Heat {
    SimTime to; /* the second ends there */
    uint64_t total;
    uint32_t most; /* requests of one slot */
    uint32_t requests[SLOT_COUNT];
    HotSlot hottest[HEAT_SLOTS]; /* slots that stand out, the hottest first */
    uint32_t count;
    HostId busiest; /* node; HOST_NONE */
    uint64_t busiest_requests;
    uint32_t primaries; /* with slots: the average is over them */
} Heat;

/* What the map shows by its brightness. */
typedef enum HeatMode { HEAT_OFF, HEAT_REQUESTS, HEAT_KEYS } HeatMode;
HeatMode heat_mode(const Model *model, const UiState *ui);
/* The last whole second; NULL: nothing is known of clients. `before` (may be NULL): the second before it,
 * for what grows and fades. */
const Heat *heat_now(const Model *model, const UiState *ui, const Heat **before);
/* How many keys clients have written in each slot so far; returns the most in one. */
uint32_t heat_keys(const Model *model, const UiState *ui, uint32_t keys[SLOT_COUNT]);

#endif
