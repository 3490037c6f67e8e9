/* file_check.c -- validates the records and keyframes of a trace file, which may be damaged. */
#include "sim/trace/file/file_check.h"

#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"
#include "sim/trace/state/fold.h"
#include "sim/trace/record.h"
#include "sim/trace/report_change.h"
#include "sim/trace/trace_internal.h"

#include <inttypes.h>

void file_check_init(FileCheck *check, Trace *trace, FileCheckDepth depth)
{
    *check = (FileCheck){.trace = trace, .depth = depth};
    state_init(&check->folded, NULL);
    state_init(&check->decoded, NULL);
}

void file_check_deinit(FileCheck *check)
{
    state_deinit(&check->folded);
    state_deinit(&check->decoded);
}

/* --- records --- */

static const Belief only_known = {.known = true, .primary = NODE_NONE};

static bool has_process(const HostState *host)
{
    return host->status == PROCESS_RUNNING || host->status == PROCESS_IS_FROZEN;
}

/* Speeds up checking a file: skips a well-formed record about failure reports, and only advances the state's position.
 * Returns false for any other record, which the caller must then apply and check in full. */
static bool skip_reports(TraceState *state, const TraceRecord *record)
{
    ReportChange change;
    if (!report_change_is(record) || record->host >= state->hosts.count ||
        !has_process(&state->hosts.items[record->host]) ||
        !report_change_read(record, state->nodes.count, &change))
        return false;
    state->seq = record->seq;
    state->time = record->time;
    return true;
}

/* Speeds up checking a file: of a record at time 0 about another node, applies only that the node is known. Returns
 * false if the record must be applied in full. */
static bool skip_belief(TraceState *state, const TraceRecord *record)
{
    NodeId peer = peer_runs_subject(record);
    if (record->time > 0 || peer >= state->nodes.count || record->host >= state->hosts.count)
        return false;
    const HostState *host = &state->hosts.items[record->host];
    bool adds = record->type == TRACE_PEER_ADDED;
    if (!has_process(host) || peer == host->node || state->nodes.items[peer].host == record->host ||
        state_belief(state, record->host, peer)->known == adds ||
        !fold_fields_defined(state, record, NULL))
        return false;
    if (adds) state_set_belief(state, record->host, peer, &only_known);
    state->seq = record->seq;
    return true;
}

bool file_check_record(FileCheck *check, CodecReader *reader, Error *err)
{
    Log *log = &check->trace->log;
    const uint8_t *start = reader->at;
    TraceRecord record;
    if (!codec_decode(reader, log->count + 1, log->time, &record))
        return error_set(err, "record %" PRIu64 " is malformed: %s", log->count + 1,
                         reader->problem);
    bool skipped = check->depth == FILE_CHECK_OUTLINE &&
                   (skip_belief(&check->folded, &record) || skip_reports(&check->folded, &record));
    if (!skipped && !state_apply(&check->folded, &record, err)) return false;
    log_append_encoded(log, &record, start, (size_t)(reader->at - start));
    return true;
}

/* Reads a number in its shortest form of at most three bytes. For any other it returns UINT32_MAX. */
static inline uint32_t get_short_number(const uint8_t **at)
{
    const uint8_t *bytes = (*at)++;
    if (bytes[0] < 0x80) return bytes[0];
    uint32_t low = bytes[0] & 0x7FU, next = *(*at)++;
    if (next < 0x80) return next > 0 ? low | next << 7 : UINT32_MAX;
    uint32_t high = *(*at)++;
    return high > 0 && high < 0x80 ? low | (next & 0x7F) << 7 | high << 14 : UINT32_MAX;
}

