/* rest.c -- a cluster at rest as a text: what no two runs share is left out (identities, times,
 * addresses), epochs are told by their order. */
#include "tests/real/histories/histories.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RANKS_MAX 64

typedef struct Epochs {
    uint64_t values[RANKS_MAX]; /* ascending */
    uint32_t count;
} Epochs;

static void add_epoch(Epochs *epochs, uint64_t value)
{
    uint32_t at = 0;
    while (at < epochs->count && epochs->values[at] < value) at++;
    if (epochs->count == RANKS_MAX || (at < epochs->count && epochs->values[at] == value)) return;
    memmove(epochs->values + at + 1, epochs->values + at,
            (epochs->count - at) * sizeof(*epochs->values));
    epochs->values[at] = value;
    epochs->count++;
}

static uint32_t rank_of(const Epochs *epochs, uint64_t value)
{
    uint32_t at = 0;
    while (at < epochs->count && epochs->values[at] < value) at++;
    return at;
}

/* --- who is who --- */

/* After CLUSTER RESET HARD a node has another identity; others may still list the old one. */
static void learn_id(Side *side, uint32_t node)
{
    char id[64];
    if (!side_ask(side, node, LINE_LOOK, "CLUSTER MYID")) return;
    if (sscanf(text_chars(side_reply()), "$40\r\n%40s", id) != 1) return;
    if (strcmp(id, side->names.ids[node]) == 0) return;
    OldName old = {0};
    snprintf(old.id, sizeof(old.id), "%s", side->names.ids[node]);
    snprintf(old.label, sizeof(old.label), "old%c", 'A' + (int)node);
    side->old[side->old_count++ % OLD_NAMES_MAX] = old;
    snprintf(side->names.ids[node], sizeof(side->names.ids[node]), "%s", id);
}

static void label_of(const Side *side, const char *id, char *label)
{
    snprintf(label, 8, "?"); /* in a handshake: a name made up for the time being */
    for (uint32_t i = 0; i < side->old_count && i < OLD_NAMES_MAX; i++)
        if (strncmp(id, side->old[i].id, 40) == 0) memcpy(label, side->old[i].label, 8);
    for (uint32_t i = 0; i < side->nodes; i++)
        if (strncmp(id, side->names.ids[i], 40) == 0) snprintf(label, 8, "%c", 'A' + (int)i);
}

/* --- CLUSTER NODES --- */

typedef struct Row {
    char id[48], address[80], flags[64], primary[48], link[16];
    uint64_t epoch;
    const char *slots;
} Row;

static bool read_row(const char *line, Row *row)
{
    int used = 0;
    *row = (Row){0};
    int got = sscanf(line, "%47s %79s %63s %47s %*s %*s %" SCNu64 " %15s%n", row->id, row->address,
                     row->flags, row->primary, &row->epoch, row->link, &used);
    row->slots = line + used;
    return got == 6;
}

static const char *next_line(const char *line)
{
    line += strcspn(line, "\n");
    return *line ? line + 1 : line;
}

static void append_slots(const Side *side, const char *slots, Text *out)
{
    char label[8];
    while (*slots && *slots != '\n' && *slots != '\r') {
        bool open = slots[0] == '-' && (slots[1] == '>' || slots[1] == '<') && slots[2] == '-';
        text_append(out, "%c", *slots++);
        if (!open) continue;
        text_append(out, "%.2s", slots);
        slots += 2;
        label_of(side, slots, label);
        text_append(out, "%s", label);
        slots += strcspn(slots, "]");
    }
}

static int node_at(const Side *side, const char *address)
{
    char own[64];
    for (uint32_t i = 0; i < side->nodes; i++) {
        int size = snprintf(own, sizeof(own), "%s:%s@", side->names.ips[i], side->names.ports[i]);
        if (strncmp(address, own, (size_t)size) == 0) return (int)i;
    }
    return -1;
}

/* "A primary 1 0-5460", "D follows A", with flags that are not usual, and the link when it is down.
 * Links to a process that does not run or is stopped come and go, and those to an address that was
 * given up, too: on loopback it refuses, elsewhere it is silent. When a node whose bus is closed is
 * missed depends on chance. */
