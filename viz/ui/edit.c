/* edit.c -- see edit.h. */
#include "viz/ui/edit.h"

#include "sim/base/mem.h"
#include "sim/base/text/utf8.h"
#include "viz/draw/letters.h"

#include <string.h>

/* Is there a place for the cursor, that is, does a character begin there with all its marks? */
static bool is_place(const uint8_t *marks, const EditLine *line, uint32_t at)
{
    return at == 0 || at >= line->size || (marks[at] & LETTER_BEGINS) != 0;
}

static uint32_t before(const EditLine *line, uint32_t at)
{
    uint8_t marks[EDIT_SIZE];
    letters_mark(line->chars, line->size, marks);
    if (at > 0) at--;
    while (!is_place(marks, line, at)) at--;
    return at;
}

static uint32_t after(const EditLine *line, uint32_t at)
{
    uint8_t marks[EDIT_SIZE];
    letters_mark(line->chars, line->size, marks);
    if (at < line->size) at++;
    while (!is_place(marks, line, at)) at++;
    return at;
}

/* Takes the bytes from..to out; the cursor stands where they were. */
static void cut(EditLine *line, uint32_t from, uint32_t to)
{
    memmove(line->chars + from, line->chars + to, line->size - to + 1);
    line->size -= to - from;
    line->cursor = from;
}

void edit_clear(EditLine *line)
{
    line->chars[0] = '\0';
    line->size = line->cursor = 0;
}

void edit_set(EditLine *line, const char *chars)
{
    edit_clear(line);
    edit_insert(line, chars);
}

void edit_insert(EditLine *line, const char *chars)
{
    while (*chars != '\0') {
        uint32_t size = utf8_size_at(slice_of(chars), 0);
        bool is_control = (unsigned char)*chars < ' ' || *chars == 127;
        if (!is_control) {
            if (line->size + size >= EDIT_SIZE) return;
            char *at = line->chars + line->cursor;
            memmove(at + size, at, line->size - line->cursor + 1);
            memcpy(at, chars, size);
            line->size += size;
            line->cursor += size;
        }
        chars += size;
    }
}

static void cut_word(EditLine *line)
{
    uint32_t from = line->cursor;
    while (from > 0 && line->chars[from - 1] == ' ') from--;
    while (from > 0 && line->chars[from - 1] != ' ') from--;
    cut(line, from, line->cursor);
}

void edit_do(EditLine *line, EditOp op)
{
    switch (op) {
    case EDIT_LEFT: line->cursor = before(line, line->cursor); break;
    case EDIT_RIGHT: line->cursor = after(line, line->cursor); break;
    case EDIT_START: line->cursor = 0; break;
    case EDIT_END: line->cursor = line->size; break;
    case EDIT_CUT_BEFORE: cut(line, before(line, line->cursor), line->cursor); break;
    case EDIT_CUT_AFTER: cut(line, line->cursor, after(line, line->cursor)); break;
    case EDIT_CUT_WORD: cut_word(line); break;
    case EDIT_CUT_TO_START: cut(line, 0, line->cursor); break;
    case EDIT_CUT_TO_END: cut(line, line->cursor, line->size); break;
    case EDIT_OP_COUNT: break;
    }
}
