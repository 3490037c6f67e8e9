/* repair_steps.c -- an action of a repair: the command of an operator, the line of Lua, and its effect
 * on a branch. The branch sends the same requests at the same times as the Lua line does. */
#include "sim/analysis/diagnosis/repair.h"

#include "sim/base/bitset.h"
#include "sim/base/quote.h"
#include "sim/base/resp.h"
#include "sim/world/credentials.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#define REPLY_LIMIT (5 * SIM_SEC)
#define NAMES_SHOWN 4

static void append_ip(Text *out, AddrState addr)
{
    text_append(out, "%s", addr_ip(&addr).chars);
}

/* --- on a branch --- */

/* Empty if the call has failed. */
static Slice call(Trial *trial, HostId host, const char *line)
{
    uint32_t number = 0;
    Command command = {
        .kind = CMD_CALL, .host = host, .text = slice_of(line), .text2 = slice_of(CALL_TRUSTED)};
    trial_submit(trial, &command, &number);
    Slice reply = trial_await(trial, number, REPLY_LIMIT);
    return reply.size > 0 && reply.chars[0] != '-' ? reply : (Slice){0};
}

static void append_word(Text *line, Slice word)
{
    bool is_plain = word.size > 0;
    for (uint32_t i = 0; i < word.size; i++)
        is_plain =
            is_plain && isgraph((unsigned char)word.chars[i]) && !strchr("\"'\\", word.chars[i]);
    text_append(line, " ");
    if (is_plain) text_append_bytes(line, word.chars, word.size);
    else resp_append_quoted(line, word);
}

static bool has_own_user(Credentials login)
{
    return login.status == CREDENTIALS_FOUND && !slice_equal(login.user, slice_of("default"));
}

/* Writes the MIGRATE for the keys of a reply; false if it has none. */
static bool write_migrate(const Sim *sim, HostId target, Slice reply, Text *line)
{
    RespValues keys = {0};
    Error err;
    uint32_t used;
    AddrState addr = sim_host_addr(sim, target);
    Credentials login = sim_credentials(sim, target, CREDENTIALS_MIGRATE);
    text_append(line, "MIGRATE ");
    append_ip(line, addr);
    text_append(line, " %u \"\" 0 60000 REPLACE", addr.port);
    if (login.status == CREDENTIALS_FOUND) {
        text_append(line, has_own_user(login) ? " AUTH2" : " AUTH");
        if (has_own_user(login)) append_word(line, login.user);
        append_word(line, login.password);
    }
    text_append(line, " KEYS");
    bool has_keys = resp_read(reply, &keys, &used, &err, NULL) == RESP_DONE && keys.count > 1;
    for (uint32_t i = 1; has_keys && i < keys.count; i++) append_word(line, keys.items[i].text);
    array_deinit(NULL, &keys);
    return has_keys;
}

/* As node:migrate_keys. */
static bool migrate_keys(Trial *trial, const Action *action)
{
    Text line = {0};
    bool works = true;
    while (works) {
        text_clear(&line);
        text_append(&line, "CLUSTER GETKEYSINSLOT %u 100", action->number);
        Slice keys = call(trial, action->host, text_chars(&line));
        works = keys.size > 0;
        text_clear(&line);
        if (!works || !write_migrate(trial->sim, action->other, keys, &line)) break;
        works = call(trial, action->host, text_chars(&line)).size > 0;
    }
    text_deinit(&line);
    return works;
}

/* As node:set_masterauth. */
static bool set_masterauth(Trial *trial, const Action *action)
{
    Text line = {0};
    Credentials login = sim_credentials(trial->sim, action->other, CREDENTIALS_ADMIN);
    if (login.status == CREDENTIALS_UNKNOWN) return false;
    text_append(&line, "CONFIG SET masteruser");
    append_word(&line, has_own_user(login) ? login.user : slice_of(""));
    text_append(&line, " masterauth");
    append_word(&line, login.status == CREDENTIALS_FOUND ? login.password : slice_of(""));
    bool works = call(trial, action->host, text_chars(&line)).size > 0;
    text_deinit(&line);
    return works;
}

bool action_perform(Trial *trial, const Action *action)
{
    Error err;
    Command command = {.host = action->host};
    switch (action->kind) {
    case ACTION_START: command.kind = CMD_START; break;
    case ACTION_POWER_OFF:
        command.kind = CMD_KILL;
        command.u.power = true;
        break;
    case ACTION_THAW: command.kind = CMD_THAW; break;
    case ACTION_FREE_DISK: command.kind = CMD_DISK_FULL; break;
    case ACTION_SET_CLOCK: command.kind = CMD_CLOCK; break;
    case ACTION_FULL_SPEED:
        command.kind = CMD_SLOW;
        command.u.permille = 1000;
        break;
    case ACTION_DISK_SPEED:
        command.kind = CMD_DISK_SLOW;
        command.u.number = 1;
        break;
    case ACTION_WAIT: return trial_run_until(trial, sim_now(trial->sim) + action->number * SIM_MS);
    case ACTION_HEAL:
        command = (Command){.kind = CMD_RULE_REMOVE, .host = HOST_NONE};
        command.u.rule.id = action->number;
        break;
    case ACTION_CALL: return call(trial, action->host, action->line).size > 0;
    case ACTION_MIGRATE_KEYS: return migrate_keys(trial, action);
    case ACTION_SET_MASTERAUTH: return set_masterauth(trial, action);
    }
    return sim_submit(trial->sim, &command, NULL, &err);
}

/* --- as Lua --- */

static void append_node(Text *out, const TraceState *state, HostId host)
{
    text_append(out, "find(");
    quote_lua(out, slice_of(state->hosts.items[host].name));
    text_append(out, ")");
}

