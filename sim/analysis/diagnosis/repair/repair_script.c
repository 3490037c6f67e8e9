/* repair_script.c -- This file writes a plan as a list of steps, and as a shell script that runs them in order. */
#include "sim/analysis/diagnosis/repair/repair_script.h"

#include <inttypes.h>
#include <string.h>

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
    RepairStep step = action_step(action, input);
    array_push(NULL, &repair->steps, step);
    text_append(next_line(&repair->commands), "%s", text_chars(&step.command));
    if (input->lists) return;
    if (action->after > elapsed)
        text_append(next_line(&repair->lua), "wait \"%" PRIu64 "ms\"",
                    (action->after - elapsed) / SIM_MS);
    action_append_lua(next_line(&repair->lua), action, &input->state);
}

/* --- the script --- */

static void write_message(RepairScript *script, const char *sentence)
{
    Text *out = shell_line(&script->shell);
    text_append(out, "printf '%%s.\\n' ");
    checks_append_sentence(out, sentence);
}

/* Returns whether the proofs of the remedy can run before the first step. Later nodes may not answer until an earlier
 * step has restored them, and keys can be measured only while the cluster is up. */
static bool is_provable_at_start(const Plan *plan, const Remedy *remedy)
{
    for (const Remedy *earlier = plan->remedies.items; earlier < remedy; earlier++) {
        const Action *first = &earlier->actions.items[0];
        if (action_brings_back(first) || first->kind == ACTION_HEAL || is_for_open_slots(remedy))
            return false;
    }
    return true;
}

/* The operator may take long to answer, so the nodes are checked again after a question. */
static void write_start(RepairScript *script, const Stakes *stakes, const Repair *repair)
{
    Shell *shell = &script->shell;
    if (repair->warning.size > 0) write_message(script, repair->warning.chars);
    if (plan_has_action(script->plan, ACTION_MIGRATE_KEYS, ""))
        write_message(script, "Keys move in batches, and a stop leaves their slot open. Writes to "
                              "their source wait for each batch, and for a target that freezes");
    uint32_t start = shell->body.size;
    checks_write_nodes(script);
    bool has_checks = shell_extract(shell, start, "check_nodes",
                                    "check_nodes: stops unless the nodes are as diagnosed.");
    start = shell->body.size;
    for (EACH_ITEM(Stake, stake, stakes))
        checks_append_sentence(shell_call(shell, "add_risk"), stake->sentence.chars);
    for (EACH_REMEDY(remedy, script->plan)) {
        if (is_provable_at_start(script->plan, remedy)) checks_write_proofs(script, remedy);
    }
    if (!shell_extract(shell, start, "find_risks",
                       "find_risks: saves the possible losses for the question."))
        return;
    text_append(shell_line(shell), "ask_operator");
    if (has_checks) text_append(shell_line(shell), "[ -z \"$answer\" ] || check_nodes");
}

static void write_remedy(RepairScript *script, const Remedy *remedy, Repair *repair,
                         SimSpan *elapsed)
{
    const Remedies *remedies = &script->plan->remedies;
    Text sentence = {0};
    text_append(&sentence, "Step %u of %u: %s", (unsigned)(remedy - remedies->items) + 1,
                remedies->count, remedy->title);
    write_message(script, sentence.chars);
    text_deinit(&sentence);
    bool is_proved = is_provable_at_start(script->plan, remedy);
    for (EACH_ACTION(action, remedy)) {
        if (action->kind == ACTION_WAIT) continue;
        SimSpan pause = pause_before(remedy, action, *elapsed);
        if (pause > 0) {
            append_sleep(shell_line(&script->shell), pause);
            append_sleep(next_line(&repair->commands), pause);
        }
        if (!is_proved && checks_write_proofs(script, remedy))
            text_append(shell_line(&script->shell), "ask_operator");
        is_proved = true;
        add_step(repair, action, script->survey->input, *elapsed);
        *elapsed = action->after;
        script->shell.is_tls |= action_needs_tls(action, script->survey->input);
        script->is_impossible |= action->slot_step == SLOT_STEP_ABANDON || action->is_guess;
        if (!is_for_open_slots(remedy)) checks_write_action(script, action);
    }
    if (is_for_open_slots(remedy)) slot_loops_write_steps(script, remedy);
}

/* A repair without a script has its commands as comments, so that running the field does nothing unchecked. */
static void write_comments(Repair *repair)
{
    text_clear(&repair->script);
    for (const char *at = text_chars(&repair->commands); *at != '\0';) {
        int size = (int)strcspn(at, "\n");
        text_append(next_line(&repair->script), "%s%.*s", *at == '#' ? "" : "# ", size, at);
        at += size + (at[size] == '\n');
    }
}

void plan_write_steps(const Plan *plan, const Survey *survey, const Stakes *stakes, Repair *repair)
{
    RepairScript script = {.survey = survey, .plan = plan};
    Shell *shell = &script.shell;
    SimSpan elapsed = 0;
    Text title = {0};
    shell->program = action_program(survey->input);
    shell->is_tls = survey->witness != NODE_NONE &&
                    action_needs_tls(
                        &(Action){.kind = ACTION_CALL, .host = survey->nodes[survey->witness].host},
                        survey->input);
    write_start(&script, stakes, repair);
    uint32_t start = shell->body.size;
    for (EACH_REMEDY(remedy, plan)) write_remedy(&script, remedy, repair, &elapsed);
    if (!shell_has_room(shell, 1))
        shell_extract(shell, start, "run_steps", "run_steps: sends the commands of the repair.");
    start = shell->body.size;
    checks_write_result(&script);
    shell_extract(shell, start, "check_result",
                  "check_result: stops unless the steps have had their effect.");
    checks_append_sentence(&title, text_chars(&repair->title));
    shell_finish(shell, text_chars(&title), &repair->script);
    text_deinit(&title);
    if (script.is_impossible) write_comments(repair);
}
