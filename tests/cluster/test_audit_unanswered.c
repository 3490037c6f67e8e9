/* test_audit_unanswered.c -- writes without a reply or a confirmation, and their retries (audit_unanswered.h). */
#include "sim/base/hash/sha1.h"
#include "sim/world/audit/audit_unanswered.h"
#include "tests/support/real_client.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_audit_unanswered_suite(void);

#define SLOT_OF_B   3300
#define SCRIPT(lua) "EVAL \"" lua "\" 1 b\n"

static Fixture open_cluster(void)
{
    FixtureConfig config = real_config(1, 1);
    return real_open(&config);
}

static void drop_reply(Fixture *fixture)
{
    fixture_submit(fixture, &(Command){.kind = CMD_DROP_REPLY, .host = 0, .u.number = 1});
}

static void lose_reply(Fixture *fixture, const char *lines)
{
    drop_reply(fixture);
    real_talk(fixture, 0, lines, NULL);
}

static void time_out(Fixture *fixture, const char *lines)
{
    uint32_t conn = real_connect(fixture, 0);
    real_send(fixture, conn, lines);
    real_receive(fixture, conn, 50 * SIM_MS, NULL);
    real_close(fixture, conn);
}

/* `want` has the request and the result of each write; "?" marks an ambiguous one. */
static void expect_results(const Fixture *fixture, const char *want)
{
    static const char *const names[UNANSWERED_RESULT_COUNT] = {
        "not executed", "no change", "discarded", "applied", "idempotent", "duplicated"};
    UnansweredWrites writes = {0};
    Text got = {0};
    CU_ASSERT_EQUAL(sim_audit_unanswered(fixture->sim, &writes), 0);
    for (uint32_t i = 0; i < writes.count; i++)
        text_append(&got, "%s%s: %s%s", i > 0 ? ", " : "", writes.items[i].request,
                    names[writes.items[i].result], writes.items[i].is_ambiguous ? "?" : "");
    if (strcmp(text_chars(&got), want) != 0)
        printf("got \"%s\", want \"%s\"\n", text_chars(&got), want);
    CU_ASSERT_STRING_EQUAL(text_chars(&got), want);
    text_deinit(&got);
    array_deinit(NULL, &writes);
}

