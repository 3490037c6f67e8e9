/* record_json.h -- These functions convert parsed JSON into a work record. They are private to this folder: hand_in.c
 * uses them for the records in a hand-in file. */
#ifndef WORK_RECORD_JSON_H
#define WORK_RECORD_JSON_H

#include "lua/classroom/work/hand_in.h"
#include "sim/analysis/export/json.h"

/* Checks the member "format" of a record or a hand-in. *err is set only for HAND_IN_NEWER. */
HandInStatus work_check_format(const cJSON *object, Error *err);
/* Checks the format and reads a whole record. *record is zeroed on failure. */
HandInStatus work_from_json(WorkRecord *record, const cJSON *object, Error *err);

#endif
