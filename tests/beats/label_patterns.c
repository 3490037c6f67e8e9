/* label_patterns.c -- the table of the cluster figure's texts with their predicates, and its matching; see labels.h.
 *
 * In a pattern, # stands for a number, @ for the name of a host, and * for any text. A text that matches no pattern as
 * a whole is split at its commas, semicolons or colons, and each part must hold. */
#include "tests/beats/label_predicates.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

/* --- the table --- */

typedef enum Quantifier {
    EACH,    /* the predicate holds for each node of the label */
    SOME,    /* for at least one */
    EXACTLY, /* for as many as the first number says */
    AT_LEAST, /* for at least as many: a caption counts a node only for the first of its roles or faults */
    WHOLE /* `whole` holds for the label */
} Quantifier;

typedef struct LabelPattern {
    const char *texts; /* alternatives, separated by | */
    unsigned places;
    Quantifier quantifier;
    HostPredicate *holds;
    uint32_t argument;
    LabelPredicate *whole;
} LabelPattern;

#define NODE(texts, holds, argument)                                                               \
    {texts, PLACE_NODE | PLACE_BLOCK | PLACE_ZONE, EACH, holds, argument, NULL}
#define ARROW(texts, holds, argument) {texts, PLACE_ARROW, EACH, holds, argument, NULL}
#define SET(texts, quantifier, holds, argument)                                                    \
    {texts, PLACE_HEADER | PLACE_BLOCK | PLACE_ZONE, quantifier, holds, argument, NULL}
#define HEADER(texts, whole, argument) {texts, PLACE_HEADER, WHOLE, NULL, argument, whole}

