/* read_prompts.c -- This file finds which node pasted lines are from, by prefixes, prompts and headings (reading.h). */
#include "sim/base/text/scan.h"
#include "sim/twin/read/reading.h"
#include "sim/twin/read/shell_line.h"

#include <string.h>

/* Attributes the following lines to the node at `address`, or to the one that `names` mentions. Either may be empty. */
static void turn_to(Reading *reading, Slice address, Slice names)
{
    TwinView *view = reading_view(reading);
    bool is_same = slice_equal(slice_of(view->address), address) &&
                   (names.size == 0 || slice_equal(slice_of(text_chars(&view->names)), names));
    if (is_same) return;
    bool is_new = view->rows.count == 0 && !view->has_data && !view->address[0];
    if (!is_new) reading_section_next(reading); /* begin another node's output */
    view = reading_view(reading);
    line_copy(address, view->address, sizeof(view->address));
    if (names.size > 0 && view->names.size > 0) text_append(&view->names, " ");
    text_append_bytes(&view->names, names.chars, names.size);
    const char *colon = strrchr(view->address, ':');
    int64_t port;
    if (colon && slice_integer(slice_of(colon + 1), &port) && port > 0 && port <= UINT16_MAX)
        view->port = (uint16_t)port;
}

/* Returns whether the word is a host and port, such as "10.0.0.1:6379", "[::1]:6379" or "cache-0:6379". */
static bool is_address(Slice word)
{
    uint32_t colon = word.size;
    while (colon > 0 && word.chars[colon - 1] != ':') colon--;
    return colon > 1 && scan_is_all(scan_from(word, colon), SCAN_DIGITS) &&
           scan_is_all(word, SCAN_ALNUM ".:[]_-%");
}

void reading_follow_origin(Reading *reading)
{
    Slice origin = paste_origin(&reading->paste, reading->at);
    Slice line = paste_line(&reading->paste, reading->at);
    if (origin.size > 0) {
        uint32_t before = reading->at;
        while (before > 0 && paste_origin(&reading->paste, --before).size == 0) continue;
        if (before == reading->at || !slice_equal(paste_origin(&reading->paste, before), origin))
            reading_section_next(reading);
        Text *names = &reading_view(reading)->names;
        if (names->size == 0) text_append_bytes(names, origin.chars, origin.size);
    }
    /* redis-cli --cluster call prints "10.0.0.1:6379: REPLY"; attribute the reply to the node at that address. */
    uint32_t end = scan_until(line, 0, " ");
    Slice address = {line.chars, end - 1};
    if (end == 0 || line.chars[end - 1] != ':' || !is_address(address)) return;
    if (!scan_has(address, ".") && !scan_has(address, "::")) return;
    Asked asked = reading->asked;
    turn_to(reading, address, slice_of(""));
    reading->asked = asked;
    paste_skip(&reading->paste, reading->at, end);
    if (asked == ASKED_UNKNOWN && scan_is_all(scan_from(line, end + 1), SCAN_DIGITS))
        reading->asked = ASKED_DBSIZE;
}

/* --- prompts and command lines --- */

/* Returns the first Redis command, among the words from `first` on, whose reply the twin can parse. */
static Asked find_command(const Words *words, uint32_t first)
{
    for (uint32_t i = first; i < words->count; i++) {
        Slice word = words->items[i];
        Slice next = i + 1 < words->count ? words->items[i + 1] : slice_of("");
        next.size = scan_until(next, 0, "|;");
        if (slice_is(word, "cluster") && slice_is(next, "nodes")) return ASKED_NODES;
        if (slice_is(word, "cluster") && slice_is(next, "shards")) return ASKED_SHARDS;
        if (slice_is(word, "cluster") && slice_is(next, "slots")) return ASKED_SLOTS;
        if (slice_is(word, "cluster") && slice_is(next, "info")) return ASKED_CLUSTER_INFO;
        if (slice_is(word, "cluster") && scan_is_one_of(next, "migration getslotmigrations"))
            return ASKED_MIGRATIONS;
        if (slice_is(word, "eval_ro") && next.size == 0) return ASKED_HIDDEN_KEYS;
        if (slice_is(word, "config") && slice_is(next, "get")) return ASKED_CONFIG;
        if (slice_is(word, "info")) return ASKED_INFO;
        if (slice_is(word, "dbsize")) return ASKED_DBSIZE;
    }
    return first < words->count ? ASKED_OTHER : ASKED_UNKNOWN;
}

