/* run_actions.c -- what the user can do to the cluster of the run screen; see run.h. Each action is recorded
 * (hand.c), so it prints its line of Lua and can be undone. */
#include "viz/app/app.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/base/text/quote.h"
#include "sim/trace/address.h"
#include "viz/app/action_commands.h"
#include "viz/app/actions.h"
#include "viz/draw/letters.h"
#include "viz/scene/choice.h"
#include "viz/scene/markup.h"
#include "viz/screens/run/control/next_step.h"

#include <ctype.h>
#include <string.h>

#define STARTUP_SPAN ((SimSpan)2200 * SIM_MS) /* a new primary's delay, and two runs of its cron */
#define JOIN_SPAN    ((SimSpan)20 * SIM_SEC)  /* the longest wait for a new node */
#define REASON_MAX   160u /* the most bytes of a failure's reason that are shown */

static const char *name_of(const App *app, int64_t host)
{
    return app->model.state.hosts.items[host].name;
}

/* --- the text --- */

static void report_failure(App *app, const char *summary, const char *reason)
{
    Text escaped = {0};
    char line[sizeof(Error) + REASON_MAX];
    uint32_t size = (uint32_t)strcspn(reason, "\n");
    if (size > REASON_MAX) size = letters_whole(reason, REASON_MAX);
    while (size > 0 && (reason[size - 1] == '.' || reason[size - 1] == ' ')) size--;
    snprintf(line, sizeof(line), "%s: %.*s", summary, (int)size, reason);
    line[0] = (char)toupper((unsigned char)line[0]);
    markup_escape(line, &escaped);
    run_notify(app, "%s.", text_chars(&escaped));
    text_deinit(&escaped);
}

void run_report_warnings(App *app)
{
    uint32_t count;
    const ScriptWarning *warnings = script_warnings(app->source.script, &count);
    const OperationModel *operation = &app->model.operation;
    /* The simulation is ahead of the picture. */
    while (count > app->run.warning_count && warnings[count - 1].time > app->time) count--;
    /* The caption says itself that a migration has stopped, and why. */
    if (count > app->run.warning_count) text_clear(&app->run.screen.event);
    if (count > app->run.warning_count &&
        (operation->moved == 0 || operation->moved >= operation->planned))
        report_failure(app, warnings[count - 1].problem.text, warnings[count - 1].reason.text);
    app->run.warning_count = count;
}

/* --- faults --- */

static bool run_line(App *app, const Text *line)
{
    bool ok = hand_do(app, text_chars(line));
    if (!ok) report_failure(app, "That failed", app->ui.message);
    return ok;
}

static bool is_down(const App *app, HostId host)
{
    return figure_node_look(&app->model, host).is_down;
}

/* Moves a host to another side of a partition. The new network rules are added before the old ones are removed, so that
 * no packet slips through. */
static void join_side(App *app, RunCommand command)
{
    const Model *model = &app->model;
    uint16_t sides[HOSTS_MAX] = {0};
    uint32_t hosts = model->hosts.count, islands = model->islands.count;
    uint32_t old_rules = model->state.rules.count;
    for (uint32_t host = 0; host < hosts; host++) sides[host] = model->hosts.items[host].island;
    sides[command.host] = sides[command.argument];
    for (uint32_t island = 0; island < islands; island++) {
        Command cut = {0};
        for (uint32_t host = 0; host < hosts; host++) {
            if (sides[host] >= island)
                bitset_add(sides[host] == island ? cut.u.rule.from : cut.u.rule.to, host);
        }
        if (bitset_count(cut.u.rule.from, BITSET_WORDS_HOSTS) > 0 &&
            bitset_count(cut.u.rule.to, BITSET_WORDS_HOSTS) > 0)
            fault_add_cut(app, &cut);
    }
    for (uint32_t i = old_rules; i-- > 0;) {
        const NetRuleState *rule = &model->state.rules.items[i];
        if (rule_cuts(rule))
            hand_act(app, &(Command){
                              .kind = CMD_RULE_REMOVE, .host = HOST_NONE, .u.rule.id = rule->rule});
    }
}

static void fault_message(App *app)
{
    SimTime sent = app->run.message_fault.u.message.after;
    if (!hand_act(app, &app->run.message_fault)) return;
    source_run(&app->source, sent);
    play_jump(app, sent);
    app->ui.chosen_message = app->run.faulted_message;
}

/* --- administration --- */

