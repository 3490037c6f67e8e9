/* set_options.c -- see set_options.h. */
#include "sim/commands/types/set_options.h"

#include "sim/config/rule.h"

#include <inttypes.h>
#include <stdio.h>

#define LIFETIMES (SET_TIMES | SET_KEEPTTL | SET_PERSIST)

/* The option names, indexed by the bit number of a SetOption. */
static const char *const names[] = {"nx",      "xx",      "fnx",  "fxx",   "get",
                                    "keepttl", "persist", "ex",   "px",    "exat",
                                    "pxat",    "ifeq",    "ifne", "ifdeq", "ifdne"};

uint32_t set_option_named(Slice word)
{
    for (uint32_t i = 0; i < ARRAY_LENGTH(names); i++)
        if (slice_is(word, names[i])) return 1u << i;
    return 0;
}

/* Returns the options that must not precede `option` in a request. Redis before 8.10 accepts NX or XX after IFEQ. */
static uint32_t excluded_by(const Cmd *cmd, uint32_t option)
{
    uint32_t only_valkey = rule_on(cmd->rules, RULE_REPLIES_OF_VALKEY) ? SET_IFEQ | SET_IFNE : 0;
    if (option & LIFETIMES) return LIFETIMES & ~option;
    if (option & SET_COMPARISONS)
        return SET_NX | SET_XX | (SET_COMPARISONS & ~option) | only_valkey;
    if (option & (SET_NX | SET_XX))
        return ((SET_NX | SET_XX) & ~option) |
               (rules_have_option(cmd->rules, "8.10", "7.2") ? SET_COMPARISONS : 0);
    return option & (SET_FNX | SET_FXX) ? (SET_FNX | SET_FXX) & ~option : 0;
}

bool set_options_read(Cmd *cmd, uint32_t first, uint32_t end, uint32_t allowed, SetOptions *options)
{
    for (uint32_t i = first; i < end; i++) {
        uint32_t option = set_option_named(cmd->argv[i]) & allowed;
        bool lacks_argument = option & (SET_TIMES | SET_COMPARISONS) && i + 1 == end;
        if (option == 0 || lacks_argument || options->given & excluded_by(cmd, option)) {
            cmd_reply_syntax(cmd);
            return false;
        }
        options->given |= option;
        if (option & SET_TIMES) options->time_at = ++i;
        else if (option & SET_COMPARISONS) options->operand = cmd->argv[++i];
    }
    return true;
}

bool set_options_read_time(Cmd *cmd, ExpirySign sign, SetOptions *options)
{
    if (!(options->given & SET_TIMES)) return true;
    return expiry_read(cmd, options->time_at,
                       options->given & (SET_EX | SET_EXAT) ? EXPIRY_SECONDS : EXPIRY_MILLISECONDS,
                       options->given & (SET_EX | SET_PX) ? EXPIRY_RELATIVE : EXPIRY_ABSOLUTE, sign,
                       &options->expire_ms);
}

void set_options_propagate(Cmd *cmd, const SetOptions *options, uint32_t omitted, uint32_t end)
{
    char digits[24];
    Slices words = {0};
    snprintf(digits, sizeof(digits), "%" PRIu64, options->expire_ms);
    for (uint32_t i = 0; i < cmd->argc; i++) {
        if (options->given & (SET_TIMES & ~SET_PXAT) && i + 1 == options->time_at) {
            array_push(cmd->mem, &words, slice_of("PXAT"));
            array_push(cmd->mem, &words, slice_of(digits));
            i++;
        } else if (i < 2 || i >= end || !(set_option_named(cmd->argv[i]) & omitted)) {
            array_push(cmd->mem, &words, cmd->argv[i]);
        }
    }
    cmd_propagate(cmd, words.items, words.count);
    array_deinit(cmd->mem, &words);
}
