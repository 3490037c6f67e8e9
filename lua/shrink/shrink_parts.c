/* shrink_parts.c -- see shrink.h: changes inside statements: nodes, entries of tables, times and numbers. */
#include "lua/shrink/shrink.h"

#include "sim/base/text/scan.h"
#include "lua/syntax/statements.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAPS_MAX  48u /* ways to give the parts of nodes to fewer nodes */
#define NAMES_MAX 12u /* nodes that a text names */

typedef struct Source {
    const Text *text;
    Statements found;
} Source;

static Source open_source(const Text *text)
{
    Source source = {.text = text};
    statements_find((Slice){text_chars(text), text->size}, &source.found);
    return source;
}

static bool is(const Source *source, uint32_t index, const char *text)
{
    return token_is(&source->found.tokens, index, text);
}

static uint32_t byte_of(const Source *source, uint32_t index)
{
    return (uint32_t)(source->found.tokens.items[index].chars - text_chars(source->text));
}

static uint32_t byte_behind(const Source *source, uint32_t index)
{
    return byte_of(source, index) + source->found.tokens.items[index].size;
}

/* The innermost statement that has the token. */
static const Statement *statement_of(const Source *source, uint32_t token)
{
    const Statement *best = NULL;
    for (uint32_t i = 0; i < source->found.items.count; i++) {
        const Statement *statement = &source->found.items.items[i];
        if (statement->token <= token && token < statement->token_end) best = statement;
    }
    return best;
}

static bool has_any(const Source *source, const Statement *statement, const char *const *words,
                    size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (statement && statement_has(&source->found, statement, words[i])) return true;
    return false;
}

/* Is the token part of what the scenario asks for? With another node or time there it would ask for something else. */
static bool is_judging(const Source *source, uint32_t token)
{
    static const char *const words[] = {"expect", "invariant", "wait_until", "report", "owner"};
    for (uint32_t i = 0; i < source->found.items.count; i++) {
        const Statement *statement = &source->found.items.items[i];
        if (statement->token > token || token >= statement->token_end) continue;
        if (has_any(source, statement, words, ARRAY_LENGTH(words)) &&
            !token_is(&source->found.tokens, statement->token, "spawn"))
            return true;
    }
    return false;
}

/* --- the cluster --- */

typedef struct Shape {
    uint32_t opens, closes;                   /* tokens: { and } of cluster { } */
    uint32_t primaries, replicas;             /* numbers */
    uint32_t primaries_token, replicas_token; /* NO_TOKEN: not said */
    bool is_formed;
} Shape;

static uint32_t number_at(const Source *source, uint32_t index)
{
    return (uint32_t)strtoul(source->found.tokens.items[index].chars, NULL, 10);
}

/* Of a text with one cluster, whose numbers of nodes are written as numbers. */
static bool read_shape(const Source *source, Shape *shape)
{
    uint32_t count = source->found.tokens.count;
    *shape = (Shape){
        .opens = NO_TOKEN, .primaries = 3, .primaries_token = NO_TOKEN, .replicas_token = NO_TOKEN};
    for (uint32_t i = 0; i + 1 < count; i++) {
        if (!is(source, i, "cluster") || !is(source, i + 1, "{")) continue;
        if (shape->opens != NO_TOKEN) return false;
        shape->opens = i + 1;
    }
    if (shape->opens == NO_TOKEN) return false;
    uint32_t behind = tokens_pass_brackets(&source->found.tokens, shape->opens);
    shape->closes = token_before(&source->found.tokens, behind < count ? behind : count);
    for (uint32_t i = shape->opens; i + 2 < shape->closes + 1; i++) {
        if (!is(source, i + 1, "=")) continue;
        if (is(source, i, "nodes") || is(source, i, "like")) return false;
        if (is(source, i, "formed")) shape->is_formed = true;
        if (is(source, i, "primaries")) shape->primaries_token = i + 2;
        if (is(source, i, "replicas")) shape->replicas_token = i + 2;
    }
    if (shape->primaries_token != NO_TOKEN)
        shape->primaries = number_at(source, shape->primaries_token);
    if (shape->replicas_token != NO_TOKEN)
        shape->replicas = number_at(source, shape->replicas_token);
    return shape->primaries > 0 && shape->primaries <= 1000 && shape->replicas <= 20;
}

