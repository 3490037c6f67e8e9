/* redis_parser.c -- scripts are written in Lua 5.1, and Lua 5.4 runs them: this parser knows the
 * grammar of 5.1, refuses what 5.1 refuses in its words, and changes what means something else.
 *
 *   5        becomes 5e0: numbers are doubles, so that nothing wraps beyond 2^63. An index in
 *            brackets stays whole.
 *   a .. b   becomes a call of REDIS_JOIN (redis_operators.c), which writes 5.0 as "5". It is told
 *            what the parts are called, for its errors.
 *   a % b    becomes such a call, too.
 *   '\.'     becomes '.' (redis_lexer.c).
 *
 * Lines stay where they are. The script becomes a function inside a chunk that is given REDIS_JOIN.
 * That also keeps what the operands of arithmetic are called, by line: 5.4 cannot say it of texts. */
#include "lua/eval/redis.h"
#include "lua/eval/redis_lexer.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KNOW_JOIN  " while false do " REDIS_JOIN "() end " /* it becomes an upvalue */
#define LEVELS_MAX 195 /* nested statements and expressions; 5.1 has 200, some of them in use */
#define LOCALS_MAX 200

typedef enum ExprKind { EXPR_VALUE, EXPR_TEXT, EXPR_VARIABLE, EXPR_CALL } ExprKind;

typedef struct Expr {
    ExprKind kind;
    char name[80]; /* "local 'x'"; empty: it has none */
} Expr;

typedef struct Variable {
    Slice name;
    int function;
} Variable;

typedef struct FunctionNotes { /* of the function that is read */
    int loops;                 /* around this place */
    bool has_dots, uses_dots, uses_arg, has_operands;
} FunctionNotes;

typedef struct Parser {
    Lexer lexer;
    ARRAY_OF(Variable) variables; /* the locals one can see here */
    int function;                 /* how deep in functions */
    FunctionNotes here;
    int levels;
    Text operands; /* of the chunk: "line operator left|right\n" */
} Parser;

static Expr parse_expr(Parser *parser);
static void parse_block(Parser *parser);
static void parse_body(Parser *parser, bool is_method, int line);

/* --- helpers --- */

static int now(const Parser *parser)
{
    return parser->lexer.now.kind;
}

static void next(Parser *parser)
{
    lexer_next(&parser->lexer);
}

static bool take(Parser *parser, int kind)
{
    if (now(parser) != kind) return false;
    next(parser);
    return true;
}

static void need(Parser *parser, int kind)
{
    if (!take(parser, kind)) lexer_expected(&parser->lexer, kind);
}

/* What closes `opener` of `line`. */
static void need_end(Parser *parser, int kind, int opener, int line)
{
    char what[80], one[2], other[2];
    if (take(parser, kind)) return;
    if (line == parser->lexer.line) {
        lexer_expected(&parser->lexer, kind);
        return;
    }
    snprintf(what, sizeof(what), "'%s' expected (to close '%s' at line %d)",
             lexer_name_of(kind, one), lexer_name_of(opener, other), line);
    lexer_fail(&parser->lexer, what);
}

static Slice need_name(Parser *parser)
{
    Slice name = lexer_text(&parser->lexer, parser->lexer.now);
    if (now(parser) != TOKEN_NAME) {
        lexer_expected(&parser->lexer, TOKEN_NAME);
        return (Slice){"", 0};
    }
    next(parser);
    return name;
}

/* 5.4 has reserved `goto` and gives _ENV a meaning. */
static bool is_taken(Slice name)
{
    return slice_equal(name, slice_of("goto")) || slice_equal(name, slice_of("_ENV"));
}

/* Of a local, argument or method; one that is taken gets another name. */
static Slice need_new_name(Parser *parser)
{
    Slice name = need_name(parser);
    if (is_taken(name)) lexer_edit(&parser->lexer, EDIT_CLOSE, parser->lexer.last.end, 0, "_");
    return name;
}

/* The name of a field: t.goto becomes t["goto"]. */
static Slice need_key(Parser *parser)
{
    Slice name = need_name(parser);
    Token token = parser->lexer.last;
    if (slice_equal(name, slice_of("goto"))) {
        lexer_edit(&parser->lexer, EDIT_REPLACE, token.start, token.end - token.start,
                   "[\"goto\"]");
    }
    return name;
}

