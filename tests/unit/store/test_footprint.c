/* test_footprint.c -- the memory of keys is near that of real servers (tests/real/calibrate/memory.txt). */
#include "tests/support/dialog.h"

#include "sim/store/keyspace.h"
#include "sim/store/types/list.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_footprint_suite(void);

#define TOLERANCE_PERCENT 15
#define SPREAD_KEYS       4000 /* as in memory.py, because the number of slots in use matters */

typedef struct Measurement {
    long bytes[4]; /* used_memory and MEMORY USAGE of Redis, then of Valkey */
    char prefix[4];
    long elements;
    const char *arguments;
} Measurement;

static Measurement read_measurement(char *line)
{
    Measurement row = {.elements = 0};
    line[strcspn(line, "\n")] = '\0';
    for (size_t i = 0; i < ARRAY_LENGTH(row.bytes); i++) row.bytes[i] = strtol(line, &line, 10);
    line += strspn(line, " ");
    memcpy(row.prefix, line, sizeof(row.prefix) - 1);
    row.elements = strtol(line + sizeof(row.prefix) - 1, &line, 10);
    row.arguments = line;
    return row;
}

static long number_after(const char *text, const char *label)
{
    const char *at = strstr(text, label);
    return at ? strtol(at + strlen(label), NULL, 10) : -1;
}

static long used_memory(Fixture *fixture)
{
    return number_after(fixture_call(fixture, 0, "INFO memory"), "used_memory:");
}

static void expect_near(const Measurement *row, size_t column, long got)
{
    long want = row->bytes[column];
    bool is_near = labs(got - want) * 100 <= want * TOLERANCE_PERCENT;
    if (!is_near)
        printf("\n%ld x%s, column %zu: %ld bytes, not %ld", row->elements, row->arguments,
               column + 1, got, want);
    CU_ASSERT_TRUE(is_near);
}

static void compare_row(Fixture *fixture, const Measurement *row, size_t column)
{
    bool is_spread = row->prefix[0] != '{';
    long keys = is_spread ? SPREAD_KEYS : 1;
    fixture_call(fixture, 0, "FLUSHALL");
    fixture_call(fixture, 0, "SET {a}first 1 EX 9999"); /* so that the slot has its tables */
    long before = used_memory(fixture);
    fixture_call(
        fixture, 0,
        "EVAL \"local function text(n) return string.rep('v', n) end for i = 1, %ld do "
        "local key = string.format('%skey:%%06d', i) for j = 1, %ld do redis.call(%s) end end\" 0",
        keys, row->prefix, row->elements, row->arguments);

    expect_near(row, column, (used_memory(fixture) - before) / keys);
    expect_near(
        row, column + 1,
        number_after(fixture_call(fixture, 0, "MEMORY USAGE %skey:000001", row->prefix), ":"));
}

static void compare_profile(const char *profile, size_t column)
{
    char line[256];
    uint32_t rows = 0;
    FILE *file = fopen("tests/real/calibrate/memory.txt", "r");
    CU_ASSERT_PTR_NOT_NULL(file);
    if (!file) return;
    FixtureConfig config = fixture_config(1, 1, 0, 5000);
    fixture_choose_profile(&config, profile);
    Fixture fixture = fixture_open(&config);
    fixture_call(&fixture, 0, "CLUSTER ADDSLOTSRANGE 0 16383");
    fixture_run(&fixture, 3 * SIM_SEC);
    while (fgets(line, sizeof(line), file)) {
        if (line[0] == '#') continue;
        Measurement row = read_measurement(line);
        compare_row(&fixture, &row, column);
        rows++;
    }
    CU_ASSERT_TRUE(rows >= 40);
    fixture_close(&fixture);
    fclose(file);
}

static void keys_take_as_much_memory_as_measured(void)
{
    compare_profile("redis-8.6", 0);
    compare_profile("valkey-9.1", 2);
}

/* With its header, such an element does not quite fit into a node of a list. */
static void elements_as_large_as_a_list_node_are_counted(void)
{
    Keyspace *keys = keyspace_create(NULL);
    static const char element[LIST_NODE_BYTES - 10] = {0};
    keyspace_set_limits(keys, &(ValueLimits){.version = FAMILY_VALKEY});
    Key *key = keyspace_add(keys, slice_of("list"));
    key->value = value_create(NULL, VALUE_LIST);

    for (int i = 0; i < 2; i++)
        list_push(key->value.u.list, LIST_TAIL, (Slice){element, sizeof(element)}, NULL);
    keyspace_touch(keys, key);

    CU_ASSERT_TRUE(keyspace_memory(keys) > 2 * sizeof(element));
    keyspace_destroy(keys);
}

void test_footprint_suite(void)
{
    CU_pSuite suite = CU_add_suite("footprint", NULL, NULL);
    CU_ADD_TEST(suite, keys_take_as_much_memory_as_measured);
    CU_ADD_TEST(suite, elements_as_large_as_a_list_node_are_counted);
}
