/* follow.c -- virtual nodes do what a played story tells. */
#include "tests/real/histories/histories.h"

#include <string.h>

#define LATE_MS   6000 /* so much later than the real servers they may come to rest */
#define GLANCE_MS 200
#define SHOWN_MAX 5 /* lines that differ */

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
    SimTime begin = sim_now(cluster->fixture.sim);
    side_play(&cluster->side, step->acts, &replies);
    bool alike = strcmp(text_chars(&replies), step->replies) == 0;
    if (!alike) tell_difference(step->replies, text_chars(&replies), why);
    SimTime due = begin + step->took_ms * SIM_MS;
    if (alike && sim_now(cluster->fixture.sim) < due) sim_run_until(cluster->fixture.sim, due);
    for (uint32_t late = 0; alike; late += GLANCE_MS) {
        rest_read(&cluster->side, LOOK_WHOLE, &state);
        if (strcmp(text_chars(&state), step->state) == 0) break;
        if (late >= LATE_MS) {
            tell_difference(step->state, text_chars(&state), why);
            alike = false;
        }
        fixture_run(&cluster->fixture, GLANCE_MS * SIM_MS);
    }
    text_deinit(&replies);
    text_deinit(&state);
    return alike;
}

bool follow(const Story *story, uint32_t count, uint64_t chance, Virtual *cluster, Text *why)
{
    virtual_open(cluster, story, chance);
    for (uint32_t i = 0; i < count; i++) {
        text_clear(why);
        if (follow_step(cluster, &story->steps.items[i], why)) continue;
        Text told = {0};
        text_append(&told, "  %s\n%s", story->steps.items[i].acts, text_chars(why));
        text_clear(why);
        text_append(why, "%s", text_chars(&told));
        text_deinit(&told);
        return false;
    }
    return true;
}

bool follow_somehow(const Story *story, uint32_t count, uint32_t chances, Virtual *cluster,
                    Text *why)
{
    for (uint32_t chance = 0; chance < chances; chance++) {
        if (chance > 0) virtual_close(cluster);
        if (follow(story, count, chance, cluster, why)) return true;
    }
    return false;
}
