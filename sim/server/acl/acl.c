/* acl.c -- users and their rules (acl.h; redis-server 7.0: ACLSetUser, ACLSetSelector). */
#include "sim/server/acl/acl.h"

#include "sim/commands/command_about.h"
#include "sim/commands/newer.h"
#include "sim/server/acl/acl_slotscope.h"

#include <string.h>

/* --- life --- */

static void free_patterns(AclUser *user, bool channels, Mem *mem)
{
    AclPattern *items = channels ? user->channels.items : user->keys.items;
    uint32_t count = channels ? user->channels.count : user->keys.count;
    for (uint32_t i = 0; i < count; i++) blob_free(mem, &items[i].glob);
    if (channels) array_clear(&user->channels);
    else array_clear(&user->keys);
}

static void free_rules(AclUser *user, Mem *mem)
{
    for (uint32_t i = 0; i < user->rules.count; i++) blob_free(mem, &user->rules.items[i].name);
    array_clear(&user->rules);
}

static void free_user(AclUser *user, Mem *mem)
{
    free_patterns(user, false, mem);
    free_patterns(user, true, mem);
    free_rules(user, mem);
    array_deinit(mem, &user->keys);
    array_deinit(mem, &user->channels);
    array_deinit(mem, &user->rules);
    array_deinit(mem, &user->databases);
    array_deinit(mem, &user->passwords);
    blob_free(mem, &user->secret);
    blob_free(mem, &user->name);
}

static AclUser copy_of(const AclUser *user, Mem *mem)
{
    AclUser copy = *user;
    copy.name = blob_copy(mem, blob_slice(user->name));
    copy.secret = blob_copy(mem, blob_slice(user->secret));
    memset(&copy.passwords, 0, sizeof(copy.passwords));
    memset(&copy.keys, 0, sizeof(copy.keys));
    memset(&copy.channels, 0, sizeof(copy.channels));
    memset(&copy.rules, 0, sizeof(copy.rules));
    memset(&copy.databases, 0, sizeof(copy.databases));
    for (uint32_t i = 0; i < user->databases.count; i++)
        array_push(mem, &copy.databases, user->databases.items[i]);
    for (uint32_t i = 0; i < user->passwords.count; i++)
        array_push(mem, &copy.passwords, user->passwords.items[i]);
    for (uint32_t i = 0; i < user->keys.count; i++) {
        AclPattern pattern = user->keys.items[i];
        pattern.glob = blob_copy(mem, blob_slice(pattern.glob));
        array_push(mem, &copy.keys, pattern);
    }
    for (uint32_t i = 0; i < user->channels.count; i++) {
        AclPattern pattern = user->channels.items[i];
        pattern.glob = blob_copy(mem, blob_slice(pattern.glob));
        array_push(mem, &copy.channels, pattern);
    }
    for (uint32_t i = 0; i < user->rules.count; i++) {
        AclRule rule = user->rules.items[i];
        rule.name = blob_copy(mem, blob_slice(rule.name));
        array_push(mem, &copy.rules, rule);
    }
    return copy;
}

AclUser *acl_find(const AclUsers *users, Slice name)
{
    for (uint32_t i = 0; i < users->count; i++) {
        if (slice_equal(blob_slice(users->items[i]->name), name)) return users->items[i];
    }
    return NULL;
}

static AclUser *default_user(const AclUsers *users)
{
    AclUser *user = acl_find(users, slice_of("default"));
    SIM_ASSERT(user); /* it cannot be deleted */
    return user;
}

/* A new user may do nothing. The users stay in the order of their names. */
static AclUser *add_user(AclUsers *users, Slice name, Mem *mem)
{
    AclUser *user = mem_alloc(mem, sizeof(*user));
    user->name = blob_copy(mem, name);
    array_push(mem, users, user);
    uint32_t at = users->count - 1;
    for (; at > 0 && slice_compare(name, blob_slice(users->items[at - 1]->name)) < 0; at--)
        users->items[at] = users->items[at - 1];
    users->items[at] = user;
    return user;
}

void acl_create(AclUsers *users, Family version, Mem *mem)
{
    AclUser *user = add_user(users, slice_of("default"), mem);
    user->version = version;
    user->sanitizes = version != FAMILY_REDIS_7;
    user->is_on = user->no_password = true;
    user->all_keys = user->all_channels = user->all_commands = true;
}

