/* repair_slot_checks.c -- the checks around commands that assign, move or close slots (repair_checks.h). */
#include "sim/analysis/diagnosis/lists.h"
#include "sim/analysis/diagnosis/repair_checks.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NODES_PER_LINE 4

static void wait_for_service(RepairScript *script, HostId host)
{
    text_append(shell_call(&script->shell, SHELL_WAIT_FOR), "%s %s",
                shell_use(&script->shell, SHELL_NODE_SERVES), HOST(script, host));
}

/* Its keys are no copy of those of a primary that answers. */
static bool has_own_keys(const RepairScript *script, NodeId node)
{
    NodeId primary = script->survey->nodes[node].primary;
    return checks_answers(script, node) &&
           (primary == NODE_NONE || !checks_answers(script, primary));
}

/* The nodes whose keys stay in use; each may be NODE_NONE. */
typedef struct Keepers {
    NodeId owner, target;
    NodeId primary; /* all its replicas: an earlier step may have promoted any of them */
} Keepers;

static bool is_keeper(const RepairScript *script, Keepers keepers, NodeId node)
{
    return node == keepers.owner || node == keepers.target ||
           (keepers.primary != NODE_NONE && script->survey->nodes[node].primary == keepers.primary);
}

/* Calls the function for the slots, and all other nodes with keys of their own. */
static void call_for_holders(RepairScript *script, ShellFunction function, uint32_t first,
                             uint32_t last, Keepers keepers)
{
    uint32_t count = 0;
    for (EACH_NODE(node, &script->survey->members)) {
        if (is_keeper(script, keepers, node) || !has_own_keys(script, node)) continue;
        if (count == 0) text_append(shell_call(&script->shell, function), "%u %u", first, last);
        else if (count % NODES_PER_LINE == 0) text_append(&script->shell.body, " \\\n   ");
        text_append(&script->shell.body, " %s", AT(script, node));
        count++;
    }
}

static void call_for_ranges(RepairScript *script, ShellFunction function, const uint64_t *slots,
                            NodeId owner)
{
    for (uint32_t first = bitset_next(slots, SLOT_COUNT, 0); first < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, first);
        call_for_holders(script, function, first, end - 1, (Keepers){owner, NODE_NONE, NODE_NONE});
        first = bitset_next(slots, SLOT_COUNT, end);
    }
}

/* The operator must give up the keys of an owner that is down, and no copy of them may be running. */
static void check_owners_down(RepairScript *script, const Action *action, const uint64_t *slots)
{
    const Survey *survey = script->survey;
    uint64_t seen[BITSET_WORDS(NODES_MAX)] = {0};
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        NodeId owner = survey->owner[slot];
        if (owner == NODE_NONE || checks_answers(script, owner) || bitset_has(seen, owner))
            continue;
        bitset_add(seen, owner);
        checks_confirm_down(script, owner, action->host);
        for (EACH_REPLICA(replica, survey, owner))
            checks_confirm_down(script, replica, action->host);
        text_append(shell_call(&script->shell, SHELL_ASK_OPERATOR),
                    "'Node %.8s will lose all its keys, also those on its disk'",
                    checks_id_of(script, owner));
    }
}

static void read_assigned(const Remedy *remedy, HostId host, uint64_t *slots)
{
    static const char command[] = "CLUSTER ADDSLOTSRANGE";
    for (uint32_t i = 0; i < remedy->actions.count; i++) {
        const Action *action = &remedy->actions.items[i];
        if (action->host != host || !action_sends(action, command)) continue;
        char *end;
        for (const char *at = action->line + strlen(command); *at != '\0'; at = end) {
            uint32_t first = (uint32_t)strtoul(at, &end, 10);
            bitset_add_range(slots, first, (uint32_t)strtoul(end, &end, 10) + 1);
        }
    }
}

void slot_checks_write_assignment(RepairScript *script, const Remedy *remedy, const Action *action)
{
    uint64_t slots[SLOT_WORDS] = {0};
    for (const Action *earlier = remedy->actions.items; earlier < action; earlier++) {
        if (earlier->host == action->host) return;
    }
    read_assigned(remedy, action->host, slots);
    check_owners_down(script, action, slots);
    call_for_ranges(script, SHELL_CHECK_STRANDED, slots, checks_node_at(script, action->host));
}

/* The node that is down, and to which the owner has been migrating the slot; NODE_NONE. */
static NodeId find_lost_target(const RepairScript *script, NodeId owner, uint32_t slot)
{
    const OpenSlotState *mark =
        owner == NODE_NONE ? NULL : survey_open_slot(script->survey, owner, (uint16_t)slot, false);
    bool is_lost =
        mark && mark->peer < script->survey->node_count && !checks_answers(script, mark->peer);
    return is_lost ? mark->peer : NODE_NONE;
}

