/* regex.c -- This file compiles a regular expression into a small program, and runs that on a text (regex.h). */
#include "lua/stdlib/regex.h"

#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/base/text/scan.h"

#include <ctype.h>
#include <string.h>

#define DEPTH_MAX 32
#define UNBOUNDED (-1)

enum { OP_BYTE, OP_FORK, OP_JUMP, OP_ASSERT, OP_MATCH };
/* The zero-width assertions for grep -w. Other assertions are identified by their character: ^ $ < > b B. */
enum { NO_WORD_BEFORE = 1, NO_WORD_AFTER };

typedef struct Parser {
    Regex *regex;
    RegexOptions options;
    const char *at, *end;
    const char *problem;
} Parser;

static int is_word(int byte)
{
    return isalnum(byte) || byte == '_';
}

/* --- the program --- */

static void insert(Parser *parser, int at, RegexInstruction instruction)
{
    Regex *regex = parser->regex;
    if (regex->count == REGEX_PROGRAM_MAX) parser->problem = "it is too long";
    if (parser->problem) return;
    memmove(&regex->program[at + 1], &regex->program[at],
            (size_t)(regex->count - at) * sizeof(instruction));
    regex->program[at] = instruction;
    regex->count++;
}

static void append(Parser *parser, int op, int argument)
{
    insert(parser, parser->regex->count, (RegexInstruction){.op = op, .argument = argument});
}

static void append_set(Parser *parser, RegexInstruction set, bool is_negated)
{
    for (uint32_t lower = 'a'; parser->options.ignores_case && lower <= 'z'; lower++) {
        uint32_t upper = lower - 'a' + 'A';
        if (bitset_has(set.bytes, lower)) bitset_add(set.bytes, upper);
        if (bitset_has(set.bytes, upper)) bitset_add(set.bytes, lower);
    }
    for (size_t i = 0; is_negated && i < ARRAY_LENGTH(set.bytes); i++) set.bytes[i] = ~set.bytes[i];
    insert(parser, parser->regex->count, set);
}

/* Rewrites the program from instruction `first` to its end, so that this part matches `least` to `most` times. */
static void repeat(Parser *parser, int first, int least, int most)
{
    Regex *regex = parser->regex;
    int size = regex->count - first, copies = most == UNBOUNDED ? least + 1 : most;
    for (int copy = 0; copy < copies && !parser->problem; copy++) {
        if (copy >= least) append(parser, OP_FORK, size + (most == UNBOUNDED ? 2 : 1));
        for (int i = 0; i < size; i++) insert(parser, regex->count, regex->program[first + i]);
    }
    if (most == UNBOUNDED) append(parser, OP_JUMP, -size - 1);
    regex->count -= size;
    memmove(&regex->program[first], &regex->program[first + size],
            (size_t)(regex->count - first) * sizeof(RegexInstruction));
}

/* --- parsing --- */

static bool take(Parser *parser, const char *text)
{
    size_t size = strlen(text);
    if ((size_t)(parser->end - parser->at) < size || memcmp(parser->at, text, size) != 0)
        return false;
    parser->at += size;
    return true;
}

/* Consumes an operator such as ( or +, which needs a backslash in a basic expression. */
static bool take_operator(Parser *parser, char sign)
{
    const char text[] = {'\\', sign, '\0'};
    return !parser->options.is_fixed && take(parser, parser->options.is_extended ? text + 1 : text);
}

static bool ends_branch(Parser ahead)
{
    return ahead.at == ahead.end || take(&ahead, "\n") || take_operator(&ahead, '|') ||
           take_operator(&ahead, ')');
}

static void add_class(RegexInstruction *set, int (*has)(int))
{
    for (uint32_t byte = 0; byte < 128; byte++)
        if (has((int)byte)) bitset_add(set->bytes, byte);
}

static bool take_class(Parser *parser, RegexInstruction *set)
{
    static const struct {
        const char *name;
        int (*has)(int);
    } classes[] = {{"[:alnum:]", isalnum}, {"[:alpha:]", isalpha}, {"[:blank:]", isblank},
                   {"[:cntrl:]", iscntrl}, {"[:digit:]", isdigit}, {"[:graph:]", isgraph},
                   {"[:lower:]", islower}, {"[:print:]", isprint}, {"[:punct:]", ispunct},
                   {"[:space:]", isspace}, {"[:upper:]", isupper}, {"[:xdigit:]", isxdigit}};
    for (size_t i = 0; i < ARRAY_LENGTH(classes); i++) {
        if (!take(parser, classes[i].name)) continue;
        add_class(set, classes[i].has);
        return true;
    }
    return false;
}

