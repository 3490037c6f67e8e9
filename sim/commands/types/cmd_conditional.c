/* cmd_conditional.c -- This file implements the commands that compare or digest the value of a string: DELIFEQ
 * (Valkey), DELEX and DIGEST (Redis), and the options IFEQ, IFNE, IFDEQ and IFDNE of SET. */
#include "sim/base/hash/xxh3.h"
#include "sim/commands/types/set_options.h"
#include "sim/config/rule.h"

#include <inttypes.h>
#include <stdio.h>

#define DIGEST_SIZE 16

static void write_digest(const Key *key, char digest[DIGEST_SIZE + 1])
{
    snprintf(digest, DIGEST_SIZE + 1, "%016" PRIx64, xxh3_of(blob_slice(key->value.u.string)));
}

Comparison set_options_compare(const SetOptions *options, const Key *key)
{
    bool is_equal;
    if (options->given & (SET_IFDEQ | SET_IFDNE)) {
        char digest[DIGEST_SIZE + 1];
        if (options->operand.size != DIGEST_SIZE) return COMPARISON_INVALID;
        write_digest(key, digest);
        is_equal = slice_is(options->operand, digest);
    } else {
        is_equal = slice_equal(options->operand, blob_slice(key->value.u.string));
    }
    bool wants_equal = options->given & (SET_IFEQ | SET_IFDEQ);
    return is_equal == wants_equal ? COMPARISON_HOLDS : COMPARISON_FAILS;
}

void set_options_reply_invalid(Cmd *cmd)
{
    reply_error(cmd->reply, "ERR must be exactly %d hexadecimal characters", DIGEST_SIZE);
}

void cmd_digest(Cmd *cmd)
{
    bool wrong;
    char digest[DIGEST_SIZE + 1];
    const Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (!key) {
        if (!wrong) reply_null(cmd->reply);
        return;
    }
    write_digest(key, digest);
    work_read(cmd_work(cmd), &key->value, 1);
    reply_bulk_text(cmd->reply, digest);
}

static void delete_if(Cmd *cmd, Key *key, const SetOptions *options)
{
    Comparison result = key ? set_options_compare(options, key) : COMPARISON_FAILS;
    if (result == COMPARISON_HOLDS) {
        cmd_propagate(cmd, (Slice[]){slice_of("DEL"), cmd->argv[1]}, 2);
        cmd_delete(cmd, key);
    }
    if (result == COMPARISON_INVALID) set_options_reply_invalid(cmd);
    else reply_integer(cmd->reply, result == COMPARISON_HOLDS);
}

/* DELIFEQ key value */
void cmd_delifeq(Cmd *cmd)
{
    bool wrong;
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (!wrong) delete_if(cmd, key, &(SetOptions){.given = SET_IFEQ, .operand = cmd->argv[2]});
}

/* DELEX key IFEQ value | IFNE value */
static void delex_of_valkey(Cmd *cmd)
{
    SetOptions options = {0};
    if (!set_options_read(cmd, 2, cmd->argc, SET_IFEQ | SET_IFNE, &options)) return;
    bool wrong;
    Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (!wrong) delete_if(cmd, key, &options);
}

/* DELEX key [IFEQ value | IFNE value | IFDEQ digest | IFDNE digest] */
void cmd_delex(Cmd *cmd)
{
    bool is_valkey = rule_on(cmd->rules, RULE_REPLIES_OF_VALKEY);
    if (cmd->argc == 4 && is_valkey) {
        delex_of_valkey(cmd);
        return;
    }
    if (cmd->argc == 2 && !is_valkey) {
        cmd_del(cmd);
        return;
    }
    if (cmd->argc != 4) {
        reply_error(cmd->reply, "ERR wrong number of arguments for 'delex' command");
        return;
    }
    SetOptions options = {.given = set_option_named(cmd->argv[2]) & SET_COMPARISONS,
                          .operand = cmd->argv[3]};
    Key *key = cmd_lookup(cmd, cmd->argv[1]);
    if (key && key->value.type != VALUE_STRING)
        reply_error(cmd->reply, "ERR Key should be of string type if conditions are specified");
    else if (key && options.given == 0)
        reply_error(cmd->reply, "ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
    else delete_if(cmd, key, &options);
}
