/* script_refusal.c -- which commands of a script each version refuses, and how (protocol.md §1.7, §13.9). */
#include "sim/config/rule.h"
#include "sim/server/allow_list.h"
#include "sim/server/scripting/scripting_internal.h"

static bool is_valkey(const Request *request)
{
    return rule_on(request->env->rules, RULE_REPLIES_OF_VALKEY);
}

static Text *empty_answer(const Request *request)
{
    Text *answer = &request->server->scripting->answer;
    text_clear(answer);
    return answer;
}

static const char *naming_command(const Request *request, const char *before, const char *after)
{
    Text *answer = empty_answer(request);
    text_append(answer, "%s '%s' %s", before, request->row->name, after);
    return text_chars(answer);
}

static const char *unknown_error(const Request *request)
{
    if (!is_valkey(request)) return "Unknown Redis command called from script";
    if (request->argc < 2 || !newer_find(request->env->rules, request->argv[0]))
        return "Unknown command called from script";
    Reply reply = {.out = {.mem = request->server->mem}, .protocol = 2};
    Text *answer = empty_answer(request);
    reply_unknown_subcommand(&reply, request->argv[1], request->argv[0]);
    text_append(answer, "%s", text_chars(&reply.out));
    reply_deinit(&reply);
    return text_chars(answer);
}

static const char *arity_error(const Request *request)
{
    return is_valkey(request) ? "Wrong number of args calling command from script"
                              : "Wrong number of args calling Redis command from script";
}

static const char *noscript_error(const Request *request)
{
    return is_valkey(request) ? "This Valkey command is not allowed from script"
                              : "This Redis command is not allowed from script";
}

static const char *acl_refusal_of_7_0(AclVerdict verdict)
{
    if (verdict == ACL_KEY)
        return "The user executing the script can't access at least one of the keys mentioned in "
               "the command arguments";
    if (verdict == ACL_CHANNEL)
        return "The user executing the script can't publish to the channel mentioned in the "
               "command";
    return "The user executing the script can't run this command or subcommand";
}

static const char *acl_error(const Request *request, AclVerdict verdict)
{
    if (!rule_on(request->env->rules, RULE_NEWER_SCRIPTS)) return acl_refusal_of_7_0(verdict);
    Text *answer = empty_answer(request);
    text_append(answer, "ACL failure in script: ");
    acl_append_denial(answer, scripting_caller(request->server)->user, request->row, verdict, NULL);
    return text_chars(answer);
}

static const char *redirect_of_valkey(const Request *request, Redirect redirect)
{
    if (redirect == REDIRECT_DOWN_READS)
        return naming_command(request, "Can not execute a write command",
                              "while the cluster is down and readonly");
    if (redirect == REDIRECT_DOWN)
        return naming_command(request, "Can not execute a command", "while the cluster is down");
    return "Attempted to access a non local key in a cluster node";
}

static const char *redirect_error(const Request *request, Redirect redirect)
{
    bool is_specific = rule_on(request->env->rules, RULE_NEWER_SCRIPTS);
    if (is_valkey(request)) return redirect_of_valkey(request, redirect);
    if (redirect == REDIRECT_DOWN_READS)
        return "Script attempted to execute a write command while the cluster is down and readonly";
    if (redirect == REDIRECT_DOWN)
        return "Script attempted to execute a command while the cluster is down";
    if (is_specific && redirect == REDIRECT_CROSSSLOT)
        return naming_command(
            request, "Command",
            "in script attempted to access keys that don't hash to the same slot");
    if (is_specific && redirect == REDIRECT_TRYAGAIN)
        return naming_command(
            request, "Unable to execute command",
            "in script because undeclared keys were accessed during rehashing of the slot");
    if (is_specific && redirect == REDIRECT_NOT_SERVED)
        return "Script attempted to access a slot not served";
    return "Script attempted to access a non local key in a cluster node";
}

/* --- the checks --- */

typedef struct Call {
    Request *request;
    Server *server;
    Run *run;
    uint32_t flags;
    bool is_from_primary;
    /* This is the script's first write. Only that one is refused for OOM, MISCONF, READONLY or too few replicas. */
    bool is_first_write;
    int32_t slot; /* the slot of the command's keys; -1 if the command was not routed */
} Call;

typedef const char *CallCheck(Call *call);

static const char *check_acl(Call *call)
{
    Request *request = call->request;
    Server *server = call->server;
    uint32_t at;
    if (call->is_from_primary) return NULL;
    AclVerdict verdict =
        acl_judge(call->run->caller->user, request->row, request->argv, request->argc,
                  databases_current(server, server->scripting->client), &at, server->mem);
    if (verdict == ACL_OK) return NULL;
    acl_log_denied(request, verdict, request->argv[at]);
    return acl_error(request, verdict);
}

