/* statements.h -- This module splits a script into statements and the blocks that contain them, so that `slotscope
 * shrink` can remove some of them. */
#ifndef SYNTAX_STATEMENTS_H
#define SYNTAX_STATEMENTS_H

#include "lua/syntax/tokens.h"

typedef struct Statement {
    uint32_t from, to;         /* the statement's range of bytes in the source */
    uint32_t token, token_end; /* the statement's range of indexes in Statements.tokens */
    uint32_t block;            /* statements of one block have the same number */
    /* The byte range of the first block inside the statement, such as a loop's body; empty if there is none. */
    uint32_t inner_from, inner_to;
} Statement;

typedef struct Statements {
    Slice source;
    Tokens tokens;
    ARRAY_OF(Statement) items; /* sorted by `from`; a statement precedes those that it contains */
} Statements;

/* Finds the statements of a source that compiles. *found must be all zero, and the source must outlive it. */
void statements_find(Slice source, Statements *found);
void statements_deinit(Statements *found);
/* Returns true if the statement contains this token. */
bool statement_has(const Statements *found, const Statement *statement, const char *token);

#endif