static void enter(Parser *parser)
{
    if (++parser->levels > LEVELS_MAX)
        lexer_stop(&parser->lexer, "chunk has too many syntax levels");
}

static void leave(Parser *parser)
{
    parser->levels--;
}

/* --- variables --- */

static void declare(Parser *parser, Slice name)
{
    Variable variable = {name, parser->function};
    array_push(parser->lexer.mem, &parser->variables, variable);
}

static void set_name(Expr *expr, const char *kind, Slice name)
{
    bool fits = name.size < sizeof(expr->name) - 12;
    snprintf(expr->name, sizeof(expr->name), "%s '%.*s'", kind, fits ? (int)name.size : 1,
             fits ? name.chars : "?");
}

static Expr parse_variable(Parser *parser)
{
    Expr expr = {.kind = EXPR_VARIABLE};
    Slice name = need_name(parser);
    const char *kind = "global";
    parser->here.uses_arg |= slice_equal(name, slice_of("arg"));
    for (uint32_t i = parser->variables.count; i-- > 0;) {
        const Variable *variable = &parser->variables.items[i];
        if (!slice_equal(variable->name, name)) continue;
        kind = variable->function == parser->function ? "local" : "upvalue";
        break;
    }
    if (is_taken(name) && *kind != 'g') {
        lexer_edit(&parser->lexer, EDIT_CLOSE, parser->lexer.last.end, 0, "_");
    } else if (is_taken(name)) {
        lexer_edit(&parser->lexer, EDIT_OPEN, parser->lexer.last.start, 0, "_ENV[\"");
        lexer_edit(&parser->lexer, EDIT_CLOSE, parser->lexer.last.end, 0, "\"]");
    }
    set_name(&expr, kind, name);
    return expr;
}

/* --- expressions --- */

/* A number as a double that 5.4 reads as the same one. */
static void parse_number(Parser *parser)
{
    char digits[64], copy[400], *end;
    Token token = parser->lexer.now;
    Slice text = lexer_text(&parser->lexer, token);
    uint32_t size = text.size < sizeof(copy) - 1 ? text.size : (uint32_t)sizeof(copy) - 1;
    memcpy(copy, text.chars, size);
    copy[size] = '\0';
    double number = strtod(copy, &end);
    if (*end != '\0') {
        lexer_fail(&parser->lexer, "malformed number");
        return;
    }
    bool is_index = parser->lexer.last.kind == '[' && lexer_peek(&parser->lexer) == ']' &&
                    number == floor(number) && number < 1e15;
    if (isinf(number)) snprintf(digits, sizeof(digits), "1e999");
    else snprintf(digits, sizeof(digits), "%.17g", number);
    if (!is_index && !strchr(digits, 'e')) snprintf(digits, sizeof(digits), "%.17ge0", number);
    lexer_edit(&parser->lexer, EDIT_REPLACE, token.start, token.end - token.start, digits);
    next(parser);
}

static void parse_list(Parser *parser)
{
    do parse_expr(parser);
    while (take(parser, ','));
}

/* {1, x = 2, [3] = 4; 5} */
static void parse_table(Parser *parser)
{
    int line = parser->lexer.line;
    need(parser, '{');
    while (now(parser) != '}') {
        if (now(parser) == TOKEN_NAME && lexer_peek(&parser->lexer) == '=') {
            need_key(parser);
            next(parser);
        } else if (take(parser, '[')) {
            parse_expr(parser);
            need(parser, ']');
            need(parser, '=');
        }
        parse_expr(parser);
        if (!take(parser, ',') && !take(parser, ';')) break;
    }
    need_end(parser, '}', '{', line);
}

static void parse_arguments(Parser *parser)
{
    int line = parser->lexer.line;
    if (now(parser) == TOKEN_STRING) {
        next(parser);
    } else if (now(parser) == '{') {
        parse_table(parser);
    } else if (now(parser) == '(') {
        if (line != parser->lexer.last_line)
            lexer_fail(&parser->lexer, "ambiguous syntax (function call x new line)");
        next(parser);
        if (take(parser, ')')) return;
        parse_list(parser);
        need_end(parser, ')', '(', line);
    } else {
        lexer_fail(&parser->lexer, "function arguments expected");
    }
}

