/* read_topology.c -- This file parses the replies to CLUSTER SHARDS and CLUSTER SLOTS as a flat sequence of tokens
 * (reading.h, tokens.h). Neither reply has epochs, bus ports or open slots. */
#include "sim/base/text/scan.h"
#include "sim/trace/state/state.h"
#include "sim/twin/read/reading.h"
#include "sim/twin/read/tokens.h"

typedef enum Field {
    FIELD_ID,
    FIELD_PORT,
    FIELD_TLS_PORT,
    FIELD_IP,
    FIELD_ENDPOINT,
    FIELD_HOST_NAME,
    FIELD_ROLE,
    FIELD_OFFSET,
    FIELD_HEALTH,
    FIELD_ZONE,
    FIELD_COUNT
} Field;

static const char *const field_names[FIELD_COUNT] = {
    "id",       "port", "tls-port",           "ip",     "endpoint",
    "hostname", "role", "replication-offset", "health", "availability-zone"};

/* A node as a reply to CLUSTER SHARDS or CLUSTER SLOTS describes it. */
typedef struct Entry {
    char fields[FIELD_COUNT][TWIN_NAME_SIZE];
    uint32_t line;
    char primary[NODE_ID_SIZE + 1];
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
} Entry;

typedef ARRAY_OF(Entry) Entries;

/* --- tokens --- */

/* Reads the next non-empty token. Empty strings are always skipped, as redis-cli --raw prints them as blank lines. */
static bool take(Tokens *tokens, Token *token)
{
    while (tokens_next(tokens, token)) {
        if (token->text[0]) return true;
    }
    return false;
}

/* The following take_* functions consume the next token only if it matches, such as `word` here. */

static bool take_word(Tokens *tokens, const char *word)
{
    Token token;
    Tokens ahead = *tokens;
    if (!take(&ahead, &token) || strcmp(token.text, word) != 0) return false;
    *tokens = ahead;
    return true;
}

static bool take_number(Tokens *tokens, int64_t limit, int64_t *number)
{
    Token token;
    Tokens ahead = *tokens;
    if (!take(&ahead, &token) || !slice_integer(slice_of(token.text), number)) return false;
    if (*number < 0 || *number >= limit) return false;
    *tokens = ahead;
    return true;
}

static bool take_range(Tokens *tokens, uint64_t *slots)
{
    int64_t first, last;
    Tokens ahead = *tokens;
    if (!take_number(&ahead, SLOT_COUNT, &first) || !take_number(&ahead, SLOT_COUNT, &last))
        return false;
    if (first > last) return false;
    bitset_add_range(slots, (uint32_t)first, (uint32_t)last + 1);
    *tokens = ahead;
    return true;
}

/* Returns the field of a node that the next token names, without consuming it; FIELD_COUNT if it names none. */
static Field peek_field(Tokens tokens)
{
    Token token;
    Field field = take(&tokens, &token) ? 0 : FIELD_COUNT;
    while (field < FIELD_COUNT && strcmp(token.text, field_names[field]) != 0) field++;
    return field;
}

static bool is_name_next(Tokens tokens)
{
    return peek_field(tokens) < FIELD_COUNT || take_word(&tokens, "slots") ||
           take_word(&tokens, "nodes");
}

/* Consumes the name of a field and its value, which may be empty, and copies the value. */
static void take_field(Tokens *tokens, char *value)
{
    Token token;
    take(tokens, &token);
    Tokens ahead = *tokens;
    if (!tokens_next(&ahead, &token)) return;
    if (!token.is_quoted && is_name_next(*tokens)) return;
    /* redis-cli --raw prints an empty value as a blank line, so the token after such a line is not the value. */
    if (!token.is_quoted && paste_line(tokens->paste, token.line - 1).size == 0 &&
        token.line > tokens->line)
        return;
    line_copy(slice_of(token.text), value, TWIN_NAME_SIZE);
    *tokens = ahead;
}

