/* logevent.c -- see logevent.h. */
#include "sim/cluster/log/logevent.h"

#include "sim/base/assert.h"

#include <inttypes.h>
#include <string.h>

typedef struct Row {
    bool is_first; /* this row of log_lines.def is the first one of its event */
    char levels[FAMILY_COUNT + 1];
    const char *text;
} Row;

static const Row rows[] = {
#define LINE(NAME, levels, text) {true, levels, text},
#define ALSO(levels, text)       {false, levels, text},
#include "sim/cluster/log/log_lines.def"
#undef LINE
#undef ALSO
    {true, "", ""}};

/* Appends the version's word for a placeholder such as {master} ("primary" in Valkey). False for other placeholders. */
static bool append_term(const NodeEnv *env, Slice name, Text *out)
{
    static const char *const terms[][2] = {{"master", "primary"},
                                           {"Master", "Primary"},
                                           {"MASTER", "PRIMARY"},
                                           {"slave", "replica"},
                                           {"Redis", "Valkey"}};
    for (uint32_t i = 0; i < ARRAY_LENGTH(terms); i++) {
        if (!slice_equal(name, slice_of(terms[i][0]))) continue;
        text_append(out, "%s", terms[i][rules_family(env->rules) == FAMILY_VALKEY]);
        return true;
    }
    return false;
}

static void append_ip(const NodeEnv *env, AddrId addr, bool has_bus_port, Text *out)
{
    const LogContext *context = env->log->context;
    LogWords words = serverlog_addr(env, addr);
    text_append_bytes(out, words.chars, (uint32_t)(strrchr(words.chars, ':') - words.chars));
    if (has_bus_port) text_append(out, ":%u", context->addrs(context->world)[addr].bus_port);
}

static void append_replica(const NodeEnv *env, AddrId addr, Text *out)
{
    const LogContext *context = env->log->context;
    if (addr == ADDR_NONE) text_append(out, "%s", serverlog_addr(env, addr).chars);
    else text_append(out, "%s", addr_socket_text(&context->addrs(context->world)[addr]).chars);
}

/* Appends the value of a placeholder such as {n1}: the letter selects the format, the digit the field of LogValues. */
static void append_value(const NodeEnv *env, const LogValues *values, Slice name, Text *out)
{
    SIM_ASSERT(name.size == 2);
    uint32_t index = (uint32_t)(name.chars[1] - '1');
    NodeId node = index == 0 ? values->node : values->other;
    switch (name.chars[0]) {
    case 'n': text_append(out, "%s", serverlog_node(env, node).chars); break;
    case 'i': text_append(out, "%.40s", env->directory->nodes.items[node].id); break;
    case 's': text_append(out, "%s", serverlog_shard(env, node).chars); break;
    case 'a': text_append(out, "%s", serverlog_addr(env, values->addr).chars); break;
    case 'r': append_replica(env, values->addr, out); break;
    case 'b':
    case 'p': append_ip(env, values->addr, name.chars[0] == 'b', out); break;
    case 'c': text_append(out, "%s", env->log->client); break;
    case 'd': text_append(out, "%" PRId64, values->numbers[index]); break;
    default: text_append(out, "%s", values->texts[index]);
    }
}

static void write_row(const NodeEnv *env, const Row *row, const LogValues *values)
{
    static const char marks[] = SERVERLOG_MARKS;
    const char *mark = strchr(marks, row->levels[rules_family(env->rules)]), *at = row->text;
    if (!mark || !serverlog_wants(env, (LogLevel)(mark - marks))) return;
    Text line = {0};
    for (const char *open = strchr(at, '{'); open; open = strchr(at, '{')) {
        Slice name = {open + 1, (uint32_t)strcspn(open + 1, "}")};
        text_append_bytes(&line, at, (uint32_t)(open - at));
        if (!append_term(env, name, &line)) append_value(env, values, name, &line);
        at = name.chars + name.size + 1;
    }
    serverlog_write(env, (LogLevel)(mark - marks), "%s%s", text_chars(&line), at);
    text_deinit(&line);
}

void logevent_write(const NodeEnv *env, const LogValues *values)
{
    const Row *row = rows;
    for (uint32_t event = 0; event < values->event; event += row->is_first) row++;
    do write_row(env, row++, values);
    while (!row->is_first);
}
