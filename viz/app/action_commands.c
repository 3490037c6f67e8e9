/* action_commands.c -- This file prints the shell commands that are equivalent to the user's clicks on a cluster. */
#include "viz/app/action_commands.h"

#include "sim/trace/host_address.h"
#include "sim/base/text/quote.h"
#include "viz/app/actions.h"
#include "viz/app/app.h"
#include "viz/scene/markup.h"

#include <string.h>

#define ACTION_OPTION ", { action = true })"

static void append_signal(const Model *model, HostId host, const char *signal, Text *out)
{
    text_append(out, "pkill -%s -f %s\n", signal,
                addr_text(host_address(&model->state, host)).chars);
}

static void append_start(const Model *model, HostId host, Text *out)
{
    text_append(out, "redis-server %s/redis.conf\n", model->state.hosts.items[host].name);
}

static void append_administration(const App *app, RunCommand command, Text *out)
{
    const Model *model = &app->model;
    Sim *sim = script_sim(app->source.script);
    if (command.action == RUN_FAIL_OVER) {
        host_append_cli(out, &model->state, (HostId)command.argument, "redis-cli");
        text_append(out, " CLUSTER FAILOVER");
    } else if (command.action == RUN_REPLICATE) {
        host_append_cli(out, &model->state, command.host, "redis-cli");
        text_append(out, " CLUSTER REPLICATE %s",
                    sim_node_id(sim, sim_host_node(sim, (HostId)command.argument)));
    } else if (command.action == RUN_ADD_NODE) {
        HostId added = (HostId)(model->hosts.count - 1);
        append_start(model, added, out);
        text_append(out, "redis-cli --cluster add-node %s %s",
                    addr_text(host_address(&model->state, added)).chars,
                    addr_text(host_address(&model->state, command.host)).chars);
    } else if (command.action == RUN_REBALANCE) {
        text_append(out, "redis-cli --cluster rebalance %s --cluster-use-empty-masters",
                    addr_text(host_address(&model->state, command.host)).chars);
    } else if (command.action == RUN_REPAIR || command.action == RUN_RESUME) {
        text_append(out, "%s", text_chars(&app->run.shell_lines));
    }
}

static void append_side(const App *app, Text *out)
{
    Text names = {0};
    cut_append_names(&app->run.screen.cut, &app->model, &names);
    markup_plain(live_text(&names), out);
    text_deinit(&names);
}

/* Appends the shell commands for a user's action. A network or hardware fault has none, so it becomes a # comment. Undo
 * relies on this entry to find the end of an action. */
static void append_commands(const App *app, RunCommand command, bool was_down, Text *out)
{
    const Model *model = &app->model;
    HostId host = command.host;
    const char *name =
        user_action_needs_host(command.action) ? model->state.hosts.items[host].name : "";
    switch ((int)command.action) {
    case RUN_CRASH: append_signal(model, host, "9", out); break;
    case RUN_RESTART:
        if (!was_down) append_signal(model, host, "9", out);
        append_start(model, host, out);
        break;
    case RUN_FREEZE:
        append_signal(model, host,
                      user_action_is_in_force(RUN_FREEZE, model, host) ? "STOP" : "CONT", out);
        break;
    case RUN_SLOW:
        text_append(out, "# %s runs %s", name,
                    user_action_is_in_force(RUN_SLOW, model, host) ? "slowly"
                                                                   : "at its normal speed");
        break;
    case RUN_FILL_DISK:
        text_append(out, "# the disk of %s %s", name,
                    user_action_is_in_force(RUN_FILL_DISK, model, host) ? "is full" : "has space");
        break;
    case RUN_ISOLATE:
        text_append(out, "# the network drops all packets between %s and the other hosts", name);
        break;
    case RUN_JOIN_SIDE:
        text_append(out, "# %s is on the side of %s in the partition", name,
                    model->state.hosts.items[command.argument].name);
        break;
    case RUN_CUT:
        text_append(out, "# the network drops all packets %s ",
                    app->run.screen.cut.is_one_way ? "from" : "between");
        append_side(app, out);
        text_append(out, " %s the other hosts", app->run.screen.cut.is_one_way ? "to" : "and");
        break;
    case RUN_ADD_UNJOINED: append_start(model, (HostId)(model->hosts.count - 1), out); break;
    case RUN_MOVE_SLOTS:
        text_append(out, "# redis-cli moves the selected slots to %s", name);
        break;
    case RUN_STOP_STEPS:
    case RUN_KILL_STEPS: text_append(out, "# the operation is stopped or continued"); break;
    case RUN_ADD_NOTE: text_append(out, "# %s", app->remark.chars); break;
    case RUN_HEAL: text_append(out, "# the network delivers all packets again"); break;
    default: append_administration(app, command, out); break;
    }
}

void action_commands_print(App *app, RunCommand command, bool was_down)
{
    Text lines = {0};
    Text call = {0};
    Error err = {{0}};
    append_commands(app, command, was_down, &lines);
    text_append(&call, "terminal(");
    quote_lua(&call, (Slice){lines.chars, lines.size});
    text_append(&call, ACTION_OPTION);
    if (lines.size > 0 && !source_do(&app->source, text_chars(&call), &err))
        app_message(app, "%s.", err.text);
    play_jump(app, source_end(&app->source));
    text_deinit(&lines);
    text_deinit(&call);
}

/* Entries that only display a shell command are recognized by their Lua text, because saved work keeps nothing else. */
bool action_commands_is_printed(const HandCommand *entry)
{
    size_t size = strlen(entry->text);
    size_t suffix = strlen(ACTION_OPTION);
    return entry->is_line && size > suffix &&
           strcmp(entry->text + size - suffix, ACTION_OPTION) == 0;
}

bool action_commands_is_shell(const HandCommand *entry)
{
    return entry->is_line && strncmp(entry->text, "terminal(", strlen("terminal(")) == 0;
}
