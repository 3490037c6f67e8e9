/* statements.h -- the statements of a script, and the blocks that they stand in: for `slotscope shrink`, which leaves
 * some of them out. */
#ifndef SYNTAX_STATEMENTS_H
#define SYNTAX_STATEMENTS_H

#include "lua/syntax/tokens.h"

typedef struct Statement {
    uint32_t from, to;         /* its bytes in the source */
    uint32_t token, token_end; /* its tokens */
    uint32_t block;            /* statements of one block have the same number */
    uint32_t inner_from,
        inner_to; /* bytes of the first block inside it; equal: there is none, or an empty one */
} Statement;

typedef struct Statements {
    Slice source;
    Tokens tokens;
    ARRAY_OF(Statement) items; /* by `from`; one that holds others comes before them */
} Statements;

/* Of a source that Lua takes; it must live as long as the result, which is all zero before. */
void statements_find(Slice source, Statements *found);
void statements_deinit(Statements *found);
/* Has this statement the token? */
bool statement_has(const Statements *found, const Statement *statement, const char *token);

#endif
