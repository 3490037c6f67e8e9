/* test_election.c -- automatic failover: protocol.md §6.1-6.7, §6.14, in the order of its tables.
 */
#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/cluster/election.h"
#include "sim/cluster/table/peers.h"
#include "sim/trace/record.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

void test_election_suite(void);

#define T 2000u

/* The node is a replica of 6, which is FAIL; voters 7 and 8; siblings as a test adds
 * them. Size 3. */
static LoneNode *orphan(void)
{
    LoneNode *lone = lone_create_replica();
    lone_flag(lone, 6, FLAG_FAIL, true);
    self_set_state(lone->node, STATE_FAIL, 3, &lone->env);
    lone_clear(lone);
    return lone;
}

static void step(LoneNode *lone)
{
    lone_clear(lone);
    election_step(lone->node, &lone->env);
}

/* Steps 1 to 5 of §6.3 up to the request. */
static void ask(LoneNode *lone)
{
    step(lone);
    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_ELECTION_DELAYED), 1);
    lone_wait(lone, lone->node->election.auth_ms - lone->env.now_ms);
    step(lone);
    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_ELECTION_STARTED), 1);
}

static void vote(LoneNode *lone, NodeId voter, uint64_t epoch)
{
    Msg ack = lone_msg(lone, MSG_AUTH_ACK, voter);
    ack.current_epoch = epoch;
    election_on_ack(lone->node, &ack, &lone->env);
}

/* §6.1: each precondition alone keeps it silent. */
static void election_needs_all_preconditions(void)
{
    enum { NONE, I_AM_PRIMARY, PRIMARY_UP, NO_FAILOVER, NO_SLOTS, PRIMARY_PFAIL };
    static const struct {
        const char *row;
        int obstacle;
        bool schedules;
    } rows[] = {
        {"all hold", NONE, true},
        {"I am a primary", I_AM_PRIMARY, false},
        {"my primary is up", PRIMARY_UP, false},
        {"my primary is only PFAIL", PRIMARY_PFAIL, false},
        {"failover is switched off", NO_FAILOVER, false},
        {"my primary owns no slot", NO_SLOTS, false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = orphan();
        if (rows[i].obstacle == I_AM_PRIMARY) lone_be_primary(lone, 0, "");
        if (rows[i].obstacle == PRIMARY_UP || rows[i].obstacle == PRIMARY_PFAIL)
            lone_flag(lone, 6, FLAG_FAIL, false);
        if (rows[i].obstacle == PRIMARY_PFAIL) lone_flag(lone, 6, FLAG_PFAIL, true);
        if (rows[i].obstacle == NO_FAILOVER) lone->node->cfg.replica_no_failover = true;
        if (rows[i].obstacle == NO_SLOTS) lone_primary(lone, 7, 1, "0-5460");

        step(lone);

        bool refused = rows[i].obstacle == NO_FAILOVER;
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_DELAYED), rows[i].schedules);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_REFUSED), refused);
        lone_destroy(lone);
    }
}

/* §6.2, T = 2000, factor 10, ping period 10 s: limit 30 s after T is taken off. Whole seconds. */
static void election_needs_recent_data(void)
{
    static const uint32_t NOW_S = LONE_START_MS / 1000;
    static const struct {
        const char *row;
        bool link_up;
        uint32_t ago_s; /* 0xFFFF: never connected */
        uint32_t factor;
        bool too_old;
    } rows[] = {
        {"link up, fresh", true, 0, 10, false},
        {"link up, 32 s silent: 30 s after T", true, 32, 10, false},
        {"link up, 33 s silent", true, 33, 10, true},
        {"link down for 32 s", false, 32, 10, false},
        {"link down for 33 s", false, 33, 10, true},
        {"never connected in this life", false, 0xFFFF, 10, true},
        {"never connected, factor 0", false, 0xFFFF, 0, false},
        {"down for long, factor 0", false, 5000, 0, false},
        {"factor 1: limit 12 s, 14 s down", false, 14, 1, false},
        {"factor 1, 15 s down", false, 15, 1, true},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = orphan();
        lone->node->cfg.replica_validity_factor = rows[i].factor;
        lone->facts.repl_link_up = rows[i].link_up;
        lone->facts.repl_last_io_s = NOW_S - (rows[i].link_up ? rows[i].ago_s : 0);
        lone->facts.repl_down_since_s = rows[i].ago_s == 0xFFFF ? 0 : NOW_S - rows[i].ago_s;

        step(lone);

        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_DELAYED), !rows[i].too_old);
        if (rows[i].too_old) {
            EXPECT_EQ_IN(rows[i].row,
                         lone_note(lone, TRACE_ELECTION_REFUSED)->u.ELECTION_REFUSED.reason,
                         ELECT_DATA_AGE);
        }
        lone_destroy(lone);
    }
}

