/* auth.c -- who may speak: AUTH, HELLO ... AUTH, the users of redis.conf, and what those who have
 * not said who they are may not do (redis-server 7.0: acl.c, networking.c; protocol.md §10.6).
 *
 * `requirepass` is the password of the user `default`. A connection that was made while there was
 * none stays authenticated. */
#include "sim/base/hash/hash.h"
#include "sim/config/conffile.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"

#include <inttypes.h>
#include <string.h>

#define WORDS_MAX 10 /* of a request before its sender is authenticated */
#define WORD_MAX  16384

static AclUser *default_user(const Server *server)
{
    return acl_find(&server->users, slice_of("default"));
}

/* --- users of a redis.conf --- */

/* A `user` line: its name, and its rules. A line about `default` begins anew. */
static bool read_line(AclUsers *users, Slice line, Error *err, Mem *mem)
{
    Slices words = {0};
    Slice reset = {"reset", 5}, name = {0};
    while (line.size > 0) {
        const char *blank = memchr(line.chars, ' ', line.size);
        uint32_t size = blank ? (uint32_t)(blank - line.chars) : line.size;
        if (name.size == 0) name = (Slice){line.chars, size};
        else array_push(mem, &words, ((Slice){line.chars, size}));
        if (blank) size++;
        line = (Slice){line.chars + size, line.size - size};
    }
    bool fits =
        !slice_equal(name, slice_of("default")) || acl_set(users, name, &reset, 1, err, mem);
    fits = fits && acl_set(users, name, words.items, words.count, err, mem);
    array_deinit(mem, &words);
    return fits;
}

static bool read_users(AclUsers *users, Slice conf, Error *err, Mem *mem)
{
    ConfLine line;
    bool fits = true;
    while (fits && conf_next(&conf, &line)) {
        if (slice_is(slice_of(line.name), "user"))
            fits = read_line(users, slice_of(line.value), err, mem);
    }
    return fits;
}

bool auth_check_users(Slice conf, Family version, Error *err)
{
    Error why = {{0}};
    AclUsers users = {0};
    acl_create(&users, version, NULL);
    bool fits = read_users(&users, conf, &why, NULL);
    if (!fits) error_set(err, "a user line of redis.conf: %s", why.text);
    acl_deinit(&users, NULL);
    return fits;
}

/* CONFIG REWRITE: the users as they are now, in place of the lines that the file has. */
void server_rewrite_users(const Server *server, Text *file)
{
    Text out = {.mem = file->mem};
    bool has_users = server->users.count > 1 || strstr(text_chars(file), "user ") != NULL;
    if (!has_users) return;
    for (const char *at = text_chars(file); *at;) {
        uint32_t size = (uint32_t)strcspn(at, "\n");
        bool is_user = strncmp(at + strspn(at, " \t"), "user ", 5) == 0;
        if (!is_user) text_append(&out, "%.*s\n", (int)size, at);
        at += size + (at[size] == '\n');
    }
    for (uint32_t i = 0; i < server->users.count; i++) {
        acl_describe(server->users.items[i], &out);
        text_append(&out, "\n");
    }
    text_deinit(file);
    *file = out;
}

/* --- the passwords --- */

/* Whom replicas call themselves: masteruser, else default. Simplified: a primary expects the user that
 * its own redis.conf names. */
const AclUser *auth_replica_user(const Server *server)
{
    const AclUser *user = acl_find(&server->users, configure_kept(server, "masteruser"));
    return user ? user : default_user(server);
}

static Slice own_password(const Server *server)
{
    return blob_slice(auth_replica_user(server)->secret); /* nothing with `nopass` */
}

static void tell_replication(Server *server)
{
    repl_set_passwords(server->parts.repl, own_password(server),
                       configure_kept(server, "masterauth"), server->mem);
}

