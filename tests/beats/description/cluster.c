/* cluster.c -- the sentences that describe the cluster figure, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

const SentencePattern cluster_sentences[] = {{0}};
