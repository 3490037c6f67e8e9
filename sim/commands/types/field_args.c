/* field_args.c -- see field_args.h. */
#include "sim/commands/types/field_args.h"

#include "sim/config/rule.h"

/* The latest expiry of a hash field that Redis accepts, in Unix ms. */
#define REDIS_TIME_MAX ((UINT64_C(1) << 46) - 1)

#define HGETEX_OPTIONS (SET_TIMES | SET_PERSIST)
#define HSETEX_OPTIONS (SET_TIMES | SET_KEEPTTL | SET_FNX | SET_FXX)

static bool is_valkey(const Cmd *cmd)
{
    return rule_on(cmd->rules, RULE_REPLIES_OF_VALKEY);
}

static bool refuse(Cmd *cmd, const char *message)
{
    reply_error(cmd->reply, "ERR %s", message);
    return false;
}

/* Returns the option (EX, PX, EXAT or PXAT) that says how to read the time argument of this variant of HEXPIRE. */
static SetOptions time_of_hexpire(const Cmd *cmd)
{
    uint32_t option = SET_EX;
    if (command_is(cmd->row, COMMAND_HPEXPIRE)) option = SET_PX;
    if (command_is(cmd->row, COMMAND_HEXPIREAT)) option = SET_EXAT;
    if (command_is(cmd->row, COMMAND_HPEXPIREAT)) option = SET_PXAT;
    return (SetOptions){.given = option, .time_at = 2};
}

/* --- Valkey --- */

#define VALKEY_BAD_COUNT                                                                           \
    "numfields should be greater than 0 and match the provided number of fields"

/* Returns the position of the keyword FIELDS, or 0 after an error reply. */
static uint32_t valkey_find_keyword(Cmd *cmd, uint32_t from)
{
    for (uint32_t at = from; at + 1 < cmd->argc; at++)
        if (slice_is(cmd->argv[at], "fields")) return at;
    refuse(cmd, VALKEY_BAD_COUNT);
    return 0;
}

/* Parses the count after FIELDS, which is argv[keyword], and checks that `step` arguments remain for each field. */
static bool valkey_read_count(Cmd *cmd, uint32_t keyword, uint32_t step, const char *message,
                              FieldArgs *args)
{
    int64_t count;
    if (!cmd_integer(cmd, keyword + 1, &count)) return false;
    args->first = keyword + 2;
    args->count = (cmd->argc - args->first) / step;
    if (count == 0 || count != args->count || (cmd->argc - args->first) % step != 0)
        return refuse(cmd, message);
    return true;
}

static bool valkey_read_options(Cmd *cmd, uint32_t allowed, uint32_t step, FieldArgs *args)
{
    uint32_t keyword = valkey_find_keyword(cmd, 1);
    return keyword > 0 && set_options_read(cmd, 2, keyword, allowed, &args->options) &&
           valkey_read_count(cmd, keyword, step, VALKEY_BAD_COUNT, args);
}

static bool valkey_hexpire(Cmd *cmd, Fields *fields, FieldArgs *args)
{
    uint32_t keyword = valkey_find_keyword(cmd, 3);
    return keyword > 0 && expiry_read_flags(cmd, keyword, &args->flags) &&
           valkey_read_count(cmd, keyword, 1, VALKEY_BAD_COUNT, args) &&
           set_options_read_time(cmd, EXPIRY_NOT_NEGATIVE, &args->options) &&
           fields_open(cmd, fields);
}

static bool valkey_hsetex(Cmd *cmd, Fields *fields, FieldArgs *args)
{
    if (!valkey_read_options(cmd, HSETEX_OPTIONS | SET_NX | SET_XX, 2, args) ||
        !fields_open(cmd, fields))
        return false;
    if (args->options.given & (fields->key ? SET_NX : SET_XX)) {
        reply_integer(cmd->reply, 0);
        return false;
    }
    return set_options_read_time(cmd, EXPIRY_NOT_NEGATIVE, &args->options);
}

/* --- Redis --- */

static bool redis_read_time(Cmd *cmd, SetOptions *options)
{
    int64_t time;
    if (!cmd_integer(cmd, options->time_at, &time)) return false;
    if (time < 0) return refuse(cmd, "invalid expire time, must be >= 0");
    if (!set_options_read_time(cmd, EXPIRY_NOT_NEGATIVE, options)) return false;
    return options->expire_ms <= REDIS_TIME_MAX || expiry_refuse(cmd);
}

static bool redis_refuse_word(Cmd *cmd, Slice word)
{
    reply_error(cmd->reply, "ERR unknown argument: %.*s", (int)word.size, word.chars);
    return false;
}

/* Parses the count after FIELDS, which is argv[*at], as Redis does, and moves *at to the fields' last argument. */
static bool redis_read_count(Cmd *cmd, uint32_t *at, uint32_t step, const char *message,
                             FieldArgs *args)
{
    int64_t count;
    if (!slice_integer(cmd->argv[*at + 1], &count) || count < 1) return refuse(cmd, message);
    args->first = *at + 2;
    if (count > (cmd->argc - args->first) / step) return refuse(cmd, "wrong number of arguments");
    args->count = (uint32_t)count;
    *at += 1 + args->count * step;
    return true;
}