/* "formed = true" does what c:create() and the time after it do. */
void shrink_formed(const Text *text, ShrinkEdits *changes)
{
    Source source = open_source(text);
    Shape shape;
    if (read_shape(&source, &shape) && !shape.is_formed) {
        ShrinkEdit change = {.from = 0, .to = text->size};
        uint32_t at = byte_behind(&source, token_before(&source.found.tokens, shape.closes));
        uint32_t done = 0;
        for (uint32_t i = 0; i < source.found.items.count; i++) {
            const Statement *statement = &source.found.items.items[i];
            if (statement->from < done || !statement_has(&source.found, statement, "create"))
                continue;
            if (statement->inner_to > statement->inner_from) continue;
            if (done <= at && at < statement->from) {
                text_append_bytes(&change.put, text_chars(text) + done, at - done);
                text_append(&change.put, "%s formed = true",
                            is(&source, shape.opens + 1, "}") ? "" : ",");
                done = at;
            }
            text_append_bytes(&change.put, text_chars(text) + done, statement->from - done);
            done = statement->to + (text_chars(text)[statement->to] == '\n');
        }
        if (done > at) {
            text_append_bytes(&change.put, text_chars(text) + done, text->size - done);
            array_push(NULL, changes, change);
        } else text_deinit(&change.put);
    }
    statements_deinit(&source.found);
}

/* --- fewer nodes --- */

typedef struct Names {
    uint32_t numbers[NAMES_MAX]; /* n5: 5 */
    bool is_fixed[NAMES_MAX];    /* the scenario asks for this one */
    uint32_t count;
} Names;

/* The number of c.n5, or of find "n5"; 0: the token is no name of a node. */
static uint32_t node_at(const Source *source, uint32_t index)
{
    const Token *token = &source->found.tokens.items[index];
    const char *chars = token->chars + (token->kind == KIND_VALUE);
    bool is_member = token->kind == KIND_NAME && index > 0 && is(source, index - 1, ".");
    bool is_found = token->kind == KIND_VALUE && index > 0 && is(source, index - 1, "find");
    if ((!is_member && !is_found) || chars[0] != 'n' || !scan_is_in(chars[1], SCAN_DIGITS))
        return 0;
    return (uint32_t)strtoul(chars + 1, NULL, 10);
}

static bool collect_names(const Source *source, Names *names)
{
    names->count = 0;
    for (uint32_t i = 0; i < source->found.tokens.count; i++) {
        uint32_t number = node_at(source, i), k = 0;
        while (k < names->count && names->numbers[k] != number) k++;
        if (number == 0) continue;
        if (k == NAMES_MAX) return false;
        if (k == names->count) names->is_fixed[names->count++] = false;
        names->numbers[k] = number;
        names->is_fixed[k] |= is_judging(source, i);
    }
    return true;
}

static void append_number(const Source *source, uint32_t token, uint32_t number, uint32_t *done,
                          Text *out)
{
    text_append_bytes(out, text_chars(source->text) + *done, byte_of(source, token) - *done);
    text_append(out, "%u", number);
    *done = byte_behind(source, token);
}

static void write_fewer(const Source *source, const Shape *shape, const Shape *fewer,
                        const Names *names, const uint32_t *becomes, Text *out)
{
    uint32_t done = 0;
    for (uint32_t i = 0; i < source->found.tokens.count; i++) {
        if (i == shape->primaries_token) append_number(source, i, fewer->primaries, &done, out);
        if (i == shape->replicas_token) append_number(source, i, fewer->replicas, &done, out);
        uint32_t number = node_at(source, i), k = 0;
        if (number == 0) continue;
        while (names->numbers[k] != number) k++;
        bool quoted = source->found.tokens.items[i].kind == KIND_VALUE;
        text_append_bytes(out, text_chars(source->text) + done, byte_of(source, i) - done);
        text_append(out, quoted ? "\"n%u\"" : "n%u", becomes[k]);
        done = byte_behind(source, i);
    }
    text_append_bytes(out, text_chars(source->text) + done, source->text->size - done);
}

