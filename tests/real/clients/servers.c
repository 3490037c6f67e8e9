/* servers.c -- the servers of a story: they answer what the story says, whoever is asked, and write
 * down what reaches them (policies.h). */
#include "sim/base/keyslot.h"
#include "tests/real/clients/policies.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Shorter waits are none: a real library needs as long to open a connection, or to read a map. */
#define AT_ONCE   (49 * SIM_MS)
#define AFTER_MAP (99 * SIM_MS)

void servers_open(Servers *servers, const Story *story, const uint16_t *ports)
{
    *servers = (Servers){.story = story};
    memcpy(servers->ports, ports, sizeof(servers->ports));
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        servers->owner[slot] = slot <= 5460 ? 0 : slot <= 10922 ? 1 : 2;
}

void servers_close(Servers *servers)
{
    array_deinit(NULL, &servers->lines);
    text_deinit(&servers->transcript);
}

bool has_several_keys(const char *command)
{
    return strncmp(command, "MGET", 4) == 0 || strncmp(command, "MSET", 4) == 0 ||
           strncmp(command, "DEL", 3) == 0;
}

/* Map, down and up happen as soon as what stands before them has. */
static void take_events(Servers *servers, bool between)
{
    for (; servers->step < servers->story->steps.count; servers->step++) {
        const Step *step = &servers->story->steps.items[servers->step];
        if (step->kind < STEP_MAP || (step->is_between && !between)) return;
        if (step->kind == STEP_MAP) servers->owner[step->slot] = (uint8_t)step->node;
        else servers->is_down[step->node] = step->kind == STEP_FALLS;
    }
}

const char *servers_next_command(Servers *servers, SimTime now)
{
    const Story *story = servers->story;
    const Step *step = NULL;
    while (servers->step < story->steps.count) {
        take_events(servers, true);
        if (servers->step >= story->steps.count) return NULL;
        step = &story->steps.items[servers->step++];
        if (step->kind == STEP_COMMAND) break; /* else an answer that nobody wanted */
    }
    if (!step || step->kind != STEP_COMMAND) return NULL;
    servers->has_several = has_several_keys(step->text);
    text_append(&servers->transcript, "%s\n", step->text);
    servers->last = now;
    take_events(servers, false);
    return step->text;
}

/* --- requests of every day --- */

static void say_map(const Servers *servers, Text *out)
{
    Reply reply = {.protocol = 2};
    uint32_t ranges = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        ranges += slot == 0 || servers->owner[slot] != servers->owner[slot - 1];
    reply_array(&reply, ranges);
    for (uint32_t first = 0, last; first < SLOT_COUNT; first = last + 1) {
        uint32_t owner = servers->owner[first];
        for (last = first; last + 1 < SLOT_COUNT && servers->owner[last + 1] == owner;) last++;
        reply_array(&reply, 4);
        reply_integer(&reply, first);
        reply_integer(&reply, last);
        for (uint32_t i = 0; i < 2; i++) {
            uint32_t node =
                owner < HABIT_PRIMARIES ? owner + i * HABIT_PRIMARIES : owner - i * HABIT_PRIMARIES;
            reply_array(&reply, 3);
            reply_bulk_text(&reply, "127.0.0.1");
            reply_integer(&reply, servers->ports[node]);
            reply_bulk_format(&reply, "%040" PRIu32, node + 1);
        }
    }
    text_append_bytes(out, reply.out.chars, reply.out.size);
    reply_deinit(&reply);
}

/* COMMAND: name, arity, flags, first key, last key, step. */
static void say_commands(Text *out)
{
    static const struct {
        const char *name, *flag;
        int arity, last, step;
    } rows[] = {{"get", "readonly", 2, 1, 1},
                {"set", "write", -3, 1, 1},
                {"mget", "readonly", -2, -1, 1},
                {"mset", "write", -3, -1, 2},
                {"del", "write", -2, -1, 1}};
    Reply reply = {.protocol = 2};
    reply_array(&reply, ARRAY_LENGTH(rows));
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        reply_array(&reply, 6);
        reply_bulk_text(&reply, rows[i].name);
        reply_integer(&reply, rows[i].arity);
        reply_array(&reply, 1);
        reply_status(&reply, rows[i].flag);
        reply_integer(&reply, 1);
        reply_integer(&reply, rows[i].last);
        reply_integer(&reply, rows[i].step);
    }
    text_append_bytes(out, reply.out.chars, reply.out.size);
    reply_deinit(&reply);
}