static void append_row(Side *side, const Row *row, const Epochs *epochs, Text *out)
{
    char label[8];
    int at = node_at(side, row->address);
    label_of(side, row->id, label);
    text_append(out, "%s", label);
    if (at < 0 || label[0] != 'A' + at || label[1])
        text_append(out, " at %c", at < 0 ? '?' : 'A' + at);
    if (strstr(row->flags, "slave")) {
        label_of(side, row->primary, label);
        text_append(out, " follows %s", row->primary[0] == '-' ? "nobody" : label);
    } else if (strstr(row->flags, "master")) {
        text_append(out, " primary %u", rank_of(epochs, row->epoch));
    }
    bool closed = at >= 0 && side->closed[at];
    if (closed) text_append(out, " closed");
    else if (strstr(row->flags, "fail?")) text_append(out, " fail?");
    else if (strstr(row->flags, "fail")) text_append(out, " fail");
    if (strstr(row->flags, "handshake")) text_append(out, " handshake");
    if (strstr(row->flags, "noaddr")) text_append(out, " noaddr");
    if (strstr(row->flags, "nofailover")) text_append(out, " nofailover");
    bool answers =
        at < 0 ? side->moves == 0 : side->kind->runs(side, (uint32_t)at) && !side->stopped[at];
    if (strcmp(row->link, "connected") != 0 && answers && !closed) text_append(out, " unlinked");
    append_slots(side, row->slots, out);
}