static void fail_over(App *app, RunCommand command, Text *line)
{
    text_append(line, "spawn(function() ");
    script_host_lua(app->source.script, (HostId)command.argument, line);
    text_append(line, ":failover() end)");
    run_line(app, line);
}

static void replicate(App *app, RunCommand command, Text *line)
{
    Sim *sim = script_sim(app->source.script);
    text_append(line, "spawn(function() ");
    script_host_lua(app->source.script, command.host, line);
    text_append(line, ":admin(\"CLUSTER REPLICATE %s\") end)",
                sim_node_id(sim, sim_host_node(sim, (HostId)command.argument)));
    run_line(app, line);
}

/* Returns a running node of the cluster for redis-cli to connect to, or reports the reason and returns HOST_NONE. */
static HostId find_entry(App *app)
{
    const Model *model = &app->model;
    uint64_t hosts[BITSET_WORDS_HOSTS];
    tab_why_scope(app, hosts);
    if (model->operation.seq > 0 && model->operation.ended == 0) {
        run_notify(app, "Another operation is still running.");
        return HOST_NONE;
    }
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (bitset_has(hosts, host) && state_runs_node(&model->state.hosts.items[host]))
            return (HostId)host;
    }
    run_notify(app, "That needs a running node in cluster mode.");
    return HOST_NONE;
}

/* If several hosts share the IP of host `entry`, appends Lua fields that give a new node that IP and a new port. */
static void append_shared_address(const TraceState *state, HostId entry, Text *line)
{
    const AddrState *address = &state->addrs.items[state->hosts.items[entry].addr];
    uint32_t count = 0;
    uint32_t highest = 0;
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        const AddrState *other = &state->addrs.items[state->hosts.items[host].addr];
        if (!addr_same_ip(address, other)) continue;
        count++;
        if (other->port > highest) highest = other->port;
    }
    if (count > 1)
        text_append(line, ", ip = \"%s\", port = %u", addr_ip(address).chars, highest + 1);
}

static void add_node(App *app, HostId entry, Text *line)
{
    uint32_t count = app->model.hosts.count;
    if (app->model.islands.count > 1) { /* a new node would be on all sides of the partition */
        run_notify(app, "Heal the network before you add a node.");
        return;
    }
    if (entry == HOST_NONE) return;
    script_cluster_lua(app->source.script, entry, line);
    text_append(line, ":add_node(node { node_timeout = ");
    line_span(app->model.state.hosts.items[entry].node_timeout_ms * SIM_MS, line);
    text_append(line, ", profile = ");
    script_host_lua(app->source.script, entry, line);
    text_append(line, ":version()");
    append_shared_address(&app->model.state, entry, line);
    text_append(line, " }, { background = true })");
    if (run_line(app, line) && app->model.hosts.count > count)
        run_notify(app,
                   "You added *%s*. It has no slots yet: click Rebalance once it has joined, or "
                   "drag slots onto it.",
                   name_of(app, count));
}

static void start_operation(App *app, HostId entry, const char *call, Text *line)
{
    if (entry == HOST_NONE) return;
    script_cluster_lua(app->source.script, entry, line);
    text_append(line, "%s", call);
    run_line(app, line);
}

static void resume(App *app, HostId entry, Text *line)
{
    if (entry == HOST_NONE) return;
    text_clear(&app->run.shell_lines);
    next_step_append_resume(app, entry, line, &app->run.shell_lines);
    run_line(app, line);
}

/* Selects the chosen amount of slots from the start of the first range of `owner`, but at most half of its slots. */
static void choose_slots_of(App *app, HostId owner)
{
    const HostId *owners = app->model.holder_host;
    uint32_t most = (app->model.hosts.items[owner].slot_count + 1U) / 2, first = 0, count = 1;
    while (first + 1 < SLOT_COUNT && owners[first] != owner) first++;
    while (count < most && count < menu_move_amount(&app->ui) && first + count < SLOT_COUNT &&
           owners[first + count] == owner)
        count++;
    app->ui.has_choice = true;
    app->ui.choice_from = (uint16_t)first;
    app->ui.choice_to = (uint16_t)(first + count - 1);
}

static bool prepare_move(App *app, RunCommand *command)
{
    Text why = {0};
    bool gives = command->action == RUN_GIVE_SLOTS, is_dragged = command->action == RUN_MOVE_SLOTS;
    if (!is_dragged) choose_slots_of(app, gives ? command->host : (HostId)command->argument);
    if (gives) command->host = (HostId)command->argument;
    command->action = RUN_MOVE_SLOTS;
    bool fits = choice_fits(&app->model, &app->ui, command->host, &why);
    if (!fits) app_message(app, "%s", text_chars(&why));
    app->ui.has_choice &= fits;
    text_deinit(&why);
    return fits;
}

