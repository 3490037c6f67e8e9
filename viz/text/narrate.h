/* narrate.h -- A Narrator prints a trace as readable text, for `slotscope run`: the script's steps and narration, and
 * the events of the nodes.
 *
 * Similar events of several nodes in close succession become one line, and long lists of peers are counted. Pings,
 * changes of belief and other routine records are omitted. The text depends only on the records, and not on how many
 * calls it takes to read a growing trace. */
#ifndef TEXT_NARRATE_H
#define TEXT_NARRATE_H

#include "sim/trace/state/state.h"
#include "viz/text/printer.h"

typedef struct Narrator Narrator;

/* Creates a narrator that prints `trace` to `printer`. Both are borrowed. */
Narrator *narrator_create(const Trace *trace, Printer *printer);
void narrator_destroy(Narrator *narrator); /* NULL is allowed */

/* Omits the events of the nodes, so that only titles, narration, questions and results are printed. Call it before the
 * first record. */
void narrator_leave_out_events(Narrator *narrator);

/* A callback that asks the user to answer the question just printed. Returns a choice from 1 to `count`, or 0. */
typedef uint32_t NarratorAsk(void *context, uint32_t count);
/* Sets the callback through which the user answers the questions of a lesson. */
void narrator_ask_with(Narrator *narrator, NarratorAsk *ask, void *context);

/* A callback that receives one event of the nodes, as a sentence without its full stop. */
typedef void NarratorListener(void *context, SimTime time, const char *text, Style style);
/* From now on the events go to the listener instead of the printer. */
void narrator_pass_events(Narrator *narrator, NarratorListener *listener, void *context);

/* Narrates the new records of the trace. A line is held back as long as later events can still be merged into it. */
void narrator_read(Narrator *narrator);
/* Narrates the next record of the trace, which the caller has already decoded. */
void narrator_take(Narrator *narrator, const TraceRecord *record);
/* Reads the remaining records, and prints all lines, including those that were waiting for more events to merge. */
void narrator_finish(Narrator *narrator);

/* Prints the description of a lesson's figure. */
void narrator_print_figure(Narrator *narrator, const char *description);

/* Prints what the records so far have left pending, such as the answer to a question. */
void narrator_pause(Narrator *narrator);

#endif
