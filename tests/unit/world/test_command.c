/* test_command.c -- commands as a trace file keeps them: those of older releases are read, too. */
#include "sim/config/conffile.h"
#include "sim/world/command.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>
#include <string.h>

void test_command_suite(void);

/* The first release wrote this for host n1, redis.conf "cluster-node-timeout 2000". */
static const char released[] =
    "000000ffff031a636c75737465722d6e6f64652d74696d656f757420323030300a00026e31000100000aeb31fb7fd0"
    "0f0a000101010001000a3c05808040901c000a0100020064808080200a01904e800100882703901c01ac02643c904"
    "e";

static uint8_t digit(char c)
{
    return (uint8_t)(c <= '9' ? c - '0' : c - 'a' + 10);
}

static uint32_t released_bytes(uint8_t *bytes)
{
    uint32_t size = sizeof(released) / 2;
    for (uint32_t i = 0; i < size; i++)
        bytes[i] = (uint8_t)(digit(released[2 * i]) << 4 | digit(released[2 * i + 1]));
    return size;
}

static void a_command_of_the_first_release_is_read(void)
{
    uint8_t bytes[sizeof(released)];
    uint32_t size = released_bytes(bytes);
    Command command;
    Text texts = {0};
    Error err = {{0}};
    ByteWriter again = {0};

    CU_ASSERT_TRUE_FATAL(command_decode(bytes, size, &command, &texts, &err));

    NodeConfig standard = config_default();
    CU_ASSERT_EQUAL(command.u.add.config.node_timeout_ms, 2000);
    CU_ASSERT_EQUAL(command.u.add.config.save.count, 3);
    CU_ASSERT_EQUAL(command.u.add.config.maxclients, standard.maxclients);
    CU_ASSERT_EQUAL(command.u.add.config.output[OUTPUT_REPLICA].hard,
                    standard.output[OUTPUT_REPLICA].hard);
    command_encode(&command, &again); /* what is at its default takes no room */
    CU_ASSERT_EQUAL_FATAL(again.size, size);
    CU_ASSERT_EQUAL(memcmp(again.bytes, bytes, size), 0);
    bytes_deinit(&again);
    text_deinit(&texts);
}

static void every_value_of_a_configuration_comes_back(void)
{
    static const char conf[] =
        "cluster-node-timeout 9000000000\ntimeout 7\nmaxclients 50\nreplica-read-only "
        "no\nmaxmemory "
        "3mb\nmaxmemory-policy volatile-ttl\nmaxmemory-samples 3\nclient-output-buffer-limit "
        "normal "
        "1mb 2kb 3\nclient-output-buffer-limit pubsub 4 5 6\nlfu-decay-time 9\n";
    Command command = {.kind = CMD_HOST_ADD, .host = HOST_NONE}, back;
    Text texts = {0};
    Error err = {{0}};
    ByteWriter bytes = {0};
    command.u.add.config = config_default();
    CU_ASSERT_TRUE_FATAL(config_read(&command.u.add.config, conf, &err));
    command_encode(&command, &bytes);

    CU_ASSERT_TRUE_FATAL(command_decode(bytes.bytes, bytes.size, &back, &texts, &err));

    for (uint32_t i = 0; i < config_count(); i++) {
        char want[CONFIG_VALUE_SIZE], got[CONFIG_VALUE_SIZE];
        config_value_text(&command.u.add.config, i, want, sizeof(want));
        config_value_text(&back.u.add.config, i, got, sizeof(got));
        EXPECT_TEXT_IN(config_name(i), got, want);
    }
    bytes_deinit(&bytes);
    text_deinit(&texts);
}

/* What a workload has had since the first traces with one stands at the end; without it they are as
 * they were. */
static void a_workload_comes_back(void)
{
    Command command = {.kind = CMD_WORKLOAD_ADD, .host = 5, .text = slice_of("key")}, back;
    Text texts = {0};
    Error err = {{0}};
    ByteWriter first = {0}, all = {0};
    command.u.workload.config = workload_config_default();
    command_encode(&command, &first);
    CU_ASSERT_TRUE(command_decode(first.bytes, first.size, &back, &texts, &err));
    CU_ASSERT_EQUAL(back.u.workload.config.policy, POLICY_PLAIN);
    CU_ASSERT_EQUAL(back.u.workload.config.hot_ppm, 0);
    command.u.workload.config.policy = POLICY_REDIS_CLI;
    command_encode(&command, &all);
    CU_ASSERT_EQUAL(all.size, first.size + 1); /* only what is not at its default takes room */
    bytes_deinit(&all);

    command.u.workload.config = (WorkloadConfig){.rate = 1,
                                                 .loops = 2,
                                                 .limit = 3,
                                                 .sets = 4,
                                                 .gets = 5,
                                                 .in_order = true,
                                                 .timeout = 6,
                                                 .pause = 7,
                                                 .attempts = 8,
                                                 .policy = POLICY_REDIS_PY,
                                                 .refresh_every = 9,
                                                 .reads_replicas = true,
                                                 .msets = 10,
                                                 .mgets = 11,
                                                 .dels = 12,
                                                 .several = 13,
                                                 .pipeline = 14,
                                                 .value_least = 15,
                                                 .value_most = 16,
                                                 .hot_keys = 17,
                                                 .hot_ppm = 18};
    command_encode(&command, &all);
    CU_ASSERT_TRUE(command_decode(all.bytes, all.size, &back, &texts, &err));
    const WorkloadConfig *want = &command.u.workload.config, *got = &back.u.workload.config;
    CU_ASSERT_EQUAL(got->attempts, want->attempts);
    CU_ASSERT_EQUAL(got->policy, want->policy);
    CU_ASSERT_EQUAL(got->refresh_every, want->refresh_every);
    CU_ASSERT_EQUAL(got->reads_replicas, want->reads_replicas);
    CU_ASSERT_EQUAL(got->msets, want->msets);
    CU_ASSERT_EQUAL(got->mgets, want->mgets);
    CU_ASSERT_EQUAL(got->dels, want->dels);
    CU_ASSERT_EQUAL(got->several, want->several);
    CU_ASSERT_EQUAL(got->pipeline, want->pipeline);
    CU_ASSERT_EQUAL(got->value_least, want->value_least);
    CU_ASSERT_EQUAL(got->value_most, want->value_most);
    CU_ASSERT_EQUAL(got->hot_keys, want->hot_keys);
    CU_ASSERT_EQUAL(got->hot_ppm, want->hot_ppm);
    all.bytes[all.size - 12] = POLICY_COUNT;
    CU_ASSERT_FALSE(command_decode(all.bytes, all.size, &back, &texts, &err));
    bytes_deinit(&first);
    bytes_deinit(&all);
    text_deinit(&texts);
}

void test_command_suite(void)
{
    CU_pSuite suite = CU_add_suite("commands in a trace", NULL, NULL);
    CU_add_test(suite, "a command of the first release is read",
                a_command_of_the_first_release_is_read);
    CU_add_test(suite, "every value of a configuration comes back",
                every_value_of_a_configuration_comes_back);
    CU_add_test(suite, "a workload comes back", a_workload_comes_back);
}