static void say_bulk(Text *out, const char *text)
{
    text_append(out, "$%zu\r\n%s\r\n", strlen(text), text);
}

static const char *name_of(const Servers *servers, const Session *session)
{
    static const char *const names[HABIT_NODES] = {"n1", "n2", "n3", "n4", "n5", "n6"};
    return servers->story->any_node ? "somebody" : names[session->node];
}

/* What a library asks when it comes, and what belongs to its connection. False: a command. */
static bool answer_greeting(Servers *servers, Session *session, const Slices *words, SimTime now,
                            Text *reply)
{
    Slice first = words->items[0], second = words->count > 1 ? words->items[1] : slice_of("");
    if (slice_is(first, "cluster") && slice_is(second, "slots")) {
        Line line = {.time = now, .order = servers->lines.count, .is_map = true};
        snprintf(line.text, sizeof(line.text), "%s is asked for the map",
                 name_of(servers, session));
        array_push(NULL, &servers->lines, line);
        say_map(servers, reply);
    } else if (slice_is(first, "cluster") && slice_is(second, "info")) {
        say_bulk(reply, "cluster_state:ok\r\n");
    } else if (slice_is(first, "cluster") && slice_is(second, "nodes")) {
        say_bulk(reply, ""); /* the policy "lettuce" discards these */
    } else if (slice_is(first, "info")) {
        say_bulk(reply, "redis_version:7.0.15\r\ncluster_enabled:1\r\nloading:0\r\n");
    } else if (slice_is(first, "command") && slice_is(second, "docs")) {
        text_append(reply, "-ERR unknown subcommand 'DOCS'\r\n");
    } else if (slice_is(first, "command")) {
        say_commands(reply);
    } else if (slice_is(first, "hello")) {
        text_append(reply, "-ERR unknown command 'HELLO'\r\n");
    } else if (slice_is(first, "asking")) {
        session->asking = true;
        text_append(reply, "+OK\r\n");
    } else if (slice_is(first, "readonly") || slice_is(first, "readwrite")) {
        session->readonly = slice_is(first, "readonly");
        text_append(reply, "+OK\r\n");
    } else if (slice_is(first, "client") || slice_is(first, "select") || slice_is(first, "ping")) {
        text_append(reply, "+OK\r\n");
    } else {
        return false;
    }
    return true;
}

/* --- commands --- */

static bool has_values(const Slices *words)
{
    return slice_is(words->items[0], "set") || slice_is(words->items[0], "mset");
}

static void write_down(Servers *servers, Session *session, const Slices *words, SimTime now)
{
    Line line = {.time = now, .order = servers->lines.count, .is_together = servers->has_several};
    Text text = {0};
    text_append(&text, "%s gets ", name_of(servers, session));
    for (uint32_t i = 0; i < words->items[0].size; i++) /* in capitals */
        text_append(&text, "%c", words->items[0].chars[i] & ~32);
    for (uint32_t i = 1; i < words->count; i += has_values(words) ? 2 : 1)
        text_append(&text, " %.*s", (int)words->items[i].size, words->items[i].chars);
    if (session->asking) text_append(&text, " (ASKING)");
    if (session->readonly) text_append(&text, " (READONLY)");
    snprintf(line.text, sizeof(line.text), "%s", text_chars(&text));
    array_push(NULL, &servers->lines, line);
    text_deinit(&text);
    session->asking = false;
}

static uint16_t slot_of(Slice key)
{
    return keyslot_of(key.chars, key.size);
}

/* As a server that has what it is asked for. */
static void say_ok(const Slices *words, Text *reply)
{
    uint32_t step = has_values(words) ? 2 : 1;
    for (uint32_t i = 1 + step; i < words->count; i += step) {
        if (slot_of(words->items[i]) == slot_of(words->items[1])) continue;
        text_append(reply, "-CROSSSLOT Keys in request don't hash to the same slot\r\n");
        return;
    }
    if (has_values(words)) text_append(reply, "+OK\r\n");
    else if (slice_is(words->items[0], "del"))
        text_append(reply, ":%" PRIu32 "\r\n", words->count - 1);
    else if (slice_is(words->items[0], "get")) say_bulk(reply, "v");
    else text_append(reply, "*%" PRIu32 "\r\n", words->count - 1);
    for (uint32_t i = 1; slice_is(words->items[0], "mget") && i < words->count; i++)
        say_bulk(reply, "v");
}

