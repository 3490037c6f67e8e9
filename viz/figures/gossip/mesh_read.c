/* mesh_read.c -- see mesh_read.h. */
#include "viz/figures/gossip/mesh_read.h"

#include "sim/trace/record.h"

#define RECORDS_MAX 1024u /* most records of one type that are examined */

const HostState *mesh_process_of(const Mesh *self, HostId host)
{
    return &self->model->state.hosts.items[host];
}

static bool is_alive(const Mesh *self, HostId host)
{
    ProcessStatus status = mesh_process_of(self, host)->status;
    return status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN;
}

static Belief belief_of(const Mesh *self, HostId host, HostId peer)
{
    const TraceState *state = &self->model->state;
    NodeId node = mesh_process_of(self, peer)->node;
    return node < state->nodes.count ? *state_belief(state, host, node) : belief_blank();
}

bool mesh_is_cut(const Mesh *self, HostId a, HostId b)
{
    return is_alive(self, a) && is_alive(self, b) && !model_reachable(self->model, a, b);
}

uint32_t mesh_connections(const Mesh *self, HostId a, HostId b)
{
    if (!is_alive(self, a) || !is_alive(self, b) || mesh_is_cut(self, a, b)) return 0;
    return (uint32_t)mesh_has_opened(self, a, b) + (uint32_t)mesh_has_opened(self, b, a);
}

bool mesh_has_opened(const Mesh *self, HostId from, HostId to)
{
    const TraceState *state = &self->model->state;
    return belief_of(self, from, to).up &&
           !rules_close_port(state->rules.items, state->rules.count, from, to, PORT_BUS);
}

static uint32_t place_of(const Mesh *self, HostId host)
{
    uint32_t place = 0;
    while (place < self->count && self->hosts[place] != host) place++;
    return place;
}

/* Sets *a and *b to the indices of `host` and `peer` among the drawn nodes. Returns false if either is not drawn. */
static bool find_places(const Mesh *self, HostId host, NodeId peer, uint32_t *a, uint32_t *b)
{
    *a = place_of(self, host);
    *b = place_of(self, figure_host_of(self->model, peer));
    return *a < self->count && *b < self->count &&
           mesh_process_of(self, self->hosts[*b])->node == peer;
}

void mesh_find_new_pairs(Mesh *self)
{
    TraceRecord record;
    Records records = figure_records(self->input, TRACE_PEER_UP, self->input->begin.seq);
    for (uint32_t i = 0, a, b; i < RECORDS_MAX && records_take_last(&records, &record); i++) {
        if (record.u.PEER_UP.up && find_places(self, record.host, record.u.PEER_UP.peer, &a, &b))
            self->is_new[a][b] = self->is_new[b][a] = true;
    }
}

/* Finds which node the operator has told to meet which, from the handshakes that CLUSTER MEET has caused. */
void mesh_find_meetings(Mesh *self)
{
    TraceRecord record, call;
    Records records = figure_records(self->input, TRACE_HANDSHAKE_ADDED, self->input->scene.seq);
    for (uint32_t i = 0; i < RECORDS_MAX && records_take_first(&records, &record); i++) {
        uint32_t a = place_of(self, record.host);
        if (a == self->count || record.cause == 0 || !figure_shows_record(self->input, record.seq))
            continue;
        trace_get(self->model->trace, record.cause, &call);
        for (uint32_t b = 0; b < self->count && call.type == TRACE_CALL_SENT; b++)
            self->meets[a][b] |=
                mesh_process_of(self, self->hosts[b])->addr == record.u.HANDSHAKE_ADDED.addr;
    }
}

/* Finds which node suspects which. It reads SUSPECTED records, because the flags do not tell: FAIL replaces PFAIL, and
 * a FAIL message also sets it at nodes that never suspected anything. */
void mesh_find_suspicions(Mesh *self)
{
    uint64_t cleared[MESH_PLACES_MAX][MESH_PLACES_MAX] = {{0}};
    TraceRecord record;
    uint32_t a, b;
    Records records = figure_records(self->input, TRACE_CLEARED, 0);
    for (uint32_t i = 0; i < RECORDS_MAX && records_take_last(&records, &record); i++) {
        if (find_places(self, record.host, record.u.CLEARED.peer, &a, &b) && !cleared[a][b])
            cleared[a][b] = record.seq;
    }
    records = figure_records(self->input, TRACE_SUSPECTED, 0);
    for (uint32_t i = 0; i < RECORDS_MAX && records_take_last(&records, &record); i++) {
        if (find_places(self, record.host, record.u.SUSPECTED.peer, &a, &b) &&
            record.seq > cleared[a][b] &&
            belief_of(self, self->hosts[a], self->hosts[b]).flags & (FLAG_PFAIL | FLAG_FAIL))
            self->suspects[a][b] = true;
    }
}

uint32_t mesh_suspected_by(const Mesh *self, uint32_t place)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->count; i++) count += self->suspects[i][place];
    return count;
}

uint32_t mesh_most_suspected(const Mesh *self)
{
    uint32_t most = 0;
    for (uint32_t i = 1; i < self->count; i++) {
        if (mesh_suspected_by(self, i) > mesh_suspected_by(self, most)) most = i;
    }
    return most;
}

void mesh_choose_nodes(Mesh *self)
{
    uint32_t hosts = self->model->hosts.count, named = 0;
    for (uint32_t host = 0; host < hosts; host++) {
        self->total += figure_has_node(self->input, host);
        named += figure_has_node(self->input, host) && bitset_has(self->input->named, host);
    }
    for (uint32_t host = 0; host < hosts && self->count < MESH_PLACES_MAX; host++) {
        if (!figure_has_node(self->input, host)) continue;
        if (bitset_has(self->input->named, host)) named--;
        else if (self->count + named >= MESH_PLACES_MAX) continue;
        self->hosts[self->count++] = (HostId)host;
    }
}
