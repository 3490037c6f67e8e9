/* repair_commands.c -- This file writes an action of a repair as the command that an operator types. An action that no
 * command performs becomes a shell comment. */
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/analysis/diagnosis/repair/repair.h"
#include "sim/trace/host_address.h"

#include <stdio.h>
#include <string.h>

#define NAMES_SHOWN 4

const char *action_program(const DiagnosisInput *input)
{
    return input->lists && input_is_valkey(input, 0) ? "valkey-cli" : "redis-cli";
}

bool action_calls_redis(const Action *action)
{
    return action->kind == ACTION_CALL || action->kind == ACTION_FIX_COVERAGE ||
           action->kind == ACTION_ADD_REPLICA || action->kind == ACTION_MIGRATE_KEYS ||
           action->kind == ACTION_SET_MASTERAUTH;
}

bool action_brings_back(const Action *action)
{
    return action->kind == ACTION_START || action->kind == ACTION_THAW;
}

bool action_sends(const Action *action, const char *command)
{
    return strncmp(action->line, command, strlen(command)) == 0;
}

bool action_needs_tls(const Action *action, const DiagnosisInput *input)
{
    if (!action_calls_redis(action)) return false;
    return input->lists ? twin_port_is_tls(input->lists->twin, action->host)
                        : bitset_has(input->tls_hosts, action->host);
}

static void append_ssh(Text *out, const TraceState *state, HostId host, const char *command)
{
    text_append(out, "ssh %s %s", addr_ip(host_address(state, host)).chars, command);
}

/* A server on another port than 6379 is assumed to be a systemd instance that is named by its port. */
static void append_systemctl(Text *out, const TraceState *state, HostId host, const char *verb)
{
    append_ssh(out, state, host, "systemctl");
    text_append(out, " %s redis-server", verb);
    if (host_address(state, host)->port != 6379)
        text_append(out, "@%u", host_address(state, host)->port);
}

/* Appends a set of hosts as "n1", "{n1, n2}" or "{n1, n2, n3, n4, ...}". */
static void append_group(Text *out, const TraceState *state, const uint64_t *hosts)
{
    uint32_t count = 0;
    bool is_single = bitset_count(hosts, BITSET_WORDS_HOSTS) == 1;
    if (!is_single) text_append(out, "{");
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (!bitset_has(hosts, i) || ++count > NAMES_SHOWN) continue;
        text_append(out, "%s%s", count > 1 ? ", " : "", state->hosts.items[i].name);
    }
    if (!is_single) text_append(out, count > NAMES_SHOWN ? ", ...}" : "}");
}

static void append_open_port(Text *out, const TraceState *state, const NetRuleState *rule)
{
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (!bitset_has(rule->to, host)) continue;
        const AddrState *address = host_address(state, (HostId)host);
        if (out->size > 0) text_append(out, " && ");
        append_ssh(out, state, (HostId)host, "iptables -I INPUT -p tcp --dport");
        text_append(out, " %u -j ACCEPT",
                    rule->port == PORT_BUS ? address->bus_port : address->port);
    }
}

/* Appends a shell comment that asks to open the blocked bus ports, since node lists do not show what blocks them. */
static void append_closed_ports(Text *out, const TraceState *state, const NetRuleState *rule)
{
    const char *joint = "# let the other nodes connect to";
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (!bitset_has(rule->to, host)) continue;
        AddrState bus = *host_address(state, (HostId)host);
        bus.port = bus.bus_port;
        text_append(out, "%s %s", joint, addr_text(&bus).chars);
        joint = ",";
    }
}

static void append_heal(Text *out, const DiagnosisInput *input, const Action *action)
{
    const TraceState *state = &input->state;
    for (EACH_ITEM(NetRuleState, rule, &state->rules)) {
        if (!action_heals(action, rule)) continue;
        if (rule->port != PORT_ANY) {
            if (input->lists) append_closed_ports(out, state, rule);
            else append_open_port(out, state, rule);
            return;
        }
        text_append(out, "# restore the network %s ", rule->oneway ? "from" : "between");
        append_group(out, state, rule->from);
        text_append(out, rule->oneway ? " to " : " and ");
        append_group(out, state, rule->to);
    }
}

