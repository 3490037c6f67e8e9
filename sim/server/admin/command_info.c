/* command_info.c -- COMMAND: what a server tells of its commands (redis-server 7.0: server.c).
 *
 * Simplified: no notes of key specifications. */
#include "sim/base/assert.h"
#include "sim/commands/command_about.h"
#include "sim/config/rule.h"
#include "sim/server/cost/price.h"
#include "sim/server/server_internal.h"
#include "sim/store/glob.h"

#include <string.h>

/* --- one command --- */

static const struct {
    uint32_t flag;
    const char *word;
} flag_words[] = {
    {CF_WRITE, "write"},
    {CF_READONLY, "readonly"},
    {CF_DENYOOM, "denyoom"},
    {CF_ADMIN, "admin"},
    {CF_PUBSUB, "pubsub"},
    {CF_NOSCRIPT, "noscript"},
    {CF_BLOCKING, "blocking"},
    {CF_LOADING, "loading"},
    {CF_STALE, "stale"},
    {CF_SKIP_MONITOR, "skip_monitor"},
    {CF_SKIP_SLOWLOG, "skip_slowlog"},
    {CF_ASKING, "asking"},
    {CF_FAST, "fast"},
    {CF_NO_AUTH, "no_auth"},
    {CF_NO_MANDATORY_KEYS, "no_mandatory_keys"},
    {CF_NO_ASYNC_LOADING, "no_async_loading"},
    {CF_NO_MULTI, "no_multi"},
    {CF_MOVABLE, "movablekeys"},
    {CF_ALLOW_BUSY, "allow_busy"},
    {CF_SCRIPT_RUNNER, "script_runner"},
};

static void reply_flags(Reply *reply, uint32_t flags, Family version)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < ARRAY_LENGTH(flag_words); i++)
        count += (flags & flag_words[i].flag) != 0;
    reply_set(reply, count);
    for (uint32_t i = 0; i < ARRAY_LENGTH(flag_words); i++) {
        if (!(flags & flag_words[i].flag)) continue;
        bool is_renamed = flag_words[i].flag == CF_SKIP_SLOWLOG && version == FAMILY_VALKEY;
        reply_status(reply, is_renamed ? "skip_commandlog" : flag_words[i].word);
    }
}

typedef enum WordKind { AS_STATUS, AS_BULK } WordKind;

/* Words parted by blanks, as a set. */
static void reply_words(Reply *reply, const char *words, WordKind kind)
{
    uint32_t count = 0;
    for (const char *at = words; *at; at += strspn(at, " ")) {
        at += strcspn(at, " ");
        count++;
    }
    reply_set(reply, count);
    for (const char *at = words; *at; at += strspn(at, " ")) {
        Text word = {.mem = reply->out.mem};
        uint32_t size = (uint32_t)strcspn(at, " ");
        text_append_bytes(&word, at, size);
        if (kind == AS_STATUS) reply_status(reply, text_chars(&word));
        else reply_bulk_text(reply, text_chars(&word));
        text_deinit(&word);
        at += size;
    }
}

static void reply_categories(Reply *reply, const CommandRow *row, Release release)
{
    const char *category;
    uint32_t count = 0;
    for (uint32_t i = 0; (category = newer_category(release, i)) != NULL; i++)
        count += command_in_category(row, category);
    reply_set(reply, count);
    for (uint32_t i = 0; (category = newer_category(release, i)) != NULL; i++) {
        Text word = {.mem = reply->out.mem};
        text_append(&word, "@%s", category);
        if (command_in_category(row, category)) reply_status(reply, text_chars(&word));
        text_deinit(&word);
    }
}

static void reply_pair(Reply *reply, const char *name, int value)
{
    reply_bulk_text(reply, name);
    reply_integer(reply, value);
}

/* "type" and the head of "spec", whose pairs follow. */
static void reply_type(Reply *reply, const char *part, const char *type, uint32_t pairs)
{
    reply_bulk_text(reply, part);
    reply_map(reply, 2);
    reply_bulk_text(reply, "type");
    reply_bulk_text(reply, type);
    reply_bulk_text(reply, "spec");
    reply_map(reply, pairs);
}

