/* chart.c -- the sentences that describe the chart figure, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

const SentencePattern chart_sentences[] = {{0}};
