/* side.c -- what virtual nodes and real servers have in common: their clients, and steps. */
#include "tests/real/histories/histories.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FILL_AT_ONCE 30000

static Text last_reply;

const Text *side_reply(void)
{
    return &last_reply;
}

static bool ask_words(Side *side, uint32_t node, Line line, const Slices *words)
{
    Slices own = {0};
    bool *open = &side->open[node][line];
    text_clear(&last_reply);
    if (side->stopped[node] || !side->kind->runs(side, node)) return false;
    if (!*open) *open = side->kind->open(side, node, line);
    names_translate(&side->names, words, &own);
    *open = *open && side->kind->ask(side, node, line, &own, &last_reply);
    array_deinit(NULL, &own);
    return *open;
}

static bool ask_line(Side *side, uint32_t node, Line line, const char *chars)
{
    Slices words = {0};
    Text scratch = {0};
    bool asked = resp_split_line(slice_of(chars), &words, &scratch, NULL) && words.count > 0 &&
                 ask_words(side, node, line, &words);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    return asked;
}

bool side_ask(Side *side, uint32_t node, Line line, const char *format, ...)
{
    char chars[512];
    va_list args;
    va_start(args, format);
    vsnprintf(chars, sizeof(chars), format, args);
    va_end(args);
    return ask_line(side, node, line, chars);
}

/* Makes a hash, so many fields at a time that the node does not miss a ping. */
static void fill(Side *side, uint32_t node, const char *key, uint32_t fields)
{
    for (uint32_t done = 0, grain = side->grain ? side->grain : 1; done < fields / grain;) {
        uint32_t count = FILL_AT_ONCE / grain;
        if (count > fields / grain - done) count = fields / grain - done;
        side_ask(side, node, LINE_STEPS,
                 "EVAL \"for i = 1, ARGV[2] do redis.call('HSET', KEYS[1], ARGV[1] + i, i) end\" 1 "
                 "%s %u %u",
                 key, done, count);
        done += count;
    }
}

static bool do_deed(Side *side, uint32_t node, const char *word)
{
    static const char *const names[DEED_COUNT] = {
        "start",           "kill",        "stop",           "continue",
        "start elsewhere", "start empty", "closes its bus", "opens its bus"};
    bool runs = side->kind->runs(side, node);
    for (int i = 0; i < DEED_COUNT; i++) {
        if (strcmp(word, names[i]) != 0) continue;
        bool starts = deed_starts((Deed)i);
        bool sensible = starts               ? !runs
                        : i == DEED_CONTINUE ? side->stopped[node]
                        : i == DEED_STOP     ? runs && !side->stopped[node]
                                             : runs;
        if (!sensible) return true;
        if (starts || i == DEED_KILL) memset(side->open[node], 0, sizeof(*side->open));
        if (i == DEED_CLOSE || i == DEED_OPEN) side->closed[node] = i == DEED_CLOSE;
        else side->stopped[node] = i == DEED_STOP;
        side->moves += i == DEED_MOVE;
        side->kind->deed(side, node, (Deed)i);
        return true;
    }
    return false;
}

/* Another client of the node asks; rest.c tells how it fares. */
static void send_line(Side *side, uint32_t node, Line line, const char *chars)
{
    Slices words = {0}, own = {0};
    Text scratch = {0};
    bool up = side->kind->runs(side, node) && !side->stopped[node];
    side->sent[node][line] = up && resp_split_line(slice_of(chars), &words, &scratch, NULL) &&
                             side->kind->open(side, node, line);
    names_translate(&side->names, &words, &own);
    if (side->sent[node][line]) side->kind->send(side, node, line, &own);
    array_deinit(NULL, &words);
    array_deinit(NULL, &own);
    text_deinit(&scratch);
}

/* The reply as one line; arrays of what has no order are sorted. */
static void tell_reply(Side *side, const char *question, Text *replies)
{
    static const char *const unordered[] = {"KEYS", "SMEMBERS", "HKEYS", "CLUSTER GETKEYSINSLOT"};
    Likeness like = strncmp(question, "HGETALL", 7) == 0 ? LIKE_PAIRS : LIKE_EXACT;
    Text plain = {0};
    for (size_t i = 0; i < ARRAY_LENGTH(unordered); i++)
        if (strncmp(question, unordered[i], strlen(unordered[i])) == 0) like = LIKE_UNORDERED;
    if (strncmp(question, "CLUSTER MIGRATION IMPORT", 24) == 0) like = LIKE_KIND; /* a random ID */
    reply_comparable(&last_reply, like, &side->names, &plain);
    for (uint32_t i = 0; i < plain.size; i++)
        if (plain.chars[i] == '\n' || plain.chars[i] == '\r') plain.chars[i] = ' ';
    text_append(replies, "%s\n", text_chars(&plain));
    text_deinit(&plain);
}

static void play_act(Side *side, const char *act, Text *replies)
{
    char key[64];
    unsigned ms, fields;
    uint32_t node = (uint32_t)(act[0] - 'A');
    if (strcmp(act, "begin") == 0) return;
    if (sscanf(act, "pause %u", &ms) == 1) {
        side->kind->wait(side, ms);
        return;
    }
    if (node >= side->nodes || act[1] != ' ') {
        fprintf(stderr, "stories: \"%s\" is no step: it begins with a node, A to %c\n", act,
                'A' + (int)side->nodes - 1);
        exit(2);
    }
    if (do_deed(side, node, act + 2)) return;
    if (sscanf(act + 2, "fill %63s %u", key, &fields) == 2) {
        fill(side, node, key, fields);
        return;
    }
    if (strncmp(act + 2, "waiting ", 8) == 0) {
        send_line(side, node, LINE_WAITING, act + 10);
        return;
    }
    if (strncmp(act + 2, "subscriber ", 11) == 0) {
        send_line(side, node, LINE_SUBSCRIBER, act + 13);
        return;
    }
    if (migrations_listed_by(act + 2)) side->list_migrations = migrations_listed_by(act + 2);
    if (ask_line(side, node, LINE_STEPS, act + 2)) {
        tell_reply(side, act + 2, replies);
        return;
    }
    text_append(replies, "no answer\n");
    bool ends = strncmp(act + 2, "SHUTDOWN", 8) == 0; /* the connection ends before the process */
    for (int i = 0; ends && i < 100 && side->kind->runs(side, node); i++)
        side->kind->wait(side, 10);
}

void side_play(Side *side, const char *acts, Text *replies)
{
    char act[512];
    while (*acts) {
        const char *end = strstr(acts, " ; ");
        size_t size = end ? (size_t)(end - acts) : strlen(acts);
        snprintf(act, sizeof(act), "%.*s", (int)size, acts);
        if (side->jitter_ms > 0)
            side->kind->wait(side, rng_below(&side->jitter, side->jitter_ms + 1));
        play_act(side, act, replies);
        acts += size + (end ? 3 : 0);
    }
}
