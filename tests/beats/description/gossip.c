/* gossip.c -- the sentences that describe the gossip figure, with their predicates; see sentence.h. */
#include "tests/beats/description/reading.h"
#include "tests/beats/description/relations.h"

#include "sim/trace/narration/picture.h"
#include "viz/ui/rect.h"

#include <string.h>

#define CAUSES_MAX 8U

typedef enum Claim {
    LISTS,
    LISTS_ON_DISK,
    HAS_FORGOTTEN,
    IS_UNKNOWN,
    LACKS_FACT,
    HAS_HEARD,
    SENDS,
    IGNORES,
    INFORMS,
    IS_CONNECTED,
    IS_UNCONNECTED,
    MEETS,
    LISTENS,
    STANDS_IN,
    BELIEVES,
    KNOWS_NO_OWNER,
    COUNTS_UNOWNED,
    HAS_EPOCH,
    REPORTS,
    IS_SILENT,
    STILL_WAITS,
    DESCRIBES_ITSELF
} Claim;

static bool find(const Sentence *sentence, int type, HostId host, HostId peer, TraceRecord *record)
{
    return relations_find_earlier(sentence, (RecordSummary){type, host, peer, ANY_NUMBER}, record);
}

static const AddrState *address_of(const Sentence *sentence, HostId host)
{
    return &sentence->state->addrs.items[sentence->state->hosts.items[host].addr];
}

static bool has_slot(const Sentence *sentence, SlotsId slots, double slot)
{
    return bitset_has(bitpool_words(sentence->state->slots, slots), (uint32_t)slot);
}

/* Whether a message from `sender` has caused a change of the receiver's table. */
static bool has_learned_from(const Sentence *sentence, HostId receiver, HostId sender)
{
    static const int types[] = {TRACE_PEER_ADDED,   TRACE_PEER_SLOTS,   TRACE_PEER_ADDR,
                                TRACE_PEER_REMOVED, TRACE_REPORT_ADDED, TRACE_SLOTS_MOVED};
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        Records records = sentence_records(sentence, types[i]);
        for (TraceRecord record; records_take_last(&records, &record);) {
            for (uint32_t depth = 0;
                 depth < CAUSES_MAX && record.host == receiver && record.cause > 0; depth++) {
                trace_get(records.trace, record.cause, &record);
                if (record.host == receiver && record.type == TRACE_HEARTBEAT &&
                    record.u.HEARTBEAT.from == sender)
                    return true;
                if (record.host == receiver && record.type == TRACE_MSG_RECEIVED &&
                    record.u.MSG_RECEIVED.from == sender)
                    return true;
            }
        }
    }
    return false;
}

/* The kind is 0 for the node itself, 1 for its slots, and 2 for a suspicion about it. */
static bool knows(const Sentence *sentence, HostId host, HostId subject, uint32_t kind)
{
    const TraceState *state = sentence->state;
    Belief belief = relations_belief(sentence, host, subject);
    if (kind == 2)
        return (belief.flags & (FLAG_PFAIL | FLAG_FAIL) &&
                state_own_entry(state, host)->flags & FLAG_PRIMARY) ||
               reports_count_about(&state->hosts.items[host].reports,
                                   state->hosts.items[subject].node) > 0;
    if (kind == 1 && state->hosts.items[subject].status == PROCESS_DEAD)
        return belief.slots != SLOTS_EMPTY;
    return belief.known && (kind == 0 || belief.slots == state_own_entry(state, subject)->slots);
}

/* Checks what follows "n1 lists n2". */
static bool remark_agrees(const Sentence *sentence, Belief belief, HostId host, HostId peer)
{
    Sentence parts = {.state = sentence->state};
    const char *remark = sentence->texts[0];
    double count = bitpool_members(sentence->state->slots, belief.slots);
    IpText address = addr_ip(&sentence->state->addrs.items[belief.addr]);
    if (sentence_match(&parts, " as (PFAIL|FAIL|a replica)", remark))
        return belief.flags & (int[]){FLAG_PFAIL, FLAG_FAIL, FLAG_REPLICA}[parts.choices[0]];
    if (sentence_match(&parts, " with slots # to #", remark))
        return has_slot(sentence, belief.slots, parts.numbers[0]) &&
               has_slot(sentence, belief.slots, parts.numbers[1]) &&
               (uint32_t)count == (uint32_t)(parts.numbers[1] - parts.numbers[0] + 1);
    if (sentence_match(&parts, " with # (slot|slots)", remark))
        return (uint32_t)count == (uint32_t)parts.numbers[0];
    if (sentence_match(&parts, " at *", remark)) return strcmp(parts.texts[0], address.chars) == 0;
    if (sentence_match(&parts, " with an address that is outdated: *", remark))
        return strcmp(parts.texts[0], address.chars) == 0 &&
               strcmp(address.chars, addr_ip(address_of(sentence, peer)).chars) != 0;
    if (sentence_match(&parts, ", after gossip from @", remark))
        return has_learned_from(sentence, host, parts.hosts[0].items[0]);
    return remark[0] == '\0' ||
           (strcmp(remark, " with no slots") == 0 && belief.slots == SLOTS_EMPTY);
}

