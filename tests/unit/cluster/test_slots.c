/* test_slots.c -- claims, the not-claiming bit, UPDATE, losing the last slot (protocol.md §6.10,
 * §6.11, §8.4). */
#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/slots.h"
#include "sim/config/rule.h"
#include "sim/trace/record.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>
#include <string.h>

void test_slots_suite(void);

#define SAVED (SLEEP_SAVE | SLEEP_STATE | SLEEP_FSYNC)

static void claim(LoneNode *lone, NodeId sender, uint64_t epoch, const char *ranges)
{
    slots_on_claim(lone->node, sender, epoch, lone_slots(lone, ranges), &lone->env);
    CU_ASSERT_TRUE(lone_is_consistent(lone));
}

/* A header of the sender with these slots; NULL: those of its record. */
static void hear(LoneNode *lone, MsgKind kind, NodeId sender, const char *ranges)
{
    Msg header = lone_msg(lone, kind, sender);
    if (ranges) header.slots = lone_slots(lone, ranges);
    slots_on_header(lone->node, sender, &header, &lone->env);
}

/* 6 is a primary with epoch 5, and its header says that it follows 7. */
static void only_a_current_demotion_hands_slots_over(void)
{
    static const struct {
        const char *row;
        uint64_t epoch;
        bool hands_over;
    } rows[] = {{"an old header", 4, false}, {"the same epoch", 5, true}, {"a newer one", 6, true}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = lone_create();
        SIM_ASSERT(rules_set(&lone->rules, rule_name(RULE_DEMOTED_HANDS_OVER), true, NULL));
        lone_be_primary(lone, 1, "0");
        lone_primary(lone, 6, 5, "100-199");
        lone_replica(lone, 7, 6, 0);

        slots_on_demotion(lone->node, 6, 7, rows[i].epoch, &lone->env);

        EXPECT_EQ_IN(rows[i].row, lone->node->owner[100], rows[i].hands_over ? 7 : 6);
        lone_destroy(lone);
    }
}

/* The table of §6.10: slot 100, claimed or not by node 6 with epoch 5. */
static void claim_of_one_slot_follows_the_table(void)
{
    enum { NOBODY = 99 };
    static const struct {
        const char *row;
        NodeId owner;
        uint64_t owner_epoch;
        bool not_claiming, importing, claims;
        NodeId want;
        bool want_bit;
    } rows[] = {
        {"sender claims its own: the bit is cleared", 6, 5, true, false, true, 6, false},
        {"I am importing it: ignored", 7, 1, false, true, true, 7, false},
        {"nobody owns it", NOBODY, 0, false, false, true, 6, false},
        {"owner does not claim it, whatever its epoch", 7, 9, true, false, true, 6, false},
        {"owner is older", 7, 4, false, false, true, 6, false},
        {"owner has the same epoch", 7, 5, false, false, true, 7, false},
        {"owner is newer", 7, 6, false, false, true, 7, false},
        {"sender does not claim its own: bound, with the bit", 6, 5, false, false, false, 6, true},
        {"sender does not claim another's", 7, 1, false, false, false, 7, false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = lone_create();
        lone_be_primary(lone, 20, "0");
        lone_primary(lone, 6, 5, rows[i].owner == 6 ? "1 100" : "1");
        lone_primary(lone, 7, rows[i].owner_epoch, rows[i].owner == 7 ? "2 100" : "2");
        if (rows[i].not_claiming) bitset_add(lone->node->not_claiming, 100);
        if (rows[i].importing) lone_command(lone, "CLUSTER SETSLOT 100 IMPORTING #7");
        lone->node->before_sleep = 0;

        claim(lone, 6, 5, rows[i].claims ? "1 100" : "1");

        bool rebound = rows[i].want == 6 && rows[i].owner != 6;
        EXPECT_EQ_IN(rows[i].row, lone->node->owner[100], rows[i].want);
        EXPECT_EQ_IN(rows[i].row, bitset_has(lone->node->not_claiming, 100), rows[i].want_bit);
        EXPECT_EQ_IN(rows[i].row, lone->node->before_sleep, rebound ? SAVED : 0);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_SLOTS_MOVED), rebound);
        lone_destroy(lone);
    }
}

/* A big claim over several owners rebinds what it may and leaves the rest, with one set for each
 * owner. */
