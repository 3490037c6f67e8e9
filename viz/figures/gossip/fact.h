/* fact.h -- the one fact that the gossip figure follows: which nodes know it, from whom and since
 * when, and the heartbeat that has last carried it. */
#ifndef GOSSIP_FACT_H
#define GOSSIP_FACT_H

#include "viz/figures/input/input.h"

typedef enum FactKind {
    FACT_NODE,     /* the subject exists */
    FACT_SLOTS,    /* it owns the slots that it claims */
    FACT_SUSPICION /* a primary suspects it */
} FactKind;

typedef struct Knowledge {
    bool knows;
    bool is_origin; /* by its own observation: the owner of the slots, or a primary that suspects */
    Moment since;   /* when a message brought the fact, or its timer; seq 0: none did */
    HostId from;    /* the sender of that message; HOST_NONE */
    SimSpan ignores; /* for so much longer it ignores gossip about the subject, after FORGET */
    uint64_t forgot; /* the PEER_REMOVED record with which that began */
} Knowledge;

typedef struct Fact {
    FactKind kind;
    HostId subject; /* HOST_NONE: there is no node */
    SimTime begin;
    ARRAY_OF(Knowledge) hosts; /* by HostId */
    uint64_t heartbeat;        /* the HEARTBEAT record to open; 0: none */
    bool is_news;              /* it has told its receiver the fact */
    bool was_forgotten;        /* FACT_NODE: by some node; the fact begins again then */
} Fact;

/* The caller releases the result with fact_deinit. */
Fact fact_find(const FigureInput *input);
void fact_deinit(Fact *fact);

/* Whether a host can know the fact, and is counted. */
bool fact_counts(const Fact *fact, const FigureInput *input, HostId host);
/* Whether the gossip of a HEARTBEAT record names a host. */
bool fact_gossip_names(const Model *model, const TraceRecord *heartbeat, HostId host);
/* Whether it names the subject to a node that ignores this. */
bool fact_is_ignored(const Fact *fact, const Model *model, const TraceRecord *heartbeat);
/* What is left of the timer of the last FORGET before a PEER_REMOVED record. */
SimSpan fact_forget_left(const FigureInput *input, const TraceRecord *removal);
/* Whether a belief about a host has another address than its present one. */
bool fact_is_outdated(const TraceState *state, const Belief *belief, HostId host);
/* Whether the record is of a type by which nodes learn facts, and comes from a message. */
bool fact_is_news(const TraceRecord *record);
/* The sender of the message that has caused a record; HOST_NONE if there is none. */
HostId fact_sender(const Model *model, const TraceRecord *news);
/* The kind of that message, such as "PING"; "" if there is none. */
const char *fact_message_word(const Model *model, const TraceRecord *news);
/* FACT_SLOTS: to whom a host assigns the subject's slots instead; HOST_NONE: to no node. */
HostId fact_rival(const Fact *fact, const Model *model, HostId host);

#endif
