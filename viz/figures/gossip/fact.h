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
    Moment since;   /* when a message told it; seq 0: none did, or it does not know */
    HostId from;    /* the sender of that message; HOST_NONE */
} Knowledge;

typedef struct Fact {
    FactKind kind;
    HostId subject; /* HOST_NONE: there is no node */
    SimTime begin;
    ARRAY_OF(Knowledge) hosts; /* by HostId */
    uint64_t heartbeat;        /* the HEARTBEAT record to open; 0: none */
    bool is_news;              /* it has told its receiver the fact */
} Fact;

/* The caller releases the result with fact_deinit. */
Fact fact_find(const FigureInput *input);
void fact_deinit(Fact *fact);

/* Whether the record is of a type by which nodes learn facts, and comes from a message. */
bool fact_is_news(const TraceRecord *record);
/* The sender of the message that has caused a record; HOST_NONE if there is none. */
HostId fact_sender(const Model *model, const TraceRecord *news);
/* FACT_SLOTS: to whom a host assigns the subject's slots instead; HOST_NONE: to no node. */
HostId fact_rival(const Fact *fact, const Model *model, HostId host);

#endif
