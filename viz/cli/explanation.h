/* explanation.h -- the result of `slotscope explain`, as text and as JSON (docs/howto/explain.md). */
#ifndef CLI_EXPLANATION_H
#define CLI_EXPLANATION_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "viz/text/printer.h"

typedef struct ExplainedCluster {
    uint64_t hosts[BITSET_WORDS_HOSTS];
    Diagnosis diagnosis;
} ExplainedCluster;

typedef struct Explanation {
    SimTime time;
    bool is_stored; /* read from the records of a trace that this version cannot replay */
    ARRAY_OF(const char *) names; /* of all hosts; borrowed */
    ARRAY_OF(ExplainedCluster) clusters;
} Explanation;

bool explanation_is_healthy(const Explanation *explanation);
void explanation_print(const Explanation *explanation, Printer *printer);
void explanation_write_json(const Explanation *explanation, Text *out);
void explanation_deinit(Explanation *explanation);

#endif
