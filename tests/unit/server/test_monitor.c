/* test_monitor.c -- what a client in MONITOR sees, as redis-server 7.0.15 shows it. */
#include "tests/support/dialog.h"
#include "tests/support/listener.h"

#include <CUnit/CUnit.h>
#include <string.h>

void test_monitor_suite(void);

/* Without times and addresses of clients: "+1700000060.000123 [0 10.0.0.9:50123] "PING"" is [0] "PING". */
static void append_plain(Text *out, const char *heard)
{
    for (const char *at = heard; *at; at++) {
        if (*at == '+' && strstr(at, " [0 ") == at + 18) at += 19;
        text_append_bytes(out, at, 1);
        if (strncmp(at, "[0 10.", 6) != 0) continue;
        text_append(out, "0");
        at = strchr(at, ']') - 1;
    }
}

static void expect_shown(Listener *listener, const char *line, const char *want)
{
    Text plain = {0};
    append_plain(&plain, listener_heard(listener));
    EXPECT_TEXT_IN(line, text_chars(&plain), want);
    text_deinit(&plain);
}

static void requests_are_shown(void)
{
    static const struct {
        const char *line, *shown;
    } rows[] = {
        {"SET bar \"a \\\"b\\\\\\n\\x01\"", "[0] \"SET\" \"bar\" \"a \\\"b\\\\\\n\\x01\""},
        {"get bar", "[0] \"get\" \"bar\""},
        {"SET bar", ""},
        {"GET foo", ""}, /* MOVED */
        {"CONFIG GET port", ""},
        {"AUTH secret", "[0] \"AUTH\" \"(redacted)\""},
        {"HELLO 2 AUTH default secret",
         "[0] \"HELLO\" \"2\" \"AUTH\" \"(redacted)\" \"(redacted)\""},
        {"EVAL \"return redis.call('GET', KEYS[1])\" 1 bar",
         "[0] \"EVAL\" \"return redis.call('GET', KEYS[1])\" \"1\" \"bar\" [0 lua] \"GET\" "
         "\"bar\""},
    };
    Fixture fixture = dialog_open(7, 0, 5000);
    Listener listener = listener_open(&fixture, 0);
    listener_say(&listener, "MONITOR");
    expect_shown(&listener, "MONITOR", "+OK");
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        fixture_call(&fixture, 0, "%s", rows[i].line);
        expect_shown(&listener, rows[i].line, rows[i].shown);
    }
    listener_close(&listener);
    fixture_close(&fixture);
}

/* What a transaction holds is shown when it is executed, and what waits for a key once. */
static void requests_are_shown_when_they_are_executed(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    Listener listener = listener_open(&fixture, 0);
    uint32_t conn = fixture_connect(&fixture, 0);
    listener_say(&listener, "MONITOR");
    listener_heard(&listener);

    fixture_conn_call(&fixture, conn, "MULTI");
    fixture_conn_call(&fixture, conn, "PING");
    expect_shown(&listener, "MULTI", "[0] \"MULTI\"");
    fixture_conn_call(&fixture, conn, "EXEC");
    expect_shown(&listener, "EXEC", "[0] \"PING\" [0] \"EXEC\"");

    fixture_conn_call(&fixture, conn, "MULTI");
    fixture_conn_call(&fixture, conn, "EVAL 'for i = 1, 4e7 do end' 0");
    fixture_conn_call(&fixture, conn, "PING");
    fixture_conn_call(&fixture, conn, "EXEC");
    expect_shown(&listener, "EXEC of a long script",
                 "[0] \"MULTI\" [0] \"EVAL\" \"for i = 1, 4e7 do end\" \"0\" [0] \"PING\" "
                 "[0] \"EXEC\"");

    Command pop = {.kind = CMD_CONN_CALL, .host = HOST_NONE, .text = slice_of("BLPOP bar 0")};
    pop.u.number = conn;
    fixture_submit(&fixture, &pop);
    expect_shown(&listener, "BLPOP", "[0] \"BLPOP\" \"bar\" \"0\"");
    fixture_call(&fixture, 0, "LPUSH bar 1");
    expect_shown(&listener, "LPUSH", "[0] \"LPUSH\" \"bar\" \"1\"");
    dialog_expect(&fixture, 0, "EXISTS bar", ":0");
    listener_close(&listener);
    fixture_close(&fixture);
}

static void reset_and_quit_end_it(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    Listener listener = listener_open(&fixture, 0);
    listener_say(&listener, "MONITOR");
    listener_heard(&listener);
    listener_say(&listener, "PING");
    expect_shown(&listener, "PING", "+PONG [0] \"PING\"");
    listener_say(&listener, "GET bar");
    expect_shown(&listener, "GET bar", "-ERR Replica can't interact with the keyspace");
    listener_say(&listener, "RESET");
    expect_shown(&listener, "RESET", "+RESET");
    fixture_call(&fixture, 0, "PING");
    listener_say(&listener, "GET bar");
    expect_shown(&listener, "GET bar", "$-1");
    listener_say(&listener, "MONITOR");
    listener_say(&listener, "QUIT");
    expect_shown(&listener, "QUIT", "+OK +OK");
    CU_ASSERT_TRUE(listener.has_ended);
    fixture_call(&fixture, 0, "PING");
    listener_close(&listener);
    fixture_close(&fixture);
}

void test_monitor_suite(void)
{
    CU_pSuite suite = CU_add_suite("MONITOR", NULL, NULL);
    CU_add_test(suite, "requests are shown", requests_are_shown);
    CU_add_test(suite, "when they are executed", requests_are_shown_when_they_are_executed);
    CU_add_test(suite, "RESET and QUIT end it", reset_and_quit_end_it);
}