static Expr parse_index(Parser *parser)
{
    Expr expr = {.kind = EXPR_VARIABLE};
    next(parser);
    Token first = parser->lexer.now;
    parse_expr(parser);
    Slice text = lexer_text(&parser->lexer, first);
    bool is_text = first.kind == TOKEN_STRING && parser->lexer.last.start == first.start &&
                   !memchr(text.chars, '\\', text.size) && text.chars[0] != '[';
    set_name(&expr, "field", is_text ? (Slice){text.chars + 1, text.size - 2} : slice_of("?"));
    need(parser, ']');
    return expr;
}

static Expr parse_prefix(Parser *parser)
{
    if (now(parser) == TOKEN_NAME) return parse_variable(parser);
    if (now(parser) != '(') {
        lexer_fail(&parser->lexer, "unexpected symbol");
        return (Expr){.kind = EXPR_VALUE};
    }
    int line = parser->lexer.line;
    next(parser);
    Expr expr = parse_expr(parser);
    need_end(parser, ')', '(', line);
    expr.kind = EXPR_VALUE; /* one value, to which nothing can be assigned */
    return expr;
}

/* Names, fields and calls. */
static Expr parse_primary(Parser *parser)
{
    Expr expr = parse_prefix(parser);
    for (;;) {
        switch (now(parser)) {
        case '.':
            if (lexer_peek(&parser->lexer) == TOKEN_NAME &&
                slice_equal(lexer_text(&parser->lexer, parser->lexer.ahead), slice_of("goto")))
                lexer_edit(&parser->lexer, EDIT_REPLACE, parser->lexer.now.start, 1, "");
            next(parser);
            expr = (Expr){.kind = EXPR_VARIABLE};
            set_name(&expr, "field", need_key(parser));
            break;
        case '[': expr = parse_index(parser); break;
        case ':':
            next(parser);
            need_new_name(parser);
            parse_arguments(parser);
            expr = (Expr){.kind = EXPR_CALL};
            break;
        case '(':
        case '{':
        case TOKEN_STRING:
            parse_arguments(parser);
            expr = (Expr){.kind = EXPR_CALL};
            break;
        default: return expr;
        }
    }
}

static Expr parse_simple(Parser *parser)
{
    int line = parser->lexer.line;
    switch (now(parser)) {
    case TOKEN_NUMBER: parse_number(parser); break;
    case TOKEN_STRING: next(parser); return (Expr){.kind = EXPR_TEXT};
    case TOKEN_NIL:
    case TOKEN_TRUE:
    case TOKEN_FALSE: next(parser); break;
    case TOKEN_DOTS:
        if (!parser->here.has_dots)
            lexer_fail(&parser->lexer, "cannot use '...' outside a vararg function");
        parser->here.uses_dots = true;
        next(parser);
        return (Expr){.kind = EXPR_CALL}; /* as many values */
    case '{': parse_table(parser); break;
    case TOKEN_FUNCTION:
        next(parser);
        parse_body(parser, false, line);
        break;
    default: return parse_primary(parser);
    }
    return (Expr){.kind = EXPR_VALUE};
}

/* How strongly an operator binds what is left and right of it; 0: it is none. */
static int binding(int kind, int *right)
{
    int left;
    switch (kind) {
    case '+':
    case '-': left = *right = 6; break;
    case '*':
    case '/':
    case '%': left = *right = 7; break;
    case '^': left = 10, *right = 9; break;
    case TOKEN_CONCAT: left = 5, *right = 4; break;
    case '<':
    case '>':
    case TOKEN_EQUAL:
    case TOKEN_UNEQUAL:
    case TOKEN_LESS_EQUAL:
    case TOKEN_GREATER_EQUAL: left = *right = 3; break;
    case TOKEN_AND: left = *right = 2; break;
    case TOKEN_OR: left = *right = 1; break;
    default: left = *right = 0;
    }
    return left;
}

static Expr parse_operation(Parser *parser, int limit);

/* One part of a chain of ".."; of a call only the first value counts. */
static void end_part(Parser *parser, uint32_t start, const Expr *part, Text *names)
{
    text_append(names, "%s|", part->name);
    if (part->kind != EXPR_CALL) return;
    lexer_edit(&parser->lexer, EDIT_OPEN, start, 0, "(");
    lexer_edit(&parser->lexer, EDIT_CLOSE, parser->lexer.last.end, 0, ")");
}

