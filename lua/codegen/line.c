/* line.c -- see line.h. */
#include "lua/codegen/line.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/config/rule.h"
#include "sim/trace/state/state.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* --- texts and numbers --- */

void line_number(Slice text, Text *out)
{
    uint32_t first = text.size > 0 && text.chars[0] == '-', points = 0;
    bool is_number = first < text.size && text.chars[first] != '.';
    for (uint32_t at = first; at < text.size && is_number; at++) {
        char c = text.chars[at];
        is_number = (c >= '0' && c <= '9') || (c == '.' && points++ == 0);
    }
    if (is_number) text_append_bytes(out, text.chars, text.size);
    else quote_lua(out, text);
}

/* "2", "0.5": a number of so many parts of `whole`, without the zeros that say nothing. */
static void append_parts(uint64_t parts, uint64_t whole, Text *out)
{
    int digits = 0;
    uint64_t rest = parts % whole;
    for (uint64_t scale = whole; scale > 1; scale /= 10) digits++;
    text_append(out, "%" PRIu64, parts / whole);
    if (rest == 0) return;
    for (; rest % 10 == 0; rest /= 10) digits--;
    text_append(out, ".%0*" PRIu64, digits, rest);
}

void line_span(SimSpan span, Text *out)
{
    text_append(out, "\"");
    if (span == 0 || span >= SIM_SEC) append_parts(span, SIM_SEC, out);
    else if (span >= SIM_MS) append_parts(span, SIM_MS, out);
    else append_parts(span, SIM_US, out);
    text_append(out, "%s\"", span == 0 || span >= SIM_SEC ? "s" : span >= SIM_MS ? "ms" : "us");
}

/* --- nodes --- */

/* A name that can stand behind a point. */
static bool is_plain_name(const char *name)
{
    for (const char *at = name; *at != '\0'; at++)
        if ((unsigned char)*at >= 0x80) return false;
    return true;
}

static uint32_t host_count(const LineNames *names)
{
    return names->sim ? sim_host_count(names->sim) : names->recorded->hosts.count;
}

const char *line_host_name(const LineNames *names, HostId host)
{
    if (host >= host_count(names)) return "?"; /* a damaged trace */
    return names->sim ? sim_host_name(names->sim, host) : names->recorded->hosts.items[host].name;
}

void line_host(const LineNames *names, HostId host, Text *out)
{
    const char *name = line_host_name(names, host);
    if (names->cluster[0] && host < HOSTS_MAX && bitset_has(names->members, host) &&
        is_plain_name(name)) {
        text_append(out, "%s.%s", names->cluster, name);
        return;
    }
    text_append(out, "find(");
    quote_lua(out, slice_of(name));
    text_append(out, ")");
}

void line_group(const LineNames *names, const uint64_t *hosts, Text *out)
{
    const char *separator = "{ ";
    uint32_t count = host_count(names);
    for (uint32_t i = bitset_next(hosts, HOSTS_MAX, 0); i < count;
         i = bitset_next(hosts, HOSTS_MAX, i + 1)) {
        text_append(out, "%s", separator);
        line_host(names, (HostId)i, out);
        separator = ", ";
    }
    text_append(out, " }");
}

/* --- faults --- */

/* "fault1" for the first that was made by hand. */
static void append_fault_name(uint32_t id, Text *out)
{
    if (id >= LINE_INTERACTIVE_FAULTS)
        text_append(out, "fault%u", id - LINE_INTERACTIVE_FAULTS + 1);
    else text_append(out, "fault(%u)", id);
}

static void append_quality(const NetRule *rule, Text *out)
{
    text_append(out, ", { latency = \"%" PRIu64 "ns\", jitter = \"%" PRIu64 "ns\"", rule->latency,
                rule->jitter);
    if (rule->bytes_per_s > 0) text_append(out, ", bandwidth = %" PRIu64, rule->bytes_per_s);
    if (rule->loss_ppm > 0)
        text_append(out, ", loss = \"%u.%04u%%\"", rule->loss_ppm / 10000, rule->loss_ppm % 10000);
    if (rule->oneway) text_append(out, ", one_way = true");
    text_append(out, " }");
}