/* §6.4: others with a greater offset, nofailover ones left out, equal ones share, FAIL ones count.
 */
static void election_rank_counts_better_siblings(void)
{
    LoneNode *lone = orphan();
    lone_replica(lone, 1, 6, 150);
    lone_replica(lone, 2, 6, 100);
    lone_replica(lone, 3, 6, 99);
    lone_replica(lone, 4, 6, 500);
    lone_replica(lone, 9, 7, 900);
    CU_ASSERT_EQUAL(election_rank(lone->node, &lone->env), 2);
    lone_flag(lone, 4, FLAG_FAIL, true);
    CU_ASSERT_EQUAL(election_rank(lone->node, &lone->env), 2);
    lone_flag(lone, 4, FLAG_NOFAILOVER, true);
    CU_ASSERT_EQUAL(election_rank(lone->node, &lone->env), 1);
    lone_destroy(lone);
}

/* Step 1: 500 ms, 0..499 ms of chance, 1000 ms for each rank; the siblings hear my offset. */
static void election_is_scheduled_with_a_delay_by_rank(void)
{
    uint32_t least = UINT32_MAX, most = 0;
    for (uint64_t seed = 0; seed < 200; seed++) {
        LoneNode *lone = orphan();
        lone->rng = rng_derive(seed, "lone", 0);
        lone_replica(lone, 1, 6, 150);
        lone_replica(lone, 2, 6, 10);

        step(lone);

        uint32_t delay = lone->node->election.auth_ms - lone->env.now_ms;
        if (delay < least) least = delay;
        if (delay > most) most = delay;
        CU_ASSERT_EQUAL(lone_note(lone, TRACE_ELECTION_DELAYED)->u.ELECTION_DELAYED.delay,
                        delay * SIM_MS);
        CU_ASSERT_EQUAL(lone_note(lone, TRACE_ELECTION_DELAYED)->u.ELECTION_DELAYED.rank, 1);
        CU_ASSERT_EQUAL(lone_sent(lone, MSG_PONG), 2);
        CU_ASSERT_TRUE(lone_sent_to(lone, MSG_PONG, 1));
        CU_ASSERT_TRUE(lone_sent_to(lone, MSG_PONG, 2));
        lone_destroy(lone);
    }
    CU_ASSERT_TRUE(least >= 1500 && least < 1520);
    CU_ASSERT_TRUE(most < 2000 && most >= 1980);
}

/* §6.3, Valkey: of several failed shards the one with the smaller ID goes first. Mine is that of 6. */
static void failed_shards_take_turns_by_id(void)
{
    static const struct {
        const char *row;
        NodeId failed;
        uint16_t shard_rank;
    } rows[] = {{"a smaller ID comes before mine", 3, 1}, {"a larger one after it", 9, 0}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = orphan();
        SIM_ASSERT(rules_set(&lone->rules, "failed-shards-in-turn", true, NULL));
        lone_primary(lone, rows[i].failed, 2, "16383");
        lone_replica(lone, 1, rows[i].failed, 10);
        lone_flag(lone, rows[i].failed, FLAG_FAIL, true);
        lone->node->peers[rows[i].failed].fail_ms = lone->env.now_ms;

        step(lone);

        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_DELAYED), 1);
        EXPECT_EQ_IN(rows[i].row, lone->node->election.shard_rank, rows[i].shard_rank);
        lone_destroy(lone);
    }
}

