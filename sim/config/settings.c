/* settings.c -- the directives of redis-server: look-up, and what it says of wrong values
 * (redis-server 7.0: config.c, numericParseString and its kin). */
#include "sim/config/settings.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/text/ip.h"
#include "sim/base/text/scan.h"
#include "sim/config/config.h"
#include "sim/config/release_ranges.h"
#include "sim/config/rule.h"

#include <inttypes.h>
#include <string.h>

#define HOST_NAME_SIZE 256 /* of an announced one, with its NUL */

/* The abbreviations of settings.def. */
enum {
    R7 = 1 << FAMILY_REDIS_7,
    R8 = 1 << FAMILY_REDIS_8,
    VK = 1 << FAMILY_VALKEY,
    ALL = R7 | R8 | VK,
    R82 = 1 << FAMILY_COUNT, /* this and the next stand for the releases in `parts` */
    R88 = R82 << 1,
    R810 = R82 << 2,
    R812 = R82 << 3,
    R_BUS = R82 << 4,
    VK92 = R82 << 5,
    VK_OLD = R82 << 6,
    IMMUTABLE = SETTING_IMMUTABLE,
    PROTECTED = SETTING_PROTECTED,
    WORDS = SETTING_WORDS,
    HIDDEN = SETTING_HIDDEN
};

/* The parts of families whose directives differ from those of the release on which the family was measured. */
static const struct {
    uint16_t bit;
    ReleaseRange releases[PRODUCT_COUNT];
} parts[] = {
    {R82, {BETWEEN("8.2", "8.6"), NEVER}},
    {R88, {SINCE("8.8"), NEVER}},
    {R810, {SINCE("8.10"), NEVER}},
    {R812, {SINCE("8.12"), NEVER}},
    {R_BUS, {SINCE("8.2.10 8.4.7 8.6.7 8.8.3 8.10.2"), NEVER}},
    {VK92, {NEVER, SINCE("9.2")}},
    {VK_OLD, {NEVER, BETWEEN("8.0", "9.2")}},
};

