/* list_explanation.h -- This module writes the diagnosis of a real cluster's pasted node lists as text and as JSON
 * (docs/howto/explain.md). explanation.h does the same for a simulated run. */
#ifndef TEXT_LIST_EXPLANATION_H
#define TEXT_LIST_EXPLANATION_H

#include "sim/analysis/diagnosis/lists/list_diagnosis.h"
#include "sim/analysis/diagnosis/diagnosis_text.h"
#include "viz/text/printer.h"

/* Diagnoses one pasted UTF-8 text, which need not contain a node list; messages call it `name`. Returns false and sets
 * *err if it is damaged or not about a cluster. Otherwise the caller must call list_diagnosis_deinit(). */
[[nodiscard]] bool list_explanation_read(ListDiagnosis *out, const char *name, Slice text,
                                         Error *err);
/* LIST_BRIEF leaves the disagreements, risks and assumptions out if there is a repair, except what was not read. */
typedef enum ListDetail { LIST_BRIEF, LIST_DETAILED } ListDetail;
/* Appends the explanation, without scripts. Its first line is the verdict, as prose without markup. */
void list_explanation_layout(const ListDiagnosis *lists, ListDetail detail, DiagnosisText *layout);
void list_explanation_print(const ListDiagnosis *lists, ListDetail detail, Printer *printer);
void list_explanation_write_json(const ListDiagnosis *lists, Text *out);

#endif