static void parse_bracket(Parser *parser)
{
    RegexInstruction set = {.op = OP_BYTE};
    bool is_negated = take(parser, "^");
    do {
        if (parser->at == parser->end) {
            parser->problem = "a [ is not closed";
            return;
        }
        if (take_class(parser, &set)) continue;
        uint32_t low = (uint8_t)*parser->at++, high = low;
        if (parser->end - parser->at >= 2 && parser->at[1] != ']' && take(parser, "-"))
            high = (uint8_t)*parser->at++;
        if (high < low) parser->problem = "a range ends before its start";
        for (; low <= high; low++) bitset_add(set.bytes, low);
    } while (!take(parser, "]"));
    append_set(parser, set, is_negated);
}

static void parse_literal(Parser *parser)
{
    RegexInstruction set = {.op = OP_BYTE};
    bitset_add(set.bytes, (uint8_t)*parser->at++);
    append_set(parser, set, false);
}

static void parse_escape(Parser *parser)
{
    if (parser->at == parser->end) {
        parser->problem = "it ends with a backslash";
        return;
    }
    int sign = (uint8_t)*parser->at;
    if (sign >= '1' && sign <= '9') {
        parser->problem = "back-references are not supported";
    } else if (take(parser, "<") || take(parser, ">") || take(parser, "b") || take(parser, "B")) {
        append(parser, OP_ASSERT, sign);
    } else if (take(parser, "w") || take(parser, "W") || take(parser, "s") || take(parser, "S")) {
        RegexInstruction set = {.op = OP_BYTE};
        add_class(&set, sign == 'w' || sign == 'W' ? is_word : isspace);
        append_set(parser, set, sign < 'a');
    } else {
        parse_literal(parser);
    }
}

static void parse_alternatives(Parser *parser, int depth);

static void parse_atom(Parser *parser, int depth)
{
    Parser after = *parser;
    after.at++;
    if (take_operator(parser, '(')) {
        parse_alternatives(parser, depth + 1);
        if (!parser->problem && !take_operator(parser, ')')) parser->problem = "a ( is not closed";
    } else if (parser->options.is_extended && take(parser, "^")) append(parser, OP_ASSERT, '^');
    else if ((parser->options.is_extended || ends_branch(after)) && take(parser, "$"))
        append(parser, OP_ASSERT, '$');
    else if (take(parser, ".")) append_set(parser, (RegexInstruction){.op = OP_BYTE}, true);
    else if (take(parser, "[")) parse_bracket(parser);
    else if (take(parser, "\\")) parse_escape(parser);
    else parse_literal(parser);
}

static int take_number(Parser *parser, int absent)
{
    uint32_t size = 0;
    uint64_t number;
    scan_number((Slice){parser->at, (uint32_t)(parser->end - parser->at)}, &size,
                REGEX_PROGRAM_MAX + 1, &number);
    parser->at += size;
    return size > 0 ? (int)number : absent;
}

/* Consumes a repetition such as {2,5}. Braces without a count, as in a hash tag, are ordinary characters. */
static bool take_interval(Parser *parser, int first)
{
    Parser ahead = *parser;
    if (!take_operator(&ahead, '{') || take_operator(&ahead, '}')) return false;
    int least = take_number(&ahead, 0);
    int most = take(&ahead, ",") ? take_number(&ahead, UNBOUNDED) : least;
    if (!take_operator(&ahead, '}')) return false;
    parser->at = ahead.at;
    if (most != UNBOUNDED && most < least) parser->problem = "a range ends before its start";
    else repeat(parser, first, least, most);
    return true;
}

static void parse_piece(Parser *parser, int depth)
{
    int first = parser->regex->count;
    parse_atom(parser, depth);
    while (!parser->problem) {
        if (take(parser, "*")) repeat(parser, first, 0, UNBOUNDED);
        else if (take_operator(parser, '+')) repeat(parser, first, 1, UNBOUNDED);
        else if (take_operator(parser, '?')) repeat(parser, first, 0, 1);
        else if (!take_interval(parser, first)) return;
    }
}

