/* spans.c -- see spans.h. */
#include "viz/screens/branch/spans.h"

#include "viz/ui/label.h"

#include <stdio.h>

#define WORD_PADDING 8.0f

LaneSpan span_of(SimTime from, SimTime to, const char *text)
{
    LaneSpan span = {
        .mark = LANE_BAR, .from = from, .to = to, .shard = SHARD_NONE, .toward = SHARD_NONE};
    snprintf(span.text, sizeof(span.text), "%s", text);
    return span;
}

Lane spans_lane(void)
{
    return (Lane){.curve_host = HOST_NONE, .curve_shard = SHARD_NONE, .under_shard = SHARD_NONE};
}

void spans_free(Lane *lane)
{
    array_deinit(NULL, &lane->spans);
}

/* The word stands before the line or behind it, where it has room. */
void spans_add(const Plot *plot, Lane *lane, const LaneSpan *span, SimTime now)
{
    float from = plot_x(plot, span->from), to = plot_x(plot, span->to), x = plot_x(plot, now);
    float width = label_width(&plot->ui, TYPE_BODY_STRONG, span->text) + 2 * WORD_PADDING;
    LaneSpan first = *span, second = *span;
    bool is_crossed = now > span->from && now < span->to && x < from + width;
    if (to - from < width || is_crossed) first.text[0] = '\0';
    if (is_crossed) first.to = second.from = now;
    array_push(NULL, &lane->spans, first);
    if (is_crossed && to - x < width) second.text[0] = '\0';
    if (is_crossed) array_push(NULL, &lane->spans, second);
}
