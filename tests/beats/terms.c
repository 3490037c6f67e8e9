/* terms.c -- no term of the course is on the screen before the beat that introduces it; see checks.h. */
#include "tests/beats/checks.h"

#include "viz/course/course.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

/* The terms that each lesson introduces, by lesson number. A term is introduced in bold, in one of its forms, which |
 * separates. Lower-case forms also match at the start of a sentence. All forms match with the endings in ends_word. */
static const char *const terms[COURSE_NUMBER_MAX + 1][20] = {
    /* 01-one-box-many-boxes */
    [1] = {"server", "client", "request", "reply|replies", "key", "value", "throughput", "latency",
           "cluster", "node", "crash", "replica", "primary|primaries", "promote",
           "high availability", "single point of failure"},
    /* 02-up-or-out */
    [2] = {"core", "thread", "scale up|scaling up", "scale out|scaling out", "hot key"},
    /* 03-sharding */
    [3] = {"sharding", "shard", "hash", "slot", "owner", "resharding"},
    /* 04-hash-slots */
    [4] = {"CRC16", "slot map", "hash tag", "CROSSSLOT"},
    /* 07-smart-clients */
    [7] = {"redirect", "MOVED", "CLUSTER SLOTS"},
    /* 20-hash-tags-and-limits */
    [20] = {"transaction", "key schema"},
    /* 05-birth-of-a-cluster */
    [5] = {"redis.conf", "redis-cli", "node ID", "MEET", "slot coverage|full coverage",
           "CLUSTERDOWN"},
    /* 06-the-mesh-and-the-rumour */
    [6] = {"link", "cluster bus", "mesh", "heartbeat", "gossip"},
    /* 08-primaries-and-replicas */
    [8] = {"replication", "asynchronous", "replication lag", "acknowledge", "stale", "READONLY",
           "WAIT"},
    /* 09-anatomy-of-a-failover */
    [9] = {"outage", "node timeout", "suspect", "PFAIL", "quorum", "FAIL", "election", "vote",
           "failover"},
    /* 21-elections */
    [21] = {"voter", "epoch", "candidate", "split vote"},
    /* 10-who-may-vote */
    [10] = {"majority quorum"},
    /* 16-rolling-restart */
    [16] = {"rolling restart", "persistence", "manual failover", "offset", "planned handover"},
    /* 11-split-brain */
    [11] = {"network partition|partition", "minority side", "majority side", "split-brain"},
    /* 12-healing-epochs-factions */
    [12] = {"current epoch", "config epoch", "logical clock", "TAKEOVER", "fencing"},
    /* 23-timeouts-and-retries */
    [23] = {"request timeout", "idempotent"},
    /* 24-guarantees */
    [24] = {"linearizable", "consensus"},
    /* 13-a-slot-moves */
    [13] = {"migration", "IMPORTING", "MIGRATING", "ASK", "TRYAGAIN"},
    /* 14-a-dead-tool */
    [14] = {"open slot", "rebalance|rebalancing"},
    /* 22-atomic-slot-migration */
    [22] = {"atomic migration", "live migration"},
    /* 15-add-and-remove-nodes */
    [15] = {"drain", "FORGET", "tombstone"},
    /* 17-zones */
    [17] = {"availability zone|zone"},
    /* 18-the-operator */
    [18] = {"operator", "control loop"},
    /* 19-millions-and-the-bill */
    [19] = {"utilisation", "median", "tail latency", "headroom"},
};

/* The tour and the lecture assume that their audience has used a database, and so knows these terms. */
static const char *const assumed[] = {"server", "client", "request", "reply|replies",
                                      "key",    "value",  "crash"};

static bool ends_word(const char *at)
{
    static const char *const endings[] = {"", "s", "es", "d", "ed"};
    for (size_t i = 0; i < ARRAY_LENGTH(endings); i++) {
        size_t size = strlen(endings[i]);
        if (strncmp(at, endings[i], size) == 0 && !isalnum((unsigned char)at[size])) return true;
    }
    return false;
}

static bool has_term(const char *text, const char *forms)
{
    while (*forms) {
        size_t size = strcspn(forms, "|");
        int (*compare)(const char *, const char *, size_t) =
            islower((unsigned char)*forms) ? strncasecmp : strncmp;
        for (const char *at = text; *at; at++) {
            bool begins_word = at == text || !isalnum((unsigned char)at[-1]);
            if (begins_word && compare(at, forms, size) == 0 && ends_word(at + size)) return true;
        }
        forms += size + (forms[size] == '|');
    }
    return false;
}

