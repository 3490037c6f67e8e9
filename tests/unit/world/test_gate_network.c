/* test_gate_network.c -- a real client in the simulated network, and its output buffer (sim/world/external/gate.h). */
#include "sim/base/bitset.h"
#include "sim/base/resp/resp.h"
#include "sim/world/external/gate.h"
#include "tests/support/dialog.h"

#include <CUnit/CUnit.h>
#include <string.h>

void test_gate_network_suite(void);

#define N1 1u /* n1 as a bit mask of hosts; it owns the key "b" */
#define N2 2u
#define MB (UINT64_C(1) << 20)

static uint32_t connect_as(Fixture *fixture, const char *program)
{
    sim_gate_listen(fixture->sim, true);
    Command open = {.kind = CMD_GATE_OPEN, .u.number = 50001, .text = slice_of(GATE_EXTERNAL)};
    Command name = {.kind = CMD_GATE_SEND, .host = HOST_NONE, .text2 = slice_of(program)};
    name.u.number = fixture_submit(fixture, &open);
    fixture_submit(fixture, &name);
    fixture_run(fixture, SIM_MS);
    return name.u.number;
}

static void send_bytes(Fixture *fixture, uint32_t conn, Slice bytes)
{
    Command send = {.kind = CMD_GATE_SEND, .host = HOST_NONE, .u.number = conn, .text = bytes};
    fixture_submit(fixture, &send);
}

typedef struct Heard {
    char text[64];
    GateNews last;
} Heard;

/* Sends a request, which may be empty, and collects what comes on this connection within `span`. */
static Heard ask(Fixture *fixture, uint32_t conn, const char *request, SimSpan span)
{
    Heard heard = {0};
    GateNews news;
    if (request[0] != '\0') send_bytes(fixture, conn, slice_of(request));
    fixture_run(fixture, span);
    while (sim_gate_next(fixture->sim, &news)) {
        if (news.conn != conn) continue;
        if (news.bytes.size < sizeof(heard.text))
            memcpy(heard.text, news.bytes.chars, news.bytes.size);
        heard.last = news;
    }
    return heard;
}

static bool is_silent(Heard heard)
{
    return heard.last.conn == 0;
}

static bool answers(Fixture *fixture, uint32_t conn, SimSpan within)
{
    return strcmp(ask(fixture, conn, "PING\r\n", within).text, "+PONG\r\n") == 0;
}

/* Adds the machine that stands for the real clients of a program, and returns it as a bit mask of hosts. */
static uint64_t machine_for(Fixture *fixture, const char *program)
{
    Command add = {.kind = CMD_CLIENT_ADD,
                   .host = HOST_NONE,
                   .u.add = {.name = "real", .ip = 0x0A020001},
                   .text = slice_of(program),
                   .text2 = slice_of(GATE_EXTERNAL)};
    return UINT64_C(1) << fixture_submit(fixture, &add);
}

static void set_backlog(Fixture *fixture, uint32_t conn, uint64_t bytes)
{
    Command backlog = {.kind = CMD_GATE_BACKLOG, .host = HOST_NONE, .u.backlog = {conn, bytes}};
    fixture_submit(fixture, &backlog);
}

