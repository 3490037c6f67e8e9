/* client_filter.c -- filters of CLIENT LIST and KILL (Valkey: parseClientFiltersOrReply, clientMatchesFilter). */
#include "sim/server/admin/client_filter.h"

#include "sim/config/rule.h"
#include "sim/server/server_internal.h"

#include <inttypes.h>
#include <string.h>

#define ALWAYS RULE_COUNT

static const struct {
    /* The keyword of a filter, and that of its negation (only Valkey accepts those), or NULL if it has none. */
    const char *word, *negation;
    Rule rule;
} rows[FIELD_COUNT] = {
    [FIELD_ID] = {"id", "not-id", ALWAYS},
    [FIELD_TYPE] = {"type", "not-type", ALWAYS},
    [FIELD_DB] = {"db", "not-db", RULE_CLIENT_FILTERS},
    [FIELD_AGE] = {"maxage", NULL, ALWAYS},
    [FIELD_IDLE] = {"idle", NULL, RULE_CLIENT_FILTERS},
    [FIELD_ADDR] = {"addr", "not-addr", ALWAYS},
    [FIELD_LADDR] = {"laddr", "not-laddr", ALWAYS},
    [FIELD_IP] = {"ip", "not-ip", RULE_CLIENT_FILTERS},
    [FIELD_USER] = {"user", "not-user", ALWAYS},
    [FIELD_NAME] = {"name", "not-name", RULE_CLIENT_FILTERS},
    [FIELD_LIB_NAME] = {"lib-name", "not-lib-name", RULE_CLIENT_FILTERS},
    [FIELD_LIB_VER] = {"lib-ver", "not-lib-ver", RULE_CLIENT_FILTERS},
    [FIELD_FLAGS] = {"flags", "not-flags", RULE_CLIENT_FILTERS},
    [FIELD_CAPA] = {"capa", "not-capa", RULE_CLIENT_FILTERS},
};

static bool has_letters(Slice text, Slice letters)
{
    for (uint32_t i = 0; i < letters.size; i++) {
        if (text.size == 0 || !memchr(text.chars, letters.chars[i], text.size)) return false;
    }
    return true;
}

/* --- reading; each function returns false after an error reply --- */

static bool refuse(Request *request, const char *text)
{
    reply_error(&request->client->reply, "ERR %s", text);
    return false;
}

static bool read_type(Request *request, Slice word, int64_t *type)
{
    bool knows_primary = rule_on(request->env->rules, RULE_CLIENT_FILTERS);
    if (slice_is(word, "normal")) *type = TYPE_NORMAL;
    else if (slice_is(word, "pubsub")) *type = TYPE_PUBSUB;
    else if (slice_is(word, "replica") || slice_is(word, "slave")) *type = TYPE_REPLICA;
    else if (slice_is(word, "master") || (knows_primary && slice_is(word, "primary")))
        *type = TYPE_PRIMARY;
    else {
        reply_error(&request->client->reply, "ERR Unknown client type '%.*s'", (int)word.size,
                    word.chars);
        return false;
    }
    return true;
}

static bool read_number(Request *request, const char *name, FieldValue *value)
{
    if (slice_integer(value->text, &value->number)) return true;
    reply_error(&request->client->reply, "ERR %s is not an integer or out of range", name);
    return false;
}

static bool read_seconds(Request *request, const char *name, FieldValue *value)
{
    if (!read_number(request, name, value)) return false;
    if (value->number > 0) return true;
    reply_error(&request->client->reply, "ERR %s should be greater than 0", name);
    return false;
}

static bool read_db(Request *request, const char *name, FieldValue *value)
{
    uint32_t count = keyspace_database_count(request->server->parts.keys);
    if (!read_number(request, name, value)) return false;
    if (value->number >= 0 && value->number < count) return true;
    reply_error(&request->client->reply, "ERR %s number should be between 0 and %" PRIu32, name,
                count - 1);
    return false;
}

static bool read_user(Request *request, Slice name)
{
    if (acl_find(&request->server->users, name)) return true;
    reply_error(&request->client->reply, "ERR No such user '%.*s'", (int)name.size, name.chars);
    return false;
}

static bool read_letters(Request *request, ClientField field, bool is_negated, Slice letters)
{
    bool is_capa = field == FIELD_CAPA;
    const char *negation = is_capa ? "NOT-CAPA" : "NOT-FLAGS";
    if (has_letters(slice_of(is_capa ? "r" : "OSMPxbtRBdcuAUreTIiEN"), letters)) return true;
    reply_error(&request->client->reply, "ERR Unknown %s found in the %s filter: %.*s",
                rows[field].word, is_negated ? negation : "provided", (int)letters.size,
                letters.chars);
    return false;
}

