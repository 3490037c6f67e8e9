/* meter.h -- These functions draw quantities as histograms
 * (view tokens §9). The caller also states each quantity in words. */
#ifndef UI_METER_H
#define UI_METER_H

#include "viz/ui/ui.h"

#endif
