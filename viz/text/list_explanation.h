/* list_explanation.h -- the diagnosis of node lists, as text and as JSON (docs/howto/explain.md). */
#ifndef TEXT_LIST_EXPLANATION_H
#define TEXT_LIST_EXPLANATION_H

#include "sim/analysis/diagnosis/list_diagnosis.h"
#include "viz/text/printer.h"

void list_explanation_print(const ListDiagnosis *lists, Printer *printer);
void list_explanation_write_json(const ListDiagnosis *lists, Text *out);

#endif
