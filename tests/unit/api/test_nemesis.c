/* test_nemesis.c -- random faults, what must hold all the time (lua/api/nemesis.lua, invariants.lua), and the
 * statements that `slotscope shrink` leaves out (lua/shrink/shrink.h). */
#include "lua/shrink/shrink.h"
#include "lua/syntax/statements.h"
#include "sim/base/array.h"
#include "sim/trace/record.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_nemesis_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"

/* --- the smallest runs that break a rule, as shrink has found them --- */

static const struct {
    const char *rule;    /* that is switched off */
    const char *failure; /* the expect that fails then */
    uint64_t seed;
    const char *source;
} smallest[] = {
    {"one-vote-per-epoch", "invariant \"one vote\"", 2,
     CLUSTER "invariant 'one vote'\n"
             "cut(c.n5, c.n4)\n"
             "c.n1:kill()\n"
             "wait '3.5s'\n"
             "c.n4:failover()\n"
             "wait '1s'"},
    {"fail-message", "invariant \"failure is told\"", 47,
     "local c = cluster { primaries = 3, replicas = 0, node_timeout = '2s', formed = true }\n"
     "invariant 'failure is told'\n"
     "cut(c.n2, { c.n1, c.n3 })\n"
     "wait '3s'"},
    {"winner-takes-epoch", "invariant \"winner has epoch\"", 93,
     CLUSTER "invariant 'winner has epoch'\n"
             "c.n3:freeze()\n"
             "wait '5s'"},
};

static bool says(const TraceRecord *record, const char *text)
{
    size_t size = strlen(text);
    return record->u.EXPECT.text.size >= size &&
           memcmp(record->u.EXPECT.text.chars, text, size) == 0;
}

static void a_broken_rule_is_found_and_a_kept_one_is_not(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(smallest); i++) {
        Text source = {0};
        TraceRecord record;
        text_append(&source, "profile { rules = { ['%s'] = false } } %s", smallest[i].rule,
                    smallest[i].source);
        ScriptRun bad = script_run_whole(text_chars(&source), smallest[i].seed);
        ScriptRun good = script_run_whole(smallest[i].source, smallest[i].seed);
        CU_ASSERT_TRUE(script_find_record(&bad, TRACE_EXPECT, 1, &record));
        CU_ASSERT_FALSE(record.u.EXPECT.held);
        CU_ASSERT_TRUE(says(&record, smallest[i].failure));
        CU_ASSERT_FALSE(script_find_record(&bad, TRACE_EXPECT, 2, &record)); /* it is told once */
        CU_ASSERT_TRUE(script_is_well(&good));
        script_run_close(&bad);
        script_run_close(&good);
        text_deinit(&source);
    }
}

/* --- invariants of one's own --- */

static void an_invariant_tells_once_why_it_fails(void)
{
    TraceRecord record;
    ScriptRun run = script_run_whole(
        CLUSTER
        "invariant('n1 lives', function() return c.n1:status() == 'running', 'n1 is gone' end)\n"
        "wait '1s' c.n1:kill() wait '1s' c.n1:restart() wait '1s' c.n1:kill() wait '1s'",
        1);
    CU_ASSERT_TRUE(script_find_record(&run, TRACE_EXPECT, 1, &record));
    CU_ASSERT_TRUE(says(&record, "invariant \"n1 lives\": n1 is gone"));
    CU_ASSERT_EQUAL(record.time, SIM_SEC);
    CU_ASSERT_TRUE(script_find_record(&run, TRACE_SAY, 1, &record));
    CU_ASSERT_PTR_NOT_NULL(strstr(record.u.SAY.text.chars, "n1 is killed"));
    CU_ASSERT_FALSE(script_find_record(&run, TRACE_EXPECT, 2, &record));
    script_run_close(&run);
}

static void what_is_no_invariant_is_refused(void)
{
    script_run_refused(CLUSTER "invariant 'one vot'", "did you mean \"one vote\"");
    script_run_refused(CLUSTER "invariant(5)", "invariant expects a name");
    script_run_refused(CLUSTER "invariant('x', function() c:owner(0) end)", "add return");
    script_run_refused(CLUSTER "nemesis { kinds = { 'partition' } }", "write \"cut\"");
    script_run_refused(CLUSTER "nemesis { kinds = { 'kil' } }", "did you mean \"kill\"");
    script_run_refused(CLUSTER "nemesis { evry = '5s' }", "did you mean \"every\"");
}

