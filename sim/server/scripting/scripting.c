/* scripting.c -- the run of a script: the checks before it, its slices, what redis.call may do, its
 * end (redis-server 7.0: script.c). */
#include "sim/base/assert.h"
#include "sim/base/keyslot.h"
#include "sim/config/rule.h"
#include "sim/server/cost/cost.h"
#include "sim/server/scripting/scripting_internal.h"

#include <inttypes.h>
#include <string.h>

#define STEPS_OF(span) ((uint64_t)((span) / SCRIPT_STEP))
#define TO_FILE        1u
#define TO_REPLICAS    2u

/* --- life --- */

void scripting_create(Server *server, const Rules *rules)
{
    Scripting *scripting = mem_alloc(server->mem, sizeof(*scripting));
    scripting->client = mem_alloc(server->mem, sizeof(Client));
    client_init(scripting->client, CLIENT_NONE, (AddrState){0}, 0, server->mem);
    scripting->client->reply.counts = &server->errors;
    scripting->client->in_multi = true; /* nothing blocks */
    scripting->run.stream.mem = scripting->exec.stream.mem = scripting->answer.mem = server->mem;
    scripting->rules = *rules;
    server->scripting = scripting;
}

static void clear_run(Server *server)
{
    Run *run = &server->scripting->run;
    pending_deinit(&run->command, server->mem);
    blob_free(server->mem, &run->name);
    text_deinit(&run->stream);
    *run = (Run){.stream = {.mem = server->mem}};
}

void scripting_destroy(Server *server)
{
    Scripting *scripting = server->scripting;
    clear_run(server);
    text_deinit(&scripting->exec.stream);
    text_deinit(&scripting->answer);
    eval_flush(server);
    function_clear(server);
    array_deinit(server->mem, &scripting->cache);
    array_deinit(server->mem, &scripting->libraries);
    client_deinit(scripting->client, server->mem);
    mem_free(server->mem, scripting->client, sizeof(Client));
    mem_free(server->mem, scripting, sizeof(*scripting));
}

ScriptState *scripting_state(Server *server, ScriptKind kind)
{
    ScriptState **state = &server->scripting->states[kind];
    if (!*state) *state = server->parts.scripts->create(server->mem, kind, server);
    return *state;
}

void scripting_drop_state(Server *server, ScriptKind kind)
{
    ScriptState **state = &server->scripting->states[kind];
    if (*state) server->parts.scripts->destroy(*state);
    *state = NULL;
}

bool scripting_refuse_engine(Request *request)
{
    if (request->server->parts.scripts) return false;
    reply_error(&request->client->reply,
                "ERR scripts cannot run here: this program has no interpreter for them");
    return true;
}

/* --- flags --- */

static const struct {
    uint32_t flag;
    const char *name;
} flag_names[] = {
    {SCRIPT_NO_WRITES, "no-writes"},
    {SCRIPT_ALLOW_OOM, "allow-oom"},
    {SCRIPT_ALLOW_STALE, "allow-stale"},
    {SCRIPT_NO_CLUSTER, "no-cluster"},
    {SCRIPT_CROSS_SLOT, "allow-cross-slot-keys"},
};

uint32_t script_flag(Slice name, bool any_case)
{
    for (uint32_t i = 0; i < ARRAY_LENGTH(flag_names); i++) {
        const char *known = flag_names[i].name;
        bool same = any_case ? slice_is(name, known) : slice_equal(name, slice_of(known));
        if (same) return flag_names[i].flag;
    }
    return 0;
}

const char *scripting_flag_name(uint32_t index, uint32_t *flag)
{
    if (index >= ARRAY_LENGTH(flag_names)) return NULL;
    *flag = flag_names[index].flag;
    return flag_names[index].name;
}

/* getCommandFlags: what a script says of itself counts, not what EVAL might do. */
uint32_t scripting_command_flags(const Request *request)
{
    uint32_t flags = newer_flags(request->env->rules, request->row), script = 0;
    bool known;
    if (!(flags & CF_MOVABLE) || strcmp(request->row->group, "scripting") != 0) return flags;
    if (strncmp(request->row->name, "eval", 4) == 0) known = eval_flags(request, &script);
    else if (strncmp(request->row->name, "fcall", 5) == 0) known = function_flags(request, &script);
    else return flags;
    if (!known || script & SCRIPT_COMPAT) return flags;
    flags &= ~(uint32_t)(CF_STALE | CF_DENYOOM | CF_WRITE | CF_MAY_REPLICATE);
    if (!(script & (SCRIPT_ALLOW_OOM | SCRIPT_NO_WRITES))) flags |= CF_DENYOOM;
    if (!(script & SCRIPT_NO_WRITES)) flags |= CF_WRITE;
    if (script & SCRIPT_ALLOW_STALE) flags |= CF_STALE;
    return flags;
}

