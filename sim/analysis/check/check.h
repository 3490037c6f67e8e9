/* check.h -- A Check watches the records of a trace for violations of the protocol's invariants (protocol.md §16,
 * invariants 2-4, 6, 8). It reads only records, so it judges a live run and a trace file alike. It checks that:
 *
 * - a voter gives at most one vote in an epoch (§6.6, rules 2 and 3);
 * - an epoch has at most one winner (§4.8);
 * - currentEpoch, lastVoteEpoch and a node's own configEpoch never decrease while its process runs, and the last two do
 *   not decrease across a restart from disk either (§2.6);
 * - no two processes claim a slot with the same configEpoch, if both won that epoch in an election;
 * - no slot has two owners in one node's table;
 * - a node is marked FAIL only on enough failure reports, each of which was recorded before;
 * - a node that reports cluster_state:ok reaches a majority of the primaries;
 * - a node that marks another as FAIL sends a FAIL message, if it has any link;
 * - the winner of an election is promoted with the epoch that it has won. */
#ifndef ANALYSIS_CHECK_CHECK_H
#define ANALYSIS_CHECK_CHECK_H

#include "sim/trace/state/state.h"
#include "sim/trace/trace.h"

typedef struct Check Check; /* watches a trace for violations of the protocol's invariants */

typedef enum CheckRule {
#define CHECK_RULE(NAME, name, section, what) CHECK_##NAME,
#include "sim/analysis/check/check_rules.def"
#undef CHECK_RULE
    CHECK_RULE_COUNT
} CheckRule;

const char *check_rule_name(CheckRule rule);
const char *check_rule_what(CheckRule rule);

/* The first violation of a rule. */
typedef struct CheckFinding {
    uint64_t seq;     /* the record that broke the rule; 0 if it is unbroken */
    uint64_t earlier; /* an earlier record that the violating record contradicts, or 0 */
    const char *text; /* the violation as one line without NUL; valid until the next record */
    uint32_t size;
} CheckFinding;

Check *check_create(void);
void check_destroy(Check *check);

/* Checks the next record. Returns false if the record breaks a rule; check_text describes the violation. */
bool check_record(Check *check, const TraceRecord *record);
/* Checks the records of `trace` that have not been checked yet, and returns the total number of violations. */
uint32_t check_trace(Check *check, const Trace *trace);

const char *check_text(const Check *check); /* one line for each violation; "" if none */
CheckFinding check_finding(const Check *check, CheckRule rule);

#endif
