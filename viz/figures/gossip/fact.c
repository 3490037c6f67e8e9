/* fact.c -- see fact.h. */
#include "viz/figures/gossip/fact.h"

#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "sim/trace/report_change.h"
#include "viz/scene/request.h"

#include <string.h>

#define RECORDS_EXAMINED 20000u /* only this many of the latest records of each type are searched */
#define CALLS_EXAMINED   1024U
#define CAUSES_MAX       8u

static const TraceType learning_types[] = {[FACT_NODE] = TRACE_PEER_ADDED,
                                           [FACT_SLOTS] = TRACE_PEER_SLOTS,
                                           [FACT_SUSPICION] = TRACE_REPORT_ADDED};

static NodeId peer_of(const TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_PEER_ADDED: return record->u.PEER_ADDED.peer;
    case TRACE_PEER_SLOTS: return record->u.PEER_SLOTS.peer;
    case TRACE_REPORT_ADDED: return record->u.REPORT_ADDED.peer;
    case TRACE_SUSPECTED: return record->u.SUSPECTED.peer;
    default: return NODE_NONE;
    }
}

static bool names_peer(const TraceRecord *record, NodeId peer)
{
    ReportChange change;
    if (record->type != TRACE_REPORTS_CHANGED) return peer_of(record) == peer;
    return report_change_read(record, NODES_MAX, &change) && nodeset_has(&change.peers, peer);
}

bool fact_is_learned(const TraceRecord *record)
{
    if (record->type == TRACE_REPORTS_CHANGED)
        return record->u.REPORTS_CHANGED.added && record->cause > 0;
    return peer_of(record) != NODE_NONE && record->type != TRACE_SUSPECTED && record->cause > 0;
}

static Records latest(Records records)
{
    if (records.count <= RECORDS_EXAMINED) return records;
    return (Records){records.trace, records.seqs + records.count - RECORDS_EXAMINED,
                     RECORDS_EXAMINED};
}

static const Belief *belief_about(const Model *model, HostId host, HostId subject)
{
    static const Belief blank = {.primary = NODE_NONE};
    NodeId node = model->state.hosts.items[subject].node;
    return node < model->state.nodes.count ? state_belief(&model->state, host, node) : &blank;
}

/* --- which fact --- */

/* Returns the node about which the record starts gossip (a new node, a slot owner or a suspect), or HOST_NONE. */
static HostId subject_of(const Model *model, const TraceRecord *record)
{
    if (record->host >= model->hosts.count) return HOST_NONE;
    const HostState *host = &model->state.hosts.items[record->host];
    if (record->type == TRACE_PROCESS_STARTED)
        return record->u.PROCESS_STARTED.fresh && state_in_cluster(host) ? record->host : HOST_NONE;
    if (record->type == TRACE_PEER_SLOTS)
        return peer_of(record) == host->node && figure_is_voter(model, record->host) ? record->host
                                                                                     : HOST_NONE;
    HostId peer = figure_host_of(model, peer_of(record));
    bool lasts = peer != HOST_NONE && model->hosts.items[peer].worst_flag != 0;
    return lasts && model->hosts.items[record->host].is_primary ? peer : HOST_NONE;
}

/* Chooses the latest new node, slot claim or suspicion as the fact to show, within the options `fact` and `subject`. */
static void choose(Fact *fact, const FigureInput *input)
{
    static const struct {
        const char *word;
        TraceType type;
    } kinds[] = {[FACT_NODE] = {"node", TRACE_PROCESS_STARTED},
                 [FACT_SLOTS] = {"slots", TRACE_PEER_SLOTS},
                 [FACT_SUSPICION] = {"suspicion", TRACE_SUSPECTED}};
    TraceText word;
    bool is_chosen = figure_option(input, "fact", 0, &word);
    HostId wanted = figure_node_option(input, "subject");
    uint64_t newest = 0;
    fact->subject = wanted;
    for (size_t kind = 0; kind < ARRAY_LENGTH(kinds); kind++) {
        if (is_chosen && !figure_lists(input, "fact", kinds[kind].word)) continue;
        if (is_chosen) fact->kind = (FactKind)kind;
        TraceRecord record;
        Records records = latest(figure_records(input, (int)kinds[kind].type, newest));
        while (records_take_last(&records, &record)) {
            HostId subject = subject_of(input->model, &record);
            if (subject == HOST_NONE || (wanted != HOST_NONE && subject != wanted) ||
                !figure_has_actor(input, subject))
                continue;
            *fact = (Fact){.kind = (FactKind)kind, .subject = subject, .begin = record.time};
            newest = record.seq;
            break;
        }
    }
}