typedef struct Cast {
    const Source *source;
    const Shape *shape, *fewer;
    const Names *names;
    uint32_t becomes[NAMES_MAX];
    uint32_t made;
    ShrinkEdits *changes;
} Cast;

/* Primaries stay primaries, and replicas replicas; who is whose replica changes. */
static void give_parts(Cast *cast, uint32_t index)
{
    if (cast->made >= MAPS_MAX) return;
    if (index == cast->names->count) {
        ShrinkEdit change = {.from = 0, .to = cast->source->text->size};
        write_fewer(cast->source, cast->shape, cast->fewer, cast->names, cast->becomes,
                    &change.put);
        array_push(NULL, cast->changes, change);
        cast->made++;
        return;
    }
    const Shape *fewer = cast->fewer;
    bool is_primary = cast->names->numbers[index] <= cast->shape->primaries;
    uint32_t first = is_primary ? 1 : fewer->primaries + 1;
    uint32_t last = is_primary ? fewer->primaries : fewer->primaries * (fewer->replicas + 1);
    for (uint32_t node = first; node <= last; node++) {
        bool is_taken = false;
        for (uint32_t k = 0; k < index; k++) is_taken |= cast->becomes[k] == node;
        is_taken |= cast->names->is_fixed[index] && node != cast->names->numbers[index];
        cast->becomes[index] = node;
        if (!is_taken) give_parts(cast, index + 1);
    }
}

void shrink_nodes(const Text *text, ShrinkEdits *changes)
{
    Source source = open_source(text);
    Shape shape;
    Names names;
    if (read_shape(&source, &shape) && collect_names(&source, &names)) {
        uint32_t all = shape.primaries * (shape.replicas + 1);
        for (uint32_t count = 1; count < all; count++) {
            for (uint32_t primaries = 1; primaries <= count; primaries++) {
                Shape fewer = {.primaries = primaries, .replicas = count / primaries - 1};
                bool fits = count % primaries == 0 && primaries <= shape.primaries &&
                            fewer.replicas <= shape.replicas;
                bool is_said =
                    (primaries == shape.primaries || shape.primaries_token != NO_TOKEN) &&
                    (fewer.replicas == shape.replicas || shape.replicas_token != NO_TOKEN);
                Cast cast = {.source = &source,
                             .shape = &shape,
                             .fewer = &fewer,
                             .names = &names,
                             .changes = changes};
                if (fits && is_said) give_parts(&cast, 0);
            }
        }
    }
    statements_deinit(&source.found);
}

/* --- entries of tables --- */

static bool is_kept(const Source *source, const Shape *shape, uint32_t index)
{
    static const char *const words[] = {"primaries", "replicas", "formed", "node_timeout"};
    bool is_inside = shape->opens != NO_TOKEN && index > shape->opens && index < shape->closes;
    return is_inside && token_is_any(&source->found.tokens, index, words, ARRAY_LENGTH(words));
}

/* Of "{ a, b, c }" each entry with the comma that goes with it. A list of one becomes its entry. */
static void without_entries(const Source *source, const Shape *shape, uint32_t opens,
                            ShrinkEdits *changes)
{
    const Tokens *tokens = &source->found.tokens;
    uint32_t at = opens + 1, entries = 0;
    while (at < tokens->count && !is(source, at, "}")) {
        uint32_t first = at, named = is(source, at + 1, "=");
        uint32_t behind = tokens_pass_expression(tokens, named ? at + 2 : at);
        if (behind <= at || behind >= tokens->count) return;
        bool has_comma = is(source, behind, ","), is_alone = entries == 0 && !has_comma;
        ShrinkEdit change = {.from = byte_of(source, first),
                             .to = byte_behind(source, has_comma ? behind : behind - 1)};
        if (!has_comma && entries > 0)
            change.from = byte_of(source, first - 1); /* the comma before */
        if (is_alone && !named) {
            text_append_bytes(&change.put, text_chars(source->text) + change.from,
                              change.to - change.from);
            change.from = byte_of(source, opens);
            change.to = byte_behind(source, behind);
        }
        if (!is_kept(source, shape, first) && (!is_alone || !named))
            array_push(NULL, changes, change);
        entries++;
        at = has_comma ? behind + 1 : behind;
    }
}

