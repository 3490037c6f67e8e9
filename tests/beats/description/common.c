/* common.c -- the sentences that several figures share, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

#include "sim/base/keyslot.h"
#include "viz/figures/input/describe.h"

#include <stdio.h>
#include <string.h>

/* --- nodes and slots --- */

typedef enum NodeClaim {
    IS_PRIMARY,
    IS_REPLICA,
    IS_EMPTY,
    IS_SERVER,
    IS_DOWN,
    IS_FROZEN
} NodeClaim;

static bool is_dead(const TraceState *state, HostId host)
{
    ProcessStatus status = state->hosts.items[host].status;
    return status == PROCESS_DEAD || status == PROCESS_ABSENT;
}

/* Returns what a running node believes of itself; NULL for any other host. */
static const Belief *belief_of_itself(const TraceState *state, HostId host)
{
    const HostState *process = &state->hosts.items[host];
    if (is_dead(state, host) || !state_in_cluster(process)) return NULL;
    return state_belief(state, host, process->node);
}

static bool node_is(const TraceState *state, HostId host, NodeClaim claim)
{
    if (host == HOST_NONE) return false;
    const Belief *own = belief_of_itself(state, host);
    bool is_replica = own && own->flags & FLAG_REPLICA;
    bool has_slots = own && !is_replica && bitpool_members(state->slots, own->slots) > 0;
    switch (claim) {
    case IS_PRIMARY: return has_slots;
    case IS_REPLICA: return is_replica;
    case IS_EMPTY: return !is_dead(state, host) && !is_replica && !has_slots;
    case IS_SERVER: return !is_dead(state, host) && !own;
    case IS_DOWN: return is_dead(state, host);
    case IS_FROZEN: return state->hosts.items[host].status == PROCESS_IS_FROZEN;
    }
    return false;
}

static bool nodes_are(const Sentence *sentence)
{
    for (uint32_t i = 0; i < sentence->hosts[0].count; i++) {
        if (!node_is(sentence->state, sentence->hosts[0].items[i], (NodeClaim)sentence->argument))
            return false;
    }
    return true;
}

static bool nodes_replicate(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    if (sentence->hosts[1].count != 1 || !nodes_are(sentence)) return false;
    NodeId primary = state->hosts.items[sentence->hosts[1].items[0]].node;
    for (uint32_t i = 0; i < sentence->hosts[0].count; i++) {
        if (belief_of_itself(state, sentence->hosts[0].items[i])->primary != primary) return false;
    }
    return true;
}

static bool believes_in_owner(const TraceState *state, HostId believer, HostId owner, uint32_t slot)
{
    if (!belief_of_itself(state, believer)) return false;
    const Belief *belief = state_belief(state, believer, state->hosts.items[owner].node);
    return belief && bitset_has(bitpool_words(state->slots, belief->slots), slot);
}

static bool match_range(Sentence *range, const char *item)
{
    if (!sentence_match(range, "slot #", item)) return sentence_match(range, "slots # to #", item);
    range->numbers[1] = range->numbers[0];
    return true;
}

/* A running node owns the slots that it claims. A crashed one owns those that a running node still assigns to it. */
static bool owns_range(const Sentence *sentence, HostId host, const char *item)
{
    Sentence range = {.state = sentence->state};
    const TraceState *state = sentence->state;
    bool is_count = sentence_match(&range, "# slot(s|)", item);
    if (!is_count && !match_range(&range, item)) return false;
    for (uint32_t believer = 0; believer < state->hosts.count; believer++) {
        if (believer != host && !is_dead(state, host)) continue;
        if (is_count) {
            const Belief *belief =
                state_belief(state, (HostId)believer, state->hosts.items[host].node);
            if (bitpool_members(state->slots, belief->slots) == range.numbers[0]) return true;
            continue;
        }
        uint32_t slot = (uint32_t)range.numbers[0], last = (uint32_t)range.numbers[1];
        while (slot <= last && believes_in_owner(state, (HostId)believer, host, slot)) slot++;
        if (slot > last) return true;
    }
    return false;
}

static bool nodes_own(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], owns_range);
}

