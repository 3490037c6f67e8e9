/* repair_script.c -- the steps of a plan, and the script that runs them in order (repair_script.h). */
#include "sim/analysis/diagnosis/repair_script.h"

#include "sim/analysis/diagnosis/lists.h"
#include "sim/base/quote.h"

/* In tenths of a second, rounded up. */
static void append_sleep(Text *out, SimSpan span)
{
    unsigned tenths = (unsigned)((span + 100 * SIM_MS - 1) / (100 * SIM_MS));
    text_append(out, "sleep %u", tenths / 10);
    if (tenths % 10 != 0) text_append(out, ".%u", tenths % 10);
}

static Text *next_line(Text *lines)
{
    if (lines->size > 0) text_append(lines, "\n");
    return lines;
}

static bool is_manual(const RepairStep *step)
{
    return text_chars(&step->command)[0] == '#';
}

static void write_manual(Shell *shell, const RepairStep *step)
{
    Text sentence = {0};
    text_append(&sentence, "Now%s", step->command.chars + 1);
    quote_shell_keeping(shell_call(shell, SHELL_ASK_OPERATOR), slice_of(sentence.chars), NAME_MARK);
    text_deinit(&sentence);
}

static void write_step(RepairScript *script, const Remedy *remedy, const Action *action,
                       const RepairStep *step)
{
    if (action_calls_redis(action)) checks_write_action(script, remedy, action);
    else if (is_manual(step)) write_manual(&script->shell, step);
    else text_append(shell_line(&script->shell), "%s || abort_repair", text_chars(&step->command));
    if (action->kind == ACTION_START || action->kind == ACTION_THAW)
        bitset_add(script->started, action->host);
}

/* Instructions for the operator alone need no script, nor does one command for a machine. */
static bool needs_script(const Repair *repair)
{
    bool has_command = false;
    for (uint32_t i = 0; i < repair->steps.count; i++) {
        const RepairStep *step = &repair->steps.items[i];
        if (step->after > 0) return true;
        has_command |= !is_manual(step);
    }
    return repair->calls_redis || (has_command && repair->steps.count > 1);
}

bool plan_reconnects(const Plan *plan, const Survey *survey, NodeId replica)
{
    NodeId primary = survey->nodes[replica].primary;
    if (!survey->nodes[replica].runs || primary == NODE_NONE || !survey->nodes[primary].runs)
        return false;
    if (matrix_has(&survey->links, replica, primary) &&
        survey_sync_problem(survey, replica, primary) == SYNC_WORKS)
        return false;
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        const Action *first = &plan->remedies.items[i].actions.items[0];
        if (first->kind == ACTION_HEAL || first->kind == ACTION_SET_MASTERAUTH ||
            action_sends(first, "CLUSTER MEET") ||
            action_sends(first, "CONFIG SET cluster-announce-ip"))
            return true;
    }
    return false;
}

void plan_write_steps(const Plan *plan, const Survey *survey, Repair *repair)
{
    RepairScript script = {.survey = survey, .plan = plan, .forgotten = NODE_NONE};
    SimSpan elapsed = 0;
    script.shell.program = action_program(survey->facts);
    checks_write_start(&script);
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        const Remedy *remedy = &plan->remedies.items[i];
        for (uint32_t k = 0; k < remedy->actions.count; k++) {
            const Action *action = &remedy->actions.items[k];
            if (action->kind == ACTION_WAIT) continue;
            RepairStep step = action_step(action, survey->facts);
            if (step.after > elapsed) {
                append_sleep(shell_line(&script.shell), step.after - elapsed);
                append_sleep(next_line(&repair->commands), step.after - elapsed);
            }
            text_append(next_line(&repair->commands), "%s", text_chars(&step.command));
            elapsed = step.after;
            write_step(&script, remedy, action, &step);
            array_push(NULL, &repair->steps, step);
            repair->calls_redis |= action_calls_redis(action);
            script.shell.is_tls |= action_needs_tls(action, survey->facts);
        }
    }
    shell_finish(&script.shell, &repair->script);
    if (needs_script(repair)) return;
    text_clear(&repair->script);
    text_append(&repair->script, "%s", text_chars(&repair->commands));
}