/* --- who knows it --- */

static bool holds_report(const Model *model, HostId host, HostId subject)
{
    NodeSet peers;
    reports_subjects(&model->state.hosts.items[host].reports, &peers);
    for (NodeId peer = nodeset_next(&peers, 0); peer != NODE_NONE;
         peer = nodeset_next(&peers, peer + 1u)) {
        if (figure_host_of(model, peer) == subject) return true;
    }
    return false;
}

static bool fact_is_known(const Model *model, FactKind kind, HostId host, HostId subject)
{
    const Belief *belief = belief_about(model, host, subject);
    return belief->known &&
           (kind == FACT_NODE || belief->slots == model->hosts.items[subject].slots);
}

static Knowledge knowledge_of(const Fact *fact, const Model *model, HostId host)
{
    Knowledge result = {.from = HOST_NONE};
    if (fact->subject == HOST_NONE) return result;
    if (fact->kind == FACT_SUSPICION) {
        result.is_origin =
            model->hosts.items[host].is_primary &&
            belief_about(model, host, fact->subject)->flags & (FLAG_PFAIL | FLAG_FAIL);
        result.knows = result.is_origin || holds_report(model, host, fact->subject);
    } else {
        result.knows = fact_is_known(model, fact->kind, host, fact->subject);
        result.is_origin = fact->kind == FACT_SLOTS && host == fact->subject;
    }
    return result;
}

/* Follows a record's chain of causes on its host back to the arrival of a message. Returns false if there is none. */
static bool find_arrival(const Trace *trace, const TraceRecord *record, TraceRecord *arrival)
{
    *arrival = *record;
    for (uint32_t i = 0; i < CAUSES_MAX && arrival->cause > 0 && arrival->cause < arrival->seq;
         i++) {
        trace_get(trace, arrival->cause, arrival);
        if (arrival->host != record->host) return false;
        if (arrival->type == TRACE_MSG_RECEIVED || arrival->type == TRACE_HEARTBEAT) return true;
    }
    return false;
}

HostId fact_sender(const Model *model, const TraceRecord *learned)
{
    TraceRecord arrival;
    if (!find_arrival(model->trace, learned, &arrival)) return HOST_NONE;
    HostId from =
        arrival.type == TRACE_HEARTBEAT ? arrival.u.HEARTBEAT.from : arrival.u.MSG_RECEIVED.from;
    return from < model->hosts.count ? from : HOST_NONE;
}

const char *fact_message_word(const Model *model, const TraceRecord *learned)
{
    TraceRecord arrival;
    if (!find_arrival(model->trace, learned, &arrival)) return "";
    return msg_word(arrival.type == TRACE_HEARTBEAT ? arrival.u.HEARTBEAT.kind
                                                    : arrival.u.MSG_RECEIVED.kind);
}

/* The HEARTBEAT record of the message that has caused a record; 0 if it has none. */
static uint64_t heartbeat_of(const FigureInput *input, const TraceRecord *learned)
{
    TraceRecord arrival, record;
    Records records = records_between(&input->index->records, TRACE_HEARTBEAT, 0, learned->seq);
    if (!find_arrival(input->model->trace, learned, &arrival) ||
        !records_take_last(&records, &record))
        return 0;
    return record.seq == arrival.seq || record.cause == arrival.seq ? record.seq : 0;
}

static bool is_about(const Fact *fact, const Model *model, const TraceRecord *record)
{
    return record->host < model->hosts.count && record->host != fact->subject &&
           names_peer(record, model->state.hosts.items[fact->subject].node);
}

/* Finds when and from whom each node learned the gossiped fact: from the node's last record about it, or for a
 * suspicion from its first failure report. */
