/* common.c -- the sentences that several figures share, with their predicates; see sentence.h. */
#include "tests/beats/description/sentence.h"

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

/* A running node owns the slots that it claims. A crashed one owns those that a running node still assigns to it. */
static bool owns_range(const Sentence *sentence, HostId host, const char *item)
{
    Sentence range = {.state = sentence->state};
    const TraceState *state = sentence->state;
    if (sentence_match(&range, "slot #", item)) range.numbers[1] = range.numbers[0];
    else if (!sentence_match(&range, "slots # to #", item)) return false;
    for (uint32_t believer = 0; believer < state->hosts.count; believer++) {
        if (believer != host && !is_dead(state, host)) continue;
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

/* --- keys --- */

static bool has_key(const Sentence *sentence, HostId host, const char *item)
{
    Records changes = sentence_records(sentence, TRACE_KEY_CHANGED);
    TraceRecord record;
    const char *value = strstr(item, " = ");
    TraceText name = {item, (uint32_t)(value ? (size_t)(value - item) : strlen(item))};
    while (records_take_last(&changes, &record)) {
        const TraceKEY_CHANGED *change = &record.u.KEY_CHANGED;
        if (record.host != host || !trace_text_equal(change->key, name)) continue;
        return change->exists &&
               (!value || strcmp(figure_text(change->value).chars, value + 3) == 0);
    }
    return false;
}

static bool lacks_key(const Sentence *sentence, HostId host, const char *item)
{
    return !has_key(sentence, host, item);
}

static bool nodes_have(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], has_key);
}

static bool nodes_lack(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], lacks_key);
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
    {"@ owns *.", nodes_own, 0},
    {"@ (does|do) not have *.", nodes_lack, 0},
    {"@ (has|have) *.", nodes_have, 0},
    {0}};
