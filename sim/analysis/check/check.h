/* check.h -- what must never happen, watched over the records of a trace (protocol.md §16,
 * invariants 2-4, 6, 8).
 *
 *   votes    a voter gives at most one vote in an epoch (§6.6, rules 2 and 3)
 *   winners  an epoch has at most one winner (§4.8)
 *   epochs   within the life of a process currentEpoch, lastVoteEpoch and the own configEpoch never
 * fall; across a restart from disk lastVoteEpoch and the own configEpoch do not either (§2.6)
 *   owners   no two processes hold themselves for primary of one slot with one configEpoch, which both have by votes
 *   tables   in one node's table no slot has two owners
 *   failures a node is marked as failing on enough reports, each of them noted before
 *   state    who says cluster_state:ok reaches a majority of the primaries
 *   told     who marks a node as failing sends a FAIL message, if it has a link to anybody
 *   claims   a node that has won an election is promoted with that epoch
 *
 * A checker reads records only, so it judges a live run and a file alike. */
#ifndef ANALYSIS_CHECK_CHECK_H
#define ANALYSIS_CHECK_CHECK_H

#include "sim/trace/state/state.h"
#include "sim/trace/trace.h"

typedef struct Check Check; /* opaque; sim/analysis/check/check.c */

typedef enum CheckRule {
#define CHECK_RULE(NAME, name, section, what) CHECK_##NAME,
#include "sim/analysis/check/check_rules.def"
#undef CHECK_RULE
    CHECK_RULE_COUNT
} CheckRule;

const char *check_rule_name(CheckRule rule);
const char *check_rule_what(CheckRule rule);
const char *check_rule_section(CheckRule rule); /* of docs/protocol.md */

/* How a rule was broken the first time. */
typedef struct CheckFinding {
    uint64_t seq;     /* of the record that broke it; 0: nothing has */
    uint64_t earlier; /* of the record that it contradicts; 0: there is no such one */
    const char *text; /* one line, not ended by a NUL; it lives until the next record */
    uint32_t size;
} CheckFinding;

Check *check_create(Mem *mem);
void check_destroy(Check *check);

/* Takes the next record. Returns false when a rule is broken by it (the first time each, see
 * check_text). */
bool check_record(Check *check, const TraceRecord *record);
/* Takes all records of `trace` from where the check stands; returns how many violations there are
 * in all. */
uint32_t check_trace(Check *check, const Trace *trace);

uint32_t check_count(const Check *check);   /* violations so far */
const char *check_text(const Check *check); /* one line each; "" when none */
CheckFinding check_finding(const Check *check, CheckRule rule);

#endif
