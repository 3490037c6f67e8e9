/* holders.c -- see holders.h. */
#include "sim/analysis/facts/holders.h"

#include "sim/analysis/facts/run_facts.h"
#include "sim/analysis/facts/slot_request.h"
#include "sim/trace/record.h"

static DataSource entry_of(const DataSources *sources, HostId host, uint64_t seq)
{
    for (uint32_t i = array_until(sources, seq); i-- > 0;)
        if (sources->items[i].host == host) return sources->items[i];
    return (DataSource){.host = host, .source = host};
}

void holders_take(DataSources *sources, const TraceState *outline, const TraceRecord *record)
{
    DataSource entry = {.seq = record->seq, .host = record->host, .source = record->host};
    switch ((unsigned)record->type) {
    case TRACE_RESTARTED_EMPTY: break;
    case TRACE_ROLE_CHANGED:
        if (record->u.ROLE_CHANGED.primary != NODE_NONE) return;
        break;
    case TRACE_SELF_REPL:
        if (record->u.SELF_REPL.link != REPL_CONNECTED) return;
        entry.source = state_host_of(outline, record->u.SELF_REPL.primary);
        /* A primary that had lost its data counts as having a new, own dataset once a replica has copied it. */
        if (entry_of(sources, entry.source, record->seq).is_lost)
            array_push(NULL, sources, ((DataSource){entry.seq, entry.source, entry.source, false}));
        /* A replica of a replica gets the dataset of that one's primary. */
        entry.source = entry_of(sources, entry.source, record->seq).source;
        break;
    case TRACE_PROCESS_EXITED:
    case TRACE_SERVER_CONDITION:
        if (outline->hosts.items[record->host].status != PROCESS_DEAD) return;
        entry.source = entry_of(sources, record->host, record->seq).source;
        entry.is_lost = record->type == TRACE_PROCESS_EXITED ||
                        !(record->u.SERVER_CONDITION.flags & CONDITION_DATA_ON_DISK);
        break;
    case TRACE_KEYS_AT_RISK:
        /* If a replica has keys that its primary lacks after a restart, the primary has lost its last writes. */
        entry = entry_of(sources, record->host, record->seq);
        if (record->u.KEYS_AT_RISK.count == 0 || entry.source == HOST_NONE ||
            !state_runs_node(&outline->hosts.items[entry.source]) ||
            state_own_entry(outline, record->host)->primary !=
                outline->hosts.items[entry.source].node ||
            entry.seq >= entry_of(sources, entry.source, record->seq).seq)
            return;
        entry = (DataSource){record->seq, entry.source, entry.source, true};
        break;
    default: return;
    }
    array_push(NULL, sources, entry);
}

HostId holders_source(const DataSources *sources, HostId host, uint64_t seq)
{
    DataSource entry = entry_of(sources, host, seq);
    return entry.is_lost ? HOST_NONE : entry.source;
}

/* Returns whether `host` is a replica whose primary is not running and has not been replaced. A failover would keep the
 * data of this replica, so that data is not at risk. */
static bool may_take_over(const RunFacts *facts, const TraceState *state, HostId host)
{
    HostId primary = state_host_of(state, state_own_entry(state, host)->primary);
    return primary != HOST_NONE && !state_runs_node(&state->hosts.items[primary]) &&
           failovers_successor(&facts->failovers, primary, state->seq) == HOST_NONE;
}

/* Returns whether the host is a running primary without slots, as a replica is after CLUSTER RESET has emptied it. */
static bool was_reset(const TraceState *state, HostId host)
{
    const HostState *process = &state->hosts.items[host];
    return state_in_cluster(process) && state_runs_node(process) &&
           state_own_entry(state, host)->primary == NODE_NONE &&
           state_own_entry(state, host)->slots == SLOTS_EMPTY;
}

/* Returns whether the host has run since `time`, and all its replicas get its writes. A host without slots has no data
 * to lose, unless a failover has taken them. */