/* --- before the run (scriptPrepareForRun) --- */

bool scripting_is_stale(const Server *server)
{
    return server_is_replica(server) && !server->parts.node->cfg.serve_stale_data &&
           repl_state(server->parts.repl) != REPL_CONNECTED;
}

/* The first reason against it; NULL when there is none. */
static const char *reason_against(const Request *request, const RunPlan *plan)
{
    const Server *server = request->server;
    bool from_primary = request->client == server->primary;
    if (plan->flags & SCRIPT_COMPAT) {
        return scripting_is_stale(server) ? "MASTERDOWN Link with MASTER is down and "
                                            "replica-serve-stale-data is set to 'no'."
                                          : NULL;
    }
    if (plan->flags & SCRIPT_NO_CLUSTER && server_in_cluster(server))
        return "ERR Can not run script on cluster, 'no-cluster' flag is set.";
    if (scripting_is_stale(server) && !(plan->flags & SCRIPT_ALLOW_STALE))
        return "MASTERDOWN Link with MASTER is down, replica-serve-stale-data is set to 'no' and "
               "'allow-stale' flag is not set on the script.";
    if (plan->flags & SCRIPT_NO_WRITES) return NULL;
    if (server_is_readonly(server) && !from_primary)
        return "READONLY Can not run script with write flag on readonly replica";
    if (plan->read_only) return "ERR Can not execute a script with write flag using *_ro command.";
    if (repl_lacks_replicas(server->parts.repl))
        return "NOREPLICAS Not enough good replicas to write.";
    return NULL;
}

/* The slot of the declared keys, or of the transaction around; -1 when there are none. */
static int32_t declared_slot(const Request *request)
{
    KeyPositions keys = {0};
    int32_t slot = -1;
    const Client *client = request->client;
    Mem *mem = request->server->mem;
    command_keys(request->row, request->argv, request->argc, &keys, mem);
    if (keys.count > 0) {
        Slice key = request->argv[keys.items[0]];
        slot = keyslot_of(key.size ? key.chars : "", key.size);
    }
    for (uint32_t i = 0; i < client->queued.count && client->in_multi && slot < 0; i++) {
        const Pending *queued = &client->queued.items[i];
        command_keys(queued->row, queued->words.items, queued->words.count, &keys, mem);
        if (keys.count == 0) continue;
        Slice key = queued->words.items[keys.items[0]];
        slot = keyslot_of(key.size ? key.chars : "", key.size);
    }
    array_deinit(mem, &keys);
    return slot;
}

static void begin_run(Request *request, const RunPlan *plan)
{
    Server *server = request->server;
    Scripting *scripting = server->scripting;
    Run *run = &scripting->run;
    SIM_ASSERT(!run->active);
    run->active = true;
    run->kind = plan->kind;
    run->caller = request->client;
    run->name = blob_copy(server->mem, plan->name);
    run->flags = plan->flags;
    run->started = request->env->now;
    run->now_ms = request->now_ms;
    run->asking = request->client->asking;
    run->readonly = request->client->readonly;
    run->read_only =
        plan->read_only || (plan->flags & (SCRIPT_NO_WRITES | SCRIPT_COMPAT)) == SCRIPT_NO_WRITES;
    run->slot = declared_slot(request);
    run->targets = TO_FILE | TO_REPLICAS;
    pending_init(&run->command, request->row, request->argv, request->argc, server->mem);
    scripting->client->db = request->client->db;
    scripting->client->protocol = scripting->client->reply.protocol = 2;
}

void scripting_run(Request *request, const RunPlan *plan)
{
    int64_t keys = 0;
    Server *server = request->server;
    Run *run = &server->scripting->run;
    const char *against = reason_against(request, plan);
    if (against) {
        reply_error(&request->client->reply, "%s", against);
        return;
    }
    bool counted = slice_integer(request->argv[2], &keys);
    SIM_ASSERT(counted && keys >= 0 && keys <= (int64_t)request->argc - 3);
    begin_run(request, plan);
    const Slice *words = run->command.words.items;
    ScriptStart start = {.name = plan->name,
                         .library = plan->library,
                         .keys = words + 3,
                         .args = words + 3 + keys,
                         .key_count = (uint32_t)keys,
                         .arg_count = request->argc - 3 - (uint32_t)keys};
    server->parts.scripts->start(scripting_state(server, plan->kind), &start);
    server->extra_cost += SCRIPT_START + scripting_slice(server, request->env);
    if (run->suspended) return;
    text_append_bytes(request->stream, text_chars(&run->stream), run->stream.size);
    *request->streamed += run->streamed;
    clear_run(server);
}

