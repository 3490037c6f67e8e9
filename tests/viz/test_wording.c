/* test_wording.c -- the Commands tab does not depend on how a scenario spells its commands. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"

#include <CUnit/CUnit.h>

void test_wording_suite(void);

#define CLUSTER "local c = cluster { primaries = 3, replicas = 0, formed = true }\n"
#define MIGRATION(spelling)                                                                        \
    CLUSTER "local spell = string." spelling "\n"                                                  \
            "c.n1:call('SET', '{06S}a', 'v') c.n1:call('SET', '{06S}b', 'v') wait '1s'\n"          \
            "c.n2:call(spell 'cluster setslot 0 importing ' .. c.n1:id())\n"                       \
            "c.n1:call(spell 'cluster setslot 0 migrating ' .. c.n2:id())\n"                       \
            "c.n1:call(spell 'cluster getkeysinslot 0 9')\n"                                       \
            "c.n1:call(spell 'migrate', c.n2.ip, c.n2.port, '{06S}a', 0, 1000)\n"                  \
            "wait '2s'\n"

/* How often the frame at 2 s contains a text. */
static uint32_t count_in(const char *source, const char *text)
{
    Bench bench;
    bench_open_at(&bench, source, 2 * SIM_SEC);
    run_show_panel(&bench.app, DOCK_COMMANDS);
    frame(&bench);
    uint32_t count = draw_occurs(&bench.app.list, text);
    bench_close(&bench);
    return count;
}

static void commands_count_in_any_case(void)
{
    static const char *const texts[] = {"{06S}a", "\"2 keys\"", "\"OK\""};
    for (size_t i = 0; i < ARRAY_LENGTH(texts); i++) {
        uint32_t count = count_in(MIGRATION("upper"), texts[i]);
        CU_ASSERT_TRUE(count > 0);
        CU_ASSERT_EQUAL(count_in(MIGRATION("lower"), texts[i]), count);
    }
}

void test_wording_suite(void)
{
    CU_pSuite suite = CU_add_suite("wording", NULL, NULL);
    CU_add_test(suite, "commands count in any case", commands_count_in_any_case);
}
