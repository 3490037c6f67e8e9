/* dialog.h -- These functions send commands to a cluster of three primaries, and assert the expected replies. */
#ifndef SUPPORT_DIALOG_H
#define SUPPORT_DIALOG_H

#include "tests/support/fixture.h"
#include "tests/support/lone_node.h"

typedef struct DialogRow {
    const char *line, *reply;
} DialogRow;

/* Creates the cluster and runs until it converges. The replicas' first full synchronisations need 8 s more. */
Fixture dialog_open(uint64_t seed, uint32_t replicas, uint32_t node_timeout_ms);

void dialog_expect(Fixture *fixture, HostId host, const char *line, const char *reply);
void dialog_expect_rows(Fixture *fixture, HostId host, const DialogRow *rows, size_t count);
/* Sends READONLY and then the line to the first replica of n1, and asserts the reply. */
void dialog_expect_replica(Fixture *fixture, const char *line, const char *reply);

#endif
