/* repl_pause.h -- This module applies CLIENT PAUSE to the replication stream at a replica (protocol.md §10.6).
 *
 * The primary is one of the replica's clients, so its stream waits: from the first write on, or entirely with PAUSE
 * ALL. If the link ends meanwhile, the replica cannot resynchronize partially.
 * Simplified: the stream resumes in the first tick after the pause, or with its next bytes. */
#ifndef REPL_REPL_PAUSE_H
#define REPL_REPL_PAUSE_H

#include "sim/repl/repl.h"

typedef struct StreamPause {
    NodeMs until_ms; /* 0: none */
    bool is_total;   /* PINGs wait, too */
} StreamPause;

void repl_pause_stream(Repl *repl, StreamPause pause);

/* For sim/repl: applies a message of the stream, or keeps it for the end of the pause. */
void paused_on_stream(Repl *repl, const ReplMsg *msg, NodeEnv *env);
void paused_go_on(Repl *repl, NodeEnv *env); /* applies what waits, if the pause is over */
void paused_drop(Repl *repl, Mem *mem);

#endif
