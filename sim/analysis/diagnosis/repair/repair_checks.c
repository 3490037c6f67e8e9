/* repair_checks.c -- This file writes the checks that a repair's shell script runs before and after each command. */
#include "sim/analysis/diagnosis/repair/repair_script.h"

#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/base/text/quote.h"

#include <inttypes.h>
#include <string.h>

/* The longest text of slot ranges in a pattern of the shell script, because terminals limit the length of pasted
 * lines. */
#define RANGES_SIZE_MAX 400

/* --- nodes --- */

void checks_append_sentence(Text *out, const char *sentence)
{
    Text plain = {0};
    for (const char *at = sentence; *at != '\0'; at++) {
        if (*at != '*' && *at != '`' && strcmp(at, ".") != 0) text_append_bytes(&plain, at, 1);
    }
    quote_shell_keeping(out, slice_of(text_chars(&plain)), NAME_MARK);
    text_deinit(&plain);
}

static Text *wait_for_line(RepairScript *script, HostId host)
{
    Text *out = shell_call(&script->shell, "wait_for");
    text_append(out, "node_lists %s ", HOST(script, host));
    return out;
}

/* Writes the action's command to the shell script, echoed unless it has a password. The caller appends "|| ...". */
static Text *begin_command(RepairScript *script, const Action *action)
{
    Text *out = shell_call(&script->shell,
                           action->kind == ACTION_SET_MASTERAUTH ? "with_options" : "show_command");
    action_append_command(out, action, script->survey->input);
    return out;
}

void checks_write_command(RepairScript *script, const Action *action)
{
    text_append(begin_command(script, action), " || abort_repair");
}

/* --- before the first step --- */

/* Writes a check that the node still has the ID, the role and the slots on which the diagnosis is based. */
static void check_unchanged(RepairScript *script, HostId host)
{
    NodeId node = script_node_at(script, host);
    if (node == NODE_NONE || bitset_has(script->identified, host)) return;
    const Member *member = &script->survey->nodes[node];
    if (!member->runs || !member->has_process) return;
    Text ranges = {0}, *out = shell_call(&script->shell, "check_node");
    bitset_add(script->identified, host);
    text_append(out, "%s '^%.8s.*myself,%s", HOST(script, host), script_id_of(script, node),
                member->is_primary ? "master" : "slave");
    if (member->primary != NODE_NONE)
        text_append(out, ".* %.8s", script_id_of(script, member->primary));
    text_append_ranges(&ranges, input_slots(script->survey->input, member->slots), SLOT_COUNT, ' ');
    if (member->is_primary && ranges.size <= RANGES_SIZE_MAX)
        text_append(out, ".*connected%s%s( \\[|$)", ranges.size > 0 ? " " : "",
                    text_chars(&ranges));
    text_append(out, "'");
    text_deinit(&ranges);
}

void checks_identify(RepairScript *script, HostId host)
{
    if (script_node_at(script, host) == NODE_NONE || bitset_has(script->identified, host)) return;
    bitset_add(script->identified, host);
    text_append(wait_for_line(script, host), "'^%.8s.*myself'",
                script_id_of(script, script_node_at(script, host)));
}

static void confirm_down(RepairScript *script, NodeId node, HostId observer)
{
    const Survey *survey = script->survey;
    const Belief *belief = state_belief(&survey->input->state, observer, node);
    const Lists *lists = survey->input->lists;
    bool is_replaced = lists ? lists->nodes[node].is_replaced : survey->nodes[node].is_replaced;
    if (script_reaches(script, node) || is_replaced || bitset_has(script->found_down, node)) return;
    bitset_add(script->found_down, node);
    if (survey_state(survey, node)->addr != ADDR_NONE) {
        text_append(shell_call(&script->shell, "check_down"), "%s", AT(script, node));
    } else if (belief->known) {
        text_append(
            shell_line(&script->shell),
            "old=$(query_node %s CLUSTER NODES | sed -n 's/^%.8s[^ ]* \\([^@ ]*\\).*/\\1/p')",
            HOST(script, observer), script_id_of(script, node));
        text_append(shell_line(&script->shell),
                    "case $old in \"\") abort_repair ;; :*) ;; *) check_down \"$old\" ;; esac");
    }
}

