/* meter.h -- These functions draw quantities as histograms
 * (view tokens §9). The caller also states each quantity in words. */
#ifndef UI_METER_H
#define UI_METER_H

#include "viz/ui/ui.h"

/* Draws a column chart with gaps of at most 1 px, such as the density of events or a histogram of pong ages. */
void meter_columns(const Ui *ui, Rect rect, const uint32_t *values, uint32_t count, uint32_t high,
                   Color color);

#endif