/* A frozen target blocks the source until MIGRATE times out, which must not make the source seem to have failed. */
static uint32_t migrate_timeout_ms(const DiagnosisInput *input, HostId source)
{
    uint32_t quarter = input->details[source].config.node_timeout_ms / 4;
    return quarter > 0 ? quarter : 1;
}

void action_append_command(Text *out, const Action *action, const DiagnosisInput *input)
{
    const TraceState *state = &input->state;
    HostId host = action->host;
    char cli[32];
    snprintf(cli, sizeof(cli), "%s%s", action_program(input),
             action_needs_tls(action, input) ? " --tls" : "");
    switch (action->kind) {
    case ACTION_START: /* for a real cluster, only a comment: how its servers start is unknown */
        if (input->details[host].has_no_power)
            text_append(out, "# power on %s, and start its server", state->hosts.items[host].name);
        else if (!input->lists) append_systemctl(out, state, host, "start");
        else
            text_append(out, "# start or resume %s, or repair its network",
                        state->hosts.items[host].name);
        break;
    case ACTION_POWER_OFF: append_ssh(out, state, host, "systemctl poweroff"); break;
    case ACTION_THAW: append_systemctl(out, state, host, "kill -s CONT"); break;
    case ACTION_FREE_DISK:
        text_append(out, "# free disk space on %s", state->hosts.items[host].name);
        break;
    case ACTION_SET_CLOCK: append_ssh(out, state, host, "chronyc makestep"); break;
    case ACTION_DISK_SPEED:
        text_append(out, "# remove what slows down the disk of %s", state->hosts.items[host].name);
        break;
    case ACTION_FULL_SPEED:
        text_append(out, "# remove what slows down %s", state->hosts.items[host].name);
        break;
    case ACTION_WAIT: break;
    case ACTION_HEAL: append_heal(out, input, action); break;
    case ACTION_CALL:
        host_append_cli(out, state, host, cli);
        text_append(out, " %s", action->line);
        break;
    case ACTION_FIX_COVERAGE:
        text_append(out, "%s --cluster fix %s", cli, addr_text(host_address(state, host)).chars);
        break;
    case ACTION_ADD_REPLICA:
        text_append(out, "%s --cluster add-node %s %s --cluster-slave --cluster-master-id %.40s",
                    cli, addr_text(host_address(state, host)).chars,
                    addr_text(host_address(state, action->other)).chars,
                    state->nodes.items[state->hosts.items[action->other].node].id);
        break;
    case ACTION_FIND_ADDRESS:
        text_append(out, "# find the present address of %s, and send CLUSTER MEET with it to %s",
                    state->hosts.items[host].name, state->hosts.items[action->other].name);
        break;
    case ACTION_MIGRATE_KEYS:
        host_append_cli(out, state, host, cli);
        text_append(out, " CLUSTER GETKEYSINSLOT %u 1000000 | tr '\\n' '\\0' | xargs -0 -n 100 ",
                    action->number);
        host_append_cli(out, state, host, cli);
        text_append(out, " MIGRATE %s %u '' 0 %u KEYS",
                    addr_ip(host_address(state, action->other)).chars,
                    host_address(state, action->other)->port, migrate_timeout_ms(input, host));
        break;
    case ACTION_SET_MASTERAUTH:
        host_append_cli(out, state, host, cli);
        text_append(out, " CONFIG SET masterauth \"${PASSWORD-$REDISCLI_AUTH}\"");
        break;
    }
}

/* A command that would strand or delete keys first checks that none is left to move, because people and programs run
 * the commands of a repair one by one, and continue after a failed MIGRATE. */
void action_append_guarded_command(Text *out, const Action *action, const DiagnosisInput *input)
{
    if (action->slot_step == SLOT_STEP_HANDOVER || action->slot_step == SLOT_STEP_RELEASE) {
        Action count = {
            .kind = ACTION_CALL, .host = action->other, .line = "CLUSTER COUNTKEYSINSLOT "};
        action_append_command(out, &count, input);
        text_append(out, "%u | grep -qx 0 && ", action->number);
    }
    action_append_command(out, action, input);
}