static const Setting settings[] = {
#define SETTING(status, versions, name, old, kind, flags, min, max, words, value)                  \
    {name, old, SETTING_##status, SETTING_##kind, versions, flags, min, max, words, value},
#define VARIANT(versions, name, old, kind, flags, min, max, words, value)                          \
    {name, old, SETTING_VARIANT, SETTING_##kind, versions, flags, min, max, words, value},
#include "sim/config/settings.def"
#undef VARIANT
#undef SETTING
};

static_assert(ARRAY_LENGTH(settings) <= SETTINGS_MAX, "raise SETTINGS_MAX");

/* A scenario can switch on a rule in a version that lacks it. These directives come with it. */
static const struct {
    const char *name;
    Rule rule;
} of_rules[] = {
    {"availability-zone", RULE_AVAILABILITY_ZONE},
    {"cluster-announce-client-ipv4", RULE_CLIENT_ADDRESS},
    {"cluster-announce-client-ipv6", RULE_CLIENT_ADDRESS},
    {"cluster-announce-client-port", RULE_CLIENT_ADDRESS},
    {"cluster-announce-client-tls-port", RULE_CLIENT_ADDRESS},
    {"cluster-announce-human-nodename", RULE_HUMAN_NODENAME},
    {"cluster-blacklist-ttl", RULE_REPLIES_OF_VALKEY},
    {"cluster-manual-failover-timeout", RULE_ATOMIC_SLOT_MIGRATION},
    {"cluster-replica-priority", RULE_REPLICA_PRIORITY},
    {"cluster-slot-migration-handoff-max-lag-bytes", RULE_SLOT_IMPORT},
    {"cluster-slot-migration-log-max-len", RULE_ATOMIC_SLOT_MIGRATION},
    {"cluster-slot-migration-max-archived-tasks", RULE_SLOT_IMPORT},
    {"cluster-slot-migration-sync-buffer-drain-timeout", RULE_SLOT_IMPORT},
    {"cluster-slot-migration-write-pause-timeout", RULE_SLOT_IMPORT},
    {"cluster-slot-stats-enabled", RULE_SLOT_STATS},
    {"slot-migration-max-failover-repl-bytes", RULE_ATOMIC_SLOT_MIGRATION},
};

/* --- look-up --- */

uint32_t setting_count(void)
{
    return ARRAY_LENGTH(settings);
}

const Setting *setting_at(uint32_t index)
{
    SIM_ASSERT(index < ARRAY_LENGTH(settings));
    return &settings[index];
}

static bool is_defined_in(const Setting *setting, Release release)
{
    if ((setting->versions & ALL) == ALL) return true;
    for (size_t i = 0; i < ARRAY_LENGTH(parts); i++) {
        if (setting->versions & parts[i].bit && release_is_in(release, parts[i].releases))
            return true;
    }
    return setting->versions >> release_family(release) & 1;
}

const Setting *setting_in(uint32_t index, Release release)
{
    const Setting *found = NULL;
    if (setting_at(index)->status == SETTING_VARIANT) return NULL;
    do {
        if (is_defined_in(&settings[index], release)) found = &settings[index];
    } while (++index < ARRAY_LENGTH(settings) && settings[index].status == SETTING_VARIANT);
    return found;
}

/* The rule that brings the directive, or RULE_COUNT. */
static Rule rule_of(uint32_t index)
{
    if (settings[index].status == SETTING_VARIANT) return RULE_COUNT;
    for (uint32_t i = 0; i < ARRAY_LENGTH(of_rules); i++) {
        if (strcmp(of_rules[i].name, settings[index].name) == 0) return of_rules[i].rule;
    }
    return RULE_COUNT;
}

const Setting *setting_under(uint32_t index, const Rules *rules)
{
    const Setting *own = setting_in(index, rules_commands(rules));
    if (own) return own;
    Rule rule = rule_of(index);
    return rule != RULE_COUNT && rule_on(rules, rule) ? &settings[index] : NULL;
}

const Setting *setting_in_file(uint32_t index, Release release)
{
    const Setting *own = setting_in(index, release);
    return own || rule_of(index) == RULE_COUNT ? own : &settings[index];
}

const Setting *setting_nearest(uint32_t index, Release release)
{
    const Setting *own = setting_in(index, release);
    return own ? own : &settings[index];
}

static uint32_t directive_of_row(uint32_t row)
{
    /* cppcheck-suppress arrayIndexOutOfBoundsCond ; the callers pass rows of the table */
    while (row > 0 && settings[row].status == SETTING_VARIANT) row--;
    return row;
}

uint32_t setting_index(const char *name)
{
    uint32_t at;
    array_search(at, 0, setting_count(), strcmp(settings[directive_of_row(at)].name, name) < 0);
    SIM_ASSERT(strcmp(setting_at(at)->name, name) == 0);
    return at;
}

bool setting_is_named(const Setting *setting, Slice name)
{
    if (!setting) return false;
    return slice_is(name, setting->name) ||
           (setting->old_name[0] && slice_is(name, setting->old_name));
}

bool setting_find(Slice name, uint32_t *index)
{
    for (uint32_t row = 0; row < ARRAY_LENGTH(settings); row++) {
        if (!setting_is_named(&settings[row], name)) continue;
        *index = directive_of_row(row);
        return true;
    }
    return false;
}

/* --- values --- */

bool setting_is_possible(uint32_t index, const char *text)
{
    const Setting *setting = setting_at(index);
    return setting->status != SETTING_REFUSED || slice_is(slice_of(text), setting->value);
}

static bool in_limits(const Setting *setting, bool negative, uint64_t size, Error *err)
{
    bool low = negative ? setting->min >= 0 || size > 0 - (uint64_t)setting->min
                        : setting->min > 0 && size < (uint64_t)setting->min;
    if (!low && (negative || size <= setting->max)) return true;
    return error_set(err, "argument must be between %" PRId64 " and %" PRIu64 " inclusive",
                     setting->min, setting->max);
}

static bool is_one_of(const char *words, Slice word)
{
    for (const char *at = words; *at; at += strspn(at, ", ")) {
        uint32_t size = (uint32_t)strcspn(at, ",");
        bool same = size == word.size;
        for (uint32_t i = 0; same && i < size; i++)
            same = scan_lower(at[i]) == scan_lower(word.chars[i]);
        if (same) return true;
        at += size;
    }
    return false;
}

/* Of an ENUM that takes several words, each. */
static bool are_known(const Setting *setting, const char *text)
{
    bool known = true;
    if (!(setting->flags & SETTING_WORDS)) return is_one_of(setting->words, slice_of(text));
    while (known && *text) {
        uint32_t size = (uint32_t)strcspn(text, " ");
        known = is_one_of(setting->words, (Slice){text, size});
        text += size;
        text += strspn(text, " ");
    }
    return known;
}

/* "5%" of maxmemory, where that is possible: a limit of -100 says so. */
static bool is_share(const Setting *setting, const char *text, uint64_t *percent)
{
    uint32_t end = 0;
    scan_number(slice_of(text), &end, UINT32_MAX, percent);
    return setting->min == -100 && end > 0 && strcmp(text + end, "%") == 0;
}

/* "50 99 99.9", each from 0 to 100. Simplified: no exponents. */
static bool check_percentiles(const char *name, const char *text, Error *err)
{
    bool fits = text[0] == '\0' || text[strspn(text, " ")] != '\0', in_range = true;
    while (fits && *text) {
        size_t size = strcspn(text, " "), sign = *text == '-';
        size_t whole = strspn(text + sign, "0123456789");
        size_t point = text[sign + whole] == '.';
        size_t fraction = point ? strspn(text + sign + whole + 1, "0123456789") : 0;
        fits = size == 0 || (whole + fraction > 0 && sign + whole + point + fraction == size);
        size_t zeros = strspn(text + sign, "0");
        if (zeros > whole) zeros = whole;
        bool is_hundred = whole - zeros == 3 && strncmp(text + sign + zeros, "100", 3) == 0 &&
                          strspn(text + sign + whole + point, "0") >= fraction;
        in_range = in_range && !sign && (whole - zeros < 3 || is_hundred);
        text += size + (text[size] == ' ');
    }
    if (!fits) return error_set(err, "Invalid %s parameters", name);
    return in_range || error_set(err, "%s parameters should sit between [0.0,100.0]", name);
}

/* oom-score-adj-values: of a primary, a replica and a child process. */
static bool check_scores(const char *text, Error *err)
{
    uint32_t count = 0;
    bool in_range = true;
    for (; *text; text += strspn(text, " "), count++) {
        int64_t score;
        Slice word = {text, (uint32_t)strcspn(text, " ")};
        in_range = in_range && slice_integer(word, &score) && score >= -2000 && score <= 2000;
        text += word.size;
    }
    if (count != 3) return error_set(err, "wrong number of arguments");
    return in_range ||
           error_set(err, "Invalid oom-score-adj-values, elements must be between -2000 and 2000.");
}

/* What newer versions announce beside the host name. Each may be empty. */
static bool check_announced(const char *name, const char *text, Error *err)
{
    IpText ip;
    if (text[0] == '\0') return true;
    if (strcmp(name, "cluster-announce-client-ipv4") == 0 && ip_parse(slice_of(text), &ip) != IP_V4)
        return error_set(err, "Invalid IPv4 address");
    if (strcmp(name, "cluster-announce-client-ipv6") == 0 && ip_parse(slice_of(text), &ip) != IP_V6)
        return error_set(err, "Invalid IPv6 address");
    if (strcmp(name, "cluster-announce-human-nodename") == 0 &&
        strpbrk(text, "!#$%&()*+;<>?@[]^{|}~"))
        return error_set(err, "Announced human node name contained invalid character");
    return true;
}

/* Texts that are more than any text. */
static bool check_text(const Setting *setting, const char *text, Error *err)
{
    const char *name = setting->name;
    IpText ip;
    static const char letters[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-.";
    bool is_file = strcmp(name, "appendfilename") == 0 || strcmp(name, "dbfilename") == 0;
    if (is_file && strchr(text, '/'))
        return error_set(err, "%s can't be a path, just a filename", name);
    if (strcmp(name, "appenddirname") == 0 && strchr(text, '/'))
        return error_set(err, "%s can't be a path, just a dirname", name);
    if (strcmp(name, "notify-keyspace-events") == 0 && text[strspn(text, setting->words)])
        return error_set(err, "Invalid event class character. Use '%s'.", setting->words);
    if (strcmp(name, "cluster-announce-ip") == 0 && setting->words[0] &&
        text[strspn(text, letters)] && ip_parse(slice_of(text), &ip) != IP_V6)
        return error_set(err, "%s", setting->words);
    /* Simplified: only the characters of the subnets are checked. */
    if (strcmp(name, "priority-subnets") == 0 && text[strspn(text, "0123456789abcdefABCDEF.:/, ")])
        return error_set(err, "Invalid IP address or CIDR subnet in priority-subnets");
    if (strcmp(name, "oom-score-adj-values") == 0) return check_scores(text, err);
    if (strcmp(name, "latency-tracking-info-percentiles") == 0)
        return check_percentiles(name, text, err);
    if (strcmp(name, "cluster-announce-hostname") == 0 && strlen(text) >= HOST_NAME_SIZE)
        return error_set(err, "Hostnames must be less than %d characters", HOST_NAME_SIZE);
    if (strcmp(name, "cluster-announce-hostname") == 0 && text[strspn(text, letters)])
        return error_set(err,
                         "Hostnames may only contain alphanumeric characters, hyphens or dots");
    return check_announced(name, text, err);
}

/* shutdown-on-sigterm and shutdown-on-sigint, whose words are known. */
static bool check_shutdown(const Setting *setting, const char *text, Error *err)
{
    bool has_save = false, has_nosave = false;
    if (strncmp(setting->name, "shutdown-on-", strlen("shutdown-on-")) != 0) return true;
    for (text += strspn(text, " "); *text; text += strspn(text, " ")) {
        Slice word = {text, (uint32_t)strcspn(text, " ")};
        has_save |= slice_is(word, "save");
        has_nosave |= slice_is(word, "nosave");
        text += word.size;
    }
    return !has_save || !has_nosave ||
           error_set(err, "shutdown options SAVE and NOSAVE can't be used simultaneously");
}

bool setting_check(const Setting *setting, const char *text, Error *err)
{
    int64_t number = 0;
    uint64_t size = 0;
    switch (setting->kind) {
    case SETTING_BOOL:
        return slice_is(slice_of(text), "yes") || slice_is(slice_of(text), "no") ||
               error_set(err, "argument must be 'yes' or 'no'");
    case SETTING_NUMBER:
        if (!slice_integer(slice_of(text), &number))
            return error_set(err, "argument couldn't be parsed into an integer");
        return in_limits(setting, number < 0, number < 0 ? 0 - (uint64_t)number : (uint64_t)number,
                         err);
    case SETTING_MEMORY:
        if (is_share(setting, text, &size))
            return size <= 100 ||
                   error_set(err, "percentage argument must be less or equal to 100");
        if (setting->min == -1 && slice_integer(slice_of(text), &number) && number < 0)
            return in_limits(setting, true, 0 - (uint64_t)number, err); /* -1: no limit */
        if (text[0] && text[strspn(text, "0123456789")] == '\0') {
            if (!config_read_size(text, &size)) size = UINT64_MAX; /* strtoull */
        } else if (!config_read_size(text, &size)) {
            return error_set(err, "argument must be a memory%s value",
                             setting->min == -100 ? " or percent" : "");
        }
        return in_limits(setting, false, size, err);
    case SETTING_OCTAL:
        return text[strspn(text, "01234567")] == '\0' ||
               error_set(err, "argument couldn't be parsed as an octal number");
    case SETTING_ENUM:
        if (are_known(setting, text)) return check_shutdown(setting, text, err);
        return error_set(err, "argument(s) must be one of the following: %s", setting->words);
    case SETTING_TEXT: return check_text(setting, text, err);
    }
    SIM_ASSERT(setting->kind <= SETTING_TEXT);
    return false;
}
