/* request.c -- the order in which a request is checked, and the call of its command
 * (protocol.md §1.4; Redis: processCommand, call). */
#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "sim/server/allow_list.h"
#include "sim/server/cost/cost.h"
#include "sim/server/migration/foreign.h"
#include "sim/server/cost/price.h"
#include "sim/server/server_internal.h"
#include "sim/server/migration/slotkeys.h"
#include "sim/server/unsimulated.h"
#include "sim/server/admin/version.h"
#include "sim/store/journal.h"
#include "sim/store/select.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define SPARE_STREAM_MAX     1024
#define MIGRATE_FIRST_OPTION 6

void reply_arity(Reply *reply, const char *name)
{
    reply_error(reply, "ERR wrong number of arguments for '%s' command", name);
}

/* By the number of the command; NULL: the store answers it. */
#define BY_STORE(function)  NULL
#define BY_SERVER(function) function
#define BY_SUBCOMMANDS      NULL
static ServerFunction *const functions[] = {
#define COMMAND(NAME, name, arity, flags, first, last, step, group, categories, function) function,
#define SUBCOMMAND(name, arity, flags, first, last, step, categories, function)           function,
#include "sim/commands/all_commands.def"
};

ServerFunction *request_function(const CommandRow *row)
{
    return functions[row - command_rows];
}

/* --- refusals, in their order; each replies and returns true --- */

/* rejectCommand: an EXEC that is refused ends its transaction and says why. */
static void reject(Request *request, const char *format, ...) __attribute__((format(printf, 2, 3)));
static void reject(Request *request, const char *format, ...)
{
    char text[512];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof(text), format, args);
    va_end(args);
    if (!command_is(request->row, COMMAND_EXEC)) {
        reply_error(&request->client->reply, "%s", text);
        return;
    }
    client_discard(request->client, request->server->mem);
    reply_error(&request->client->reply, "EXECABORT Transaction discarded because of: %s",
                strncmp(text, "ERR ", 4) == 0 ? text + 4 : text);
}

/* securityWarningCommand: somebody speaks HTTP; the connection ends without a word. */
static bool refuse_http(Request *request)
{
    if (request->row && request->row->first > 0) return false; /* neither has keys */
    bool http = slice_is(request->argv[0], "host:") || slice_is(request->argv[0], "post");
    if (http) request->client->close_after_reply = true;
    return http;
}

static int shown(Slice word)
{
    return word.size < 128 ? (int)word.size : 128;
}

static bool refuse_unknown(Request *request)
{
    Reply *reply = &request->client->reply;
    Text words = {.mem = request->server->mem};
    Slice name = request->argv[0];
    if (request->row) return false;
    if (newer_find(request->env->rules, name) && !request->is_old_name) {
        reply_unknown_subcommand(reply, request->argv[1], name);
        return true;
    }
    if (request->argc == 1 && rule_on(request->env->rules, RULE_REPLIES_OF_REDIS)) {
        reply_error(reply, "ERR unknown command '%.*s'", shown(name), name.chars);
        return true;
    }
    for (uint32_t i = 1; i < request->argc && words.size < 128; i++) {
        uint32_t room = 128 - words.size, size = request->argv[i].size;
        text_append(&words, "'%.*s' ", (int)(size < room ? size : room), request->argv[i].chars);
    }
    reply_error(reply, "ERR unknown command '%.*s', with args beginning with: %s", shown(name),
                name.chars, text_chars(&words));
    text_deinit(&words);
    return true;
}

static bool refuse_unlisted(Request *request)
{
    if (!allow_list_refuses(request)) return false;
    reject(request, ALLOW_LIST_ERROR);
    return true;
}

/* CLUSTER REPLICATE NO ONE has a word more than REPLICATE in 7.0. */
static bool takes_more(const Request *request)
{
    return rule_on(request->env->rules, RULE_REPLICATE_NO_ONE) && request->argc > 3 &&
           strcmp(request->row->name, "cluster|replicate") == 0;
}

static bool refuse_arity(Request *request)
{
    if (newer_arity_ok(request->env->rules, request->row, request->argc) || takes_more(request))
        return false;
    reject(request, "ERR wrong number of arguments for '%s' command", request->row->name);
    return true;
}

