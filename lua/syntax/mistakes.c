/* mistakes.c -- This file finds likely mistakes in a script's calls of the scenario API (mistakes.h). */
#include "lua/syntax/mistakes.h"

#include "lua/syntax/tokens.h"
#include "sim/base/text/scan.h"
#include "sim/base/text/text.h"

#define PARAMETERS_MAX 3

/* The names of the scenario API's functions (and, in `methods`, its methods), indexed by their number of parameters.
 * Those that take any number or reject surplus arguments are omitted, and a method of several classes has its greatest
 * number. tests/e2e/cli/lua_warnings.py compares both tables with lua/api/slotscope.d.lua. */
static const char *const functions[PARAMETERS_MAX + 1] = {
    [0] = " bus_bytes command_counts now ",
    [1] = " allow_commands backstage branch challenge client cluster delay_message drop_message "
          "drop_reply duration exercise fault figure find goal hash_of heal knob nemesis node "
          "pace predict profile real_clients replay reseed slot_of takeaway wait ",
    [2] = " about ask at every invariant on publish report setting terminal wait_until ",
    [3] = " link zone_link ",
};
static const char *const methods[PARAMETERS_MAX + 1] = {
    [0] = " again close conf converged cost current_epoch delete_data disagreement epoch "
          "free_disk go guarantees heal id ledger links log messages ms nodes offset operation "
          "pause power_off primaries primary reasons replicas replication reveal role running "
          "seconds slots state states status stop stop_after_step terminate thaw version wipe ",
    [1] = " check cli client connect create explain failover feed fix forget get info kill "
          "machine measures meet owner rebalance receive replicas_of replicate reshard restart "
          "restart_all rolling_restart scale sees set_clock set_config_epoch set_masterauth "
          "slow spread_zones wait wait_ready write_conf write_nodes zone ",
    [2] = (" add_node addslotsrange del_node delslotsrange drain migrate_keys reconcile replace "
           "resize "),
    [3] = " move_slot setslot ",
};

#define RETURNS_NODE " owner primary "
#define RETURNS_VALUE                                                                              \
    " current_epoch epoch links offset replication role slots state status version "

typedef struct Finder {
    Tokens tokens;
    Text own[2]; /* names that the script defines itself: [0] functions, [1] methods */
} Finder;

/* Returns true if `list`, which has a space on both sides of each name, contains the name. */
static bool is_listed(const Token *name, const char *list)
{
    char word[32] = " ";
    if (name->size + 3 > sizeof(word)) return false;
    memcpy(word + 1, name->chars, name->size);
    word[name->size + 1] = ' ';
    return strstr(list, word) != NULL;
}

static bool follows(const Tokens *tokens, uint32_t index, const char *text)
{
    return token_is(tokens, token_before(tokens, index), text);
}

static bool is_literal(const Tokens *tokens, uint32_t index)
{
    return index < tokens->count && tokens->items[index].kind == KIND_VALUE;
}

static bool is_string(const Tokens *tokens, uint32_t index)
{
    return is_literal(tokens, index) && !scan_is_in(tokens->items[index].chars[0], SCAN_DIGITS);
}

static bool is_equality(const Tokens *tokens, uint32_t index)
{
    return token_is(tokens, index, "==") || token_is(tokens, index, "~=");
}

/* Returns true if the token is an operator that binds more tightly than `and` and `or`. */
static bool binds_tightly(const Tokens *tokens, uint32_t index)
{
    return (token_is_binary(tokens, index) || token_is(tokens, index, "#")) &&
           !token_is(tokens, index, "and") && !token_is(tokens, index, "or");
}

static bool is_called(const Tokens *tokens, uint32_t name)
{
    uint32_t next = token_after(tokens, name);
    return token_is(tokens, next, "(") || token_is(tokens, next, "{") || is_string(tokens, next);
}

/* Returns the index of the first token after the arguments of the call whose function name is token `name`. */
static uint32_t pass_call(const Tokens *tokens, uint32_t name)
{
    return tokens_pass_brackets(tokens, token_after(tokens, name));
}

/* Skips backwards over subscripts such as [i][j] that end at token `index`, and returns the token before them. */
static uint32_t before_subscripts(const Tokens *tokens, uint32_t index)
{
    uint32_t depth = 0;
    while (index < tokens->count && (depth > 0 || token_is(tokens, index, "]"))) {
        depth += token_is(tokens, index, "]");
        depth -= token_is(tokens, index, "[");
        index = token_before(tokens, index);
    }
    return index;
}

