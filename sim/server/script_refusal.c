/* script_refusal.c -- the errors with which each version refuses a command of a script (protocol.md §1.7, §13.9). */
#include "sim/config/rule.h"
#include "sim/server/scripting_inside.h"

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

const char *script_refusal_unknown(const Request *request)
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

const char *script_refusal_arity(const Request *request)
{
    return is_valkey(request) ? "Wrong number of args calling command from script"
                              : "Wrong number of args calling Redis command from script";
}

const char *script_refusal_noscript(const Request *request)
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

const char *script_refusal_acl(const Request *request, AclVerdict verdict)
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

const char *script_refusal_redirect(const Request *request, Redirect redirect)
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
