/* test_formed.c -- a cluster that starts formed (CMD_FORM) is the one that `redis-cli --cluster
 * create` leads to (protocol.md §9.11). */
#include "tests/support/fixture.h"

#include <CUnit/CUnit.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_formed_suite(void);

#define T_MS 5000
#define T    (T_MS * SIM_MS)

static Fixture open_formed(uint32_t primaries, uint32_t replicas)
{
    FixtureConfig config = fixture_config(7, primaries, replicas, T_MS);
    config.formed = true;
    return fixture_open(&config);
}

/* --- the same state --- */

static int by_text(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Column 5 and 6 of a line about a node are times of pings and pongs. */
static void blank_times(char *line)
{
    int column = 1;
    for (char *at = line; *at != '\0'; at++) {
        if (*at == ' ') column++;
        else if (column == 5 || column == 6) *at = '.';
    }
}

/* The text of CLUSTER NODES or nodes.conf without times, its lines sorted: a join leaves their
 * order to chance. */
static void normalise(const Text *text, Text *out)
{
    char *lines[64], *copy = strdup(text_chars(text));
    uint32_t count = 0;
    for (char *line = strtok(copy, "\n"); line; line = strtok(NULL, "\n")) {
        CU_ASSERT_FATAL(count < 64);
        if (strncmp(line, "vars", 4) != 0) blank_times(line);
        lines[count++] = line;
    }
    qsort(lines, count, sizeof(lines[0]), by_text);
    for (uint32_t i = 0; i < count; i++) {
        char packed[512];
        size_t size = 0;
        for (const char *at = lines[i]; *at != '\0'; at++) { /* times have more or fewer digits */
            if (*at == '.' && size > 0 && packed[size - 1] == '.') continue;
            packed[size++] = *at;
        }
        text_append(out, "%.*s\n", (int)size, packed);
    }
    free(copy);
}

typedef void Printer(Sim *sim, HostId host, Text *out);

static void expect_same_text(Printer *print, Sim *formed, Sim *created, HostId host)
{
    Text text[2] = {{0}}, plain[2] = {{0}};
    print(formed, host, &text[0]);
    print(created, host, &text[1]);
    for (int i = 0; i < 2; i++) normalise(&text[i], &plain[i]);
    CU_ASSERT_STRING_EQUAL(text_chars(&plain[0]), text_chars(&plain[1]));
    if (strcmp(text_chars(&plain[0]), text_chars(&plain[1])) != 0)
        printf("n%u formed:\n%s\ncreated:\n%s\n", host + 1u, text_chars(&plain[0]),
               text_chars(&plain[1]));
    for (int i = 0; i < 2; i++) {
        text_deinit(&text[i]);
        text_deinit(&plain[i]);
    }
}

static void expect_same_self(Sim *formed, Sim *created, HostId host)
{
    HostState a = *sim_self(formed, host), b = *sim_self(created, host);
    CU_ASSERT_EQUAL(a.state, b.state);
    CU_ASSERT_EQUAL(a.size, b.size);
    CU_ASSERT_EQUAL(a.current_epoch, b.current_epoch);
    CU_ASSERT_EQUAL(a.last_vote_epoch, b.last_vote_epoch);
    CU_ASSERT_EQUAL(a.repl, b.repl);
    CU_ASSERT_EQUAL(a.repl_primary, b.repl_primary);
}

static void expect_same_belief(Sim *formed, Sim *created, HostId host, NodeId node)
{
    Belief a, b;
    CU_ASSERT_TRUE(sim_belief(formed, host, node, &a) && sim_belief(created, host, node, &b));
    CU_ASSERT_EQUAL(a.epoch, b.epoch);
    CU_ASSERT_EQUAL(a.flags, b.flags);
    CU_ASSERT_EQUAL(a.primary, b.primary);
    CU_ASSERT_EQUAL(a.addr, b.addr);
    CU_ASSERT_EQUAL(a.up, b.up);
    CU_ASSERT_EQUAL(sim_slot_count(formed, a.slots), sim_slot_count(created, b.slots));
}

/* Fifty nodes, both ways. The same seed gives the same identities, so that all can be compared. */
static void a_formed_cluster_is_what_create_leads_to(void)
{
    FixtureConfig config = fixture_config(7, 25, 1, T_MS);
    Fixture created = fixture_open(&config), formed = open_formed(25, 1);
    CU_ASSERT_TRUE_FATAL(fixture_create(&created, 120 * SIM_SEC));
    fixture_run(&created, 60 * SIM_SEC);

    CU_ASSERT_TRUE(sim_converged(formed.sim, NULL));
    for (HostId host = 0; host < formed.hosts; host++) {
        expect_same_self(formed.sim, created.sim, host);
        expect_same_text(sim_nodes_text, formed.sim, created.sim, host);
        expect_same_text(sim_conf_text, formed.sim, created.sim, host);
        for (NodeId node = 0; node < formed.hosts; node++)
            expect_same_belief(formed.sim, created.sim, host, node);
    }
    fixture_close(&created);
    fixture_close(&formed);
}

/* --- the same behaviour --- */

static uint64_t bus_bytes_in(Fixture *fixture, SimSpan span)
{
    uint64_t before = sim_bus_bytes(fixture->sim);
    fixture_run(fixture, span);
    return sim_bus_bytes(fixture->sim) - before;
}

/* No waves of pings, as they follow a join, and nothing that a trace of level 1 would tell. */
static void a_formed_cluster_is_at_rest(void)
{
    FixtureConfig config = fixture_config(7, 25, 1, T_MS);
    Fixture created = fixture_open(&config), formed = open_formed(25, 1);
    CU_ASSERT_TRUE_FATAL(fixture_create(&created, 120 * SIM_SEC));
    fixture_run(&created, 200 * SIM_SEC);
    fixture_run(&formed, SIM_SEC);
    uint64_t records = trace_count(sim_trace(formed.sim));

    uint64_t settled = bus_bytes_in(&created, 60 * SIM_SEC);
    uint64_t first = bus_bytes_in(&formed, 10 * SIM_SEC),
             rest = bus_bytes_in(&formed, 50 * SIM_SEC);

    CU_ASSERT_EQUAL(trace_count(sim_trace(formed.sim)), records);
    CU_ASSERT(first + rest > settled * 9 / 10 && first + rest < settled * 11 / 10);
    CU_ASSERT(first > rest / 5 * 8 / 10 && first < rest / 5 * 12 / 10);
    fixture_close(&created);
    fixture_close(&formed);
}

static void a_replica_of_a_formed_cluster_replaces_its_primary(void)
{
    Fixture fixture = open_formed(3, 1);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "SET {06S}a 1"), "+OK"); /* slot 0 */
    fixture_run(&fixture, SIM_SEC);

    fixture_kill(&fixture, 0, false);
    fixture_run(&fixture, 3 * T);

    CU_ASSERT_EQUAL(sim_owner(fixture.sim, 0), 3);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 3, "GET {06S}a"), "$1");
    fixture_command(&fixture, CMD_START, 0);
    CU_ASSERT_TRUE(fixture_converge(&fixture, 30 * SIM_SEC));
    fixture_close(&fixture);
}