/* --- random faults --- */

#define STORM                                                                                      \
    CLUSTER "local storm = nemesis { kinds = { 'kill', 'cut', 'freeze' }, every = '1s', heal = "   \
            "'2s', count = 5 }\n"

static uint32_t count_records(const ScriptRun *run, TraceType type)
{
    TraceRecord record;
    uint32_t count = 0;
    while (script_find_record(run, type, count + 1, &record)) count++;
    return count;
}

static void a_nemesis_draws_from_the_seed_and_heals(void)
{
    ScriptRun one = script_run_whole(STORM "wait '20s'", 3),
              same = script_run_whole(STORM "wait '20s'", 3);
    ScriptRun other = script_run_whole(STORM "wait '20s'", 4);
    CU_ASSERT_EQUAL(script_hash(&one), script_hash(&same));
    CU_ASSERT_NOT_EQUAL(script_hash(&one), script_hash(&other));
    uint32_t faults = count_records(&one, TRACE_PROCESS_EXITED) +
                      count_records(&one, TRACE_NET_RULE_ADDED) +
                      count_records(&one, TRACE_PROCESS_FROZEN);
    CU_ASSERT_EQUAL(faults, 5);
    CU_ASSERT_EQUAL(count_records(&one, TRACE_NET_RULE_ADDED),
                    count_records(&one, TRACE_NET_RULE_REMOVED));
    CU_ASSERT_EQUAL(count_records(&one, TRACE_PROCESS_FROZEN),
                    count_records(&one, TRACE_PROCESS_THAWED));
    script_run_close(&one);
    script_run_close(&same);
    script_run_close(&other);
}

static void a_nemesis_that_is_stopped_leaves_nothing_broken(void)
{
    ScriptRun run = script_run_whole(
        CLUSTER "local storm = nemesis { every = '200ms', heal = '60s' }\n"
                "wait '4s' storm:stop() wait '1s'\n"
                "expect(#c:running() == 6, 'all run')\n"
                "expect(wait_until(function() return c:converged() end, '60s'), 'all agree')",
        7);
    CU_ASSERT_TRUE(script_is_well(&run));
    script_run_close(&run);
}

/* With the faults as lines of their own the run is the same, but for the name of the script's calls. */
static void drawn_faults_make_the_same_run(void)
{
    const char *source = STORM "wait '9s' storm:stop() wait '1s'";
    Text text = {0}, drawn = {0};
    TraceDifference found;
    uint32_t count;
    text_append(&text, "%s", source);
    ScriptRun run = script_run_whole(source, 3);
    const ScriptFault *faults = script_faults(run.script, &count);
    CU_ASSERT_EQUAL(count, 5);
    CU_ASSERT_TRUE(shrink_drawn(&text, faults, count, sim_now(script_sim(run.script)), &drawn));
    CU_ASSERT_PTR_NULL(strstr(text_chars(&drawn), "storm"));
    ScriptRun again = script_run_whole(text_chars(&drawn), 3);
    CU_ASSERT_FALSE(trace_difference(sim_trace(script_sim(run.script)),
                                     sim_trace(script_sim(again.script)), 1, &found));
    script_run_close(&run);
    script_run_close(&again);
    text_deinit(&text);
    text_deinit(&drawn);
}

/* --- smaller texts --- */

static void statements_are_found_at_every_depth(void)
{
    static const char source[] = "local a, b = 1, f(2) -- one\n"
                                 "if a then b = 2 elseif b then c.n1:kill() else g { x = 1 } end\n"
                                 "spawn(function() wait '5s' c.n1:restart() end) wait '1s'\n"
                                 "for i = 1, 3 do local function h(x) return x, i end end\n"
                                 "repeat a = a + 1 until a > 5 return a";
    static const char *const wanted[] = {
        "local a, b = 1, f(2)",
        "if a then b = 2 elseif b then c.n1:kill() else g { x = 1 } end",
        "b = 2",
        "c.n1:kill()",
        "g { x = 1 }",
        "spawn(function() wait '5s' c.n1:restart() end)",
        "wait '5s'",
        "c.n1:restart()",
        "wait '1s'",
        "for i = 1, 3 do local function h(x) return x, i end end",
        "local function h(x) return x, i end",
        "return x, i",
        "repeat a = a + 1 until a > 5",
        "a = a + 1",
        "return a"};
    Statements found = {0};
    statements_find(slice_of(source), &found);
    CU_ASSERT_EQUAL(found.items.count, ARRAY_LENGTH(wanted));
    for (uint32_t i = 0; i < found.items.count && i < ARRAY_LENGTH(wanted); i++) {
        const Statement *statement = &found.items.items[i];
        uint32_t size = statement->to - statement->from;
        bool is_same =
            size == strlen(wanted[i]) && memcmp(source + statement->from, wanted[i], size) == 0;
        if (!is_same)
            fprintf(stderr, "\nwanted \"%s\", got \"%.*s\"\n", wanted[i], (int)size,
                    source + statement->from);
        CU_ASSERT_TRUE(is_same);
    }
    statements_deinit(&found);
}

