/* configure.c -- CONFIG GET, SET, RESETSTAT, REWRITE (protocol.md §11.8; redis-server 7.0:
 * config.c).
 *
 * The directives of sim/config/config.def have their values in NodeConfig. All others of
 * settings.def are checked and stored here, where the server reads those that it simulates. */
#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"
#include "sim/cluster/announce.h"
#include "sim/cluster/log/serverlog.h"
#include "sim/config/conffile.h"
#include "sim/config/rule.h"
#include "sim/config/settings.h"
#include "sim/server/field_expiry.h"
#include "sim/server/cost/price.h"
#include "sim/server/server_internal.h"
#include "sim/store/glob.h"
#include "sim/store/types/list.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define WORD_MAX_SIZE   256
#define BACKLOG_MIN     16384 /* CONFIG_REPL_BACKLOG_MIN_SIZE */
#define PRICED_SETTINGS 273   /* the comparisons that a pattern of CONFIG GET is charged for */
#define KEPT_FILE       'f'   /* redis.conf has it */
#define KEPT_SET        's'   /* CONFIG SET */

/* --- values --- */

/* The row of sim/config/config.def; false: it is only kept. */
static bool obeyed(const char *name, uint32_t *index)
{
    for (*index = 0; *index < config_count(); ++*index) {
        if (strcmp(config_name(*index), name) == 0) return true;
    }
    return false;
}

/* The stored value, or the default of the version that the process started as. */
static Slice kept_value(const Server *server, uint32_t setting)
{
    if (setting >= server->settings.count || !server->settings.items[setting].chars)
        return slice_of(setting_nearest(setting, server->parts.node->cfg.release)->value);
    Slice kept = blob_slice(server->settings.items[setting]);
    return (Slice){kept.chars + 1, kept.size - 1};
}

static void append_value(const Request *request, uint32_t setting, Text *out)
{
    const Server *server = request->server;
    uint32_t index;
    char value[CONFIG_VALUE_SIZE];
    Slice kept = kept_value(server, setting);
    if (obeyed(setting_at(setting)->name, &index)) {
        config_value_text(&server->parts.node->cfg, index, value, sizeof(value));
        text_append(out, "%s", value);
    } else if (strcmp(setting_at(setting)->name, "port") == 0) {
        text_append(out, "%u", address_port(server, false));
    } else if (strcmp(setting_at(setting)->name, "tls-port") == 0) {
        text_append(out, "%u", address_port(server, true));
    } else if (strcmp(setting_at(setting)->name, SLOT_STATS_DIRECTIVE) == 0) {
        slotusage_append_config(server, out);
    } else if (strcmp(setting_at(setting)->name, "notify-keyspace-events") == 0) {
        events_append_letters(events_read(kept), out);
    } else {
        text_append_bytes(out, kept.chars, kept.size);
    }
}

/* --- GET --- */

static bool has_pattern(Slice word)
{
    for (uint32_t i = 0; i < word.size; i++) {
        if (strchr("[*?", word.chars[i])) return true;
    }
    return false;
}

static bool matches(Slice word, const char *name)
{
    char lower[WORD_MAX_SIZE];
    if (!has_pattern(word)) return slice_is(word, name);
    if (word.size >= sizeof(lower)) return false;
    for (uint32_t i = 0; i < word.size; i++) {
        char c = word.chars[i];
        lower[i] = c >= 'A' && c <= 'Z' ? (char)(c + ('a' - 'A')) : c;
    }
    return glob_matches((Slice){lower, word.size}, slice_of(name));
}

/* The argument that asks for it first, or argc. */
static uint32_t asked_by(const Request *request, const char *name, bool is_hidden)
{
    for (uint32_t i = 2; i < request->argc; i++) {
        if (is_hidden && has_pattern(request->argv[i])) continue;
        if (matches(request->argv[i], name)) return i;
    }
    return request->argc;
}

/* A name is told as it was asked for; a pattern finds old names, too. */
static uint32_t tell(Request *request, uint32_t setting, const char *name, bool is_hidden)
{
    Reply *reply = &request->client->reply;
    Text value = {.mem = request->server->mem};
    uint32_t by = *name ? asked_by(request, name, is_hidden) : request->argc;
    if (by == request->argc) return 0;
    append_value(request, setting, &value);
    if (has_pattern(request->argv[by])) reply_bulk_text(reply, name);
    else reply_bulk(reply, request->argv[by]);
    reply_bulk(reply, (Slice){text_chars(&value), value.size});
    text_deinit(&value);
    return 1;
}