static bool prepare_repair(App *app, int64_t index)
{
    const WhyUi *why = &app->tabs.ui.why;
    RunPlayer *run = &app->run;
    const Repair *repair = index == OFFERED_REPAIR ? next_step_take_repair(app) : NULL;
    if (index >= 0 && why->repairs == REPAIRS_DONE && index < why->tested->repairs.count)
        repair = &why->tested->repairs.items[index];
    if (!repair) return false;
    text_clear(&run->lines);
    text_clear(&run->shell_lines);
    for (uint32_t i = 0; i < repair->steps.count; i++)
        text_append_bytes(&run->lines, text_chars(&repair->steps.items[i].lua),
                          repair->steps.items[i].lua.size + 1);
    text_append(&run->shell_lines, "%s", text_chars(&repair->commands));
    return true;
}

static bool knows(const TraceState *state, HostId host, HostId other)
{
    const Belief *belief = state_belief(state, host, state->hosts.items[other].node);
    return belief->known && !(belief->flags & FLAG_HANDSHAKE);
}

/* A new primary refuses keys for 2 s (§5.7), and an owner refuses to migrate to it until gossip has introduced
 * them. */
static bool is_joining(const App *app, HostId host)
{
    const TraceState *state = &app->model.state;
    const HostState *process = &state->hosts.items[host];
    uint32_t owners = 0, met = 0;
    if (!state_runs_node(process) || app->model.hosts.items[host].slot_count > 0 ||
        app->time >= process->since + JOIN_SPAN)
        return false;
    if (process->state != STATE_OK && app->time < process->since + STARTUP_SPAN) return true;
    for (uint32_t i = 0; i < app->model.hosts.count; i++) {
        if (!state_runs_node(&state->hosts.items[i]) || app->model.hosts.items[i].slot_count == 0)
            continue;
        owners++;
        met += knows(state, (HostId)i, host) && knows(state, host, (HostId)i);
    }
    return met > 0 && met < owners;
}

bool run_must_wait(const App *app, RunCommand command)
{
    if (app->ui.is_served || app->model.islands.count > 1) return false;
    if (command.action == RUN_MOVE_SLOTS)
        return command.host < app->model.hosts.count && is_joining(app, command.host);
    for (uint32_t i = 0; command.action == RUN_REBALANCE && i < app->model.hosts.count; i++) {
        if (is_joining(app, (HostId)i)) return true;
    }
    return false;
}

bool run_prepare(App *app, RunCommand *command, SimTime *time)
{
    ViewAction action = command->action;
    const Model *model = &app->model;
    if (action == RUN_MOVE_SLOTS || action == RUN_GIVE_SLOTS || action == RUN_TAKE_SLOTS)
        return prepare_move(app, command);
    if (action == RUN_REPAIR) return prepare_repair(app, command->argument);
    if (action == RUN_RESUME) return app->run.screen.next_step.action == RUN_RESUME;
    if (action == RUN_CUT) return cut_is_ready(&app->run.screen.cut, model);
    if (action == RUN_MESSAGE_FAULT) {
        if (!fault_find_message(app, (SimSpan)command->argument, &app->run.message_fault))
            return false;
        app->run.faulted_message = app->ui.chosen_message;
        *time = app->run.message_fault.u.message.after - 1;
        return true;
    }
    HostId host = user_action_needs_host(action) ? command->host : HOST_NONE;
    if (host != HOST_NONE && host >= model->hosts.count) return app->run.screen.is_loading;
    bool is_listed = user_action_is_listed(action, IN_MENU, model, host) ||
                     user_action_is_listed(action, IN_MORE, model, host);
    if (!user_action_label(action, model, host) ||
        (is_listed && user_action_is_enabled(action, model, &app->ui, host)))
        return true;
    if (host == HOST_NONE)
        run_notify(app,
                   action == RUN_HEAL ? "The network has no fault." : "That is not possible now.");
    else
        run_notify(app, "%s does not apply to *%s* now.", user_action_label(action, model, host),
                   name_of(app, host));
    return false;
}

static void move_slots(App *app, HostId host, Text *line)
{
    ScriptMove move = {.to = host};
    choice_slots(&app->ui, &move.first, &move.last);
    app->ui.has_choice = false;
    script_move_lua(app->source.script, &move, line);
    run_line(app, line);
}