static bool has_sent(const Sentence *sentence, HostId from, HostId to)
{
    const char *text = sentence->texts[0];
    if (strcmp(text, "vote request") == 0)
        return relations_have_record(sentence, TRACE_ELECTION_STARTED, from, HOST_NONE);
    if (strcmp(text, "vote") == 0)
        return relations_have_record(sentence, TRACE_VOTE_GRANTED, from, to);
    for (TraceRecord record = {0}; find(sentence, TRACE_HEARTBEAT, from, to, &record);) {
        const char *word = msg_word(record.u.HEARTBEAT.kind);
        if (strncmp(text, word, strlen(word)) == 0) return true;
    }
    return (strchr(text, ' ') != NULL) && has_learned_from(sentence, to, from);
}

static uint32_t count_unowned(const Sentence *sentence, HostId host, uint32_t first, uint32_t end)
{
    uint64_t owned[BITSET_WORDS(SLOT_COUNT)] = {0};
    for (uint32_t node = 0; node < sentence->state->nodes.count; node++) {
        const uint64_t *slots = bitpool_words(
            sentence->state->slots, state_belief(sentence->state, host, (NodeId)node)->slots);
        for (size_t i = 0; i < ARRAY_LENGTH(owned); i++) owned[i] |= slots[i];
    }
    uint32_t count = 0;
    for (uint32_t slot = first; slot < end; slot++) count += !bitset_has(owned, slot);
    return count;
}

static bool is_epoch_of(const Sentence *sentence, HostId host)
{
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
        Belief belief = relations_belief(sentence, (HostId)i, host);
        if (belief.known && belief.epoch == (uint64_t)sentence->numbers[0]) return true;
    }
    return false;
}

static bool has_described_itself(const Sentence *sentence, HostId host)
{
    for (TraceRecord record = {0}; find(sentence, TRACE_HEARTBEAT, host, HOST_NONE, &record);) {
        const TraceHEARTBEAT *heartbeat = &record.u.HEARTBEAT;
        if (heartbeat->bytes == (uint32_t)sentence->numbers[0] &&
            (heartbeat->flags & FLAG_REPLICA ? 1U : 0U) == sentence->choices[0] &&
            bitpool_members(sentence->state->slots, heartbeat->slots) ==
                (uint32_t)sentence->numbers[1])
            return true;
    }
    return false;
}

static bool is_usable(const Sentence *sentence, HostId from, HostId to)
{
    const TraceState *state = sentence->state;
    return state_runs_node(&state->hosts.items[from]) && state_runs_node(&state->hosts.items[to]) &&
           state_reachable(state, from, to);
}