/* Is one of the changes this text? */
static bool has_change(void (*find)(const Text *, ShrinkEdits *), const char *source,
                       const char *wanted)
{
    Text text = {0};
    ShrinkEdits changes = {0};
    bool found = false;
    text_append(&text, "%s", source);
    find(&text, &changes);
    for (uint32_t i = 0; i < changes.count; i++) {
        Text after = {0};
        shrink_apply(&text, &changes.items[i], &after);
        found |= strcmp(text_chars(&after), wanted) == 0;
        text_deinit(&after);
    }
    if (!found) fprintf(stderr, "\nno change makes \"%s\"\n", wanted);
    shrink_deinit(&changes);
    text_deinit(&text);
    return found;
}

static void smaller_texts_are_found(void)
{
    CU_ASSERT_TRUE(has_change(shrink_formed,
                              "local c = cluster { primaries = 3 }\nc:create()\nwait \"1s\"\n",
                              "local c = cluster { primaries = 3, formed = true }\nwait \"1s\"\n"));
    CU_ASSERT_TRUE(has_change(
        shrink_nodes,
        "local c = cluster { primaries = 5, replicas = 2 }\nc.n4:kill()\nc.n13:kill()\n",
        "local c = cluster { primaries = 3, replicas = 1 }\nc.n2:kill()\nc.n6:kill()\n"));
    CU_ASSERT_TRUE(
        has_change(shrink_straight,
                   "spawn(function() wait \"3s\" c.n1:kill() wait \"4s\" c.n1:restart() end)\n"
                   "spawn(function() wait \"5s\" c.n2:kill() end)\nwait \"9s\"\n",
                   "wait \"3s\"\nc.n1:kill()\nwait \"2s\"\nc.n2:kill()\nwait "
                   "\"2s\"\nc.n1:restart()\nwait \"2s\"\n"));
    CU_ASSERT_TRUE(has_change(shrink_straight, "wait \"1s\"\nwait \"500ms\"\n", "wait \"1.5s\"\n"));
    CU_ASSERT_TRUE(
        has_change(shrink_hoisted, "at(\"5s\", function() c.n1:kill() end)\n", "c.n1:kill()\n"));
    CU_ASSERT_TRUE(
        has_change(shrink_lists, "cut({ c.n1, c.n2 }, c.n3)\n", "cut({ c.n1 }, c.n3)\n"));
    CU_ASSERT_TRUE(has_change(shrink_lists, "cut({ c.n1 }, c.n3)\n", "cut(c.n1, c.n3)\n"));
    CU_ASSERT_TRUE(has_change(shrink_values, "wait \"7.319s\"\n", "wait \"5s\"\n"));
    CU_ASSERT_TRUE(has_change(shrink_values, "wait \"7.319s\"\n", "wait \"7.4s\"\n"));
}

void test_nemesis_suite(void)
{
    CU_pSuite suite = CU_add_suite("nemesis", NULL, NULL);
    CU_add_test(suite, "a broken rule is found, and a kept one is not",
                a_broken_rule_is_found_and_a_kept_one_is_not);
    CU_add_test(suite, "an invariant tells once why it fails",
                an_invariant_tells_once_why_it_fails);
    CU_add_test(suite, "what is no invariant is refused", what_is_no_invariant_is_refused);
    CU_add_test(suite, "a nemesis draws from the seed and heals",
                a_nemesis_draws_from_the_seed_and_heals);
    CU_add_test(suite, "a nemesis that is stopped leaves nothing broken",
                a_nemesis_that_is_stopped_leaves_nothing_broken);
    CU_add_test(suite, "drawn faults make the same run", drawn_faults_make_the_same_run);
    CU_add_test(suite, "statements are found at every depth", statements_are_found_at_every_depth);
    CU_add_test(suite, "smaller texts are found", smaller_texts_are_found);
}
