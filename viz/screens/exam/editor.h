/* editor.h -- An Editor is the multi-line text field in which a student types a repair. viz/ui/edit.h edits each
 * line. */
#ifndef SCREENS_EXAM_EDITOR_H
#define SCREENS_EXAM_EDITOR_H

#include "sim/base/text/text.h"
#include "viz/ui/edit.h"

#define EDITOR_LINES 100u

typedef struct Editor {
    ARRAY_OF(EditLine) lines; /* there is always at least one line */
    uint32_t at;              /* the line with the cursor */
} Editor;

void editor_open(Editor *editor);
void editor_close(Editor *editor);
void editor_set(Editor *editor, const char *text);
void editor_text(const Editor *editor, Text *out);

void editor_insert(Editor *editor, const char *chars); /* line feeds begin new lines */
void editor_do(Editor *editor, EditOp op);   /* deleting across the end of a line joins two lines */
void editor_move(Editor *editor, int lines); /* moves the cursor up or down */
/* Places the cursor after a click. `column` counts characters, not bytes. */
void editor_place(Editor *editor, uint32_t line, uint32_t column);

#endif
