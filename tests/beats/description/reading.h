/* reading.h -- These functions serve the predicates of the slots, migration, chart, queue and evidence figures. */
#ifndef DESCRIPTION_READING_H
#define DESCRIPTION_READING_H

#include "tests/beats/description/sentence.h"

/* The first host of a sentence's host field. */
static inline HostId reading_host(const Sentence *sentence, uint32_t field)
{
    return sentence->hosts[field].items[0];
}

/* Returns the options and the actors that the script has given the figure in its FIGURE record. */
FigureInput reading_options(const Sentence *sentence);
/* Whether `stated` is `value`, rounded to two digits or by at most `slack`. */
bool reading_is_near(double stated, double value, double slack);
/* Adds to `slots` those that a host claims. A crashed node keeps those that a running node assigns to it. */
void reading_add_claims(const TraceState *state, HostId host, uint64_t slots[SLOT_COUNT / 64]);
bool reading_claims(const TraceState *state, HostId host, uint32_t slot);

typedef struct WorkloadRequest {
    SimTime ended;
    SimSpan took;
    HostId client, node;
    bool is_ok;
} WorkloadRequest;

/* Reads the last request of a workload that has ended up to record *seq, and moves *seq before it. */
bool reading_take_request(const Sentence *sentence, uint64_t *seq, WorkloadRequest *request);

/* "The map of @ assigns slot # to @." */
bool reading_map_assigns(const Sentence *sentence);
/* "* (is in a slot|are in slots) of @." */
bool reading_keys_belong(const Sentence *sentence);
/* "@ is labelled "*".", for one of the figure's `labels`. */
bool reading_is_labelled(const Sentence *sentence);

#endif
