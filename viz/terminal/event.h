/* event.h -- the kind and the fields of a TERMINAL record (docs/reference/trace.md). */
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
/* Fields count from 0. A missing or malformed one is empty, `otherwise` or HOST_NONE. */
Slice terminal_event_field(const TerminalEvent *event, uint32_t index);
uint64_t terminal_event_number(const TerminalEvent *event, uint32_t index, uint64_t otherwise);
HostId terminal_event_host(const TerminalEvent *event, uint32_t index, const Model *model);

#endif
