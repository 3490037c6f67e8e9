/* test_verdict.c -- the findings of the report, their causes, and its first lines (docs/reference/serve-report.md). */
#include "tests/support/real_client.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_verdict_suite(void);

#define SLOT_OF_B     3300 /* on n1; the key "c" is on n2 */
#define FINDING_WIDTH 145  /* so that a finding and its label fit into 160 columns */
#define PACE          (200 * SIM_MS)

static Fixture open_cluster(void)
{
    FixtureConfig config = real_config(1, 1);
    return real_open(&config);
}

static void repeat_for(Fixture *fixture, HostId host, const char *lines, SimSpan span)
{
    uint32_t conn = real_connect(fixture, host);
    for (SimSpan done = 0; done < span; done += PACE) {
        real_send(fixture, conn, lines);
        real_receive(fixture, conn, PACE, NULL);
    }
    real_close(fixture, conn);
}

static void talk_to_owner(Fixture *fixture, const char *lines)
{
    real_talk(fixture, sim_owner(fixture->sim, SLOT_OF_B), lines, NULL);
}

static void finish(Fixture *fixture, ClientReport *report, int status, const ChaosOutcome *chaos)
{
    sim_audit_end(fixture->sim);
    fixture_run(fixture, SIM_SEC);
    RunOutcome outcome = {"slotscope serve", "", true, status, status, chaos, {0}};
    client_report_init(report, fixture->sim, &outcome);
}

static bool is_caused_by(const Annotation *cause, const char *text)
{
    return cause && strncmp(cause->text, text, strlen(text)) == 0;
}

/* --- clients; each has been reading "b" for a second --- */

static void notices_crash(Fixture *fixture)
{
    fixture_kill(fixture, 0, false);
    sim_audit_note_disconnect(fixture->sim, 0, "app");
    fixture_run(fixture, 20 * SIM_MS);
}

static void waits_briefly(Fixture *fixture)
{
    notices_crash(fixture);
    fixture_run(fixture, SIM_SEC);
}

static void recovers(Fixture *fixture)
{
    notices_crash(fixture);
    repeat_for(fixture, 1, "CLUSTER SLOTS\n", 4 * SIM_SEC);
    talk_to_owner(fixture, "GET b\n");
    fixture_run(fixture, 10 * SIM_SEC);
}

static void keeps_its_map(Fixture *fixture)
{
    notices_crash(fixture);
    real_talk(fixture, 1, "CLUSTER SLOTS\n", NULL); /* before the failover, so the map is stale */
    fixture_run(fixture, 90 * SIM_SEC);
}

static void reloads_late(Fixture *fixture)
{
    keeps_its_map(fixture);
    talk_to_owner(fixture, "CLUSTER SLOTS\nGET b\n");
}

static void reloads_in_vain(Fixture *fixture)
{
    notices_crash(fixture);
    repeat_for(fixture, 1, "CLUSTER SLOTS\n", 12 * SIM_SEC);
}

static void backs_off(Fixture *fixture)
{
    reloads_in_vain(fixture);
    talk_to_owner(fixture, "GET b\n");
}

static void was_idle(Fixture *fixture)
{
    fixture_run(fixture, 3 * SIM_SEC);
    keeps_its_map(fixture);
}

static void used_it_once(Fixture *fixture)
{
    repeat_for(fixture, 1, "GET c\n", 3 * SIM_SEC);
    talk_to_owner(fixture, "GET b\n");
    keeps_its_map(fixture);
}

static void stalls_at_two_nodes(Fixture *fixture)
{
    repeat_for(fixture, 1, "GET c\n", SIM_SEC);
    fixture_submit(fixture, &(Command){.kind = CMD_DROP_REPLY, .host = 1, .u.number = 1});
    real_talk(fixture, 1, "GET c\n", NULL);
    keeps_its_map(fixture);
}

static void injects_and_sleeps(Fixture *fixture)
{
    sim_audit_note_control(fixture->sim);
    keeps_its_map(fixture);
}

