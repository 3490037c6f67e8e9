/* test_diagnosis.c -- the causes, impact and outlook of the states in diagnosis_states.def, from the
 * simulator and from its trace (sim/analysis/diagnosis). DIAGNOSIS_SHOW=1 prints the sentences. */
#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/facts/run_facts.h"
#include "sim/trace/record.h"
#include "sim/world/query/service.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_diagnosis_suite(void);

#define SENTENCE_MAX 125 /* characters without markup: three lines of the card */

enum {
    REDIS_7 = 1 << FAMILY_REDIS_7,
    REDIS = REDIS_7 | 1 << FAMILY_REDIS_8,
    VALKEY = 1 << FAMILY_VALKEY,
    ALL = REDIS | VALKEY
};

typedef struct State {
    unsigned profiles;
    const char *options, *lua, *causes;
    Impact impact;
    Outlook outlook;
} State;

static const State states[] = {
#define STATE(profiles, options, lua, causes, impact, outlook)                                     \
    {profiles, options, lua, causes, IMPACT_##impact, OUTLOOK_##outlook},
#include "tests/unit/analysis/diagnosis_states.def"
#undef STATE
};

static ScriptRun reach(const State *state, Family profile)
{
    Text source = {0};
    text_append(&source, "profile '%s'\n", release_name(release_of_family(profile)).chars);
    if (state->options) {
        text_append(
            &source,
            "local options = { primaries = 3, replicas = 1, formed = true, node_timeout = '2s' }\n"
            "for name, value in pairs { %s } do options[name] = value end\n"
            "local c = cluster(options)\n"
            "local n1, n2, n3, n4, n5, n6 = table.unpack(c.nodes) wait '3s'\n",
            state->options);
    }
    text_append(&source, "%s", state->lua);
    ScriptRun run = script_run_text(text_chars(&source), 1);
    if (run.status != SCRIPT_FINISHED) printf("\n%s: %s\n", state->lua, run.err.text);
    CU_ASSERT_EQUAL(run.status, SCRIPT_FINISHED);
    text_deinit(&source);
    return run;
}

static void list_causes(const Diagnosis *diagnosis, const Sim *sim, Text *out)
{
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        const Cause *cause = &diagnosis->causes.items[i];
        text_append(out, "%s%s", i > 0 ? "; " : "", cause_id(cause->kind));
        for (uint32_t k = 0; k < cause->hosts.count; k++)
            text_append(out, " %s", sim_host_name(sim, cause->hosts.items[k]));
    }
}

static void check_sentence(const Text *text)
{
    uint32_t shown = 0;
    for (uint32_t i = 0; i < text->size; i++) shown += !strchr("*`", text->chars[i]);
    if (getenv("DIAGNOSIS_SHOW") || shown > SENTENCE_MAX) printf("    %s\n", text_chars(text));
    CU_ASSERT(shown > 0 && shown <= SENTENCE_MAX && text->chars[text->size - 1] != ' ');
    CU_ASSERT_PTR_NULL(strchr(text_chars(text), '{')); /* a placeholder that was not filled in */
}

static void check(const State *state, Family profile, const char *source,
                  const Diagnosis *diagnosis, const Sim *sim)
{
    Text causes = {0};
    list_causes(diagnosis, sim, &causes);
    bool is_right = strcmp(text_chars(&causes), state->causes) == 0 &&
                    diagnosis->impact == state->impact && diagnosis->outlook == state->outlook;
    if (!is_right) {
        printf(
            "\n%s, %s: %s\n  got  %s (impact %d, outlook %d)\n  want %s (impact %d, outlook %d)\n",
            release_name(release_of_family(profile)).chars, source, state->lua, text_chars(&causes),
            diagnosis->impact, diagnosis->outlook, state->causes, state->impact, state->outlook);
    }
    CU_ASSERT(is_right);
    text_deinit(&causes);
}

/* Checks that the cluster recovers within twice the estimated time plus one second. */
static void check_recovery(const State *state, Sim *sim, SimSpan estimate)
{
    Service *service = mem_alloc(NULL, sizeof(*service));
    Diagnosis later = {0};
    sim_run_until(sim, sim_now(sim) + 2 * estimate + SIM_SEC);
    sim_service(sim, NULL, service);
    diagnose_sim(&later, sim, NULL);
    bool has_recovered = service->slots == SLOT_COUNT && later.impact == IMPACT_NONE;
    if (!has_recovered) printf("\n%s: no recovery in time\n", state->lua);
    CU_ASSERT(has_recovered);
    diagnosis_deinit(&later);
    mem_free(NULL, service, sizeof(*service));
}