static void claim_cuts_several_owners_at_once(void)
{
    LoneNode *lone = lone_create();
    lone_be_primary(lone, 20, "0");
    lone_primary(lone, 6, 9, "");
    lone_primary(lone, 7, 3, "1000-5999");
    lone_primary(lone, 8, 12, "6000-8999");
    lone_primary(lone, 9, 4, "9000-16000");
    lone_clear(lone);

    claim(lone, 6, 9, "1-14999");

    CU_ASSERT_STRING_EQUAL(lone_ranges(lone, 6), "1-5999 9000-14999");
    CU_ASSERT_STRING_EQUAL(lone_ranges(lone, 7), "");
    CU_ASSERT_STRING_EQUAL(lone_ranges(lone, 8), "6000-8999");
    CU_ASSERT_STRING_EQUAL(lone_ranges(lone, 9), "15000-16000");
    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_PEER_SLOTS), 3);
    CU_ASSERT_EQUAL(lone_note(lone, TRACE_SLOTS_MOVED)->u.SLOTS_MOVED.count, 11999);
    CU_ASSERT_EQUAL(lone->node->derived.assigned, 1 + 5999 + 3000 + 7001);
    lone_destroy(lone);
}

/* 7.0.15 quirk of §6.10: an owner that drops a slot and takes it again leaves the bit set, since
 * its bitmap is the stored one again and the routine is not called; then a lower epoch wins. */
static void claim_bit_stays_when_the_owner_takes_the_slot_back(void)
{
    LoneNode *lone = lone_create();
    lone_be_primary(lone, 20, "0");
    lone_primary(lone, 6, 9, "100-200");
    lone_primary(lone, 7, 3, "300");

    hear(lone, MSG_PING, 6, "101-200");
    CU_ASSERT_TRUE(bitset_has(lone->node->not_claiming, 100));
    hear(lone, MSG_PING, 6, "100-200");
    CU_ASSERT_TRUE(bitset_has(lone->node->not_claiming, 100));

    claim(lone, 7, 3, "100 300");
    CU_ASSERT_EQUAL(lone->node->owner[100], 7);
    CU_ASSERT_FALSE(bitset_has(lone->node->not_claiming, 100));
    lone_destroy(lone);
}

static void claim_without_the_rule_never_sets_the_bit(void)
{
    LoneNode *lone = lone_create();
    Error err;
    SIM_ASSERT(rules_set(&lone->rules, "not-claiming-bit", false, &err));
    lone_primary(lone, 6, 9, "100-200");

    claim(lone, 6, 9, "101-200");

    CU_ASSERT_FALSE(bitset_has(lone->node->not_claiming, 100));
    lone_destroy(lone);
}

