/* request_path.h -- These functions choose, estimate and describe the path of one request that the user tries. */
#ifndef SCENE_REQUEST_PATH_H
#define SCENE_REQUEST_PATH_H

#include "sim/world/workload/request_trial.h"
#include "viz/model/model.h"
#include "viz/scene/exchanges.h"

/* Stands in a figure for the client that a copy of the run adds, if the run has none. */
constexpr HostId ADDED_CLIENT = HOST_NONE - 1;
#define ADDED_CLIENT_NAME "client"

static inline HostId request_sender(const RequestPath *path)
{
    return path->plan.client == HOST_NONE ? ADDED_CLIENT : path->plan.client;
}

/* Returns the next client after `after` that has a slot map, in a cycle; HOST_NONE if there is none. */
HostId request_next_client(const Model *model, HostId after);
bool request_is_in_minority(const Model *model, HostId node); /* of a partition */
/* Fills the empty set `slots` with the most instructive ones, which have one owner: slots that are migrating, else at
 * risk, else failing, else wrong in the client's map. Returns whether a write shows more there than a read. */
bool request_choose_slots(const Model *model, HostId client, uint64_t *slots);
/* Predicts a path from the recorded state alone, without values and retries. The key is taken not to exist. */
void request_estimate(const Model *model, const RequestPlan *plan, RequestPath *path);

/* Returns a hop with its labels. It borrows the key from the path. */
Exchange request_exchange(const Model *model, const RequestPath *path, uint32_t index);
bool request_succeeds(const RequestPath *path);
bool request_is_harmful(const RequestPath *path); /* it fails, or no replica receives its write */
/* These append a sentence with markup: where the request goes first, and what becomes of it. */
void request_append_start(const Model *model, const RequestPath *path, Text *out);
void request_append_outcome(const Model *model, const RequestPath *path, Text *out);

#endif