/* Returns the first token of the expression, such as a.b[i]:name, that ends with the token `name`. */
static uint32_t path_start(const Tokens *tokens, uint32_t name)
{
    while (follows(tokens, name, ".") || follows(tokens, name, ":"))
        name = before_subscripts(tokens, token_before(tokens, token_before(tokens, name)));
    return name;
}

static bool may_define(const Tokens *tokens, uint32_t name, bool is_method)
{
    uint32_t start = path_start(tokens, name);
    if (follows(tokens, start, "function")) return is_method == (start != name);
    if (!is_method) return start == name && !is_called(tokens, name);
    return token_is(tokens, token_after(tokens, name), "=") && !follows(tokens, name, "local");
}

static bool is_own(Finder *finder, uint32_t index)
{
    const Tokens *tokens = &finder->tokens;
    const Token *name = &tokens->items[index];
    bool is_method = follows(tokens, index, ":");
    if (is_listed(name, text_chars(&finder->own[is_method]))) return true;
    for (uint32_t i = 0; i < tokens->count; i++) {
        const Token *other = &tokens->items[i];
        if (other->size != name->size || memcmp(other->chars, name->chars, name->size) != 0 ||
            !may_define(tokens, i, is_method))
            continue;
        text_append(&finder->own[is_method], " %.*s ", (int)name->size, name->chars);
        return true;
    }
    return false;
}

/* Returns the number of arguments of a call, or 0 if the end of an argument is not recognised. */
static uint32_t count_arguments(const Tokens *tokens, uint32_t name)
{
    uint32_t at = token_after(tokens, name), count = 0;
    if (!token_is(tokens, at, "(")) return 1;
    if (token_is(tokens, token_after(tokens, at), ")")) return 0;
    do {
        at = token_after(tokens, at);
        count += !token_is(tokens, at, "...");
        at = tokens_pass_expression(tokens, at);
    } while (token_is(tokens, at, ","));
    return token_is(tokens, at, ")") ? count : 0;
}

/* Detects surplus arguments, as in wait("1s", "2s"). */
static bool has_surplus(const Tokens *tokens, uint32_t index, Mistake *mistake)
{
    static const char *const takes[PARAMETERS_MAX + 1] = {"no arguments", "one argument",
                                                          "two arguments", "three arguments"};
    const Token *name = &tokens->items[index];
    const char *const *lists = follows(tokens, index, ":") ? methods : functions;
    uint32_t most = 0;
    while (most <= PARAMETERS_MAX && !is_listed(name, lists[most])) most++;
    uint32_t count = most <= PARAMETERS_MAX ? count_arguments(tokens, index) : 0;
    /* Only an operation has pause, and c.n1:pause("5s") gets an error of its own. */
    bool is_on_node = follows(tokens, token_before(tokens, token_before(tokens, index)), ".");
    if (count <= most || (is_on_node && token_is(tokens, index, "pause"))) return false;
    error_set(&mistake->summary, "%.*s takes %s, but has %u", (int)name->size, name->chars,
              takes[most], count);
    mistake->remedy = "surplus arguments have no effect; remove them";
    return true;
}

/* Detects a comparison of a node with a string, as in c:owner(0) ~= "n1". */
static bool compares_node(const Tokens *tokens, uint32_t index, Mistake *mistake)
{
    if (!follows(tokens, index, ":") || !is_listed(&tokens->items[index], RETURNS_NODE))
        return false;
    uint32_t sign = pass_call(tokens, index);
    if (!is_equality(tokens, sign)) return false;
    if (!is_string(tokens, token_after(tokens, sign)) ||
        follows(tokens, path_start(tokens, index), ".."))
        return false;
    error_set(&mistake->summary, "a node never equals a string");
    mistake->remedy = "compare it with a node, as in c:owner(0) == c.NODE";
    return true;
}

/* Detects a comparison of a key's value with a number, as in c:get("n") == 1. */
static bool compares_value(const Tokens *tokens, uint32_t index, Mistake *mistake)
{
    if (!follows(tokens, index, ":") || !token_is(tokens, index, "get")) return false;
    uint32_t sign = pass_call(tokens, index), number = token_after(tokens, sign);
    if (!is_equality(tokens, sign) || !is_literal(tokens, number) || is_string(tokens, number) ||
        binds_tightly(tokens, token_after(tokens, number)) ||
        binds_tightly(tokens, token_before(tokens, path_start(tokens, index))))
        return false;
    const Token *token = &tokens->items[number];
    error_set(&mistake->summary,
              "get returns a string, and \"%.*s\" does not equal the number %.*s", (int)token->size,
              token->chars, (int)token->size, token->chars);
    mistake->remedy = "put the number in quotes, or convert the value with tonumber";
    return true;
}

