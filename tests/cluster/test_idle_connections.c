/* test_idle_connections.c -- a connection does not keep the buffers of its largest reply. */
#include "tests/support/fixture.h"

#include <CUnit/CUnit.h>

#define VALUE_SIZE       100000u
#define CONNECTION_COUNT 20u

/* Reads a reply of 100,000 bytes on a new connection, which stays open. */
static void read_large_reply(Fixture *fixture)
{
    Command command = {.kind = CMD_CONN_CALL,
                       .host = HOST_NONE,
                       .text = slice_of("EVAL \"return string.rep('x', 100000)\" 0")};
    command.u.number = fixture_connect(fixture, 0);
    uint32_t call = fixture_submit(fixture, &command);
    fixture_run(fixture, 100 * SIM_MS);
    CU_ASSERT(sim_call_resp(fixture->sim, call).size > VALUE_SIZE);
    sim_forget_call(fixture->sim, call);
}

static void idle_connections_take_less_than_their_replies(void)
{
    FixtureConfig config = fixture_config(7, 3, 0, 2000);
    Fixture fixture = fixture_open(&config);
    size_t before = sim_memory(fixture.sim);

    for (uint32_t i = 0; i < CONNECTION_COUNT; i++) read_large_reply(&fixture);

    CU_ASSERT(sim_memory(fixture.sim) - before < CONNECTION_COUNT * VALUE_SIZE / 2);
    fixture_close(&fixture);
}

void test_idle_connections_suite(void);
void test_idle_connections_suite(void)
{
    CU_pSuite suite = CU_add_suite("idle_connections", NULL, NULL);
    CU_ADD_TEST(suite, idle_connections_take_less_than_their_replies);
}
