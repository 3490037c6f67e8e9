/* keyframe.c -- a TraceState as bytes and back (docs/reference/trace.md §5).
 *
 * Counters, hosts, beliefs, network rules, flights, in this order. The
 * matrix of beliefs is by far the largest part and is in beliefs.c. */
#include "sim/trace/state/keyframe.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/trace/state/beliefs.h"
#include "sim/trace/state/state_tables.h"

#include <string.h>

/* --- sets --- */

void keyframe_put_set(ByteWriter *out, const uint64_t *words, uint32_t bits)
{
    uint32_t runs = 0;
    for (uint32_t at = bitset_next(words, bits, 0); at < bits; runs++) {
        at = bitset_next(words, bits, bitset_next_clear(words, bits, at));
    }
    bytes_put_varint(out, runs);
    uint32_t end = 0;
    for (uint32_t i = 0; i < runs; i++) {
        uint32_t start = bitset_next(words, bits, end);
        bytes_put_varint(out, start - end);
        end = bitset_next_clear(words, bits, start);
        bytes_put_varint(out, end - start);
    }
}

bool keyframe_get_set(ByteReader *reader, uint64_t *words, uint32_t bits)
{
    memset(words, 0, BITSET_WORDS(bits) * sizeof(uint64_t));
    uint64_t runs = bytes_get_varint(reader);
    if (runs > bits) return false;
    uint64_t end = 0;
    for (uint64_t i = 0; i < runs; i++) {
        uint64_t gap = bytes_get_varint(reader);
        uint64_t length = bytes_get_varint(reader);
        if (reader->failed || gap > bits || length < 1 || length > bits) return false;
        if (end + gap + length > bits) return false;
        uint32_t first = (uint32_t)(end + gap);
        bitset_add_range(words, first, first + (uint32_t)length);
        end += gap + length;
    }
    return !reader->failed;
}

/* --- small pieces --- */

/* A number of at most `max`; a larger one fails the reader. */
static uint64_t get_bounded(ByteReader *reader, uint64_t max)
{
    uint64_t value = bytes_get_varint(reader);
    if (value <= max) return value;
    reader->failed = true;
    return 0;
}

/* How many rows follow, each of at least `size` bytes. */
static uint32_t get_count(ByteReader *reader, uint32_t max, size_t size)
{
    uint64_t count = get_bounded(reader, max);
    if (count <= (reader->size - reader->at) / size) return (uint32_t)count;
    reader->failed = true;
    return 0;
}

/* Ids are stored plus one, so that "none" (all ones) is 0. */
static void put_id(ByteWriter *out, uint16_t id)
{
    bytes_put_varint(out, (uint16_t)(id + 1));
}

static uint16_t get_id(ByteReader *reader)
{
    return (uint16_t)(get_bounded(reader, UINT16_MAX) - 1);
}

static void put_name(ByteWriter *out, const char *name)
{
    bytes_put_text(out, name, (uint32_t)strlen(name));
}

static void get_name(ByteReader *reader, char *name, uint32_t capacity)
{
    uint32_t size;
    const char *chars = bytes_get_text(reader, &size);
    if (size >= capacity) {
        reader->failed = true;
        return;
    }
    memset(name, 0, capacity);
    memcpy(name, chars, size);
}

static void put_raw_id(ByteWriter *out, const char *id)
{
    bytes_put_raw(out, id, NODE_ID_SIZE);
}

static void get_raw_id(ByteReader *reader, char *id)
{
    if (reader->failed || reader->size - reader->at < NODE_ID_SIZE) {
        reader->failed = true;
        return;
    }
    memcpy(id, reader->bytes + reader->at, NODE_ID_SIZE);
    reader->at += NODE_ID_SIZE;
}

/* --- counters --- */

