/* test_twin_input.c -- a twin uses each line of its input, or reports that it has not (sim/twin).
 *
 * samples/topology has the replies of real servers on loopback, taken after one primary of each cluster was killed. */
#include "sim/twin/twin.h"
#include "tests/support/lone_node.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_twin_input_suite(void);

#define A "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
#define B "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
#define C "cccccccccccccccccccccccccccccccccccccccc"
#define D "dddddddddddddddddddddddddddddddddddddddd"

/* n3 replicates n1 and n4 replicates n2; each replica is in the other subnet than its primary. */
#define LINE_1 A " 10.0.1.1:6379@16379 myself,master - 0 0 1 connected 0-8000"
#define LINE_2 B " 10.0.2.1:6379@16379 master - 0 0 2 connected 8001-16383"
#define LINE_3 C " 10.0.2.2:6379@16379 slave " A " 0 0 1 connected"
#define LINE_4 D " 10.0.1.2:6379@16379 slave " B " 0 0 2 connected"
#define NODES  LINE_1 "\n" LINE_2 "\n" LINE_3 "\n" LINE_4 "\n"

#define VALKEY(version) "redis_version:7.2.4\nvalkey_version:" version "\n"

/* Pairs of a file name and its text, up to a NULL. */
static Twin *read_files(const char *const *files)
{
    Error err = {{0}};
    Twin *twin = twin_create();
    bool fine = true;
    for (; fine && *files; files += 2) fine = twin_read(twin, files[0], slice_of(files[1]), &err);
    fine = fine && twin_finish(twin, &err);
    EXPECT_TEXT_IN("refusal", err.text, "");
    CU_ASSERT_TRUE_FATAL(fine);
    return twin;
}

static Twin *read_with_nodes(const char *text)
{
    return read_files((const char *const[]){"nodes", NODES, "x", text, NULL});
}

static void expect_in(const char *row, const Text *text, const char *part, bool is_wanted)
{
    bool has = strstr(text_chars(text), part) != NULL;
    if (has != is_wanted)
        fprintf(stderr, "%s: \"%s\" is %s:\n%s\n", row, part, has ? "in" : "not in",
                text_chars(text));
    CU_ASSERT_EQUAL(has, is_wanted);
}

static void expect_note(const Twin *twin, TwinNoteKind kind, const char *part)
{
    Text notes = {0};
    twin_notes(twin, kind, &notes);
    expect_in("account", &notes, part, true);
    text_deinit(&notes);
}

/* Runs the scenario of the twin with these statements behind it, and destroys the twin. */
static void expect_run(Twin *twin, const char *statements)
{
    Text script = {0};
    twin_script(twin, &script);
    text_append(&script, "%s\n", statements);
    ScriptRun run = script_run_whole(text_chars(&script), 1);
    CU_ASSERT_TRUE(script_is_well(&run));
    script_run_close(&run);
    text_deinit(&script);
    twin_destroy(twin);
}

/* --- node lists --- */

static Twin *read_sample(const char *version, const char *form)
{
    char path[200];
    size_t size = 0;
    snprintf(path, sizeof(path), "tests/unit/twin/samples/topology/%s-%s.txt", version, form);
    char *text = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(text);
    Twin *twin = read_files((const char *const[]){"sample", text, NULL});
    free(text);
    return twin;
}

static void expect_same_node(const char *row, const TwinNode *got, const TwinNode *want)
{
    EXPECT_TEXT_IN(row, got->ip, want->ip);
    EXPECT_TEXT_IN(row, got->host_name, want->host_name);
    EXPECT_TEXT_IN(row, got->primary, want->primary);
    CU_ASSERT_EQUAL(got->port, want->port);
    CU_ASSERT_EQUAL(got->bus_port, want->bus_port);
    CU_ASSERT_EQUAL(memcmp(got->slots, want->slots, sizeof(got->slots)), 0);
}