static void injects_and_goes_on(Fixture *fixture)
{
    sim_audit_note_control(fixture->sim);
    fixture_kill(fixture, 0, false);
    sim_audit_note_late_request(fixture->sim, 0, "app");
    fixture_run(fixture, 12 * SIM_SEC);
}

static void injects_and_works_elsewhere(Fixture *fixture)
{
    sim_audit_note_control(fixture->sim);
    notices_crash(fixture);
    repeat_for(fixture, 1, "GET c\n", 12 * SIM_SEC);
}

static void ignores_moved(Fixture *fixture)
{
    fixture_call(fixture, 3, "CLUSTER FAILOVER");
    repeat_for(fixture, 0, "GET b\n", 6 * SIM_SEC);
}

static void follows_moved(Fixture *fixture)
{
    for (uint32_t i = 0; i < 30; i++) {
        repeat_for(fixture, 1, "GET b\n", PACE);
        talk_to_owner(fixture, "GET b\n");
    }
}

static void hangs(Fixture *fixture)
{
    uint32_t conn = real_connect(fixture, 0);
    fixture_run(fixture, SIM_MS);
    fixture_kill(fixture, 0, true);
    real_send(fixture, conn, "GET b\n");
    fixture_run(fixture, 12 * SIM_SEC);
}

static void hangs_for_a_while(Fixture *fixture)
{
    hangs(fixture);
    talk_to_owner(fixture, "GET b\n");
}

static void resends_to_a_silent_node(Fixture *fixture)
{
    fixture_command(fixture, CMD_FREEZE, 0);
    repeat_for(fixture, 0, "GET b\n", 12 * SIM_SEC);
}

/* The client's first attempt waits on a connection that is reset much later. */
static void retries_elsewhere(Fixture *fixture)
{
    fixture_command(fixture, CMD_FREEZE, 0);
    real_send(fixture, real_connect(fixture, 0), "GET b\n");
    fixture_run(fixture, 4 * SIM_SEC);
    talk_to_owner(fixture, "GET b\n");
    fixture_run(fixture, 10 * SIM_SEC);
    fixture_kill(fixture, 0, false);
    fixture_run(fixture, 10 * SIM_SEC);
}

/* The client sends one request at a time, and a second primary crashes after the first failover. */
static void waits_for_another_shard(Fixture *fixture)
{
    notices_crash(fixture);
    repeat_for(fixture, 1, "GET c\n", 4 * SIM_SEC);
    fixture_kill(fixture, 1, false);
    sim_audit_note_disconnect(fixture->sim, 1, "app");
    fixture_run(fixture, 1500 * SIM_MS);
}

/* A second client only reads the topology, as the one inside ioredis does. */
static void leaves_a_topology_request(Fixture *fixture)
{
    fixture_command(fixture, CMD_FREEZE, 0);
    fixture_submit(fixture, &(Command){.kind = CMD_GATE_SEND,
                                       .host = HOST_NONE,
                                       .u.number = real_connect(fixture, 0),
                                       .text = slice_of("CLUSTER SLOTS\n"),
                                       .text2 = slice_of("refresher")});
    fixture_run(fixture, 12 * SIM_SEC);
}

static void lose_reply(Fixture *fixture, const char *lines)
{
    fixture_submit(fixture, &(Command){.kind = CMD_DROP_REPLY, .host = 0, .u.number = 1});
    real_talk(fixture, 0, lines, NULL);
}

static void skips_a_request(Fixture *fixture)
{
    lose_reply(fixture, "SET b 1\n");
    repeat_for(fixture, 0, "GET b\n", 3 * SIM_SEC);
}

static void retries_once(Fixture *fixture)
{
    lose_reply(fixture, "SET b 1\n");
    skips_a_request(fixture);
    repeat_for(fixture, 0, "GET b\n", 80 * SIM_SEC);
}

static void retries_set(Fixture *fixture)
{
    skips_a_request(fixture);
    talk_to_owner(fixture, "SET b 1\n");
}