static void check_state(const State *state, Family profile)
{
    ScriptRun run = reach(state, profile);
    if (!run.script) return;
    Sim *sim = script_sim(run.script);
    const Trace *trace = sim_trace(sim);
    Diagnosis diagnosis = {0};
    diagnose_trace(&diagnosis, trace, trace_count(trace), sim_now(sim), NULL);
    check(state, profile, "trace", &diagnosis, sim);
    uint64_t hash = trace_hash(trace);
    diagnose_sim(&diagnosis, sim, NULL);
    CU_ASSERT_EQUAL(trace_hash(trace), hash);
    check(state, profile, "simulator", &diagnosis, sim);

    if (getenv("DIAGNOSIS_SHOW"))
        printf("%s: %s\n", release_name(release_of_family(profile)).chars, state->lua);
    check_sentence(&diagnosis.clients);
    for (uint32_t i = 0; i < diagnosis.causes.count; i++)
        check_sentence(&diagnosis.causes.items[i].text);
    check_sentence(&diagnosis.forecast);
    Diagnosis ahead = {0};
    diagnose_ahead(&ahead, sim, NULL, BRANCH_BUDGET);
    CU_ASSERT_EQUAL(trace_hash(trace), hash);
    if (state->outlook != OUTLOOK_UNKNOWN) check(state, profile, "branch", &ahead, sim);
    check_sentence(&ahead.forecast);
    diagnosis_deinit(&ahead);
    if (diagnosis.recovers_in > 0) check_recovery(state, sim, diagnosis.recovers_in);
    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

static void each_state_has_its_diagnosis(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(states); i++) {
        for (int profile = 0; profile < FAMILY_COUNT; profile++) {
            if (states[i].profiles >> profile & 1) check_state(&states[i], (Family)profile);
        }
    }
}

static bool has_state(const char *id)
{
    for (size_t i = 0; i < ARRAY_LENGTH(states); i++) {
        for (const char *at = states[i].causes; (at = strstr(at, id)) != NULL; at++) {
            if ((at == states[i].causes || at[-1] == ' ') && strchr(" ;", at[strlen(id)]))
                return true;
        }
    }
    return false;
}

static void each_cause_has_a_state(void)
{
    for (int kind = 0; kind < CAUSE_UNKNOWN; kind++) {
        /* These causes need node lists (tests/e2e/explain/explain_lists.sh) or a server defect (explain_defects.sh). */
        if (kind == CAUSE_SEPARATE_CLUSTERS || kind == CAUSE_WRONG_OWNER ||
            kind == CAUSE_NOT_PROMOTED || kind == CAUSE_UNREACHABLE ||
            kind == CAUSE_MIXED_RELEASES || kind == CAUSE_REPLICA_OPEN_SLOT ||
            kind == CAUSE_ATOMIC_MIGRATION || kind == CAUSE_OPERATION_FAILED ||
            kind == CAUSE_CONTRADICTION || kind == CAUSE_REPORTED_ERROR)
            continue;
        if (!has_state(cause_id((CauseKind)kind)))
            printf("\nno state has %s\n", cause_id((CauseKind)kind));
        CU_ASSERT(has_state(cause_id((CauseKind)kind)));
    }
}

static void a_trace_without_beliefs_is_unknown(void)
{
    Error err;
    const char *source = "cluster { primaries = 3, formed = true } wait '1s'";
    ScriptOptions options = {.seed = 1, .has_level = true, .level = 0};
    Script *script = script_create("test.lua", source, strlen(source), &options, &err);
    CU_ASSERT_FATAL(script && script_run(script, SIM_TIME_MAX, &err) == SCRIPT_FINISHED);
    const Trace *trace = sim_trace(script_sim(script));
    Diagnosis diagnosis = {0};

    diagnose_trace(&diagnosis, trace, trace_count(trace), trace_end(trace), NULL);

    CU_ASSERT(diagnosis.causes.count == 1 && diagnosis.causes.items[0].kind == CAUSE_UNKNOWN);
    CU_ASSERT_EQUAL(diagnosis.outlook, OUTLOOK_UNKNOWN);
    diagnose_sim(&diagnosis, script_sim(script), NULL);
    CU_ASSERT(diagnosis_is_healthy(&diagnosis));
    diagnosis_deinit(&diagnosis);
    script_destroy(script);
}