/* The current token is the first ".." of a chain whose first part began at `start`. */
static void parse_chain(Parser *parser, uint32_t start, const Expr *first)
{
    Text names = {.mem = parser->lexer.mem};
    int levels = parser->levels;
    text_append(&names, " " REDIS_JOIN "(\"");
    end_part(parser, start, first, &names);
    while (now(parser) == TOKEN_CONCAT) {
        lexer_edit(&parser->lexer, EDIT_REPLACE, parser->lexer.now.start, 2, ",");
        next(parser);
        uint32_t at = parser->lexer.now.start;
        enter(parser);
        Expr part = parse_operation(parser, 5);
        end_part(parser, at, &part, &names);
    }
    text_append(&names, "\",");
    lexer_edit(&parser->lexer, EDIT_OPEN, start, 0, text_chars(&names));
    lexer_edit(&parser->lexer, EDIT_CLOSE, parser->lexer.last.end, 0, ")");
    text_deinit(&names);
    parser->levels = levels;
}

/* The current token is "%", whose left side began at `start`. */
static void parse_remainder(Parser *parser, uint32_t start, const Expr *left)
{
    char call[200];
    lexer_edit(&parser->lexer, EDIT_REPLACE, parser->lexer.now.start, 1, ",");
    next(parser);
    Expr right = parse_operation(parser, 7);
    snprintf(call, sizeof(call), " " REDIS_JOIN "(\"%%%s|%s|\",", left->name, right.name);
    lexer_edit(&parser->lexer, EDIT_OPEN, start, 0, call);
    lexer_edit(&parser->lexer, EDIT_CLOSE, parser->lexer.last.end, 0, ")");
}

static void note_operands(Parser *parser, int line, int kind, const Expr *left, const Expr *right)
{
    if (kind > 255 || !strchr("+-*/^", kind) || (!*left->name && !*right->name)) return;
    text_append(&parser->operands, "%d%c%s|%s|\n", line, kind, left->name, right->name);
    parser->here.has_operands = true;
}

/* An operand, and operators that bind more strongly than `limit` with theirs. */
static Expr parse_operation(Parser *parser, int limit)
{
    uint32_t start = parser->lexer.now.start;
    int kind = now(parser), left, right;
    Expr expr = {.kind = EXPR_VALUE};
    enter(parser);
    if (kind == TOKEN_NOT || kind == '-' || kind == '#') {
        int line = parser->lexer.line;
        next(parser);
        Expr operand = parse_operation(parser, 8);
        if (kind == '-') note_operands(parser, line, kind, &operand, &operand);
    } else {
        expr = parse_simple(parser);
    }
    while ((left = binding(now(parser), &right)) > limit) {
        if (now(parser) == TOKEN_CONCAT) {
            parse_chain(parser, start, &expr);
        } else if (now(parser) == '%') {
            parse_remainder(parser, start, &expr);
        } else {
            int line = parser->lexer.line, sign = now(parser);
            next(parser);
            Expr other = parse_operation(parser, right);
            note_operands(parser, line, sign, &expr, &other);
        }
        expr = (Expr){.kind = EXPR_VALUE};
    }
    leave(parser);
    return expr;
}

static Expr parse_expr(Parser *parser)
{
    return parse_operation(parser, 0);
}

/* --- statements --- */

static bool ends_block(int kind)
{
    return kind == TOKEN_ELSE || kind == TOKEN_ELSEIF || kind == TOKEN_END || kind == TOKEN_UNTIL ||
           kind == TOKEN_END_OF_SOURCE;
}

/* A block whose locals end with it. */
static void parse_scope(Parser *parser)
{
    uint32_t count = parser->variables.count;
    parse_block(parser);
    parser->variables.count = count;
}

static void parse_loop_body(Parser *parser)
{
    parser->here.loops++;
    parse_scope(parser);
    parser->here.loops--;
}

