/* geo_order.h -- places that a search has found, put in order of their distance. */
#ifndef STORE_GEO_ORDER_H
#define STORE_GEO_ORDER_H

#include "sim/store/types/geohash.h"

#include "sim/base/array.h"
#include "sim/base/slice.h"

typedef struct GeoFind {
    Slice member;
    double score, metres;
    Place place;
    uint32_t number; /* for geo_order.c alone */
} GeoFind;

typedef ARRAY_OF(GeoFind) GeoFinds;

typedef enum GeoOrder { GEO_AS_FOUND, GEO_NEAREST_FIRST, GEO_FARTHEST_FIRST } GeoOrder;

/* Puts the first `wanted` in order; what is behind them has no order. Those at the same distance come as redis-server
 * 7.0.15 on Debian 12 tells them. */
void geo_order(GeoFinds *finds, GeoOrder order, uint32_t wanted);

#endif
