/* gossip.c -- the sentences that describe the gossip figure, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

const SentencePattern gossip_sentences[] = {{0}};
