/* pending.h -- A Pending is a command with its own copy of the arguments, for use after the client's input buffer has
 * been consumed. It holds a command that is queued by MULTI, a command that is blocked on keys, replicas or a pause, a
 * script that runs in slices, or a MIGRATE that waits for its target. */
#ifndef SERVER_PENDING_H
#define SERVER_PENDING_H

#include "sim/base/time.h"
#include "sim/commands/command.h"

typedef struct Pending { /* a command with a copy of its arguments; all zero if there is none */
    const CommandRow *row;
    uint32_t flags; /* the command's CF_* flags, or those that its script declares */
    Slices words;
    Text chars;
} Pending;

void pending_init(Pending *pending, const CommandRow *row, const Slice *argv, uint32_t argc,
                  Mem *mem);
void pending_deinit(Pending *pending, Mem *mem);

#endif