/* DEBUG DIGEST-VALUE confirms each row: exactly the retries that count as duplicated change the value. */
static void a_duplicate_is_a_retry_that_changes_the_value(void)
{
    static const struct {
        const char *before, *request, *want;
    } rows[] = {{"PING\n", "INCR b\n", "INCR b: duplicated"},
                {"INCR b\n", "INCR b\n", "INCR b: duplicated?"},
                {"PING\n", "INCR b\nINCR b\n", "INCR b: duplicated?, INCR b: duplicated?"},
                {"PING\n", "LPUSH b 1\n", "LPUSH b: duplicated"},
                {"RPUSH b 1 2\n", "LPOP b\n", "LPOP b: duplicated"},
                {"PING\n", "LPOP b\n", "LPOP b: no change"},
                {"SET b x\n", "INCR b\n", "INCR b: not executed"},
                {"PING\n", "GET b\n", ""},
                {"PING\n", "SET b 1 EX 9\n", "SET b: idempotent"},
                {"PING\n", "SADD b 1\n", "SADD b: idempotent"},
                {"PING\n", "HSET b f 1\n", "HSET b: idempotent"},
                {"PING\n", "ZADD b 1 incr\n", "ZADD b: idempotent"},
                {"PING\n", "ZADD b INCR 1 m\n", "ZADD b: duplicated"},
                {"PING\n", "BITFIELD b INCRBY u8 0 1\n", "BITFIELD b: duplicated"},
                {"PING\n", "XADD b * f 1\n", "XADD b: duplicated"},
                {"PING\n", "XADD b 1 f 1\n", "XADD b: applied"},
                {"PING\n", "MULTI\nINCR b\nEXPIRE b 9\nEXEC\n", "EXEC b: duplicated"},
                {"PING\n", "MULTI\nDEL b\nRPUSH b 1\nEXEC\n", "EXEC b: idempotent"},
                {"PING\n", "MULTI\nGET b\nEXEC\n", ""},
                {"PING\n", SCRIPT("redis.call('incr', 'b') error('no')"), "EVAL b: duplicated"},
                {"SET b 1\n", SCRIPT("redis.call('set', 'b', redis.call('get', 'b') + 1)"),
                 "EVAL b: duplicated"},
                {"PING\n", SCRIPT("redis.call('sadd', '{b}2', 1) redis.call('set', 'b', 1)"),
                 "EVAL b: idempotent"},
                {"PING\n",
                 SCRIPT("if redis.call('sadd', '{b}2', 1) == 1 then redis.call('incr', 'b') end"),
                 "EVAL b: idempotent"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char once[80];
        Fixture fixture = open_cluster();
        real_talk(&fixture, 0, rows[i].before, NULL);
        lose_reply(&fixture, rows[i].request);
        snprintf(once, sizeof(once), "%s", fixture_call(&fixture, 0, "DEBUG DIGEST-VALUE b"));

        real_talk(&fixture, 1, rows[i].request, NULL); /* the wrong node: MOVED */
        real_talk(&fixture, 0, rows[i].request, NULL);

        expect_results(&fixture, rows[i].want);
        bool has_changed = strcmp(once, fixture_call(&fixture, 0, "DEBUG DIGEST-VALUE b")) != 0;
        CU_ASSERT_EQUAL(has_changed, strstr(rows[i].want, "duplicated") != NULL);
        fixture_close(&fixture);
    }
}

static void eval_repeats_evalsha(void)
{
    char hex[SHA1_HEX_SIZE + 1], line[80];
    Fixture fixture = open_cluster();
    sha1_hex(slice_of("redis.call('incr', 'b')"), hex);
    snprintf(line, sizeof(line), "EVALSHA %s 1 b\n", hex);
    real_talk(&fixture, 0, "SCRIPT LOAD \"redis.call('incr', 'b')\"\n", NULL);
    lose_reply(&fixture, line);

    real_talk(&fixture, 0, SCRIPT("redis.call('decr', 'b')"), NULL);
    expect_results(&fixture, "EVALSHA b: applied");
    real_talk(&fixture, 0, SCRIPT("redis.call('incr', 'b')"), NULL);
    expect_results(&fixture, "EVALSHA b: duplicated");
    fixture_close(&fixture);
}

static void other_programs_and_late_requests_are_no_retries(void)
{
    Fixture fixture = open_cluster();
    lose_reply(&fixture, "INCR b\n");

    fixture_submit(&fixture, &(Command){.kind = CMD_GATE_SEND,
                                        .host = HOST_NONE,
                                        .u.number = real_connect(&fixture, 0),
                                        .text = slice_of("INCR b\n"),
                                        .text2 = slice_of("other")});
    fixture_run(&fixture, 61 * SIM_SEC);
    real_talk(&fixture, 0, "INCR b\n", NULL);

    expect_results(&fixture, "INCR b: applied?");
    fixture_close(&fixture);
}

static void a_frozen_node_executes_abandoned_writes(void)
{
    Fixture fixture = open_cluster();
    fixture_command(&fixture, CMD_FREEZE, 0);
    time_out(&fixture, "INCR b\n");
    time_out(&fixture, "INCR b\n");
    expect_results(&fixture, "INCR b: not executed, INCR b: not executed");

    fixture_command(&fixture, CMD_THAW, 0);
    real_talk(&fixture, 0, "INCR b\n", NULL);

    expect_results(&fixture, "INCR b: duplicated, INCR b: duplicated");
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "INCRBY b 0"), ":3");
    fixture_close(&fixture);
}

static void a_blocked_pop_is_followed(void)
{
    Fixture fixture = open_cluster();
    uint32_t conn = real_connect(&fixture, 0);
    real_send(&fixture, conn, "BLPOP b 0\n");
    fixture_run(&fixture, SIM_MS);
    drop_reply(&fixture);
    fixture_call(&fixture, 0, "RPUSH b 1 2");
    real_receive(&fixture, conn, SIM_MS, NULL);

    expect_results(&fixture, "BLPOP b: applied");
    fixture_close(&fixture);
}

