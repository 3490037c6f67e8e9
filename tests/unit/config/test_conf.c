/* test_conf.c -- redis.conf as a file: Redis's quoting, its refusals, and what CONFIG REWRITE
 * leaves. */
#include "sim/base/array.h"
#include "sim/config/conffile.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>
#include <string.h>

void test_conf_suite(void);

static bool reads(NodeConfig *config, const char *text, ConfProblem *problem)
{
    *config = config_default();
    return conf_read(config, slice_of(text), problem);
}

static void conf_splits_lines_into_words_as_redis_does(void)
{
    static const struct {
        const char *row, *text;
        uint32_t timeout_ms;
    } rows[] = {
        {"plain", "cluster-node-timeout 3000", 3000},
        {"blanks around", "\t cluster-node-timeout \t 3001 \r\n", 3001},
        {"double quotes", "cluster-node-timeout \"3002\"\n", 3002},
        {"single quotes", "'cluster-node-timeout' '3003'\n", 3003},
        {"an escape", "cluster-node-timeout \"\\x33004\"\n", 3004},
        {"any case", "CLUSTER-Node-Timeout 3005\n", 3005},
        {"the last line wins", "cluster-node-timeout 1\ncluster-node-timeout 3006\n", 3006},
        {"comments and blank lines", "# a\n\n   # b\ncluster-node-timeout 3007\n#", 3007},
        {"several words where they belong", "bind 10.0.0.1 -::1\ncluster-node-timeout 3008", 3008},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        NodeConfig config;
        ConfProblem problem;

        EXPECT_EQ_IN(rows[i].row, reads(&config, rows[i].text, &problem), true);

        EXPECT_EQ_IN(rows[i].row, config.node_timeout_ms, rows[i].timeout_ms);
    }
}

