/* duel.c -- a story on real servers and on virtual nodes, step by step. */
#include "tests/real/histories/real/real.h"

#include <stdio.h>
#include <string.h>

#define MARGIN_MS   150  /* after virtual nodes would be at rest */
#define PATIENCE_MS 8000 /* so much later the real ones may be */
#define GLANCE_MS   250
#define LATE_MS     200 /* how much later than asked this machine may do something */
#define TRIES       4   /* of a story for which the machine was too busy */
#define CHANCES     30 /* how often virtual nodes try whether other random numbers lead there, too */

typedef struct Duel {
    Servers real;
    Virtual ours;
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
    if (sim_now(duel->ours.fixture.sim) < due) sim_run_until(duel->ours.fixture.sim, due);
}

static void wait_both(Duel *duel, uint32_t until_ms)
{
    uint32_t now = elapsed(duel);
    if (until_ms > now) duel->real.side.kind->wait(&duel->real.side, until_ms - now);
    duel->late |= elapsed(duel) > (until_ms > now ? until_ms : now) + LATE_MS;
    catch_up(duel);
}

/* Both come to rest, and look alike or do not. */
static bool rest(Duel *duel, Text *real, Text *ours, uint32_t *took_ms)
{
    uint32_t expected = elapsed(duel) + virtual_rest_ms(&duel->ours) + MARGIN_MS;
    for (uint32_t at = expected; at <= expected + PATIENCE_MS; at += GLANCE_MS) {
        wait_both(duel, at);
        *took_ms = elapsed(duel);
        rest_read(&duel->real.side, LOOK_WHOLE, real);
        rest_read(&duel->ours.side, LOOK_WHOLE, ours);
        if (strcmp(text_chars(real), text_chars(ours)) == 0) return true;
    }
    return false;
}

/* True when both did the same; the story has what the real servers did. */
static bool play_step(Duel *duel, Step *step, Text *why)
{
    Text real = {0}, ours = {0}, real_state = {0}, our_state = {0};
    uint32_t took_ms = 0;
    duel->begun = clock_ms();
    duel->our_begin = sim_now(duel->ours.fixture.sim);
    side_play(&duel->real.side, step->acts, &real);
    uint32_t real_ms = elapsed(duel);
    side_play(&duel->ours.side, step->acts, &ours);
    SimSpan our_span = sim_now(duel->ours.fixture.sim) - duel->our_begin;
    duel->late |= real_ms * SIM_MS > our_span + LATE_MS * SIM_MS;
    catch_up(duel);
    bool alike = rest(duel, &real_state, &our_state, &took_ms);
    text_clear(why);
    if (strcmp(text_chars(&real), text_chars(&ours)) != 0) {
        alike = false;
        tell_difference(text_chars(&real), text_chars(&ours), why);
    }
    if (!alike) tell_difference(text_chars(&real_state), text_chars(&our_state), why);
    step_record(step, took_ms, &real, &real_state);
    text_deinit(&real);
    text_deinit(&ours);
    text_deinit(&real_state);
    text_deinit(&our_state);
    return alike;
}

static bool comes_there_somehow(Duel *duel, const Story *story, uint32_t count)
{
    Text why = {0};
    virtual_close(&duel->ours);
    bool found = follow_somehow(story, count, CHANCES, &duel->ours, &why);
    text_deinit(&why);
    return found;
}

static Outcome play_once(Story *story, const char *folder, Text *why)
{
    Duel duel = {0};
    Outcome outcome = OUTCOME_ALIKE;
    virtual_open(&duel.ours, story, 0);
    if (!servers_open(&duel.real, story, folder)) outcome = OUTCOME_IMPOSSIBLE;
    for (uint32_t i = 0; i < story->steps.count && outcome == OUTCOME_ALIKE; i++) {
        if (play_step(&duel, &story->steps.items[i], why)) continue;
        if (comes_there_somehow(&duel, story, i + 1)) continue;
        outcome = duel.late ? OUTCOME_LATE : OUTCOME_DIFFERENT;
        story_keep_first(story, i + 1); /* nothing after the difference matters */
    }
    servers_close(&duel.real);
    virtual_close(&duel.ours);
    return outcome;
}

Outcome duel(Story *story, const char *folder, Text *why)
{
    Story whole = story_copy(story, UINT32_MAX);
    Outcome outcome = play_once(story, folder, why);
    for (int i = 1; outcome == OUTCOME_LATE && i < TRIES; i++) {
        story_deinit(story);
        *story = story_copy(&whole, UINT32_MAX);
        outcome = play_once(story, folder, why);
    }
    story_deinit(&whole);
    return outcome;
}

void shorten(Story *story, const char *folder, uint32_t plays, Text *why)
{
    Text other = {0};
    for (uint32_t at = 1; at < story->steps.count && plays > 0; plays--) { /* 0 is the start */
        Story shorter = story_copy(story, at);
        if (duel(&shorter, folder, &other) != OUTCOME_DIFFERENT) {
            story_deinit(&shorter);
            at++;
            continue;
        }
        story_deinit(story);
        *story = shorter;
        text_clear(why);
        text_append(why, "%s", text_chars(&other));
    }
    text_deinit(&other);
}
