/* expiry.h -- times to live: reading them from arguments, setting them, the expiry cycle.
 *
 * Replicas are sent absolute times (PEXPIREAT, SET ... PXAT), so that a key ends at one moment
 * everywhere; only the primary deletes, and tells its replicas by DEL (§10.1). */
#ifndef COMMANDS_EXPIRY_H
#define COMMANDS_EXPIRY_H

#include "sim/commands/command.h"

typedef enum ExpiryUnit { EXPIRY_SECONDS, EXPIRY_MILLISECONDS } ExpiryUnit;
typedef enum ExpiryBase { EXPIRY_RELATIVE, EXPIRY_ABSOLUTE } ExpiryBase;
typedef enum ExpirySign { EXPIRY_POSITIVE, EXPIRY_NOT_NEGATIVE, EXPIRY_ANY } ExpirySign;

/* Argument `at` as a Unix time in ms. False after an error reply: not an integer, or "invalid
 * expire time in 'set' command" (0 or less where POSITIVE is wanted; too large). A time before 1970
 * is 0. */
bool expiry_read(Cmd *cmd, uint32_t at, ExpiryUnit unit, ExpiryBase base, ExpirySign sign,
                 uint64_t *expire_ms);
bool expiry_refuse(Cmd *cmd); /* replies "invalid expire time" and returns false */

/* The conditions of EXPIRE and HEXPIRE. */
typedef struct ExpiryFlags {
    bool nx, xx, gt, lt;
} ExpiryFlags;
bool expiry_note_flag(Slice word, ExpiryFlags *flags); /* false: the word is not one */
/* Reads them from argument 3 to before `end`; false after an error reply. */
bool expiry_read_flags(Cmd *cmd, uint32_t end, ExpiryFlags *flags);
/* Whether they allow a change from old_ms, where 0 is never and later than any time. */
bool expiry_flags_allow(const ExpiryFlags *flags, uint64_t old_ms, uint64_t new_ms);

/* The key ends then: deleted at once if that is past; propagated as PEXPIREAT or DEL. */
void expiry_apply(Cmd *cmd, Key *key, uint64_t expire_ms);

/* Removes a key that has expired, and appends the DEL for replicas to *stream. */
void expiry_remove(Keyspace *keys, Key *key, Text *stream);

/* activeExpireCycle, each 100 ms on a primary: looks at 20 keys that have an expiry, deletes the
 * expired ones, and goes on as long as more than a tenth of them were; ends after some `most` keys.
 * So a few expired keys among many others stay for a while, hidden. Appends the DELs to *stream.
 * It visits `keys` and the databases after it. Returns how many were deleted. */
uint32_t expiry_cycle(Keyspace *keys, uint64_t now_ms, uint32_t most, Text *stream);

#endif
