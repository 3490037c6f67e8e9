/* phrase.h -- This module turns a Line of the narration into its sentence (phrases.def). Only the narrate*.c files use
 * it.
 *
 * A Line is one sentence about a set of hosts (`who`), possibly a set of nodes (`peers`), and some values. Lines with
 * equal keys are merged. Many lines of one kind with different keys become a "crowd", which has a shorter sentence. */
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

/* The key of a line: the values that must be equal for two lines to be merged. KEY_WHO lines are never merged. */
#define KEY_PEER   1
#define KEY_OTHER  2
#define KEY_NUMBER 4
#define KEY_WORD   8
#define KEY_WHO    16
#define KEY_APART  32 /* the lines of a crowd must share hosts, and no host may be a peer */
#define KEY_PAIRS  64 /* a crowd has one word, and lists each peer with its own hosts */

typedef struct PhraseRow {
    const char *one;    /* the sentence */
    const char *many;   /* the sentence for a crowd; NULL if these lines never form one */
    uint8_t key;        /* KEY_... */
    uint8_t style;      /* Style */
    uint16_t moment_ms; /* how long after its first event a line accepts further events */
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
    NodeId peer, other; /* `peer` is the first of `peers`; NODE_NONE if unused */
    uint64_t number, total;
    SimSpan span;
    Text word;                /* a reason, a command, a whole sentence */
    Text fault[2];            /* fault_host_sentence() for one host, and for several */
    uint32_t topic;           /* bytes of `word` that must be equal for lines to form a crowd */
    bool crowd;               /* made of several lines */
    bool closed;              /* no further event is merged into it */
    bool is_split;            /* a cause has kept it from joining an earlier line */
    ARRAY_OF(LinePart) parts; /* for a crowd: the hosts of each peer */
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
