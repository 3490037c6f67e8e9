/* live_actions.c -- what the user can do to the cluster of the live screen; see live.h. Each action is recorded as a
 * user action (hand.c), so it prints its line of Lua and can be undone in the dashboard. */
#include "viz/app/app.h"

#include "sim/base/text/quote.h"
#include "sim/trace/address.h"
#include "viz/app/action_commands.h"
#include "viz/app/actions.h"
#include "viz/draw/letters.h"
#include "viz/scene/markup.h"

#include <ctype.h>
#include <stdarg.h>
#include <string.h>

#define WARNING_MARK "warning: " /* precedes the text in a script's warning */
#define REASON_MAX   160u        /* the most bytes of a failure's reason that are shown */

static const char *name_of(const App *app, uint32_t host)
{
    return app->model.state.hosts.items[host].name;
}

/* --- the text --- */

static void __attribute__((format(printf, 2, 3))) report(App *app, const char *format, ...)
{
    char sentence[sizeof(Error)];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(sentence, sizeof(sentence), format, arguments);
    va_end(arguments);
    text_clear(&app->live.screen.event);
    text_append(&app->live.screen.event, "%s", sentence);
    app->live.last_action = 0;
}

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
    report(app, "%s.", text_chars(&escaped));
    text_deinit(&escaped);
}

/* Tells the user of an injected fault, merging repeats of one action: "You crashed *n1* and *n2*." */
static void report_fault(App *app, LiveCommand command, const char *verb)
{
    LivePlayer *player = &app->live;
    Text names = {0};
    bool is_new = player->last_action != command.action || player->last_count == EVENT_HOSTS_MAX;
    for (uint32_t i = 0; i < player->last_count; i++)
        is_new = is_new || player->last_hosts[i] == command.host;
    if (is_new) player->last_count = 0;
    player->last_hosts[player->last_count++] = command.host;
    for (uint32_t i = 0; i < player->last_count; i++) {
        const char *separator = i == 0 ? "" : i + 1 < player->last_count ? ", " : " and ";
        text_append(&names, "%s*%s*", separator, name_of(app, player->last_hosts[i]));
    }
    report(app, "You %s %s.", verb, text_chars(&names));
    player->last_action = command.action;
    text_deinit(&names);
}

void live_report_warnings(App *app)
{
    uint32_t count;
    const ScriptWarning *warnings = script_warnings(app->source.script, &count);
    if (count > app->live.warning_count) {
        const char *summary = warnings[count - 1].summary.text,
                   *words = strstr(summary, WARNING_MARK);
        report_failure(app, words ? words + strlen(WARNING_MARK) : summary,
                       warnings[count - 1].reason.text);
    }
    app->live.warning_count = count;
}

/* --- faults --- */

static bool submit(App *app, Command command)
{
    bool ok = hand_act(app, &command);
    if (!ok) report_failure(app, "That failed", app->ui.message);
    return ok;
}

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

static void crash(App *app, LiveCommand command)
{
    if (is_down(app, command.host))
        report(app, "*%s* is already down.", name_of(app, command.host));
    else if (submit(app, (Command){.kind = CMD_KILL, .host = command.host}))
        report_fault(app, command, "crashed");
}

static void restart(App *app, LiveCommand command)
{
    bool is_stopped = is_down(app, command.host) ||
                      submit(app, (Command){.kind = CMD_KILL, .host = command.host});
    if (is_stopped && submit(app, (Command){.kind = CMD_START, .host = command.host}))
        report_fault(app, command, "restarted");
}

/* Moves a host to another side of a partition. The new network rules are added before the old ones are removed, so that
 * no packet slips through. */
static void join_side(App *app, LiveCommand command)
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
            fault_cut(app, &cut);
    }
    for (uint32_t i = old_rules; i-- > 0;) {
        const NetRuleState *rule = &model->state.rules.items[i];
        if (rule_cuts(rule))
            submit(app,
                   (Command){.kind = CMD_RULE_REMOVE, .host = HOST_NONE, .u.rule.id = rule->rule});
    }
    report(app, "You moved *%s* to the side of *%s*.", name_of(app, command.host),
           name_of(app, command.argument));
}

static void heal(App *app)
{
    bool has_fault = app->model.state.rules.count > 0;
    fault_heal(app);
    report(app, has_fault ? "You healed the network." : "The network has no fault.");
}

/* --- administration --- */

static void append_node(const App *app, uint32_t host, Text *line)
{
    text_append(line, "find(");
    quote_lua(line, slice_of(name_of(app, host)));
    text_append(line, ")");
}

