/* repair_steps.c -- This file performs an action of a repair on a branch of the run, and writes it as a line of Lua.
 * Both send the same requests at the same times. */
#include "sim/analysis/diagnosis/repair/repair.h"

#include "sim/base/text/quote.h"
#include "sim/base/resp/resp.h"
#include "sim/world/query/credentials.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#define REPLY_LIMIT (5 * SIM_SEC)
/* The quality that a repair gives to a link between zones. A trace does not record the link's earlier one. */
#define GOOD_LATENCY_US 500U
#define GOOD_JITTER_US  100U

/* --- on a branch --- */

/* Sends a command and returns its reply, which is empty if the call has failed. */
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

/* Writes the MIGRATE command for the keys in a GETKEYSINSLOT reply. Returns false if the reply has no keys. */
static bool write_migrate(const Sim *sim, HostId target, Slice reply, Text *line)
{
    RespValues keys = {0};
    Error err;
    uint32_t used;
    AddrState addr = sim_host_addr(sim, target);
    Credentials login = sim_credentials(sim, target, CREDENTIALS_MIGRATE);
    text_append(line, "MIGRATE %s %u \"\" 0 60000 REPLACE", addr_ip(&addr).chars, addr.port);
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

/* Moves all keys of a slot with GETKEYSINSLOT and MIGRATE, exactly as node:migrate_keys does in a scenario. */
static bool migrate_keys(Trial *trial, const Action *action)
{
    Text line = {0};
    bool works = true;
    trial->overwritten +=
        sim_count_differing_keys(trial->sim, action->host, action->other, (uint16_t)action->number);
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

/* Gives a replica its primary's credentials by CONFIG SET, exactly as node:set_masterauth does in a scenario. */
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

static Command heal_command(const Action *action)
{
    Command command = {.kind = action->is_zone_link ? CMD_ZONE_PROFILE : CMD_RULE_REMOVE,
                       .host = HOST_NONE};
    if (!action->is_zone_link) {
        command.u.rule.id = action->number;
        return command;
    }
    memcpy(command.u.zone.a, action->zones[0], sizeof(command.u.zone.a));
    memcpy(command.u.zone.b, action->zones[1], sizeof(command.u.zone.b));
    command.u.zone.profile =
        (NetProfile){.latency = GOOD_LATENCY_US * SIM_US, .jitter = GOOD_JITTER_US * SIM_US};
    return command;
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
    case ACTION_HEAL: command = heal_command(action); break;
    case ACTION_CALL: return call(trial, action->host, action->line).size > 0;
    case ACTION_FIND_ADDRESS:
    case ACTION_FIX_COVERAGE:
    case ACTION_ADD_REPLICA: return false;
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

/* Appends the call without its closing parenthesis. */
static void append_heal_call(Text *out, const Action *action)
{
    if (!action->is_zone_link) {
        text_append(out, "fault(%u):heal(", action->number);
        return;
    }
    text_append(out, "zone_link(");
    for (uint32_t end = 0; end < 2; end++) {
        quote_lua(out, slice_of(action->zones[end]));
        text_append(out, ", ");
    }
    text_append(out, "{ latency = \"%uus\", jitter = \"%uus\" }", GOOD_LATENCY_US, GOOD_JITTER_US);
}

void action_append_lua(Text *out, const Action *action, const TraceState *state)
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
    case ACTION_FIND_ADDRESS:
    case ACTION_FIX_COVERAGE:
    case ACTION_ADD_REPLICA:
    case ACTION_WAIT: break;
    case ACTION_HEAL: append_heal_call(out, action); break;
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

/* Appends the action as Lua, inside spawn() if it must wait for its time or a reply, which only a Lua task can do. */
static void append_lua(Text *out, const Action *action, const TraceState *state)
{
    bool is_task = action->after > 0 || action->kind == ACTION_CALL ||
                   action->kind == ACTION_MIGRATE_KEYS || action->kind == ACTION_SET_MASTERAUTH;
    if (is_task) text_append(out, "spawn(function() ");
    if (action->after > 0) text_append(out, "wait \"%" PRIu64 "ms\" ", action->after / SIM_MS);
    action_append_lua(out, action, state);
    if (is_task) text_append(out, " end)");
}

/* --- as a step --- */

RepairStep action_step(const Action *action, const DiagnosisInput *input)
{
    RepairStep step = {.host = action->host, .after = action->after};
    action_append_guarded_command(&step.command, action, input);
    if (!input->lists) append_lua(&step.lua, action, &input->state);
    return step;
}
