/* slider.h -- These functions convert between a slider's stops (its selectable values) and positions from 0 to 1, so
 * that drawing and input agree. The stops lie in proportion to their values. */
#ifndef LESSON_SLIDER_H
#define LESSON_SLIDER_H

#include "sim/trace/narration/turn.h"

float slider_position(const Turn *turn, uint32_t stop);
uint32_t slider_nearest_stop(const Turn *turn, float position);

#endif
