/* outages.c -- see outages.h. */
#include "sim/analysis/branch/outages.h"

#include "sim/base/bitset.h"
#include "sim/trace/record.h"
#include "sim/trace/state.h"

#include <string.h>

typedef struct Process {
    NodeId node;
    bool runs, is_frozen, is_ok, is_primary;
    SlotsId claimed, counted; /* `counted` is what it adds to Reader.servers */
} Process;

typedef struct Migration {
    HostId source;
    NodeId target;
    uint16_t slot;
} Migration;

typedef struct Reader {
    const Trace *trace;
    ARRAY_OF(Process) processes;    /* by host */
    ARRAY_OF(uint64_t) definitions; /* by SlotsId: its record */
    ARRAY_OF(Migration) migrations;
    uint16_t servers[SLOT_COUNT];
    uint64_t claimed[OUTAGE_WORDS];    /* by a process that serves */
    uint64_t was_served[OUTAGE_WORDS]; /* at any time so far */
    bool has_changed;
} Reader;

static bool serves(const Process *process)
{
    return process->runs && !process->is_frozen && process->is_ok && process->is_primary;
}

static void read_slots(const Reader *reader, SlotsId id, uint64_t words[OUTAGE_WORDS])
{
    TraceRecord record;
    Text ranges = {0};
    Error err;
    memset(words, 0, OUTAGE_WORDS * sizeof(*words));
    if (id >= reader->definitions.count || reader->definitions.items[id] == 0) return;
    trace_get(reader->trace, reader->definitions.items[id], &record);
    text_append_bytes(&ranges, record.u.SLOTS_DEFINED.ranges.chars,
                      record.u.SLOTS_DEFINED.ranges.size);
    bool is_read = text_parse_ranges(text_chars(&ranges), words, SLOT_COUNT, &err);
    SIM_ASSERT(is_read); /* the fold has read it */
    text_deinit(&ranges);
}

static void count_claims(Reader *reader, Process *process)
{
    uint64_t before[OUTAGE_WORDS], after[OUTAGE_WORDS];
    SlotsId now = serves(process) ? process->claimed : SLOTS_EMPTY;
    reader->has_changed = true;
    if (now == process->counted) return;
    read_slots(reader, process->counted, before);
    read_slots(reader, now, after);
    process->counted = now;
    for (uint32_t i = 0; i < OUTAGE_WORDS; i++) {
        for (uint64_t word = before[i] ^ after[i]; word; word &= word - 1) {
            uint32_t slot = i * 64 + (uint32_t)__builtin_ctzll(word);
            if (bitset_has(after, slot)) reader->servers[slot]++;
            else reader->servers[slot]--;
            if (reader->servers[slot] > 0) bitset_add(reader->claimed, slot);
            else bitset_remove(reader->claimed, slot);
        }
    }
}

/* SLOT_COUNT: all of that host. */
static void end_migrations(Reader *reader, HostId source, uint32_t slot)
{
    for (uint32_t i = reader->migrations.count; i-- > 0;) {
        const Migration *migration = &reader->migrations.items[i];
        if (migration->source == source && (slot == SLOT_COUNT || migration->slot == slot))
            array_remove(&reader->migrations, i);
    }
}

/* False: the record changes nothing that counts here. */
static bool change_process(Reader *reader, Process *process, const TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_PROCESS_STARTED:
    case TRACE_PROCESS_EXITED:
        *process = (Process){.node = NODE_NONE, .counted = process->counted};
        process->runs = record->type == TRACE_PROCESS_STARTED;
        if (process->runs) process->node = record->u.PROCESS_STARTED.node;
        end_migrations(reader, record->host, SLOT_COUNT);
        return true;
    case TRACE_IDENTIFIED: process->node = record->u.IDENTIFIED.node; return true;
    case TRACE_PROCESS_FROZEN: process->is_frozen = true; return true;
    case TRACE_PROCESS_THAWED: process->is_frozen = false; return true;
    case TRACE_SELF_STATE: process->is_ok = record->u.SELF_STATE.state == STATE_OK; return true;
    case TRACE_PEER_ADDED:
        if (record->u.PEER_ADDED.peer != process->node) return false;
        process->is_primary = record->u.PEER_ADDED.flags & FLAG_PRIMARY;
        return true;
    case TRACE_PEER_FLAGS:
        if (record->u.PEER_FLAGS.peer != process->node) return false;
        process->is_primary = record->u.PEER_FLAGS.flags & FLAG_PRIMARY;
        return true;
    case TRACE_PEER_SLOTS:
        if (record->u.PEER_SLOTS.peer != process->node) return false;
        process->claimed = record->u.PEER_SLOTS.slots;
        return true;
    case TRACE_SLOT_OPENED:
        if (record->u.SLOT_OPENED.importing) return false;
        end_migrations(reader, record->host, record->u.SLOT_OPENED.slot);
        array_push(
            NULL, &reader->migrations,
            ((Migration){record->host, record->u.SLOT_OPENED.peer, record->u.SLOT_OPENED.slot}));
        return true;
    case TRACE_SLOT_CLOSED:
        if (record->u.SLOT_CLOSED.importing) return false;
        end_migrations(reader, record->host, record->u.SLOT_CLOSED.slot);
        return true;
    default: return false;
    }
}