/* "(a, b, ...) block end", after `function` and its name. */
static void parse_body(Parser *parser, bool is_method, int line)
{
    uint32_t count = parser->variables.count;
    FunctionNotes outer = parser->here;
    parser->function++;
    parser->here = (FunctionNotes){0};
    if (is_method) declare(parser, slice_of("self"));
    need(parser, '(');
    while (now(parser) != ')' && !parser->here.has_dots) {
        if (take(parser, TOKEN_DOTS)) parser->here.has_dots = true;
        else if (now(parser) == TOKEN_NAME) declare(parser, need_new_name(parser));
        else lexer_fail(&parser->lexer, "<name> or '...' expected");
        if (!take(parser, ',')) break;
        if (now(parser) == ')') lexer_fail(&parser->lexer, "<name> or '...' expected");
    }
    uint32_t start = parser->lexer.now.end;
    need(parser, ')');
    if (parser->here.has_dots) declare(parser, slice_of("arg"));
    parse_block(parser);
    need_end(parser, TOKEN_END, TOKEN_FUNCTION, line);
    if (parser->here.has_dots && parser->here.uses_arg && !parser->here.uses_dots)
        lexer_edit(&parser->lexer, EDIT_CLOSE, start, 0, " local arg={n=select('#',...),...} ");
    if (parser->here.has_operands) lexer_edit(&parser->lexer, EDIT_CLOSE, start, 0, KNOW_JOIN);
    parser->function--;
    outer.uses_arg |= parser->here.uses_arg; /* it may mean the outer one's */
    parser->here = outer;
    parser->variables.count = count;
}

static void parse_if(Parser *parser, int line)
{
    do {
        next(parser); /* if, elseif */
        parse_expr(parser);
        need(parser, TOKEN_THEN);
        parse_scope(parser);
    } while (now(parser) == TOKEN_ELSEIF);
    if (take(parser, TOKEN_ELSE)) parse_scope(parser);
    need_end(parser, TOKEN_END, TOKEN_IF, line);
}

static void parse_for(Parser *parser, int line)
{
    uint32_t count = parser->variables.count;
    next(parser);
    Slice name = need_new_name(parser);
    if (take(parser, '=')) {
        parse_expr(parser);
        need(parser, ',');
        parse_expr(parser);
        if (take(parser, ',')) parse_expr(parser);
        declare(parser, name);
    } else if (now(parser) == ',' || now(parser) == TOKEN_IN) {
        Slice names[LOCALS_MAX];
        uint32_t more = 0;
        while (take(parser, ',')) {
            Slice other = need_new_name(parser);
            if (more < LOCALS_MAX) names[more++] = other;
        }
        need(parser, TOKEN_IN);
        parse_list(parser);
        declare(parser, name);
        for (uint32_t i = 0; i < more; i++) declare(parser, names[i]);
    } else {
        lexer_fail(&parser->lexer, "'=' or 'in' expected");
    }
    need(parser, TOKEN_DO);
    parse_loop_body(parser);
    need_end(parser, TOKEN_END, TOKEN_FOR, line);
    parser->variables.count = count;
}

/* The locals can be seen in the condition. */
static void parse_repeat(Parser *parser, int line)
{
    uint32_t count = parser->variables.count;
    next(parser);
    parser->here.loops++;
    parse_block(parser);
    parser->here.loops--;
    need_end(parser, TOKEN_UNTIL, TOKEN_REPEAT, line);
    parse_expr(parser);
    parser->variables.count = count;
}

static void parse_function(Parser *parser, int line)
{
    bool is_method = false;
    next(parser);
    parse_variable(parser);
    while (!is_method && (now(parser) == '.' || now(parser) == ':')) {
        is_method = now(parser) == ':';
        next(parser);
        need_name(parser);
    }
    parse_body(parser, is_method, line);
}

static void parse_local(Parser *parser)
{
    int line = parser->lexer.line;
    Slice names[LOCALS_MAX];
    uint32_t count = 0;
    next(parser);
    if (take(parser, TOKEN_FUNCTION)) {
        declare(parser, need_new_name(parser));
        parse_body(parser, false, line);
        return;
    }
    do {
        Slice name = need_new_name(parser);
        if (count < LOCALS_MAX) names[count++] = name;
    } while (take(parser, ','));
    if (take(parser, '=')) parse_list(parser);
    for (uint32_t i = 0; i < count; i++) declare(parser, names[i]);
}

