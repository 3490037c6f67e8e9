/* label_predicates.h -- These predicates compare a label with the simulator. label_patterns.c says which text has
 * which predicate. */
#ifndef BEATS_LABEL_PREDICATES_H
#define BEATS_LABEL_PREDICATES_H

#include "tests/beats/labels.h"

/* A label that matches a pattern, with the values in its text. */
typedef struct Claim {
    SimTruth *truth;
    const TraceState *state;
    const Label *label;
    double numbers[3];
    uint32_t number_count;
    HostId named[3];
    uint32_t named_count;
    char words[OBJECT_TEXT_SIZE];
    uint32_t argument; /* from the table of patterns */
} Claim;

typedef bool HostPredicate(const Claim *claim, HostId host);
typedef bool LabelPredicate(const Claim *claim);

typedef enum LinkFault {
    LINK_CUT,
    LINK_ONE_WAY,
    LINK_BUS_PORT,
    LINK_CLIENT_PORT,
    LINK_LOSS,
    LINK_LATENCY,
    LINK_BANDWIDTH
} LinkFault;

/* Counts the nodes of the label for which the predicate holds. */
uint32_t count_hosts(const Claim *claim, HostPredicate *holds);
/* Whether number `index` of the label's text equals `count`. */
bool is_number(const Claim *claim, uint32_t index, uint64_t count);

HostPredicate is_down, is_frozen, has_condition, is_silent, has_exited, has_restarted,
    has_full_disk, is_slowed, is_replaced, is_rival, replicates, lacks_slots, is_voter, has_epoch,
    compares_epochs, has_link_state, has_new_id, lacks_primary, has_no_replica, is_removed,
    is_flagged, accepts_writes, is_candidate, waits_for_election, has_decided, is_blocked_by,
    cannot_replace, has_writes_at_risk, has_lost_writes, stores_keys, had_keys, has_open_slot,
    has_link_fault, is_in_zone, is_down_as, is_owner_in, is_failed_owner, is_cut_off_as, is_member,
    is_replica, is_primary, is_promoted, is_demoted, reaches_no_majority;

LabelPredicate counts_shards, counts_voters, are_cut_off, matches_bar, refuses_all, fails_because,
    has_waiting_requests, reaches_two_sides, has_isolated_client, has_zones, has_stalled;

#endif