static bool refuse_stranger(Request *request)
{
    if (!auth_refuses(request)) return false;
    reject(request, "NOAUTH Authentication required.");
    return true;
}

/* Before it is queued, so that a transaction does not run without it. */
static bool refuse_unsimulated(Request *request)
{
    if (request_function(request->row) != unsimulated_command) return false;
    unsimulated_command(request);
    return true;
}

static bool refuse_in_multi(Request *request)
{
    if (!request->client->in_multi || !(request->flags & CF_NO_MULTI)) return false;
    if (rule_on(request->env->rules, RULE_REPLIES_OF_VALKEY))
        reject(request, "ERR Command '%s' not allowed inside a transaction", request->row->name);
    else reject(request, "ERR Command not allowed inside a transaction");
    return true;
}

static void reject_naming_user(Request *request, AclVerdict verdict)
{
    Text text = {.mem = request->server->mem};
    acl_append_denial(&text, request->client->user, request->row, verdict, NULL);
    reject(request, "NOPERM %s", text_chars(&text));
    text_deinit(&text);
}

static bool refuse_permission(Request *request)
{
    static const char *const words[] = {"", "", "keys", "channels"};
    uint32_t at;
    const AclUser *user = request->client->user;
    if (!user || request->client == request->server->primary) return false;
    AclVerdict verdict =
        acl_judge(user, request->row, request->argv, request->argc,
                  databases_current(request->server, request->client), &at, request->server->mem);
    if (verdict == ACL_OK) return false;
    acl_log_denied(request, verdict, request->argv[at]);
    if (rule_on(request->env->rules, RULE_NOPERM_NAMES_USER)) reject_naming_user(request, verdict);
    else if (verdict == ACL_COMMAND)
        reject(request, "NOPERM this user has no permissions to run the '%s' command",
               request->row->name);
    else
        reject(request,
               "NOPERM this user has no permissions to access one of the %s used as arguments",
               words[verdict]);
    return true;
}

static RedirectAnswer ask_redirect(const Request *request, const RedirectCommand *commands,
                                   uint32_t count)
{
    Server *server = request->server;
    RedirectQuery query = {.commands = commands,
                           .count = count,
                           .exec = command_is(request->row, COMMAND_EXEC),
                           .asking = request->client->asking,
                           .readonly = request->client->readonly,
                           .is_queued =
                               request->client->in_multi && !command_is(request->row, COMMAND_EXEC),
                           .checks_at_exec = rule_on(request->env->rules, RULE_EXEC_FINDS_KEYS),
                           .has_pubsub = command_is(request->row, COMMAND_EXEC) &&
                                         multi_has(request->client, CF_PUBSUB) &&
                                         rule_on(request->env->rules, RULE_PUBSUB_ROUTES_EXEC),
                           .has_databases = rule_on(request->env->rules, RULE_CLUSTER_DATABASES),
                           .follows_chain = rule_on(request->env->rules, RULE_READS_FOLLOW_CHAIN),
                           .crossslot_first = rule_on(request->env->rules, RULE_CROSSSLOT_FIRST),
                           .knows_open = rule_on(request->env->rules, RULE_SETSLOT_REPLICATED)};
    return redirect_decide(server->parts.node, server_keys(server, request->client),
                           request->now_ms, &query, server->mem);
}

/* EXEC: where to go for all commands of the transaction. */
static RedirectAnswer ask_for_queued(const Request *request)
{
    ARRAY_OF(RedirectCommand) commands = {0};
    Mem *mem = request->server->mem;
    bool is_emptied =
        rule_on(request->env->rules, RULE_ABORT_EMPTIES_QUEUE) && multi_is_aborted(request);
    for (uint32_t i = 0; i < request->client->queued.count && !is_emptied; i++) {
        const Pending *queued = &request->client->queued.items[i];
        RedirectCommand one = {queued->row, queued->words.items, queued->words.count,
                               queued->flags};
        array_push(mem, &commands, one);
    }
    RedirectAnswer answer = ask_redirect(request, commands.items, commands.count);
    array_deinit(mem, &commands);
    return answer;
}

