/* repair_checks.c -- what the script of a repair checks before and after each command (repair_script.h). */
#include "sim/analysis/diagnosis/repair_checks.h"

#include "sim/analysis/diagnosis/lists.h"

#include <string.h>

#define RANGES_SIZE_MAX 400 /* of the slots in a pattern; terminals limit the length of a line */

/* --- nodes --- */

NodeId checks_node_at(const RepairScript *script, HostId host)
{
    return facts_host(script->survey->facts, host)->node;
}

const char *checks_id_of(const RepairScript *script, NodeId node)
{
    return script->survey->facts->state.nodes.items[node].id;
}

/* The node whose ID ends the command. */
static NodeId operand_of(const RepairScript *script, const Action *action)
{
    const char *id = strrchr(action->line, ' ') + 1;
    NodeId node = 0;
    while (node < script->survey->node_count &&
           strncmp(checks_id_of(script, node), id, NODE_ID_SIZE) != 0)
        node++;
    return node < script->survey->node_count ? node : NODE_NONE;
}

bool checks_answers(const RepairScript *script, NodeId node)
{
    const Member *member = &script->survey->nodes[node];
    return member->runs || (!member->is_replaced && bitset_has(script->started, member->host));
}

static Text *wait_for_line(RepairScript *script, HostId host)
{
    Text *out = shell_call(&script->shell, SHELL_WAIT_FOR);
    text_append(out, "%s %s ", shell_use(&script->shell, SHELL_NODE_LISTS), HOST(script, host));
    return out;
}

static void wait_until_slotless(RepairScript *script, HostId observer, NodeId node)
{
    text_append(wait_for_line(script, observer), "'^%.8s.*connected *$'",
                checks_id_of(script, node));
}

/* The line is left open for an alternative to the command's success. */
static Text *begin_command(RepairScript *script, const Action *action)
{
    Text *out = shell_call(&script->shell, SHELL_WITH_OPTIONS);
    action_append_command(out, action, script->survey->facts);
    return out;
}

void checks_write_command(RepairScript *script, const Action *action)
{
    text_append(begin_command(script, action), " || abort_repair");
}

/* The command also fails if the node has taken this role by itself, which is as good. */
static void write_command_unless(RepairScript *script, const Action *action, const char *role)
{
    text_append(begin_command(script, action), " ||");
    text_append(shell_line(&script->shell), "  %s %s myself,%s || abort_repair",
                shell_use(&script->shell, SHELL_NODE_LISTS), HOST(script, action->host), role);
}

/* --- preconditions that several commands share --- */

/* It has the ID, the role and the slots that the diagnosis is based on. */
static void check_unchanged(RepairScript *script, HostId host)
{
    NodeId node = checks_node_at(script, host);
    if (node == NODE_NONE || bitset_has(script->identified, host)) return;
    const Member *member = &script->survey->nodes[node];
    if (!member->runs || !member->has_process) return;
    Text ranges = {0}, *out = shell_call(&script->shell, SHELL_CHECK_NODE);
    bitset_add(script->identified, host);
    text_append(out, "%s '^%.8s.*myself,%s", HOST(script, host), checks_id_of(script, node),
                member->is_primary ? "master" : "slave");
    if (member->primary != NODE_NONE)
        text_append(out, ".* %.8s", checks_id_of(script, member->primary));
    text_append_ranges(&ranges, facts_slots(script->survey->facts, member->slots), SLOT_COUNT, ' ');
    if (member->is_primary && ranges.size <= RANGES_SIZE_MAX)
        text_append(out, ".*connected%s%s( \\[|$)", ranges.size > 0 ? " " : "",
                    text_chars(&ranges));
    text_append(out, "'");
    text_deinit(&ranges);
}

void checks_identify(RepairScript *script, HostId host)
{
    if (checks_node_at(script, host) == NODE_NONE || bitset_has(script->identified, host)) return;
    bitset_add(script->identified, host);
    text_append(wait_for_line(script, host), "'^%.8s.*myself'",
                checks_id_of(script, checks_node_at(script, host)));
}

