/* dialog.h -- a cluster of three primaries, the lines that it is sent, and the replies that are wanted. */
#ifndef SUPPORT_DIALOG_H
#define SUPPORT_DIALOG_H

#include "tests/support/fixture.h"
#include "tests/support/lone_node.h"

typedef struct DialogRow {
    const char *line, *reply;
} DialogRow;

/* Created and agreed; the first full synchronisations of the replicas need 8 s more. */
Fixture dialog_open(uint64_t seed, uint32_t replicas, uint32_t node_timeout_ms);

void dialog_expect(Fixture *fixture, HostId host, const char *line, const char *reply);
void dialog_expect_rows(Fixture *fixture, HostId host, const DialogRow *rows, size_t count);
/* The first replica of n1 itself, by READONLY. */
void dialog_expect_replica(Fixture *fixture, const char *line, const char *reply);

#endif
