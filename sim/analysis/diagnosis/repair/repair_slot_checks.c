/* repair_slot_checks.c -- This file writes the checks of a repair script around the commands that assign slots. */
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/analysis/diagnosis/repair/repair_script.h"
#include "sim/analysis/diagnosis/repair/successor.h"
#include "sim/config/rule.h"

/* Returns whether the node may be a primary when the script runs: a replica may have replaced its primary by then. */
static bool may_be_primary(const RepairScript *script, NodeId node)
{
    NodeId primary = script->survey->nodes[node].primary;
    return primary == NODE_NONE || !script->survey->nodes[primary].runs || script->has_promoted;
}

void slot_checks_call_for_primaries(RepairScript *script, const char *helper)
{
    shell_call(&script->shell, helper);
    for (EACH_NODE(node, &script->survey->members)) {
        if (script_reaches(script, node) && may_be_primary(script, node))
            text_append(shell_word(&script->shell), "%s", AT(script, node));
    }
}

void slot_checks_append_slots(Shell *shell, const uint64_t *slots, bool is_expanded)
{
    for (uint32_t first = bitset_next(slots, SLOT_COUNT, 0); first < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, first);
        if (is_expanded && end - first == 1) text_append(shell_word(shell), "%u", first);
        else text_append(shell_word(shell), is_expanded ? "$(seq %u %u)" : "%u %u", first, end - 1);
        first = bitset_next(slots, SLOT_COUNT, end);
    }
}

static void begin_coverage_check(RepairScript *script, const Action *action)
{
    Shell *shell = &script->shell;
    text_append(shell_line(shell), "case $(with_options %s%s --cluster check %s 2>&1) in",
                shell->program, action_needs_tls(action, script->survey->input) ? " --tls" : "",
                HOST(script, action->host));
}

/* `--cluster fix` would also close open slots, and merges the keys of several nodes unchecked (protocol.md §9.14). */
static void check_fix(RepairScript *script, const Action *action)
{
    Shell *shell = &script->shell;
    begin_coverage_check(script, action);
    text_append(shell_line(shell), "  *WARNING*) abort_repair '--cluster check has a warning' ;;");
    text_append(shell_line(shell), "  *'Not all 16384 slots'*) ;;");
    text_append(shell_line(shell),
                "  *) abort_repair '--cluster check reports no uncovered slot' ;;");
    text_append(shell_line(shell), "esac");
    shell_call(shell, "check_holders");
    slot_checks_append_slots(shell, script->survey->unowned, false);
}

/* Returns whether the action makes `other` the target of its slot. */
static bool names_target(const Action *action)
{
    return action->kind == ACTION_MIGRATE_KEYS || action->slot_step == SLOT_STEP_REDIRECTION;
}

static HostId receiver_of(const Action *action)
{
    return names_target(action) ? action->other : action->host;
}

static bool have_same_successor(const Action *a, const Action *b)
{
    return a->is_for_successor && b->is_for_successor && a->former == b->former &&
           receiver_of(a) == receiver_of(b);
}

/* One call has all slots of a successor, because keys in any of them confirm it. */
void slot_checks_write_successors(RepairScript *script, const Remedy *remedy)
{
    for (EACH_ACTION(action, remedy)) {
        uint64_t slots[SLOT_WORDS] = {0};
        bool is_first = action->is_for_successor;
        for (const Action *other = remedy->actions.items;
             is_first && other < remedy->actions.items + remedy->actions.count; other++) {
            if (!have_same_successor(action, other)) continue;
            is_first = other >= action;
            action_add_assigned(other, slots);
            if (names_target(other)) bitset_add(slots, other->number);
        }
        if (!is_first) continue;
        text_append(shell_call(&script->shell, "check_successor"), "%.40s %s ",
                    script_id_of(script, action->former), HOST(script, receiver_of(action)));
        slot_checks_append_slots(&script->shell, slots, false);
    }
}

