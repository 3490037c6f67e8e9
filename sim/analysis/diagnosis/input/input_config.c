/* input_config.c -- This file rebuilds the configuration of each host from the commands in a trace (input.h).
 *
 * Simplified: a CONFIG SET counts if it was sent to a host that had been started, whatever the reply.
 * What real clients sent through a gateway, and passwords of ACL users, are not seen. */
#include "sim/analysis/diagnosis/input/input.h"

#include "sim/base/resp/resp.h"
#include "sim/cluster/announce.h"
#include "sim/config/conffile.h"
#include "sim/config/settings.h"

#include <stdio.h>

typedef struct Settings {
    NodeConfig config;
    uint64_t password, masterauth;
    bool may_skip_nodes;
    bool has_users; /* ACL users exist, so replicas might log in with other than `requirepass` */
    /* The values of cluster-announce-ip, -port, -bus-port and -tls-port, and of tls-cluster. */
    char announced[5][IP_TEXT_SIZE];
} Settings;

typedef struct HostSettings {
    Settings live, file;
    bool is_stopped;
} HostSettings;

typedef struct Reader {
    DiagnosisInput *input;
    HostSettings *hosts;
    uint32_t added;
    Rules rules; /* the version-specific behaviour that hosts added from now on get */
    Slices words;
    Text scratch;
} Reader;

static void set_directive(Settings *settings, Slice name, Slice value)
{
    static const char *const announcing[] = {"cluster-announce-ip", "cluster-announce-port",
                                             "cluster-announce-bus-port",
                                             "cluster-announce-tls-port", "tls-cluster"};
    uint32_t index;
    if (setting_find(name, &index)) name = slice_of(setting_at(index)->name);
    if (slice_is(name, "requirepass")) settings->password = password_hash(value);
    if (slice_is(name, "cluster-config-save-behavior"))
        settings->may_skip_nodes = slice_is(value, "best-effort");
    if (slice_is(name, "masterauth")) settings->masterauth = password_hash(value);
    if (slice_is(name, "user") || slice_is(name, "masteruser")) settings->has_users = true;
    for (uint32_t i = 0; i < ARRAY_LENGTH(announcing); i++) {
        if (!slice_is(name, announcing[i])) continue;
        snprintf(settings->announced[i], sizeof(settings->announced[i]), "%.*s", (int)value.size,
                 value.size > 0 ? value.chars : "");
    }
}

/* Reads a redis.conf as `version` would, or else as any version that accepts it, since the host might be upgraded. */
static void read_file(Settings *settings, Slice text, Profile version)
{
    ConfProblem problem;
    ConfLine line;
    Settings read = {0};
    bool is_read = false;
    for (uint32_t i = 0; i < PROFILE_COUNT && !is_read; i++) {
        read.config = config_default_of((version + i) % PROFILE_COUNT);
        is_read = conf_read(&read.config, text, &problem);
    }
    if (!is_read) return;
    while (conf_next(&text, &line)) set_directive(&read, slice_of(line.name), slice_of(line.value));
    *settings = read;
}

static void set_live(Settings *settings, Slice name, Slice value)
{
    Text texts[2] = {{0}};
    Error refused;
    text_append_bytes(&texts[0], name.chars, name.size);
    text_append_bytes(&texts[1], value.chars, value.size);
    if (config_set(&settings->config, text_chars(&texts[0]), text_chars(&texts[1]), &refused))
        set_directive(settings, name, value);
    text_deinit(&texts[0]);
    text_deinit(&texts[1]);
}

/* Notes which requests `CLIENT PAUSE ms [WRITE | ALL]` has paused at its host, and how much of the pause remains. */
static void take_pause(Reader *reader, const Command *command)
{
    ServerCondition *server = &reader->input->details[command->host].server;
    const Slices *words = &reader->words;
    int64_t ms;
    if (words->count < 3 || !slice_integer(words->items[2], &ms) || ms < 0) return;
    if ((uint64_t)ms > SIM_TIME_MAX / SIM_MS) return;
    server->pause_ends_in = clock_since(command->time + (SimSpan)ms * SIM_MS, reader->input->now);
    server->pause =
        words->count > 3 && slice_is(words->items[3], "write") ? PAUSE_WRITES : PAUSE_ALL;
    if (server->pause_ends_in == 0) server->pause = PAUSE_OFF;
}

static void take_call(Reader *reader, const Command *command)
{
    HostSettings *host = &reader->hosts[command->host];
    if (host->is_stopped) return;
    if (!resp_split_line(command->text, &reader->words, &reader->scratch, NULL)) return;
    const Slice *words = reader->words.items;
    uint32_t count = reader->words.count;
    if (count < 2) return;
    if (slice_is(words[0], "acl") && slice_is(words[1], "setuser")) host->live.has_users = true;
    if (slice_is(words[0], "client") && slice_is(words[1], "pause")) take_pause(reader, command);
    if (slice_is(words[0], "client") && slice_is(words[1], "unpause"))
        reader->input->details[command->host].server.pause = PAUSE_OFF;
    if (!slice_is(words[0], "config")) return;
    if (slice_is(words[1], "rewrite")) host->file = host->live;
    for (uint32_t i = 2; slice_is(words[1], "set") && i + 1 < count; i += 2) {
        set_live(&host->live, words[i], words[i + 1]);
        if (slice_is(words[i], "maxmemory") || slice_is(words[i], "maxmemory-policy"))
            reader->input->history[command->host].limit_set_at = command->time;
    }
}