/* Returns whether the diagnosis at the end of the script has a cause with these words. */
static bool is_said(const char *lua, uint8_t level, const char *words)
{
    Error err;
    ScriptOptions options = {.seed = 1, .has_level = true, .level = level};
    Script *script = script_create("test.lua", lua, strlen(lua), &options, &err);
    CU_ASSERT_FATAL(script && script_run(script, SIM_TIME_MAX, &err) == SCRIPT_FINISHED);
    Diagnosis diagnosis = {0};
    diagnose_sim(&diagnosis, script_sim(script), NULL);
    bool is_found = strstr(text_chars(&diagnosis.clients), words) != NULL;
    for (uint32_t i = 0; i < diagnosis.causes.count; i++)
        is_found |= strstr(text_chars(&diagnosis.causes.items[i].text), words) != NULL;
    diagnosis_deinit(&diagnosis);
    script_destroy(script);
    return is_found;
}

/* After the replica has copied its empty primary, a later synchronization erases nothing. */
static void an_empty_restart_ends_at_every_trace_level(void)
{
#define RESTART                                                                                    \
    "local c = cluster { primaries = 3, replicas = 1, keys = 600, formed = true } wait '3s' "      \
    "c.n1:restart() wait '2s' "
#define RESYNC                                                                                     \
    RESTART "wait '9s' c.n1:call 'DEBUG CHANGE-REPL-ID' c.n1:call 'CLIENT KILL TYPE replica' "     \
            "wait '2s'"
    for (uint8_t level = 0; level <= 1; level++) {
        CU_ASSERT(is_said(RESTART, level, "restarted empty"));
        CU_ASSERT(is_said(RESYNC, level, "is synchronizing"));
        CU_ASSERT(!is_said(RESYNC, level, "restarted empty"));
    }
}

static void a_cause_fits_the_present_state(void)
{
    /* Both voters reach n4, but only n2 has marked n3 FAIL. */
    CU_ASSERT(
        is_said("local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', keys = 600, "
                "zones = { 'a', 'b', 'c' }, cluster_require_full_coverage = false } "
                "c:client { name = 'app', zone = 'a', rate = 50, keys = 'app:{1..100000}', "
                "in_order = true } "
                "wait '2s' c.n3:kill() wait '2.01s' "
                "one_way(c.n2, c.n1) wait '1s'",
                1, "can get only one. A voter must reach it, and must have marked *n3* FAIL"));
#define IMPORT                                                                                     \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true } "       \
    "c.n2:setslot(7, 'importing', c.n1) c.n1:kill() "
    CU_ASSERT(is_said(IMPORT "wait '1s'", 1, "will not accept *n5*"));
    CU_ASSERT(is_said(IMPORT "wait '8s'", 1, "does not accept *n5*"));
#define NEEDS_REPLICA                                                                              \
    "local c = cluster { primaries = 3, replicas = 1, min_replicas_to_write = 1, formed = true, "  \
    "cluster_require_full_coverage = false } wait '1s' "
    CU_ASSERT(is_said(NEEDS_REPLICA "cut(c.n1, c.n5) wait '1s'", 1, "*n1* will refuse writes"));
    CU_ASSERT(is_said(NEEDS_REPLICA "cut(c.n1, c.n5) wait '12s'", 1, "*n1* refuses writes"));
    CU_ASSERT(is_said(NEEDS_REPLICA "c.n3:kill() wait '1s'", 1, "The other slots are served"));
    CU_ASSERT(is_said(NEEDS_REPLICA "c.n3:kill() c.n5:kill() wait '1s'", 1,
                      "some writes to other slots are not served"));
}

static void a_wiped_node_is_not_called_a_replica(void)
{
#define CHAIN                                                                                      \
    "profile 'redis-8.6' local c = cluster { primaries = 3, replicas = 2, node_timeout = '5s', "   \
    "keys = 600, zones = { 'a', 'b', 'c' } } "                                                     \
    "c:client { name = 'app', zone = 'a', rate = 50, keys = 'app:{1..100000}', in_order = true } " \
    "wait '2s' c.n7:call 'CLUSTER FAILOVER' wait '8s' "
    CU_ASSERT(is_said(CHAIN, 1, "a replica itself"));
    CU_ASSERT(!is_said(CHAIN "c.n2:restart { wipe = true } wait '1s'", 1, "a replica itself"));
}

