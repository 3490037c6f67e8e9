/* control_protocol.c -- see control_protocol.h. */
#include "sim/gateway/control_protocol.h"

#include "sim/server/admin/version.h"
#include "sim/world/external/gate_peer.h"

#define NAME_SHOWN 64u /* the most bytes of an unknown command's name that its error quotes */

typedef struct Request {
    const Control *control;
    ControlClient *client;
    const Slices *words;
    Reply *reply;
} Request;

static Slice slice_of_text(const Text *text)
{
    return (Slice){text_chars(text), text->size};
}

/* --- users --- */

/* Returns true if the client may run the request; otherwise writes the error. The credentials are checked again for
 * each request, because the set of nodes that require a login can change. */
static bool permits(const Request *request)
{
    const Sim *sim = request->control->sim;
    const ControlClient *client = request->client;
    ControlLogin login = {slice_of_text(&client->user), slice_of_text(&client->password), true};
    const AclUser *refused = NULL;
    bool is_open = true;
    for (uint32_t host = 0; host < sim_host_count(sim); host++) {
        const AclUsers *users = sim_gate_users(sim, (HostId)host);
        const AclUser *anonymous = control_anonymous(users);
        if (!users || control_permits(anonymous, request->words, NULL)) continue;
        const AclUser *user = client->has_login ? control_log_in(users, &login) : anonymous;
        if (control_permits(user, request->words, NULL)) return true;
        if (user) refused = user;
        is_open = false;
    }
    return is_open || control_permits(refused, request->words, request->reply);
}

/* Checks a login against the users of all nodes; returns the error text, or NULL if one node accepts it. A node without
 * a password accepts any password for `default`, so such a node counts only if no node has a password. */
static const char *check_login(const Sim *sim, const ControlLogin *login)
{
    bool is_default = slice_equal(login->user, slice_of("default")), has_password = false;
    for (uint32_t host = 0; host < sim_host_count(sim); host++) {
        const AclUsers *users = sim_gate_users(sim, (HostId)host);
        if (!users || (is_default && control_anonymous(users))) continue;
        if (control_log_in(users, login)) return NULL;
        has_password = true;
    }
    if (has_password || !is_default) return CONTROL_WRONGPASS;
    return login->names_user ? NULL : CONTROL_NO_PASSWORD;
}

static bool log_in(const Request *request, const ControlLogin *login)
{
    ControlClient *client = request->client;
    const char *refusal = check_login(request->control->sim, login);
    if (refusal) {
        reply_error(request->reply, "%s", refusal);
        return false;
    }
    client->has_login = true;
    text_clear(&client->user);
    text_clear(&client->password);
    text_append_bytes(&client->user, login->user.chars, login->user.size);
    text_append_bytes(&client->password, login->password.chars, login->password.size);
    return true;
}

/* --- commands --- */

static void answer_slotscope(const Request *request)
{
    ControlClient *client = request->client;
    if (!client->is_waiting && !permits(request)) return;
    client->is_waiting =
        !control_call(request->control, &client->call, request->words, request->reply);
}

static void answer_auth(const Request *request)
{
    ControlLogin login;
    if (!control_read_login(request->words, &login))
        reply_error(request->reply, "ERR wrong number of arguments for 'auth' command");
    else if (log_in(request, &login)) reply_status(request->reply, "OK");
}

static ReleaseText version_number(const Request *request)
{
    Rules rules = sim_rules(request->control->sim);
    return version_of(&rules).number;
}

static void answer_hello(const Request *request)
{
    Reply *reply = request->reply;
    ControlLogin login;
    int64_t protocol = reply->protocol;
    bool is_number =
        request->words->count < 2 || slice_integer(request->words->items[1], &protocol);
    if (!is_number || protocol < 2 || protocol > 3) {
        reply_error(reply, "NOPROTO unsupported protocol version");
        return;
    }
    if (control_read_login(request->words, &login) && !log_in(request, &login)) return;
    request->client->speaks_resp3 = protocol == 3;
    reply->protocol = (uint8_t)protocol;
    reply_map(reply, 7);
    reply_bulk_text(reply, "server");
    reply_bulk_text(reply, "slotscope");
    reply_bulk_text(reply, "version");
    reply_bulk_text(reply, version_number(request).chars);
    reply_bulk_text(reply, "proto");
    reply_integer(reply, protocol);
    reply_bulk_text(reply, "id");
    reply_integer(reply, 0);
    reply_bulk_text(reply, "mode");
    reply_bulk_text(reply, "standalone");
    reply_bulk_text(reply, "role");
    reply_bulk_text(reply, "master");
    reply_bulk_text(reply, "modules");
    reply_array(reply, 0);
}