/* CLUSTER SLOTS has no health, and leaves out some replicas. */
static void shards_and_slots_agree_with_cluster_nodes(void)
{
    static const char *const rows[][2] = {
        {"redis-7.0", "shards-raw"},        {"redis-7.0", "shards-numbered"},
        {"redis-7.0", "slots-raw"},         {"redis-8.6", "shards-raw"},
        {"redis-8.6", "shards-resp3"},      {"redis-8.6", "shards-csv"},
        {"redis-8.6", "slots-numbered"},    {"valkey-9.1", "shards-raw"},
        {"valkey-9.1", "shards-resp3-raw"}, {"valkey-9.1", "shards-json"},
        {"valkey-9.1", "slots-json"},       {"valkey-9.1", "slots-resp3"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Twin *want = read_sample(rows[i][0], "nodes"), *got = read_sample(rows[i][0], rows[i][1]);
        bool is_complete = strstr(rows[i][1], "shards") != NULL;
        Text unused = {0};
        CU_ASSERT_TRUE(got->nodes.count >= (is_complete ? want->nodes.count : 3));
        for (uint32_t k = 0; k < got->nodes.count; k++) {
            const TwinNode *node = &got->nodes.items[k];
            uint32_t same = twin_find(want, node->id);
            CU_ASSERT_NOT_EQUAL_FATAL(same, TWIN_NO_NODE);
            expect_same_node(rows[i][1], node, &want->nodes.items[same]);
            if (is_complete)
                CU_ASSERT_EQUAL(twin_is_dead(node), twin_is_dead(&want->nodes.items[same]));
            CU_ASSERT_EQUAL(node->zone[0] != '\0', strcmp(rows[i][0], "valkey-9.1") == 0);
        }
        twin_notes(got, TWIN_UNUSED, &unused);
        EXPECT_TEXT_IN(rows[i][1], text_chars(&unused), "");
        expect_note(got, TWIN_ASSUMED, "no config epochs");
        text_deinit(&unused);
        twin_destroy(want);
        twin_destroy(got);
    }
}

static void list_nodes(const char *text, Text *out)
{
    Twin *twin = read_files((const char *const[]){"x", text, NULL});
    twin_nodes_literal(twin, out);
    twin_destroy(twin);
}

static void mangled_lists_give_the_same_nodes(void)
{
    static const char *const rows[] = {
        "> " A "\n> 10.0.1.1:6379@16379\n> myself,master - 0 0 1 connected\n> 0-8000\n> " LINE_2
        "\n> " C "\n> 10.0.2.2:6379@16379 slave\n> " A " 0 0 1\n> connected\n> " LINE_4,
        LINE_1 " " LINE_2 " " LINE_3 " " D "\n10.0.1.2:6379@16379 slave " B " 0 0 2 connected",
        LINE_1 "  <-- we are connected to 2 of them\n**" LINE_2 "**\n" LINE_3 " # new\n" LINE_4
               " (slow)",
        A " 10.0.1.1:6379@16379 myself,master =\n- 0 0 1 connected 0-8000=20\n" LINE_2 "\n" LINE_3
          "\n" LINE_4,
        "<html><p>" LINE_1 "<br>" LINE_2 "<br/>" LINE_3 "</p><div>" D
        "&nbsp;10.0.1.2:6379&#64;16379 slave " B " 0 0 2 connected</div>",
        "{code:java}" A
        " 10.0.1.1:<mailto:6379@16379|6379@16379> myself,master \\- 0 0 1 connected "
        "0\xE2\x80\x93"
        "8000\n" LINE_2 "\n" LINE_3 "\n" LINE_4 "{code}",
        "[pod/a/redis] 2026-01-31T10:00:00.1Z " A "\n[pod/a/redis] 2026-01-31T10:00:00.1Z "
        "10.0.1.1:6379@16379 myself,master - 0 0 1 connected 0-8000\n" LINE_2 "\n" LINE_3
        "\n" LINE_4,
        "The node " B " 10.0.2.1:6379 is connected, but slow.\n" NODES};
    Text want = {0}, got = {0};
    list_nodes(NODES, &want);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        text_clear(&got);
        list_nodes(rows[i], &got);
        EXPECT_TEXT_IN(rows[i], text_chars(&got), text_chars(&want));
    }
    text_deinit(&want);
    text_deinit(&got);
}