static void retries_incr(Fixture *fixture)
{
    lose_reply(fixture, "INCR b\n");
    talk_to_owner(fixture, "INCR b\n");
}

static void skips_after_a_crash(Fixture *fixture)
{
    skips_a_request(fixture);
    recovers(fixture);
}

static void retries_incr_before_a_crash(Fixture *fixture)
{
    retries_incr(fixture);
    recovers(fixture);
}

/* The client library queues the requests in `backlog`, and sends them when the failover is over. */
static void send_backlog(Fixture *fixture, const char *before, const char *backlog)
{
    talk_to_owner(fixture, before);
    notices_crash(fixture);
    repeat_for(fixture, 1, "CLUSTER SLOTS\n", 4 * SIM_SEC);
    talk_to_owner(fixture, backlog);
    fixture_run(fixture, 2 * SIM_SEC);
}

#define DISTINCT_JOBS "RPUSH {b}q 1\nRPUSH {b}q 2\nRPUSH {b}q 3\n"
#define EQUAL_JOBS    "RPUSH {b}q 4\nRPUSH {b}q 4\nRPUSH {b}q 4\n"

static void queues_retries(Fixture *fixture)
{
    send_backlog(fixture, DISTINCT_JOBS, EQUAL_JOBS);
}

static void queues_and_loses_a_reply(Fixture *fixture)
{
    lose_reply(fixture, "RPUSH {b}q 1\n");
    send_backlog(fixture, DISTINCT_JOBS "RPUSH {b}q 0\n", "RPUSH {b}q 4\nRPUSH {b}q 4\n");
}

static void retries_while_waiting(Fixture *fixture)
{
    talk_to_owner(fixture, DISTINCT_JOBS);
    fixture_command(fixture, CMD_FREEZE, 0);
    real_send(fixture, real_connect(fixture, 0), EQUAL_JOBS);
    fixture_run(fixture, 1100 * SIM_MS);
    fixture_command(fixture, CMD_THAW, 0);
    fixture_run(fixture, SIM_SEC);
}

static void retries_push(Fixture *fixture)
{
    lose_reply(fixture, "RPUSH {b}q 9\n");
    talk_to_owner(fixture, "RPUSH {b}q 9\n");
}

static void retries_a_distinct_job(Fixture *fixture)
{
    talk_to_owner(fixture, DISTINCT_JOBS);
    retries_push(fixture);
}

static void retries_a_job_and_incr(Fixture *fixture)
{
    retries_incr(fixture);
    fixture_run(fixture, SIM_SEC);
    retries_a_distinct_job(fixture);
}

static void pushes_one_value_to_many_keys(Fixture *fixture)
{
    talk_to_owner(fixture, "RPUSH {b}1 9\nRPUSH {b}2 9\nRPUSH {b}3 9\n");
    retries_push(fixture);
}

static void counts_in_many_keys(Fixture *fixture)
{
    talk_to_owner(fixture, "INCR {b}1\nINCR {b}2\nINCR {b}3\n");
    retries_incr(fixture);
}

static void adds_distinct_amounts(Fixture *fixture)
{
    talk_to_owner(fixture, "INCRBY b 1\nINCRBY b 2\nINCRBY b 3\n");
    lose_reply(fixture, "INCRBY b 4\n");
    talk_to_owner(fixture, "INCRBY b 4\n");
}

static void skips_a_read(Fixture *fixture)
{
    lose_reply(fixture, "GET f\n"); /* another slot of n1 */
    repeat_for(fixture, 0, "GET b\n", 3 * SIM_SEC);
}

static void skips_a_refused_write(Fixture *fixture)
{
    fixture_call(fixture, 0, "CONFIG SET min-replicas-to-write 2");
    talk_to_owner(fixture, "SET b token1\n");
    fixture_call(fixture, 0, "CONFIG SET min-replicas-to-write 0");
    repeat_for(fixture, 0, "GET b\n", 3 * SIM_SEC);
}