static void check_redirection(RepairScript *script, const Action *action)
{
    Shell *shell = &script->shell;
    text_append(shell_call(shell, "check_direction"), "%u %s %s", action->number,
                HOST(script, action->host), HOST(script, action->other));
    text_append(shell_call(shell, "check_hidden"), "%u none", action->number);
}

void slot_checks_write_assignment(RepairScript *script, const Remedy *remedy)
{
    if (plan_has_action(script->plan, ACTION_CALL, "CLUSTER SETSLOT"))
        slot_checks_call_for_primaries(script, "record_marks");
    slot_checks_call_for_primaries(script, "find_strays");
    slot_checks_write_successors(script, remedy);
    for (EACH_ACTION(action, remedy)) {
        uint64_t slots[SLOT_WORDS] = {0};
        action_add_assigned(action, slots);
        if (action->kind == ACTION_FIX_COVERAGE) check_fix(script, action);
        if (action->slot_step == SLOT_STEP_REDIRECTION) check_redirection(script, action);
        if (bitset_count(slots, SLOT_WORDS) == 0) continue;
        const char *check = action->is_for_successor ? "check_abandoned" : "check_assigned";
        text_append(shell_call(&script->shell, check), "%s ", HOST(script, action->host));
        slot_checks_append_slots(&script->shell, slots, false);
    }
}

/* Only the list of a successor shows that it has not taken over all slots, so incomplete lists cannot exclude one. */
static bool may_have_successor(const Survey *survey, NodeId node, uint64_t *slots)
{
    if (successor_find_partial(survey->input, node, slots) != HOST_NONE) return true;
    if (!survey->input->lists || survey->nodes[node].owned == 0 ||
        survey->nodes[node].first_replica != NODE_NONE || lists_are_complete(survey))
        return false;
    slots_add(slots, input_slots(survey->input, survey->nodes[node].listed));
    for (EACH_NODE(other, &survey->voters)) {
        if (survey->nodes[other].runs && survey->nodes[other].epoch > survey->nodes[node].epoch)
            return true;
    }
    return false;
}

void slot_checks_write_returns(RepairScript *script, const Remedy *remedy)
{
    bool has_searched = false;
    for (EACH_ACTION(action, remedy)) {
        uint64_t slots[SLOT_WORDS] = {0};
        NodeId node =
            action->kind == ACTION_START ? script_node_at(script, action->host) : NODE_NONE;
        if (node == NODE_NONE || !may_have_successor(script->survey, node, slots)) continue;
        if (!has_searched) slot_checks_call_for_primaries(script, "find_strays");
        has_searched = true;
        text_append(shell_call(&script->shell, "check_returning"), "%s ",
                    HOST(script, action->host));
        slot_checks_append_slots(&script->shell, slots, false);
    }
}

/* Newer Redis hides keys in slots that it does not own, so `fix` would give those slots to a random primary. The script
 * assigns them first. If that covers all slots, it skips `fix`, which would fail until every node knows the owners. */
void slot_checks_write_fix(RepairScript *script, const Action *action)
{
    const Survey *survey = script->survey;
    Shell *shell = &script->shell;
    bool may_hide = false;
    Slice version;
    for (EACH_NODE(node, &survey->voters))
        may_hide |= !lists_field(survey->input->lists, node, "redis_version", &version) ||
                    rule_on(&survey_details(survey, node)->rules, RULE_FOREIGN_KEYS_HIDDEN);
    if (may_hide) text_append(shell_line(shell), "claim_slots");
    begin_coverage_check(script, action);
    text_append(shell_line(shell), "  *'Not all 16384 slots'*) printf 'yes\\nyes\\nyes\\n' |");
    shell->depth += 2;
    checks_write_command(script, action);
    shell->depth -= 2;
    text_append(&shell->body, " ;;");
    text_append(shell_line(shell), "  *'All 16384 slots covered'*) ;;");
    text_append(shell_line(shell), "  *) abort_repair ;;");
    text_append(shell_line(shell), "esac");
}
