/* orders.c -- see orders.h. */
#include "viz/figures/migration/orders.h"

#include "sim/trace/record.h"
#include "viz/scene/exchange_labels.h"
#include "viz/scene/request.h"

#include <stdio.h>

#define ENTRIES_MAX  1000u /* most commands and replies that one iteration reads */
#define REPLY_WITHIN 16u   /* most commands and replies searched for the reply to one command */

Orders orders_between(const FigureInput *input, uint64_t after, uint64_t until)
{
    uint32_t first = array_until(&input->index->orders, after);
    uint32_t end = array_until(&input->index->orders, until);
    return (Orders){input, first, end > first + ENTRIES_MAX ? first + ENTRIES_MAX : end, until};
}

static void find_reply(const Orders *orders, uint32_t call, Order *order)
{
    const IndexEntries *entries = &orders->input->index->orders;
    for (uint32_t i = orders->next; i < entries->count && i < orders->next + REPLY_WITHIN; i++) {
        const IndexEntry *entry = &entries->items[i];
        if (entry->seq > orders->until) return;
        if (!entry->is_end || entry->call != call) continue;
        TraceRecord record;
        trace_get(orders->input->model->trace, entry->seq, &record);
        order->is_unanswered = entry->end == CLIENT_LOST;
        order->is_ok = record.type == TRACE_CALL_REPLIED &&
                       request_is_word(record.u.CALL_REPLIED.reply, "+ok");
        return;
    }
}

bool orders_take(Orders *orders, Order *order)
{
    while (orders->next < orders->end) {
        const IndexEntry *entry = &orders->input->index->orders.items[orders->next++];
        TraceRecord record;
        if (entry->is_end) continue;
        trace_get(orders->input->model->trace, entry->seq, &record);
        if (record.type != TRACE_CALL_SENT) continue;
        *order = (Order){entry->seq, record.host, record.u.CALL_SENT.command, true, false};
        find_reply(orders, entry->call, order);
        return true;
    }
    return false;
}

TraceText order_key(TraceText command, uint16_t slot, uint32_t index)
{
    TraceText none = trace_text("");
    if (!request_is_word(request_word(command, 0), "migrate")) return none;
    TraceText first = exchange_key(command);
    if (request_key_slot(first) != slot) return none;
    if (request_word(command, 3).size > 0) return index == 0 ? first : none;
    const char *start = first.chars - (first.chars[-1] == '"');
    return request_word((TraceText){start, command.size - (uint32_t)(start - command.chars)},
                        index);
}

bool order_is(TraceText command, const char *name)
{
    return request_is_word(request_word(command, 0), "cluster") &&
           request_is_word(request_word(command, 1), name);
}

bool order_moves(TraceText command, uint16_t slot)
{
    char number[8];
    snprintf(number, sizeof(number), "%u", slot);
    if (order_is(command, "setslot") || order_is(command, "addslots") ||
        order_is(command, "delslots"))
        return request_is_word(request_word(command, 2), number);
    if (order_is(command, "migration")) return !request_is_word(request_word(command, 2), "status");
    return order_is(command, "migrateslots") || order_is(command, "cancelslotmigrations") ||
           order_key(command, slot, 0).size > 0;
}
