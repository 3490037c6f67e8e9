/* input_commands.c -- This file reads the commands of a trace, forward only, and rebuilds the settings of each host.
 *
 * Simplified: a CONFIG SET counts if it was sent to a host that had been started, whatever the reply.
 * What real clients sent through a gateway, and passwords of ACL users, are not seen. */
#include "sim/analysis/diagnosis/input/input.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/base/resp/resp.h"
#include "sim/base/text/redact.h"
#include "sim/cluster/announce.h"
#include "sim/config/conffile.h"
#include "sim/config/ports.h"
#include "sim/config/settings.h"
#include "sim/world/form_plan.h"

#include <stdio.h>

#define BIT(kind) (UINT64_C(1) << CMD_##kind)
static_assert(CMD_KIND_COUNT <= 64, "a set of command kinds is one word");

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
    Rules rules;
    bool is_stopped, has_no_power, is_tls, reads_replicas;
    SimTime
        started_at; /* when the host was last told to start; SIM_TIME_NEVER if it was killed since */
    SimTime pause_end; /* when its CLIENT PAUSE ends */
} HostSettings;

typedef struct CommandReader {
    uint32_t next;       /* the index of the first unread command */
    SimTime time;        /* the time of the last command that was read */
    bool reads_settings; /* false for a simulator, which has the settings itself */
    ARRAY_OF(HostSettings) hosts;
    Rules rules; /* the version-specific behaviour that hosts added from now on get */
    PublishedHosts published;
    uint32_t operations;
    bool has_twin;
    Slices words;
    Text scratch;
} CommandReader;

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

