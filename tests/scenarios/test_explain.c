/* test_explain.c -- c:explain() within a run, and the diagnoses of the incidents. */
#include "tests/support/script_run.h"

#include "sim/analysis/diagnosis/diagnosis.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_explain_suite(void);

#define OUTAGE                                                                                     \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"      \
    "c:client { rate = 50 } wait '2s' c.n1:kill() c.n2:kill() wait '3s'\n"

/* A call is under way, a handler waits, and a key is watched while the repairs are tried. */
static uint64_t hash_of_run_with(const char *statement)
{
    Text source = {0};
    text_append(&source,
                OUTAGE "figure { 'cluster', c, keys = 'key:1' }\n"
                       "on('election_won', function(e) say('%%s wins', e.node) end)\n"
                       "spawn(function() say('%%s', c.n3:call 'PING') end) wait '1us'\n"
                       "%s\n"
                       "c.n1:restart() wait '5s' report('random', math.random(1000))\n",
                statement);
    ScriptRun run = script_run_whole(text_chars(&source), 1);
    uint64_t hash = script_hash(&run);
    script_run_close(&run);
    text_deinit(&source);
    return hash;
}

static void explaining_does_not_change_the_run(void)
{
    CU_ASSERT_EQUAL(hash_of_run_with("assert(c:explain().repairs[1].tested)"),
                    hash_of_run_with(""));
}

static void repairs_are_untested_while_real_clients_are_served(void)
{
    static const char source[] =
        OUTAGE "local d = c:explain()\n"
               "expect(d.causes[1].id == 'too-few-voters' and tostring(d):find 'Untested')\n"
               "expect(d.outlook_source == 'model' and d.forecast:find \"a model's estimate\")\n"
               "expect(d.repairs[1].tested == false and d.repairs[1].takes == nil)\n";
    ScriptOptions options = {.seed = 1, .real_ip = 0x7F000001, .real_port = 7000};
    ScriptRun run = {0};
    run.script = script_create("test.lua", source, strlen(source), &options, &run.err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(run.script);
    run.status = script_run(run.script, SIM_TIME_MAX, &run.err);
    CU_ASSERT_TRUE(script_is_well(&run));
    script_run_close(&run);
}

/* --- the incidents --- */

typedef struct Incident {
    const char *name;
    const char *cause; /* the diagnosis's first cause, with its hosts */
    Outlook outlook;
    const char *command; /* a part of one step of a tested repair that loses nothing */
} Incident;

static const Incident incidents[] = {
    {"big-key", "import-blocked n1 n4 n10", OUTLOOK_STAYS, "SETSLOT 12182 STABLE"},
    {"closed-bus-port", "bus-port-closed n4", OUTLOOK_STAYS, "FAILOVER FORCE"},
    {"forgotten-node", "client-cut-off n7 shop", OUTLOOK_STAYS, "between shop and n7"},
    {"full-memory", "memory-full n1", OUTLOOK_STAYS, "CONFIG SET maxmemory"},
    {"lost-on-healing", "two-owners n2 n1", OUTLOOK_RECOVERS, "poweroff"},
    {"missing-slot", "uncovered-slots n5", OUTLOOK_STAYS, "ADDSLOTSRANGE 1191 1191"},
    {"new-addresses", "stale-addresses n1 n2 n3 n4 n5 n6", OUTLOOK_STAYS, "CLUSTER MEET"},
    {"ten-seconds", "writes-paused n1", OUTLOOK_RECOVERS, "start redis-server"},
    {"two-in-one-zone", "too-few-voters n2 n4", OUTLOOK_STAYS, "FAILOVER TAKEOVER"},
};

/* Stops at most 100 ms after the step "The diagnosis" has begun. */
static bool run_to_diagnosis(Script *script)
{
    static const char wanted[] = "The diagnosis";
    const Sim *sim = script_sim(script);
    Error err;
    for (uint64_t seq = 1;
         script_run(script, sim_now(sim) + 100 * SIM_MS, &err) == SCRIPT_RUNNING;) {
        for (; seq <= trace_count(sim_trace(sim)); seq++) {
            TraceRecord record;
            trace_get(sim_trace(sim), seq, &record);
            if (record.type == TRACE_STEP && record.u.STEP.text.size == strlen(wanted) &&
                memcmp(record.u.STEP.text.chars, wanted, strlen(wanted)) == 0)
                return true;
        }
    }
    return false;
}

static void expect_cause(const Incident *incident, const Diagnosis *diagnosis, const Sim *sim)
{
    Text found = {0};
    CU_ASSERT_FATAL(diagnosis->causes.count > 0);
    const Cause *cause = &diagnosis->causes.items[0];
    text_append(&found, "%s", cause_id(cause->kind));
    for (uint32_t i = 0; i < cause->hosts.count; i++)
        text_append(&found, " %s", sim_host_name(sim, cause->hosts.items[i]));
    bool is_right =
        strcmp(text_chars(&found), incident->cause) == 0 && diagnosis->outlook == incident->outlook;
    if (!is_right)
        fprintf(stderr, "  %s: %s, outlook %d\n", incident->name, text_chars(&found),
                (int)diagnosis->outlook);
    CU_ASSERT_TRUE(is_right);
    text_deinit(&found);
}

static bool offers(const Diagnosis *diagnosis, const char *command)
{
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++) {
        const Repair *repair = &diagnosis->repairs.items[i];
        for (uint32_t k = 0; k < repair->steps.count && repair->is_tested && !repair->loss.size;
             k++) {
            if (strstr(text_chars(&repair->steps.items[k].command), command)) return true;
        }
    }
    return false;
}

static void check_incident(const Incident *incident)
{
    char path[128];
    size_t size = 0;
    Error err;
    Diagnosis diagnosis = {0};
    snprintf(path, sizeof(path), "scenarios/incidents/%s.lua", incident->name);
    char *source = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(source);
    Script *script = script_create(path, source, size, &(ScriptOptions){.seed = 1}, &err);
    CU_ASSERT_FATAL(script && script_has_beats(script) && run_to_diagnosis(script));
    Sim *sim = script_sim(script);

    diagnose_trace(&diagnosis, sim_trace(sim), trace_count(sim_trace(sim)), sim_now(sim), NULL);
    expect_cause(incident, &diagnosis, sim);
    diagnose_sim(&diagnosis, sim, NULL);
    expect_cause(incident, &diagnosis, sim);
    diagnosis_test_repairs(&diagnosis, sim, NULL);
    if (!offers(&diagnosis, incident->command))
        fprintf(stderr, "  %s: no repair with %s\n", incident->name, incident->command);
    CU_ASSERT_TRUE(offers(&diagnosis, incident->command));

    diagnosis_deinit(&diagnosis);
    script_destroy(script);
    free(source);
}

static void each_incident_is_diagnosed(void)
{
    glob_t files;
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/incidents/*.lua", 0, NULL, &files), 0);
    CU_ASSERT_EQUAL(files.gl_pathc, ARRAY_LENGTH(incidents));
    globfree(&files);
    for (size_t i = 0; i < ARRAY_LENGTH(incidents); i++) check_incident(&incidents[i]);
}

void test_explain_suite(void)
{
    CU_pSuite suite = CU_add_suite("explain", NULL, NULL);
    CU_ADD_TEST(suite, explaining_does_not_change_the_run);
    CU_ADD_TEST(suite, repairs_are_untested_while_real_clients_are_served);
    CU_ADD_TEST(suite, each_incident_is_diagnosed);
}
