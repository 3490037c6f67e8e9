/* explanation.h -- the result of `slotscope explain`, as text and as JSON (docs/howto/explain.md). */
#ifndef TEXT_EXPLANATION_H
#define TEXT_EXPLANATION_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/trace/state.h"
#include "viz/text/printer.h"

typedef struct ExplainedCluster {
    uint64_t hosts[BITSET_WORDS_HOSTS];
    Diagnosis diagnosis;
} ExplainedCluster;

typedef struct Explanation {
    SimTime time;
    bool is_stored; /* read from the records of a trace that this version cannot replay */
    TraceState state;
    ARRAY_OF(const char *) names; /* of all hosts, in `state` */
    ARRAY_OF(ExplainedCluster) clusters;
} Explanation;

/* Diagnoses a simulator that stands at `time`, and tests repairs. Without one (NULL), it reads the
 * records of `recorded`. */
void explanation_init(Explanation *explanation, Sim *sim, const Trace *recorded, SimTime time);
bool explanation_is_healthy(const Explanation *explanation);
/* "At 10.000 s, the cluster is down." */
void explanation_verdict(const Explanation *explanation, const ExplainedCluster *cluster,
                         Text *out);
void explanation_print(const Explanation *explanation, Printer *printer);
void explanation_write_json(const Explanation *explanation, Text *out);
void explanation_deinit(Explanation *explanation);

#endif
