/* test_split_brain.c -- what lesson 11 says of who accepts writes, compared with its run.
 *
 * Whether both sides of the partition accept writes at the same time is chance. So the words follow the
 * run, and here the run is followed a second time, from the records of its trace alone. */
#include "tests/support/script_run.h"

#include "sim/base/array.h"
#include "sim/trace/record.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_split_brain_suite(void);

#define LESSON "scenarios/lessons/11-split-brain.lua"
#define SLOT   4675u /* of the key that the lesson writes */
#define SEEDS  20u   /* in about one run of eight, with T = 15 s, both sides accept writes */

typedef struct Accepting {
    uint32_t now;  /* processes that take a write for the slot */
    uint32_t most; /* that ever did at one moment */
    HostId writer; /* that executed the last write */
    uint32_t writer_changes;
} Accepting;

typedef bool Truth(const Accepting *accepting);

static bool one_does(const Accepting *accepting)
{
    return accepting->now == 1;
}

static bool at_most_one_does(const Accepting *accepting)
{
    return accepting->now <= 1;
}

static bool some_do(const Accepting *accepting)
{
    return accepting->now >= 1;
}

static bool two_did(const Accepting *accepting)
{
    return accepting->most == 2 && accepting->writer_changes > 1;
}

static bool two_never_did(const Accepting *accepting)
{
    return accepting->writer_changes == 1;
}

static const struct {
    const char *words;
    Truth *is_true;
} claims[] = {
    {"keeps selling on the", one_does},       {"so it stops selling", at_most_one_does},
    {"Two nodes now claim one key", some_do}, {"both primaries were acknowledging writes", two_did},
    {"stopped first", two_never_did},
};

/* A process takes a write when it runs, is a primary that owns the slot, and says ok. */
static void count_accepting(const TraceState *state, Accepting *accepting)
{
    accepting->now = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        if (host->status != PROCESS_RUNNING || host->state != STATE_OK) continue;
        const Belief *own = state_belief(state, (HostId)i, host->node);
        const uint64_t *slots = bitpool_words(state->slots, own->slots);
        accepting->now += (own->flags & FLAG_PRIMARY) && (slots[SLOT / 64] >> SLOT % 64 & 1);
    }
    if (accepting->now > accepting->most) accepting->most = accepting->now;
}

static void compare_words(const char *said, const Accepting *accepting, uint32_t *told)
{
    for (uint32_t i = 0; i < ARRAY_LENGTH(claims); i++) {
        if (!strstr(said, claims[i].words)) continue;
        told[i]++;
        if (!claims[i].is_true(accepting))
            printf("\n    %u processes accept writes, at most %u did: %s\n", accepting->now,
                   accepting->most, said);
        CU_ASSERT_TRUE(claims[i].is_true(accepting));
    }
}

/* Follows the run from its first record; adds to `told` how often each claim was made. */
static void compare_run(const Trace *trace, uint32_t *told)
{
    TraceState state;
    Accepting accepting = {0};
    Error err = {{0}};
    state_init(&state, NULL);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        CU_ASSERT_FATAL(state_apply(&state, &record, &err));
        /* Records of one moment belong together: a node takes slots in several of them. */
        TraceRecord next = {0};
        if (seq < trace_count(trace)) trace_get(trace, seq + 1, &next);
        if (next.time != record.time) count_accepting(&state, &accepting);
        if (record.type == TRACE_KEY_CHANGED && record.u.KEY_CHANGED.change == KEY_STORED) {
            accepting.writer_changes += record.host != accepting.writer;
            accepting.writer = record.host;
        }
        if (record.type != TRACE_SAY) continue;
        char said[2100];
        count_accepting(&state, &accepting);
        snprintf(said, sizeof(said), "%.*s", (int)record.u.SAY.text.size, record.u.SAY.text.chars);
        compare_words(said, &accepting, told);
    }
    state_deinit(&state);
}

static void words_say_what_the_run_shows(void)
{
    static const char *const timeouts[] = {"5s", "15s"};
    uint32_t told[ARRAY_LENGTH(claims)] = {0};
    size_t size = 0;
    char *source = script_read_file(LESSON, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(source);
    for (uint32_t i = 0; i < SEEDS * ARRAY_LENGTH(timeouts); i++) {
        ScriptSetting setting = {"T", timeouts[i / SEEDS]};
        ScriptOptions options = {
            .seed = 1 + i % SEEDS, .reproduce = LESSON, .settings = &setting, .setting_count = 1};
        ScriptRun run = {.status = SCRIPT_FAILED};
        run.script = script_create(LESSON, source, size, &options, &run.err);
        if (run.script) run.status = script_run(run.script, SIM_TIME_MAX, &run.err);
        CU_ASSERT_EQUAL_FATAL(run.status, SCRIPT_FINISHED);
        CU_ASSERT_EQUAL(script_expects(&run, false), 0);
        compare_run(sim_trace(script_sim(run.script)), told);
        script_run_close(&run);
    }
    free(source);
    /* Each claim was made in some run, so each was compared. */
    for (uint32_t i = 0; i < ARRAY_LENGTH(claims); i++) CU_ASSERT_TRUE(told[i] > 0);
}

void test_split_brain_suite(void)
{
    CU_pSuite suite = CU_add_suite("split_brain", NULL, NULL);
    CU_add_test(suite, "words_say_what_the_run_shows", words_say_what_the_run_shows);
}
