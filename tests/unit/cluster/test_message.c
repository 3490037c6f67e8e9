/* test_message.c -- the pool of bus messages: numbers are reused last in, first out; blocks never
 * move. */
#include "tests/support/bus_pump.h"

#include "sim/cluster/gossip.h"

#include <CUnit/CUnit.h>

void test_message_suite(void);

static void message_is_blank_when_its_block_is_used_again(void)
{
    MsgPool *pool = msgpool_create(NULL);
    MsgId first = msg_new(pool, MSG_PING, 20);
    Msg *msg = msg_at(pool, first);
    msg->gossip_count = 20;
    msg->current_epoch = 7;
    msg->mflags = MFLAG_PAUSED;
    msg->gossip[19].node = 5;
    msg_release(pool, first);

    MsgId second = msg_new(pool, MSG_FAIL, 17);

    EXPECT_EQ("the same block", second, first);
    msg = msg_at(pool, second);
    EXPECT_EQ("again", msg->kind, MSG_FAIL);
    EXPECT_EQ("again", msg->gossip_capacity, 17);
    EXPECT_EQ("again", msg->gossip_count, 0);
    EXPECT_EQ("again", msg->current_epoch, 0);
    EXPECT_EQ("again", msg->mflags, 0);
    EXPECT_EQ("again", msg->references, 1);
    msg_release(pool, second);
    msgpool_destroy(pool);
}

static void message_lives_until_its_last_reference_is_released(void)
{
    MsgPool *pool = msgpool_create(NULL);
    MsgId id = msg_new(pool, MSG_FAIL, 0);
    msg_retain(pool, id);
    msg_retain(pool, id);

    msg_release(pool, id);
    msg_release(pool, id);

    EXPECT_EQ("one left", msgpool_live(pool), 1);
    EXPECT_EQ("one left", msg_at(pool, id)->kind, MSG_FAIL);
    msg_release(pool, id);
    EXPECT_EQ("none left", msgpool_live(pool), 0);
    msgpool_destroy(pool);
}

static void messages_do_not_move_when_others_are_made(void)
{
    MsgPool *pool = msgpool_create(NULL);
    MsgId ids[500];
    ids[0] = msg_new(pool, MSG_PING, 100);
    const Msg *first = msg_at(pool, ids[0]);
    for (uint32_t i = 1; i < ARRAY_LENGTH(ids); i++) {
        ids[i] = msg_new(pool, MSG_PONG, (uint16_t)i);
        Msg *msg = msg_at(pool, ids[i]);
        for (uint32_t k = 0; k < i; k++) msg->gossip[k] = (GossipEntry){.node = (NodeId)i};
    }

    CU_ASSERT_PTR_EQUAL(msg_at(pool, ids[0]), first);
    for (uint32_t i = 1; i < ARRAY_LENGTH(ids); i++) {
        const Msg *msg = msg_at(pool, ids[i]);
        for (uint32_t k = 0; k < i; k++) CU_ASSERT_EQUAL(msg->gossip[k].node, i);
    }
    for (uint32_t i = 0; i < ARRAY_LENGTH(ids); i++) msg_release(pool, ids[i]);
    EXPECT_EQ("all given back", msgpool_live(pool), 0);
    msgpool_destroy(pool);
}

/* What a rush has left behind goes back, and the numbers without a block are used again. */
static void blocks_of_a_rush_go_back(void)
{
    enum { RUSH = 20000 };
    static MsgId ids[RUSH];
    Mem *mem = mem_create();
    MsgPool *pool = msgpool_create(mem);
    for (uint32_t round = 0; round < 3; round++) {
        for (uint32_t i = 0; i < RUSH; i++) {
            ids[i] = msg_new(pool, MSG_PING, 100);
            CU_ASSERT_FATAL(ids[i] < RUSH);
            msg_at(pool, ids[i])->offset = i;
        }
        size_t most = mem_used(mem);
        for (uint32_t i = 0; i < RUSH; i++) {
            CU_ASSERT_FATAL(msg_at(pool, ids[i])->offset == i);
            msg_release(pool, ids[i]);
        }
        CU_ASSERT_TRUE(mem_used(mem) < most / 8);
    }
    msgpool_destroy(pool);
    mem_destroy(mem);
}

/* The numbers of a rush are given up by halves while some of its messages live on, and taken again
 * by the next rush. */