void checks_confirm_down(RepairScript *script, NodeId node, HostId observer)
{
    const Survey *survey = script->survey;
    const Belief *belief = state_belief(&survey->facts->state, observer, node);
    const Lists *lists = survey->facts->lists;
    bool is_replaced = lists ? lists->nodes[node].is_replaced : survey->nodes[node].is_replaced;
    if (checks_answers(script, node) || is_replaced || bitset_has(script->found_down, node)) return;
    bitset_add(script->found_down, node);
    if (survey_state(survey, node)->addr != ADDR_NONE) {
        text_append(shell_call(&script->shell, SHELL_CHECK_DOWN), "%s", AT(script, node));
    } else if (belief->known) {
        text_append(shell_line(&script->shell),
                    "old=$(%s %s CLUSTER NODES | sed -n 's/^%.8s[^ ]* \\([^@ ]*\\).*/\\1/p')",
                    shell_use(&script->shell, SHELL_QUERY_NODE), HOST(script, observer),
                    checks_id_of(script, node));
        text_append(shell_line(&script->shell),
                    "case $old in \"\") abort_repair ;; :*) ;; *) %s \"$old\" ;; esac",
                    shell_use(&script->shell, SHELL_CHECK_DOWN));
    }
}

static void check_copy(RepairScript *script, NodeId kept, NodeId erased)
{
    text_append(shell_call(&script->shell, SHELL_CHECK_COPY), "%s %s", AT(script, kept),
                AT(script, erased));
}

Text *checks_ask_if_none(RepairScript *script, ShellFunction function, HostId host,
                         const char *arguments)
{
    text_append(shell_line(&script->shell), "keys=$(%s %s %s) || abort_repair",
                shell_use(&script->shell, function), HOST(script, host), arguments);
    text_append(shell_line(&script->shell), "[ \"$keys\" -gt 0 ] || %s ",
                shell_use(&script->shell, SHELL_ASK_OPERATOR));
    return &script->shell.body;
}

/* --- roles and membership --- */

/* Every other node of the shard will replace its keys with those of the replica (protocol.md §6.10). */
static void check_shard(RepairScript *script, HostId host, NodeId primary)
{
    NodeId replica = checks_node_at(script, host);
    checks_confirm_down(script, primary, host);
    if (checks_answers(script, primary)) check_copy(script, replica, primary);
    for (EACH_REPLICA(other, script->survey, primary)) {
        checks_confirm_down(script, other, host);
        if (other != replica && checks_answers(script, other)) check_copy(script, replica, other);
    }
    text_append(checks_ask_if_none(script, SHELL_QUERY_NODE, host, "DBSIZE"),
                "'%s is empty, so its shard will lose all keys'", HOST(script, host));
}

/* One promotion can restore the majority, which then elects the replicas of other shards. */
static void write_failover(RepairScript *script, const Action *action)
{
    NodeId primary = script->survey->nodes[checks_node_at(script, action->host)].primary;
    bool may_be_elected = script->has_promoted && primary != NODE_NONE;
    script->has_promoted = true;
    if (primary != NODE_NONE) check_shard(script, action->host, primary);
    if (!may_be_elected) {
        checks_write_command(script, action);
        text_append(wait_for_line(script, action->host), "myself,master");
        return;
    }
    text_append(shell_line(&script->shell), "if %s %s 'myself,slave.* %.8s'; then",
                shell_use(&script->shell, SHELL_NODE_LISTS), HOST(script, action->host),
                checks_id_of(script, primary));
    script->shell.depth++;
    write_command_unless(script, action, "master");
    script->shell.depth--;
    text_append(shell_line(&script->shell), "fi");
    wait_until_slotless(script, action->host, primary);
}

/* A primary refuses REPLICATE unless it is empty, but a replica discards its keys. */
static void check_replicate(RepairScript *script, const Action *action)
{
    NodeId node = checks_node_at(script, action->host), primary = operand_of(script, action);
    if (primary == NODE_NONE) return;
    text_append(wait_for_line(script, action->host), "'^%.8s.* master'",
                checks_id_of(script, primary));
    if (!script->survey->nodes[node].is_primary) check_copy(script, primary, node);
}

