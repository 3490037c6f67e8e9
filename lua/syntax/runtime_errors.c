/* runtime_errors.c -- remedies for Lua's type errors; see runtime_errors.h. */
#include "lua/syntax/runtime_errors.h"

#include "lua/syntax/tokens.h"
#include "sim/base/text/scan.h"

#include <stdio.h>
#include <string.h>

#define NAME_SIZE     64
#define VARIABLES_MAX 16 /* of one line that are traced to their assignment */
#define FIRST_INDEX   "lists begin at 1, so the first entry is [1]"
/* Lua's name for the value of a constant index, as in list[9] */
#define ENTRY_NAME " (field 'integer index')"

/* The functions of the API that are most often the source of a nil, and what to do about it. */
static const char *const nil_sources[][2] = {
    {"owner", "owner is nil while no running primary has the slot; wait first, as in "
              "wait_until(function() return c:owner(0) end, \"30s\")"},
    {"replicas_of", "the list of replicas_of has only running replicas, and can be empty; check "
                    "its length with #, and the option replicas of cluster"},
    {"primary", "primary() is nil unless the node is a running replica; check it with `if` first"},
    {"wait_until", "wait_until returns nil after its timeout; check that first, as in "
                   "if expect(took, \"in time\") then ... end"},
    {"get", "get returns nil for a missing key or an error; give a default, as in "
            "(c:get \"foo\" or 0)"},
};

static const char *const node_actions[] = {"kill",      "restart", "freeze",    "thaw", "slow",
                                           "power_off", "wipe",    "terminate", "crash"};

/* Reads the name of "(local 'name')", "(method 'name')" and so on; "" if the message has none. */
static void read_name(const char *message, char name[NAME_SIZE])
{
    const char *open = strstr(message, " value ("), *quote = open ? strchr(open, '\'') : NULL;
    snprintf(name, NAME_SIZE, "%.*s", quote ? (int)strcspn(quote + 1, "'") : 0,
             quote ? quote + 1 : "");
}

/* Returns the token of the name in the last assignment to the variable at token `use`, or NO_TOKEN. */
static uint32_t find_assignment(const Tokens *tokens, uint32_t use)
{
    const Token *name = &tokens->items[use];
    for (uint32_t i = use; i-- > 0;) {
        const Token *other = &tokens->items[i];
        if (slice_equal((Slice){other->chars, other->size}, (Slice){name->chars, name->size}) &&
            token_is(tokens, token_after(tokens, i), "="))
            return i;
    }
    return NO_TOKEN;
}

/* Returns whether the script has a loop such as "for i = 0, 2" over the variable at token `use`, before that token. */
static bool counts_from_zero(const Tokens *tokens, uint32_t use)
{
    uint32_t name = find_assignment(tokens, use);
    return name != NO_TOKEN && token_is(tokens, token_before(tokens, name), "for") &&
           token_is(tokens, name + 2, "0");
}

static bool has_index_zero(const Tokens *tokens, int line)
{
    for (uint32_t i = 1; i + 1 < tokens->count; i++) {
        if (tokens->items[i].line == line && token_is(tokens, i - 1, "[") &&
            token_is(tokens, i + 1, "]") &&
            (token_is(tokens, i, "0") || counts_from_zero(tokens, i)))
            return true;
    }
    return false;
}

/* Returns the remedy for an index 0 or for the first call on this line that can give nil, or NULL. */
static const char *nil_source_on(const Tokens *tokens, int line)
{
    if (has_index_zero(tokens, line)) return FIRST_INDEX;
    for (uint32_t i = 0; i < tokens->count; i++) {
        for (size_t k = 0; tokens->items[i].line == line && k < ARRAY_LENGTH(nil_sources); k++) {
            if (token_is(tokens, i, nil_sources[k][0]) &&
                (token_is(tokens, token_before(tokens, i), ":") ||
                 token_is(tokens, i, "wait_until")))
                return nil_sources[k][1];
        }
    }
    return NULL;
}

/* Looks for the call that gave nil: on this line, or where one of its variables was assigned. `name` is the variable,
 * if Lua has named one. */
static const char *remedy_for_nil(Slice source, int line, const char *name, bool is_entry)
{
    Tokens tokens = {0};
    tokens_cut(source, &tokens);
    const char *remedy = *name ? NULL : nil_source_on(&tokens, line);
    for (uint32_t i = 0, tried = 0; i < tokens.count && !remedy && tried < VARIABLES_MAX; i++) {
        if (tokens.items[i].line != line || tokens.items[i].kind != KIND_NAME ||
            (*name && !token_is(&tokens, i, name)))
            continue;
        uint32_t assigned = find_assignment(&tokens, i);
        if (assigned != NO_TOKEN) remedy = nil_source_on(&tokens, tokens.items[assigned].line);
        tried++;
    }
    array_deinit(NULL, &tokens);
    if (remedy) return remedy;
    return is_entry ? "the list has no such entry; check its length with #"
                    : "a variable is not set, or a call has returned nothing; print it to see";
}

