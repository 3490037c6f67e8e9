/* test_pointing.c -- what the mouse finds besides nodes: labels of the timeline, and the messages of a tab. */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"

#include <CUnit/CUnit.h>

void test_pointing_suite(void);

static const char script[] =
    "title 'Try'\n"
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s' }\n"
    "c:create()\n"
    "wait '60s'\n";

/* The Node tab describes the message that was clicked, also when it has arrived. */
static void a_clicked_message_is_described(void)
{
    Bench bench;
    TraceRecord record = {0};
    bench_open_at(&bench, script, 20 * SIM_SEC); /* the replicas have their copies */
    press(&bench, KEY_TAB);
    press(&bench, 'k');
    go(&bench, 30 * SIM_SEC);
    const Trace *trace = bench.app.source.trace;
    for (uint64_t seq = 1; record.u.MSG_SENT.kind != MSG_AUTH_ACK && seq <= trace_count(trace);) {
        trace_get(trace, seq++, &record);
        if (record.type != TRACE_MSG_SENT) record.u.MSG_SENT.kind = MSG_PING;
    }
    CU_ASSERT_EQUAL_FATAL(record.type, TRACE_MSG_SENT);
    go(&bench, (record.time + record.u.MSG_SENT.due) / 2);
    app_select(&bench.app, record.host);
    act(&bench, DOCK_ACTION_TAB, DOCK_SEQUENCE);

    click_on(&bench, DOCK_ACTION_MESSAGE, (int64_t)record.seq);
    click_on(&bench, DOCK_ACTION_TAB, DOCK_INSPECTOR);

    CU_ASSERT_EQUAL(bench.app.ui.chosen_message, record.seq);
    CU_ASSERT(bench_says(&bench, "It arrives in") && !bench_says(&bench, "It arrived"));
    go(&bench, record.u.MSG_SENT.due + SIM_SEC);
    CU_ASSERT(bench_says(&bench, "It arrived after") && !bench_says(&bench, "It arrives"));

    click(&bench, place(&bench, 4), BUTTON_LEFT); /* a node in its place */
    CU_ASSERT_EQUAL(bench.app.ui.chosen_message, 0);
    bench_close(&bench);
}

void test_pointing_suite(void)
{
    CU_pSuite suite = CU_add_suite("app: pointing", NULL, NULL);
    CU_ADD_TEST(suite, a_clicked_message_is_described);
}
