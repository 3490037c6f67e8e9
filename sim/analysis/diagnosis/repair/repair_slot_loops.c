/* repair_slot_loops.c -- the steps for open slots, as loops of a shell (repair_script.h).
 *
 * An interrupted reshard can leave hundreds of slots open between the same nodes. The steps of each slot are written
 * with a variable in place of its number, and all slots whose steps then have the same text share one loop. */
#include "sim/analysis/diagnosis/repair/repair_script.h"

#include <stdio.h>
#include <string.h>

#define SETSLOT "CLUSTER SETSLOT "

/* --- loops --- */

/* A run of a remedy's actions for one open slot. Actions that only correct a node's wrong owner form their own run. */
typedef struct SlotSteps {
    const Action *first, *end;
    uint16_t slot;
} SlotSteps;

typedef struct Loop {
    Text body;
    uint64_t slots[SLOT_WORDS];
} Loop;
typedef ARRAY_OF(Loop) Loops;

static bool is_correction(const Action *action)
{
    return action->slot_step == SLOT_STEP_CORRECTION;
}

/* Advances *steps, which starts zero-initialized, to the actions of the next slot. Returns false at the end. */
static bool next_steps(const Remedy *remedy, SlotSteps *steps)
{
    const Action *last = remedy->actions.items + remedy->actions.count;
    const Action *first = steps->end ? steps->end : remedy->actions.items, *end = first;
    while (end < last && end->number == first->number && is_correction(end) == is_correction(first))
        end++;
    if (end > first) *steps = (SlotSteps){first, end, (uint16_t)first->number};
    return end > first;
}

static Action with_variable(const Action *action)
{
    Action copy = *action;
    if (action->kind == ACTION_CALL)
        snprintf(copy.line, sizeof(copy.line), SETSLOT "$slot%.80s",
                 strchr(action->line + strlen(SETSLOT), ' '));
    return copy;
}

typedef void WriteBody(RepairScript *script, SlotSteps steps);

/* Calls `write` for each slot, and joins the slots for which it writes the same lines into one loop. */
static void write_loops(RepairScript *script, const Remedy *remedy, WriteBody *write)
{
    Shell *shell = &script->shell;
    Loops loops = {0};
    Text before = shell->body;
    shell->depth++;
    for (SlotSteps steps = {0}; next_steps(remedy, &steps);) {
        uint32_t i = 0;
        shell->body = (Text){0};
        write(script, steps);
        if (shell->body.size == 0) continue;
        while (i < loops.count && strcmp(loops.items[i].body.chars, shell->body.chars) != 0) i++;
        if (i == loops.count) array_push(NULL, &loops, ((Loop){.body = shell->body}));
        else text_deinit(&shell->body);
        bitset_add(loops.items[i].slots, steps.slot);
    }
    shell->depth--;
    shell->body = before;
    for (uint32_t i = 0; i < loops.count; i++) {
        text_append(shell_line(shell), "for slot in ");
        slot_checks_append_slots(shell, loops.items[i].slots, true);
        text_append(&shell->body, "; do%s", text_chars(&loops.items[i].body));
        text_append(shell_line(shell), "done");
        text_deinit(&loops.items[i].body);
    }
    array_deinit(NULL, &loops);
}

/* --- the lines for one slot --- */

/* Returns the step that moves the owner's keys to the target, or NULL if the slot stays with its owner. */
static const Action *find_move(SlotSteps steps)
{
    for (const Action *action = steps.first; action < steps.end; action++) {
        if (action->kind == ACTION_MIGRATE_KEYS) return action;
    }
    return NULL;
}

/* Returns the node that has the slot and all its keys after the steps, or NODE_NONE. */
static NodeId find_keeper(const RepairScript *script, SlotSteps steps)
{
    const Action *move = find_move(steps);
    return move ? script_node_at(script, move->other) : script->survey->newest[steps.slot];
}

/* Writes a call of a helper function with the slot, its owner, and the node that will have all its keys. */
static void write_slot_call(RepairScript *script, const char *helper, SlotSteps steps)
{
    const Action *move = find_move(steps);
    NodeId keeper = find_keeper(script, steps);
    text_append(shell_call(&script->shell, helper), "$slot %s %s",
                move ? HOST(script, move->host) : AT(script, keeper), AT(script, keeper));
}

static void write_checks(RepairScript *script, SlotSteps steps)
{
    if (find_move(steps)) {
        write_slot_call(script, "check_migration", steps);
    } else if (!is_correction(steps.first)) {
        if (find_keeper(script, steps) != NODE_NONE)
            write_slot_call(script, "check_direction", steps);
        text_append(shell_call(&script->shell, "check_hidden"), "$slot none");
    }
}

/* This precedes the corrections of owners, after which no command shows that the target has missed a change. */
static void write_preparation(RepairScript *script, SlotSteps steps)
{
    const Action *move = find_move(steps);
    if (move && move->may_miss_owner) write_slot_call(script, "learn_owner", steps);
}

/* Clients find the same keys after each line, so the script may end anywhere. No key can appear on the emptied source
 * while it is MIGRATING (§9.2). */
static void write_steps(RepairScript *script, SlotSteps steps)
{
    const Action *move = find_move(steps);
    NodeId keeper = is_correction(steps.first) ? NODE_NONE : find_keeper(script, steps);
    text_append(shell_call(&script->shell, "check_marks"), "$slot");
    if (!move && keeper != NODE_NONE) write_slot_call(script, "gather_keys", steps);
    for (const Action *action = steps.first; action < steps.end; action++) {
        Action looped = with_variable(action);
        if (action == move) {
            write_slot_call(script, "move_keys", steps);
            write_slot_call(script, "gather_keys", steps);
        } else if (action->slot_step != SLOT_STEP_HANDOVER) {
            /* The command before this one may have waited long for a frozen target. */
            if (action_sends(&looped, SETSLOT "$slot MIGRATING"))
                write_slot_call(script, "check_direction", steps);
            checks_write_command(script, &looped);
        }
    }
    if (move) write_slot_call(script, "hand_over", steps);
    if (move || keeper == NODE_NONE) return;
    HostId hosts[] = {script->survey->nodes[keeper].host, steps.first->host};
    for (size_t i = 0; i < ARRAY_LENGTH(hosts); i++)
        text_append(shell_call(&script->shell, "wait_for"), "slot_is_closed $slot %s %s",
                    HOST(script, hosts[i]), AT(script, keeper));
}

/* The marks are recorded before the search, so that a later change of them also reveals an outdated search. */
void slot_loops_write_checks(RepairScript *script, const Remedy *remedy)
{
    for (EACH_ACTION(action, remedy)) checks_identify(script, action->host);
    slot_checks_call_for_primaries(script, "record_marks");
    slot_checks_call_for_primaries(script, "find_strays");
    slot_checks_write_successors(script, remedy);
    write_loops(script, remedy, write_checks);
}

void slot_loops_write_steps(RepairScript *script, const Remedy *remedy)
{
    script->has_changed_owners = true;
    write_loops(script, remedy, write_preparation);
    write_loops(script, remedy, write_steps);
}
