/* stories.c -- runs fixed and random scenarios without narration (stories.h). */
#include "tests/support/stories.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const StoryCase STORIES[] = {
#define STORY(options, actions, phrases)   {options, actions, phrases, false},
#define EXAMPLE(options, actions, phrases) {options, actions, phrases, true},
#include "tests/support/stories.def"
#undef STORY
#undef EXAMPLE
};

uint32_t stories_count(void)
{
    return ARRAY_LENGTH(STORIES);
}

const StoryCase *stories_at(uint32_t index)
{
    return &STORIES[index];
}

static ScriptRun run_source(const char *source, const ScriptOptions *options, SimTime limit)
{
    ScriptRun run = {.status = SCRIPT_FAILED};
    run.script = script_create(options->reproduce, source, strlen(source), options, &run.err);
    if (run.script) run.status = script_run(run.script, limit, &run.err);
    if (run.status == SCRIPT_FAILED) printf("\n%s\n", run.err.text);
    CU_ASSERT_PTR_NOT_NULL_FATAL(run.script);
    CU_ASSERT_NOT_EQUAL(run.status, SCRIPT_FAILED);
    return run;
}

ScriptRun stories_play(const StoryCase *story, const char *prelude)
{
    Text source = {0};
    if (story->options)
        text_append(
            &source,
            "%s local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = "
            "true, %s } "
            "local count = 0 local function client(options) count = count + 1 options.in_order = "
            "true "
            "options.keys = options.keys or count .. ':{1..1000000}' return c:client(options) end "
            "local shop = client { name = 'shop', rate = 50 } wait '1s' ",
            prelude, story->options);
    text_append(&source, "%s wait '8s'", story->actions);
    ScriptOptions options = {.seed = 1,
                             .has_level = true,
                             .level = 1,
                             .reproduce = "story.lua",
                             .skips_keyframes = true};
    ScriptRun run = run_source(text_chars(&source), &options, SIM_TIME_MAX);
    text_deinit(&source);
    return run;
}

ScriptRun stories_play_random(uint64_t seed)
{
    static const char *const profiles[] = {"redis-7.0", "redis-8.6", "valkey-9.1"};
    const ScriptSetting settings[] = {{"profile", profiles[seed % 3]}, {"compound", "true"}};
    ScriptOptions options = {.seed = seed,
                             .has_level = seed % 16 != 0, /* level 2 is slow */
                             .level = 1,
                             .settings = settings,
                             .setting_count = ARRAY_LENGTH(settings),
                             .reproduce = "tests/scenarios/random-story.lua",
                             .skips_keyframes = true};
    size_t size = 0;
    char *source = script_read_file(options.reproduce, &size);
    SIM_ASSERT(source != NULL);
    ScriptRun run =
        run_source(source, &options, 40 * SIM_SEC); /* an operation can wait for minutes */
    free(source);
    return run;
}
