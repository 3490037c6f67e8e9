/* details_message.c -- lists the Node tab for a selected message: its fate, its header and its gossip entries, and the
 * buttons that drop or delay it. */
#include "viz/screens/run/parts.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/scene/markup.h"
#include "viz/scene/message.h"
#include "viz/scene/panel.h"

#include <inttypes.h>

static Text *add_row(Content *content, const char *name)
{
    return &content_format(content, CONTENT_ROW, "%s", name)->value;
}

static void add_fate(const Model *model, const MessageView *view, Content *content)
{
    Text *text = &content_format(content, CONTENT_NOTE, "%s bytes, sent at %.6f s. ",
                                 count_text(view->bytes).chars, (double)view->sent / 1e9)
                      ->text;
    DurationText took =
        duration_text(view->ended ? view->ended - view->sent : 0, DURATION_MEASURED);
    SimSpan delay;
    bool has_fault = message_fault(model->trace, view->seq, &delay);
    if (has_fault && delay == 0) text_append(text, "A fault has dropped it.");
    else if (view->outcome == MESSAGE_STOPPED)
        text_append(text, state_reachable(&model->state, view->from, view->to)
                              ? "It has not arrived: TCP holds it back, or its receiver is down."
                              : "It has not arrived: its link is cut.");
    else if (view->outcome == MESSAGE_LOST) text_append(text, "It was lost after %s.", took.chars);
    else if (view->outcome == MESSAGE_ARRIVED && view->ended)
        text_append(text, "It arrived after %s.", took.chars);
    else if (view->outcome == MESSAGE_FLYING && view->due > model->time)
        text_append(text, "It arrives in %s.",
                    duration_text(view->due - model->time, DURATION_MEASURED).chars);
    if (has_fault && delay > 0)
        text_append(text, " A fault has delayed it by %s.",
                    duration_text(delay, DURATION_EXACT).chars);
}

static void add_header(const Model *model, const LoggedHeartbeat *heartbeat, Content *content)
{
    const char *whose = heartbeat->replica_of == NODE_NONE ? "Its" : "Its primary's";
    content_format(content, CONTENT_HEADING, "The header: what the sender says about itself");
    Text *role = add_row(content, "Its role");
    text_append(role, "%s", heartbeat->replica_of == NODE_NONE ? "primary" : "replica of ");
    if (heartbeat->replica_of != NODE_NONE)
        trace_node_name(&model->state, heartbeat->replica_of, role);
    if (heartbeat->slots < bitpool_count(model->state.slots))
        text_append(&content_format(content, CONTENT_ROW, "%s slots and configEpoch", whose)->value,
                    "%s slots, epoch %" PRIu64,
                    count_text(bitpool_members(model->state.slots, heartbeat->slots)).chars,
                    heartbeat->config_epoch);
    text_append(add_row(content, "The highest epoch that it knows"), "%" PRIu64,
                heartbeat->current_epoch);
}

static void add_gossip(const Model *model, const LoggedHeartbeat *heartbeat, Content *content)
{
    if (heartbeat->gossip_count > 0)
        content_format(content, CONTENT_HEADING, "The gossip: what it believes of other nodes");
    for (uint32_t i = 0; i < heartbeat->gossip_count && i < BUS_LOG_ENTRIES; i++) {
        LoggedGossip entry = heartbeat->gossip[i];
        ContentItem *row = content_format(content, CONTENT_ROW, "*");
        trace_node_name(&model->state, entry.node, &row->text);
        text_append(&row->text, "*, a %s", entry.flags & FLAG_PRIMARY ? "primary" : "replica");
        text_append(&row->value, "%s",
                    entry.flags & FLAG_FAIL    ? "has failed (FAIL)"
                    : entry.flags & FLAG_PFAIL ? "does not reply (PFAIL)"
                                               : "is not suspected");
        row->mark = entry.flags & (FLAG_FAIL | FLAG_PFAIL) ? CONTENT_WRONG : CONTENT_UNMARKED;
    }
    if (heartbeat->gossip_count > BUS_LOG_ENTRIES)
        content_format(content, CONTENT_NOTE, "Its other entries (%u) were not kept.",
                       heartbeat->gossip_count - BUS_LOG_ENTRIES);
}

static void add_faults(Content *content)
{
    static const SimSpan delays[] = {100 * SIM_MS, SIM_SEC, 10 * SIM_SEC};
    content_add_button(content, "Drop", RUN_MESSAGE_FAULT, 0);
    for (size_t i = 0; i < ARRAY_LENGTH(delays); i++)
        text_append(&content_add_button(content, i == 0 ? "Delay by " : "", RUN_MESSAGE_FAULT,
                                        (int64_t)delays[i])
                         ->text,
                    "%s", duration_text(delays[i], DURATION_EXACT).chars);
}

void details_add_message(const RunScreen *screen, Content *content)
{
    const Model *model = screen->source->model;
    MessageView view;
    if (!message_chosen(model, screen->ui, &view)) {
        content_format(content, CONTENT_NOTE, "The selected message is no longer kept.");
        return;
    }
    const LoggedHeartbeat *heartbeat = message_contents(screen->ui->bus, view.seq, view.sent);
    content_format(content, CONTENT_TITLE, "%s from *%s* to *%s*", msg_word(view.kind),
                   panel_host(model, view.from), panel_host(model, view.to));
    add_fate(model, &view, content);
    if (!screen->ui->is_served && !screen->lab) add_faults(content);
    if (!heartbeat || view.kind == MSG_AUTH_REQUEST)
        message_says(model, &view, &content_add(content, CONTENT_TEXT, trace_text(""))->text);
    if (heartbeat) {
        add_header(model, heartbeat, content);
        add_gossip(model, heartbeat, content);
        return;
    }
    if (view.epoch > 0)
        text_append(add_row(content, "The sender's currentEpoch"), "%" PRIu64, view.epoch);
    if (view.kind == MSG_PING || view.kind == MSG_PONG)
        content_format(
            content, CONTENT_NOTE,
            "Its gossip entries are known only in a live run, for the latest heartbeats.");
}
