/* geo_area.h -- what GEOSEARCH looks through: a circle or a box around a place, and the scores of the cells that
 * cover it (redis-server 7.0: geohash_helper.c). */
#ifndef STORE_GEO_AREA_H
#define STORE_GEO_AREA_H

#include "sim/store/types/geohash.h"

typedef struct GeoArea {
    Place centre;
    bool is_box;
    double radius, width, height; /* in units */
    double unit;                  /* metres */
} GeoArea;

/* Scores from `low` to below `high`. */
typedef struct GeoRange {
    double low, high;
} GeoRange;

#define GEO_RANGES_MAX 9

/* The ranges to look through, in this order; how many there are. */
uint32_t geo_area_ranges(const GeoArea *area, GeoRange ranges[GEO_RANGES_MAX]);
/* The place lies in the area, so many metres from its centre. */
bool geo_area_has(const GeoArea *area, Place place, double *metres);

#endif
