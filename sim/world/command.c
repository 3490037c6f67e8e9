/* command.c -- the binary form of commands, as a trace file keeps them. */
#include "sim/world/command.h"

#include "sim/base/assert.h"
#include "sim/trace/record.h"
#include "sim/world/form_plan.h"

#include <string.h>

/* The part of Command.u that a command has. */
typedef enum Fields {
    FIELDS_NOTHING,
    FIELDS_NODE,
    FIELDS_CLIENT,
    FIELDS_PROFILE,
    FIELDS_ZONE,
    FIELDS_POWER,
    FIELDS_FACTOR,
    FIELDS_RULE,
    FIELDS_NUMBER,
    FIELDS_BYTES,
    FIELDS_BACKLOG,
    FIELDS_NOTE,
    FIELDS_WORKLOAD,
    FIELDS_OPERATION,
    FIELDS_MACHINE,
    FIELDS_ADDR,
    FIELDS_PUBLISHED,
    FIELDS_CLOCK,
    FIELDS_REAL,
    FIELDS_WATCH,
    FIELDS_MESSAGE,
    FIELDS_FORM
} Fields;

static const Fields fields_of[CMD_KIND_COUNT] = {
#define COMMAND(kind, needs, refusal, fields, allow, carry_out, lua) FIELDS_##fields,
#include "sim/world/commands.def"
#undef COMMAND
};

static void put_slice(ByteWriter *out, Slice text)
{
    bytes_put_text(out, text.size ? text.chars : "", text.size);
}

static void put_name(ByteWriter *out, const char *name)
{
    put_slice(out, slice_of(name));
}

static void put_profile(ByteWriter *out, const NetProfile *profile)
{
    bytes_put_varint(out, profile->latency);
    bytes_put_varint(out, profile->jitter);
    bytes_put_varint(out, profile->bytes_per_s);
    bytes_put_varint(out, profile->loss_ppm);
}

/* A group of hosts: how many words are in use, then the words. */
static void put_group(ByteWriter *out, const uint64_t *words)
{
    uint32_t used = BITSET_WORDS_HOSTS;
    while (used > 0 && words[used - 1] == 0) used--;
    bytes_put_varint(out, used);
    for (uint32_t i = 0; i < used; i++) bytes_put_u64(out, words[i]);
}

/* --- what a configuration has had since the first release ---
 *
 * It stands at the end of a command: an older one ends before it, and a value that is not there has
 * its default. Numbers are only added behind the last. */

#define LATER_MAX 64

static uint32_t later_values(const NodeConfig *config, uint64_t *values)
{
    uint32_t count = 0;
#define DIRECTIVE(field, KIND, name, old, value, min, max)
#define ADDED(field, KIND, name, old, value, min, max) values[count++] = config->field;
    values[count++] = config->node_timeout_rest_ms;
    for (uint32_t i = 0; i < OUTPUT_COUNT; i++) {
        values[count++] = config->output[i].hard;
        values[count++] = config->output[i].soft;
        values[count++] = config->output[i].soft_s;
    }
#include "sim/config/config.def"
#undef DIRECTIVE
    SIM_ASSERT(count <= LATER_MAX);
    return count;
}

static void put_later(ByteWriter *out, const NodeConfig *config)
{
    uint64_t values[LATER_MAX], standard[LATER_MAX];
    NodeConfig defaults = config_default();
    uint32_t count = later_values(config, values);
    later_values(&defaults, standard);
    while (count > 0 && values[count - 1] == standard[count - 1]) count--;
    for (uint32_t i = 0; i < count; i++) bytes_put_varint(out, values[i]);
}

static void put_config(ByteWriter *out, const NodeConfig *config)
{
#define DIRECTIVE(field, KIND, name, old, value, min, max) bytes_put_varint(out, config->field);
#define ADDED(field, KIND, name, old, value, min, max)
#include "sim/config/config.def"
#undef DIRECTIVE
    bytes_put_varint(out, config->save.count);
    for (uint32_t i = 0; i < config->save.count; i++) {
        bytes_put_varint(out, config->save.items[i].seconds);
        bytes_put_varint(out, config->save.items[i].changes);
    }
    put_later(out, config);
}

