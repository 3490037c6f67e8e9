/* test_manual.c -- manual failover (protocol.md §7) and replica migration (§8). */
#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/cluster/election.h"
#include "sim/cluster/table/peers.h"
#include "sim/trace/record.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

void test_manual_suite(void);

/* A replica of 6, which is up; 7 and 8 are the other primaries. */
static LoneNode *replica(void)
{
    LoneNode *lone = lone_create_replica();
    self_set_state(lone->node, STATE_OK, 3, &lone->env);
    lone_clear(lone);
    return lone;
}

/* One tick of a replica, then the work before sleep. */
static void tick(LoneNode *lone)
{
    lone_clear(lone);
    election_manual_check(lone->node, &lone->env);
    election_manual_step(lone->node, &lone->env);
    election_step(lone->node, &lone->env);
    node_before_sleep(lone->node, &lone->env);
}

/* Steps 1 to 5 of §7 at the replica. */
static void manual_failover_waits_for_the_offset_and_then_asks_at_once(void)
{
    LoneNode *lone = replica();
    CU_ASSERT_STRING_EQUAL(lone_command(lone, "CLUSTER FAILOVER"), "+OK");
    CU_ASSERT_TRUE(lone_sent_to(lone, MSG_MFSTART, 6));
    CU_ASSERT_EQUAL(lone->node->election.mf_end_ms, lone->env.now_ms + 5000);

    Msg header = lone_msg(lone, MSG_PING, 6);
    header.offset = 150;
    election_manual_offset(lone->node, &header, &lone->env); /* not paused yet */
    CU_ASSERT_FALSE(lone->node->election.mf_offset_known);
    header.mflags = MFLAG_PAUSED;
    election_manual_offset(lone->node, &header, &lone->env);
    CU_ASSERT_TRUE(lone->node->before_sleep & SLEEP_MANUAL);
    header.offset = 170;
    election_manual_offset(lone->node, &header, &lone->env); /* only the first counts */

    tick(lone);
    CU_ASSERT_FALSE(lone->node->election.mf_can_start);
    CU_ASSERT_TRUE(lone->node->before_sleep & SLEEP_MANUAL); /* looks again at the next turn */
    lone->facts.repl_offset = 150;
    tick(lone);
    CU_ASSERT_TRUE(lone->node->election.mf_can_start);
    CU_ASSERT_EQUAL(lone_note(lone, TRACE_ELECTION_DELAYED)->u.ELECTION_DELAYED.delay, 0);
    CU_ASSERT_EQUAL(lone->node->election.rank, 0);
    CU_ASSERT_EQUAL_FATAL(lone_sent(lone, MSG_AUTH_REQUEST), 3); /* before the same turn ends */
    CU_ASSERT_EQUAL(lone_message(lone, MSG_AUTH_REQUEST)->mflags, MFLAG_FORCEACK);
    lone_destroy(lone);
}

/* The tick schedules with delay 0 and leaves a bit; the request follows before the same turn ends.
 */
static void manual_failover_by_force_starts_with_the_next_tick(void)
{
    LoneNode *lone = replica();
    lone_replica(lone, 9, 6, 5000); /* a better sibling does not matter */
    lone_command(lone, "CLUSTER FAILOVER FORCE");
    CU_ASSERT_EQUAL(lone_sent(lone, MSG_MFSTART), 0);
    CU_ASSERT_TRUE(lone->node->election.mf_can_start);

    tick(lone);
    CU_ASSERT_EQUAL(lone_sent(lone, MSG_AUTH_REQUEST), 4);
    CU_ASSERT_EQUAL(lone->node->election.auth_ms, lone->env.now_ms);
    lone_destroy(lone);
}

/* Old data and the no-failover switch are ignored. */
static void manual_failover_ignores_age_and_switch(void)
{
    LoneNode *lone = replica();
    lone->node->cfg.replica_no_failover = true;
    lone->facts.repl_link_up = false;
    lone_command(lone, "CLUSTER FAILOVER FORCE");

    tick(lone);

    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_ELECTION_REFUSED), 0);
    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_ELECTION_STARTED), 1);
    lone_destroy(lone);
}

