/* test_terminal_explain.c -- the sentences of viz/terminal, and the hops of a command. */
#include "tests/viz/terminal_fixture.h"

#include <CUnit/CUnit.h>

void test_terminal_explain_suite(void);

#define UNKNOWN_ID "0123456789012345678901234567890123456789"
#define AT         " 10.0.0.2:6379@16379 "

static void every_flag_of_a_node_is_explained(void)
{
    static const char *const rows[][2] = {
        {"<1>" AT "myself,master - 0 0 1 connected 0-5460",
         "[n1] sees itself (myself) as a primary (master) of 5,461 slots, at epoch 1."},
        {"1) \"<2>" AT "slave <3> 0 0 3 connected\"",
         "[n1] sees (n2) as a replica (slave) of #, which is [n3] at epoch 3."},
        {"<2>" AT "master,fail? - 0 0 2 disconnected 7",
         "[n1] sees [n2] as a primary (master) of 1 slot; [n2] is only suspected to be down "
         "(fail?)."},
        {"<2> :0@0 master,fail,noaddr - 0 0 2 disconnected",
         "[n1] sees [n2] as a primary (master) without slots; [n2] was declared down by a majority "
         "(fail) and has no known address (noaddr)."},
        {"<2>" AT "slave,nofailover <3> 0 0 3 connected",
         "[n1] sees (n2) as a replica (slave) of [n3]; (n2) never takes over by itself "
         "(nofailover)."},
        {"<2>" AT "slave - 0 0 0 disconnected",
         "[n1] sees (n2) as a replica (slave) of an unknown primary; (n2) has no link from [n1] "
         "(disconnected)."},
        {UNKNOWN_ID AT "handshake - 0 0 0 connected",
         "[n1] waits for the first reply of [n2] (handshake), so this ID is temporary."},
        {UNKNOWN_ID AT "noflags - 0 0 0 connected",
         "[n1] sees a node as one whose role it does not know yet (noflags)."},
        {"<1>" AT "myself,master - 0 0 1 connected 1191 [1191->-<2>]",
         "[n1] sees itself (myself) as a primary (master) of 1 slot; [n1] is migrating slot 1191 "
         "to [n2] (->-)."},
        {"<1>" AT "myself,master - 0 0 1 connected [5-<-<3>] [6-<-<2>]",
         "[n1] sees itself (myself) as a primary (master) without slots; [n1] is importing slot 5 "
         "from [n3] (-<-) and has 1 more open slot."},
        {"<2>" AT "master", ""},
    };
    TerminalFixture *f = term_open(FORMED_CLUSTER);
    term_record(f, "section", "nodes\t0");
    for (uint32_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        term_record(f, "output", rows[i][0]);
        term_record(f, "output", "\n");
        term_expect(term_explanation(f, i), rows[i][1]);
    }
    term_close(f);
}

