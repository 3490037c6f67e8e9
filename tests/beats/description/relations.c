/* relations.c -- see relations.h. */
#include "tests/beats/description/relations.h"

static RecordSummary summarize(const TraceState *state, const TraceRecord *record)
{
    RecordSummary summary = {record->type, record->host, HOST_NONE, ANY_NUMBER};
    NodeId node = NODE_NONE;
    switch (record->type) {
    case TRACE_MSG_SENT:
        return (RecordSummary){record->type, record->host, record->u.MSG_SENT.to,
                               record->u.MSG_SENT.kind};
    case TRACE_HEARTBEAT:
        return (RecordSummary){record->type, record->u.HEARTBEAT.from, record->host,
                               record->u.HEARTBEAT.bytes};
    case TRACE_REQUEST_SENT: summary.peer = record->u.REQUEST_SENT.to; return summary;
    case TRACE_REQUEST_ENDED: summary.peer = record->u.REQUEST_ENDED.to; return summary;
    case TRACE_KEY_CHANGED:
        return (RecordSummary){record->type, record->host, record->u.KEY_CHANGED.from,
                               record->u.KEY_CHANGED.change};
    case TRACE_SELF_OFFSET: summary.number = (double)record->u.SELF_OFFSET.offset; break;
    case TRACE_SELF_STATE: summary.number = record->u.SELF_STATE.size; break;
    case TRACE_ELECTION_STARTED: summary.number = (double)record->u.ELECTION_STARTED.epoch; break;
    case TRACE_ELECTION_WON: summary.number = (double)record->u.ELECTION_WON.epoch; break;
    case TRACE_ELECTION_DELAYED: summary.number = record->u.ELECTION_DELAYED.rank; break;
    case TRACE_SELF_REPL: node = record->u.SELF_REPL.primary; break;
    case TRACE_SUSPECTED: node = record->u.SUSPECTED.peer; break;
    case TRACE_PEER_ADDED: node = record->u.PEER_ADDED.peer; break;
    case TRACE_PEER_REMOVED: node = record->u.PEER_REMOVED.peer; break;
    case TRACE_PEER_SLOTS: node = record->u.PEER_SLOTS.peer; break;
    case TRACE_VOTE_COUNTED: node = record->u.VOTE_COUNTED.voter; break;
    case TRACE_FAILED:
        node = record->u.FAILED.peer;
        summary.number = record->u.FAILED.reports;
        break;
    case TRACE_VOTE_GRANTED:
        node = record->u.VOTE_GRANTED.candidate;
        summary.number = (double)record->u.VOTE_GRANTED.epoch;
        break;
    case TRACE_VOTE_REFUSED:
        node = record->u.VOTE_REFUSED.candidate;
        summary.number = record->u.VOTE_REFUSED.reason;
        break;
    default: break;
    }
    summary.peer = state_host_of(state, node);
    return summary;
}

static bool matches(const TraceState *state, RecordSummary query, const TraceRecord *record)
{
    RecordSummary found = summarize(state, record);
    return found.type == query.type && (query.host == HOST_NONE || found.host == query.host) &&
           (query.peer == HOST_NONE || found.peer == query.peer) &&
           (query.number < 0 || (int64_t)found.number == (int64_t)query.number);
}

bool relations_find_earlier(const Sentence *sentence, RecordSummary query, TraceRecord *record)
{
    const RecordLists *lists = &sentence->checker->index->records;
    uint64_t until = record->seq > 0 ? record->seq - 1 : sentence->state->seq;
    if (query.type == TRACE_MSG_SENT ||
        query.type == TRACE_SELF_OFFSET) { /* the index lacks most of these */
        for (; until > 0; until--) {
            trace_get(lists->trace, until, record);
            if (matches(sentence->state, query, record)) return true;
        }
        return false;
    }
    Records records = records_between(lists, query.type, 0, until);
    while (records_take_last(&records, record)) {
        if (matches(sentence->state, query, record)) return true;
    }
    return false;
}

bool relations_have_record(const Sentence *sentence, int type, HostId host, HostId peer)
{
    return relations_find_earlier(sentence, (RecordSummary){type, host, peer, ANY_NUMBER},
                                  &(TraceRecord){0});
}

Belief relations_belief(const Sentence *sentence, HostId host, HostId peer)
{
    NodeId node = sentence->state->hosts.items[peer].node;
    return node < sentence->state->nodes.count ? *state_belief(sentence->state, host, node)
                                               : belief_blank();
}

bool relations_were_cut(const Sentence *sentence, HostId a, HostId b)
{
    const FaultList *faults = &sentence->checker->index->facts->faults;
    for (uint32_t i = 0; i < faults->all.count && faults->all.items[i].seq <= sentence->state->seq;
         i++) {
        const NetRuleState *rule = faults->all.items[i].rule;
        if (rule && rule_cuts(rule) &&
            ((bitset_has(rule->from, a) && bitset_has(rule->to, b)) ||
             (bitset_has(rule->from, b) && bitset_has(rule->to, a))))
            return true;
    }
    return false;
}

bool relations_each_pair(const Sentence *sentence,
                         bool (*holds)(const Sentence *sentence, HostId a, HostId b))
{
    const NamedHosts *subjects = &sentence->hosts[0], *objects = &sentence->hosts[1];
    for (uint32_t i = 0; i < subjects->count; i++) {
        if (objects->count == 0 && !holds(sentence, subjects->items[i], HOST_NONE)) return false;
        for (uint32_t k = 0; k < objects->count; k++) {
            if (!holds(sentence, subjects->items[i], objects->items[k])) return false;
        }
    }
    return subjects->count > 0;
}

static bool is_recorded(const Sentence *sentence, HostId a, HostId b)
{
    double number = sentence->numbers[0] > 0 ? sentence->numbers[0] : ANY_NUMBER;
    return relations_find_earlier(sentence, (RecordSummary){sentence->argument, a, b, number},
                                  &(TraceRecord){0});
}

bool relations_are_recorded(const Sentence *sentence)
{
    return relations_each_pair(sentence, is_recorded);
}

/* A failure report outlives its sender's flag, until the next heartbeat. */
static bool is_reported(const TraceState *state, HostId reporter, HostId peer)
{
    Report report = {state->hosts.items[peer].node, state->hosts.items[reporter].node};
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (reports_has(&state->hosts.items[i].reports, report)) return true;
    }
    return false;
}

/* Also looks at the earlier node IDs of the peer's host. */
static bool has_flag(const TraceState *state, HostId host, HostId peer, unsigned flags)
{
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        if (state_host_of(state, (NodeId)node) == peer &&
            state_belief(state, host, (NodeId)node)->flags & flags)
            return true;
    }
    return false;
}

static bool holds_now(const Sentence *sentence, HostId a, HostId b)
{
    const TraceState *state = sentence->state;
    unsigned flag = sentence->choices[1] == 0 ? FLAG_PFAIL : FLAG_FAIL;
    switch ((PresentRelation)sentence->argument) {
    case IS_CUT_OFF: return !state_reachable_both_ways(state, a, b);
    case MARKS: return has_flag(state, a, b, flag);
    case SUSPECTS: return has_flag(state, a, b, FLAG_PFAIL | FLAG_FAIL) || is_reported(state, a, b);
    case REFUSES_CLIENTS: return state->hosts.items[a].state != STATE_OK;
    case IS_MARKED:
        for (uint32_t i = 0; i < state->hosts.count; i++) {
            if (has_flag(state, (HostId)i, a, flag)) return true;
        }
        break;
    }
    return false;
}

bool relations_hold_now(const Sentence *sentence)
{
    return relations_each_pair(sentence, holds_now);
}