static void reply_begin(Reply *reply, const KeySpec *spec)
{
    switch (spec->begin) {
    case KEY_BEGIN_UNKNOWN: reply_type(reply, "begin_search", "unknown", 0); break;
    case KEY_BEGIN_INDEX:
        reply_type(reply, "begin_search", "index", 1);
        reply_pair(reply, "index", spec->position);
        break;
    case KEY_BEGIN_KEYWORD:
        reply_type(reply, "begin_search", "keyword", 2);
        reply_bulk_text(reply, "keyword");
        reply_bulk_text(reply, spec->keyword);
        reply_pair(reply, "startfrom", spec->position);
        break;
    }
}

static void reply_find(Reply *reply, const KeySpec *spec)
{
    switch (spec->find) {
    case KEY_FIND_UNKNOWN: reply_type(reply, "find_keys", "unknown", 0); break;
    case KEY_FIND_RANGE:
        reply_type(reply, "find_keys", "range", 3);
        reply_pair(reply, "lastkey", spec->a);
        reply_pair(reply, "keystep", spec->b);
        reply_pair(reply, "limit", spec->c);
        break;
    case KEY_FIND_KEYNUM:
        reply_type(reply, "find_keys", "keynum", 3);
        reply_pair(reply, "keynumidx", spec->a);
        reply_pair(reply, "firstkey", spec->b);
        reply_pair(reply, "keystep", spec->c);
        break;
    }
}

static void reply_key_specs(Reply *reply, const CommandRow *row, const Rules *rules)
{
    KeySpec spec;
    uint32_t count = 0;
    while (newer_key_spec(rules, row, count, &spec)) count++;
    reply_set(reply, count);
    for (uint32_t i = 0; newer_key_spec(rules, row, i, &spec); i++) {
        reply_map(reply, 3);
        reply_bulk_text(reply, "flags");
        reply_words(reply, spec.flags, AS_STATUS);
        reply_begin(reply, &spec);
        reply_find(reply, &spec);
    }
}

static uint32_t count_subs(const Request *request, const CommandRow *row)
{
    uint32_t count = 0;
    while (newer_sub(request->env->rules, row, count)) count++;
    return count;
}

/* Name, arity, flags, first key, last key, step, categories, tips, key specifications, and the same
 * of its sub-commands. */
static void reply_command(const Request *request, const CommandRow *row)
{
    if (!rule_on(request->env->rules, RULE_REPLIES_CACHED)) price_add(request, PRICE_COMMAND, 1);
    Reply *reply = &request->client->reply;
    uint32_t subs = count_subs(request, row);
    const Rules *rules = request->env->rules;
    CommandRow defined = newer_definition_under(rules, row);
    reply_array(reply, 10);
    reply_bulk_text(reply, row->name);
    reply_integer(reply, defined.arity);
    reply_flags(reply, defined.flags, rules_family(rules));
    reply_integer(reply, row->first);
    reply_integer(reply, row->last);
    reply_integer(reply, row->step);
    reply_categories(reply, &defined, rules_commands(rules));
    reply_words(reply, newer_tips(rules, row), AS_BULK);
    reply_key_specs(reply, row, rules);
    if (subs == 0) reply_set(reply, 0);
    else reply_array(reply, subs);
    for (uint32_t i = 0; i < subs; i++)
        reply_command(request, newer_sub(request->env->rules, row, i));
}

/* --- COMMAND, COUNT, INFO, LIST --- */

static uint32_t count_all(const Request *request)
{
    uint32_t count = 0;
    while (newer_at(request->env->rules, count)) count++;
    return count;
}

