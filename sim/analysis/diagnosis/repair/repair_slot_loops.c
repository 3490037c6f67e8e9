/* repair_slot_loops.c -- the steps for open slots, as loops of a shell (repair_script.h).
 *
 * An interrupted reshard can leave hundreds of slots open between the same nodes. The steps of each slot are written
 * with a variable in place of its number, and all slots whose steps then have the same text share one loop. */
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/analysis/diagnosis/repair/repair_checks.h"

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
    SlotSteps example;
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
    copy.number = SLOT_OF_LOOP;
    if (action->kind == ACTION_CALL)
        snprintf(copy.line, sizeof(copy.line), SETSLOT "$slot%.80s",
                 strchr(action->line + strlen(SETSLOT), ' '));
    return copy;
}

/* Adds the slot to the shell loop whose commands equal *body, or to a new loop. Takes ownership of *body. */
static void add_to_loop(Loops *loops, SlotSteps steps, Text *body)
{
    uint32_t i = 0;
    while (i < loops->count && strcmp(text_chars(&loops->items[i].body), text_chars(body)) != 0)
        i++;
    if (i == loops->count) array_push(NULL, loops, ((Loop){.body = *body, .example = steps}));
    else text_deinit(body);
    bitset_add(loops->items[i].slots, steps.slot);
    *body = (Text){0};
}

static void loops_deinit(Loops *loops)
{
    for (uint32_t i = 0; i < loops->count; i++) text_deinit(&loops->items[i].body);
    array_deinit(NULL, loops);
}

/* --- bare commands --- */

static void append_loop(const Loop *loop, const DiagnosisInput *input, Text *out)
{
    Shell header = {0};
    if (bitset_count(loop->slots, SLOT_WORDS) == 1) {
        for (const Action *action = loop->example.first; action < loop->example.end; action++) {
            if (action > loop->example.first) text_append(out, "\n");
            action_append_guarded_command(out, action, input);
        }
        return;
    }
    slot_checks_append_slots(&header, loop->slots, true);
    text_append(out, "for slot in %s; do%s\ndone", text_chars(&header.body),
                text_chars(&loop->body));
    text_deinit(&header.body);
}

void slot_loops_write_commands(const Remedy *remedy, const DiagnosisInput *input, Text *out)
{
    Loops loops = {0};
    for (SlotSteps steps = {0}; next_steps(remedy, &steps);) {
        Text body = {0};
        for (const Action *action = steps.first; action < steps.end; action++) {
            Action looped = with_variable(action);
            text_append(&body, "\n  ");
            action_append_guarded_command(&body, &looped, input);
        }
        add_to_loop(&loops, steps, &body);
    }
    for (uint32_t i = 0; i < loops.count; i++) {
        if (i > 0) text_append(out, "\n");
        append_loop(&loops.items[i], input, out);
    }
    loops_deinit(&loops);
}

/* --- the checked script --- */

static const OpenSlotState *find_leaving(const Survey *survey, NodeId owner, uint16_t slot)
{
    const OpenSlotState *mark =
        owner == NODE_NONE ? NULL : survey_open_slot(survey, owner, slot, false);
    return mark && mark->peer < survey->node_count ? mark : NULL;
}

static void check_mark(RepairScript *script, const Action *move)
{
    text_append(shell_call(&script->shell, SHELL_CHECK_NODE),
                "%s \"myself,master.*\\[$slot->-%.8s\"", HOST(script, move->host),
                checks_id_of(script, checks_node_at(script, move->other)));
}

static void write_gathering(RepairScript *script, HostId keeper)
{
    text_append(shell_call(&script->shell, SHELL_GATHER_KEYS), "$slot %s %.40s",
                HOST(script, keeper), checks_id_of(script, checks_node_at(script, keeper)));
}

/* Writes a SETSLOT in a shell loop. Its error is ignored if the source lost its last slot and became a replica. */
static void write_command(RepairScript *script, const Action *action)
{
    Action looped = with_variable(action);
    if (action->slot_step == SLOT_STEP_GATHERING) return;
    if (action->slot_step == SLOT_STEP_HANDOVER && action->host == action->other)
        checks_write_command_unless(script, &looped, "slave");
    else checks_write_command(script, &looped);
}

/* Writes the steps that finish a migration. No key can appear on the emptied source while it is MIGRATING (§9.2). */
static void write_finish(RepairScript *script, SlotSteps steps, const Action *move)
{
    const Lists *lists = script->survey->input->lists;
    NodeId source = checks_node_at(script, move->host);
    const OpenSlotState *mark = find_leaving(script->survey, source, steps.slot);
    const NodeList *own = lists ? lists->nodes[source].own : NULL;
    if (mark && mark->peer == checks_node_at(script, move->other) &&
        (!lists || (own && !own->is_anonymous)))
        check_mark(script, move);
    for (const Action *action = steps.first; action < steps.end; action++) {
        if (action != move) {
            write_command(script, action);
            continue;
        }
        text_append(shell_call(&script->shell, SHELL_MOVE_KEYS), "$slot %s %s served",
                    HOST(script, move->host), HOST(script, move->other));
        write_gathering(script, move->other);
        check_mark(script, move);
    }
}