static void append_statement(Text *out, const Action *action, const TraceState *state)
{
    if (action->kind != ACTION_HEAL) append_node(out, state, action->host);
    switch (action->kind) {
    case ACTION_START: text_append(out, ":restart("); break;
    case ACTION_POWER_OFF: text_append(out, ":power_off("); break;
    case ACTION_THAW: text_append(out, ":thaw("); break;
    case ACTION_FREE_DISK: text_append(out, ":free_disk("); break;
    case ACTION_SET_CLOCK: text_append(out, ":set_clock("); break;
    case ACTION_FULL_SPEED: text_append(out, ":slow(1"); break;
    case ACTION_DISK_SPEED: text_append(out, ":slow_disk(1"); break;
    case ACTION_WAIT: break;
    case ACTION_HEAL: text_append(out, "fault(%u):heal(", action->number); break;
    case ACTION_CALL:
        text_append(out, ":admin(");
        quote_lua(out, slice_of(action->line));
        break;
    case ACTION_MIGRATE_KEYS:
        text_append(out, ":migrate_keys(");
        append_node(out, state, action->other);
        text_append(out, ", %u", action->number);
        break;
    case ACTION_SET_MASTERAUTH:
        text_append(out, ":set_masterauth(");
        append_node(out, state, action->other);
        break;
    }
    text_append(out, ")");
}

/* Only a task can wait, for its time or for a reply. */
static void append_lua(Text *out, const Action *action, const TraceState *state)
{
    bool is_task = action->after > 0 || action->kind == ACTION_CALL ||
                   action->kind == ACTION_MIGRATE_KEYS || action->kind == ACTION_SET_MASTERAUTH;
    if (is_task) text_append(out, "spawn(function() ");
    if (action->after > 0) text_append(out, "wait \"%" PRIu64 "ms\" ", action->after / SIM_MS);
    append_statement(out, action, state);
    if (is_task) text_append(out, " end)");
}

/* --- as an operator types it --- */

static AddrState address_of(const TraceState *state, HostId host)
{
    return state->addrs.items[state->hosts.items[host].addr];
}

static void append_ssh(Text *out, const TraceState *state, HostId host, const char *command)
{
    text_append(out, "ssh ");
    append_ip(out, address_of(state, host));
    text_append(out, " %s", command);
}

/* Several servers on one machine are instances of a unit, named by their ports. */
static void append_systemctl(Text *out, const TraceState *state, HostId host, const char *verb)
{
    append_ssh(out, state, host, "systemctl");
    text_append(out, " %s redis-server", verb);
    if (address_of(state, host).port != 6379) text_append(out, "@%u", address_of(state, host).port);
}

static void append_cli(Text *out, const TraceState *state, HostId host, const char *cli)
{
    AddrState address = address_of(state, host);
    text_append(out, "%s -h ", cli);
    append_ip(out, address);
    if (address.port != 6379) text_append(out, " -p %u", address.port);
}

/* "n1", "{n1, n2}", or "{n1, n2, n3, n4, ...}" */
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
        AddrState address = address_of(state, (HostId)host);
        if (out->size > 0) text_append(out, "; ");
        append_ssh(out, state, (HostId)host, "iptables -I INPUT -p tcp --dport");
        text_append(out, " %u -j ACCEPT", rule->port == PORT_BUS ? address.bus_port : address.port);
    }
}

/* No command repairs a network, so the step is a comment. */
static void append_heal(Text *out, const TraceState *state, const Action *action)
{
    for (uint32_t i = 0; i < state->rules.count; i++) {
        const NetRuleState *rule = &state->rules.items[i];
        if (rule->rule != action->number) continue;
        if (rule->port != PORT_ANY) {
            append_open_port(out, state, rule);
            return;
        }
        text_append(out, "# restore the network %s ", rule->oneway ? "from" : "between");
        append_group(out, state, rule->from);
        text_append(out, rule->oneway ? " to " : " and ");
        append_group(out, state, rule->to);
    }
}

void action_append_command(Text *out, const Action *action, const TraceState *state,
                           const char *cli)
{
    HostId host = action->host;
    switch (action->kind) {
    case ACTION_START: append_systemctl(out, state, host, "start"); break;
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
    case ACTION_HEAL: append_heal(out, state, action); break;
    case ACTION_CALL:
        if (action->is_handover) {
            append_cli(out, state, action->other, cli);
            text_append(out, " CLUSTER COUNTKEYSINSLOT %u | grep -qx 0 && ", action->number);
        }
        append_cli(out, state, host, cli);
        text_append(out, " %s", action->line);
        break;
    case ACTION_MIGRATE_KEYS:
        append_cli(out, state, host, cli);
        text_append(out, " CLUSTER GETKEYSINSLOT %u 1000000 | xargs -r -d '\\n' -n 100 ",
                    action->number);
        append_cli(out, state, host, cli);
        text_append(out, " MIGRATE ");
        append_ip(out, address_of(state, action->other));
        text_append(out, " %u '' 0 60000 REPLACE KEYS", address_of(state, action->other).port);
        break;
    case ACTION_SET_MASTERAUTH:
        append_cli(out, state, host, cli);
        text_append(out, " CONFIG SET masterauth \"$PASSWORD\"");
        break;
    }
}

RepairStep action_step(const Action *action, const Facts *facts)
{
    RepairStep step = {.host = action->host, .after = action->after};
    bool is_tls = action->host != HOST_NONE && bitset_has(facts->tls_hosts, action->host);
    action_append_command(&step.command, action, &facts->state,
                          is_tls ? "redis-cli --tls" : "redis-cli");
    append_lua(&step.lua, action, &facts->state);
    return step;
}