static bool is_id(const char *text)
{
    Slice id;
    return strlen(text) == NODE_ID_SIZE && line_id(slice_of(text), &id);
}

/* --- entries become nodes --- */

/* Appends the address of an entry in the format of CLUSTER NODES. */
static void append_address(const Entry *entry, Text *out)
{
    const char *endpoint = entry->fields[FIELD_ENDPOINT], *ip = entry->fields[FIELD_IP];
    const char *name = entry->fields[FIELD_HOST_NAME];
    const char *port = entry->fields[FIELD_PORT], *tls_port = entry->fields[FIELD_TLS_PORT];
    if (strcmp(endpoint, "?") == 0) endpoint = "";
    if (!ip[0]) ip = endpoint;
    if (!name[0] && strcmp(endpoint, ip) != 0) name = endpoint;
    text_append(out, "%s:%s,%s", ip, port[0] ? port : tls_port, name);
    if (tls_port[0] && port[0]) text_append(out, ",tls-port=%s", tls_port);
    else if (tls_port[0]) text_append(out, ",tcp-port=0");
    if (entry->fields[FIELD_ZONE][0])
        text_append(out, ",availability-zone=%s", entry->fields[FIELD_ZONE]);
}

static bool is_failed(const Entry *entry)
{
    return scan_starts(slice_of(entry->fields[FIELD_HEALTH]), "fail");
}

static bool is_primary(const Entry *entry)
{
    return scan_is_one_of(slice_of(entry->fields[FIELD_ROLE]), "master primary");
}

/* Adds the nodes of a reply, which were read from the pasted lines `first` to `last`, to the current node list. */
static void add_nodes(Reading *reading, TwinList list, const Entries *entries, uint32_t first,
                      uint32_t last)
{
    Text address = {0};
    for (uint32_t i = 0; i < entries->count && !reading->has_failed; i++) {
        const Entry *entry = &entries->items[i];
        Error why = {{0}};
        TwinNode node = {.file = reading->file,
                         .line = reading->paste.lines.items[entry->line].number,
                         .flags = is_primary(entry) ? FLAG_PRIMARY : FLAG_REPLICA};
        if (is_failed(entry)) node.flags |= FLAG_FAIL;
        memcpy(node.id, entry->fields[FIELD_ID], NODE_ID_SIZE);
        memcpy(node.primary, entry->primary, NODE_ID_SIZE);
        memcpy(node.slots, entry->slots, sizeof(node.slots));
        text_clear(&address);
        append_address(entry, &address);
        Slice word = slice_of(text_chars(&address));
        if (line_read_address(word, &node, &why))
            reading_add_node(reading, list, &node, word, first, last);
        else reading_refuse(reading, entry->line, why.text);
        if (strcmp(entry->fields[FIELD_HEALTH], "loading") == 0)
            reading_cite(reading, TWIN_ASSUMED, entry->line, entry->line,
                         "replicas with the health \"loading\" are in sync");
    }
    text_deinit(&address);
}

/* --- CLUSTER SHARDS --- */

typedef struct Shard {
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    Entries entries;
} Shard;

/* Skips a field that a later version may add: an unknown name and its value, followed by a known field. */
static bool skip_unknown_field(Reading *reading, Tokens *tokens)
{
    Token name, value;
    Tokens ahead = *tokens;
    if (is_name_next(ahead) || !take(&ahead, &name)) return false;
    if (!scan_is_all(slice_of(name.text), SCAN_LOWER "-")) return false;
    if (!is_name_next(ahead) && !take(&ahead, &value)) return false;
    if (peek_field(ahead) == FIELD_COUNT) return false;
    reading_cite(reading, TWIN_UNUSED, name.line, ahead.line, "unknown fields of CLUSTER SHARDS");
    *tokens = ahead;
    return true;
}

/* Skips the ID that Valkey lists for a shard. Unlike the ID of a node, it is not followed by another node field. */
static bool skip_shard_id(Tokens *tokens)
{
    char id[TWIN_NAME_SIZE] = "";
    Tokens ahead = *tokens;
    if (peek_field(ahead) != FIELD_ID) return false;
    take_field(&ahead, id);
    if (!is_id(id) || peek_field(ahead) < FIELD_COUNT) return false;
    *tokens = ahead;
    return true;
}

