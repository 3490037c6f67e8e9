/* test_epoch.c -- config epochs without a vote: protocol.md §4.9, §4.10. */
#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/cluster/epoch.h"
#include "sim/trace/record.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

void test_epoch_suite(void);

/* §4.9: of two primaries with one epoch the smaller ID moves; the node has ID 5. */
static void epoch_collision_moves_the_smaller_id(void)
{
    static const struct {
        const char *row;
        NodeId sender;
        uint64_t sender_epoch, my_epoch;
        bool i_am_primary, sender_is_primary, rule;
        bool moves;
    } rows[] = {
        {"I am smaller", 6, 4, 4, true, true, true, true},
        {"I am larger", 4, 4, 4, true, true, true, false},
        {"epochs differ", 6, 3, 4, true, true, true, false},
        {"both zero", 6, 0, 0, true, true, true, true},
        {"sender is a replica", 6, 4, 4, true, false, true, false},
        {"I am a replica", 6, 4, 4, false, true, true, false},
        {"the rule is off", 6, 4, 4, true, true, false, false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = lone_create();
        Error err;
        SIM_ASSERT(rules_set(&lone->rules, "epoch-collision", rows[i].rule, &err));
        lone_be_primary(lone, rows[i].my_epoch, "");
        lone_primary(lone, 7, 1, "0-10");
        lone_primary(lone, rows[i].sender, rows[i].sender_epoch, "");
        if (!rows[i].i_am_primary) lone_be_replica(lone, 7);
        if (!rows[i].sender_is_primary) lone_replica(lone, rows[i].sender, 7, 0);
        lone_epochs(lone, 9, 2);

        epoch_on_collision(lone->node, rows[i].sender, rows[i].sender_epoch, &lone->env);

        uint64_t moved = rows[i].moves;
        EXPECT_EQ_IN(rows[i].row, lone->node->current_epoch, 9 + moved);
        EXPECT_EQ_IN(rows[i].row, node_me(lone->node)->epoch, moved ? 10 : rows[i].my_epoch);
        EXPECT_EQ_IN(rows[i].row, lone->node->last_vote_epoch, 2);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_EPOCH_COLLISION), moved);
        EXPECT_EQ_IN(rows[i].row, lone_effects(lone, EFFECT_PERSIST), moved);
        if (moved) EXPECT_EQ_IN(rows[i].row, lone_effect(lone, EFFECT_PERSIST)->u.fsync, 1);
        lone_destroy(lone);
    }
}

/* §4.10: only a node that is not alone at the top moves. */
static void epoch_bump_needs_a_reason(void)
{
    static const struct {
        const char *row;
        uint64_t mine, other, current;
        bool bumps;
    } rows[] = {
        {"epoch 0", 0, 0, 0, true},
        {"another is greater", 3, 7, 7, true},
        {"currentEpoch is greater", 7, 3, 8, true},
        {"greatest", 7, 3, 7, false},
        {"as great as another", 7, 7, 7, false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = lone_create();
        lone_be_primary(lone, rows[i].mine, "");
        lone_primary(lone, 6, rows[i].other, "");
        lone_epochs(lone, rows[i].current, 0);

        bool bumped = epoch_bump(lone->node, &lone->env);

        EXPECT_EQ_IN(rows[i].row, bumped, rows[i].bumps);
        EXPECT_EQ_IN(rows[i].row, lone->node->current_epoch, rows[i].current + rows[i].bumps);
        EXPECT_EQ_IN(rows[i].row, node_me(lone->node)->epoch,
                     bumped ? rows[i].current + 1 : rows[i].mine);
        EXPECT_EQ_IN(rows[i].row, lone->node->before_sleep, bumped ? SLEEP_SAVE | SLEEP_FSYNC : 0);
        lone_destroy(lone);
    }
}

void test_epoch_suite(void)
{
    CU_pSuite suite = CU_add_suite("epochs", NULL, NULL);
    CU_add_test(suite, "epoch collision moves the smaller ID",
                epoch_collision_moves_the_smaller_id);
    CU_add_test(suite, "epoch bump needs a reason", epoch_bump_needs_a_reason);
}