static bool owns_without_serving(const Sentence *sentence)
{
    const HostState *owner = &sentence->state->hosts.items[sentence->hosts[0].items[0]];
    return nodes_own(sentence) && observed_result(owner, ACCESS_WRITE) != RESULT_SERVED;
}

static bool owns_beyond_partition(const Sentence *sentence)
{
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
        if (!state_reachable_both_ways(sentence->state, (HostId)i, sentence->hosts[0].items[0]))
            return nodes_own(sentence);
    }
    return false;
}

/* A run can have several clusters. A running node is in another one if it knows none of the drawn nodes. */
static bool is_in_other_cluster(const Sentence *sentence, HostId host)
{
    const TraceState *state = sentence->state;
    bool has_drawn_node = false;
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId drawn = 0; drawn < state->hosts.count; drawn++) {
        NodeId node = state->hosts.items[drawn].node;
        if (!diagram_find(sentence->still, OBJECT_NODE, drawn, NULL)) continue;
        if (node != NODE_NONE && state_belief(state, host, node)->known) return false;
        has_drawn_node = true;
    }
    return has_drawn_node;
}

static bool is_unclaimed(const Sentence *sentence, HostId unused, const char *item)
{
    Sentence range = {.state = sentence->state};
    (void)unused;
    if (!match_range(&range, item)) return false;
    for (uint32_t i = 0; i < sentence->state->hosts.count; i++) {
        const Belief *own = belief_of_itself(sentence->state, (HostId)i);
        if (own && !is_in_other_cluster(sentence, (HostId)i) &&
            bitset_next(bitpool_words(sentence->state->slots, own->slots), SLOT_COUNT,
                        (uint32_t)range.numbers[0]) <= (uint32_t)range.numbers[1])
            return false;
    }
    return true;
}

static bool nobody_owns(const Sentence *sentence)
{
    return sentence_each_item(sentence, &(NamedHosts){.count = 1}, sentence->texts[0],
                              is_unclaimed);
}

/* --- keys --- */

/* The records of a key such as "cart:mia" or "cart:mia = tea", as they concern one host. */
typedef struct KeyEvidence {
    bool has_key;         /* the host has the key now, with the value if one is given */
    bool has_existed;     /* some host has had it */
    bool has_crashed;     /* the host had the key until it crashed */
    bool has_other_value; /* another host's copy was last set to a value that this one lacks */
    uint16_t slot;
} KeyEvidence;

static KeyEvidence key_evidence(const Sentence *sentence, HostId host, const char *item)
{
    Records changes = sentence_records(sentence, TRACE_KEY_CHANGED);
    const char *value = strstr(item, " = ");
    TraceText name = {item, (uint32_t)(value ? (size_t)(value - item) : strlen(item))};
    KeyEvidence evidence = {.slot = keyslot_of(name.chars, name.size)};
    FigureText own = figure_text(trace_text(value ? value + 3 : ""));
    uint64_t seen[BITSET_WORDS_HOSTS] = {0};
    TraceRecord record;
    while (records_take_last(&changes, &record)) {
        const TraceKEY_CHANGED *change = &record.u.KEY_CHANGED;
        if (!trace_text_equal(change->key, name)) continue;
        bool is_equal = strcmp(figure_text(change->value).chars, own.chars) == 0;
        bool matches = change->exists && (!value || is_equal);
        evidence.has_existed |= matches;
        if (bitset_has(seen, record.host) || (record.host != host && !change->exists)) continue;
        bitset_add(seen, record.host);
        if (record.host != host) {
            evidence.has_other_value |= !is_equal;
            continue;
        }
        evidence.has_key = matches;
        evidence.has_crashed = change->change == KEY_CRASHED;
    }
    return evidence;
}

static bool has_key(const Sentence *sentence, HostId host, const char *item)
{
    KeyEvidence evidence = key_evidence(sentence, host, item);
    switch (sentence->argument) {
    case KEY_MISSED: return !evidence.has_key;
    case KEY_STALE: return evidence.has_key && evidence.has_other_value;
    case KEY_LOST: return !evidence.has_key && evidence.has_existed;
    case KEY_AT_RISK:
        return evidence.has_crashed ||
               (evidence.has_key && !believes_in_owner(sentence->state, host, host, evidence.slot));
    default: return evidence.has_key;
    }
}

