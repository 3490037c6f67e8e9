/* main.c -- build/habits: plays the stories of tests/real/clients/cases with the real client libraries,
 * and looks whether ours can do the same.
 *
 *     build/habits                 shows what differs; exit status 1 then
 *     build/habits --record        also writes what the real ones did into the stories
 *     build/habits FILE...         only these stories */
#include "tests/real/clients/real/real.h"

#include <stdio.h>
#include <string.h>

#define RUNS 2 /* of each story: some nodes are drawn */

static const char *const names[] = {"redis-cli", "ioredis", "redis-py"};

/* Is what the real library did a course that ours can take? */
static bool is_known(const Story *story, const Library *library, const Text *real, bool show)
{
    PolicyId policy = POLICY_PLAIN;
    Text ours = {0};
    bool equal =
        policy_named(library->name, &policy) && ours_can_do(story, policy, text_chars(real), &ours);
    if (!equal && show) {
        printf("--- %s: %s %s does\n%sours\n%s", story->path, library->name, library->version,
               text_chars(real), text_chars(&ours));
    }
    text_deinit(&ours);
    return equal;
}

/* A difference counts when it comes three times: a busy machine is late now and then. */
static bool play_once(const Story *story, Library *library, Text *real)
{
    for (int tries = 1; tries <= 3; tries++) {
        text_clear(real);
        if (!real_play(library, story, real)) return false;
        if (is_known(story, library, real, tries == 3)) return true;
    }
    return false;
}

static uint32_t play(const Story *story, Library *library, Text *file)
{
    uint32_t different = 0;
    Text last = {0};
    for (int run = 0; run < RUNS; run++) {
        Text real = {0};
        different += !play_once(story, library, &real);
        if (!transcript_equal(text_chars(&real), text_chars(&last)))
            text_append(file, "\n-- %s %s\n%s", library->name, library->version, text_chars(&real));
        text_deinit(&last);
        last = real;
    }
    text_deinit(&last);
    return different;
}

static bool write_file(const char *path, const Text *text)
{
    FILE *file = fopen(path, "w");
    if (!file) return false;
    bool written = fwrite(text_chars(text), 1, text->size, file) == text->size;
    return fclose(file) == 0 && written;
}

static uint32_t play_all(const char *path, Library *libraries, bool record)
{
    Story story;
    Text file = {0};
    uint32_t different = 0;
    if (!habit_read(&story, path)) return 1;
    while (story.source.size > 1 && story.source.chars[story.source.size - 2] == '\n')
        story.source.chars[--story.source.size] = '\0';
    text_append(&file, "%s", text_chars(&story.source));
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        bool fits = story.timeout_ms == 0 || strcmp(names[i], "redis-cli") != 0; /* it has none */
        if (fits && libraries[i].version[0] != '\0')
            different += play(&story, &libraries[i], &file);
    }
    if (record && !write_file(path, &file)) different++;
    text_deinit(&file);
    habit_free(&story);
    return different;
}

int main(int argc, char **argv)
{
    Library libraries[ARRAY_LENGTH(names)];
    Paths paths = {0};
    uint32_t different = 0, played = 0;
    bool record = argc > 1 && strcmp(argv[1], "--record") == 0;
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        libraries[i] = (Library){.name = names[i]};
        if (library_find(&libraries[i])) printf("%s %s\n", names[i], libraries[i].version);
        else
            fprintf(stderr, "habits: %s is not here; `make compare-clients` brings it\n", names[i]);
    }
    for (int i = record ? 2 : 1; i < argc; i++, played++)
        different += play_all(argv[i], libraries, record);
    if (played == 0 && habits_list(&paths)) {
        for (; played < paths.count; played++)
            different += play_all(paths.items[played], libraries, record);
    }
    habits_unlist(&paths);
    printf("%u stories, %u times another course than any of ours\n", played, different);
    return different > 0 || played == 0;
}
