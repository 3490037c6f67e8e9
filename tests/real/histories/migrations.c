/* migrations.c -- the atomic slot migrations that a node lists, without their IDs and times. */
#include "tests/real/histories/histories.h"

#include <string.h>

const char *migrations_listed_by(const char *request)
{
    if (strstr(request, "CLUSTER MIGRATESLOTS") == request) return "CLUSTER GETSLOTMIGRATIONS";
    if (strstr(request, "CLUSTER MIGRATION IMPORT") == request)
        return "CLUSTER MIGRATION STATUS ALL";
    return NULL;
}

static bool is_compared(Slice field)
{
    return slice_is(field, "operation") || slice_is(field, "slots") ||
           slice_is(field, "slot_ranges") || slice_is(field, "state");
}

/* One migration is an array of names and values. */
static void append_migration(const RespValues *values, uint32_t array, Text *out)
{
    text_append(out, "; migration");
    for (uint32_t name = array + 1; name + 1 < values->items[array].next;) {
        const RespValue *value = &values->items[name + 1];
        if (is_compared(values->items[name].text))
            text_append(out, " %.*s", (int)value->text.size, value->text.chars);
        name = value->next;
    }
}

void migrations_append(Side *side, uint32_t node, Text *out)
{
    RespValues values = {0};
    Error err;
    uint32_t used = 0;
    if (!side->list_migrations || !side_ask(side, node, LINE_LOOK, "%s", side->list_migrations))
        return;
    Slice bytes = {text_chars(side_reply()), side_reply()->size};
    if (resp_read(bytes, &values, &used, &err, NULL) == RESP_DONE) {
        for (uint32_t at = 1; at < values.count; at = values.items[at].next)
            append_migration(&values, at, out);
    }
    array_deinit(NULL, &values);
}