static bool pair_holds(const Sentence *sentence, HostId a, HostId b)
{
    const HostState *process = &sentence->state->hosts.items[a];
    Belief belief = b == HOST_NONE ? belief_blank() : relations_belief(sentence, a, b);
    unsigned failure = belief.flags & FLAG_FAIL ? 2 : belief.flags & FLAG_PFAIL ? 1 : 0;
    uint32_t number = (uint32_t)sentence->numbers[0];
    switch ((Claim)sentence->argument) {
    case LISTS: return belief.known && remark_agrees(sentence, belief, a, b);
    case LISTS_ON_DISK:
        return process->status == PROCESS_DEAD &&
               relations_have_record(sentence, TRACE_PEER_ADDED, a, b);
    case HAS_FORGOTTEN:
        return !belief.known && relations_have_record(sentence, TRACE_PEER_REMOVED, a, b);
    case IS_UNKNOWN: return !belief.known;
    case LACKS_FACT: return !knows(sentence, a, b, sentence->choices[1]);
    case HAS_HEARD:
        return has_learned_from(sentence, a, b) &&
               knows(sentence, a, sentence->hosts[2].items[0], sentence->choices[1] % 3) ==
                   (sentence->choices[1] < 3);
    case SENDS: return has_sent(sentence, a, b);
    case IGNORES:
        return relations_have_record(sentence, TRACE_HEARTBEAT, b, a) &&
               relations_have_record(sentence, TRACE_PEER_REMOVED, a, HOST_NONE);
    case INFORMS: return has_learned_from(sentence, b, a);
    case IS_CONNECTED:
        return belief.up || relations_have_record(sentence, TRACE_HEARTBEAT, a, b) ||
               relations_have_record(sentence, TRACE_VOTE_GRANTED, a, b);
    case IS_UNCONNECTED:
        return !belief.up || !is_usable(sentence, a, b) ||
               belief.addr != sentence->state->hosts.items[b].addr ||
               rules_close_port(sentence->state->rules.items, sentence->state->rules.count, a, b,
                                PORT_BUS);
    case MEETS:
        for (TraceRecord record = {0};
             find(sentence, TRACE_HANDSHAKE_ADDED, a, HOST_NONE, &record);) {
            if (record.u.HANDSHAKE_ADDED.addr == sentence->state->hosts.items[b].addr) return true;
        }
        return false;
    case LISTENS:
        return process->status != PROCESS_DEAD && address_of(sentence, a)->port == number &&
               address_of(sentence, a)->bus_port == (uint32_t)sentence->numbers[1];
    case STANDS_IN: return strcmp(process->zone, sentence->texts[0]) == 0;
    case BELIEVES: return has_slot(sentence, belief.slots, number);
    case KNOWS_NO_OWNER:
        return count_unowned(sentence, a, number, number + 1) == (sentence->choices[1] == 0);
    case COUNTS_UNOWNED: return count_unowned(sentence, a, 0, SLOT_COUNT) == number;
    case HAS_EPOCH: return is_epoch_of(sentence, a);
    case REPORTS: return sentence->choices[1] == (belief.flags ? failure : 3);
    case IS_SILENT: return !state_runs_node(process);
    case STILL_WAITS:
        return failure == 0 || state_own_entry(sentence->state, a)->flags & FLAG_REPLICA;
    case DESCRIBES_ITSELF: return has_described_itself(sentence, a);
    }
    return false;
}

static bool holds(const Sentence *sentence)
{
    return relations_each_pair(sentence, pair_holds);
}

/* --- counts --- */

/* A figure may leave out some nodes, so each of the two groups can be smaller than in the run, but not larger. */
static bool counts_informed(const Sentence *sentence)
{
    double counts[2] = {0, 0};
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
        const HostState *host = &sentence->state->hosts.items[i];
        HostId subject = sentence->hosts[0].items[0];
        if (state_in_cluster(host) && host->status != PROCESS_DEAD &&
            (i != subject || sentence->choices[0] == 1))
            counts[knows(sentence, (HostId)i, subject, sentence->choices[0])]++;
    }
    return sentence->numbers[0] <= counts[1] &&
           sentence->numbers[1] - sentence->numbers[0] <= counts[0];
}

static bool counts_connections(const Sentence *sentence)
{
    double open = 0;
    for (uint32_t a = 0; a < sentence->state->hosts.count; a++) {
        for (uint32_t b = 0; b < sentence->state->hosts.count; b++)
            open += a != b && relations_belief(sentence, (HostId)a, (HostId)b).up;
    }
    const double *numbers = sentence->numbers;
    return numbers[1] <= numbers[0] * (numbers[0] - 1) / 2 && numbers[2] >= numbers[1] &&
           numbers[2] <= 2 * numbers[1] && numbers[2] <= open;
}

/* Checks an item such as "20 after 2 s" against the spread of the node that has started last. */
static bool is_on_curve(const Sentence *sentence, HostId newest, const char *item)
{
    Sentence point = {.state = sentence->state};
    SimTime begin = 0;
    uint32_t count = 0;
    for (TraceRecord record = {0}; find(sentence, TRACE_PEER_ADDED, HOST_NONE, newest, &record);) {
        if (record.host != newest) begin = record.time;
    }
    if (!sentence_match(&point, "# after # s", item)) return false;
    for (TraceRecord record = {0}; find(sentence, TRACE_PEER_ADDED, HOST_NONE, newest, &record);)
        count +=
            record.host != newest && record.time <= begin + (SimSpan)point.numbers[1] * SIM_SEC;
    return count == (uint32_t)point.numbers[0];
}

