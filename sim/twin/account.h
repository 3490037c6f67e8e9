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
    uint32_t view; /* the node that these lines are from (index in Twin.views), or TWIN_NO_VIEW */
} TwinPlace;

/* One remark in the report on what a twin took, assumed or could not use: "TOPIC of NODES: NAMES (PLACES)". */
struct TwinNote {
    TwinNoteKind kind;
    bool is_routine;    /* this remark on the input is minor, so the report prints it last */
    bool is_diagnostic; /* this remark is about input that a diagnosis uses, but a twin does not */
    Text topic;
    Text names; /* the names, such as directives, that this remark lists, in the form ", a, b," */
    ARRAY_OF(TwinPlace) places;
};

typedef struct TwinSet {
    uint64_t bits[BITSET_WORDS(TWIN_NODES_MAX)];
} TwinSet;

static inline TwinPlace place_of_line(uint32_t file, uint32_t line)
{
    return (TwinPlace){file, line, line, TWIN_NO_VIEW};
}

/* Adds input lines, and `name` unless NULL, to the remark on `topic` in the report on the twin's input. */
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
