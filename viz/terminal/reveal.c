/* reveal.c -- see reveal.h.
 *
 * Only printed lines reveal something, so a line that `grep` has removed does not. The replies of ROLE, CLUSTER SLOTS
 * and CLUSTER SHARDS are not examined line by line. The revealed values are not parsed from the text, but taken from
 * the replying node's state at that record. */
#include "viz/terminal/reveal.h"

#include "sim/base/text/scan.h"
#include "sim/trace/record.h"
#include "viz/terminal/event.h"

#include <string.h>

#define ROLE_FLAGS (FLAG_PRIMARY | FLAG_REPLICA)
#define ALL_FLAGS  (ROLE_FLAGS | FLAG_PFAIL | FLAG_FAIL | FLAG_NOFAILOVER)

typedef struct Reading {
    RevealReader *reader;
    const Model *model;
    TraceState state; /* the cluster's state at the record being read; loaded only when needed */
} Reading;

/* Loads the cluster's state at a record. Returns false if the replying node has no node table then. */
static bool load_state(Reading *self, const TraceRecord *record)
{
    const TraceState *state = &self->state;
    HostId source = self->reader->source;
    if (state->seq == 0 || state->time != record->time)
        trace_state_at(self->model->trace, record->seq, &self->state);
    return source < state->hosts.count && state_own_entry(state, source)->known;
}

static void forget_slots(Revealed *facts, HostId host)
{
    facts->nodes[host].are_slots_known = false;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (facts->owners[slot] == host) facts->owners[slot] = HOST_NONE;
    }
}

/* Records that the terminal has shown the user a node's role and those of its flags that are in the mask `flags`. If
 * the role has changed, what the user knew about the node's slots and epoch is forgotten. */
static void reveal_role(Revealed *facts, HostId host, const Belief *entry, uint16_t flags)
{
    RevealedNode *node = &facts->nodes[host];
    if ((node->flags ^ entry->flags) & ROLE_FLAGS) {
        forget_slots(facts, host);
        node->has_open_slot = false;
        node->epoch = 0;
    }
    if (node->primary != entry->primary) node->link = REVEALED_NOTHING;
    node->primary = entry->primary;
    node->flags = (uint16_t)((node->flags & ~flags) | (entry->flags & flags));
}

static void reveal_own_role(Reading *self)
{
    HostId source = self->reader->source;
    reveal_role(&self->reader->facts, source, state_own_entry(&self->state, source), ROLE_FLAGS);
}

static void reveal_link(Reading *self)
{
    HostId source = self->reader->source;
    reveal_own_role(self);
    self->reader->facts.nodes[source].link =
        self->state.hosts.items[source].repl == REPL_CONNECTED ? REVEALED_UP : REVEALED_DOWN;
}

/* Records that the terminal has shown the user a node's role, `flags` and slots, as the replying node believes them.
 * Returns the node's host; HOST_NONE if the replying node does not know it, or its host has become another node. */
static HostId reveal_entry(Reading *self, NodeId node, uint16_t flags)
{
    const TraceState *state = &self->state;
    Revealed *facts = &self->reader->facts;
    const Belief *entry = state_belief(state, self->reader->source, node);
    HostId host = state_host_of(state, node);
    if (!entry->known || host >= state->hosts.count || state->hosts.items[host].node != node)
        return HOST_NONE;
    const uint64_t *slots = bitpool_words(state->slots, entry->slots);
    reveal_role(facts, host, entry, flags);
    forget_slots(facts, host);
    facts->nodes[host].are_slots_known = true;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (bitset_has(slots, slot)) facts->owners[slot] = host;
    }
    return host;
}

/* Records what the user learns from a line of CLUSTER NODES or of --cluster check. CLUSTER NODES shows only the
 * replying node's migrating and importing slots; the check shows those of all nodes, but no failure flags. */
static void read_node_line(Reading *self, Slice line)
{
    const TraceState *state = &self->state;
    bool is_check = self->reader->section == REVEAL_CHECK;
    /* Find the node ID, which may follow "M: ", a quotation mark (CLUSTER REPLICAS) or a line number (`grep -n`). */
    uint32_t at = 0;
    while (at < line.size && scan_over(line, at, SCAN_ALNUM) - at != NODE_ID_SIZE)
        at = scan_over(line, at, SCAN_ALNUM) + 1;
    if (at + NODE_ID_SIZE >= line.size) return; /* no address follows, as in "replicates ID" */
    for (uint32_t i = 0; i < state->nodes.count; i++) {
        if (memcmp(line.chars + at, state->nodes.items[i].id, NODE_ID_SIZE) != 0) continue;
        HostId host = reveal_entry(self, (NodeId)i, is_check ? ROLE_FLAGS : ALL_FLAGS);
        if (host != HOST_NONE && !is_check)
            self->reader->facts.nodes[host].epoch =
                state_belief(state, self->reader->source, (NodeId)i)->epoch;
        if (host == HOST_NONE || (!is_check && host != self->reader->source)) return;
        RevealedNode *node = &self->reader->facts.nodes[host];
        const OpenSlotStates *open = &state->hosts.items[host].open_slots;
        node->process = REVEALED_UP;
        node->has_open_slot = open->count > 0;
        if (node->has_open_slot) node->open_slot = open->items[0];
    }
}

static void read_log_line(Reading *self, Slice line)
{
    static const char vote[] = "Failover auth granted to ";
    const TraceState *state = &self->state;
    Slice id = scan_from(line, scan_find(line, 0, vote) + (uint32_t)strlen(vote));
    RevealedNode *voter = &self->reader->facts.nodes[self->reader->source];
    for (uint32_t i = 0; id.size >= NODE_ID_SIZE && i < state->nodes.count; i++) {
        if (memcmp(id.chars, state->nodes.items[i].id, NODE_ID_SIZE) != 0) continue;
        voter->candidate = state_host_of(state, (NodeId)i);
        voter->has_voted = voter->candidate < state->hosts.count;
    }
}