static bool curve_is_true(const Sentence *sentence)
{
    TraceRecord start = {0};
    return find(sentence, TRACE_PROCESS_STARTED, HOST_NONE, HOST_NONE, &start) &&
           sentence_each_item(sentence, &(NamedHosts){{start.host}, 1}, sentence->texts[0],
                              is_on_curve);
}

static bool is_isolated(const Sentence *sentence, HostId host, HostId unused)
{
    (void)unused;
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
        if (i != host && relations_belief(sentence, host, (HostId)i).up &&
            is_usable(sentence, host, (HostId)i) &&
            !rules_close_port(sentence->state->rules.items, sentence->state->rules.count, host,
                              (HostId)i, PORT_BUS))
            return false;
    }
    return true;
}

static bool are_isolated(const Sentence *sentence)
{
    return relations_each_pair(sentence, is_isolated);
}

static bool all_refuse(const Sentence *sentence)
{
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
        const HostState *host = &sentence->state->hosts.items[i];
        if (state_runs_node(host) && host->state == STATE_OK) return false;
    }
    return true;
}

/* --- heartbeats and commands --- */

typedef enum GossipPart { NAMES_NODES, COUNTS_NODES, HAS_BIT, LACKS_SLOTS } GossipPart;

static bool has_content(const Sentence *sentence, const TraceHEARTBEAT *heartbeat)
{
    uint32_t count = 0, named = 0, roles = 0;
    for (PictureRow row; heartbeat->gossip.size > 0 && picture_row(heartbeat->gossip, count, &row);
         count++) {
        uint64_t flags = picture_number(&row, 1, UINT16_MAX);
        roles += (flags & (FLAG_PRIMARY | FLAG_REPLICA)) != 0;
        bool is_failing =
            strstr(sentence->texts[0], "FAIL") || strstr(sentence->texts[0], "silent");
        named += sentence_names_host(
                     &sentence->hosts[0],
                     state_host_of(sentence->state, (NodeId)picture_number(&row, 0, NODES_MAX))) &&
                 (!is_failing || flags & (FLAG_PFAIL | FLAG_FAIL)) &&
                 (!strstr(sentence->texts[0], "new") || picture_number(&row, 2, 1) == 1);
    }
    if (sentence->argument == LACKS_SLOTS) /* the message has room for only the sender's bitmap */
        return count > 0 && roles == count && heartbeat->bytes < (count + 1) * SLOT_COUNT / 8;
    if (sentence->argument == HAS_BIT)
        return has_slot(sentence, heartbeat->slots, sentence->numbers[0]);
    return sentence->argument == NAMES_NODES ? named >= sentence->hosts[0].count
                                             : count == (uint32_t)sentence->numbers[0];
}

static bool some_heartbeat_has(const Sentence *sentence)
{
    for (TraceRecord record = {0};
         find(sentence, TRACE_HEARTBEAT, HOST_NONE, HOST_NONE, &record);) {
        if (has_content(sentence, &record.u.HEARTBEAT)) return true;
    }
    return false;
}

static bool is_bitmap_size(const Sentence *sentence)
{
    return (uint32_t)sentence->numbers[0] * 8 == SLOT_COUNT;
}

/* A console shortens long IDs and replies with three dots. */
static bool has_called(const Sentence *sentence, HostId node, HostId unused)
{
    Sentence parts = {.state = sentence->state};
    (void)unused;
    for (uint32_t i = 0; i < 2; i++) {
        const char *text = sentence->texts[i];
        if (sentence_match(&parts, "*...*", text)) text = parts.texts[0];
        const char *name = sentence->state->hosts.items[node].name;
        MessageStatement call = {0, MESSAGE_SENDS, "redis-cli", name, .text = text},
                         reply = {0, MESSAGE_REPLIES, name, "redis-cli", .text = text};
        bool is_needed = i == 0 || (text[0] && strcmp(text, "no reply") != 0 &&
                                    sentence->hosts[0].items[0] == node);
        if (is_needed && sentence_count_messages(sentence, i == 0 ? call : reply) == 0)
            return false;
    }
    return true;
}

