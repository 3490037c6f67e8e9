/* wait.h -- This module implements WAIT and WAITAOF, and decides for blocked.c when such a wait is over (protocol.md
 * §10.4, §13.1). Both commands block their client as BLOCK_WAIT. */
#ifndef SERVER_WAIT_H
#define SERVER_WAIT_H

#include "sim/server/server_internal.h"

/* Blocks the client until `count` replicas have acknowledged `offset`. A timeout of 0 waits forever (blocked.c). */
void blocked_on_acks(Request *request, uint64_t offset, uint32_t count, uint64_t timeout_ms);

/* Can a blocked WAIT or WAITAOF end? It can if it has enough acknowledgements, or needs an AOF that is now disabled. */
bool wait_is_over(const Server *server, const Client *client);
/* Replies to a blocked WAIT or WAITAOF with the number of acknowledgements so far. */
void wait_reply(const Server *server, Client *client);

#endif
