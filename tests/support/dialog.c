/* dialog.c -- see dialog.h. */
#include "tests/support/dialog.h"

#include <CUnit/CUnit.h>

Fixture dialog_open(uint64_t seed, uint32_t replicas, uint32_t node_timeout_ms)
{
    FixtureConfig config = fixture_config(seed, 3, replicas, node_timeout_ms);
    Fixture fixture = fixture_open(&config);
    CU_ASSERT_TRUE(fixture_create(&fixture, 60 * SIM_SEC));
    return fixture;
}

void dialog_expect(Fixture *fixture, HostId host, const char *line, const char *reply)
{
    EXPECT_TEXT_IN(line, fixture_call(fixture, host, "%s", line), reply);
}

void dialog_expect_rows(Fixture *fixture, HostId host, const DialogRow *rows, size_t count)
{
    for (size_t i = 0; i < count; i++) dialog_expect(fixture, host, rows[i].line, rows[i].reply);
}

void dialog_expect_replica(Fixture *fixture, const char *line, const char *reply)
{
    uint32_t connection = fixture_connect(fixture, (HostId)fixture->primaries);
    EXPECT_TEXT_IN("READONLY", fixture_conn_call(fixture, connection, "READONLY"), "+OK");
    EXPECT_TEXT_IN(line, fixture_conn_call(fixture, connection, "%s", line), reply);
}
