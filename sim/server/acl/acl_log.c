/* acl_log.c -- see acl_log.h. */
#include "sim/server/acl/acl_log.h"

#include "sim/server/server_internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define LIKE_WITHIN_MS 60000 /* refusals that are alike within this time are one entry */
#define LIKE_AMONG     10    /* and only among so many latest ones */

static void free_denial(AclDenial *denial, Mem *mem)
{
    blob_free(mem, &denial->object);
    blob_free(mem, &denial->user);
    blob_free(mem, &denial->client);
}

static void trim(AclLog *log, uint64_t count, Mem *mem)
{
    while (log->count > count) free_denial(&log->items[--log->count], mem);
}

void acl_log_deinit(AclLog *log, Mem *mem)
{
    trim(log, 0, mem);
    array_deinit(mem, log);
}

static bool is_like(const AclDenial *a, const AclDenial *b)
{
    return a->last_ms + LIKE_WITHIN_MS >= b->last_ms && strcmp(a->reason, b->reason) == 0 &&
           strcmp(a->context, b->context) == 0 &&
           slice_equal(blob_slice(a->object), blob_slice(b->object)) &&
           slice_equal(blob_slice(a->user), blob_slice(b->user));
}

/* It takes the place of an entry like it, and comes first. */
static void add(Server *server, AclDenial denial)
{
    AclLog *log = &server->acl_log;
    int64_t most = 0;
    for (uint32_t i = 0; i < log->count && i < LIKE_AMONG; i++) {
        if (!is_like(&log->items[i], &denial)) continue;
        denial.count += log->items[i].count;
        free_denial(&log->items[i], server->mem);
        array_remove(log, i);
        break;
    }
    array_push(server->mem, log, denial);
    for (uint32_t i = log->count - 1; i > 0; i--) log->items[i] = log->items[i - 1];
    log->items[0] = denial;
    slice_integer(configure_kept(server, "acllog-max-len"), &most);
    trim(log, (uint64_t)most, server->mem);
}

static void note(const Request *request, const char *reason, Slice object, Slice user)
{
    Server *server = request->server;
    bool by_script = scripting_runs(server, request->client);
    Client *client = by_script ? scripting_caller(server) : request->client;
    Text line = {.mem = server->mem};
    client_append_line(request, client, &line);
    AclDenial denial = {.reason = reason,
                        .context = by_script          ? "lua"
                                   : client->in_multi ? "multi"
                                                      : "toplevel",
                        .object = blob_copy(server->mem, object),
                        .user = blob_copy(server->mem, user),
                        .client = blob_copy(server->mem, (Slice){text_chars(&line), line.size}),
                        .count = 1,
                        .last_ms = request->now_ms};
    text_deinit(&line);
    add(server, denial);
}

void acl_log_denied(const Request *request, AclVerdict verdict, Slice object)
{
    static const char *const reasons[] = {"", "command", "key", "channel", "database"};
    const Server *server = request->server;
    bool by_script = scripting_runs(server, request->client);
    const Client *client = by_script ? scripting_caller(server) : request->client;
    if (object.chars == request->argv[0].chars) object = slice_of(request->row->name);
    Usage *usage = &request->server->usage;
    usage->denied_commands += verdict == ACL_COMMAND;
    usage->denied_keys += verdict == ACL_KEY;
    usage->denied_channels += verdict == ACL_CHANNEL;
    note(request, reasons[verdict], object, blob_slice(client->user->name));
}

void acl_log_login(const Request *request, Slice user)
{
    request->server->usage.denied_logins++;
    note(request, "auth", request->argv[0], user);
}

/* --- ACL LOG [count|RESET] --- */

static void reply_denial(Reply *reply, const AclDenial *denial, uint64_t now_ms)
{
    char age[32];
    uint64_t ms = now_ms - denial->last_ms;
    snprintf(age, sizeof(age), "%" PRIu64 ".%03" PRIu64, ms / 1000, ms % 1000);
    reply_map(reply, 7);
    reply_bulk_text(reply, "count");
    reply_integer(reply, (int64_t)denial->count);
    reply_bulk_text(reply, "reason");
    reply_bulk_text(reply, denial->reason);
    reply_bulk_text(reply, "context");
    reply_bulk_text(reply, denial->context);
    reply_bulk_text(reply, "object");
    reply_bulk(reply, blob_slice(denial->object));
    reply_bulk_text(reply, "username");
    reply_bulk(reply, blob_slice(denial->user));
    reply_bulk_text(reply, "age-seconds");
    reply_double_text(reply, age);
    reply_bulk_text(reply, "client-info");
    reply_bulk(reply, blob_slice(denial->client));
}

void acl_show_log(Request *request)
{
    Reply *reply = &request->client->reply;
    AclLog *log = &request->server->acl_log;
    int64_t count = 10;
    if (request->argc > 3) {
        reply_wrong_form(request);
    } else if (request->argc == 3 && slice_is(request->argv[2], "reset")) {
        trim(log, 0, request->server->mem);
        reply_status(reply, "OK");
    } else if (request->argc == 3 && !slice_integer(request->argv[2], &count)) {
        reply_error(reply, "ERR value is not an integer or out of range");
    } else {
        if (count < 0) count = 0;
        if (count > log->count) count = log->count;
        reply_array(reply, (uint32_t)count);
        for (uint32_t i = 0; i < count; i++) reply_denial(reply, &log->items[i], request->now_ms);
    }
}
