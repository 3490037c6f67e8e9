/* repair_checks.c -- what the script of a repair checks before and after each command (repair_script.h). */
#include "sim/analysis/diagnosis/lists.h"
#include "sim/analysis/diagnosis/repair_script.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RANGES_SIZE_MAX 400 /* of the slots in a pattern; terminals limit the length of a line */
#define NODES_PER_LINE  4

/* --- nodes --- */

static NodeId node_at(const RepairScript *script, HostId host)
{
    return facts_host(script->survey->facts, host)->node;
}

/* NODE_ID_SIZE digits without a NUL. */
static const char *id_of(const RepairScript *script, NodeId node)
{
    return script->survey->facts->state.nodes.items[node].id;
}

/* The node whose ID ends the command. */
static NodeId operand_of(const RepairScript *script, const Action *action)
{
    const char *id = strrchr(action->line, ' ') + 1;
    NodeId node = 0;
    while (node < script->survey->node_count && strncmp(id_of(script, node), id, NODE_ID_SIZE) != 0)
        node++;
    return node < script->survey->node_count ? node : NODE_NONE;
}

#define HOST(script, host) (action_endpoint(&(script)->survey->facts->state, (host)).chars)
#define AT(script, node)   HOST((script), (script)->survey->nodes[node].host)

/* At this point of the plan. */
static bool answers(const RepairScript *script, NodeId node)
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

static void wait_for_service(RepairScript *script, HostId host)
{
    text_append(shell_call(&script->shell, SHELL_WAIT_FOR), "%s %s",
                shell_use(&script->shell, SHELL_NODE_SERVES), HOST(script, host));
}

static void wait_until_slotless(RepairScript *script, HostId observer, NodeId node)
{
    text_append(wait_for_line(script, observer), "'^%.8s.*connected *$'", id_of(script, node));
}

/* The line is left open for an alternative to the command's success. */
static Text *begin_command(RepairScript *script, const Action *action)
{
    Text *out = shell_call(&script->shell, SHELL_WITH_OPTIONS);
    action_append_command(out, action, script->survey->facts);
    return out;
}

static void write_command(RepairScript *script, const Action *action)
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
    NodeId node = node_at(script, host);
    if (node == NODE_NONE || bitset_has(script->identified, host)) return;
    const Member *member = &script->survey->nodes[node];
    if (!member->runs || !member->has_process) return;
    Text ranges = {0}, *out = shell_call(&script->shell, SHELL_CHECK_NODE);
    bitset_add(script->identified, host);
    text_append(out, "%s '^%.8s.*myself,%s", HOST(script, host), id_of(script, node),
                member->is_primary ? "master" : "slave");
    if (member->primary != NODE_NONE) text_append(out, ".* %.8s", id_of(script, member->primary));
    text_append_ranges(&ranges, facts_slots(script->survey->facts, member->slots), SLOT_COUNT, ' ');
    if (member->is_primary && ranges.size <= RANGES_SIZE_MAX)
        text_append(out, ".*connected%s%s( \\[|$)", ranges.size > 0 ? " " : "",
                    text_chars(&ranges));
    text_append(out, "'");
    text_deinit(&ranges);
}

/* For a node that an earlier step has made reachable. */
static void identify(RepairScript *script, HostId host)
{
    if (node_at(script, host) == NODE_NONE || bitset_has(script->identified, host)) return;
    bitset_add(script->identified, host);
    text_append(wait_for_line(script, host), "'^%.8s.*myself'",
                id_of(script, node_at(script, host)));
}

