/* shrink.c -- see shrink.h: changes of whole statements. What is inside them is in shrink_parts.c. */
#include "lua/shrink/shrink.h"

#include "lua/codegen/line.h"
#include "lua/syntax/statements.h"

#include <string.h>

static Statements read(const Text *text)
{
    Statements found = {0};
    statements_find((Slice){text_chars(text), text->size}, &found);
    return found;
}

/* --- changes --- */

/* A line on which nothing is left goes away. */
static void widen(const Text *text, const ShrinkEdit *change, uint32_t *from, uint32_t *to)
{
    const char *chars = text_chars(text);
    *from = change->from;
    *to = change->to;
    if (change->put.size > 0) return;
    while (*from > 0 && chars[*from - 1] == ' ') --*from;
    while (*to < text->size && chars[*to] == ' ') ++*to;
    bool begins = *from == 0 || chars[*from - 1] == '\n',
         ends = *to == text->size || chars[*to] == '\n';
    if (begins && ends && *to < text->size) ++*to;
    else if (begins) *from = change->from;
    else if (!ends) --*to; /* one blank stays between two words */
}

void shrink_apply(const Text *text, const ShrinkEdit *change, Text *out)
{
    uint32_t from, to;
    widen(text, change, &from, &to);
    text_append_bytes(out, text_chars(text), from);
    text_append_bytes(out, text_chars(&change->put), change->put.size);
    text_append_bytes(out, text_chars(text) + to, text->size - to);
}

void shrink_clear(ShrinkEdits *changes)
{
    for (uint32_t i = 0; i < changes->count; i++) text_deinit(&changes->items[i].put);
    array_clear(changes);
}

void shrink_deinit(ShrinkEdits *changes)
{
    shrink_clear(changes);
    array_deinit(NULL, changes);
}

static void cut(Text *text, uint32_t from, uint32_t to)
{
    ShrinkEdit change = {.from = from, .to = to};
    Text rest = {0};
    shrink_apply(text, &change, &rest);
    text_deinit(text);
    *text = rest;
}

/* --- the whole text --- */

static void drop_comments(Text *text)
{
    Statements found = read(text);
    Text out = {0};
    text_append_bytes(&out, text_chars(text), text->size);
    for (uint32_t i = found.tokens.count; i-- > 0;) {
        const Token *token = &found.tokens.items[i];
        uint32_t from = (uint32_t)(token->chars - text_chars(text));
        if (token->kind == KIND_COMMENT) cut(&out, from, from + token->size);
    }
    statements_deinit(&found);
    text_deinit(text);
    *text = out;
}

void shrink_tidy(const Text *text, Text *out)
{
    Text plain = {0};
    text_append_bytes(&plain, text_chars(text), text->size);
    drop_comments(&plain);
    Statements found = read(&plain);
    for (uint32_t i = 0; i < found.items.count; i++) {
        const Statement *statement = &found.items.items[i];
        if (statement->block != 0) continue;
        text_append_bytes(out, text_chars(&plain) + statement->from,
                          statement->to - statement->from);
        text_append(out, "\n");
    }
    statements_deinit(&found);
    text_deinit(&plain);
}

/* --- controls --- */

/* Without the statements that begin with this word; false: there are none. */
static bool drop_word(const Text *text, const char *word, Text *out)
{
    Statements found = read(text);
    bool has_some = false;
    text_append_bytes(out, text_chars(text), text->size);
    for (uint32_t i = found.items.count; i-- > 0;) {
        const Statement *statement = &found.items.items[i];
        if (!token_is(&found.tokens, statement->token, word)) continue;
        cut(out, statement->from, statement->to);
        has_some = true;
    }
    statements_deinit(&found);
    return has_some;
}

bool shrink_by_rules(const Text *text, Text *out)
{
    return drop_word(text, "profile", out);
}

void shrink_unasked(const Text *text, Text *out)
{
    drop_word(text, "expect", out);
}

/* --- what a nemesis has drawn --- */

