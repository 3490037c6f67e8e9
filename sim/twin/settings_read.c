/* settings_read.c -- This file classifies the directives of the input by name (settings.h). */
#include "sim/base/text/redact.h"
#include "sim/base/resp/resp.h"
#include "sim/base/text/scan.h"
#include "sim/config/settings.h"
#include "sim/twin/settings.h"
#include "sim/twin/view.h"

/* Directives that only a configuration file can have, and that the table of settings (settings.def) does not list. */
static const char file_only[] = "include user rename-command loadmodule";

/* These directives are treated like passwords, and never copied. */
static const char confidential[] = "masteruser primaryuser user aclfile rename-command hash-seed";

/* These directives are not copied to the twin. They only help to identify the node that a configuration belongs to. */
static const char identities[] = "port tls-port cluster-port bind cluster-announce-ip "
                                 "cluster-announce-port cluster-announce-bus-port "
                                 "cluster-announce-tls-port cluster-announce-hostname "
                                 "availability-zone tls-cluster";

bool settings_knows(Slice name)
{
    uint32_t index;
    return name.size > 0 && (setting_find(name, &index) || scan_is_one_of(name, file_only));
}

bool settings_is_secret(Slice name)
{
    return scan_is_one_of(name, confidential) ||
           (redact_is_secret_name(name) && settings_knows(name));
}

bool settings_has(const Twin *twin, uint32_t view, SettingSource source, Slice name)
{
    uint32_t index;
    if (!setting_find(name, &index)) return false;
    for (uint32_t i = twin->directives.count; i-- > 0 && twin->directives.items[i].view == view;) {
        const TwinDirective *directive = &twin->directives.items[i];
        if (directive->source == source && directive->setting == index) return true;
    }
    return false;
}

static void store(Twin *twin, TwinDirective directive, Slice line)
{
    directive.line = twin->directive_lines.size;
    text_append_bytes(&twin->directive_lines, line.chars, line.size);
    text_append_bytes(&twin->directive_lines, "", 1);
    array_push(NULL, &twin->directives, directive);
}

static void take_identity(TwinView *view, Slice name, Slice value)
{
    int64_t port;
    bool is_port = slice_integer(value, &port) && port > 0 && port <= UINT16_MAX;
    bool is_announced = scan_is_one_of(name, "cluster-announce-port cluster-announce-tls-port");
    bool is_own = slice_is(name, "port") && !view->address[0];
    if (is_port && (is_announced || is_own)) view->port = (uint16_t)port;
    if (slice_is(name, "port")) view->plain_port = is_port ? (uint16_t)port : 0;
    if (slice_is(name, "tls-port")) view->tls_port = is_port ? (uint16_t)port : 0;
    if (slice_is(name, "tls-cluster")) view->has_tls_cluster = slice_is(value, "yes");
    if (!view->port) view->port = view->tls_port;
    if (scan_is_one_of(name, "bind cluster-announce-ip cluster-announce-hostname"))
        text_append(&view->hosts, " %.*s", (int)value.size, value.chars);
    if (slice_is(name, "availability-zone") && value.size > 0)
        text_append(&view->fields, "availability_zone:%.*s\n", (int)scan_until(value, 0, "\n"),
                    value.chars);
}

static void cite_named(Twin *twin, TwinNoteKind kind, TwinPlace place, const char *topic,
                       Slice name)
{
    Text lower = {0};
    for (uint32_t i = 0; i < name.size; i++)
        text_append(&lower, "%c", name.chars[i] + (scan_at(name, i, SCAN_UPPER) ? 'a' - 'A' : 0));
    account_cite(twin, kind, place, topic, text_chars(&lower));
    text_deinit(&lower);
}

/* Keeps a directive for the twin, or reports to the user why it is not kept (such as a password). `value` is the first
 * word after the name in a configuration file, or the whole value from a reply. */
static void add(Twin *twin, TwinDirective directive, Slice name, Slice value, Slice line)
{
    TwinView *view = &twin->views.items[directive.view];
    TwinPlace place = directive.place;
    view->has_data = true;
    if (settings_is_secret(name)) {
        if (slice_is(name, "requirepass")) view->has_password = value.size > 0;
        if (scan_is_one_of(name, "masterauth primaryauth"))
            view->has_empty_masterauth = value.size == 0;
        if (value.size == 0 && directive.source != SOURCE_FILE)
            account_routine(twin, "directives with their default value");
        else
            cite_named(twin, TWIN_UNUSED, place,
                       "passwords, users and renamed commands, which are never copied", name);
    } else if (scan_is_one_of(name, identities)) {
        take_identity(view, name, value);
        account_routine(twin,
                        "directives for addresses and zones (to identify and place the nodes)");
    } else if (directive.source == SOURCE_REPLY && scan_is_one_of(name, "replicaof slaveof")) {
        account_routine(twin, "replicaof (which repeats the node list)");
    } else if (slice_is(name, "include")) {
        directive.setting = DIRECTIVE_INCLUDE;
        store(twin, directive, value);
    } else if (setting_find(name, &directive.setting)) {
        store(twin, directive, line);
    } else {
        cite_named(twin, TWIN_UNUSED, place, "directives that are not simulated", name);
    }
}

/* Returns where a user's remark ("# ours", "<-- changed", "// 2 s") begins after a directive, or line.size. */
static uint32_t find_remark(Slice line)
{
    if (scan_has(line, "\"") && !scan_has(line, "\"\"")) return line.size;
    uint32_t at = 1;
    while (at < line.size && !(scan_at(line, at - 1, " \t") && scan_at(line, at, "#<")) &&
           !scan_starts(scan_from(line, at - 1), " //"))
        at++;
    return at;
}

void settings_add_line(Twin *twin, uint32_t view, TwinPlace place, Slice line)
{
    Slices words = {0};
    Text scratch = {0};
    Slice name = {line.chars, scan_until(line, 0, " \t")}, value = slice_of("");
    uint32_t remark = settings_is_secret(name) ? line.size : find_remark(line);
    if (remark < line.size)
        account_cite(twin, TWIN_UNUSED, place, "remarks at the end of a line", NULL);
    line.size = remark;
    if (resp_split_line(line, &words, &scratch, NULL) && words.count > 1 && words.items[1].size > 0)
        value = slice_is(name, "bind") ? scan_from(line, name.size) : words.items[1];
    add(twin, (TwinDirective){.view = view, .source = SOURCE_FILE, .place = place}, name, value,
        line);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
}

void settings_add_pair(Twin *twin, uint32_t view, SettingSource source, TwinPlace place, Slice name,
                       Slice value)
{
    uint32_t index;
    Text line = {0};
    bool has_words = setting_find(name, &index) && setting_at(index)->flags & SETTING_WORDS;
    text_append(&line, "%.*s ", (int)name.size, name.chars);
    if (has_words && value.size > 0) text_append_bytes(&line, value.chars, value.size);
    else resp_append_quoted(&line, value);
    add(twin, (TwinDirective){.view = view, .source = source, .place = place}, name, value,
        slice_of(text_chars(&line)));
    text_deinit(&line);
}
