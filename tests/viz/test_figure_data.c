/* test_figure_data.c -- what figures read from a trace: watched keys, and requests with their replies. */
#include "sim/trace/record.h"
#include "tests/support/script_run.h"
#include "viz/scene/exchanges.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_figure_data_suite(void);

/* cart:mia and order:16858 are in slot 1191 of n1. */
#define SHOP                                                                                       \
    "local c = cluster { primaries = 3, formed = true, save = '' }\n"                              \
    "local shop = c:client { name = 'shop', rate = 1 } shop:stop() wait '1s'\n"                    \
    "local to_n1, to_n2 = shop:connect(c.n1), shop:connect(c.n2)\n"                                \
    "to_n1:call 'SET cart:mia tea' to_n1:call 'SET order:16858 mug'\n"                             \
    "figure { 'migration', c.n1, c.n2, slot = 1191 }\n"
#define HALF_MOVED                                                                                 \
    "c.n2:call('CLUSTER', 'SETSLOT', 1191, 'IMPORTING', c.n1:id())\n"                              \
    "c.n1:call('CLUSTER', 'SETSLOT', 1191, 'MIGRATING', c.n2:id())\n"                              \
    "c.n1:call('MIGRATE', c.n2.ip, c.n2.port, '', 0, 1000, 'KEYS', 'cart:mia')\n"

typedef struct Indexed {
    ScriptRun run;
    RunIndex index;
    TraceState state;
    uint64_t last;
} Indexed;

static void open_run(Indexed *indexed, const char *source)
{
    *indexed = (Indexed){.run = script_run_whole(source, 1)};
    const Trace *trace = sim_trace(script_sim(indexed->run.script));
    indexed->last = trace_count(trace);
    run_index_update(&indexed->index, trace);
    state_init(&indexed->state, NULL);
    trace_state_at(trace, indexed->last, &indexed->state);
}

static void close_run(Indexed *indexed)
{
    state_deinit(&indexed->state);
    run_index_deinit(&indexed->index);
    script_run_close(&indexed->run);
}

static uint64_t seq_of(const Indexed *indexed, TraceType type, uint32_t number)
{
    TraceRecord record;
    CU_ASSERT_FATAL(script_find_record(&indexed->run, type, number, &record));
    return record.seq;
}

static bool text_is(TraceText text, const char *expected)
{
    return slice_equal((Slice){text.chars, text.size}, slice_of(expected));
}

/* --- watched keys --- */

static void a_key_has_a_state_on_each_host_at_each_record(void)
{
    Indexed run;
    TraceText cart = trace_text("cart:mia"), keys[4];
    open_run(&run,
             SHOP "say 'a'" HALF_MOVED "to_n2:call 'ASKING' to_n2:call 'SET order:129438 new'");
    const WatchedIndex *watched = &run.index.watched;
    uint64_t before = seq_of(&run, TRACE_SAY, 1);

    KeyState source = watched_state(watched, cart, 0, before),
             target = watched_state(watched, cart, 1, run.last);
    CU_ASSERT(source.exists && source.change == KEY_INITIAL && text_is(source.value, "tea"));
    CU_ASSERT(target.exists && target.change == KEY_IMPORTED && target.from == 0 &&
              target.seq > before);
    CU_ASSERT_EQUAL(watched_state(watched, cart, 1, target.seq - 1).seq, 0);
    source = watched_state(watched, cart, 0, run.last);
    CU_ASSERT(!source.exists && source.change == KEY_MIGRATED && source.from == 1 &&
              source.time > target.time);
    CU_ASSERT(!watched_state(watched, trace_text("other"), 0, run.last).exists);
    CU_ASSERT_EQUAL(watched_in_slot(watched, 1191, before, keys, 4), 2);
    CU_ASSERT_EQUAL(watched_in_slot(watched, 1191, run.last, keys, 4), 3);
    CU_ASSERT(text_is(keys[0], "cart:mia") && text_is(keys[2], "order:129438"));
    CU_ASSERT_EQUAL(watched_in_slot(watched, 1191, run.last, keys, 1), 1);
    CU_ASSERT_EQUAL(watched_in_slot(watched, 1192, run.last, keys, 4), 0);
    close_run(&run);
}