void shrink_lists(const Text *text, ShrinkEdits *changes)
{
    Source source = open_source(text);
    Shape shape;
    read_shape(&source, &shape);
    for (uint32_t i = 0; i + 1 < source.found.tokens.count; i++)
        if (is(&source, i, "{")) without_entries(&source, &shape, i, changes);
    statements_deinit(&source.found);
}

/* --- one fault for two --- */

/* "cut(a, b" or "link(a, b": the tokens at which its sides begin and behind which they end. */
typedef struct Sides {
    uint32_t word, from[2], to[2];
} Sides;

static bool read_sides(const Source *source, const Statement *statement, Sides *sides)
{
    const Tokens *tokens = &source->found.tokens;
    if (statement->inner_to > statement->inner_from) return false;
    for (uint32_t i = statement->token; i + 1 < statement->token_end; i++) {
        if ((!is(source, i, "cut") && !is(source, i, "link")) || !is(source, i + 1, "(")) continue;
        sides->word = i;
        sides->from[0] = i + 2;
        sides->to[0] = tokens_pass_expression(tokens, sides->from[0]);
        if (!is(source, sides->to[0], ",")) return false;
        sides->from[1] = sides->to[0] + 1;
        sides->to[1] = tokens_pass_expression(tokens, sides->from[1]);
        return sides->to[1] < statement->token_end;
    }
    return false;
}

static bool names_node(const Source *source, const Sides *sides, uint32_t node)
{
    for (uint32_t i = sides->from[0]; i < sides->to[1]; i++)
        if (node_at(source, i) == node) return true;
    return false;
}

/* "{ c.n3, c.n5 }" of "c.n3" and 5; the word for the cluster is that before the first point. */
static void append_side(const Source *source, uint32_t from, uint32_t to, uint32_t more, Text *out)
{
    bool is_list = is(source, from, "{");
    const Token *word = &source->found.tokens.items[from + is_list];
    uint32_t begin = byte_of(source, from + is_list), end = byte_behind(source, to - 1 - is_list);
    if (more > 0) text_append(out, "{ ");
    else if (is_list) text_append(out, "{ ");
    text_append_bytes(out, text_chars(source->text) + begin, end - begin);
    if (more > 0) text_append(out, ", %.*s.n%u", (int)word->size, word->chars, more);
    if (more > 0 || is_list) text_append(out, " }");
}

/* The text with this cut, and without another statement. */
static void add_merged(const Source *source, const Statement *cut, const Sides *sides,
                       uint32_t side, uint32_t more, const Statement *other, ShrinkEdits *changes)
{
    ShrinkEdit whole = {.from = 0, .to = source->text->size},
               gone = {.from = other->from, .to = other->to};
    ShrinkEdit wider = {.from = byte_of(source, sides->word), .to = cut->to};
    Text after = {0};
    text_append(&wider.put, "cut(");
    append_side(source, sides->from[0], sides->to[0], side == 0 ? more : 0, &wider.put);
    text_append(&wider.put, ", ");
    append_side(source, sides->from[1], sides->to[1], side == 1 ? more : 0, &wider.put);
    text_append(&wider.put, ")");
    /* The later place first, so that the other one stays where it is. */
    bool is_cut_first = cut->from < other->from;
    shrink_apply(source->text, is_cut_first ? &gone : &wider, &after);
    shrink_apply(&after, is_cut_first ? &wider : &gone, &whole.put);
    array_push(NULL, changes, whole);
    text_deinit(&after);
    text_deinit(&wider.put);
}

