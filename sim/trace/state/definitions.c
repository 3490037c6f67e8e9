/* definitions.c -- what all keyframes of a trace share: addresses, nodes and slot sets, in order.
 */
#include "sim/trace/state/keyframe.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"

#include <string.h>

void definitions_init(Definitions *definitions, Mem *mem)
{
    *definitions = (Definitions){.mem = mem, .slots = bitpool_create(mem, SLOT_COUNT)};
    array_push(mem, &definitions->addrs, (AddrState){0}); /* ADDR_NONE */
}

void definitions_deinit(Definitions *definitions)
{
    array_deinit(definitions->mem, &definitions->addrs);
    array_deinit(definitions->mem, &definitions->nodes);
    bitpool_destroy(definitions->slots);
}

DefinitionCounts definitions_counts(const Definitions *definitions)
{
    return (DefinitionCounts){definitions->addrs.count, definitions->nodes.count,
                              bitpool_count(definitions->slots)};
}

void definitions_add(Definitions *definitions, const TraceState *state)
{
    SIM_ASSERT(state->addrs.count >= definitions->addrs.count);
    SIM_ASSERT(state->nodes.count >= definitions->nodes.count);
    SIM_ASSERT(bitpool_count(state->slots) >= bitpool_count(definitions->slots));

    for (uint32_t i = definitions->addrs.count; i < state->addrs.count; i++) {
        array_push(definitions->mem, &definitions->addrs, state->addrs.items[i]);
    }
    for (uint32_t i = definitions->nodes.count; i < state->nodes.count; i++) {
        NodeState node = state->nodes.items[i];
        node.origin = NODE_STARTED_HERE; /* another origin can change, so keyframes have it */
        array_push(definitions->mem, &definitions->nodes, node);
    }
    bitpool_assign(definitions->slots, state->slots, bitpool_count(state->slots));
}

void definitions_cut(Definitions *definitions, DefinitionCounts counts)
{
    SIM_ASSERT(counts.addrs <= definitions->addrs.count);
    SIM_ASSERT(counts.nodes <= definitions->nodes.count);
    SIM_ASSERT(counts.slots <= bitpool_count(definitions->slots));

    definitions->addrs.count = counts.addrs;
    definitions->nodes.count = counts.nodes;
    bitpool_trim(definitions->slots, counts.slots);
}

static bool same_addr(const AddrState *a, const AddrState *b)
{
    return a->ip == b->ip && addr_equal(a, b);
}

bool definitions_match(const Definitions *definitions, const TraceState *state)
{
    if (definitions->addrs.count > state->addrs.count) return false;
    if (definitions->nodes.count > state->nodes.count) return false;
    for (uint32_t i = 0; i < definitions->addrs.count; i++) {
        if (!same_addr(&definitions->addrs.items[i], &state->addrs.items[i])) return false;
    }
    for (uint32_t i = 0; i < definitions->nodes.count; i++) {
        const NodeState *a = &definitions->nodes.items[i], *b = &state->nodes.items[i];
        bool has_moved = b->origin == NODE_STARTED_HERE && a->host != b->host;
        if (has_moved || memcmp(a->id, b->id, NODE_ID_SIZE) != 0) return false;
    }
    return bitpool_common(definitions->slots, state->slots) == bitpool_count(definitions->slots);
}

static bool read_addrs(Definitions *definitions, ByteReader *reader, Error *err)
{
    uint64_t count = bytes_get_varint(reader);
    if (count < 1 || count > ADDRS_MAX) return error_set(err, "its count of addresses is wrong");
    for (uint64_t i = 1; i < count && !reader->failed; i++) {
        uint64_t ip = bytes_get_varint(reader);
        uint64_t port = bytes_get_varint(reader);
        uint64_t bus_port = bytes_get_varint(reader);
        AddrState addr = {
            .ip = (uint32_t)ip, .port = (uint16_t)port, .bus_port = (uint16_t)bus_port};
        if (ip > UINT32_MAX || port > UINT16_MAX || bus_port > UINT16_MAX) {
            return error_set(err, "an address is out of range");
        }
        array_push(definitions->mem, &definitions->addrs, addr);
    }
    return !reader->failed || error_set(err, "it ends among the addresses");
}

static bool read_nodes(Definitions *definitions, ByteReader *reader, Error *err)
{
    uint64_t count = bytes_get_varint(reader);
    if (count > NODES_MAX) return error_set(err, "its count of nodes is wrong");
    for (uint64_t i = 0; i < count; i++) {
        if (reader->failed || reader->size - reader->at < NODE_ID_SIZE) {
            return error_set(err, "it ends among the nodes");
        }
        NodeState node = {.host = HOST_NONE};
        memcpy(node.id, reader->bytes + reader->at, NODE_ID_SIZE);
        reader->at += NODE_ID_SIZE;
        uint64_t host = bytes_get_varint(reader);
        if (host > HOSTS_MAX) return error_set(err, "the host of a node is out of range");
        node.host = (HostId)(host - 1);
        array_push(definitions->mem, &definitions->nodes, node);
    }
    return !reader->failed || error_set(err, "it ends among the nodes");
}

static bool read_slots(Definitions *definitions, ByteReader *reader, Error *err)
{
    uint64_t words[BITSET_WORDS(SLOT_COUNT)];
    uint64_t count = bytes_get_varint(reader);
    if (count < 1 || count > SLOT_SETS_MAX)
        return error_set(err, "its count of slot sets is wrong");
    if (bytes_get_varint(reader) != 0) return error_set(err, "slot set 0 is not empty");
    for (uint64_t i = 1; i < count; i++) {
        if (!keyframe_get_set(reader, words, SLOT_COUNT)) {
            return error_set(err, "slot set %u is malformed", (unsigned)i);
        }
        if (bitpool_intern(definitions->slots, words) != i)
            return error_set(err, "slot set %u repeats an earlier one", (unsigned)i);
    }
    return true;
}

bool definitions_read(Definitions *definitions, ByteReader *reader, Error *err)
{
    SIM_ASSERT(definitions->addrs.count == 1 && definitions->nodes.count == 0);
    return read_addrs(definitions, reader, err) && read_nodes(definitions, reader, err) &&
           read_slots(definitions, reader, err);
}