static void append_wait(SimSpan span, Text *out)
{
    text_append(out, "wait ");
    line_span(span, out);
    text_append(out, " ");
}

/* A line for each; those that need a name for their healing get one of their own. */
static void append_drawn(const ScriptFault *fault, uint32_t number, SimTime end, Text *out)
{
    static const char named[] = "local net_fault = ";
    const char *begin = text_chars(&fault->begin);
    bool heals = fault->healed < end && fault->heal.size > 0,
         is_named = strncmp(begin, named, sizeof(named) - 1) == 0;
    text_append(out, "spawn(function() ");
    append_wait(fault->at - fault->since, out);
    if (is_named) begin += sizeof(named) - 1;
    if (is_named && heals) text_append(out, "local net_fault%u = ", number);
    text_append(out, "%s", begin);
    if (heals) {
        text_append(out, " ");
        append_wait(fault->healed - fault->at, out);
        if (is_named) text_append(out, "net_fault%u:heal()", number);
        else text_append(out, "%s", text_chars(&fault->heal));
    }
    text_append(out, " end)\n");
}

/* The innermost statement that has the call. */
static const Statement *find_call(const Statements *found, int line)
{
    const Statement *best = NULL;
    for (uint32_t i = 0; i < found->items.count; i++) {
        const Statement *statement = &found->items.items[i];
        for (uint32_t t = statement->token; t < statement->token_end; t++)
            if (found->tokens.items[t].line == line && token_is(&found->tokens, t, "nemesis"))
                best = statement;
    }
    return best;
}

/* "storm" of "local storm = nemesis { }": its storm:stop() has no use any more. */
static void drop_stops(Text *text, const char *name, uint32_t size)
{
    Statements found = read(text);
    Text out = {0};
    text_append_bytes(&out, text_chars(text), text->size);
    for (uint32_t i = found.items.count; i-- > 0;) {
        const Statement *statement = &found.items.items[i];
        const Token *first = &found.tokens.items[statement->token];
        bool is_it = first->size == size && memcmp(first->chars, name, size) == 0;
        if (is_it && statement_has(&found, statement, "stop"))
            cut(&out, statement->from, statement->to);
    }
    statements_deinit(&found);
    text_deinit(text);
    *text = out;
}

static bool put_drawn(Text *text, const ScriptFault *faults, uint32_t count, int line, SimTime end)
{
    Statements found = read(text);
    const Statement *call = find_call(&found, line);
    if (!call) {
        statements_deinit(&found);
        return false;
    }
    Text out = {0}, name = {0};
    ShrinkEdit change = {.from = call->from, .to = call->to};
    uint32_t first = call->token + token_is(&found.tokens, call->token, "local");
    if (token_is(&found.tokens, first + 1, "="))
        text_append_bytes(&name, found.tokens.items[first].chars, found.tokens.items[first].size);
    for (uint32_t i = 0; i < count; i++)
        if (faults[i].line == line) append_drawn(&faults[i], i + 1, end, &change.put);
    if (change.put.size > 0) text_cut(&change.put, change.put.size - 1);
    shrink_apply(text, &change, &out);
    text_deinit(&change.put);
    statements_deinit(&found);
    text_deinit(text);
    *text = out;
    if (name.size > 0) drop_stops(text, text_chars(&name), name.size);
    text_deinit(&name);
    return true;
}

/* From the last line to the first, so that the lines before keep their numbers. */
bool shrink_drawn(const Text *text, const ScriptFault *faults, uint32_t count, SimTime end,
                  Text *out)
{
    int below = INT32_MAX;
    text_append_bytes(out, text_chars(text), text->size);
    for (;;) {
        int line = 0;
        for (uint32_t i = 0; i < count; i++)
            if (faults[i].line < below && faults[i].line > line) line = faults[i].line;
        if (line == 0) return true;
        if (!put_drawn(out, faults, count, line, end)) return false;
        below = line;
    }
}

/* --- fewer statements --- */