static bool refuse_without_cluster(Request *request)
{
    if (server_in_cluster(request->server) || !absent_without_cluster(request)) return false;
    reject(request, "ERR Slotscope does not model '%s' without cluster mode", request->row->name);
    return true;
}

/* A replica has sent a request with keys elsewhere, unless the client reads from replicas. So this one has no keys. */
static bool refuse_keyless(Request *request)
{
    Server *server = request->server;
    Client *client = request->client;
    NodeId primary = node_top_primary(server->parts.node);
    bool exec = command_is(request->row, COMMAND_EXEC);
    uint32_t data = CF_READONLY | CF_WRITE;
    if (!rule_on(request->env->rules, RULE_KEYLESS_REDIRECTED) || client->readonly) return false;
    if (primary == server->parts.node->self) return false;
    if (!(exec ? multi_has(client, data) : request->flags & data)) return false;
    Text endpoint = {.mem = server->mem};
    server_endpoint(server, primary, client->side, &endpoint);
    reply_error(&client->reply, "REDIRECT %s", text_chars(&endpoint));
    text_deinit(&endpoint);
    if (exec) client_discard(client, server->mem);
    return true;
}

static bool refuse_redirect(Request *request)
{
    Server *server = request->server;
    Client *client = request->client;
    Text endpoint = {.mem = server->mem};
    bool exec = command_is(request->row, COMMAND_EXEC);
    if (client == server->primary || (exec && !client->in_multi)) return false;
    if (!server_in_cluster(server) || client->imports) return false;
    RedirectCommand one = {request->row, request->argv, request->argc, request->flags};
    RedirectAnswer answer = exec ? ask_for_queued(request) : ask_redirect(request, &one, 1);
    if (answer.what == REDIRECT_LOCAL) return client->follows_redirects && refuse_keyless(request);
    allow_list_count(request, answer.what);
    if (answer.what == REDIRECT_MOVED || answer.what == REDIRECT_ASK) {
        server_endpoint(server, answer.node, client->side, &endpoint);
    }
    redirect_reply(&answer, text_chars(&endpoint), &client->reply);
    text_deinit(&endpoint);
    if (exec) client_discard(client, server->mem);
    return true;
}

static bool writes(const Request *request)
{
    if (command_is(request->row, COMMAND_EXEC)) return multi_has(request->client, CF_WRITE);
    return (request->flags & CF_WRITE) != 0;
}

/* Makes room before any command; what may need more memory is refused when there is none. In a
 * transaction that is every command: the queue grows. */
static bool refuse_memory(Request *request)
{
    static const CommandId end[] = {COMMAND_EXEC, COMMAND_DISCARD, COMMAND_QUIT, COMMAND_RESET};
    Server *server = request->server;
    if (server_is_in_script(server) || server->persist.is_loading) return false;
    if (request->client == server->importer) return false; /* Redis imports beyond maxmemory */
    server->is_full = !memory_make_room(server, request->now_ms, request->env);
    if (!server->is_full) return false;
    bool is_queued =
        request->client->in_multi && !rule_on(request->env->rules, RULE_MULTI_WHEN_FULL);
    bool grows = request->flags & CF_DENYOOM || is_queued;
    for (uint32_t i = 0; i < ARRAY_LENGTH(end); i++)
        grows = grows && !command_is(request->row, end[i]);
    if (command_is(request->row, COMMAND_EXEC)) grows = multi_has(request->client, CF_DENYOOM);
    if (!grows) return false;
    reject(request, "OOM command not allowed when used memory > 'maxmemory'.");
    return true;
}

/* PING, too, so that whoever watches the server notices. */
static bool refuse_disk(Request *request)
{
    const char *why;
    if (!writes(request) && !command_is(request->row, COMMAND_PING)) return false;
    if (!diskerror_refuses(request, &why)) return false;
    if (request->client != request->server->primary && !request->client->imports)
        reject(request, "%s", why + 1);
    return true;
}

static bool refuse_few_replicas(Request *request)
{
    Server *server = request->server;
    if (request->client == server->primary || !repl_lacks_replicas(server->parts.repl))
        return false;
    if (!writes(request)) return false;
    reject(request, "NOREPLICAS Not enough good replicas to write.");
    return true;
}

