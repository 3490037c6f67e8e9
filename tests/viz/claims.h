/* claims.h -- the sentences of the view that test_claims.c can judge, and how each is worked out
 * again from the facts. */
#ifndef TESTS_CLAIMS_H
#define TESTS_CLAIMS_H

#include "tests/viz/facts.h"

#define CLAIM_WORDS_SIZE 120
#define CLAIMS_SAID_MAX  1024

typedef struct Claim { /* what stands in a sentence, in the order of its pattern */
    uint64_t number[4];
    char word[4][CLAIM_WORDS_SIZE];
    uint32_t numbers, words;
} Claim;

/* Reads a text by a pattern: # is a number and $ are words; everything else stands for itself. */
bool claim_read(const char *text, const char *pattern, Claim *claim);

/* A frame while it is read: what it has said so far, and what "it" in a sentence stands for. */
typedef struct Reading {
    Facts facts;
    HostId observer;  /* whose beliefs the frame shows; HOST_NONE: the truth */
    HostId subject;   /* named last in a title */
    HostId candidate; /* for whom votes are told */
    int place;        /* the island or zone named last; -1 */
    HostId owner;     /* named last in the list of owners */
    bool is_reach;    /* the next numbers are those of "Reachable voters" */
    bool is_count;    /* or of "votes received" */
    char said[CLAIMS_SAID_MAX][CLAIM_WORDS_SIZE];
    uint32_t said_count;
} Reading;

#define CLAIM_MANY UINT32_MAX
static inline uint32_t claim_if(bool is_true)
{
    return is_true ? CLAIM_MANY : 0;
}

typedef struct ClaimRow {
    const char *pattern;
    uint32_t (*allowed)(Reading *r, const Claim *c); /* so often it may be said; 0: it is false */
    bool is_rare; /* no lesson of every day brings it: it need not occur */
} ClaimRow;

extern const ClaimRow claim_rows[];
extern const uint32_t claim_row_count;
extern const ClaimRow belief_rows[]; /* claims_belief.c: for frames with an observer */
extern const uint32_t belief_row_count;

void reading_begin(Reading *reading); /* another frame; the facts stay */
/* The row of a sentence in its table, and whether it is true; -1: no sentence of ours. */
int reading_judge(Reading *reading, const char *sentence, bool *is_true);

#endif
