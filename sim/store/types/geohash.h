/* geohash.h -- These functions encode a place on the earth as a score of a sorted set, by interleaving 26 bits of
 * latitude with 26 of longitude. So places with close scores are close to each other (redis-server 7.0: geohash.c,
 * geohash_helper.c). */
#ifndef STORE_GEOHASH_H
#define STORE_GEOHASH_H

#include <stdint.h>

typedef struct Place {
    double longitude, latitude; /* degrees */
} Place;

/* The column and row of a grid cell, counted from the south-west. */
typedef struct GeoCell {
    uint32_t longitude, latitude;
} GeoCell;

#define GEO_EARTH_RADIUS 6372797.560856                 /* metres */
#define GEO_DEGREE       (3.14159265358979323846 / 180) /* one degree in radians */
#define GEOHASH_SIZE     12 /* the length of a geohash text, including the NUL */

/* Can the place be encoded? Not beyond 180 degrees of longitude, nor near the poles. */
bool geohash_covers(Place place);
uint64_t geohash_of(Place place);
/* Returns the centre of the cell with this score. Any score is accepted, because ZADD can set any number. */
Place geohash_place(double score);
/* Writes the standard geohash string for GEOHASH. Unlike scores, it covers latitudes up to the poles. */
void geohash_write(Place place, char text[GEOHASH_SIZE]);
double geohash_distance(Place a, Place b); /* metres */
double geohash_distance_north(double latitude, double other);

/* Returns the cell that contains the place, on a grid of 2^bits by 2^bits cells. */
GeoCell geohash_cell(Place place, int bits);
Place geohash_corner(GeoCell cell, int bits); /* the cell's south-west corner */
uint64_t geohash_of_cell(GeoCell cell);

#endif