Deed servers_ask(Servers *servers, Session *session, const Slices *words, SimTime now, Text *reply)
{
    const Story *story = servers->story;
    Step step = {.kind = STEP_OK};
    if (session->silent) return DEED_SILENCE;
    if (answer_greeting(servers, session, words, now, reply)) return DEED_REPLY;
    write_down(servers, session, words, now);
    uint16_t slot = words->count > 1 ? slot_of(words->items[1]) : 0;
    if (servers->step < story->steps.count &&
        story->steps.items[servers->step].kind > STEP_COMMAND &&
        story->steps.items[servers->step].kind < STEP_MAP)
        step = story->steps.items[servers->step++];
    take_events(servers, false);
    uint16_t port = servers->ports[step.node];
    switch ((int)step.kind) {
    case STEP_MOVED: text_append(reply, "-MOVED %u 127.0.0.1:%u\r\n", slot, port); break;
    case STEP_ASK: text_append(reply, "-ASK %u 127.0.0.1:%u\r\n", slot, port); break;
    case STEP_TRYAGAIN:
        text_append(reply, "-TRYAGAIN Multiple keys request during rehashing of slot\r\n");
        break;
    case STEP_DOWN: text_append(reply, "-CLUSTERDOWN The cluster is down\r\n"); break;
    case STEP_LOADING:
        text_append(reply, "-LOADING Redis is loading the dataset in memory\r\n");
        break;
    case STEP_READONLY:
        text_append(reply, "-READONLY You can't write against a read only replica.\r\n");
        break;
    case STEP_CLOSE: return DEED_CLOSE;
    case STEP_SILENCE: session->silent = true; return DEED_SILENCE;
    default: say_ok(words, reply);
    }
    return DEED_REPLY;
}

/* --- the transcript --- */

/* What happens at once comes in any order: commands first, then questions for the map. Commands for
 * several slots may leave together. */
static int compare_lines(const void *a, const void *b)
{
    const Line *left = a, *right = b;
    if (left->is_map != right->is_map) return left->is_map ? 1 : -1;
    int order = left->is_map || left->is_together ? strcmp(left->text, right->text) : 0;
    if (order != 0) return order;
    return left->order < right->order ? -1 : 1;
}

static void write_line(Servers *servers, SimSpan wait, const char *text)
{
    text_append(&servers->transcript, "  ");
    if (wait > 0) text_append(&servers->transcript, "+%" PRIu64 " ms ", wait / SIM_MS);
    text_append(&servers->transcript, "%s\n", text);
}

/* The wait before something; 0 if it came at once. */
static SimSpan wait_before(SimTime time, const Line *before)
{
    SimSpan wait = before && time > before->time ? time - before->time : 0;
    return wait < (before && before->is_map ? AFTER_MAP : AT_ONCE) ? 0 : wait;
}

void servers_outcome(Servers *servers, const char *outcome, SimTime now)
{
    Line *lines = servers->lines.items;
    uint32_t count = servers->lines.count;
    Line last = {.time = servers->last, .is_map = true}; /* the first may have to connect */
    for (uint32_t first = 0, end; first < count; first = end) {
        for (end = first + 1; end < count && wait_before(lines[end].time, &lines[end - 1]) == 0;)
            end++;
        SimSpan wait = wait_before(lines[first].time, &last);
        last = lines[end - 1];
        qsort(lines + first, end - first, sizeof(*lines), compare_lines);
        for (uint32_t i = first; i < end; i++) {
            /* How often the map is asked for depends on how long a question takes. */
            bool again = i > first && strcmp(lines[i].text, lines[i - 1].text) == 0;
            if (lines[i].is_map && again) continue;
            write_line(servers, i == first ? wait : 0, lines[i].text);
        }
    }
    write_line(servers, wait_before(now, &last), outcome);
    array_clear(&servers->lines);
}