static const LabelPattern patterns[] = {
    NODE("down", is_down, 0),
    NODE("crashed|exited|stopped|failed to start|restarts", has_exited, false),
    NODE("lost power", has_exited, true),
    NODE("removed", is_removed, 0),
    NODE("frozen", is_frozen, 0),
    NODE("restarted", has_restarted, 0),
    NODE("disk full", has_full_disk, 0),
    NODE("slowed ×#|×#", is_slowed, 0),
    NODE("blocked", has_condition, CONDITION_BLOCKED),
    NODE("blocked in MIGRATE", is_blocked_by, REASON_MIGRATE),
    NODE("blocked by its disk", is_blocked_by, REASON_DISK_WAIT),
    NODE("out of memory", has_condition, CONDITION_OOM),
    NODE("cannot save", has_condition, CONDITION_MISCONF),
    NODE("too few replicas", has_condition, CONDITION_NOREPLICAS),
    NODE("loading data", has_condition, CONDITION_LOADING),
    NODE("busy with a script", has_condition, CONDITION_BUSY),
    NODE("paused|pauses writes", has_condition, CONDITION_WRITES_PAUSED | CONDITION_ALL_PAUSED),
    NODE("pauses all requests", has_condition, CONDITION_ALL_PAUSED),
    NODE("still accepts writes", accepts_writes, 0),
    NODE("replaced", is_replaced, 0),
    NODE("new primary", is_promoted, 0),
    NODE("claims the slots of @", is_rival, 0),
    NODE("now replicates @|replica of @", replicates, 0),
    {"no slots", PLACE_NODE, EACH, lacks_slots, 0, NULL},
    NODE("epoch # beats #|epoch # > #", compares_epochs, true),
    NODE("epoch # loses to #|epoch # < #", compares_epochs, false),
    NODE("synchronizing|syncing", has_link_state, REPL_SYNC),
    NODE("has a new ID|new ID", has_new_id, 0),
    NODE("has no replica", has_no_replica, 0),
    NODE("cannot vote", is_silent, 0),
    NODE("cannot replace @", cannot_replace, 0),
    NODE("FAIL|marked FAIL", is_flagged, FLAG_FAIL),
    NODE("suspected", is_flagged, FLAG_PFAIL),
    NODE("reaches no majority", reaches_no_majority, 0),
    NODE("candidate", is_candidate, 0),
    NODE("asked to take over", is_replica, 0),
    NODE("lost the election", waits_for_election, 1U << REASON_ELECTION_LOST),
    NODE("cannot take over", waits_for_election,
         1U << REASON_STALE_DATA | 1U << REASON_NEVER_SYNCED | 1U << REASON_NO_FAILOVER),
    NODE("waits for @", has_decided, DECISION_BLOCK),
    NODE("migrates slot #", has_open_slot, false),
    NODE("imports slot #", has_open_slot, true),
    NODE("still has # key|still has # keys|# key at risk|# keys at risk", stores_keys, 0),
    NODE("kept 0 of # key|kept 0 of # keys|lost # key|lost # keys", had_keys, 0),
    NODE("cut", has_link_fault, LINK_CUT),
    NODE("cut one way", has_link_fault, LINK_ONE_WAY),
    NODE("bus port closed", has_link_fault, LINK_BUS_PORT),
    NODE("client port closed", has_link_fault, LINK_CLIENT_PORT),
    NODE("loss #%", has_link_fault, LINK_LOSS),
    NODE("latency +# ms", has_link_fault, LINK_LATENCY),
    NODE("bandwidth # kB/s", has_link_fault, LINK_BANDWIDTH),
    {"# write at risk|# writes at risk|#* only here", ~0U, SOME, has_writes_at_risk, 0, NULL},
    {"# write lost|# writes lost", ~0U, SOME, has_lost_writes, 0, NULL},
    ARROW("MIGRATE", has_decided, DECISION_BLOCK),
    ARROW("vote refused", has_decided, DECISION_VOTE),
    ARROW("ASK", has_open_slot, false),
    HEADER("Majority|by its own table", counts_voters, true),
    HEADER("Minority|No majority", counts_voters, false),
    HEADER("# of # primaries", counts_voters, 0),
    HEADER("no progress for # s", has_stalled, 0),
    SET("# node|# nodes", EXACTLY, is_member, 0),
    SET("# node restarted|# nodes restarted", AT_LEAST, has_restarted, 0),
    SET("# primary is down|# primaries are down", EXACTLY, is_owner_in, PROCESS_DEAD),
    SET("# replica is down|# replicas are down", AT_LEAST, is_down_as, NODE_REPLICATES),
    SET("# primary is frozen|# primaries are frozen|# frozen", EXACTLY, is_owner_in,
        PROCESS_IS_FROZEN),
    SET("# primary is suspected|# primaries are suspected|# suspected", AT_LEAST, is_flagged,
        FLAG_PFAIL | FLAG_FAIL),
    SET("# primary is marked FAIL|# primaries are marked FAIL|# marked FAIL", EXACTLY,
        is_failed_owner, 0),
    SET("# primary is cut off|# primaries are cut off", EXACTLY, is_cut_off_as,
        1U << NODE_OWNS_SLOTS),
    SET("# replica is cut off|# replicas are cut off", EXACTLY, is_cut_off_as,
        1U << NODE_REPLICATES),
    SET("# waiting|# replica waits|# replicas wait|# replica is not yet elected|"
        "# replicas are not yet elected|# not yet elected",
        AT_LEAST, lacks_primary, 0),
    SET("# down", AT_LEAST, is_down, 0),
    SET("# cut off", AT_LEAST, is_cut_off_as, ~0U),
    SET("no replica on this side|no replica", EXACTLY, is_replica, 0),
    SET("# promoted|# new primary|# new primaries", AT_LEAST, is_promoted, 0),
    SET("# old primary|# old primaries|# replaced", AT_LEAST, is_replaced, 0),
    SET("# primary is now a replica|# primaries are now replicas|# demoted", AT_LEAST, is_demoted,
        0),
    {"#* shard|#* shards", PLACE_BLOCK, WHOLE, NULL, 0, counts_shards},
    {"new nodes|no slots|standalone", PLACE_BLOCK, EXACTLY, is_voter, 0, NULL},
    SET("one way only|packets pass only *", SOME, has_link_fault, LINK_ONE_WAY),
    HEADER("Cut off|# more sides", are_cut_off, 0),
    HEADER("from every node", has_isolated_client, 0),
    HEADER("@ reaches both sides", reaches_two_sides, 0),
    HEADER("# zones", has_zones, 0),
    HEADER("#* served|all #* served|served|served by @", matches_bar, RANGE_SERVED),
    HEADER("#* at risk|all #* at risk|at risk|at risk for @|served by @, at risk", matches_bar,
           RANGE_AT_RISK),
    HEADER("#* slow|all #* slow|slow|slow for @", matches_bar, RANGE_DEGRADED),
    HEADER("#* paused|all #* paused|paused|paused for @|paused by @", matches_bar, RANGE_PAUSED),
    HEADER("#* no reply|#* new keys wait|no reply|no reply for @", matches_bar, RANGE_WAITING),
    HEADER("#* refused|all #* refused|refused|refused for @|refused by @|no owner", matches_bar,
           RANGE_REFUSED),
    HEADER("all slots are refused", refuses_all, 0),
    HEADER("no majority", fails_because, REASON_MINORITY),
    HEADER("a primary is marked FAIL", fails_because, REASON_FAILED_OWNER),
    HEADER("a slot has no owner", fails_because, REASON_UNCOVERED),
    HEADER("just started", fails_because, REASON_STARTING),
    HEADER("just rejoined", fails_because, REASON_REJOIN_DELAY),
    HEADER("earlier requests still wait", has_waiting_requests, 0)};

