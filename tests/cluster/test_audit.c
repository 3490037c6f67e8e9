/* test_audit.c -- what the report says about a real client (docs/reference/serve-report.md). */
#include "sim/world/external/gate.h"
#include "tests/support/real_client.h"

#include <CUnit/CUnit.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

void test_audit_suite(void);

#define SLOT_OF_B 3300

static Fixture open_cluster(uint32_t replicas)
{
    FixtureConfig config = real_config(1, replicas);
    return real_open(&config);
}

static uint32_t cut_first(Fixture *fixture)
{
    return fixture_fault(fixture, 1, 62, (NetRule){.cut = true});
}

static bool is_caused_by(const Annotation *cause, const char *text)
{
    return cause && strncmp(cause->text, text, strlen(text)) == 0;
}

/* --- writes --- */

typedef struct Row {
    const char *before, *cut_off,
        *after; /* requests: replicated before the cut, to the cut-off primary, to its successor */
    uint64_t acked, lost, superseded;
} Row;

static void check_row(const Row *row)
{
    ClientReport report;
    Fixture fixture = open_cluster(1);
    real_talk(&fixture, 0, row->before, NULL);
    uint32_t cut = cut_first(&fixture);
    real_talk(&fixture, 0, row->cut_off, NULL);
    fixture_run(&fixture, 4 * SIM_SEC);
    fixture_heal(&fixture, cut);
    fixture_run(&fixture, 3 * SIM_SEC);
    CU_ASSERT_NOT_EQUAL(sim_owner(fixture.sim, SLOT_OF_B), 0);
    real_talk(&fixture, sim_owner(fixture.sim, SLOT_OF_B), row->after, NULL);

    const ReportedClient *app = real_report(&fixture, &report);

    uint64_t lost = app->by_verdict[AUDIT_LOST], superseded = app->by_verdict[AUDIT_OBSOLETE];
    bool is_right = app->acked == row->acked && lost == row->lost && superseded == row->superseded;
    if (!is_right)
        printf("%s: %" PRIu64 " acked, %" PRIu64 " lost, %" PRIu64 " superseded\n", row->cut_off,
               app->acked, lost, superseded);
    CU_ASSERT_TRUE(is_right && client_undecided(app) == 0);
    CU_ASSERT_EQUAL(real_discarded(&fixture), lost + superseded);
    for (uint32_t i = 0; i < app->losses.count; i++) {
        CU_ASSERT_TRUE(is_caused_by(app->losses.items[i].cause, "cut: n1"));
        CU_ASSERT_EQUAL(app->losses.items[i].step->window, LOSS_MINORITY);
    }
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void each_kind_of_write_is_judged(void)
{
    static const Row rows[] = {
        {"SET b 1\n", "SET b 2\nSET b 3\n", "PING\n", 3, 2, 0},
        {"SET b 1\n", "SET b 2\n", "SET b 3\n", 3, 0, 1},
        {"SET b 1\n", "SET b 1\n", "PING\n", 2, 0, 1},
        {"INCR b\n", "INCR b\n", "INCR b\n", 3, 1, 0},
        {"SET b 1\n", "DEL b\n", "PING\n", 2, 1, 0},
        {"SET b 1 EX 2\n", "DEL b\n", "PING\n", 2, 0, 1},
        {"SET b 1 EX 2\n", "PERSIST b\n", "PING\n", 2, 1, 0},
        {"PING\n", "SET b 1 EX 1000\n", "PING\n", 1, 1, 0},
        {"PING\n", "SET b 1 PX 50\n", "PING\n", 1, 0, 1},
        {"PING\n", "SET b 1\n", "DEL b\n", 1, 0, 1},
        {"PING\n", "SET b 1\n", "FLUSHALL\n", 1, 0, 1},
        {"MSET b 1 {b}2 1\n", "FLUSHALL\n", "PING\n", 4, 2, 0},
        {"PING\n", "RPUSH b job\nLPOP b\n", "PING\n", 2, 0, 2},
        {"SET b 1\nDEL b\n", "SET b 2 NX\nDEL b\nSET b 3 NX\nDEL b\n", "SET b 4\n", 7, 0, 4},
        {"RPUSH b 1\n", "RPUSH b 2\n", "RENAME b {b}2\nSET b 1\n", 5, 1, 0},
        {"RPUSH b 1\n", "RPUSH b 2\n", "SORT b STORE {b}2\nDEL b\n", 4, 1, 0},
        {"SADD b 1\n", "SADD b 2\n", "SUNIONSTORE b b {b}2\n", 3, 1, 0},
        {"SADD {b}2 1\n", "SADD b 2\n", "SUNIONSTORE b {b}2\n", 3, 0, 1},
        {"SET b 1\n", "SET b 2\n", "SET b 3\nRENAME b {b}2\n", 5, 0, 1},
        {"RPUSH b old\n", "RPUSH b new\n", "LPOP b\n", 3, 1, 0},
        {"RPUSH b job\n", "BLPOP b 0\n", "PING\n", 2, 1, 0},
        {"SET b 1\n", "RENAME b {b}2\n", "PING\n", 3, 2, 0},
        {"SADD b 1\n", "SADD b 1\nSREM b 2\nINCR b\nSETNX b 1\nGET {b}2\n", "PING\n", 1, 0, 0},
        {"PING\n", "MULTI\nINCR b\nINCR b\nLPUSH b 1\nEXEC\nMULTI\nINCR b\nDISCARD\n", "PING\n", 2,
         2, 0},
        {"PING\n", "EVAL \"redis.call('incr', KEYS[1]) return redis.call('incr', KEYS[1])\" 1 b\n",
         "PING\n", 1, 1, 0},
        {"PING\n", "EVAL \"redis.call('incr', KEYS[1]) error('no')\" 1 b\n", "PING\n", 0, 0, 0},
        {"PING\n", "CLIENT REPLY OFF\nINCR b\nCLIENT REPLY ON\nCLIENT REPLY SKIP\nINCR b\nINCR b\n",
         "PING\n", 1, 1, 0},
        {"PING\n", "HELLO 3\nSUBSCRIBE x y\nCLIENT TRACKING ON\nGET b\nPUBLISH x 1\nINCR b\n",
         "PING\n", 1, 1, 0},
        {"XADD b 1 f v\nXGROUP CREATE b g 0\nXREADGROUP GROUP g c STREAMS b >\n", "XACK b g 1\n",
         "PING\n", 4, 1, 0},
        {"PING\n", "SETBIT b 1 1\nPFADD {b}2 x\nGEOADD {b}3 1 1 x\nPFCOUNT {b}2\n", "PING\n", 3, 3,
         0}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) check_row(&rows[i]);
}

static void use_lock(Fixture *fixture, HostId host, uint32_t times)
{
    for (uint32_t i = 0; i < times; i += 4)
        real_talk(fixture, host,
                  "SET c 1 NX\nDEL c\nSET c 2 NX\nDEL c\nSET c 3 NX\nDEL c\nSET c 4 NX\nDEL c\n",
                  NULL);
}

static void move_lock_to_first(Fixture *fixture)
{
    real_talk(fixture, 1, "SET c 0\n", NULL);
    fixture_call(fixture, 0, "CLUSTER SETSLOT 7365 IMPORTING %s",
                 sim_node_id(fixture->sim, sim_host_node(fixture->sim, 1)));
    CU_ASSERT_STRING_EQUAL(fixture_call(fixture, 1, "MIGRATE 10.0.0.1 6379 c 0 50"), "+OK");
    const char *target = sim_node_id(fixture->sim, sim_host_node(fixture->sim, 0));
    for (HostId host = 0; host < 3; host++)
        fixture_call(fixture, host, "CLUSTER SETSLOT 7365 NODE %s", target);
    real_talk(fixture, 0, "DEL c\n", NULL);
    fixture_run(fixture, 2 * SIM_SEC);
}

/* The lock's key has migrated before, and the record of its writes is compacted during and after the network cut. */
static void check_released_locks(SimSpan cut_span, uint64_t discarded)
{
    ClientReport report;
    Fixture fixture = open_cluster(1);
    move_lock_to_first(&fixture);
    use_lock(&fixture, 0, 100);
    uint32_t cut = cut_first(&fixture);
    use_lock(&fixture, 0, 600);
    CU_ASSERT_EQUAL(client_undecided(real_report(&fixture, &report)), 1200);
    client_report_deinit(&report);
    fixture_run(&fixture, cut_span);
    fixture_heal(&fixture, cut);
    fixture_run(&fixture, 3 * SIM_SEC);
    use_lock(&fixture, sim_owner(fixture.sim, SLOT_OF_B), 1200);

    const ReportedClient *app = real_report(&fixture, &report);

    CU_ASSERT_EQUAL(client_ever_lost(app), discarded);
    CU_ASSERT_EQUAL(real_discarded(&fixture), discarded);
    CU_ASSERT_TRUE(report.losses.writes.count <= 1);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void released_locks_are_discarded_only_by_a_failover(void)
{
    check_released_locks(4 * SIM_SEC, 1200);
    check_released_locks(SIM_MS, 0);
}

static void an_open_failover_is_undecided(void)
{
    ClientReport report;
    Fixture fixture = open_cluster(1);
    uint32_t conn = real_connect(&fixture, 0);
    real_talk(&fixture, 0, "SET b 1\n", NULL);
    cut_first(&fixture);
    real_send(&fixture, conn, "SET {b}2 1\nWAIT 1 10\n");
    real_receive(&fixture, conn, 300 * SIM_MS, NULL);

    const ReportedClient *app = real_report(&fixture, &report);
    CU_ASSERT_TRUE(app->by_verdict[AUDIT_AT_RISK] == 1 && app->losses.count == 1);
    CU_ASSERT_EQUAL(app->losses.items[0].unconfirmed, 1);
    client_report_deinit(&report);

    fixture_kill(&fixture, 0, false);
    app = real_report(&fixture, &report);
    CU_ASSERT_TRUE(app->by_verdict[AUDIT_UNAVAILABLE] == 2 && app->by_verdict[AUDIT_LOST] == 0);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void an_empty_restart_loses_all_that_still_existed(void)
{
    ClientReport report;
    Fixture fixture = open_cluster(1);
    real_talk(&fixture, 0, "SET b 1\nSET {b}2 1\nSET {b}3 1\nDEL {b}3\n", NULL);
    fixture_run(&fixture, 30 * SIM_SEC);
    fixture_kill(&fixture, 0, false);
    fixture_command(&fixture, CMD_START, 0);
    fixture_run(&fixture, 5 * SIM_SEC);

    const ReportedClient *app = real_report(&fixture, &report);

    CU_ASSERT_FATAL(app->by_verdict[AUDIT_LOST] == 2 && app->losses.count == 1);
    CU_ASSERT_EQUAL(app->losses.items[0].step->window, LOSS_EMPTY_START);
    CU_ASSERT_TRUE(is_caused_by(app->losses.items[0].cause, "n1 restarts"));
    CU_ASSERT_TRUE(report.findings.count == 1 &&
                   strstr(report.findings.items[0].type->advice, "persistence"));
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void a_retry_acknowledges_its_first_attempt(void)
{
    ClientReport report;
    Fixture fixture = open_cluster(1);
    cut_first(&fixture);
    fixture_submit(&fixture, &(Command){.kind = CMD_DROP_REPLY, .host = 0, .u.number = 1});
    real_talk(&fixture, 0, "SADD b 1\n", NULL);
    real_talk(&fixture, 0, "SADD b 1\n", NULL);
    fixture_run(&fixture, 5 * SIM_SEC);

    const ReportedClient *app = real_report(&fixture, &report);

    CU_ASSERT_FATAL(app->acked == 1 && app->by_verdict[AUDIT_LOST] == 1 && app->errors.count == 1);
    CU_ASSERT_TRUE(is_caused_by(app->errors.items[0].cause, "n1 loses a reply"));
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void eviction_is_no_loss(void)
{
    ClientReport report;
    Fixture fixture = open_cluster(0);
    real_talk(&fixture, 0,
              "MSET b 1 {b}2 1\nCONFIG SET maxmemory-policy allkeys-lru maxmemory 1\nPING\n", NULL);

    const ReportedClient *app = real_report(&fixture, &report);

    CU_ASSERT_TRUE(app->acked == 2 && app->losses.count == 0);
    client_report_deinit(&report);
    CU_ASSERT_STRING_EQUAL(fixture_call(&fixture, 0, "DBSIZE"), ":0");
    fixture_close(&fixture);
}

/* --- errors and outages --- */

static void a_client_that_gave_up_has_no_acknowledgement(void)
{
    ClientReport report;
    Fixture fixture = open_cluster(0);
    uint32_t conn = real_connect(&fixture, 0);
    fixture_run(&fixture, SIM_MS);
    fixture_command(&fixture, CMD_FREEZE, 0);
    real_send(&fixture, conn, "INCR b\n");
    fixture_run(&fixture, 400 * SIM_MS);
    fixture_submit(&fixture,
                   &(Command){.kind = CMD_GATE_FINISH, .host = HOST_NONE, .u.number = conn});
    fixture_command(&fixture, CMD_THAW, 0);
    real_receive(&fixture, conn, 100 * SIM_MS, NULL);
    real_talk(&fixture, 0, "INCR b\n", NULL);

    const ReportedClient *app = real_report(&fixture, &report);

    CU_ASSERT_FATAL(app->acked == 1 && app->errors.count == 1);
    const ErrorGroup *error = &app->errors.items[0];
    CU_ASSERT_STRING_EQUAL(text_chars(&error->kind), "timeout");
    CU_ASSERT_STRING_EQUAL(text_chars(&error->request), "INCR b");
    CU_ASSERT_TRUE(error->unknown == 1 && is_caused_by(error->cause, "n1 frozen"));
    CU_ASSERT_TRUE(app->failed == 1 && app->repeated == 1 && app->succeeded == 1);
    CU_ASSERT_EQUAL(app->totals.without_service / (10 * SIM_MS), 50);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void a_failure_is_forgotten_although_others_follow(void)
{
    ClientReport report;
    Fixture fixture = open_cluster(0);
    fixture_call(&fixture, 0, "CONFIG SET min-replicas-to-write 1");
    real_talk(&fixture, 0, "SET b early\n", NULL);
    fixture_run(&fixture, 40 * SIM_SEC);
    real_talk(&fixture, 0, "SET b late\n", NULL);
    fixture_run(&fixture, 40 * SIM_SEC);
    fixture_call(&fixture, 0, "CONFIG SET min-replicas-to-write 0");
    real_talk(&fixture, 0, "SET b early\nSET b late\n", NULL);

    const ReportedClient *app = real_report(&fixture, &report);

    CU_ASSERT_TRUE(app->failed == 2 && app->repeated == 1 && app->succeeded == 1);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void redirections_and_blocking_are_no_failures(void)
{
    ClientReport report;
    Fixture fixture = open_cluster(0);
    uint32_t conn = real_connect(&fixture, 0);
    real_talk(&fixture, 1, "CLIENT SETINFO lib-name x\nGET b\nMULTI\nSET b 1\nEXEC\n", NULL);
    real_send(&fixture, conn, "BLPOP b 3\nBLPOP b 0\n");
    real_receive(&fixture, conn, 6 * SIM_SEC, NULL);
    real_close(&fixture, conn);

    const ReportedClient *app = real_report(&fixture, &report);

    CU_ASSERT_TRUE(app->error_count == 0 && app->totals.failed == 0 && app->totals.moved == 2);
    CU_ASSERT_EQUAL(app->totals.without_service, 0);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static SimSpan outage_after_crash(bool notices)
{
    ClientReport report;
    Fixture fixture = open_cluster(1);
    uint32_t conn = real_connect(&fixture, 0);
    real_send(&fixture, conn, "SET b 1\n");
    real_receive(&fixture, conn, 10 * SIM_MS, NULL);
    fixture_kill(&fixture, 0, false);
    real_receive(&fixture, conn, 10 * SIM_MS, NULL);
    if (notices) sim_audit_note_disconnect(fixture.sim, 0, "app");
    fixture_run(&fixture, 30 * SIM_SEC);
    real_talk(&fixture, sim_owner(fixture.sim, SLOT_OF_B), "GET b\n", NULL);

    const ReportedClient *app = real_report(&fixture, &report);
    SimSpan span = app->totals.without_service;
    CU_ASSERT_EQUAL(app->outages.count, notices);
    if (app->outages.count == 1)
        CU_ASSERT_TRUE(app->outages.items[0].recovered &&
                       is_caused_by(app->outages.items[0].cause, "n1 killed"));
    client_report_deinit(&report);
    fixture_close(&fixture);
    return span;
}

static void an_idle_client_has_no_outage(void)
{
    SimSpan span = outage_after_crash(true);
    CU_ASSERT_TRUE(span > SIM_SEC && span < 4 * SIM_SEC);
    CU_ASSERT_EQUAL(outage_after_crash(false), 0);
}

typedef struct Poller {
    uint32_t rounds_before; /* requests for the topology before the crash */
    SimSpan period;
    bool writes; /* the client also writes after the failover */
    uint32_t outages;
} Poller;

static void poll_topology(Fixture *fixture, SimSpan period)
{
    real_talk(fixture, 1, "CLUSTER SLOTS\n", NULL);
    real_talk(fixture, 2, "CLUSTER SHARDS\n", NULL);
    fixture_run(fixture, period);
}

static void check_poller(const Poller *poller)
{
    ClientReport report;
    Text lines = {0};
    Fixture fixture = open_cluster(1);
    for (uint32_t i = 0; i < poller->rounds_before; i++) poll_topology(&fixture, poller->period);
    fixture_kill(&fixture, 0, false);
    for (SimSpan span = 0; span < 3500 * SIM_MS; span += poller->period)
        poll_topology(&fixture, poller->period);
    if (poller->writes) real_talk(&fixture, sim_owner(fixture.sim, SLOT_OF_B), "SET b 1\n", NULL);

    const ReportedClient *app = real_report(&fixture, &report);

    report_describe_outages(&report, app, 10, &lines);
    CU_ASSERT_FATAL(app->outages.count == poller->outages && report.unserved.count == 1);
    CU_ASSERT_PTR_NOT_NULL(strstr(lines.chars, "Cause: n1 killed"));
    CU_ASSERT_EQUAL(strstr(lines.chars, "the cluster did not serve") != NULL, poller->outages == 0);
    CU_ASSERT_EQUAL(app->totals.without_service > 3 * SIM_SEC, poller->outages == 1);
    text_deinit(&lines);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void repeated_topology_requests_show_a_stall(void)
{
    static const Poller pollers[] = {{1, 250 * SIM_MS, true, 1},  {1, 250 * SIM_MS, false, 0},
                                     {5, 250 * SIM_MS, true, 0},  {1, 1200 * SIM_MS, true, 1},
                                     {3, 1200 * SIM_MS, true, 0}, {1, 2600 * SIM_MS, true, 0}};
    for (size_t i = 0; i < ARRAY_LENGTH(pollers); i++) check_poller(&pollers[i]);
}

static void a_firewall_is_an_unserved_period(void)
{
    ClientReport report;
    Fixture fixture = open_cluster(1);
    real_talk(&fixture, 0, "SET b 1\n", NULL);
    NetRule firewall = {.port = PORT_CLIENTS};
    memset(firewall.from, 0xFF, sizeof(firewall.from));
    uint32_t rule = fixture_fault(&fixture, UINT64_MAX, 1, firewall);
    fixture_run(&fixture, 2 * SIM_SEC);
    fixture_heal(&fixture, rule);

    real_report(&fixture, &report);

    CU_ASSERT_FATAL(report.unserved.count == 1);
    CU_ASSERT_EQUAL(report.unserved.items[0].to - report.unserved.items[0].from, 2 * SIM_SEC);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

/* --- causes --- */

static void a_short_power_loss_is_named(void)
{
    ClientReport report;
    Fixture fixture = open_cluster(1);
    real_talk(&fixture, 0, "SET b 1\n", NULL);
    fixture_kill(&fixture, 0, true);
    fixture_command(&fixture, CMD_START, 0);
    fixture_run(&fixture, 5 * SIM_SEC);

    const ReportedClient *app = real_report(&fixture, &report);

    CU_ASSERT_FATAL(app->losses.count == 1);
    CU_ASSERT_TRUE(is_caused_by(app->losses.items[0].cause, "n1 lost power"));
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void check_manual_failover(const char *request)
{
    ClientReport report;
    Fixture fixture = open_cluster(1);
    fixture_kill(&fixture, 0, false);
    fixture_run(&fixture, 4 * SIM_SEC);
    fixture_command(&fixture, CMD_START, 0);
    CU_ASSERT_TRUE(fixture_converge(&fixture, 30 * SIM_SEC));
    fixture_run(&fixture, 6 * SIM_SEC);
    HostId primary = sim_owner(fixture.sim, SLOT_OF_B);
    real_talk(&fixture, primary, "SET b 1\n", NULL);
    real_talk(&fixture, 0, request, NULL);
    fixture_run(&fixture, 500 * SIM_MS);

    real_report(&fixture, &report);

    CU_ASSERT_PTR_NOT_NULL(strstr(report.events[1].text, "takes over"));
    CU_ASSERT_TRUE(is_caused_by(
        report_cause_of_denial(&report, primary, sim_now(fixture.sim), trace_text("UNBLOCKED")),
        "manual failover from n4 to n1"));
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void a_manual_failover_is_a_cause(void)
{
    check_manual_failover("CLUSTER FAILOVER\n");
    check_manual_failover("CLUSTER FAILOVER TAKEOVER\n");
}

/* --- long runs --- */

static void load(Fixture *fixture, uint32_t *next)
{
    for (uint32_t round = 0; round < 100; round++) {
        Text lines = {0};
        for (uint32_t i = 0; i < 20; i++, ++*next)
            text_append(&lines, "INCR {b}%u\nSET {b}job%u 1\nDEL {b}job%u\n", *next % 50, *next,
                        *next);
        real_talk(fixture, sim_owner(fixture->sim, SLOT_OF_B), lines.chars, NULL);
        text_deinit(&lines);
    }
}

static void fail_over(Fixture *fixture)
{
    HostId owner = sim_owner(fixture->sim, SLOT_OF_B);
    fixture_kill(fixture, owner, false);
    fixture_run(fixture, 4 * SIM_SEC);
    fixture_command(fixture, CMD_START, owner);
    CU_ASSERT_TRUE(fixture_converge(fixture, 30 * SIM_SEC));
    fixture_run(fixture, 3 * SIM_SEC);
}

static void memory_is_bounded(void)
{
    FixtureConfig config = real_config(1, 1);
    Error err;
    uint32_t next = 0;
    size_t early = 0;
    CU_ASSERT_TRUE(config_set(&config.node, "repl-backlog-size", "16kb", &err));
    Fixture fixture = real_open(&config);
    for (uint32_t round = 0; round < 12; round++) {
        fail_over(&fixture);
        load(&fixture, &next);
        if (round == 3) early = sim_memory(fixture.sim);
    }
    CU_ASSERT_TRUE(sim_memory(fixture.sim) < early + 48000); /* allows one byte for each write */
    fixture_close(&fixture);
}

static void a_replay_has_the_same_ledger(void)
{
    FixtureConfig config = real_config(1, 1);
    Fixture fixture = real_open(&config);
    uint64_t lost = 0;
    Error err;
    ByteWriter file = {0};
    cut_first(&fixture);
    real_talk(&fixture, 0, "INCR b\nINCR b\n", NULL);
    fixture_run(&fixture, 2 * SIM_SEC);
    real_talk(&fixture, 0, "INCR b\n", NULL);
    fixture_run(&fixture, 2 * SIM_SEC);
    sim_audit_end(fixture.sim);
    trace_write(sim_trace(fixture.sim), &file);
    Trace *read = trace_read(file.bytes, file.size, &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(read);

    Sim *again = sim_replay(&config.sim, read, sim_now(fixture.sim), &err);

    CU_ASSERT_PTR_NOT_NULL_FATAL(again);
    CU_ASSERT_EQUAL(trace_hash(sim_trace(again)), trace_hash(sim_trace(fixture.sim)));
    CU_ASSERT_TRUE(losses_count(again, &lost) && lost == 2);
    sim_destroy(again);
    trace_destroy(read);
    bytes_deinit(&file);
    fixture_close(&fixture);
}

void test_audit_suite(void)
{
    CU_pSuite suite = CU_add_suite("audit", NULL, NULL);
    CU_add_test(suite, "each kind of write is judged", each_kind_of_write_is_judged);
    CU_add_test(suite, "released locks are discarded only by a failover",
                released_locks_are_discarded_only_by_a_failover);
    CU_add_test(suite, "an open failover is undecided", an_open_failover_is_undecided);
    CU_add_test(suite, "an empty restart loses all that still existed",
                an_empty_restart_loses_all_that_still_existed);
    CU_add_test(suite, "a retry acknowledges its first attempt",
                a_retry_acknowledges_its_first_attempt);
    CU_add_test(suite, "eviction is no loss", eviction_is_no_loss);
    CU_add_test(suite, "a client that gave up has no acknowledgement",
                a_client_that_gave_up_has_no_acknowledgement);
    CU_add_test(suite, "a failure is forgotten although others follow",
                a_failure_is_forgotten_although_others_follow);
    CU_add_test(suite, "redirections and blocking are no failures",
                redirections_and_blocking_are_no_failures);
    CU_add_test(suite, "an idle client has no outage", an_idle_client_has_no_outage);
    CU_add_test(suite, "repeated topology requests show a stall",
                repeated_topology_requests_show_a_stall);
    CU_add_test(suite, "a firewall is an unserved period", a_firewall_is_an_unserved_period);
    CU_add_test(suite, "a short power loss is named", a_short_power_loss_is_named);
    CU_add_test(suite, "a manual failover is a cause", a_manual_failover_is_a_cause);
    CU_add_test(suite, "memory is bounded", memory_is_bounded);
    CU_add_test(suite, "a replay has the same ledger", a_replay_has_the_same_ledger);
}