static void put_counters(const TraceState *state, ByteWriter *out)
{
    bytes_put_varint(out, state->seq);
    bytes_put_varint(out, state->time);
    bytes_put_varint(out, state->title_seq);
    bytes_put_varint(out, state->step_seq);
    bytes_put_varint(out, state->say_seq);
    bytes_put_varint(out, state->predict_seq);
    bytes_put_varint(out, state->predicted_seq);
    bytes_put_varint(out, state->expect_held);
    bytes_put_varint(out, state->expect_failed);
}

static void get_counters(ByteReader *reader, TraceState *state)
{
    state->seq = bytes_get_varint(reader);
    state->time = get_bounded(reader, SIM_TIME_MAX);
    state->title_seq = bytes_get_varint(reader);
    state->step_seq = bytes_get_varint(reader);
    state->say_seq = bytes_get_varint(reader);
    state->predict_seq = bytes_get_varint(reader);
    state->predicted_seq = bytes_get_varint(reader);
    state->expect_held = (uint32_t)get_bounded(reader, UINT32_MAX);
    state->expect_failed = (uint32_t)get_bounded(reader, UINT32_MAX);
}

/* --- hosts --- */

static void put_handshakes(const HostState *host, ByteWriter *out)
{
    bytes_put_varint(out, host->handshakes.count);
    for (uint32_t i = 0; i < host->handshakes.count; i++) {
        const HandshakeState *handshake = &host->handshakes.items[i];
        bytes_put_varint(out, handshake->handshake);
        bytes_put_varint(out, handshake->addr);
        put_raw_id(out, handshake->id);
    }
}

static void get_handshakes(ByteReader *reader, TraceState *state, HostState *host)
{
    uint32_t count = get_count(reader, HANDSHAKES_MAX, 2 + NODE_ID_SIZE);
    array_clear(&host->handshakes);
    array_reserve(state->mem, &host->handshakes, count);
    for (uint32_t i = 0; i < count && !reader->failed; i++) {
        HandshakeState handshake = {.handshake = (uint32_t)get_bounded(reader, UINT32_MAX)};
        handshake.addr = (AddrId)get_bounded(reader, UINT32_MAX);
        get_raw_id(reader, handshake.id);
        array_push(state->mem, &host->handshakes, handshake);
    }
}

/* Few hosts have slots under migration; those that do say so beside their status. */
#define WITH_OPEN_SLOTS 4u
#define CLIENT_STATUS   8u   /* PROCESS_NEVER */
#define WITH_CLIENT_MAP 9u   /* the same, of one that knows where slots are */
#define WITH_CLOCK      16u  /* added to any of these: the clock of the host is wrong, ... */
#define WITH_FULL_DISK  32u  /* ... its disk is full, ... */
#define WITH_REPORTS    64u  /* ... its failure reports are sets, not a list, ... */
#define WITH_SLOW_DISK  128u /* ... its disk is slow, ... */
#define WITH_OBSERVED   256u /* ... its observations of format 3 are not all zero, ... */
#define WITH_REASONS    512u /* ... it has a reason, or keys that are lost or at risk */

static void put_open_slots(const HostState *host, ByteWriter *out)
{
    if (host->open_slots.count == 0) return;
    bytes_put_varint(out, host->open_slots.count);
    for (uint32_t i = 0; i < host->open_slots.count; i++) {
        const OpenSlotState *mark = &host->open_slots.items[i];
        bytes_put_varint(out, (uint32_t)mark->slot * 2 + (mark->importing ? 1 : 0));
        put_id(out, mark->peer);
        bytes_put_varint(out, mark->keys);
    }
}

static void get_open_slots(ByteReader *reader, TraceState *state, HostState *host)
{
    uint32_t count = get_count(reader, OPEN_SLOTS_MAX, 3);
    for (uint32_t i = 0; i < count && !reader->failed; i++) {
        uint64_t key = get_bounded(reader, OPEN_SLOTS_MAX - 1);
        OpenSlotState mark = {.slot = (uint16_t)(key / 2), .importing = key % 2 == 1};
        mark.peer = get_id(reader);
        mark.keys = (uint32_t)get_bounded(reader, UINT32_MAX);
        array_push(state->mem, &host->open_slots, mark);
    }
}