/* Client libraries send INFO to check that a server is ready. */
static void answer_info(const Request *request)
{
    Text text = {0};
    text_append(&text,
                "# Server\r\nredis_version:%s\r\nredis_mode:standalone\r\n\r\n"
                "# Persistence\r\nloading:0\r\n\r\n# Replication\r\nrole:master\r\n\r\n"
                "# Cluster\r\ncluster_enabled:0\r\n",
                version_number(request).chars);
    reply_verbatim(request->reply, "txt", slice_of_text(&text));
    text_deinit(&text);
}

static void answer_ping(const Request *request)
{
    if (request->words->count > 1) reply_bulk(request->reply, request->words->items[1]);
    else reply_status(request->reply, "PONG");
}

static void answer_quit(const Request *request)
{
    reply_status(request->reply, "OK");
    request->client->is_closing = true;
}

/* Refuses MULTI and closes the connection. The client expects its next requests to be queued, so they must not run. */
static void answer_multi(const Request *request)
{
    reply_error(request->reply, "ERR the control port has no transactions; send the SLOTSCOPE "
                                "commands without MULTI");
    request->client->is_closing = true;
}

static void answer_other(const Request *request)
{
    const Slice *word = request->words->items;
    bool has_argument = request->words->count > 1;
    bool names_client = has_argument && slice_is(word[0], "client") &&
                        (slice_is(word[1], "setname") || slice_is(word[1], "setinfo"));
    if (names_client || (has_argument && slice_is(word[0], "select")))
        reply_status(request->reply, "OK");
    else
        reply_error(request->reply,
                    "ERR unknown command '%.*s': this is the control port of slotscope serve; send "
                    "SLOTSCOPE HELP, or connect to a node",
                    (int)(word[0].size < NAME_SHOWN ? word[0].size : NAME_SHOWN), word[0].chars);
}

/* Recognises an HTTP request, which must be refused: a web page can make a browser send any body to a local port. */
static bool is_http(const Slices *words)
{
    if (slice_is(words->items[0], "post") || slice_is(words->items[0], "host:")) return true;
    return words->count == 3 && words->items[2].size > 5 &&
           slice_is((Slice){words->items[2].chars, 5}, "http/") &&
           !slice_is(words->items[0], "slotscope") && !slice_is(words->items[0], "auth");
}

static void answer(const Request *request)
{
    static const struct {
        const char *name;
        void (*answer)(const Request *request);
    } commands[] = {{"slotscope", answer_slotscope}, {"auth", answer_auth}, {"hello", answer_hello},
                    {"info", answer_info},           {"ping", answer_ping}, {"quit", answer_quit},
                    {"multi", answer_multi}};
    if (is_http(request->words)) {
        request->client->is_closing = true;
        return;
    }
    for (size_t i = 0; i < ARRAY_LENGTH(commands); i++) {
        if (!slice_is(request->words->items[0], commands[i].name)) continue;
        commands[i].answer(request);
        return;
    }
    answer_other(request);
}

uint32_t control_protocol_answer(const Control *control, ControlClient *client, Slice bytes,
                                 Text *out)
{
    Slices words = {0};
    Text scratch = {0};
    Error err = {{0}};
    uint32_t used = 0;
    Reply reply = {.protocol = client->speaks_resp3 ? 3 : 2};
    if (client->is_closing || bytes.size == 0) return 0;
    RespStatus status = resp_take_request(bytes, &words, &scratch, &used, &err, NULL);
    if (status == RESP_MORE && bytes.size >= CONTROL_REQUEST_MAX) {
        error_set(&err, "a request to the control port may have at most 1 MiB");
        status = RESP_BAD;
    }
    if (status == RESP_BAD) {
        reply_error(&reply, "ERR Protocol error: %s", err.text);
        client->is_closing = true;
    }
    if (status == RESP_DONE && words.count > 0) answer(&(Request){control, client, &words, &reply});
    text_append_bytes(out, text_chars(&reply.out), reply.out.size);
    reply_deinit(&reply);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    return status == RESP_DONE && !client->is_waiting ? used : 0;
}

void control_protocol_deinit(ControlClient *client)
{
    text_deinit(&client->user);
    text_deinit(&client->password);
}
