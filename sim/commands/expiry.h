/* expiry.h -- This module implements the expiry of keys: it parses and sets times to live, and runs the active expiry
 * cycle. Replicas receive absolute times (PEXPIREAT, SET ... PXAT), so that a key expires at the same moment
 * everywhere. Only the primary deletes an expired key, and it propagates a DEL (§10.1). */
#ifndef COMMANDS_EXPIRY_H
#define COMMANDS_EXPIRY_H

#include "sim/commands/command.h"

typedef enum ExpiryUnit { EXPIRY_SECONDS, EXPIRY_MILLISECONDS } ExpiryUnit;
typedef enum ExpiryBase { EXPIRY_RELATIVE, EXPIRY_ABSOLUTE } ExpiryBase;
typedef enum ExpirySign { EXPIRY_POSITIVE, EXPIRY_NOT_NEGATIVE, EXPIRY_ANY } ExpirySign;

/* Converts argument `at` to a Unix time in ms; a time before 1970 becomes 0. Returns false after an error reply if the
 * argument is not an integer, is too large, or has a sign that `sign` forbids. */
bool expiry_read(Cmd *cmd, uint32_t at, ExpiryUnit unit, ExpiryBase base, ExpirySign sign,
                 uint64_t *expire_ms);
bool expiry_refuse(Cmd *cmd); /* replies "invalid expire time" and returns false */

/* The options NX, XX, GT and LT, which make EXPIRE and HEXPIRE conditional. */
typedef struct ExpiryFlags {
    bool nx, xx, gt, lt;
} ExpiryFlags;
/* Sets the flag that `word` names. Returns false unless `word` is NX, XX, GT or LT. */
bool expiry_note_flag(Slice word, ExpiryFlags *flags);
/* Parses NX, XX, GT and LT from argument 3 up to, but excluding, `end`. Returns false after an error reply. */
bool expiry_read_flags(Cmd *cmd, uint32_t end, ExpiryFlags *flags);
/* Do the flags allow changing the expiry from old_ms to new_ms? An old_ms of 0 (no expiry) counts as infinite. */
bool expiry_flags_allow(const ExpiryFlags *flags, uint64_t old_ms, uint64_t new_ms);

/* Sets the key's expiry and propagates PEXPIREAT. For a past time, a primary deletes the key and propagates DEL. */
void expiry_apply(Cmd *cmd, Key *key, uint64_t expire_ms);

/* Removes a key that has expired, and appends the DEL for replicas to *stream. */
void expiry_remove(Keyspace *keys, Key *key, Text *stream);

/* Runs Redis's activeExpireCycle, every 100 ms on a primary, over `keys` and the databases after it. It samples 20 keys
 * that have an expiry, deletes the expired ones, and repeats while more than a tenth were expired, up to about `most`
 * keys. So a few expired keys can remain, hidden, for a while. Appends the DELs to *stream, and returns their
 * number. */
uint32_t expiry_cycle(Keyspace *keys, uint64_t now_ms, uint32_t most, Text *stream);

#endif
