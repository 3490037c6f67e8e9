/* test_account.c -- who the real clients are, and what they ask and get (sim/gateway/account.h). */
#include "sim/gateway/account.h"

#include "sim/gateway/excerpt.h"
#include "sim/trace/record.h"
#include "tests/support/fixture.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_account_suite(void);

/* --- replies --- */

/* The beginnings of all replies, however the bytes are cut. */
static void replies_are_found_however_they_are_cut(void)
{
    static const char bytes[] =
        "+OK\r\n$3\r\nb\r\n\r\n$-1\r\n*-1\r\n:12\r\n*2\r\n$1\r\na\r\n*1\r\n:1\r\n"
        "-MOVED 5 10.0.0.1:6379\r\n>3\r\n$7\r\nmessage\r\n$1\r\nc\r\n$1\r\nm\r\n"
        "%1\r\n+a\r\n+b\r\n*0\r\n$0\r\n\r\n_\r\n";
    static const char want[] = "+OK|$b\r\n|_|*-1|:12|*2|-MOVED 5 10.0.0.1:6379|%1|*0|$|_|";
    uint32_t size = (uint32_t)strlen(bytes);
    for (uint32_t step = 1; step <= size; step++) {
        Answers answers = {.size = 0};
        Text got = {0};
        for (uint32_t at = 0; at < size; at += step) {
            Slice part = {bytes + at, size - at < step ? size - at : step};
            while (answers_next(&answers, &part)) {
                text_append_bytes(&got, answers.first, answers.size);
                text_append(&got, "|");
            }
        }
        CU_ASSERT_STRING_EQUAL(text_chars(&got), want);
        text_deinit(&got);
    }
}

/* --- names --- */

static void a_program_is_called_as_its_clients_say(void)
{
    static const struct {
        const char *sent, *name;
        uint32_t left; /* bytes of work */
    } rows[] = {
        {"GET a\r\n", "", 7},
        {"CLIENT SETNAME shop\r\nGET a\r\n", "shop", 7},
        {"CLIENT SETNAME worker-17\r\n", "worker", 0},
        {"HELLO 3 AUTH default x SETNAME shop\r\n", "shop", 0},
        {"CLIENT SETINFO LIB-NAME redis-py(django)\r\nCLIENT SETINFO LIB-VER 5.0\r\n", "redis-py",
         0},
        {"CLIENT SETNAME shop\r\nCLIENT SETINFO LIB-NAME jedis\r\n", "shop", 0},
        {"CLIENT SETINFO LIB-NAME jedis\r\nCLIENT SETNAME shop\r\nAUTH x\r\nPING\r\n", "shop", 6},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Greeting greeting = {.requests = 0};
        Slice bytes = slice_of(rows[i].sent);
        greeting_take(&greeting, &bytes);
        CU_ASSERT_STRING_EQUAL(greeting.name, rows[i].name);
        CU_ASSERT_EQUAL(bytes.size, rows[i].left);
    }
}

static void a_request_is_a_line(void)
{
    static const struct {
        const char *bytes, *line;
    } rows[] = {
        {"GET a\r\n", "GET a"},
        {"*2\r\n$3\r\nGET\r\n$1\r\na\r\n", "GET a"},
        {"*3\r\n$3\r\nSET\r\n$1\r\na\r\n$3\r\nb c\r\n", "SET a \"b c\""},
        {"*3\r\n$3\r\nSET\r\n$1\r\na\r\n$300\r\nbcd", "SET a bcd…"},
        {"*3\r\n$3\r\nSET\r\n$1\r\na\r\n$30", "SET a …"},
        {"*1\r\n$x\r\n", "…"},
        {"", ""},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text line = {0};
        excerpt_request(slice_of(rows[i].bytes), &line);
        CU_ASSERT_STRING_EQUAL(text_chars(&line), rows[i].line);
        text_deinit(&line);
    }
}

/* --- what the run is told --- */

typedef struct LoneNode {
    Fixture fixture;
    Account *account;
    uint64_t read; /* records that were looked at */
} LoneNode;

static LoneNode open_desk(void)
{
    FixtureConfig config = fixture_config(1, 3, 0, 5000);
    LoneNode lone = {.fixture = fixture_open(&config)};
    lone.account = account_create(lone.fixture.sim);
    return lone;
}

static void close_desk(LoneNode *lone)
{
    account_destroy(lone->account);
    fixture_close(&lone->fixture);
}

/* Another second; what was told in it, without the host: "shop 1 open 2/s 0 moved ...;". */
static void must_tell(LoneNode *lone, const char *want)
{
    const Trace *trace = sim_trace(lone->fixture.sim);
    TraceRecord record;
    Text got = {0};
    fixture_run(&lone->fixture, SIM_SEC);
    lone->read = trace_count(trace);
    account_tell(lone->account);
    while (lone->read < trace_count(trace)) {
        trace_get(trace, ++lone->read, &record);
        if (record.type != TRACE_REAL_CLIENTS) continue;
        const TraceREAL_CLIENTS *told = &record.u.REAL_CLIENTS;
        text_append(&got, "%.*s %u open, %u/s, %u moved, %u errors, %u lost, %u wait: %.*s = %.*s;",
                    (int)told->program.size, told->program.chars, told->connections, told->answers,
                    told->moved, told->errors, told->lost, told->waiting, (int)told->question.size,
                    told->question.chars, (int)told->reply.size, told->reply.chars);
    }
    if (strcmp(text_chars(&got), want) != 0)
        printf("\n  want %s\n  got  %s\n", want, text_chars(&got));
    CU_ASSERT_STRING_EQUAL(text_chars(&got), want);
    text_deinit(&got);
}