/* Step 2: a rank that grows adds 1000 ms for each step; one that shrinks takes nothing back. */
static void election_rank_only_grows(void)
{
    LoneNode *lone = orphan();
    lone_replica(lone, 1, 6, 10);
    lone_replica(lone, 2, 6, 10);
    step(lone);
    NodeMs first = lone->node->election.auth_ms;

    peer_set_offset(lone->node, 1, 500, &lone->env);
    peer_set_offset(lone->node, 2, 500, &lone->env);
    step(lone);
    CU_ASSERT_EQUAL(lone->node->election.auth_ms, first + 2000);
    CU_ASSERT_EQUAL(lone->node->election.rank, 2);
    lone->facts.repl_offset = 1000;
    step(lone);
    CU_ASSERT_EQUAL(lone->node->election.auth_ms, first + 2000);
    CU_ASSERT_EQUAL(lone->node->election.rank, 2);
    lone_destroy(lone);
}

/* Steps 3 to 7: wait, ask everybody, count, win. */
static void election_is_won_by_a_majority_of_votes(void)
{
    LoneNode *lone = orphan();
    lone_replica(lone, 1, 6, 10);
    ask(lone);

    CU_ASSERT_EQUAL(lone->node->current_epoch, 4);
    CU_ASSERT_EQUAL(lone->node->election.epoch, 4);
    CU_ASSERT_EQUAL(lone_sent(lone, MSG_AUTH_REQUEST), 4); /* replicas and the dead primary too */
    const Msg *request = lone_message(lone, MSG_AUTH_REQUEST);
    CU_ASSERT_EQUAL(request->current_epoch, 4);
    CU_ASSERT_EQUAL(request->config_epoch, 3);
    CU_ASSERT_EQUAL(request->slots, lone->node->peers[6].slots);
    CU_ASSERT_EQUAL(request->mflags & MFLAG_FORCEACK, 0);
    CU_ASSERT_EQUAL(lone->node->before_sleep, SLEEP_SAVE | SLEEP_STATE | SLEEP_FSYNC);

    vote(lone, 7, 4);
    CU_ASSERT_TRUE(lone->node->before_sleep & SLEEP_FAILOVER);
    CU_ASSERT_EQUAL(lone_note(lone, TRACE_VOTE_COUNTED)->u.VOTE_COUNTED.needed, 2);
    step(lone);
    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_ELECTION_WON), 0);
    CU_ASSERT_EQUAL(lone_note(lone, TRACE_ELECTION_REFUSED)->u.ELECTION_REFUSED.reason,
                    ELECT_WAITING_VOTES);
    vote(lone, 8, 4);
    step(lone);
    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_ELECTION_WON), 1);
    lone_destroy(lone);
}

/* §6.7: epoch, role, slots, state, disk before the broadcast. */
static void election_winner_takes_over_in_order(void)
{
    LoneNode *lone = orphan();
    ask(lone);
    vote(lone, 7, 4);
    vote(lone, 8, 4);
    step(lone);

    CU_ASSERT_TRUE(node_is_primary(lone->node));
    CU_ASSERT_EQUAL(node_me(lone->node)->epoch, 4);
    CU_ASSERT_STRING_EQUAL(lone_ranges(lone, LONE_SELF), "0-5460");
    CU_ASSERT_STRING_EQUAL(lone_ranges(lone, 6), "");
    CU_ASSERT_TRUE(lone->node->peers[6].flags & FLAG_PRIMARY);
    CU_ASSERT_TRUE(lone->node->peers[6].flags & FLAG_FAIL);
    CU_ASSERT_EQUAL(lone_note(lone, TRACE_ROLE_CHANGED)->u.ROLE_CHANGED.reason, ROLE_PROMOTED);
    CU_ASSERT_EQUAL(lone_sent(lone, MSG_PONG), 3);
    CU_ASSERT_EQUAL(lone_message(lone, MSG_PONG)->config_epoch, 4);
    const Effect *promoted = lone_effect(lone, EFFECT_PROMOTED);
    const Effect *persist = lone_effect(lone, EFFECT_PERSIST);
    const Effect *sent = lone_effect(lone, EFFECT_SEND);
    CU_ASSERT_TRUE(promoted < persist && persist < sent);
    CU_ASSERT_EQUAL(persist->u.fsync, 1);
    CU_ASSERT_TRUE(lone_is_consistent(lone));
    lone_destroy(lone);
}

