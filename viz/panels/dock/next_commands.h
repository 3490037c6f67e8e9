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
    char line[NEXT_LINE]; /* with names for node IDs, and "..." for keys that are not known yet */
    char note[40];        /* a remark such as "until none is left" */
} NextCommand;

/* Writes the next commands in order, at most `most` (up to NEXT_MAX), and returns their number. Returns 0 if no
 * operator is about to send any. */
uint32_t next_commands(const Model *model, const RunIndex *index, uint32_t most, NextCommand *out);

#endif
