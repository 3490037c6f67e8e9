/* cost.h -- how long a command keeps its server busy: a fixed part, a part per key, a part per
 * byte, and the work it does on elements (sim/store/work.h).
 *
 * Measured on one core of an ordinary machine, redis-server 7.0 answers 100,000 to 150,000 small
 * GETs and SETs a second without pipelining and about 500,000 with it: a command itself takes some
 * 2 us, reading the socket and writing the reply about 5 us. docs/reference/fidelity.md says what one sees.
 */
#ifndef SERVER_COST_H
#define SERVER_COST_H

#include "sim/server/server_internal.h"

#define COST_COMMAND (2 * SIM_US)   /* look-up, checks, call */
#define COST_SOCKET  (5 * SIM_US)   /* one read and one write; pipelined requests share it */
#define COST_KEY     ((SimSpan)300) /* per key argument */
#define COST_WORD    ((SimSpan)15)  /* per argument beyond the first eight */
#define COST_KIB     ((SimSpan)250) /* per KiB of arguments and reply, begun ones counted */
#define COST_READ    ((SimSpan)700) /* per KiB of arguments beyond 16: a read() of its own */
#define COST_WRITE   ((SimSpan)500) /* the same for the reply and write() */

/* The command itself, without the socket, without its work (sim/store/work.h) and without what it
 * has put into Server.extra_cost. */
SimSpan cost_of(const Request *request, uint32_t reply_bytes);

/* What large arguments or a large reply cost more. */
SimSpan cost_of_large(uint64_t bytes, SimSpan kib);

/* What has been done on the keys since the last time. */
SimSpan cost_of_work(Server *server);

#endif
