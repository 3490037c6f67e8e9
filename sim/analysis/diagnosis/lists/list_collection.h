/* list_collection.h -- This module writes the read-only shell commands with which an operator can collect what the
 * pasted node lists lack (docs/howto/explain.md). */
#ifndef DIAGNOSIS_LIST_COLLECTION_H
#define DIAGNOSIS_LIST_COLLECTION_H

#include "sim/analysis/diagnosis/lists/lists.h"

/* Writes into *out how an operator can collect the missing state. `survey` is NULL if there is no usable node list. */
void list_collection_write(Collection *out, const Twin *twin, const Survey *survey);

#endif