static void put_rule(ByteWriter *out, const NetRule *rule)
{
    bytes_put_varint(out, rule->id);
    unsigned bits = (unsigned)rule->oneway | (unsigned)rule->cut << 1 | (unsigned)rule->port << 2;
    bytes_put_u8(out, (uint8_t)(bits | (unsigned)rule->only_new << 4));
    bytes_put_varint(out, rule->loss_ppm);
    bytes_put_varint(out, rule->latency);
    bytes_put_varint(out, rule->jitter);
    bytes_put_varint(out, rule->bytes_per_s);
    put_group(out, rule->from);
    put_group(out, rule->to);
}

/* What a workload has had since then; the same rule. WORK_LATER(V): V(field, type, largest). */
#define WORK_LATER(V)                                                                              \
    V(policy, PolicyId, POLICY_COUNT - 1)                                                          \
    V(refresh_every, SimSpan, SIM_TIME_MAX)                                                        \
    V(reads_replicas, bool, 1)                                                                     \
    V(msets, uint32_t, UINT32_MAX)                                                                 \
    V(mgets, uint32_t, UINT32_MAX)                                                                 \
    V(dels, uint32_t, UINT32_MAX)                                                                  \
    V(several, uint32_t, UINT32_MAX)                                                               \
    V(pipeline, uint32_t, UINT32_MAX)                                                              \
    V(value_least, uint32_t, UINT32_MAX)                                                           \
    V(value_most, uint32_t, UINT32_MAX)                                                            \
    V(hot_keys, uint32_t, UINT32_MAX)                                                              \
    V(hot_ppm, uint32_t, UINT32_MAX)                                                               \
    V(weight, uint32_t, UINT32_MAX)

static void put_work_later(ByteWriter *out, const WorkloadConfig *config)
{
#define VALUE(field, type, largest) (uint64_t)config->field,
    const uint64_t values[] = {WORK_LATER(VALUE)};
#undef VALUE
    uint32_t count = ARRAY_LENGTH(values);
    while (count > 0 && values[count - 1] == 0) count--;
    for (uint32_t i = 0; i < count; i++) bytes_put_varint(out, values[i]);
}

static void put_workload(ByteWriter *out, const Command *command)
{
    const WorkloadConfig *config = &command->u.workload.config;
    bytes_put_varint(out, config->rate);
    bytes_put_varint(out, config->loops);
    bytes_put_varint(out, config->limit);
    bytes_put_varint(out, config->sets);
    bytes_put_varint(out, config->gets);
    bytes_put_u8(out, (uint8_t)(config->in_order | config->refresh << 1));
    bytes_put_varint(out, config->timeout);
    bytes_put_varint(out, config->pause);
    bytes_put_varint(out, config->attempts);
    put_group(out, command->u.workload.known);
    put_work_later(out, config);
}

static void put_ip(ByteWriter *out, uint32_t ip, const IpText *name)
{
    bytes_put_u32(out, ip);
    if (ip == IP_UNNUMBERED) put_name(out, name->chars);
}

static void put_client(ByteWriter *out, const Command *command)
{
    put_name(out, command->u.add.name);
    put_name(out, command->u.add.zone);
    put_ip(out, command->u.add.ip, &command->u.add.ip_name);
}

static void put_node(ByteWriter *out, const Command *command)
{
    put_client(out, command);
    bytes_put_varint(out, command->u.add.port);
    bytes_put_varint(out, command->u.add.bus_port);
    put_config(out, &command->u.add.config);
}

static void put_zone(ByteWriter *out, const Command *command)
{
    put_name(out, command->u.zone.a);
    put_name(out, command->u.zone.b);
    put_profile(out, &command->u.zone.profile);
}

static void put_note(ByteWriter *out, const Command *command)
{
    bytes_put_varint(out, command->u.note.type);
    bytes_put_u8(out, command->u.note.number);
    if (command->u.note.type != TRACE_OUTCOME) return;
    bytes_put_u8(out, command->u.note.known);
    bytes_put_varint(out, command->u.note.question);
}

