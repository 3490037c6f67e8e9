/* queue.c -- the sentences that describe the queue figure, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

const SentencePattern queue_sentences[] = {{0}};
