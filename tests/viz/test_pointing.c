/* test_pointing.c -- what the mouse finds besides nodes: labels of the timeline, messages in flight.
 */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "viz/app/shell/bindings.h"

#include <CUnit/CUnit.h>

void test_pointing_suite(void);

static const char script[] =
    "title 'Try'\n"
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s' }\n"
    "c:create()\n"
    "wait '60s'\n";

static void click_at_a_label_lands_on_its_moment(void)
{
    Bench bench;
    bench_open_at(&bench, script, 6 * SIM_SEC + 123456);
    press(&bench, KEY_TAB);
    press(&bench, 'k');
    go(&bench, 9 * SIM_SEC);

    click(&bench, draw_text_at(&bench.app.list, "n1 killed"), BUTTON_LEFT);

    CU_ASSERT_EQUAL(bench.app.time, 6 * SIM_SEC + 123456);
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_DEAD);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"n1 killed\""), 1); /* it is still there */
    bench_close(&bench);
}

/* Where the token of a message stands that was sent with this record. */
static Point token(Bench *bench, uint64_t seq)
{
    App *app = &bench->app;
    Rect stage = app_layout(app).stage;
    for (float y = stage.y; y < stage.y + stage.h; y += 14) {
        for (float x = stage.x; x < stage.x + stage.w; x += 14) {
            uint64_t found = scene_message_at(&app->model, &app->ui, &app->plan, stage,
                                              &app->metrics, (Point){x, y});
            if (found == seq) return (Point){x, y};
        }
    }
    return (Point){-1, -1};
}

/* A message is named under the mouse, and the Inspector tells of the one that was clicked, also when
 * it has arrived. */
static void mouse_finds_messages_in_flight(void)
{
    Bench bench;
    TraceRecord record = {0};
    bench_open_at(&bench, script, 20 * SIM_SEC); /* the replicas have their copies */
    press(&bench, KEY_TAB);
    press(&bench, 'k');
    press(&bench, KEY_ESCAPE);
    go(&bench, 30 * SIM_SEC);
    const Trace *trace = bench.app.source.trace;
    for (uint64_t seq = 1; record.u.MSG_SENT.kind != MSG_AUTH_ACK && seq <= trace_count(trace);) {
        trace_get(trace, seq++, &record);
        if (record.type != TRACE_MSG_SENT) record.u.MSG_SENT.kind = MSG_PING;
    }
    CU_ASSERT_EQUAL_FATAL(record.type, TRACE_MSG_SENT);
    go(&bench, (record.time + record.u.MSG_SENT.due) / 2);
    Point at = token(&bench, record.seq);
    CU_ASSERT_TRUE_FATAL(at.x >= 0);

    app_input(&bench.app, &(Input){.kind = INPUT_MOUSE_MOVE, .at = at});
    frame(&bench);
    CU_ASSERT_EQUAL(bench.app.ui.hovered_message, record.seq);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"AUTH_ACK  n"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, " votes for n") -
                        draw_occurs(&bench.app.list, "Who votes"),
                    1);

    click(&bench, at, BUTTON_LEFT);
    CU_ASSERT_EQUAL(bench.app.ui.chosen_message, record.seq);
    CU_ASSERT_EQUAL(bench.app.ui.selected, HOST_NONE);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"arrives in\""), 1);
    go(&bench, record.u.MSG_SENT.due + SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"arrived after\""), 1);

    click(&bench, place(&bench, 4), BUTTON_LEFT); /* a node in its place */
    CU_ASSERT_EQUAL(bench.app.ui.chosen_message, 0);
    bench_close(&bench);
}

/* A label belongs to the node under the mouse: it goes when the node glides away. */
static void label_stays_with_the_mouse(void)
{
    Bench bench;
    bench_open_at(&bench, script, 6 * SIM_SEC);
    app_input(&bench.app, &(Input){.kind = INPUT_MOUSE_MOVE, .at = place(&bench, 0)});
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"primary of 5461 slots"), 1);

    bench.app.plan.places.items[0].body.x += 200;
    frame(&bench);

    CU_ASSERT_EQUAL(bench.app.ui.hovered, HOST_NONE);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"primary of 5461 slots"), 0);
    bench_close(&bench);
}

/* On a low stage nodes stand where the line for the person would be: it lies on the timeline. */
static void message_covers_no_node_in_the_small_form(void)
{
    Bench bench;
    bench_open(&bench, script);
    app_resize(&bench.app, 1280, 720, 1.5f);
    go(&bench, 6 * SIM_SEC);

    press(&bench, 'k');

    Point at = draw_text_at(&bench.app.list, "Select a node first: click it or press Tab.");
    CU_ASSERT(at.y > app_layout(&bench.app).timeline.y);
    bench_close(&bench);
}

void test_pointing_suite(void)
{
    CU_pSuite suite = CU_add_suite("app: pointing", NULL, NULL);
    CU_ADD_TEST(suite, click_at_a_label_lands_on_its_moment);
    CU_ADD_TEST(suite, mouse_finds_messages_in_flight);
    CU_ADD_TEST(suite, label_stays_with_the_mouse);
    CU_ADD_TEST(suite, message_covers_no_node_in_the_small_form);
}
