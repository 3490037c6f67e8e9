/* test_facts.c -- sim/analysis/facts against the simulator, in the random runs of random_run.lua.
 *
 * At random moments, each client sends a real GET and SET on a branch, and must get what the facts of the trace say. At
 * the end, the discarded writes must be those that the clients miss. FACTS_RUNS and FACTS_FIRST select the runs. */
#include <CUnit/CUnit.h>
#include <inttypes.h>
#include <stdio.h>

#include "lua/eval/redis_script.h"
#include "sim/analysis/metrics/impact.h"
#include "sim/base/rng.h"
#include "sim/trace/file/file.h"
#include "sim/trace/record.h"
#include "sim/world/branch.h"
#include "tests/cluster/facts/probe.h"
#include "tests/support/depth.h"
#include "tests/support/script_run.h"

#define MOMENTS_PER_RUN 20u
#define MOMENT_SPACING  (1600 * SIM_MS)

typedef struct Totals {
    uint32_t moments, requests, changed, wrong, runs_with_losses;
    uint32_t by_result[RESULT_COUNT];
    uint64_t discarded;
} Totals;

static void check_request(Sim *sim, const TraceState *state, SlotRequest request, HostId entry,
                          Totals *totals)
{
    SimTime time = sim_now(sim);
    SlotResult fact = service_through(state, request, entry),
               real = probe_send(sim, state, request, entry);
    totals->requests++;
    if (probe_agrees(fact, real)) {
        totals->by_result[fact.result]++;
        if (real.result == RESULT_SERVED)
            CU_ASSERT_EQUAL(service_of_slot(state, request).result, RESULT_SERVED);
        return;
    }
    if (real.result == RESULT_NO_REPLY)
        sim_run_until(sim, sim_now(sim) + 2 * BLOCKED_MIN); /* until the trace records the stall */
    if (probe_becomes_true(sim, state, request, entry, real)) {
        totals->changed++;
        return;
    }
    totals->wrong++;
    printf("run %" PRIu64 " at %.3f s, slot %u from %s through %s: the facts say %d at host %u, "
           "but it gets %d at %u\n",
           trace_header(sim_trace(sim))->seed, (double)time / 1e9, request.slot,
           sim_host_name(sim, request.from), sim_host_name(sim, entry), fact.result, fact.host,
           real.result, real.host);
}

/* Returns a random slot, or half of the time a migrating or importing slot, if there is one. */
static uint16_t pick_slot(const TraceState *state, Rng *rng)
{
    bool wants_open = rng_below(rng, 2) == 0;
    for (uint32_t i = 0; wants_open && i < state->hosts.count; i++)
        if (state->hosts.items[i].open_slots.count > 0)
            return state->hosts.items[i].open_slots.items[0].slot;
    return (uint16_t)rng_below(rng, SLOT_COUNT);
}

static void check_moment(Sim *sim, Rng *rng, Totals *totals)
{
    TraceState state;
    SimImage *image = sim_save(sim);
    uint32_t nodes = sim_host_count(sim) - sim_workload_count(sim);
    state_init(&state, NULL);
    trace_state_at(sim_trace(sim), trace_count(sim_trace(sim)), &state);
    for (uint32_t client = nodes; client < state.hosts.count; client++) {
        for (Access access = ACCESS_READ; access <= ACCESS_WRITE; access++) {
            SlotRequest request = {(HostId)client, pick_slot(&state, rng), access};
            HostId entry = service_of_slot(&state, request).host;
            if (entry == HOST_NONE || rng_below(rng, 2) == 0) entry = (HostId)rng_below(rng, nodes);
            sim_mark_branch(sim);
            check_request(sim, &state, request, entry, totals);
            sim_load(sim, image);
        }
    }
    totals->moments++;
    state_deinit(&state);
    sim_image_destroy(image);
}