/* The argument is the KeyStyle that the sentence stands for. */
static bool nodes_have(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], has_key);
}

/* --- messages --- */

/* The receiver is down or unreachable, or the network has dropped a message of the sender. */
static bool message_is_lost(const Sentence *sentence)
{
    HostId from = sentence->hosts[0].items[0], to = sentence->hosts[1].items[0];
    if (to == HOST_NONE || !sentence_names_messages(sentence)) return false;
    return is_dead(sentence->state, to) ||
           (from != HOST_NONE && !state_reachable(sentence->state, from, to)) ||
           records_last_of(sentence_records(sentence, TRACE_MSG_FAULT), from).seq > 0 ||
           sentence_records(sentence, TRACE_MSG_LOST).count > 0;
}

/* The pair has exchanged fewer replies than requests. */
static bool request_is_unanswered(const Sentence *sentence)
{
    const char *client = describe_host(sentence->checker->model, sentence->hosts[0].items[0]);
    const char *node = describe_host(sentence->checker->model, sentence->hosts[1].items[0]);
    MessageStatement requests = {.verb = MESSAGE_SENDS, client, node, .text = ""};
    MessageStatement replies = {.verb = MESSAGE_REPLIES, node, client, .text = ""};
    return sentence_names_messages(sentence) &&
           sentence_count_messages(sentence, replies) < sentence_count_messages(sentence, requests);
}

const SentencePattern common_sentences[] = {
    {"The title is \"*\".", sentence_quotes_picture, 0},
    {"One outcome is \"*\".", sentence_quotes_picture, 0},
    {"Its note is \"*\".", sentence_quotes_picture, 0},
    {"It ends in (success|failure): \"*\".", sentence_quotes_picture, 0},
    {"This is step # of #, \"*\".", sentence_quotes_picture, 0},
    {"The operator's step (Observe|Decide|Act) says \"*\".", sentence_quotes_picture, 0},
    {"@ (is a primary|are primaries).", nodes_are, IS_PRIMARY},
    {"@ (is a replica|are replicas).", nodes_are, IS_REPLICA},
    {"@ (is a replica|are replicas) of @.", nodes_replicate, IS_REPLICA},
    {"@ (is a server|are servers).", nodes_are, IS_SERVER},
    {"@ (has|have) no slots.", nodes_are, IS_EMPTY},
    {"@ (is|are) down.", nodes_are, IS_DOWN},
    {"@ (is|are) frozen.", nodes_are, IS_FROZEN},
    {"@ (sends|send) \"*\" to @.", sentence_names_messages, MESSAGE_SENDS},
    {"@ (sends|send) \"*\" to @ # times.", sentence_names_messages, MESSAGE_SENDS},
    {"@ (replies|reply) \"*\" to @.", sentence_names_messages, MESSAGE_REPLIES},
    {"@ (replies|reply) \"*\" to @ # times.", sentence_names_messages, MESSAGE_REPLIES},
    {"@ (sends|send) \"*\" to @, but it does not arrive.", message_is_lost, MESSAGE_SENDS},
    {"@ (sends|send) \"*\" to @, but gets no reply.", request_is_unanswered, MESSAGE_SENDS},
    {"@ owns *, but does not serve them.", owns_without_serving, 0},
    {"@ owns *, but cannot be reached from the other side.", owns_beyond_partition, 0},
    {"@ owns *.", nodes_own, 0},
    {"No node owns *.", nobody_owns, 0},
    {"Clients cannot reach * on @.", nodes_have, KEY_AT_RISK},
    {"@ (does|do) not have *.", nodes_have, KEY_MISSED},
    {"@ (has|have) the stale value *.", nodes_have, KEY_STALE},
    {"@ (has|have) lost *.", nodes_have, KEY_LOST},
    {"@ (has|have) *.", nodes_have, KEY_SHOWN},
    {0}};
