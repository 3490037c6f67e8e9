/* flights.h -- the messages under way, in the order sent; part of a TraceState.
 *
 * A message that has ended leaves a gap, which is closed together with many others: when a thousand
 * nodes tell each other of failures, a million messages are under way, and moving all that follow
 * for each that arrives takes minutes. Who reads them steps over the gaps by flights_next:
 *
 *     for (const FlightState *flight = NULL; (flight = flights_next(&state->flights, flight));)
 */
#ifndef TRACE_FLIGHTS_H
#define TRACE_FLIGHTS_H

#include "sim/base/ids.h"
#include "sim/base/mem.h"
#include "sim/base/time.h"
#include "sim/trace/enums.h"

#include <stdbool.h>
#include <stdint.h>

typedef struct FlightState { /* a message under way */
    uint64_t msg, seq;       /* number, growing from one to the next; record that sent it */
    HostId from, to;
    uint8_t kind; /* MsgKind */
    bool rare;
    bool ended; /* a gap; never true of what flights_next and flights_find return */
    uint32_t bytes;
    uint64_t epoch;
    SimTime sent, due; /* due 0: nobody knows (cut or lost) */
} FlightState;

typedef struct Flights { /* all zero: none */
    uint32_t count;      /* messages under way */
    uint32_t used;       /* places with the gaps; the last one is no gap */
    uint32_t capacity;
    FlightState *places;
    uint32_t of_kind[MSG_COUNT], rare_of_kind[MSG_COUNT]; /* how many are under way */
} Flights;

/* The one after `flight`; NULL begins, and ends. Good until the next change. */
const FlightState *flights_next(const Flights *flights, const FlightState *flight);
/* NULL when no such message is under way. */
const FlightState *flights_find(const Flights *flights, uint64_t msg);
/* The number of the last one sent of those under way; 0 when there is none. */
uint64_t flights_last(const Flights *flights);

void flights_reserve(Mem *mem, Flights *flights, uint32_t count);
/* Above flights_last; or all are added to an empty list in any order, and then sorted. */
void flights_add(Mem *mem, Flights *flights, FlightState flight);
void flights_sort(Flights *flights);
void flights_remove(Flights *flights, const FlightState *flight); /* one that flights_find found */
void flights_clear(Flights *flights);                             /* keeps its memory */
void flights_copy(Mem *mem, Flights *to, const Flights *from);
void flights_deinit(Mem *mem, Flights *flights);

#endif