static void put_client_map(const ClientMap *map, ByteWriter *out)
{
    if (map->count == 0) return;
    bytes_put_varint(out, map->count);
    uint32_t next = 0; /* the first slot at which a part can begin */
    for (uint32_t i = 0; i < map->count; i++) {
        bytes_put_varint(out, map->items[i].first - next);
        put_id(out, map->items[i].host);
        next = map->items[i].first + 1u;
    }
}

static void get_client_map(ByteReader *reader, TraceState *state, HostState *host)
{
    uint32_t count = get_count(reader, SLOT_COUNT, 2), next = 0;
    for (uint32_t i = 0; i < count && !reader->failed; i++) {
        uint32_t first = next + (uint32_t)get_bounded(reader, SLOT_COUNT - 1);
        HostId to = get_id(reader);
        if (first >= SLOT_COUNT) reader->failed = true;
        else clientmap_add(state->mem, &host->client_map, (uint16_t)first, to);
        next = first + 1;
    }
    if (host->client_map.count != count) reader->failed = true; /* two parts were one */
}

static uint32_t status_code(const HostState *host)
{
    if (host->status == PROCESS_NEVER)
        return host->client_map.count > 0 ? WITH_CLIENT_MAP : CLIENT_STATUS;
    return (uint32_t)host->status + (host->open_slots.count > 0 ? WITH_OPEN_SLOTS : 0);
}

static bool has_observations(const Observed *observed)
{
    return (observed->condition | observed->waiting | observed->at_risk | observed->discarded) != 0;
}

static void put_observed(const Observed *observed, ByteWriter *out)
{
    bytes_put_varint(out, observed->condition);
    bytes_put_varint(out, observed->waiting);
    bytes_put_varint(out, observed->at_risk);
    bytes_put_varint(out, observed->discarded);
}

static Observed get_observed(ByteReader *reader)
{
    Observed observed = {.condition = (uint16_t)get_bounded(reader, UINT16_MAX)};
    observed.waiting = (uint32_t)get_bounded(reader, UINT32_MAX);
    observed.at_risk = bytes_get_varint(reader);
    observed.discarded = bytes_get_varint(reader);
    return observed;
}

static bool has_reasons(const Observed *observed)
{
    for (uint32_t i = 0; i < DECISION_COUNT; i++)
        if (observed->reasons[i].id != REASON_NONE) return true;
    return (observed->lost_keys | observed->keys_at_risk | observed->stranded_keys) != 0;
}

static void put_reasons(const Observed *observed, ByteWriter *out)
{
    bytes_put_varint(out, observed->lost_keys);
    bytes_put_varint(out, observed->keys_at_risk);
    bytes_put_varint(out, observed->stranded_keys);
    bytes_put_varint(out, observed->keys_in_transit);
    for (const Reason *reason = observed->reasons; reason < observed->reasons + DECISION_COUNT;
         reason++) {
        bytes_put_varint(out, reason->id);
        if (reason->id == REASON_NONE) continue;
        put_id(out, reason->peer);
        bytes_put_varint(out, reason->number);
        bytes_put_varint(out, reason->at);
    }
}

static void get_reasons(ByteReader *reader, const TraceState *state, Observed *observed)
{
    observed->lost_keys = bytes_get_varint(reader);
    observed->keys_at_risk = bytes_get_varint(reader);
    observed->stranded_keys = bytes_get_varint(reader);
    observed->keys_in_transit = bytes_get_varint(reader);
    for (Reason *reason = observed->reasons; reason < observed->reasons + DECISION_COUNT;
         reason++) {
        reason->id = (uint8_t)get_bounded(reader, REASON_COUNT - 1);
        if (reason->id == REASON_NONE) continue;
        reason->peer = get_id(reader);
        if (reason->peer != NODE_NONE && reason->peer >= state->nodes.count) reader->failed = true;
        reason->number = (uint32_t)get_bounded(reader, UINT32_MAX);
        reason->at = bytes_get_varint(reader);
    }
}