static void a_damaged_list_is_refused(void)
{
    static const char *const rows[][2] = {{LINE_1 " 0-54x0\n", "x, line 1: expected slots"},
                                          {LINE_1
                                           " bbbb... 10.0.2.1:6379 master - 0 0 2 connected\n",
                                           "x, line 1: the line of another node"},
                                          {"slots\n0\n16383\nnodes\nid\n" A "\nport\n6379\n",
                                           "x, line 6: this node of CLUSTER SHARDS lacks"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text why = {0};
        Error err = {{0}};
        Twin *twin = twin_create();
        CU_ASSERT_FALSE(twin_read(twin, "x", slice_of(rows[i][0]), &err));
        CU_ASSERT_TRUE(twin_text_describes_cluster(slice_of(rows[i][0])));
        text_append(&why, "%s", err.text);
        expect_in(rows[i][0], &why, rows[i][1], true);
        text_deinit(&why);
        twin_destroy(twin);
    }
}

/* --- directives --- */

static void directives_are_read_in_every_form(void)
{
    static const char *const rows[] = {
        "# when connected to 3 nodes\nsave \"\"\nCluster-Node-Timeout 9\ncluster-node-timeout "
        "\"2000\"\nmaxmemory 1KB\n",
        "save\n\ncluster-node-timeout\n2000\nnew-directive\nsave-me\nmaxmemory\n1024\n",
        "save\nrequirepass\ncluster-node-timeout\n2000\nmaxmemory\n1024\n",
        "1) \"save\"\n2) \"\"\n3) \"requirepass\"\n5) \"cluster-node-timeout\"\n6) \"2000\"\n7) "
        "\"maxmemory\"\n8) \"1024\"\n",
        "1# \"save\" => \"\"\n2# \"cluster-node-timeout\" => \"2000\"\n3# \"maxmemory\" => "
        "\"1024\"\n",
        "save \ncluster-node-timeout 2000\nmaxmemory 1024\n",
        "\"masterauth\",\"a\\\"b\",\"save\",\"\",\"cluster-node-timeout\",\"2000\",\"maxmemory\","
        "\"1024\"\n",
        "{\n  \"save\": \"\",\n  \"cluster-node-timeout\": \"2000\",\n  \"maxmemory\": 1024\n}\n",
        "*6\r\n$4\r\nsave\r\n$0\r\n\r\n$20\r\ncluster-node-timeout\r\n$4\r\n2000\r\n$"
        "9\r\nmaxmemory\r\n$4\r\n1024\r\n",
        "12:save \"\"\n40:cluster-node-timeout 2000 # ours\n77:maxmemory 1kb\n",
        "redis-server --save \"\" --cluster-node-timeout 2000 \\\n  --maxmemory 1kb\n",
        "save \"\"\ncluster-node-timeout: 2000\n# Memory\nmaxmemory:1024\n"};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Twin *twin = read_with_nodes(rows[i]);
        NodeConfig config = twin_node_config(twin, 3);
        bool is_read =
            config.node_timeout_ms == 2000 && config.maxmemory == 1024 && config.save.count == 0;
        if (!is_read) fprintf(stderr, "not read:\n%s", rows[i]);
        CU_ASSERT_TRUE(is_read);
        twin_destroy(twin);
    }
}

