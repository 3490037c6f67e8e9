/* account.h -- what a twin took from its input, what it assumed, and what it could not use.
 *
 * A note is a topic with the lines that it applies to. Notes with the same topic are one note, so the account of 200
 * nodes is as short as that of six. The account never quotes a line, because any line can contain a password. */
#ifndef TWIN_ACCOUNT_H
#define TWIN_ACCOUNT_H

#include "sim/twin/twin.h"

#define TWIN_NO_VIEW UINT32_MAX

typedef struct TwinPlace {
    uint32_t file, first, last; /* line numbers; first 0: no place */
    uint32_t view;              /* the note names the node of this view; TWIN_NO_VIEW */
} TwinPlace;

/* Printed as "TOPIC of NODES: NAMES (PLACES)". What was taken has file names without line numbers. */
struct TwinNote {
    TwinNoteKind kind;
    bool is_routine;    /* printed after the others */
    bool is_diagnostic; /* a twin does not use these lines, but a diagnosis does */
    Text topic;
    Text names; /* ", a, b," */
    ARRAY_OF(TwinPlace) places;
};

typedef struct TwinSet {
    uint64_t bits[BITSET_WORDS(TWIN_NODES_MAX)];
} TwinSet;

static inline TwinPlace place_of_line(uint32_t file, uint32_t line)
{
    return (TwinPlace){file, line, line, TWIN_NO_VIEW};
}

/* Adds a place, and `name` unless it is NULL, to the note with this topic. */
void account_cite(Twin *twin, TwinNoteKind kind, TwinPlace place, const char *topic,
                  const char *name);
/* Lines that were read and need no attention: they are named together, at the end of what was taken. */
void account_routine(Twin *twin, const char *name);
/* Lines that a reader does not expect a twin to use: they come last among those not used. */
void account_ignore(Twin *twin, TwinPlace place, const char *topic);
/* The same as account_cite for lines that only a diagnosis uses. */
void account_cite_diagnostic(Twin *twin, TwinPlace place, const char *topic, const char *name);
/* Adds the note "BEFORE n1-n3, n5 AFTER", without the blanks, unless the set is empty. */
void account_nodes(Twin *twin, TwinNoteKind kind, const char *before, const TwinSet *nodes,
                   const char *after);
void account_deinit(Twin *twin);

#endif