static void manual_takeover_needs_nobody(void)
{
    LoneNode *lone = replica();

    CU_ASSERT_STRING_EQUAL(lone_command(lone, "CLUSTER FAILOVER TAKEOVER"), "+OK");

    CU_ASSERT_TRUE(node_is_primary(lone->node));
    CU_ASSERT_EQUAL(node_me(lone->node)->epoch, 4);
    CU_ASSERT_STRING_EQUAL(lone_ranges(lone, LONE_SELF), "0-5460");
    CU_ASSERT_EQUAL(lone_sent(lone, MSG_AUTH_REQUEST), 0);
    CU_ASSERT_EQUAL(lone->node->election.mf_end_ms, 0);
    lone_destroy(lone);
}

/* At the primary: only one of my replicas is listened to. */
static void manual_failover_pauses_the_primary(void)
{
    static const struct {
        const char *row;
        NodeId sender;
        bool heard;
    } rows[] = {{"my replica", 9, true}, {"another's replica", 10, false}, {"a primary", 7, false}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = lone_create();
        lone_be_primary(lone, 3, "0-5460");
        lone_primary(lone, 7, 1, "5461-10922");
        lone_replica(lone, 9, LONE_SELF, 0);
        lone_replica(lone, 10, 7, 0);
        Msg mfstart = lone_msg(lone, MSG_MFSTART, rows[i].sender);

        election_on_mfstart(lone->node, &mfstart, 77, &lone->env);

        EXPECT_EQ_IN(rows[i].row, lone->node->election.mf_end_ms,
                     rows[i].heard ? lone->env.now_ms + 5000 : 0);
        EXPECT_EQ_IN(rows[i].row, lone_sent(lone, MSG_PING), rows[i].heard);
        if (rows[i].heard) {
            const Effect *pause = lone_effect(lone, EFFECT_PAUSE_WRITES);
            EXPECT_EQ_IN(rows[i].row, pause->u.until_ms, lone->env.now_ms + 10000);
            EXPECT_EQ_IN(rows[i].row, lone_effect(lone, EFFECT_SEND_LINK)->link, 77);
            EXPECT_EQ_IN(rows[i].row, lone_message(lone, MSG_PING)->mflags & MFLAG_PAUSED,
                         MFLAG_PAUSED);
        }
        lone_destroy(lone);
    }
}

/* Step 7: both sides forget after 5 s; the primary lets its clients go on. */
static void manual_failover_times_out_after_five_seconds(void)
{
    LoneNode *lone = lone_create();
    lone_be_primary(lone, 3, "0-5460");
    lone_replica(lone, 9, LONE_SELF, 0);
    Msg mfstart = lone_msg(lone, MSG_MFSTART, 9);
    election_on_mfstart(lone->node, &mfstart, 77, &lone->env);

    lone_wait(lone, 5000);
    lone_clear(lone);
    election_manual_check(lone->node, &lone->env);
    CU_ASSERT_TRUE(lone->node->election.mf_end_ms != 0);
    lone_wait(lone, 1);
    election_manual_check(lone->node, &lone->env);
    CU_ASSERT_EQUAL(lone->node->election.mf_end_ms, 0);
    CU_ASSERT_EQUAL(lone_effect(lone, EFFECT_PAUSE_WRITES)->u.until_ms, 0);
    lone_destroy(lone);
}

/* --- replica migration --- */

/* Primary 6 has two replicas (me and 9), 7 has lost its only one, 10. */
static LoneNode *spare(void)
{
    LoneNode *lone = replica();
    lone_replica(lone, 9, 6, 0);
    lone_replica(lone, 10, 7, 0);
    lone_replica(lone, 11, 8, 0);
    lone_flag(lone, 10, FLAG_FAIL, true);
    return lone;
}

static bool migrates(LoneNode *lone)
{
    lone_clear(lone);
    for (uint32_t tenth = 0; tenth <= 51; tenth++) {
        election_migration_step(lone->node, &lone->env);
        if (lone_effect(lone, EFFECT_REPLICATE)) return tenth == 51;
        lone_wait(lone, 100);
    }
    return false;
}

/* §8.1 and §8.3, each condition alone; the move comes with the first tick more than 5 s after the
 * orphan is seen. */