/* A call, or "a, b = 1, 2". */
static void parse_assignment(Parser *parser)
{
    Expr expr = parse_primary(parser);
    if (expr.kind == EXPR_CALL) return;
    for (;;) {
        if (expr.kind != EXPR_VARIABLE) {
            lexer_fail(&parser->lexer, "syntax error");
            return;
        }
        if (!take(parser, ',')) break;
        expr = parse_primary(parser);
    }
    need(parser, '=');
    parse_list(parser);
}

/* True when nothing may follow it in its block. */
static bool parse_statement(Parser *parser)
{
    int line = parser->lexer.line;
    switch (now(parser)) {
    case TOKEN_IF: parse_if(parser, line); return false;
    case TOKEN_WHILE:
        next(parser);
        parse_expr(parser);
        need(parser, TOKEN_DO);
        parse_loop_body(parser);
        need_end(parser, TOKEN_END, TOKEN_WHILE, line);
        return false;
    case TOKEN_DO:
        next(parser);
        parse_scope(parser);
        need_end(parser, TOKEN_END, TOKEN_DO, line);
        return false;
    case TOKEN_FOR: parse_for(parser, line); return false;
    case TOKEN_REPEAT: parse_repeat(parser, line); return false;
    case TOKEN_FUNCTION: parse_function(parser, line); return false;
    case TOKEN_LOCAL: parse_local(parser); return false;
    case TOKEN_RETURN:
        next(parser);
        if (!ends_block(now(parser)) && now(parser) != ';') parse_list(parser);
        return true;
    case TOKEN_BREAK:
        next(parser);
        if (parser->here.loops == 0) lexer_fail(&parser->lexer, "no loop to break");
        return true;
    default: parse_assignment(parser); return false;
    }
}

static void parse_block(Parser *parser)
{
    bool is_last = false;
    enter(parser);
    while (!is_last && !ends_block(now(parser))) {
        enter(parser);
        is_last = parse_statement(parser);
        leave(parser);
        take(parser, ';');
    }
    leave(parser);
}

/* --- compiling --- */

/* The message with the name of the chunk as Lua writes it. */
static void push_message(lua_State *L, const char *name, const Parser *parser)
{
    luaL_loadbufferx(L, ")", 1, name, "t");
    const char *text = lua_tostring(L, -1), *end = strstr(text, ":1: unexpected symbol");
    lua_pushlstring(L, text, end ? (size_t)(end - text) : 0);
    lua_pushfstring(L, "%s:%d: %s", lua_tostring(L, -1), parser->lexer.error_line,
                    text_chars(&parser->lexer.error));
    lua_replace(L, -3);
    lua_pop(L, 1);
}

static int load_translated(lua_State *L, const Text *source, const Text *operands, const char *name)
{
    int status = luaL_loadbufferx(L, text_chars(source), source->size, name, "t");
    if (status != LUA_OK) return status;
    redis_push_environment(L);
    lua_setupvalue(L, -2, 1); /* _ENV */
    lua_pushlstring(L, text_chars(operands), operands->size);
    redis_push_join(L);
    return lua_pcall(L, 1, 1, 0);
}

int redis_compile(lua_State *L, Slice source, const char *name)
{
    Mem *mem = redis_state(L)->mem;
    Parser parser = {.here.has_dots = true, .operands.mem = mem};
    Text out = {.mem = mem};
    bool was_inside = redis_state(L)->is_inside;
    redis_state(L)->is_inside = false; /* what follows must not jump */
    lexer_init(&parser.lexer, source, mem);
    parse_block(&parser);
    if (now(&parser) != TOKEN_END_OF_SOURCE) lexer_expected(&parser.lexer, TOKEN_END_OF_SOURCE);
    int status = LUA_ERRSYNTAX;
    if (parser.lexer.error.size > 0) {
        push_message(L, name, &parser);
    } else {
        text_append(&out, "local " REDIS_JOIN "=... return function(...) %s",
                    parser.here.has_operands ? KNOW_JOIN : "");
        lexer_result(&parser.lexer, &out);
        text_append(&out, "\nend");
        redis_state(L)->is_inside = true;
        status = load_translated(L, &out, &parser.operands, name);
    }
    redis_state(L)->is_inside = was_inside;
    text_deinit(&out);
    text_deinit(&parser.operands);
    array_deinit(mem, &parser.variables);
    lexer_deinit(&parser.lexer);
    return status;
}
