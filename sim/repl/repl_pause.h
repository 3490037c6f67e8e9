/* repl_pause.h -- This module applies CLIENT PAUSE to the replication stream at a replica (protocol.md §10.6).
 *
 * The primary is one of the replica's clients, so its stream waits: from the first write on, or entirely with PAUSE
 * ALL. If the link ends meanwhile, the replica cannot resynchronize partially.
 * Simplified: the stream resumes in the first tick after the pause, or with its next bytes. */
#ifndef REPL_REPL_PAUSE_H
#define REPL_REPL_PAUSE_H

#include "sim/repl/repl.h"

typedef struct StreamPause {
    NodeMs until_ms; /* the end of the CLIENT PAUSE on the node's clock; 0 if there is none */
    bool is_total;   /* CLIENT PAUSE ALL: even the PINGs of the replication stream wait */
} StreamPause;

void repl_pause_stream(Repl *repl, StreamPause pause);

/* Applies a message of the replication stream, or queues it until the end of a CLIENT PAUSE. */
void paused_on_stream(Repl *repl, const ReplMsg *msg, NodeEnv *env);
void paused_go_on(Repl *repl, NodeEnv *env); /* applies the queued stream after a CLIENT PAUSE */
void paused_drop(Repl *repl, Mem *mem);

#endif
