/* verdict.c -- decides whether a difference between real servers and virtual nodes repeats, and prints and saves it.
 *
 * A difference repeats when the same step differs in two plays of a story. A play in which this
 * machine was late does not count. A story whose difference does not repeat is played until it has
 * been compared to its end. */
#include "tests/real/histories/real/real.h"

#include "sim/base/hash/hash.h"

#include <ctype.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define ATTEMPTS       24  /* other runs of the virtual nodes, in search of the real outcome */
#define ATTEMPTS_AGAIN 160 /* reruns once a story has differed: the real outcome may be rare */

static void print_difference(const Difference *difference, const char *verdict)
{
    Story plain = story_copy(&difference->story, UINT32_MAX);
    Text text = {0};
    story_write(&plain, &text);
    printf("== story %" PRIu64 " %s\n%s%s", plain.seed, verdict, text_chars(&text),
           text_chars(&difference->why));
    text_deinit(&text);
    story_deinit(&plain);
}

static void write_file(const char *stem, const char *ending, const Text *text)
{
    char path[320];
    snprintf(path, sizeof(path), "%s.%s", stem, ending);
    FILE *file = fopen(path, "w");
    bool written = file && fputs(text_chars(text), file) >= 0;
    if (!file || fclose(file) != 0 || !written) fprintf(stderr, "stories: cannot write %s\n", path);
}

/* Saves the story as the real servers played it, and any logs, in `folder`. `kind` is the prefix of the file names. */
static void keep(const Difference *played, const char *folder, const char *kind)
{
    const Story *story = &played->story;
    char stem[300];
    Text text = {0};
    if (!folder) return;
    if (story->name[0]) snprintf(stem, sizeof(stem), "%s/%s%s", folder, kind, story->name);
    else snprintf(stem, sizeof(stem), "%s/%s%" PRIu64, folder, kind, story->seed);
    story_write(story, &text);
    write_file(stem, "story", &text);
    if (played->logs.size > 0) write_file(stem, "log", &played->logs);
    text_deinit(&text);
}

/* Returns true only for the first job whose differing step has these commands, whatever their nodes and keys. */
static bool is_first_of_its_kind(const Story *story, const char *shared)
{
    const char *acts = story->steps.items[story->steps.count - 1].acts;
    uint64_t hash = 0;
    char path[300];
    for (const char *at = acts; *at; at++) {
        bool in_word = isalpha((unsigned char)at[0]) && isalpha((unsigned char)at[1]);
        if (in_word) hash = hash_u64(hash, (unsigned char)*at);
    }
    snprintf(path, sizeof(path), "%s/known-%" PRIx64, shared, hash);
    int file = open(path, O_CREAT | O_EXCL | O_WRONLY, 0600);
    if (file >= 0) close(file);
    return file >= 0;
}

/* Plays the story until there is a verdict. `last` receives the last play, and `odd` the play before it. */
static End play_until_judged(const Story *story, const Trial *trial, Difference *last,
                             Difference *odd)
{
    uint32_t steps[PLAYS_MAX], count = 0; /* the step at which each play differed */
    for (uint32_t play = 0; play < trial->plays; play++) {
        if (play > 0) {
            difference_deinit(odd);
            *odd = *last;
            *last = (Difference){0};
        }
        Outcome outcome = duel(story, &trial->site, play == 0 ? ATTEMPTS : ATTEMPTS_AGAIN, last);
        if (outcome == OUTCOME_IMPOSSIBLE) return END_IMPOSSIBLE;
        if (outcome == OUTCOME_CRASHED) return END_CRASHED;
        if (outcome == OUTCOME_ALIKE) return count > 0 ? END_ONCE : END_ALIKE;
        if (outcome == OUTCOME_LATE) continue;
        for (uint32_t i = 0; i < count; i++)
            if (steps[i] == last->story.steps.count) return END_DIFFERENT;
        steps[count++] = last->story.steps.count;
    }
    return END_UNDECIDED;
}

End verdict_play(const Story *story, const Trial *trial)
{
    Difference last = {0}, odd = {0};
    End end = play_until_judged(story, trial, &last, &odd);
    if (end == END_ALIKE || end == END_ONCE) keep(&last, trial->keep, "");
    if (end == END_ONCE) {
        print_difference(&odd, "differed at its last step, and not when it was played again:");
        keep(&odd, trial->keep, "once-");
    } else if (end == END_UNDECIDED) {
        print_difference(&last, "is undecided after all its plays; the last one differed here:");
        keep(&last, trial->keep, "undecided-");
    } else if (end == END_CRASHED) {
        print_difference(&last, "made a real server fail an assertion:");
        keep(&last, trial->keep, "crashed-");
    } else if (end == END_DIFFERENT) {
        if (is_first_of_its_kind(&last.story, trial->shared))
            shorten(&last, &trial->site, ATTEMPTS, trial->shrink);
        print_difference(&last, "differs; the last step of this:");
        keep(&last, trial->keep, "differs-");
    }
    difference_deinit(&last);
    difference_deinit(&odd);
    return end;
}

End verdict_follow(const Story *story)
{
    Text why = {0};
    for (uint32_t i = 0; i < story->steps.count; i++) {
        if (story->steps.items[i].played) continue;
        fprintf(stderr, "stories: %s is not a recording; record it with --play and --keep\n",
                story->name);
        return END_IMPOSSIBLE;
    }
    bool alike = follow(story, ATTEMPTS_AGAIN / 4, &why);
    if (!alike) printf("== %s differs at this step:\n%s", story->name, text_chars(&why));
    text_deinit(&why);
    return alike ? END_ALIKE : END_DIFFERENT;
}