/* Writes the steps that return the moved keys to the owner. Once the owner stops MIGRATING, clients miss the keys that
 * are not back yet, so a script that aborts meanwhile sets MIGRATING again. The target's keys, which clients were
 * reading, return first, so that no copy from another node takes their place. */
static void write_return(RepairScript *script, SlotSteps steps, NodeId owner)
{
    const Survey *survey = script->survey;
    const OpenSlotState *mark = find_leaving(survey, owner, steps.slot);
    const Action *action = steps.first;
    bool restores =
        mark && checks_answers(script, mark->peer) && survey->nodes[mark->peer].is_primary;
    if (action->host == survey->nodes[owner].host) write_command(script, action++);
    if (restores)
        text_append(shell_line(&script->shell),
                    "trap \"printf 'Opening slot $slot again: '; %s %s CLUSTER SETSLOT $slot "
                    "MIGRATING %.40s\" EXIT; trap 'exit 1' INT",
                    shell_use(&script->shell, SHELL_QUERY_NODE), AT(script, owner),
                    checks_id_of(script, mark->peer));
    write_gathering(script, survey->nodes[owner].host);
    if (restores) {
        text_append(&script->shell.body, " %s", AT(script, mark->peer));
        text_append(shell_line(&script->shell), "trap - EXIT");
    }
    for (; action < steps.end; action++) write_command(script, action);
}

/* Returns whether the steps leave keys of the slot on nodes that do not own it, as when the owner does not answer. */
static bool abandons_strays(const RepairScript *script, SlotSteps steps, NodeId owner)
{
    for (const Action *action = steps.first; action < steps.end; action++) {
        if (action->kind == ACTION_MIGRATE_KEYS) return false;
        if (action->slot_step == SLOT_STEP_ABANDON) return true;
    }
    return owner == NODE_NONE || !checks_answers(script, owner);
}

static void write_body(RepairScript *script, SlotSteps steps)
{
    NodeId owner = script->survey->newest[steps.slot];
    for (const Action *action = steps.first; action < steps.end; action++) {
        if (action->kind != ACTION_MIGRATE_KEYS || action->slot_step != SLOT_STEP_PLAIN) continue;
        write_finish(script, steps, action);
        return;
    }
    if (!is_correction(steps.first) && !abandons_strays(script, steps, owner)) {
        write_return(script, steps, owner);
        return;
    }
    for (const Action *action = steps.first; action < steps.end; action++)
        write_command(script, action);
}

/* Makes the script ask the operator before it gives up keys: on a target that is down, or on any non-owner. */
static void check_losses(RepairScript *script, const Remedy *remedy)
{
    const Survey *survey = script->survey;
    uint64_t abandoned[SLOT_WORDS] = {0};
    Loops lost = {0};
    for (SlotSteps steps = {0}; next_steps(remedy, &steps);) {
        NodeId owner = survey->newest[steps.slot];
        const OpenSlotState *mark = find_leaving(survey, owner, steps.slot);
        Text id = {0};
        if (is_correction(steps.first)) continue;
        if (abandons_strays(script, steps, owner)) bitset_add(abandoned, steps.slot);
        if (!mark || checks_answers(script, mark->peer)) continue;
        text_append(&id, "%.8s", checks_id_of(script, mark->peer));
        add_to_loop(&lost, steps, &id);
    }
    for (uint32_t i = 0; i < lost.count; i++) {
        text_append(shell_call(&script->shell, SHELL_CHECK_MOVED), "%s ",
                    text_chars(&lost.items[i].body));
        slot_checks_append_slots(&script->shell, lost.items[i].slots, true);
    }
    if (bitset_count(abandoned, SLOT_WORDS) > 0)
        slot_checks_write_stranded(script, abandoned, HOST_NONE);
    loops_deinit(&lost);
}

void slot_loops_write_script(RepairScript *script, const Remedy *remedy)
{
    Shell *shell = &script->shell;
    Loops loops = {0};
    script->has_changed_owners = true;
    for (uint32_t i = 0; i < remedy->actions.count; i++)
        checks_identify(script, remedy->actions.items[i].host);
    checks_write_overwrites(script, remedy->actions.items);
    slot_checks_find_strays(script);
    check_losses(script, remedy);

    Text before = shell->body;
    shell->body = (Text){0};
    shell->depth++;
    for (SlotSteps steps = {0}; next_steps(remedy, &steps);) {
        write_body(script, steps);
        add_to_loop(&loops, steps, &shell->body);
    }
    shell->depth--;
    shell->body = before;

    for (uint32_t i = 0; i < loops.count; i++) {
        text_append(shell_line(shell), "for slot in ");
        slot_checks_append_slots(shell, loops.items[i].slots, true);
        text_append(&shell->body, "; do%s", text_chars(&loops.items[i].body));
        text_append(shell_line(shell), "done");
    }
    loops_deinit(&loops);
}
