/* repair_checks.c -- This file writes the checks that a repair's shell script runs before and after each command. */
#include "sim/analysis/diagnosis/repair/repair_checks.h"

#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/base/text/quote.h"

#include <string.h>

/* The longest text of slot ranges in a pattern of the shell script, because terminals limit the length of pasted
 * lines. */
#define RANGES_SIZE_MAX 400

/* --- nodes --- */

NodeId checks_node_at(const RepairScript *script, HostId host)
{
    return input_host(script->survey->input, host)->node;
}

const char *checks_id_of(const RepairScript *script, NodeId node)
{
    return script->survey->input->state.nodes.items[node].id;
}

bool checks_answers(const RepairScript *script, NodeId node)
{
    const Member *member = &script->survey->nodes[node];
    return member->runs || (!member->is_replaced && bitset_has(script->started, member->host));
}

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
    Text *out = shell_call(&script->shell, SHELL_WAIT_FOR);
    text_append(out, "%s %s ", shell_use(&script->shell, SHELL_NODE_LISTS), HOST(script, host));
    return out;
}

static void wait_until_slotless(RepairScript *script, HostId observer, NodeId node)
{
    text_append(wait_for_line(script, observer), "'^%.8s.*connected *$'",
                checks_id_of(script, node));
}

/* Writes the action's command to the shell script, echoed unless it has a password. The caller appends "|| ...". */
static Text *begin_command(RepairScript *script, const Action *action)
{
    Text *out =
        shell_call(&script->shell,
                   action->kind == ACTION_SET_MASTERAUTH ? SHELL_WITH_OPTIONS : SHELL_SHOW_COMMAND);
    action_append_command(out, action, script->survey->input);
    return out;
}

void checks_write_command(RepairScript *script, const Action *action)
{
    text_append(begin_command(script, action), " || abort_repair");
}

void checks_write_command_unless(RepairScript *script, const Action *action, const char *role)
{
    text_append(begin_command(script, action), " ||");
    text_append(shell_line(&script->shell), "  %s %s myself,%s || abort_repair",
                shell_use(&script->shell, SHELL_NODE_LISTS), HOST(script, action->host), role);
}

/* --- preconditions that several commands share --- */

static void announce_checks(RepairScript *script)
{
    if (script->shell.body.size == 0)
        text_append(shell_line(&script->shell), "echo 'Checking the nodes before any change'");
}

/* Writes a check that the node still has the ID, the role and the slots on which the diagnosis is based. */
static void check_unchanged(RepairScript *script, HostId host)
{
    NodeId node = checks_node_at(script, host);
    if (node == NODE_NONE || bitset_has(script->identified, host)) return;
    const Member *member = &script->survey->nodes[node];
    if (!member->runs || !member->has_process) return;
    announce_checks(script);
    Text ranges = {0}, *out = shell_call(&script->shell, SHELL_CHECK_NODE);
    bitset_add(script->identified, host);
    text_append(out, "%s '^%.8s.*myself,%s", HOST(script, host), checks_id_of(script, node),
                member->is_primary ? "master" : "slave");
    if (member->primary != NODE_NONE)
        text_append(out, ".* %.8s", checks_id_of(script, member->primary));
    text_append_ranges(&ranges, input_slots(script->survey->input, member->slots), SLOT_COUNT, ' ');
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
    if (!bitset_has(script->started, host)) return;
    /* PING fails until the node has loaded its data. */
    Text *out = shell_call(&script->shell, SHELL_WAIT_FOR);
    text_append(out, "%s %s PING", shell_use(&script->shell, SHELL_QUERY_NODE), HOST(script, host));
}

