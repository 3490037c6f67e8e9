/* phrase.h -- what kinds of line the narration has, and their words; shared by narrate*.c only.
 *
 * A Line is one sentence about a set of hosts (who), perhaps about a set of nodes (peers), and some
 * values. phrase.c has one row for each kind. */
#ifndef TEXT_PHRASE_H
#define TEXT_PHRASE_H

#include "sim/trace/state/state.h"
#include "viz/text/printer.h"

/* The kinds of line; each has its row in phrases.def. */
typedef enum LineKind {
#define PHRASE(KIND, key, style, moment_ms, one, many) LINE_##KIND,
#include "viz/text/phrases.def"
#undef PHRASE
    LINE_KIND_COUNT
} LineKind;

/* Which values make two lines different, so that they are not joined. */
#define KEY_PEER   1
#define KEY_OTHER  2
#define KEY_NUMBER 4
#define KEY_WORD   8
#define KEY_WHO    16
#define KEY_APART  32 /* the lines of a crowd share hosts, and no host is among its peers */
#define KEY_PAIRS  64 /* a crowd has one word, and lists each peer with its own hosts */

typedef struct PhraseRow {
    const char *one;    /* the sentence */
    const char *many;   /* the sentence of a crowd of such lines in one; NULL: they stay apart */
    uint8_t key;        /* KEY_... */
    uint8_t style;      /* Style */
    uint16_t moment_ms; /* how long after its first event a line takes in others */
} PhraseRow;

typedef struct LinePart {
    NodeId peer;
    uint64_t who[BITSET_WORDS_HOSTS];
} LinePart;

typedef struct Line {
    LineKind kind;
    SimTime time;
    uint64_t who[BITSET_WORDS_HOSTS];
    uint64_t peers[NODES_MAX / 64];
    NodeId peer, other; /* the first of `peers`; NODE_NONE */
    uint64_t number, total;
    SimSpan span;
    Text word;                /* a reason, a command, a whole sentence */
    Text fault[2];            /* fault_host_sentence() for one host, and for several */
    uint32_t topic;           /* so much of `word` must be equal for lines to become a crowd */
    bool crowd;               /* made of several lines */
    bool closed;              /* takes in nothing more */
    bool is_split;            /* a cause has kept it from joining an earlier line */
    ARRAY_OF(LinePart) parts; /* of a crowd: the hosts of each peer */
} Line;

static inline bool lines_share_host(const Line *a, const Line *b)
{
    for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++) {
        if (a->who[i] & b->who[i]) return true;
    }
    return false;
}

const PhraseRow *phrase_row(LineKind kind);
/* The sentence of the line; names come from the state. */
void phrase_text(const Line *line, const TraceState *state, Text *out);

#endif
