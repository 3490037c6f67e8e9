/* test_conditions.c -- what the run screen says about servers that run but do not serve, and about their clients. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"

#include <CUnit/CUnit.h>
#include <stdio.h>

void test_conditions_suite(void);

#define CLUSTER  "local c = cluster { primaries = 3, replicas = 1, formed = true } wait '1s' "
#define TAKEOVER "isolate(c.n1) c.n5:failover { takeover = true } wait '9s'"

static void frames_say_what_requests_get(void)
{
    static const struct {
        const char *script, *said, *not_said;
    } rows[] = {
        {CLUSTER "wait '9s'", "0–5460", "paused"},
        {CLUSTER "c.n1:call 'CLIENT PAUSE 9000' wait '9s'", "paused by n1", "refused"},
        {CLUSTER "c.n1:call 'CONFIG SET maxmemory 1' wait '9s'", "out of memory", "no reply"},
        {CLUSTER "c.n1:call 'DEBUG SLEEP 9' wait '9s'", "no reply", "refused"},
        {CLUSTER "c.n1:kill() wait '9s'", "0–5460", "no reply"},
        {CLUSTER TAKEOVER, "still accepts writes", "refuses writes"},
        {CLUSTER "c.n1:call 'CONFIG SET min-replicas-to-write 2' " TAKEOVER, "Cut off",
         "still accepts writes"},
        {CLUSTER "link(c.n1, { c.n2, c.n3, c.n4, c.n5, c.n6 }, { loss = '100%' }) wait '9s'",
         "Cut off", "0–5460"},
        {CLUSTER
         "c:client { policy = 'ioredis' } wait '1s' c.n1:call 'CLIENT PAUSE 9000' wait '9s'",
         "paused by n1", "refused"},
        {CLUSTER "node {} wait '9s'", "1 new node", "refused"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Bench bench;
        bench_open_at(&bench, rows[i].script, 5 * SIM_SEC);
        frame(&bench);
        bool is_right = draw_occurs(&bench.app.list, rows[i].said) > 0 &&
                        draw_occurs(&bench.app.list, rows[i].not_said) == 0;
        if (!is_right)
            printf("expected \"%s\" and not \"%s\": %s\n", rows[i].said, rows[i].not_said,
                   rows[i].script);
        CU_ASSERT_TRUE(is_right);
        bench_close(&bench);
    }
}

void test_conditions_suite(void)
{
    CU_pSuite suite = CU_add_suite("conditions of servers", NULL, NULL);
    CU_add_test(suite, "frames say what requests get", frames_say_what_requests_get);
}