static void migration_needs_every_condition(void)
{
    enum {
        NONE,
        STATE,
        BARRIER,
        BARRIER_2,
        PFAIL_SIBLING,
        SWITCH,
        RULE,
        NO_MARK,
        NO_SLOTS,
        SMALLER,
        SMALLER_FAILED,
        OTHER_MAX,
        PRIMARY_FAILED,
        ORPHAN_FAILED
    };
    static const struct {
        const char *row;
        int what;
        bool moves;
    } rows[] = {
        {"all hold", NONE, true},
        {"the state is fail", STATE, false},
        {"the barrier keeps two", BARRIER, false},
        {"a third replica passes the barrier", BARRIER_2, true},
        {"a sibling is PFAIL", PFAIL_SIBLING, false},
        {"migration is switched off", SWITCH, false},
        {"the rule is off", RULE, false},
        {"the orphan is no target", NO_MARK, false},
        {"the orphan has no slots", NO_SLOTS, false},
        {"a sibling has a smaller ID", SMALLER, false},
        {"even if it is FAIL", SMALLER_FAILED, false},
        {"another primary has more", OTHER_MAX, false},
        {"my primary is FAIL", PRIMARY_FAILED, false},
        {"the orphan is FAIL itself", ORPHAN_FAILED, false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = spare();
        Error err;
        int what = rows[i].what;
        if (what == STATE) self_set_state(lone->node, STATE_FAIL, 3, &lone->env);
        if (what == BARRIER || what == BARRIER_2) lone->node->cfg.migration_barrier = 2;
        if (what == BARRIER_2) lone_replica(lone, 12, 6, 0);
        if (what == PFAIL_SIBLING) lone_flag(lone, 9, FLAG_PFAIL, true);
        if (what == SWITCH) lone->node->cfg.allow_replica_migration = false;
        if (what == RULE) SIM_ASSERT(rules_set(&lone->rules, "replica-migration", false, &err));
        if (what == NO_MARK) lone_flag(lone, 7, FLAG_MIGRATE_TO, false);
        if (what == NO_SLOTS) lone_primary(lone, 8, 9, "5461-10922");
        if (what == SMALLER) lone_replica(lone, 1, 6, 0);
        if (what == SMALLER_FAILED) {
            lone_replica(lone, 1, 6, 0);
            lone_flag(lone, 1, FLAG_FAIL, true);
        }
        if (what == OTHER_MAX) {
            lone_replica(lone, 12, 8, 0);
            lone_replica(lone, 13, 8, 0);
        }
        if (what == PRIMARY_FAILED) lone_flag(lone, 6, FLAG_FAIL, true);
        if (what == ORPHAN_FAILED) lone_flag(lone, 7, FLAG_FAIL, true);

        EXPECT_EQ_IN(rows[i].row, migrates(lone), rows[i].moves);
        EXPECT_EQ_IN(rows[i].row, node_me(lone->node)->primary, rows[i].moves ? 7 : 6);
        lone_destroy(lone);
    }
}

/* The five seconds begin again when the orphan got a replica meanwhile. */
static void migration_wants_five_seconds_without_a_break(void)
{
    LoneNode *lone = spare();
    election_migration_step(lone->node, &lone->env);
    NodeMs first = lone->node->orphaned_ms[7];
    CU_ASSERT_EQUAL(first, lone->env.now_ms);
    lone_wait(lone, 3000);
    lone_flag(lone, 10, FLAG_FAIL, false);
    lone_flag(lone, 11, FLAG_FAIL, true); /* 8 is the orphan now, so the routine runs on */
    election_migration_step(lone->node, &lone->env);
    CU_ASSERT_EQUAL(lone->node->orphaned_ms[7], 0);
    CU_ASSERT_EQUAL(lone->node->orphaned_ms[8], lone->env.now_ms);
    lone_destroy(lone);
}

void test_manual_suite(void)
{
    CU_pSuite suite = CU_add_suite("manual failover and migration", NULL, NULL);
    CU_add_test(suite, "manual failover waits for the offset and then asks at once",
                manual_failover_waits_for_the_offset_and_then_asks_at_once);
    CU_add_test(suite, "manual failover by force starts with the next tick",
                manual_failover_by_force_starts_with_the_next_tick);
    CU_add_test(suite, "manual failover ignores age and switch",
                manual_failover_ignores_age_and_switch);
    CU_add_test(suite, "manual takeover needs nobody", manual_takeover_needs_nobody);
    CU_add_test(suite, "manual failover pauses the primary", manual_failover_pauses_the_primary);
    CU_add_test(suite, "manual failover times out after five seconds",
                manual_failover_times_out_after_five_seconds);
    CU_add_test(suite, "migration needs every condition", migration_needs_every_condition);
    CU_add_test(suite, "migration wants five seconds without a break",
                migration_wants_five_seconds_without_a_break);
}
