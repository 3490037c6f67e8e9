/* explanation.h -- An Explanation is the result of `slotscope explain` for a run: a diagnosis of each cluster at one
 * moment, which can be written as text or as JSON (docs/howto/explain.md). */
#ifndef TEXT_EXPLANATION_H
#define TEXT_EXPLANATION_H

#include "sim/analysis/branch/alternatives.h"
#include "sim/analysis/diagnosis/causes/defects.h"
#include "sim/analysis/diagnosis/diagnosis_text.h"
#include "sim/analysis/verdict/verdict.h"
#include "sim/trace/state/state.h"
#include "viz/text/printer.h"

typedef struct ExplainedCluster {
    uint64_t hosts[BITSET_WORDS_HOSTS];
    Verdict verdict; /* only its diagnosis is about this cluster alone */
} ExplainedCluster;

typedef struct Explanation {
    SimTime time;
    bool is_stored; /* the diagnosis uses only a trace file, which this version cannot replay */
    const char *omitted; /* a sentence about what the trace does not record, or NULL */
    TraceState state;
    DefectEvents defects;         /* the known server defects that occurred up to `time` */
    ARRAY_OF(const char *) names; /* host names by HostId; the strings belong to `state` */
    ARRAY_OF(ExplainedCluster) clusters;
    /* For a finished run that had harm, the caller adds the harm with its cause, and what would have helped. */
    Text run_verdict;
    Alternatives alternatives;
} Explanation;

/* Diagnoses a simulator that has run up to `time`, and tests repairs on it. If `sim` is NULL, it diagnoses the records
 * of `recorded` instead. */
void explanation_init(Explanation *explanation, Sim *sim, const Trace *recorded, SimTime time);
/* Returns the verdict on the run up to that time. */
const Verdict *explanation_of_run(const Explanation *explanation);
bool explanation_is_healthy(const Explanation *explanation);
/* Appends a sentence such as "At 10.000 s, the cluster is down." */
void explanation_verdict(const Explanation *explanation, const ExplainedCluster *cluster,
                         Text *out);
void explanation_print(const Explanation *explanation, Printer *printer);
/* Prints the rest, which needs `run_verdict` and `alternatives`. */
void explanation_print_review(const Explanation *explanation, Printer *printer);
void explanation_write_json(const Explanation *explanation, Text *out);
void explanation_deinit(Explanation *explanation);

/* --- shared with list_explanation.c; `names` has the name of each host --- */

const char *explanation_condition(const Diagnosis *diagnosis); /* e.g. "is down" */
void explanation_print_line(const DiagnosisLine *line, Printer *printer);
struct cJSON *explanation_create_json(void); /* a JSON object with `format` and `version` */
void explanation_add_diagnosis(struct cJSON *object, const Diagnosis *diagnosis,
                               const char *const *names);
/* Adds a text to a JSON object as one line, without the markup for bold (*n1*). */
void explanation_add_prose(struct cJSON *object, const char *name, const Text *prose);

#endif
