/* geo_order.h -- This module sorts the results of a geo search by distance. It has its own partial sort, so that ties
 * come in the same order as on a real server. */
#ifndef STORE_GEO_ORDER_H
#define STORE_GEO_ORDER_H

#include "sim/store/types/geohash.h"

#include "sim/base/array.h"
#include "sim/base/slice.h"

typedef struct GeoFind {
    Slice member;
    double score, metres;
    Place place;
    uint32_t number; /* the position before sorting, which breaks ties; set by geo_order */
} GeoFind;

typedef ARRAY_OF(GeoFind) GeoFinds;

typedef enum GeoOrder { GEO_AS_FOUND, GEO_NEAREST_FIRST, GEO_FARTHEST_FIRST } GeoOrder;

/* Sorts so that the first `wanted` results are in order; the rest are left unordered. Results at equal distances come
 * in the same order as from redis-server 7.0.15 on Debian 12. */
void geo_order(GeoFinds *finds, GeoOrder order, uint32_t wanted);

#endif