/* §6.6, last lines: who counts at the candidate. */
static void election_counts_votes_of_primaries_with_slots(void)
{
    static const struct {
        const char *row;
        NodeId voter;
        uint64_t epoch;
        bool counts;
    } rows[] = {
        {"a primary with slots", 7, 4, true},     {"ahead of me", 7, 9, true},
        {"behind my request", 7, 3, false},       {"a replica", 1, 4, false},
        {"a primary without slots", 9, 4, false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = orphan();
        lone_replica(lone, 1, 7, 0);
        lone_primary(lone, 9, 0, "");
        ask(lone);

        vote(lone, rows[i].voter, rows[i].epoch);

        EXPECT_EQ_IN(rows[i].row, lone->node->election.votes, rows[i].counts);
        lone_destroy(lone);
    }
}

/* Steps 4 and 1 again: expired after max(2T, 2000), tried again after max(4T, 4000). */
static void election_is_tried_again_after_the_retry_time(void)
{
    static const struct {
        const char *row;
        uint32_t timeout_ms, expires_ms, again_ms;
    } rows[] = {{"T = 2000", 2000, 4000, 8000},
                {"T = 500", 500, 2000, 4000},
                {"T = 15000", 15000, 30000, 60000}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = orphan();
        lone->node->cfg.node_timeout_ms = rows[i].timeout_ms;
        lone->node->cfg.replica_validity_factor = 0;
        ask(lone);

        lone_wait(lone, rows[i].expires_ms);
        step(lone);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_EXPIRED), 0);
        lone_wait(lone, 1);
        step(lone);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_EXPIRED), 1);
        lone_wait(lone, rows[i].again_ms - rows[i].expires_ms - 1);
        step(lone);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_DELAYED), 0);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_EXPIRED), 0); /* said once */
        lone_wait(lone, 1);
        step(lone);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_DELAYED), 1);
        EXPECT_EQ_IN(rows[i].row, lone->node->election.sent, false);
        lone_destroy(lone);
    }
}

/* §6.14: the second failover of one process within 2T wins with the votes of the first; between 2T
 * and 4T nothing happens. */
static void election_variables_survive_a_win(void)
{
    static const struct {
        const char *row;
        bool rule;
        uint32_t later_ms;
        TraceType want;
    } rows[] = {
        {"within 2T: wins again", true, 1000, TRACE_ELECTION_WON},
        {"between 2T and 4T: expired", true, 5000, TRACE_ELECTION_EXPIRED},
        {"after 4T: scheduled", true, 9000, TRACE_ELECTION_DELAYED},
        {"rule off, within 2T: scheduled", false, 1000, TRACE_ELECTION_DELAYED},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = orphan();
        Error err;
        SIM_ASSERT(rules_set(&lone->rules, "election-variables-kept", rows[i].rule, &err));
        ask(lone);
        vote(lone, 7, 4);
        vote(lone, 8, 4);
        step(lone);
        lone_primary(lone, 6, 9, "0-5460"); /* taken back */
        lone_be_replica(lone, 6);
        lone_epochs(lone, 9, 0);
        lone_wait(lone, rows[i].later_ms);

        step(lone);

        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_WON),
                     rows[i].want == TRACE_ELECTION_WON);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_EXPIRED),
                     rows[i].want == TRACE_ELECTION_EXPIRED);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ELECTION_DELAYED),
                     rows[i].want == TRACE_ELECTION_DELAYED);
        if (rows[i].want == TRACE_ELECTION_WON)
            EXPECT_EQ_IN(rows[i].row, node_me(lone->node)->epoch, 4);
        lone_destroy(lone);
    }
}

static void election_repeats_its_reason_every_300_seconds(void)
{
    LoneNode *lone = orphan();
    lone->node->cfg.replica_no_failover = true;
    step(lone);
    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_ELECTION_REFUSED), 1);
    lone_wait(lone, 299999);
    step(lone);
    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_ELECTION_REFUSED), 0);
    lone_wait(lone, 1);
    step(lone);
    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_ELECTION_REFUSED), 1);
    lone_destroy(lone);
}

/* --- the voter --- */

/* The node is a voter in epoch 5 that last voted in epoch 4; candidate 9 is a replica
 * of 6, FAIL. */
