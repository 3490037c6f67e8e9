/* verdict_data.c -- see verdict_data.h. */
#include "sim/analysis/verdict/verdict_data.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"
#include "sim/world/branch.h"

#include <stdlib.h>

/* A replica that lacks an older write was lagging, which is a weakness of its own. */
constexpr SimSpan LAST_WRITES_SPAN = SIM_SEC;

/* --- the last writes before a crash --- */

typedef struct WrittenKey {
    uint64_t hash;
    uint64_t seq; /* the first of the last writes to it */
    uint32_t weight;
} WrittenKey;
typedef ARRAY_OF(WrittenKey) WrittenKeys;

static bool is_acknowledged(const TraceRecord *record)
{
    return record->type == TRACE_WRITE_ENDED && record->u.WRITE_ENDED.end == WRITE_ACKED;
}

static uint64_t hash_written_key(const TraceRecord *record)
{
    return hash_bytes(HASH_START, record->u.WRITE_ENDED.key.chars, record->u.WRITE_ENDED.key.size);
}

static uint32_t client_weight(const Sim *sim, HostId client)
{
    for (uint32_t i = 1; sim && i <= sim_workload_count(sim); i++)
        if (sim_workload_host(sim, i) == client) return sim_workload_weight(sim, i);
    return 1;
}

/* Counts the last writes that the crashed node has acknowledged, and lists their keys. Replies can arrive later. */
static int64_t read_last_writes(const VerdictSubject *subject, const Fault *crash,
                                WrittenKeys *keys)
{
    const Trace *trace = subject->trace;
    int64_t count = 0;
    uint64_t last = trace_last_at(trace, crash->from + LAST_WRITES_SPAN);
    if (crash->end_seq < last) last = crash->end_seq;
    for (uint64_t seq = trace_last_at(trace, clock_since(crash->from, LAST_WRITES_SPAN)) + 1;
         seq <= last; seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (!is_acknowledged(&record) || record.u.WRITE_ENDED.to != crash->host) continue;
        WrittenKey key = {hash_written_key(&record), seq, client_weight(subject->sim, record.host)};
        count += key.weight;
        array_push(nullptr, keys, key);
    }
    return count;
}

static int by_hash_and_seq(const void *first, const void *second)
{
    const WrittenKey *a = first, *b = second;
    if (a->hash != b->hash) return a->hash < b->hash ? -1 : 1;
    return (a->seq > b->seq) - (a->seq < b->seq);
}

/* Counts the keys to which no client had written before. Only these can vanish with the last writes. */
static int64_t count_new_keys(const Trace *trace, WrittenKeys *keys)
{
    int64_t count = 0;
    if (keys->count == 0) return 0;
    qsort(keys->items, keys->count, sizeof(*keys->items), by_hash_and_seq);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (!is_acknowledged(&record)) continue;
        uint64_t hash = hash_written_key(&record);
        for (uint32_t at = array_until(keys, hash); at > 0 && keys->items[at - 1].hash == hash;
             at--)
            if (seq < keys->items[at - 1].seq) keys->items[at - 1].weight = 0;
    }
    for (uint32_t i = 0; i < keys->count; i++) count += keys->items[i].weight;
    return count;
}

static bool was_replaced(const RunFacts *facts, const Fault *crash)
{
    for (uint32_t i = 0; i < facts->failovers.promotions.count; i++) {
        const Promotion *promotion = &facts->failovers.promotions.items[i];
        if (promotion->replaced == crash->host && promotion->seq > crash->seq) return true;
    }
    return false;
}

/* A primary that has restarted in place has lost what its disk lacked, and not what its replicas did. One that is still
 * down can lose all its last writes to a repair. */
MissingData verdict_last_writes(const VerdictSubject *subject, const RunFacts *facts, SimTime since)
{
    MissingData last = {};
    WrittenKeys keys = {};
    for (uint32_t i = 0; i < facts->faults.all.count; i++) {
        const Fault *crash = &facts->faults.all.items[i];
        if (crash->kind != FAULT_EXIT || crash->from < since) continue;
        bool is_replaced = was_replaced(facts, crash);
        uint64_t missing =
            facts->outline.hosts.items[crash->host].observed.at_risk +
            discards_within(&facts->discards, crash->host, (Stretch){crash->from, SIM_TIME_NEVER});
        if (is_replaced ? missing == 0 : crash->to != SIM_TIME_NEVER) continue;
        int64_t count = read_last_writes(subject, crash, &keys);
        last.writes += is_replaced && (int64_t)missing < count ? (int64_t)missing : count;
    }
    last.keys = count_new_keys(subject->trace, &keys);
    if (last.keys > last.writes) last.keys = last.writes;
    array_deinit(nullptr, &keys);
    return last;
}

/* --- the run without its operations and faults --- */

/* Submits a command if it belongs to a client. The baseline lacks the nodes that the run has added, so `hosts` maps the
 * run's numbers of hosts to its own. */
static void repeat_client_command(Sim *baseline, Command *command, HostId *hosts, uint32_t *added)
{
    uint32_t number = 0;
    if (command->kind == CMD_HOST_ADD) hosts[(*added)++] = HOST_NONE;
    if (command->kind == CMD_WORKLOAD_ADD) {
        command->host = hosts[command->host];
        for (uint32_t i = 0; i < *added; i++)
            if (hosts[i] != i) bitset_remove(command->u.workload.known, i);
    } else if (command->kind != CMD_CLIENT_ADD && command->kind != CMD_CLIENT_CALL &&
               command->kind != CMD_WORKLOAD_STOP && command->kind != CMD_WORKLOAD_GO) {
        return;
    }
    sim_run_until(baseline, command->time);
    bool is_accepted = sim_submit(baseline, command, &number, nullptr);
    if (command->kind == CMD_CLIENT_ADD)
        hosts[(*added)++] = is_accepted ? (HostId)number : HOST_NONE;
}

uint64_t verdict_baseline_evictions(const Sim *run, const VerdictStart *start)
{
    const Trace *trace = sim_trace(run);
    HostId hosts[HOSTS_MAX] = {};
    Text texts = {};
    Command command;
    LiveReplay replay = live_replay_begin(run, 0);
    bool is_same = live_replay_advance(&replay, run, start->position, nullptr);
    SIM_ASSERT(is_same);
    uint32_t added = sim_host_count(replay.sim);
    for (uint32_t i = 0; i < added; i++) hosts[i] = (HostId)i;
    for (uint32_t i = start->position.commands; i < trace_command_count(trace); i++)
        if (command_read(trace, i, &command, &texts, nullptr))
            repeat_client_command(replay.sim, &command, hosts, &added);
    sim_run_until(replay.sim, sim_now(run));
    uint64_t evicted = sim_tombstones(replay.sim)->evictions - start->evicted_keys;
    sim_destroy(replay.sim);
    text_deinit(&texts);
    return evicted;
}
