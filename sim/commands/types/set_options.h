/* set_options.h -- This module parses the options that SET, GETEX and MSETEX share, such as NX and EX. In Valkey,
 * HSETEX and HGETEX use the same parser (parseExtendedStringArgumentsOrReply). */
#ifndef COMMANDS_SET_OPTIONS_H
#define COMMANDS_SET_OPTIONS_H

#include "sim/commands/command.h"
#include "sim/commands/expiry.h"

typedef enum SetOption {
    SET_NX = 1 << 0,
    SET_XX = 1 << 1,
    SET_FNX = 1 << 2,
    SET_FXX = 1 << 3,
    SET_GET = 1 << 4,
    SET_KEEPTTL = 1 << 5,
    SET_PERSIST = 1 << 6,
    SET_EX = 1 << 7,
    SET_PX = 1 << 8,
    SET_EXAT = 1 << 9,
    SET_PXAT = 1 << 10,
    SET_IFEQ = 1 << 11,
    SET_IFNE = 1 << 12,
    SET_IFDEQ = 1 << 13,
    SET_IFDNE = 1 << 14,
    SET_TIMES = SET_EX | SET_PX | SET_EXAT | SET_PXAT,
    SET_COMPARISONS = SET_IFEQ | SET_IFNE | SET_IFDEQ | SET_IFDNE
} SetOption;

typedef struct SetOptions {
    uint32_t given;     /* the options that the request has, as SetOption bits */
    uint32_t time_at;   /* the index of the argument after EX, PX, EXAT or PXAT */
    uint64_t expire_ms; /* the expiry in Unix ms; set by set_options_read_time */
    Slice operand;      /* the value or digest after IFEQ, IFNE, IFDEQ or IFDNE */
} SetOptions;

/* The SetOption that a word names, or 0. */
uint32_t set_option_named(Slice word);
/* Parses the options in argv[first] to argv[end - 1]. Returns false after replying with a syntax error. */
bool set_options_read(Cmd *cmd, uint32_t first, uint32_t end, uint32_t allowed,
                      SetOptions *options);
/* Converts the time after EX, PX, EXAT or PXAT, if any, to options->expire_ms. Returns false after an error reply. */
bool set_options_read_time(Cmd *cmd, ExpirySign sign, SetOptions *options);
/* Propagates the command with an absolute expiry (PXAT), dropping the options in `omitted` that precede argv[end]. */
void set_options_propagate(Cmd *cmd, const SetOptions *options, uint32_t omitted, uint32_t end);

/* The result of IFEQ and the other comparisons on a string key. After COMPARISON_INVALID, reply with an error. */
typedef enum Comparison { COMPARISON_FAILS, COMPARISON_HOLDS, COMPARISON_INVALID } Comparison;
Comparison set_options_compare(const SetOptions *options, const Key *key);
void set_options_reply_invalid(Cmd *cmd);

#endif