/* Records what a printed list of processes shows the user: the listed nodes are up. Dead nodes are shown to be down
 * only if the list is complete, that is, has all running nodes. */
static void read_processes(Reading *self, const TraceRecord *record, Slice text)
{
    const TraceState *state = &self->state;
    RevealedNode *nodes = self->reader->facts.nodes;
    bool is_complete = true;
    trace_state_at(self->model->trace, record->seq, &self->state);
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        if (host->status != PROCESS_RUNNING && host->status != PROCESS_IS_FROZEN) continue;
        if (scan_has(text, addr_text(&state->addrs.items[host->addr]).chars))
            nodes[i].process = REVEALED_UP;
        else is_complete = false;
    }
    for (uint32_t i = 0; is_complete && i < state->hosts.count; i++) {
        if (state->hosts.items[i].status == PROCESS_DEAD) nodes[i].process = REVEALED_DOWN;
    }
}

static void read_output(Reading *self, Slice text)
{
    for (uint32_t at = 0; at < text.size;) {
        const char *begin = text.chars + at, *end = memchr(begin, '\n', text.size - at);
        Slice line = {begin, end ? (uint32_t)(end - begin) : text.size - at};
        if (self->reader->section == REVEAL_LOG) read_log_line(self, line);
        else if (self->reader->section != REVEAL_INFO) read_node_line(self, line);
        else if (scan_starts(line, "role:")) reveal_own_role(self);
        else if (scan_starts(line, "master_link_status:")) reveal_link(self);
        at += line.size + 1;
    }
}

static void read_reply(Reading *self, const TraceRecord *record)
{
    const TerminalHops *command = &self->reader->command;
    if (command->count == 0) return;
    const TerminalHop *hop = &command->hops[command->count - 1];
    self->reader->source = hop->host;
    self->reader->facts.nodes[hop->host].process =
        hop->result == TERMINAL_RESULT_REFUSED  ? REVEALED_DOWN
        : hop->result == TERMINAL_RESULT_CLOSED ? REVEALED_NOTHING
                                                : REVEALED_UP;
    if (hop->result != TERMINAL_RESULT_OK || strcmp(hop->reply, "QUEUED") == 0) return;
    if (strcmp(hop->name, "ROLE") == 0 && load_state(self, record)) reveal_link(self);
    bool is_shards = strcmp(hop->name, "CLUSTER SHARDS") == 0;
    if ((!is_shards && strcmp(hop->name, "CLUSTER SLOTS") != 0) || !load_state(self, record))
        return;
    for (uint32_t i = 0; i < self->state.nodes.count; i++) {
        if (is_shards || state_belief(&self->state, hop->host, (NodeId)i)->slots != SLOTS_EMPTY)
            reveal_entry(self, (NodeId)i, is_shards ? ROLE_FLAGS | FLAG_FAIL : ROLE_FLAGS);
    }
}

static void read_record(Reading *self, const TraceRecord *record)
{
    RevealReader *reader = self->reader;
    TerminalEvent event = terminal_event(record);
    terminal_hops_read(&reader->command, self->model, record);
    if (slice_is(event.kind, "output")) {
        if (reader->section == REVEAL_PROCESSES) read_processes(self, record, event.text);
        else if (reader->section != REVEAL_OTHER && load_state(self, record))
            read_output(self, event.text);
    } else if (slice_is(event.kind, "section")) {
        Slice name = terminal_event_field(&event, 0);
        reader->section = slice_is(name, "nodes")       ? REVEAL_NODES
                          : slice_is(name, "info")      ? REVEAL_INFO
                          : slice_is(name, "check")     ? REVEAL_CHECK
                          : slice_is(name, "log")       ? REVEAL_LOG
                          : slice_is(name, "processes") ? REVEAL_PROCESSES
                                                        : REVEAL_OTHER;
        if (reader->section == REVEAL_NODES || reader->section == REVEAL_INFO ||
            reader->section == REVEAL_LOG)
            reader->source = terminal_event_host(&event, 1, self->model);
    } else if (slice_is(event.kind, "tool")) {
        reader->source = terminal_event_host(&event, 1, self->model);
    } else if (slice_is(event.kind, "started")) {
        HostId host = terminal_event_host(&event, 0, self->model);
        if (host == HOST_NONE) return;
        reader->facts.nodes[host].process = REVEALED_UP;
        reader->facts.nodes[host].flags &= ROLE_FLAGS;
    } else if (slice_is(event.kind, "reply")) {
        read_reply(self, record);
    } else if (slice_is(event.kind, "prompt")) {
        reader->section = REVEAL_OTHER;
    }
}

void reveal_update(RevealReader *reader, const Model *model, const RecordLists *records,
                   uint64_t since)
{
    if (reader->since != since || reader->seq > model->state.seq || reader->time > model->time) {
        memset(reader, 0, sizeof(*reader));
        memset(reader->facts.owners, 0xFF, sizeof(reader->facts.owners)); /* all become HOST_NONE */
        reader->since = reader->seq = since;
        reader->source = HOST_NONE;
    }
    reader->time = model->time;
    Records unread = records_between(records, TRACE_TERMINAL, reader->seq, model->state.seq);
    if (unread.count == 0) return;
    Reading self = {.reader = reader, .model = model};
    TraceRecord record;
    state_init(&self.state, NULL);
    while (records_take_first(&unread, &record)) {
        read_record(&self, &record);
        reader->seq = record.seq;
    }
    state_deinit(&self.state);
}
