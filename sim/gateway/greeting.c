/* greeting.c -- see greeting.h. */
#include "sim/gateway/greeting.h"

#include "sim/base/resp/resp.h"

#include <ctype.h>
#include <string.h>

/* "redis-py(django)" and "worker-17" are redis-py and worker: connections of one program have one name. */
static uint32_t plain_size(Slice name)
{
    uint32_t size = 0;
    while (size < name.size && size < GREETING_NAME - 1 && name.chars[size] != '(') size++;
    uint32_t end = size;
    while (end > 0 && !isalpha((unsigned char)name.chars[end - 1])) end--;
    return end > 0 ? end : size;
}

static void take_name(Greeting *greeting, Slice name, bool is_own)
{
    if (greeting->is_own && !is_own) return;
    uint32_t size = plain_size(name);
    for (uint32_t i = 0; i < size; i++)
        if (name.chars[i] <= ' ' || name.chars[i] == 127) return;
    if (size == 0) return;
    memcpy(greeting->name, name.chars, size);
    greeting->name[size] = '\0';
    greeting->is_own = is_own;
}

/* False: the request is no greeting. */
static bool read_request(Greeting *greeting, const Slices *words)
{
    static const char *const verbs[] = {"client", "hello", "auth", "readonly", "select"};
    const Slice *word = words->items;
    uint32_t count = words->count;
    bool is_greeting = count == 0;
    for (size_t i = 0; i < ARRAY_LENGTH(verbs) && !is_greeting; i++)
        is_greeting = slice_is(word[0], verbs[i]);
    if (count < 3) return is_greeting;
    if (slice_is(word[0], "client") && slice_is(word[1], "setname"))
        take_name(greeting, word[2], true);
    if (slice_is(word[0], "client") && slice_is(word[1], "setinfo") && count > 3 &&
        slice_is(word[2], "lib-name"))
        take_name(greeting, word[3], false);
    for (uint32_t i = 2; slice_is(word[0], "hello") && i + 1 < count; i++)
        if (slice_is(word[i], "setname")) take_name(greeting, word[i + 1], true);
    return is_greeting;
}

void greeting_take(Greeting *greeting, Slice *bytes)
{
    Slices words = {0};
    Text scratch = {0};
    Error err = {{0}};
    uint32_t used = 0;
    while (bytes->size > 0 &&
           resp_take_request(*bytes, &words, &scratch, &used, &err, NULL) == RESP_DONE &&
           read_request(greeting, &words)) {
        greeting->requests += words.count > 0;
        *bytes = (Slice){bytes->chars + used, bytes->size - used};
    }
    array_deinit(NULL, &words);
    text_deinit(&scratch);
}
