/* phrase.c -- the sentences of the narration, one row a kind of line, and how they are filled in.
 *
 * In a sentence {who} and {peer} are names, {other} one more node, {number}, {total}, {span}, {word} and
 * {fault} the values of the line; {votes/vote} is the first word when one host acts and the second
 * when several do; {is|are} chooses in the same way by the number of peers, {slot#slots} by
 * {number}. In a crowd, {pairs of} is "n4 of n1; n5 of n2", and {share} says so if the sentence does not
 * hold for every host with every peer. */
#include "viz/text/phrase.h"

#include "sim/base/bitset.h"
#include "sim/trace/names.h"

#include <inttypes.h>
#include <string.h>

#define PAIRS     "pairs "
#define PAIRS_MAX 8u /* more are counted */

static const PhraseRow rows[LINE_KIND_COUNT] = {
#define PHRASE(KIND, key, style, moment_ms, one, many)                                             \
    [LINE_##KIND] = {one, many, key, style, moment_ms},
#include "viz/text/phrases.def"
#undef PHRASE
};

const PhraseRow *phrase_row(LineKind kind)
{
    return &rows[kind];
}

/* What stands between a pair of braces. */
typedef struct Braces {
    const char *chars;
    size_t size;
} Braces;

static bool braces_are(Braces braces, const char *word)
{
    return strlen(word) == braces.size && memcmp(braces.chars, word, braces.size) == 0;
}

/* {one/several}: by the number of hosts; {one|several}: of peers; {one#several}: by `number`. */
static bool append_choice(Braces braces, const Line *line, Text *out)
{
    uint64_t count = line->number;
    const char *middle = memchr(braces.chars, '#', braces.size);
    if (!middle) {
        count = bitset_count(line->who, BITSET_WORDS_HOSTS);
        middle = memchr(braces.chars, '/', braces.size);
    }
    if (!middle) {
        count = bitset_count(line->peers, NODES_MAX / 64);
        middle = memchr(braces.chars, '|', braces.size);
    }
    if (!middle) return false;
    size_t left = (size_t)(middle - braces.chars);
    if (count > 1 || (count == 0 && *middle == '#'))
        text_append_bytes(out, middle + 1, (uint32_t)(braces.size - left - 1));
    else text_append_bytes(out, braces.chars, (uint32_t)left);
    return true;
}

static void append_pairs(Braces braces, const Line *line, const TraceState *state, Text *out)
{
    uint32_t omitted = 0;
    for (uint32_t i = 0; i < line->parts.count; i++) {
        const LinePart *part = &line->parts.items[i];
        if (i >= PAIRS_MAX) {
            omitted += bitset_count(part->who, BITSET_WORDS_HOSTS);
            continue;
        }
        if (i > 0) text_append(out, "; ");
        names_of_hosts(state, part->who, NAMES_SENTENCE, out);
        text_append(out, " %.*s ", (int)(braces.size - strlen(PAIRS)),
                    braces.chars + strlen(PAIRS));
        name_of_node(state, part->peer, out);
    }
    if (omitted > 0) text_append(out, "; and %" PRIu32 " more", omitted);
}

static void append_share(const Line *line, const TraceState *state, Text *out)
{
    uint32_t hosts = bitset_count(line->who, BITSET_WORDS_HOSTS), pairs = 0, possible = 0;
    for (uint32_t i = 0; i < line->parts.count; i++) {
        const LinePart *part = &line->parts.items[i];
        HostId own = state_host_of(state, part->peer);
        pairs += bitset_count(part->who, BITSET_WORDS_HOSTS);
        possible +=
            hosts - (own != HOST_NONE && bitset_has(line->who, own) && !bitset_has(part->who, own));
    }
    if (pairs < possible)
        text_append(out, ", in %" PRIu32 " of %" PRIu32 " pairs", pairs, possible);
}

static void append_field(Braces braces, const Line *line, const TraceState *state, Text *out)
{
    if (append_choice(braces, line, out)) return;
    if (braces_are(braces, "who")) names_of_hosts(state, line->who, NAMES_SENTENCE, out);
    else if (braces_are(braces, "peer")) names_of_nodes(state, line->peers, out);
    else if (strncmp(braces.chars, PAIRS, strlen(PAIRS)) == 0)
        append_pairs(braces, line, state, out);
    else if (braces_are(braces, "share")) append_share(line, state, out);
    else if (braces_are(braces, "other")) name_of_node(state, line->other, out);
    else if (braces_are(braces, "number")) text_append(out, "%" PRIu64, line->number);
    else if (braces_are(braces, "total")) text_append(out, "%" PRIu64, line->total);
    else if (braces_are(braces, "span")) text_append_span(out, line->span);
    else if (braces_are(braces, "word")) text_append(out, "%s", text_chars(&line->word));
    else if (braces_are(braces, "fault"))
        text_append(out, "%s",
                    text_chars(&line->fault[bitset_count(line->who, BITSET_WORDS_HOSTS) > 1]));
    else SIM_ASSERT(false);
}

void phrase_text(const Line *line, const TraceState *state, Text *out)
{
    const PhraseRow *row = phrase_row(line->kind);
    const char *at = line->crowd ? row->many : row->one;
    for (;;) {
        const char *open = strchr(at, '{');
        if (!open) break;
        const char *close = strchr(open, '}');
        SIM_ASSERT(close != NULL);
        text_append_bytes(out, at, (uint32_t)(open - at));
        append_field((Braces){open + 1, (size_t)(close - open - 1)}, line, state, out);
        at = close + 1;
    }
    text_append(out, "%s", at);
}
