/* duel.c -- a story on real servers and on virtual nodes, step by step. */
#include "tests/real/histories/real/real.h"

#include <stdio.h>
#include <string.h>

#define MARGIN_MS   150  /* after virtual nodes would be at rest */
#define PATIENCE_MS 8000 /* so much later the real ones may be */
#define SAMPLES     4    /* of the real state within that time, for a search each */
#define BRIEF_MS    750  /* after so long, other runs of the virtual nodes are tried first */
#define GLANCE_MS   250
#define LATE_MS     200 /* how much later than asked this machine may do something */
#define ROUNDS      4   /* of waiting and searching, in one step */

typedef struct Duel {
    Servers real;
    Follower follower;
    Virtual *ours; /* that of the follower */
    uint32_t attempts;
    uint64_t begun; /* this step: real time, virtual time */
    SimTime our_begin;
    bool late; /* this machine did something so late that the story became another one */
} Duel;

static uint32_t elapsed(const Duel *duel)
{
    return (uint32_t)(clock_ms() - duel->begun);
}

/* Virtual time is no earlier than real time. */
static void catch_up(Duel *duel)
{
    SimTime due = duel->our_begin + elapsed(duel) * SIM_MS;
    if (sim_now(duel->ours->fixture.sim) < due) sim_run_until(duel->ours->fixture.sim, due);
}

static void wait_both(Duel *duel, uint32_t until_ms)
{
    uint32_t now = elapsed(duel);
    if (until_ms > now) duel->real.side.kind->wait(&duel->real.side, until_ms - now);
    duel->late |= elapsed(duel) > (until_ms > now ? until_ms : now) + LATE_MS;
    catch_up(duel);
}

/* Both come to rest, and look alike within `patience_ms` or do not. The step gets what the real
 * servers show. */
static bool rest(Duel *duel, uint32_t patience_ms, Step *step, const Text *replies, Text *why)
{
    Text real = {0}, ours = {0};
    bool alike = false;
    catch_up(duel);
    uint32_t expected = elapsed(duel);
    expected += virtual_rest_ms(duel->ours) + MARGIN_MS;
    for (uint32_t late = 0; !alike && late <= patience_ms; late += GLANCE_MS + late / 3) {
        wait_both(duel, expected + late);
        uint32_t took_ms = elapsed(duel);
        rest_read(&duel->real.side, LOOK_WHOLE, &real);
        rest_read(&duel->ours->side, LOOK_WHOLE, &ours);
        step_record(step, took_ms, replies, &real);
        alike = strcmp(text_chars(&real), text_chars(&ours)) == 0;
    }
    if (!alike) tell_difference(text_chars(&real), text_chars(&ours), why);
    text_deinit(&real);
    text_deinit(&ours);
    return alike;
}

/* True when both gave the same replies; `real` has those of the real servers. */
static bool act(Duel *duel, const Step *step, Text *real, Text *why)
{
    Text ours = {0};
    follower_begin_step(&duel->follower);
    duel->begun = clock_ms();
    duel->our_begin = sim_now(duel->ours->fixture.sim);
    side_play(&duel->real.side, step->acts, real);
    uint32_t real_ms = elapsed(duel);
    side_play(&duel->ours->side, step->acts, &ours);
    SimSpan our_span = sim_now(duel->ours->fixture.sim) - duel->our_begin;
    duel->late |= real_ms * SIM_MS > our_span + LATE_MS * SIM_MS;
    bool alike = strcmp(text_chars(real), text_chars(&ours)) == 0;
    if (!alike) tell_difference(text_chars(real), text_chars(&ours), why);
    text_deinit(&ours);
    return alike;
}

/* Looks for another run of the virtual nodes that ends as the real one did, and continues with it. */
static bool search(Duel *duel, const Story *story, uint32_t index, uint32_t attempts, Text *why)
{
    if (!follower_search(&duel->follower, story, index + 1, attempts, why)) return false;
    duel->our_begin = sim_now(duel->ours->fixture.sim) - story->steps.items[index].took_ms * SIM_MS;
    return true;
}

/* The real servers may be much later than the virtual nodes, or never at rest: a forgotten node of Valkey
 * joins and is removed again for a minute. */
static void wait_for_real(Duel *duel, Step *step, const Text *replies)
{
    Text state = {0};
    duel->real.side.kind->wait(&duel->real.side, PATIENCE_MS / (SAMPLES - 1));
    uint32_t took_ms = elapsed(duel);
    rest_read(&duel->real.side, LOOK_WHOLE, &state);
    step_record(step, took_ms, replies, &state);
    text_deinit(&state);
}

/* True when both did the same; the story has what the real servers did. A state that another run
 * reaches may be a passing one, and so both come to rest again after a search. */
static bool play_step(Duel *duel, Story *story, uint32_t index, Text *why)
{
    Step *step = &story->steps.items[index];
    Text replies = {0};
    text_clear(why);
    bool alike = act(duel, step, &replies, why);
    alike &= rest(duel, BRIEF_MS, step, &replies, why);
    bool possible = true;
    for (int round = 0; !alike && possible && round < ROUNDS; round++) {
        possible = false;
        for (int sample = 0; !possible && sample < SAMPLES; sample++) {
            if (sample > 0) wait_for_real(duel, step, &replies);
            possible = search(duel, story, index, duel->attempts / SAMPLES, why);
        }
        if (possible && round + 1 < ROUNDS) alike = rest(duel, BRIEF_MS, step, &replies, why);
    }
    catch_up(duel);
    step->lag_ms = elapsed(duel) - step->took_ms;
    text_deinit(&replies);
    return possible;
}

void difference_deinit(Difference *difference)
{
    story_deinit(&difference->story);
    text_deinit(&difference->why);
    text_deinit(&difference->logs);
}

Outcome duel(const Story *story, const Site *site, uint32_t attempts, Difference *result)
{
    Duel duel = {.attempts = attempts};
    Outcome outcome = OUTCOME_ALIKE;
    difference_deinit(result);
    *result = (Difference){.story = story_copy(story, UINT32_MAX)};
    follower_open(&duel.follower, story);
    duel.ours = &duel.follower.cluster;
    if (!servers_open(&duel.real, story, site)) outcome = OUTCOME_IMPOSSIBLE;
    for (uint32_t i = 0; i < story->steps.count && outcome == OUTCOME_ALIKE; i++) {
        if (play_step(&duel, &result->story, i, &result->why)) continue;
        outcome = duel.late ? OUTCOME_LATE : OUTCOME_DIFFERENT;
        story_keep_first(&result->story, i + 1); /* nothing after the difference matters */
        if (duel.late) text_append(&result->story.about, "this machine was late\n");
        servers_logs(&duel.real, &result->logs);
        if (strstr(text_chars(&result->logs), "=== ASSERTION FAILED ==="))
            outcome = OUTCOME_CRASHED;
        text_append(&result->logs, "%s", text_chars(&duel.follower.logs));
    }
    servers_close(&duel.real);
    follower_close(&duel.follower);
    return outcome;
}

void shorten(Difference *difference, const Site *site, uint32_t attempts, uint32_t plays)
{
    for (uint32_t at = 1; at < difference->story.steps.count && plays > 0; plays--) {
        Story shorter = story_copy(&difference->story, at); /* step 0 is the start */
        Difference other = {0};
        if (duel(&shorter, site, attempts, &other) == OUTCOME_DIFFERENT) {
            difference_deinit(difference);
            *difference = other;
        } else {
            difference_deinit(&other);
            at++;
        }
        story_deinit(&shorter);
    }
}