static void fail_over(App *app, LiveCommand command, Text *line)
{
    text_append(line, "spawn(function() ");
    append_node(app, command.argument, line);
    text_append(line, ":failover() end)");
    if (run_line(app, line))
        report(app, "You started a manual failover to *%s*.", name_of(app, command.argument));
}

static void replicate(App *app, LiveCommand command, Text *line)
{
    Sim *sim = script_sim(app->source.script);
    text_append(line, "spawn(function() ");
    append_node(app, command.host, line);
    text_append(line, ":admin(\"CLUSTER REPLICATE %s\") end)",
                sim_node_id(sim, sim_host_node(sim, (HostId)command.argument)));
    if (run_line(app, line))
        report(app, "You made *%s* a replica of *%s*.", name_of(app, command.host),
               name_of(app, command.argument));
}

/* Returns a running node of the cluster for redis-cli to connect to, or reports the reason and returns HOST_NONE. */
static HostId find_entry(App *app)
{
    const Model *model = &app->model;
    uint64_t hosts[BITSET_WORDS_HOSTS];
    live_scope(app, hosts);
    if (model->operation.seq > 0 && model->operation.ended == 0) {
        report(app, "Another operation is still running.");
        return HOST_NONE;
    }
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (bitset_has(hosts, host) && state_runs_node(&model->state.hosts.items[host]))
            return (HostId)host;
    }
    report(app, "That needs a running node in cluster mode.");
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
        report(app, "Heal the network before you add a node.");
        return;
    }
    if (entry == HOST_NONE) return;
    script_cluster_lua(app->source.script, entry, line);
    text_append(line, ":add_node(node { node_timeout = \"%ums\", profile = ",
                app->model.state.hosts.items[entry].node_timeout_ms);
    append_node(app, entry, line);
    text_append(line, ":version()");
    append_shared_address(&app->model.state, entry, line);
    text_append(line, " }, { background = true })");
    if (run_line(app, line) && app->model.hosts.count > count)
        report(app, "You added *%s*. Rebalance, or select it to make it a replica.",
               name_of(app, count));
}

static void rebalance(App *app, HostId entry, Text *line)
{
    if (entry == HOST_NONE) return;
    script_cluster_lua(app->source.script, entry, line);
    text_append(line, ":rebalance { use_empty = true, background = true }");
    if (run_line(app, line)) report(app, "You rebalanced the slots.");
}

static void repair(App *app, uint32_t index)
{
    const LiveScreen *screen = &app->live.screen;
    if (!screen->has_repairs || index >= screen->tested.repairs.count) return;
    const Repair *chosen = &screen->tested.repairs.items[index];
    for (uint32_t i = 0; i < chosen->steps.count; i++) {
        if (!run_line(app, &chosen->steps.items[i].lua)) return;
    }
    report(app, "Your repair: %s.", text_chars(&chosen->title));
}

void live_act(App *app, LiveCommand command)
{
    Text line = {0};
    bool has_host = live_needs_host(command.action);
    if (has_host && command.host >= app->model.hosts.count) return;
    if (has_host && app->model.state.hosts.items[command.host].status != PROCESS_NEVER)
        app->live.screen.figure.subject = command.host;
    uint32_t earlier = app->source.by_hand.count;
    bool was_down = has_host && is_down(app, command.host);
    if (command.action == LIVE_ADD_NODE || command.action == LIVE_REBALANCE)
        command.host = find_entry(app);
    switch ((int)command.action) {
    case LIVE_CRASH: crash(app, command); break;
    case LIVE_RESTART: restart(app, command); break;
    case LIVE_FREEZE:
        fault_process(app,
                      user_action_is_in_force(USER_FREEZE, &app->model, command.host) ? CMD_THAW
                                                                                      : CMD_FREEZE,
                      command.host);
        break;
    case LIVE_SLOW: fault_slow(app, command.host); break;
    case LIVE_FILL_DISK: fault_disk(app, command.host); break;
    case LIVE_ISOLATE:
        fault_isolate(app, command.host);
        report_fault(app, command, "isolated");
        break;
    case LIVE_JOIN_SIDE: join_side(app, command); break;
    case LIVE_FAIL_OVER: fail_over(app, command, &line); break;
    case LIVE_REPLICATE: replicate(app, command, &line); break;
    case LIVE_HEAL: heal(app); break;
    case LIVE_ADD_NODE: add_node(app, command.host, &line); break;
    case LIVE_REBALANCE: rebalance(app, command.host, &line); break;
    case LIVE_REPAIR: repair(app, command.argument); break;
    default: break;
    }
    if (app->source.by_hand.count > earlier) action_commands_print(app, command, was_down);
    text_deinit(&line);
    app->live.screen.is_stopped = false;
    model_look_at(&app->model, app->live.screen.figure.subject);
    if (app->live.is_open) live_diagnose(app);
}
