/* pending.c -- see pending.h. */
#include "sim/server/pending.h"

#include "sim/server/server_internal.h"

void pending_init(Pending *pending, const CommandRow *row, const Slice *argv, uint32_t argc,
                  Mem *mem)
{
    *pending = (Pending){.row = row, .chars = {.mem = mem}};
    for (uint32_t i = 0; i < argc; i++) {
        text_append_bytes(&pending->chars, argv[i].size ? argv[i].chars : "", argv[i].size);
    }
    const char *at = text_chars(&pending->chars); /* it grows no more: words can point into it */
    for (uint32_t i = 0; i < argc; i++) {
        array_push(mem, &pending->words, (Slice){at, argv[i].size});
        at += argv[i].size;
    }
}

void pending_deinit(Pending *pending, Mem *mem)
{
    array_deinit(mem, &pending->words);
    text_deinit(&pending->chars);
    *pending = (Pending){0};
}

void pending_note(Server *server, Client *client, const Pending *pending, SimTime started,
                  const PendingEnd *end)
{
    Request request = {.server = server,
                       .client = client,
                       .row = pending->row,
                       .argv = pending->words.items,
                       .argc = pending->words.count,
                       .env = end->env,
                       .now_ms = server_unix_ms(server->parts.unix_base_ms, started)};
    callstats_called(&request, end->time - started, end->failed);
    slotusage_add_time(server, client, end->time - started);
    slowlog_note(&request, end->time - started);
}
