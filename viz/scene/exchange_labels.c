/* exchange_labels.c -- shortens requests and replies into labels for figures; see exchange_labels.h. */
#include "viz/scene/exchange_labels.h"

#include "sim/base/text/utf8.h"
#include "viz/scene/request.h"

#include <string.h>

#define WORDS_MAX     32u /* most words of a command that are read for its label */
#define MIGRATE_FIXED 6u  /* number of words in "MIGRATE host port key db timeout" */
#define ELEMENTS_MAX  3   /* a longer array reply is labelled with its length only */

static Slice slice_from(TraceText text)
{
    return (Slice){text.chars, text.size};
}

static void append(Text *out, TraceText text)
{
    text_append_bytes(out, text.chars, text.size);
}

/* Copies the text into a label, on one line and shortened if necessary, and frees it. */
static void take_label(Text *text, char *label)
{
    static const char ellipsis[] = "…";
    Slice whole = {text_chars(text), text->size};
    bool fits = whole.size < EXCHANGE_LABEL_SIZE;
    uint32_t size = fits ? whole.size : utf8_prefix(whole, EXCHANGE_LABEL_SIZE - sizeof(ellipsis));
    for (uint32_t i = 0; i < size; i++) {
        label[i] = whole.chars[i];
        if ((unsigned char)label[i] < ' ') label[i] = ' ';
    }
    label[size] = '\0';
    if (!fits) memcpy(label + size, ellipsis, sizeof(ellipsis));
    text_deinit(text);
}

/* --- names --- */

static HostId host_at(const TraceState *state, TraceText ip_text, TraceText port_text)
{
    AddrState wanted = {0};
    int64_t port;
    if (addr_set_ip(&wanted, slice_from(ip_text)) == IP_INVALID ||
        !slice_integer(slice_from(port_text), &port))
        return HOST_NONE;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        AddrId addr = state->hosts.items[i].addr;
        if (addr == ADDR_NONE || addr >= state->addrs.count) continue;
        if (addr_same_ip(&state->addrs.items[addr], &wanted) &&
            state->addrs.items[addr].port == port)
            return (HostId)i;
    }
    return HOST_NONE;
}

/* Returns the host with an address such as "10.0.0.4:6379", or HOST_NONE. */
static HostId host_at_endpoint(const TraceState *state, TraceText endpoint)
{
    const char *colon = memchr(endpoint.chars, ':', endpoint.size);
    if (!colon) return HOST_NONE;
    uint32_t size = (uint32_t)(colon - endpoint.chars);
    return host_at(state, (TraceText){endpoint.chars, size},
                   (TraceText){colon + 1, endpoint.size - size - 1});
}

static HostId host_with_id(const TraceState *state, TraceText id)
{
    for (uint32_t i = 0; id.size == NODE_ID_SIZE && i < state->nodes.count; i++) {
        if (memcmp(state->nodes.items[i].id, id.chars, NODE_ID_SIZE) == 0)
            return state->nodes.items[i].host;
    }
    return HOST_NONE;
}

static void append_name(const TraceState *state, HostId host, TraceText otherwise, Text *out)
{
    if (host < state->hosts.count) text_append(out, "%s", state->hosts.items[host].name);
    else append(out, otherwise);
}

/* --- requests --- */

/* Returns the index of the word that is the first key of a MIGRATE command. */
static uint32_t migrate_key_position(TraceText command)
{
    for (uint32_t i = MIGRATE_FIXED; request_word(command, 3).size == 0 && i < WORDS_MAX; i++) {
        if (request_is_word(request_word(command, i), "keys")) return i + 1;
    }
    return 3;
}

TraceText exchange_key(TraceText command)
{
    if (!request_is_word(request_word(command, 0), "migrate")) return request_key(command);
    return request_word(command, migrate_key_position(command));
}

static void append_migrate(const TraceState *state, TraceText command, Text *out)
{
    TraceText ip = request_word(command, 1);
    uint32_t first = migrate_key_position(command), count = 1;
    while (first > 3 && request_word(command, first + count).size > 0) count++;
    text_append(out, "MIGRATE ");
    append_name(state, host_at(state, ip, request_word(command, 2)), ip, out);
    text_append(out, " ");
    if (count > 1) text_append(out, "%u keys", count);
    else append(out, request_word(command, first));
}

static void append_words(const TraceState *state, TraceText command, Text *out)
{
    bool is_cluster = request_is_word(request_word(command, 0), "cluster");
    uint32_t first = is_cluster && request_is_word(request_word(command, 1), "setslot");
    for (uint32_t i = first; i < WORDS_MAX; i++) {
        TraceText word = request_word(command, i);
        if (word.size == 0 && word.chars == command.chars + command.size) break;
        HostId addressed =
            is_cluster ? host_at(state, word, request_word(command, i + 1)) : HOST_NONE;
        if (i > first) text_append(out, " ");
        if (word.size == 0) text_append(out, "\"\"");
        append_name(state, addressed != HOST_NONE ? addressed : host_with_id(state, word), word,
                    out);
        if (addressed != HOST_NONE) break; /* in CLUSTER MEET, omit the ports after the IP */
    }
}

