/* test_broken_states.c -- checks the diagnosis against the simulator, on random broken states
 * (docs/reference/fidelity.md).
 *
 *   BROKEN_STATES=2000 build/tests test_broken_states     so many states
 *   BROKEN_FIRST=17 BROKEN_STATES=1 ...                   one state, with its scenario and diagnosis */
#include "tests/cluster/diagnosis/broken.h"

#include "sim/analysis/diagnosis/forecast/future.h"
#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "tests/support/depth.h"

#include <CUnit/CUnit.h>
#include <inttypes.h>
#include <stdio.h>

void test_broken_states_suite(void);

#define USUAL_STATES 52              /* each fault comes last in two profiles */
#define RUN_ON       (100 * SIM_SEC) /* longer than repl-timeout and a failover after it */

typedef struct Figures {
    uint32_t states, mismatches, unknown;
    uint32_t recovering, staying, without_repair;
    uint32_t repairs, lossy, with_keys;
    uint32_t estimates, close_estimates; /* close: within a node timeout and a second */
    ARRAY_OF(SimSpan) errors;            /* of the estimates */
    uint32_t branches, close_branches;   /* the same for the outlooks from a branch */
    uint32_t unbranched;
    uint32_t named[CAUSE_KIND_COUNT];
} Figures;

typedef struct Check {
    Broken broken;
    Diagnosis diagnosis; /* by the model, on which pasted node lists depend */
    Diagnosis ahead;     /* with the outlook of a branch, and the repairs */
    Text mismatches;
    uint32_t held_keys; /* the keys that any node or disk held before the repairs */
    Figures *figures;
    bool is_verbose;
} Check;

static bool is_unknown(const Diagnosis *diagnosis)
{
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        if (diagnosis->causes.items[i].kind == CAUSE_UNKNOWN) return true;
    }
    return diagnosis->outlook == OUTLOOK_UNKNOWN;
}

/* --- the outlook --- */

static void compare_estimate(Check *check, SimSpan took)
{
    SimSpan estimate = check->diagnosis.recovers_in;
    SimSpan error = estimate > took ? estimate - took : took - estimate;
    if (estimate == 0 && took == 0) return;
    check->figures->estimates++;
    check->figures->close_estimates += error <= check->broken.timeout + SIM_SEC;
    array_push(NULL, &check->figures->errors, error);
    if (check->is_verbose) printf("it recovers after %" PRIu64 " ms\n", took / SIM_MS);
}

static void compare_outlook(Check *check, const char *source, Outlook outlook, bool recovers)
{
    if (outlook != OUTLOOK_UNKNOWN && recovers == (outlook == OUTLOOK_STAYS))
        text_append(&check->mismatches, "      outlook of the %s: it %s\n", source,
                    recovers ? "recovers" : "does not recover");
}

static void compare_branch(Check *check, bool recovers, SimSpan took)
{
    SimSpan said = check->ahead.recovers_in;
    check->figures->unbranched += check->ahead.source == SOURCE_MODEL;
    compare_outlook(check, "branch", check->ahead.outlook, recovers);
    /* The time of a late ping depends on chance. */
    if (!recovers || (said == 0 && took == 0) || check->diagnosis.is_at_risk) return;
    check->figures->branches++;
    bool is_close = (said > took ? said - took : took - said) <= SIM_SEC;
    check->figures->close_branches += is_close;
    if (!is_close)
        printf("\n    state %" PRIu64 " recovers after %" PRIu64 " ms, its branch after %" PRIu64
               " ms",
               trace_header(sim_trace(check->broken.sim))->seed, took / SIM_MS, said / SIM_MS);
}

static uint32_t count_exits(const Sim *sim)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < sim_host_count(sim); i++)
        count += sim_host_ended_badly(sim, (HostId)i);
    return count;
}

static void reopen(Broken *broken)
{
    uint64_t number = trace_header(sim_trace(broken->sim))->seed;
    broken_close(broken);
    broken_open(broken, number);
}

