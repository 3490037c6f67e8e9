/* regex.h -- This module matches POSIX regular expressions against bytes, for the terminal's grep and pkill.
 *
 * All alternatives advance together (Thompson's construction), so a search takes at most the size of the text times
 * that of the program, and its work is the same on every machine. There are no back-references. */
#ifndef STDLIB_REGEX_H
#define STDLIB_REGEX_H

#include "sim/base/slice.h"

#define REGEX_PROGRAM_MAX 512

typedef struct RegexOptions {
    /* The options of grep, in this order: -E -F -i -w -x. */
    bool is_extended, is_fixed, ignores_case, whole_words, whole_lines;
} RegexOptions;

typedef struct RegexInstruction {
    int op;
    int argument;      /* the distance of a jump, or the kind of an assertion */
    uint64_t bytes[4]; /* the set of bytes that the instruction accepts */
} RegexInstruction;

typedef struct Regex {
    int count;
    RegexInstruction program[REGEX_PROGRAM_MAX];
} Regex;

typedef struct RegexMatch {
    bool is_found;
    uint32_t start, end;
    uint64_t work; /* the cost of the search: how many regex instructions it has run */
} RegexMatch;

/* Compiles a pattern. Returns NULL, or a message that says what is wrong with it. Line feeds separate alternatives. */
const char *regex_compile(Regex *regex, Slice pattern, RegexOptions options);
/* The leftmost, longest match that starts at `from` or later. */
RegexMatch regex_find(const Regex *regex, Slice text, uint32_t from);

#endif
