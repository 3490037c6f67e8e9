/* state.c -- tables of a TraceState: growing, copying, and who can reach whom.
 *
 * The matrix of beliefs always covers hosts.count x nodes.count, and every cell in there is either
 * a belief or blank; what lies beyond (spare capacity) may hold anything. */
#include "sim/trace/state/state.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/trace/state/state_tables.h"

#include <string.h>

void state_init(TraceState *state, Mem *mem)
{
    *state = (TraceState){.mem = mem};
    state->slots = bitpool_create(mem, SLOT_COUNT);
    array_push(mem, &state->addrs, (AddrState){0}); /* ADDR_NONE */
    belief_pool_reset(mem, &state->belief_pool);
}

void state_drop_hosts(TraceState *state, uint32_t kept)
{
    for (uint32_t i = kept; i < state->hosts.count; i++) {
        reports_deinit(state->mem, &state->hosts.items[i].reports);
        array_deinit(state->mem, &state->hosts.items[i].handshakes);
        array_deinit(state->mem, &state->hosts.items[i].open_slots);
        array_deinit(state->mem, &state->hosts.items[i].client_map);
    }
    if (kept < state->hosts.count) state->hosts.count = kept;
    state->is_spare_blank = false;
}

static size_t beliefs_size(const TraceState *state)
{
    return (size_t)state->host_stride * state->node_stride * sizeof(BeliefCell);
}

void state_deinit(TraceState *state)
{
    Mem *mem = state->mem;
    state_drop_hosts(state, 0);
    array_deinit(mem, &state->addrs);
    array_deinit(mem, &state->nodes);
    array_deinit(mem, &state->hosts);
    array_deinit(mem, &state->rules);
    flights_deinit(mem, &state->flights);
    bitpool_destroy(state->slots);
    belief_pool_deinit(mem, &state->belief_pool);
    mem_free(mem, state->beliefs, beliefs_size(state));
    *state = (TraceState){0};
}

void state_reset(TraceState *state)
{
    TraceState old = *state;
    state_drop_hosts(&old, 0);
    bitpool_trim(old.slots, 1);
    *state = (TraceState){.mem = old.mem, .slots = old.slots};
    state->addrs = old.addrs;
    state->addrs.count = 1; /* ADDR_NONE */
    state->nodes = old.nodes;
    state->nodes.count = 0;
    state->hosts = old.hosts;
    state->rules = old.rules;
    state->rules.count = 0;
    state->flights = old.flights;
    flights_clear(&state->flights);
    state->belief_pool = old.belief_pool;
    belief_pool_reset(state->mem, &state->belief_pool);
    state->beliefs = old.beliefs;
    state->host_stride = old.host_stride;
    state->node_stride = old.node_stride;
}

/* --- growing --- */

static BeliefCell *row_of(const TraceState *state, uint32_t host)
{
    return state->beliefs + (size_t)host * state->node_stride;
}

static void blank_cells(BeliefCell *cells, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) cells[i] = BELIEF_BLANK;
}

/* Moves the matrix into one of the given strides; the cells in use keep their places. */
static void reshape(TraceState *state, uint32_t host_stride, uint32_t node_stride)
{
    TraceState old = *state;
    state->host_stride = host_stride;
    state->node_stride = node_stride;
    state->beliefs = mem_alloc(state->mem, beliefs_size(state));
    state->is_spare_blank = true;
    static_assert(BELIEF_BLANK == 0, "new memory is blank");
    if (old.nodes.count > 0) {
        for (uint32_t i = 0; i < old.hosts.count; i++) {
            memcpy(row_of(state, i), row_of(&old, i), old.nodes.count * sizeof(BeliefCell));
        }
    }
    mem_free(state->mem, old.beliefs, beliefs_size(&old));
}

/* As asked for the first time, then a quarter more, so that adding one by one reshapes rarely. */
static uint32_t stride_for(uint32_t stride, uint32_t needed)
{
    if (needed <= stride) return stride;
    return stride == 0 ? needed : needed + needed / 4 + 4;
}

void state_cover(TraceState *state, uint32_t host_count, uint32_t node_count)
{
    SIM_ASSERT(host_count <= HOSTS_MAX && node_count <= NODES_MAX);
    if (host_count <= state->host_stride && node_count <= state->node_stride) return;
    reshape(state, stride_for(state->host_stride, host_count),
            stride_for(state->node_stride, node_count));
}

HostState *state_need_host(TraceState *state, HostId host)
{
    SIM_ASSERT(host < HOSTS_MAX);
    if (host >= state->hosts.count) {
        state_cover(state, (uint32_t)host + 1, state->nodes.count);
        while (state->hosts.count <= host) {
            if (state->nodes.count > 0 && !state->is_spare_blank) {
                blank_cells(row_of(state, state->hosts.count), state->nodes.count);
            }
            HostState row = {.node = NODE_NONE, .repl_primary = NODE_NONE, .slow_permille = 1000};
            array_push(state->mem, &state->hosts, row);
        }
    }
    return &state->hosts.items[host];
}

NodeState *state_need_node(TraceState *state, NodeId node)
{
    SIM_ASSERT(node < NODES_MAX);
    if (node >= state->nodes.count) {
        uint32_t added = (uint32_t)node + 1 - state->nodes.count;
        /* Most hosts get a node, so the matrix of a formed cluster is allocated only once. */
        state_cover(state, state->hosts.count,
                    node < state->hosts.count ? state->hosts.count : node + 1U);
        for (uint32_t i = 0; !state->is_spare_blank && i < state->hosts.count; i++) {
            blank_cells(row_of(state, i) + state->nodes.count, added);
        }
        while (state->nodes.count <= node) {
            array_push(state->mem, &state->nodes, (NodeState){.host = HOST_NONE});
        }
    }
    return &state->nodes.items[node];
}