static LoneNode *voter(void)
{
    LoneNode *lone = lone_create();
    lone_be_primary(lone, 1, "0-5460");
    lone_primary(lone, 6, 3, "5461-10922");
    lone_primary(lone, 7, 2, "10923-16383");
    lone_replica(lone, 9, 6, 0);
    lone_flag(lone, 6, FLAG_FAIL, true);
    lone_epochs(lone, 5, 4);
    return lone;
}

/* §6.6, rule by rule: each obstacle is set on top of those after it, so the order is tested as
 * well. */
static void vote_is_refused_in_the_order_of_the_table(void)
{
    static const struct {
        const char *row;
        VoteVerdict want;
    } rows[] = {
        {"1 not a voter", VOTE_NOT_A_VOTER},
        {"2 epoch too old", VOTE_EPOCH_TOO_OLD},
        {"3 already voted", VOTE_ALREADY_CAST},
        {"4 it is a primary", VOTE_IS_PRIMARY},
        {"5 primary unknown", VOTE_PRIMARY_UNKNOWN},
        {"6 primary is up", VOTE_PRIMARY_UP},
        {"7 voted lately", VOTE_TOO_SOON},
        {"8 newer owner", VOTE_SLOT_EPOCH},
        {"none", VOTE_GRANTED},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        VoteVerdict want = rows[i].want;
        LoneNode *lone = voter();
        Msg request = lone_msg(lone, MSG_AUTH_REQUEST, 9);
        request.current_epoch = 5;
        bool later[9]; /* obstacle k and all after it are there, as far as they can be together */
        for (uint32_t k = 1; k <= 8; k++) later[k] = i + 1 <= k && i < 8;
        if (later[8]) request.config_epoch = 2;
        if (later[7]) lone->node->peers[6].voted_ms = lone->env.now_ms - 2 * T + 1;
        if (later[6] && i + 1 == 6) lone_flag(lone, 6, FLAG_FAIL, false);
        if (later[5] && i + 1 == 5) peer_set_primary(lone->node, 9, NODE_NONE, &lone->env);
        if (later[4] && i + 1 <= 4) peer_make_primary(lone->node, 9, &lone->env);
        if (later[3] && i + 1 <= 3) lone_epochs(lone, 5, 5);
        if (later[2] && i + 1 <= 2) request.current_epoch = 4;
        if (i + 1 == 1) lone_primary(lone, 7, 2, "0-5460");
        lone->node->before_sleep = 0;
        lone_clear(lone);

        VoteVerdict got = election_on_request(lone->node, &request, &lone->env);

        EXPECT_EQ_IN(rows[i].row, got, want);
        EXPECT_EQ_IN(rows[i].row, lone_sent(lone, MSG_AUTH_ACK), want == VOTE_GRANTED);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_VOTE_GRANTED), want == VOTE_GRANTED);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_VOTE_REFUSED),
                     i > 0 && want != VOTE_GRANTED);
        EXPECT_EQ_IN(rows[i].row, lone->node->before_sleep,
                     want == VOTE_GRANTED ? SLEEP_SAVE | SLEEP_FSYNC : 0);
        lone_destroy(lone);
    }
}

static void vote_changes_what_it_must(void)
{
    LoneNode *lone = voter();
    Msg request = lone_msg(lone, MSG_AUTH_REQUEST, 9);

    CU_ASSERT_EQUAL(election_on_request(lone->node, &request, &lone->env), VOTE_GRANTED);

    CU_ASSERT_EQUAL(lone->node->last_vote_epoch, 5);
    CU_ASSERT_EQUAL(lone->node->peers[6].voted_ms, lone->env.now_ms);
    CU_ASSERT_TRUE(lone_sent_to(lone, MSG_AUTH_ACK, 9));
    CU_ASSERT_EQUAL(lone_message(lone, MSG_AUTH_ACK)->current_epoch, 5);
    CU_ASSERT_EQUAL(election_on_request(lone->node, &request, &lone->env), VOTE_ALREADY_CAST);
    lone_destroy(lone);
}