/* The texts are those of redis-server 7.0 (loadServerConfigFromString). */
static void conf_refuses_with_the_text_of_redis(void)
{
    static const struct {
        const char *row, *text, *want;
    } rows[] = {
        {"no such directive", "port 7000\nxyz 1\n",
         "at line 2\n>>> 'xyz 1'\nBad directive or wrong number of arguments"},
        {"a name alone that nobody knows", "xyz",
         "at line 1\n>>> 'xyz'\nBad directive or wrong number of arguments"},
        {"no value", "\n\n  appendonly \n",
         "at line 3\n>>> 'appendonly'\nwrong number of arguments"},
        {"two values", "appendonly yes no",
         "at line 1\n>>> 'appendonly yes no'\nwrong number of "
         "arguments"},
        {"quotes", "logfile \"/var",
         "at line 1\n>>> 'logfile \"/var'\nUnbalanced quotes in "
         "configuration line"},
        {"half a save", "save 900", "at line 1\n>>> 'save 900'\nInvalid save parameters"},
        {"save with a word", "save a 1", "at line 1\n>>> 'save a 1'\nInvalid save parameters"},
        {"save in no time", "save 0 1", "at line 1\n>>> 'save 0 1'\nInvalid save parameters"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        NodeConfig config;
        ConfProblem problem;
        Text said = {0}, want = {0};

        EXPECT_EQ_IN(rows[i].row, reads(&config, rows[i].text, &problem), false);

        conf_fatal_text(&problem, &said);
        text_append(&want,
                    "*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***\nReading the configuration "
                    "file, %s",
                    rows[i].want);
        EXPECT_TEXT_IN(rows[i].row, text_chars(&said), text_chars(&want));
        NodeConfig standard = config_default();
        EXPECT_EQ_IN(rows[i].row, config.save.count, standard.save.count); /* nothing half-done */
        text_deinit(&said);
        text_deinit(&want);
    }
}

/* Each measured with redis-server 7.0.15, which starts with "" and refuses the others. */
static void conf_is_taken_as_it_was_saved_or_typed(void)
{
    static const struct {
        const char *text, *want, *advice; /* parts of what is said */
    } rows[] = {
        {"port 7000\r\ncluster-enabled yes\r\n\r\nsave \"\"\r\n", "", ""},
        {"port\t7000", "", ""},
        {"maxmemory 64MB", "", ""},
        {"repl-backlog-size 1gb", "", ""},
        {"maxmemory-clients 5%", "", ""},
        {"list-max-ziplist-entries 512", "", ""},
        {"shutdown-on-sigterm nosave force", "", ""},
        {"include /etc/redis/conf.d/*.conf", "", ""},
        {"bind", "", ""},
        {"tls-port 0\ntls-replication no\ntls-cert-file /etc/redis.crt", "", ""},
        {"port 0\ntls-port 7000\ntls-cluster yes", "", ""},
        {"port 0", "Configured to not listen anywhere", "no tls-port"},
        {"\xEF\xBB\xBF# my node\nport 7000", "Bad directive", "a byte order mark (U+FEFF)"},
        {"port\xC2\xA0"
         "7000",
         "Bad directive", "a no-break space (U+00A0)"},
        {"cluster\xE2\x80\x93"
         "enabled yes",
         "Bad directive", "an en dash"},
        {"cluster-enabled yes # on", "wrong number of arguments",
         "redis-server allows no comment after cluster-enabled; the # needs a line of its own"},
        {"maxmemory 100mb #x", "wrong number of arguments", "no comment after maxmemory"},
        {"save 900 1 # x", "Invalid save parameters", "no comment after save"},
        {"client-output-buffer-limit normal 0 0 0 # x",
         "Wrong number of arguments in buffer limit configuration.", "no comment after"},
        {"bind 127.0.0.1 # here", "Failed listening on port 6379 (TCP), aborting.",
         "no comment after bind"},
        {"cluster-node-timeout 15s", "argument couldn't be parsed into an integer",
         "cluster-node-timeout must be a number of milliseconds, without a unit: 15000, not '15s'"},
        {"repl-timeout 2min", "argument couldn't be parsed into an integer",
         "repl-timeout must be a number of seconds, without a unit: 120, not '2min'"},
        {"cluster-node-timeout 015", "argument couldn't be parsed into an integer", ""},
        {"maxmemory 1.5gb", "argument must be a memory value", "maxmemory must be a size"},
        {"maxmemory 2 gb", "wrong number of arguments", "maxmemory takes one value"},
        {"maxmemory-clients 101%", "percentage argument must be less or equal to 100", ""},
        {"include /etc/redis/common.conf",
         "Fatal error, can't open config file '/etc/redis/common.conf': No such file or directory",
         "a virtual host has no file /etc/redis/common.conf; put its lines here"},
        {"replicaof 10.0.0.1 6379", "replicaof directive not allowed in cluster mode",
         "CLUSTER REPLICATE"},
        {"sentinel monitor a 1 2 3", "sentinel directive while not in sentinel mode", ""},
        {"dbfilename a/b.rdb", "dbfilename can't be a path, just a filename", ""},
        {"cluster-announce-hostname a_b", "Hostnames may only contain", ""},
        {"notify-keyspace-events Q", "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.", ""},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        NodeConfig config;
        ConfProblem problem;
        Text said = {0};

        bool read = reads(&config, rows[i].text, &problem);

        conf_fatal_text(&problem, &said);
        EXPECT_EQ_IN(rows[i].text, read, rows[i].want[0] == '\0');
        if (!read && !strstr(text_chars(&said), rows[i].want))
            EXPECT_TEXT_IN(rows[i].text, text_chars(&said), rows[i].want);
        if (!strstr(problem.advice.text, rows[i].advice))
            EXPECT_TEXT_IN(rows[i].text, problem.advice.text, rows[i].advice);
        text_deinit(&said);
    }
}

static void conf_adds_save_lines_up(void)
{
    static const struct {
        const char *text, *want;
    } rows[] = {
        {"port 7000\n", "3600 1 300 100 60 10000"},    {"save 900 1\n", "900 1"},
        {"save 900 1\nsave 300 10\n", "900 1 300 10"}, {"save 900 1 300 10\n", "900 1 300 10"},
        {"save \"900 1 300 10\"\n", "900 1 300 10"},   {"save \"\"\n", ""},
        {"save 900 1\nsave \"\"\nsave 5 1\n", "5 1"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        NodeConfig config;
        ConfProblem problem;
        uint32_t index;
        char value[CONFIG_VALUE_SIZE];

        EXPECT_EQ_IN(rows[i].text, reads(&config, rows[i].text, &problem), true);

        CU_ASSERT_TRUE(config_find("save", &index));
        config_value_text(&config, index, value, sizeof(value));
        EXPECT_TEXT_IN(rows[i].text, value, rows[i].want);
    }
}

static void conf_rewrite_keeps_what_it_does_not_know(void)
{
    NodeConfig config, again;
    ConfProblem problem;
    Text written = {0}, twice = {0};
    const char *old = "# my node\nport 7000\ncluster-slave-validity-factor 3\nsave 900 1\n"
                      "save 300 10\n\nappendonly no\ncluster-node-timeout 2000\n"
                      "cluster-node-timeout 3000";
    CU_ASSERT_TRUE(reads(&config, old, &problem));
    config.appendonly = true;
    config.save.count = 0;
    config.repl_backlog_size = 2u << 20;

    conf_rewrite(slice_of(old), &config, NULL, &written);

    CU_ASSERT_STRING_EQUAL(text_chars(&written),
                           "# my node\nport 7000\ncluster-replica-validity-factor 3\nsave \"\"\n\n"
                           "appendonly yes\ncluster-node-timeout 3000\n"
                           "# Generated by CONFIG REWRITE\nrepl-backlog-size 2mb\n");
    CU_ASSERT_TRUE(reads(&again, text_chars(&written), &problem));
    conf_rewrite((Slice){text_chars(&written), written.size}, &again, NULL, &twice);
    CU_ASSERT_STRING_EQUAL(text_chars(&written), text_chars(&twice));
    text_deinit(&written);
    text_deinit(&twice);
}

void test_conf_suite(void)
{
    CU_pSuite suite = CU_add_suite("redis.conf", NULL, NULL);
    CU_add_test(suite, "conf splits lines into words as redis does",
                conf_splits_lines_into_words_as_redis_does);
    CU_add_test(suite, "conf refuses with the text of redis", conf_refuses_with_the_text_of_redis);
    CU_add_test(suite, "conf is taken as it was saved or typed",
                conf_is_taken_as_it_was_saved_or_typed);
    CU_add_test(suite, "conf adds save lines up", conf_adds_save_lines_up);
    CU_add_test(suite, "conf rewrite keeps what it does not know",
                conf_rewrite_keeps_what_it_does_not_know);
}