/* Reads the nodes of a shard. All nodes begin with the same field, so a repeated field begins the next node. */
static void take_shard_nodes(Reading *reading, Tokens *tokens, Shard *shard)
{
    Field first = peek_field(*tokens);
    while (first < FIELD_COUNT && peek_field(*tokens) == first && !skip_shard_id(tokens)) {
        Entry entry = {.line = 0};
        uint32_t seen = 0;
        for (;;) {
            Field field = peek_field(*tokens);
            if (field == FIELD_COUNT && skip_unknown_field(reading, tokens)) continue;
            if (field == FIELD_COUNT || seen & 1u << field) break;
            take_field(tokens, entry.fields[field]);
            if (seen == 0) entry.line = tokens->line;
            seen |= 1u << field;
        }
        array_push(NULL, &shard->entries, entry);
    }
}

/* Reads one shard. "slots" and "nodes" may come in either order, because JSON tools sort the keys. */
static bool take_shard(Reading *reading, Tokens *tokens, Shard *shard)
{
    Tokens ahead = *tokens;
    bool has_slots = false, has_nodes = false;
    skip_shard_id(&ahead);
    for (int part = 0; part < 2; part++) {
        if (!has_slots && take_word(&ahead, "slots")) {
            while (take_range(&ahead, shard->slots)) continue;
            has_slots = true;
        } else if (!has_nodes && take_word(&ahead, "nodes")) {
            take_shard_nodes(reading, &ahead, shard);
            has_nodes = true;
        }
    }
    if (!has_slots || !has_nodes) return false;
    *tokens = ahead;
    return true;
}

/* Gives the slots of a shard to its primary. After a failover the reply lists two; the one that has not failed wins. */
static void assign_roles(Reading *reading, Shard *shard, uint32_t line)
{
    Entry *primary = NULL;
    for (uint32_t i = 0; i < shard->entries.count; i++) {
        Entry *entry = &shard->entries.items[i];
        if (!is_id(entry->fields[FIELD_ID]) || !entry->fields[FIELD_ROLE][0] ||
            !entry->fields[FIELD_HEALTH][0]) {
            reading_refuse(reading, entry->line,
                           "this node of CLUSTER SHARDS lacks its ID, role or health; copy the "
                           "whole output");
            return;
        }
        if (is_primary(entry) && (!primary || (is_failed(primary) && !is_failed(entry))))
            primary = entry;
    }
    if (primary) memcpy(primary->slots, shard->slots, sizeof(shard->slots));
    else if (bitset_count(shard->slots, ARRAY_LENGTH(shard->slots)) > 0)
        reading_refuse(reading, line, "this shard has slots but no primary; copy the whole output");
    for (uint32_t i = 0; primary && i < shard->entries.count; i++) {
        Entry *entry = &shard->entries.items[i];
        if (!is_primary(entry)) memcpy(entry->primary, primary->fields[FIELD_ID], NODE_ID_SIZE);
    }
}

static bool read_shards(Reading *reading, Tokens *tokens)
{
    bool is_read = false;
    for (bool has_more = true; has_more && !reading->has_failed;) {
        Shard shard = {.slots = {0}};
        uint32_t first = tokens->line;
        has_more = take_shard(reading, tokens, &shard);
        if (has_more) assign_roles(reading, &shard, first);
        if (has_more) add_nodes(reading, LIST_SHARDS, &shard.entries, first, tokens->line);
        is_read = is_read || has_more;
        array_deinit(NULL, &shard.entries);
    }
    return is_read;
}

/* --- CLUSTER SLOTS --- */