static void put_host(const HostState *host, const ReportMatrix *reports, ByteWriter *out)
{
    put_name(out, host->name);
    put_name(out, host->zone);
    bytes_put_varint(out, host->addr);
    bytes_put_varint(out, host->node_timeout_ms);
    bytes_put_varint(out, status_code(host) + (host->clock_ms != 0 ? WITH_CLOCK : 0) +
                              (host->disk_full ? WITH_FULL_DISK : 0) +
                              (host->disk_factor > 0 ? WITH_SLOW_DISK : 0) +
                              (has_observations(&host->observed) ? WITH_OBSERVED : 0) +
                              (has_reasons(&host->observed) ? WITH_REASONS : 0) +
                              (reports->count > 0 ? WITH_REPORTS : 0));
    put_id(out, host->node);
    bytes_put_varint(out, host->slow_permille);
    bytes_put_varint(out, host->since);
    bytes_put_varint(out, (uint64_t)host->state);
    bytes_put_varint(out, host->size);
    bytes_put_varint(out, host->current_epoch);
    bytes_put_varint(out, host->last_vote_epoch);
    bytes_put_varint(out, host->auth_ms);
    bytes_put_varint(out, host->auth_epoch);
    bytes_put_varint(out, host->votes);
    bytes_put_varint(out, host->rank);
    bytes_put_varint(out, host->auth_sent);
    bytes_put_varint(out, (uint64_t)host->repl);
    put_id(out, host->repl_primary);
    bytes_put_varint(out, host->repl_offset);
    if (reports->count > 0) reports_encode(reports, out);
    else bytes_put_varint(out, 0); /* an empty list */
    put_handshakes(host, out);
    put_open_slots(host, out);
    put_client_map(&host->client_map, out);
    if (host->clock_ms != 0) bytes_put_u32(out, (uint32_t)host->clock_ms);
    if (host->disk_factor > 0) bytes_put_u32(out, host->disk_factor);
    if (has_observations(&host->observed)) put_observed(&host->observed, out);
    if (has_reasons(&host->observed)) put_reasons(&host->observed, out);
}

static void get_host(ByteReader *reader, TraceState *state, HostState *host)
{
    get_name(reader, host->name, sizeof(host->name));
    get_name(reader, host->zone, sizeof(host->zone));
    host->addr = (AddrId)get_bounded(reader, UINT32_MAX);
    host->node_timeout_ms = (uint32_t)get_bounded(reader, UINT32_MAX);
    uint64_t code =
                 get_bounded(reader, WITH_CLIENT_MAP + WITH_CLOCK + WITH_FULL_DISK + WITH_REPORTS +
                                         WITH_SLOW_DISK + WITH_OBSERVED + WITH_REASONS),
             status = code % WITH_CLOCK;
    host->status = (ProcessStatus)(status % WITH_OPEN_SLOTS);
    if (status >= CLIENT_STATUS) host->status = PROCESS_NEVER;
    host->node = get_id(reader);
    host->slow_permille = (uint32_t)get_bounded(reader, UINT32_MAX);
    host->since = get_bounded(reader, SIM_TIME_MAX);
    host->state = (ClusterState)get_bounded(reader, STATE_COUNT - 1);
    host->size = (uint16_t)get_bounded(reader, UINT16_MAX);
    host->current_epoch = bytes_get_varint(reader);
    host->last_vote_epoch = bytes_get_varint(reader);
    host->auth_ms = bytes_get_varint(reader);
    host->auth_epoch = bytes_get_varint(reader);
    host->votes = (uint16_t)get_bounded(reader, UINT16_MAX);
    host->rank = (uint16_t)get_bounded(reader, UINT16_MAX);
    host->auth_sent = get_bounded(reader, 1) == 1;
    host->repl = (ReplState)get_bounded(reader, REPL_COUNT - 1);
    host->repl_primary = get_id(reader);
    host->repl_offset = bytes_get_varint(reader);
    reports_clear(&host->reports);
    if (code & WITH_REPORTS) reports_decode(reader, state->nodes.count, state->mem, &host->reports);
    else reports_decode_list(reader, state->nodes.count, state->mem, &host->reports);
    get_handshakes(reader, state, host);
    array_clear(&host->open_slots);
    bool has_open_slots = status >= WITH_OPEN_SLOTS && status < CLIENT_STATUS;
    if (has_open_slots) get_open_slots(reader, state, host);
    array_clear(&host->client_map);
    if (status == WITH_CLIENT_MAP) get_client_map(reader, state, host);
    host->disk_full = code & WITH_FULL_DISK;
    host->clock_ms = code & WITH_CLOCK ? (int32_t)bytes_get_u32(reader) : 0;
    host->disk_factor = code & WITH_SLOW_DISK ? bytes_get_u32(reader) : 0;
    host->observed = code & WITH_OBSERVED ? get_observed(reader) : (Observed){0};
    if (code & WITH_REASONS) get_reasons(reader, state, &host->observed);
}