static bool redis_list(Cmd *cmd, FieldArgs *args)
{
    int64_t count;
    if (!slice_is(cmd->argv[2], "fields"))
        return refuse(cmd, "Mandatory argument FIELDS is missing or not at the right position");
    if (!slice_integer(cmd->argv[3], &count) || count < 1)
        return refuse(cmd, "Number of fields must be a positive integer");
    if (count != cmd->argc - 4)
        return refuse(cmd, "The `numfields` parameter must match the number of arguments");
    *args = (FieldArgs){.first = 4, .count = cmd->argc - 4};
    return true;
}

#define REDIS_KEYWORD_TWICE "FIELDS keyword specified multiple times"
#define REDIS_NO_KEYWORD    "missing FIELDS argument"

static bool redis_hexpire(Cmd *cmd, FieldArgs *args)
{
    ExpiryFlags *flags = &args->flags;
    if (!redis_read_time(cmd, &args->options)) return false;
    for (uint32_t at = 3; at < cmd->argc; at++) {
        if (expiry_note_flag(cmd->argv[at], flags)) continue;
        if (!slice_is(cmd->argv[at], "fields")) return redis_refuse_word(cmd, cmd->argv[at]);
        if (args->first > 0) return refuse(cmd, REDIS_KEYWORD_TWICE);
        if (at + 2 >= cmd->argc)
            return refuse(cmd, "FIELDS requires at least numfields and one field argument");
        if (!redis_read_count(cmd, &at, 1, "Parameter `numFields` should be greater than 0", args))
            return false;
    }
    if (args->first == 0) return refuse(cmd, REDIS_NO_KEYWORD);
    return flags->nx + flags->xx + flags->gt + flags->lt <= 1 ||
           refuse(cmd, "Multiple condition flags specified");
}

/* Parses the option of HSETEX or HGETEX at argv[*at] as Redis does, and moves *at to the option's last argument. */
static bool redis_read_option(Cmd *cmd, uint32_t *at, uint32_t allowed, SetOptions *options)
{
    bool is_strict = rule_on(cmd->rules, RULE_COMMANDS_OF_REDIS_8_12);
    uint32_t known = is_strict ? allowed : HGETEX_OPTIONS | HSETEX_OPTIONS;
    uint32_t option = set_option_named(cmd->argv[*at]) & known;
    uint32_t conditions = SET_FNX | SET_FXX;
    if (option == 0) return redis_refuse_word(cmd, cmd->argv[*at]);
    if (option & conditions && options->given & conditions)
        return refuse(cmd, "Only one of FXX or FNX arguments can be specified");
    uint32_t excluded = option & SET_TIMES ? ~conditions : option | SET_TIMES;
    if (!(option & conditions) && options->given & excluded) {
        reply_error(cmd->reply,
                    "ERR Only one of EX, PX, EXAT, PXAT or %s arguments can be specified",
                    allowed & SET_PERSIST ? "PERSIST" : "KEEPTTL");
        return false;
    }
    options->given |= option;
    if (!(option & SET_TIMES)) return true;
    options->time_at = ++*at;
    return *at < cmd->argc ? redis_read_time(cmd, options) : refuse(cmd, "missing expire time");
}

static bool redis_read_options(Cmd *cmd, uint32_t allowed, uint32_t step, FieldArgs *args)
{
    for (uint32_t at = 2; at < cmd->argc; at++) {
        if (!slice_is(cmd->argv[at], "fields")) {
            if (!redis_read_option(cmd, &at, allowed, &args->options)) return false;
            continue;
        }
        if (args->first > 0) return refuse(cmd, REDIS_KEYWORD_TWICE);
        if (at + 1 == cmd->argc) {
            reply_error(cmd->reply, "ERR wrong number of arguments for '%s' command",
                        cmd->row->name);
            return false;
        }
        if (!redis_read_count(cmd, &at, step, "invalid number of fields", args)) return false;
    }
    if (args->first == 0) return refuse(cmd, REDIS_NO_KEYWORD);
    return (args->options.given & ~allowed) == 0 || refuse(cmd, "unknown argument");
}

/* --- by command --- */

bool field_args_of_list(Cmd *cmd, Fields *fields, FieldArgs *args)
{
    *args = (FieldArgs){0};
    if (!is_valkey(cmd)) return fields_open(cmd, fields) && redis_list(cmd, args);
    const char *message = cmd->row->flags & CF_WRITE ? VALKEY_BAD_COUNT : "syntax error";
    return valkey_read_count(cmd, 2, 1, message, args) && fields_open(cmd, fields);
}

bool field_args_of_hexpire(Cmd *cmd, Fields *fields, FieldArgs *args)
{
    *args = (FieldArgs){.options = time_of_hexpire(cmd)};
    if (is_valkey(cmd)) return valkey_hexpire(cmd, fields, args);
    return fields_open(cmd, fields) && redis_hexpire(cmd, args);
}

bool field_args_of_hgetex(Cmd *cmd, Fields *fields, FieldArgs *args)
{
    *args = (FieldArgs){0};
    if (!is_valkey(cmd))
        return fields_open(cmd, fields) && redis_read_options(cmd, HGETEX_OPTIONS, 1, args);
    cmd->looks_up = true;
    return valkey_read_options(cmd, HGETEX_OPTIONS, 1, args) && fields_open(cmd, fields) &&
           set_options_read_time(cmd, EXPIRY_NOT_NEGATIVE, &args->options);
}

bool field_args_of_hsetex(Cmd *cmd, Fields *fields, FieldArgs *args)
{
    *args = (FieldArgs){0};
    if (is_valkey(cmd)) return valkey_hsetex(cmd, fields, args);
    return redis_read_options(cmd, HSETEX_OPTIONS, 2, args) && fields_open(cmd, fields);
}
