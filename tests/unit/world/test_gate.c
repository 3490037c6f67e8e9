/* test_gate.c -- what a client outside the simulator learns of the end of its server (sim/world/gate.h). */
#include "sim/world/external/gate.h"
#include "tests/support/dialog.h"
#include "tests/support/listener.h"

#include <CUnit/CUnit.h>

void test_gate_suite(void);

/* Says these lines, kills the server, and gives what comes then; the bytes are counted. */
static GateNews last_news(const char *said_before, const char *said_while_frozen, uint32_t *bytes)
{
    GateNews news, last = {0};
    Fixture fixture = dialog_open(7, 0, 5000);
    Listener listener = listener_open(&fixture, 0);
    listener_say(&listener, "PING");
    CU_ASSERT_STRING_EQUAL(listener_heard(&listener), "+PONG");
    if (said_before) listener_say(&listener, said_before);
    fixture_run(&fixture, SIM_MS);
    fixture_command(&fixture, CMD_FREEZE, 0);
    if (said_while_frozen) listener_say(&listener, said_while_frozen);
    fixture_run(&fixture, SIM_MS);
    fixture_kill(&fixture, 0, false);
    fixture_run(&fixture, SIM_MS);
    *bytes = 0;
    while (sim_gate_next(fixture.sim, &news)) {
        *bytes += news.bytes.size;
        last = news;
        last.bytes = (Slice){NULL, 0};
    }
    listener_close(&listener);
    fixture_close(&fixture);
    return last;
}

/* A real kernel ends the connection of a killed redis-server in order, with all replies that were written. It resets
 * the connection only when the server had not read everything. */
static void a_death_leaves_requests_unread_or_not(void)
{
    uint32_t bytes;
    GateNews news = last_news(NULL, NULL, &bytes);
    CU_ASSERT_TRUE(news.ended && !news.unread);
    CU_ASSERT_EQUAL(bytes, 0);

    news = last_news("PING", NULL, &bytes); /* nobody has taken the reply yet */
    CU_ASSERT_TRUE(news.ended && !news.unread);
    CU_ASSERT_EQUAL(bytes, sizeof("+PONG\r\n") - 1);

    news = last_news("PING", "PING", &bytes);
    CU_ASSERT_TRUE(news.ended && news.unread);
    CU_ASSERT_EQUAL(bytes, sizeof("+PONG\r\n") - 1);
}

void test_gate_suite(void)
{
    CU_pSuite suite = CU_add_suite("gate: clients outside the simulator", NULL, NULL);
    CU_add_test(suite, "a death leaves requests unread or not",
                a_death_leaves_requests_unread_or_not);
}
