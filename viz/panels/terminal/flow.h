/* flow.h -- A Flow measures, wraps and draws one StyledText, such as a row, the prompt or the footer of the terminal.
 * Positions are byte offsets into the shown text. */
#ifndef PANELS_TERMINAL_FLOW_H
#define PANELS_TERMINAL_FLOW_H

#include "viz/figures/diagram/diagram.h"
#include "viz/terminal/text.h"

#define FLOW_BADGE_SIZE 25.0F

typedef struct Flow {
    Diagram *page;
    const StyledText *text;
    float size;
    Color color; /* overrides the colours of the text's styles, unless it is COLOR_NONE */
    bool is_bold;
} Flow;

float flow_width(const Flow *flow, uint32_t from, uint32_t to);
/* Returns the offset up to which the text in [from, to) fits into `width`. A node's badge is never split. */
uint32_t flow_fit(const Flow *flow, uint32_t from, uint32_t to, float width);
/* Returns where to wrap the line that begins at byte `from`: at offset `best` if that fits, or else after a space. */
uint32_t flow_break(const Flow *flow, uint32_t from, float width, uint32_t best);
uint32_t flow_count_lines(const Flow *flow, float width, uint32_t best);
/* Returns the position of the character after the one at `at`. */
uint32_t flow_next(const Flow *flow, uint32_t at);
/* Draws the bytes [from, to) of the text on one line. `at` is the left end of the line, at half its height. */
void flow_draw(const Flow *flow, uint32_t from, uint32_t to, Point at);

float flow_badge_width(const Diagram *page, const char *name);
void flow_draw_badge(Diagram *page, TerminalBadge badge, const char *name, Point left);

#endif
