/* hand_in.h -- These functions write and read work records as JSON, either singly for storage or together in the
 * hand-in file that a student submits (docs/reference/grading.md):
 *
 *     {"slotscope":"hand-in","format":1,"student":"Mia Berg","records":[RECORD, ...]}
 *
 * The checksum of a record covers its values, not its layout. It detects damage and is no signature. */
#ifndef WORK_HAND_IN_H
#define WORK_HAND_IN_H

#include "lua/classroom/work/work.h"

#define HAND_IN_FORMAT   1u
#define HAND_IN_SUFFIX   ".slotscope.json"
#define HAND_IN_SIZE_MAX (8u << 20)
#define HAND_IN_NAME_MAX 200u /* bytes of a student's name; the reader cuts a longer one */

/* Appends a learner's work record as one line of JSON, without a line feed. */
void work_write(const WorkRecord *record, Text *out);
/* Parses the output of work_write into *record, which is zeroed on failure. */
[[nodiscard]] bool work_parse(WorkRecord *record, const char *json, Error *err);

typedef struct HandIn {
    Text student; /* the name, on one line and without surplus spaces; may be empty */
    ARRAY_OF(WorkRecord) records;
} HandIn;

typedef enum HandInStatus {
    HAND_IN_OK,
    HAND_IN_FOREIGN, /* the file is not a hand-in file at all */
    HAND_IN_NEWER,
    HAND_IN_DAMAGED
} HandInStatus;

void hand_in_write(const char *student, const WorkRecord *records, uint32_t count, Text *out);
/* Parses a hand-in file into *file. On failure, *err gives the cause and a remedy, and *file still has the student's
 * name and the intact records. */
HandInStatus hand_in_read(HandIn *file, const char *json, Error *err);
void hand_in_deinit(HandIn *file);
/* Appends a file name such as "Mia-Berg-13-one-slot.slotscope.json". `subject` is a scenario's name or an assignment's
 * title. Both texts are cut to 60 bytes, and their spaces and most punctuation become "-". */
void hand_in_file_name(const char *student, const char *subject, Text *out);

#endif
