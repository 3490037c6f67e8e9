/* probe.h -- sends a real GET or SET in a simulator and follows its redirects, independently of the facts. */
#ifndef FACTS_PROBE_H
#define FACTS_PROBE_H

#include "sim/analysis/facts/slot_request.h"
#include "sim/world/sim.h"

/* Runs the simulator until the reply or a short timeout. No reply is RESULT_NO_REPLY, and an
 * unexpected reply RESULT_COUNT. `state` only translates addresses. */
SlotResult probe_send(Sim *sim, const TraceState *state, SlotRequest request, HostId entry);

/* A client cannot know why it waits. */
bool probe_agrees(SlotResult fact, SlotResult real);
/* Did the facts change to the real result while the request was under way? */
bool probe_becomes_true(const Sim *sim, const TraceState *before, SlotRequest request, HostId entry,
                        SlotResult real);

#endif
