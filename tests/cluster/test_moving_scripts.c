/* test_moving_scripts.c -- scripts while the slot of their keys moves (protocol.md §1.7, §9.4). Job
 * queues name only some of the keys that their scripts use. All replies are those of redis-server
 * 7.0.15. */
#include "tests/support/dialog.h"
#include "tests/support/listener.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_moving_scripts_suite(void);

#define ASK       "-ASK 5061 10.0.0.2:6379"
#define MOVED     "-MOVED 5061 10.0.0.1:6379"
#define NOT_LOCAL "-ERR Script attempted to access a non local key in a cluster node"
#define TRYAGAIN  "-TRYAGAIN Multiple keys request during rehashing of slot"

/* A script that reads one key and names others: what the old owner answers, the new one, and the new
 * one after ASKING. */
static const struct {
    const char *reads, *names, *source, *target, *asking;
} rows[] = {
    {"{bar}gone", "1 {bar}gone", ASK, MOVED, "x"},
    {"{bar}here", "1 {bar}here", "x", MOVED, "$-1"},
    {"{bar}none", "1 {bar}none", ASK, MOVED, "$-1"},
    {"{bar}gone", "1 {bar}here", NOT_LOCAL, MOVED, "x"},
    {"{bar}none", "1 {bar}here", NOT_LOCAL, MOVED, "$-1"},
    {"{bar}here", "1 {bar}gone", ASK, MOVED, "$-1"},
    {"{bar}gone", "0", NOT_LOCAL, NOT_LOCAL, "x"},
    {"{bar}here", "0", "x", NOT_LOCAL, "$-1"},
    {"{bar}here", "2 {bar}here {bar}gone", TRYAGAIN, MOVED, TRYAGAIN},
    {"foo", "1 {bar}here", NOT_LOCAL, MOVED, NOT_LOCAL},
};

/* The first key is there, the second has gone to n2 already. */
static void open_slot(Fixture *fixture)
{
    const char *source = sim_node_id(fixture->sim, sim_host_node(fixture->sim, 0));
    const char *target = sim_node_id(fixture->sim, sim_host_node(fixture->sim, 1));
    dialog_expect(fixture, 0, "MSET {bar}here x {bar}gone x", "+OK");
    CU_ASSERT_STRING_EQUAL(fixture_call(fixture, 1, "CLUSTER SETSLOT 5061 IMPORTING %s", source),
                           "+OK");
    CU_ASSERT_STRING_EQUAL(fixture_call(fixture, 0, "CLUSTER SETSLOT 5061 MIGRATING %s", target),
                           "+OK");
    dialog_expect(fixture, 0, "MIGRATE 10.0.0.2 6379 {bar}gone 0 5000", "+OK");
}

static void scripts_see_only_the_keys_of_their_node(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    open_slot(&fixture);
    Listener source = listener_open(&fixture, 0), target = listener_open(&fixture, 1);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char line[160];
        snprintf(line, sizeof(line), "EVAL \"return redis.pcall('get', '%s')\" %s", rows[i].reads,
                 rows[i].names);
        listener_say(&source, line);
        EXPECT_TEXT_IN(line, listener_heard(&source), rows[i].source);
        listener_say(&target, line);
        EXPECT_TEXT_IN(line, listener_heard(&target), rows[i].target);
        listener_say(&target, "ASKING");
        CU_ASSERT_STRING_EQUAL(listener_heard(&target), "+OK");
        listener_say(&target, line);
        EXPECT_TEXT_IN(line, listener_heard(&target), rows[i].asking);
    }
    listener_close(&source);
    listener_close(&target);
    fixture_close(&fixture);
}

void test_moving_scripts_suite(void)
{
    CU_pSuite suite =
        CU_add_suite("moving scripts: a slot moves, and scripts use its keys", NULL, NULL);
    CU_add_test(suite, "scripts see only the keys of their node",
                scripts_see_only_the_keys_of_their_node);
}
