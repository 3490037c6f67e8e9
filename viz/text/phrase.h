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

/* These flags name the fields that must be equal for two Lines to be merged. Lines with KEY_WHO are never merged. */
#define KEY_PEER   1
#define KEY_OTHER  2
#define KEY_NUMBER 4
#define KEY_WORD   8
#define KEY_WHO    16
/* Lines of narration are summarized only if they share a host, and the summary would not have a node act on itself. */
#define KEY_APART 32
/* A summary of such lines of narration pairs each node with its own hosts. Their Line.word must be equal. */
#define KEY_PAIRS 64

typedef struct PhraseRow {
    const char *one;  /* the sentence pattern for a single line */
    const char *many; /* the sentence that summarizes many lines; NULL if there is none */
    uint8_t key;      /* KEY_* flags: the fields that must be equal for lines to be merged */
    Style style;
    uint16_t moment_ms; /* how long after its first event a line accepts further events */
} PhraseRow;

typedef struct LinePart {
    NodeId peer;
    uint64_t who[BITSET_WORDS_HOSTS];
} LinePart;

typedef struct Line {
    LineKind kind;
    SimTime time;
    uint64_t order; /* counts the lines of a narration */
    uint64_t sum;   /* a hash that is equal for lines that can be merged */
    uint64_t who[BITSET_WORDS_HOSTS];
    uint64_t peers[NODES_MAX / 64];
    NodeId peer, other; /* up to two nodes that the line of narration is about, or NODE_NONE */
    uint64_t number, total;
    SimSpan span;
    Text word;     /* text to insert into the sentence: a reason, a command, or a whole sentence */
    Text fault[2]; /* the description of a fault, worded for one host and for several */
    /* The length of the prefix of Line.word, such as a command's name, that lines must share to be summarized. */
    uint32_t topic;
    bool crowd;    /* this line summarizes several lines of one kind */
    bool closed;   /* no further event is merged into it */
    bool is_split; /* kept apart from a similar earlier line, so as not to precede its cause */
    ARRAY_OF(LinePart) parts; /* in a summary: each node that it is about, with its hosts */
} Line;

static inline bool lines_share_host(const Line *a, const Line *b)
{
    for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++) {
        if (a->who[i] & b->who[i]) return true;
    }
    return false;
}

const PhraseRow *phrase_row(LineKind kind);
/* Appends the sentence for a line of narration, with the names of hosts and nodes as of `state`. */
void phrase_text(const Line *line, const TraceState *state, Text *out);

#endif