/* --- slices --- */

/* Runs the script for a slice; afterwards it is suspended, or its reply is with its caller. */
SimSpan scripting_slice(Server *server, NodeEnv *env)
{
    Scripting *scripting = server->scripting;
    Run *run = &scripting->run;
    uint64_t used = 0;
    SIM_ASSERT(run->active);
    scripting->env = env;
    Slice name = rule_on(env->rules, RULE_REPLIES_OF_VALKEY) ? slice_of("") : blob_slice(run->name);
    bool ended = server->parts.scripts->go_on(scripting_state(server, run->kind), name,
                                              SCRIPT_SLICE, &used, &run->caller->reply);
    scripting->env = NULL;
    SimSpan span = used * SCRIPT_STEP;
    uint64_t threshold_ms = server->parts.node->cfg.busy_reply_threshold_ms;
    SimSpan elapsed = env->now + span - run->started;
    run->suspended = !ended;
    if (threshold_ms > 0 && elapsed / SIM_MS >= threshold_ms) run->timed_out = true;
    return span;
}

bool server_is_in_script(const Server *server)
{
    return server->scripting->run.suspended;
}

bool server_is_busy(const Server *server)
{
    const Run *run = &server->scripting->run;
    return run->suspended && run->timed_out;
}

bool scripting_is_script(const Server *server, const Client *client)
{
    return client == server->scripting->client;
}

bool scripting_is_caller(const Server *server, const Client *client)
{
    const Run *run = &server->scripting->run;
    return run->suspended && run->caller == client;
}

Client *scripting_caller(const Server *server)
{
    return server->scripting->run.caller;
}

bool scripting_runs(const Server *server, const Client *client)
{
    return server->scripting->client == client;
}

/* What the script did is propagated, on its own or as part of the transaction around it. */
static void end_run(Server *server, NodeEnv *env, SimSpan last_slice, bool failed)
{
    Scripting *scripting = server->scripting;
    Run *run = &scripting->run;
    Client *caller = run->caller;
    PendingEnd end = {env->now + last_slice, failed, env};
    pending_note(server, caller, &run->command, run->started, &end);
    if (scripting->exec.active) {
        text_append_bytes(&scripting->exec.stream, text_chars(&run->stream), run->stream.size);
        scripting->exec.streamed += run->streamed;
        clear_run(server);
        multi_go_on(server, caller, env);
        if (server_is_in_script(server)) return;
    } else {
        server_propagate(server, &run->stream, run->streamed, true, env);
        caller->write_offset = repl_offset(server->parts.repl);
        clear_run(server);
    }
    server_flush(server, caller, env);
    server_forget_if_gone(server, caller);
}

SimSpan server_continue_script(Server *server, NodeEnv *env)
{
    SIM_ASSERT(server_is_in_script(server));
    const Client *caller = server->scripting->run.caller;
    uint32_t errors = caller->reply.errors;
    server->extra_cost = 0;
    SimSpan span = scripting_slice(server, env);
    if (!server_is_in_script(server)) end_run(server, env, span, caller->reply.errors > errors);
    server->usage.work += span + server->extra_cost;
    return span + server->extra_cost;
}

void scripting_info(const Server *server, Text *out)
{
    const Scripting *scripting = server->scripting;
    uint32_t functions = 0;
    for (uint32_t i = 0; i < scripting->libraries.count; i++)
        functions += scripting->libraries.items[i].functions.count;
    text_append(out,
                "number_of_cached_scripts:%" PRIu32 "\r\nnumber_of_functions:%" PRIu32
                "\r\nnumber_of_libraries:%" PRIu32 "\r\n",
                scripting->cache.count, functions, scripting->libraries.count);
}

#define BUSY_TEXT(server, command)                                                                 \
    "BUSY " server " is busy running a script. You can only call " command                         \
    " KILL or SHUTDOWN NOSAVE."

const char *scripting_busy_text(const Server *server)
{
    bool is_eval = server->scripting->run.kind == SCRIPT_EVAL;
    if (rule_on(script_rules(server), RULE_REPLIES_OF_VALKEY))
        return is_eval ? BUSY_TEXT("Valkey", "SCRIPT") : BUSY_TEXT("Valkey", "FUNCTION");
    return is_eval ? BUSY_TEXT("Redis", "SCRIPT") : BUSY_TEXT("Redis", "FUNCTION");
}