static void retries_with_a_new_token(Fixture *fixture)
{
    skips_a_refused_write(fixture);
    talk_to_owner(fixture, "SET b token2\n");
}

/* Opens the slot of "b" for a migration from n1 to n2, and gets ASK for that key. */
static void gets_ask(Fixture *fixture)
{
    for (HostId host = 0; host < 2; host++) {
        char line[96];
        const char *id = fixture_call(fixture, 1 - host, "CLUSTER MYID");
        snprintf(line, sizeof(line), "CLUSTER SETSLOT %d %s %.40s", SLOT_OF_B,
                 host == 0 ? "MIGRATING" : "IMPORTING", id + strcspn(id, "0123456789abcdef"));
        CU_ASSERT_STRING_EQUAL(fixture_call(fixture, host, "%s", line), "+OK");
    }
    real_talk(fixture, 0, "GET b\n", NULL);
}

static void omits_asking(Fixture *fixture)
{
    gets_ask(fixture);
    real_talk(fixture, 1, "GET b\n", NULL);
}

/* One thread of the client tries a random node while another follows ASK. */
static void sends_asking(Fixture *fixture)
{
    omits_asking(fixture);
    real_talk(fixture, 1, "ASKING\nGET b\n", NULL);
}

static void repeats_routinely(Fixture *fixture)
{
    queues_retries(fixture);
    talk_to_owner(fixture, "RPUSH {b}q 5\nRPUSH {b}q 5\n");
}

static void repeats_rarely(Fixture *fixture)
{
    repeats_routinely(fixture);
    for (uint32_t i = 0; i < 20; i++) {
        char line[32];
        snprintf(line, sizeof(line), "RPUSH {b}q job%u\n", i);
        talk_to_owner(fixture, line);
    }
}

/* Another request has ended the outage long before the library closes its old connection. */
static void resends_late(Fixture *fixture)
{
    talk_to_owner(fixture, DISTINCT_JOBS);
    fixture_command(fixture, CMD_FREEZE, 0);
    uint32_t conn = real_connect(fixture, 0);
    real_send(fixture, conn, EQUAL_JOBS);
    fixture_run(fixture, 4 * SIM_SEC);
    repeat_for(fixture, 3, "GET b\n", 3 * SIM_SEC);
    real_close(fixture, conn);
    talk_to_owner(fixture, EQUAL_JOBS);
}

static void queues_a_known_request(Fixture *fixture)
{
    send_backlog(fixture, DISTINCT_JOBS "RPUSH {b}q 4\n", EQUAL_JOBS);
}

static void queues_a_new_command(Fixture *fixture)
{
    send_backlog(fixture, DISTINCT_JOBS, "INCR b\nINCR b\n");
}

static void queues_sets(Fixture *fixture)
{
    send_backlog(fixture, "SET b 1\nSET b 2\nSET b 3\n", "SET b 4\nSET b 4\n");
}

static void write_in_minority(Fixture *fixture, const char *lines)
{
    uint32_t cut = fixture_fault(fixture, 1, 62, (NetRule){.cut = true});
    repeat_for(fixture, 0, lines, PACE);
    fixture_run(fixture, 4 * SIM_SEC);
    fixture_heal(fixture, cut);
    fixture_run(fixture, 8 * SIM_SEC);
}

static void trusts_a_primary(Fixture *fixture)
{
    write_in_minority(fixture, "SET b 1 NX\n");
}

static void loses_one_key(Fixture *fixture)
{
    write_in_minority(fixture, "INCR b\nINCR b\n");
}

static void loses_two_keys(Fixture *fixture)
{
    write_in_minority(fixture, "INCR b\nINCR {b}2\n");
}

static void uses_wait(Fixture *fixture)
{
    write_in_minority(fixture, "SET b 1 NX\nWAIT 1 10\n");
}

static void writes_during_lag(Fixture *fixture)
{
    fixture_fault(fixture, 1, 32, (NetRule){.cut = true}); /* n6 is not a replica of n1 */
    fixture_heal(fixture, fixture_fault(fixture, 1, 24, (NetRule){.cut = true}));
    fixture_fault(fixture, 1, 8, (NetRule){.cut = true});
    talk_to_owner(fixture, "SET b 1\n");
    recovers(fixture);
}