void command_all(Request *request)
{
    uint32_t count = count_all(request);
    ReplyStart start = price_reply_start(request);
    reply_array(&request->client->reply, count);
    for (uint32_t i = 0; i < count; i++) reply_command(request, newer_at(request->env->rules, i));
    if (rule_on(request->env->rules, RULE_REPLIES_CACHED)) price_reply_as_block(request, start);
}

void command_number(Request *request)
{
    reply_integer(&request->client->reply, count_all(request));
}

void command_info(Request *request)
{
    Reply *reply = &request->client->reply;
    if (request->argc == 2) {
        command_all(request);
        return;
    }
    reply_array(reply, request->argc - 2);
    for (uint32_t i = 2; i < request->argc; i++) {
        const CommandRow *row = newer_find(request->env->rules, request->argv[i]);
        if (row) reply_command(request, row);
        else reply_null(reply);
    }
}

typedef enum ListFilter { FILTER_NONE, FILTER_MODULE, FILTER_CATEGORY, FILTER_PATTERN } ListFilter;

static bool is_in_list(const Rules *rules, const CommandRow *row, ListFilter filter, Slice word)
{
    const char *category;
    switch (filter) {
    case FILTER_NONE: return true;
    case FILTER_MODULE: return false; /* there are none */
    case FILTER_PATTERN: return glob_matches(word, slice_of(row->name));
    case FILTER_CATEGORY:
        category = newer_find_category(rules_commands(rules), word);
        return category && command_in_category(row, category);
    }
    return false;
}

static uint32_t list_row(const Request *request, const CommandRow *row, ListFilter filter,
                         Slice word)
{
    uint32_t count = 0;
    const CommandRow *sub;
    CommandRow defined = newer_definition(rules_family(request->env->rules), row);
    if (is_in_list(request->env->rules, &defined, filter, word)) {
        reply_bulk_text(&request->client->reply, row->name);
        count++;
    }
    for (uint32_t i = 0; (sub = newer_sub(request->env->rules, row, i)) != NULL; i++)
        count += list_row(request, sub, filter, word);
    return count;
}

/* COMMAND LIST [FILTERBY MODULE|ACLCAT|PATTERN word]; sub-commands stand behind their container. */
void command_list(Request *request)
{
    Reply *reply = &request->client->reply;
    ListFilter filter = FILTER_NONE;
    Slice word = {0};
    bool filtered = request->argc == 5 && slice_is(request->argv[2], "filterby");
    if (filtered) {
        word = request->argv[4];
        if (slice_is(request->argv[3], "module")) filter = FILTER_MODULE;
        else if (slice_is(request->argv[3], "aclcat")) filter = FILTER_CATEGORY;
        else if (slice_is(request->argv[3], "pattern")) filter = FILTER_PATTERN;
    }
    if (request->argc > 2 && filter == FILTER_NONE) {
        reply_error(reply, "ERR syntax error");
        return;
    }
    uint32_t mark = reply_mark(reply), count = 0;
    const CommandRow *row;
    for (uint32_t i = 0; (row = newer_at(request->env->rules, i)) != NULL; i++)
        count += list_row(request, row, filter, word);
    reply_array_at(reply, mark, count);
}

/* --- GETKEYS --- */

static bool any_word_is(const Slice *argv, uint32_t argc, uint32_t from, const char *word)
{
    for (uint32_t i = from; i < argc; i++) {
        if (slice_is(argv[i], word)) return true;
    }
    return false;
}

/* What variable_flags stands for: SET reads with GET only, BITFIELD writes with SET or INCRBY only
 * (setGetKeys, bitfieldGetKeys). NULL: the specifications say it. */
static const char *variable_flags(const CommandRow *row, const Slice *argv, uint32_t argc,
                                  uint32_t position)
{
    if (command_is(row, COMMAND_SORT) && position > 1) return "OW update"; /* STORE */
    if (command_is(row, COMMAND_SET))
        return any_word_is(argv, argc, 3, "get") ? "RW access update" : "OW update";
    if (command_is(row, COMMAND_DELEX)) return argc == 2 ? "RM delete" : "RW delete";
    if (!command_is(row, COMMAND_BITFIELD)) return NULL;
    bool writes = any_word_is(argv, argc, 2, "set") || any_word_is(argv, argc, 2, "incrby");
    return writes ? "RW access update" : "RO access";
}