/* A node that is taken to be down may only be cut off from the nodes that reported it. */
static void check_down(RepairScript *script, NodeId node, HostId observer)
{
    const Survey *survey = script->survey;
    const Belief *belief = state_belief(&survey->facts->state, observer, node);
    const Lists *lists = survey->facts->lists;
    bool is_replaced = lists ? lists->nodes[node].is_replaced : survey->nodes[node].is_replaced;
    if (answers(script, node) || is_replaced || bitset_has(script->found_down, node)) return;
    bitset_add(script->found_down, node);
    if (survey_state(survey, node)->addr != ADDR_NONE) {
        text_append(shell_call(&script->shell, SHELL_CHECK_DOWN), "%s", AT(script, node));
    } else if (belief->known) {
        text_append(shell_line(&script->shell),
                    "old=$(%s %s CLUSTER NODES | sed -n 's/^%.8s[^ ]* \\([^@ ]*\\).*/\\1/p')",
                    shell_use(&script->shell, SHELL_QUERY_NODE), HOST(script, observer),
                    id_of(script, node));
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

/* Its keys are no copy of those of a primary that answers. */
static bool has_own_keys(const RepairScript *script, NodeId node)
{
    NodeId primary = script->survey->nodes[node].primary;
    return answers(script, node) && (primary == NODE_NONE || !answers(script, primary));
}

/* Calls the function for the slots, and all nodes with keys of their own but two; either may be NODE_NONE. */
static void call_for_holders(RepairScript *script, ShellFunction function, uint32_t first,
                             uint32_t last, NodeId owner, NodeId other)
{
    uint32_t count = 0;
    for (EACH_NODE(node, &script->survey->members)) {
        if (node == owner || node == other || !has_own_keys(script, node)) continue;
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
        call_for_holders(script, function, first, end - 1, owner, NODE_NONE);
        first = bitset_next(slots, SLOT_COUNT, end);
    }
}

/* Asks the operator if the function prints 0 for the node. The caller appends the sentence. */
static Text *ask_if_none(RepairScript *script, ShellFunction function, HostId host,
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
    NodeId replica = node_at(script, host);
    check_down(script, primary, host);
    if (answers(script, primary)) check_copy(script, replica, primary);
    for (EACH_REPLICA(other, script->survey, primary)) {
        check_down(script, other, host);
        if (other != replica && answers(script, other)) check_copy(script, replica, other);
    }
    text_append(ask_if_none(script, SHELL_QUERY_NODE, host, "DBSIZE"),
                "'%s is empty, so its shard will lose all keys'", HOST(script, host));
}

/* One promotion can restore the majority, which then elects the replicas of other shards. */
static void write_failover(RepairScript *script, const Action *action)
{
    NodeId primary = script->survey->nodes[node_at(script, action->host)].primary;
    bool may_be_elected = script->has_promoted && primary != NODE_NONE;
    script->has_promoted = true;
    if (primary != NODE_NONE) check_shard(script, action->host, primary);
    if (!may_be_elected) {
        write_command(script, action);
        text_append(wait_for_line(script, action->host), "myself,master");
        return;
    }
    text_append(shell_line(&script->shell), "if %s %s 'myself,slave.* %.8s'; then",
                shell_use(&script->shell, SHELL_NODE_LISTS), HOST(script, action->host),
                id_of(script, primary));
    script->shell.depth++;
    write_command_unless(script, action, "master");
    script->shell.depth--;
    text_append(shell_line(&script->shell), "fi");
    wait_until_slotless(script, action->host, primary);
}

/* A primary refuses REPLICATE unless it is empty, but a replica discards its keys. */
static void check_replicate(RepairScript *script, const Action *action)
{
    NodeId node = node_at(script, action->host), primary = operand_of(script, action);
    if (primary == NODE_NONE) return;
    text_append(wait_for_line(script, action->host), "'^%.8s.* master'", id_of(script, primary));
    if (!script->survey->nodes[node].is_primary) check_copy(script, primary, node);
}

/* The same holds for RESET. */
static void check_reset(RepairScript *script, const Action *action)
{
    NodeId node = node_at(script, action->host), primary = script->survey->nodes[node].primary;
    if (script->survey->nodes[node].is_primary) return;
    if (primary != NODE_NONE && answers(script, primary)) check_copy(script, primary, node);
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
    check_down(script, node, action->host);
    /* An outdated table can keep slots at a node that owns none. */
    bool is_outdated =
        script->survey->nodes[node].owned == 0 &&
        state_belief(&script->survey->facts->state, action->host, node)->slots != SLOTS_EMPTY;
    if (remedy->harm != HARM_ABANDON_DATA && !is_outdated)
        wait_until_slotless(script, action->host, node);
}

/* --- slots --- */

/* The operator must give up the keys of an owner that is down, and no copy of them may be running. */
static void check_owners_down(RepairScript *script, const Action *action, const uint64_t *slots)
{
    const Survey *survey = script->survey;
    uint64_t seen[BITSET_WORDS(NODES_MAX)] = {0};
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1)) {
        NodeId owner = survey->owner[slot];
        if (owner == NODE_NONE || answers(script, owner) || bitset_has(seen, owner)) continue;
        bitset_add(seen, owner);
        check_down(script, owner, action->host);
        for (EACH_REPLICA(replica, survey, owner)) check_down(script, replica, action->host);
        text_append(shell_call(&script->shell, SHELL_ASK_OPERATOR),
                    "'Node %.8s will lose all its keys, also those on its disk'",
                    id_of(script, owner));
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

/* All slots that the remedy gives to a node are checked before the first change of its table. */
static void check_assignment(RepairScript *script, const Remedy *remedy, const Action *action)
{
    uint64_t slots[SLOT_WORDS] = {0};
    for (const Action *earlier = remedy->actions.items; earlier < action; earlier++) {
        if (earlier->host == action->host) return;
    }
    read_assigned(remedy, action->host, slots);
    check_owners_down(script, action, slots);
    call_for_ranges(script, SHELL_CHECK_STRANDED, slots, node_at(script, action->host));
}

/* The node that is down, and to which the owner has been migrating the slot; NODE_NONE. */
static NodeId find_lost_target(const RepairScript *script, NodeId owner, uint32_t slot)
{
    const OpenSlotState *mark =
        owner == NODE_NONE ? NULL : survey_open_slot(script->survey, owner, (uint16_t)slot, false);
    bool is_lost = mark && mark->peer < script->survey->node_count && !answers(script, mark->peer);
    return is_lost ? mark->peer : NODE_NONE;
}

static void check_mark(RepairScript *script, const Action *move)
{
    text_append(shell_call(&script->shell, SHELL_CHECK_NODE), "%s 'myself,master.*\\[%u->-%.8s'",
                HOST(script, move->host), move->number,
                id_of(script, node_at(script, move->other)));
}

/* Before the first SETSLOT of a migration that `move` finishes. Unless the source is known to name the target, the
 * keys that have moved may be on a third node. */
static void check_finish(RepairScript *script, const Action *move)
{
    const Lists *lists = script->survey->facts->lists;
    NodeId source = node_at(script, move->host), target = node_at(script, move->other);
    NodeId lost = find_lost_target(script, source, move->number);
    const OpenSlotState *mark =
        survey_open_slot(script->survey, source, (uint16_t)move->number, false);
    const NodeList *own = lists ? lists->nodes[source].own : NULL;
    if (mark && mark->peer == target && (!lists || (own && !own->is_anonymous)))
        check_mark(script, move);
    else call_for_holders(script, SHELL_CHECK_STRANDED, move->number, move->number, source, target);
    if (lost == NODE_NONE) return;
    char range[24];
    snprintf(range, sizeof(range), "%u %u", move->number, move->number);
    text_append(ask_if_none(script, SHELL_COUNT_KEYS, move->other, range),
                "'%s has no key of slot %u, so clients will lose any that moved to node %.8s'",
                HOST(script, move->other), move->number, id_of(script, lost));
}

static void check_cancel(RepairScript *script, uint32_t slot)
{
    NodeId owner = script->survey->owner[slot], lost = find_lost_target(script, owner, slot);
    call_for_holders(script, SHELL_CHECK_STRANDED, slot, slot, owner, NODE_NONE);
    if (lost != NODE_NONE)
        text_append(shell_call(&script->shell, SHELL_ASK_OPERATOR),
                    "'Clients will lose the keys of slot %u that have moved to node %.8s'", slot,
                    id_of(script, lost));
}

/* The actions for one open slot follow each other. */
static void check_open_slot(RepairScript *script, const Remedy *remedy, const Action *action)
{
    const Action *end = remedy->actions.items + remedy->actions.count;
    if (action > remedy->actions.items && action[-1].number == action->number) return;
    for (const Action *next = action; next < end && next->number == action->number; next++) {
        if (next->kind != ACTION_MIGRATE_KEYS) continue;
        identify(script, next->host);
        identify(script, next->other);
        check_finish(script, next);
        return;
    }
    if (strstr(action->line, " STABLE")) check_cancel(script, action->number);
}

/* While the source has its mark, new keys go to the target, so the source stays empty (protocol.md §9.2). */
static void write_move(RepairScript *script, const Action *action)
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

/* fix would also close open slots, and it does not look at the keys of replicas (protocol.md §9.14). */
static void write_fix(RepairScript *script, const Action *action)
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
    write_command(script, action);
    shell->depth--;
    wait_for_service(script, action->host);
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

void checks_write_start(RepairScript *script)
{
    const Survey *survey = script->survey;
    const Remedies *remedies = &script->plan->remedies;
    for (uint32_t i = 0; i < remedies->count; i++) {
        for (uint32_t k = 0; k < remedies->items[i].actions.count; k++) {
            const Action *action = &remedies->items[i].actions.items[k];
            if (action->kind == ACTION_HEAL) return; /* later nodes may be unreachable until then */
            if (needs_identity(action)) check_unchanged(script, action->host);
            if (has_peer(action)) check_unchanged(script, action->other);
        }
    }
    for (EACH_NODE(node, &survey->members)) {
        if (plan_reconnects(script->plan, survey, node))
            check_copy(script, survey->nodes[node].primary, node);
    }
}

void checks_write_action(RepairScript *script, const Remedy *remedy, const Action *action)
{
    if (needs_identity(action)) identify(script, action->host);
    if (has_peer(action)) identify(script, action->other);
    check_assignment(script, remedy, action);
    if (action_sends(action, "CLUSTER REPLICATE")) check_replicate(script, action);
    if (action_sends(action, "CLUSTER RESET")) check_reset(script, action);
    if (action_sends(action, "CLUSTER FORGET")) check_forget(script, remedy, action);
    if (action->kind == ACTION_MIGRATE_KEYS || action_sends(action, "CLUSTER SETSLOT"))
        check_open_slot(script, remedy, action);

    if (action->kind == ACTION_MIGRATE_KEYS) write_move(script, action);
    else if (action->kind == ACTION_FIX_COVERAGE) write_fix(script, action);
    else if (action_sends(action, "CLUSTER FAILOVER")) write_failover(script, action);
    /* A source that gives away its last slot becomes a replica. */
    else if (action->is_handover && action->host == action->other)
        write_command_unless(script, action, "slave");
    else write_command(script, action);
}