/* Repeats the run without requests up to the end of the branch, and returns whether it then serves for good. */
static bool recovers_after_branch(Check *check)
{
    SimTime end = check->ahead.future->end + RUN_ON;
    reopen(&check->broken);
    broken_run_until(&check->broken, check->ahead.future->end);
    return requests_served_since(&check->broken, end, true) <= end - 2 * check->broken.timeout;
}

static void check_outlook(Check *check)
{
    uint32_t exits = count_exits(check->broken.sim);
    Outlook outlook = check->diagnosis.outlook;
    SimTime now = sim_now(check->broken.sim), end = now + RUN_ON;
    SimTime since = requests_served_since(&check->broken, end, true);
    bool recovers = since <= end - 2 * check->broken.timeout;
    check->figures->recovering += recovers;
    check->figures->staying += !recovers;
    check->figures->without_repair += !recovers && check->ahead.repairs.count == 0;
    if (!recovers && check->ahead.repairs.count == 0)
        printf("\n    state %" PRIu64 " has no repair",
               trace_header(sim_trace(check->broken.sim))->seed);
    /* Where chance decides, the requests of this test can lead to another outcome than the branch had. */
    const Future *future = check->ahead.future;
    if (outlook != OUTLOOK_UNKNOWN || (future->has_settled && recovers == future->is_served))
        compare_branch(check, recovers, since - now);
    else if (future->has_settled)
        compare_outlook(check, "branch", check->ahead.outlook, recovers_after_branch(check));
    if (outlook == OUTLOOK_UNKNOWN) return;
    /* Only a branch foresees that a primary exits because it cannot save nodes.conf. Node lists show no full disk. */
    if (recovers && outlook == OUTLOOK_STAYS && count_exits(check->broken.sim) > exits) return;
    compare_outlook(check, "model", outlook, recovers);
    if (recovers && outlook != OUTLOOK_STAYS) compare_estimate(check, since - now);
}

/* --- repairs --- */

static uint32_t keys_said_lost(const Repair *repair)
{
    char *end;
    const char *text = text_chars(&repair->loss);
    unsigned long count = strtoul(text + strcspn(text, "0123456789"), &end, 10);
    return strncmp(end, " key", 4) == 0 ? (uint32_t)count : 0;
}

/* Checks how many keys the repair says it loses. A client writes more keys, so with one there is no upper bound. */
static void check_loss(Check *check, const Repair *repair)
{
    uint32_t missing = 0, missed_before = 0, said = keys_said_lost(repair);
    for (uint32_t i = 0; i < check->broken.primaries; i++) {
        missing += requests_missing_keys(&check->broken, i);
        missed_before += check->broken.shards[i].missing_keys;
    }
    uint64_t lost = check->held_keys & ~requests_readable_keys(&check->broken);
    if (bitset_count(&lost, 1) > said)
        text_append(&check->mismatches,
                    "      loss: \"%s\" says %u keys; %u that a node or disk held are gone\n",
                    text_chars(&repair->title), said, bitset_count(&lost, 1));
    if (said + missed_before >= missing && (check->broken.has_client || said <= missing)) return;
    text_append(&check->mismatches, "      loss: \"%s\" says %u keys; %u are missing, %u were\n",
                text_chars(&repair->title), said, missing, missed_before);
}

/* Builds the broken state again, and runs the repair's lines of Lua in its script, as the window does. */
static void check_repair(Check *check, const Repair *repair)
{
    Broken *broken = &check->broken;
    reopen(broken);
    SimTime begin = sim_now(broken->sim);
    bool works = repair->is_tested && repair->steps.count > 0;
    for (uint32_t i = 0; i < repair->steps.count; i++) {
        const RepairStep *step = &repair->steps.items[i];
        Error err;
        works = works && script_do(broken->script, text_chars(&step->lua), &err);
        if (strstr(text_chars(&step->lua), "secret") ||
            strstr(text_chars(&step->command), "secret"))
            text_append(&check->mismatches, "      a step shows the password\n");
    }
    broken_run_until(broken, begin + repair->takes + broken->timeout);
    SimTime served = sim_now(broken->sim);
    works = works && requests_served_since(broken, served + 3 * broken->timeout + 5 * SIM_SEC,
                                           false) == served;
    if (works) check_loss(check, repair);
    else
        text_append(&check->mismatches, "      repair: \"%s\" fails\n", text_chars(&repair->title));
    check->figures->repairs++;
    check->figures->lossy += repair->loss.size > 0;
}

