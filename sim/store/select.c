/* select.c -- inserts SELECT into propagated commands, and removes it where it is redundant. */
#include "sim/store/select.h"

#include "sim/base/assert.h"

#include <inttypes.h>
#include <stdio.h>

void select_append(Text *stream, uint32_t database)
{
    char digits[12];
    snprintf(digits, sizeof(digits), "%" PRIu32, database);
    Slice words[] = {slice_of("SELECT"), slice_of(digits)};
    resp_request(stream, words, ARRAY_LENGTH(words));
}

void select_enter(Text *stream, const Keyspace *keys)
{
    if (keyspace_number(keys) != 0) select_append(stream, keyspace_number(keys));
}

void select_leave(Text *stream, const Keyspace *keys)
{
    if (keyspace_number(keys) != 0) select_append(stream, 0);
}

bool select_read(const Slices *words, uint32_t *database)
{
    int64_t number = 0;
    if (words->count != 2 || !slice_is(words->items[0], "select")) return false;
    if (!slice_integer(words->items[1], &number) || number < 0 || number > INT32_MAX) return false;
    *database = (uint32_t)number;
    return true;
}

static bool needs_database(const Slices *words)
{
    return !slice_is(words->items[0], "multi") && !slice_is(words->items[0], "exec");
}

void select_minimize(Slice commands, uint32_t *selected, Text *stream, Mem *mem)
{
    Slices words = {0};
    Text scratch = {.mem = mem};
    Error err;
    uint32_t database = 0;
    while (commands.size > 0) {
        uint32_t used = 0;
        RespStatus status = resp_take_request(commands, &words, &scratch, &used, &err, mem);
        SIM_ASSERT(status == RESP_DONE); /* the server itself wrote these commands */
        if (!select_read(&words, &database)) {
            if (database != *selected && needs_database(&words)) {
                select_append(stream, database);
                *selected = database;
            }
            text_append_bytes(stream, commands.chars, used);
        }
        commands = (Slice){commands.chars + used, commands.size - used};
    }
    array_deinit(mem, &words);
    text_deinit(&scratch);
}
