/* test_slotmove_replies.c -- atomic slot migration: every reply of Valkey 9 in
 * tests/real/fidelity/oracle/valkey9/atomic_replies.json is ours, row by row. */
#include "sim/base/array.h"
#include "tests/real/replay/slotmove.h"
#include "tests/real/replay/text.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_slotmove_replies_suite(void);

#define MOVE "CLUSTER MIGRATESLOTS SLOTSRANGE "

static void every_measured_reply_is_ours(void)
{
    ReplayResult result = slotmove_replay_replies();

    CU_ASSERT_EQUAL(result.rows, 84);
    CU_ASSERT_EQUAL(result.equal, result.rows);
}

/* Of several mistakes in a command, valkey-server 9.0.3 names this one. n0 owns slots 0 to 5460. */
static void the_first_mistake_is_named(void)
{
    static const char *const rows[][2] = {
        {MOVE "5 7000 16384 1 NODE n1", "Requested slots span multiple shards"},
        {MOVE "5 7000 6 7 NODE n1", "Requested slots span multiple shards"},
        {MOVE "5 6 16384 1 NODE n1", "Invalid or out of range slot"},
        {MOVE "7000 7001 16384 1 NODE n1", "Invalid or out of range slot"},
        {MOVE "7000 7001 n1", "Slots are not served by this node."},
        {MOVE "7000 7001", "Slots are not served by this node."},
        {MOVE "7000 7001 NODE", "Slots are not served by this node."},
        {MOVE "5 6 n1", "syntax error"},
        {MOVE "5 6 NODE n1 SLOTSRANGE 5 6 NODE XX", "Slot ranges in migrations overlap"},
        {MOVE "5 6 NODE n1 SLOTSRANGE 5 6 XX", "Slot ranges in migrations overlap"},
        {MOVE "5 6 NODE XX SLOTSRANGE 7000 6", "Invalid node name: XX"},
        {"CLUSTER SETSLOT 5 MIGRATING n1", NULL},
        {MOVE "6 6 NODE n1", "Slots are being manually migrated"},
        {"CLUSTER SETSLOT 7000 IMPORTING n1", NULL},
        {MOVE "6 6 NODE n1", "Slots are being manually imported"},
        {MOVE "FOO 6 6 NODE n1", "Slots are being manually imported"}};
    Replay replay = replay_open_with("atomic-slot-migration");
    uint32_t conn = replay_connect(&replay, 0);
    for (uint32_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char wanted[100];
        Text line = {0};
        replay_command(rows[i][0], &replay.names, &line);
        text_clear(&replay.got);
        replay_ask(&replay, conn, text_chars(&line), &replay.got);
        snprintf(wanted, sizeof(wanted), rows[i][1] ? "-ERR %s" : "+OK", rows[i][1]);
        if (strcmp(text_chars(&replay.got), wanted) != 0) CU_FAIL(rows[i][0]);
        text_deinit(&line);
    }
    replay_close(&replay);
}

/* A node without the rule, as 7.0.15, knows none of them. */
static void without_the_rule_there_is_no_such_command(void)
{
    static const char *const commands[] = {"MIGRATESLOTS", "GETSLOTMIGRATIONS",
                                           "CANCELSLOTMIGRATIONS", "SYNCSLOTS"};
    char wanted[100], line[100];
    Replay replay = replay_open();
    uint32_t conn = replay_connect(&replay, 0);
    for (uint32_t i = 0; i < ARRAY_LENGTH(commands); i++) {
        snprintf(line, sizeof(line), "CLUSTER %s 1 2 3", commands[i]);
        snprintf(wanted, sizeof(wanted), "-ERR unknown subcommand '%s'. Try CLUSTER HELP.",
                 commands[i]);
        text_clear(&replay.got);
        replay_ask(&replay, conn, line, &replay.got);
        CU_ASSERT_STRING_EQUAL(text_chars(&replay.got), wanted);
    }
    replay_close(&replay);
}

/* What Valkey 9.0.3 answers about the directives and commands that came with it; CONFIG GET in the order of names. */
static void directives_and_commands_come_with_the_rule(void)
{
    static const struct {
        const char *command, *reply;
    } rows[] = {
        {"CONFIG GET *slot-migration*", "[$cluster-slot-migration-log-max-len\x1f$1000\x1f"
                                        "$slot-migration-max-failover-repl-bytes\x1f$0]"},
        {"CONFIG GET cluster-manual-failover-timeout",
         "[$cluster-manual-failover-timeout\x1f$5000]"},
        {"CONFIG SET cluster-manual-failover-timeout 0",
         "-ERR CONFIG SET failed (possibly related to argument 'cluster-manual-failover-timeout') "
         "- argument must be between 1 and 2147483647 inclusive"},
        {"CONFIG SET slot-migration-max-failover-repl-bytes -1", "+OK"},
        {"CONFIG SET slot-migration-max-failover-repl-bytes -2",
         "-ERR CONFIG SET failed (possibly related to argument "
         "'slot-migration-max-failover-repl-bytes') - argument must be between -1 and "
         "9223372036854775807 inclusive"},
        {"CONFIG GET cluster-slot-migration-write-pause-timeout", "[]"},
        {"COMMAND LIST FILTERBY PATTERN cluster|*slotmigrations",
         "[$cluster|cancelslotmigrations\x1f$cluster|getslotmigrations]"},
        {"COMMAND INFO cluster|migrateslots cluster|migration",
         "[[$cluster|migrateslots\x1f:-4\x1f[+admin\x1f+stale\x1f+no_async_loading]\x1f:0\x1f:"
         "0\x1f:0"
         "\x1f[+@admin\x1f+@slow\x1f+@dangerous]\x1f[]\x1f[]\x1f[]]\x1f_]"},
    };
    Replay replay = replay_open_profile("valkey-9.1");
    uint32_t conn = replay_connect(&replay, 0);
    for (uint32_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        text_clear(&replay.got);
        replay_ask(&replay, conn, rows[i].command, &replay.got);
        CU_ASSERT_STRING_EQUAL(text_chars(&replay.got), rows[i].reply);
    }
    text_clear(&replay.got);
    replay_ask(&replay, conn, "ACL CAT dangerous", &replay.got);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&replay.got), "$cluster|migrateslots\x1f"));
    CU_ASSERT_PTR_NULL(strstr(text_chars(&replay.got), "$trimslots"));
    replay_close(&replay);
}

void test_slotmove_replies_suite(void)
{
    CU_pSuite suite = CU_add_suite("replies of atomic slot migration", NULL, NULL);
    CU_add_test(suite, "every_measured_reply_is_ours", every_measured_reply_is_ours);
    CU_add_test(suite, "the_first_mistake_is_named", the_first_mistake_is_named);
    CU_add_test(suite, "directives_and_commands_come_with_the_rule",
                directives_and_commands_come_with_the_rule);
    CU_add_test(suite, "without_the_rule_there_is_no_such_command",
                without_the_rule_there_is_no_such_command);
}
