/* editor.h -- a text of several lines that is typed: viz/ui/edit.h does each line. */
#ifndef SCREENS_EXAM_EDITOR_H
#define SCREENS_EXAM_EDITOR_H

#include "sim/base/text/text.h"
#include "viz/ui/edit.h"

#define EDITOR_LINES 100u

typedef struct Editor {
    ARRAY_OF(EditLine) lines; /* at least one */
    uint32_t at;              /* the line with the cursor */
} Editor;

void editor_open(Editor *editor);
void editor_close(Editor *editor);
void editor_set(Editor *editor, const char *text);
void editor_text(const Editor *editor, Text *out);

void editor_insert(Editor *editor, const char *chars); /* line feeds begin new lines */
void editor_do(Editor *editor, EditOp op);   /* at an end of a line, two lines become one */
void editor_move(Editor *editor, int lines); /* up or down */
void editor_place(Editor *editor, uint32_t line,
                  uint32_t column); /* a click; counts letters of one byte */

#endif
