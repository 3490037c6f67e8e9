/* geo_area.c -- see geo_area.h; cmd_geosearch.c calls it.
 *
 * The earth is cut into 2^n by 2^n cells, and n is chosen so that the cell of the centre and its eight neighbours cover
 * the area. The scores of a cell are one range. A reply that is not sorted shows in which order the ranges are looked
 * through. */
#include "sim/store/types/geo_area.h"

#include "sim/store/types/angle.h"

#include <math.h>

#define HALF_EQUATOR 20037726.37 /* metres */
#define BITS_MAX     26

typedef struct Grid {
    int bits; /* of a number of a cell, in each direction */
    GeoCell centre;
} Grid;

typedef struct Bounds {
    double west, east, south, north; /* degrees */
} Bounds;

/* From the cell of the centre, in the order of the search. */
static const struct {
    int north, east;
} steps[GEO_RANGES_MAX] = {{0, 0}, {1, 0},  {-1, 0}, {0, 1},  {0, -1},
                           {1, 1}, {1, -1}, {-1, 1}, {-1, -1}};

/* geohashBoundingBox. A metre is the most degrees of longitude on the side that is nearer to a pole. */
static Bounds bounds_of(const GeoArea *area)
{
    double height = area->unit * (area->is_box ? area->height / 2 : area->radius);
    double width = area->unit * (area->is_box ? area->width / 2 : area->radius);
    double latitude = area->centre.latitude, up = height / GEO_EARTH_RADIUS / GEO_DEGREE;
    double side = latitude < 0 ? latitude - up : latitude + up;
    double across = width / GEO_EARTH_RADIUS / angle_cosine(side * GEO_DEGREE) / GEO_DEGREE;
    return (Bounds){area->centre.longitude - across, area->centre.longitude + across, latitude - up,
                    latitude + up};
}

/* geohashEstimateStepsByRadius */
static int bits_for(const GeoArea *area)
{
    double radius = area->radius, latitude = fabs(area->centre.latitude);
    if (area->is_box)
        radius =
            sqrt((area->width / 2) * (area->width / 2) + (area->height / 2) * (area->height / 2));
    radius *= area->unit;
    if (radius == 0) return BITS_MAX;
    int bits = -1;
    for (; radius < HALF_EQUATOR; radius *= 2) bits++;
    if (latitude > 66) bits--; /* towards the poles cells are narrow */
    if (latitude > 80) bits--;
    return bits < 1 ? 1 : bits > BITS_MAX ? BITS_MAX : bits;
}

/* Round the earth, where the next cell is the first again. A place at the very edge lies behind the last cell, where it
 * stays unless its cell moves. */
static uint32_t moved(uint32_t cell, int by, int bits)
{
    return by == 0 ? cell : (cell + (uint32_t)by) & ((UINT32_C(1) << bits) - 1);
}

static GeoCell neighbour(const Grid *grid, int north, int east)
{
    return (GeoCell){moved(grid->centre.longitude, east, grid->bits),
                     moved(grid->centre.latitude, north, grid->bits)};
}

static Bounds bounds_of_cell(GeoCell cell, int bits)
{
    Place low = geohash_corner(cell, bits);
    Place high = geohash_corner((GeoCell){cell.longitude + 1, cell.latitude + 1}, bits);
    return (Bounds){low.longitude, high.longitude, low.latitude, high.latitude};
}

/* The area ends before the neighbours do. */
static bool is_covered(const Grid *grid, const Bounds *bounds)
{
    return !(bounds_of_cell(neighbour(grid, 1, 0), grid->bits).north < bounds->north ||
             bounds_of_cell(neighbour(grid, -1, 0), grid->bits).south > bounds->south ||
             bounds_of_cell(neighbour(grid, 0, 1), grid->bits).east < bounds->east ||
             bounds_of_cell(neighbour(grid, 0, -1), grid->bits).west > bounds->west);
}

static GeoRange range_of(GeoCell cell, int bits)
{
    int shift = 2 * (BITS_MAX - bits);
    uint64_t hash = geohash_of_cell(cell);
    return (GeoRange){(double)(hash << shift), (double)((hash + 1) << shift)};
}

uint32_t geo_area_ranges(const GeoArea *area, GeoRange ranges[GEO_RANGES_MAX])
{
    Grid grid = {.bits = bits_for(area)};
    Bounds bounds = {0}, own;
    uint32_t count = 0, last = 0;
    grid.centre = geohash_cell(area->centre, grid.bits);
    if (grid.bits > 1) { /* with four cells there is nothing to choose */
        bounds = bounds_of(area);
        if (!is_covered(&grid, &bounds)) grid.bits--;
        grid.centre = geohash_cell(area->centre, grid.bits);
    }
    own = bounds_of_cell(grid.centre, grid.bits);
    for (uint32_t i = 0; i < GEO_RANGES_MAX; i++) {
        int north = steps[i].north, east = steps[i].east;
        bool is_needless =
            grid.bits > 1 &&
            ((north < 0 && own.south < bounds.south) || (north > 0 && own.north > bounds.north) ||
             (east < 0 && own.west < bounds.west) || (east > 0 && own.east > bounds.east));
        if (is_needless) continue;
        GeoRange range = range_of(neighbour(&grid, north, east), grid.bits);
        /* On a grid of four cells, neighbours on both sides are the same. */
        if (last > 0 && range.low == ranges[count - 1].low) continue;
        ranges[count++] = range;
        last = i;
    }
    return count;
}

bool geo_area_has(const GeoArea *area, Place place, double *metres)
{
    Place across = {area->centre.longitude, place.latitude};
    if (!area->is_box) {
        *metres = geohash_distance(area->centre, place);
        return !(*metres > area->radius * area->unit);
    }
    if (geohash_distance_north(place.latitude, area->centre.latitude) >
        area->height * area->unit / 2)
        return false;
    if (geohash_distance(place, across) > area->width * area->unit / 2) return false;
    *metres = geohash_distance(area->centre, place);
    return true;
}
