/* flow.c -- measures, wraps and draws the styled text of the terminal; see flow.h. */
#include "viz/panels/terminal/flow.h"

#include "viz/draw/letters.h"
#include "viz/figures/diagram/vocabulary.h"
#include "viz/ui/type.h"

#include <math.h>
#include <string.h>

#define BADGE_TEXT_SIZE TEXT_SIZE_DENSE
#define BADGE_GAP       1.0F

/* --- badges --- */

static float badge_width(const Diagram *page, Slice name)
{
    float text = page->metrics->width(page->metrics->state, FONT_SANS_BOLD, BADGE_TEXT_SIZE,
                                      name.chars, name.size);
    return fmaxf(ceilf(text) + 10, FLOW_BADGE_SIZE + 6) + 2 * BADGE_GAP;
}

float flow_badge_width(const Diagram *page, const char *name)
{
    return badge_width(page, slice_of(name));
}

/* Draws a node's name in a small badge. diagram_node is not used, because its outline leaves no room for a name at this
 * size. */
void flow_draw_badge(Diagram *page, TerminalBadge badge, const char *name, Point left)
{
    bool has_shard = badge.shard != SHARD_NONE;
    NodeLook look = {.shard = badge.shard,
                     .role = has_shard && !badge.is_replica ? NODE_OWNS_SLOTS : NODE_WITHOUT_SLOTS};
    TextStyle style = diagram_card_text(page, look);
    Rect box = {left.x + BADGE_GAP + 1, left.y - FLOW_BADGE_SIZE / 2 + 1.5F,
                flow_badge_width(page, name) - 2 * BADGE_GAP - 2, FLOW_BADGE_SIZE - 3};
    Color edge = has_shard ? diagram_stroke(page, badge.shard) : page->colors.text3;
    draw_rect(&page->list, box, badge.is_replica ? box.h / 2 : 4, style.on,
              stroke_solid(look.role == NODE_OWNS_SLOTS ? style.on : edge, 2));
    style.size = BADGE_TEXT_SIZE;
    style.weight = WEIGHT_BOLD;
    style.align = ALIGN_CENTER;
    diagram_text(page, (Point){box.x + box.w / 2, left.y}, style, name);
}

/* --- spans --- */

static FontFace face_of(const Flow *flow, TerminalStyle style)
{
    if (style == TERMINAL_PROSE) return FONT_SANS_MEDIUM;
    return style == TERMINAL_INPUT || flow->is_bold ? FONT_MONO_SEMIBOLD : FONT_MONO;
}

static Color color_of(const Flow *flow, TerminalStyle style)
{
    const Theme *theme = &flow->page->colors;
    if (flow->color) return flow->color;
    switch (style) {
    case TERMINAL_INPUT:
    case TERMINAL_NOTE:
    case TERMINAL_SUCCESS: return theme->text;
    case TERMINAL_ERROR: return theme->danger_text;
    case TERMINAL_PROMPT:
    case TERMINAL_PROSE:
    case TERMINAL_ESCAPE: return theme->text3;
    case TERMINAL_OUTPUT:
    case TERMINAL_BADGE: break;
    }
    return theme->text2;
}

/* Returns the index of the span (a run of text in one style) that contains this byte offset. */
static uint32_t span_at(const Flow *flow, uint32_t byte)
{
    const TerminalSpan *spans = flow->text->spans.items;
    uint32_t at;
    array_search(at, 0, flow->text->spans.count, spans[at].first + spans[at].size <= byte);
    return at;
}

static Slice part_of(const Flow *flow, const TerminalSpan *span, uint32_t from, uint32_t to)
{
    uint32_t end = span->first + span->size;
    return (Slice){text_chars(&flow->text->shown) + from, (end < to ? end : to) - from};
}

static float part_width(const Flow *flow, const TerminalSpan *span, Slice part)
{
    const TextMetrics *metrics = flow->page->metrics;
    if (span->style == TERMINAL_BADGE) return badge_width(flow->page, part);
    return metrics->width(metrics->state, face_of(flow, span->style), flow->size, part.chars,
                          part.size);
}

float flow_width(const Flow *flow, uint32_t from, uint32_t to)
{
    float width = 0;
    while (from < to) {
        const TerminalSpan *span = &flow->text->spans.items[span_at(flow, from)];
        Slice part = part_of(flow, span, from, to);
        width += part_width(flow, span, part);
        from += part.size;
    }
    return width;
}

void flow_draw(const Flow *flow, uint32_t from, uint32_t to, Point at)
{
    Text chars = {0};
    while (from < to) {
        const TerminalSpan *span = &flow->text->spans.items[span_at(flow, from)];
        Slice part = part_of(flow, span, from, to);
        text_clear(&chars);
        text_append_bytes(&chars, part.chars, part.size);
        if (span->style == TERMINAL_BADGE)
            flow_draw_badge(flow->page, span->badge, text_chars(&chars), at);
        else
            draw_text(&flow->page->list, (Point){at.x, at.y + type_cap_middle(flow->size)},
                      ALIGN_LEFT, face_of(flow, span->style), flow->size,
                      color_of(flow, span->style), text_chars(&chars));
        at.x += part_width(flow, span, part);
        from += part.size;
    }
    text_deinit(&chars);
}

/* --- lines --- */

uint32_t flow_next(const Flow *flow, uint32_t at)
{
    uint32_t columns;
    const TerminalSpan *span = &flow->text->spans.items[span_at(flow, at)];
    Slice rest = part_of(flow, span, at, UINT32_MAX);
    return at + (span->style == TERMINAL_BADGE
                     ? rest.size
                     : letters_character(rest.chars, rest.size, &columns));
}

uint32_t flow_fit(const Flow *flow, uint32_t from, uint32_t to, float width)
{
    while (from < to) {
        uint32_t next = flow_next(flow, from);
        width -= flow_width(flow, from, next);
        if (width < 0) break;
        from = next;
    }
    return from;
}

uint32_t flow_break(const Flow *flow, uint32_t from, float width, uint32_t best)
{
    const Text *shown = &flow->text->shown;
    if (from == 0 && flow_width(flow, 0, shown->size) <= width) return shown->size;
    uint32_t end = flow_fit(flow, from, shown->size, width);
    if (end == shown->size) return end;
    if (end == from) return flow_next(flow, from);
    if (best > from && best <= end) return best;
    for (uint32_t at = end; at > from + (end - from) / 3; at--) {
        if (shown->chars[at - 1] == ' ') return at;
    }
    return end;
}

uint32_t flow_count_lines(const Flow *flow, float width, uint32_t best)
{
    uint32_t count = 1;
    for (uint32_t at = flow_break(flow, 0, width, best); at < flow->text->shown.size; count++)
        at = flow_break(flow, at, width, best);
    return count;
}
