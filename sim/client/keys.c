/* keys.c -- which keys a workload reads and writes. */
#include "sim/base/assert.h"
#include "sim/base/text/format.h"
#include "sim/client/workload_internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* The first brace with ".." behind it and no other brace between: others are of hash tags, as in
 * "{user:{1..500}}". */
static const char *range_of(const char *pattern)
{
    for (const char *at = strchr(pattern, '{'); at; at = strchr(at + 1, '{')) {
        size_t size = 1 + strcspn(at + 1, "{}");
        for (size_t i = 1; i + 1 < size; i++) {
            if (at[i] == '.' && at[i + 1] == '.') return at;
        }
    }
    return NULL;
}

/* "order:{1..500}" is a number between two texts; without braces one key. */
bool keys_read(Slice text, KeyPattern *keys, Error *err)
{
    char pattern[WORKLOAD_KEY_SIZE];
    unsigned long long low, high;
    int used = 0;
    if (text.size == 0 || text.size >= WORKLOAD_KEY_SIZE || memchr(text.chars, '\0', text.size)) {
        return error_set(err, "keys \"%.*s\" must have 1 to %d characters", (int)text.size,
                         text.chars, WORKLOAD_KEY_SIZE - 1);
    }
    snprintf(pattern, sizeof(pattern), "%.*s", (int)text.size, text.chars);
    const char *open = range_of(pattern), *close = open ? strchr(open, '}') : NULL;
    if (!open || !close) {
        snprintf(keys->before, sizeof(keys->before), "%s", pattern);
        return true;
    }
    bool read = sscanf(open, "{%15llu..%15llu}%n", &low, &high, &used) == 2;
    if (!read || open + used != close + 1 || low > high) {
        return error_set(err, "keys \"%s\" must have a range such as {1..500}", pattern);
    }
    keys->has_number = true;
    keys->low = low;
    keys->high = high;
    snprintf(keys->before, sizeof(keys->before), "%.*s", (int)(open - pattern), pattern);
    snprintf(keys->after, sizeof(keys->after), "%s", close + 1);
    return true;
}

uint32_t keys_text(const KeyPattern *keys, uint64_t number, char text[KEY_TEXT_SIZE])
{
    size_t size = keys->has_number ? format_into(text, KEY_TEXT_SIZE, "%s%" PRIu64 "%s",
                                                 keys->before, number, keys->after)
                                   : format_into(text, KEY_TEXT_SIZE, "%s", keys->before);
    SIM_ASSERT(size < KEY_TEXT_SIZE);
    return (uint32_t)size;
}

uint16_t keys_slot(const KeyPattern *keys, uint64_t number)
{
    char text[KEY_TEXT_SIZE];
    return keyslot_of(text, keys_text(keys, number, text));
}

bool workload_find_key(const Workload *workload, uint16_t slot, char *key, size_t size)
{
    const KeyPattern *keys = &workload->keys;
    char text[KEY_TEXT_SIZE];
    for (uint64_t i = 0; i <= keys->high - keys->low && i < UINT64_C(8) * SLOT_COUNT; i++) {
        if (keys_slot(keys, keys->low + i) != slot) continue;
        keys_text(keys, keys->low + i, text);
        return format_into(key, size, "%s", text) < size;
    }
    return false;
}

uint64_t keys_draw(Workload *workload)
{
    const WorkloadConfig *config = &workload->config;
    const KeyPattern *keys = &workload->keys;
    uint64_t count = keys->high - keys->low + 1;
    if (config->in_order) return keys->low + workload->next_key++ % count;
    if (config->hot_keys > 0 && rng_chance(&workload->rng, config->hot_ppm))
        return keys->low + rng_below(&workload->rng, config->hot_keys);
    return keys->low + rng_below64(&workload->rng, count);
}