/* Without these, an expect may fail for a reason of its own: there is no cluster. */
static bool is_needed(const Statements *found, const Statement *statement)
{
    return statement_has(found, statement, "cluster") || statement_has(found, statement, "create");
}

/* Returns whether the statement can do something to the cluster. Without a wait or a check, any scenario would pass. */
static bool is_action(const Statements *found, const Statement *statement)
{
    static const char *const others[] = {"wait", "expect", "invariant"};
    return statement->inner_to <= statement->inner_from && !is_needed(found, statement) &&
           !token_is_any(&found->tokens, statement->token, others, ARRAY_LENGTH(others));
}

void shrink_without_action(const Text *text, ShrinkEdits *changes)
{
    Statements found = read(text);
    for (uint32_t i = found.items.count; i-- > 0;) {
        const Statement *statement = &found.items.items[i];
        ShrinkEdit change = {.from = statement->from, .to = statement->to};
        if (is_action(&found, statement)) array_push(NULL, changes, change);
    }
    statements_deinit(&found);
}

void shrink_without(const Text *text, uint32_t count, ShrinkEdits *changes)
{
    Statements found = read(text);
    for (uint32_t i = 0; i < found.items.count; i++) {
        const Statement *first = &found.items.items[i], *last = first;
        bool is_free = !is_needed(&found, first);
        uint32_t taken = 1;
        for (uint32_t k = i + 1; k < found.items.count && taken < count && is_free; k++) {
            if (found.items.items[k].block != first->block) continue;
            last = &found.items.items[k];
            is_free = !is_needed(&found, last);
            taken++;
        }
        ShrinkEdit change = {.from = first->from, .to = last->to};
        if (is_free && taken == count) array_push(NULL, changes, change);
    }
    statements_deinit(&found);
}

void shrink_hoisted(const Text *text, ShrinkEdits *changes)
{
    Statements found = read(text);
    for (uint32_t i = 0; i < found.items.count; i++) {
        const Statement *statement = &found.items.items[i];
        if (statement->inner_to <= statement->inner_from ||
            statement_has(&found, statement, "invariant"))
            continue;
        ShrinkEdit change = {.from = statement->from, .to = statement->to};
        text_append_bytes(&change.put, text_chars(text) + statement->inner_from,
                          statement->inner_to - statement->inner_from);
        while (change.put.size > 0 && strchr(" \n", change.put.chars[change.put.size - 1]))
            text_cut(&change.put, change.put.size - 1);
        array_push(NULL, changes, change);
    }
    statements_deinit(&found);
}

/* --- side by side, and one after the other --- */

typedef struct Deed {
    SimTime at;
    uint32_t from, to; /* its bytes */
} Deed;
typedef ARRAY_OF(Deed) Deeds;

/* wait "5s" */
static bool read_wait(const Statements *found, const Statement *statement, SimSpan *span)
{
    Error err;
    char word[40];
    uint32_t value = statement->token + 1;
    if (!token_is(&found->tokens, statement->token, "wait") ||
        statement->token_end - statement->token != 2)
        return false;
    const Token *token = &found->tokens.items[value];
    if (token->size < 3 || token->size >= sizeof(word)) return false;
    memcpy(word, token->chars + 1, token->size - 2);
    word[token->size - 2] = '\0';
    return text_parse_span(word, span, &err);
}

/* The statements inside "spawn(function() ... end)", each with its time. */
static bool read_spawned(const Statements *found, uint32_t index, Deeds *deeds)
{
    const Statement *outer = &found->items.items[index];
    SimTime now = 0;
    if (!token_is(&found->tokens, outer->token, "spawn") || outer->inner_to <= outer->inner_from)
        return false;
    for (uint32_t i = index + 1; i < found->items.count && found->items.items[i].from < outer->to;
         i++) {
        const Statement *statement = &found->items.items[i];
        SimSpan span;
        if (statement->block != found->items.items[index + 1].block) continue;
        Deed deed = {now, statement->from, statement->to};
        if (read_wait(found, statement, &span)) now += span;
        else array_push(NULL, deeds, deed);
    }
    return true;
}

