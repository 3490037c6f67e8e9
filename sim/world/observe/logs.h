/* logs.h -- This module keeps the log of each server in a run (sim/cluster/log/serverlog.h), for scripts and the view.
 *
 * A run keeps no logs until sim_keep_logs is called, so logging costs nothing by default. Logs are not part of the
 * trace: they are made again by a replay. */
#ifndef WORLD_LOGS_H
#define WORLD_LOGS_H

#include "sim/cluster/log/serverlog.h"
#include "sim/world/sim.h"

/* Makes the servers keep logs from now on. If the run has begun, it is replayed once to produce the earlier lines.
 * Returns false and sets *err if that replay fails. */
[[nodiscard]] bool sim_keep_logs(Sim *sim, Error *err);
/* Returns the log of the host's server, or NULL if the run keeps no logs or no server has started there. */
const ServerLog *sim_host_log(const Sim *sim, HostId host);

/* The next four update a server's log when it has read its files, has created its node, gets SIGTERM, and exits. */
void logs_on_start(Sim *sim, HostId number);
void logs_on_node(Sim *sim, HostId number);
void logs_on_sigterm(Sim *sim, HostId number);
void logs_on_exit(Sim *sim, HostId number, ExitReason reason);
/* Writes a warning to the server's log. It also works for a process that refuses to start. */
void logs_on_error(Sim *sim, HostId number, Slice text);
void logs_warn(Sim *sim, HostId host, const char *text); /* writes to the log and to the trace */

#endif
