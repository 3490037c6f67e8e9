/* commands.c -- the tab "Commands": what the script, the terminal and redis-cli --cluster have sent, and the replies,
 * newest last. If a node or client is selected, only its commands are listed.
 *
 * Below them, in grey, stands what redis-cli will send next (next_commands.h).
 *
 * Identities and addresses of nodes are told by name. Questions of an operator that say nothing of a
 * slot (CLUSTER NODES, asked of everybody) are counted in one row. */
#include "viz/panels/dock/dock.h"

#include "sim/trace/record.h"
#include "viz/panels/dock/next_commands.h"
#include "viz/scene/request.h"
#include "viz/draw/letters.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define ROWS_MAX   1000u
#define PADDING_X  15.0F
#define PADDING_Y  12.0F
#define TIME_WIDTH 80.0F
#define HOST_WIDTH 54.0F
#define REPLIES    256u /* remembered until their command is found */
#define LINE_SIZE  160u

typedef struct CommandRow {
    SimTime time;
    HostId host, client; /* `client` is HOST_NONE unless a client machine sent the command */
    uint32_t count;      /* so many times in a row, at several nodes */
    uint64_t reply;      /* record; 0: none yet */
    char line[LINE_SIZE];
} CommandRow;

typedef struct CommandRows {
    uint32_t count;
    CommandRow items[ROWS_MAX]; /* newest first */
} CommandRows;

/* ---- words ---- */

/* The name of the node that the word stands for: its identity, or its address. NULL: no node. */
static const char *node_named(const Model *model, TraceText word)
{
    const TraceState *state = &model->state;
    for (uint32_t i = 0; i < state->nodes.count && word.size == NODE_ID_SIZE; i++) {
        if (memcmp(state->nodes.items[i].id, word.chars, NODE_ID_SIZE) == 0)
            return panel_host(model, state->nodes.items[i].host);
    }
    for (uint32_t i = 0; i < state->hosts.count && word.size < IP_TEXT_SIZE; i++) {
        AddrId addr = state->hosts.items[i].addr;
        if (addr == ADDR_NONE || addr >= state->addrs.count) continue;
        IpText ip = addr_ip(&state->addrs.items[addr]);
        if (slice_equal(slice_of(ip.chars), (Slice){word.chars, word.size}))
            return state->hosts.items[i].name;
    }
    return NULL;
}

/* "MIGRATE n4 {cart58}:3": port, database and timeout are left out. */
static void tell_migrate(const Model *model, TraceText command, Text *out)
{
    TraceText host = request_word(command, 1), key = request_word(command, 3);
    const char *name = node_named(model, host);
    text_append(out, "MIGRATE ");
    if (name) text_append(out, "%s", name);
    else text_append_bytes(out, host.chars, host.size);
    uint32_t first = key.size > 0 ? 3 : 6;
    /* Options such as REPLACE and AUTH with its password come before KEYS. */
    while (key.size == 0 && request_word(command, first).size > 0)
        if (request_is_word(request_word(command, first++), "KEYS")) break;
    for (uint32_t i = first; out->size < LINE_SIZE; i++) {
        TraceText word = request_word(command, i);
        if (word.size == 0) break;
        text_append(out, " ");
        text_append_bytes(out, word.chars, word.size);
        if (key.size > 0) break;
    }
}

static void emit_command(const Model *model, TraceText command, char line[LINE_SIZE])
{
    Text text = {0};
    if (request_is_word(request_word(command, 0), "migrate")) {
        tell_migrate(model, command, &text);
    } else {
        for (uint32_t i = 0; text.size < LINE_SIZE; i++) {
            TraceText word = request_word(command, i);
            if (word.size == 0) break;
            const char *name = i > 0 ? node_named(model, word) : NULL;
            if (i > 0) text_append(&text, " ");
            if (name) text_append(&text, "%s", name);
            else text_append_bytes(&text, word.chars, word.size);
        }
    }
    snprintf(line, LINE_SIZE, "%s", text_chars(&text));
    text_deinit(&text);
}

static bool has_subcommand(const CommandRow *row, const char *name)
{
    return request_is_word(request_word(trace_text(row->line), 1), name);
}