static void take(Reader *reader, const TraceRecord *record)
{
    if (record->type == TRACE_SLOTS_DEFINED) {
        SlotsId id = record->u.SLOTS_DEFINED.slots;
        while (reader->definitions.count <= id) array_push(NULL, &reader->definitions, 0);
        reader->definitions.items[id] = record->seq;
    }
    if (record->host == HOST_NONE) return;
    while (reader->processes.count <= record->host)
        array_push(NULL, &reader->processes, ((Process){.node = NODE_NONE}));
    Process *process = &reader->processes.items[record->host];
    if (change_process(reader, process, record)) count_claims(reader, process);
}

/* Does the source send clients to a node that cannot serve them? */
static bool is_stuck(const Reader *reader, const Migration *migration)
{
    uint64_t claims[OUTAGE_WORDS];
    for (uint32_t i = 0; i < reader->processes.count; i++) {
        const Process *process = &reader->processes.items[i];
        if (process->node == migration->target && serves(process)) return false;
    }
    read_slots(reader, reader->processes.items[migration->source].counted, claims);
    return bitset_has(claims, migration->slot);
}

/* All records of `time` have been read: several changes at one moment are one. */
static void settle(Reader *reader, SimTime time, Outages *outages)
{
    uint64_t served[OUTAGE_WORDS];
    Outage outage = {.from = time, .to = trace_end(reader->trace)};
    if (!reader->has_changed) return;
    reader->has_changed = false;
    memcpy(served, reader->claimed, sizeof(served));
    for (uint32_t i = 0; i < reader->migrations.count; i++)
        if (is_stuck(reader, &reader->migrations.items[i]))
            bitset_remove(served, reader->migrations.items[i].slot);
    for (uint32_t i = 0; i < OUTAGE_WORDS; i++) {
        reader->was_served[i] |= served[i];
        outage.slots[i] = reader->was_served[i] & ~served[i];
    }
    outages->served = bitset_count(served, OUTAGE_WORDS);
    Outage *last = outages->list.count ? &outages->list.items[outages->list.count - 1] : NULL;
    if (last && last->to == outage.to) { /* it lasts */
        if (memcmp(last->slots, outage.slots, sizeof(outage.slots)) == 0) return;
        last->to = time;
    }
    if (bitset_count(outage.slots, OUTAGE_WORDS) > 0) array_push(NULL, &outages->list, outage);
}

void outages_read(Outages *outages, const Trace *trace)
{
    SimTime time = 0;
    Reader *reader = mem_alloc(NULL, sizeof(*reader));
    reader->trace = trace;
    array_clear(&outages->list);
    outages->served = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.time > time) settle(reader, time, outages);
        time = record.time;
        take(reader, &record);
    }
    settle(reader, time, outages);
    array_deinit(NULL, &reader->processes);
    array_deinit(NULL, &reader->definitions);
    array_deinit(NULL, &reader->migrations);
    mem_free(NULL, reader, sizeof(*reader));
}

void outages_deinit(Outages *outages)
{
    array_deinit(NULL, &outages->list);
}

SimSpan outages_total(const Outages *outages)
{
    SimSpan sum = 0;
    for (uint32_t i = 0; i < outages->list.count; i++)
        sum += outages->list.items[i].to - outages->list.items[i].from;
    return sum;
}
