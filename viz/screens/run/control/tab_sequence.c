/* tab_sequence.c -- chooses the hosts and finds the messages that the Sequence tab draws; see tabs.h. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/scene/message.h"
#include "viz/scene/traffic.h"

#include <string.h>

#define PEER_RECORDS 24u /* how many messages before and after the shown time add_peers examines */
#define BUDGET       60000u /* the records searched per frame */

static void add_host(const App *app, HostList *list, HostId host)
{
    if (host < app->model.state.hosts.count && list->count < SEQUENCE_LANES_MAX &&
        !host_list_has(list, host))
        list->items[list->count++] = host;
}

/* Returns the hosts selected in this tab. Selecting another host elsewhere starts a new selection. */
static HostList *selection(App *app)
{
    HostList *list = &app->tabs.ui.sequence.selected, old = *list;
    *list = (HostList){0};
    add_host(app, list, app->ui.selected);
    for (uint32_t i = 1; old.items[0] == app->ui.selected && i < old.count; i++)
        add_host(app, list, old.items[i]);
    return list;
}

void tab_sequence_toggle(App *app, HostId host)
{
    HostList *list = selection(app), old = *list;
    if (!host_list_has(&old, host) && old.count == SEQUENCE_LANES_MAX) {
        app_message(app, "At most %u hosts can be selected; remove one first.", SEQUENCE_LANES_MAX);
        return;
    }
    *list = (HostList){0};
    for (uint32_t i = 0; i < old.count; i++) {
        if (old.items[i] != host) add_host(app, list, old.items[i]);
    }
    if (!host_list_has(&old, host)) add_host(app, list, host);
    app->ui.selected = list->count > 0 ? list->items[0] : HOST_NONE;
    app->ui.chosen_message = 0;
}

static bool matches(const TraceRecord *record, void *context)
{
    const App *app = context;
    const HostList *hosts = &app->tabs.searched;
    Hop hop;
    if (!traffic_hop(app->source.trace, record, &hop)) return false;
    bool from = host_list_has(hosts, hop.from), to = host_list_has(hosts, hop.to);
    return (hosts->count == 1 ? from || to : from && to) &&
           !(app->tabs.ui.sequence.hides_routine && traffic_is_routine(app->source.trace, record));
}

static bool hop_at(const App *app, uint64_t seq, Hop *hop)
{
    TraceRecord record;
    if (seq == 0 || seq > trace_count(app->source.trace)) return false;
    trace_get(app->source.trace, seq, &record);
    return traffic_hop(app->source.trace, &record, hop);
}

static void add_ends(const App *app, HostList *list, uint64_t seq)
{
    Hop hop;
    if (!hop_at(app, seq, &hop)) return;
    add_host(app, list, hop.from);
    add_host(app, list, hop.to);
}

static void add_sender(const App *app, HostList *list, uint64_t seq)
{
    Hop hop;
    if (hop_at(app, seq, &hop)) add_host(app, list, hop.from);
}

/* Adds lanes for the hosts that exchange messages with the one selected host, those nearest to the shown time first.
 * Hosts that only receive, such as crashed nodes, come last. */
static void add_peers(const App *app, SequenceUi *sequence)
{
    const RecordNumbers *found = &sequence->search.found;
    HostList *lanes = &sequence->lanes;
    uint32_t now = array_until(found, app->model.state.seq);
    for (uint32_t pass = 0; pass < 2; pass++) {
        void (*add)(const App *, HostList *, uint64_t) = pass == 0 ? add_sender : add_ends;
        for (uint32_t i = 0; i < PEER_RECORDS && lanes->count < SEQUENCE_LANES_MAX; i++) {
            if (i < now) add(app, lanes, found->items[now - 1 - i]);
            if (now + i < found->count) add(app, lanes, found->items[now + i]);
        }
    }
}

void tab_sequence_frame(App *app)
{
    SequenceUi *sequence = &app->tabs.ui.sequence;
    const HostList *selected = selection(app);
    HostList hosts = *selected;
    Hop chosen;
    bool is_of_single = selected->count == 1 && hop_at(app, app->ui.chosen_message, &chosen) &&
                        (chosen.from == selected->items[0] || chosen.to == selected->items[0]);
    if (!is_of_single) add_ends(app, &hosts, app->ui.chosen_message);
    if (hosts.count != app->tabs.searched.count ||
        memcmp(hosts.items, app->tabs.searched.items, sizeof(hosts.items)) != 0)
        record_search_clear(&sequence->search);
    sequence->lanes = app->tabs.searched = hosts;
    if (hosts.count == 0) return;
    RecordQuery query = {.trace = app->source.trace,
                         .around = app->model.state.seq,
                         .last = tabs_last_record(app),
                         .before = SEQUENCE_RECORDS,
                         .after = SEQUENCE_RECORDS,
                         .budget = BUDGET,
                         .matches = matches,
                         .context = app};
    record_search_continue(&sequence->search, &query);
    if (hosts.count > 1) return;
    add_ends(app, &sequence->lanes, app->ui.chosen_message);
    add_peers(app, sequence);
}

void tab_sequence_step(App *app, int direction)
{
    const RecordSearch *search = &app->tabs.ui.sequence.search;
    uint64_t now = app->model.state.seq;
    tab_sequence_frame(app);
    int64_t at = direction > 0 ? (int64_t)array_until(&search->found, now)
                               : (int64_t)array_until(&search->found, now - (now > 0)) - 1;
    for (; at >= 0 && at < search->found.count; at += direction) {
        Hop hop;
        if (!hop_at(app, search->found.items[at], &hop) || hop.kind == HOP_ARRIVED) continue;
        app->ui.paused = true;
        run_seek_record(app, search->found.items[at]);
        return;
    }
    if (app->tabs.searched.count > 0 && !search->is_pending)
        app_message(app, direction > 0 ? "There is no later message yet."
                                       : "There is no earlier message.");
}