/* A shard that did not answer may only be cut off from the nodes that reported it. */
static void confirm_shard_down(RepairScript *script, NodeId primary, HostId observer)
{
    if (primary == NODE_NONE) return;
    confirm_down(script, primary, observer);
    for (EACH_REPLICA(other, script->survey, primary)) confirm_down(script, other, observer);
}

/* Writes checks that the nodes which the action replaces or forgets do not answer. */
static void confirm_absent(RepairScript *script, const Action *action)
{
    const Survey *survey = script->survey;
    uint64_t slots[SLOT_WORDS] = {0};
    NodeId operand =
        action_sends(action, "CLUSTER FORGET") ? overwrites_operand(survey, action) : NODE_NONE;
    if (operand != NODE_NONE) confirm_down(script, operand, action->host);
    if (action->is_for_successor) confirm_down(script, action->former, action->host);
    if (action_sends(action, "CLUSTER FAILOVER"))
        confirm_shard_down(script, survey->nodes[script_node_at(script, action->host)].primary,
                           action->host);
    action_add_assigned(action, slots);
    for (EACH_SLOT(slot, slots)) {
        NodeId owner = survey->owner[slot];
        if (owner != NODE_NONE && !script_reaches(script, owner))
            confirm_shard_down(script, owner, action->host);
    }
}

/* Returns whether the script must verify the ID of the node that gets this action, in case the address now belongs to
 * another cluster. FORGET needs no check: it names a node by ID, so it does nothing there. */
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

/* Checks that each running node whose copy others will take still has at least half of its keys. */
static void check_kept_copies(RepairScript *script)
{
    const Survey *survey = script->survey;
    Overwrites overwrites = overwrites_of_plan(script->plan, survey);
    NodeId last = NODE_NONE;
    for (EACH_ITEM(Overwrite, overwrite, &overwrites)) {
        NodeId kept = overwrite->copies.kept;
        uint64_t keys;
        if (kept == last || !survey->nodes[kept].runs || !shard_copy_keys(survey, kept, &keys) ||
            keys == 0)
            continue;
        text_append(shell_call(&script->shell, "check_has_keys"), "%s %" PRIu64, AT(script, kept),
                    keys);
        last = kept;
    }
    array_deinit(NULL, &overwrites);
}

/* The nodes of the steps after a repair of the network may be unreachable until then, so those steps identify them. */
void checks_write_nodes(RepairScript *script)
{
    bool is_reachable = true;
    for (EACH_REMEDY(remedy, script->plan)) {
        for (EACH_ACTION(action, remedy)) {
            is_reachable &= action->kind != ACTION_HEAL;
            if (is_reachable && needs_identity(action)) check_unchanged(script, action->host);
            if (is_reachable && has_peer(action)) check_unchanged(script, action->other);
            if (action_brings_back(action)) bitset_add(script->started, action->host);
            confirm_absent(script, action);
        }
    }
    memset(script->started, 0, sizeof(script->started));
    if (is_reachable) check_kept_copies(script);
}

bool checks_write_proofs(RepairScript *script, const Remedy *remedy)
{
    uint32_t size = script->shell.body.size;
    bool assigns = false;
    if (remedy->actions.items[0].slot_step != SLOT_STEP_NONE)
        slot_loops_write_checks(script, remedy);
    for (EACH_ACTION(action, remedy)) {
        Proof proof = action_proof(action, script->survey);
        const char *limit = proof == PROOF_HIGHER_LIMIT ? strrchr(action->line, ' ') + 1 : "0";
        assigns |= proof == PROOF_EMPTY_SLOTS;
        if (strcmp(limit, "0") != 0) /* in megabytes; 0 removes the limit */
            text_append(shell_call(&script->shell, "check_limit"), "%s %.*s",
                        HOST(script, action->host), (int)strspn(limit, "0123456789"), limit);
        NodeId newcomer = action_newcomer(action, script->survey);
        if (proof != PROOF_EMPTY_NODE || bitset_has(script->found_empty, newcomer)) continue;
        bitset_add(script->found_empty, newcomer);
        text_append(shell_call(&script->shell, "check_empty"), "%s", AT(script, newcomer));
    }
    if (assigns) slot_checks_write_assignment(script, remedy);
    slot_checks_write_returns(script, remedy);
    return script->shell.body.size > size;
}

/* --- the steps --- */

/* Appends the shell command that succeeds if the observer's last ping to the node has been answered. */
static void append_link_test(RepairScript *script, HostId observer, NodeId node)
{
    text_append(&script->shell.body, "node_lists %s '^%.8s[^ ]* [^ ]* [^ ]* [^ ]* 0 .* connected'",
                HOST(script, observer), script_id_of(script, node));
}

