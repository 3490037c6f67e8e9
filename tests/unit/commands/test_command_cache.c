/* test_command_cache.c -- the command lookup cache against command_resolve, and command_key_count against
 * command_keys. */
#include "sim/base/rng.h"
#include "sim/commands/command_cache.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

static Slice draw_word(Rng *rng)
{
    static const char *const words[] = {"SET",    "set",    "sit",    "GET",     "getex",
                                        "CONFIG", "config", "client", "CLUSTER", "cluster|info",
                                        "info",   "INFO",   "SLOTS",  "SETSLOT", "config|get",
                                        "acl",    "cat",    "help",   "object",  "",
                                        "xinfo",  "stream", "ping",   "eval",    "acl|cat",
                                        "|",      "clu",    "MSET",   "command", "count"};
    if (rng_below(rng, 40) == 0) return (Slice){"set\0", 4};
    return slice_of(words[rng_below(rng, ARRAY_LENGTH(words))]);
}

static void the_cache_resolves_as_the_table_does(void)
{
    CommandCache cache = {0};
    Rng rng = rng_derive(1, "commands", 0);
    for (uint32_t i = 0; i < 50000; i++) {
        Slice argv[2];
        argv[0] = draw_word(&rng);
        argv[1] = draw_word(&rng);
        uint32_t argc = rng_below(&rng, 8) == 0 ? 1 : 2;

        CU_ASSERT_PTR_EQUAL(command_cache_resolve(&cache, argv, argc), command_resolve(argv, argc));
    }
}

static void keys_are_counted_as_they_are_listed(void)
{
    Slice argv[8];
    KeyPositions keys = {0};
    for (uint32_t i = 0; i < ARRAY_LENGTH(argv); i++) argv[i] = slice_of("2");
    for (const CommandRow *row = command_rows; row < command_rows + COMMAND_COUNT; row++) {
        for (uint32_t argc = 1; argc <= ARRAY_LENGTH(argv); argc++) {
            command_keys(row, argv, argc, &keys, NULL);
            EXPECT_EQ_IN(row->name, command_key_count(row, argv, argc, NULL), keys.count);
        }
    }
    array_deinit(NULL, &keys);
}

void test_command_cache_suite(void);
void test_command_cache_suite(void)
{
    CU_pSuite suite = CU_add_suite("command_cache", NULL, NULL);
    CU_ADD_TEST(suite, the_cache_resolves_as_the_table_does);
    CU_ADD_TEST(suite, keys_are_counted_as_they_are_listed);
}