void config_get(Request *request)
{
    Reply *reply = &request->client->reply;
    uint32_t mark = reply_mark(reply), count = 0;
    for (uint32_t i = 0; i < setting_count(); i++) {
        const Setting *row = setting_under(i, request->env->rules);
        if (!row) continue;
        count += tell(request, i, row->name, row->flags & SETTING_HIDDEN);
        count += tell(request, i, row->old_name, row->flags & SETTING_HIDDEN);
    }
    reply_map_at(reply, mark, count);
    for (uint32_t i = 2; i < request->argc; i++) {
        if (has_pattern(request->argv[i]))
            price_add(request, PRICE_SETTING_MATCHED, PRICED_SETTINGS);
    }
    price_add(request, PRICE_SETTING_VALUE, count);
}

/* --- SET --- */

static bool copy_word(Slice word, char *out, size_t size)
{
    if (word.size >= size || (word.size > 0 && memchr(word.chars, '\0', word.size))) return false;
    memcpy(out, word.size ? word.chars : "", word.size);
    out[word.size] = '\0';
    return true;
}

/* setting_count() when there is none of that name. */
static uint32_t find_setting(Slice name)
{
    uint32_t index;
    return setting_find(name, &index) ? index : setting_count();
}

static bool failed(Request *request, Slice name, const char *reason)
{
    reply_error(&request->client->reply,
                "ERR CONFIG SET failed (possibly related to argument '%.*s') - %s", (int)name.size,
                name.chars, reason);
    return false;
}

/* All names are known, may be set, and stand once. */
static bool check_names(Request *request)
{
    for (uint32_t i = 2; i < request->argc; i += 2) {
        Slice name = request->argv[i];
        uint32_t setting = find_setting(name);
        if (setting < setting_count() &&
            setting_is_named(setting_under(setting, request->env->rules), name))
            continue;
        reply_error(&request->client->reply,
                    "ERR Unknown option or number of arguments for CONFIG SET - '%.*s'",
                    (int)name.size, name.chars);
        return false;
    }
    for (uint32_t i = 2; i < request->argc; i += 2) {
        Slice name = request->argv[i];
        uint32_t setting = find_setting(name);
        uint8_t flags = setting_under(setting, request->env->rules)->flags;
        if (flags & SETTING_IMMUTABLE) return failed(request, name, "can't set immutable config");
        if (flags & SETTING_PROTECTED &&
            slice_is(configure_kept(request->server, "enable-protected-configs"), "no"))
            return failed(request, name, "can't set protected config");
        for (uint32_t before = 2; before < i; before += 2) {
            if (find_setting(request->argv[before]) == setting)
                return failed(request, name, "duplicate parameter");
        }
    }
    return true;
}

/* Checks one value and, if the directive is obeyed, sets it in *config. */
static bool take_text(Request *request, uint32_t setting, uint32_t at, const char *value,
                      NodeConfig *config)
{
    uint32_t index;
    const Setting *row = setting_under(setting, request->env->rules);
    Error err = {{0}};
    Slice name = slice_of(slice_is(request->argv[at], row->old_name) ? row->old_name : row->name);
    if (!setting_check(row, value, &err)) return failed(request, name, err.text);
    if (strcmp(row->name, SLOT_STATS_DIRECTIVE) == 0 &&
        !slotusage_can_enable(request, slice_of(value)))
        return failed(request, name, "memory tracking cannot be enabled at runtime");
    if (!setting_is_possible(setting, value))
        return failed(request, name, "this feature is not simulated by Slotscope");
    if (address_is_fixed(request->server, row->name, slice_of(value)))
        return failed(request, name,
                      "Slotscope changes this only at a restart; set it in redis.conf");
    if (obeyed(setting_at(setting)->name, &index) &&
        !config_set(config, setting_at(setting)->name, value, &err))
        return failed(request, name,
                      strcmp(setting_at(setting)->name, "save") == 0 ? "Invalid save parameters"
                                                                     : err.text);
    /* resizeReplicationBacklog: here, not at the start */
    bool resizes = strcmp(setting_at(setting)->name, "repl-backlog-size") == 0;
    if (resizes && config->repl_backlog_size < BACKLOG_MIN) config->repl_backlog_size = BACKLOG_MIN;
    return true;
}

static bool take_value(Request *request, uint32_t setting, uint32_t at, NodeConfig *config)
{
    Text value = {.mem = request->server->mem};
    text_append_bytes(&value, request->argv[at + 1].chars, request->argv[at + 1].size);
    bool taken = take_text(request, setting, at, text_chars(&value), config);
    text_deinit(&value);
    return taken;
}

/* The value as CONFIG GET tells it: sizes in bytes, words in lower case. */
static void append_told(const Setting *setting, Slice word, Text *out)
{
    char number[WORD_MAX_SIZE];
    uint64_t size;
    bool is_word = setting->kind == SETTING_BOOL || setting->kind == SETTING_ENUM;
    if (setting->kind == SETTING_MEMORY && copy_word(word, number, sizeof(number)) &&
        config_read_size(number, &size)) {
        text_append(out, "%" PRIu64, size);
        return;
    }
    text_append_bytes(out, word.chars, word.size);
    for (uint32_t i = out->size - word.size; is_word && i < out->size; i++) {
        char *at = &out->chars[i];
        if (*at >= 'A' && *at <= 'Z') *at = (char)(*at + ('a' - 'A'));
    }
}