/* Appends a test of one link that the network fault cuts. Returns false if it cuts none between running nodes. */
static bool append_heal_test(RepairScript *script, const Action *action)
{
    const Survey *survey = script->survey;
    for (EACH_ITEM(NetRuleState, rule, &survey->input->state.rules)) {
        if (!action_heals(action, rule) || (rule->port == PORT_ANY && !rule_cuts(rule))) continue;
        for (EACH_NODE(from, &survey->members)) {
            if (!survey->nodes[from].runs || !bitset_has(rule->from, survey->nodes[from].host))
                continue;
            for (EACH_NODE(to, &survey->members)) {
                if (to == from || !survey->nodes[to].runs ||
                    !bitset_has(rule->to, survey->nodes[to].host) ||
                    !survey_belief(survey, from, to)->known)
                    continue;
                append_link_test(script, survey->nodes[from].host, to);
                return true;
            }
        }
    }
    return false;
}

/* Runs a command of the operating system, or tells the operator what to do. It waits for the effect, and never asks
 * whether the step is done, so that a yes only ever accepts a risk. */
static void write_outside_redis(RepairScript *script, const Action *action)
{
    Shell *shell = &script->shell;
    Text command = {0};
    action_append_command(&command, action, script->survey->input);
    bool is_manual = text_chars(&command)[0] == '#';
    NodeId node = action_brings_back(action) ? script_node_at(script, action->host) : NODE_NONE;
    if (is_manual)
        quote_shell_keeping(shell_call(shell, "instruct_operator"), slice_of(command.chars + 2),
                            NAME_MARK);
    else text_append(shell_line(shell), "%s || abort_repair", text_chars(&command));
    text_deinit(&command);
    if (node != NODE_NONE && survey_state(script->survey, node)->addr != ADDR_NONE) {
        Text *out = shell_call(shell, "await_step");
        text_append(out, "node_is_back %s '^%.8s.*myself'", AT(script, node),
                    script_id_of(script, node));
        bitset_add(script->started, action->host);
        bitset_add(script->identified, action->host);
    } else if (is_manual && action->kind != ACTION_FREE_DISK) { /* BGSAVE shows its effect */
        shell_call(shell, "await_step");
        script->is_impossible |= action->kind != ACTION_HEAL || !append_heal_test(script, action);
    }
}

static void wait_until_slotless(RepairScript *script, HostId observer, NodeId node)
{
    text_append(wait_for_line(script, observer), "'^%.8s.*connected *$'",
                script_id_of(script, node));
}

/* An earlier promotion can restore the majority, which may then elect a replica of this shard by itself. */
static void write_failover(RepairScript *script, const Action *action)
{
    Shell *shell = &script->shell;
    NodeId primary = script->survey->nodes[script_node_at(script, action->host)].primary;
    bool may_be_elected = script->has_promoted && primary != NODE_NONE;
    script->has_promoted = script->has_changed_owners = true;
    if (!may_be_elected) {
        checks_write_command(script, action);
        text_append(wait_for_line(script, action->host), "myself,master");
        return;
    }
    text_append(shell_line(shell), "if node_lists %s 'myself,slave.* %.8s'; then",
                HOST(script, action->host), script_id_of(script, primary));
    shell->depth++;
    text_append(begin_command(script, action), " || node_lists %s myself,master || abort_repair",
                HOST(script, action->host));
    shell->depth--;
    text_append(shell_line(shell), "else echo '  The cluster has already elected a replica'; fi");
    wait_until_slotless(script, action->host, primary);
}

/* REPLICATE needs a primary that the node knows. FORGET waits until the node's slots have another owner, unless an
 * outdated table would list them forever. */
static void wait_for_operand(RepairScript *script, const Action *action)
{
    const Survey *survey = script->survey;
    bool replicates = action_sends(action, "CLUSTER REPLICATE");
    NodeId node = replicates || action_sends(action, "CLUSTER FORGET")
                      ? overwrites_operand(survey, action)
                      : NODE_NONE;
    if (node == NODE_NONE) return;
    if (replicates)
        text_append(wait_for_line(script, action->host), "'^%.8s.* master'",
                    script_id_of(script, node));
    else if (script->has_promoted && survey->nodes[node].owned > 0)
        wait_until_slotless(script, action->host, node);
}

