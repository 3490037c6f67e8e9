/* claim.h -- A Claim is one printed sentence: its values, and the period of the run that it is about. Each text of
 * sentences.def and forms.def has a predicate that compares a Claim with the RunLog. The additions of forms, which no
 * caption shows, have none.
 *
 * The full sentence, the short sentence and the label of a verb share one predicate. So the comparisons below accept a
 * value that the text does not have. */
#ifndef SENTENCES_CLAIM_H
#define SENTENCES_CLAIM_H

#include "sim/analysis/episodes/episodes.h"
#include "tests/sentences/cluster_sample.h"
#include "tests/sentences/template.h"

#define SAMPLE_SPACING                                                                             \
    (100 * SIM_MS)                 /* of the simulator's samples, and of the totals of requests */
#define TICK_PERIOD (102 * SIM_MS) /* the longest time between two ticks of an idle node */

typedef struct Claim {
    const RunLog *log;
    Moment begin, end;
    ClusterSample first, now; /* the state just before `begin`, and at `end` */
    bool is_first_line;
    Moment shown; /* the moment that a cause or a share is about */
    SimSpan lag;  /* by which these may be late: a live caption waits for a change to settle */
    uint64_t obstacles; /* the forms that have been confirmed as obstacles of this run */
    HostMask subjects;  /* the hosts that the first line is about */
    Printed text;
    const struct Claim *previous; /* the sentence before this one in its line, or NULL */
    /* Which hosts each noun fits. A predicate that finds events sets them to the roles just before those. */
    HostMask roles[NOUN_COUNT];
    /* A predicate sets these for a following " (3 times)" or ", then": the least and the most events that the sentence
     * can stand for, and when the first and the last of them happened. */
    uint32_t least, most;
    SimTime first_event, last_event;
} Claim;

typedef bool Predicate(Claim *claim);

/* These begin the definition of a predicate. The table in sentences.c refers to one for each row of the .def files, so
 * the test does not link without it. */
#define VERB_HOLDS(NAME)     bool verb_holds_##NAME(Claim *claim)
#define SENTENCE_HOLDS(NAME) bool sentence_holds_##NAME(Claim *claim)
#define FORM_HOLDS(NAME)     bool form_holds_##NAME(Claim *claim)
#define VERB(NAME, ...)      VERB_HOLDS(NAME);
#define SENTENCE(NAME, text) SENTENCE_HOLDS(NAME);
#include "sim/analysis/episodes/sentences.def"
#define FORM(NAME, ...) FORM_HOLDS(NAME);
#include "sim/analysis/diagnosis/recorded/forms.def"
#undef FORM

/* --- values --- */

/* Returns whether the printed hosts, with their noun, can be a set that contains `must` and lies within `may`. */
bool claim_names(const Claim *claim, const PrintedHosts *hosts, HostMask must, HostMask may);

static inline bool who_is(const Claim *claim, HostMask hosts)
{
    return claim_names(claim, &claim->text.who, hosts, hosts);
}

static inline bool who_is_among(const Claim *claim, HostMask hosts)
{
    return claim_names(claim, &claim->text.who, 0, hosts);
}

static inline bool other_is_among(const Claim *claim, HostMask hosts)
{
    return claim_names(claim, &claim->text.other, 0, hosts);
}

/* Returns those of the hosts that the text can be about: the named ones, or all if it only counts. */
HostMask claim_select(const PrintedHosts *printed, HostMask hosts);

bool count_is_within(PrintedCount count, uint64_t least, uint64_t most);

static inline bool count_is(PrintedCount count, uint64_t value)
{
    return count_is_within(count, value, value);
}

/* `resolution` is that of the value: SIM_MS if it comes from the clock of a node. */
static inline bool time_is(PrintedTime time, SimSpan value, SimSpan resolution)
{
    return !time.is_given || (value + resolution >= time.least && value <= time.most + resolution);
}

bool text_is(Slice text, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* --- the period --- */

/* Returns whether an event has a record in the period or, without records, lies in it. */
static inline bool claim_covers(const Claim *claim, Stamp at)
{
    return at.last.time >= claim->begin.time && !moment_is_after(claim->begin, at.last) &&
           !moment_is_after(at.first, claim->end);
}

void claim_set_roles(Claim *claim, const ClusterSample *cluster);
/* Returns whether the predicate holds with claim->now set to some moment of the period. */
bool claim_at_some_time(Claim *claim, Predicate *predicate);
/* Returns whether it holds at claim->shown, or at most claim->lag before. */
bool claim_when_shown(Claim *claim, Predicate *predicate);

/* The changes of hosts that have passed a test. */
typedef struct Changes {
    HostMask hosts;
    ARRAY_OF(const HostSample *) samples; /* the states after them; valid until the next search */
} Changes;

typedef bool ChangeTest(const HostSample *before, const HostSample *after);
/* Finds the changes in the period, of the hosts that {who} can be, and notes them in the claim. `hosts` also has those
 * that the text does not name. */
Changes claim_find(Claim *claim, ChangeTest *test);
/* Returns the last such change of the host up to `until`, or NULL. */
const HostSample *claim_find_last(const Claim *claim, HostId host, SimTime until, ChangeTest *test);

/* Returns the most keys that pass the test in a count at the claim's moment, or since the simulator's last sample. */
typedef bool KeyTest(const Claim *claim, const CountedKey *key);
uint64_t claim_count_keys(const Claim *claim, KeyTest *test);

/* --- changes that several files look for --- */

bool change_is_exit(const HostSample *before, const HostSample *after);
bool change_is_start(const HostSample *before, const HostSample *after);
bool change_is_promotion(const HostSample *before, const HostSample *after);
bool change_is_demotion(const HostSample *before, const HostSample *after);
bool change_is_failover_request(const HostSample *before, const HostSample *after);
bool change_is_acceptance(const HostSample *before, const HostSample *after);
bool change_is_full_sync(const HostSample *before, const HostSample *after);
bool change_is_empty_start(const HostSample *before, const HostSample *after);
bool change_is_freeze(const HostSample *before, const HostSample *after);

/* Returns whether {who} have got the primaries {other} by such changes. */
bool claim_has_followed(Claim *claim, ChangeTest *test);

/* Returns the last input of this kind with which an operation has reported, up to `until`; or NULL. A `number` of 0
 * stands for any operation. */
const LoggedInput *claim_operation(const Claim *claim, uint32_t number, OperationNews kind,
                                   Moment until);
/* Returns whether an operation with a list of steps has run during the period. */
bool claim_has_steps(const Claim *claim);

/* --- sentences.c --- */

/* Returns whether the text consists of sentences or clauses whose predicates hold. Otherwise, if `why` is not NULL, it
 * appends the sentence that fails. */
bool sentences_hold(const Claim *scope, const char *text, Text *why);
bool sentences_label_holds(const Claim *scope, const char *label);
/* Reads the clients from the {text} of a sentence on slots. They are not given if the sentence is about all. */
bool claim_read_clients(const Claim *claim, PrintedHosts *clients);
/* Prints the texts that no check has matched so far, and those with a forecast. Returns their number. */
uint32_t sentences_report_unused(void);
bool sentences_has_forecast(const char *text);

#endif