static void parse_branch(Parser *parser, int depth)
{
    if (!parser->options.is_fixed && take(parser, "^")) append(parser, OP_ASSERT, '^');
    while (!parser->problem && !ends_branch(*parser)) {
        if (parser->options.is_fixed) parse_literal(parser);
        else parse_piece(parser, depth);
    }
}

static void parse_alternatives(Parser *parser, int depth)
{
    Regex *regex = parser->regex;
    int first = regex->count;
    if (depth > DEPTH_MAX) parser->problem = "it is nested too deeply";
    parse_branch(parser, depth);
    while (!parser->problem && (take(parser, "\n") || take_operator(parser, '|'))) {
        int second = regex->count;
        parse_branch(parser, depth);
        insert(parser, second,
               (RegexInstruction){.op = OP_JUMP, .argument = regex->count - second + 1});
        insert(parser, first, (RegexInstruction){.op = OP_FORK, .argument = second - first + 2});
    }
}

const char *regex_compile(Regex *regex, Slice pattern, RegexOptions options)
{
    Parser parser = {regex, options, pattern.chars, pattern.chars + pattern.size, NULL};
    bool is_whole = options.whole_lines || options.whole_words;
    regex->count = 0;
    if (is_whole) append(&parser, OP_ASSERT, options.whole_lines ? '^' : NO_WORD_BEFORE);
    parse_alternatives(&parser, 0);
    if (is_whole) append(&parser, OP_ASSERT, options.whole_lines ? '$' : NO_WORD_AFTER);
    append(&parser, OP_MATCH, 0);
    return !parser.problem && parser.at < parser.end ? "a ) has no (" : parser.problem;
}

/* --- searching --- */

/* The regex matches in progress, which each need the text's next byte; sorted by where they began in the text. */
typedef struct Attempts {
    int count;
    int instruction[REGEX_PROGRAM_MAX];
    uint32_t start[REGEX_PROGRAM_MAX];
} Attempts;

typedef struct Search {
    const Regex *regex;
    Slice text;
    uint32_t at;
    /* For each instruction of the regex: 1 + the text position at which it last ran, so that it runs once there. */
    uint32_t visited[REGEX_PROGRAM_MAX];
    RegexMatch match;
} Search;

static bool holds(const Search *search, int assertion)
{
    uint32_t at = search->at;
    bool before = at > 0 && is_word((uint8_t)search->text.chars[at - 1]);
    bool after = at < search->text.size && is_word((uint8_t)search->text.chars[at]);
    switch (assertion) {
    case '^': return at == 0;
    case '$': return at == search->text.size;
    case '<': return !before && after;
    case '>': return before && !after;
    case 'b': return before != after;
    case 'B': return before == after;
    case NO_WORD_BEFORE: return !before;
    default: return !after;
    }
}

/* Runs the regex from instruction `index` at one text position. Paths that need another byte are put in `attempts`. */
static void advance(Search *search, Attempts *attempts, int index, uint32_t start)
{
    RegexMatch *match = &search->match;
    if (match->is_found && start > match->start) return;
    while (search->visited[index] != search->at + 1) {
        const RegexInstruction *instruction = &search->regex->program[index];
        search->visited[index] = search->at + 1;
        match->work++;
        if (instruction->op == OP_BYTE) {
            attempts->instruction[attempts->count] = index;
            attempts->start[attempts->count++] = start;
        } else if (instruction->op == OP_MATCH) {
            *match = (RegexMatch){true, start, search->at, match->work};
        } else if (instruction->op == OP_ASSERT) {
            if (holds(search, instruction->argument)) index++;
        } else {
            if (instruction->op == OP_FORK) advance(search, attempts, index + 1, start);
            index += instruction->argument;
        }
    }
}

RegexMatch regex_find(const Regex *regex, Slice text, uint32_t from)
{
    Search search = {.regex = regex, .text = text, .at = from};
    Attempts lists[2];
    lists[0].count = 0;
    for (int turn = 0;; turn = 1 - turn) {
        Attempts *present = &lists[turn], *next = &lists[1 - turn];
        advance(&search, present, 0, search.at);
        if (search.at == text.size || (search.match.is_found && present->count == 0))
            return search.match;
        uint8_t byte = (uint8_t)text.chars[search.at++];
        next->count = 0;
        for (int i = 0; i < present->count; i++) {
            int index = present->instruction[i];
            if (bitset_has(regex->program[index].bytes, byte))
                advance(&search, next, index + 1, present->start[i]);
        }
    }
}
