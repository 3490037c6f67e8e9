/* slider.h -- where the stops of a slider lie: in proportion to their values, from 0 to 1. */
#ifndef LESSON_SLIDER_H
#define LESSON_SLIDER_H

#include "sim/trace/narration/turn.h"

float slider_position(const Turn *turn, uint32_t stop);
uint32_t slider_nearest_stop(const Turn *turn, float position);

#endif
