/* acl_cmd.c -- ACL and its sub-commands, but for LOG (acl.h; redis-server 7.0: aclCommand). */
#include "sim/commands/command_about.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"

#include <stdio.h>

/* --- telling --- */

void acl_whoami(Request *request)
{
    const AclUser *user = request->client->user;
    reply_bulk(&request->client->reply, user ? blob_slice(user->name) : slice_of("default"));
}

void acl_users(Request *request)
{
    const AclUsers *users = &request->server->users;
    reply_array(&request->client->reply, users->count);
    for (uint32_t i = 0; i < users->count; i++)
        reply_bulk(&request->client->reply, blob_slice(users->items[i]->name));
}

static void reply_text(Reply *reply, Text *text)
{
    reply_bulk(reply, (Slice){text_chars(text), text->size});
    text_clear(text);
}

void acl_list(Request *request)
{
    const AclUsers *users = &request->server->users;
    Text line = {.mem = request->server->mem};
    reply_array(&request->client->reply, users->count);
    for (uint32_t i = 0; i < users->count; i++) {
        acl_describe(users->items[i], &line);
        reply_text(&request->client->reply, &line);
    }
    text_deinit(&line);
}

static void reply_flags(Reply *reply, const AclUser *user)
{
    uint32_t count = 1u + user->no_password + user->sanitizes + user->skips_sanitizing;
    reply_array(reply, count);
    reply_bulk_text(reply, user->is_on ? "on" : "off");
    if (user->no_password) reply_bulk_text(reply, "nopass");
    if (user->sanitizes) reply_bulk_text(reply, "sanitize-payload");
    if (user->skips_sanitizing) reply_bulk_text(reply, "skip-sanitize-payload");
}

void acl_getuser(Request *request)
{
    Reply *reply = &request->client->reply;
    const AclUser *user = acl_find(&request->server->users, request->argv[2]);
    Text text = {.mem = request->server->mem};
    if (!user) {
        reply_null(reply);
        return;
    }
    bool has_databases = user->version == FAMILY_VALKEY;
    reply_map(reply, 6U + has_databases);
    reply_bulk_text(reply, "flags");
    reply_flags(reply, user);
    reply_bulk_text(reply, "passwords");
    reply_array(reply, user->passwords.count);
    for (uint32_t i = 0; i < user->passwords.count; i++)
        reply_bulk_text(reply, user->passwords.items[i].hex);
    reply_bulk_text(reply, "commands");
    acl_describe_rules(user, &text);
    reply_text(reply, &text);
    reply_bulk_text(reply, "keys");
    acl_describe_patterns(user, false, &text);
    reply_text(reply, &text);
    reply_bulk_text(reply, "channels");
    acl_describe_patterns(user, true, &text);
    reply_text(reply, &text);
    if (has_databases) {
        reply_bulk_text(reply, "databases");
        acl_describe_databases(user, "", &text);
        reply_text(reply, &text);
    }
    reply_bulk_text(reply, "selectors");
    reply_array(reply, 0);
    text_deinit(&text);
}

/* Containers are told by their sub-commands. */
static uint32_t tell_members(const Request *request, const char *category, const CommandRow *row)
{
    uint32_t count = 0;
    const CommandRow *sub;
    if (!command_sub_any(row, 0)) {
        CommandRow defined = newer_definition(rules_family(request->env->rules), row);
        if (!command_in_category(&defined, category)) return 0;
        reply_bulk_text(&request->client->reply, row->name);
        return 1;
    }
    for (uint32_t i = 0; (sub = newer_sub(request->env->rules, row, i)) != NULL; i++)
        count += tell_members(request, category, sub);
    return count;
}

void acl_cat(Request *request)
{
    Reply *reply = &request->client->reply;
    uint32_t mark = reply_mark(reply), count = 0;
    if (request->argc > 3) {
        reply_wrong_form(request);
        return;
    }
    Release release = rules_commands(request->env->rules);
    if (request->argc == 2) {
        for (; newer_category(release, count); count++)
            reply_bulk_text(reply, newer_category(release, count));
        reply_array_at(reply, mark, count);
        return;
    }
    const char *category = newer_find_category(release, request->argv[2]);
    if (!category) {
        reply_error(reply, "ERR Unknown category '%.*s'", (int)request->argv[2].size,
                    request->argv[2].chars);
        return;
    }
    const CommandRow *row;
    for (uint32_t i = 0; (row = newer_at(request->env->rules, i)) != NULL; i++)
        count += tell_members(request, category, row);
    reply_array_at(reply, mark, count);
}

/* --- changing --- */

