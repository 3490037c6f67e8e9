/* migration.c -- the sentences that describe the migration figure, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

const SentencePattern migration_sentences[] = {{0}};
