/* next_commands.h -- what redis-cli --cluster will send next while it moves slots.
 *
 * Nothing is read from the future: its plan is known, and after each command there is a rule for the
 * next one (protocol.md §9.9). */
#ifndef PANELS_DOCK_NEXT_COMMANDS_H
#define PANELS_DOCK_NEXT_COMMANDS_H

#include "viz/scene/scene.h"

#define NEXT_MAX  8u
#define NEXT_LINE 160u

typedef struct NextCommand {
    HostId host;
    char line[NEXT_LINE]; /* identities as names; keys that nobody knows yet are "..." */
    char note[40];        /* "until none is left" */
} NextCommand;

/* The next commands in order, at most `most` (NEXT_MAX) of them; 0: no operator is about to send any. */
uint32_t next_commands(const Model *model, const RunIndex *index, uint32_t most, NextCommand *out);

#endif
