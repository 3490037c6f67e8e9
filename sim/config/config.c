/* config.c -- directives of redis.conf: names, old names, values (§11.8). */
#include "sim/config/config.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/text/scan.h"
#include "sim/base/text/text.h"
#include "sim/config/rule.h"
#include "sim/config/settings.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

typedef enum ValueKind {
    VALUE_U32,
    VALUE_U64,
    VALUE_BOOL,
    VALUE_FSYNC,
    VALUE_POLICY,
    VALUE_SPAN,
    VALUE_BAR,
    VALUE_OR_OFF
} ValueKind;

typedef struct Directive {
    const char *name;
    size_t offset;
    uint64_t value, min, max;
    ValueKind kind;
} Directive;

static const Directive DIRECTIVES[] = {
#define DIRECTIVE(field, KIND, name, old, value, min, max)                                         \
    {name, offsetof(NodeConfig, field), value, min, max, VALUE_##KIND},
#include "sim/config/config.def"
#undef DIRECTIVE
};

#define DIRECTIVE_COUNT ((uint32_t)ARRAY_LENGTH(DIRECTIVES))
#define SAVE_INDEX      DIRECTIVE_COUNT /* those that are not in the table are listed after it */
#define OUTPUT_INDEX    (DIRECTIVE_COUNT + 1)
#define INDEX_COUNT     (DIRECTIVE_COUNT + 2)

static const char *const FSYNC_WORDS[] = {"no", "always", "everysec"};
static const char *const BAR_WORDS[] = {"no", "yes", "if-empty"};
static const char *const POLICY_WORDS[] = {
    "noeviction",   "allkeys-lru",     "allkeys-lfu",  "allkeys-random", "volatile-lru",
    "volatile-lfu", "volatile-random", "volatile-ttl", "allkeys-lrm",    "volatile-lrm"};
static const char *const OUTPUT_WORDS[] = {"normal", "slave", "pubsub"};
static const SavePoints SAVE_DEFAULT = {{{3600, 1}, {300, 100}, {60, 10000}}, 3};

/* Names and words of redis.conf are compared without regard to case. */
static bool is_name(const char *word, const char *name)
{
    for (; *word && *name; word++, name++) {
        if (scan_lower(*word) != *name) return false;
    }
    return *word == '\0' && *name == '\0';
}

NodeConfig config_default(void)
{
    return (NodeConfig){
        .release = release_of_family(FAMILY_REDIS_7),
        .save = SAVE_DEFAULT,
        .output = {[OUTPUT_REPLICA] = {256u << 20, 64u << 20, 60},
                   [OUTPUT_PUBSUB] = {32u << 20, 8u << 20, 60}},
#define DIRECTIVE(field, KIND, name, old, value, min, max) .field = value,
#include "sim/config/config.def"
#undef DIRECTIVE
    };
}

NodeConfig config_default_of(Release release)
{
    NodeConfig config = config_default();
    config.release = release;
    config.version = release_family(release);
    for (uint32_t i = 0; config.version != FAMILY_REDIS_7 && i < DIRECTIVE_COUNT; i++) {
        uint32_t index = setting_index(DIRECTIVES[i].name);
        const Setting *own = setting_in(index, release);
        const Setting *old = setting_in(index, release_of_family(FAMILY_REDIS_7));
        if (!own || (old && strcmp(own->value, old->value) == 0)) continue;
        bool is_valid = config_set(&config, DIRECTIVES[i].name, own->value, NULL);
        SIM_ASSERT(is_valid);
    }
    return config;
}

uint32_t config_count(void)
{
    return INDEX_COUNT;
}

const char *config_name(uint32_t index)
{
    SIM_ASSERT(index < INDEX_COUNT);
    if (index == SAVE_INDEX) return "save";
    return index == OUTPUT_INDEX ? "client-output-buffer-limit" : DIRECTIVES[index].name;
}

/* --- values --- */

static uint64_t read_value(const NodeConfig *config, const Directive *directive)
{
    const char *at = (const char *)config + directive->offset;
    uint32_t small = 0;
    uint64_t large = 0;
    bool flag = false;
    switch (directive->kind) {
    case VALUE_U32:
    case VALUE_POLICY:
    case VALUE_BAR:
    case VALUE_FSYNC: memcpy(&small, at, sizeof(small)); return small;
    case VALUE_SPAN: memcpy(&small, at, sizeof(small)); return small + config->node_timeout_rest_ms;
    case VALUE_OR_OFF:
    case VALUE_U64: memcpy(&large, at, sizeof(large)); return large;
    case VALUE_BOOL: memcpy(&flag, at, sizeof(flag)); return flag;
    }
    SIM_ASSERT(directive->kind <= VALUE_OR_OFF);
    return 0;
}

static void write_value(NodeConfig *config, const Directive *directive, uint64_t value)
{
    char *at = (char *)config + directive->offset;
    uint32_t small = (uint32_t)value;
    bool flag = value != 0;
    switch (directive->kind) {
    case VALUE_U32:
    case VALUE_POLICY:
    case VALUE_BAR:
    case VALUE_FSYNC: memcpy(at, &small, sizeof(small)); break;
    case VALUE_SPAN:
        if (value > NODE_TIMEOUT_MAX_MS) small = NODE_TIMEOUT_MAX_MS;
        config->node_timeout_rest_ms = value - small;
        memcpy(at, &small, sizeof(small));
        break;
    case VALUE_OR_OFF:
    case VALUE_U64: memcpy(at, &value, sizeof(value)); break;
    case VALUE_BOOL: memcpy(at, &flag, sizeof(flag)); break;
    }
}

static void save_text(const SavePoints *save, char *out, uint32_t size)
{
    uint32_t used = 0;
    out[0] = '\0';
    for (uint32_t i = 0; i < save->count; i++) {
        used +=
            (uint32_t)snprintf(out + used, size - used, "%s%" PRIu32 " %" PRIu32, i > 0 ? " " : "",
                               save->items[i].seconds, save->items[i].changes);
    }
    SIM_ASSERT(used < size);
}

static void output_text(const OutputLimit *output, char *out, uint32_t size)
{
    uint32_t used = 0;
    for (uint32_t i = 0; i < OUTPUT_COUNT; i++) {
        used += (uint32_t)snprintf(out + used, size - used, "%s%s %" PRIu64 " %" PRIu64 " %" PRIu64,
                                   i > 0 ? " " : "", OUTPUT_WORDS[i], output[i].hard,
                                   output[i].soft, output[i].soft_s);
    }
    SIM_ASSERT(used < size);
}

void config_value_text(const NodeConfig *config, uint32_t index, char *out, uint32_t size)
{
    SIM_ASSERT(index < INDEX_COUNT);
    SIM_ASSERT(size >= CONFIG_VALUE_SIZE);
    if (index == SAVE_INDEX) {
        save_text(&config->save, out, size);
        return;
    }
    if (index == OUTPUT_INDEX) {
        output_text(config->output, out, size);
        return;
    }
    uint64_t value = read_value(config, &DIRECTIVES[index]);
    switch (DIRECTIVES[index].kind) {
    case VALUE_BOOL: snprintf(out, size, "%s", value ? "yes" : "no"); break;
    case VALUE_FSYNC: snprintf(out, size, "%s", FSYNC_WORDS[value]); break;
    case VALUE_BAR: snprintf(out, size, "%s", BAR_WORDS[value]); break;
    case VALUE_POLICY: snprintf(out, size, "%s", POLICY_WORDS[value]); break;
    case VALUE_U32:
    case VALUE_SPAN:
    case VALUE_U64: snprintf(out, size, "%" PRIu64, value); break;
    case VALUE_OR_OFF: snprintf(out, size, "%" PRId64, (int64_t)value); break; /* off: -1 */
    }
}

/* rewriteConfigFormatMemory: whole gb, mb or kb are written so. */
void config_file_text(const NodeConfig *config, uint32_t index, char *out, uint32_t size)
{
    static const struct {
        const char *unit;
        uint64_t size;
    } units[] = {{"gb", 1u << 30}, {"mb", 1u << 20}, {"kb", 1u << 10}};
    config_value_text(config, index, out, size);
    if (index >= SAVE_INDEX || DIRECTIVES[index].kind != VALUE_U64) return;
    uint64_t bytes = read_value(config, &DIRECTIVES[index]);
    for (uint32_t i = 0; i < ARRAY_LENGTH(units); i++) {
        if (bytes == 0 || bytes % units[i].size != 0) continue;
        snprintf(out, size, "%" PRIu64 "%s", bytes / units[i].size, units[i].unit);
        return;
    }
}

/* Digits; false on anything else or beyond 64 bits. *end is what follows. */
static bool read_digits(const char *text, uint64_t *value, const char **end)
{
    uint32_t size = 0;
    bool ok = scan_number(slice_of(text), &size, UINT64_MAX, value);
    *end = text + size;
    return ok;
}

/* Sizes as redis.conf has them: k, m, g are powers of 1000, kb, mb, gb of 1024. */
static bool read_size(const char *text, uint64_t *value)
{
    static const struct {
        const char *unit;
        uint64_t factor;
    } units[] = {{"", 1},           {"b", 1},
                 {"k", 1000},       {"kb", 1024},
                 {"m", 1000000},    {"mb", 1024 * 1024},
                 {"g", 1000000000}, {"gb", 1024 * 1024 * 1024}};
    const char *end;
    if (!read_digits(text, value, &end)) return false;
    for (uint32_t i = 0; i < ARRAY_LENGTH(units); i++) {
        if (!is_name(end, units[i].unit)) continue;
        if (*value > UINT64_MAX / units[i].factor) return false;
        *value *= units[i].factor;
        return true;
    }
    return false;
}

bool config_read_size(const char *text, uint64_t *value)
{
    return read_size(text, value);
}

static bool read_bool(const char *text, uint64_t *value)
{
    *value = is_name(text, "yes");
    return *value || is_name(text, "no");
}

static bool read_number(const char *text, uint64_t *value)
{
    const char *end;
    return read_digits(text, value, &end) && *end == '\0';
}

static bool read_word(const char *text, const char *const *words, uint32_t count, uint64_t *value)
{
    for (*value = 0; *value < count; ++*value) {
        if (is_name(text, words[*value])) return true;
    }
    return false;
}

/* "3600 1 300 100": pairs; nothing at all switches snapshots off (setConfigSaveOption). */
static bool read_save(const char *text, SavePoints *save)
{
    *save = (SavePoints){0};
    while (*text == ' ') text++;
    while (*text) {
        uint64_t seconds, changes;
        if (save->count == SAVE_POINTS_MAX || !read_digits(text, &seconds, &text)) return false;
        if (*text != ' ' || seconds == 0 || seconds > UINT32_MAX) return false;
        while (*text == ' ') text++;
        if (!read_digits(text, &changes, &text) || changes > UINT32_MAX) return false;
        if (*text && *text != ' ') return false;
        while (*text == ' ') text++;
        save->items[save->count++] = (SavePoint){(uint32_t)seconds, (uint32_t)changes};
    }
    return true;
}

static bool set_save(NodeConfig *config, const char *text, Error *err)
{
    SavePoints save;
    if (!read_save(text, &save)) {
        return error_set(err,
                         "save is at most %d pairs of seconds and changes, as in '3600 1 60 "
                         "10000', or '', not '%s'",
                         SAVE_POINTS_MAX, text);
    }
    config->save = save;
    return true;
}

/* The next word of *text into `word`; false when there is none or it is too long. */
static bool take_word(const char **text, char *word, uint32_t size)
{
    while (**text == ' ') ++*text;
    uint32_t length = (uint32_t)strcspn(*text, " ");
    if (length == 0 || length >= size) return false;
    memcpy(word, *text, length);
    word[length] = '\0';
    *text += length;
    return true;
}

static bool read_class(const char *word, uint32_t *class)
{
    for (*class = 0; *class < OUTPUT_COUNT; ++*class) {
        if (is_name(word, OUTPUT_WORDS[*class])) return true;
    }
    *class = OUTPUT_REPLICA;
    return is_name(word, "replica");
}

/* "replica 256mb 64mb 60": one class or more; the others stay as they are. The words about what is
 * wrong are those of redis-server (setConfigOutputBufferLimitOption). */
static bool set_output(NodeConfig *config, const char *text, Error *err)
{
    OutputLimit output[OUTPUT_COUNT];
    char word[4][64];
    memcpy(output, config->output, sizeof(output));
    for (; *text; text += strspn(text, " ")) {
        uint32_t class;
        OutputLimit limit;
        for (uint32_t i = 0; i < 4; i++) {
            if (!take_word(&text, word[i], sizeof(word[i])))
                return error_set(err, "Wrong number of arguments in buffer limit configuration.");
        }
        if (!read_class(word[0], &class))
            return error_set(err, "Invalid client class specified in buffer limit configuration.");
        if (!read_size(word[1], &limit.hard) || !read_size(word[2], &limit.soft) ||
            !read_number(word[3], &limit.soft_s) || limit.soft_s > INT64_MAX)
            return error_set(err, "Error in hard, soft or soft_seconds setting in buffer limit "
                                  "configuration.");
        output[class] = limit;
    }
    memcpy(config->output, output, sizeof(output));
    return true;
}

static bool set_directive(NodeConfig *config, const Directive *directive, const char *text,
                          Error *err)
{
    uint64_t value = 0;
    switch (directive->kind) {
    case VALUE_BOOL:
        if (!read_bool(text, &value)) {
            return error_set(err, "%s must be 'yes' or 'no', not '%s'", directive->name, text);
        }
        break;
    case VALUE_BAR:
        if (!read_word(text, BAR_WORDS, ARRAY_LENGTH(BAR_WORDS), &value)) {
            return error_set(err, "%s must be 'yes' or 'no', or 'if-empty' in Valkey 9.2, not '%s'",
                             directive->name, text);
        }
        break;
    case VALUE_FSYNC:
        if (!read_word(text, FSYNC_WORDS, ARRAY_LENGTH(FSYNC_WORDS), &value)) {
            return error_set(err, "%s must be 'no', 'always' or 'everysec', not '%s'",
                             directive->name, text);
        }
        break;
    case VALUE_POLICY:
        if (!read_word(text, POLICY_WORDS, ARRAY_LENGTH(POLICY_WORDS), &value)) {
            return error_set(err,
                             "%s must be 'noeviction', 'allkeys-' or 'volatile-' with 'lru', "
                             "'lfu' or 'random', or 'volatile-ttl', not '%s'",
                             directive->name, text);
        }
        break;
    case VALUE_U32:
    case VALUE_SPAN:
        if (!read_number(text, &value)) {
            return error_set(err, "%s must be a number, not '%s'", directive->name, text);
        }
        break;
    case VALUE_OR_OFF:
        if (strcmp(text, "-1") == 0) {
            value = CONFIG_OFF;
        } else if (!read_number(text, &value) || value > INT64_MAX) {
            return error_set(err, "%s must be a number, or -1 for off, not '%s'", directive->name,
                             text);
        }
        break;
    case VALUE_U64:
        if (!read_size(text, &value)) {
            return error_set(err, "%s must be a size such as 1048576 or 1mb, not '%s'",
                             directive->name, text);
        }
        break;
    }
    if (value < directive->min || value > directive->max) {
        return error_set(err, "%s lies between %" PRIu64 " and %" PRIu64 ", not %s",
                         directive->name, directive->min, directive->max, text);
    }
    write_value(config, directive, value);
    return true;
}

/* A directive that is kept beside (server_setting) or changes nothing in a virtual node: it listens
 * at its host's address, keeps nodes.conf as a model, has no log. Its value is checked for form. */
static bool check_ignored(const Setting *setting, const char *text, Error *err)
{
    Error reason = {{0}};
    if (setting_check(setting, text, &reason)) return true;
    return error_set(err, "%s: %s, not '%s'", setting->name, reason.text, text);
}

static bool no_such_directive(Release release, const char *name, Error *err)
{
    const char *names[2 * SETTINGS_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < DIRECTIVE_COUNT; i++) { /* first, so that they win a tie */
        if (setting_in_file(setting_index(DIRECTIVES[i].name), release))
            names[count++] = DIRECTIVES[i].name;
    }
    for (uint32_t i = 0; i < setting_count(); i++) {
        const Setting *setting = setting_in(i, release);
        if (setting) names[count++] = setting->name;
        if (setting && setting->old_name[0]) names[count++] = setting->old_name;
    }
    const char *nearest = text_nearest(name, names, count);
    if (nearest)
        return error_set(err, "there is no directive '%s'; did you mean '%s'?", name, nearest);
    return error_set(err, "there is no directive '%s' that a virtual node supports", name);
}

static bool of_other_release(Release release, uint32_t index, const char *name, Error *err)
{
    const char *others[FAMILY_COUNT] = {"", ""};
    uint32_t count = 0;
    for (Family other = 0; other < FAMILY_COUNT; other++) {
        const ProfileRow *row = profile_row(profile_of_family(other));
        if (setting_is_named(setting_in(index, row->release), slice_of(name)))
            others[count++] = row->name;
    }
    return error_set(err, "%s has no directive '%s'; remove it, or choose the profile \"%s%s%s\"",
                     release_label(release).chars, name, others[0], count > 1 ? "\" or \"" : "",
                     others[1]);
}

bool config_set(NodeConfig *config, const char *name, const char *value, Error *err)
{
    uint32_t index;
    if (config_find(name, &index)) {
        if (index == SAVE_INDEX) return set_save(config, value, err);
        if (index == OUTPUT_INDEX) return set_output(config, value, err);
        return set_directive(config, &DIRECTIVES[index], value, err);
    }
    if (setting_find(slice_of(name), &index))
        return check_ignored(setting_nearest(index, config->release), value, err);
    return no_such_directive(config->release, name, err);
}

bool config_check(Release release, const char *name, const char *value, Error *err)
{
    uint32_t index;
    NodeConfig scratch = config_default();
    scratch.release = release;
    if (!setting_find(slice_of(name), &index)) return no_such_directive(release, name, err);
    const Setting *setting = setting_in_file(index, release);
    if (!setting_is_named(setting, slice_of(name)))
        return of_other_release(release, index, name, err);
    return config_set(&scratch, name, value, err) && check_ignored(setting, value, err);
}

bool config_find(const char *name, uint32_t *index)
{
    uint32_t setting;
    if (!setting_find(slice_of(name), &setting)) return false;
    for (*index = 0; *index < INDEX_COUNT; ++*index) {
        if (strcmp(config_name(*index), setting_at(setting)->name) == 0) return true;
    }
    return false;
}

/* --- client-output-buffer-limit --- */

const char *output_class_word(OutputClass class)
{
    return OUTPUT_WORDS[class];
}

OutputLimit output_limit_of_replica(const NodeConfig *config, const Rules *rules)
{
    OutputLimit limit = config->output[OUTPUT_REPLICA];
    uint64_t least = config->repl_backlog_size;
    if (limit.hard > 0 && limit.hard < least) limit.hard = least;
    if (limit.soft > 0 && limit.soft < least && rule_on(rules, RULE_SOFT_LIMIT_RAISED))
        limit.soft = least;
    return limit;
}

bool output_is_over(const OutputLimit *limit, OutputExcess *excess, uint64_t waits, uint64_t now_s)
{
    if (limit->hard > 0 && waits >= limit->hard) return true;
    bool was_over = excess->is_now;
    excess->is_now = limit->soft > 0 && waits >= limit->soft;
    if (!was_over) excess->since_s = now_s;
    return was_over && excess->is_now && clock_since(now_s, excess->since_s) > limit->soft_s;
}