static bool is_call(const Source *source, const Statement *statement)
{
    static const char *const others[] = {"wait",  "profile", "invariant", "expect",
                                         "local", "return",  "if",        "for"};
    const Tokens *tokens = &source->found.tokens;
    return statement->inner_to == statement->inner_from &&
           statement_has(&source->found, statement, "(") &&
           !token_is_any(tokens, statement->token, others, ARRAY_LENGTH(others));
}

void shrink_merged(const Text *text, ShrinkEdits *changes)
{
    Source source = open_source(text);
    Shape shape;
    Sides sides;
    uint32_t nodes = read_shape(&source, &shape) ? shape.primaries * (shape.replicas + 1) : 0;
    for (uint32_t i = 0; i < source.found.items.count && nodes <= NAMES_MAX; i++) {
        const Statement *cut = &source.found.items.items[i];
        if (!read_sides(&source, cut, &sides)) continue;
        for (uint32_t k = 0; k < source.found.items.count; k++) {
            const Statement *other = &source.found.items.items[k];
            if (k == i || other->block != cut->block || !is_call(&source, other)) continue;
            for (uint32_t node = 1; node <= nodes; node++) {
                if (names_node(&source, &sides, node)) continue;
                add_merged(&source, cut, &sides, 0, node, other, changes);
                add_merged(&source, cut, &sides, 1, node, other, changes);
            }
        }
    }
    statements_deinit(&source.found);
}

/* --- another time --- */

#define TIMES 16u /* that are tried for a wait */

/* The time of "wait "2s""; 0: the statement is none. */
static SimSpan wait_of(const Source *source, const Statement *statement)
{
    char word[40];
    SimSpan span;
    Error err;
    if (!is(source, statement->token, "wait") || statement->token_end != statement->token + 2)
        return 0;
    const Token *value = &source->found.tokens.items[statement->token + 1];
    if (value->size < 3 || value->size >= sizeof(word)) return 0;
    snprintf(word, sizeof(word), "%.*s", (int)value->size - 2, value->chars + 1);
    return text_parse_span(word, &span, &err) ? span : 0;
}

/* What only made two things happen at the same moment is not needed when these come at the right time. */
void shrink_shifted(const Text *text, ShrinkEdits *changes)
{
    Source source = open_source(text);
    SimSpan all = 0;
    for (uint32_t i = 0; i < source.found.items.count; i++)
        all += wait_of(&source, &source.found.items.items[i]);
    SimSpan step =
        all / TIMES > 500 * SIM_MS ? (all / TIMES / SIM_SEC + 1) * SIM_SEC : 500 * SIM_MS;
    for (uint32_t i = 0; i < source.found.items.count; i++) {
        const Statement *gone = &source.found.items.items[i];
        if (!is_call(&source, gone)) continue;
        for (uint32_t k = 0; k < source.found.items.count; k++) {
            const Statement *wait = &source.found.items.items[k];
            for (SimSpan time = step; wait_of(&source, wait) > 0 && time <= all; time += step) {
                ShrinkEdit whole = {.from = 0, .to = text->size},
                           without = {.from = gone->from, .to = gone->to};
                ShrinkEdit later = {.from = wait->from, .to = wait->to};
                Text after = {0};
                text_append(&later.put, "wait \"%llu.%llus\"", (unsigned long long)(time / SIM_SEC),
                            (unsigned long long)(time % SIM_SEC / (100 * SIM_MS)));
                bool is_first = wait->from <
                                gone->from; /* the later place first, so that the other one stays */
                shrink_apply(text, is_first ? &without : &later, &after);
                shrink_apply(&after, is_first ? &later : &without, &whole.put);
                array_push(NULL, changes, whole);
                text_deinit(&after);
                text_deinit(&later.put);
            }
        }
    }
    statements_deinit(&source.found);
}

/* --- times and numbers --- */

static void add_value(const Source *source, uint32_t token, const char *value, ShrinkEdits *changes)
{
    ShrinkEdit change = {.from = byte_of(source, token), .to = byte_behind(source, token)};
    text_append(&change.put, "%s", value);
    array_push(NULL, changes, change);
}

