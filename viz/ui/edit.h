/* edit.h -- An EditLine is one line of typed text with a cursor, and the editing keys of readline and linenoise. Text
 * fields and the terminal share it.
 *
 * Text is UTF-8, and the cursor is always between two characters. A full line ignores further input. */
#ifndef UI_EDIT_H
#define UI_EDIT_H

#include "sim/base/array.h"

#include <stdint.h>

#define EDIT_SIZE 1024u /* bytes of a line, its NUL included */

typedef struct EditLine {
    char chars[EDIT_SIZE]; /* NUL-terminated */
    uint32_t size, cursor; /* the text's length and the cursor's offset, in bytes */
} EditLine;

void edit_clear(EditLine *line);
void edit_set(EditLine *line, const char *chars); /* puts the cursor at the end of the text */
/* Inserts text at the cursor, without its control characters. */
void edit_insert(EditLine *line, const char *chars);
typedef enum EditOp {
    EDIT_LEFT,
    EDIT_RIGHT,
    EDIT_START,        /* Home, Ctrl-A */
    EDIT_END,          /* End, Ctrl-E */
    EDIT_CUT_BEFORE,   /* deletes the character before the cursor: Backspace */
    EDIT_CUT_AFTER,    /* deletes the character after the cursor: Delete */
    EDIT_CUT_WORD,     /* deletes the word before the cursor: Ctrl-W */
    EDIT_CUT_TO_START, /* Ctrl-U */
    EDIT_CUT_TO_END,   /* Ctrl-K */
    EDIT_OP_COUNT
} EditOp;
void edit_do(EditLine *line, EditOp op);

#endif