/* Only old releases of Redis need DELSLOTS at a replica, and Valkey refuses it. The input may not show the release. */
static void write_unassignment(RepairScript *script, const Action *action)
{
    text_append(shell_line(&script->shell), "if keeps_claiming_bit %s; then",
                HOST(script, action->host));
    script->shell.depth++;
    checks_write_command(script, action);
    script->shell.depth--;
    text_append(shell_line(&script->shell), "fi");
}

void checks_write_action(RepairScript *script, const Action *action)
{
    if (needs_identity(action)) checks_identify(script, action->host);
    if (has_peer(action)) checks_identify(script, action->other);
    if (action_proof(action, script->survey) == PROOF_EMPTY_SLOTS)
        script->has_changed_owners = script->has_assigned = true;
    wait_for_operand(script, action);
    if (action_sends(action, "CLUSTER FAILOVER")) write_failover(script, action);
    else if (action->kind == ACTION_FIX_COVERAGE) slot_checks_write_fix(script, action);
    else if (action->clears_claiming_bit) write_unassignment(script, action);
    else if (action_calls_redis(action)) checks_write_command(script, action);
    else write_outside_redis(script, action);
}

/* --- the result --- */

/* Waits for an effect that the reply to the command does not prove. */
static void check_effect(RepairScript *script, const Action *action)
{
    const Survey *survey = script->survey;
    HostId witness = survey->witness == NODE_NONE ? HOST_NONE : survey->nodes[survey->witness].host;
    bool announces = action_sends(action, "CONFIG SET cluster-announce-ip");
    bool joins = action_sends(action, "CLUSTER MEET") || action->kind == ACTION_ADD_REPLICA;
    if (action_sends(action, "BGSAVE")) {
        Text *out = shell_call(&script->shell, "await_step");
        text_append(out, "node_has_saved %s", HOST(script, action->host));
    } else if (joins || (announces && witness != HOST_NONE && witness != action->host)) {
        shell_call(&script->shell, "wait_for");
        append_link_test(script, joins ? action->host : witness,
                         script_node_at(script, joins ? action->other : action->host));
    }
}

/* Checks that each primary that the plan has brought back has at least half of the keys that its replica had. */
static void check_returned_primaries(RepairScript *script)
{
    const Survey *survey = script->survey;
    Overwrites overwrites = overwrites_of_plan(script->plan, survey);
    NodeId last = NODE_NONE;
    for (EACH_ITEM(Overwrite, overwrite, &overwrites)) {
        NodeId primary = overwrite->copies.kept;
        uint64_t keys;
        if (primary == last || survey->nodes[primary].runs || !script_reaches(script, primary) ||
            !shard_copy_keys(survey, overwrite->copies.erased, &keys) || keys == 0)
            continue;
        Text *out = shell_call(&script->shell, "node_lists");
        text_append(out, "%s myself,slave || check_has_keys %s %" PRIu64, AT(script, primary),
                    AT(script, primary), keys);
        last = primary;
    }
    array_deinit(NULL, &overwrites);
}

/* The final search finds the keys that the old primary of a promoted Redis replica had migrated, which no open slot
 * reveals. It is skipped if slots stay uncovered, as their keys would be found too. */
void checks_write_result(RepairScript *script)
{
    Shell *shell = &script->shell;
    uint64_t serving[BITSET_WORDS_HOSTS] = {0};
    text_append(shell_line(shell), "echo 'Checking the result'");
    for (EACH_REMEDY(remedy, script->plan)) {
        for (EACH_ACTION(action, remedy)) {
            check_effect(script, action);
            if (action->kind == ACTION_POWER_OFF || action_sends(action, "CLUSTER RESET"))
                bitset_remove(serving, action->host);
            else if (action->host != HOST_NONE) bitset_add(serving, action->host);
        }
    }
    for (EACH_NODE(node, &script->survey->members)) {
        if (script->plan->leaves_outage || !script_reaches(script, node) ||
            !bitset_has(serving, script->survey->nodes[node].host))
            continue;
        text_append(shell_call(shell, "check_serves"), "%s", AT(script, node));
    }
    check_returned_primaries(script);
    if (!script->has_changed_owners ||
        (script->survey->assigned < SLOT_COUNT && !script->has_assigned))
        return;
    slot_checks_call_for_primaries(script, "find_strays");
    text_append(shell_line(shell), "check_readable");
}