static void take_rules(Reader *reader, const Command *command)
{
    Text text = {0};
    Rules rules;
    text_append_bytes(&text, command->text.chars, command->text.size);
    bool is_read = rules_of_text(text_chars(&text), &rules, NULL);
    text_deinit(&text);
    if (!is_read) return;
    if (command->host == HOST_NONE) reader->rules = rules;
    for (uint32_t i = 0; i < reader->added; i++) {
        if (command->host == HOST_NONE || command->host == i)
            reader->input->details[i].rules = rules;
    }
}

static void take_addition(Reader *reader, const Command *command)
{
    if (reader->added == reader->input->state.hosts.count) return;
    HostSettings *host = &reader->hosts[reader->added];
    if (command->kind == CMD_HOST_ADD)
        host->live.config = host->file.config = command->u.add.config;
    reader->input->details[reader->added++].rules = reader->rules;
}

static void take_command(void *context, const Command *command)
{
    Reader *reader = context;
    if (command->kind == CMD_HOST_ADD || command->kind == CMD_CLIENT_ADD) {
        take_addition(reader, command);
        return;
    }
    if (command->kind == CMD_RULES) take_rules(reader, command);
    if (command->host >= reader->added) return;
    HostSettings *host = &reader->hosts[command->host];
    HostDetails *details = &reader->input->details[command->host];
    if (command->kind == CMD_CALL) take_call(reader, command);
    if (command->kind == CMD_WRITE_CONF) {
        read_file(&host->file, command->text, rules_version(&details->rules));
        host->live = host->file;
    }
    if (command->kind != CMD_START && command->kind != CMD_KILL) return;
    const HostState *state = input_host(reader->input, command->host);
    host->live = host->file;
    host->is_stopped = command->kind == CMD_KILL;
    details->server.pause = PAUSE_OFF;
    details->has_no_power = host->is_stopped && command->u.power;
    details->is_starting = !host->is_stopped && !input_has_process(reader->input, command->host) &&
                           command->time >= state->since;
}

static void write_details(const DiagnosisInput *input, HostId host, const Settings *live)
{
    HostDetails *details = &input->details[host];
    const HostState *state = input_host(input, host);
    AnnounceWords words = {slice_of(live->announced[0]), slice_of(live->announced[1]),
                           slice_of(live->announced[2]), slice_of(live->announced[3]),
                           slice_is(slice_of(live->announced[4]), "yes")};
    details->config = live->config;
    if (state_in_cluster(state)) details->config.node_timeout_ms = state->node_timeout_ms;
    details->announced = input->state.addrs.items[state->addr];
    if (!input_has_process(input, host)) return;
    details->announced = announce_addr(details->announced, &words, &details->rules);
    details->server.password = live->password;
    details->server.may_skip_nodes = live->may_skip_nodes;
    details->server.masterauth = live->masterauth;
}

void input_read_config(DiagnosisInput *input, const Trace *trace, SimTime until)
{
    uint32_t count = input->state.hosts.count;
    uint64_t kinds = COMMAND_BIT(HOST_ADD) | COMMAND_BIT(CLIENT_ADD) | COMMAND_BIT(RULES) |
                     COMMAND_BIT(CALL) | COMMAND_BIT(WRITE_CONF) | COMMAND_BIT(START) |
                     COMMAND_BIT(KILL);
    Reader reader = {.input = input, .hosts = mem_alloc(NULL, count * sizeof(HostSettings))};
    if (!rules_of_text(trace_header(trace)->profile, &reader.rules, NULL))
        rules_profile(PROFILE_DEFAULT, &reader.rules, NULL);
    for (uint32_t i = 0; i < count; i++) {
        reader.hosts[i].live.config = reader.hosts[i].file.config = config_default();
        input->details[i].rules = reader.rules;
    }
    input_each_command(trace, until, kinds, take_command, &reader);

    for (uint32_t i = 0; i < count; i++) input->has_acl_users |= reader.hosts[i].live.has_users;
    for (uint32_t i = 0; i < count; i++) {
        Settings *live = &reader.hosts[i].live;
        if (input->has_acl_users) live->password = live->masterauth = 0;
        write_details(input, (HostId)i, live);
    }
    array_deinit(NULL, &reader.words);
    text_deinit(&reader.scratch);
    mem_free(NULL, reader.hosts, count * sizeof(HostSettings));
}

NodeConfig input_config_at(const Trace *trace, const TraceState *state, HostId host, SimTime time)
{
    uint32_t count = state->hosts.count;
    DiagnosisInput input = {.now = time,
                            .state = *state,
                            .details = mem_alloc(NULL, count * sizeof(HostDetails)),
                            .history = mem_alloc(NULL, count * sizeof(HostHistory))};
    input_read_config(&input, trace, time);
    NodeConfig config = input.details[host].config;
    mem_free(NULL, input.details, count * sizeof(HostDetails));
    mem_free(NULL, input.history, count * sizeof(HostHistory));
    return config;
}