static void a_discarded_execution_is_no_duplicate(void)
{
    Fixture fixture = open_cluster();
    lose_reply(&fixture, "INCR {b}1\nINCR {b}2\n");
    fixture_fault(&fixture, 1, 62, (NetRule){.cut = true});
    lose_reply(&fixture, "INCR {b}3\nINCR {b}4\n");
    real_talk(&fixture, 0, "INCR {b}2\nDEL {b}4\n", NULL);
    fixture_run(&fixture, 4 * SIM_SEC);

    real_talk(&fixture, sim_owner(fixture.sim, SLOT_OF_B),
              "INCR {b}1\nINCR {b}3\nINCR {b}4\nDEL {b}1\n", NULL);

    for (uint32_t round = 0; round < 2;
         round++) { /* round 1 comes after deleted keys are forgotten */
        expect_results(&fixture, "INCR {b}1: duplicated, INCR {b}2: applied, INCR {b}3: discarded, "
                                 "INCR {b}4: discarded");
        for (uint32_t i = 0; i < 1100; i++) real_talk(&fixture, 1, "INCR c\nINCR c\n", NULL);
    }
    fixture_close(&fixture);
}

static void a_transaction_is_one_error(void)
{
    ClientReport report;
    Fixture fixture = open_cluster();
    lose_reply(&fixture, "MULTI\nGET b\nINCR b\nEXPIRE b 9\nEXEC\nGET b\n");

    const ReportedClient *app = real_report(&fixture, &report);

    CU_ASSERT_FATAL(app->error_count == 2 && app->errors.items[0].unknown == 1);
    CU_ASSERT_STRING_EQUAL(text_chars(&app->errors.items[0].request), "INCR b");
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void a_wait_without_a_reply_confirms_nothing(void)
{
    ClientReport report;
    Fixture fixture = open_cluster();
    fixture_fault(&fixture, 1, 62, (NetRule){.cut = true});
    real_talk(&fixture, 0, "INCR b\n", NULL);
    time_out(&fixture, "INCR b\nWAIT 1 0\n");
    uint32_t conn = real_connect(&fixture, 0);
    real_send(&fixture, conn, "INCR b\nWAIT 1 0\n");
    fixture_run(&fixture, 50 * SIM_MS);
    fixture_kill(&fixture, 0, false);
    real_receive(&fixture, conn, 4 * SIM_SEC, NULL);

    const ReportedClient *app = real_report(&fixture, &report);

    CU_ASSERT_FATAL(app->losses.count == 1);
    CU_ASSERT_TRUE(app->losses.items[0].count == 3 && app->losses.items[0].unconfirmed == 2);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void the_list_is_bounded(void)
{
    UnansweredWrites writes = {0};
    Text lines = {0};
    Fixture fixture = open_cluster();
    for (uint32_t i = 0; i < UNANSWERED_MAX + 5; i++) text_append(&lines, "INCR b\n");
    fixture_command(&fixture, CMD_FREEZE, 0);

    time_out(&fixture, lines.chars);

    CU_ASSERT_EQUAL(sim_audit_unanswered(fixture.sim, &writes), 5);
    CU_ASSERT_EQUAL(writes.count, UNANSWERED_MAX);
    array_deinit(NULL, &writes);
    text_deinit(&lines);
    fixture_close(&fixture);
}

void test_audit_unanswered_suite(void)
{
    CU_pSuite suite = CU_add_suite("audit_unanswered", NULL, NULL);
    CU_add_test(suite, "a duplicate is a retry that changes the value",
                a_duplicate_is_a_retry_that_changes_the_value);
    CU_add_test(suite, "eval repeats evalsha", eval_repeats_evalsha);
    CU_add_test(suite, "other programs and late requests are no retries",
                other_programs_and_late_requests_are_no_retries);
    CU_add_test(suite, "a frozen node executes abandoned writes",
                a_frozen_node_executes_abandoned_writes);
    CU_add_test(suite, "a blocked pop is followed", a_blocked_pop_is_followed);
    CU_add_test(suite, "a discarded execution is no duplicate",
                a_discarded_execution_is_no_duplicate);
    CU_add_test(suite, "a transaction is one error", a_transaction_is_one_error);
    CU_add_test(suite, "a wait without a reply confirms nothing",
                a_wait_without_a_reply_confirms_nothing);
    CU_add_test(suite, "the list is bounded", the_list_is_bounded);
}