static bool refuse_readonly(Request *request)
{
    Server *server = request->server;
    if (!server_is_readonly(server) || request->client == server->primary || !writes(request))
        return false;
    reject(request, "READONLY You can't write against a read only replica.");
    return true;
}

static bool refuse_in_subscription(Request *request)
{
    static const CommandId allowed[] = {
        COMMAND_PING,         COMMAND_SUBSCRIBE,    COMMAND_SSUBSCRIBE,
        COMMAND_UNSUBSCRIBE,  COMMAND_SUNSUBSCRIBE, COMMAND_PSUBSCRIBE,
        COMMAND_PUNSUBSCRIBE, COMMAND_QUIT,         COMMAND_RESET};
    if (!client_is_subscriber(request->client) || request->client->protocol == 3) return false;
    for (uint32_t i = 0; i < ARRAY_LENGTH(allowed); i++) {
        if (command_is(request->row, allowed[i])) return false;
    }
    reject(request,
           "ERR Can't execute '%s': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET "
           "are allowed in this context",
           request->row->name);
    return true;
}

/* Has it this flag; EXEC: has all that is queued. */
static bool bears(const Request *request, uint32_t flag)
{
    if (!(request->flags & flag)) return false;
    for (uint32_t i = 0;
         command_is(request->row, COMMAND_EXEC) && i < request->client->queued.count; i++) {
        if (!(request->client->queued.items[i].flags & flag)) return false;
    }
    return true;
}

static bool refuse_stale(Request *request)
{
    Server *server = request->server;
    if (bears(request, CF_STALE) || request->client == server->primary) return false;
    if (!server_is_replica(server) || server->parts.node->cfg.serve_stale_data) return false;
    if (repl_state(server->parts.repl) == REPL_CONNECTED) return false;
    reject(request,
           "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.");
    return true;
}

static bool refuse_loading(Request *request)
{
    Server *server = request->server;
    ReplLoading copy = repl_loading(server->parts.repl);
    bool is_loading = server->persist.is_loading || copy == REPL_LOADS;
    if (request->client == server->primary) return false;
    if (!(is_loading && !bears(request, CF_LOADING)) &&
        !(copy == REPL_LOADS_ASIDE && request->flags & CF_NO_ASYNC_LOADING))
        return false;
    reject(request, "LOADING %s is loading the dataset in memory",
           version_of(request->env->rules).title);
    return true;
}

/* While a script keeps the server busy: MULTI and what ends it are answered, so that a transaction
 * is not executed by halves when the script ends meanwhile. */
static bool refuse_busy(Request *request)
{
    if (!server_is_busy(request->server) || request->flags & CF_ALLOW_BUSY) return false;
    reject(request, "%s", scripting_busy_text(request->server));
    return true;
}

/* For redis-server, a client in MONITOR is a kind of replica. */
static bool refuse_monitor(Request *request)
{
    if (!request->client->is_monitor) return false;
    if (!(request->flags & (CF_WRITE | CF_READONLY | CF_MAY_REPLICATE))) return false;
    reject(request, "ERR Replica can't interact with the keyspace");
    return true;
}

/* The first refusal that applies; afterwards an open transaction is marked. */
static bool refuse(Request *request)
{
    bool is_refused = refuse_http(request) || refuse_unknown(request) || refuse_unlisted(request) ||
                      refuse_arity(request) || refuse_stranger(request) ||
                      refuse_unsimulated(request) || refuse_in_multi(request) ||
                      refuse_permission(request) || refuse_without_cluster(request) ||
                      refuse_redirect(request) || refuse_memory(request) || refuse_disk(request) ||
                      refuse_few_replicas(request) || refuse_readonly(request) ||
                      refuse_in_subscription(request) || refuse_stale(request) ||
                      refuse_loading(request) || refuse_busy(request) || refuse_monitor(request);
    if (!is_refused) return false;
    callstats_rejected(request);
    multi_fail(request->client);
    return true;
}

static bool queues(const Request *request)
{
    static const CommandId at_once[] = {COMMAND_EXEC,  COMMAND_DISCARD, COMMAND_MULTI,
                                        COMMAND_WATCH, COMMAND_QUIT,    COMMAND_RESET};
    if (!request->client->in_multi || request->client == request->server->primary) return false;
    for (uint32_t i = 0; i < ARRAY_LENGTH(at_once); i++) {
        if (command_is(request->row, at_once[i])) return false;
    }
    return true;
}