/* Consumes one node of CLUSTER SLOTS: "ENDPOINT PORT ID" and further fields. The endpoint may be null. */
static bool take_endpoint(Tokens *tokens, Entry *entry)
{
    Token token;
    int64_t port;
    Tokens ahead = *tokens;
    if (!take(&ahead, &token)) return false;
    if (!slice_integer(slice_of(token.text), &port)) {
        line_copy(slice_of(token.text), entry->fields[FIELD_ENDPOINT], TWIN_NAME_SIZE);
        if (!take(&ahead, &token) || !slice_integer(slice_of(token.text), &port)) return false;
    }
    line_copy(slice_of(token.text), entry->fields[FIELD_PORT], TWIN_NAME_SIZE);
    if (!take(&ahead, &token) || !is_id(token.text)) return false;
    line_copy(slice_of(token.text), entry->fields[FIELD_ID], TWIN_NAME_SIZE);
    entry->line = token.line;
    for (Field field = peek_field(ahead);
         field == FIELD_IP || field == FIELD_HOST_NAME || field == FIELD_ZONE;
         field = peek_field(ahead))
        take_field(&ahead, entry->fields[field]);
    *tokens = ahead;
    return true;
}

/* Adds an entry, or only its slots if the node is known. CLUSTER SLOTS repeats a node for each range of its shard. */
static void merge_entry(Entries *entries, const Entry *entry)
{
    for (uint32_t i = 0; i < entries->count; i++) {
        Entry *old = &entries->items[i];
        if (strcmp(old->fields[FIELD_ID], entry->fields[FIELD_ID]) != 0) continue;
        for (size_t w = 0; w < ARRAY_LENGTH(old->slots); w++) old->slots[w] |= entry->slots[w];
        return;
    }
    array_push(NULL, entries, *entry);
}

/* Reads one slot range of CLUSTER SLOTS with its nodes. False if it is in `listed`: another reply then begins. */
static bool take_slots_entry(Tokens *tokens, Entries *entries, uint64_t *listed)
{
    Entry primary = {.fields[FIELD_ROLE] = "master"};
    Tokens ahead = *tokens;
    if (!take_range(&ahead, primary.slots) || !take_endpoint(&ahead, &primary)) return false;
    if (bitset_has(listed, bitset_next(primary.slots, SLOT_COUNT, 0))) return false;
    for (size_t w = 0; w < ARRAY_LENGTH(primary.slots); w++) listed[w] |= primary.slots[w];
    merge_entry(entries, &primary);
    for (;;) {
        Entry replica = {.fields[FIELD_ROLE] = "replica"};
        if (!take_endpoint(&ahead, &replica)) break;
        memcpy(replica.primary, primary.fields[FIELD_ID], NODE_ID_SIZE);
        merge_entry(entries, &replica);
    }
    *tokens = ahead;
    return true;
}

static bool read_slots(Reading *reading, Tokens *tokens)
{
    Entries entries = {0};
    uint64_t listed[BITSET_WORDS(SLOT_COUNT)] = {0};
    while (entries.count <= TWIN_NODES_MAX && take_slots_entry(tokens, &entries, listed)) continue;
    add_nodes(reading, LIST_SLOTS, &entries, reading->at, tokens->line);
    bool is_read = entries.count > 0;
    array_deinit(NULL, &entries);
    return is_read;
}

bool reading_topology(Reading *reading)
{
    Token first;
    Tokens tokens = {&reading->paste, reading->at, 0}, ahead = tokens;
    if (tokens_at_line_end(tokens)) /* the line has no value, as in "(empty array)" */
        return reading_view(reading)->list >= LIST_SHARDS;
    if (!take(&ahead, &first)) return false;
    Slice word = slice_of(first.text);
    bool is_read = scan_is_one_of(word, "slots nodes id")
                       ? read_shards(reading, &tokens)
                       : scan_is_all(word, SCAN_DIGITS) && read_slots(reading, &tokens);
    if (!is_read) return false;
    reading->at = tokens.line;
    if (!tokens_at_line_end(tokens))
        reading_cite(reading, TWIN_UNUSED, reading->at, reading->at,
                     "remarks at the end of a line");
    return true;
}
