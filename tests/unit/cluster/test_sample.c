/* test_sample.c -- random draws from the table of records (protocol.md §3.5, §3.6 step 3, §17.1).
 */
#include "tests/support/bus_pump.h"

#include "sim/cluster/handshake.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/fast/sample_block.h"

#include <CUnit/CUnit.h>

void test_sample_suite(void);

#define TIMEOUT_MS 2000

/* §3.5: a record is drawn as often as its bucket, divided by how many share it. 37 records stand in
 * 64 buckets, so most are alone and some are not. */
static void sample_draws_a_record_that_shares_its_bucket_less_often(void)
{
    Pump *pump = pump_create(5, 37, TIMEOUT_MS);
    Node *node = pump_acquaint(pump, 0);
    NodeEnv env = pump_env(pump, 0);
    uint32_t seen[PUMP_NODES_MAX] = {0}, length[PUMP_NODES_MAX] = {0}, filled = 0, shared = 0;
    EXPECT_EQ("buckets", node->bucket_count, 64);
    for (uint32_t i = 0; i < node->bucket_count; i++) {
        uint16_t bucket = node->buckets[i];
        const uint16_t single[2] = {1, bucket};
        if (bucket == SAMPLE_NONE) continue;
        bool is_chain = (bucket & SAMPLE_KIND) == SAMPLE_CHAIN;
        const uint16_t *chain = is_chain ? sample_chain(node, bucket) : single;
        for (uint32_t k = 1; k <= chain[0]; k++) length[chain[k]] = chain[0];
        filled++;
        shared += is_chain;
    }
    Draws draws = {.rng = env.rng};

    for (uint32_t k = 0; k < 1000 * filled; k++) seen[sample_record(node, &draws)]++;

    CU_ASSERT(shared > 0 && filled > 20);
    for (uint32_t i = 0; i < 37; i++) {
        uint32_t times = seen[i] * length[i]; /* 1000 for each bucket */
        CU_ASSERT(times > 830 && times < 1170);
    }
    pump_destroy(pump);
}

/* Many draws at once are the same as one after the other, and leave the same generator behind. */
static void sample_several_is_as_many_single_draws(void)
{
    for (uint32_t nodes = 4; nodes <= 40; nodes++) {
        Pump *pump = pump_create(nodes, nodes, TIMEOUT_MS);
        Node *node = pump_acquaint(pump, 0);
        Rng together = rng_derive(nodes, "draws", 0), single = together;
        for (uint32_t round = 1; round < 200; round++) {
            uint8_t marked[PUMP_NODES_MAX] = {0}, stamps[PUMP_NODES_MAX] = {0};
            NodeId drawn[PUMP_NODES_MAX], wanted[PUMP_NODES_MAX];
            uint32_t most = 1 + round % (nodes - 2), tries = 3 * most, count = 0;
            marked[0] = stamps[0] = 1;
            Draws draws = {.rng = &single};
            for (uint32_t left = tries; left > 0 && count < most; left--) {
                PeerRef ref = sample_record(node, &draws);
                if (marked[ref] == 1) continue;
                marked[ref] = 1;
                wanted[count++] = ref;
            }
            uint32_t found = sample_several(node, most, tries, 1, stamps, &together, drawn);
            if (found == SAMPLE_REDO) {
                together = single;
                continue;
            }
            CU_ASSERT_EQUAL(found, count);
            CU_ASSERT_EQUAL(together.state, single.state);
            for (uint32_t i = 0; i < count; i++) CU_ASSERT_EQUAL(drawn[i], wanted[i]);
        }
        pump_clear(pump);
        pump_destroy(pump);
    }
}

/* The same for rows of records. With a chain of three, one draw in 65536 is refused: the row goes
 * on singly. */
static void a_row_of_records_is_as_many_single_draws(void)
{
    uint32_t single_rows = 0;
    Pump *pump = pump_create(3, 37, TIMEOUT_MS);
    Node *node = pump_acquaint(pump, 0);
    NodeEnv env = pump_env(pump, 0);
    Rng single = *env.rng;
    for (uint32_t round = 0; round < 4000; round++) {
        uint32_t count = round % 150, differences = 0;
        Draws draws = {.rng = &single};
        Samples samples;
        samples_begin(&samples, node, &env);
        for (uint32_t i = 0; i < count; i++)
            differences += samples_next(&samples, count - i) != sample_record(node, &draws);
        samples_end(&samples);
        single_rows += samples.single;
        CU_ASSERT_EQUAL(differences, 0);
        CU_ASSERT_EQUAL(env.rng->state, single.state);
    }
    CU_ASSERT(single_rows > 0);
    pump_clear(pump);
    pump_destroy(pump);
}

/* The table of buckets follows every change of the table of records. */
static void sample_draws_only_records_that_exist(void)
{
    Pump *pump = pump_create(6, 20, TIMEOUT_MS);
    Node *node = pump_acquaint(pump, 0);
    NodeEnv env = pump_env(pump, 0);

    for (NodeId i = 3; i < 9; i++) peer_remove(node, i, &env);
    handshake_start(node, 40, FLAG_HANDSHAKE | FLAG_MEET, &env);
    sample_check(node);
    peer_rename_handshake(node, PEER_HANDSHAKE, 5, FLAG_PRIMARY, &env);
    sample_check(node);

    Draws draws = {.rng = env.rng};
    uint32_t seen[PUMP_NODES_MAX] = {0};
    for (uint32_t k = 0; k < 5000; k++) seen[sample_record(node, &draws)]++;
    for (NodeId i = 0; i < 20; i++) EXPECT_EQ("drawn", seen[i] > 0, peer_known(node, i));
    pump_clear(pump);
    pump_destroy(pump);
}

void test_sample_suite(void)
{
    CU_pSuite suite = CU_add_suite("sample", NULL, NULL);
    CU_add_test(suite, "sample draws a record that shares its bucket less often",
                sample_draws_a_record_that_shares_its_bucket_less_often);
    CU_add_test(suite, "many draws at once are as many single ones",
                sample_several_is_as_many_single_draws);
    CU_add_test(suite, "a row of records is as many single draws",
                a_row_of_records_is_as_many_single_draws);
    CU_add_test(suite, "sample draws only records that exist",
                sample_draws_only_records_that_exist);
}