static void read_learning(Fact *fact, const FigureInput *input)
{
    const Model *model = input->model;
    SimTime first = SIM_TIME_NEVER;
    TraceRecord record;
    Records records = latest(figure_records(input, (int)learning_types[fact->kind], 0));
    while (records_take_last(&records, &record) && record.time >= fact->begin) {
        if (!is_about(fact, model, &record)) continue;
        Knowledge *knowledge = &fact->hosts.items[record.host];
        first = record.time;
        if (!knowledge->knows || (knowledge->since.seq && fact->kind != FACT_SUSPICION)) continue;
        if (!figure_shows_record(input, record.seq)) continue;
        knowledge->since = (Moment){record.seq, record.time};
        knowledge->from = fact_sender(model, &record);
        if (!fact->heartbeat && record.seq > input->scene.seq)
            fact->heartbeat = heartbeat_of(input, &record);
    }
    fact->brings_fact = fact->heartbeat > 0;
    if (fact->kind == FACT_NODE && first != SIM_TIME_NEVER) fact->begin = first;
}

/* Sets fact->begin to the earliest suspicion among the primaries that still suspect the node fact->subject. */
static void find_first_suspicion(Fact *fact, const FigureInput *input)
{
    uint64_t seen[BITSET_WORDS_HOSTS] = {0};
    TraceRecord record;
    Records records = latest(figure_records(input, TRACE_SUSPECTED, 0));
    while (records_take_last(&records, &record)) {
        if (!is_about(fact, input->model, &record) || bitset_has(seen, record.host)) continue;
        bitset_add(seen, record.host);
        if (fact->hosts.items[record.host].is_origin) fact->begin = record.time;
    }
}

/* Chooses a heartbeat to show while none has carried the fact that the figure follows: the beat's first, or else the
 * first since the figure appeared. Returns 0 if the fact arrives later in this beat; that heartbeat is shown then. */
static uint64_t plain_heartbeat(const Fact *fact, const FigureInput *input)
{
    TraceRecord record;
    Records coming = records_between(&input->index->records, (int)learning_types[fact->kind],
                                     input->model->state.seq, input->end.seq);
    while (fact->subject != HOST_NONE && records_take_first(&coming, &record)) {
        if (is_about(fact, input->model, &record) && heartbeat_of(input, &record)) return 0;
    }
    Records records = figure_records(input, TRACE_HEARTBEAT, input->messages);
    if (records.count == 0) records = figure_records(input, TRACE_HEARTBEAT, input->scene.seq);
    return records.count > 0 ? records.seqs[0] : 0;
}

/* --- forgotten nodes --- */

/* Looks for CLUSTER FORGET at any node, because newer servers spread its 60 s ban on the forgotten node by gossip. */
SimSpan fact_forget_left(const FigureInput *input, const TraceRecord *removal)
{
    const char *id = input->model->state.nodes.items[removal->u.PEER_REMOVED.peer].id;
    SimTime now = input->model->time;
    TraceRecord call;
    Records calls = records_between(&input->index->records, TRACE_CALL_SENT, 0, removal->seq);
    for (uint32_t i = 0;
         i < CALLS_EXAMINED && records_take_last(&calls, &call) && now < call.time + FORGET_SPAN;
         i++) {
        TraceText forgotten = request_word(call.u.CALL_SENT.command, 2);
        if (request_is_word(request_word(call.u.CALL_SENT.command, 1), "forget") &&
            forgotten.size == NODE_ID_SIZE && memcmp(forgotten.chars, id, NODE_ID_SIZE) == 0)
            return call.time + FORGET_SPAN - now;
    }
    return 0;
}

static void read_removals(Fact *fact, const FigureInput *input)
{
    const Model *model = input->model;
    SimTime start = fact->begin;
    TraceRecord record;
    Records records = latest(figure_records(input, TRACE_PEER_REMOVED, 0));
    while (records_take_last(&records, &record) && record.time >= start) {
        if (record.host >= fact->hosts.count ||
            record.u.PEER_REMOVED.peer != model->state.hosts.items[fact->subject].node)
            continue;
        Knowledge *knowledge = &fact->hosts.items[record.host];
        if (!fact->was_forgotten) fact->begin = record.time;
        fact->was_forgotten = true;
        if (knowledge->knows || knowledge->forgot) continue;
        knowledge->forgot = record.seq;
        knowledge->ignores = fact_forget_left(input, &record);
        if (knowledge->ignores == 0) continue;
        knowledge->since = (Moment){record.seq, record.time};
        knowledge->from = fact_sender(model, &record);
    }
}

