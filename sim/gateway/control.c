/* control.c -- see control.h. */
#include "sim/gateway/control.h"

#include "sim/base/quote.h"
#include "sim/world/logs.h"

#include <inttypes.h>
#include <string.h>

typedef struct Verb {
    const char *word; /* lower case */
    const char *lua;  /* {} is what follows the verb */
    uint32_t least, most;
    const char *wants; /* what follows the verb, for whoever gives too little or too much */
    void (*append)(const Slices *words, Text *line);
} Verb;

static void append_nothing(const Slices *words, Text *line);
static void append_nodes(const Slices *words, Text *line);
static void append_text(const Slices *words, Text *line);
static void append_conf(const Slices *words, Text *line);
static void append_replacement(const Slices *words, Text *line);

#define NODES "node names, as in n1 n2", append_nodes

static const Verb verbs[] = {
    {"kill", "for _, node in ipairs({}) do node:kill() end", 1, 64, NODES},
    {"terminate", "for _, node in ipairs({}) do node:terminate() end", 1, 64, NODES},
    {"restart", "for _, node in ipairs({}) do node:restart() end", 1, 64, NODES},
    {"freeze", "for _, node in ipairs({}) do node:freeze() end", 1, 64, NODES},
    {"thaw", "for _, node in ipairs({}) do node:thaw() end", 1, 64, NODES},
    {"cut", "isolate({})", 1, 64, NODES},
    {"heal", "heal()", 0, 0, "no arguments", append_nothing},
    {"addnode", "node {}", 0, 256, "a port and lines of redis.conf", append_conf},
    {"replace", "{}", 2, 2, "a node name and the text of a redis.conf", append_replacement},
    {"say", "say(\"%s\", {})", 1, 1, "one argument; quote the text", append_text},
};

static const Verb *find_verb(Slice word)
{
    for (size_t i = 0; i < ARRAY_LENGTH(verbs); i++)
        if (slice_is(word, verbs[i].word)) return &verbs[i];
    return NULL;
}

static void append_nothing(const Slices *words, Text *line)
{
    (void)words;
    (void)line;
}

static void append_nodes(const Slices *words, Text *line)
{
    text_append(line, "{ ");
    for (uint32_t i = 2; i < words->count; i++) {
        text_append(line, i > 2 ? ", find(" : "find(");
        quote_lua(line, words->items[i]);
        text_append(line, ")");
    }
    text_append(line, " }");
}

static void append_text(const Slices *words, Text *line)
{
    quote_lua(line, words->items[2]);
}

/* ADDNODE 7100 "appendonly yes" "save 60 1": the port may be left out. */
static void append_conf(const Slices *words, Text *line)
{
    int64_t port = 0;
    bool has_port = words->count > 2 && slice_integer(words->items[2], &port);
    text_append(line, "{ ");
    if (has_port) text_append(line, "real_port = %" PRId64 ", ", port);
    text_append(line, "conf = ");
    for (uint32_t i = has_port ? 3 : 2; i < words->count; i++) {
        quote_lua(line, words->items[i]);
        text_append(line, " .. \"\\n\" .. ");
    }
    text_append(line, "\"\" }");
}

static void append_replacement(const Slices *words, Text *line)
{
    text_append(line, "find(");
    quote_lua(line, words->items[2]);
    text_append(line, "):restart { wipe = true, conf = ");
    quote_lua(line, words->items[3]);
    text_append(line, " }");
}

bool control_line(const Slices *words, Text *line, Error *err)
{
    const Verb *verb = words->count > 1 ? find_verb(words->items[1]) : NULL;
    if (!verb)
        return error_set(err,
                         "expected SLOTSCOPE KILL, TERMINATE, RESTART, FREEZE or THAW nodes, as in "
                         "SLOTSCOPE KILL n2; CUT nodes, HEAL, REPLACE, PID, LOG, NODESCONF, "
                         "ADDNODE, NODES, SAY text");
    uint32_t given = words->count - 2;
    if (given < verb->least || given > verb->most)
        return error_set(err, "SLOTSCOPE %s takes %s", verb->word, verb->wants);
    const char *place = strstr(verb->lua, "{}");
    text_append_bytes(line, verb->lua,
                      (uint32_t)(place ? (size_t)(place - verb->lua) : strlen(verb->lua)));
    verb->append(words, line);
    if (place) text_append(line, "%s", place + 2);
    return true;
}

/* --- what is asked --- */

static const char *status_word(ProcessStatus status)
{
    switch (status) {
    case PROCESS_RUNNING: return "running";
    case PROCESS_IS_FROZEN: return "frozen";
    case PROCESS_ABSENT:
    case PROCESS_DEAD:
    case PROCESS_NEVER: break;
    }
    return "dead";
}

static void answer_nodes(const Sim *sim, Reply *reply)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < sim_host_count(sim); i++) count += !sim_host_is_client(sim, (HostId)i);
    reply_array(reply, count);
    for (uint32_t i = 0; i < sim_host_count(sim); i++) {
        uint16_t port;
        if (sim_host_is_client(sim, (HostId)i)) continue;
        sim_host_ip(sim, (HostId)i, &port);
        reply_bulk_format(reply, "%s %u %s", sim_host_name(sim, (HostId)i), port,
                          status_word(sim_host_status(sim, (HostId)i)));
    }
}

/* LOG and NODESCONF: a file of one node. */
static void answer_file(Sim *sim, const Slices *words, Reply *reply)
{
    Text text = {0};
    if (words->count == 3) text_append_bytes(&text, words->items[2].chars, words->items[2].size);
    HostId host = sim_find_host(sim, text_chars(&text));
    const ServerLog *log = sim_host_log(sim, host);
    text_clear(&text);
    if (!log) {
        reply_error(
            reply,
            "ERR SLOTSCOPE LOG and NODESCONF take the name of one node that has started, as in n1");
    } else if (slice_is(words->items[1], "log")) {
        reply_verbatim(reply, "txt", serverlog_since(log, 0));
    } else {
        sim_conf_text(sim, host, &text);
        reply_verbatim(reply, "txt", (Slice){text_chars(&text), text.size});
    }
    text_deinit(&text);
}

static void answer_pid(Sim *sim, const Slices *words, Reply *reply)
{
    int64_t pid = 0;
    Error err;
    if (words->count != 3 || !slice_integer(words->items[2], &pid) || pid < 1 || pid > INT32_MAX) {
        reply_error(reply, "ERR SLOTSCOPE pid takes one positive number");
        return;
    }
    Command command = {.kind = CMD_NEXT_PID, .host = HOST_NONE, .u.number = (uint32_t)pid};
    sim_submit(sim, &command, NULL, &err);
    reply_status(reply, "OK");
}

bool control_answer(Sim *sim, const Slices *words, Reply *reply)
{
    if (words->count < 2) return false;
    if (words->count == 2 && slice_is(words->items[1], "nodes")) answer_nodes(sim, reply);
    else if (slice_is(words->items[1], "log") || slice_is(words->items[1], "nodesconf"))
        answer_file(sim, words, reply);
    else if (slice_is(words->items[1], "pid")) answer_pid(sim, words, reply);
    else return false;
    return true;
}
