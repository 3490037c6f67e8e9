/* meter.h -- These functions draw quantities as bars and boxes: a quorum, shares of a whole, sparklines and histograms
 * (view tokens §9). The caller also states each quantity in words. */
#ifndef UI_METER_H
#define UI_METER_H

#include "viz/ui/ui.h"

typedef enum VoterState {
    VOTER_REACHED, /* a solid box: the primary is reachable, or has voted */
    VOTER_ASKED,   /* an outlined box: the primary is reachable, but has not replied */
    VOTER_STALE, /* a dashed box: the primary is believed to be reachable, but has not been heard from */
    VOTER_LOST /* a box that is struck through */
} VoterState;

typedef struct Voter {
    const char *name; /* shown in the voter's box if there are at most 8 voters; may be NULL */
    VoterState state;
} Voter;

/* Draws a box for each voting primary, and a threshold line after box `needed` (after the majority if that is 0). Up to
 * 8 voters get named boxes of 46 x 22 px, up to 60 get 13 x 18 px, and more get 11 px squares in rows of 20. Returns
 * the rect that the meter covers. */
Rect meter_quorum(const Ui *ui, Point top_left, const Voter *voters, uint32_t count,
                  uint32_t needed);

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

/* Draws a progress bar filled to `value` (0..1), with a target mark at `tick` (0..1) unless that is negative. */
void meter_bar(const Ui *ui, Rect rect, float value, Color color, float tick);

/* Draws a sparkline of `values`, scaled to low..high, with a baseline and a dot at its end. The line is flat if low
 * equals high. */
void meter_spark(const Ui *ui, Rect rect, const float *values, uint32_t count, float low,
                 float high, Color color);

/* Draws a column chart with gaps of at most 1 px, such as the density of events or a histogram of pong ages. */
void meter_columns(const Ui *ui, Rect rect, const uint32_t *values, uint32_t count, uint32_t high,
                   Color color);

#endif