static void numbers_of_a_rush_go_back(void)
{
    enum { RUSH = 200000, KEPT = 50 };
    Mem *mem = mem_create();
    MsgPool *pool = msgpool_create(mem);
    MsgId *ids = mem_alloc(NULL, RUSH * sizeof(*ids));
    uint32_t wrong = 0;
    for (int rush = 0; rush < 3; rush++) {
        for (uint32_t i = 0; i < RUSH; i++) {
            ids[i] = msg_new(pool, MSG_PING, (uint16_t)(i % 40));
            msg_at(pool, ids[i])->config_epoch = i;
        }
        for (uint32_t i = 0; i < RUSH; i++) {
            if (i % (RUSH / KEPT) != 1) msg_release(pool, ids[i]);
        }
        size_t before = mem_used(mem);
        for (uint32_t i = 0; i < 100000; i++) msg_release(pool, msg_new(pool, MSG_PONG, 3));
        for (uint32_t i = 1; i < RUSH; i += RUSH / KEPT) {
            wrong += msg_at(pool, ids[i])->config_epoch != i;
            msg_release(pool, ids[i]);
        }
        for (uint32_t i = 0; i < 100000; i++) msg_release(pool, msg_new(pool, MSG_PONG, 3));
        CU_ASSERT(mem_used(mem) < before);
        CU_ASSERT(mem_used(mem) < (size_t)4 << 20);
        EXPECT_EQ("live", msgpool_live(pool), 0);
    }
    EXPECT_EQ("changed", wrong, 0);
    mem_free(NULL, ids, RUSH * sizeof(*ids));
    msgpool_destroy(pool);
    mem_destroy(mem);
}

#define ENTRIES 100

typedef struct Section {
    const char *name;
    bool is_brief;
    uint16_t last_node, last_second, flags;
    size_t entry_size; /* after msg_compact, at most */
} Section;

static GossipEntry entry_of(const Section *section, uint32_t i)
{
    return (GossipEntry){(NodeId)(section->last_node - i), (uint16_t)(i % 2 * section->flags),
                         5007 + i % 3 / 2 * section->last_second};
}

static void compact_and_read(MsgPool *pool, Mem *mem, const Section *section)
{
    size_t before = mem_used(mem);
    MsgId id = msg_new(pool, MSG_PING, ENTRIES);
    Msg *msg = msg_at(pool, id);
    msg->gossip_count = ENTRIES;
    msg->base_s = 5000;
    if (section->is_brief) msg->flag_row = flagrow_create(NULL, NODES_MAX);
    for (uint32_t i = 0; i < ENTRIES; i++) {
        GossipEntry entry = entry_of(section, i);
        if (!section->is_brief) msg->gossip[i] = entry;
        else msg->brief[i] = (BriefEntry){entry.node, (uint16_t)(entry.pong_s - msg->base_s)};
    }
    for (int round = 0; round < 2; round++) {
        msg_compact(pool, id);
        CU_ASSERT(mem_used(mem) - before <= sizeof(Msg) + 16 + ENTRIES * section->entry_size);
        for (uint32_t i = 0; i < ENTRIES; i++) {
            GossipEntry got = gossip_entry(msg_at(pool, id), i), want = entry_of(section, i);
            EXPECT_EQ(section->name, got.node, want.node);
            EXPECT_EQ(section->name, got.flags, want.flags);
            EXPECT_EQ(section->name, got.pong_s, want.pong_s);
        }
    }
    msg_compact(pool, id);
}

static void a_compacted_message_keeps_its_entries(void)
{
    static const Section rows[] = {
        {"brief", true, 1023, 63, 0, 2},
        {"brief, a second too many", true, 1023, 64, 0, 5},
        {"brief, the last node", true, NODES_MAX - 1, 7, 0, 2},
        {"with flags", false, 1024, 31,
         FLAG_PRIMARY | FLAG_FAIL | FLAG_MIGRATE_TO | FLAG_NOFAILOVER, 3},
        {"with flags, a second too many", false, 1024, 32, FLAG_REPLICA, 9},
        {"with a rare flag", false, 999, 1, FLAG_MEET, 9},
    };
    Mem *mem = mem_create();
    MsgPool *pool = msgpool_create(mem);
    for (uint32_t i = 0; i < 20000; i++) msg_new(pool, MSG_FAIL, 0); /* packing needs a rush */
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) compact_and_read(pool, mem, &rows[i]);
    msgpool_destroy(pool);
    EXPECT_EQ("left", mem_used(mem), 0);
    mem_destroy(mem);
}

void test_message_suite(void)
{
    CU_pSuite suite = CU_add_suite("message", NULL, NULL);
    CU_add_test(suite, "a message is blank when its block is used again",
                message_is_blank_when_its_block_is_used_again);
    CU_add_test(suite, "a message lives until its last reference is released",
                message_lives_until_its_last_reference_is_released);
    CU_add_test(suite, "blocks of a rush go back", blocks_of_a_rush_go_back);
    CU_add_test(suite, "numbers of a rush go back", numbers_of_a_rush_go_back);
    CU_add_test(suite, "messages do not move when others are made",
                messages_do_not_move_when_others_are_made);
    CU_add_test(suite, "a compacted message keeps its entries",
                a_compacted_message_keeps_its_entries);
}
