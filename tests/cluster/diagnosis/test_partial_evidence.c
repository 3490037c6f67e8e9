/* test_partial_evidence.c -- `explain` on one node list or the check output of random broken states.
 * tests/real/broken runs the repairs for such input on real servers. */
#include "sim/trace/record.h"
#include "tests/cluster/diagnosis/broken.h"
#include "tests/support/depth.h"
#include "viz/text/list_explanation.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_partial_evidence_suite(void);

#define HAS_ANY(text, ...) has_any(text_chars(text), (const char *[]){__VA_ARGS__, NULL})

typedef struct Counts {
    uint32_t inputs, checks, faulty, healthy, risky_repairs;
} Counts;

static bool has_any(const char *text, const char *const *parts)
{
    while (*parts && !strstr(text, *parts)) parts++;
    return *parts != NULL;
}

/* Sets `out` to the text that the Lua expression returns within 100 ms; empty if a node does not reply. */
static void evaluate(Broken *broken, const char *expression, Text *out)
{
    const Trace *trace = sim_trace(broken->sim);
    uint64_t seq = trace_count(trace);
    broken_do(broken, "for line in (%s or ''):gmatch '[^\\n]+' do print(line) end", expression);
    broken_wait(broken, 90 * SIM_MS);
    text_clear(out);
    while (++seq <= trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_SAY)
            text_append(out, "%.*s\n", (int)record.u.SAY.text.size, record.u.SAY.text.chars);
    }
}

/* Returns whether the repair restarts a dead slot owner. The simulator knows the owners; the pasted input may not. */
static bool restarts_owner(const Broken *broken, const Repair *repair)
{
    bool restarts = false;
    for (uint32_t shard = 0; shard < broken->primaries; shard++) {
        HostId owner = broken_owner(broken, shard);
        char step[160];
        if (owner == HOST_NONE || !broken->nodes[owner].is_killed) continue;
        AddrState address = sim_host_addr(broken->sim, owner);
        snprintf(step, sizeof(step), "start or resume %s:", addr_ip(&address).chars);
        restarts |= HAS_ANY(&repair->script, step);
    }
    return restarts;
}

static const char *judge_repair(const Broken *broken, const Repair *repair, Counts *counts)
{
    if (HAS_ANY(&repair->script, "ADDSLOTS", "DELSLOTS", "FORGET", "RESET", "--cluster fix"))
        return "a repair assigns slots or removes a node";
    if (!HAS_ANY(&repair->script, "FAILOVER", "STABLE") && !restarts_owner(broken, repair))
        return NULL;
    counts->risky_repairs++;
    bool keeps_keys = HAS_ANY(&repair->script, "check_migration $slot", "check_hidden $slot") &&
                      !HAS_ANY(&repair->script, "FAILOVER") && !restarts_owner(broken, repair);
    if (keeps_keys) return NULL;
    if (!HAS_ANY(&repair->loss, "This can lose keys")) return "a harmful repair has no warning";
    return !repair_has_script(repair) || HAS_ANY(&repair->script, "\n    add_risk '")
               ? NULL
               : "a harmful repair does not ask";
}

static void judge(const Broken *broken, const Text *input, Counts *counts)
{
    ListDiagnosis lists;
    Error err = {{0}};
    const char *mismatch = err.text;
    if (input->size == 0) return;
    bool shows_fault = HAS_ANY(input, ",fail", "disconnected", "noaddr", "handshake", "->-", "-<-",
                               "[ERR]", "WARNING", "Could not connect");
    counts->inputs++;
    counts->faulty += shows_fault;
    if (list_explanation_read(&lists, "input", slice_of(text_chars(input)), &err)) {
        bool is_healthy = diagnosis_is_healthy(&lists.diagnosis);
        counts->healthy += is_healthy;
        mismatch = shows_fault && is_healthy ? "healthy in spite of a fault" : NULL;
        for (uint32_t i = 0; !mismatch && i < lists.diagnosis.repairs.count; i++)
            mismatch = judge_repair(broken, &lists.diagnosis.repairs.items[i], counts);
        list_diagnosis_deinit(&lists);
    }
    if (mismatch) printf("\n%s:\n%s%s", mismatch, text_chars(&broken->scenario), text_chars(input));
    CU_ASSERT_PTR_NULL(mismatch);
}

static void a_part_of_the_evidence_gives_no_false_reassurance(void)
{
    Counts counts = {0};
    Text input = {0};
    uint32_t states = test_depth(300, 2000);
    for (uint32_t number = 0; number < states; number++) {
        Broken broken;
        broken_open(&broken, number);
        for (HostId host = 0; host < broken.node_count; host++) {
            char expression[64];
            if (!broken_runs(&broken, host)) continue;
            snprintf(expression, sizeof(expression), "c.n%d:admin 'CLUSTER NODES'", host + 1);
            evaluate(&broken, expression, &input);
            judge(&broken, &input, &counts);
        }
        evaluate(&broken, "select(3, c:check())", &input);
        counts.checks += HAS_ANY(&input, "Performing Cluster Check");
        judge(&broken, &input, &counts);
        broken_close(&broken);
    }
    text_deinit(&input);
    printf("\n    %u inputs, %u of the check; %u show a fault, %u are healthy; %u repairs can lose "
           "keys\n",
           counts.inputs, counts.checks, counts.faulty, counts.healthy, counts.risky_repairs);
    CU_ASSERT(counts.checks > states / 3 && counts.faulty > states && counts.healthy > states / 3 &&
              counts.risky_repairs > states / 3);
}

void test_partial_evidence_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_partial_evidence", NULL, NULL);
    CU_ADD_TEST(suite, a_part_of_the_evidence_gives_no_false_reassurance);
}
