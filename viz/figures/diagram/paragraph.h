/* paragraph.h -- A Paragraph is a text of a figure that is wrapped to a width. Wrapping is separate from drawing, so
 * that a layout can measure the text first. */
#ifndef DIAGRAM_PARAGRAPH_H
#define DIAGRAM_PARAGRAPH_H

#include "viz/figures/diagram/diagram.h"

#define PARAGRAPH_LINES_MAX 4u
#define PARAGRAPH_LINE_SIZE 256

typedef struct Paragraph {
    char lines[PARAGRAPH_LINES_MAX][PARAGRAPH_LINE_SIZE];
    uint32_t count; /* number of lines; at least 1 */
    TextStyle style;
    float width, height;
    bool is_clipped; /* a line is wider than style.width, and will end in an ellipsis */
} Paragraph;

/* Wraps to style.width. The style's size must be set. */
Paragraph paragraph_wrap(const Diagram *diagram, TextStyle style, const char *text);
/* Adds the lines to the current object, centred vertically on `at.y`. */
void paragraph_draw(Diagram *diagram, const Paragraph *paragraph, Point at);
/* Wraps and draws a text as a label of its own. */
DiagramObject *paragraph_label(Diagram *diagram, Point at, TextStyle style, const char *text);

#endif