void auth_create(Server *server, Slice conf)
{
    Error ignored; /* whoever wrote the file was told */
    acl_create(&server->users, server->parts.node->cfg.version, server->mem);
    acl_set_default_password(&server->users, configure_kept(server, "requirepass"), server->mem);
    read_users(&server->users, conf, &ignored, server->mem);
    tell_replication(server);
}

void auth_on_config(Server *server, bool has_password)
{
    if (has_password)
        acl_set_default_password(&server->users, configure_kept(server, "requirepass"),
                                 server->mem);
    tell_replication(server);
}

void auth_on_users(Server *server)
{
    tell_replication(server);
}

/* --- clients --- */

void auth_new_client(const Server *server, Client *client)
{
    client->user = default_user(server);
    client->authenticated = client->user->is_on && client->user->no_password;
}

static bool is_locked_out(const Request *request)
{
    return !request->client->authenticated && request->client != request->server->primary;
}

bool auth_refuses(const Request *request)
{
    return is_locked_out(request) && !(request->flags & CF_NO_AUTH);
}

/* Strangers may not make the server keep much for them (processMultibulkBuffer). */
const char *auth_too_large(const Request *request)
{
    if (!is_locked_out(request)) return NULL;
    if (request->argc > WORDS_MAX) return "unauthenticated multibulk length";
    for (uint32_t i = 0; i < request->argc; i++) {
        if (request->argv[i].size > WORD_MAX) return "unauthenticated bulk length";
    }
    return NULL;
}

bool auth_login(Request *request, Slice name, Slice password)
{
    AclUser *user = acl_find(&request->server->users, name);
    if (user && acl_password_fits(user, password)) {
        request->client->authenticated = true;
        request->client->user = user;
        return true;
    }
    acl_log_login(request, name);
    reply_error(&request->client->reply,
                "WRONGPASS invalid username-password pair or user is disabled.");
    return false;
}

bool auth_refuses_hello(const Request *request)
{
    if (!is_locked_out(request)) return false;
    reply_error(&request->client->reply,
                "NOAUTH HELLO must be called with the client already authenticated, otherwise the "
                "HELLO AUTH <user> <pass> option can be used to authenticate the client and select "
                "the RESP protocol version at the same time");
    return true;
}

/* 40 hexadecimal digits, which sort as Node.secret does. */
void auth_append_secret(const Server *server, Text *out)
{
    uint32_t secret = server->parts.node->secret;
    text_append(out, "%08" PRIx32 "%016" PRIx64 "%016" PRIx64, secret, hash_u64(HASH_START, secret),
                hash_u64(HASH_START + 1, secret));
}

/* AUTH "internal connection" secret */
static void log_in_node(Request *request)
{
    Text secret = {.mem = request->server->mem};
    Client *client = request->client;
    if (!server_in_cluster(request->server)) {
        reply_error(&client->reply, "ERR This instance has cluster support disabled");
        return;
    }
    auth_append_secret(request->server, &secret);
    if (slice_equal(request->argv[2], (Slice){text_chars(&secret), secret.size})) {
        client->is_internal = client->authenticated = true;
        client->user = NULL;
        reply_status(&client->reply, "OK");
    } else {
        reply_error(&client->reply, "WRONGPASS invalid internal password");
    }
    text_deinit(&secret);
}

void do_auth(Request *request)
{
    Reply *reply = &request->client->reply;
    bool named = request->argc == 3;
    if (named && rule_on(request->env->rules, RULE_SLOT_IMPORT) &&
        slice_equal(request->argv[1], slice_of(AUTH_INTERNAL_USER))) {
        log_in_node(request);
        return;
    }
    if (request->argc > 3) {
        reply_error(reply, "ERR syntax error");
    } else if (!named && default_user(request->server)->no_password) {
        reply_error(
            reply,
            "ERR AUTH <password> called without any password configured for the default user. "
            "Are you sure your configuration is correct?");
    } else if (auth_login(request, named ? request->argv[1] : slice_of("default"),
                          request->argv[request->argc - 1])) {
        reply_status(reply, "OK");
    }
}