/* WAIT waits for all that was written before the end of its client's last command (c->woff); in
 * newer versions, of its last command that wrote. */
static void call_now(Request *request)
{
    uint64_t before = repl_offset(request->server->parts.repl);
    request_call(request);
    uint64_t after = repl_offset(request->server->parts.repl);
    if (after != before || !rule_on(request->env->rules, RULE_WAIT_OWN_WRITES))
        request->client->write_offset = after;
}

static const CommandRow *if_it_exists(const NodeEnv *env, const CommandRow *row)
{
    return row && newer_exists(env->rules, row) ? row : NULL;
}

const CommandRow *request_find_row(const NodeEnv *env, const Slice *argv, uint32_t argc)
{
    return if_it_exists(env, command_resolve(argv, argc));
}

/* By the name that redis.conf has given to the command. A name that it has taken away is unknown.
 * Returns the words with the old name, if they are others; the caller frees them. */
static Slice *resolve(Request *request)
{
    Slice name = {0}, *words = NULL;
    RenamedAs renamed = RENAMED_NOT;
    if (request->server->renamed.count > 0 && request->client != request->server->primary)
        renamed = rename_find(request->server, request->argv[0], &name);
    request->is_old_name = renamed == RENAMED_OLD;
    if (renamed == RENAMED_NEW) {
        words = mem_alloc(request->server->mem, request->argc * sizeof(*words));
        memcpy(words, request->argv, request->argc * sizeof(*words));
        words[0] = name;
        request->argv = words;
        request->encoded = (Slice){0};
    }
    const CommandRow *row =
        command_cache_resolve(&request->server->command_cache, request->argv, request->argc);
    request->row = request->is_old_name ? NULL : if_it_exists(request->env, row);
    return words;
}

/* DEL, MGET and their like have nothing but keys; MIGRATE has them behind its options. */
static void prefetch_keys(const Request *request)
{
    const CommandRow *row = request->row;
    uint32_t first = request->argc;
    if (row->first > 0 && row->last == -1 && row->step == 1) first = (uint32_t)row->first;
    if (command_is(row, COMMAND_MIGRATE)) first = MIGRATE_FIRST_OPTION + 1;
    if (first + 1 < request->argc)
        keyspace_prefetch_several(request->server->parts.keys, request->argv + first,
                                  request->argc - first);
}

void request_answer(Request *request)
{
    Client *client = request->client;
    client->reply_skip = client->reply_skip == SKIP_NEXT ? SKIP_THIS : SKIP_NONE;
    Slice *words = resolve(request);
    client->last = request->row;
    if (request->row) request->flags = scripting_command_flags(request);
    if (request->row) prefetch_keys(request);
    slotusage_begin(request);
    if (!refuse(request)) {
        if (request->server->trims) slottrim_before_command(request);
        if (blocked_is_paused(request->server, request)) blocked_by_pause(request);
        else if (queues(request)) multi_queue(request);
        else call_now(request);
    }
    slotusage_end(request);
    if (words) mem_free(request->server->mem, words, request->argc * sizeof(*words));
    /* resetClient: ASKING is for one command, a refused one too, unless a transaction is open; a
     * command that waits still needs it when it runs again. */
    bool is_asking = command_is(request->row, COMMAND_ASKING);
    if (client->in_multi || client->block != BLOCK_NONE) return;
    if (!is_asking) client->asking = false;
    if (!client->tracking.caches) return;
    /* The same for CLIENT CACHING; no other CLIENT ends it. */
    bool is_client = request->row && strncmp(request->row->name, "client|", 7) == 0;
    if (!is_client) client->tracking.caches = false;
}

/* --- calls --- */