/* --- one state --- */

static void print_diagnosis(const Diagnosis *diagnosis)
{
    printf("%s\n", text_chars(&diagnosis->clients));
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        const Cause *cause = &diagnosis->causes.items[i];
        printf("  %s: %s\n", cause_id(cause->kind), text_chars(&cause->text));
    }
    printf("%s\n", text_chars(&diagnosis->forecast));
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++) {
        const Repair *repair = &diagnosis->repairs.items[i];
        printf("  %s (%" PRIu64 " ms). %s\n", text_chars(&repair->title), repair->takes / SIM_MS,
               text_chars(&repair->loss));
        for (uint32_t k = 0; k < repair->steps.count; k++)
            printf("    %s\n", text_chars(&repair->steps.items[k].lua));
    }
}

static void check_state(uint64_t number, Figures *figures, bool is_verbose)
{
    Check check = {.figures = figures, .is_verbose = is_verbose};
    Diagnosis *diagnosis = &check.diagnosis;
    broken_open(&check.broken, number);
    Sim *sim = check.broken.sim;
    uint64_t hash = trace_hash(sim_trace(sim));
    diagnose_sim(diagnosis, sim, NULL);
    diagnose_ahead(&check.ahead, sim, NULL, BRANCH_BUDGET);
    diagnosis_test_repairs(&check.ahead, sim, NULL);
    if (is_verbose) {
        printf("\n-- with --seed %" PRIu64 "\n%s\n", number, text_chars(&check.broken.scenario));
        print_diagnosis(diagnosis);
        print_diagnosis(&check.ahead);
    }
    if (trace_hash(sim_trace(sim)) != hash)
        text_append(&check.mismatches, "      the trace has changed\n");
    expected_compare(&check.broken, diagnosis, &check.mismatches);
    check.held_keys = requests_held_keys(&check.broken);
    figures->with_keys += check.held_keys != 0;
    check_outlook(&check);
    for (uint32_t i = 0; i < check.ahead.repairs.count; i++)
        check_repair(&check, &check.ahead.repairs.items[i]);

    figures->states++;
    figures->unknown += is_unknown(diagnosis);
    figures->mismatches += check.mismatches.size > 0;
    for (uint32_t i = 0; i < diagnosis->causes.count; i++)
        figures->named[diagnosis->causes.items[i].kind]++;
    if (check.mismatches.size > 0) {
        printf("\n    BROKEN_FIRST=%" PRIu64 " BROKEN_STATES=1 build/tests test_broken_states\n%s",
               number, text_chars(&check.mismatches));
    }
    fflush(stdout);
    text_deinit(&check.mismatches);
    diagnosis_deinit(diagnosis);
    diagnosis_deinit(&check.ahead);
    broken_close(&check.broken);
}

/* --- all states --- */

static int compare_spans(const void *a, const void *b)
{
    SimSpan first = *(const SimSpan *)a, second = *(const SimSpan *)b;
    return (first > second) - (first < second);
}

static void print_figures(Figures *figures)
{
    printf("\n    %u states: %u with a mismatch, %u unknown\n", figures->states,
           figures->mismatches, figures->unknown);
    printf("    %u recover by themselves; %u do not, of which %u have no repair\n",
           figures->recovering, figures->staying, figures->without_repair);
    printf("    %u repairs were replayed, %u of them with a loss\n", figures->repairs,
           figures->lossy);
    if (figures->estimates > 0) {
        SimSpan *errors = figures->errors.items;
        qsort(errors, figures->estimates, sizeof(*errors), compare_spans);
        printf("    %u times were estimated, %u within a node timeout and a second; error: median "
               "%" PRIu64 " ms, 90th percentile %" PRIu64 " ms\n",
               figures->estimates, figures->close_estimates,
               errors[figures->estimates / 2] / SIM_MS,
               errors[figures->estimates * 9 / 10] / SIM_MS);
    }
    printf("    %u times came from a branch, %u within a second; %u states had no branch\n",
           figures->branches, figures->close_branches, figures->unbranched);
    printf("    causes:");
    for (int kind = 0; kind < CAUSE_KIND_COUNT; kind++) {
        if (figures->named[kind] > 0)
            printf(" %s %u,", cause_id((CauseKind)kind), figures->named[kind]);
    }
    printf("\n");
}

