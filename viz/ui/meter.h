/* meter.h -- These functions draw quantities as bars and boxes: shares of a whole, sparklines and histograms
 * (view tokens §9). The caller also states each quantity in words. */
#ifndef UI_METER_H
#define UI_METER_H

#include "viz/ui/ui.h"

/* One part of a stacked bar, such as the number of nodes that hold one belief. Its width is proportional to `weight`.
 * The parts are 2 px apart, and a part with a pattern is hatched. */
typedef struct MeterPart {
    float weight;
    Color color;
    Pattern pattern;   /* the hatching; PATTERN_NONE for a plain fill */
    const char *chars; /* a label, drawn in the middle of the part if it fits; may be NULL */
    Color ink;
} MeterPart;
void meter_parts(const Ui *ui, Rect rect, const MeterPart *parts, uint32_t count);

/* Draws a sparkline of `values`, scaled to low..high, with a baseline and a dot at its end. The line is flat if low
 * equals high. */
void meter_spark(const Ui *ui, Rect rect, const float *values, uint32_t count, float low,
                 float high, Color color);

/* Draws a column chart with gaps of at most 1 px, such as the density of events or a histogram of pong ages. */
void meter_columns(const Ui *ui, Rect rect, const uint32_t *values, uint32_t count, uint32_t high,
                   Color color);

#endif
