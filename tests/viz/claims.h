/* claims.h -- This module lists the sentences of the view that test_claims.c can judge, each with a function that
 * checks the sentence against the facts of the trace (facts.h). */
#ifndef TESTS_CLAIMS_H
#define TESTS_CLAIMS_H

#include "tests/viz/facts.h"

#define CLAIM_WORDS_SIZE 120
#define CLAIMS_SAID_MAX  1024

typedef struct Claim { /* the numbers and words that a pattern matched in a sentence, in order */
    uint64_t number[4];
    char word[4][CLAIM_WORDS_SIZE];
    uint32_t numbers, words;
} Claim;

/* Matches a text against a pattern, in which # matches a number, $ matches words, and all else matches itself. */
bool claim_read(const char *text, const char *pattern, Claim *claim);

/* The context while the sentences of a frame are judged: those seen so far, and what "it" in a sentence refers to. */
typedef struct Reading {
    Facts facts;
    HostId observer;   /* whose beliefs the frame shows; HOST_NONE: the truth */
    bool is_slots_tab; /* the texts are those of the Slots tab */
    HostId owner;      /* the primary that needs a successor */
    HostId candidate;  /* the node whose votes are counted */
    int place;         /* the group of connected nodes that was named last; -1: none */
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
    uint32_t (*allowed)(Reading *r, const Claim *c); /* how often a frame may say it; 0: false */
    bool is_rare; /* the test does not require that this sentence occurs */
} ClaimRow;

extern const ClaimRow claim_rows[];
extern const uint32_t claim_row_count;
extern const ClaimRow belief_rows[]; /* for frames that show the beliefs of one node */
extern const uint32_t belief_row_count;

void reading_begin(Reading *reading); /* resets the context for a new frame; keeps the facts */
/* Returns the index of the ClaimRow that matches the sentence, and sets *is_true. Returns -1 if no row matches. */
int reading_judge(Reading *reading, const char *sentence, bool *is_true);

#endif