static void check_mark(RepairScript *script, const Action *move)
{
    text_append(shell_call(&script->shell, SHELL_CHECK_NODE), "%s 'myself,master.*\\[%u->-%.8s'",
                HOST(script, move->host), move->number,
                checks_id_of(script, checks_node_at(script, move->other)));
}

/* Before the first SETSLOT of a migration that `move` finishes. Unless the source is known to name the target, the
 * keys that have moved may be on a third node. */
static void check_finish(RepairScript *script, const Action *move)
{
    const Lists *lists = script->survey->facts->lists;
    NodeId source = checks_node_at(script, move->host),
           target = checks_node_at(script, move->other);
    NodeId lost = find_lost_target(script, source, move->number);
    const OpenSlotState *mark =
        survey_open_slot(script->survey, source, (uint16_t)move->number, false);
    const NodeList *own = lists ? lists->nodes[source].own : NULL;
    if (mark && mark->peer == target && (!lists || (own && !own->is_anonymous)))
        check_mark(script, move);
    else
        call_for_holders(script, SHELL_CHECK_STRANDED, move->number, move->number,
                         (Keepers){source, target, script->survey->nodes[source].primary});
    if (lost == NODE_NONE) return;
    char range[24];
    snprintf(range, sizeof(range), "%u %u", move->number, move->number);
    text_append(checks_ask_if_none(script, SHELL_COUNT_KEYS, move->other, range),
                "'%s has no key of slot %u, so clients will lose any that moved to node %.8s'",
                HOST(script, move->other), move->number, checks_id_of(script, lost));
}

static void check_cancel(RepairScript *script, uint32_t slot)
{
    NodeId owner = script->survey->owner[slot], lost = find_lost_target(script, owner, slot);
    call_for_holders(script, SHELL_CHECK_STRANDED, slot, slot, (Keepers){owner, NODE_NONE, owner});
    if (lost != NODE_NONE)
        text_append(shell_call(&script->shell, SHELL_ASK_OPERATOR),
                    "'Clients will lose the keys of slot %u that have moved to node %.8s'", slot,
                    checks_id_of(script, lost));
}

void slot_checks_write_open(RepairScript *script, const Remedy *remedy, const Action *action)
{
    const Action *end = remedy->actions.items + remedy->actions.count;
    if (action > remedy->actions.items && action[-1].number == action->number) return;
    for (const Action *next = action; next < end && next->number == action->number; next++) {
        if (next->kind != ACTION_MIGRATE_KEYS) continue;
        checks_identify(script, next->host);
        checks_identify(script, next->other);
        check_finish(script, next);
        return;
    }
    if (strstr(action->line, " STABLE")) check_cancel(script, action->number);
}

void slot_checks_write_move(RepairScript *script, const Action *action)
{
    wait_for_service(script, action->host);
    wait_for_service(script, action->other);
    text_append(shell_call(&script->shell, SHELL_MOVE_KEYS), "%u %s %s", action->number,
                HOST(script, action->host), HOST(script, action->other));
    check_mark(script, action);
}

/* fix does not see the keys that Redis 8.6 hides, and would give their slots to a random primary. */
static void claim_hidden_keys(RepairScript *script)
{
    const Survey *survey = script->survey;
    uint64_t slots[SLOT_WORDS] = {0};
    bool may_hide = false;
    Slice version;
    for (EACH_NODE(node, &survey->voters))
        may_hide |= !lists_field(survey->facts->lists, node, "redis_version", &version) ||
                    rules_version(&survey_details(survey, node)->rules) == PROFILE_REDIS_8_6;
    for (uint32_t slot = 0; may_hide && slot < SLOT_COUNT; slot++) {
        if (survey->owner[slot] == NODE_NONE) bitset_add(slots, slot);
    }
    call_for_ranges(script, SHELL_CLAIM_HIDDEN, slots, NODE_NONE);
}

void slot_checks_write_fix(RepairScript *script, const Action *action)
{
    const Facts *facts = script->survey->facts;
    Shell *shell = &script->shell;
    text_append(shell_line(shell), "case $(%s %s%s --cluster check %s 2>&1) in",
                shell_use(shell, SHELL_WITH_OPTIONS), shell->program,
                action_needs_tls(action, facts) ? " --tls" : "", HOST(script, action->host));
    text_append(shell_line(shell), "  *WARNING*) abort_repair '--cluster check has a warning' ;;");
    text_append(shell_line(shell), "  *'Not all 16384 slots'*) ;;");
    text_append(shell_line(shell),
                "  *) abort_repair '--cluster check reports no uncovered slot' ;;");
    text_append(shell_line(shell), "esac");
    claim_hidden_keys(script);
    text_append(shell_line(shell), "printf 'yes\\nyes\\nyes\\n' |");
    shell->depth++;
    checks_write_command(script, action);
    shell->depth--;
    wait_for_service(script, action->host);
}