/* Behind a mark, so that an empty value is not none: KEPT_FILE or KEPT_SET. */
static void keep_value(Server *server, uint32_t setting, Slice word, char mark)
{
    Text marked = {.mem = server->mem};
    text_append(&marked, "%c", mark);
    append_told(setting_nearest(setting, server->parts.node->cfg.release), word, &marked);
    while (server->settings.count < setting_count())
        array_push(server->mem, &server->settings, (Blob){0});
    blob_free(server->mem, &server->settings.items[setting]);
    server->settings.items[setting] =
        blob_copy(server->mem, (Slice){text_chars(&marked), marked.size});
    text_deinit(&marked);
}

/* Could its value change what a real server does, although it changes nothing here? */
static bool is_set_in_vain(const Server *server, uint32_t setting)
{
    AddrState ip = {0};
    Slice value = kept_value(server, setting);
    const Setting *row = setting_in_file(setting, server->parts.node->cfg.release);
    if (!row || slice_equal(value, slice_of(row->value))) return false;
    if (strcmp(row->name, "cluster-announce-ip") == 0) return !announce_ip(value, &ip);
    if (strcmp(row->name, "replica-announce-ip") == 0) return addr_set_ip(&ip, value) == IP_INVALID;
    return setting_at(setting)->status == SETTING_NO_EFFECT;
}

/* A run names these directives at its end. */
static void note_idle(Server *server, uint32_t setting)
{
    if (!server->parts.idle_settings || !is_set_in_vain(server, setting)) return;
    server->parts.idle_settings[setting / 64] |= (uint64_t)1 << setting % 64;
}

static uint64_t kept_number(const Server *server, const char *name)
{
    int64_t number = 0;
    uint64_t size = 0;
    char text[WORD_MAX_SIZE];
    Slice kept = configure_kept(server, name);
    if (slice_integer(kept, &number)) return (uint64_t)number;
    return copy_word(kept, text, sizeof(text)) && config_read_size(text, &size) ? size : 0;
}

/* Valkey's hash-seed gives several processes the same order. */
static uint64_t hash_seed_of(const Server *server)
{
    Slice given = configure_kept(server, "hash-seed");
    return given.size > 0 ? hash_bytes(HASH_START, given.chars, given.size)
                          : server->parts.node->bucket_seed;
}

void configure_keyspaces(Server *server)
{
    ValueLimits limits = {.hash_entries = kept_number(server, "hash-max-listpack-entries"),
                          .hash_value = kept_number(server, "hash-max-listpack-value"),
                          .zset_entries = kept_number(server, "zset-max-listpack-entries"),
                          .zset_value = kept_number(server, "zset-max-listpack-value"),
                          .set_entries = kept_number(server, "set-max-intset-entries"),
                          .set_packed_entries =
                              configure_number(server, "set-max-listpack-entries", 0),
                          .set_packed_value = configure_number(server, "set-max-listpack-value", 0),
                          .version = server->parts.node->cfg.version,
                          .is_cluster = server_in_cluster(server),
                          .hash_seed = hash_seed_of(server)};
    limits.list = list_limit_of((int64_t)kept_number(server, "list-max-listpack-size"));
    limits.has_newer_encodings =
        rule_is_standard(RULE_COMMANDS_OF_VALKEY_9_2, server->parts.node->cfg.release);
    limits.has_slot_histograms = server->parts.has_slot_histograms;
    keyspace_set_limits(server->parts.keys, &limits);
}

/* Those that a part of the server keeps in its own form. */
static void on_settings(Server *server)
{
    notify_on_config(server);
    tracking_on_config(server);
    slotusage_on_config(server);
    configure_keyspaces(server);
    server->tracks_latency = slice_is(configure_kept(server, "latency-tracking"), "yes");
}

void configure_read(Server *server, Slice conf)
{
    ConfLine line;
    while (conf_next(&conf, &line)) {
        uint32_t index, setting = find_setting(slice_of(line.name));
        if (setting == setting_count() || obeyed(setting_at(setting)->name, &index)) continue;
        keep_value(server, setting, slice_of(line.value), KEPT_FILE);
    }
    for (uint32_t i = 0; i < server->settings.count; i++) note_idle(server, i);
    on_settings(server);
}