static uint64_t number_from(const char *variable, uint64_t usual)
{
    const char *text = getenv(variable);
    return text ? strtoull(text, NULL, 10) : usual;
}

static void the_diagnosis_agrees_with_the_simulator(void)
{
    static const CauseKind covered[] = {
        CAUSE_TOO_FEW_VOTERS,  CAUSE_NO_REPLICA,       CAUSE_STALE_REPLICA,   CAUSE_NEVER_SYNCED,
        CAUSE_NO_FAILOVER,     CAUSE_AWAITING_TIMEOUT, CAUSE_SPLIT_VOTE,      CAUSE_MINORITY_SIDE,
        CAUSE_UNCOVERED_SLOTS, CAUSE_OPEN_SLOT,        CAUSE_TWO_OWNERS,      CAUSE_BUS_PORT_CLOSED,
        CAUSE_WRONG_ADDRESS,   CAUSE_STALE_ADDRESSES,  CAUSE_STUCK_HANDSHAKE, CAUSE_DISK_FULL,
        CAUSE_MEMORY_FULL,     CAUSE_MIN_REPLICAS,     CAUSE_WRONG_MASTERAUTH};
    Figures figures = {0};
    uint64_t first = number_from("BROKEN_FIRST", 0);
    uint64_t count = number_from("BROKEN_STATES", test_depth(USUAL_STATES, 2000));
    for (uint64_t number = first; number < first + count; number++)
        check_state(number, &figures, count == 1);
    print_figures(&figures);
    CU_ASSERT_EQUAL(figures.mismatches, 0);
    if (count >= USUAL_STATES) {
        CU_ASSERT(figures.with_keys * 4 >= figures.states * 3);
        CU_ASSERT(figures.unknown * 50 < figures.states);
        CU_ASSERT(figures.without_repair * 50 <= figures.staying);
        CU_ASSERT(figures.close_estimates * 10 >= figures.estimates * 9);
        CU_ASSERT(figures.close_branches * 10 >= figures.branches * 9);
        CU_ASSERT(figures.unbranched * 10 < figures.states);
        for (size_t i = 0; i < ARRAY_LENGTH(covered); i++) CU_ASSERT(figures.named[covered[i]] > 0);
    }
    array_deinit(NULL, &figures.errors);
}

static void states_with_rare_outcomes_agree_too(void)
{
    static const uint64_t numbers[] = {
        4810, /* an owner keeps its old address, and is among the nodes with stale addresses */
        5322, /* the keys of an uncovered slot are lost before the repair */
        5399, /* late pings cause the failover of a primary with a wrong address */
        6413, /* as in 5399, but after 47 s */
        6466, /* a failover follows the repair, and interrupts the service again */
        8387, /* an open slot has two owners */
        900,  /* late pings get a primary behind a closed bus port marked FAIL */
        7036, /* as in 900, but the primary has no replica */
        1322, /* a primary with a full disk exits when it must save the FAIL of another primary */
        7588, /* as in 1322, but it must save the FAIL of an isolated replica */
        7978, /* as in 1322, but it must save the FAIL of its own frozen replica */
        1406, /* a promoted replica claims an uncovered slot in which it has keys */
    };
    Figures figures = {0};
    if (getenv("BROKEN_FIRST")) return; /* the user has asked for particular states */
    for (size_t i = 0; i < ARRAY_LENGTH(numbers); i++) check_state(numbers[i], &figures, false);
    CU_ASSERT_EQUAL(figures.mismatches, 0);
    CU_ASSERT_EQUAL(figures.without_repair, 0);
    array_deinit(NULL, &figures.errors);
}

void test_broken_states_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_broken_states", NULL, NULL);
    CU_ADD_TEST(suite, the_diagnosis_agrees_with_the_simulator);
    CU_ADD_TEST(suite, states_with_rare_outcomes_agree_too);
}
