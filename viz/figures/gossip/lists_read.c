/* lists_read.c -- see lists_read.h. */
#include "viz/figures/gossip/lists_read.h"

#include "sim/trace/record.h"
#include "viz/figures/gossip/fact.h"

#define RECORDS_MAX 1024u /* only the latest records of each type are examined */

NodeId lists_node_at(const Lists *self, uint32_t place)
{
    return self->state->hosts.items[self->hosts[place]].node;
}

Belief lists_belief_at(const Lists *self, uint32_t list, uint32_t row)
{
    NodeId node = lists_node_at(self, row);
    return node < self->state->nodes.count ? *state_belief(self->state, self->hosts[list], node)
                                           : belief_blank();
}

void lists_choose_nodes(Lists *self)
{
    const FigureInput *input = self->input;
    uint32_t hosts = input->model->hosts.count, reserved = 0;
    for (int pass = 0; pass < 2; pass++) {
        for (uint32_t host = 0; host < hosts; host++) {
            if (!figure_has_actor(input, (HostId)host) ||
                !state_in_cluster(&self->state->hosts.items[host]))
                continue;
            bool is_wanted = host == self->subject || bitset_has(input->named, host);
            if (pass == 0) {
                self->total++;
                reserved += is_wanted;
            } else if (self->count + (is_wanted ? 0 : reserved) < LISTS_MAX) {
                self->hosts[self->count++] = (HostId)host;
                reserved -= is_wanted;
            }
        }
    }
}

/* Returns the entry for `node` in the table of known nodes of `host`, or NULL unless both are drawn. */
static Entry *entry_of(Lists *self, HostId host, NodeId node)
{
    uint32_t list = 0, row = 0;
    while (list < self->count && self->hosts[list] != host) list++;
    while (row < self->count && lists_node_at(self, row) != node) row++;
    return list < self->count && row < self->count ? &self->entries[list][row] : NULL;
}

/* Marks as new the table entries that the beat's records of `type` (PEER_ADDED, PEER_SLOTS or PEER_ADDR) changed. */
static void find_changes(Lists *self, TraceType type, const char *part)
{
    TraceRecord record;
    Records records = figure_records(self->input, (int)type, self->input->messages);
    for (uint32_t i = 0; i < RECORDS_MAX && records_take_last(&records, &record); i++) {
        NodeId peer = type == TRACE_PEER_ADDED   ? record.u.PEER_ADDED.peer
                      : type == TRACE_PEER_SLOTS ? record.u.PEER_SLOTS.peer
                                                 : record.u.PEER_ADDR.peer;
        Entry *entry = entry_of(self, record.host, peer);
        if (!entry || entry->state != ENTRY_LISTED) continue;
        HostId from = fact_sender(self->input->model, &record);
        bool is_loaded =
            from == HOST_NONE && record.time == self->state->hosts.items[record.host].since;
        if (!is_loaded) *entry = (Entry){ENTRY_NEW, from, record.seq, .part = part};
    }
}

/* Finds the table entries that CLUSTER FORGET removed, to draw them struck out. They stay until the end of the beat or,
 * with the figure's option show = "timers", for the 60 s in which the node ignores gossip about them. */
static void find_removals(Lists *self)
{
    bool has_timers = figure_lists(self->input, "show", "timers");
    TraceRecord record;
    Records records = figure_records(self->input, TRACE_PEER_REMOVED, 0);
    for (uint32_t i = 0; i < RECORDS_MAX && records_take_last(&records, &record); i++) {
        Entry *entry = entry_of(self, record.host, record.u.PEER_REMOVED.peer);
        if (!entry || entry->state != ENTRY_ABSENT) continue;
        entry->left = has_timers ? fact_forget_left(self->input, &record) : 0;
        entry->seq = record.seq;
        entry->from = fact_sender(self->input->model, &record);
        entry->part = "tombstone";
        if (has_timers ? entry->left > 0 : record.seq > self->input->messages)
            entry->state = ENTRY_FORGOTTEN;
    }
}