/* The command is in the trace: config, seed and commands give the run again. */
static void a_formed_cluster_replays(void)
{
    Error err = {{0}};
    FixtureConfig config = fixture_config(7, 3, 1, T_MS);
    config.formed = true;
    Fixture fixture = fixture_open(&config);
    fixture_run(&fixture, 20 * SIM_SEC);

    Sim *again = sim_replay(&config.sim, sim_trace(fixture.sim), sim_now(fixture.sim), &err);

    CU_ASSERT_PTR_NOT_NULL_FATAL(again);
    CU_ASSERT_EQUAL(trace_hash(sim_trace(again)), trace_hash(sim_trace(fixture.sim)));
    sim_destroy(again);
    fixture_close(&fixture);
}

/* --- refusals --- */

static void a_plan_that_cannot_be_is_refused(void)
{
    static const struct {
        const char *plan, *why;
    } rows[] = {
        {"", "the plan of a cluster names no node"},
        {"0 1 slots 0", "line 1 of the plan of a cluster is malformed"},
        {"0 1 slots 0 16384", "line 1 of the plan of a cluster is malformed"},
        {"0 1 slots 9 3", "line 1 of the plan of a cluster is malformed"},
        {"0 1 slots 0 9\n1 2 leads 0", "line 2 of the plan of a cluster is malformed"},
        {"9 1 slots 0 9", "host number 9 does not exist; there are 3"},
        {"0 1 slots 0 9\n0 2 slots 10 12", "n1 is in the plan of the cluster twice"},
        {"0 1 slots 0 9\n1 2 slots 9 12", "slot 9 is given twice"},
        {"0 1 slots 0 9\n1 2 follows 2", "n2 replicates a node that is not a primary of the plan"},
        {"2 1 slots 0 9", "n3 cannot start in a formed cluster: only a new node can"},
    };
    FixtureConfig config = fixture_config(7, 0, 0, T_MS);
    Fixture fixture = fixture_open(&config);
    for (uint32_t i = 0; i < 3; i++) {
        Command add = {.kind = CMD_HOST_ADD, .host = HOST_NONE};
        snprintf(add.u.add.name, sizeof(add.u.add.name), "n%u", i + 1);
        add.u.add.ip = 0x0A000001u + i;
        add.u.add.config = config.node;
        fixture_submit(&fixture, &add);
    }
    fixture_command(&fixture, CMD_START, 2);
    for (uint32_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        Error err = {{0}};
        Command command = {.kind = CMD_FORM, .host = HOST_NONE, .text = slice_of(rows[i].plan)};
        CU_ASSERT_FALSE(sim_submit(fixture.sim, &command, NULL, &err));
        CU_ASSERT_STRING_EQUAL(err.text, rows[i].why);
    }
    fixture_close(&fixture);
}

void test_formed_suite(void)
{
    CU_pSuite suite = CU_add_suite("a cluster that starts formed", NULL, NULL);
    CU_ADD_TEST(suite, a_formed_cluster_is_what_create_leads_to);
    CU_ADD_TEST(suite, a_formed_cluster_is_at_rest);
    CU_ADD_TEST(suite, a_replica_of_a_formed_cluster_replaces_its_primary);
    CU_ADD_TEST(suite, a_formed_cluster_replays);
    CU_ADD_TEST(suite, a_plan_that_cannot_be_is_refused);
}