static void check_replay_and_close(Fixture *fixture)
{
    Error err = {{0}};
    const Trace *trace = sim_trace(fixture->sim);
    SimConfig config = sim_config_of(trace);
    Sim *again = sim_replay(&config, trace, sim_now(fixture->sim), &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(again);
    CU_ASSERT_EQUAL(sim_event_count(again), sim_event_count(fixture->sim));
    CU_ASSERT_EQUAL(trace_count(sim_trace(again)), trace_count(trace));
    sim_destroy(again);
    fixture_close(fixture);
}

/* --- the network --- */

static void power_failure_is_silence_and_then_a_reset(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    uint32_t busy = connect_as(&fixture, ""), idle = connect_as(&fixture, "");

    fixture_kill(&fixture, 0, true);
    CU_ASSERT_TRUE(is_silent(ask(&fixture, busy, "PING\r\n", 2 * SIM_SEC)));
    CU_ASSERT_EQUAL(sim_gate_port(fixture.sim, 0), GATE_PORT_SILENT);
    CU_ASSERT_FALSE(sim_gate_can_write(fixture.sim, busy));

    fixture_command(&fixture, CMD_START, 0);
    CU_ASSERT_TRUE(ask(&fixture, busy, "", 4 * SIM_SEC).last.reset); /* on a retransmission */
    CU_ASSERT_EQUAL(sim_gate_port(fixture.sim, 0), GATE_PORT_OPEN);
    CU_ASSERT_TRUE(ask(&fixture, idle, "PING\r\n", SIM_MS).last.reset); /* only when it sends */
    check_replay_and_close(&fixture);
}

static void crash_closes_at_once(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    uint32_t conn = connect_as(&fixture, "");

    fixture_kill(&fixture, 0, false);

    GateNews news = ask(&fixture, conn, "", SIM_MS).last;
    CU_ASSERT_TRUE(news.ended && news.discards && !news.reset);
    CU_ASSERT_EQUAL(sim_gate_port(fixture.sim, 0), GATE_PORT_CLOSED);
    fixture_close(&fixture);
}

static void partition_reaches_only_the_program_that_it_names(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    uint32_t shop = connect_as(&fixture, "shop"), other = connect_as(&fixture, "mail");
    fixture_fault(&fixture, N1, N2, (NetRule){.cut = true});
    CU_ASSERT_TRUE(answers(&fixture, shop, SIM_MS));

    uint32_t cut =
        fixture_fault(&fixture, N1, machine_for(&fixture, "shop"), (NetRule){.cut = true});
    CU_ASSERT_TRUE(is_silent(ask(&fixture, shop, "PING\r\n", SIM_SEC)));
    CU_ASSERT_FALSE(answers(&fixture, connect_as(&fixture, "shop"), SIM_MS));
    CU_ASSERT_TRUE(answers(&fixture, other, SIM_MS));
    CU_ASSERT_EQUAL(sim_gate_port(fixture.sim, 0), GATE_PORT_OPEN);

    fixture_heal(&fixture, cut);
    CU_ASSERT_STRING_EQUAL(ask(&fixture, shop, "", 2 * SIM_SEC).text, "+PONG\r\n");
    check_replay_and_close(&fixture);
}

static void latency_delays_each_direction(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    uint32_t conn = connect_as(&fixture, "shop");
    fixture_fault(&fixture, machine_for(&fixture, ""), N1, (NetRule){.latency = 100 * SIM_MS});

    CU_ASSERT_TRUE(is_silent(ask(&fixture, conn, "PING\r\n", 50 * SIM_MS)));
    CU_ASSERT_EQUAL(sim_gate_intake(fixture.sim, conn),
                    GATE_READY); /* the rest of a pipeline may follow at once */
    CU_ASSERT_TRUE(is_silent(ask(&fixture, conn, "", 149 * SIM_MS)));
    CU_ASSERT_STRING_EQUAL(ask(&fixture, conn, "", 3 * SIM_MS).text, "+PONG\r\n");
    fixture_close(&fixture);
}

static void firewall_for_everybody_needs_no_name(void)
{
    for (int only_new = 0; only_new < 2; only_new++) {
        Fixture fixture = dialog_open(7, 0, 5000);
        uint32_t conn = connect_as(&fixture, "");
        Command firewall = {.kind = CMD_RULE_ADD, .host = HOST_NONE};
        firewall.u.rule =
            (NetRule){.id = 1, .port = PORT_CLIENTS, .only_new = only_new, .to = {N1}};
        memset(firewall.u.rule.from, 0xFF, sizeof(firewall.u.rule.from));

        fixture_submit(&fixture, &firewall);

        CU_ASSERT_EQUAL(answers(&fixture, conn, SIM_SEC), only_new);
        CU_ASSERT_EQUAL(sim_gate_port(fixture.sim, 0), GATE_PORT_SILENT);
        CU_ASSERT_EQUAL(sim_gate_port(fixture.sim, 1), GATE_PORT_OPEN);
        fixture_close(&fixture);
    }
}

static void dropped_reply_is_of_an_executed_data_command(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    uint32_t shop = connect_as(&fixture, "shop"), other = connect_as(&fixture, "mail");
    Command drop = {.kind = CMD_DROP_REPLY, .u.number = 1, .text = slice_of("shop")};
    CU_ASSERT_STRING_EQUAL(ask(&fixture, shop, "INCR b\r\n", SIM_MS).text, ":1\r\n");

    fixture_submit(&fixture, &drop);
    CU_ASSERT_TRUE(answers(&fixture, shop, SIM_MS));
    CU_ASSERT_STRING_EQUAL(ask(&fixture, other, "INCR b\r\n", SIM_MS).text, ":2\r\n");
    Heard lost = ask(&fixture, shop, "INCR b\r\n", SIM_MS);
    CU_ASSERT_TRUE(lost.last.reset && lost.last.dropped_reply && lost.text[0] == '\0');
    shop = connect_as(&fixture, "shop");
    CU_ASSERT_STRING_EQUAL(ask(&fixture, shop, "INCR b\r\n", SIM_MS).text, ":4\r\n");

    fixture_submit(&fixture, &drop);
    drop.u.number = 0;
    fixture_submit(&fixture, &drop);
    CU_ASSERT_STRING_EQUAL(ask(&fixture, shop, "INCR b\r\n", SIM_MS).text, ":5\r\n");

    drop.u.number = 1;
    drop.text2 = slice_of(GATE_WRITES_ONLY);
    fixture_submit(&fixture, &drop);
    CU_ASSERT_STRING_EQUAL(ask(&fixture, shop, "EXISTS b\r\n", SIM_MS).text, ":1\r\n");
    CU_ASSERT_TRUE(ask(&fixture, shop, "INCR b\r\n", SIM_MS).last.dropped_reply);
    check_replay_and_close(&fixture);
}

/* --- the output buffer --- */

static void backlog_shows_in_client_list_and_info(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    uint32_t conn = connect_as(&fixture, "");

    set_backlog(&fixture, conn, 5000000);
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "CLIENT LIST"), " omem=5000000 "));
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "INFO"), "mem_clients_normal:5000000"));

    fixture_submit(&fixture,
                   &(Command){.kind = CMD_GATE_CLOSE, .host = HOST_NONE, .u.number = conn});
    fixture_run(&fixture, SIM_MS);
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "INFO"), "mem_clients_normal:0"));
    CU_ASSERT_PTR_NOT_NULL(strstr(fixture_call(&fixture, 0, "INFO"), "max_output_buffer:5000000"));
    check_replay_and_close(&fixture);
}

