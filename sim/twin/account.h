/* account.h -- The account is the report that tells the user what a twin took from its input, what it assumed, and what
 * it could not use.
 *
 * A note is a topic with the lines that it applies to. Notes with the same topic are one note, so the account of 200
 * nodes is as short as that of six. The account never quotes a line, because any line can contain a password. */
#ifndef TWIN_ACCOUNT_H
#define TWIN_ACCOUNT_H

#include "sim/twin/twin.h"

#define TWIN_NO_VIEW UINT32_MAX

typedef struct TwinPlace {
    /* an input file and a range of its lines; `first` is 0 if unknown */
    uint32_t file, first, last;
    uint32_t view; /* the TwinView whose node the report names, or TWIN_NO_VIEW */
} TwinPlace;

/* One remark in the report on a twin's input: "TOPIC of NODES: NAMES (FILES AND LINES)". TWIN_TAKEN omits the lines. */
struct TwinNote {
    TwinNoteKind kind;
    bool is_routine;    /* the note is unimportant, and printed after the other notes of its kind */
    bool is_diagnostic; /* the note is about input lines that only a diagnosis uses, not the twin */
    Text topic;
    Text names; /* what the note lists after its topic, such as directives, in the form ", a, b," */
    ARRAY_OF(TwinPlace) places;
};

typedef struct TwinSet {
    uint64_t bits[BITSET_WORDS(TWIN_NODES_MAX)];
} TwinSet;

static inline TwinPlace place_of_line(uint32_t file, uint32_t line)
{
    return (TwinPlace){file, line, line, TWIN_NO_VIEW};
}

/* Adds a range of input lines, and `name` unless it is NULL, to the report's note on `topic`, creating it if needed. */
void account_cite(Twin *twin, TwinNoteKind kind, TwinPlace place, const char *topic,
                  const char *name);
/* Adds `name`, a kind of input that needs no attention, to the list "also read" in the report on the twin's input. */
void account_routine(Twin *twin, const char *name);
/* Reports input lines that no user would expect a twin to use. They are listed last among the unused input. */
void account_ignore(Twin *twin, TwinPlace place, const char *topic);
/* Reports input lines as unused by the twin, and marks them as lines that a diagnosis does use. */
void account_cite_diagnostic(Twin *twin, TwinPlace place, const char *topic, const char *name);
/* Adds a sentence to the report: `before`, the names of the nodes ("n1-n3, n5") and `after`. An empty set adds none. */
void account_nodes(Twin *twin, TwinNoteKind kind, const char *before, const TwinSet *nodes,
                   const char *after);
void account_deinit(Twin *twin);

#endif