static bool has_safe_data(const RunFacts *facts, const TraceState *state, HostId host, SimTime time)
{
    const HostState *primary = &state->hosts.items[host];
    if (!state_runs_node(primary) || primary->since > time) return false;
    if (service_claim(state, host) == SLOTS_EMPTY)
        return failovers_successor(&facts->failovers, host, state->seq) == HOST_NONE;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *replica = &state->hosts.items[i];
        if (state_own_entry(state, (HostId)i)->primary == primary->node &&
            (!state_runs_node(replica) || replica->repl != REPL_CONNECTED ||
             !service_connects(state, (HostId)i, host)))
            return false;
    }
    return true;
}

/* Returns the host whose fault endangers writes that `writer` has acknowledged. That is `writer`, unless its own data
 * is safe and slots of it have moved on to a host whose data is not. If neither is safe, it sets *is_either. */
static HostId find_endangered_host(const RunFacts *facts, const TraceState *state, HostId writer,
                                   bool *is_either)
{
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {0};
    const MovedSlot *arrivals[HOSTS_MAX] = {0}, *unsafe = NULL;
    for (uint32_t k = 0; k < facts->migrations.list.count; k++) {
        const SlotMigration *migration = &facts->migrations.list.items[k];
        for (uint32_t i = 0, end = array_until(&migration->moves, state->seq); i < end; i++) {
            const MovedSlot *move = &migration->moves.items[i];
            if (move->from == writer) bitset_add(slots, move->slot);
            if (bitset_has(slots, move->slot) && move->to != writer) arrivals[move->to] = move;
        }
    }
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const MovedSlot *move = arrivals[i];
        if (move && (!unsafe || move->seq > unsafe->seq) &&
            !has_safe_data(facts, state, move->to, move->time))
            unsafe = move;
    }
    if (!unsafe) return writer;
    *is_either = !has_safe_data(facts, state, writer, unsafe->time);
    return *is_either ? writer : unsafe->to;
}

static void add_holder(WriteHolders *holders, HostId host)
{
    bitset_add(holders->hosts, host);
    if (holders->first == HOST_NONE || host == holders->primary) holders->first = host;
}

static void add_copies(WriteHolders *holders, const RunFacts *facts, const TraceState *state)
{
    const DataSources *sources = &facts->sources;
    uint64_t seen[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = array_until(sources, state->seq); i-- > 0;) {
        const DataSource *entry = &sources->items[i];
        if (entry->host >= state->hosts.count || bitset_has(seen, entry->host)) continue;
        bitset_add(seen, entry->host);
        if (entry->source == holders->primary && !entry->is_lost &&
            !was_reset(state, entry->host) && !may_take_over(facts, state, entry->host))
            add_holder(holders, entry->host);
    }
    if (!bitset_has(seen, holders->primary) && !may_take_over(facts, state, holders->primary))
        add_holder(holders, holders->primary);
}

/* Finds the hosts that store the endangered writes of `writer`, following its successors by failover. That loop ends,
 * since each successor was promoted later than the one before it. */
WriteHolders holders_find(const RunFacts *facts, const TraceState *state, HostId writer)
{
    WriteHolders holders = {.first = HOST_NONE};
    holders.primary = find_endangered_host(facts, state, writer, &holders.is_unsure);
    HostId target = holders.primary;
    for (;;) {
        HostId successor = failovers_successor(&facts->failovers, holders.primary, state->seq);
        if (successor == HOST_NONE) break;
        /* The successor may have received the writes, and then have migrated them to a host where they are at risk. */
        bool is_either = false;
        target = find_endangered_host(facts, state, successor, &is_either);
        holders.is_unsure |= is_either || target != successor;
        add_copies(&holders, facts, state);
        if (holders.first != HOST_NONE) return holders;
        holders.primary = successor;
    }
    holders.primary = target;
    const EmptyRestart *restart =
        empty_restarts_last(&facts->empty_restarts, holders.primary, state->seq);
    add_holder(&holders,
               restart && restart->end_seq > state->seq ? restart->replica : holders.primary);
    return holders;
}

uint64_t holders_at_risk_on(const RunFacts *facts, const TraceState *state, HostId host)
{
    uint64_t count = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        uint64_t at_risk = state->hosts.items[i].observed.at_risk;
        if (at_risk > 0 && holders_find(facts, state, (HostId)i).first == host) count += at_risk;
    }
    return count;
}
