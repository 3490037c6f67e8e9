/* holders.c -- see holders.h. */
#include "sim/analysis/facts/holders.h"

#include "sim/analysis/facts/run_facts.h"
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
    holders.primary =
        migrations_endangered_host(&facts->migrations, state, writer, &holders.is_unsure);
    for (;;) {
        HostId successor = failovers_successor(&facts->failovers, holders.primary, state->seq);
        if (successor == HOST_NONE) break;
        /* The successor may have received the writes, and then have migrated them to a host where they are at risk. */
        bool is_either = false;
        HostId target =
            migrations_endangered_host(&facts->migrations, state, successor, &is_either);
        holders.is_unsure |= is_either || target != successor;
        add_copies(&holders, facts, state);
        if (holders.first != HOST_NONE) return holders;
        holders.primary = successor;
    }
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
