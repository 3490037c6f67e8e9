/* fold_define.c -- folding of definitions: each kind of id is defined in order, 0 (or 1) first. */
#include "sim/trace/state/fold.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/trace/record.h"

#include <inttypes.h>
#include <string.h>

bool fold_is_node_id(TraceText text)
{
    if (text.size != NODE_ID_SIZE) return false;
    for (uint32_t i = 0; i < text.size; i++) {
        char c = text.chars[i];
        if (!((c >= '0' && c <= '9') || (c >= 'a' && c <= 'z'))) return false;
    }
    return true;
}

static bool fold_addr(TraceState *state, const TraceRecord *record, AddrId id, Error *err)
{
    AddrState addr;
    if (id != state->addrs.count || id >= ADDRS_MAX) {
        return fold_refuse(err, record, "address %" PRIu32 " is not the next, %" PRIu32, id,
                           state->addrs.count);
    }
    if (!addr_of_record(record, &addr))
        return fold_refuse(err, record, "its name is neither an IP address nor a host name");
    *state_need_addr(state, id) = addr;
    return true;
}

static bool fold_origin(TraceState *state, const TraceRecord *record, NodeId id, Error *err)
{
    bool is_adopted = record->type == TRACE_NODE_ADOPTED;
    if (id >= state->nodes.count || record->host >= state->hosts.count)
        return fold_refuse(err, record, "its node or its host is not defined");
    NodeState *node = &state->nodes.items[id];
    if (node->origin != (is_adopted ? NODE_ABSENT : NODE_STARTED_HERE))
        return fold_refuse(err, record, "node %u %s", id,
                           is_adopted ? "is not absent" : "was absent before");
    node->origin = is_adopted ? NODE_ADOPTED : NODE_ABSENT;
    node->host = record->host;
    return true;
}

/* Copies a name into a field of `size` bytes, NUL included. */
static bool read_name(const TraceRecord *record, TraceText text, char *name, size_t size,
                      Error *err)
{
    if (text.size == 0) return true; /* its chars may be NULL */
    if (text.size >= size || memchr(text.chars, '\0', text.size) != NULL) {
        return fold_refuse(err, record, "a name of %" PRIu32 " bytes is too long or holds a NUL",
                           text.size);
    }
    memcpy(name, text.chars, text.size);
    return true;
}

/* A host or a client machine: what both have. */
static HostState *add_host(TraceState *state, const TraceRecord *record, TraceText name_text,
                           TraceText zone_text, AddrId addr, Error *err)
{
    if (record->host != state->hosts.count || record->host >= HOSTS_MAX) {
        fold_refuse(err, record, "host %u is not the next, %" PRIu32, record->host,
                    state->hosts.count);
        return NULL;
    }
    if (addr >= state->addrs.count) {
        fold_refuse(err, record, "address %" PRIu32 " is not defined", addr);
        return NULL;
    }
    char name[sizeof(((HostState *)NULL)->name)] = {0};
    char zone[sizeof(((HostState *)NULL)->zone)] = {0};
    if (!read_name(record, name_text, name, sizeof(name), err)) return NULL;
    if (!read_name(record, zone_text, zone, sizeof(zone), err)) return NULL;

    HostState *host = state_need_host(state, record->host);
    memcpy(host->name, name, sizeof(host->name));
    memcpy(host->zone, zone, sizeof(host->zone));
    host->addr = addr;
    host->since = record->time;
    return host;
}

static bool fold_host(TraceState *state, const TraceRecord *record, Error *err)
{
    const TraceHOST_ADDED *payload = &record->u.HOST_ADDED;
    HostState *host = add_host(state, record, payload->name, payload->zone, payload->addr, err);
    if (!host) return false;
    host->node_timeout_ms = payload->node_timeout_ms;
    return true;
}

static bool fold_client(TraceState *state, const TraceRecord *record, Error *err)
{
    const TraceCLIENT_ADDED *payload = &record->u.CLIENT_ADDED;
    HostState *host = add_host(state, record, payload->name, payload->zone, payload->addr, err);
    if (!host) return false;
    host->status = PROCESS_NEVER;
    return true;
}

static bool fold_node(TraceState *state, const TraceRecord *record, Error *err)
{
    const TraceNODE_DEFINED *payload = &record->u.NODE_DEFINED;
    if (payload->node != state->nodes.count || payload->node >= NODES_MAX) {
        return fold_refuse(err, record, "node %u is not the next, %" PRIu32, payload->node,
                           state->nodes.count);
    }
    if (record->host >= state->hosts.count) {
        return fold_refuse(err, record, "host %u is not defined", record->host);
    }
    if (!fold_is_node_id(payload->id)) {
        return fold_refuse(err, record, "a node ID has 40 lower-case letters and digits");
    }

    /* A formed cluster defines all hosts first. Its matrix of beliefs is then allocated once. */
    if (payload->node == 0) state_cover(state, state->hosts.count, state->hosts.count);
    NodeState *node = state_need_node(state, payload->node);
    memcpy(node->id, payload->id.chars, NODE_ID_SIZE);
    node->host = record->host;
    return true;
}

static bool fold_slots(TraceState *state, const TraceRecord *record, Error *err)
{
    const TraceSLOTS_DEFINED *payload = &record->u.SLOTS_DEFINED;
    uint32_t count = bitpool_count(state->slots);
    if (payload->slots != count || count >= SLOT_SETS_MAX) {
        return fold_refuse(err, record, "slot set %" PRIu32 " is not the next, %" PRIu32,
                           payload->slots, count);
    }
    Text chars = {0};
    Error reason = {{0}};
    uint64_t words[BITSET_WORDS(SLOT_COUNT)];
    text_append_bytes(&chars, payload->ranges.chars, payload->ranges.size);
    bool read = strlen(text_chars(&chars)) == payload->ranges.size &&
                text_parse_ranges(text_chars(&chars), words, SLOT_COUNT, &reason);
    text_deinit(&chars);
    if (!read) return fold_refuse(err, record, "its slots are not ranges: %s", reason.text);
    bitpool_release(state->slots);
    if (bitpool_intern(state->slots, words) != count) {
        return fold_refuse(err, record, "an earlier slot set holds the same slots");
    }
    return true;
}

bool fold_definition(TraceState *state, const TraceRecord *record, Error *err)
{
    switch ((int)record->type) {
    case TRACE_ADDR_DEFINED: return fold_addr(state, record, record->u.ADDR_DEFINED.addr, err);
    case TRACE_ADDR_EXTENDED: return fold_addr(state, record, record->u.ADDR_EXTENDED.addr, err);
    case TRACE_NODE_ABSENT: return fold_origin(state, record, record->u.NODE_ABSENT.node, err);
    case TRACE_NODE_ADOPTED: return fold_origin(state, record, record->u.NODE_ADOPTED.node, err);
    case TRACE_HOST_ADDED: return fold_host(state, record, err);
    case TRACE_CLIENT_ADDED: return fold_client(state, record, err);
    case TRACE_NODE_DEFINED: return fold_node(state, record, err);
    case TRACE_SLOTS_DEFINED: return fold_slots(state, record, err);
    }
    SIM_ASSERT(false);
    return false;
}