/* SCRIPT KILL, FUNCTION KILL. */
void scripting_kill(Request *request, ScriptKind kind)
{
    Server *server = request->server;
    Run *run = &server->scripting->run;
    Reply *reply = &request->client->reply;
    if (!run->active) {
        reply_error(reply, "NOTBUSY No scripts in execution right now.");
    } else if (run->caller == server->primary) {
        reply_error(reply,
                    "UNKILLABLE The busy script was sent by a master instance in the context "
                    "of replication and cannot be killed.");
    } else if (run->written) {
        reply_error(reply,
                    "UNKILLABLE Sorry the script already executed write commands against the "
                    "dataset. You can either wait the script termination or kill the server "
                    "in a hard way using the SHUTDOWN NOSAVE command.");
    } else if (kind != run->kind) {
        reply_error(reply, "%s", scripting_busy_text(server));
    } else {
        server->parts.scripts->kill(scripting_state(server, run->kind));
        reply_status(reply, "OK");
    }
}

/* --- redis.call (scriptCall) --- */

bool script_call(Server *server, const Slice *words, uint32_t count, Slice *reply, ScriptCost *cost)
{
    Scripting *scripting = server->scripting;
    Run *run = &scripting->run;
    Client *client = scripting->client;
    SIM_ASSERT(run->active && scripting->env && count > 0);
    Request request = {.server = server,
                       .client = client,
                       .row = request_find_row(scripting->env, words, count),
                       .argv = words,
                       .argc = count,
                       .env = scripting->env,
                       .now_ms = run->now_ms};
    const char *against = script_refusal(&request);
    *cost = (ScriptCost){.steps = STEPS_OF(COST_COMMAND)};
    if (against) {
        reply_count_error(&client->reply, slice_of(*against == '-' ? against + 1 : "ERR "));
        *reply = slice_of(against);
        return false;
    }
    Text stream = {.mem = server->mem};
    uint32_t streamed = 0;
    client->asking = run->asking;
    client->readonly = run->readonly;
    text_clear(&client->reply.out);
    SimSpan before = server->extra_cost;
    const Work *work = keyspace_work(server->parts.keys);
    uint64_t bytes_before = work->long_bytes;
    request_run(&request, &stream, &streamed);
    *cost = (ScriptCost){STEPS_OF(server->extra_cost - before), work->long_bytes - bytes_before};
    server->extra_cost = before; /* it comes with the steps */
    if (run->targets & TO_REPLICAS) {
        text_append_bytes(&run->stream, text_chars(&stream), stream.size);
        run->streamed += streamed;
    }
    text_deinit(&stream);
    text_clear(&scripting->answer);
    text_append_bytes(&scripting->answer, text_chars(&client->reply.out), client->reply.out.size);
    text_clear(&client->reply.out);
    *reply = (Slice){text_chars(&scripting->answer), scripting->answer.size};
    return true;
}

void script_set_protocol(Server *server, uint8_t protocol)
{
    Client *client = server->scripting->client;
    client->protocol = client->reply.protocol = protocol;
}

uint8_t script_protocol(const Server *server)
{
    return server->scripting->client->protocol;
}

void script_set_replication(Server *server, uint32_t targets)
{
    server->scripting->run.targets = targets;
}

ScriptPermission script_permission(Server *server, const Slice *words, uint32_t count)
{
    const Scripting *scripting = server->scripting;
    uint32_t at;
    const CommandRow *row = request_find_row(scripting->env, words, count);
    if (!row) return SCRIPT_UNKNOWN_COMMAND;
    const AclUser *user = scripting->run.caller->user;
    if (newer_arity_ok(&scripting->rules, row, count))
        return acl_judge(user, row, words, count,
                         databases_current(server, server->scripting->client), &at,
                         server->mem) == ACL_OK
                   ? SCRIPT_ALLOWED
                   : SCRIPT_DENIED;
    if (rule_on(&scripting->rules, RULE_REPLIES_OF_REDIS)) return SCRIPT_WRONG_ARITY;
    return !user || acl_allows_command(user, row, words, count) ? SCRIPT_ALLOWED : SCRIPT_DENIED;
}

const Rules *script_rules(const Server *server)
{
    return &server->scripting->rules;
}

SimSpan script_elapsed(const Server *server)
{
    const Scripting *scripting = server->scripting;
    return scripting->env ? scripting->env->now - scripting->run.started : 0;
}
