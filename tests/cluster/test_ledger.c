/* test_ledger.c -- which acknowledged writes the ledger calls lost, and why (protocol.md §10.5). */
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

void test_ledger_suite(void);

static void expect_well(const char *source)
{
    ScriptRun run = script_run_whole(source, 1);
    CU_ASSERT_TRUE(script_is_well(&run));
    script_run_close(&run);
}

static void a_refused_deletion_explains_no_loss(void)
{
    expect_well(
        "local c = cluster { primaries = 3, node_timeout = '60s', formed = true }\n"
        "local writer = c:client { name = 'writer', keys = '{06S}:{1..1}', limit = 1 }\n"
        "wait '1s' c.n1:kill()\n"
        "local eraser = c:client { name = 'eraser', keys = '{06S}:{1..1}', limit = 1,\n"
        "                          mix = { del = 1 }, several = 1 }\n"
        "wait '3s' c.n1:restart() wait '4s'\n"
        "expect(writer.acked == 1 and eraser.failed == 1 and eraser.unknown == 0, 'refused')\n"
        "local book = c:ledger()\n"
        "expect(book.lost == 1 and book.by_window[8] == 1, '%d lost', book.lost)");
}

/* Loss window 9 of §10.5: the replica that has the writes may not take over, so the one that lacks them does. */
static void a_replica_that_was_behind_is_the_reason(void)
{
    expect_well(
        "local c = cluster { primaries = 3, replicas = 2, node_timeout = '2s', formed = true }\n"
        "local replicas = {}\n"
        "for _, each in ipairs(c.nodes) do\n"
        "  if each:primary() == c.n1 then replicas[#replicas + 1] = each end\n"
        "end\n"
        "local behind, ahead = replicas[1], replicas[2]\n"
        "ahead:call 'CONFIG SET cluster-replica-no-failover yes'\n"
        "wait '1s' cut({ c.n1 }, { behind })\n"
        "c:client { name = 'shop', keys = '{06S}:{1..5}', in_order = true, limit = 5 }\n"
        "wait '500ms' c.n1:kill() wait '10s'\n"
        "expect(c:owner(0) == behind, 'the replica without the writes has won')\n"
        "local book = c:ledger()\n"
        "expect(book.lost == 5 and book.by_window[9] == 5, '%d by rank', book.by_window[9])");
}

void test_ledger_suite(void)
{
    CU_pSuite suite = CU_add_suite("ledger", NULL, NULL);
    CU_add_test(suite, "a refused deletion explains no loss", a_refused_deletion_explains_no_loss);
    CU_add_test(suite, "a replica that was behind is the reason",
                a_replica_that_was_behind_is_the_reason);
}
