/* slots.c -- the sentences that describe the slots figure, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

const SentencePattern slots_sentences[] = {{0}};