static void a_key_is_lost_unless_it_exists_or_was_deleted(void)
{
    static const struct {
        const char *source;
        HostId place; /* the host on which the key was lost; HOST_NONE: not lost */
        KeyChange change;
    } rows[] = {
        {SHOP "c.n1:kill()", 0, KEY_CRASHED},
        {SHOP HALF_MOVED "c.n2:kill()", 1, KEY_CRASHED},
        {SHOP "c.n1:call 'FLUSHALL'", 0, KEY_DROPPED},
        {SHOP HALF_MOVED "c.n1:kill()", HOST_NONE, KEY_INITIAL},
        {SHOP "to_n1:call 'DEL cart:mia' c.n1:kill()", HOST_NONE, KEY_INITIAL},
        {SHOP "to_n1:call 'PEXPIRE cart:mia 1' wait '1s'", HOST_NONE, KEY_INITIAL},
        {SHOP "c.n1:call 'SAVE' c.n1:kill() c.n1:restart() wait '1s'", HOST_NONE, KEY_INITIAL},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Indexed run;
        KeyState last;
        TraceText cart = trace_text("cart:mia");
        open_run(&run, rows[i].source);
        bool is_lost = watched_is_lost(&run.index.watched, cart, run.last, &last);
        CU_ASSERT_EQUAL(is_lost, rows[i].place != HOST_NONE);
        if (is_lost) {
            CU_ASSERT(last.host == rows[i].place && last.change == rows[i].change &&
                      text_is(last.value, "tea"));
            CU_ASSERT(!watched_is_lost(&run.index.watched, cart, last.seq - 1, &last));
        }
        CU_ASSERT(!watched_is_lost(&run.index.watched, cart, 1, &last));
        close_run(&run);
    }
}

/* --- exchanges --- */

/* `expected` has a line for each request with its reply, such as "shop n1 GET cart:mia = tea". */
static void expect_exchanges(const Indexed *run, ExchangeQuery query, uint32_t most,
                             const char *expected)
{
    Exchange found[16];
    Text text = {0};
    uint32_t count = exchanges_last(&run->index, &run->state, &query, found, most);
    for (uint32_t i = 0; i < count; i++) {
        const Exchange *each = &found[i];
        const char *client =
            each->client == HOST_NONE ? "operator" : run->state.hosts.items[each->client].name;
        const char *reply = each->has_reply ? each->reply : each->ended > 0 ? "failed" : "pending";
        text_append(&text, "%s n%d %s = %s\n", client, each->node + 1, each->request, reply);
        CU_ASSERT(each->ended == 0 || (each->ended > each->sent && each->ended <= query.until));
        CU_ASSERT_EQUAL(each->is_ask, strncmp(each->reply, "ASK ", 4) == 0);
        CU_ASSERT_EQUAL(each->end == CLIENT_REDIRECT, each->redirect_to != HOST_NONE);
    }
    if (strcmp(text_chars(&text), expected) != 0) fprintf(stderr, "%s", text_chars(&text));
    CU_ASSERT_STRING_EQUAL(text_chars(&text), expected);
    text_deinit(&text);
}

static bool has_key(const Exchange *exchange, const void *context)
{
    return text_is(exchange->key, context);
}

