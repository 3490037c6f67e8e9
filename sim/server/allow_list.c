/* allow_list.c -- see allow_list.h. */
#include "sim/server/allow_list.h"

#include "sim/server/server_internal.h"

#include <string.h>

/* --- the list --- */

/* Removes the first name, and the space after it, from `names`. */
static Slice take_name(Slice *names)
{
    const char *space = memchr(names->chars, ' ', names->size);
    Slice name = {names->chars, space ? (uint32_t)(space - names->chars) : names->size};
    uint32_t used = name.size + (space != NULL);
    *names = (Slice){names->chars + used, names->size - used};
    return name;
}

bool allow_list_check(Slice names, Error *err)
{
    while (names.size > 0) {
        Slice name = take_name(&names);
        if (!command_find_any(name))
            return error_set(err, "\"%.*s\" is not a Redis command", (int)name.size, name.chars);
    }
    return true;
}

void allow_list_set(AllowList *list, Slice names, Mem *mem)
{
    list->is_on = true;
    array_clear(&list->rows);
    while (names.size > 0) {
        const CommandRow *row = command_find_any(take_name(&names));
        array_push(mem, &list->rows, row);
        for (uint32_t i = 0; command_sub_any(row, i); i++)
            array_push(mem, &list->rows, command_sub_any(row, i));
    }
}

void server_use_allow_list(Server *server, ClientId id, AllowList *list, HostId host)
{
    Client *client = server_client(server, id);
    if (!client) return;
    client->allow_list = list;
    client->server_host = host;
}

/* --- requests --- */

/* Returns the client that is responsible for a request, or NULL if no list applies to it. */
static const Client *restricted_client(const Request *request)
{
    const Client *client = scripting_runs(request->server, request->client)
                               ? scripting_caller(request->server)
                               : request->client;
    return client->allow_list && client->allow_list->is_on ? client : NULL;
}

static void copy_first_key(const Request *request, CommandCount *entry)
{
    uint32_t first = (uint32_t)request->row->first;
    if (first == 0 || first >= request->argc || request->argv[first].size > COUNTED_KEY_MAX) return;
    entry->has_key = true;
    entry->key_size = request->argv[first].size;
    memcpy(entry->key, request->argv[first].chars, entry->key_size);
}

static bool is_same(const CommandCount *a, const CommandCount *b)
{
    return a->host == b->host && a->row == b->row && strcmp(a->error, b->error) == 0 &&
           a->has_key == b->has_key &&
           slice_equal((Slice){a->key, a->key_size}, (Slice){b->key, b->key_size});
}

static void add_count(const Request *request, const Client *client, const char *error)
{
    AllowList *list = client->allow_list;
    CommandCount entry = {.host = client->server_host, .row = request->row, .error = error};
    if (list->counts.count < COMMAND_COUNTS_MAX) copy_first_key(request, &entry);
    uint32_t at = 0;
    while (at < list->counts.count && !is_same(&list->counts.items[at], &entry)) at++;
    if (at == list->counts.count) array_push(request->server->mem, &list->counts, entry);
    list->counts.items[at].count++;
}

bool allow_list_refuses(const Request *request)
{
    const Client *client = restricted_client(request);
    if (!client) return false;
    for (uint32_t i = 0; i < client->allow_list->rows.count; i++)
        if (client->allow_list->rows.items[i] == request->row) return false;
    add_count(request, client, "NOPERM");
    return true;
}

void allow_list_count(const Request *request, Redirect redirect)
{
    static const char *const errors[] = {[REDIRECT_LOCAL] = "",
                                         [REDIRECT_NOT_SERVED] = "CLUSTERDOWN",
                                         [REDIRECT_CROSSSLOT] = "CROSSSLOT",
                                         [REDIRECT_DOWN] = "CLUSTERDOWN",
                                         [REDIRECT_DOWN_READS] = "CLUSTERDOWN",
                                         [REDIRECT_TRYAGAIN] = "TRYAGAIN",
                                         [REDIRECT_ASK] = "ASK",
                                         [REDIRECT_MOVED] = "MOVED"};
    const Client *client = restricted_client(request);
    if (client) add_count(request, client, errors[redirect]);
}
