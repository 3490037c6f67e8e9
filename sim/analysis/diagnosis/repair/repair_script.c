/* repair_script.c -- This file writes a plan as a list of steps, and as a shell script that runs them in order. */
#include "sim/analysis/diagnosis/repair/repair_checks.h"

#include <inttypes.h>

/* Appends a `sleep` command, rounded up to tenths of a second. */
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

/* --- the steps, as commands and as Lua --- */

static bool is_for_open_slots(const Remedy *remedy)
{
    return remedy->actions.items[0].slot_step != SLOT_STEP_NONE;
}

/* Returns how long to sleep before an action. Actions for open slots await their replies, so only the first sleeps. */
static SimSpan pause_before(const Remedy *remedy, const Action *action, SimSpan elapsed)
{
    bool is_in_loop = is_for_open_slots(remedy) && action > remedy->actions.items;
    return action->after > elapsed && !is_in_loop ? action->after - elapsed : 0;
}

static void add_step(Repair *repair, const Action *action, const DiagnosisInput *input,
                     SimSpan elapsed)
{
    array_push(NULL, &repair->steps, action_step(action, input));
    if (input->lists) return;
    if (action->after > elapsed)
        text_append(next_line(&repair->lua), "wait \"%" PRIu64 "ms\"",
                    (action->after - elapsed) / SIM_MS);
    action_append_lua(next_line(&repair->lua), action, &input->state);
}

/* --- the script --- */

static void announce_remedy(RepairScript *script, uint32_t index)
{
    const Remedies *remedies = &script->plan->remedies;
    Text sentence = {0}, *out = shell_line(&script->shell);
    text_append(&sentence, "Step %u of %u: %s", index + 1, remedies->count,
                remedies->items[index].title);
    text_append(out, "printf '%%s\\n' ");
    checks_append_sentence(out, text_chars(&sentence));
    text_deinit(&sentence);
}

static void write_remedy(RepairScript *script, const Remedy *remedy, Repair *repair,
                         SimSpan *elapsed)
{
    const DiagnosisInput *input = script->survey->input;
    for (EACH_ACTION(action, remedy)) {
        if (action->kind == ACTION_WAIT) continue;
        SimSpan pause = pause_before(remedy, action, *elapsed);
        if (pause > 0) {
            append_sleep(shell_line(&script->shell), pause);
            append_sleep(next_line(&repair->commands), pause);
        }
        add_step(repair, action, input, *elapsed);
        *elapsed = action->after;
        script->shell.is_tls |= action_needs_tls(action, input);
        if (is_for_open_slots(remedy)) continue;
        action_append_guarded_command(next_line(&repair->commands), action, input);
        checks_write_action(script, remedy, action);
    }
    if (!is_for_open_slots(remedy)) return;
    slot_loops_write_commands(remedy, input, next_line(&repair->commands));
    slot_loops_write_script(script, remedy);
}

/* Returns whether the repair needs a shell script: it has a pause, calls redis-cli, or has a command among several
 * steps. */
static bool needs_script(const Repair *repair)
{
    bool has_command = false;
    for (EACH_ITEM(RepairStep, step, &repair->steps)) {
        if (step->after > 0) return true;
        has_command |= text_chars(&step->command)[0] != '#';
    }
    return repair->calls_redis || (has_command && repair->steps.count > 1);
}

void plan_write_steps(const Plan *plan, const Survey *survey, Repair *repair)
{
    RepairScript script = {.survey = survey,
                           .plan = plan,
                           .overwrites = overwrites_of_plan(plan, survey),
                           .forgotten = NODE_NONE};
    SimSpan elapsed = 0;
    script.shell.program = action_program(survey->input);
    for (uint32_t i = 0; i < script.overwrites.count; i++) {
        Action query = {.kind = ACTION_CALL,
                        .host = survey->nodes[script.overwrites.items[i].copies.kept].host};
        script.shell.is_tls |= action_needs_tls(&query, survey->input);
    }
    checks_write_start(&script);
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        announce_remedy(&script, i);
        write_remedy(&script, &plan->remedies.items[i], repair, &elapsed);
    }
    checks_write_end(&script);
    repair->calls_redis = shell_calls_redis(&script.shell);
    bool asks = script.overwrites.count > 0;
    shell_finish(&script.shell, &repair->script);
    array_deinit(NULL, &script.overwrites);
    if (asks || needs_script(repair)) return;
    text_clear(&repair->script);
    text_append(&repair->script, "%s", text_chars(&repair->commands));
}