static void limits_apply_by_class(void)
{
    static const struct {
        const char *limit, *request;
        uint64_t backlog;
        bool closes_at_once, closes_later;
    } rows[] = {
        {"normal 2mb 0 0", "PING\r\n", 2 * MB, true, false},
        {"normal 2mb 0 0", "PING\r\n", MB, false, false},
        {"normal 0 1mb 2", "PING\r\n", MB, false, true},
        {"pubsub 2mb 0 0", "PING\r\n", 2 * MB, false, false},
        {"pubsub 2mb 0 0", "SUBSCRIBE news\r\n", 2 * MB, true, false},
        {"replica 2mb 0 0", "SYNC\r\n", 2 * MB, false, false}, /* the RDB file does not count */
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Fixture fixture = dialog_open(7, 0, 5000);
        uint32_t conn = connect_as(&fixture, "");
        fixture_call(&fixture, 0, "CONFIG SET client-output-buffer-limit \"%s\"", rows[i].limit);
        ask(&fixture, conn, rows[i].request, 10 * SIM_MS);

        set_backlog(&fixture, conn, rows[i].backlog);

        CU_ASSERT_EQUAL(ask(&fixture, conn, "", SIM_SEC).last.discards, rows[i].closes_at_once);
        CU_ASSERT_EQUAL(ask(&fixture, conn, "", 3 * SIM_SEC).last.discards, rows[i].closes_later);
        check_replay_and_close(&fixture);
    }
}

