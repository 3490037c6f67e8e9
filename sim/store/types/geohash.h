/* geohash.h -- places on the earth as scores of a sorted set: 26 bits of latitude and 26 of longitude, which take
 * turns. So places whose scores are near are near themselves (redis-server 7.0: geohash.c, geohash_helper.c). */
#ifndef STORE_GEOHASH_H
#define STORE_GEOHASH_H

#include <stdbool.h>
#include <stdint.h>

typedef struct Place {
    double longitude, latitude; /* degrees */
} Place;

/* The numbers of a cell, counted from the south-west. */
typedef struct GeoCell {
    uint32_t longitude, latitude;
} GeoCell;

#define GEO_EARTH_RADIUS 6372797.560856                 /* metres */
#define GEO_DEGREE       (3.14159265358979323846 / 180) /* in radians */
#define GEOHASH_SIZE     12                             /* with its end */

/* False beyond 180 degrees of longitude, and near the poles, which the hash leaves out. */
bool geohash_covers(Place place);
uint64_t geohash_of(Place place);
/* The middle of the cell that has this score, which ZADD may have set to any number. */
Place geohash_place(double score);
/* The text that others call a geohash: it counts latitudes up to the poles. */
void geohash_write(Place place, char text[GEOHASH_SIZE]);
double geohash_distance(Place a, Place b); /* metres */
double geohash_distance_north(double latitude, double other);

/* On a grid of 2^bits by 2^bits cells. */
GeoCell geohash_cell(Place place, int bits);
Place geohash_corner(GeoCell cell, int bits); /* in the south-west */
uint64_t geohash_of_cell(GeoCell cell);

#endif