/* Commands and replies may also be introduced in backticks. */
static bool introduces(TraceText sentence, const char *forms)
{
    Text marked = {0};
    bool is_bold = false, is_code = false, takes_code = isupper((unsigned char)*forms) != 0;
    for (uint32_t i = 0; i < sentence.size; i++) {
        const char *at = sentence.chars + i;
        if (i + 1 < sentence.size && at[0] == '*' && at[1] == '*') is_bold = !is_bold;
        if (*at == '`') is_code = !is_code;
        text_append_bytes(&marked, is_bold || (is_code && takes_code) ? at : " ", 1);
    }
    bool does = has_term(text_chars(&marked), forms);
    text_deinit(&marked);
    return does;
}

/* Returns the index of the first beat that introduces the term, or the number of beats if none does. */
static uint32_t introducing_beat(const Checker *checker, const char *forms)
{
    const Beats *beats = &checker->app->lesson.screen.beats;
    uint32_t beat = 0;
    while (beat < beats->count &&
           !introduces(beat_text(checker->app->source.trace, &beats->items[beat]), forms))
        beat++;
    return beat;
}

/* Appends the words on the screen, except for the header, which has the lesson's title. */
static void read_words(const Checker *checker, Text *out)
{
    const DrawList *list = &checker->app->list;
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (item->kind != DRAW_TEXT ||
            diagram_item_bounds(list, item, checker->metrics).y < FIGURE_AREA.y - 8)
            continue;
        const char *chars = list->chars.items + item->first;
        bool has_space = out->size == 0 || out->chars[out->size - 1] == ' ';
        text_append(out, "%s%s", has_space ? "" : " ", chars + strspn(chars, " "));
    }
}

void check_terms(Checker *checker)
{
    const LessonScreen *screen = &checker->app->lesson.screen;
    uint32_t number = course_number(checker->file);
    Text words = {0};
    if (number == 0) return;
    bool is_end = screen->beat == screen->beats.count;
    bool is_answered = !is_end && screen->beats.items[screen->beat].question > 0 &&
                       !lesson_screen_shot(screen).is_open;
    read_words(checker, &words);
    for (uint32_t lesson = number; lesson > 0; lesson = course_next(lesson)) {
        for (size_t i = 0; i < ARRAY_LENGTH(terms[0]) && terms[lesson][i]; i++) {
            const char *term = terms[lesson][i];
            uint32_t beat = lesson == number ? introducing_beat(checker, term) : UINT32_MAX;
            if (is_end && beat == screen->beats.count)
                report(checker, "no beat introduces the term \"%s\"", term);
            /* The name of a reply, such as MOVED, may appear one beat early as the answer to a question. */
            uint32_t early = is_answered && isupper((unsigned char)*term) ? 1 : 0;
            if (screen->beat + early < beat && has_term(text_chars(&words), term))
                report(checker, "\"%s\" is used before lesson %u introduces it", term, lesson);
        }
    }
    text_deinit(&words);
}

static bool is_known(const KnownTerms *known, const char *term)
{
    for (size_t i = 0; i < ARRAY_LENGTH(assumed); i++) {
        if (strcmp(assumed[i], term) == 0) return true;
    }
    for (uint32_t i = 0; i < known->count; i++) {
        if (known->items[i] == term) return true;
    }
    return false;
}

void check_part_terms(Checker *checker, KnownTerms *known)
{
    const LessonScreen *screen = &checker->app->lesson.screen;
    TraceText sentence = beat_text(checker->app->source.trace, &screen->beats.items[screen->beat]);
    Text words = {0};
    read_words(checker, &words);
    for (uint32_t lesson = 1; lesson <= COURSE_NUMBER_MAX; lesson++) {
        for (size_t i = 0; i < ARRAY_LENGTH(terms[0]) && terms[lesson][i]; i++) {
            const char *term = terms[lesson][i];
            if (is_known(known, term)) continue;
            if (introduces(sentence, term)) array_push(NULL, known, term);
            else if (has_term(text_chars(&words), term))
                report(checker, "\"%s\" is used before a part introduces it", term);
        }
    }
    text_deinit(&words);
}