void acl_remove(AclUsers *users, AclUser *user, Mem *mem)
{
    for (uint32_t i = 0; i < users->count; i++) {
        if (users->items[i] != user) continue;
        array_remove(users, i);
        break;
    }
    free_user(user, mem);
    mem_free(mem, user, sizeof(*user));
}

void acl_deinit(AclUsers *users, Mem *mem)
{
    while (users->count > 0) acl_remove(users, users->items[0], mem);
    array_deinit(mem, users);
}

/* --- passwords --- */

static void forget_passwords(AclUser *user, Mem *mem)
{
    array_clear(&user->passwords);
    blob_free(mem, &user->secret);
    user->secret = (Blob){0};
    user->no_password = false;
}

static void add_hash(AclUser *user, const AclHash *hash, Mem *mem)
{
    for (uint32_t i = 0; i < user->passwords.count; i++) {
        if (strcmp(user->passwords.items[i].hex, hash->hex) == 0) return;
    }
    array_push(mem, &user->passwords, *hash);
    user->no_password = false;
}

static void add_password(AclUser *user, Slice password, Mem *mem)
{
    AclHash hash;
    sha256_hex(password, hash.hex);
    add_hash(user, &hash, mem);
    blob_free(mem, &user->secret);
    user->secret = blob_copy(mem, password);
}

static bool remove_hash(AclUser *user, const AclHash *hash, Error *err)
{
    for (uint32_t i = 0; i < user->passwords.count; i++) {
        if (strcmp(user->passwords.items[i].hex, hash->hex) != 0) continue;
        array_remove(&user->passwords, i);
        return true;
    }
    return error_set(err, "The password you are trying to remove from the user does not exist");
}

static bool read_hash(Slice word, AclHash *hash, Error *err)
{
    bool fits = word.size == SHA256_HEX_SIZE;
    for (uint32_t i = 0; fits && i < word.size; i++) {
        char c = word.chars[i];
        fits = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
        hash->hex[i] = c;
    }
    hash->hex[SHA256_HEX_SIZE] = '\0';
    return fits ||
           error_set(err, "The password hash must be exactly 64 characters and contain only "
                          "lowercase hexadecimal characters");
}

bool acl_password_fits(const AclUser *user, Slice password)
{
    AclHash hash;
    if (!user->is_on) return false;
    if (user->no_password) return true;
    sha256_hex(password, hash.hex);
    for (uint32_t i = 0; i < user->passwords.count; i++) {
        if (strcmp(user->passwords.items[i].hex, hash.hex) == 0) return true;
    }
    return false;
}

void acl_set_default_password(AclUsers *users, Slice password, Mem *mem)
{
    AclUser *user = default_user(users);
    forget_passwords(user, mem);
    user->no_password = password.size == 0;
    if (password.size > 0) add_password(user, password, mem);
}

static bool set_password(AclUser *user, Slice word, Error *err, Mem *mem)
{
    Slice rest = {word.chars + 1, word.size - 1};
    AclHash hash;
    if (word.chars[0] == '>') {
        add_password(user, rest, mem);
        return true;
    }
    if (word.chars[0] == '<') {
        sha256_hex(rest, hash.hex);
        return remove_hash(user, &hash, err);
    }
    if (!read_hash(rest, &hash, err)) return false;
    if (word.chars[0] == '!') return remove_hash(user, &hash, err);
    add_hash(user, &hash, mem);
    return true;
}

/* --- keys and channels --- */

static bool add_key(AclUser *user, Slice word, Error *err, Mem *mem)
{
    AclPattern pattern = {.reads = true, .writes = true};
    uint32_t at = 1;
    if (user->all_keys)
        return error_set(
            err, "Adding a pattern after the * pattern (or the 'allkeys' flag) is not valid "
                 "and does not have any effect. Try 'resetkeys' to start with an empty list "
                 "of patterns");
    if (word.chars[0] == '%') {
        pattern.reads = pattern.writes = false;
        for (; at < word.size && word.chars[at] != '~'; at++) {
            bool reads = word.chars[at] == 'R' || word.chars[at] == 'r';
            bool writes = word.chars[at] == 'W' || word.chars[at] == 'w';
            if (!reads && !writes) return error_set(err, "Syntax error");
            pattern.reads |= reads;
            pattern.writes |= writes;
        }
        if (at == 1 || at++ == word.size) return error_set(err, "Syntax error");
    }
    pattern.glob = blob_copy(mem, (Slice){word.chars + at, word.size - at});
    array_push(mem, &user->keys, pattern);
    return true;
}