static void requests_are_paired_with_their_replies(void)
{
    Indexed run;
    open_run(
        &run, SHOP HALF_MOVED
        "to_n1:call 'GET cart:mia' to_n2:call 'GET cart:mia'\n"
        "to_n2:call 'ASKING' to_n2:call 'GET cart:mia' to_n1:call 'MGET cart:mia order:16858'\n"
        "to_n1:call 'MGET stock:mug stock:mug' to_n1:call('ECHO', ('é'):rep(40))\n"
        "c.n1:kill() to_n1:call 'PING'");
    ExchangeQuery query = {.after = seq_of(&run, TRACE_FIGURE, 1), .until = run.last};
    expect_exchanges(&run, query, 16,
                     "operator n2 SETSLOT 1191 IMPORTING n1 = OK\n"
                     "operator n1 SETSLOT 1191 MIGRATING n2 = OK\n"
                     "operator n1 MIGRATE n2 cart:mia = OK\n"
                     "shop n1 GET cart:mia = ASK 1191 n2\n"
                     "shop n2 GET cart:mia = MOVED 1191 n1\n"
                     "shop n2 ASKING, GET cart:mia = tea\n"
                     "shop n1 MGET cart:mia order:16858 = TRYAGAIN\n"
                     "shop n1 MGET stock:mug stock:mug = (nil), (nil)\n"
                     "shop n1 ECHO ééééééééééééééééééééééééééé… = "
                     "éééééééééééééééééééééééééééééé…\n"
                     "shop n1 PING = failed\n");
    query.filter = has_key;
    query.context = "cart:mia";
    expect_exchanges(&run, query, 1, "shop n1 MGET cart:mia order:16858 = TRYAGAIN\n");
    query.until = seq_of(&run, TRACE_REQUEST_SENT, 3);
    expect_exchanges(&run, query, 16,
                     "operator n1 MIGRATE n2 cart:mia = OK\nshop n1 GET cart:mia = pending\n");
    query.skips_operator = true;
    expect_exchanges(&run, query, 16, "shop n1 GET cart:mia = pending\n");
    close_run(&run);
}

static void a_call_through_a_library_is_expanded_into_its_hops(void)
{
    Indexed run;
    open_run(&run, SHOP "c:move_slot(4675, c.n3)\n" HALF_MOVED
                        "say 'a' shop:call 'GET cart:mia' shop:call 'GET stock:mug'");
    ExchangeQuery query = {
        .after = seq_of(&run, TRACE_SAY, 1), .until = run.last, .skips_operator = true};
    expect_exchanges(&run, query, 16,
                     "shop n1 GET cart:mia = ASK 1191 n2\n"
                     "shop n2 ASKING, GET cart:mia = tea\n"
                     "shop n1 GET stock:mug = MOVED 4675 n3\n"
                     "shop n3 GET stock:mug = (nil)\n");
    expect_exchanges(&run, query, 1, "shop n3 GET stock:mug = (nil)\n");
    query.until = seq_of(&run, TRACE_REDIRECTED, 1);
    expect_exchanges(
        &run, query, 16,
        "shop n1 GET cart:mia = ASK 1191 n2\nshop n2 ASKING, GET cart:mia = pending\n");
    query.until--;
    expect_exchanges(&run, query, 16, "shop n1 GET cart:mia = pending\n");
    close_run(&run);
}

static void a_crashed_target_of_a_redirect_does_not_reply(void)
{
    Indexed run;
    open_run(&run, "local c = cluster { primaries = 3, formed = true }\n"
                   "local shop = c:client { name = 'shop', rate = 0 } wait '1s'\n"
                   "c.n1:setslot(1191, 'migrating', c.n2) c.n2:kill()\n"
                   "shop:get 'cart:mia'");
    ExchangeQuery query = {.until = run.last, .skips_operator = true};

    expect_exchanges(&run, query, 16,
                     "shop n1 GET cart:mia = ASK 1191 n2\nshop n2 ASKING, GET cart:mia = failed\n");
    close_run(&run);
}

void test_figure_data_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure_data", NULL, NULL);
    CU_ADD_TEST(suite, a_key_has_a_state_on_each_host_at_each_record);
    CU_ADD_TEST(suite, a_key_is_lost_unless_it_exists_or_was_deleted);
    CU_ADD_TEST(suite, requests_are_paired_with_their_replies);
    CU_ADD_TEST(suite, a_call_through_a_library_is_expanded_into_its_hops);
    CU_ADD_TEST(suite, a_crashed_target_of_a_redirect_does_not_reply);
}
