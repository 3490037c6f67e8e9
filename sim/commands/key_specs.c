/* key_specs.c -- the keys of a request as the specifications of its command find them: what COMMAND GETKEYS tells.
 * Redirections follow command_keys() instead. For GEORADIUS the two differ, as they do in redis-server
 * (getKeysUsingKeySpecs, getKeysFromCommand). */
#include "sim/commands/command_about.h"

#include <string.h>
#include <strings.h>

static bool is_keyword(Slice word, const char *keyword)
{
    return word.size == strlen(keyword) && strncasecmp(word.chars, keyword, word.size) == 0;
}

/* Where the keys begin; 0: the keyword is not there. */
static uint32_t first_key(const KeySpec *spec, const Slice *argv, uint32_t argc)
{
    if (spec->begin == KEY_BEGIN_INDEX) return (uint32_t)spec->position;
    bool forwards = spec->position > 0;
    int at = forwards ? spec->position : (int)argc + spec->position;
    int end = forwards ? (int)argc - 1 : 1; /* is not looked at */
    for (; at > 0 && at < (int)argc && at != end; at += at < end ? 1 : -1)
        if (is_keyword(argv[at], spec->keyword)) return (uint32_t)at + 1;
    return 0;
}

/* The first and the last key; false: the arguments make no sense. */
static bool find_range(const KeySpec *spec, const Slice *argv, uint32_t argc, int64_t *first,
                       int64_t *last)
{
    int64_t count;
    if (spec->find == KEY_FIND_KEYNUM) {
        if (*first + spec->a >= argc) return false;
        if (!slice_integer(argv[*first + spec->a], &count) || count < 0) return false;
        *first += spec->b;
        *last = *first + (count < argc ? count - 1 : argc) * spec->c;
    } else if (spec->a >= 0) *last = *first + spec->a;
    else if (spec->c == 0) *last = (int64_t)argc + spec->a;
    else *last = *first + ((int64_t)argc - *first) / spec->c + spec->a;
    return *first <= *last && *last < argc;
}

bool command_specified_keys(const CommandRow *row, const Slice *argv, uint32_t argc,
                            SpecifiedKeys *out, Mem *mem)
{
    const KeySpec *spec;
    for (uint32_t i = 0; (spec = command_key_spec(row, i)) != NULL; i++) {
        int64_t first, last, step = spec->find == KEY_FIND_KEYNUM ? spec->c : spec->b;
        if (strstr(spec->flags, "not_key")) continue;
        if (spec->begin == KEY_BEGIN_UNKNOWN || strstr(spec->flags, "incomplete") ||
            strstr(spec->flags, "variable_flags"))
            return false;
        first = first_key(spec, argv, argc);
        if (first == 0) continue;
        if (!find_range(spec, argv, argc, &first, &last)) return false;
        for (int64_t at = first; at <= last; at += step)
            array_push(mem, out, (SpecifiedKey){(uint32_t)at, spec->flags});
    }
    return out->count > 0;
}
