/* fact.h -- A Fact is the one piece of knowledge whose spread the gossip figure follows: which nodes know it, from whom
 * and since when, and the heartbeat that last carried it. The ring, the heartbeat card and the curve are drawn from
 * it. */
#ifndef GOSSIP_FACT_H
#define GOSSIP_FACT_H

#include "viz/figures/input/input.h"

typedef enum FactKind {
    FACT_NODE,     /* the gossip says that a certain node exists */
    FACT_SLOTS,    /* the gossip says that a certain node owns the slots that it claims */
    FACT_SUSPICION /* the gossip says that a primary suspects a certain node */
} FactKind;

typedef struct Knowledge {
    bool knows;
    /* The node knows the gossiped fact first hand: it owns the slots itself, or is a primary that suspects. */
    bool is_origin;
    /* When the node learned the gossiped fact from a message or by its own timeout; seq is 0 if neither applies. */
    Moment since;
    HostId from;     /* the node whose message brought the gossiped fact, or HOST_NONE */
    SimSpan ignores; /* after FORGET, how much longer gossip about the forgotten node is ignored */
    uint64_t forgot; /* the PEER_REMOVED record that began this node's 60 s FORGET ban */
} Knowledge;

typedef struct Fact {
    FactKind kind;
    HostId subject; /* the node that the fact is about, or HOST_NONE */
    SimTime begin;
    ARRAY_OF(Knowledge) hosts; /* what each host knows, indexed by HostId */
    uint64_t heartbeat;        /* the HEARTBEAT record whose contents are shown; 0: none */
    bool brings_fact;          /* the receiver of the shown heartbeat learned the fact from it */
    bool was_forgotten; /* FACT_NODE: a peer has forgotten the node, so gossip spreads it anew */
} Fact;

/* Chooses the fact whose spread by gossip is shown, and finds who knows it. Release the result with fact_deinit. */
Fact fact_find(const FigureInput *input);
void fact_deinit(Fact *fact);

/* Whether a host is counted among those that can learn the gossiped fact: it is a drawn node that is up. The node that
 * the fact is about counts only for FACT_SLOTS. */
bool fact_counts(const Fact *fact, const FigureInput *input, HostId host);
/* Returns what an informed node knows, as the words between "knows" and the name of fact->subject. */
const char *fact_words(const Fact *fact);
/* Whether the gossip of a HEARTBEAT record names a host. */
bool fact_gossip_names(const Model *model, const TraceRecord *heartbeat, HostId host);
/* Whether a heartbeat mentions fact->subject to a node that ignores gossip about it after CLUSTER FORGET. */
bool fact_is_ignored(const Fact *fact, const Model *model, const TraceRecord *heartbeat);
/* Returns the time left of the 60 s ban that the last FORGET before a PEER_REMOVED record started. */
SimSpan fact_forget_left(const FigureInput *input, const TraceRecord *removal);
/* Whether a table entry for the host has an IP address other than the host's present one. */
bool fact_is_outdated(const TraceState *state, const Belief *belief, HostId host);
/* Whether the record shows that a node has learned a fact from a message. */
bool fact_is_learned(const TraceRecord *record);
/* The sender of the message that has caused a record; HOST_NONE if there is none. */
HostId fact_sender(const Model *model, const TraceRecord *learned);
/* Returns the type of the message that caused a record, such as "PING", or "" if there is none. */
const char *fact_message_word(const Model *model, const TraceRecord *learned);
/* When gossip about a node's slots is shown: returns the other node that `host` takes for their owner, or HOST_NONE. */
HostId fact_rival(const Fact *fact, const Model *model, HostId host);

#endif
