/* slotstates.h -- This module saves the state of slot migrations with the data, so that it survives a restart or a full
 * synchronization: the slots opened by SETSLOT, and unfinished atomic imports (protocol.md §13.4 to §13.6). The
 * format is Slotscope's own. A real Valkey uses the RDB field cluster-slot-states and an opcode for each import. */
#ifndef SERVER_SLOTSTATES_H
#define SERVER_SLOTSTATES_H

#include "sim/cluster/node.h"

typedef struct Server Server;

/* Stores the open slots and unfinished atomic imports in the keyspace, so that its next snapshot contains them. */
void slotstates_save(Server *server);
/* Call after loading a file: replaces the list of migrations with the file's unfinished imports. */
void slotstates_after_file(Server *server, NodeEnv *env);
/* Call after a full synchronization: restores the imports of the snapshot, and adopts the primary's open slots. */
void slotstates_after_sync(Server *server, NodeEnv *env);

#endif