static void append_firewall(const LineNames *names, const NetRule *rule, Text *out)
{
    text_append(out, "firewall(");
    line_group(names, rule->to, out);
    text_append(out, ", { port = \"%s\"", rule->port == PORT_BUS ? "bus" : "client");
    if (bitset_count(rule->from, BITSET_WORDS_HOSTS) < HOSTS_MAX) {
        text_append(out, ", from = ");
        line_group(names, rule->from, out);
    }
    if (rule->only_new) text_append(out, ", new_only = true");
    text_append(out, " })");
}

static void append_fault(const LineNames *names, const NetRule *rule, Text *out)
{
    if (rule->id >= LINE_INTERACTIVE_FAULTS) {
        text_append(out, "local ");
        append_fault_name(rule->id, out);
        text_append(out, " = ");
    }
    if (rule->port != PORT_ANY) {
        append_firewall(names, rule, out);
        return;
    }
    uint32_t hosts =
        bitset_count(rule->from, BITSET_WORDS_HOSTS) + bitset_count(rule->to, BITSET_WORDS_HOSTS);
    if (names->may_isolate && rule->cut && !rule->oneway && hosts == host_count(names)) {
        text_append(out, "isolate ");
        line_group(names, rule->from, out);
        return;
    }
    text_append(out, "%s(", !rule->cut ? "link" : rule->oneway ? "one_way" : "cut");
    line_group(names, rule->from, out);
    text_append(out, ", ");
    line_group(names, rule->to, out);
    if (!rule->cut) append_quality(rule, out);
    text_append(out, ")");
}

static void append_message_fault(const LineNames *names, const Command *command, Text *out)
{
    const MessageFault *fault = &command->u.message;
    text_append(out, "%s_message { from = ", fault->delay > 0 ? "delay" : "drop");
    line_host(names, command->host, out);
    text_append(out, ", to = ");
    line_host(names, fault->to, out);
    text_append(out, ", kind = \"%s\"", msg_word(fault->kind));
    if (fault->after > 0) {
        text_append(out, ", after = ");
        line_span(fault->after, out);
    }
    if (fault->skip > 0) text_append(out, ", skip = %u", fault->skip);
    if (fault->delay > 0) {
        text_append(out, ", by = ");
        line_span(fault->delay, out);
    }
    text_append(out, " }");
}

void line_profile(const NetProfile *profile, Text *out)
{
    text_append(out, "{ latency = ");
    line_span(profile->latency, out);
    text_append(out, ", jitter = ");
    line_span(profile->jitter, out);
    if (profile->bytes_per_s > 0) text_append(out, ", bandwidth = %" PRIu64, profile->bytes_per_s);
    if (profile->loss_ppm > 0)
        text_append(out, ", loss = \"%u.%04u%%\"", profile->loss_ppm / 10000,
                    profile->loss_ppm % 10000);
    text_append(out, " }");
}

void line_zone_link(const Command *command, Text *out)
{
    text_append(out, "zone_link(");
    quote_lua(out, slice_of(command->u.zone.a));
    text_append(out, ", ");
    quote_lua(out, slice_of(command->u.zone.b));
    text_append(out, ", ");
    line_profile(&command->u.zone.profile, out);
    text_append(out, ")");
}

/* --- machines --- */

void line_machine(const Machine *machine, Text *out)
{
    text_append(out, "{ core_speed = ");
    append_parts(machine->core_permille, 1000, out);
    text_append(out, ", cores = %u, memory = %" PRIu64 ", bandwidth = %" PRIu64 ", boot_time = ",
                machine->cores, machine->memory, machine->bytes_per_s);
    line_span(machine->boot_time, out);
    text_append(out, ", price = ");
    append_parts(machine->price, 1000000, out);
    if (machine->fork_time > 0) {
        text_append(out, ", fork_time = ");
        line_span(machine->fork_time, out);
    }
    if (machine->fsync_time > 0) {
        text_append(out, ", fsync_time = ");
        line_span(machine->fsync_time, out);
    }
    text_append(out, " }");
}