static void get_hosts(ByteReader *reader, TraceState *state, uint32_t count)
{
    state_drop_hosts(state, count);
    while (state->hosts.count < count) {
        array_push(state->mem, &state->hosts, (HostState){.node = NODE_NONE});
    }
    for (uint32_t i = 0; i < count && !reader->failed; i++) {
        get_host(reader, state, &state->hosts.items[i]);
    }
}

/* --- network --- */

enum {
    RULE_ONEWAY = 1,
    RULE_CUT = 2,
    RULE_PORT = 4,
    RULE_ONLY_NEW = 16
}; /* PORT: times its ServerPort */

static void put_rules(const TraceState *state, ByteWriter *out)
{
    bytes_put_varint(out, state->rules.count);
    for (uint32_t i = 0; i < state->rules.count; i++) {
        const NetRuleState *rule = &state->rules.items[i];
        bytes_put_varint(out, rule->rule);
        uint32_t port = (uint32_t)rule->port * RULE_PORT + (rule->only_new ? RULE_ONLY_NEW : 0u);
        bytes_put_varint(out,
                         (rule->oneway ? RULE_ONEWAY : 0u) | (rule->cut ? RULE_CUT : 0u) | port);
        bytes_put_varint(out, rule->loss_ppm);
        bytes_put_varint(out, rule->latency);
        bytes_put_varint(out, rule->jitter);
        bytes_put_varint(out, rule->bytes_per_s);
        keyframe_put_set(out, rule->from, HOSTS_MAX);
        keyframe_put_set(out, rule->to, HOSTS_MAX);
    }
}

static void get_rules(ByteReader *reader, TraceState *state)
{
    uint32_t count = get_count(reader, NET_RULES_MAX, 8);
    array_clear(&state->rules);
    for (uint32_t i = 0; i < count && !reader->failed; i++) {
        NetRuleState rule = {.rule = (uint32_t)get_bounded(reader, UINT32_MAX)};
        uint64_t bits = get_bounded(reader, 2 * RULE_ONLY_NEW - 1);
        rule.oneway = (bits & RULE_ONEWAY) != 0;
        rule.cut = (bits & RULE_CUT) != 0;
        rule.port = (ServerPort)(bits / RULE_PORT % 4);
        rule.only_new = (bits & RULE_ONLY_NEW) != 0;
        if (rule.port >= PORT_COUNT) reader->failed = true;
        rule.loss_ppm = (uint32_t)get_bounded(reader, UINT32_MAX);
        rule.latency = bytes_get_varint(reader);
        rule.jitter = bytes_get_varint(reader);
        rule.bytes_per_s = bytes_get_varint(reader);
        bool read = keyframe_get_set(reader, rule.from, HOSTS_MAX) &&
                    keyframe_get_set(reader, rule.to, HOSTS_MAX);
        if (!read) reader->failed = true;
        array_push(state->mem, &state->rules, rule);
    }
}