typedef enum Certainty { POSSIBLE, CERTAIN } Certainty;

static const struct {
    void (*play)(Fixture *fixture);
    int status;
    Certainty certainty;
    const char *kind, *text, *cause; /* NULL: no finding */
} CLIENTS[] = {
    {.play = recovers, .status = 1},
    {.play = notices_crash},
    {.play = was_idle},
    {.play = retries_elsewhere},
    {.play = used_it_once},
    {.play = injects_and_sleeps},
    {.play = follows_moved},
    {.play = retries_set},
    {.play = waits_for_another_shard},
    {.play = leaves_a_topology_request},
    {notices_crash, 1, POSSIBLE, "no_retry", "ms into an outage", "n1 killed"},
    {waits_briefly, 1, POSSIBLE, "gave_up", "1.02 s into an outage", "n1 killed"},
    {skips_a_request, 0, POSSIBLE, "no_retry", "possibly did not retry 1 of 1", "n1 loses a reply"},
    {skips_a_read, 0, CERTAIN, "no_retry", ": did not retry 1 of 1", "n1 loses a reply"},
    {skips_a_refused_write, 0, CERTAIN, "no_retry", "1 of 1", NULL},
    {retries_with_a_new_token, 0, POSSIBLE, "no_retry", "1 of 1", NULL},
    {retries_once, 0, POSSIBLE, "gave_up", "1 of 1", "n1 loses a reply"},
    {keeps_its_map, 1, POSSIBLE, "stale_slot_map", "after n4 took over", "n1 killed"},
    {stalls_at_two_nodes, 0, POSSIBLE, "stale_slot_map", "is stuck or idle", "n1 killed"},
    {resends_to_a_silent_node, 0, CERTAIN, "stale_slot_map", "never recovered", "n1 frozen"},
    {reloads_late, 0, POSSIBLE, "stale_slot_map", "was stuck or idle", "n1 killed"},
    {injects_and_goes_on, 0, POSSIBLE, "stale_slot_map", "is stuck or idle", "n1 killed"},
    {injects_and_works_elsewhere, 0, POSSIBLE, "stale_slot_map", "is stuck or idle", "n1 killed"},
    {ignores_moved, 0, CERTAIN, "stale_slot_map", "MOVED to n4", "manual failover"},
    {reloads_in_vain, 0, POSSIBLE, "not_recovered", "is stuck or idle", "n1 killed"},
    {backs_off, 0, POSSIBLE, "slow_recovery", "was stuck or idle", "n1 killed"},
    {hangs, 0, CERTAIN, "no_timeout", "reply from n1", "n1 lost power"},
    {hangs_for_a_while, 0, CERTAIN, "no_timeout", "recovered only after", "n1 lost power"},
    {omits_asking, 0, CERTAIN, "no_asking", "back to n1 1 time", NULL},
    {.play = gets_ask},
    {.play = sends_asking},
    {retries_incr, 0, POSSIBLE, "duplicate_writes", "(INCR b)", "n1 loses a reply"},
    {counts_in_many_keys, 0, POSSIBLE, "duplicate_writes", "or an equal new", "n1 loses"},
    {adds_distinct_amounts, 0, POSSIBLE, "duplicate_writes", "(INCRBY b)", "n1 loses"},
    {retries_push, 0, POSSIBLE, "duplicate_writes", "(RPUSH {b}q)", "n1 loses"},
    {pushes_one_value_to_many_keys, 0, POSSIBLE, "duplicate_writes", "(RPUSH {b}q)", "n1 loses"},
    {retries_a_distinct_job, 0, CERTAIN, "duplicate_writes", "again when retried.", "n1 loses"},
    {retries_a_job_and_incr, 0, CERTAIN, "duplicate_writes", "possibly 1 more", "n1 loses"},
    {trusts_a_primary, 0, CERTAIN, "discarded_writes", "1 acknowledged write", "cut: n1"},
    {writes_during_lag, 0, CERTAIN, "discarded_writes", "lagged (cut: n1 | n4 at ", "n1 killed"},
    {uses_wait, 0, POSSIBLE, "unconfirmed_writes", "WAIT", "cut: n1"},
    {loses_one_key, 0, CERTAIN, "discarded_writes", "(\"b\")", "cut: n1"},
    {loses_two_keys, 0, CERTAIN, "discarded_writes", ", …)", "cut: n1"},
    {skips_after_a_crash, 0, POSSIBLE, "no_retry", "at least 1 request (of 1 observed", "n1 loses"},
    {retries_incr_before_a_crash, 0, POSSIBLE, "duplicate_writes", "at least 1 write", "n1 loses"},
    {queues_retries, 0, POSSIBLE, "duplicate_writes", "2 extra executions because", "n1 killed"},
    {queues_and_loses_a_reply, 0, POSSIBLE, "duplicate_writes", "2 extra executions, 1 ",
     "n1 killed"},
    {retries_while_waiting, 0, POSSIBLE, "duplicate_writes", "2 extra executions", "n1 frozen"},
    {repeats_rarely, 0, POSSIBLE, "duplicate_writes", "2 extra executions", "n1 killed"},
    {resends_late, 0, POSSIBLE, "duplicate_writes", "2 extra executions", "n1 frozen"},
    {.play = repeats_routinely},
    {.play = queues_a_known_request},
    {.play = queues_a_new_command},
    {.play = queues_sets}};

