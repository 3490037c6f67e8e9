/* translate.c -- see translate.h. */
#include "lua/exam/translate.h"

#include "lua/exam/record.h"
#include "sim/base/quote.h"
#include "sim/commands/command.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define SPACES " \t\r"

/* --- words --- */

/* Returns the next word, and moves *at to the one after it. */
static Slice take_word(const char **at)
{
    Slice word = {*at + strspn(*at, SPACES), 0};
    word.size = (uint32_t)strcspn(word.chars, SPACES);
    *at = word.chars + word.size + strspn(word.chars + word.size, SPACES);
    return word;
}

/* `list` has words in lower case, with spaces between them. */
static bool is_among(Slice word, const char *list)
{
    while (*list != '\0') {
        Slice each = take_word(&list);
        uint32_t i = 0;
        while (i < word.size && i < each.size &&
               tolower((unsigned char)word.chars[i]) == each.chars[i])
            i++;
        if (i == word.size && i == each.size) return true;
    }
    return false;
}

static bool is_number(Slice word)
{
    return word.size > 0 && strspn(word.chars, "0123456789") == word.size;
}

/* By its name or its address. */
static bool read_host(Slice word, uint32_t *host)
{
    for (uint32_t i = 0; i < EXAM_HOSTS; i++) {
        char names[32];
        snprintf(names, sizeof(names), "n%u 10.0.0.%u", i + 1, i + 1);
        if (!is_among(word, names)) continue;
        *host = i;
        return true;
    }
    return false;
}

/* --- a line of redis-cli --- */

typedef enum CliKind { CLI_NONE, CLI_CONNECT, CLI_COMMAND, CLI_FIX } CliKind;

typedef struct CliLine {
    CliKind kind;
    uint32_t host;
    const char *command;
} CliLine;

/* Many commands have the name of a variable or a function of Lua. */
static bool is_redis_command(const char *at)
{
    Slice name = take_word(&at), next = take_word(&at);
    if (name.size == 0 || !command_find(name) || is_among(name, "function wait")) return false;
    if (next.size == 0) return isupper((unsigned char)name.chars[0]);
    return isalnum((unsigned char)next.chars[0]) && !is_among(next, "and or then do end");
}

static bool read_cli(const char *at, uint32_t host, CliLine *line, Error *err)
{
    *line = (CliLine){is_redis_command(at) ? CLI_COMMAND : CLI_NONE, host, at + strspn(at, SPACES)};
    if (!is_among(take_word(&at), "redis-cli valkey-cli")) return true;
    while (*at == '-') {
        Slice option = take_word(&at);
        if (is_among(option, "-c")) continue;
        Slice value = take_word(&at);
        if (is_among(option, "--cluster") && is_among(value, "fix")) {
            line->kind = CLI_FIX;
            return true;
        }
        bool is_known = is_among(option, "-h") ? read_host(value, &line->host)
                                               : is_among(option, "-p") && is_among(value, "6379");
        if (!is_known)
            return error_set(err, "in the exam, redis-cli takes -h n1 to -h n%d, or --cluster fix",
                             EXAM_HOSTS);
    }
    line->kind = *at != '\0' ? CLI_COMMAND : CLI_CONNECT;
    line->command = at;
    return true;
}

/* --- in a repair --- */

/* The exam shows names in place of node IDs, so these subcommands take a name. */
static bool append_with_node(const CliLine *line, Text *out)
{
    const char *at = line->command;
    uint32_t other;
    if (!is_among(take_word(&at), "cluster")) return false;
    Slice verb = take_word(&at), first = take_word(&at), second = take_word(&at);
    if (is_among(verb, "setslot") && is_number(first) &&
        is_among(second, "importing migrating node") && read_host(take_word(&at), &other) &&
        *at == '\0') {
        text_append(out, "c.n%u:setslot(%.*s, \"%.*s\", c.n%u)", line->host + 1, (int)first.size,
                    first.chars, (int)second.size, second.chars, other + 1);
        return true;
    }
    if (!is_among(verb, "replicate forget meet") || second.size > 0 || !read_host(first, &other))
        return false;
    text_append(out, "c.n%u:", line->host + 1);
    for (uint32_t i = 0; i < verb.size; i++)
        text_append(out, "%c", tolower((unsigned char)verb.chars[i]));
    text_append(out, "(c.n%u)", other + 1);
    return true;
}

