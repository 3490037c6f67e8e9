/* test_key_table.c -- the order of the table of keys, on which expiry and eviction depend, against a plain model. */
#include "sim/base/text/format.h"
#include "sim/store/keyspace.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

#include <string.h>

static Slice name_of(uint32_t number, char *buffer, size_t size)
{
    /* Few hash tags, so that a bucket often has several keys of one slot. */
    return (Slice){buffer, (uint32_t)format_into(buffer, size, "{%u}%u", number % 7, number)};
}

/* Checks the order of a rebuilt table: keys go in slot by slot, each at the head of its bucket, and `newest` last. */
static void expect_rebuilt_by_slots(const Keyspace *keys, const Key *newest)
{
    uint32_t places = keyspace_places(keys);
    const Key **first = mem_alloc(NULL, places * sizeof(Key *));
    for (const Key *key = keyspace_next(keys, NULL); key; key = keyspace_next(keys, key)) {
        if (key == newest) continue;
        CU_ASSERT_PTR_EQUAL(key->table_next, first[key_hash(key) & (places - 1)]);
        first[key_hash(key) & (places - 1)] = key;
    }
    CU_ASSERT_PTR_EQUAL(newest->table_next, first[key_hash(newest) & (places - 1)]);
    first[key_hash(newest) & (places - 1)] = newest;
    for (uint32_t i = 0; i < places; i++) CU_ASSERT_PTR_EQUAL(keyspace_at_place(keys, i), first[i]);
    mem_free(NULL, first, places * sizeof(Key *));
}

static void a_grown_table_is_ordered_by_slots(void)
{
    char buffer[32];
    Keyspace *keys = keyspace_create(NULL);
    Rng rng = rng_derive(1, "keys", 0);
    for (uint32_t number = 0; keyspace_places(keys) < 8192; number++) {
        uint32_t places = keyspace_places(keys);

        const Key *added = keyspace_add(keys, name_of(number, buffer, sizeof(buffer)));

        if (keyspace_places(keys) != places) expect_rebuilt_by_slots(keys, added);
        Key *old =
            keyspace_find(keys, name_of(rng_below(&rng, number + 1), buffer, sizeof(buffer)));
        if (old && number % 3 == 0) keyspace_remove(keys, old);
    }
    keyspace_destroy(keys);
}

static void names_of_any_size_are_kept(void)
{
    char letters[300];
    Keyspace *keys = keyspace_create(NULL);
    memset(letters, 'k', sizeof(letters));

    for (uint32_t size = 0; size < sizeof(letters); size++)
        keyspace_add(keys, (Slice){letters, size});

    for (uint32_t size = 0; size < sizeof(letters); size++) {
        const Key *key = keyspace_find(keys, (Slice){letters, size});
        CU_ASSERT(key && slice_equal((Slice){key->name, key->size}, (Slice){letters, size}));
    }
    keyspace_destroy(keys);
}

void test_key_table_suite(void);
void test_key_table_suite(void)
{
    CU_pSuite suite = CU_add_suite("key_table", NULL, NULL);
    CU_ADD_TEST(suite, a_grown_table_is_ordered_by_slots);
    CU_ADD_TEST(suite, names_of_any_size_are_kept);
}