static bool add_channel(AclUser *user, Slice word, Error *err, Mem *mem)
{
    if (user->all_channels)
        return error_set(err,
                         "Adding a pattern after the * pattern (or the 'allchannels' flag) is not "
                         "valid and does not have any effect. Try 'resetchannels' to start with an "
                         "empty list of channels");
    AclPattern pattern = {.glob = blob_copy(mem, (Slice){word.chars + 1, word.size - 1})};
    array_push(mem, &user->channels, pattern);
    return true;
}

static void set_all_keys(AclUser *user, bool all, Mem *mem)
{
    free_patterns(user, false, mem);
    user->all_keys = all;
}

static void set_all_channels(AclUser *user, bool all, Mem *mem)
{
    free_patterns(user, true, mem);
    user->all_channels = all;
}

/* --- commands --- */

static void set_all_commands(AclUser *user, bool all, Mem *mem)
{
    free_rules(user, mem);
    user->all_commands = all;
}

/* A command, a sub-command, or a command without sub-commands with its first argument. */
static bool knows_rule(Family version, Slice name, bool allows)
{
    Release latest = profile_row(profile_of_family(version))->release;
    if (name.size > 0 && name.chars[0] == '@')
        return newer_find_category(latest, (Slice){name.chars + 1, name.size - 1}) != NULL;
    if (newer_find_in(version, name)) return true;
    const char *bar = name.size ? memchr(name.chars, '|', name.size) : NULL;
    if (acl_names_slotscope(name)) return !bar || allows;
    if (!bar || !allows) return false;
    const CommandRow *row =
        newer_find_in(version, (Slice){name.chars, (uint32_t)(bar - name.chars)});
    return row && !command_sub_any(row, 0);
}

/* Older words about the same command, or a part of it, are of no use any more. */
static void drop_older(AclUser *user, Slice name, Mem *mem)
{
    for (uint32_t i = user->rules.count; i-- > 0;) {
        Slice old = blob_slice(user->rules.items[i].name);
        bool begins = old.size >= name.size && memcmp(old.chars, name.chars, name.size) == 0;
        if (!begins || (old.size > name.size && old.chars[name.size] != '|')) continue;
        blob_free(mem, &user->rules.items[i].name);
        array_remove(&user->rules, i);
    }
}

static bool set_command(AclUser *user, Slice word, Error *err, Mem *mem)
{
    char lower[64];
    bool allows = word.chars[0] == '+';
    Slice name = {lower, word.size - 1};
    if (word.size > sizeof(lower)) return error_set(err, "Unknown command or category name in ACL");
    for (uint32_t i = 0; i < name.size; i++) {
        char c = word.chars[i + 1];
        lower[i] = c >= 'A' && c <= 'Z' ? (char)(c + ('a' - 'A')) : c;
    }
    if (slice_is(name, "@all")) {
        set_all_commands(user, allows, mem);
        return true;
    }
    if (!knows_rule(user->version, name, allows))
        return error_set(err, "Unknown command or category name in ACL");
    drop_older(user, name, mem);
    AclRule rule = {.allows = allows, .name = blob_copy(mem, name)};
    array_push(mem, &user->rules, rule);
    return true;
}

/* --- rules --- */

static void reset(AclUser *user, Mem *mem)
{
    forget_passwords(user, mem);
    set_all_keys(user, false, mem);
    set_all_channels(user, false, mem);
    set_all_commands(user, false, mem);
    array_clear(&user->databases);
    user->is_on = user->skips_sanitizing = user->has_database_list = false;
    user->sanitizes = true;
}

static bool set_by_word(AclUser *user, Slice word, Mem *mem)
{
    if (slice_is(word, "on")) user->is_on = true;
    else if (slice_is(word, "off")) user->is_on = false;
    else if (slice_is(word, "nopass")) {
        forget_passwords(user, mem);
        user->no_password = true;
    } else if (slice_is(word, "resetpass")) forget_passwords(user, mem);
    else if (slice_is(word, "allkeys") || slice_is(word, "~*")) set_all_keys(user, true, mem);
    else if (slice_is(word, "resetkeys")) set_all_keys(user, false, mem);
    else if (slice_is(word, "allchannels") || slice_is(word, "&*"))
        set_all_channels(user, true, mem);
    else if (slice_is(word, "resetchannels")) set_all_channels(user, false, mem);
    else if (slice_is(word, "allcommands")) set_all_commands(user, true, mem);
    else if (slice_is(word, "nocommands")) set_all_commands(user, false, mem);
    else if (slice_is(word, "reset")) reset(user, mem);
    else if (slice_is(word, "sanitize-payload") || slice_is(word, "skip-sanitize-payload")) {
        user->sanitizes = word.size == strlen("sanitize-payload");
        user->skips_sanitizing = !user->sanitizes;
    } else return slice_is(word, "clearselectors");
    return true;
}