/* It must agree with codec_decode, skip_belief and peer_runs_take. Hosts and nodes are stored plus one. */
uint32_t file_check_peers(FileCheck *check, CodecReader *reader, uint64_t end)
{
    Log *log = &check->trace->log;
    PeerRun *run = &log->peer_runs.open;
    if (run->first == 0 || check->depth != FILE_CHECK_OUTLINE) return 0;
    TraceState *state = &check->folded;
    const HostId host = run->host;
    const uint32_t node_count = state->nodes.count, self = state->hosts.items[host].node;
    /* The exclusive bound of the field after the peer. */
    const uint32_t bounds[TRACE_PEER_UP + 1] = {
        [TRACE_PEER_ADDED] = state->addrs.count, [TRACE_PEER_FLAGS] = UINT16_MAX + 1,
        [TRACE_PEER_EPOCH] = UINT32_MAX,         [TRACE_PEER_SLOTS] = bitpool_count(state->slots),
        [TRACE_PEER_PRIMARY] = node_count + 1,   [TRACE_PEER_UP] = 2};
    size_t size, used = 0;
    uint64_t seq = log->count + 1, room = log_room(log, &size);
    if (end > seq + room) end = seq + room;
    if (size > (size_t)(reader->end - reader->at)) size = (size_t)(reader->end - reader->at);
    BeliefCell *cells = state->beliefs + (size_t)host * state->node_stride;
    const BeliefCell *shared = NULL; /* the cell of a peer that is only known */
    for (; seq < end && size - used >= RECORD_FIXED_MAX; seq++) {
        const uint8_t *at = reader->at + used;
        uint32_t type = get_short_number(&at);
        if (type > TRACE_PEER_UP || get_short_number(&at) != host + 1U || *at++ != 0) break;
        uint32_t distance = get_short_number(&at), peer = get_short_number(&at) - 1;
        bool adds = type == TRACE_PEER_ADDED;
        if (distance == UINT32_MAX || distance >= seq || peer >= node_count || peer == self ||
            peer == log->peer_runs.node || state->nodes.items[peer].host == host ||
            get_short_number(&at) >= bounds[type] || (adds && get_short_number(&at) > UINT16_MAX) ||
            belief_pool_entry(&state->belief_pool, cells[peer])->known == adds)
            break;
        used = (size_t)(at - reader->at);
        if (!adds) continue;
        if (shared && cells[peer] == BELIEF_BLANK) cells[peer] = *shared;
        else state_set_belief(state, host, (NodeId)peer, &only_known);
        if (!(cells[peer] & BELIEF_PRIVATE)) shared = &cells[peer];
        bitset_add(run->added, peer);
        run->added_count++;
    }
    uint32_t count = (uint32_t)(seq - 1 - log->count);
    log_append_peers(log, count, reader->at, used);
    reader->at += used;
    state->seq = run->last = log->count;
    return count;
}

/* --- keyframes --- */

static bool decode(const Trace *trace, uint64_t seq, const uint8_t *bytes, size_t size,
                   TraceState *state, Error *err)
{
    Error reason = {{0}};
    return keyframe_decode(bytes, size, &trace->definitions, state, &reason) ||
           error_set(err, "keyframe after record %" PRIu64 ": %s", seq, reason.text);
}

static bool refuse_mismatch(uint64_t seq, const char *difference, Error *err)
{
    return error_set(err, "the keyframe after record %" PRIu64 " does not match the records: %s",
                     seq, difference);
}

bool file_check_keyframe(FileCheck *check, const uint8_t *bytes, size_t size, Error *err)
{
    SIM_ASSERT(check->depth == FILE_CHECK_ALL);
    const TraceState *folded = &check->folded;
    if (!decode(check->trace, folded->seq, bytes, size, &check->decoded, err)) return false;
    Text why = {0};
    bool equal = state_equal(folded, &check->decoded, &why) ||
                 refuse_mismatch(folded->seq, text_chars(&why), err);
    text_deinit(&why);
    if (!equal) return false;

    DefinitionCounts counts = {folded->addrs.count, folded->nodes.count,
                               bitpool_count(folded->slots)};
    trace_push_keyframe(check->trace, folded->seq, check->trace->log.size, counts, bytes, size);
    return true;
}

uint64_t file_check_outline(const TraceState *state)
{
    ByteWriter bytes = {0};
    keyframe_encode_outline(state, &bytes);
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        NodeId node = state->hosts.items[host].node;
        if (node >= state->nodes.count) continue;
        const Belief *self = state_belief(state, (HostId)host, node);
        const uint64_t fields[] = {self->known, self->flags, self->epoch, self->slots,
                                   self->primary};
        for (size_t i = 0; i < ARRAY_LENGTH(fields); i++) bytes_put_varint(&bytes, fields[i]);
    }
    uint64_t hash = hash_bytes(HASH_START, bytes.bytes, bytes.size);
    bytes_deinit(&bytes);
    return hash;
}

/* Returns false if a host without a process has beliefs or failure reports. The decoders have checked their IDs. */
static bool beliefs_are_possible(const TraceState *state, HostId host)
{
    if (has_process(&state->hosts.items[host])) return true;
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        if (state_belief(state, host, (NodeId)node)->known) return false;
    }
    return state->hosts.items[host].reports.count == 0;
}

bool file_check_lone_keyframe(const Trace *trace, uint64_t seq, uint64_t outline,
                              const ByteWriter *bytes, TraceState *state, Error *err)
{
    if (!decode(trace, seq, bytes->bytes, bytes->size, state, err)) return false;
    bool matches = file_check_outline(state) == outline;
    for (uint32_t host = 0; host < state->hosts.count && matches; host++)
        matches = beliefs_are_possible(state, (HostId)host);
    return matches || refuse_mismatch(seq, "`slotscope check` names the difference", err);
}