/* Appends the elements of an array, as far as they fit. Each has an indented line with its kind in front. */
static void append_elements(TraceText reply, char *out, size_t size)
{
    Text text = {0};
    text_append_bytes(&text, reply.chars, reply.size);
    const char *separator = ": ";
    for (const char *at = text.chars; (at = strchr(at, '\n')) != NULL;) {
        at += strspn(at, "\n ");
        if (*at == '\0' || !strchr("+-:$_", *at)) continue;
        const char *value = *at == '_' ? "(nil)" : at + 1;
        size_t used = strlen(out), length = strcspn(value, "\r\n");
        if (used + length + 3 > size) break;
        snprintf(out + used, size - used, "%s%.*s", separator, (int)length, value);
        separator = ", ";
    }
    text_deinit(&text);
}

/* "OK", "12 keys", "ERR ...", or why none came; true: it is an error. */
static bool tell_reply(const Model *model, const CommandRow *row, char *out, size_t size)
{
    TraceRecord record;
    snprintf(out, size, row->reply ? "" : "pending");
    if (!row->reply) return false;
    trace_get(model->trace, row->reply, &record);
    TraceText reply = record.type == TRACE_REQUEST_ENDED ? record.u.REQUEST_ENDED.reply
                                                         : record.u.CALL_REPLIED.reply;
    if (reply.size == 0) return false;
    bool is_list = reply.chars[0] == '*', is_text = reply.chars[0] == '$';
    bool is_reply = strchr("+-:$*_", reply.chars[0]) != NULL;
    int length = (int)reply.size - is_reply;
    if (is_list) {
        int count = 0;
        sscanf(reply.chars + 1, "%5d", &count);
        snprintf(out, size, has_subcommand(row, "getkeysinslot") ? "%d key%s" : "%d row%s", count,
                 count == 1 ? "" : "s");
        if (!has_subcommand(row, "getkeysinslot")) append_elements(reply, out, size);
    } else if (reply.chars[0] == '_') {
        snprintf(out, size, "(nil)");
    } else if (is_text) {
        uint32_t shown = 0; /* the first line, as far as it fits */
        while ((int)shown < length && shown + 6 < size &&
               (unsigned char)reply.chars[1 + shown] >= ' ')
            shown++;
        snprintf(out, size, "\"%.*s%s\"", (int)letters_whole(reply.chars + 1, shown),
                 reply.chars + 1, (int)shown < length ? "…" : "");
    } else {
        snprintf(out, size, "%.*s", length, reply.chars + is_reply);
        out[strcspn(out, "\n")] = '\0';
    }
    return !is_reply || reply.chars[0] == '-';
}

/* ---- rows ---- */

/* False: there is no room for it. */
static bool add_row(CommandRows *rows, uint32_t most, const CommandRow *row)
{
    if (rows->count > 0 && has_subcommand(row, "nodes")) {
        CommandRow *later = &rows->items[rows->count - 1];
        if (strcmp(later->line, row->line) == 0) {
            later->count++;
            if (later->host != row->host) later->host = HOST_NONE;
            later->time = row->time;
            return true;
        }
    }
    if (rows->count == ROWS_MAX || rows->count == most) return false;
    rows->items[rows->count++] = *row;
    return true;
}

static bool is_selected(const Scene *scene, HostId host)
{
    return scene->ui->selected == HOST_NONE || scene->ui->selected == host;
}

/* The last `most` rows up to the model's moment. */
static void find_rows(const Scene *scene, uint32_t most, CommandRows *rows)
{
    struct {
        uint32_t call;
        uint64_t seq;
    } replies[REPLIES] = {{0}};
    const RunIndex *index = scene->ui->index;
    rows->count = 0;
    uint32_t at = index ? array_until(&index->calls, scene->model->state.seq) : 0;
    while (at-- > 0) {
        const IndexEntry *entry = &index->calls.items[at];
        if (!is_selected(scene, entry->host) && !is_selected(scene, entry->to)) continue;
        uint32_t place = entry->call % REPLIES;
        if (entry->is_end) {
            replies[place].call = entry->call;
            replies[place].seq = entry->seq;
            continue;
        }
        TraceRecord record;
        trace_get(scene->model->trace, entry->seq, &record);
        if (record.type == TRACE_COMMAND) continue; /* a fault or another input of the simulator */
        bool is_request = record.type == TRACE_REQUEST_SENT;
        CommandRow row = {.time = entry->time,
                          .host = is_request ? entry->to : entry->host,
                          .client = is_request ? entry->host : HOST_NONE,
                          .count = 1};
        if (replies[place].call == entry->call) row.reply = replies[place].seq;
        emit_command(scene->model,
                     is_request ? record.u.REQUEST_SENT.command : record.u.CALL_SENT.command,
                     row.line);
        if (!add_row(rows, most, &row)) return;
    }
}

