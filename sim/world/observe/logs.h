/* logs.h -- the logs of the servers of a run (sim/cluster/log/serverlog.h).
 *
 * A run keeps no logs until sim_keep_logs is called, so a run that nobody asks pays nothing. Logs are not part of the
 * trace: they are made again by a replay. */
#ifndef WORLD_LOGS_H
#define WORLD_LOGS_H

#include "sim/cluster/log/serverlog.h"
#include "sim/world/sim.h"

/* From now on the servers keep logs. If the run has begun, it is replayed once for the lines so far. False and *err if
 * that replay fails. */
bool sim_keep_logs(Sim *sim, Error *err);
/* NULL if the run keeps no logs, or no server has started on the host. */
const ServerLog *sim_host_log(const Sim *sim, HostId host);

/* For sim/world, in the life of a process: it has read its files; it has created its node; it gets SIGTERM; it ends. */
void logs_on_start(Sim *sim, HostId number);
void logs_on_node(Sim *sim, HostId number);
void logs_on_sigterm(Sim *sim, HostId number);
void logs_on_exit(Sim *sim, HostId number, ExitReason reason);
/* Logs a warning, also about a process that refuses to start. */
void logs_on_error(Sim *sim, HostId number, Slice text);
void logs_warn(Sim *sim, HostId host, const char *text); /* in the log, and in the trace */

#endif
