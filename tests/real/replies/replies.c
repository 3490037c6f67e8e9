/* replies.c -- what goes to one side in its own names, and replies made comparable. */
#include "tests/real/replies/compare.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* "@idA", "@ipB", "@portA", "@busB" as this side calls it; other words as they are. */
static Slice by_name(Slice word, const Names *names)
{
    if (word.size < 4 || word.chars[0] != '@') return word;
    uint32_t node = (uint32_t)(word.chars[word.size - 1] - 'A');
    if (node >= names->nodes) return word;
    if (memcmp(word.chars, "@id", 3) == 0) return slice_of(names->ids[node]);
    if (memcmp(word.chars, "@ip", 3) == 0) return slice_of(names->ips[node]);
    if (memcmp(word.chars, "@bu", 3) == 0) return slice_of(names->buses[node]);
    if (memcmp(word.chars, "@po", 3) == 0) return slice_of(names->ports[node]);
    return word;
}

void names_translate(const Names *names, const Slices *words, Slices *out)
{
    array_clear(out);
    for (uint32_t i = 0; i < words->count; i++) {
        Slice word = by_name(words->items[i], names);
        array_push(NULL, out, word);
    }
}

static int by_text(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

/* The text of the values `at`..before `end`, whose root is `at`. */
static void append_values(const RespValues *values, uint32_t at, Text *out)
{
    RespValues part = {.items = values->items + at, .count = values->items[at].next - at};
    RespValues copy = {0};
    for (uint32_t i = 0; i < part.count; i++) {
        RespValue value = part.items[i];
        value.next -= at;
        array_push(NULL, &copy, value);
    }
    resp_plain_text(&copy, out);
    array_deinit(NULL, &copy);
}

/* Elements in groups of `group`, each group one text, sorted. */
static void append_sorted(const RespValues *values, uint32_t array, uint32_t group, Text *out)
{
    ARRAY_OF(char *) texts = {0};
    uint32_t child = array + 1, count = values->items[array].count;
    text_append(out, "*%u sorted", count);
    for (uint32_t i = 0; i < count; i += group) {
        Text one = {0};
        for (uint32_t j = 0; j < group && i + j < count; j++) {
            append_values(values, child, &one);
            text_append(&one, " ");
            child = values->items[child].next;
        }
        array_push(NULL, &texts, one.chars);
    }
    if (texts.count > 0) qsort(texts.items, texts.count, sizeof(*texts.items), by_text);
    for (uint32_t i = 0; i < texts.count; i++) {
        text_append(out, "\n  %s", texts.items[i]);
        free(texts.items[i]);
    }
    array_deinit(NULL, &texts);
}

static void append_scan(const RespValues *values, uint32_t at, Text *out)
{
    uint32_t cursor = at + 1, list = values->items[cursor].next;
    bool shaped = values->items[at].count == 2 && values->items[list].kind == RESP_ARRAY;
    if (shaped) append_sorted(values, list, 1, out);
    else append_values(values, at, out);
}

static void append_like(const RespValues *values, uint32_t at, Likeness like, Text *out)
{
    RespKind kind = values->items[at].kind;
    bool filled = kind == RESP_ARRAY && values->items[at].count > 0;
    if (like == LIKE_KIND && kind != RESP_ERROR) text_append(out, "kind %d", (int)kind);
    else if (like == LIKE_UNORDERED && filled) append_sorted(values, at, 1, out);
    else if (like == LIKE_PAIRS && filled) append_sorted(values, at, 2, out);
    else if (like == LIKE_SCAN && filled) append_scan(values, at, out);
    else append_values(values, at, out);
}

/* The reply to EXEC: each element as the reply of its own request. */
static void append_replies(const RespValues *values, const Likenesses *queued, Text *out)
{
    uint32_t child = 1;
    text_append(out, "*%u", queued->count);
    for (uint32_t i = 0; i < queued->count; i++) {
        text_append(out, "\n  ");
        append_like(values, child, queued->items[i], out);
        child = values->items[child].next;
    }
}

/* The length of `name` when the text begins with it and it ends there. */
static size_t begins(const char *text, const char *name)
{
    size_t size = strlen(name);
    return size > 0 && strncmp(text, name, size) == 0 ? size : 0;
}

static void name_all(const char *text, const Names *names, Text *out)
{
    while (*text) {
        char address[32];
        size_t used = 0;
        for (uint32_t i = 0; i < names->nodes && used == 0; i++) {
            snprintf(address, sizeof(address), "%s:%s", names->ips[i], names->ports[i]);
            if ((used = begins(text, names->ids[i])) > 0) text_append(out, "@id%c", 'A' + (int)i);
            else if ((used = begins(text, address)) > 0) text_append(out, "@at%c", 'A' + (int)i);
        }
        if (used == 0) text_append(out, "%c", *text++);
        text += used;
    }
}

void reply_comparable(const Text *bytes, Likeness like, const Names *names, Text *out)
{
    Likenesses none = {0};
    reply_comparable_exec(bytes, like, &none, names, out);
}

void reply_comparable_exec(const Text *bytes, Likeness like, const Likenesses *queued,
                           const Names *names, Text *out)
{
    RespValues values = {0};
    Text plain = {0};
    Error err;
    uint32_t used;
    Slice slice = {text_chars(bytes), bytes->size};
    text_clear(out);
    if (resp_read(slice, &values, &used, &err, NULL) != RESP_DONE) {
        text_append(out, "no reply");
        return;
    }
    const RespValue *root = &values.items[0];
    bool replies = queued->count > 0 && root->kind == RESP_ARRAY && root->count == queued->count;
    if (replies) append_replies(&values, queued, &plain);
    else append_like(&values, 0, like, &plain);
    name_all(text_chars(&plain), names, out);
    text_deinit(&plain);
    array_deinit(NULL, &values);
}