void acl_setuser(Request *request)
{
    Error err;
    Server *server = request->server;
    if (!acl_set(&server->users, request->argv[2], request->argv + 3, request->argc - 3, &err,
                 server->mem)) {
        reply_error(&request->client->reply, "ERR %s", err.text);
        return;
    }
    auth_on_users(server);
    reply_status(&request->client->reply, "OK");
}

/* Whoever is this user loses the connection. */
static void disconnect(Request *request, const AclUser *user)
{
    Server *server = request->server;
    for (uint32_t i = 0; i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        if (client->user != user) continue;
        auth_new_client(server, client);
        client->authenticated = false;
        client->close_after_reply = true;
        if (client != request->client) server_flush(server, client, request->env);
    }
}

void acl_deluser(Request *request)
{
    uint32_t count = 0;
    Server *server = request->server;
    for (uint32_t i = 2; i < request->argc; i++) {
        if (!slice_equal(request->argv[i], slice_of("default"))) continue;
        reply_error(&request->client->reply, "ERR The 'default' user cannot be removed");
        return;
    }
    for (uint32_t i = 2; i < request->argc; i++) {
        AclUser *user = acl_find(&server->users, request->argv[i]);
        if (!user) continue;
        disconnect(request, user);
        acl_remove(&server->users, user, server->mem);
        count++;
    }
    auth_on_users(server);
    reply_integer(&request->client->reply, count);
}

/* --- the rest --- */

static void reply_denial(Reply *reply, const AclUser *user, const CommandRow *row,
                         AclVerdict verdict, const Slice *object)
{
    Text text = {.mem = reply->out.mem};
    acl_append_denial(&text, user, row, verdict, object);
    reply_bulk(reply, (Slice){text_chars(&text), text.size});
    text_deinit(&text);
}

void acl_dryrun(Request *request)
{
    uint32_t at;
    Reply *reply = &request->client->reply;
    const AclUser *user = acl_find(&request->server->users, request->argv[2]);
    const Slice *argv = request->argv + 3;
    uint32_t argc = request->argc - 3;
    if (!user) {
        reply_error(reply, "ERR User '%.*s' not found", (int)request->argv[2].size,
                    request->argv[2].chars);
        return;
    }
    const CommandRow *row = request_find_row(request->env, argv, argc);
    if (!row) {
        reply_error(reply, "ERR Command '%.*s' not found", (int)argv[0].size, argv[0].chars);
    } else if (!newer_arity_ok(request->env->rules, row, argc)) {
        reply_arity(reply, row->name);
    } else {
        AclVerdict verdict =
            acl_judge(user, row, argv, argc, databases_current(request->server, request->client),
                      &at, request->server->mem);
        if (verdict == ACL_OK) reply_status(reply, "OK");
        else if (rule_on(request->env->rules, RULE_NOPERM_NAMES_USER))
            reply_denial(reply, user, row, verdict, &argv[at]);
        else if (verdict == ACL_COMMAND)
            reply_bulk_format(reply, "This user has no permissions to run the '%s' command",
                              row->name);
        else
            reply_bulk_format(reply, "This user has no permissions to access the '%.*s' %s",
                              (int)argv[at].size, argv[at].chars,
                              verdict == ACL_KEY ? "key" : "channel");
    }
}

void acl_genpass(Request *request)
{
    static const char digits[] = "0123456789abcdef";
    int64_t bits = 256;
    char password[1025];
    Reply *reply = &request->client->reply;
    if (request->argc > 3) {
        reply_wrong_form(request);
        return;
    }
    if (request->argc == 3 && !slice_integer(request->argv[2], &bits)) {
        reply_error(reply, "ERR value is not an integer or out of range");
        return;
    }
    if (bits < 1 || bits > 4096) {
        reply_error(reply, "ERR ACL GENPASS argument must be the number of bits for the output "
                           "password, a positive number up to 4096");
        return;
    }
    uint32_t size = (uint32_t)(bits + 3) / 4;
    for (uint32_t i = 0; i < size; i++) password[i] = digits[rng_below(request->env->rng, 16)];
    reply_bulk(reply, (Slice){password, size});
}

void acl_no_file(Request *request)
{
    const char *product = rule_on(request->env->rules, RULE_REPLIES_OF_VALKEY) ? "" : "Redis ";
    reply_error(&request->client->reply,
                "ERR This %sinstance is not configured to use an ACL file. You may want to "
                "specify users via the ACL SETUSER command and then issue a CONFIG REWRITE "
                "(assuming you have a %sconfiguration file set) in order to store users in the "
                "%sconfiguration.",
                product, product, product);
}