static bool set_rule(AclUser *user, Slice word, Error *err, Mem *mem)
{
    if (word.size == 0) return true;
    if (set_by_word(user, word, mem)) return true;
    if (user->version == FAMILY_VALKEY && acl_is_database_rule(word))
        return acl_set_databases(user, word, err, mem);
    switch (word.chars[0]) {
    case '>':
    case '<':
    case '#':
    case '!': return set_password(user, word, err, mem);
    case '~':
    case '%': return add_key(user, word, err, mem);
    case '&': return add_channel(user, word, err, mem);
    case '+':
    case '-': return set_command(user, word, err, mem);
    case '(':
        return error_set(err, "Slotscope does not model selectors; give the user one set of rules");
    default: return error_set(err, "Syntax error");
    }
}

static bool is_name(Slice name)
{
    for (uint32_t i = 0; i < name.size; i++) {
        if (name.chars[i] == ' ' || name.chars[i] == '\0') return false;
    }
    return true;
}

bool acl_set(AclUsers *users, Slice name, const Slice *rules, uint32_t count, Error *err, Mem *mem)
{
    Error why;
    AclUser *user = acl_find(users, name);
    if (!is_name(name)) return error_set(err, "Usernames can't contain spaces or null characters");
    Family version = default_user(users)->version;
    AclUser fresh = {.name = {(char *)(uintptr_t)name.chars, name.size},
                     .version = version,
                     .sanitizes = version != FAMILY_REDIS_7};
    AclUser copy = copy_of(user ? user : &fresh, mem);
    for (uint32_t i = 0; i < count; i++) {
        if (set_rule(&copy, rules[i], &why, mem)) continue;
        free_user(&copy, mem);
        return error_set(err, "Error in ACL SETUSER modifier '%.*s': %s", (int)rules[i].size,
                         rules[i].chars, why.text);
    }
    if (!user) user = add_user(users, name, mem);
    free_user(user, mem);
    *user = copy;
    return true;
}

/* --- telling --- */

void acl_describe_patterns(const AclUser *user, bool channels, Text *out)
{
    const AclPattern *items = channels ? user->channels.items : user->keys.items;
    uint32_t count = channels ? user->channels.count : user->keys.count;
    const char *mark = channels ? "&" : "~", *separator = "";
    if (channels ? user->all_channels : user->all_keys) text_append(out, "%s*", mark);
    for (uint32_t i = 0; i < count; i++) {
        bool is_part = !channels && !(items[i].reads && items[i].writes);
        text_append(out, "%s%s%s", separator, is_part ? items[i].reads ? "%R" : "%W" : "", mark);
        text_append_bytes(out, items[i].glob.chars, items[i].glob.size);
        separator = " ";
    }
}

void acl_describe(const AclUser *user, Text *out)
{
    text_append(out, "user ");
    text_append_bytes(out, user->name.chars, user->name.size);
    text_append(out, user->is_on ? " on " : " off ");
    if (user->no_password) text_append(out, "nopass ");
    if (user->sanitizes) text_append(out, "sanitize-payload ");
    if (user->skips_sanitizing) text_append(out, "skip-sanitize-payload ");
    for (uint32_t i = 0; i < user->passwords.count; i++)
        text_append(out, "#%s ", user->passwords.items[i].hex);
    if (user->all_keys || user->keys.count > 0) {
        acl_describe_patterns(user, false, out);
        text_append(out, " ");
    }
    if (!user->all_channels) text_append(out, "resetchannels ");
    if (user->all_channels || user->channels.count > 0) {
        acl_describe_patterns(user, true, out);
        text_append(out, " ");
    }
    if (user->version == FAMILY_VALKEY) {
        acl_describe_databases(user, "resetdbs", out);
        text_append(out, " ");
    }
    acl_describe_rules(user, out);
}