/* How the command uses a key: the flags of the specification that finds it first. */
static const char *flags_of_key(const CommandRow *row, const Slice *argv, uint32_t argc,
                                uint32_t position)
{
    const KeySpec *spec = command_key_spec(row, 0), *next;
    const char *variable = variable_flags(row, argv, argc, position);
    if (variable) return variable;
    for (uint32_t i = 1; (next = command_key_spec(row, i)) != NULL; i++) {
        bool begins = next->begin == KEY_BEGIN_INDEX && (uint32_t)next->position <= position;
        if (begins || (next->begin == KEY_BEGIN_KEYWORD && position > 1)) spec = next;
    }
    if (command_is(row, COMMAND_MIGRATE)) spec = command_key_spec(row, 0); /* never "incomplete" */
    return spec ? spec->flags : "";
}

/* The latest releases distrust some specifications, such as those of GEORADIUS: Valkey always, and Redis if they have
 * found a key. */
static bool is_trusted(const Rules *rules, const CommandRow *row, const SpecifiedKeys *found)
{
    KeySpec spec;
    for (uint32_t i = 0; newer_key_spec(rules, row, i, &spec); i++) {
        if (strstr(spec.flags, "variable_flags")) return false;
        for (uint32_t k = 0; strstr(spec.flags, "incomplete") && k < found->count; k++)
            if (strstr(spec.flags, found->items[k].flags)) return false;
    }
    return true;
}

/* What the specifications say, or else the command itself (getKeysFromCommandWithSpecs). */
static void find_keys(const Rules *rules, const CommandRow *row, const Slice *argv, uint32_t argc,
                      SpecifiedKeys *out, Mem *mem)
{
    KeyPositions keys = {0};
    if (command_specified_keys(row, argv, argc, out, mem) && is_trusted(rules, row, out)) return;
    array_clear(out);
    if (command_keys(row, argv, argc, &keys, mem)) {
        for (uint32_t i = 0; i < keys.count; i++) {
            uint32_t at = keys.items[i];
            array_push(mem, out, (SpecifiedKey){at, flags_of_key(row, argv, argc, at)});
        }
    }
    array_deinit(mem, &keys);
}

static void reply_keys(Request *request, const CommandRow *row, bool with_flags)
{
    SpecifiedKeys keys = {0};
    Reply *reply = &request->client->reply;
    const Slice *argv = request->argv + 2;
    find_keys(request->env->rules, row, argv, request->argc - 2, &keys, request->server->mem);
    if (keys.count == 0 && !(row->flags & CF_NO_MANDATORY_KEYS))
        reply_error(reply, "ERR Invalid arguments specified for command");
    else reply_array(reply, keys.count);
    for (uint32_t i = 0; i < keys.count; i++) {
        if (with_flags) reply_array(reply, 2);
        reply_bulk(reply, argv[keys.items[i].position]);
        if (with_flags) reply_words(reply, keys.items[i].flags, AS_STATUS);
    }
    array_deinit(request->server->mem, &keys);
}

static void getkeys(Request *request, bool with_flags)
{
    Reply *reply = &request->client->reply;
    const Slice *argv = request->argv + 2;
    uint32_t argc = request->argc - 2;
    const CommandRow *row = request_find_row(request->env, argv, argc);
    if (!row) reply_error(reply, "ERR Invalid command specified");
    else if (!command_has_keys(row)) reply_error(reply, "ERR The command has no key arguments");
    else if (!newer_arity_ok(request->env->rules, row, argc))
        reply_error(reply, "ERR Invalid number of arguments specified for command");
    else reply_keys(request, row, with_flags);
}

void command_getkeys(Request *request)
{
    getkeys(request, false);
}

void command_getkeysandflags(Request *request)
{
    getkeys(request, true);
}