/* Shorter round times; if none will do, the time itself with fewer digits. */
static void shorter_times(const Source *source, uint32_t token, ShrinkEdits *changes)
{
    static const char *const round[] = {"0s",  "1ms", "10ms", "100ms", "500ms", "1s",
                                        "2s",  "3s",  "5s",   "8s",    "10s",   "15s",
                                        "20s", "30s", "60s",  "120s"};
    static const SimSpan units[] = {SIM_SEC, 100 * SIM_MS, 10 * SIM_MS, SIM_MS};
    const Token *own = &source->found.tokens.items[token];
    char word[40];
    SimSpan span, other;
    Error err;
    if (own->size < 3 || own->size >= sizeof(word)) return;
    snprintf(word, sizeof(word), "%.*s", (int)own->size - 2, own->chars + 1);
    if (!text_parse_span(word, &span, &err)) return;
    for (size_t i = 0; i < ARRAY_LENGTH(round); i++) {
        snprintf(word, sizeof(word), "\"%s\"", round[i]);
        if (text_parse_span(round[i], &other, &err) && other < span)
            add_value(source, token, word, changes);
    }
    for (size_t i = 0; i < ARRAY_LENGTH(units); i++) {
        for (SimSpan more = 0; more < 2; more++) {
            SimSpan ms = (span / units[i] + more) * (units[i] / SIM_MS);
            snprintf(word, sizeof(word), ms % 1000 ? "\"%llu.%03llus\"" : "\"%llus\"",
                     (unsigned long long)(ms / 1000), (unsigned long long)(ms % 1000));
            char *end = strchr(word, 's');
            while (ms % 1000 && end[-1] == '0') memmove(end - 1, end, 3), end--;
            if (strlen(word) < own->size) add_value(source, token, word, changes);
        }
    }
}

static void smaller_numbers(const Source *source, uint32_t token, ShrinkEdits *changes)
{
    static const uint32_t round[] = {1, 2, 5, 10, 20, 50, 100, 1000};
    const Token *own = &source->found.tokens.items[token];
    for (uint32_t i = 0; i < own->size; i++)
        if (own->chars[i] < '0' || own->chars[i] > '9') return;
    for (size_t i = 0; i < ARRAY_LENGTH(round); i++) {
        char word[16];
        snprintf(word, sizeof(word), "%u", round[i]);
        if (round[i] < number_at(source, token)) add_value(source, token, word, changes);
    }
}

/* Returns whether the token is in the arguments of a call. If the statement keeps the result, only a named option
 * counts, because `local limit = duration("8s")` may be what an expectation compares with. */
static bool is_argument(const Source *source, const Statement *statement, uint32_t token)
{
    const Tokens *tokens = &source->found.tokens;
    bool assigns = is(source, statement->token, "local") || is(source, statement->token + 1, "=");
    if (statement->inner_to > statement->inner_from || (assigns && !is(source, token - 1, "=")))
        return false;
    for (uint32_t i = statement->token + 1; i < token; i++)
        if ((is(source, i, "(") || is(source, i, "{")) && tokens->items[i - 1].kind == KIND_NAME &&
            tokens_pass_brackets(tokens, i) > token)
            return true;
    return false;
}

void shrink_values(const Text *text, ShrinkEdits *changes)
{
    Source source = open_source(text);
    Shape shape;
    read_shape(&source, &shape);
    for (uint32_t i = 0; i < source.found.tokens.count; i++) {
        const Token *token = &source.found.tokens.items[i];
        if (token->kind != KIND_VALUE || node_at(&source, i) > 0) continue;
        if (shape.opens != NO_TOKEN && i > shape.opens && i < shape.closes) continue;
        const Statement *statement = statement_of(&source, i);
        if (!statement || is_judging(&source, i)) continue;
        if (!is(&source, statement->token, "wait") && !is_argument(&source, statement, i)) continue;
        if (token->chars[0] == '"' || token->chars[0] == '\'') shorter_times(&source, i, changes);
        else smaller_numbers(&source, i, changes);
    }
    statements_deinit(&source.found);
}