/* --- matching --- */

static bool read_number(Claim *claim, const char **text)
{
    char digits[24];
    size_t size = 0;
    const char *at = *text;
    for (; size + 1 < sizeof(digits) &&
           (isdigit((unsigned char)*at) ||
            (size > 0 && *at && strchr(",.", *at) && isdigit((unsigned char)at[1])));
         at++)
        if (*at != ',') digits[size++] = *at;
    digits[size] = '\0';
    claim->numbers[claim->number_count++] = strtod(digits, NULL);
    *text = at;
    return size > 0;
}

static bool read_host(Claim *claim, const char **text)
{
    char name[OBJECT_TEXT_SIZE] = "";
    size_t size = strcspn(*text, " ,:");
    if (size >= sizeof(name)) return false;
    memcpy(name, *text, size);
    *text += size;
    HostId host = 0;
    while (host < claim->state->hosts.count &&
           strcmp(claim->state->hosts.items[host].name, name) != 0)
        host++;
    claim->named[claim->named_count++] = host;
    return host < claim->state->hosts.count;
}

/* Matches one alternative of a pattern. Its * takes all the text that the rest, which has no placeholder, leaves. */
static bool match_one(Claim *claim, const char *pattern, const char *text)
{
    claim->number_count = claim->named_count = 0;
    claim->numbers[0] = 0;
    for (; *pattern && *pattern != '|'; pattern++) {
        if (*pattern == '*') {
            size_t rest = strcspn(pattern + 1, "|"), size = strlen(text) - rest;
            if (strlen(text) < rest || size >= sizeof(claim->words)) return false;
            memcpy(claim->words, text, size);
            claim->words[size] = '\0';
            text += size;
        } else if (*pattern == '#'   ? !read_number(claim, &text)
                   : *pattern == '@' ? !read_host(claim, &text)
                                     : *text++ != *pattern) {
            return false;
        }
    }
    return *text == '\0';
}

static bool match(Claim *claim, const char *alternatives, const char *text)
{
    for (const char *at = alternatives; at; at = strchr(at, '|') ? strchr(at, '|') + 1 : NULL)
        if (match_one(claim, at, text)) return true;
    return false;
}

static bool evaluate(Claim *claim, const LabelPattern *pattern)
{
    claim->argument = pattern->argument;
    if (pattern->quantifier == WHOLE) return pattern->whole(claim);
    uint32_t count = count_hosts(claim, pattern->holds);
    if (pattern->quantifier == EXACTLY) return is_number(claim, 0, count);
    if (pattern->quantifier == AT_LEAST) return claim->numbers[0] <= count;
    return count > 0 && (pattern->quantifier == SOME || count == hosts_count(&claim->label->hosts));
}

static LabelVerdict judge_whole(SimTruth *truth, const Label *label, const char *text)
{
    Claim claim = {truth, &truth->state, .label = label};
    for (const LabelPattern *pattern = patterns; pattern < patterns + ARRAY_LENGTH(patterns);
         pattern++)
        if (pattern->places & label->place && match(&claim, pattern->texts, text))
            return evaluate(&claim, pattern) ? LABEL_TRUE : LABEL_FALSE;
    /* What remains can be the name of the zones of these nodes. */
    if (label->place > PLACE_BLOCK || strpbrk(text, ",;:") || !match(&claim, "*", text))
        return LABEL_UNKNOWN;
    return count_hosts(&claim, is_in_zone) == hosts_count(&label->hosts) ? LABEL_TRUE
                                                                         : LABEL_UNKNOWN;
}

LabelVerdict label_judge(SimTruth *truth, const Label *label, const char *text)
{
    LabelVerdict verdict = judge_whole(truth, label, text);
    if (verdict != LABEL_UNKNOWN) return verdict;
    verdict = LABEL_TRUE;
    for (const char *at = text; *at;) {
        char part[2 * OBJECT_TEXT_SIZE] = "";
        size_t size = 0;
        while (at[size] && size + 1 < sizeof(part) &&
               !(strchr(",;:", at[size]) && at[size + 1] == ' '))
            size++;
        memcpy(part, at, size);
        LabelVerdict own = judge_whole(truth, label, part);
        if (own < verdict) verdict = own;
        at += size + (at[size] ? 2 : 0);
    }
    return verdict;
}
