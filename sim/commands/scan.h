/* scan.h -- These helpers are shared by SCAN, HSCAN, SSCAN and ZSCAN, and by the commands that return random elements,
 * such as SRANDMEMBER. */
#ifndef COMMANDS_SCAN_H
#define COMMANDS_SCAN_H

#include "sim/commands/command.h"
#include "sim/store/types/dict.h"

typedef struct ScanOptions {
    uint64_t cursor;
    int64_t count; /* the COUNT option; 10 by default */
    bool has_pattern;
    Slice pattern;    /* the glob pattern of the MATCH option */
    const char *type; /* the TYPE option of SCAN; NULL matches any type */
    bool type_is_unknown;
    bool names_only; /* the option NOVALUES or NOSCORES was given */
} ScanOptions;

/* These parse the cursor at argument `at`, and the options after it, and return false after an error reply. They are
 * separate because redis-server checks only the cursor if the key does not exist. */
bool scan_read_cursor(Cmd *cmd, uint32_t at, ScanOptions *options);
bool scan_read_options(Cmd *cmd, uint32_t at, ScanOptions *options);

/* One step of SSCAN, ZSCAN or HSCAN: appends members or fields to `batch`, and returns the next cursor. A compact
 * encoding is returned whole, whatever the cursor; a hash table in an order that depends on the server's hash seed. */
uint32_t scan_names(Cmd *cmd, const Value *value, uint64_t cursor, ScanBatch *batch);
/* Writes the reply of HSCAN, SSCAN or ZSCAN. `value` is NULL for a missing key. */
void scan_value(Cmd *cmd, const Value *value, const ScanOptions *options);

/* Writes the reply of HRANDFIELD or SRANDMEMBER with a count: up to `count` distinct elements, or -count elements that
 * may repeat. A NULL `dict` counts as empty. */
void random_elements(Cmd *cmd, const Dict *dict, int64_t count, bool with_values);
/* Checks the range of the count of SRANDMEMBER or the like; `doubled` for WITHVALUES. False after an error reply. */
bool random_count_ok(Cmd *cmd, int64_t count, bool doubled);
/* Fills `picked` with `count` distinct random numbers below `bound`, in ascending order. Requires count <= bound. */
void random_picks(Rng *rng, uint32_t bound, uint32_t count, uint32_t *picked);

#endif