static void control_steps_of_operation(App *app, ViewAction action, Text *line)
{
    bool is_in_force = user_action_is_in_force(action, &app->model, HOST_NONE);
    script_operation_lua(app->source.script,
                         action == RUN_STOP_STEPS ? (is_in_force ? "go" : "stop_after_step")
                                                  : (is_in_force ? "again" : "kill"),
                         line);
    run_line(app, line);
}

static void add_note(App *app, Text *line)
{
    Text escaped = {0};
    markup_escape(app->remark.chars, &escaped);
    text_append(line, "say ");
    quote_lua(line, slice_of(text_chars(&escaped)));
    run_line(app, line);
    text_deinit(&escaped);
}

static bool inject_fault(App *app, RunCommand command)
{
    const Cut *cut = &app->run.screen.cut;
    uint64_t alone[BITSET_WORDS_HOSTS] = {0};
    bool is_frozen = user_action_is_in_force(RUN_FREEZE, &app->model, command.host);
    switch ((int)command.action) {
    case RUN_CRASH: break; /* run_act has killed the node */
    case RUN_RESTART: fault_process(app, CMD_START, command.host); break;
    case RUN_FREEZE: fault_process(app, is_frozen ? CMD_THAW : CMD_FREEZE, command.host); break;
    case RUN_SLOW: fault_slow(app, command.host); break;
    case RUN_FILL_DISK: fault_disk(app, command.host); break;
    case RUN_ISOLATE:
        bitset_add(alone, command.host);
        fault_cut(app, alone, false);
        break;
    case RUN_CUT: fault_cut(app, cut->side, cut->is_one_way); break;
    case RUN_JOIN_SIDE: join_side(app, command); break;
    case RUN_HEAL: fault_heal(app); break;
    case RUN_MESSAGE_FAULT: fault_message(app); break;
    default: return false;
    }
    return true;
}

static void administer(App *app, RunCommand command)
{
    const Text *lines = &app->run.lines;
    Text line = {0};
    switch ((int)command.action) {
    case RUN_FAIL_OVER: fail_over(app, command, &line); break;
    case RUN_REPLICATE: replicate(app, command, &line); break;
    case RUN_ADD_NODE: add_node(app, command.host, &line); break;
    case RUN_REBALANCE:
        start_operation(app, command.host, ":rebalance { use_empty = true, background = true }",
                        &line);
        break;
    case RUN_RESUME: resume(app, command.host, &line); break;
    case RUN_MOVE_SLOTS: move_slots(app, command.host, &line); break;
    case RUN_STOP_STEPS:
    case RUN_KILL_STEPS: control_steps_of_operation(app, command.action, &line); break;
    case RUN_ADD_UNJOINED: hand_do(app, "node {}"); break;
    case RUN_ADD_NOTE: add_note(app, &line); break;
    case RUN_REPAIR:
        for (uint32_t at = 0; at < lines->size && hand_do(app, lines->chars + at);)
            at += (uint32_t)strlen(lines->chars + at) + 1;
        break;
    default: break;
    }
    text_deinit(&line);
}

bool run_act(App *app, RunCommand command)
{
    RunPlayer *run = &app->run;
    bool has_host = user_action_needs_host(command.action);
    if (has_host && command.host >= app->model.hosts.count) return true;
    if (has_host && app->model.state.hosts.items[command.host].status != PROCESS_NEVER)
        run->screen.figure.subject = command.host;
    uint32_t earlier = app->source.by_hand.count;
    bool was_down = has_host && is_down(app, command.host) && !run->has_killed;
    if (!run->has_killed &&
        (command.action == RUN_CRASH || (command.action == RUN_RESTART && !was_down)))
        run->has_killed = hand_act(app, &(Command){.kind = CMD_KILL, .host = command.host});
    if (run->has_killed && app->source.is_interrupted) return false;
    if (command.action == RUN_ADD_NODE || command.action == RUN_REBALANCE ||
        command.action == RUN_RESUME)
        command.host = find_entry(app);
    if (!inject_fault(app, command)) administer(app, command);
    if (run->has_killed || app->source.by_hand.count > earlier)
        action_commands_print(app, command, was_down);
    run->has_killed = run->screen.is_restored = false;
    cut_clear(&run->screen.cut);
    if (!app->ui.has_panel && app->ui.lens == LENS_TRUTH) app_select(app, HOST_NONE);
    return true;
}
