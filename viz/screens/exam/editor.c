/* editor.c -- see editor.h. */
#include "viz/screens/exam/editor.h"

#include <string.h>

void editor_open(Editor *editor)
{
    EditLine empty = {.size = 0};
    *editor = (Editor){.at = 0};
    array_push(NULL, &editor->lines, empty);
}

void editor_close(Editor *editor)
{
    array_deinit(NULL, &editor->lines);
}

void editor_set(Editor *editor, const char *text)
{
    editor_close(editor);
    editor_open(editor);
    editor_insert(editor, text);
    while (editor->lines.count > 1 &&
           editor->lines.items[editor->at].size == 0) /* empty lines at the end */
        editor_do(editor, EDIT_CUT_BEFORE);
}

void editor_text(const Editor *editor, Text *out)
{
    for (uint32_t i = 0; i < editor->lines.count; i++)
        text_append(out, "%s%s", i > 0 ? "\n" : "", editor->lines.items[i].chars);
}

/* What stands behind the cursor goes to a new line. */
static void split(Editor *editor)
{
    if (editor->lines.count >= EDITOR_LINES) return;
    EditLine next, *line = &editor->lines.items[editor->at];
    edit_set(&next, line->chars + line->cursor);
    next.cursor = 0;
    edit_do(line, EDIT_CUT_TO_END);
    array_push(NULL, &editor->lines, next);
    for (uint32_t i = editor->lines.count - 1; i > editor->at + 1; i--)
        editor->lines.items[i] = editor->lines.items[i - 1];
    editor->lines.items[++editor->at] = next;
}

/* The line behind this one is put to its end; the cursor stays between them. */
static void join(Editor *editor, uint32_t first)
{
    if (first + 1 >= editor->lines.count) return;
    EditLine *line = &editor->lines.items[first];
    const EditLine *next = &editor->lines.items[first + 1];
    if (line->size + next->size >= EDIT_SIZE) return;
    uint32_t size = line->size;
    edit_do(line, EDIT_END);
    edit_insert(line, next->chars);
    line->cursor = size;
    array_remove(&editor->lines, first + 1);
    editor->at = first;
}

void editor_insert(Editor *editor, const char *chars)
{
    while (*chars != '\0') {
        char piece[EDIT_SIZE];
        size_t size = strcspn(chars, "\n");
        size_t taken = size < sizeof(piece) ? size : sizeof(piece) - 1;
        memcpy(piece, chars, taken);
        piece[taken] = '\0';
        edit_insert(&editor->lines.items[editor->at], piece);
        if (chars[size] == '\n') split(editor);
        chars += size + (chars[size] == '\n');
    }
}

void editor_do(Editor *editor, EditOp op)
{
    EditLine *line = &editor->lines.items[editor->at];
    bool at_start = line->cursor == 0, at_end = line->cursor == line->size;
    if (op == EDIT_CUT_BEFORE && at_start) {
        if (editor->at > 0) join(editor, editor->at - 1);
    } else if (op == EDIT_CUT_AFTER && at_end) {
        join(editor, editor->at);
    } else if (op == EDIT_LEFT && at_start && editor->at > 0) {
        edit_do(&editor->lines.items[--editor->at], EDIT_END);
    } else if (op == EDIT_RIGHT && at_end && editor->at + 1 < editor->lines.count) {
        edit_do(&editor->lines.items[++editor->at], EDIT_START);
    } else {
        edit_do(line, op);
    }
}

void editor_place(Editor *editor, uint32_t line, uint32_t column)
{
    editor->at = line < editor->lines.count ? line : editor->lines.count - 1;
    EditLine *chosen = &editor->lines.items[editor->at];
    edit_do(chosen, EDIT_START);
    for (uint32_t i = 0; i < column && chosen->cursor < chosen->size; i++)
        edit_do(chosen, EDIT_RIGHT);
}

void editor_move(Editor *editor, int lines)
{
    int64_t target = (int64_t)editor->at + lines;
    if (target < 0 || target >= (int64_t)editor->lines.count) return;
    editor_place(editor, (uint32_t)target, editor->lines.items[editor->at].cursor);
}
