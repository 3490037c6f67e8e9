/* next_commands.h -- This module predicts the commands that redis-cli --cluster will send next while it moves slots,
 * for the Commands tab. It reads no later records: the plan is known, and each command determines the next (protocol.md
 * §9.9). */
#ifndef PANELS_DOCK_NEXT_COMMANDS_H
#define PANELS_DOCK_NEXT_COMMANDS_H

#include "viz/scene/scene.h"

#define NEXT_MAX  8u
#define NEXT_LINE 160u

typedef struct NextCommand {
    HostId host;
    char line[NEXT_LINE]; /* the command, with node names for IDs and "..." for unknown keys */
    char note[40];        /* a remark such as "until none is left" */
} NextCommand;

/* Writes to `out` the next commands that the running reshard or similar operation will send, at most `most` (up to
 * NEXT_MAX). Returns their number; 0 if no such operation is running. */
uint32_t next_commands(const Model *model, const RunIndex *index, uint32_t most, NextCommand *out);

#endif
