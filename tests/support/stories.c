/* stories.c -- runs a seeded random scenario (stories.h). */
#include "tests/support/stories.h"

ScriptRun story_run(uint64_t seed)
{
    static const char *const profiles[] = {"redis-7.0", "redis-8.6", "valkey-9.1"};
    ScriptSetting profile = {"profile", profiles[seed % 3]};
    return script_run_file("tests/scenarios/random-story.lua", seed, &profile, 1);
}
