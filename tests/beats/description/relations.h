/* relations.h -- These predicates check the relations between hosts that the election, sequence and gossip figures
 * state. A sentence with lists of hosts holds if it holds for each pair of a subject and an object. */
#ifndef DESCRIPTION_RELATIONS_H
#define DESCRIPTION_RELATIONS_H

#include "tests/beats/description/sentence.h"

#define ANY_NUMBER (-1.0)

/* What a record says: `host` acts on or believes something about `peer`. HOST_NONE in a query matches any host. */
typedef struct RecordSummary {
    int type;
    HostId host, peer;
    double number; /* the record's epoch, count or offset, or ANY_NUMBER */
} RecordSummary;

/* Moves *record to the last matching record before it, or before the still if its seq is 0. False if there is none. */
bool relations_find_earlier(const Sentence *sentence, RecordSummary query, TraceRecord *record);
bool relations_have_record(const Sentence *sentence, int type, HostId host, HostId peer);
/* Returns what `host` believes about `peer` now. */
Belief relations_belief(const Sentence *sentence, HostId host, HostId peer);
/* Whether a network rule has cut the path between two hosts at any time. */
bool relations_were_cut(const Sentence *sentence, HostId a, HostId b);
/* The second host is HOST_NONE if the sentence has no object. */
bool relations_each_pair(const Sentence *sentence,
                         bool (*holds)(const Sentence *sentence, HostId a, HostId b));

/* Each subject has a record of the type in `argument` about each object, with the sentence's number if it has one. */
bool relations_are_recorded(const Sentence *sentence);

typedef enum PresentRelation {
    IS_CUT_OFF,
    IS_MARKED,
    MARKS,
    SUSPECTS,
    REFUSES_CLIENTS
} PresentRelation;
/* The PresentRelation in `argument` holds in the state of the still. The last choice of a mark is (PFAIL|FAIL). */
bool relations_hold_now(const Sentence *sentence);

#endif
