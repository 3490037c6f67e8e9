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

/* Appends the record as one line of JSON, without a line feed. */
void work_write(const WorkRecord *record, Text *out);
/* Parses the output of work_write into *record, which is zeroed on failure. */
bool work_parse(WorkRecord *record, const char *json, Error *err);

typedef struct HandIn {
    Text student; /* on one line, without surplus spaces; may be empty */
    ARRAY_OF(WorkRecord) records;
} HandIn;

typedef enum HandInStatus {
    HAND_IN_OK,
    HAND_IN_FOREIGN, /* some other kind of file */
    HAND_IN_NEWER,
    HAND_IN_DAMAGED
} HandInStatus;

void hand_in_write(const char *student, const WorkRecord *records, uint32_t count, Text *out);
/* Parses a hand-in file into *file. On failure, *err gives the cause and a remedy, and *file still has the student's
 * name and the intact records. */
HandInStatus hand_in_read(HandIn *file, const char *json, Error *err);
void hand_in_deinit(HandIn *file);
/* Appends "Mia-Berg-13-one-slot.slotscope.json". The subject is a scenario's name or an assignment's title. Of each
 * part, ASCII letters and digits and the characters from U+00C0 on, except U+2000 to U+206F, remain, up to 60 bytes. */
void hand_in_file_name(const char *student, const char *subject, Text *out);

#endif