static void nodes_get_their_own_directives(void)
{
    Twin *twin = read_files((const char *const[]){
        "nodes", NODES, "common.conf",
        "save 60 1\nsave 9 9\ntimeout 3000\nmaxmemory 1gb\nloglevel warning\n", "one.conf",
        "include /etc/redis/comm*.conf\nbind 10.0.1.1\n", "10.0.2.1.conf",
        "include common.conf\nmaxmemory 2gb\nsave \"\"\ntimeout 0\n", "live",
        "10.0.2.2:6379> config get maxmemory\nmaxmemory\n3000000\n", NULL});
    expect_note(twin, TWIN_ASSUMED, "no directive for n3, n4");
    expect_run(twin,
               "local function get(node, name) return node:call('CONFIG', 'GET', name)[2] end\n"
               "expect(get(c.n1, 'save') == '60 1 9 9' and get(c.n2, 'save') == '', 'save')\n"
               "expect(get(c.n1, 'timeout') == '3000' and get(c.n2, 'timeout') == '0', 'timeout')\n"
               "expect(get(c.n2, 'maxmemory') == '2147483648', 'a later line counts')\n"
               "expect(get(c.n3, 'maxmemory') == '3000000', 'the reply of n3')\n"
               "expect(get(c.n4, 'loglevel') == 'warning', 'as the others')");
}

static void wrong_node_options_are_refused(void)
{
    script_run_refused("cluster { like = [[" NODES "]], node_options = { n9 = {} } }",
                       "unknown node \"n9\"");
    script_run_refused("cluster { like = [[" NODES "]], node_options = { n1 = { name = 'a' } } }",
                       "name applies only to the whole cluster");
}

/* --- the account --- */