/* The key "a" is in slot 15495, which n3 owns. The first row of each output is explained. */
static void real_output_is_explained(void)
{
    static const char *const rows[][2] = {
        {"redis-cli -h n1 get a",
         "[n1] says that [n3] owns slot 15495; redis-cli -c would go there."},
        {"redis-cli -h n3 mget a b",
         "The keys are in different slots; keys with the same {tag} share one."},
        {"redis-cli -h n3 echo 'CROSSSLOT x' | head", ""},
        {"redis-cli -h n2 cluster nodes | grep myself",
         "[n2] sees itself (myself) as a primary (master) of 5,462 slots, at epoch 2."},
        {"redis-cli -h n1 cluster info | grep _size",
         "[n1] knows 3 primaries with slots; an election needs a majority of them."},
        {"redis-cli -h n4 info replication | grep link_status",
         "(n4) has copied the data of its primary, and considers the link up."},
        {"redis-cli -h n1 info replication | grep slave0",
         "(n5) replicates [n1], and has confirmed the stream up to byte 14."},
        {"redis-cli -h n3 cluster setslot 15495 migrating <2>", ""},
        {"redis-cli -h n3 get a",
         "[n3] is migrating slot 15495 and lacks the key; send asking, then the command, to [n2]."},
        {"redis-cli --cluster check n1:6379 | grep migrating",
         "[n3] is the source of an unfinished migration of slot 15495."},
        {"redis-cli -h n3 echo 'Failover election won. The following slots are open'", ""},
        {"redis-cli -h n4 cluster replicate n1",
         "A node ID has 40 characters. While you type, a click on a node inserts its ID."},
        {"redis-cli --cluster del-node n1:6379 54a4bb | grep ERR",
         "A node ID has 40 characters. While you type, a click on a node inserts its ID."},
        {"redis-cli -h n3 debug segfault", "The connection to [n3] ended without a reply."},
        {"redis-cli -h n3 ping", "No server listens at the address of [n3]."},
        {"sleep 30\necho", ""},
        {"grep granted n1/redis.log", "[n1] votes for [n4]. A primary has one vote in each epoch."},
        {"grep 'failover election' n4/redis.log",
         "[n4] asks the primaries for their votes in epoch 7."},
    };
    TerminalFixture *f = term_open(FORMED_CLUSTER);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        uint32_t input = term_row_count(f);
        term_enter(f, rows[i][0]);
        term_expect(term_explanation(f, input + 1), rows[i][1]);
    }
    term_close(f);
}

static void a_redirect_has_two_hops(void)
{
    TerminalFixture *f = term_open(FORMED_CLUSTER);
    term_enter(f, "redis-cli -c -h n1\nping\nset a 1");
    term_expect(term_explanation(f, terminal_status(f->terminal).current_row),
                "[n1] says that [n3] owns slot 15495 (MOVED), so redis-cli goes there.");
    TerminalHops way = *terminal_status(f->terminal).hops;
    CU_ASSERT_EQUAL_FATAL(way.count, 2);
    CU_ASSERT_TRUE(way.hops[0].host == 0 && way.hops[0].result == TERMINAL_RESULT_MOVED &&
                   way.hops[0].target == 2);
    CU_ASSERT_TRUE(way.hops[1].host == 2 && way.hops[1].slot == 15495 && !way.is_running);
    term_expect(way.hops[1].name, "SET");
    term_expect(way.hops[1].reply, "OK");

    term_seek(f, way.hops[0].request_seq);
    way = *terminal_status(f->terminal).hops;
    CU_ASSERT_TRUE(way.count == 1 && way.is_running &&
                   way.hops[0].result == TERMINAL_RESULT_PENDING);
    term_close(f);
}

static void an_old_line_keeps_its_meaning(void)
{
    TerminalFixture *f = term_open(FORMED_CLUSTER);
    TerminalExplanation explanation = {0};
    term_enter(
        f,
        "redis-cli -h n4 cluster nodes | grep myself\nredis-cli -h n4 cluster failover\nsleep 3");
    CU_ASSERT_TRUE(f->model.hosts.items[3].is_primary);
    term_expect(term_explanation(f, 1),
                "(n4) sees itself (myself) as a replica (slave) of #, which is [n3] at epoch 3.");
    CU_ASSERT_TRUE(terminal_explain(f->terminal, 1, &explanation) && explanation.host == 3);
    terminal_text_deinit(&explanation.text);
    term_close(f);
}

void test_terminal_explain_suite(void)
{
    CU_pSuite suite = CU_add_suite("terminal explain", NULL, NULL);
    CU_add_test(suite, "every flag of a node is explained", every_flag_of_a_node_is_explained);
    CU_add_test(suite, "real output is explained", real_output_is_explained);
    CU_add_test(suite, "a redirect has two hops", a_redirect_has_two_hops);
    CU_add_test(suite, "an old line keeps its meaning", an_old_line_keeps_its_meaning);
}