static void find_ignored_gossip(Lists *self)
{
    NodeId subject = self->state->hosts.items[self->subject].node;
    TraceRecord record;
    Records records = figure_records(self->input, TRACE_HEARTBEAT, self->input->messages);
    for (uint32_t i = 0; i < RECORDS_MAX && records_take_last(&records, &record); i++) {
        Entry *entry = entry_of(self, record.host, subject);
        if (!entry || entry->left == 0 || record.seq < entry->seq ||
            !fact_gossip_names(self->input->model, &record, self->subject))
            continue;
        if (entry->ignored && figure_has_actor(self->input, entry->gossiper)) continue;
        entry->ignored = record.seq;
        entry->gossiper = record.u.HEARTBEAT.from;
    }
}

static void find_strangers(Lists *self)
{
    TraceRecord record;
    Records records = figure_records(self->input, TRACE_HEARTBEAT, self->input->messages);
    for (uint32_t i = 0; i < RECORDS_MAX && records_take_last(&records, &record); i++) {
        HostId from = record.u.HEARTBEAT.from;
        if (record.u.HEARTBEAT.kind != MSG_PING || from >= self->state->hosts.count) continue;
        Entry *entry = entry_of(self, record.host, self->state->hosts.items[from].node);
        if (entry &&
            (entry->state == ENTRY_ABSENT ||
             (entry->state == ENTRY_NEW && entry->from != from && record.seq < entry->seq)))
            entry->untrusted = record.seq;
    }
}

bool lists_shows_disk(const Lists *self, HostId host)
{
    return figure_lists(self->input, "show", "disks") &&
           self->state->hosts.items[host].status == PROCESS_DEAD;
}

/* Fills in the host's table of known nodes as its nodes.conf has it. A node saves each change, so the file has the
 * entries that its last process added and did not remove. */
static void find_stored(Lists *self, HostId host)
{
    uint64_t start =
        records_last_of(figure_records(self->input, TRACE_PROCESS_STARTED, 0), host).seq;
    TraceRecord record;
    Records records = figure_records(self->input, TRACE_PEER_ADDED, start);
    while (records_take_first(&records, &record)) {
        Entry *entry = record.host == host ? entry_of(self, host, record.u.PEER_ADDED.peer) : NULL;
        if (entry) *entry = (Entry){ENTRY_LISTED, .seq = record.seq};
    }
    records = figure_records(self->input, TRACE_PEER_REMOVED, start);
    while (records_take_first(&records, &record)) {
        Entry *entry =
            record.host == host ? entry_of(self, host, record.u.PEER_REMOVED.peer) : NULL;
        if (entry && entry->seq < record.seq) entry->state = ENTRY_ABSENT;
    }
}

bool lists_shows_stored_addresses(const Lists *self)
{
    return figure_lists(self->input, "show", "addresses") &&
           !figure_lists(self->input, "show", "ids") && !figure_lists(self->input, "show", "slots");
}

void lists_find_entries(Lists *self)
{
    for (uint32_t list = 0; list < self->count; list++) {
        for (uint32_t row = 0; row < self->count; row++) {
            if (lists_belief_at(self, list, row).known)
                self->entries[list][row].state = ENTRY_LISTED;
        }
    }
    find_changes(self, TRACE_PEER_ADDED, "ID");
    if (figure_lists(self->input, "show", "strangers")) find_strangers(self);
    if (figure_lists(self->input, "show", "slots")) find_changes(self, TRACE_PEER_SLOTS, "slots");
    else if (lists_shows_stored_addresses(self)) find_changes(self, TRACE_PEER_ADDR, "address");
    find_removals(self);
    if (self->subject != HOST_NONE && figure_lists(self->input, "show", "ignored"))
        find_ignored_gossip(self);
    for (uint32_t list = 0; list < self->count; list++) {
        if (lists_shows_disk(self, self->hosts[list])) find_stored(self, self->hosts[list]);
    }
}
