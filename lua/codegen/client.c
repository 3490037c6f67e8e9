/* client.c -- clients with a workload: the options of c:client { ... } that give the same numbers
 * (workload_numbers in lua/api/hosts/clients.lua). */
#include "lua/codegen/writer.h"

#include "sim/base/bitset.h"
#include "sim/client/policy.h"

#include <inttypes.h>
#include <string.h>

static void put(Text *text, const char *name, uint64_t value, uint64_t usual)
{
    if (value != usual) text_append(text, ", %s = %" PRIu64, name, value);
}

static void put_span(Text *text, const char *name, SimSpan value, SimSpan usual)
{
    if (value == usual || value == 0) return;
    text_append(text, ", %s = ", name);
    line_span(value, text);
}

static void put_mix(Text *text, const WorkloadConfig *config)
{
    const struct {
        const char *name;
        uint32_t weight;
    } parts[] = {{"set", config->sets},
                 {"get", config->gets},
                 {"mset", config->msets},
                 {"mget", config->mgets},
                 {"del", config->dels}};
    const char *separator = " ";
    uint64_t others = (uint64_t)config->gets + config->msets + config->mgets + config->dels;
    if (config->sets == 1 && others == 0) return;
    text_append(text, ", mix = {");
    for (size_t i = 0; i < ARRAY_LENGTH(parts); i++) {
        if (parts[i].weight == 0) continue;
        text_append(text, "%s%s = %u", separator, parts[i].name, parts[i].weight);
        separator = ", ";
    }
    text_append(text, " }");
}

static void put_habits(Text *text, const WorkloadConfig *config)
{
    bool is_own = config->policy != POLICY_PLAIN || config->timeout == 0;
    if (is_own) text_append(text, ", policy = \"%s\"", policy_of(config->policy)->name);
    put_span(text, "timeout", config->timeout, is_own ? 0 : SIM_SEC);
    put_span(text, "pause", config->pause, is_own ? 0 : 100 * SIM_MS);
    put(text, "attempts", config->attempts, is_own ? 0 : 5);
    put_span(text, "refresh_every", config->refresh_every, 0);
    if (!config->refresh) text_append(text, ", refresh = false");
    if (config->reads_replicas) text_append(text, ", reads = \"replicas\"");
}

static void put_values(Text *text, const WorkloadConfig *config)
{
    if (config->value_least != config->value_most)
        text_append(text, ", value_size = { %u, %u }", config->value_least, config->value_most);
    else put(text, "value_size", config->value_least, 0);
    if (config->hot_ppm == 0) return;
    text_append(text, ", hot = { keys = %u, share = %u / 1000000 }", config->hot_keys,
                config->hot_ppm);
}

void line_workload(const ScriptWriter *writer, HostId node, const char *name, Slice keys,
                   const WorkloadConfig *config, Text *text)
{
    bool has_several = config->msets + config->mgets + config->dels > 0;
    writer_cluster(writer, node, text);
    text_append(text, ":client { name = ");
    quote_lua(text, slice_of(name));
    text_append(text, ", keys = ");
    quote_lua(text, keys);
    if (config->loops > 0) text_append(text, ", loops = %u", config->loops);
    else text_append(text, ", rate = %u", config->rate);
    put(text, "weight", config->weight, config->weight > 0 ? 1 : 0);
    put(text, "limit", config->limit, 0);
    put_mix(text, config);
    if (has_several) put(text, "several", config->several, 3);
    if (config->in_order) text_append(text, ", in_order = true");
    put(text, "pipeline", config->pipeline, 0);
    put_values(text, config);
    put_habits(text, config);
}

/* The client of c:call(...), c:set(...): the cluster makes it when it is first needed. */
static bool is_user(const Command *command)
{
    const WorkloadConfig *config = &command->u.workload.config;
    return slice_is(command->text, "user") && config->rate == 0 && config->loops == 0;
}

/* The command that gave this number to a workload, or to a machine. */
static bool find_maker(const ScriptWriter *writer, CommandKind kind, uint32_t number,
                       Command *command, Text *texts)
{
    for (uint32_t i = 0; i < writer->recording.outcomes.count; i++) {
        if (writer->recording.outcomes.items[i].given != number) continue;
        recording_command(&writer->recording, i, command, texts);
        if (command->kind == kind) return true;
    }
    return false;
}

/* What comes next, at the same moment: the workload of a client that was just made. */
static bool has_workload(ScriptWriter *writer, uint32_t index, const Command *client,
                         Command *command, Text *texts)
{
    if (index + 1 >= writer->recording.outcomes.count) return false;
    recording_command(&writer->recording, index + 1, command, texts);
    return command->kind == CMD_WORKLOAD_ADD && command->time == client->time &&
           command->host == writer->recording.outcomes.items[index].given;
}

static HostId first_known(const Command *work)
{
    return (HostId)bitset_next(work->u.workload.known, HOSTS_MAX, 0);
}

static void emit_real_clients(ScriptWriter *writer, const Command *client)
{
    writer_begin(writer, client->time, client->time);
    text_append(&writer->text, "real_clients(");
    if (client->text.size > 0) quote_lua(&writer->text, client->text);
    text_append(&writer->text, ")");
    writer_end(writer);
}

static void tell_client_add(ScriptWriter *writer, uint32_t index, const Command *client)
{
    Text texts = {0};
    Command work;
    writer->machines = writer->recording.outcomes.items[index].given + 1;
    if (slice_is(client->text2, GATE_EXTERNAL)) {
        emit_real_clients(writer, client);
        return;
    }
    bool works = has_workload(writer, index, client, &work, &texts);
    if (works) writer->recording.outcomes.items[index + 1].is_told = true;
    if (!works || !is_user(&work)) {
        writer_begin(writer, client->time, client->time);
        if (works) {
            line_workload(writer, first_known(&work), client->u.add.name, work.text,
                          &work.u.workload.config, &writer->text);
        } else {
            text_append(&writer->text, "client { name = ");
            quote_lua(&writer->text, slice_of(client->u.add.name));
        }
        if (client->u.add.zone[0] != '\0') {
            text_append(&writer->text, ", zone = ");
            quote_lua(&writer->text, slice_of(client->u.add.zone));
        }
        text_append(&writer->text, " }");
        writer_end(writer);
    }
    text_deinit(&texts);
}

static void append_client(ScriptWriter *writer, uint32_t workload)
{
    Text texts = {0};
    Command command;
    if (!find_maker(writer, CMD_WORKLOAD_ADD, workload, &command, &texts)) return;
    if (is_user(&command)) writer_cluster(writer, first_known(&command), &writer->text);
    else line_host(&writer->names, command.host, &writer->text);
    text_deinit(&texts);
}

static void tell_client_call(ScriptWriter *writer, uint32_t index, const Command *command)
{
    writer_begin(writer, command->time, writer->recording.outcomes.items[index].ended);
    append_client(writer, command->u.number);
    text_append(&writer->text, ":");
    line_call(writer, command->text, &writer->text);
    writer_end(writer);
}

void emit_client(ScriptWriter *writer, uint32_t index, const Command *command)
{
    if (command->kind == CMD_CLIENT_ADD) {
        tell_client_add(writer, index, command);
    } else if (command->kind == CMD_CLIENT_CALL) {
        tell_client_call(writer, index, command);
    } else if (command->kind == CMD_WORKLOAD_STOP || command->kind == CMD_WORKLOAD_GO) {
        writer_begin(writer, command->time, command->time);
        append_client(writer, command->u.number);
        text_append(&writer->text, command->kind == CMD_WORKLOAD_GO ? ":go()" : ":stop()");
        writer_end(writer);
    }
}