static void put_operation(ByteWriter *out, const Command *command)
{
    bytes_put_u8(out, (uint8_t)command->u.operation.news);
    bytes_put_varint(out, command->u.operation.number);
    bytes_put_varint(out, command->u.operation.slot);
    bytes_put_varint(out, command->u.operation.from);
    bytes_put_varint(out, command->u.operation.to);
    bytes_put_varint(out, command->u.operation.keys);
    bytes_put_u8(out, command->u.operation.done);
}

static void put_machine(ByteWriter *out, const Machine *machine)
{
    bytes_put_varint(out, machine->core_permille);
    bytes_put_varint(out, machine->cores);
    bytes_put_varint(out, machine->memory);
    bytes_put_varint(out, machine->bytes_per_s);
    bytes_put_varint(out, machine->boot_time);
    bytes_put_varint(out, machine->price);
    /* Older traces end here, or after fork_time. */
    if (machine->fork_time > 0 || machine->fsync_time > 0)
        bytes_put_varint(out, machine->fork_time);
    if (machine->fsync_time > 0) bytes_put_varint(out, machine->fsync_time);
}

static void put_addr(ByteWriter *out, const AddrState *addr)
{
    put_ip(out, addr->ip, &addr->name);
    bytes_put_varint(out, addr->port);
    bytes_put_varint(out, addr->bus_port);
}

static void put_real(ByteWriter *out, const Command *command)
{
    bytes_put_varint(out, command->u.real.connections);
    bytes_put_varint(out, command->u.real.answers);
    bytes_put_varint(out, command->u.real.moved);
    bytes_put_varint(out, command->u.real.ask);
    bytes_put_varint(out, command->u.real.errors);
    bytes_put_varint(out, command->u.real.lost);
    bytes_put_varint(out, command->u.real.waiting);
    bytes_put_varint(out, command->u.real.waits);
}

static void put_message_fault(ByteWriter *out, const MessageFault *fault)
{
    bytes_put_varint(out, fault->to);
    bytes_put_u8(out, (uint8_t)fault->kind);
    bytes_put_varint(out, fault->after);
    bytes_put_varint(out, fault->skip);
    bytes_put_varint(out, fault->delay);
}

static void put_watch(ByteWriter *out, const WatchRequest *watch)
{
    bytes_put_u8(out, (uint8_t)(watch->heartbeats | watch->load << 1 | watch->has_slot << 2));
    bytes_put_varint(out, watch->slot);
    put_group(out, watch->hosts);
}

/* One byte says that the keys are persisted. Traces up to release 1.1 lack it. */
static void put_form(ByteWriter *out, const Command *command)
{
    if (command->u.number == FORM_KEYS_PERSISTED && formplan_has_keys(command->text))
        bytes_put_u8(out, FORM_KEYS_PERSISTED);
}

static bool get_form(ByteReader *in, Command *command)
{
    if (!formplan_has_keys(command->text)) return true;
    if (in->at < in->size) return bytes_get_u8(in) == FORM_KEYS_PERSISTED;
    command->u.number = FORM_KEYS_IN_MEMORY;
    return true;
}