static void unused_lines_are_named(void)
{
    static const char *const rows[][2] = {
        {"valkey_version:9.4.0\nappendfsync sometimes\n",
         "newer servers, which are not simulated: appendfsync"},
        {"valkey_version:9.1.4\nappendfsync sometimes\n", "an invalid line"},
        {"appendonly yes\nfrob-level 3\n", "unknown directives: frob-level (x, line 2)"},
        {"hz 50\nloadmodule /a.so\n", "not simulated: loadmodule, hz (x, lines 1-2)"},
        {"cluster-node-timeout 5s\n", "without a unit: 5000, not '5s' (x, line 1)"},
        {"maxmemory 1\nmaxmemory 2\n", "a later line sets again: maxmemory (x, line 1)"},
        {"include /etc/a.conf\n", "not among the inputs; add them: /etc/a.conf (x, line 1)"},
        {"Hello,\nappendonly yes\nRegards\n", "text that was not recognised (x, lines 1, 3)"},
        {"10.0.2.1:6379> CONFIG GET *\nNOPERM no\n", "failed CONFIG GET of n2: NOPERM (x, line 2)"},
        {"10.0.2.1:6379> INFO\nError: timeout\n", "unanswered INFO of n2: 10.0.2.1:6379: timeout"},
        {"# Keyspace\ndb0:keys=5,expires=0\n", "key counts of nodes that could not be identified"},
        {"# Replication\nrole:slave\nmaster_link_status:down\n", "link of an unidentified replica"},
        {LINE_1 "\n" B " 10.0.2.1:6379@16379 master - 0 0 2 connected 9000-16383\n", "contradicts"},
        {LINE_1 " <- here\n", "remarks at the end of a line (x, line 1)"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Twin *twin = read_with_nodes(rows[i][0]);
        expect_note(twin, TWIN_UNUSED, rows[i][1]);
        twin_destroy(twin);
    }
}

static void secrets_and_hidden_names_appear_nowhere(void)
{
    Twin *twin = read_files((const char *const[]){
        "nodes", NODES, "acme.conf",
        "requirepass \"s3cret\nsesame-open now\"\nuser app on >s3cret ~*\nrename-command CONFIG "
        "s3cret\n"
        "# masterauth s3cret\nmasterauth s3cret s3cret\nacme-option s3cret\ninclude /acme/a.conf\n"
        "cluster-announce-human-nodename acme\nreplica-announce-ip acme\nappendonly yes\n",
        "log",
        "$ redis-cli -u redis://u:s3cret@10.0.1.1:6379 info\nredis_version:7.0.1\n"
        "10.0.1.1:6379> auth s3cret\nERR unknown command 'auth', with args 's3cret'\nIt is s3cret\n"
        "10.0.2.1:6379> info\nError: acme is down\n",
        NULL});
    Text script = {0};
    twin_script(twin, &script);
    expect_in("plain", &script, "s3cret", false);
    expect_in("plain", &script, "sesame", false);
    expect_in("plain", &script, "acme-option", true);
    text_clear(&script);
    twin_hide(twin);
    twin_script(twin, &script);
    expect_in("hidden", &script, "acme", false);
    expect_in("hidden", &script, "10.0.", false);
    expect_in("hidden", &script, "unknown directives (file 2, lines 2, 7)", true);
    text_deinit(&script);
    twin_destroy(twin);
}

/* --- versions and zones --- */

#define UPGRADE "local done = c:rolling_restart { profile = 'valkey-9.1' }\n"

static void an_upgrade_works_only_where_the_real_one_does(void)
{
    Twin *twin = read_with_nodes("redis_version:7.4.2\n");
    expect_note(twin, TWIN_TAKEN, "Redis 7.4.2 on n1-n4");
    expect_run(twin, UPGRADE "expect(not done, 'Valkey refuses the files')");
    expect_run(read_with_nodes("redis_version:7.2.7\n"),
               UPGRADE "expect(done ~= nil, 'it reads them')");
    expect_run(read_with_nodes(VALKEY("8.1.1")), UPGRADE "expect(done ~= nil, 'it reads them')");
}

static void versions_may_be_mixed(void)
{
    expect_run(
        read_with_nodes("10.0.1.1:6379> info\nredis_version:7.4.2\ndb0:keys=9,expires=0\n"
                        "10.0.2.1:6379> info\nredis_version:7.4.2\n"
                        "10.0.2.2:6379> info\n" VALKEY("8.0.1")),
        "expect(c.n1:version() == 'redis-7.4' and c.n3:version() == 'valkey-8.0', 'profiles')\n"
        "expect(c.n1:call 'DBSIZE' == 9 and c.n3:call 'DBSIZE' == 0, 'n3 cannot load the keys')");
    Twin *twin = read_with_nodes("dual-channel-replication-enabled yes\n");
    expect_note(twin, TWIN_ASSUMED, "the profile is valkey-9.1, the oldest that fits");
    twin_destroy(twin);
}

/* Twelve primaries, each with 20 million keys in 10 GB, and with `room` bytes below maxmemory. */
static Twin *read_large_cluster(uint64_t room)
{
    Text text = {0};
    for (uint32_t i = 0; i < 12; i++)
        text_append(&text, "%040u 10.0.1.%u:6379@16379 master - 0 0 %u connected %u-%u\n", i + 1,
                    i + 1, i + 1, SLOT_COUNT * i / 12, SLOT_COUNT * (i + 1) / 12 - 1);
    for (uint32_t i = 0; i < 12; i++)
        text_append(&text,
                    "10.0.1.%u:6379> info\nredis_version:7.0.15\nused_memory:10102000000\n"
                    "used_memory_startup:2000000\nmem_replication_backlog:100000000\n"
                    "maxmemory:%" PRIu64 "\ndb0:keys=20000000,expires=0\n",
                    i + 1, UINT64_C(10102000000) + room);
    Twin *twin = read_files((const char *const[]){"x", text_chars(&text), NULL});
    text_deinit(&text);
    return twin;
}

/* Each of the remaining primaries receives 909 MB. */
static void a_scale_model_predicts_whether_a_scale_in_fits(void)
{
    Twin *twin = read_large_cluster(818000000);
    expect_note(twin, TWIN_ASSUMED, "a scale model, in which one key represents about 3663 real");
    expect_run(twin, "expect(c.n1:call('INFO'):find 'used_memory:10102000000', 'real units')\n"
                     "local done, why = c:scale { primaries = 11 }\n"
                     "expect(not done and why:find 'OOM', 'it does not fit')");
    expect_run(read_large_cluster(1000000000), "expect(c:scale { primaries = 11 }, 'it fits')");
}

static void the_size_of_the_keys_comes_from_info(void)
{
    /* n3 speaks for its primary n1. Its buffers of 3 MB do not count towards maxmemory. */
    Twin *twin = read_with_nodes(
        "10.0.2.2:6379> info\nused_memory:56000000\nused_memory_startup:1500000\n"
        "used_memory_dataset:40000000\nmem_not_counted_for_evict:3000000\n"
        "mem_replication_backlog:1000000\nmem_clients_normal:500000\ndb0:keys=900,expires=70\n"
        "10.0.2.1:6379> dbsize\n(integer) 20\n");
    Text script = {0};
    twin_script(twin, &script);
    expect_in("script", &script,
              "n1 = { count = 900, memory = 50000000, expiring = 70, overhead = 3000000 }, n2 = 20",
              true);
    expect_in("script", &script, "scale model", false);
    expect_note(
        twin, TWIN_ASSUMED,
        "the data of n2 takes almost no memory, so a rehearsal cannot tell whether it fits");
    expect_note(twin, TWIN_ASSUMED, "any amount of data fits on n1,");
    text_deinit(&script);
    expect_run(twin, "expect(c.n3:call 'DBSIZE' == 900 and c.n2:call 'DBSIZE' == 20, 'all keys')");
}

static void the_account_says_what_it_knows_of_zones(void)
{
    Twin *twin = read_files((const char *const[]){
        "x",
        LINE_1 "\n" LINE_2 "\n" C " 10.0.1.2:6379@16379 slave " A " 0 0 1 connected\n" D
               " 10.0.2.2:6379@16379 slave " B " 0 0 2 connected\n",
        NULL});
    CU_ASSERT_EQUAL(twin->zones.count, 0);
    expect_note(twin, TWIN_ASSUMED, "there are no zones");
    expect_note(twin, TWIN_ASSUMED, "each replica is in the subnet of its primary");
    twin_destroy(twin);

    twin = read_with_nodes(
        "=== 10.0.1.1 ===\navailability_zone:east\n10.0.2.2:6379> info\navailability_zone:east\n"
        "$ redis-cli -h 10.0.2.1 info\navailability_zone:west\n"
        "10.0.1.2: availability-zone west\n");
    expect_note(twin, TWIN_TAKEN, "availability zones: east, west");
    EXPECT_TEXT_IN("n3", twin->nodes.items[2].zone, "east");
    twin_destroy(twin);
}

void test_twin_input_suite(void)
{
    CU_pSuite suite = CU_add_suite("the input of a twin", NULL, NULL);
    CU_ADD_TEST(suite, shards_and_slots_agree_with_cluster_nodes);
    CU_ADD_TEST(suite, mangled_lists_give_the_same_nodes);
    CU_ADD_TEST(suite, a_damaged_list_is_refused);
    CU_ADD_TEST(suite, directives_are_read_in_every_form);
    CU_ADD_TEST(suite, nodes_get_their_own_directives);
    CU_ADD_TEST(suite, wrong_node_options_are_refused);
    CU_ADD_TEST(suite, unused_lines_are_named);
    CU_ADD_TEST(suite, secrets_and_hidden_names_appear_nowhere);
    CU_ADD_TEST(suite, an_upgrade_works_only_where_the_real_one_does);
    CU_ADD_TEST(suite, versions_may_be_mixed);
    CU_ADD_TEST(suite, a_scale_model_predicts_whether_a_scale_in_fits);
    CU_ADD_TEST(suite, the_size_of_the_keys_comes_from_info);
    CU_ADD_TEST(suite, the_account_says_what_it_knows_of_zones);
}
