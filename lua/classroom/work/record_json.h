/* record_json.h -- what hand_in.c needs of record_json.c. */
#ifndef WORK_RECORD_JSON_H
#define WORK_RECORD_JSON_H

#include "lua/classroom/work/hand_in.h"
#include "sim/analysis/export/json.h"

/* Checks the member "format" of a record or a hand-in. *err is set only for HAND_IN_NEWER. */
HandInStatus work_check_format(const cJSON *object, Error *err);
/* The same for a whole record, which is zeroed on failure. */
HandInStatus work_from_json(WorkRecord *record, const cJSON *object, Error *err);

#endif