/* After the loop: rule 1 of §6.10, for a primary and for a replica of the loser. */
static void claim_of_the_last_slot_demotes(void)
{
    static const struct {
        const char *row;
        bool i_am_replica, allow_migration;
        const char *claimed;
        bool follows;
    } rows[] = {
        {"all of my slots", false, true, "100-200", true},
        {"not quite all", false, true, "100-199", false},
        {"all, and more", false, true, "100-200 500", true},
        {"migration off, exactly mine", false, false, "100-200", true},
        {"migration off, and more", false, false, "100-200 500", false},
        {"my primary lost all", true, true, "100-200", true},
        {"my primary kept one", true, true, "100-199", false},
        {"my primary lost all, migration off, more claimed", true, false, "100-200 500", false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = lone_create();
        lone->node->cfg.allow_replica_migration = rows[i].allow_migration;
        lone_primary(lone, 6, 9, "");
        if (rows[i].i_am_replica) {
            lone_primary(lone, 7, 3, "100-200");
            lone_be_replica(lone, 7);
        } else {
            lone_be_primary(lone, 3, "100-200");
            lone_command(lone, "CLUSTER SETSLOT 100 MIGRATING #6");
        }
        lone_clear(lone);

        claim(lone, 6, 9, rows[i].claimed);

        const Effect *replicate = lone_effect(lone, EFFECT_REPLICATE);
        EXPECT_EQ_IN(rows[i].row, replicate != NULL, rows[i].follows);
        EXPECT_EQ_IN(rows[i].row, lone_notes(lone, TRACE_ROLE_CHANGED), rows[i].follows);
        EXPECT_EQ_IN(rows[i].row, lone->node->before_sleep, SAVED);
        if (rows[i].follows) {
            EXPECT_EQ_IN(rows[i].row, replicate->node, 6);
            EXPECT_EQ_IN(rows[i].row, replicate->addr, 7);
            EXPECT_EQ_IN(rows[i].row, node_me(lone->node)->primary, 6);
            EXPECT_EQ_IN(rows[i].row, node_is_primary(lone->node), false);
            EXPECT_EQ_IN(rows[i].row, lone->node->open_slots.count, 0);
        }
        lone_destroy(lone);
    }
}

/* Rule 2: no chains, except that nobody follows itself. */
static void claim_repairs_a_chain(void)
{
    static const struct {
        const char *row;
        NodeId above;
        NodeId want;
    } rows[] = {{"the primary of my primary", 8, 8}, {"it is me", LONE_SELF, 7}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = lone_create();
        lone_primary(lone, 6, 9, "1");
        lone_primary(lone, 7, 3, "");
        lone_primary(lone, 8, 4, "2");
        lone_be_replica(lone, 7);
        lone_replica(lone, 7, rows[i].above, 0);

        claim(lone, 6, 9, "1 3");

        EXPECT_EQ_IN(rows[i].row, node_me(lone->node)->primary, rows[i].want);
        lone_destroy(lone);
    }
}

/* Rule 3: a primary that keeps some slots drops the keys of those it lost. */
static void claim_of_some_slots_drops_their_keys(void)
{
    static const struct {
        const char *row;
        bool has_keys, knows_slots;
        uint32_t want_count;
    } rows[] = {{"no keys", false, false, 0},
                {"keys somewhere", true, false, 51},
                {"keys in slot 120", true, true, 1}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = lone_create();
        lone->facts.has_keys = rows[i].has_keys;
        if (rows[i].knows_slots) lone->facts.slot_keys = lone->slot_keys;
        lone->slot_keys[120] = 3;
        lone_be_primary(lone, 3, "100-200");
        lone_primary(lone, 6, 9, "");

        claim(lone, 6, 9, "100-150");

        const Effect *drop = lone_effect(lone, EFFECT_DROP_KEYS);
        EXPECT_EQ_IN(rows[i].row, drop ? bitpool_members(lone->slots, drop->u.slots) : 0,
                     rows[i].want_count);
        EXPECT_EQ_IN(rows[i].row, node_is_primary(lone->node), true);
        lone_destroy(lone);
    }
}

/* §6.11: one UPDATE for a packet, about the owner of the first stale slot. */
static void header_with_stale_slots_is_answered_with_one_update(void)
{
    LoneNode *lone = lone_create();
    Error err;
    lone_be_primary(lone, 20, "0");
    lone_primary(lone, 6, 2, "1");
    lone_primary(lone, 7, 5, "100-149 160");
    lone_primary(lone, 8, 9, "150-159");
    lone_epochs(lone, 20, 0);
    bitset_add(lone->node->not_claiming, 160);

    hear(lone, MSG_PING, 6, "1 100-160");

    const Msg *update = lone_message(lone, MSG_UPDATE);
    CU_ASSERT_EQUAL(lone_sent(lone, MSG_UPDATE), 1);
    CU_ASSERT_TRUE(lone_sent_to(lone, MSG_UPDATE, 6));
    CU_ASSERT_EQUAL(update->subject, 7);
    CU_ASSERT_EQUAL(update->subject_epoch, 5);
    CU_ASSERT_EQUAL(update->bytes, MSG_UPDATE_BYTES);
    CU_ASSERT_EQUAL(update->subject_slots,
                    lone_slots(lone, "100-149")); /* 160 went to 6, see the bit */
    CU_ASSERT_EQUAL(lone->node->owner[160], 6);
    CU_ASSERT_EQUAL(lone_note(lone, TRACE_UPDATE_WANTED)->u.UPDATE_WANTED.subject, 7);

    lone_clear(lone);
    SIM_ASSERT(rules_set(&lone->rules, "update-messages", false, &err));
    hear(lone, MSG_PING, 6, "1 100-160");
    CU_ASSERT_EQUAL(lone_sent(lone, MSG_UPDATE), 0);
    lone_destroy(lone);
}

/* What the subject stopped claiming is blanked in the UPDATE about it. */
static void update_leaves_out_what_is_not_claimed(void)
{
    LoneNode *lone = lone_create();
    lone_be_primary(lone, 20, "0");
    lone_primary(lone, 6, 2, "1");
    lone_primary(lone, 7, 5, "100-149");
    bitset_add(lone->node->not_claiming, 149);

    hear(lone, MSG_PONG, 6, "1 100");

    CU_ASSERT_EQUAL(lone_message(lone, MSG_UPDATE)->subject_slots, lone_slots(lone, "100-148"));
    lone_destroy(lone);
}

/* A replica's header speaks for its primary: compared with that, corrected, but never a claim. */
static void header_of_a_replica_claims_nothing(void)
{
    LoneNode *lone = lone_create();
    lone_be_primary(lone, 20, "0");
    lone_primary(lone, 6, 2, "1");
    lone_primary(lone, 7, 5, "100-149");
    lone_replica(lone, 8, 6, 0);

    hear(lone, MSG_PING, 8, NULL);
    CU_ASSERT_EQUAL(lone->out.items.count, 0);
    hear(lone, MSG_PING, 8, "1 100 200");

    CU_ASSERT_EQUAL(lone->node->owner[200], NODE_NONE);
    CU_ASSERT_TRUE(lone_sent_to(lone, MSG_UPDATE, 8));
    lone_destroy(lone);
}

static void header_without_a_link_back_gets_no_update(void)
{
    LoneNode *lone = lone_create();
    lone_primary(lone, 6, 2, "1");
    lone_primary(lone, 7, 5, "100-149");
    peer_set_link(lone->node, 6, LINK_NONE, PLINK_NONE, &lone->env);
    lone_clear(lone);

    hear(lone, MSG_PING, 6, "1 100");

    CU_ASSERT_EQUAL(lone_notes(lone, TRACE_UPDATE_WANTED), 0);
    lone_destroy(lone);
}

/* §6.11, receiving. */
static void update_is_taken_only_if_it_is_newer(void)
{
    static const struct {
        const char *row;
        NodeId subject;
        uint64_t epoch;
        bool taken;
    } rows[] = {
        {"newer", 7, 6, true},
        {"as old", 7, 5, false},
        {"older", 7, 4, false},
        {"unknown subject", 9, 6, false},
        {"a replica becomes a primary", 8, 6, true},
        {"about myself", LONE_SELF, 99, false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        LoneNode *lone = lone_create();
        lone_be_primary(lone, 1, "0-99");
        lone_primary(lone, 6, 2, "100-149");
        lone_primary(lone, 7, 5, "150");
        lone_replica(lone, 8, 6, 0);
        Msg update = lone_msg(lone, MSG_UPDATE, 6);
        update.subject = rows[i].subject;
        update.subject_epoch = rows[i].epoch;
        update.subject_slots = lone_slots(lone, "100-149");

        slots_on_update(lone->node, &update, &lone->env);

        EXPECT_EQ_IN(rows[i].row, lone->node->owner[100], rows[i].taken ? rows[i].subject : 6);
        EXPECT_EQ_IN(rows[i].row, (lone->node->before_sleep & (SLEEP_SAVE | SLEEP_FSYNC)) != 0,
                     rows[i].taken);
        if (rows[i].taken) {
            EXPECT_EQ_IN(rows[i].row, lone->node->peers[rows[i].subject].epoch, rows[i].epoch);
            EXPECT_EQ_IN(rows[i].row, lone->node->peers[rows[i].subject].flags & FLAG_PRIMARY,
                         FLAG_PRIMARY);
        }
        EXPECT_EQ_IN(rows[i].row, node_me(lone->node)->epoch, 1);
        CU_ASSERT_TRUE(lone_is_consistent(lone));
        lone_destroy(lone);
    }
}

/* §8.2: a primary's first slot makes it a target of migration, if any primary has a replica. */
static void first_slot_marks_a_target_of_migration(void)
{
    LoneNode *lone = lone_create();
    lone_primary(lone, 6, 2, "");
    lone_primary(lone, 7, 5, "");
    claim(lone, 6, 2, "1");
    CU_ASSERT_EQUAL(lone->node->peers[6].flags & FLAG_MIGRATE_TO, 0);
    lone_primary(lone, 8, 1, "");
    lone_replica(lone, 9, 8, 0);

    claim(lone, 6, 2, "1 2");
    CU_ASSERT_EQUAL(lone->node->peers[6].flags & FLAG_MIGRATE_TO, 0); /* not its first */
    claim(lone, 7, 5, "3");
    CU_ASSERT_EQUAL(lone->node->peers[7].flags & FLAG_MIGRATE_TO, FLAG_MIGRATE_TO);
    lone_destroy(lone);
}

/* Against a model that goes slot by slot, as the source does: many random claims. */
static void claims_agree_with_a_model_slot_by_slot(void)
{
    LoneNode *lone = lone_create();
    Rng rng = rng_derive(3, "claims", 0);
    static const uint64_t epochs[] = {4, 7, 2};
    NodeId owner[SLOT_COUNT];
    bool bit[SLOT_COUNT] = {false};
    memset(owner, 0xFF, sizeof(owner));
    lone_be_primary(lone, 100, "");
    for (NodeId i = 0; i < 3; i++) lone_primary(lone, (NodeId)(6 + i), epochs[i], "");

    for (uint32_t round = 0; round < 300; round++) {
        uint64_t words[BITSET_WORDS(SLOT_COUNT)] = {0};
        NodeId sender = (NodeId)(6 + rng_below(&rng, 3));
        uint32_t start = rng_below(&rng, 12000), size = rng_below(&rng, 4000);
        for (uint32_t s = start; s < start + size; s += 1 + rng_below(&rng, 3))
            bitset_add(words, s);
        for (uint32_t s = 0; s < SLOT_COUNT; s++) {
            NodeId o = owner[s];
            bool claimed = bitset_has(words, s);
            if (claimed && o == sender) bit[s] = false;
            else if (!claimed && o == sender) bit[s] = true;
            else if (claimed && (o == NODE_NONE || bit[s] || epochs[o - 6] < epochs[sender - 6])) {
                owner[s] = sender;
                bit[s] = false;
            }
        }
        slots_on_claim(lone->node, sender, epochs[sender - 6], bitpool_intern(lone->slots, words),
                       &lone->env);
        lone_clear(lone);

        bool equal = memcmp(owner, lone->node->owner, sizeof(owner)) == 0;
        for (uint32_t s = 0; s < SLOT_COUNT; s++)
            equal = equal && bit[s] == bitset_has(lone->node->not_claiming, s);
        if (!equal) CU_FAIL("the table differs from the model");
    }
    CU_ASSERT_TRUE(lone_is_consistent(lone));
    lone_destroy(lone);
}

void test_slots_suite(void)
{
    CU_pSuite suite = CU_add_suite("slots", NULL, NULL);
    CU_add_test(suite, "claim of one slot follows the table", claim_of_one_slot_follows_the_table);
    CU_add_test(suite, "claim cuts several owners at once", claim_cuts_several_owners_at_once);
    CU_add_test(suite, "claim bit stays when the owner takes the slot back",
                claim_bit_stays_when_the_owner_takes_the_slot_back);
    CU_add_test(suite, "claim without the rule never sets the bit",
                claim_without_the_rule_never_sets_the_bit);
    CU_add_test(suite, "claim of the last slot demotes", claim_of_the_last_slot_demotes);
    CU_add_test(suite, "only a current demotion hands slots over",
                only_a_current_demotion_hands_slots_over);
    CU_add_test(suite, "claim repairs a chain", claim_repairs_a_chain);
    CU_add_test(suite, "claim of some slots drops their keys",
                claim_of_some_slots_drops_their_keys);
    CU_add_test(suite, "header with stale slots is answered with one UPDATE",
                header_with_stale_slots_is_answered_with_one_update);
    CU_add_test(suite, "UPDATE leaves out what is not claimed",
                update_leaves_out_what_is_not_claimed);
    CU_add_test(suite, "header of a replica claims nothing", header_of_a_replica_claims_nothing);
    CU_add_test(suite, "header without a link back gets no UPDATE",
                header_without_a_link_back_gets_no_update);
    CU_add_test(suite, "UPDATE is taken only if it is newer", update_is_taken_only_if_it_is_newer);
    CU_add_test(suite, "first slot marks a target of migration",
                first_slot_marks_a_target_of_migration);
    CU_add_test(suite, "claims agree with a model slot by slot",
                claims_agree_with_a_model_slot_by_slot);
}
