/* data.c -- whether both sides hold the same data after a request.
 *
 * A reply that differs may be the work of a request long before it. So connections of their own ask, after each
 * request, for the digests of all keys that requests have named so far. */
#include "tests/real/replies/compare.h"

#include "sim/commands/command.h"

#include <stdlib.h>
#include <string.h>

static bool is_listed(const KeyNames *names, Slice name)
{
    for (uint32_t i = 0; i < names->count; i++)
        if (slice_equal(slice_of(names->items[i].name), name)) return true;
    return false;
}

static void name_keys(Data *data, const CommandRow *row, const Slices *words)
{
    KeyPositions keys = {0};
    if (row && command_arity_ok(row, words->count))
        command_keys(row, words->items, words->count, &keys, NULL);
    for (uint32_t i = 0; i < keys.count; i++) {
        Slice name = words->items[keys.items[i]];
        if (memchr(name.chars, '\0', name.size) || is_listed(&data->keys, name)) continue;
        char *copy = strndup(name.chars, name.size);
        if (!copy) abort();
        array_push(NULL, &data->keys, (KeyName){.name = copy});
    }
    array_deinit(NULL, &keys);
}

/* The next line of 40 digits in a reply. */
static const char *next_digest(const char *at)
{
    return at ? strchr(at + 1, '+') : NULL;
}

/* The first key whose digests differ between two replies; NULL: none does. */
static KeyName *differing_key(Data *data)
{
    const char *real = text_chars(&data->real_reply), *ours = text_chars(&data->our_reply);
    for (uint32_t i = 0; i < data->keys.count; i++) {
        real = next_digest(real);
        ours = next_digest(ours);
        if (!real || !ours) break;
        if (!data->keys.items[i].is_random && strncmp(real, ours, 41) != 0)
            return &data->keys.items[i];
    }
    return NULL;
}

bool data_open(Data *data, Pair *pair)
{
    *data = (Data){.pair = pair};
    for (uint32_t i = 0; i < pair->nodes; i++) data->real[i] = WIRE_CLOSED;
    for (uint32_t i = 0; i < pair->nodes; i++)
        if (!wire_open(&data->real[i], real_ip(pair->real[i]), real_port(pair->real[i])))
            return false;
    return true;
}

void data_close(Data *data)
{
    for (uint32_t i = 0; i < data->pair->nodes; i++) wire_close(&data->real[i]);
    for (uint32_t i = 0; i < data->keys.count; i++) free(data->keys.items[i].name);
    array_deinit(NULL, &data->keys);
    text_deinit(&data->real_reply);
    text_deinit(&data->our_reply);
}

const char *data_difference(Data *data, const Slices *words, bool is_random)
{
    KeyName *differs = NULL;
    Slices request = {0};
    const CommandRow *row = command_resolve(words->items, words->count);
    name_keys(data, row, words);
    /* PFCOUNT reads, and keeps the count in the key. */
    bool only_reads = row && row->flags & CF_READONLY && !(row->flags & CF_MAY_REPLICATE);
    if (data->keys.count == 0 || only_reads) return NULL;
    array_push(NULL, &request, slice_of("DEBUG"));
    array_push(NULL, &request, slice_of("DIGEST-VALUE"));
    for (uint32_t i = 0; i < data->keys.count; i++)
        array_push(NULL, &request, slice_of(data->keys.items[i].name));
    for (uint32_t i = 0; i < data->pair->nodes && !differs; i++) {
        if (!wire_ask(&data->real[i], &request, &data->real_reply)) break;
        if (!ours_ask_aside(data->pair->ours, i, &request, &data->our_reply)) break;
        differs = differing_key(data);
    }
    array_deinit(NULL, &request);
    if (differs && is_random) differs->is_random = true;
    return differs && !is_random ? differs->name : NULL;
}
