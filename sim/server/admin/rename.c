/* rename.c -- `rename-command` of redis.conf: a command has another name, or none.
 *
 * Simplified: scripts, and what a primary sends to its replicas, keep the old names. */
#include "sim/config/conffile.h"
#include "sim/server/server_internal.h"

#include <string.h>

/* The value of the directive: an old name and a new one, which may be nothing. */
static void split(Slice value, Slice *from, Slice *to)
{
    const char *blank = value.size ? memchr(value.chars, ' ', value.size) : NULL;
    uint32_t size = blank ? (uint32_t)(blank - value.chars) : value.size;
    *from = (Slice){value.chars, size};
    *to = (Slice){value.chars + size, value.size - size};
    if (to->size > 0) *to = (Slice){to->chars + 1, to->size - 1};
}

bool server_check_renames(Slice conf, Family version, Error *err)
{
    ConfLine line;
    Slice from, to;
    while (conf_next(&conf, &line)) {
        if (!slice_is(slice_of(line.name), "rename-command")) continue;
        split(slice_of(line.value), &from, &to);
        if (!newer_find_in(version, from) || memchr(from.chars, '|', from.size))
            return error_set(err, "rename-command: there is no command \"%.*s\"", (int)from.size,
                             from.chars);
        if (to.size > 0 && newer_find_in(version, to))
            return error_set(err, "rename-command: there is a command \"%.*s\" already",
                             (int)to.size, to.chars);
    }
    return true;
}

void rename_read(Server *server, Slice conf)
{
    ConfLine line;
    Slice from, to;
    while (conf_next(&conf, &line)) {
        if (!slice_is(slice_of(line.name), "rename-command")) continue;
        split(slice_of(line.value), &from, &to);
        Renamed renamed = {command_find_any(from), blob_copy(server->mem, to)};
        if (renamed.row) array_push(server->mem, &server->renamed, renamed);
        else blob_free(server->mem, &renamed.name);
    }
}

void rename_deinit(Server *server)
{
    for (uint32_t i = 0; i < server->renamed.count; i++)
        blob_free(server->mem, &server->renamed.items[i].name);
    array_deinit(server->mem, &server->renamed);
}

static bool same_word(Slice a, Slice b)
{
    if (a.size != b.size) return false;
    for (uint32_t i = 0; i < a.size; i++) {
        char left = a.chars[i], right = b.chars[i];
        if (left >= 'A' && left <= 'Z') left = (char)(left + ('a' - 'A'));
        if (right >= 'A' && right <= 'Z') right = (char)(right + ('a' - 'A'));
        if (left != right) return false;
    }
    return true;
}

RenamedAs rename_find(const Server *server, Slice word, Slice *name)
{
    for (uint32_t i = 0; i < server->renamed.count; i++) {
        const Renamed *renamed = &server->renamed.items[i];
        Slice new_name = blob_slice(renamed->name);
        if (new_name.size > 0 && same_word(word, new_name)) {
            *name = slice_of(renamed->row->name);
            return RENAMED_NEW;
        }
        if (slice_is(word, renamed->row->name)) return RENAMED_OLD;
    }
    return RENAMED_NOT;
}