static void put_flights(const TraceState *state, ByteWriter *out)
{
    bytes_put_varint(out, state->flights.count);
    uint64_t msg = 0;
    for (const FlightState *flight = NULL; (flight = flights_next(&state->flights, flight));) {
        bytes_put_varint(out, flight->msg - msg);
        bytes_put_varint(out, flight->seq);
        put_id(out, flight->from);
        put_id(out, flight->to);
        bytes_put_varint(out, (uint32_t)flight->kind * 2 + (flight->rare ? 1 : 0));
        bytes_put_varint(out, flight->bytes);
        bytes_put_varint(out, flight->epoch);
        bytes_put_varint(out, flight->sent);
        bytes_put_varint(out, flight->due);
        msg = flight->msg;
    }
}

static void get_flights(ByteReader *reader, TraceState *state)
{
    uint32_t count = get_count(reader, UINT32_MAX, 9);
    flights_clear(&state->flights);
    flights_reserve(state->mem, &state->flights, count);
    uint64_t msg = 0;
    for (uint32_t i = 0; i < count && !reader->failed; i++) {
        msg += bytes_get_varint(reader);
        FlightState flight = {.msg = msg, .seq = bytes_get_varint(reader)};
        flight.from = get_id(reader);
        flight.to = get_id(reader);
        uint64_t kind = get_bounded(reader, 2 * MSG_COUNT - 1);
        flight.kind = (uint8_t)(kind / 2);
        flight.rare = kind % 2 == 1;
        flight.bytes = (uint32_t)get_bounded(reader, UINT32_MAX);
        flight.epoch = bytes_get_varint(reader);
        flight.sent = bytes_get_varint(reader);
        flight.due = bytes_get_varint(reader);
        flights_add(state->mem, &state->flights, flight);
    }
}

/* --- the whole --- */

/* The nodes that are or were absent end the keyframe. Most runs have none, so their number takes no byte of its own: it
 * stands above bit 32 of the number of nodes. */
static uint64_t count_origins(const TraceState *state)
{
    uint64_t count = 0;
    for (uint32_t i = 0; i < state->nodes.count; i++)
        count += state->nodes.items[i].origin != NODE_STARTED_HERE;
    return count;
}

static void put_origins(const TraceState *state, ByteWriter *out)
{
    for (uint32_t i = 0; i < state->nodes.count; i++) {
        const NodeState *node = &state->nodes.items[i];
        if (node->origin == NODE_STARTED_HERE) continue;
        bytes_put_varint(out, node->origin);
        bytes_put_varint(out, i);
        bytes_put_varint(out, node->host);
    }
}

static bool get_origins(ByteReader *reader, TraceState *state, uint64_t count)
{
    for (uint64_t i = 0; i < count; i++) {
        uint64_t origin = get_bounded(reader, NODE_ADOPTED), node = bytes_get_varint(reader);
        uint64_t host = bytes_get_varint(reader);
        if (reader->failed || origin == NODE_STARTED_HERE) return false;
        if (node >= state->nodes.count || host >= state->hosts.count) return false;
        state->nodes.items[node].origin = (uint8_t)origin;
        state->nodes.items[node].host = (HostId)host;
    }
    return true;
}

void keyframe_encode(const TraceState *state, ByteWriter *out)
{
    keyframe_encode_parts(state, NULL, &(KeyframeCursor){0}, UINT32_MAX, out);
}

static void put_counts(const TraceState *state, ByteWriter *out)
{
    put_counters(state, out);
    bytes_put_varint(out, state->addrs.count);
    bytes_put_varint(out, count_origins(state) << 32 | state->nodes.count);
    bytes_put_varint(out, bitpool_count(state->slots));
    bytes_put_varint(out, state->hosts.count);
}

