/* slotstates.h -- the state of slot migrations that is saved with the data, in RDB files and in the snapshot of a
 * full synchronization: slots marked by SETSLOT, and unfinished atomic imports (protocol.md §13.4 to §13.6).
 *
 * The format is Slotscope's own. A real Valkey uses the field cluster-slot-states and an opcode for each import. */
#ifndef SERVER_SLOTSTATES_H
#define SERVER_SLOTSTATES_H

#include "sim/cluster/node.h"

typedef struct Server Server;

/* Stores the current state in the keyspace, for its next snapshot. */
void slotstates_save(Server *server);
/* After a file was loaded: its unfinished imports replace the list of migrations. */
void slotstates_after_file(Server *server, NodeEnv *env);
/* After a full synchronization: the same, and the replica adopts the open slots of its primary. */
void slotstates_after_sync(Server *server, NodeEnv *env);

#endif