void command_encode(const Command *command, ByteWriter *out)
{
    bytes_put_u8(out, (uint8_t)command->kind);
    bytes_put_varint(out, command->time);
    bytes_put_varint(out, command->after_event);
    bytes_put_varint(out, command->host);
    put_slice(out, command->text);
    put_slice(out, command->text2);
    switch (fields_of[command->kind]) {
    case FIELDS_NOTHING: break;
    case FIELDS_NODE: put_node(out, command); break;
    case FIELDS_CLIENT: put_client(out, command); break;
    case FIELDS_PROFILE: put_profile(out, &command->u.profile); break;
    case FIELDS_ZONE: put_zone(out, command); break;
    case FIELDS_POWER: bytes_put_u8(out, command->u.power); break;
    case FIELDS_FACTOR: bytes_put_varint(out, command->u.permille); break;
    case FIELDS_RULE: put_rule(out, &command->u.rule); break;
    case FIELDS_NUMBER: bytes_put_varint(out, command->u.number); break;
    case FIELDS_BYTES: bytes_put_varint(out, command->u.bytes); break;
    case FIELDS_BACKLOG:
        bytes_put_varint(out, command->u.backlog.conn);
        bytes_put_varint(out, command->u.backlog.bytes);
        break;
    case FIELDS_NOTE: put_note(out, command); break;
    case FIELDS_WORKLOAD: put_workload(out, command); break;
    case FIELDS_OPERATION: put_operation(out, command); break;
    case FIELDS_MACHINE: put_machine(out, &command->u.machine); break;
    case FIELDS_ADDR: put_addr(out, &command->u.addr); break;
    case FIELDS_PUBLISHED:
        put_addr(out, &command->u.published.addr);
        bytes_put_u8(out, command->u.published.hairpin);
        break;
    case FIELDS_CLOCK:
        bytes_put_u8(out, command->u.clock.behind);
        bytes_put_varint(out, command->u.clock.by);
        break;
    case FIELDS_REAL: put_real(out, command); break;
    case FIELDS_WATCH: put_watch(out, &command->u.watch); break;
    case FIELDS_MESSAGE: put_message_fault(out, &command->u.message); break;
    case FIELDS_FORM: put_form(out, command); break;
    }
}

/* Copies a counted text into a fixed field; false when it does not fit. */
static bool get_name(ByteReader *in, char *name, uint32_t capacity)
{
    uint32_t size;
    const char *chars = bytes_get_text(in, &size);
    if (size >= capacity) return false;
    memset(name, 0, capacity);
    memcpy(name, chars, size);
    return true;
}

static void get_profile(ByteReader *in, NetProfile *profile)
{
    profile->latency = bytes_get_varint(in);
    profile->jitter = bytes_get_varint(in);
    profile->bytes_per_s = bytes_get_varint(in);
    profile->loss_ppm = (uint32_t)bytes_get_varint(in);
}

static bool get_group(ByteReader *in, uint64_t *words)
{
    uint64_t used = bytes_get_varint(in);
    if (used > BITSET_WORDS_HOSTS) return false;
    for (uint64_t i = 0; i < used; i++) words[i] = bytes_get_u64(in);
    return true;
}

/* One directive's value, inside its range. */
static bool get_directive(ByteReader *in, uint64_t min, uint64_t max, uint64_t *value)
{
    *value = bytes_get_varint(in);
    return *value >= min && *value <= max;
}

static bool get_save(ByteReader *in, SavePoints *save)
{
    uint64_t count = bytes_get_varint(in);
    if (count > SAVE_POINTS_MAX) return false;
    for (save->count = 0; save->count < count; save->count++) {
        uint64_t seconds = bytes_get_varint(in), changes = bytes_get_varint(in);
        if (seconds == 0 || seconds > UINT32_MAX || changes > UINT32_MAX) return false;
        save->items[save->count] = (SavePoint){(uint32_t)seconds, (uint32_t)changes};
    }
    return true;
}

/* The next number, or what stands in *value when the command ends here. */
static bool get_later(ByteReader *in, uint64_t min, uint64_t max, uint64_t *value)
{
    return in->at == in->size || get_directive(in, min, max, value);
}