static int by_text(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static void append_view(Side *side, const char *nodes, const Epochs *epochs, Text *out)
{
    ARRAY_OF(char *) rows = {0};
    for (const char *line = strchr(nodes, '\n') ? next_line(nodes) : nodes; *line;
         line = next_line(line)) {
        Row row;
        Text text = {0};
        if (!read_row(line, &row)) continue;
        append_row(side, &row, epochs, &text);
        array_push(NULL, &rows, text.chars);
    }
    if (rows.count > 0) qsort(rows.items, rows.count, sizeof(*rows.items), by_text);
    for (uint32_t i = 0; i < rows.count; i++) {
        text_append(out, "%s%s", i ? ", " : " ", rows.items[i]);
        free(rows.items[i]);
    }
    array_deinit(NULL, &rows);
}

/* --- what a node is and holds --- */

/* "label=value", unless it has its usual value. */
static void append_field(const char *info, const char *name, const char *label, const char *usual,
                         Text *out)
{
    char pattern[64];
    snprintf(pattern, sizeof(pattern), "\n%s:", name);
    const char *at = strstr(info, pattern);
    if (!at) return;
    at += strlen(pattern);
    size_t size = strcspn(at, "\r\n");
    if (size == strlen(usual) && memcmp(at, usual, size) == 0) return;
    text_append(out, " %s%.*s", label, (int)size, at);
}

/* On one line, with single blanks. */
static void append_plain(const Text *reply, Likeness like, const Names *names, Text *out)
{
    Text plain = {0};
    reply_comparable(reply, like, names, &plain);
    for (const char *at = text_chars(&plain); *at;) {
        size_t blank = strspn(at, " \r\n"), size = strcspn(at + blank, " \r\n");
        text_append(out, "%s%.*s", blank && size ? " " : "", (int)size, at + blank);
        at += blank + size;
    }
    text_deinit(&plain);
}

static void append_value(Side *side, uint32_t node, const char *key, Text *out)
{
    static const struct {
        char type;
        const char *command, *rest;
        Likeness like;
    } reads[] = {{'l', "LRANGE", "0 -1", LIKE_EXACT},
                 {'h', "HGETALL", "", LIKE_PAIRS},
                 {'z', "ZRANGE", "0 -1 WITHSCORES", LIKE_EXACT},
                 {'t', "SMEMBERS", "", LIKE_UNORDERED},
                 {'x', "TYPE", "", LIKE_EXACT}};
    const char *command = "GET", *rest = "";
    Likeness like = LIKE_EXACT;
    for (size_t i = 0; i < ARRAY_LENGTH(reads); i++) {
        if (key[strlen(key) - 1] != reads[i].type) continue;
        command = reads[i].command;
        rest = reads[i].rest;
        like = reads[i].like;
    }
    if (!side_ask(side, node, LINE_LOOK, "%s %s %s", command, key, rest)) return;
    text_append(out, "=");
    append_plain(side_reply(), like, &side->names, out);
    if (side_ask(side, node, LINE_LOOK, "PTTL %s", key) && atoi(text_chars(side_reply()) + 1) > 0)
        text_append(out, " expires");
}

static void append_keys(Side *side, uint32_t node, Look look, Text *out)
{
    ARRAY_OF(char *) keys = {0};
    char key[64];
    if (!side_ask(side, node, LINE_LOOK, "KEYS *")) return;
    for (const char *line = text_chars(side_reply()); *line; line = next_line(line)) {
        if (*line == '*' || *line == '$' || sscanf(line, "%63s", key) != 1) continue;
        Text text = {0};
        text_append(&text, "%s", key);
        array_push(NULL, &keys, text.chars);
    }
    if (keys.count > 0) qsort(keys.items, keys.count, sizeof(*keys.items), by_text);
    for (uint32_t i = 0; i < keys.count; i++) {
        text_append(out, "%s%s", i ? "; " : " ", keys.items[i]);
        if (look == LOOK_WHOLE) append_value(side, node, keys.items[i], out);
        free(keys.items[i]);
    }
    if (look == LOOK_WHOLE && side_ask(side, node, LINE_LOOK, "DBSIZE")) {
        long counted = strtol(text_chars(side_reply()) + 1, NULL, 10); /* KEYS may hide some */
        if (counted != (long)keys.count) text_append(out, " (DBSIZE %ld)", counted);
    }
    array_deinit(NULL, &keys);
}

/* Replication IDs by the order in which they are met: who shares a history with whom. */
typedef struct Histories {
    char ids[2 * STORY_NODES_MAX][41];
    uint32_t count;
} Histories;

static void append_history(const char *info, const char *name, const char *label,
                           Histories *histories, Text *out)
{
    char id[41];
    uint32_t at = 0;
    const char *value = strstr(info, name);
    if (!value || sscanf(value + strlen(name), "%40s", id) != 1) return;
    if (strspn(id, "0") == 40) return; /* there was none before */
    while (at < histories->count && strcmp(histories->ids[at], id) != 0) at++;
    if (at == histories->count) memcpy(histories->ids[histories->count++], id, sizeof(id));
    text_append(out, " %s=%u", label, at + 1);
}

/* `info` is the node's CLUSTER INFO. */
static void append_self(Side *side, uint32_t node, const char *info, const Epochs *epochs,
                        Histories *histories, Text *out)
{
    if (!*info) return;
    const char *epoch = strstr(info, "cluster_current_epoch:");
    append_field(info, "cluster_state", "", "",
                 out); /* it is the first line: "$N\r\ncluster_state:" */
    append_field(info, "cluster_slots_ok", "ok=", "16384", out);
    append_field(info, "cluster_slots_pfail", "pfail=", "0", out);
    append_field(info, "cluster_slots_fail", "fail=", "0", out);
    append_field(info, "cluster_size", "size=", "", out);
    if (epoch) text_append(out, " epoch=%u", rank_of(epochs, strtoull(epoch + 22, NULL, 10)));
    if (!side_ask(side, node, LINE_LOOK, "INFO replication")) return;
    info = text_chars(side_reply());
    append_field(info, "role", "", "", out);
    append_field(info, "master_link_status", "link=", "up", out);
    append_field(info, "connected_slaves", "replicas=", "0", out);
    append_history(info, "master_replid:", "history", histories, out);
    append_history(info, "master_replid2:", "before", histories, out);
    migrations_append(side, node, out);
}

static void append_waiting(Side *side, uint32_t node, Text *out)
{
    Text reply = {0};
    if (!side->sent[node][LINE_WAITING]) return;
    bool connected = side->kind->glance(side, node, LINE_WAITING, &reply);
    text_append(out, "; client %s", reply.size > 0 ? "got " : connected ? "waits" : "disconnected");
    if (reply.size > 0) append_plain(&reply, LIKE_EXACT, &side->names, out);
    text_deinit(&reply);
}

static void append_subscriber(Side *side, uint32_t node, Text *out)
{
    Text replies = {0}, one = {0};
    RespValues values = {0};
    Error err;
    if (!side->sent[node][LINE_SUBSCRIBER]) return;
    bool connected = side->kind->glance(side, node, LINE_SUBSCRIBER, &replies);
    text_append(out, "; subscriber");
    for (uint32_t at = 0, used = 0; at < replies.size; at += used) {
        Slice rest = {replies.chars + at, replies.size - at};
        if (resp_read(rest, &values, &used, &err, NULL) != RESP_DONE) break;
        text_clear(&one);
        text_append_bytes(&one, rest.chars, used);
        text_append(out, at == 0 ? " got " : ", ");
        append_plain(&one, LIKE_EXACT, &side->names, out);
    }
    if (!connected) text_append(out, " disconnected");
    array_deinit(NULL, &values);
    text_deinit(&replies);
    text_deinit(&one);
}

/* --- all --- */

static void gather_epochs(const Text *views, const Text *infos, const Side *side, Epochs *epochs)
{
    add_epoch(epochs, 0);
    for (uint32_t i = 0; i < side->nodes; i++) {
        Row row;
        for (const char *line = text_chars(&views[i]); *line; line = next_line(line))
            if (read_row(line, &row)) add_epoch(epochs, row.epoch);
        const char *at = strstr(text_chars(&infos[i]), "cluster_current_epoch:");
        if (at) add_epoch(epochs, strtoull(at + 22, NULL, 10));
    }
}

/* A line of each node; "as A" when the one of A says the same. */
static void append_lines(const char *verb, const Text *lines, uint32_t nodes, Text *out)
{
    for (uint32_t i = 0; i < nodes; i++) {
        const char *line = text_chars(&lines[i]);
        uint32_t like = 0;
        while (strcmp(text_chars(&lines[like]), line) != 0) like++;
        text_append(out, "%c %s", 'A' + (int)i, verb);
        if (like < i && strlen(line) > 5) text_append(out, " as %c\n", 'A' + (int)like);
        else text_append(out, "%s\n", line);
    }
}

void rest_read(Side *side, Look look, Text *out)
{
    Text views[STORY_NODES_MAX] = {{0}}, sees[STORY_NODES_MAX] = {{0}};
    Text is[STORY_NODES_MAX] = {{0}}, has[STORY_NODES_MAX] = {{0}};
    Text infos[STORY_NODES_MAX] = {{0}};
    Epochs epochs = {0};
    Histories histories = {0};
    text_clear(out);
    for (uint32_t i = 0; i < side->nodes; i++) {
        if (!side->open[i][LINE_LOOK]) side_ask(side, i, LINE_LOOK, "READONLY");
        learn_id(side, i);
    }
    for (uint32_t i = 0; i < side->nodes; i++) {
        if (side_ask(side, i, LINE_LOOK, "CLUSTER NODES"))
            text_append(&views[i], "%s", text_chars(side_reply()));
        if (side_ask(side, i, LINE_LOOK, "CLUSTER INFO"))
            text_append(&infos[i], "%s", text_chars(side_reply()));
    }
    gather_epochs(views, infos, side, &epochs);
    for (uint32_t i = 0; i < side->nodes; i++) {
        append_view(side, text_chars(&views[i]), &epochs, &sees[i]);
        if (side->stopped[i]) text_append(&is[i], " stopped");
        else if (!side->kind->runs(side, i)) text_append(&is[i], " down");
        else append_self(side, i, text_chars(&infos[i]), &epochs, &histories, &is[i]);
        append_waiting(side, i, &is[i]);
        append_subscriber(side, i, &is[i]);
        append_keys(side, i, look, &has[i]);
    }
    append_lines("sees", sees, side->nodes, out);
    append_lines("is", is, side->nodes, out);
    append_lines("has", has, side->nodes, out);
    for (uint32_t i = 0; i < side->nodes; i++) {
        text_deinit(&views[i]);
        text_deinit(&infos[i]);
        text_deinit(&sees[i]);
        text_deinit(&is[i]);
        text_deinit(&has[i]);
    }
}

/* --- changes: a line is known by its first two words, "A sees", "A is", "A has" --- */

static size_t head_size(const char *line)
{
    size_t size = strcspn(line, " \n");
    return size + (line[size] == ' ') + strcspn(line + size + (line[size] == ' '), " \n");
}

/* The line of `lines` with this beginning; NULL: none. */
static const char *find_line(const char *lines, const char *head)
{
    size_t size = head_size(head);
    for (; *lines; lines = next_line(lines))
        if (head_size(lines) == size && strncmp(lines, head, size) == 0) return lines;
    return NULL;
}

void rest_changes(const char *before, const char *now, const char *indent, Text *out)
{
    for (const char *line = now; *line; line = next_line(line)) {
        size_t size = strcspn(line, "\n");
        const char *old = find_line(before, line);
        if (old && strcspn(old, "\n") == size && strncmp(old, line, size) == 0) continue;
        text_append(out, "%s%.*s\n", indent, (int)size, line);
    }
}

void rest_apply(const char *before, const char *changes, Text *out)
{
    for (const char *line = before; *line; line = next_line(line)) {
        const char *now = find_line(changes, line);
        if (!now) now = line;
        text_append(out, "%.*s\n", (int)strcspn(now, "\n"), now);
    }
    for (const char *line = changes; *line; line = next_line(line))
        if (!find_line(before, line)) text_append(out, "%.*s\n", (int)strcspn(line, "\n"), line);
}