static void each_client_gets_its_own_finding(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(CLIENTS); i++) {
        ClientReport report;
        Text lines = {0};
        Fixture fixture = open_cluster();
        repeat_for(&fixture, 0, "GET b\n", SIM_SEC);
        CLIENTS[i].play(&fixture);

        finish(&fixture, &report, CLIENTS[i].status, NULL);

        const ClientFinding *found = report.findings.items;
        bool is_right = report.findings.count == (CLIENTS[i].kind ? 1 : 0);
        if (is_right && CLIENTS[i].kind)
            is_right =
                strcmp(found->type->id, CLIENTS[i].kind) == 0 &&
                strstr(found->text.chars, CLIENTS[i].text) &&
                found->is_certain == (CLIENTS[i].certainty == CERTAIN) &&
                (CLIENTS[i].cause ? is_caused_by(found->cause, CLIENTS[i].cause) : !found->cause);
        report_describe_findings(&report, &report.clients.items[0], &lines);
        if (!is_right || lines.size > FINDING_WIDTH) printf("row %zu: %s\n", i, text_chars(&lines));
        CU_ASSERT_TRUE(is_right);
        CU_ASSERT_TRUE(lines.size <= FINDING_WIDTH);
        text_deinit(&lines);
        client_report_deinit(&report);
        fixture_close(&fixture);
    }
}