bool fact_gossip_names(const Model *model, const TraceRecord *heartbeat, HostId host)
{
    TraceText rows = heartbeat->u.HEARTBEAT.gossip;
    PictureRow row;
    for (uint32_t i = 0; host != HOST_NONE && rows.size > 0 && picture_row(rows, i, &row); i++) {
        if (figure_host_of(model, (NodeId)picture_number(&row, 0, NODES_MAX)) == host) return true;
    }
    return false;
}

bool fact_is_ignored(const Fact *fact, const Model *model, const TraceRecord *heartbeat)
{
    if (heartbeat->host >= fact->hosts.count) return false;
    const Knowledge *knowledge = &fact->hosts.items[heartbeat->host];
    return knowledge->ignores > 0 && heartbeat->seq > knowledge->forgot &&
           fact_gossip_names(model, heartbeat, fact->subject);
}

static uint64_t ignored_heartbeat(const Fact *fact, const FigureInput *input)
{
    TraceRecord record;
    Records records = latest(figure_records(input, TRACE_HEARTBEAT, input->scene.seq));
    while (records_take_first(&records, &record)) {
        if (fact_is_ignored(fact, input->model, &record)) return record.seq;
    }
    return 0;
}

/* --- the fact --- */

Fact fact_find(const FigureInput *input)
{
    const Model *model = input->model;
    Fact fact = {.subject = HOST_NONE};
    if (!figure_lists(input, "hide", "fact")) choose(&fact, input);
    for (uint32_t host = 0; host < model->hosts.count; host++)
        array_push(NULL, &fact.hosts, knowledge_of(&fact, model, (HostId)host));
    if (fact.subject != HOST_NONE) {
        if (fact.kind == FACT_SUSPICION) find_first_suspicion(&fact, input);
        if (fact.kind == FACT_NODE) read_removals(&fact, input);
        read_learning(&fact, input);
    }
    if (!fact.heartbeat && fact.was_forgotten) fact.heartbeat = ignored_heartbeat(&fact, input);
    if (!fact.heartbeat) fact.heartbeat = plain_heartbeat(&fact, input);
    return fact;
}

void fact_deinit(Fact *fact)
{
    array_deinit(NULL, &fact->hosts);
}

bool fact_counts(const Fact *fact, const FigureInput *input, HostId host)
{
    return fact->subject != HOST_NONE && figure_has_actor(input, host) &&
           !figure_is_client(input, host) && (host != fact->subject || fact->kind == FACT_SLOTS) &&
           !figure_node_look(input->model, host).is_down;
}

const char *fact_words(const Fact *fact)
{
    return fact->kind == FACT_NODE    ? "of"
           : fact->kind == FACT_SLOTS ? "all the slots of"
                                      : "of the suspicion about";
}

bool fact_is_outdated(const TraceState *state, const Belief *belief, HostId host)
{
    const AddrState *listed = &state->addrs.items[belief->addr];
    return !addr_is_name(listed) &&
           listed->ip != state->addrs.items[state->hosts.items[host].addr].ip;
}

HostId fact_rival(const Fact *fact, const Model *model, HostId host)
{
    const TraceState *state = &model->state;
    const uint64_t *claimed = bitpool_words(state->slots, model->hosts.items[fact->subject].slots);
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        HostId owner = figure_host_of(model, (NodeId)node);
        SlotsId slots = state_belief(state, host, (NodeId)node)->slots;
        if (owner == fact->subject || slots == SLOTS_EMPTY) continue;
        const uint64_t *words = bitpool_words(state->slots, slots);
        for (uint32_t i = 0; i < BITSET_WORDS(SLOT_COUNT); i++) {
            if (words[i] & claimed[i]) return owner;
        }
    }
    return HOST_NONE;
}
