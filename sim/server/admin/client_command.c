/* client_command.c -- CLIENT: connections named, paused, woken (redis-server 7.0:
 * networking.c, clientCommand). client_list.c has LIST and KILL, client_tracking.c TRACKING. */
#include "sim/base/assert.h"
#include "sim/server/server_internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static void reply_ok(Request *request)
{
    reply_status(&request->client->reply, "OK");
}

static void reply_syntax(Request *request)
{
    reply_error(&request->client->reply, "ERR syntax error");
}

/* --- names --- */

/* CLIENT LIST separates its fields by spaces. */
static bool is_printable_word(Slice word)
{
    for (uint32_t i = 0; i < word.size; i++) {
        if (word.chars[i] <= ' ' || word.chars[i] > '~') return false;
    }
    return true;
}

bool client_check_name(Client *client, Slice name)
{
    if (!is_printable_word(name)) {
        reply_error(&client->reply,
                    "ERR Client names cannot contain spaces, newlines or special characters.");
        return false;
    }
    if (name.size >= sizeof(client->name)) {
        reply_error(&client->reply, "ERR Client names have at most %zu characters here",
                    sizeof(client->name) - 1);
        return false;
    }
    return true;
}

bool client_set_name(Client *client, Slice name)
{
    if (!client_check_name(client, name)) return false;
    memcpy(client->name, name.size ? name.chars : "", name.size);
    client->name[name.size] = '\0';
    return true;
}

void client_getname(Request *request)
{
    if (request->client->name[0]) reply_bulk_text(&request->client->reply, request->client->name);
    else reply_null(&request->client->reply);
}

void client_setname(Request *request)
{
    if (client_set_name(request->client, request->argv[2])) reply_ok(request);
}

/* CLIENT SETINFO LIB-NAME|LIB-VER value */
void client_setinfo(Request *request)
{
    Client *client = request->client;
    Slice attribute = request->argv[2], value = request->argv[3];
    Blob *field = slice_is(attribute, "lib-name") ? &client->lib_name : &client->lib_version;
    if (field == &client->lib_version && !slice_is(attribute, "lib-ver")) {
        reply_error(&client->reply, "ERR Unrecognized option '%.*s'", (int)attribute.size,
                    attribute.chars);
    } else if (!is_printable_word(value)) {
        reply_error(&client->reply,
                    "ERR %.*s cannot contain spaces, newlines or special characters.",
                    (int)attribute.size, attribute.chars);
    } else {
        blob_free(request->server->mem, field);
        *field = blob_copy(request->server->mem, value);
        reply_ok(request);
    }
}

/* CLIENT CAPA capability...: unknown ones are ignored. */
void client_capa(Request *request)
{
    for (uint32_t i = 2; i < request->argc; i++)
        request->client->follows_redirects |= slice_is(request->argv[i], "redirect");
    reply_ok(request);
}

/* --- pauses, blocked clients --- */

/* CLIENT PAUSE timeout [WRITE|ALL] */
void client_pause(Request *request)
{
    int64_t timeout;
    Server *server = request->server;
    Reply *reply = &request->client->reply;
    bool only_writes = request->argc == 4 && slice_is(request->argv[3], "write");
    if (request->argc > 4) {
        reply_wrong_form(request);
    } else if (request->argc == 4 && !only_writes && !slice_is(request->argv[3], "all")) {
        reply_error(reply, "ERR CLIENT PAUSE mode must be WRITE or ALL");
    } else if (!slice_integer(request->argv[2], &timeout)) {
        reply_error(reply, "ERR timeout is not an integer or out of range");
    } else if (timeout < 0) {
        reply_error(reply, "ERR timeout is negative");
    } else {
        Pause pause = {only_writes ? PAUSE_WRITES : PAUSE_ALL, request->now_ms + (uint64_t)timeout};
        slottask_stop(server, "client pause requested", request->env);
        pause_begin(server, PAUSE_BY_CLIENT, pause, request->now_ms);
        reply_status(reply, "OK");
    }
}

void client_unpause(Request *request)
{
    pause_end(request->server, PAUSE_BY_CLIENT);
    reply_ok(request);
}

/* CLIENT UNBLOCK id [TIMEOUT|ERROR] */
void client_unblock(Request *request)
{
    int64_t id;
    Reply *reply = &request->client->reply;
    bool error = request->argc == 4 && slice_is(request->argv[3], "error");
    if (request->argc > 4) {
        reply_wrong_form(request);
    } else if (request->argc == 4 && !error && !slice_is(request->argv[3], "timeout")) {
        reply_error(reply, "ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
    } else if (!slice_integer(request->argv[2], &id)) {
        reply_error(reply, "ERR value is not an integer or out of range");
    } else {
        Client *client = server_client_shown(request->server, id);
        bool done = client && blocked_end(request->server, client, error, request->env);
        reply_integer(reply, done);
    }
}

/* --- replies, eviction --- */

void client_reply(Request *request)
{
    Client *client = request->client;
    if (slice_is(request->argv[2], "on")) {
        client->replies_off = false;
        client->reply_skip = SKIP_NONE;
        reply_ok(request);
    } else if (slice_is(request->argv[2], "off")) {
        client->replies_off = true;
    } else if (slice_is(request->argv[2], "skip")) {
        if (!client->replies_off) client->reply_skip = SKIP_NEXT;
    } else {
        reply_syntax(request);
    }
}

static void set_switch(Request *request, bool *is_on)
{
    if (!slice_is(request->argv[2], "on") && !slice_is(request->argv[2], "off")) {
        reply_syntax(request);
        return;
    }
    *is_on = slice_is(request->argv[2], "on");
    reply_ok(request);
}

void client_no_evict(Request *request)
{
    set_switch(request, &request->client->no_evict);
}

void client_no_touch(Request *request)
{
    set_switch(request, &request->client->no_touch);
}
