/* main.c -- build/habits: plays the stories of tests/real/clients/cases with the real client libraries,
 * and looks whether ours can do the same.
 *
 *     build/habits                 shows what differs; exit status 1 then
 *     build/habits --record        also writes what the real ones did into the stories
 *     build/habits FILE...         only these stories
 *     build/habits [--record] --driver POLICY VERSION PROGRAM [FILE...]
 *                                  only this library, which `make compare-clients` does not install. PROGRAM has
 *                                  the arguments, the input and the output of redis_py.py.
 *
 * Recording keeps the transcripts of libraries that were not played. */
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

typedef ARRAY_OF(Library) Libraries;

static void keep_others(const Story *story, const Libraries *played, Text *file)
{
    for (uint32_t i = 0; i < story->recorded.count; i++) {
        const Recorded *recorded = &story->recorded.items[i];
        bool is_played = false;
        for (uint32_t each = 0; each < played->count; each++)
            is_played = is_played || strcmp(played->items[each].name, recorded->library) == 0;
        if (is_played) continue;
        text_append(file, "\n-- %s %s\n%s", recorded->library, recorded->version,
                    text_chars(&recorded->text));
    }
}

static uint32_t play_all(const char *path, const Libraries *libraries, bool record)
{
    Story story;
    Text file = {0};
    uint32_t different = 0;
    if (!habit_read(&story, path)) return 1;
    while (story.source.size > 1 && story.source.chars[story.source.size - 2] == '\n')
        story.source.chars[--story.source.size] = '\0';
    text_append(&file, "%s", text_chars(&story.source));
    keep_others(&story, libraries, &file);
    for (uint32_t i = 0; i < libraries->count; i++) {
        Library *library = &libraries->items[i];
        bool has_timeout = strcmp(library->name, "redis-cli") != 0;
        if (story.timeout_ms == 0 || has_timeout) different += play(&story, library, &file);
    }
    if (record && !write_file(path, &file)) different++;
    text_deinit(&file);
    habit_free(&story);
    return different;
}

static void find_installed(Libraries *libraries)
{
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        Library library = {.name = names[i]};
        if (library_find(&library)) array_push(NULL, libraries, library);
        else
            fprintf(stderr, "habits: %s is not here; `make compare-clients` brings it\n", names[i]);
    }
}

int main(int argc, char **argv)
{
    Libraries libraries = {0};
    Paths paths = {0};
    uint32_t different = 0, played = 0;
    bool record = argc > 1 && strcmp(argv[1], "--record") == 0;
    int at = record ? 2 : 1;
    if (at + 3 < argc && strcmp(argv[at], "--driver") == 0) {
        Library library = {.name = argv[at + 1], .driver = argv[at + 3]};
        snprintf(library.version, sizeof(library.version), "%s", argv[at + 2]);
        array_push(NULL, &libraries, library);
        at += 4;
    } else {
        find_installed(&libraries);
    }
    for (uint32_t i = 0; i < libraries.count; i++)
        printf("%s %s\n", libraries.items[i].name, libraries.items[i].version);
    for (; at < argc; at++, played++) different += play_all(argv[at], &libraries, record);
    if (played == 0 && habits_list(&paths)) {
        for (; played < paths.count; played++)
            different += play_all(paths.items[played], &libraries, record);
    }
    array_deinit(NULL, &libraries);
    habits_unlist(&paths);
    printf("%u stories, %u times another course than any of ours\n", played, different);
    return different > 0 || played == 0;
}
