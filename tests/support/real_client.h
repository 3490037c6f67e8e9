/* real_client.h -- These functions let a test act as a real client of `slotscope serve`, without sockets: they submit
 * the commands of sim/world/external/gate.h directly. */
#ifndef SUPPORT_REAL_CLIENT_H
#define SUPPORT_REAL_CLIENT_H

#include "sim/analysis/report/client_report.h"
#include "tests/support/fixture.h"

/* These configure and open a formed cluster with a node timeout of 1 s and a running audit. Host 0 owns "{b}...". */
FixtureConfig real_config(uint64_t seed, uint32_t replicas);
Fixture real_open(const FixtureConfig *config);

uint32_t real_connect(Fixture *fixture, HostId host);
/* Sends inline commands as the program "app"; each ends with a line feed. */
void real_send(Fixture *fixture, uint32_t conn, const char *lines);
/* Runs for `span`, and appends what the connection has received to `out`, unless that is NULL. */
void real_receive(Fixture *fixture, uint32_t conn, SimSpan span, Text *out);
void real_close(Fixture *fixture, uint32_t conn);
/* Opens a connection, sends the lines, receives replies for 2 ms, and closes the connection. */
void real_talk(Fixture *fixture, HostId host, const char *lines, Text *out);

/* The discarded writes of all clients, as the trace has them. */
uint64_t real_discarded(const Fixture *fixture);
/* The report on "app"; client_report_deinit frees it. */
const ReportedClient *real_report(Fixture *fixture, ClientReport *report);

#endif