static bool get_all_later(ByteReader *in, NodeConfig *config)
{
    uint64_t value;
    if (!get_later(in, 0, INT64_MAX, &config->node_timeout_rest_ms)) return false;
    for (uint32_t i = 0; i < OUTPUT_COUNT; i++) {
        OutputLimit *limit = &config->output[i];
        if (!get_later(in, 0, UINT64_MAX, &limit->hard)) return false;
        if (!get_later(in, 0, UINT64_MAX, &limit->soft)) return false;
        if (!get_later(in, 0, INT64_MAX, &limit->soft_s)) return false;
    }
#define DIRECTIVE(field, KIND, name, old, standard, min, max)
#define ADDED(field, KIND, name, old, standard, min, max)                                          \
    value = config->field;                                                                         \
    if (!get_later(in, min, max, &value)) return false;                                            \
    config->field = (CONFIG_TYPE_##KIND)value;
#include "sim/config/config.def"
#undef DIRECTIVE
    return true;
}

static bool get_config(ByteReader *in, NodeConfig *config)
{
    uint64_t value;
    *config = config_default();
#define DIRECTIVE(field, KIND, name, old, standard, min, max)                                      \
    if (!get_directive(in, min, max, &value)) return false;                                        \
    config->field = (CONFIG_TYPE_##KIND)value;
#define ADDED(field, KIND, name, old, standard, min, max)
#include "sim/config/config.def"
#undef DIRECTIVE
    if (config->node_timeout_ms > NODE_TIMEOUT_MAX_MS) return false;
    return get_save(in, &config->save) && get_all_later(in, config);
}

static bool get_rule(ByteReader *in, NetRule *rule)
{
    rule->id = (uint32_t)bytes_get_varint(in);
    uint8_t bits = bytes_get_u8(in);
    rule->oneway = bits & 1;
    rule->cut = (bits >> 1) & 1;
    rule->port = (ServerPort)(bits >> 2 & 3);
    rule->only_new = (bits >> 4) & 1;
    rule->loss_ppm = (uint32_t)bytes_get_varint(in);
    rule->latency = bytes_get_varint(in);
    rule->jitter = bytes_get_varint(in);
    rule->bytes_per_s = bytes_get_varint(in);
    return bits < 32 && rule->port < PORT_COUNT && get_group(in, rule->from) &&
           get_group(in, rule->to);
}

static bool get_ip(ByteReader *in, uint32_t *ip, IpText *name)
{
    Slice text = {0};
    *ip = bytes_get_u32(in);
    if (*ip != IP_UNNUMBERED) return true;
    text.chars = bytes_get_text(in, &text.size);
    return ip_parse(text, name) != IP_INVALID;
}

static bool get_client(ByteReader *in, Command *command)
{
    if (!get_name(in, command->u.add.name, sizeof(command->u.add.name))) return false;
    if (!get_name(in, command->u.add.zone, sizeof(command->u.add.zone))) return false;
    return get_ip(in, &command->u.add.ip, &command->u.add.ip_name);
}

static bool get_node(ByteReader *in, Command *command)
{
    if (!get_client(in, command)) return false;
    command->u.add.port = (uint16_t)bytes_get_varint(in);
    command->u.add.bus_port = (uint16_t)bytes_get_varint(in);
    return get_config(in, &command->u.add.config);
}

static bool get_work_later(ByteReader *in, WorkloadConfig *config)
{
    uint64_t value;
#define VALUE(field, type, largest)                                                                \
    value = 0;                                                                                     \
    if (!get_later(in, 0, largest, &value)) return false;                                          \
    config->field = (type)value;
    WORK_LATER(VALUE)
#undef VALUE
    return true;
}

static bool get_workload(ByteReader *in, Command *command)
{
    WorkloadConfig *config = &command->u.workload.config;
    config->rate = (uint32_t)bytes_get_varint(in);
    config->loops = (uint32_t)bytes_get_varint(in);
    config->limit = bytes_get_varint(in);
    config->sets = (uint32_t)bytes_get_varint(in);
    config->gets = (uint32_t)bytes_get_varint(in);
    uint8_t bits = bytes_get_u8(in);
    config->in_order = bits & 1;
    config->refresh = (bits >> 1) & 1;
    config->timeout = bytes_get_varint(in);
    config->pause = bytes_get_varint(in);
    config->attempts = (uint32_t)bytes_get_varint(in);
    return bits < 4 && get_group(in, command->u.workload.known) && get_work_later(in, config);
}

static bool get_zone(ByteReader *in, Command *command)
{
    if (!get_name(in, command->u.zone.a, sizeof(command->u.zone.a))) return false;
    if (!get_name(in, command->u.zone.b, sizeof(command->u.zone.b))) return false;
    get_profile(in, &command->u.zone.profile);
    return true;
}

static bool get_note(ByteReader *in, Command *command)
{
    command->u.note.type = (TraceType)bytes_get_varint(in);
    command->u.note.number = bytes_get_u8(in);
    if (command->u.note.type != TRACE_OUTCOME) return command->u.note.type < TRACE_TYPE_COUNT;
    command->u.note.known = bytes_get_u8(in) != 0;
    command->u.note.question = (uint32_t)bytes_get_varint(in);
    return true;
}

static bool get_operation(ByteReader *in, Command *command)
{
    uint8_t news = bytes_get_u8(in);
    uint64_t number = bytes_get_varint(in), slot = bytes_get_varint(in);
    uint64_t from = bytes_get_varint(in), to = bytes_get_varint(in), keys = bytes_get_varint(in);
    command->u.operation.news = (OperationNews)news;
    command->u.operation.number = (uint32_t)number;
    command->u.operation.slot = (uint16_t)slot;
    command->u.operation.from = (HostId)from;
    command->u.operation.to = (HostId)to;
    command->u.operation.keys = (uint32_t)keys;
    command->u.operation.done = bytes_get_u8(in) != 0;
    return news < OPERATION_NEWS_COUNT && number <= UINT32_MAX && slot < SLOT_COUNT &&
           from <= UINT16_MAX && to <= UINT16_MAX && keys <= UINT32_MAX;
}

static bool get_machine(ByteReader *in, Machine *machine)
{
    uint64_t speed = bytes_get_varint(in), cores = bytes_get_varint(in);
    machine->core_permille = (uint32_t)speed;
    machine->cores = (uint16_t)cores;
    machine->memory = bytes_get_varint(in);
    machine->bytes_per_s = bytes_get_varint(in);
    machine->boot_time = bytes_get_varint(in);
    machine->price = bytes_get_varint(in);
    if (!get_later(in, 0, MACHINE_FORK_MAX, &machine->fork_time)) return false;
    if (!get_later(in, 0, MACHINE_FSYNC_MAX, &machine->fsync_time)) return false;
    return speed <= CORE_PERMILLE_MAX && cores <= MACHINE_CORES_MAX;
}

static bool get_addr(ByteReader *in, AddrState *addr)
{
    if (!get_ip(in, &addr->ip, &addr->name)) return false;
    uint64_t port = bytes_get_varint(in), bus_port = bytes_get_varint(in);
    addr->port = (uint16_t)port;
    addr->bus_port = (uint16_t)bus_port;
    return port <= UINT16_MAX && bus_port <= UINT16_MAX;
}

static bool get_real(ByteReader *in, Command *command)
{
    uint32_t *const numbers[] = {&command->u.real.connections, &command->u.real.answers,
                                 &command->u.real.moved,       &command->u.real.ask,
                                 &command->u.real.errors,      &command->u.real.lost,
                                 &command->u.real.waiting};
    for (size_t i = 0; i < ARRAY_LENGTH(numbers); i++) {
        uint64_t number = bytes_get_varint(in);
        if (number > UINT32_MAX) return false;
        *numbers[i] = (uint32_t)number;
    }
    command->u.real.waits = bytes_get_varint(in);
    return command->u.real.waits <= SIM_TIME_MAX;
}

static bool get_message_fault(ByteReader *in, MessageFault *fault)
{
    fault->to = (HostId)bytes_get_varint(in);
    uint8_t kind = bytes_get_u8(in);
    if (kind >= MSG_COUNT) return false;
    fault->kind = (MsgKind)kind;
    fault->after = bytes_get_varint(in);
    fault->skip = (uint32_t)bytes_get_varint(in);
    fault->delay = bytes_get_varint(in);
    return true;
}

static bool get_watch(ByteReader *in, WatchRequest *watch)
{
    uint8_t bits = bytes_get_u8(in);
    uint64_t slot = bytes_get_varint(in);
    watch->heartbeats = bits & 1;
    watch->load = (bits >> 1) & 1;
    watch->has_slot = (bits >> 2) & 1;
    watch->slot = (uint16_t)slot;
    return bits < 8 && slot < SLOT_COUNT && get_group(in, watch->hosts);
}

/* False when a value is out of its range. */
static bool get_fields(ByteReader *in, Command *command)
{
    switch (fields_of[command->kind]) {
    case FIELDS_NOTHING: return true;
    case FIELDS_NODE: return get_node(in, command);
    case FIELDS_CLIENT: return get_client(in, command);
    case FIELDS_PROFILE: get_profile(in, &command->u.profile); return true;
    case FIELDS_ZONE: return get_zone(in, command);
    case FIELDS_POWER: command->u.power = bytes_get_u8(in) != 0; return true;
    case FIELDS_FACTOR: command->u.permille = (uint32_t)bytes_get_varint(in); return true;
    case FIELDS_RULE: return get_rule(in, &command->u.rule);
    case FIELDS_NUMBER: command->u.number = (uint32_t)bytes_get_varint(in); return true;
    case FIELDS_FORM: return get_form(in, command);
    case FIELDS_BYTES: command->u.bytes = bytes_get_varint(in); return true;
    case FIELDS_NOTE: return get_note(in, command);
    case FIELDS_WORKLOAD: return get_workload(in, command);
    case FIELDS_OPERATION: return get_operation(in, command);
    case FIELDS_MACHINE: return get_machine(in, &command->u.machine);
    case FIELDS_ADDR: return get_addr(in, &command->u.addr);
    case FIELDS_PUBLISHED:
        if (!get_addr(in, &command->u.published.addr)) return false;
        command->u.published.hairpin = bytes_get_u8(in) != 0;
        return true;
    case FIELDS_CLOCK:
        command->u.clock.behind = bytes_get_u8(in) != 0;
        command->u.clock.by = bytes_get_varint(in);
        return true;
    case FIELDS_BACKLOG:
        command->u.backlog.conn = (uint32_t)bytes_get_varint(in);
        command->u.backlog.bytes = bytes_get_varint(in);
        return true;
    case FIELDS_REAL: return get_real(in, command);
    case FIELDS_WATCH: return get_watch(in, &command->u.watch);
    case FIELDS_MESSAGE: return get_message_fault(in, &command->u.message);
    }
    return false;
}

bool command_decode(const uint8_t *bytes, size_t size, Command *command, Text *texts, Error *err)
{
    ByteReader in = {.bytes = bytes, .size = size};
    uint32_t text_size, text2_size;

    memset(command, 0, sizeof(*command));
    uint8_t kind = bytes_get_u8(&in);
    if (in.failed || kind >= CMD_KIND_COUNT) {
        return error_set(err, "command of kind %u; known kinds are 0 to %d", kind,
                         CMD_KIND_COUNT - 1);
    }
    command->kind = (CommandKind)kind;
    command->time = bytes_get_varint(&in);
    command->after_event = bytes_get_varint(&in);
    command->host = (HostId)bytes_get_varint(&in);
    const char *text = bytes_get_text(&in, &text_size);
    const char *text2 = bytes_get_text(&in, &text2_size);

    /* Both texts in one growing buffer: take the addresses only when it has stopped growing. */
    uint32_t first = texts->size;
    text_append_bytes(texts, text, text_size);
    text_append_bytes(texts, "", 1);
    text_append_bytes(texts, text2, text2_size);
    text_append_bytes(texts, "", 1);
    command->text = (Slice){texts->chars + first, text_size};
    command->text2 = (Slice){texts->chars + first + text_size + 1, text2_size};
    if (!get_fields(&in, command) || in.failed || in.at != in.size) {
        return error_set(err, "command of kind %u with %zu bytes is malformed at byte %zu", kind,
                         size, in.at);
    }
    return true;
}

bool command_read(const Trace *trace, uint32_t index, Command *command, Text *texts, Error *err)
{
    uint32_t size;
    const uint8_t *bytes = trace_command(trace, index, &size);
    text_clear(texts);
    return command_decode(bytes, size, command, texts, err);
}
