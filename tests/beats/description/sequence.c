/* sequence.c -- the sentences that describe the sequence figure, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

const SentencePattern sequence_sentences[] = {{0}};
