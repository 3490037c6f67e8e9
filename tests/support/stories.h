/* stories.h -- These functions give tests scenarios without narration, such as a new user writes: the fixed ones of
 * stories.def, and random ones. Their workloads write each key only once. */
#ifndef SUPPORT_STORIES_H
#define SUPPORT_STORIES_H

#include "tests/support/script_run.h"

typedef struct StoryCase {
    const char *options, *actions, *phrases; /* see stories.def */
    bool is_example;
} StoryCase;

uint32_t stories_count(void);
const StoryCase *stories_at(uint32_t index);
/* Runs a story to its end. `prelude` is Lua that comes before its cluster. */
ScriptRun stories_play(const StoryCase *story, const char *prelude);

/* Runs tests/scenarios/random-story.lua to its end, with overlapping faults of all kinds. The seed chooses the profile,
 * the cluster, the actions and the trace level. */
ScriptRun stories_play_random(uint64_t seed);

#endif
