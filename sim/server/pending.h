/* pending.h -- a command that outlives its call, with its own copy of the words: the bytes of its client are gone
 * by then.
 *
 * So are commands between MULTI and EXEC, those that wait for a key, for replicas or for the end of a pause, a script
 * that runs in slices, and a MIGRATE that waits for its target. */
#ifndef SERVER_PENDING_H
#define SERVER_PENDING_H

#include "sim/base/time.h"
#include "sim/commands/command.h"

typedef struct Pending { /* all 0: there is none */
    const CommandRow *row;
    uint32_t flags; /* the row's, or what a script says of itself */
    Slices words;
    Text chars;
} Pending;

void pending_init(Pending *pending, const CommandRow *row, const Slice *argv, uint32_t argc,
                  Mem *mem);
void pending_deinit(Pending *pending, Mem *mem);

#endif
