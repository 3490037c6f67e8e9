/* narrate.h -- a trace told to people: chapters, the narrator's words, and what the nodes did.
 *
 * Reads the records in order and writes lines. What several nodes do within a moment becomes one
 * line; what one line would say of many peers is counted. Pings, beliefs and other routine are left
 * out. Depends on the records alone, so equal traces are told in equal words; it makes no
 * difference in how many pieces a growing trace is read. */
#ifndef TEXT_NARRATE_H
#define TEXT_NARRATE_H

#include "sim/trace/state/state.h"
#include "viz/text/printer.h"

typedef struct Narrator Narrator; /* opaque; narrate.c */

/* Tells `trace` (borrowed) into `printer` (borrowed). */
Narrator *narrator_create(const Trace *trace, Printer *printer);
void narrator_destroy(Narrator *narrator); /* NULL is allowed */

/* Before the first record: only the story is told: titles, words, questions, results; not what the nodes do. */
void narrator_leave_out_events(Narrator *narrator);

/* Returns the choice of the reader, from 1 to `count`, or 0 for none. The question is in the printer. */
typedef uint32_t NarratorAsk(void *context, uint32_t count);
/* From now on the reader answers the questions of a lesson. */
void narrator_ask_with(Narrator *narrator, NarratorAsk *ask, void *context);

/* Takes one event of the nodes, as a sentence without its full stop. */
typedef void NarratorListener(void *context, SimTime time, const char *text, Style style);
/* From now on the events go to the listener instead of the printer. */
void narrator_pass_events(Narrator *narrator, NarratorListener *listener, void *context);

/* Reads what is new in the trace. Lines that may still grow are held back. */
void narrator_read(Narrator *narrator);
/* The same for the next record, which the caller has decoded. */
void narrator_take(Narrator *narrator, const TraceRecord *record);
/* After the last record: whatever was held back. */
void narrator_finish(Narrator *narrator);

#endif