/* Simplified: MIGRATE is also refused, because it would have to suspend the script while it waits. */
static const char *check_noscript(Call *call)
{
    bool is_refused = call->flags & CF_NOSCRIPT || command_is(call->request->row, COMMAND_MIGRATE);
    return is_refused ? noscript_error(call->request) : NULL;
}

static const char *check_stale(Call *call)
{
    if (call->flags & CF_STALE || !scripting_is_stale(call->server)) return NULL;
    return "Can not execute the command on a stale replica";
}

static const char *check_read_only(Call *call)
{
    if (!call->run->read_only || !(call->flags & (CF_WRITE | CF_MAY_REPLICATE))) return NULL;
    return "Write commands are not allowed from read-only scripts.";
}

static const char *check_role(Call *call)
{
    if (!call->is_first_write || call->is_from_primary || !server_is_readonly(call->server))
        return NULL;
    return "-READONLY You can't write against a read only replica.";
}

static const char *check_disk(Call *call)
{
    return call->is_first_write && !call->is_from_primary ? diskerror_misconf(call->server) : NULL;
}

static const char *check_memory(Call *call)
{
    if (!call->is_first_write || call->is_from_primary) return NULL;
    if (call->run->flags & SCRIPT_ALLOW_OOM) return NULL;
    if (!call->server->is_full || !(call->flags & CF_DENYOOM)) return NULL;
    return "-OOM command not allowed when used memory > 'maxmemory'.";
}

static const char *check_replicas(Call *call)
{
    if (!call->is_first_write || !repl_lacks_replicas(call->server->parts.repl)) return NULL;
    return "-NOREPLICAS Not enough good replicas to write.";
}

/* Marks the script as having written, which holds even if a later check refuses this write command. */
static const char *mark_written(Call *call)
{
    call->run->written |= call->is_first_write;
    return NULL;
}

/* Routes the command like that of a client, with the ASKING and READONLY flags of the script's caller. */
static const char *check_owner(Call *call)
{
    const Request *request = call->request;
    Server *server = call->server;
    if (call->is_from_primary || !server_in_cluster(server)) return NULL;
    RedirectCommand command = {.row = request->row, .argv = request->argv, .argc = request->argc};
    RedirectQuery query = {.commands = &command,
                           .count = 1,
                           .asking = call->run->asking,
                           .readonly = call->run->readonly,
                           .has_databases = rule_on(request->env->rules, RULE_CLUSTER_DATABASES)};
    RedirectAnswer answer =
        redirect_decide(server->parts.node, server_keys(server, request->client), call->run->now_ms,
                        &query, server->mem);
    call->slot = answer.slot;
    if (answer.what == REDIRECT_LOCAL) return NULL;
    allow_list_count(request, answer.what);
    return redirect_error(request, answer.what);
}

/* Refuses keys outside the slot of the script's first key, unless the script has no "#!" line or allows that. */
static const char *check_same_slot(Call *call)
{
    const Request *request = call->request;
    Run *run = call->run;
    if (call->slot < 0 || run->flags & (SCRIPT_COMPAT | SCRIPT_CROSS_SLOT)) return NULL;
    KeyPositions keys = {0};
    command_keys(request->row, request->argv, request->argc, &keys, call->server->mem);
    bool has_keys = keys.count > 0;
    array_deinit(call->server->mem, &keys);
    if (has_keys && run->slot < 0) run->slot = call->slot;
    if (!has_keys || run->slot == call->slot) return NULL;
    return "Script attempted to access keys that do not hash to the same slot";
}

const char *script_refusal(Request *request)
{
    static CallCheck *const of_redis[] = {
        check_noscript, check_stale,  check_acl,    check_read_only, check_role,      check_disk,
        check_replicas, check_memory, mark_written, check_owner,     check_same_slot, NULL};
    static CallCheck *const of_valkey[] = {
        check_noscript, check_memory, check_acl,    check_owner, check_read_only, check_replicas,
        check_disk,     check_role,   mark_written, check_stale, check_same_slot, NULL};
    if (!request->row) return unknown_error(request);
    if (allow_list_refuses(request)) return "-" ALLOW_LIST_ERROR;
    if (!newer_arity_ok(request->env->rules, request->row, request->argc))
        return arity_error(request);
    Server *server = request->server;
    Run *run = &server->scripting->run;
    uint32_t flags = scripting_command_flags(request);
    Call call = {.request = request,
                 .server = server,
                 .run = run,
                 .flags = flags,
                 .is_from_primary = run->caller == server->primary,
                 .is_first_write = flags & CF_WRITE && !run->written,
                 .slot = -1};
    for (CallCheck *const *check = is_valkey(request) ? of_valkey : of_redis; *check; check++) {
        const char *error = (*check)(&call);
        if (error) return error;
    }
    return NULL;
}
