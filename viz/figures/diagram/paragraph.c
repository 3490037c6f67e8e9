/* paragraph.c -- wraps and draws texts of several lines in figures; see paragraph.h. */
#include "viz/figures/diagram/paragraph.h"

#include "viz/draw/letters.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define LEADING 1.2f

/* Copies to `line` as many words as fit into style.width, but at least one. Returns their size in bytes. */
static size_t take_words(const Diagram *diagram, TextStyle style, const char *text, char *line)
{
    size_t length = strlen(text);
    uint8_t marks[PARAGRAPH_LINE_SIZE];
    uint32_t count = letters_whole(
                 text, (uint32_t)(length < PARAGRAPH_LINE_SIZE ? length : PARAGRAPH_LINE_SIZE - 1)),
             size = 0;
    float room = style.width;
    style.width = 0;
    letters_mark(text, count, marks);
    for (uint32_t next = 1; next <= count; next++) {
        if (next < count && !(marks[next] & LETTER_BREAKS)) continue;
        uint32_t end = next;
        while (end > 0 && text[end - 1] == ' ') end--;
        snprintf(line, PARAGRAPH_LINE_SIZE, "%.*s", (int)end, text);
        if (size > 0 && diagram_text_width(diagram, style, line) > room) break;
        size = end;
    }
    snprintf(line, PARAGRAPH_LINE_SIZE, "%.*s", (int)size, text);
    return size;
}

Paragraph paragraph_wrap(const Diagram *diagram, TextStyle style, const char *text)
{
    Paragraph paragraph = {.style = style};
    TextStyle whole = style;
    whole.width = 0;
    do {
        char *line = paragraph.lines[paragraph.count++];
        if (paragraph.count < PARAGRAPH_LINES_MAX) text += take_words(diagram, style, text, line);
        else snprintf(line, PARAGRAPH_LINE_SIZE, "%s", text);
        text += strspn(text, " ");
        paragraph.width = fmaxf(paragraph.width, diagram_text_width(diagram, whole, line));
    } while (text[0] != '\0' && paragraph.count < PARAGRAPH_LINES_MAX);
    paragraph.is_clipped = paragraph.width > style.width;
    paragraph.width = fminf(paragraph.width, style.width);
    paragraph.height = (float)paragraph.count * roundf(LEADING * style.size);
    return paragraph;
}

void paragraph_draw(Diagram *diagram, const Paragraph *paragraph, Point at)
{
    float pitch = paragraph->height / (float)paragraph->count;
    at.y -= (paragraph->height - pitch) / 2;
    for (uint32_t i = 0; i < paragraph->count; i++)
        diagram_text(diagram, (Point){at.x, at.y + (float)i * pitch}, paragraph->style,
                     paragraph->lines[i]);
}

DiagramObject *paragraph_label(Diagram *diagram, Point at, TextStyle style, const char *text)
{
    Paragraph paragraph = paragraph_wrap(diagram, style, text);
    DiagramObject *object = diagram_object(diagram, OBJECT_LABEL, HOST_NONE, text);
    paragraph_draw(diagram, &paragraph, at);
    return object;
}
