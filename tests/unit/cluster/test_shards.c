/* test_shards.c -- shard IDs of the newer versions: who shares one, who tells it, what CLUSTER SHARDS lists
 * (protocol.md §13.1). The wanted lists are those of redis-server 8.6.2 and valkey-server 9.0.3. */
#include "sim/base/resp/resp.h"
#include "tests/support/fixture.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_shards_suite(void);

#define LIMIT (60 * SIM_SEC)

/* Three primaries n1..n3, whose replicas are n4..n6. */
static Fixture open_cluster(const char *profile)
{
    FixtureConfig config = fixture_config(7, 3, 1, 2000);
    CU_ASSERT_TRUE_FATAL(rules_profile(profile, &config.sim.rules, NULL));
    Fixture fixture = fixture_open(&config);
    CU_ASSERT_TRUE_FATAL(fixture_create(&fixture, LIMIT));
    return fixture;
}

/* CLUSTER SHARDS in short: the slots and the nodes of each shard, as "0 5460 n1 n4\n". Nodes go by the end of
 * their address. */
static void shards_at(Fixture *fixture, HostId host, Text *out)
{
    Command command = {.kind = CMD_CALL, .host = host, .text = slice_of("CLUSTER SHARDS")};
    uint32_t call = fixture_submit(fixture, &command), used;
    RespValues values = {0};
    Error err;
    fixture_run(fixture, 100 * SIM_MS);
    CU_ASSERT_EQUAL_FATAL(sim_call_status(fixture->sim, call, NULL), CALL_DONE);
    RespStatus status = resp_read(sim_call_resp(fixture->sim, call), &values, &used, &err, NULL);
    CU_ASSERT_EQUAL_FATAL(status, RESP_DONE);
    bool in_slots = false;
    for (uint32_t i = 0; i < values.count; i++) {
        const RespValue *value = &values.items[i];
        if (in_slots && value->kind == RESP_INTEGER) text_append(out, "%d ", (int)value->integer);
        if (value->kind != RESP_BULK) continue;
        if (slice_is(value->text, "slots")) text_append(out, "%s", out->size > 0 ? "\n" : "");
        if (slice_is(value->text, "slots")) in_slots = true;
        if (slice_is(value->text, "nodes")) in_slots = false;
        if (!slice_is(value->text, "ip")) continue;
        Slice ip = values.items[i + 1].text;
        const char *space = text_chars(out)[out->size - 1] == ' ' ? "" : " ";
        text_append(out, "%sn%.*s", space, 1, ip.chars + ip.size - 1);
    }
    array_deinit(NULL, &values);
}

static void expect_shard(Fixture *fixture, HostId host, const char *wanted)
{
    Text shards = {0};
    shards_at(fixture, host, &shards);
    bool found = false;
    for (const char *line = text_chars(&shards); *line && !found;) {
        size_t size = strcspn(line, "\n");
        found = size == strlen(wanted) && memcmp(line, wanted, size) == 0;
        line += size + (line[size] == '\n');
    }
    if (!found)
        printf("\n    n%d has no shard \"%s\" in\n%s\n", host + 1, wanted, text_chars(&shards));
    CU_ASSERT_TRUE(found);
    text_deinit(&shards);
}

typedef struct Id {
    char chars[64];
} Id;

static Id shard_id(Fixture *fixture, HostId host)
{
    Id id;
    snprintf(id.chars, sizeof(id.chars), "%s", fixture_call(fixture, host, "CLUSTER MYSHARDID"));
    CU_ASSERT_EQUAL(strspn(id.chars + 1, "0123456789abcdef"), 40);
    return id;
}

static bool same(Id a, Id b)
{
    return strcmp(a.chars, b.chars) == 0;
}

