/* geo_area.h -- A GeoArea is the circle or box that GEOSEARCH searches. These functions find the score ranges of the
 * geohash cells that cover it, so that only those parts of the sorted set are read (redis-server 7.0:
 * geohash_helper.c). */
#ifndef STORE_GEO_AREA_H
#define STORE_GEO_AREA_H

#include "sim/store/types/geohash.h"

typedef struct GeoArea {
    Place centre;
    bool is_box;
    double radius, width, height; /* in the unit that the command names, such as km */
    double unit;                  /* the length of one unit, in metres */
} GeoArea;

/* The scores from `low` up to, but excluding, `high`. */
typedef struct GeoRange {
    double low, high;
} GeoRange;

#define GEO_RANGES_MAX 9

/* Fills `ranges` with the score ranges to search, in search order, and returns their number. */
uint32_t geo_area_ranges(const GeoArea *area, GeoRange ranges[GEO_RANGES_MAX]);
/* Returns whether the place lies in the area. If so, sets *metres to its distance from the centre. */
bool geo_area_has(const GeoArea *area, Place place, double *metres);

#endif
