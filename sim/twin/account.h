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
    uint32_t file, first, last; /* line numbers; `first` is 0 if there is no location */
    uint32_t view;              /* the view whose node the note names, or TWIN_NO_VIEW */
} TwinPlace;

/* One note of the account, printed as "TOPIC of NODES: NAMES (PLACES)". A TWIN_TAKEN note omits the line numbers. */
struct TwinNote {
    TwinNoteKind kind;
    bool is_routine;    /* printed after the others */
    bool is_diagnostic; /* a twin does not use these lines, but a diagnosis does */
    Text topic;
    Text names; /* the distinct names, in the form ", a, b," */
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
/* Notes a kind of input that was read and needs no attention. All such names are listed together, after the other
 * TWIN_TAKEN notes. */
void account_routine(Twin *twin, const char *name);
/* Notes lines that no user would expect a twin to use. They are listed after the other TWIN_UNUSED notes. */
void account_ignore(Twin *twin, TwinPlace place, const char *topic);
/* Like account_cite, for lines that a diagnosis uses but a twin does not. */
void account_cite_diagnostic(Twin *twin, TwinPlace place, const char *topic, const char *name);
/* Adds a note of `before`, the names of the nodes ("n1-n3, n5") and `after`, unless the set is empty. */
void account_nodes(Twin *twin, TwinNoteKind kind, const char *before, const TwinSet *nodes,
                   const char *after);
void account_deinit(Twin *twin);

#endif
