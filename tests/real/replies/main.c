/* main.c -- compares a virtual node with a real redis-server: `make compare`.
 *
 *     build/compare [--profile NAME] [--seed N] [--count N] [--wrong PPM] [--show N] [--port FIRST] GRAMMAR...
 *
 *     build/compare --record FILE
 *
 * Requests of each grammar go to both, which have begun empty; every reply that differs is shown, and
 * the first request after which the data differ. The real servers get free ports from FIRST on, so
 * that two comparisons at the same time do not meet.
 * Exit status 1 when there is one, 2 when it cannot be done. */
#include "tests/real/replies/compare.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef struct Options {
    uint64_t seed, count, wrong, show, port;
    const char *profile;
} Options;

typedef struct Tally {
    uint64_t asked, differ;
    bool data_differ;
    Text real, ours;
    Likenesses queued[PAIR_NODES]; /* since MULTI */
    bool news_queued[PAIR_NODES];
} Tally;

static void print_words(const Slices *words)
{
    for (uint32_t i = 0; i < words->count; i++) {
        Slice word = words->items[i];
        bool plain = word.size > 0;
        for (uint32_t j = 0; j < word.size; j++)
            plain &= word.chars[j] > ' ' && word.chars[j] < 127;
        printf("%s", i ? " " : "");
        if (plain) printf("%.*s", (int)word.size, word.chars);
        else printf("\"%.*s\"", (int)word.size, word.size ? word.chars : "");
    }
    printf("\n");
}

/* The other node learns of it some time later, with a ping. */
static bool is_news(const Slices *words)
{
    if (words->count < 2 || !slice_is(words->items[0], "cluster")) return false;
    bool gives = words->count > 3 && slice_is(words->items[1], "setslot") &&
                 slice_is(words->items[3], "node");
    return gives || slice_is(words->items[1], "addslots") ||
           slice_is(words->items[1], "replicate") || slice_is(words->items[1], "reset");
}

/* How long nodes take to act on a request after its reply, in milliseconds. */
static uint32_t rest_after(const Slices *words, const Text *reply, bool has_news)
{
    if (has_news) return 2500;
    /* A MIGRATE to the node itself fails after its timeout. Only then does the node read the RESTORE that it has sent,
     * before the next request or after it. */
    if (strstr(text_chars(reply), "-IOERR")) return 20;
    /* clusterCron looks at the cluster's state again */
    return words->count > 3 && slice_is(words->items[2], "cluster-require-full-coverage") ? 150 : 0;
}

/* Remembers what waits for EXEC. True: the request, or a transaction that it ends, has done what is_news() tells. */
static bool note_queued(Tally *tally, const Pair *pair, uint32_t node, const Request *request)
{
    const char *reply = text_chars(&pair->real_reply);
    Slice name = request->words.count > 0 ? request->words.items[0] : (Slice){0};
    bool ends = slice_is(name, "exec") || slice_is(name, "discard") || slice_is(name, "reset");
    bool news = is_news(&request->words), has_news = news && strcmp(reply, "+OK\r\n") == 0;
    if (strcmp(reply, "+QUEUED\r\n") == 0) {
        array_push(NULL, &tally->queued[node], request->pattern->like);
        tally->news_queued[node] |= news;
    } else if (ends) {
        has_news = tally->news_queued[node] && reply[0] == '*';
        tally->news_queued[node] = false;
        array_clear(&tally->queued[node]);
    }
    return has_news;
}

static bool compare_one(Pair *pair, uint32_t node, const Request *request, Tally *tally,
                        uint64_t show)
{
    Likeness like = request->pattern->like;
    if (!pair_ask(pair, node, &request->words)) {
        print_words(&request->words);
        return false;
    }
    tally->asked++;
    const Likenesses *queued = &tally->queued[node];
    reply_comparable_exec(&pair->real_reply, like, queued, &pair->real_names, &tally->real);
    reply_comparable_exec(&pair->our_reply, like, queued, &pair->our_names, &tally->ours);
    bool has_news = note_queued(tally, pair, node, request);
    uint32_t rest = rest_after(&request->words, &pair->real_reply, has_news);
    if (rest > 0) pair_wait(pair, rest);
    if (strcmp(text_chars(&tally->real), text_chars(&tally->ours)) == 0) return true;
    if (tally->differ++ < show) {
        printf("%c: ", 'A' + (int)node);
        print_words(&request->words);
        printf("  real  %s\n  ours  %s\n", text_chars(&tally->real), text_chars(&tally->ours));
    }
    return true;
}