/* An earlier moment of a trace has the configuration and the state of that moment. */
static void a_trace_is_read_only_up_to_the_moment(void)
{
    static const State state = {
        .options = "",
        .lua = "wait '1s' n5:call 'CONFIG SET cluster-replica-no-failover yes' n1:kill() "
               "wait '4s' n5:call 'CONFIG SET cluster-replica-no-failover no' wait '9s'"};
    ScriptRun run = reach(&state, FAMILY_REDIS_7);
    const Trace *trace = sim_trace(script_sim(run.script));
    Diagnosis diagnosis = {0};

    diagnose_trace(&diagnosis, trace, trace_last_at(trace, 3 * SIM_SEC), 3 * SIM_SEC, NULL);
    CU_ASSERT(diagnosis_is_healthy(&diagnosis));
    diagnose_trace(&diagnosis, trace, trace_last_at(trace, 7 * SIM_SEC), 7 * SIM_SEC, NULL);
    CU_ASSERT(diagnosis.causes.count > 0 && diagnosis.causes.items[0].kind == CAUSE_NO_FAILOVER);
    diagnose_trace(&diagnosis, trace, 0, 0, NULL);
    CU_ASSERT(diagnosis.causes.count == 1 && diagnosis.causes.items[0].kind == CAUSE_NO_SERVERS);

    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

/* Leaves PEER_ADDED out of the facts, as the episodes do. */
static void read_until(const Trace *trace, SimTime time, RunFacts *facts, TraceState *state)
{
    while (state->seq < trace_last_at(trace, time)) {
        TraceRecord record;
        trace_get(trace, state->seq + 1, &record);
        CU_ASSERT_FATAL(state_apply(state, &record, NULL));
        if (record.type != TRACE_PEER_ADDED) run_facts_take(facts, trace, &record);
    }
}

/* One RunFacts answers at each second of a run. The simulator gives the right answers. */
static void the_facts_give_the_diagnosis_of_each_moment(void)
{
    static const State state = {
        .options = "",
        .lua = "local f = isolate { n1, n5 } wait '6.5s' f:heal() wait '8s' "
               "n6:call 'CONFIG SET cluster-replica-no-failover yes' n2:kill() wait '5s' "
               "n6:restart { ip = '10.9.0.6' } n2:restart() wait '12s' "
               "n3:call 'CLIENT PAUSE 2000 WRITE' wait '3s'"};
    ScriptRun run = reach(&state, FAMILY_REDIS_7);
    const Trace *trace = sim_trace(script_sim(run.script));
    SimConfig config = sim_config_of(trace);
    Sim *sim = sim_create(&config, NULL);
    Diagnosis got = {0}, want = {0};
    RunFacts facts;
    TraceState now;
    uint32_t next = 0, named[CAUSE_KIND_COUNT] = {0};
    run_facts_init(&facts);
    state_init(&now, NULL);
    for (SimTime time = 3333 * SIM_MS; time < trace_end(trace); time += SIM_SEC) {
        read_until(trace, time, &facts, &now);
        CU_ASSERT_FATAL(sim_replay_commands(sim, trace, &next, time, NULL));
        sim_run_until(sim, time);

        diagnose_facts(&got, trace, &facts, &now, time, NULL);

        Text causes = {0};
        diagnose_sim(&want, sim, NULL);
        list_causes(&want, sim, &causes);
        State right = {0, "", state.lua, text_chars(&causes), want.impact, want.outlook};
        check(&right, FAMILY_REDIS_7, "facts", &got, sim);
        for (uint32_t i = 0; i < got.causes.count; i++) named[got.causes.items[i].kind]++;
        text_deinit(&causes);
    }
    CU_ASSERT(named[CAUSE_REJOIN_DELAY] && named[CAUSE_NO_FAILOVER] && named[CAUSE_WRITES_PAUSED]);
    diagnosis_deinit(&got);
    diagnosis_deinit(&want);
    state_deinit(&now);
    run_facts_deinit(&facts);
    sim_destroy(sim);
    script_run_close(&run);
}

/* The state is given the counts, so that this tests only how a diagnosis reports them. */
static void lost_keys_are_reported_without_changing_the_outlook(void)
{
    static const State state = {
        .options = "", .lua = "cluster { primaries = 3, prefix = 'm', formed = true } wait '1s'"};
    const uint64_t first[BITSET_WORDS_HOSTS] = {077};
    ScriptRun run = reach(&state, FAMILY_REDIS_7);
    const Trace *trace = sim_trace(script_sim(run.script));
    Diagnosis diagnosis = {0};
    RunFacts facts;
    TraceState now;
    run_facts_init(&facts);
    state_init(&now, NULL);
    read_until(trace, trace_end(trace), &facts, &now);
    now.hosts.items[0].observed.lost_keys = 9000;
    now.hosts.items[4].observed.lost_keys = 999;
    now.hosts.items[5].observed.keys_at_risk = 1;
    now.hosts.items[6].observed.lost_keys = 5; /* in the other cluster */

    diagnose_facts(&diagnosis, trace, &facts, &now, trace_end(trace), first);

    CU_ASSERT(diagnosis_is_healthy(&diagnosis) && diagnosis.knows_keys);
    CU_ASSERT_STRING_EQUAL(text_chars(&diagnosis.forecast),
                           "No fault remains. 9,999 keys are lost. 1 key is at risk.");
    diagnosis_deinit(&diagnosis);
    state_deinit(&now);
    run_facts_deinit(&facts);
    script_run_close(&run);
}

static void the_quorum_lists_who_can_vote(void)
{
    static const State state = {.options = "", .lua = "n1:kill() n2:kill() wait '5s'"};
    ScriptRun run = reach(&state, FAMILY_REDIS_7);
    Diagnosis diagnosis = {0};

    diagnose_sim(&diagnosis, script_sim(run.script), NULL);

    CU_ASSERT_EQUAL(diagnosis.quorum.needed, 2);
    CU_ASSERT(diagnosis.quorum.able.count == 1 && diagnosis.quorum.able.items[0] == 2);
    CU_ASSERT_EQUAL(diagnosis.quorum.unable.count, 2);
    CU_ASSERT_STRING_EQUAL(text_chars(&diagnosis.clients),
                           "Every request fails, even at *n3* (`CLUSTERDOWN`).");
    CU_ASSERT_STRING_EQUAL(text_chars(&diagnosis.causes.items[0].text),
                           "Two of the three primaries must agree on FAIL. Only *n3* is left.");
    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

static void one_cluster_of_two_is_chosen_by_its_hosts(void)
{
    static const State state = {
        .options = "replicas = 0",
        .lua = "cluster { primaries = 3, prefix = 'm', formed = true }[1]:kill() wait '1s'"};
    const uint64_t first[BITSET_WORDS_HOSTS] = {07}, second[BITSET_WORDS_HOSTS] = {070};
    ScriptRun run = reach(&state, FAMILY_REDIS_7);
    Diagnosis diagnosis = {0};

    diagnose_sim(&diagnosis, script_sim(run.script), first);
    CU_ASSERT(diagnosis_is_healthy(&diagnosis));
    diagnose_sim(&diagnosis, script_sim(run.script), second);
    CU_ASSERT(diagnosis.causes.count == 2 && diagnosis.causes.items[0].kind == CAUSE_NO_REPLICA);

    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

void test_diagnosis_suite(void)
{
    CU_pSuite suite = CU_add_suite("diagnosis: causes, impact and outlook", NULL, NULL);
    CU_ADD_TEST(suite, each_state_has_its_diagnosis);
    CU_ADD_TEST(suite, each_cause_has_a_state);
    CU_ADD_TEST(suite, a_trace_without_beliefs_is_unknown);
    CU_ADD_TEST(suite, an_empty_restart_ends_at_every_trace_level);
    CU_ADD_TEST(suite, a_cause_fits_the_present_state);
    CU_ADD_TEST(suite, a_wiped_node_is_not_called_a_replica);
    CU_ADD_TEST(suite, a_trace_is_read_only_up_to_the_moment);
    CU_ADD_TEST(suite, the_facts_give_the_diagnosis_of_each_moment);
    CU_ADD_TEST(suite, lost_keys_are_reported_without_changing_the_outlook);
    CU_ADD_TEST(suite, the_quorum_lists_who_can_vote);
    CU_ADD_TEST(suite, one_cluster_of_two_is_chosen_by_its_hosts);
}