/* Reads a redis.conf as `release` would, or else as any version that accepts it, since the host might be upgraded. */
static void read_file(Settings *settings, Slice text, Release release)
{
    ConfProblem problem;
    ConfLine line;
    Settings read = {0};
    bool is_read = false;
    for (uint32_t i = 0; i <= FAMILY_COUNT && !is_read; i++) {
        read.config = config_default_of(
            i == 0 ? release : profile_row(profile_of_family((Family)(i - 1)))->release);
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

static void take_call(CommandReader *reader, HostSettings *host, const Command *command)
{
    if (host->is_stopped) return;
    if (!resp_split_line(command->text, &reader->words, &reader->scratch, NULL)) return;
    const Slice *words = reader->words.items;
    uint32_t count = reader->words.count;
    int64_t ms;
    if (count < 2) return;
    if (slice_is(words[0], "acl") && slice_is(words[1], "setuser")) host->live.has_users = true;
    if (slice_is(words[0], "client") && slice_is(words[1], "unpause")) host->pause_end = 0;
    if (slice_is(words[0], "client") && slice_is(words[1], "pause") && count > 2 &&
        slice_integer(words[2], &ms) && (uint64_t)ms <= SIM_TIME_MAX / SIM_MS)
        host->pause_end = command->time + (SimSpan)ms * SIM_MS;
    if (!slice_is(words[0], "config")) return;
    if (slice_is(words[1], "rewrite")) host->file = host->live;
    for (uint32_t i = 2; slice_is(words[1], "set") && i + 1 < count; i += 2)
        set_live(&host->live, words[i], words[i + 1]);
}

static void take_rules(CommandReader *reader, const Command *command)
{
    Rules rules;
    if (!rules_of_slice(command->text, &rules)) return;
    if (command->host == HOST_NONE) reader->rules = rules;
    for (uint32_t i = 0; i < reader->hosts.count; i++) {
        if (command->host == HOST_NONE || command->host == i) reader->hosts.items[i].rules = rules;
    }
}

static void add_host(CommandReader *reader, const Command *command)
{
    HostSettings host = {.rules = reader->rules, .started_at = SIM_TIME_NEVER};
    bool is_server = command->kind == CMD_HOST_ADD;
    host.live.config = host.file.config = is_server ? command->u.add.config : config_default();
    host.is_tls = is_server && ports_read(command->text).is_tls;
    if (reader->hosts.count < HOSTS_MAX) array_push(NULL, &reader->hosts, host);
}

static void take_command(CommandReader *reader, const Command *command)
{
    CommandKind kind = command->kind;
    if (kind == CMD_HOST_ADD || kind == CMD_CLIENT_ADD) add_host(reader, command);
    if (kind == CMD_RULES) take_rules(reader, command);
    if (kind == CMD_FORM) reader->has_twin |= formplan_is_twin(command->text);
    if (kind == CMD_OPERATION) {
        OperationNews news = command->u.operation.news;
        if (news == OPERATION_BEGINS) reader->operations++;
        if (news == OPERATION_ENDS && reader->operations > 0) reader->operations--;
    }
    if (command->host >= reader->hosts.count) return;
    HostSettings *host = &reader->hosts.items[command->host];
    if (kind == CMD_PUBLISH) {
        Published row = {command->host, command->u.published.addr, command->u.published.hairpin};
        array_push(NULL, &reader->published, row);
    }
    if (kind == CMD_WORKLOAD_ADD) host->reads_replicas |= command->u.workload.config.reads_replicas;
    if (kind == CMD_CALL) take_call(reader, host, command);
    if (kind == CMD_WRITE_CONF) host->is_tls = ports_read(command->text).is_tls;
    if (kind == CMD_WRITE_CONF && reader->reads_settings) {
        read_file(&host->file, command->text, rules_commands(&host->rules));
        host->live = host->file;
    }
    if (kind != CMD_START && kind != CMD_KILL) return;
    host->live = host->file;
    host->is_stopped = kind == CMD_KILL;
    host->has_no_power = host->is_stopped && command->u.power;
    host->started_at = host->is_stopped ? SIM_TIME_NEVER : command->time;
    host->pause_end = 0;
}

static void destroy_reader(CommandReader *reader)
{
    array_deinit(NULL, &reader->hosts);
    array_deinit(NULL, &reader->published);
    array_deinit(NULL, &reader->words);
    text_deinit(&reader->scratch);
    mem_free(NULL, reader, sizeof(*reader));
}

/* Returns the reader of `histories` after it has read up to `until`. If it was past that time, it starts again. */
static const CommandReader *read_until(Histories *histories, const Trace *trace, SimTime until,
                                       bool reads_settings)
{
    CommandReader *reader = histories->commands;
    if (!reader || reader->time > until || reader->next > trace_command_count(trace)) {
        if (reader) destroy_reader(reader);
        histories->commands = reader = mem_alloc(NULL, sizeof(*reader));
        histories->destroy_commands = destroy_reader;
        reader->reads_settings = reads_settings;
        if (reads_settings && !rules_of_text(trace_header(trace)->profile, &reader->rules, NULL))
            SIM_ASSERT(rules_profile(PROFILE_DEFAULT, &reader->rules, NULL));
    }
    uint64_t kinds = BIT(HOST_ADD) | BIT(CLIENT_ADD) | BIT(WRITE_CONF) | BIT(OPERATION) |
                     BIT(PUBLISH) | BIT(WORKLOAD_ADD) | BIT(FORM);
    if (reads_settings) kinds |= BIT(RULES) | BIT(CALL) | BIT(START) | BIT(KILL);
    Text texts = {0};
    for (; reader->next < trace_command_count(trace); reader->next++) {
        uint32_t size;
        Command command;
        Error err;
        const uint8_t *bytes = trace_command(trace, reader->next, &size);
        if (size == 0 || bytes[0] >= CMD_KIND_COUNT || !(kinds >> bytes[0] & 1)) continue;
        text_clear(&texts);
        if (!command_decode(bytes, size, &command, &texts, &err)) continue;
        if (command.time > until) break;
        reader->time = command.time;
        take_command(reader, &command);
    }
    text_deinit(&texts);
    return reader;
}

static void write_details(const DiagnosisInput *input, HostId host, const HostSettings *settings)
{
    HostDetails *details = &input->details[host];
    const HostState *state = input_host(input, host);
    const Settings *live = &settings->live;
    AnnounceWords words = {slice_of(live->announced[0]), slice_of(live->announced[1]),
                           slice_of(live->announced[2]), slice_of(live->announced[3]),
                           slice_is(slice_of(live->announced[4]), "yes")};
    details->rules = settings->rules;
    details->config = live->config;
    if (state_in_cluster(state)) details->config.node_timeout_ms = state->node_timeout_ms;
    details->announced = input->state.addrs.items[state->addr];
    details->has_no_power = settings->has_no_power;
    if (!input_has_process(input, host)) {
        details->is_starting =
            settings->started_at != SIM_TIME_NEVER && settings->started_at >= state->since;
        return;
    }
    details->announced = announce_addr(details->announced, &words, &details->rules);
    details->server.pause_ends_in = clock_since(settings->pause_end, input->now);
    details->server.may_skip_nodes = live->may_skip_nodes;
    details->server.password = input->has_acl_users ? 0 : live->password;
    details->server.masterauth = input->has_acl_users ? 0 : live->masterauth;
}

void input_read_commands(DiagnosisInput *input, Histories *histories, SimTime until)
{
    const CommandReader *reader = read_until(histories, input->trace, until, !input->sim);
    /* The defaults stand in for a host whose command is not among those up to `until`. */
    const HostSettings unknown = {
        .live.config = config_default(), .rules = reader->rules, .started_at = SIM_TIME_NEVER};
    input->operations = reader->operations;
    input->has_twin = reader->has_twin;
    for (uint32_t i = 0; i < reader->published.count; i++) {
        if (reader->published.items[i].host < input->state.hosts.count)
            array_push(NULL, &input->published, reader->published.items[i]);
    }
    for (uint32_t i = 0; i < reader->hosts.count; i++)
        input->has_acl_users |= reader->hosts.items[i].live.has_users;
    for (uint32_t i = 0; i < input->state.hosts.count; i++) {
        const HostSettings *host = i < reader->hosts.count ? &reader->hosts.items[i] : &unknown;
        if (host->is_tls) bitset_add(input->tls_hosts, i);
        if (host->reads_replicas) bitset_add(input->replica_readers, i);
        if (!input->sim) write_details(input, (HostId)i, host);
    }
}

NodeConfig input_config_at(const Trace *trace, const TraceState *state, HostId host, SimTime time)
{
    Histories histories = {0};
    const CommandReader *reader = read_until(&histories, trace, time, true);
    bool is_known = host < state->hosts.count && host < reader->hosts.count;
    NodeConfig config = is_known ? reader->hosts.items[host].live.config : config_default();
    histories_deinit(&histories);
    return config;
}

bool input_has_wrong_masterauth(const Trace *trace, HostId replica, HostId primary, SimTime time)
{
    Histories histories = {0};
    const CommandReader *reader = read_until(&histories, trace, time, true);
    const HostSettings *hosts = reader->hosts.items;
    bool is_wrong = replica < reader->hosts.count && primary < reader->hosts.count &&
                    !hosts[replica].live.has_users && !hosts[primary].live.has_users &&
                    hosts[replica].live.masterauth != hosts[primary].live.password &&
                    hosts[replica].live.masterauth != password_hash(slice_of(PASSWORD_LINK_DOWN));
    histories_deinit(&histories);
    return is_wrong;
}
