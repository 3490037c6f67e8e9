/* event.c -- see event.h. */
#include "viz/terminal/event.h"

#include "sim/base/text/scan.h"
#include "sim/trace/record.h"

TerminalEvent terminal_event(const TraceRecord *record)
{
    TraceText kind = record->u.TERMINAL.kind, text = record->u.TERMINAL.text;
    return (TerminalEvent){{kind.chars, kind.size}, {text.size > 0 ? text.chars : "", text.size}};
}

Slice terminal_event_field(const TerminalEvent *event, uint32_t index)
{
    Slice rest = event->text;
    for (uint32_t i = 0; i < index; i++) rest = scan_from(rest, scan_until(rest, 0, "\t") + 1);
    return (Slice){rest.chars, scan_until(rest, 0, "\t")};
}

uint64_t terminal_event_number(const TerminalEvent *event, uint32_t index, uint64_t otherwise)
{
    int64_t number;
    bool is_valid = slice_integer(terminal_event_field(event, index), &number) && number >= 0;
    return is_valid ? (uint64_t)number : otherwise;
}

HostId terminal_event_host(const TerminalEvent *event, uint32_t index, const Model *model)
{
    uint64_t number = terminal_event_number(event, index, HOST_NONE);
    return number < model->state.hosts.count ? (HostId)number : HOST_NONE;
}