static void draw_row(const Scene *scene, Rect line, const CommandRow *row, bool is_last)
{
    const Theme *theme = dock_colors(scene);
    char words[80];
    bool is_error = tell_reply(scene->model, row, words, sizeof(words));
    if (row->count > 1) snprintf(words, sizeof(words), "%u times", row->count);
    if (is_last) dock_highlight(scene, line);
    Rect rest = line;
    char time[24];
    snprintf(time, sizeof(time), "%.3f", (double)row->time / 1e9);
    dock_write(scene, rect_take_left(&rest, TIME_WIDTH), theme->text3, time);
    char prompt[64];
    bool has_client = row->client != HOST_NONE, has_host = row->host != HOST_NONE;
    snprintf(prompt, sizeof(prompt), "%s%s%s>",
             has_client ? panel_host(scene->model, row->client) : "",
             has_client && has_host ? " at " : "",
             has_host     ? panel_host(scene->model, row->host)
             : has_client ? ""
                          : "all");
    Rect host = rect_take_left(&rest, fmaxf(HOST_WIDTH, dock_text_width(scene, prompt) + 8));
    dock_write(scene, host, theme->text3, prompt);
    float reply = dock_text_width(scene, words);
    reply = fminf(reply, fmaxf(rest.w / 2, rest.w - dock_text_width(scene, row->line) - 16));
    /* Until its reply comes, a long command gets the room of the word "pending". */
    if (!row->reply && dock_text_width(scene, row->line) > rest.w) reply = 0;
    dock_write(scene, rect_take_right(&rest, reply + 0.25F),
               is_error ? theme->danger_text : theme->text2, words);
    rest.w -= 8;
    dock_write(scene, rest, row->count > 1 ? theme->text2 : theme->text, row->line);
}

/* What will be sent is faint, and has no time. */
static void draw_next(const Scene *scene, Rect line, const NextCommand *next)
{
    Color ink = dock_colors(scene)->text3;
    char prompt[40];
    Rect rest = line;
    rect_take_left(&rest, TIME_WIDTH);
    snprintf(prompt, sizeof(prompt), "%s>", panel_host(scene->model, next->host));
    dock_write(scene, rect_take_left(&rest, HOST_WIDTH), ink, prompt);
    float note = dock_text_width(scene, next->note);
    dock_write(scene, rect_take_right(&rest, note + 1), ink, next->note);
    rest.w -= 12;
    dock_write(scene, rest, ink, next->line);
}

void dock_commands(const Scene *scene, Rect rect)
{
    NextCommand next[NEXT_MAX];
    CommandRows *rows = mem_alloc(NULL, sizeof(*rows));
    Rect inside = rect_inset(rect, PADDING_X, PADDING_Y);
    float pitch = DOCK_LINE + 1;
    uint32_t fits = inside.h > pitch ? (uint32_t)(inside.h / pitch) : 1;
    uint32_t skip = scene->ui->dock_first;
    uint32_t coming = skip == 0 && scene->ui->selected == HOST_NONE
                          ? next_commands(scene->model, scene->ui->index, fits / 2, next)
                          : 0;
    fits -= coming;
    find_rows(scene, fits + skip, rows);
    if (rows->count == 0)
        dock_sentence(scene, rect,
                      "No script or operator has sent a command here. The Node tab of a client "
                      "lists its workload.");
    if (skip + fits > rows->count) skip = rows->count > fits ? rows->count - fits : 0;
    uint32_t shown = rows->count - skip < fits ? rows->count - skip : fits;
    for (uint32_t i = 0; i < shown; i++) {
        Rect line = {inside.x, inside.y + pitch * (float)i, inside.w, pitch};
        uint32_t at = skip + shown - 1 - i;
        draw_row(scene, line, &rows->items[at], at == 0);
    }
    for (uint32_t i = 0; i < coming && shown > 0; i++) {
        Rect line = {inside.x, inside.y + pitch * (float)(shown + i), inside.w, pitch};
        draw_next(scene, line, &next[i]);
    }
    mem_free(NULL, rows, sizeof(*rows));
}