/* Detects a text in the place of the condition, as in expect("served", c:owner(0)). */
static bool expects_text(const Tokens *tokens, uint32_t index, Mistake *mistake)
{
    bool is_check = token_is(tokens, index, "expect") || token_is(tokens, index, "assert");
    uint32_t first = token_after(tokens, index);
    if (token_is(tokens, first, "(")) first = token_after(tokens, first);
    if (!is_check || follows(tokens, index, ":") || !is_string(tokens, first) ||
        token_is_binary(tokens, token_after(tokens, first)))
        return false;
    error_set(&mistake->summary, "this check always passes, because its condition is a text");
    mistake->remedy = "write the condition first, and then its description";
    return true;
}

/* Detects an expect without a comparison, as in expect(c.n1:role(), "replica"). */
static bool expects_value(const Tokens *tokens, uint32_t index, Mistake *mistake)
{
    const Token *name = &tokens->items[index];
    if (!follows(tokens, index, ":") || !is_listed(name, RETURNS_VALUE)) return false;
    uint32_t open = token_before(tokens, path_start(tokens, index));
    if (!token_is(tokens, open, "(") || !follows(tokens, open, "expect") ||
        !token_is(tokens, pass_call(tokens, index), ","))
        return false;
    error_set(&mistake->summary, "expect passes for every value of %.*s except nil",
              (int)name->size, name->chars);
    mistake->remedy = "its second argument is only a description; compare, as in "
                      "expect(c.NODE:role() == \"replica\")";
    return true;
}

/* Returns true if a name or a string of the script contains one of these words, in any case. */
static bool mentions(const Tokens *tokens, const char *const *words, size_t count)
{
    for (uint32_t i = 0; i < tokens->count; i++) {
        const Token *token = &tokens->items[i];
        for (size_t k = 0; k < count && token->kind != KIND_COMMENT; k++) {
            uint32_t size = (uint32_t)strlen(words[k]);
            for (uint32_t at = 0; at + size <= token->size; at++)
                if (slice_is((Slice){token->chars + at, size}, words[k])) return true;
        }
    }
    return false;
}

/* Returns true if the tokens from `first` to before `end` include this one. */
static bool includes(const Tokens *tokens, uint32_t first, uint32_t end, const char *text)
{
    for (uint32_t i = first; i < end && i < tokens->count; i++)
        if (token_is(tokens, i, text)) return true;
    return false;
}

/* Returns true if the script has expect(not c:converged()). */
static bool expects_no_cluster(const Tokens *tokens)
{
    for (uint32_t i = 0; i + 5 < tokens->count; i++) {
        if (token_is(tokens, i, "expect") && token_is(tokens, i + 2, "not") &&
            token_is(tokens, i + 5, "converged"))
            return true;
    }
    return false;
}

/* Detects a cluster that nothing in the script can form. */
static bool is_never_formed(const Tokens *tokens, uint32_t index, Mistake *mistake)
{
    static const char *const forming[] = {"formed",      "create",   "meet",
                                          "addslots",    "terminal", "goal",
                                          "write_nodes", "add_node", "real_clients"};
    uint32_t open = token_after(tokens, index), end = pass_call(tokens, index);
    if (!token_is(tokens, index, "cluster") || follows(tokens, index, ":") ||
        !token_is(tokens, open, "{") || includes(tokens, open, end, "keys") ||
        includes(tokens, open, end, "like") || includes(tokens, open, end, "nodes") ||
        mentions(tokens, forming, ARRAY_LENGTH(forming)) || expects_no_cluster(tokens))
        return false;
    error_set(&mistake->summary, "nothing in this script makes these nodes a cluster");
    mistake->remedy = "add formed = true to start them as a cluster, or formed = false if you want "
                      "empty nodes";
    return true;
}

/* Returns true if the variable at token `index` is assigned a cluster, as in local c = cluster {}. */
static bool is_cluster(const Tokens *tokens, uint32_t index)
{
    const Token *name = &tokens->items[index];
    for (uint32_t i = 0; i + 2 < index; i++) {
        const Token *other = &tokens->items[i];
        if (other->size == name->size && memcmp(other->chars, name->chars, name->size) == 0 &&
            token_is(tokens, i + 1, "=") && token_is(tokens, i + 2, "cluster"))
            return true;
    }
    return false;
}