static void run_on_keys(Request *request, CommandFunction *function, Text *stream,
                        uint32_t *commands)
{
    Server *server = request->server;
    Cmd cmd = {
        .row = request->row,
        .argv = request->argv,
        .argc = request->argc,
        .reply = &request->client->reply,
        .keys = server_keys(server, request->client),
        .mem = server->mem,
        .rng = request->env->rng,
        .cfg = &server->parts.node->cfg,
        .rules = request->env->rules,
        .now_ms = request->now_ms,
        .is_replica = server_is_replica(server),
        .is_paused = pause_now(server, request->now_ms) != PAUSE_OFF,
        .from_primary = request->client == server->primary || request->client->imports,
        .in_multi = request->client->in_multi,
        .no_touch = server->current->no_touch,
        .in_script = scripting_runs(server, request->client),
        .client = request->client,
    };
    bool hides_more = foreign_hide(request);
    cmd_execute(&cmd, function);
    if (hides_more) slotkeys_hide(server);
    if (cmd.blocked) blocked_on_keys(request, &cmd);
    if (cmd.dirty > 0 || cmd.expired > 0) server->keys_signalled = true;
    server->persist.dirty += cmd.dirty;
    server->expired += cmd.expired;
    server->hits += cmd.hits;
    server->misses += cmd.misses;
    bool propagates = cmd.dirty > 0 || cmd.expired > 0;
    if (propagates) select_enter(stream, cmd.keys);
    cmd_stream(&cmd, stream, commands);
    if (propagates) select_leave(stream, cmd.keys);
    cmd_deinit(&cmd);
    if (server->trims && keyspace_total_count(server->parts.keys) == 0 &&
        (command_is(request->row, COMMAND_FLUSHALL) || command_is(request->row, COMMAND_FLUSHDB)))
        slottrim_cancel(server, request->env);
    if (command_is(request->row, COMMAND_FLUSHALL)) persist_on_flushall(server, request->env);
}

static bool is_encoded(const Request *request, const Slice *words, uint32_t count)
{
    if (request->encoded.size == 0 || count != request->argc) return false;
    for (uint32_t i = 0; i < count; i++) {
        Slice own = request->argv[i];
        if (words[i].size != own.size) return false;
        if (words[i].chars != own.chars && !slice_equal(words[i], own)) return false;
    }
    return true;
}

void request_also(Request *request, const Slice *words, uint32_t count)
{
    const Keyspace *keys = server_keys(request->server, request->client);
    select_enter(request->stream, keys);
    if (is_encoded(request, words, count))
        text_append_bytes(request->stream, request->encoded.chars, request->encoded.size);
    else resp_request(request->stream, words, count);
    select_leave(request->stream, keys);
    ++*request->streamed;
}

static void run(Request *request, Text *stream, uint32_t *commands)
{
    CommandFunction *function = request->row->function;
    *commands = 0;
    Server *server = request->server;
    server->commands++;
    if (unsimulated_option(request)) return;
    if (function) {
        run_on_keys(request, function, stream, commands);
        return;
    }
    ServerFunction *own = request_function(request->row);
    request->stream = stream;
    request->streamed = commands;
    SIM_ASSERT(own); /* every row has a function: tests/unit/commands/test_commands.c */
    ReplyStart start = price_reply_start(request);
    own(request);
    price_add_texts(request, start);
    server->persist.dirty += *commands;
}

static void commit_changes(const Request *request)
{
    const Server *server = request->server;
    KeyChange change = request->client->imports ? KEY_IMPORTED : KEY_STORED;
    if (request->client == server->primary)
        change =
            server->persist.is_loading || !server_is_replica(server) ? KEY_LOADED : KEY_REPLICATED;
    journal_commit(server->parts.keys, change, request->client->id);
}

/* What a command costs is known when it has been executed. EXEC's holds that of its commands, whose
 * replies are counted with them. */