static void check_losses(const ScriptRun *run, uint32_t number, Totals *totals)
{
    TraceRecord report;
    int64_t missing = -1;
    ClientImpact impact = impact_of_trace(sim_trace(script_sim(run->script)), SIM_TIME_NEVER);
    if (script_find_record(run, TRACE_REPORT, 1, &report))
        slice_integer((Slice){report.u.REPORT.value.chars, report.u.REPORT.value.size}, &missing);
    bool is_right = impact.discarded == (uint64_t)missing && impact.at_risk == 0;
    if (!is_right)
        printf("run %u: the clients miss %" PRId64 " writes; discarded %" PRIu64
               ", at risk %" PRIu64 "\n",
               number, missing, impact.discarded, impact.at_risk);
    CU_ASSERT_TRUE(is_right);
    totals->discarded += impact.discarded;
    totals->runs_with_losses += impact.discarded > 0;
}

/* The probes go to a replay, which has no script that a branch would disturb. */
static void check_run(uint32_t number, Totals *totals)
{
    ScriptSetting version = {"version",
                             profile_name(profile_of_family((Family)(number % FAMILY_COUNT)))};
    ScriptRun run = script_run_file("tests/cluster/facts/random_run.lua", number, &version, 1);
    if (run.status != SCRIPT_FINISHED) printf("run %u: %s\n", number, run.err.text);
    CU_ASSERT_PTR_NOT_NULL_FATAL(run.script);
    check_losses(&run, number, totals);

    const Trace *recorded = sim_trace(script_sim(run.script));
    SimConfig config = sim_config_of(recorded);
    config.scripts = redis_script_engine();
    Sim *sim = sim_create(&config, NULL);
    Rng rng = rng_derive(number, "moments", 0);
    for (uint32_t i = 0, next = 0; i < MOMENTS_PER_RUN; i++) {
        SimTime time = 2 * SIM_SEC + i * MOMENT_SPACING + rng_below64(&rng, MOMENT_SPACING);
        CU_ASSERT_TRUE_FATAL(sim_replay_commands(sim, recorded, &next, time, NULL));
        sim_run_until(sim, time);
        check_moment(sim, &rng, totals);
    }
    sim_destroy(sim);
    script_run_close(&run);
}

static uint32_t number_in(const char *variable, uint32_t usual)
{
    const char *text = getenv(variable);
    return text ? (uint32_t)strtoul(text, NULL, 10) : usual;
}

static void requests_and_losses_are_as_the_facts_say(void)
{
    Totals totals = {0};
    uint32_t first = number_in("FACTS_FIRST", 1),
             runs = number_in("FACTS_RUNS", test_depth(24, 102));
    for (uint32_t number = first; number < first + runs; number++) check_run(number, &totals);

    printf("%u moments, %u requests: %u wrong, %u changed under way; %" PRIu64
           " writes discarded in %u of %u runs\n",
           totals.moments, totals.requests, totals.wrong, totals.changed, totals.discarded,
           totals.runs_with_losses, runs);
    CU_ASSERT_EQUAL(totals.wrong, 0);
    CU_ASSERT_TRUE(totals.changed * 100 <= totals.requests);
    CU_ASSERT_TRUE(totals.runs_with_losses * 3 >= runs);
    for (RequestResult result = 0; result < RESULT_COUNT; result++) {
        printf("  %u: %s\n", totals.by_result[result], service_predicate(result));
        /* Not required: a server that loads its data reports cluster_state:fail, unless it allows reads while down. */
        if (result != RESULT_LOADING && result != RESULT_NO_OWNER)
            CU_ASSERT_TRUE(totals.by_result[result] > 0);
    }
}

void test_facts_suite(void);
void test_facts_suite(void)
{
    CU_pSuite suite = CU_add_suite("facts against the simulator", NULL, NULL);
    CU_add_test(suite, "requests and losses are as the facts say",
                requests_and_losses_are_as_the_facts_say);
}
