/* cost.h -- These functions compute the service time of a command, which is the CPU time for which it occupies its
 * server. It has a fixed part, a part per key, a part per byte, and a part for the work on elements (sim/store/work.h).
 *
 * On one core of an ordinary machine, redis-server 7.0 answers 100,000 to 150,000 small GETs and SETs per second
 * without pipelining, and about 500,000 with it. So a command takes about 2 us, and reading the socket and writing the
 * reply about 5 us. docs/reference/fidelity.md describes the results. */
#ifndef SERVER_COST_H
#define SERVER_COST_H

#include "sim/server/server_internal.h"

#define COST_COMMAND (2 * SIM_US)   /* CPU time to look up, check and call a command */
#define COST_SOCKET  (5 * SIM_US)   /* CPU time of one socket read and write, per pipelined batch */
#define COST_KEY     ((SimSpan)300) /* CPU time in ns for each key argument */
#define COST_WORD    ((SimSpan)15)  /* CPU time in ns for each argument beyond the first eight */
#define COST_KIB     ((SimSpan)250) /* CPU time in ns per KiB of arguments and reply, rounded up */
/* Extra CPU time in ns per KiB of arguments beyond 16 KiB, which need further read() calls. */
#define COST_READ ((SimSpan)700)
/* Extra CPU time in ns per KiB of reply beyond 16 KiB, which needs further write() calls. */
#define COST_WRITE ((SimSpan)500)

/* Returns the CPU time of a command that follows from its arguments and the size of its reply. It excludes socket I/O,
 * the time to visit the elements of values (sim/store/work.h), and what the command adds to Server.extra_cost. */
SimSpan cost_of(const Request *request, uint32_t reply_bytes);

/* Returns the extra CPU time for large arguments or a large reply: `kib` ns for each KiB beyond 16 KiB. */
SimSpan cost_of_large(uint64_t bytes, SimSpan kib);

/* Returns the CPU time of the keyspace operations since the last call, such as visiting the elements of values. */
SimSpan cost_of_work(Server *server);

#endif