static void confirm_down(RepairScript *script, NodeId node, HostId observer)
{
    const Survey *survey = script->survey;
    const Belief *belief = state_belief(&survey->input->state, observer, node);
    const Lists *lists = survey->input->lists;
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

/* --- copies of data --- */

static void ask_about_loss(RepairScript *script, const Overwrite *overwrite)
{
    Text sentence = {0};
    overwrites_append_loss(script->survey, overwrite, &sentence);
    checks_append_sentence(shell_call(&script->shell, SHELL_ASK_OPERATOR), text_chars(&sentence));
    text_deinit(&sentence);
}

/* Writes the safety check for a step that discards the data of a node that does not answer, by replacing it or by
 * bringing it back as a replica. If a primary's writes could be lost, the shell script asks the operator to confirm. */
static void check_absent_copy(RepairScript *script, const Overwrite *overwrite)
{
    CopyComparison copies = overwrite->copies;
    const Member *erased = &script->survey->nodes[copies.erased];
    bool is_promotion = overwrite->action->host != erased->host;
    bool is_behind = copies.verdict == COPY_DISCONNECTED || copies.verdict == COPY_SMALLER ||
                     copies.verdict == COPY_DIVERGED;
    if (is_promotion ? is_behind : erased->is_primary && copies.verdict != COPY_CONTAINED) {
        ask_about_loss(script, overwrite);
    } else if (is_promotion) {
        text_append(shell_call(&script->shell, SHELL_CHECK_PROMOTION), "%s",
                    AT(script, copies.kept));
    } else if (!erased->is_primary) {
        Text *out = shell_call(&script->shell, SHELL_CHECK_RETURN);
        text_append(out, "%s ", AT(script, copies.kept));
        checks_append_sentence(out, NAME(script->survey, copies.erased));
        text_append(out, " %.8s", checks_id_of(script, copies.erased));
    }
}

static void check_overwrite(RepairScript *script, const Overwrite *overwrite)
{
    CopyComparison copies = overwrite->copies;
    bool has_kept = checks_answers(script, copies.kept),
         has_erased = checks_answers(script, copies.erased);
    if (copies.verdict == COPY_OF_STRANGER || overwrite->action->slot_step != SLOT_STEP_NONE) {
        ask_about_loss(script, overwrite);
        return;
    }
    if (has_kept) checks_identify(script, script->survey->nodes[copies.kept].host);
    if (has_erased) checks_identify(script, script->survey->nodes[copies.erased].host);
    if (!has_erased) {
        check_absent_copy(script, overwrite);
    } else if (has_kept) {
        text_append(shell_call(&script->shell, SHELL_CHECK_COPY), "%s %s", AT(script, copies.kept),
                    AT(script, copies.erased));
    } else {
        Text sentence = {0}, *out = shell_call(&script->shell, SHELL_CHECK_REPLICA);
        text_append(out, "%s ", AT(script, copies.erased));
        text_append(&sentence,
                    "If %s restarts without its data, its replicas copy it and lose theirs, so "
                    "back them up first",
                    NAME(script->survey, copies.kept));
        checks_append_sentence(out, text_chars(&sentence));
        text_deinit(&sentence);
    }
}

void checks_write_overwrites(RepairScript *script, const Action *action)
{
    for (uint32_t i = 0; i < script->overwrites.count; i++) {
        if (script->overwrites.items[i].action == action)
            check_overwrite(script, &script->overwrites.items[i]);
    }
}

/* --- roles and membership --- */

void checks_confirm_shard_down(RepairScript *script, HostId host, NodeId primary)
{
    confirm_down(script, primary, host);
    for (EACH_REPLICA(other, script->survey, primary)) confirm_down(script, other, host);
}

/* Writes the script's lines for CLUSTER FAILOVER. An earlier promotion can restore the majority, which may then elect a
 * replica of this shard by itself, so the script checks for that first. */
static void write_failover(RepairScript *script, const Action *action)
{
    NodeId primary = script->survey->nodes[checks_node_at(script, action->host)].primary;
    bool may_be_elected = script->has_promoted && primary != NODE_NONE;
    script->has_promoted = script->has_changed_owners = true;
    if (primary != NODE_NONE) checks_confirm_shard_down(script, action->host, primary);
    checks_write_overwrites(script, action);
    if (!may_be_elected) {
        checks_write_command(script, action);
        text_append(wait_for_line(script, action->host), "myself,master");
        return;
    }
    text_append(shell_line(&script->shell), "if %s %s 'myself,slave.* %.8s'; then",
                shell_use(&script->shell, SHELL_NODE_LISTS), HOST(script, action->host),
                checks_id_of(script, primary));
    script->shell.depth++;
    checks_write_command_unless(script, action, "master");
    script->shell.depth--;
    text_append(shell_line(&script->shell),
                "else echo '  The cluster has already elected a replica'; fi");
    wait_until_slotless(script, action->host, primary);
}

/* Makes the script wait until the node knows the primary that REPLICATE names. It then asks before REPLICATE or RESET
 * erases a replica's keys, if no primary answers to compare with. */
static void check_departure(RepairScript *script, const Action *action)
{
    NodeId node = checks_node_at(script, action->host),
           primary = script->survey->nodes[node].primary;
    if (action_sends(action, "CLUSTER REPLICATE")) {
        primary = overwrites_operand(script->survey, action);
        if (primary != NODE_NONE)
            text_append(wait_for_line(script, action->host), "'^%.8s.* master'",
                        checks_id_of(script, primary));
    }
    if (script->survey->nodes[node].is_primary ||
        (primary != NODE_NONE && checks_answers(script, primary)))
        return;
    text_append(shell_call(&script->shell, SHELL_CHECK_REPLICA),
                "%s 'It will lose them, and may have the only copy'", AT(script, node));
}

static void check_forget(RepairScript *script, const Remedy *remedy, const Action *action)
{
    NodeId node = overwrites_operand(script->survey, action);
    if (node == NODE_NONE || node == script->forgotten) return;
    script->forgotten = node;
    confirm_down(script, node, action->host);
    /* Do not wait for the node to lose its slots before FORGET if an outdated table would list them forever. */
    bool is_outdated =
        script->survey->nodes[node].owned == 0 &&
        state_belief(&script->survey->input->state, action->host, node)->slots != SLOTS_EMPTY;
    if (remedy->harm != HARM_ABANDON_DATA && !is_outdated)
        wait_until_slotless(script, action->host, node);
}

/* --- the interface --- */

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

/* Writes checks that the plan's nodes still have the diagnosed IDs, roles and slots. Stops and returns false at a step
 * that repairs the network, since the nodes of later steps may be unreachable until then. */
static bool check_all_unchanged(RepairScript *script)
{
    for (EACH_REMEDY(remedy, script->plan)) {
        for (EACH_ACTION(action, remedy)) {
            if (action->kind == ACTION_HEAL) return false;
            if (needs_identity(action)) check_unchanged(script, action->host);
            if (has_peer(action)) check_unchanged(script, action->other);
        }
    }
    return true;
}

/* Writes the checks before a repair's first step. Data is compared now, before a replica can sync and lose its own. */
void checks_write_start(RepairScript *script)
{
    ShellFunction compare = check_all_unchanged(script) ? SHELL_CHECK_COPY : SHELL_CHECK_CUT_COPY;
    for (EACH_ITEM(Overwrite, overwrite, &script->overwrites)) {
        if (overwrite->action) continue;
        announce_checks(script);
        text_append(shell_call(&script->shell, compare), "%s %s",
                    AT(script, overwrite->copies.kept), AT(script, overwrite->copies.erased));
    }
}

static void write_outside_redis(RepairScript *script, const Action *action)
{
    Text command = {0}, sentence = {0};
    action_append_command(&command, action, script->survey->input);
    if (text_chars(&command)[0] == '#') {
        text_append(&sentence, "Now%s", command.chars + 1);
        quote_shell_keeping(shell_call(&script->shell, SHELL_ASK_OPERATOR),
                            slice_of(sentence.chars), NAME_MARK);
    } else {
        text_append(shell_line(&script->shell), "%s || abort_repair", text_chars(&command));
    }
    if (action_brings_back(action)) bitset_add(script->started, action->host);
    text_deinit(&command);
    text_deinit(&sentence);
}

void checks_write_action(RepairScript *script, const Remedy *remedy, const Action *action)
{
    if (needs_identity(action)) checks_identify(script, action->host);
    if (has_peer(action)) checks_identify(script, action->other);
    if (action_sends(action, "CLUSTER FAILOVER")) {
        write_failover(script, action);
        return;
    }
    if (action_calls_redis(action)) slot_checks_write_assignment(script, remedy, action);
    if (action_sends(action, "CLUSTER REPLICATE") || action_sends(action, "CLUSTER RESET"))
        check_departure(script, action);
    if (action_sends(action, "CLUSTER FORGET")) check_forget(script, remedy, action);
    checks_write_overwrites(script, action);

    if (action->kind == ACTION_FIX_COVERAGE) slot_checks_write_fix(script, action);
    else if (action_calls_redis(action)) checks_write_command(script, action);
    else write_outside_redis(script, action);
}

/* Writes a final search for keys on nodes that do not own their slots: a promoted Redis replica has no open slots to
 * reveal the keys that its primary had migrated. It is skipped if slots stay uncovered, as such keys remain. */
void checks_write_end(RepairScript *script)
{
    if (!script->has_changed_owners ||
        (script->survey->assigned < SLOT_COUNT && !script->has_assigned))
        return;
    text_append(shell_line(&script->shell),
                "echo 'Looking on every primary for keys that clients cannot read'");
    slot_checks_find_strays(script);
    text_append(shell_line(&script->shell), "%s", shell_use(&script->shell, SHELL_CHECK_READABLE));
}
