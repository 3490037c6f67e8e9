/* probe.h -- A probe sends a GET or SET in a simulator and follows its redirects. Tests compare its result with the
 * prediction of sim/analysis/facts. */
#ifndef FACTS_PROBE_H
#define FACTS_PROBE_H

#include "sim/analysis/facts/slot_request.h"
#include "sim/world/sim.h"

/* Runs the simulator until the reply or a short timeout. No reply is RESULT_NO_REPLY, and an
 * unexpected reply RESULT_COUNT. `state` only translates addresses. */
SlotResult probe_send(Sim *sim, const TraceState *state, SlotRequest request, HostId entry);

/* Compares a predicted result with a probe's. A client cannot know why it waits, so every wait matches no reply. */
bool probe_agrees(SlotResult fact, SlotResult real);
/* Returns whether the predicted result changed to the probe's result while the request was under way. */
bool probe_becomes_true(const Sim *sim, const TraceState *before, SlotRequest request, HostId entry,
                        SlotResult real);

#endif