static void append_clock(const Command *command, Text *out)
{
    if (command->u.clock.by == 0) return;
    text_append(out, "{ %s = ", command->u.clock.behind ? "behind" : "ahead");
    line_span(command->u.clock.by, out);
    text_append(out, " }");
}

void line_address(const AddrState *addr, Text *out)
{
    text_append(out, "{ ip = \"%s\"", addr_ip(addr).chars);
    if (addr->port > 0) text_append(out, ", port = %u", addr->port);
    if (addr->port > 0 && addr->bus_port > 0 && addr->bus_port != addr->port + 10000)
        text_append(out, ", bus_port = %u", addr->bus_port);
}

static void append_published(const Command *command, Text *out)
{
    line_address(&command->u.published.addr, out);
    text_append(out, "%s }", command->u.published.hairpin ? "" : ", hairpin = false");
}

/* --- rules --- */

void line_rules(const LineNames *names, HostId host, Slice text, Text *out)
{
    Rules rules, standard;
    char told[RULES_TEXT_SIZE], name[RULES_TEXT_SIZE];
    const char *separator = ", rules = { ";
    snprintf(told, sizeof(told), "%.*s", (int)text.size, text.chars);
    snprintf(name, sizeof(name), "%.*s", (int)strcspn(told, " "), told);
    text_append(out, "profile { ");
    if (host != HOST_NONE) {
        text_append(out, "node = ");
        line_host(names, host, out);
        text_append(out, ", ");
    }
    text_append(out, "name = ");
    quote_lua(out, slice_of(name));
    bool known = rules_of_text(told, &rules, NULL) && rules_of_text(name, &standard, NULL);
    for (int rule = 0; known && rule < RULE_COUNT; rule++) {
        bool is_on = rule_on(&rules, (Rule)rule);
        if (is_on == rule_on(&standard, (Rule)rule)) continue;
        text_append(out, "%s[\"%s\"] = %s", separator, rule_name((Rule)rule),
                    is_on ? "true" : "false");
        separator = ", ";
    }
    text_append(out, separator[2] == 'r' ? " }" : " } }");
}

/* --- rows --- */

/* What stands for {name} in a row of commands.def. */
static void append_part(const LineNames *names, const Command *command, Slice name, Text *out)
{
    if (slice_is(name, "host")) line_host(names, command->host, out);
    else if (slice_is(name, "kill")) text_append(out, command->u.power ? "power_off" : "kill");
    else if (slice_is(name, "factor")) append_parts(command->u.permille, 1000, out);
    else if (slice_is(name, "rule")) append_fault(names, &command->u.rule, out);
    else if (slice_is(name, "fault")) append_fault_name(command->u.rule.id, out);
    else if (slice_is(name, "message")) append_message_fault(names, command, out);
    else if (slice_is(name, "rules")) line_rules(names, command->host, command->text, out);
    else if (slice_is(name, "text")) quote_lua(out, command->text);
    else if (slice_is(name, "file")) quote_lua_lines(out, command->text);
    else if (slice_is(name, "bytes")) text_append(out, "%" PRIu64, command->u.bytes);
    else if (slice_is(name, "number")) text_append(out, "%u", command->u.number);
    else if (slice_is(name, "machine")) line_machine(&command->u.machine, out);
    else if (slice_is(name, "clock")) append_clock(command, out);
    else if (slice_is(name, "disk")) text_append(out, command->u.number ? "fill" : "free");
    else if (slice_is(name, "published")) append_published(command, out);
    else SIM_ASSERT(false); /* a name that the table does not explain */
}

void line_of_command(const LineNames *names, const Command *command, Text *out)
{
    static const char *const lines[CMD_KIND_COUNT] = {
#define COMMAND(kind, needs, refusal, fields, allow, carry_out, lua) lua,
#include "sim/world/commands.def"
#undef COMMAND
    };
    for (const char *at = lines[command->kind]; *at;) {
        size_t plain = strcspn(at, "{");
        text_append_bytes(out, at, (uint32_t)plain);
        at += plain;
        if (*at == '\0') break;
        size_t name = strcspn(++at, "}");
        append_part(names, command, (Slice){at, (uint32_t)name}, out);
        at += name + 1;
    }
}