/* Tells the first difference of the data; the others may follow from it. */
static void compare_data(Data *data, uint32_t node, const Request *request, Tally *tally)
{
    if (tally->data_differ) return;
    const char *key = data_difference(data, &request->words, request->pattern->like == LIKE_KIND);
    if (!key) return;
    tally->data_differ = true;
    printf("the data differ first after request %llu, in the key %s:\n%c: ",
           (unsigned long long)tally->asked, key, 'A' + (int)node);
    print_words(&request->words);
}

/* True when all replies of this grammar are alike. */
static bool compare_grammar(const char *path, const Options *options)
{
    Grammar grammar;
    Pair pair;
    Data data;
    Tally tally = {0};
    Rng rng = rng_derive(options->seed, "compare", 0);
    if (!grammar_read(&grammar, path, options->profile)) exit(2);
    if (grammar.patterns.count == 0) {
        grammar_free(&grammar);
        return true;
    }
    if (!pair_open(&pair, grammar.nodes, options->profile) || !data_open(&data, &pair)) exit(2);
    printf("== %s: %llu requests to a real and a virtual %s, seed %llu\n", path,
           (unsigned long long)options->count, options->profile, (unsigned long long)options->seed);
    bool going = true;
    for (uint64_t i = 0; i < options->count && going; i++) {
        Request request = {0};
        uint32_t node = rng_below(&rng, grammar.nodes);
        grammar_request(&grammar, &rng, (uint32_t)options->wrong, &request);
        going = compare_one(&pair, node, &request, &tally, options->show);
        if (going) compare_data(&data, node, &request, &tally);
        request_free(&request);
    }
    printf("%llu of %llu replies differ\n", (unsigned long long)tally.differ,
           (unsigned long long)tally.asked);
    bool alike = tally.differ == 0 && !tally.data_differ && going;
    data_close(&data);
    pair_close(&pair);
    grammar_free(&grammar);
    for (uint32_t i = 0; i < PAIR_NODES; i++) array_deinit(NULL, &tally.queued[i]);
    text_deinit(&tally.real);
    text_deinit(&tally.ours);
    return alike;
}

static bool read_option(const char *name, const char *value, Options *options)
{
    uint64_t *to = strcmp(name, "--seed") == 0    ? &options->seed
                   : strcmp(name, "--count") == 0 ? &options->count
                   : strcmp(name, "--wrong") == 0 ? &options->wrong
                   : strcmp(name, "--show") == 0  ? &options->show
                   : strcmp(name, "--port") == 0  ? &options->port
                                                  : NULL;
    char *end = NULL;
    if (value && strcmp(name, "--profile") == 0) {
        options->profile = value;
        return true;
    }
    if (!to || !value) return false;
    *to = strtoull(value, &end, 10);
    if (to == &options->port && (*to < 1024 || *to > 64000)) return false;
    return *value != '\0' && *end == '\0';
}

int main(int argc, char **argv)
{
    setvbuf(stdout, NULL, _IOLBF, 0);
    Options options = {
        .seed = 1, .count = 20000, .wrong = 60000, .show = 40, .profile = PROFILE_DEFAULT};
    int files = 0, differing = 0;
    if (argc == 3 && strcmp(argv[1], "--record") == 0) return !record_scripts(argv[2]);
    for (int i = 1; i < argc; i++) {
        if (strncmp(argv[i], "--", 2) == 0) {
            if (!read_option(argv[i], argv[i + 1], &options)) {
                fprintf(stderr, "compare: options are --profile NAME, --seed N, --count N, --wrong "
                                "PPM, --show N, --port "
                                "FIRST (1024 to 64000)\n");
                return 2;
            }
            i++;
            continue;
        }
        if (options.port > 0) real_choose_ports((uint16_t)options.port);
        if (!real_choose_profile(options.profile)) return 2;
        files++;
        differing += !compare_grammar(argv[i], &options);
    }
    if (files == 0)
        fprintf(stderr, "compare: give it files of patterns (tests/real/replies/*.grammar)\n");
    return files == 0 ? 2 : differing > 0;
}