void exchange_label_request(const TraceState *state, Exchange *exchange)
{
    Text text = {0};
    if (exchange->is_asking) text_append(&text, "ASKING, ");
    if (request_is_word(request_word(exchange->command, 0), "migrate"))
        append_migrate(state, exchange->command, &text);
    else append_words(state, exchange->command, &text);
    take_label(&text, exchange->request);
}

/* --- replies --- */

/* Removes the first line from *text, and returns that line without its indentation. */
static TraceText take_line(TraceText *text)
{
    const char *end = memchr(text->chars, '\n', text->size);
    TraceText line = {text->chars, end ? (uint32_t)(end - text->chars) : text->size};
    uint32_t used = line.size + (end != NULL);
    *text = (TraceText){text->chars + used, text->size - used};
    while (line.size > 0 && line.chars[0] == ' ') line = (TraceText){line.chars + 1, line.size - 1};
    return line;
}

static bool is_blank(TraceText text)
{
    for (uint32_t i = 0; i < text.size; i++) {
        if ((unsigned char)text.chars[i] > ' ') return false;
    }
    return true;
}

/* Appends a scalar reply. The first character of `value` gives its RESP type. */
static void append_scalar(TraceText value, Text *out)
{
    if (value.size == 0) return;
    TraceText contents = {value.chars + 1, value.size - 1};
    if (value.chars[0] == '_') text_append(out, "(nil)");
    else if (value.chars[0] == '-') append(out, request_word(contents, 0));
    else if (contents.size == 0) text_append(out, "\"\"");
    else if (is_blank(contents)) text_append(out, "(blank)");
    else append(out, contents);
}

static void append_array(TraceText command, TraceText reply, Text *out)
{
    TraceText head = take_line(&reply);
    int64_t count = 0;
    slice_integer((Slice){head.chars + 1, head.size - 1}, &count);
    if (request_is_word(request_word(command, 0), "cluster") &&
        request_is_word(request_word(command, 1), "slots")) {
        text_append(out, "%lld slot range%s", (long long)count, count == 1 ? "" : "s");
        return;
    }
    if (count < 1 || count > ELEMENTS_MAX || memchr(reply.chars, '*', reply.size)) {
        text_append(out, "%lld value%s", (long long)count, count == 1 ? "" : "s");
        return;
    }
    for (int64_t i = 0; i < count; i++) {
        if (i > 0) text_append(out, ", ");
        append_scalar(take_line(&reply), out);
    }
}

void exchange_label_reply(const TraceState *state, TraceText reply, Exchange *exchange)
{
    Text text = {0};
    if (client_end_of_reply(reply) == CLIENT_REDIRECT) {
        TraceText endpoint = request_word(reply, 2);
        exchange->redirect_to = host_at_endpoint(state, endpoint);
        append(&text, (TraceText){reply.chars + 1, (uint32_t)(endpoint.chars - reply.chars) - 1});
        append_name(state, exchange->redirect_to, endpoint, &text);
    } else if (reply.size > 0 && reply.chars[0] == '*') {
        append_array(exchange->command, reply, &text);
    } else if (request_is_word(request_word(exchange->command, 0), "cluster") &&
               request_is_word(request_word(exchange->command, 1), "info")) {
        append_scalar(take_line(&reply), &text); /* show only the cluster_state line */
    } else {
        append_scalar(reply, &text);
    }
    if (text.size == 0) text_append(&text, "(empty)");
    if (reply.size > 0) exchange->reply_type = reply.chars[0];
    take_label(&text, exchange->reply);
}

void exchange_delimit_reply(Exchange *exchange)
{
    const char *reply = exchange->reply, first = reply[reply[0] == '-'];
    Text text = {0};
    if (first < '0' || first > '9') return;
    if (exchange->reply_type == ':') text_append(&text, "(integer) %s", reply);
    else if (exchange->reply_type == '*') text_append(&text, "[%s]", reply);
    else text_append(&text, "\"%s\"", reply);
    take_label(&text, exchange->reply);
}

void exchange_label_redirect(const TraceState *state, const Redirect *redirect, Exchange *exchange)
{
    Text text = {0};
    exchange->redirect_to = redirect->to;
    text_append(&text, "%s %u ", redirect->ask ? "ASK" : "MOVED", redirect->slot);
    append_name(state, redirect->to, trace_text("(unknown node)"), &text);
    take_label(&text, exchange->reply);
}
