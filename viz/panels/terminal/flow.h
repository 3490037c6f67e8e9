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
    Color color; /* COLOR_NONE to use the colour of each style */
    bool is_bold;
} Flow;

float flow_width(const Flow *flow, uint32_t from, uint32_t to);
/* The end of the characters from `from` up to `to` that fit into the width. A badge is one character. */
uint32_t flow_fit(const Flow *flow, uint32_t from, uint32_t to, float width);
/* Returns the end of the line that begins at `from`. The line breaks at `best` if that fits, or else after a space. */
uint32_t flow_break(const Flow *flow, uint32_t from, float width, uint32_t best);
uint32_t flow_count_lines(const Flow *flow, float width, uint32_t best);
/* Returns the position of the character after the one at `at`. */
uint32_t flow_next(const Flow *flow, uint32_t at);
/* `at.y` is the middle of the line. */
void flow_draw(const Flow *flow, uint32_t from, uint32_t to, Point at);

float flow_badge_width(const Diagram *page, const char *name);
void flow_draw_badge(Diagram *page, TerminalBadge badge, const char *name, Point left);

#endif