static bool operator_has_called(const Sentence *sentence)
{
    return relations_each_pair(sentence, has_called);
}

static bool has_records(const Sentence *sentence)
{
    return sentence_records(sentence, sentence->argument).count >=
           (sentence->numbers[0] > 0 ? sentence->numbers[0] : 1);
}

const SentencePattern gossip_sentences[] = {
    {"A line joins each pair of connected nodes.", has_records, TRACE_PEER_ADDED},
    {"The operator sends \"*\" to @, with the result \"*\".", operator_has_called, 0},
    {"The operator sends \"*\" to @.", operator_has_called, 0},
    {"The operator sends \"*\" to # nodes*.", has_records, TRACE_CALL_SENT},
    {"The operator runs \"*\"*.", has_records, TRACE_OPERATION_BEGUN},
    {"@ (is|are) cut off from @.", relations_hold_now, IS_CUT_OFF},
    {"@ (is|are) marked (PFAIL|FAIL).", relations_hold_now, IS_MARKED},
    {"@ (suspects|suspect|got no reply in time from) @.", relations_hold_now, SUSPECTS},
    {"@ (refuses|refuse) clients.", relations_hold_now, REFUSES_CLIENTS},
    {"Every node refuses requests.", all_refuse, 0},
    {"@ (lists|list) @ on disk.", holds, LISTS_ON_DISK},
    {"@ (lists|list) @*.", holds, LISTS},
    {"@ (has|have) forgotten @*.", holds, HAS_FORGOTTEN},
    {"@ (does|do) not know of @.", holds, IS_UNKNOWN},
    {"@ (does|do) not know (of|all the slots of|of the suspicion about) @.", holds, LACKS_FACT},
    {"@ (has|have) learned from @ (of|all the slots of|of the suspicion about|of the removal of) "
     "@*.",
     holds, HAS_HEARD},
    {"@ (sends|send) \"*\" to @*.", holds, SENDS},
    {"@ (ignores|ignore) the gossip of @.", holds, IGNORES},
    {"@ informs @ of the claim of @, epoch #.", holds, INFORMS},
    {"@ (has opened a connection|is newly connected|are newly connected|has a one-way "
     "connection|have a one-way connection) to @.",
     holds, IS_CONNECTED},
    {"@ (has|have) no connection.", are_isolated, 0},
    {"@ has no connection to @*.", holds, IS_UNCONNECTED},
    {"@ (has|have) received CLUSTER MEET for @.", holds, MEETS},
    {"@ (listens|listen) on port # for clients and on port # for nodes.", holds, LISTENS},
    {"@ (stands|stand) in (zone |)*.", holds, STANDS_IN},
    {"@ (believes|believe) that @ owns slot #.", holds, BELIEVES},
    {"@ (knows|know) (no owner of|that the owner no longer claims) slot #.", holds, KNOWS_NO_OWNER},
    {"@ (knows|know) no owner for # of the slots.", holds, COUNTS_UNOWNED},
    {"@ (knows|know) an owner for every slot.", holds, COUNTS_UNOWNED},
    {"The claim of @ has epoch #.", holds, HAS_EPOCH},
    {"@ (reports|report) @ as (ok|PFAIL|FAIL|unknown).", holds, REPORTS},
    {"@ (gives|give) no report.", holds, IS_SILENT},
    {"@ still (waits|wait) for @.", holds, STILL_WAITS},
    {"This heartbeat of # bytes says that @ is a (primary|replica of a primary) with # slots*.",
     holds, DESCRIBES_ITSELF},
    {"Its bit for slot # is set.", some_heartbeat_has, HAS_BIT},
    {"It has gossip about # other nodes.", some_heartbeat_has, COUNTS_NODES},
    {"Its gossip names @*.", some_heartbeat_has, NAMES_NODES},
    {"A gossip entry has a role and an address, but no slots.", some_heartbeat_has, LACKS_SLOTS},
    {"With its slots, each gossip entry would need # more bytes.", is_bitmap_size, 0},
    {"# of # nodes know (of|all the slots of|of the suspicion about) @.", counts_informed, 0},
    {"The # nodes form # connected (pair|pairs), with # (connection|connections).",
     counts_connections, 0},
    {"A curve of their number reaches *.", curve_is_true, 0},
    {0}};