void keyframe_encode_outline(const TraceState *state, ByteWriter *out)
{
    const ReportMatrix none = {0};
    put_counts(state, out);
    for (uint32_t i = 0; i < state->hosts.count; i++) put_host(&state->hosts.items[i], &none, out);
    put_rules(state, out);
    put_flights(state, out);
    put_origins(state, out);
}

bool keyframe_encode_parts(const TraceState *state, const ReportSource *source,
                           KeyframeCursor *cursor, uint32_t parts, ByteWriter *out)
{
    SIM_ASSERT(parts > 0);
    ReportMatrix listed = {0};
    if (cursor->hosts == 0) put_counts(state, out);
    for (; parts > 0 && cursor->hosts < state->hosts.count; parts--, cursor->hosts++) {
        const HostState *host = &state->hosts.items[cursor->hosts];
        reports_clear(&listed);
        if (source) source->list(source->context, (HostId)cursor->hosts, &listed);
        put_host(host, source ? &listed : &host->reports, out);
    }
    reports_deinit(NULL, &listed);
    for (; parts > 0 && cursor->rows < state->hosts.count; parts--, cursor->rows++)
        beliefs_encode_row(state, (HostId)cursor->rows, &cursor->references, out);
    if (cursor->rows < state->hosts.count) return false;
    put_rules(state, out);
    put_flights(state, out);
    put_origins(state, out);
    return true;
}

static void set_definitions(TraceState *state, const Definitions *definitions, uint32_t addr_count,
                            uint32_t node_count, uint32_t slots_count)
{
    array_reserve(state->mem, &state->addrs, addr_count);
    memcpy(state->addrs.items, definitions->addrs.items, addr_count * sizeof(AddrState));
    state->addrs.count = addr_count;
    array_reserve(state->mem, &state->nodes, node_count);
    if (node_count > 0) {
        memcpy(state->nodes.items, definitions->nodes.items, node_count * sizeof(NodeState));
    }
    state->nodes.count = node_count;
    bitpool_assign(state->slots, definitions->slots, slots_count);
}

static bool decode(ByteReader *reader, const Definitions *definitions, TraceState *state,
                   Error *err)
{
    get_counters(reader, state);
    uint64_t addr_count = bytes_get_varint(reader);
    uint64_t node_counts = bytes_get_varint(reader), node_count = node_counts & UINT32_MAX;
    uint64_t slots_count = bytes_get_varint(reader);
    uint64_t host_count = get_bounded(reader, HOSTS_MAX);
    if (reader->failed || addr_count < 1 || addr_count > definitions->addrs.count ||
        node_count > definitions->nodes.count || slots_count < 1 ||
        slots_count > bitpool_count(definitions->slots)) {
        return error_set(err, "its counts are out of range");
    }
    array_clear(&state->nodes); /* nothing of the old matrix is worth moving */
    state_cover(state, (uint32_t)host_count, (uint32_t)node_count);
    set_definitions(state, definitions, (uint32_t)addr_count, (uint32_t)node_count,
                    (uint32_t)slots_count);
    get_hosts(reader, state, (uint32_t)host_count);
    if (reader->failed) return error_set(err, "its hosts are malformed");
    if (!beliefs_decode(reader, state)) return error_set(err, "its beliefs are malformed");
    get_rules(reader, state);
    get_flights(reader, state);
    if (reader->failed) return error_set(err, "its network is malformed");
    if (!get_origins(reader, state, node_counts >> 32))
        return error_set(err, "its absent nodes are malformed");
    if (reader->at != reader->size) return error_set(err, "more bytes follow it");
    return true;
}

bool keyframe_decode(const uint8_t *bytes, size_t size, const Definitions *definitions,
                     TraceState *state, Error *err)
{
    ByteReader reader = {.bytes = bytes, .size = size};
    if (decode(&reader, definitions, state, err)) return true;
    Mem *mem = state->mem;
    state_deinit(state);
    state_init(state, mem);
    return false;
}
