/* list_explanation.h -- the diagnosis of node lists, as text and as JSON (docs/howto/explain.md). */
#ifndef TEXT_LIST_EXPLANATION_H
#define TEXT_LIST_EXPLANATION_H

#include "sim/analysis/diagnosis/lists/list_diagnosis.h"
#include "sim/analysis/diagnosis/outline.h"
#include "viz/text/printer.h"

/* Diagnoses one pasted text in UTF-8, which need not have a node list; `name` is what sentences call it. False and
 * *err if it is damaged or not about a cluster. Otherwise the caller must list_diagnosis_deinit(). */
bool list_explanation_read(ListDiagnosis *out, const char *name, Slice text, Error *err);
/* Appends the whole explanation. Its first line is the verdict, as prose without markup. */
void list_explanation_outline(const ListDiagnosis *lists, Outline *outline);
void list_explanation_print(const ListDiagnosis *lists, Printer *printer);
void list_explanation_write_json(const ListDiagnosis *lists, Text *out);

#endif
