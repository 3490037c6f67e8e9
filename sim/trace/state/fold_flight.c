/* fold_flight.c -- folding of MSG_*: which messages are under way.
 *
 * Message numbers grow in the order of sending. A message ends when it is received or lost, in any
 * order. */
#include "sim/trace/state/fold.h"

#include "sim/base/assert.h"
#include "sim/trace/record.h"

#include <inttypes.h>

static bool fold_sent(TraceState *state, const TraceRecord *record, Error *err)
{
    const TraceMSG_SENT *payload = &record->u.MSG_SENT;
    if (state->flights.count > 0 && flights_last(&state->flights) >= payload->msg) {
        return fold_refuse(err, record, "message %" PRIu64 " is not above the last one, %" PRIu64,
                           payload->msg, flights_last(&state->flights));
    }
    FlightState flight = {
        .msg = payload->msg,
        .seq = record->seq,
        .from = record->host,
        .to = payload->to,
        .kind = (uint8_t)payload->kind,
        .rare = payload->rare,
        .bytes = payload->bytes,
        .epoch = payload->epoch,
        .sent = record->time,
        .due = payload->due,
    };
    flights_add(state->mem, &state->flights, flight);
    return true;
}

static bool fold_received(TraceState *state, const TraceRecord *record, Error *err)
{
    const TraceMSG_RECEIVED *payload = &record->u.MSG_RECEIVED;
    const FlightState *flight = flights_find(&state->flights, payload->msg);
    if (!flight) {
        return fold_refuse(err, record, "message %" PRIu64 " is not in flight", payload->msg);
    }
    if (flight->to != record->host || flight->from != payload->from ||
        flight->kind != payload->kind) {
        return fold_refuse(err, record,
                           "message %" PRIu64 " does not match the message that was sent",
                           payload->msg);
    }
    flights_remove(&state->flights, flight);
    return true;
}

static bool fold_lost(TraceState *state, const TraceRecord *record, Error *err)
{
    const FlightState *flight = flights_find(&state->flights, record->u.MSG_LOST.msg);
    if (!flight) {
        return fold_refuse(err, record, "message %" PRIu64 " is not in flight",
                           record->u.MSG_LOST.msg);
    }
    flights_remove(&state->flights, flight);
    return true;
}

bool fold_flight(TraceState *state, const TraceRecord *record, Error *err)
{
    switch ((int)record->type) {
    case TRACE_MSG_SENT: return fold_sent(state, record, err);
    case TRACE_MSG_RECEIVED: return fold_received(state, record, err);
    case TRACE_MSG_LOST: return fold_lost(state, record, err);
    }
    SIM_ASSERT(false);
    return false;
}