static bool translate_statement(const char *text, uint32_t *host, Text *out, Error *err)
{
    CliLine line;
    const char *at = text;
    Slice first = take_word(&at), second = take_word(&at);
    bool ok = read_cli(text, *host, &line, err);
    if (is_among(first, "sleep") && is_number(second) && *at == '\0') {
        text_append(out, "wait \"%.*ss\"", (int)second.size, second.chars);
    } else if (!ok || line.kind == CLI_NONE) {
        text_append(out, "%s", text);
    } else if (line.kind == CLI_CONNECT) {
        *host = line.host;
        text_append(out, "-- n%u", line.host + 1);
    } else if (line.kind == CLI_FIX) {
        text_append(out, "c:fix()");
    } else if (!append_with_node(&line, out)) {
        text_append(out, "c.n%u:call ", line.host + 1);
        quote_lua(out, slice_of(line.command));
    }
    return ok;
}

bool exam_translate_script(const char *script, uint32_t *host, Text *out, Error *err)
{
    bool ok = true;
    while (*script != '\0') {
        Text line = {0};
        size_t size = strcspn(script, "\n");
        text_append_bytes(&line, script, (uint32_t)size);
        ok &= translate_statement(text_chars(&line), host, out, err);
        text_deinit(&line);
        script += size;
        if (*script == '\n') text_append_bytes(out, script++, 1);
    }
    return ok;
}

/* --- at the prompt --- */

/* The inspection that shows the reply to a command; NULL if there is none. */
static const char *look_for(const char *at)
{
    Slice first = take_word(&at), second = take_word(&at);
    if (*at != '\0') return NULL;
    if (is_among(first, "cluster"))
        return is_among(second, "nodes") ? "nodes" : is_among(second, "info") ? "info" : NULL;
    bool is_shown = second.size == 0 ||
                    is_among(second, "all default server memory persistence replication cluster");
    return is_among(first, "info") && is_shown ? "info" : NULL;
}

static bool translate_command(const char *text, uint32_t *host, Text *out, Error *err)
{
    CliLine line;
    const char *at = text;
    Slice first = take_word(&at), second = take_word(&at);
    if (!read_cli(text, *host, &line, err)) return false;
    const char *look = look_for(line.command);
    if (is_among(first, "cause") && is_among(second, "a b c d") && *at == '\0')
        text_append(out, "cause %d", tolower((unsigned char)second.chars[0]) - 'a' + 1);
    else if (look) text_append(out, "%s n%u", look, line.host + 1);
    else if (line.kind == CLI_NONE || is_among(first, "info")) text_append(out, "%s", text);
    else if (line.kind == CLI_CONNECT) *host = line.host;
    else
        return error_set(err, "only INFO, CLUSTER INFO and CLUSTER NODES inspect a node; to send "
                              "this command as a repair, type try or repair before it");
    return true;
}

bool exam_translate_line(const char *line, uint32_t *host, Text *out, Error *err)
{
    ExamLine read;
    uint32_t target = *host;
    if (!exam_line_read(line, &read, NULL)) return translate_command(line, host, out, err);
    bool has_script = read.kind == EXAM_LINE_TRY || read.kind == EXAM_LINE_REPAIR;
    const char *script = has_script ? read.script : line + strlen(line);
    text_append_bytes(out, line, (uint32_t)(script - line));
    return exam_translate_script(script, &target, out, err);
}