static bool set_command(Reading *reading, Asked asked)
{
    if (asked == ASKED_NODES && reading_view(reading)->list != LIST_NONE)
        reading_section_continue(reading);
    reading->asked = asked;
    if (asked == ASKED_OTHER)
        reading_cite(reading, TWIN_UNUSED, reading->at, reading->at, "other commands");
    else if (reading->file > 0 || !reading->twin->is_live)
        account_routine(reading->twin, "prompts and headings");
    return true;
}

/* Parses a prompt of redis-cli with its command: "10.0.0.1:6379> cluster nodes", "redis [::1]:6379[2]> info". */
static bool read_cli_prompt(Reading *reading)
{
    const Words *words = &reading->words;
    uint32_t at = words->count > 1 && scan_is_one_of(words->items[0], "redis valkey");
    Slice address = words->items[at];
    if (!scan_ends(address, ">")) return false;
    address.size = scan_until(address, 1, "[(>");
    if (!is_address(address)) return false;
    turn_to(reading, address, slice_of(""));
    return set_command(reading, find_command(words, at + 1));
}

/* Appends the address that the options of redis-cli select, from word `first` on. If they name no host, it uses
 * 127.0.0.1 and returns false. */
static bool append_target(const Words *words, uint32_t first, Text *out)
{
    Slice host = {0}, port = slice_of("6379");
    for (uint32_t i = first; i + 1 < words->count; i++) {
        Slice option = words->items[i], value = words->items[i + 1];
        if (slice_equal(option, slice_of("-h"))) host = value;
        if (slice_equal(option, slice_of("-p"))) port = value;
        if (!slice_equal(option, slice_of("-u"))) continue;
        uint32_t start = scan_find(value, 0, "://") + 3;
        for (uint32_t at = start; at < value.size; at++)
            start = value.chars[at] == '@' ? at + 1 : start;
        host = scan_from(value, start);
        host.size = scan_until(host, 0, "/");
        if (!is_address(host)) continue;
        text_append_bytes(out, host.chars, host.size);
        return true;
    }
    bool is_named = host.size > 0;
    if (!is_named) host = slice_of("127.0.0.1");
    text_append(out, scan_has(host, ":") ? "[%.*s]:%.*s" : "%.*s:%.*s", (int)host.size, host.chars,
                (int)port.size, port.chars);
    return is_named;
}

static bool asks_for_tls(const Words *words, uint32_t first)
{
    for (uint32_t i = first; i < words->count; i++) {
        Slice word = words->items[i];
        if (slice_is(word, "--tls") || scan_has(word, "rediss://") || scan_has(word, "valkeys://"))
            return true;
    }
    return false;
}

/* Returns whether the line begins with a shell prompt: "$", "root@cache-0:/data#", "[me@host ~]$", "bash-5.1$". */
static bool has_shell_prompt(const Words *words)
{
    Slice first = words->items[0];
    if (scan_ends(first, "$")) return true;
    for (uint32_t i = 0; i < 2 && i < words->count && scan_has(first, "@"); i++) {
        if (scan_at(words->items[i], words->items[i].size - 1, "$#")) return true;
    }
    return false;
}