/* Details of single rules. */
static void vote_rules_have_their_exceptions(void)
{
    enum {
        FORCED,
        FORCED_ROLES,
        SPACING_OVER,
        SPACING_OFF,
        NOT_CLAIMED,
        EQUAL_EPOCH,
        REPLICA_VOTER,
        OTHER_PRIMARY
    };
    static const struct {
        const char *row;
        int what;
        VoteVerdict want;
    } rows[] = {
        {"FORCEACK: the primary may be up", FORCED, VOTE_GRANTED},
        {"FORCEACK does not help a primary", FORCED_ROLES, VOTE_IS_PRIMARY},
        {"2T are over", SPACING_OVER, VOTE_GRANTED},
        {"the spacing is switched off", SPACING_OFF, VOTE_GRANTED},
        {"the newer owner does not claim the slot", NOT_CLAIMED, VOTE_GRANTED},
        {"an owner with the same epoch", EQUAL_EPOCH, VOTE_GRANTED},
        {"a replica has no vote", REPLICA_VOTER, VOTE_NOT_A_VOTER},
        {"a vote about another primary", OTHER_PRIMARY, VOTE_GRANTED},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = voter();
        Error err;
        int what = rows[i].what;
        if (what == FORCED_ROLES) peer_make_primary(lone->node, 9, &lone->env);
        if (what == NOT_CLAIMED) lone_primary(lone, 7, 8, "6000");
        if (what == EQUAL_EPOCH) lone_primary(lone, 7, 3, "6000");
        if (what == REPLICA_VOTER) lone_be_replica(lone, 7);
        Msg request = lone_msg(lone, MSG_AUTH_REQUEST, 9);
        if (what == FORCED) lone_flag(lone, 6, FLAG_FAIL, false);
        if (what == FORCED || what == FORCED_ROLES) request.mflags = MFLAG_FORCEACK;
        if (what == SPACING_OVER) lone->node->peers[6].voted_ms = lone->env.now_ms - 2 * T;
        if (what == SPACING_OFF) {
            lone->node->peers[6].voted_ms = lone->env.now_ms;
            SIM_ASSERT(rules_set(&lone->rules, "vote-spacing", false, &err));
        }
        if (what == NOT_CLAIMED) bitset_add(lone->node->not_claiming, 6000);
        if (what == NOT_CLAIMED || what == EQUAL_EPOCH)
            request.slots = lone_slots(lone, "5461-10922");
        if (what == OTHER_PRIMARY) lone->node->peers[7].voted_ms = lone->env.now_ms;

        EXPECT_EQ_IN(rows[i].row, election_on_request(lone->node, &request, &lone->env),
                     rows[i].want);
        lone_destroy(lone);
    }
}

void test_election_suite(void)
{
    CU_pSuite suite = CU_add_suite("elections", NULL, NULL);
    CU_add_test(suite, "election needs all preconditions", election_needs_all_preconditions);
    CU_add_test(suite, "election needs recent data", election_needs_recent_data);
    CU_add_test(suite, "election rank counts better siblings",
                election_rank_counts_better_siblings);
    CU_add_test(suite, "election is scheduled with a delay by rank",
                election_is_scheduled_with_a_delay_by_rank);
    CU_add_test(suite, "failed shards take turns by ID", failed_shards_take_turns_by_id);
    CU_add_test(suite, "election rank only grows", election_rank_only_grows);
    CU_add_test(suite, "election is won by a majority of votes",
                election_is_won_by_a_majority_of_votes);
    CU_add_test(suite, "election winner takes over in order", election_winner_takes_over_in_order);
    CU_add_test(suite, "election counts votes of primaries with slots",
                election_counts_votes_of_primaries_with_slots);
    CU_add_test(suite, "election is tried again after the retry time",
                election_is_tried_again_after_the_retry_time);
    CU_add_test(suite, "election variables survive a win", election_variables_survive_a_win);
    CU_add_test(suite, "election repeats its reason every 300 seconds",
                election_repeats_its_reason_every_300_seconds);
    CU_add_test(suite, "vote is refused in the order of the table",
                vote_is_refused_in_the_order_of_the_table);
    CU_add_test(suite, "vote changes what it must", vote_changes_what_it_must);
    CU_add_test(suite, "vote rules have their exceptions", vote_rules_have_their_exceptions);
}