void server_changed_settings(const Server *server, Slice *values)
{
    for (uint32_t i = 0; i < setting_count(); i++) {
        uint32_t index;
        Slice kept =
            i < server->settings.count ? blob_slice(server->settings.items[i]) : (Slice){0};
        bool changed = kept.size > 0 && kept.chars[0] == KEPT_SET;
        changed = changed && !obeyed(setting_at(i)->name, &index);
        values[i] = changed ? (Slice){kept.chars + 1, kept.size - 1} : (Slice){0};
    }
}

Slice configure_kept(const Server *server, const char *name)
{
    return kept_value(server, setting_index(name));
}

bool configure_has(const Server *server, const char *name, const char *word)
{
    uint32_t setting = setting_index(name);
    if (!setting_in_file(setting, server->parts.node->cfg.release)) return false;
    Slice rest = kept_value(server, setting);
    while (rest.size > 0) {
        const char *end = memchr(rest.chars, ' ', rest.size);
        uint32_t size = end ? (uint32_t)(end - rest.chars) : rest.size;
        if (slice_is((Slice){rest.chars, size}, word)) return true;
        size += end != NULL;
        rest = (Slice){rest.chars + size, rest.size - size};
    }
    return false;
}

uint64_t configure_number(const Server *server, const char *name, uint64_t otherwise)
{
    int64_t value;
    bool is_number = slice_integer(configure_kept(server, name), &value) && value >= 0;
    return is_number ? (uint64_t)value : otherwise;
}

bool configure_sets(const Request *request, const char *name)
{
    for (uint32_t i = 2; i < request->argc; i += 2) {
        if (strcmp(setting_at(find_setting(request->argv[i]))->name, name) == 0) return true;
    }
    return false;
}

/* All or nothing: a wrong value changes no directive. */
void config_set_all(Request *request)
{
    Server *server = request->server;
    AddrState ip = {0};
    bool told_ip = announce_ip(configure_kept(server, "cluster-announce-ip"), &ip);
    NodeConfig config = server->parts.node->cfg;
    if (request->argc % 2 == 1) {
        reply_error(&request->client->reply, "ERR syntax error");
        return;
    }
    if (!check_names(request)) return;
    for (uint32_t i = 2; i < request->argc; i += 2) {
        uint32_t setting = find_setting(request->argv[i]);
        if (!take_value(request, setting, i, &config)) return;
    }
    for (uint32_t i = 2; i < request->argc; i += 2) {
        bool is_port = strcmp(setting_at(find_setting(request->argv[i]))->name, "port") == 0;
        if (!is_port || address_listen(server, request->argv[i + 1], request->env->rules)) continue;
        failed(request, request->argv[i], "Unable to listen on this port. Check server logs.");
        return;
    }
    for (uint32_t i = 2; i < request->argc; i += 2) {
        keep_value(server, find_setting(request->argv[i]), request->argv[i + 1], KEPT_SET);
        note_idle(server, find_setting(request->argv[i]));
    }
    node_set_config(server->parts.node, &config, request->env);
    repl_set_config(server->parts.repl, &config, request->env);
    persist_on_config(server, request->env);
    copyload_on_config(server);
    auth_on_config(server, configure_sets(request, "requirepass"));
    address_on_config(request, told_ip);
    serverlog_set_level(request->env->log, configure_kept(server, "loglevel"));
    on_settings(server);
    memory_make_room(server, request->now_ms, request->env);
    reply_status(&request->client->reply, "OK");
}

/* --- RESETSTAT, REWRITE --- */

static void reset_bus_stats(Node *node)
{
    memset(node->sent, 0, sizeof(node->sent));
    memset(node->received, 0, sizeof(node->received));
    node->sent_bytes = node->received_bytes = (BusBytes){0};
    node->links_overflowed = 0;
}

void config_resetstat(Request *request)
{
    Server *server = request->server;
    server->commands = server->connections = server->expired = 0;
    server->hits = server->misses = server->rejected = server->evicted = 0;
    field_expiry_reset_stats(server);
    keyspace_reset_freed_aside(server->parts.keys);
    repl_reset_stats(server->parts.repl);
    callstats_clear(&server->callstats, server->mem);
    slotusage_reset(server);
    array_clear(&server->errors.words);
    server->errors.total = 0;
    server->usage.in = server->usage.out = server->usage.reads = server->usage.writes = 0;
    server->usage.slots_in = server->usage.slots_out = server->usage.memory_peak = 0;
    server->usage.over_limit = 0;
    if (rule_on(request->env->rules, RULE_RESETSTAT_CLEARS_BUS))
        reset_bus_stats(server->parts.node);
    reply_status(&request->client->reply, "OK");
}

void config_rewrite(Request *request)
{
    if (request->server->parts.disk->is_full) {
        reply_error(&request->client->reply, "ERR Rewriting config file: No space left on device");
        return;
    }
    request->server->wants_rewrite = true;
    reply_status(&request->client->reply, "OK");
}
