/* event.h -- These functions parse a TERMINAL record into its kind and its tab-separated fields
 * (docs/reference/trace.md), for all code that reads the terminal from a trace. */
#ifndef TERMINAL_EVENT_H
#define TERMINAL_EVENT_H

#include "sim/base/slice.h"
#include "viz/model/model.h"

#define TERMINAL_SHELL_PROMPT        "$ "
#define TERMINAL_CONTINUATION_PROMPT "> "

typedef struct TerminalEvent {
    Slice kind, text; /* borrowed from the record */
} TerminalEvent;

TerminalEvent terminal_event(const TraceRecord *record);
/* These return tab-separated field `index` of the event, counted from 0, as text, as a number or as a host. For a
 * missing or malformed field, they return an empty slice, `otherwise` and HOST_NONE respectively. */
Slice terminal_event_field(const TerminalEvent *event, uint32_t index);
uint64_t terminal_event_number(const TerminalEvent *event, uint32_t index, uint64_t otherwise);
HostId terminal_event_host(const TerminalEvent *event, uint32_t index, const Model *model);

#endif
