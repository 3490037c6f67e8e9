/* voters.h -- A Voters value holds what a quorum meter shows: each primary with slots, and whether one node has counted
 * its report or vote. It is read from the trace here, and drawn by meters.h. */
#ifndef ELECTION_VOTERS_H
#define ELECTION_VOTERS_H

#include "viz/figures/election/failover.h"

/* The state of a voter's box in a quorum meter (an OBJECT_VOTER named after the meter). Boxes sort in this order. */
typedef enum VoterState { VOTER_COUNTED, VOTER_PENDING, VOTER_REFUSED, VOTER_SILENT } VoterState;

typedef struct Voter {
    HostId host;
    VoterState state;
    uint64_t order; /* sort key among the voters of the same state */
} Voter;

#define VOTERS_TEXT_SIZE 128

typedef struct Voters {
    const char *name; /* what is counted: "suspects", "votes" or "reaches" (reachable primaries) */
    char question[VOTERS_TEXT_SIZE], answer[VOTERS_TEXT_SIZE];
    const char *placeholder; /* text shown instead of the row of voters, or NULL */
    ARRAY_OF(Voter) boxes;
    uint32_t size; /* the number of primaries with slots, from which the quorum follows */
    uint32_t counted;
    uint64_t granted
        [BITSET_WORDS_HOSTS]; /* the voters that have sent their vote, whether or not it has arrived */
    HostId counter, subject; /* the node that counts, and the node that the reports are about */
    uint64_t epoch;          /* of the votes; 0 if it is not shown */
    const char *
        outcome; /* for the description: what follows the count or, with a placeholder, `subject` */
    bool explains;   /* `answer` gives a reason instead of a count, so the description repeats it */
    bool is_decided; /* the failure reports are those that led to FAIL, not the present ones */
    bool counts_reports;
    bool counts_votes;
    bool is_split; /* a voter has refused because it had voted for another candidate */
    bool is_harm;  /* the outcome is bad, so its text is drawn in the danger colour */
} Voters;

static inline uint32_t voters_quorum(const Voters *meter)
{
    return sides_quorum(meter->size);
}

/* Each of these three counts failure reports, votes or reachable primaries. Release the result with voters_deinit. */
Voters voters_of_suspicions(const FigureInput *input, const Failover *failover);
Voters voters_of_votes(const FigureInput *input, const Failover *failover);
Voters voters_of_reach(const FigureInput *input, HostId observer);
void voters_deinit(Voters *meter);

#endif