/* The same holds for RESET. */
static void check_reset(RepairScript *script, const Action *action)
{
    NodeId node = checks_node_at(script, action->host),
           primary = script->survey->nodes[node].primary;
    if (script->survey->nodes[node].is_primary) return;
    if (primary != NODE_NONE && checks_answers(script, primary)) check_copy(script, primary, node);
    else
        text_append(shell_call(&script->shell, SHELL_ASK_OPERATOR),
                    "'%s will lose its keys, of which it may have the only copy'",
                    AT(script, node));
}

static void check_forget(RepairScript *script, const Remedy *remedy, const Action *action)
{
    NodeId node = operand_of(script, action);
    if (node == NODE_NONE || node == script->forgotten) return;
    script->forgotten = node;
    checks_confirm_down(script, node, action->host);
    /* An outdated table can keep slots at a node that owns none. */
    bool is_outdated =
        script->survey->nodes[node].owned == 0 &&
        state_belief(&script->survey->facts->state, action->host, node)->slots != SLOTS_EMPTY;
    if (remedy->harm != HARM_ABANDON_DATA && !is_outdated)
        wait_until_slotless(script, action->host, node);
}

/* --- the interface --- */

/* FORGET names its node by ID, so it does nothing in another cluster. */
static bool needs_identity(const Action *action)
{
    return action_calls_redis(action) && !action_sends(action, "CLUSTER FORGET") &&
           !action_sends(action, "SCRIPT KILL") && !action_sends(action, "CLIENT UNPAUSE");
}

static bool has_peer(const Action *action)
{
    return action->kind == ACTION_MIGRATE_KEYS || action->kind == ACTION_ADD_REPLICA ||
           action_sends(action, "CLUSTER MEET");
}

/* Returns false at a step that repairs the network: later nodes may be unreachable until then. */
static bool check_all_unchanged(RepairScript *script)
{
    const Remedies *remedies = &script->plan->remedies;
    for (uint32_t i = 0; i < remedies->count; i++) {
        for (uint32_t k = 0; k < remedies->items[i].actions.count; k++) {
            const Action *action = &remedies->items[i].actions.items[k];
            if (action->kind == ACTION_HEAL) return false;
            if (needs_identity(action)) check_unchanged(script, action->host);
            if (has_peer(action)) check_unchanged(script, action->other);
        }
    }
    return true;
}

/* Keys are compared before any step, because a replica copies its primary as soon as it reaches it. */
void checks_write_start(RepairScript *script)
{
    const Survey *survey = script->survey;
    ShellFunction compare = check_all_unchanged(script) ? SHELL_CHECK_COPY : SHELL_CHECK_CUT_COPY;
    for (EACH_NODE(node, &survey->members)) {
        if (plan_reconnects(script->plan, survey, node))
            text_append(shell_call(&script->shell, compare), "%s %s",
                        AT(script, survey->nodes[node].primary), AT(script, node));
    }
}

void checks_write_action(RepairScript *script, const Remedy *remedy, const Action *action)
{
    if (needs_identity(action)) checks_identify(script, action->host);
    if (has_peer(action)) checks_identify(script, action->other);
    slot_checks_write_assignment(script, remedy, action);
    if (action_sends(action, "CLUSTER REPLICATE")) check_replicate(script, action);
    if (action_sends(action, "CLUSTER RESET")) check_reset(script, action);
    if (action_sends(action, "CLUSTER FORGET")) check_forget(script, remedy, action);
    if (action->kind == ACTION_MIGRATE_KEYS || action_sends(action, "CLUSTER SETSLOT"))
        slot_checks_write_open(script, remedy, action);

    if (action->kind == ACTION_MIGRATE_KEYS) slot_checks_write_move(script, action);
    else if (action->kind == ACTION_FIX_COVERAGE) slot_checks_write_fix(script, action);
    else if (action_sends(action, "CLUSTER FAILOVER")) write_failover(script, action);
    /* A source that gives away its last slot becomes a replica. */
    else if (action->is_handover && action->host == action->other)
        write_command_unless(script, action, "slave");
    else checks_write_command(script, action);
}