void request_run(Request *request, Text *stream, uint32_t *commands)
{
    Server *server = request->server;
    SimSpan before = server->extra_cost;
    uint32_t size = request->client->reply.out.size, errors = request->client->reply.errors;
    server->extra_cost = 0;
    bool is_script = request->row->flags & CF_SKIP_MONITOR;
    Client *outer = server->current;
    server->current =
        scripting_runs(server, request->client) ? scripting_caller(server) : request->client;
    server->current_reply = server->current->reply.out.size;
    if (is_script) monitor_show(request);
    uint64_t dirty = server->persist.dirty;
    bool is_audited = request->client != server->primary && receipts_begin_command(request);
    DataOrigin *origin = keyspace_origin(server->parts.keys);
    origin->is_client_write = request->row->flags & CF_WRITE &&
                              request->client != server->primary && !request->client->imports;
    origin->is_restore = command_is(request->row, COMMAND_RESTORE_ASKING) ||
                         command_is(request->row, COMMAND_RESTORE);
    allow_list_count(request, REDIRECT_LOCAL);
    run(request, stream, commands);
    origin->is_client_write = false;
    if (is_audited) receipts_end_command(request, server->persist.dirty != dirty);
    commit_changes(request);
    if (!is_script) monitor_show(request);
    notify_publish(server, request->env);
    tracking_remember(request);
    server->current->totals.commands += request->client->block == BLOCK_NONE;
    /* A command in a script has only the flags of its row. */
    uint64_t flags = request->flags | request->row->flags;
    bool uses_data = flags & (CF_WRITE | CF_READONLY);
    server->current->totals.data_commands += uses_data;
    server->current->totals.in_scripts += uses_data && !(request->flags & (CF_WRITE | CF_READONLY));
    if (flags & CF_WRITE)
        server->current->totals.last_write = server->current->totals.data_commands;
    server->current = outer;
    uint32_t now = request->client->reply.out.size;
    bool nests = command_is(request->row, COMMAND_EXEC);
    SimSpan cost = server->extra_cost + cost_of(request, nests || now < size ? 0 : now - size);
    /* The stream of a primary has no service times: its work is waited for before the loop sleeps.
     */
    if (request->client != server->primary) cost += cost_of_work(server);
    server->extra_cost = before + cost;
    bool waits = request->client->block != BLOCK_NONE || migrate_is_running(server) ||
                 server_is_in_script(server);
    if (waits) request->client->block_cost = cost;
    if (request->client->block == BLOCK_NONE) slotusage_on_call(request, size);
    if (!waits && !outer) slotusage_add_time(server, request->client, cost);
    if (!waits) callstats_called(request, cost, request->client->reply.errors > errors);
    if (!waits && request->client->id != CLIENT_NONE) slowlog_note(request, cost);
}

void server_propagate(Server *server, const Text *stream, uint32_t commands, bool transaction,
                      NodeEnv *env)
{
    static const Slice multi[] = {{"MULTI", 5}}, exec[] = {{"EXEC", 4}};
    Text whole = {.mem = server->mem};
    Slice bytes = {text_chars(stream), stream->size};
    if (commands == 0 || server->persist.is_loading) return;
    slotkeys_feed(server, stream, env);
    if (transaction && commands > 1) {
        resp_request(&whole, multi, 1);
        text_append_bytes(&whole, bytes.chars, bytes.size);
        resp_request(&whole, exec, 1);
        bytes = (Slice){text_chars(&whole), whole.size};
    }
    slotusage_add_replication(server, bytes.size);
    persist_feed(server, bytes);
    repl_append(server->parts.repl, bytes, env);
    if (server->persist.aof != AOF_OFF && rule_on(env->rules, RULE_FSYNC_ACKS))
        repl_count_unreplicated(server->parts.repl, commands + (whole.size > 0 ? 2 : 0), env);
    text_deinit(&whole);
}

void server_propagate_flush(Server *server, NodeEnv *env)
{
    Text stream = {.mem = server->mem};
    resp_request(&stream, &(Slice){"FLUSHALL", 8}, 1);
    server_propagate(server, &stream, 1, false, env);
    text_deinit(&stream);
}

void request_call(Request *request)
{
    Server *server = request->server;
    Text stream = server->spare_stream;
    uint32_t commands;
    stream.mem = server->mem;
    server->spare_stream = (Text){0};
    request->called = true;
    request_run(request, &stream, &commands);
    /* What comes from the primary goes on to sub-replicas as it came: repl.h does that; of it,
     * server_propagate is for the append-only file alone. */
    server_propagate(server, &stream, commands, true, request->env);
    text_clear(&stream);
    if (stream.capacity > SPARE_STREAM_MAX || server->spare_stream.chars) text_deinit(&stream);
    else server->spare_stream = stream;
}
