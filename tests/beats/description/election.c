/* election.c -- the sentences that describe the election figure, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

const SentencePattern election_sentences[] = {{0}};