static void an_outage_without_recovery_stays_open(void)
{
    ClientReport report;
    Fixture fixture = open_cluster();
    repeat_for(&fixture, 0, "GET b\n", SIM_SEC);
    keeps_its_map(&fixture);

    finish(&fixture, &report, 0, NULL);

    const ReportedClient *app = &report.clients.items[0];
    CU_ASSERT_EQUAL(app->totals.without_service / SIM_SEC, 90);
    CU_ASSERT_TRUE(app->outages.count == 1 && app->outages.items[0].is_open &&
                   report.verdict.impact.is_open);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

/* Uses the audit rules of Slotscope 1.0, which must stay: the commands of old traces refer to events by number. */
static void an_old_trace_keeps_its_outages(void)
{
    ClientReport report;
    FixtureConfig config = real_config(1, 1);
    Fixture fixture = fixture_open(&config);
    fixture_submit(&fixture, &(Command){.kind = CMD_AUDIT, .host = HOST_NONE, .u.number = 0});
    repeat_for(&fixture, 0, "GET b\n", SIM_SEC);
    keeps_its_map(&fixture);

    SimSpan span = real_report(&fixture, &report)->totals.without_service;

    CU_ASSERT_TRUE(span > SIM_SEC && span < 4 * SIM_SEC);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

/* --- causes --- */

static void expect_errors(Fixture *fixture, uint32_t count, const char *cause)
{
    ClientReport report;
    const ReportedClient *app = real_report(fixture, &report);
    CU_ASSERT_TRUE(app->errors.count == count && app->outages.count > 0);
    for (uint32_t i = 0; i < app->errors.count; i++)
        CU_ASSERT_TRUE(is_caused_by(app->errors.items[i].cause, cause));
    for (uint32_t i = 0; i < app->outages.count; i++)
        CU_ASSERT_TRUE(is_caused_by(app->outages.items[i].cause, cause));
    client_report_deinit(&report);
    fixture_close(fixture);
}

static void a_late_reset_is_due_to_the_fault_of_its_node(void)
{
    Fixture fixture = open_cluster();
    hangs(&fixture);
    fixture_run(&fixture, 16 * SIM_SEC);
    fixture_command(&fixture, CMD_START, 0);
    fixture_kill(&fixture, 4, false);
    fixture_run(&fixture, 60 * SIM_SEC);

    expect_errors(&fixture, 1, "n1 lost power");
}

static void clusterdown_is_due_to_the_failed_primary(void)
{
    Fixture fixture = open_cluster();
    fixture_command(&fixture, CMD_FREEZE, 1);
    fixture_run(&fixture, 100 * SIM_MS);
    fixture_command(&fixture, CMD_THAW, 1);
    fixture_run(&fixture, 100 * SIM_MS);
    fixture_kill(&fixture, 0, false);
    fixture_run(&fixture, 100 * SIM_MS);
    fixture_kill(&fixture, 5, false);
    repeat_for(&fixture, 1, "MULTI\nINCR c\nEXEC\n", 5 * SIM_SEC);

    expect_errors(&fixture, 2, "n1 killed"); /* EXECABORT is the second error */
}

static void a_replaced_node_explains_no_later_outage(void)
{
    Fixture fixture = open_cluster();
    fixture_kill(&fixture, 2, false);
    fixture_run(&fixture, 5 * SIM_SEC);
    uint32_t cut = fixture_fault(&fixture, 1, 62, (NetRule){.cut = true});
    repeat_for(&fixture, 0, "GET b\n", 4 * SIM_SEC);
    fixture_heal(&fixture, cut);
    repeat_for(&fixture, 0, "GET b\n", SIM_SEC);

    expect_errors(&fixture, 1, "cut: n1");
}

static void a_lost_reply_is_one_fault(void)
{
    ClientReport report;
    Fixture fixture = open_cluster();
    lose_reply(&fixture, "GET b\nINCR b\n");

    real_report(&fixture, &report);

    CU_ASSERT_EQUAL(report.event_count, 1);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void errors_and_their_counts_are_explained(void)
{
    ClientReport report;
    Text lines = {0};
    Fixture fixture = open_cluster();
    real_talk(&fixture, 3, "WAIT 1 1\n", NULL);
    lose_reply(&fixture, "GET b\n");
    lose_reply(&fixture, "GET b\n");
    uint32_t conn = real_connect(&fixture, 0);
    real_send(&fixture, conn, "GET b\n");
    real_receive(&fixture, conn, PACE, NULL);
    fixture_kill(&fixture, 0, false);
    real_receive(&fixture, conn, PACE, NULL);

    const ReportedClient *client = real_report(&fixture, &report);
    report_describe_errors(&report, client, 1, &lines);

    CU_ASSERT_PTR_NOT_NULL(strstr(lines.chars, "3 failed attempts; 1 hit a connection"));
    CU_ASSERT_PTR_NOT_NULL(strstr(lines.chars, "1 distinct request"));
    CU_ASSERT_PTR_NOT_NULL(strstr(lines.chars, "1 ERR, WAIT to n4 (ERR WAIT cannot"));
    text_deinit(&lines);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

/* --- the first lines --- */

static void sixty_clients_get_ten_lines(void)
{
    ClientReport report;
    ReportVerdict verdict;
    ChaosOutcome chaos = {.faults = 1};
    Fixture fixture = open_cluster();
    fixture_fault(&fixture, 1, 62, (NetRule){.cut = true});
    for (uint32_t i = 0; i < 60; i++) {
        char name[REAL_PROGRAM_SIZE];
        snprintf(name, sizeof(name), "app%u", i);
        Command send = {.kind = CMD_GATE_SEND,
                        .host = HOST_NONE,
                        .u.number = real_connect(&fixture, 0),
                        .text = slice_of(i == 42 ? "INCR b\nINCR b\n" : "INCR b\n"),
                        .text2 = slice_of(name)};
        fixture_submit(&fixture, &send);
    }
    fixture_run(&fixture, 5 * SIM_SEC);
    finish(&fixture, &report, 0, &chaos);

    report_verdict_init(&verdict, &report);

    CU_ASSERT_FATAL(verdict.count == 10 && report.findings.count == 60);
    CU_ASSERT_STRING_EQUAL(verdict.lines[0].text.chars, "The command passed. Found: lost writes.");
    CU_ASSERT_PTR_NOT_NULL(strstr(verdict.lines[2].text.chars, "app42: 2 acknowledged writes"));
    CU_ASSERT_PTR_NOT_NULL(strstr(verdict.lines[2].text.chars, "59 more"));
    CU_ASSERT_STRING_EQUAL(verdict.lines[9].text.chars, "slotscope serve");
    report_verdict_deinit(&verdict);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

static void a_failed_cluster_is_not_blamed_on_the_client(void)
{
    ClientReport report;
    ChaosOutcome chaos = {.faults = 1};
    Text junit = {0};
    Fixture fixture = open_cluster();
    text_append(&chaos.failure, "Slot 1 has no owner.");
    repeat_for(&fixture, 0, "GET b\n", SIM_SEC);
    waits_briefly(&fixture);

    finish(&fixture, &report, 1, &chaos);

    client_report_junit(&report, &junit);
    CU_ASSERT_EQUAL(report.findings.count, 0);
    CU_ASSERT_PTR_NOT_NULL(
        strstr(junit.chars, "verdict: The cluster failed, not the application. Slot 1"));
    CU_ASSERT_PTR_NOT_NULL(strstr(junit.chars, "name=\"cluster\"><error"));
    CU_ASSERT_PTR_NOT_NULL(strstr(junit.chars, "<testcase time=\"2.1"));
    text_deinit(&junit);
    text_deinit(&chaos.failure);
    client_report_deinit(&report);
    fixture_close(&fixture);
}

void test_verdict_suite(void)
{
    CU_pSuite suite = CU_add_suite("verdict", NULL, NULL);
    CU_add_test(suite, "each client gets its own finding", each_client_gets_its_own_finding);
    CU_add_test(suite, "an outage without recovery stays open",
                an_outage_without_recovery_stays_open);
    CU_add_test(suite, "a late reset is due to the fault of its node",
                a_late_reset_is_due_to_the_fault_of_its_node);
    CU_add_test(suite, "clusterdown is due to the failed primary",
                clusterdown_is_due_to_the_failed_primary);
    CU_add_test(suite, "a replaced node explains no later outage",
                a_replaced_node_explains_no_later_outage);
    CU_add_test(suite, "an old trace keeps its outages", an_old_trace_keeps_its_outages);
    CU_add_test(suite, "a lost reply is one fault", a_lost_reply_is_one_fault);
    CU_add_test(suite, "errors and their counts are explained",
                errors_and_their_counts_are_explained);
    CU_add_test(suite, "sixty clients get ten lines", sixty_clients_get_ten_lines);
    CU_add_test(suite, "a failed cluster is not blamed on the client",
                a_failed_cluster_is_not_blamed_on_the_client);
}