/* The next statement of the same block; `count` when there is none. */
static uint32_t next_of(const Statements *found, uint32_t index)
{
    uint32_t i = index + 1;
    while (i < found->items.count && found->items.items[i].from < found->items.items[index].to) i++;
    bool is_there =
        i < found->items.count && found->items.items[i].block == found->items.items[index].block;
    return is_there ? i : found->items.count;
}

/* By time; those of one moment as they stand. */
static void sort_deeds(Deeds *deeds)
{
    for (uint32_t i = 1; i < deeds->count; i++) {
        Deed deed = deeds->items[i];
        uint32_t k = i;
        for (; k > 0 && deeds->items[k - 1].at > deed.at; k--)
            deeds->items[k] = deeds->items[k - 1];
        deeds->items[k] = deed;
    }
}

static void write_deeds(const Text *text, const Deeds *deeds, SimTime end, Text *out)
{
    SimTime now = 0;
    for (uint32_t i = 0; i < deeds->count; i++) {
        const Deed *deed = &deeds->items[i];
        if (deed->at > now) {
            append_wait(deed->at - now, out);
            out->chars[out->size - 1] = '\n';
            now = deed->at;
        }
        text_append_bytes(out, text_chars(text) + deed->from, deed->to - deed->from);
        text_append(out, "\n");
    }
    if (end > now) append_wait(end - now, out);
    text_cut(out, out->size - 1);
}

/* Two waits are one. A name that nobody uses goes away. The run stays as it is. */
static void join_lines(const Text *text, const Statements *found, ShrinkEdits *changes)
{
    for (uint32_t i = 0; i < found->items.count; i++) {
        const Statement *statement = &found->items.items[i];
        const Token *name = &found->tokens.items[statement->token + 1];
        uint32_t next = next_of(found, i), uses = 0;
        SimSpan span, more;
        ShrinkEdit change = {.from = statement->from, .to = statement->to};
        if (read_wait(found, statement, &span) && next < found->items.count &&
            read_wait(found, &found->items.items[next], &more)) {
            append_wait(span + more, &change.put);
            text_cut(&change.put, change.put.size - 1);
            change.to = found->items.items[next].to;
            array_push(NULL, changes, change);
        }
        bool is_call = token_is(&found->tokens, statement->token, "local") &&
                       token_is(&found->tokens, statement->token + 2, "=") &&
                       token_is(&found->tokens, statement->token + 4, "(");
        for (uint32_t t = 0; is_call && t < found->tokens.count; t++)
            uses += found->tokens.items[t].size == name->size &&
                    memcmp(found->tokens.items[t].chars, name->chars, name->size) == 0;
        if (uses != 1) continue;
        uint32_t value =
            (uint32_t)(found->tokens.items[statement->token + 3].chars - text_chars(text));
        text_append_bytes(&change.put, text_chars(text) + value, statement->to - value);
        array_push(NULL, changes, change);
    }
}

void shrink_straight(const Text *text, ShrinkEdits *changes)
{
    Statements found = read(text);
    join_lines(text, &found, changes);
    for (uint32_t i = 0; i < found.items.count; i++) {
        Deeds deeds = {0};
        SimSpan span = 0;
        uint32_t last = i, next = i;
        while (next < found.items.count && read_spawned(&found, next, &deeds)) {
            last = next;
            next = next_of(&found, next);
        }
        if (deeds.count == 0) continue;
        bool waits = next < found.items.count && read_wait(&found, &found.items.items[next], &span);
        ShrinkEdit change = {.from = found.items.items[i].from,
                             .to = found.items.items[waits ? next : last].to};
        sort_deeds(&deeds);
        write_deeds(text, &deeds, waits ? span : 0, &change.put);
        array_push(NULL, changes, change);
        array_deinit(NULL, &deeds);
        i = last;
    }
    statements_deinit(&found);
}