/* Parses a shell command, such as "$ redis-cli -h 10.0.0.1 dbsize" or "kubectl exec cache-0 -- redis-cli info". */
static bool read_command_line(Reading *reading)
{
    const Words *words = &reading->words;
    Slice line = paste_line(&reading->paste, reading->at);
    uint32_t cli = 0;
    while (cli < words->count && !scan_ends(words->items[cli], "-cli")) cli++;
    Asked asked = find_command(words, cli + 1);
    bool is_comment = scan_starts(line, "#") && reading->is_conf;
    bool is_wanted = asked != ASKED_UNKNOWN && asked != ASKED_OTHER;
    if (is_comment ||
        !(has_shell_prompt(words) || is_wanted || cli == 0 || shell_line_searches(line)))
        return false;
    if (cli == words->count || scan_has(line, "--cluster ")) {
        reading_section_next(reading);
        if (cli == words->count)
            text_append_bytes(&reading_view(reading)->names, line.chars, line.size);
        reading_view(reading)->is_over_tls = asks_for_tls(words, cli + 1);
        return set_command(reading, is_wanted ? asked : ASKED_UNKNOWN);
    }
    Text address = {0};
    Slice before = {line.chars, (uint32_t)(words->items[cli].chars - line.chars)};
    if (append_target(words, cli + 1, &address)) before.size = 0;
    turn_to(reading, slice_of(text_chars(&address)), before);
    text_deinit(&address);
    set_command(reading, asked);
    reading_view(reading)->is_over_tls |= asks_for_tls(words, cli + 1);
    return true;
}

void reading_end_reply(Reading *reading)
{
    if (reading->awaits_reply) twin_add_problem(reading->twin, &reading->no_reply);
}

bool reading_prompt(Reading *reading)
{
    const Words *words = &reading->words;
    Slice line = paste_line(&reading->paste, reading->at);
    if (!read_cli_prompt(reading) && !read_command_line(reading)) return false;
    reading->is_understood |= reading_view(reading)->address[0] || scan_has(line, "-cli ");
    reading->is_filtered = shell_line_filters_list(line);
    TwinProblem no_reply = reading_problem(reading, PROBLEM_NO_CONNECTION);
    no_reply.is_probe = no_reply.is_unanswered = true;
    bool is_repeated = reading->asked == ASKED_NODES &&
                       strcmp(no_reply.address.chars, reading->no_reply.address.chars) == 0;
    if (!is_repeated) reading_end_reply(reading);
    /* Expect a reply only if the output of the command goes to neither a filter nor a file. */
    reading->awaits_reply = reading->asked == ASKED_NODES &&
                            slice_is(words->items[words->count - 1], "nodes") &&
                            !scan_has(line, " >") && !reading->is_filtered;
    reading->no_reply = no_reply;
    return true;
}

/* --- headings --- */

static bool has_ip(Slice word)
{
    uint32_t ip;
    return slice_ip((Slice){word.chars, scan_until(word, 0, ":")}, &ip);
}

/* Parses a heading that names a node: "=== cache-0 ===", "==> 7000/redis.conf <==", "# 10.0.0.1:6379". */
bool reading_heading(Reading *reading)
{
    const Words *words = &reading->words;
    Slice line = paste_line(&reading->paste, reading->at), last = words->items[words->count - 1];
    bool is_framed = scan_over(line, 0, "=-*") >= 2 && scan_at(line, line.size - 1, "=-*") &&
                     (scan_until(line, 0, SCAN_DIGITS) < line.size || scan_starts(line, "==>"));
    bool is_titled = words->count == 1 ||
                     (words->count <= 3 && scan_is_one_of(words->items[words->count - 2],
                                                          "# ## ### node node: host host:"));
    bool is_named = is_titled && has_ip(last) && (!reading->is_conf || is_address(last));
    if (!is_framed && !is_named && !scan_ends(line, "| rc=0 >>")) return false;
    reading_section_next(reading);
    text_append_bytes(&reading_view(reading)->names, line.chars, line.size);
    return set_command(reading, ASKED_UNKNOWN);
}