static bool read_value(Request *request, ClientField field, bool is_negated, FieldValue *value)
{
    if (field == FIELD_ID) {
        bool is_id = slice_integer(value->text, &value->number) && value->number > 0;
        return is_id || refuse(request, "client-id should be greater than 0");
    }
    if (field == FIELD_TYPE) return read_type(request, value->text, &value->number);
    if (field == FIELD_DB) return read_db(request, is_negated ? "NOT-DB" : "DB", value);
    if (field == FIELD_AGE || field == FIELD_IDLE)
        return read_seconds(request, rows[field].word, value);
    if (field == FIELD_USER) return read_user(request, value->text);
    if (field == FIELD_FLAGS || field == FIELD_CAPA)
        return read_letters(request, field, is_negated, value->text);
    return true;
}

/* Reads client IDs from argument *at up to the first argument that is not an integer. */
static bool read_ids(Request *request, uint32_t *at, ClientIds *ids)
{
    int64_t id;
    for (; *at < request->argc && slice_integer(request->argv[*at], &id); ++*at) {
        if (id < 1) return refuse(request, "client-id should be greater than 0");
        array_push(request->server->mem, ids, id);
    }
    return true;
}

/* Returns the client attribute that the filter keyword `word` tests, or FIELD_COUNT if this server version lacks it. */
static ClientField find_field(const Rules *rules, Slice word, bool *is_negated)
{
    for (uint32_t i = 0; i < FIELD_COUNT; i++) {
        if (rows[i].rule != ALWAYS && !rule_on(rules, rows[i].rule)) continue;
        if (i == FIELD_AGE && !rules_have_option(rules, "7.4", "8.0")) continue;
        *is_negated = rows[i].negation && rule_on(rules, RULE_CLIENT_FILTERS) &&
                      slice_is(word, rows[i].negation);
        if (*is_negated || slice_is(word, rows[i].word)) return (ClientField)i;
    }
    return FIELD_COUNT;
}

/* Reads the filter at argument *at. A repeated filter replaces the earlier one, except that lists of IDs accumulate. */
static bool read_filter(Request *request, uint32_t *at, ClientFilter *filter)
{
    bool is_negated = false;
    Slice option = request->argv[(*at)++];
    ClientField field = find_field(request->env->rules, option, &is_negated);
    if (field == FIELD_ID && rule_on(request->env->rules, RULE_CLIENT_FILTERS)) {
        filter->fields[field][is_negated].is_set = true;
        return read_ids(request, at, &filter->ids[is_negated]);
    }
    if (*at == request->argc) return refuse(request, "syntax error");
    Slice word = request->argv[(*at)++];
    if (slice_is(option, "skipme") && (slice_is(word, "yes") || slice_is(word, "no"))) {
        filter->skips_caller = slice_is(word, "yes");
        return true;
    }
    if (field == FIELD_COUNT) return refuse(request, "syntax error");
    FieldFilter *one = &filter->fields[field][is_negated];
    *one = (FieldFilter){.is_set = true, .value = {.text = word}};
    return read_value(request, field, is_negated, &one->value);
}

bool client_filter_read(Request *request, ClientFilter *filter)
{
    for (uint32_t at = 2; at < request->argc;) {
        if (!read_filter(request, &at, filter)) return false;
    }
    return true;
}

void client_filter_deinit(ClientFilter *filter, Mem *mem)
{
    array_deinit(mem, &filter->ids[0]);
    array_deinit(mem, &filter->ids[1]);
}

/* --- matching --- */

static bool has_id(const ClientIds *ids, int64_t id)
{
    for (uint32_t i = 0; i < ids->count; i++) {
        if (ids->items[i] == id) return true;
    }
    return false;
}

static bool field_matches(const ClientFilter *filter, ClientField field, bool is_negated,
                          const FieldValue *value)
{
    const FieldValue *wanted = &filter->fields[field][is_negated].value;
    if (field == FIELD_ID && has_id(&filter->ids[is_negated], value->number)) return true;
    if (field == FIELD_AGE || field == FIELD_IDLE) return value->number >= wanted->number;
    if (field <= FIELD_DB) return value->number == wanted->number;
    if (field == FIELD_FLAGS || field == FIELD_CAPA) return has_letters(value->text, wanted->text);
    return value->text.size > 0 && slice_equal(value->text, wanted->text);
}

bool client_filter_matches(const ClientFilter *filter, const FieldValue *values)
{
    for (uint32_t i = 0; i < FIELD_COUNT; i++) {
        if (filter->fields[i][0].is_set &&
            !field_matches(filter, (ClientField)i, false, &values[i]))
            return false;
        if (filter->fields[i][1].is_set && field_matches(filter, (ClientField)i, true, &values[i]))
            return false;
    }
    return true;
}
