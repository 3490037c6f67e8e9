/* edit.h -- An EditLine is one line of typed text with a cursor, and the editing keys of readline and linenoise. Text
 * fields and the terminal share it.
 *
 * Text is UTF-8, and the cursor is always between two characters. A full line ignores further input. An EditHistory
 * holds earlier lines; editing a recalled line does not change the stored one. */
#ifndef UI_EDIT_H
#define UI_EDIT_H

#include "sim/base/array.h"

#include <stdbool.h>
#include <stdint.h>

#define EDIT_SIZE        1024u /* bytes of a line, its NUL included */
#define EDIT_HISTORY_MAX 200u  /* lines that are remembered */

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

typedef struct EditHistory {
    ARRAY_OF(char *) lines; /* oldest first */
    uint32_t back;          /* 0 is the line being typed, 1 the newest stored line, and so on */
    char draft[EDIT_SIZE];  /* the line being typed, saved while an older one is shown */
} EditHistory;

void edit_history_deinit(EditHistory *history);
/* Stores an entered line, unless it is empty or the same as the last one. */
void edit_history_add(EditHistory *history, const char *chars);
/* Recalls an older (+1) or a newer (-1) line. Returns false at either end of the history. */
bool edit_history_go(EditHistory *history, EditLine *line, int direction);

#endif