static void a_primary_and_its_replicas_share_an_id(void)
{
    static const char *const profiles[] = {"redis-8.6", "valkey-9.1"};
    for (int i = 0; i < 2; i++) {
        Fixture fixture = open_cluster(profiles[i]);

        for (HostId n = 0; n < 3; n++) {
            CU_ASSERT_TRUE(same(shard_id(&fixture, n), shard_id(&fixture, n + 3)));
            CU_ASSERT_FALSE(same(shard_id(&fixture, n), shard_id(&fixture, (HostId)((n + 1) % 3))));
        }
        expect_shard(&fixture, 1, "0 5460 n1 n4");
        fixture_close(&fixture);
    }
}

/* REPLICATE moves a node to another shard, a failover does not. A node that has failed stays listed, and the
 * slots are those of its successor. */
static void replicas_change_their_shard_with_their_primary(void)
{
    Fixture fixture = open_cluster("redis-8.6");
    Id first = shard_id(&fixture, 0);

    fixture_call(&fixture, 5, "CLUSTER REPLICATE %s", sim_node_id(fixture.sim, 0));
    fixture_run(&fixture, SIM_SEC);
    CU_ASSERT_TRUE(same(shard_id(&fixture, 5), first));
    expect_shard(&fixture, 1, "0 5460 n1 n4 n6");
    expect_shard(&fixture, 1, "10922 16383 n3");

    fixture_run(&fixture, 10 * SIM_SEC);
    fixture_call(&fixture, 3, "CLUSTER FAILOVER");
    fixture_run(&fixture, 2 * SIM_SEC);
    CU_ASSERT_TRUE(same(shard_id(&fixture, 3), first));
    expect_shard(&fixture, 1, "0 5460 n1 n4 n6");

    fixture_kill(&fixture, 3, false);
    fixture_run(&fixture, 10 * SIM_SEC);
    expect_shard(&fixture, 1, "0 5460 n1 n4 n6");
    fixture_close(&fixture);
}

/* nodes.conf keeps it; CLUSTER RESET HARD makes another node, with an ID of its own. */
static void a_shard_survives_a_restart_but_not_a_hard_reset(void)
{
    Fixture fixture = open_cluster("valkey-9.1");
    Id second = shard_id(&fixture, 1);
    Text conf = {0};

    fixture_kill(&fixture, 4, false);
    sim_conf_text(fixture.sim, 4, &conf);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&conf), ":6379@16379,,tls-port=0,shard-id="));
    fixture_command(&fixture, CMD_START, 4);
    fixture_run(&fixture, 20 * SIM_MS);
    CU_ASSERT_TRUE(same(shard_id(&fixture, 4), second));

    fixture_call(&fixture, 4, "CLUSTER RESET HARD");
    CU_ASSERT_FALSE(same(shard_id(&fixture, 4), second));
    text_deinit(&conf);
    fixture_close(&fixture);
}

/* A file with shard IDs is read back; 7.0 has neither the field nor the command. */
static void there_are_no_shard_ids_in_7_0(void)
{
    Fixture fixture = open_cluster("redis-7.0");
    Text conf = {0};

    const char *reply = fixture_call(&fixture, 0, "CLUSTER MYSHARDID");

    CU_ASSERT_PTR_NOT_NULL(strstr(reply, "unknown subcommand 'MYSHARDID'"));
    sim_conf_text(fixture.sim, 0, &conf);
    CU_ASSERT_PTR_NULL(strstr(text_chars(&conf), "shard-id"));
    text_deinit(&conf);
    fixture_close(&fixture);
}

void test_shards_suite(void)
{
    CU_pSuite suite = CU_add_suite("shard IDs", NULL, NULL);
    CU_add_test(suite, "a primary and its replicas share an ID",
                a_primary_and_its_replicas_share_an_id);
    CU_add_test(suite, "replicas change their shard with their primary",
                replicas_change_their_shard_with_their_primary);
    CU_add_test(suite, "a shard survives a restart but not a hard reset",
                a_shard_survives_a_restart_but_not_a_hard_reset);
    CU_add_test(suite, "there are no shard IDs in 7.0", there_are_no_shard_ids_in_7_0);
}