static void ask(LoneNode *lone, Caller *caller, const char *request, const char *reply)
{
    account_ask(lone->account, caller, slice_of(request), 1);
    if (reply) account_answer(lone->account, caller, slice_of(reply));
}

/* docs/howto/test-an-application.md: told when something changes, and not again while it stays. */
static void what_changes_is_told(void)
{
    LoneNode lone = open_desk();
    Caller shop, other;
    account_open(lone.account, &shop, 0);
    ask(&lone, &shop, "CLIENT SETNAME shop\r\n", "+OK\r\n");
    must_tell(&lone, "shop 1 open, 0/s, 0 moved, 0 errors, 0 lost, 0 wait:  = ;");
    ask(&lone, &shop, "SET a 1\r\n", "+OK\r\n");
    must_tell(&lone, "shop 1 open, 1/s, 0 moved, 0 errors, 0 lost, 0 wait: SET a 1 = +OK;");
    for (uint32_t i = 0; i < 2; i++) {
        for (uint32_t k = 0; k < 20 + i; k++) ask(&lone, &shop, "SET a 2\r\n", "+OK\r\n");
        must_tell(&lone,
                  i == 0 ? "shop 1 open, 20/s, 0 moved, 0 errors, 0 lost, 0 wait: SET a 2 = +OK;"
                         : "");
    }
    must_tell(&lone, "shop 1 open, 0/s, 0 moved, 0 errors, 0 lost, 0 wait: SET a 2 = +OK;");
    account_open(lone.account, &other, 0);
    must_tell(&lone, "clients 1 open, 0/s, 0 moved, 0 errors, 0 lost, 0 wait:  = ;");
    account_close(lone.account, &other, false);
    account_close(lone.account, &shop, true);
    must_tell(&lone, "shop 0 open, 0/s, 0 moved, 0 errors, 1 lost, 0 wait: SET a 2 = +OK;"
                     "clients 0 open, 0/s, 0 moved, 0 errors, 0 lost, 0 wait:  = ;");
    close_desk(&lone);
}

/* An error says more than a redirection, and that more than an answer; who waits says most. */
static void trouble_is_told_first(void)
{
    LoneNode lone = open_desk();
    Caller shop;
    account_open(lone.account, &shop, 1);
    ask(&lone, &shop, "SET a 1\r\n", "+OK\r\n");
    ask(&lone, &shop, "GET b\r\n", "-MOVED 3300 10.0.0.1:6379\r\n");
    ask(&lone, &shop, "GET c\r\n", "-CLUSTERDOWN The cluster is down\r\n");
    ask(&lone, &shop, "GET d\r\n", "-MOVED 11298 10.0.0.1:6379\r\n");
    must_tell(&lone, "clients 1 open, 4/s, 2 moved, 1 errors, 0 lost, 0 wait: GET c = -CLUSTERDOWN "
                     "The cluster is down;");
    ask(&lone, &shop, "GET e\r\n", NULL);
    must_tell(&lone, "clients 1 open, 0/s, 0 moved, 0 errors, 0 lost, 1 wait: GET e = ;");
    account_answer(lone.account, &shop, slice_of("$-1\r\n"));
    must_tell(&lone, "clients 1 open, 1/s, 0 moved, 0 errors, 0 lost, 0 wait: GET e = _;");
    account_close(lone.account, &shop, false);
    close_desk(&lone);
}

/* Many programs share the last place. */
static void names_beyond_the_sixth_are_clients(void)
{
    LoneNode lone = open_desk();
    Caller callers[9];
    for (uint32_t i = 0; i < 9; i++) {
        char request[] = "CLIENT SETNAME aaa\r\n";
        request[15] = (char)('a' + i);
        account_open(lone.account, &callers[i], 0);
        ask(&lone, &callers[i], request, "+OK\r\n");
    }
    fixture_run(&lone.fixture, SIM_SEC);
    account_tell(lone.account);
    const Trace *trace = sim_trace(lone.fixture.sim);
    TraceRecord record;
    uint32_t told = 0, shared = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        trace_get(trace, seq, &record);
        if (record.type != TRACE_REAL_CLIENTS) continue;
        told++;
        if (record.u.REAL_CLIENTS.program.size == 7) shared = record.u.REAL_CLIENTS.connections;
    }
    CU_ASSERT_EQUAL(told, 7);
    CU_ASSERT_EQUAL(shared, 3);
    for (uint32_t i = 0; i < 9; i++) account_close(lone.account, &callers[i], false);
    close_desk(&lone);
}

void test_account_suite(void)
{
    CU_pSuite suite = CU_add_suite("gateway: who the real clients are", NULL, NULL);
    CU_ADD_TEST(suite, replies_are_found_however_they_are_cut);
    CU_ADD_TEST(suite, a_program_is_called_as_its_clients_say);
    CU_ADD_TEST(suite, a_request_is_a_line);
    CU_ADD_TEST(suite, what_changes_is_told);
    CU_ADD_TEST(suite, trouble_is_told_first);
    CU_ADD_TEST(suite, names_beyond_the_sixth_are_clients);
}
