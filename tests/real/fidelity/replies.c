/* replies.c -- what must be equal to the letter: replies to commands, and the fates of migrations
 * (tests/real/replay). */
#include "tests/real/fidelity/fidelity.h"
#include "tests/real/replay/slotmove.h"

#include <stdio.h>
#include <string.h>

#define FATE_SEEDS_MAX 20

static void tell_replies(FidelityReport *report, ReplayResult result)
{
    char real[32], ours[64];
    snprintf(real, sizeof(real), "%u connections", result.rows);
    snprintf(ours, sizeof(ours), "%u of %u equal", result.equal - result.by_chance,
             result.rows - result.by_chance);
    report_row(report, "replies", real, ours, result.equal == result.rows, "every reply equal");
}

void fidelity_errors(FidelityReport *report, const char *file, uint32_t seeds)
{
    (void)seeds;
    cJSON *oracle = oracle_read(file);
    report_heading(file);
    tell_replies(report, replay_run(oracle));
    cJSON_Delete(oracle);
}

void fidelity_task_replies(FidelityReport *report, const char *file, uint32_t seeds)
{
    (void)seeds;
    cJSON *oracle = oracle_read(file);
    report_heading(file);
    Replay replay = replay_open_profile("redis-8.6");
    tell_replies(report, replay_rows(&replay, oracle, NULL));
    replay_close(&replay);
    cJSON_Delete(oracle);
}

void fidelity_slotmove_replies(FidelityReport *report, const char *file, uint32_t seeds)
{
    (void)seeds;
    report_heading(file);
    tell_replies(report, slotmove_replay_replies());
}

/* --- fates --- */

static bool is_among(const Text *fate, const Text *others, uint32_t count)
{
    bool found = false;
    for (uint32_t i = 0; i < count; i++)
        found |= strcmp(text_chars(fate), text_chars(&others[i])) == 0;
    return found;
}

/* How many of these fates the other side has, too. */
static uint32_t count_shared(const Text *fates, uint32_t count, const Text *others,
                             uint32_t other_count)
{
    uint32_t shared = 0;
    for (uint32_t i = 0; i < count; i++) shared += is_among(&fates[i], others, other_count);
    return shared;
}

/* `runs`: of one fault in one phase. */
static void compare_fates(FidelityReport *report, const cJSON *runs, uint32_t seeds)
{
    Text real[FATE_SEEDS_MAX] = {{0}}, ours[FATE_SEEDS_MAX] = {{0}};
    char what[64], left[64], right[64];
    const cJSON *run, *first = cJSON_GetArrayItem(runs, 0);
    uint32_t count = 0;
    cJSON_ArrayForEach(run, runs) slotmove_measured_fate(run, &real[count++]);
    for (uint32_t i = 0; i < seeds; i++) slotmove_play_fate(first, i + 1, &ours[i]);
    uint32_t of_real = count_shared(real, count, ours, seeds),
             of_ours = count_shared(ours, seeds, real, count);
    if (!is_among(&real[0], ours, seeds))
        printf("--- real servers\n%s\n--- Slotscope\n%s\n", text_chars(&real[0]),
               text_chars(&ours[0]));
    snprintf(what, sizeof(what), "%s: %s", oracle_text(first, "phase"),
             oracle_text(first, "fault"));
    snprintf(left, sizeof(left), "%u of %u end as one of ours", of_real, count);
    snprintf(right, sizeof(right), "%u of %u as a real one", of_ours, seeds);
    /* A race may end in a way that a few real runs have not shown. */
    report_row(report, what, left, right, of_real == count && 2 * of_ours > seeds,
               "all real ones, and most of ours");
    for (uint32_t i = 0; i < FATE_SEEDS_MAX; i++) {
        text_deinit(&real[i]);
        text_deinit(&ours[i]);
    }
}

void fidelity_fates(FidelityReport *report, const char *file, uint32_t seeds)
{
    cJSON *oracle = oracle_read(file);
    const cJSON *runs;
    report_heading(file);
    cJSON_ArrayForEach(runs, cJSON_GetObjectItem(oracle, "faults"))
        compare_fates(report, runs, seeds < FATE_SEEDS_MAX ? seeds : FATE_SEEDS_MAX);
    cJSON_Delete(oracle);
}
