/* real_client.h -- a real client without sockets: it uses the commands of the gate (sim/world/external/gate.h). */
#ifndef SUPPORT_REAL_CLIENT_H
#define SUPPORT_REAL_CLIENT_H

#include "sim/analysis/report/client_report.h"
#include "tests/support/fixture.h"

/* A formed cluster with a node timeout of 1 s and a running audit. The keys "{b}..." belong to host 0. */
FixtureConfig real_config(uint64_t seed, uint32_t replicas);
Fixture real_open(const FixtureConfig *config);

uint32_t real_connect(Fixture *fixture, HostId host);
/* Sends inline commands as the program "app"; each ends with a line feed. */
void real_send(Fixture *fixture, uint32_t conn, const char *lines);
/* Runs for this time, and appends what has come on this connection, unless `out` is NULL. */
void real_receive(Fixture *fixture, uint32_t conn, SimSpan span, Text *out);
void real_close(Fixture *fixture, uint32_t conn);
/* All of these on a new connection, waiting 2 ms. */
void real_talk(Fixture *fixture, HostId host, const char *lines, Text *out);

/* The discarded writes of all clients, as the trace has them. */
uint64_t real_discarded(const Fixture *fixture);
/* The report on "app"; client_report_deinit frees it. */
const ReportedClient *real_report(Fixture *fixture, ClientReport *report);

#endif
