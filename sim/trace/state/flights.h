/* flights.h -- Flights is the list of messages in flight in a TraceState, in the order in which they were sent.
 *
 * A removed message leaves a gap, and gaps are closed in batches. When a thousand nodes report failures to each other,
 * a million messages are in flight, and shifting the array at each arrival would take minutes. Readers skip the gaps
 * with flights_next:
 *
 *     for (const FlightState *flight = NULL; (flight = flights_next(&state->flights, flight));) */
#ifndef TRACE_FLIGHTS_H
#define TRACE_FLIGHTS_H

#include "sim/base/ids.h"
#include "sim/base/mem.h"
#include "sim/base/time.h"
#include "sim/trace/enums.h"

#include <stdint.h>

typedef struct FlightState { /* a message in flight */
    uint64_t msg, seq;       /* the message's number, and the seq of its MSG_SENT record */
    HostId from, to;
    MsgKind kind;
    bool rare;
    bool ended; /* the message was removed, and this array element is a gap that readers skip */
    uint32_t bytes;
    uint64_t epoch;
    SimTime sent, due; /* due: the expected time of arrival; 0 if the message is cut off or lost */
} FlightState;

typedef struct Flights { /* a zeroed Flights is an empty list */
    uint32_t count;      /* messages in flight */
    uint32_t used;       /* elements in use, with gaps of removed messages; the last is no gap */
    uint32_t capacity;
    FlightState *places;
    uint32_t of_kind[MSG_COUNT], rare_of_kind[MSG_COUNT]; /* messages in flight, by kind */
} Flights;

/* Returns the message after `flight`, the first for NULL, or NULL at the end. It is valid until the list changes. */
const FlightState *flights_next(const Flights *flights, const FlightState *flight);
/* Returns the message with number `msg`, or NULL if it is not in flight. */
const FlightState *flights_find(const Flights *flights, uint64_t msg);
/* Returns the highest number of a message in flight, or 0 if there is none. */
uint64_t flights_last(const Flights *flights);

void flights_reserve(Mem *mem, Flights *flights, uint32_t count);
/* Appends a message whose number is above all in the list. Only when filling an empty list may messages be added in any
 * order; call flights_sort afterwards. */
void flights_add(Mem *mem, Flights *flights, FlightState flight);
void flights_sort(Flights *flights);
void flights_remove(Flights *flights, const FlightState *flight); /* `flight` must be in the list */
void flights_clear(Flights *flights); /* empties the list, keeps its memory */
void flights_copy(Mem *mem, Flights *to, const Flights *from);
void flights_deinit(Mem *mem, Flights *flights);

#endif