AddrState *state_need_addr(TraceState *state, AddrId addr)
{
    SIM_ASSERT(addr < ADDRS_MAX);
    while (state->addrs.count <= addr) array_push(state->mem, &state->addrs, (AddrState){0});
    return &state->addrs.items[addr];
}

static void collect_beliefs(TraceState *state)
{
    BeliefCells cells = {state->beliefs, state->hosts.count, state->nodes.count,
                         state->node_stride};
    if (belief_pool_wants_collection(&state->belief_pool, cells.rows * cells.columns))
        belief_pool_collect(&state->belief_pool, cells);
}

Belief *state_need_belief(TraceState *state, HostId host, NodeId node)
{
    if (host >= state->hosts.count) state_need_host(state, host);
    if (node >= state->nodes.count) state_need_node(state, node);
    BeliefCell *cell = row_of(state, host) + node;
    if (!(*cell & BELIEF_PRIVATE)) {
        Belief shared = *state_belief(state, host, node);
        collect_beliefs(state);
        *cell = belief_pool_add_private(state->mem, &state->belief_pool, &shared);
    }
    return belief_pool_entry(&state->belief_pool, *cell);
}

void state_set_belief(TraceState *state, HostId host, NodeId node, const Belief *belief)
{
    SIM_ASSERT(host < state->hosts.count && node < state->nodes.count);
    BeliefCell *cell = row_of(state, host) + node;
    if (*cell & BELIEF_PRIVATE) {
        *belief_pool_entry(&state->belief_pool, *cell) = *belief;
        return;
    }
    *cell = belief_pool_share(state->mem, &state->belief_pool, belief);
    collect_beliefs(state);
}

void state_blank_beliefs(TraceState *state, HostId host)
{
    SIM_ASSERT(host < state->hosts.count);
    if (state->nodes.count > 0) blank_cells(row_of(state, host), state->nodes.count);
}

/* --- copying --- */

#define COPY_ARRAY(mem, to, from)                                                                  \
    do {                                                                                           \
        array_reserve((mem), (to), (from)->count);                                                 \
        if ((from)->count > 0) {                                                                   \
            memcpy((to)->items, (from)->items, (from)->count * sizeof(*(from)->items));            \
        }                                                                                          \
        (to)->count = (from)->count;                                                               \
    } while (false)

static void copy_hosts(TraceState *to, const TraceState *from)
{
    state_drop_hosts(to, from->hosts.count);
    while (to->hosts.count < from->hosts.count) {
        array_push(to->mem, &to->hosts, (HostState){.node = NODE_NONE});
    }
    for (uint32_t i = 0; i < from->hosts.count; i++) {
        const HostState *source = &from->hosts.items[i];
        HostState *target = &to->hosts.items[i];
        HostState kept = *target; /* its arrays */
        *target = *source;
        target->reports = kept.reports;
        target->handshakes = kept.handshakes;
        target->open_slots = kept.open_slots;
        target->client_map = kept.client_map;
        reports_copy(to->mem, &target->reports, &source->reports);
        COPY_ARRAY(to->mem, &target->handshakes, &source->handshakes);
        COPY_ARRAY(to->mem, &target->open_slots, &source->open_slots);
        COPY_ARRAY(to->mem, &target->client_map, &source->client_map);
    }
}

static void copy_counters(TraceState *to, const TraceState *from)
{
    to->seq = from->seq;
    to->time = from->time;
    to->title_seq = from->title_seq;
    to->step_seq = from->step_seq;
    to->say_seq = from->say_seq;
    to->predict_seq = from->predict_seq;
    to->predicted_seq = from->predicted_seq;
    to->expect_held = from->expect_held;
    to->expect_failed = from->expect_failed;
}

void state_copy(TraceState *to, const TraceState *from)
{
    SIM_ASSERT(to != from);

    to->nodes.count = 0; /* nothing of the old matrix is worth moving */
    state_cover(to, from->hosts.count, from->nodes.count);
    copy_hosts(to, from);
    COPY_ARRAY(to->mem, &to->addrs, &from->addrs);
    COPY_ARRAY(to->mem, &to->nodes, &from->nodes);
    COPY_ARRAY(to->mem, &to->rules, &from->rules);
    flights_copy(to->mem, &to->flights, &from->flights);
    belief_pool_copy(to->mem, &to->belief_pool, &from->belief_pool);
    if (from->nodes.count > 0) {
        for (uint32_t i = 0; i < from->hosts.count; i++) {
            memcpy(row_of(to, i), row_of(from, i), from->nodes.count * sizeof(BeliefCell));
        }
    }
    bitpool_assign(to->slots, from->slots, bitpool_count(from->slots));
    copy_counters(to, from);
}

/* --- the network --- */

/* A machine that never ran a redis-server is a client's. */
static bool is_client(const TraceState *state, HostId host)
{
    return state->hosts.items[host].status == PROCESS_NEVER;
}

bool state_reachable(const TraceState *state, HostId a, HostId b)
{
    SIM_ASSERT(a < state->hosts.count);
    SIM_ASSERT(b < state->hosts.count);
    if (a == b) return true;
    const NetRuleState *rules = state->rules.items;
    uint32_t count = state->rules.count;
    if (rules_cut_path(rules, count, a, b)) return false;
    if (is_client(state, a)) return !rules_close_port(rules, count, a, b, PORT_CLIENTS);
    if (is_client(state, b)) return !rules_close_port(rules, count, b, a, PORT_CLIENTS);
    return !rules_close_bus(rules, count, a, b);
}
