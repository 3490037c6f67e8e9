/* stories.h -- This function gives tests seeded random scenarios without narration, such as a new user writes. */
#ifndef SUPPORT_STORIES_H
#define SUPPORT_STORIES_H

#include "tests/support/script_run.h"

/* Runs tests/scenarios/random-story.lua to its end. The seed chooses the profile, the cluster and the actions. */
ScriptRun story_run(uint64_t seed);

#endif
