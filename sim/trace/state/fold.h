/* fold.h -- These functions are the parts of state_apply, one for each group of record types. They are private to
 * sim/trace.
 *
 * To fold a record is to apply it to a TraceState. Each function folds one record whose ids fold.c has checked, or
 * refuses it and leaves the state unchanged. */
#ifndef TRACE_FOLD_H
#define TRACE_FOLD_H

#include "sim/trace/state/state.h"

/* Sets *err to the message, after a prefix such as "record 12 (PEER_FLAGS): ". Returns false. */
bool fold_refuse(Error *err, const TraceRecord *record, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Is the text a node ID, 40 lower-case hex digits? */
bool fold_is_node_id(TraceText text);

/* Returns the host of the record if its process is running or frozen. Otherwise it returns NULL and sets *err. */
HostState *fold_process(TraceState *state, const TraceRecord *record, Error *err);
/* Clears everything that the process of a host believed, after that process has ended. */
void fold_clear_process(TraceState *state, HostId host);

/* Applies a SELF_*, PEER_* or HANDSHAKE_* record, which changes what a process believes, to the state. */
[[nodiscard]] bool fold_belief(TraceState *state, const TraceRecord *record, Error *err);
/* Applies a record that adds or removes failure reports (REPORT_ADDED, REPORT_REMOVED, REPORTS_CHANGED). */
[[nodiscard]] bool fold_reports(TraceState *state, const TraceRecord *record, Error *err);
/* Applies a record about a slot under migration (SLOT_OPENED, SLOT_CLOSED, SLOT_KEYS) to the state. */
[[nodiscard]] bool fold_open_slot(TraceState *state, const TraceRecord *record, Error *err);
/* Applies a CLIENT_MAP record, which changes the slot map of a client, to the state. */
[[nodiscard]] bool fold_client_map(TraceState *state, const TraceRecord *record, Error *err);
/* Applies a record that sends, delivers or loses a message (MSG_*) to the state's list of messages in flight. */
[[nodiscard]] bool fold_flight(TraceState *state, const TraceRecord *record, Error *err);
/* Applies a record that introduces an address, a host, a node or a set of slots to the state. */
[[nodiscard]] bool fold_definition(TraceState *state, const TraceRecord *record, Error *err);

/* Returns whether all ids in the fields of the record have been defined, and otherwise sets *err. */
[[nodiscard]] bool fold_fields_defined(const TraceState *state, const TraceRecord *record,
                                       Error *err);

#endif
