/* geohash.c -- places as scores, and the distance between two; cmd_geo.c and geo_area.c call it.
 *
 * Sines come from angle.c, which gives the same on every machine. */
#include "sim/store/types/geohash.h"

#include "sim/store/types/angle.h"

#include <math.h>

#define LONGITUDE_MAX 180.0
#define LATITUDE_MAX  85.05112878
#define BITS          26 /* of the number of a cell, in each direction */
#define TWO_TO_63     9223372036854775808.0

/* --- scores --- */

bool geohash_covers(Place place)
{
    return place.longitude >= -LONGITUDE_MAX && place.longitude <= LONGITUDE_MAX &&
           place.latitude >= -LATITUDE_MAX && place.latitude <= LATITUDE_MAX;
}

/* Degrees from -max to max. At max itself it is the cell behind the last. */
static uint32_t cell_of(double degrees, double max, int bits)
{
    return (uint32_t)((degrees + max) / (2 * max) * (double)(UINT32_C(1) << bits));
}

static double edge_of(uint32_t cell, double max, int bits)
{
    return -max + (double)cell / (double)(UINT32_C(1) << bits) * (2 * max);
}

GeoCell geohash_cell(Place place, int bits)
{
    return (GeoCell){cell_of(place.longitude, LONGITUDE_MAX, bits),
                     cell_of(place.latitude, LATITUDE_MAX, bits)};
}

Place geohash_corner(GeoCell cell, int bits)
{
    return (Place){edge_of(cell.longitude, LONGITUDE_MAX, bits),
                   edge_of(cell.latitude, LATITUDE_MAX, bits)};
}

uint64_t geohash_of_cell(GeoCell cell)
{
    uint64_t hash = 0;
    for (int bit = 0; bit < 32; bit++) {
        hash |= (uint64_t)(cell.latitude >> bit & 1) << (2 * bit);
        hash |= (uint64_t)(cell.longitude >> bit & 1) << (2 * bit + 1);
    }
    return hash;
}

uint64_t geohash_of(Place place)
{
    return geohash_of_cell(geohash_cell(place, BITS));
}

/* C leaves open what a number beyond 64 bits becomes; this is what redis-server's usual machine makes of it. */
static uint64_t hash_of_score(double score)
{
    if (score >= 2 * TWO_TO_63) return 0;
    if (score >= 0) return (uint64_t)score;
    return score >= -TWO_TO_63 ? (uint64_t)(int64_t)score : UINT64_C(1) << 63;
}

Place geohash_place(double score)
{
    uint64_t hash = hash_of_score(score);
    GeoCell cell = {0};
    for (int bit = 0; bit < 32; bit++) {
        cell.latitude |= (uint32_t)(hash >> (2 * bit) & 1) << bit;
        cell.longitude |= (uint32_t)(hash >> (2 * bit + 1) & 1) << bit;
    }
    Place low = geohash_corner(cell, BITS);
    Place high = geohash_corner((GeoCell){cell.longitude + 1, cell.latitude + 1}, BITS);
    return (Place){fmin((low.longitude + high.longitude) / 2, LONGITUDE_MAX),
                   fmin((low.latitude + high.latitude) / 2, LATITUDE_MAX)};
}

void geohash_write(Place place, char text[GEOHASH_SIZE])
{
    static const char digits[] = "0123456789bcdefghjkmnpqrstuvwxyz";
    GeoCell cell = {cell_of(place.longitude, 180, BITS), cell_of(place.latitude, 90, BITS)};
    uint64_t hash = geohash_of_cell(cell);
    for (int i = 0; i < 10; i++) text[i] = digits[hash >> (47 - 5 * i) & 31];
    text[10] = '0'; /* redis-server has no bits for it */
    text[11] = '\0';
}

/* --- distances --- */

double geohash_distance_north(double latitude, double other)
{
    return GEO_EARTH_RADIUS * fabs(other * GEO_DEGREE - latitude * GEO_DEGREE);
}

/* The haversine formula, on a ball. */
double geohash_distance(Place a, Place b)
{
    double east = angle_sine(fabs(b.longitude * GEO_DEGREE - a.longitude * GEO_DEGREE) / 2);
    if (east == 0) return geohash_distance_north(a.latitude, b.latitude);
    double north = angle_sine(fabs(b.latitude * GEO_DEGREE - a.latitude * GEO_DEGREE) / 2);
    double square = north * north + angle_cosine(a.latitude * GEO_DEGREE) *
                                        angle_cosine(b.latitude * GEO_DEGREE) * east * east;
    return 2 * GEO_EARTH_RADIUS * angle_of_sine(sqrt(square));
}