static bool is_node_action(const char *name)
{
    for (size_t i = 0; i < ARRAY_LENGTH(node_actions); i++)
        if (strcmp(name, node_actions[i]) == 0) return true;
    return false;
}

static void append_call_remedy(const char *message, const char *name, Text *out)
{
    if (strstr(message, "for iterator"))
        text_append(out,
                    "loop over a list with ipairs, as in for _, n in ipairs(c:primaries()) do");
    else if (strstr(message, "a nil value") && strstr(message, "(method "))
        text_append(out,
                    "this value has no method %s; if it is a list, take one entry, as in "
                    "c:primaries()[1], or loop over it with ipairs",
                    name);
    else if (strstr(message, "a nil value"))
        text_append(out, "check the name, and define the function before it is called");
    else if (strstr(message, "(method ") || strstr(message, "(field "))
        text_append(out, "%s is a field, not a function; write .%s without parentheses", name,
                    name);
    else text_append(out, "only a function can be called; check the parentheses");
}

static void append_remedy(Slice source, int line, const char *message, const char *name, Text *out)
{
    if (strstr(message, "attempt to call")) append_call_remedy(message, name, out);
    else if (strstr(message, "attempt to add") && strstr(message, "'string'"))
        text_append(out,
                    "join text with two dots, as in \"failed: \" .. count; to calculate with a "
                    "string, convert it with tonumber or duration");
    else if (strstr(message, " function"))
        text_append(out, "a method needs a colon and parentheses, as in c:primaries()");
    else if (strstr(message, " nil") || strstr(message, "'nil'"))
        text_append(out, "%s",
                    remedy_for_nil(source, line, strstr(message, "(field ") ? "" : name,
                                   strstr(message, ENTRY_NAME) != NULL));
    else if (strstr(message, "attempt to concatenate"))
        text_append(out, "convert the value with tostring, or pass it to a format, as in "
                         "say(\"%%s\", value)");
    else if (strstr(message, "string") && strstr(message, "number"))
        text_append(out, "convert a string with tonumber(text), or with duration(text) if it has a "
                         "unit");
    else text_append(out, "the value has the wrong type; print it to see what it is");
}

/* Returns the name of the node that the line mentions, as in kill(c.n2) or kill "n2". It is empty if there are several,
 * or if the line derives a value from the node, which may be another node. */
static Slice only_node_on(Slice source, int line)
{
    Tokens tokens = {0};
    Slice node = {0};
    uint32_t nodes = 0, calls = 0;
    tokens_cut(source, &tokens);
    for (uint32_t i = 0; i < tokens.count; i++) {
        const Token *token = &tokens.items[i];
        if (token->line != line) continue;
        calls += token_is(&tokens, i, "(") || token_is(&tokens, i, "[");
        Slice word = {token->chars, token->size};
        if (word.size > 2 && strchr("\"'", word.chars[0]))
            word = (Slice){word.chars + 1, word.size - 2};
        uint32_t end = 1;
        while (end < word.size && word.chars[end] >= '0' && word.chars[end] <= '9') end++;
        if (word.size < 2 || word.chars[0] != 'n' || end < word.size) continue;
        node = word;
        nodes++;
    }
    array_deinit(NULL, &tokens);
    return nodes == 1 && calls <= 1 ? node : (Slice){0};
}

static void append_with_node(Slice source, int line, const char *message, Text *out)
{
    static const char placeholder[] = "c.NODE";
    Slice node = strstr(message, placeholder) ? only_node_on(source, line) : (Slice){0};
    for (const char *at; node.size > 0 && (at = strstr(message, placeholder)) != NULL;) {
        text_append(out, "%.*sc.%.*s", (int)(at - message), message, (int)node.size, node.chars);
        message = at + strlen(placeholder);
    }
    text_append(out, "%s", message);
}

static void append_index_remedy(Slice source, int line, Text *out)
{
    Tokens tokens = {0};
    tokens_cut(source, &tokens);
    if (has_index_zero(&tokens, line)) text_append(out, "; " FIRST_INDEX);
    array_deinit(NULL, &tokens);
}

void runtime_error_explain(Slice source, int line, const char *message, Text *out)
{
    static const char start[] = "attempt to ";
    char name[NAME_SIZE];
    read_name(message, name);
    if (strncmp(message, start, strlen(start)) != 0) {
        append_with_node(source, line, message, out);
        if (scan_ends(slice_of(message), "not nil")) append_index_remedy(source, line, out);
    } else if (strstr(message, "call a nil value (method ") && is_node_action(name)) {
        text_append(out,
                    "%s works on one node; for a list, such as c:zone(1), write "
                    "for _, n in ipairs(list) do n:%s() end",
                    name, strcmp(name, "crash") == 0 ? "kill" : name);
    } else {
        uint32_t size = scan_find(slice_of(message), 0, ENTRY_NAME);
        text_append(out, "%.*s; ", (int)size, message);
        append_remedy(source, line, message, name, out);
    }
}
