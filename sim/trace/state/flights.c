/* flights.c -- the list of messages under way, where taking one out costs little. */
#include "sim/trace/state/flights.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"

#include <stdlib.h>
#include <string.h>

#define GAPS_MIN 64 /* fewer are not worth closing */

/* --- reading --- */

const FlightState *flights_next(const Flights *flights, const FlightState *flight)
{
    if (flights->count == 0) return NULL;
    const FlightState *end = flights->places + flights->used;
    flight = flight ? flight + 1 : flights->places;
    while (flight < end && flight->ended) flight++;
    return flight < end ? flight : NULL;
}

const FlightState *flights_find(const Flights *flights, uint64_t msg)
{
    if (flights->used == 0 || msg > flights_last(flights)) return NULL;
    /* Numbers grow by at least one from place to place, and by exactly one since gaps were last closed. */
    uint64_t later = flights_last(flights) - msg;
    uint32_t at = later < flights->used ? flights->used - 1 - (uint32_t)later : 0;
    if (flights->places[at].msg != msg)
        array_search(at, at, flights->used - 1, flights->places[at].msg < msg);
    const FlightState *found = &flights->places[at];
    return found->msg == msg && !found->ended ? found : NULL;
}

uint64_t flights_last(const Flights *flights)
{
    return flights->count > 0 ? flights->places[flights->used - 1].msg : 0;
}

/* --- changing --- */

void flights_reserve(Mem *mem, Flights *flights, uint32_t count)
{
    if (count <= flights->capacity) return;
    flights->places =
        array_grow(mem, flights->places, &flights->capacity, count, sizeof(*flights->places));
}

void flights_add(Mem *mem, Flights *flights, FlightState flight)
{
    SIM_ASSERT(!flight.ended);
    SIM_ASSERT(flight.kind < MSG_COUNT);
    flights_reserve(mem, flights, flights->used + 1);
    flights->places[flights->used++] = flight;
    flights->count++;
    flights->of_kind[flight.kind]++;
    flights->rare_of_kind[flight.kind] += flight.rare;
}

static int by_number(const void *left, const void *right)
{
    const FlightState *a = left, *b = right;
    return (a->msg > b->msg) - (a->msg < b->msg);
}

void flights_sort(Flights *flights)
{
    SIM_ASSERT(flights->used == flights->count);
    if (flights->count > 1)
        qsort(flights->places, flights->count, sizeof(*flights->places), by_number);
}

static void close_gaps(Flights *flights)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < flights->used; i++) {
        if (!flights->places[i].ended) flights->places[kept++] = flights->places[i];
    }
    SIM_ASSERT(kept == flights->count);
    flights->used = kept;
}

void flights_remove(Flights *flights, const FlightState *flight)
{
    FlightState *place = &flights->places[flight - flights->places];
    SIM_ASSERT(!place->ended);
    place->ended = true;
    flights->count--;
    flights->of_kind[place->kind]--;
    flights->rare_of_kind[place->kind] -= place->rare;
    while (flights->used > 0 && flights->places[flights->used - 1].ended) flights->used--;
    uint32_t gaps = flights->used - flights->count;
    if (gaps >= GAPS_MIN && gaps > flights->count) close_gaps(flights);
}

void flights_clear(Flights *flights)
{
    *flights = (Flights){.capacity = flights->capacity, .places = flights->places};
}

void flights_copy(Mem *mem, Flights *to, const Flights *from)
{
    flights_reserve(mem, to, from->used);
    if (from->used > 0) memcpy(to->places, from->places, from->used * sizeof(*from->places));
    to->used = from->used;
    to->count = from->count;
    memcpy(to->of_kind, from->of_kind, sizeof(to->of_kind));
    memcpy(to->rare_of_kind, from->rare_of_kind, sizeof(to->rare_of_kind));
}

void flights_deinit(Mem *mem, Flights *flights)
{
    mem_free(mem, flights->places, flights->capacity * sizeof(*flights->places));
    *flights = (Flights){0};
}
