/* evidence.c -- the sentences that describe the evidence figure, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

const SentencePattern evidence_sentences[] = {{0}};
