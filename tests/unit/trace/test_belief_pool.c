/* test_belief_pool.c -- shared beliefs against a plain matrix. */
#include "sim/trace/state/state.h"

#include "sim/base/rng.h"

#include <CUnit/CUnit.h>

void test_belief_pool_suite(void);

#define SIDE 12

static uint32_t count_wrong(const TraceState *state, Belief plain[SIDE][SIDE])
{
    uint32_t wrong = 0;
    for (HostId host = 0; host < SIDE; host++) {
        for (NodeId node = 0; node < SIDE; node++) {
            const Belief *got = state_belief(state, host, node), *want = &plain[host][node];
            wrong += got->known != want->known || got->epoch != want->epoch ||
                     got->flags != want->flags || got->pong_ms != want->pong_ms;
        }
    }
    return wrong;
}

static void change_one(TraceState *state, Belief plain[SIDE][SIDE], uint32_t step, Rng *rng)
{
    HostId host = (HostId)rng_below(rng, SIDE);
    NodeId node = (NodeId)rng_below(rng, SIDE);
    uint32_t choice = rng_below(rng, 100);
    if (choice < 3) {
        state_blank_beliefs(state, host);
        for (uint32_t i = 0; i < SIDE; i++) plain[host][i] = belief_blank();
    } else if (choice < 20) {
        state_need_belief(state, host, node)->pong_ms = plain[host][node].pong_ms = step;
    } else {
        plain[host][node] =
            (Belief){.known = true, .epoch = step / 20, .flags = (uint16_t)rng_below(rng, 3)};
        state_set_belief(state, host, node, &plain[host][node]);
    }
}

static void cells_keep_their_beliefs_through_collections_and_copies(void)
{
    enum { STEPS = 20000 };
    Belief plain[SIDE][SIDE];
    TraceState states[2];
    Rng rng = rng_derive(1, "beliefs", 0);
    uint32_t wrong = 0;
    for (uint32_t i = 0; i < SIDE * SIDE; i++) plain[i / SIDE][i % SIDE] = belief_blank();
    state_init(&states[0], NULL);
    state_init(&states[1], NULL);
    state_need_belief(&states[0], SIDE - 1, SIDE - 1);

    for (uint32_t step = 0; step < STEPS; step++) {
        uint32_t which = step / 1500 % 2;
        if (step > 0 && step % 1500 == 0) state_copy(&states[which], &states[1 - which]);
        change_one(&states[which], plain, step, &rng);
        if (step % 10 == 0) wrong += count_wrong(&states[which], plain);
    }

    CU_ASSERT_EQUAL(wrong, 0);
    CU_ASSERT_TRUE(states[0].belief_pool.entries.count < STEPS / 20);
    state_deinit(&states[0]);
    state_deinit(&states[1]);
}

static void hosts_that_agree_share_their_entries(void)
{
    enum { NODES = 200 };
    TraceState state;
    state_init(&state, NULL);
    state_need_host(&state, NODES - 1);
    state_need_node(&state, NODES - 1);

    for (uint32_t i = 0; i < NODES * NODES; i++) {
        Belief belief = {.known = true, .addr = i % NODES};
        state_set_belief(&state, (HostId)(i / NODES), (NodeId)(i % NODES), &belief);
    }

    CU_ASSERT_EQUAL(state.belief_pool.entries.count, NODES + 1);
    state_deinit(&state);
}

void test_belief_pool_suite(void)
{
    CU_pSuite suite = CU_add_suite("trace: shared beliefs", NULL, NULL);
    CU_ADD_TEST(suite, cells_keep_their_beliefs_through_collections_and_copies);
    CU_ADD_TEST(suite, hosts_that_agree_share_their_entries);
}