static void quit_keeps_the_backlog_and_client_kill_discards_it(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    uint32_t quitting = connect_as(&fixture, ""), killed = connect_as(&fixture, "");

    GateNews news = ask(&fixture, quitting, "QUIT\r\n", SIM_MS).last;
    CU_ASSERT_TRUE(news.ended && !news.discards);

    fixture_call(&fixture, 0, "CLIENT KILL TYPE normal");
    CU_ASSERT_TRUE(ask(&fixture, killed, "", SIM_MS).last.discards);
    fixture_close(&fixture);
}

/* --- sizes --- */

static void request_may_have_more_than_a_million_words(void)
{
    enum { PIECES = 110, WORDS = 10000 };
    Fixture fixture = dialog_open(7, 0, 5000);
    uint32_t conn = connect_as(&fixture, "");
    Text piece = {0};
    for (uint32_t i = 0; i < WORDS; i++) text_append(&piece, "$1\r\nx\r\n");

    send_bytes(&fixture, conn, slice_of("*1100002\r\n$4\r\nSADD\r\n$1\r\nb\r\n"));
    for (uint32_t i = 0; i < PIECES; i++)
        send_bytes(&fixture, conn, (Slice){piece.chars, piece.size});

    CU_ASSERT_STRING_EQUAL(ask(&fixture, conn, "", 5 * SIM_SEC).text, ":1\r\n");
    send_bytes(&fixture, conn, slice_of("*1100002\r\n"));
    for (uint32_t i = 0; i < 2; i++) send_bytes(&fixture, conn, (Slice){piece.chars, piece.size});
    CU_ASSERT_STRING_EQUAL(ask(&fixture, conn, "x\r\n", SIM_SEC).text,
                           "-ERR Protocol error: expected '$', got 'x'\r\n");
    text_deinit(&piece);
    fixture_close(&fixture);
}

static void open_and_close(Fixture *fixture, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        Command close = {.kind = CMD_GATE_CLOSE, .host = HOST_NONE};
        close.u.number = connect_as(fixture, "");
        fixture_submit(fixture, &close);
    }
}

static void memory_does_not_grow_with_connections(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    uint32_t first = connect_as(&fixture, "");
    open_and_close(&fixture, 1000);
    size_t before = sim_memory(fixture.sim);

    open_and_close(&fixture, 10000);

    CU_ASSERT(sim_memory(fixture.sim) < before + 10000);
    CU_ASSERT_TRUE(answers(&fixture, first, SIM_MS));
    fixture_close(&fixture);
}

void test_gate_network_suite(void)
{
    CU_pSuite suite = CU_add_suite("gate: real clients in the network", NULL, NULL);
    CU_ADD_TEST(suite, power_failure_is_silence_and_then_a_reset);
    CU_ADD_TEST(suite, crash_closes_at_once);
    CU_ADD_TEST(suite, partition_reaches_only_the_program_that_it_names);
    CU_ADD_TEST(suite, latency_delays_each_direction);
    CU_ADD_TEST(suite, firewall_for_everybody_needs_no_name);
    CU_ADD_TEST(suite, dropped_reply_is_of_an_executed_data_command);
    CU_ADD_TEST(suite, backlog_shows_in_client_list_and_info);
    CU_ADD_TEST(suite, limits_apply_by_class);
    CU_ADD_TEST(suite, quit_keeps_the_backlog_and_client_kill_discards_it);
    CU_ADD_TEST(suite, request_may_have_more_than_a_million_words);
    CU_ADD_TEST(suite, memory_does_not_grow_with_connections);
}
