/* hops.c -- see hops.h. */
#include "viz/terminal/hops.h"

#include "sim/trace/record.h"
#include "viz/terminal/event.h"
#include "viz/terminal/text.h"

static TerminalResult result_named(Slice name)
{
    static const char *const names[] = {
        [TERMINAL_RESULT_OK] = "ok",           [TERMINAL_RESULT_MOVED] = "moved",
        [TERMINAL_RESULT_ASK] = "ask",         [TERMINAL_RESULT_ERROR] = "error",
        [TERMINAL_RESULT_REFUSED] = "refused", [TERMINAL_RESULT_CLOSED] = "closed"};
    for (uint32_t i = TERMINAL_RESULT_OK; i < ARRAY_LENGTH(names); i++) {
        if (slice_is(name, names[i])) return (TerminalResult)i;
    }
    return TERMINAL_RESULT_ERROR;
}

static TerminalHop *add_hop(TerminalHops *hops, HostId host, const TraceRecord *record)
{
    if (hops->count == TERMINAL_HOPS_MAX)
        array_remove_at(hops->hops, &hops->count, 0, sizeof(TerminalHop));
    hops->hops[hops->count] = (TerminalHop){
        .host = host, .slot = SLOT_COUNT, .target = HOST_NONE, .request_seq = record->seq};
    return &hops->hops[hops->count++];
}

static void read_request(TerminalHops *hops, const Model *model, const TraceRecord *record)
{
    TerminalEvent event = terminal_event(record);
    HostId host = terminal_event_host(&event, 0, model);
    if (host == HOST_NONE) return;
    TerminalHop *hop = add_hop(hops, host, record);
    uint64_t slot = terminal_event_number(&event, 2, SLOT_COUNT);
    if (slot < SLOT_COUNT) hop->slot = (uint16_t)slot;
    terminal_printable(terminal_event_field(&event, 1), hop->name, sizeof(hop->name));
}

static void read_reply(TerminalHops *hops, const Model *model, const TraceRecord *record)
{
    TerminalEvent event = terminal_event(record);
    HostId host = terminal_event_host(&event, 0, model);
    if (host == HOST_NONE) return;
    TerminalHop *hop = hops->count > 0 ? &hops->hops[hops->count - 1] : NULL;
    /* A failed connection has a reply record but no request record, so add the missing request here. */
    if (!hop || hop->host != host) hop = add_hop(hops, host, record);
    hop->result = result_named(terminal_event_field(&event, 1));
    hop->target = terminal_event_host(&event, 2, model);
    hop->reply_seq = record->seq;
    terminal_printable(terminal_event_field(&event, 3), hop->reply, sizeof(hop->reply));
}

void terminal_hops_read(TerminalHops *hops, const Model *model, const TraceRecord *record)
{
    TerminalEvent event = terminal_event(record);
    if (slice_is(event.kind, "input")) {
        if (!hops->tool_is_running) *hops = (TerminalHops){.tool_host = HOST_NONE};
        hops->input_seq = record->seq;
        hops->is_running = true;
    } else if (slice_is(event.kind, "prompt")) {
        hops->is_running = false;
        if (slice_is(event.text, TERMINAL_SHELL_PROMPT)) hops->tool_is_running = false;
    } else if (slice_is(event.kind, "tool")) {
        terminal_printable(terminal_event_field(&event, 0), hops->tool, sizeof(hops->tool));
        hops->tool_host = terminal_event_host(&event, 1, model);
        hops->tool_seq = record->seq;
        hops->tool_is_running = true;
    } else if (slice_is(event.kind, "request")) {
        read_request(hops, model, record);
    } else if (slice_is(event.kind, "reply")) {
        read_reply(hops, model, record);
    }
}
