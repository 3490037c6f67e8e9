/* follow.c -- virtual nodes do what a played story tells. */
#include "tests/real/histories/histories.h"

#include <string.h>

#define LATE_MS   6000 /* so much later than the real servers they may come to rest */
#define PHASE_MS  100  /* a step begins at any moment between two ticks */
#define SHOWN_MAX 5    /* lines that differ */

static const char *line_end(const char *line)
{
    return line + strcspn(line, "\n");
}

void tell_difference(const char *real, const char *ours, Text *out)
{
    for (int shown = 0; (*real || *ours) && shown < SHOWN_MAX;) {
        const char *real_end = line_end(real), *our_end = line_end(ours);
        int real_size = (int)(real_end - real), our_size = (int)(our_end - ours);
        if (real_size != our_size || memcmp(real, ours, (size_t)real_size) != 0) {
            text_append(out, "    real  %.*s\n    ours  %.*s\n", real_size, real, our_size, ours);
            shown++;
        }
        real = real_end + (*real_end != '\0');
        ours = our_end + (*our_end != '\0');
    }
}

static bool follow_step(Virtual *cluster, const Step *step, Text *why)
{
    Text replies = {0}, state = {0};
    Side *side = &cluster->side;
    if (side->jitter_ms > 0) side->kind->wait(side, rng_below(&side->jitter, PHASE_MS));
    SimTime begin = sim_now(cluster->fixture.sim);
    side_play(side, step->acts, &replies);
    bool alike = strcmp(text_chars(&replies), step->replies) == 0;
    if (!alike) tell_difference(step->replies, text_chars(&replies), why);
    SimTime due = begin + step->took_ms * SIM_MS;
    if (alike && sim_now(cluster->fixture.sim) < due) sim_run_until(cluster->fixture.sim, due);
    for (uint32_t late = 0; alike; late += virtual_run_to_change(cluster, late)) {
        rest_read(side, LOOK_WHOLE, &state);
        if (strcmp(text_chars(&state), step->state) == 0) break;
        if (late >= LATE_MS) {
            tell_difference(step->state, text_chars(&state), why);
            alike = false;
        }
    }
    due += step->lag_ms * SIM_MS;
    if (alike && sim_now(cluster->fixture.sim) < due) sim_run_until(cluster->fixture.sim, due);
    text_deinit(&replies);
    text_deinit(&state);
    return alike;
}

/* --- checkpoints --- */

static void keep_checkpoints(Follower *follower, uint32_t count)
{
    while (follower->checkpoints.count > count)
        sim_image_destroy(follower->checkpoints.items[--follower->checkpoints.count].image);
}

void follower_open(Follower *follower, const Story *story)
{
    *follower = (Follower){0};
    virtual_open(&follower->cluster, story, 0);
}

void follower_close(Follower *follower)
{
    keep_checkpoints(follower, 0);
    array_deinit(NULL, &follower->checkpoints);
    text_deinit(&follower->logs);
    virtual_close(&follower->cluster);
}

void follower_begin_step(Follower *follower)
{
    Checkpoint checkpoint = {sim_save(follower->cluster.fixture.sim), follower->cluster};
    array_push(NULL, &follower->checkpoints, checkpoint);
}

/* Back to the beginning of a step, with other random numbers. The processes of step 0 start anew,
 * so that their ticks have other phases. */
static void go_back(Follower *follower, const Story *story, uint32_t step)
{
    static const uint32_t jitters_ms[] = {3, 0, 10, 1, 10};
    Virtual *cluster = &follower->cluster;
    uint32_t attempt = ++follower->attempts;
    if (step == 0) {
        keep_checkpoints(follower, 0);
        virtual_close(cluster);
        virtual_open(cluster, story, attempt);
    } else {
        *cluster = follower->checkpoints.items[step].cluster;
        sim_load(cluster->fixture.sim, follower->checkpoints.items[step].image);
        keep_checkpoints(follower, step);
        Command reseed = {.kind = CMD_RESEED, .host = HOST_NONE, .u.number = attempt};
        fixture_submit(&cluster->fixture, &reseed);
    }
    virtual_set_jitter(cluster, jitters_ms[attempt % ARRAY_LENGTH(jitters_ms)]);
    cluster->side.jitter = rng_derive(story->seed, "story-jitter", attempt);
}

/* --- following --- */

/* Plays from the next step up to `count`. False: the one that was begun last differs, as `why` says. */
static bool follow_on(Follower *follower, const Story *story, uint32_t count, Text *why)
{
    while (follower->checkpoints.count < count) {
        const Step *step = &story->steps.items[follower->checkpoints.count];
        follower_begin_step(follower);
        text_clear(why);
        text_append(why, "  %s\n", step->acts);
        if (!follow_step(&follower->cluster, step, why)) return false;
    }
    return true;
}

bool follower_search(Follower *follower, const Story *story, uint32_t count, uint32_t attempts,
                     Text *why)
{
    /* Most differences are decided in their own step, and some long before it. */
    static const uint32_t steps_back[] = {0, 0, 1, UINT32_MAX, 0, 2, 0, 4};
    Text latest = {0};
    uint32_t furthest = 0, failures = follower->attempts; /* a second search goes on in the cycle */
    bool found = false;
    for (uint32_t i = 0; i < attempts && !found; i++) {
        uint32_t failed = follower->checkpoints.count - 1;
        uint32_t turn = failed >= furthest ? failures++ : follower->attempts;
        uint32_t back = steps_back[turn % ARRAY_LENGTH(steps_back)];
        go_back(follower, story, back < failed ? failed - back : 0);
        found = follow_on(follower, story, count, &latest);
        if (failed > furthest) furthest = failed;
        if (found || follower->checkpoints.count - 1 < furthest) continue;
        text_clear(why);
        text_append(why, "%s", text_chars(&latest));
        text_clear(&follower->logs);
        virtual_logs(&follower->cluster, &follower->logs);
    }
    virtual_set_jitter(&follower->cluster, 0);
    text_deinit(&latest);
    return found;
}

bool follow(const Story *story, uint32_t attempts, Text *why)
{
    Follower follower;
    follower_open(&follower, story);
    bool alike = follow_on(&follower, story, story->steps.count, why) ||
                 follower_search(&follower, story, story->steps.count, attempts, why);
    follower_close(&follower);
    return alike;
}
