/* control.h -- SLOTSCOPE KILL n2 and its like, as the line of Lua that does the same. */
#ifndef GATEWAY_CONTROL_H
#define GATEWAY_CONTROL_H

#include "sim/base/resp.h"
#include "sim/world/sim.h"

/* False and *err when the words are no such request. */
bool control_line(const Slices *words, Text *line, Error *err);
/* SLOTSCOPE NODES, LOG, NODESCONF and PID, which need no Lua. False when the words ask for something else. */
bool control_answer(Sim *sim, const Slices *words, Reply *reply);

#endif