/* Detects a wait for c:owner(0) ~= c.n1 after a crash, or such an expectation. The condition is true at once. */
static bool awaits_other_owner(const Tokens *tokens, uint32_t index, Mistake *mistake)
{
    static const char *const crashes[] = {"kill", "power_off", "terminate", "freeze"};
    bool is_wait = token_is(tokens, index, "wait_until");
    if (!is_wait && !token_is(tokens, index, "expect")) return false;
    uint32_t end = pass_call(tokens, index);
    bool is_found = false, has_crashed = false;
    for (uint32_t i = index; i < end && i < tokens->count && !is_found; i++) {
        is_found = token_is(tokens, i, "owner") && follows(tokens, i, ":") &&
                   token_is(tokens, pass_call(tokens, i), "~=") &&
                   is_cluster(tokens, token_before(tokens, token_before(tokens, i)));
    }
    for (uint32_t i = 0; is_found && i < index && !has_crashed; i++)
        has_crashed = token_is_any(tokens, i, crashes, ARRAY_LENGTH(crashes));
    if (!has_crashed || includes(tokens, index, end, "and") || includes(tokens, index, end, "nil"))
        return false;
    error_set(&mistake->summary, "this %s as soon as the owner is down, as owner is then nil",
              is_wait ? "wait ends" : "expectation passes");
    mistake->remedy = "to test for a failover, write c:owner(0) and c:owner(0) ~= c.NODE";
    return true;
}

/* Returns the last token of a literal, or of a node such as c.n2, that begins at token `index`; otherwise NO_TOKEN. */
static uint32_t end_of_constant(const Tokens *tokens, uint32_t index)
{
    if (is_literal(tokens, index)) return index;
    if (index >= tokens->count || index + 2 >= tokens->count || !token_is(tokens, index + 1, "."))
        return NO_TOKEN;
    const Token *field = &tokens->items[index + 2];
    bool is_node = field->size > 1 && field->chars[0] == 'n' &&
                   scan_is_all((Slice){field->chars + 1, field->size - 1}, SCAN_DIGITS);
    return is_node && !token_is(tokens, index + 3, ":") && !token_is(tokens, index + 3, ".")
               ? index + 2
               : NO_TOKEN;
}

/* Detects alternatives without their own comparison, as in role == "replica" or "primary". */
static bool lists_alternatives(const Tokens *tokens, uint32_t sign, Mistake *mistake)
{
    if (!is_equality(tokens, sign)) return false;
    uint32_t first = end_of_constant(tokens, token_after(tokens, sign));
    if (first == NO_TOKEN || !token_is(tokens, token_after(tokens, first), "or")) return false;
    uint32_t second = end_of_constant(tokens, token_after(tokens, token_after(tokens, first)));
    if (second == NO_TOKEN || token_is(tokens, token_after(tokens, second), "and") ||
        binds_tightly(tokens, token_after(tokens, second)))
        return false;
    error_set(
        &mistake->summary,
        "this condition is always true, because the value after `or` is compared with nothing");
    mistake->remedy = "repeat the comparison, as in role == \"replica\" or role == \"primary\"";
    return true;
}

void mistakes_find(Slice source, uint32_t limit, Mistakes *found)
{
    Finder finder = {0};
    const Tokens *tokens = &finder.tokens;
    tokens_cut(source, &finder.tokens);
    for (uint32_t i = 0; i < tokens->count && found->count < limit; i++) {
        Mistake mistake = {.line = tokens->items[i].line};
        if (lists_alternatives(tokens, i, &mistake)) array_push(NULL, found, mistake);
        if (tokens->items[i].kind != KIND_NAME || !is_called(tokens, i) || follows(tokens, i, "."))
            continue;
        bool is_suspect = has_surplus(tokens, i, &mistake) || compares_node(tokens, i, &mistake) ||
                          compares_value(tokens, i, &mistake) ||
                          expects_text(tokens, i, &mistake) || expects_value(tokens, i, &mistake) ||
                          is_never_formed(tokens, i, &mistake) ||
                          awaits_other_owner(tokens, i, &mistake);
        if (is_suspect && !is_own(&finder, i)) array_push(NULL, found, mistake);
    }
    array_deinit(NULL, &finder.tokens);
    for (size_t i = 0; i < ARRAY_LENGTH(finder.own); i++) text_deinit(&finder.own[i]);
}
