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
    EACH, /* the predicate holds for each node of the label; in a header, for each voter that refuses */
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
    {                                                                                              \
        texts, PLACE_NODE | PLACE_BLOCK | PLACE_ZONE, EACH, holds, argument, NULL                  \
    }
#define REASON(texts, holds, argument)                                                             \
    {                                                                                              \
        texts, PLACE_NODE | PLACE_HEADER, EACH, holds, argument, NULL                              \
    }
#define ARROW(texts, holds, argument)                                                              \
    {                                                                                              \
        texts, PLACE_ARROW, EACH, holds, argument, NULL                                            \
    }
#define SET(texts, quantifier, holds, argument)                                                    \
    {                                                                                              \
        texts, PLACE_HEADER | PLACE_BLOCK | PLACE_ZONE, quantifier, holds, argument, NULL          \
    }
#define HEADER(texts, whole, argument)                                                             \
    {                                                                                              \
        texts, PLACE_HEADER, WHOLE, NULL, argument, whole                                          \
    }

static const LabelPattern patterns[] = {
    NODE("down|all down", is_down, 0),
    NODE("crashed|crashed at # s|exited|exited at # s|"
         "stopped|stopped at # s|failed to start|failed to start at # "
         "s|restarts",
         has_exited, false),
    NODE("lost power|lost power at # s", has_exited, true),
    NODE("no power", has_condition, CONDITION_NO_POWER),
    NODE("removed", is_removed, 0),
    NODE("frozen|all frozen", is_frozen, 0),
    NODE("restarted", has_restarted, 0),
    NODE("disk full", has_full_disk, 0),
    NODE("slowed \xC3\x97#", is_slowed, 0),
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
    NODE("still serves reads", serves_reads, 0),
    NODE("still accepts writes", accepts_writes, 0),
    NODE("refuses|refusing|refuses writes", refuses, 0),
    NODE("refuses requests", refuses_reads, 0),
    NODE("replaced @", has_replaced, 0),
    NODE("replaced by @", is_replaced_by, 0),
    NODE("replaced|replaced earlier", is_replaced, 0),
    NODE("without a vote|no vote", is_promoted, 0),
    NODE("claims the slots of @", is_rival, 0),
    NODE("now replicates @", replicates, 0),
    NODE("has epoch #", has_epoch, 0),
    NODE("epoch # beats #|epoch # > #", compares_epochs, true),
    NODE("epoch # loses to #|epoch # < #", compares_epochs, false),
    NODE("synchronizing|syncing", has_link_state, REPL_SYNC),
    NODE("not in sync", has_link_state, REPL_CONNECTING),
    NODE("restarted with a new ID|new ID", has_new_id, 0),
    NODE("has no replica", has_no_replica, 0),
    NODE("cannot vote", is_silent, 0),
    NODE("cannot replace @", cannot_replace, 0),
    NODE("its primary is down|their primaries are down|primary down", has_primary_down, 0),
    NODE("its primary is cut off|their primaries are cut off|primary cut off", has_primary_cut_off,
         0),
    NODE("F|FAIL|marked FAIL", is_flagged, FLAG_FAIL),
    NODE("?|PFAIL|suspected", is_flagged, FLAG_PFAIL),
    NODE("reaches # of #|reaches # of # voters", reaches, 0),
    NODE("candidate|has # of # votes needed", is_candidate, 0),
    NODE("asks in # s|asks for votes in # s", waits_for_election, REASON_ELECTION_DELAY),
    NODE("retry in # s|next election in # s", waits_for_election, REASON_ELECTION_MISSED),
    NODE("election lost|lost the election, next in # s", waits_for_election, REASON_ELECTION_LOST),
    NODE("data too old|its data is too old", waits_for_election, REASON_STALE_DATA),
    NODE("never synced|never synchronized", waits_for_election, REASON_NEVER_SYNCED),
    NODE("no failover|failover is disabled", waits_for_election, REASON_NO_FAILOVER),
    NODE("voted for @", has_voted, 0),
    NODE("no vote for @", has_decided, DECISION_VOTE),
    NODE("# vote refused|# votes refused", was_refused, 0),
    NODE("waits for @", has_decided, DECISION_BLOCK),
    NODE("migrates slot #|migrates slot # to @", has_open_slot, false),
    NODE("imports slot #|imports slot # from @", has_open_slot, true),
    NODE("@ asks @|@ still asks @", is_bypassed, 0),
    NODE("still has # key|still has # keys|# key at risk|# keys at risk", stores_keys, 0),
    NODE("kept 0 of # key|kept 0 of # keys|lost # key|lost # keys", had_keys, 0),
    NODE("cut", has_link_fault, LINK_CUT),
    NODE("cut one way", has_link_fault, LINK_ONE_WAY),
    NODE("bus port closed", has_link_fault, LINK_BUS_PORT),
    NODE("client port closed", has_link_fault, LINK_CLIENT_PORT),
    NODE("loss #%", has_link_fault, LINK_LOSS),
    NODE("latency +# ms", has_link_fault, LINK_LATENCY),
    NODE("at most # B/s", has_link_fault, LINK_BANDWIDTH),
    {"# at risk|# write at risk|# writes at risk|# acknowledged write at risk|"
     "# acknowledged writes at risk|#* only here|#* not replicated|lacks # of its "
     "writes",
     ~0U, SOME, has_writes_at_risk, 0, NULL},
    {"# lost|#* write lost|#* writes lost", ~0U, SOME, has_lost_writes, 0, NULL},
    ARROW("MIGRATE", has_decided, DECISION_BLOCK),
    ARROW("vote refused", has_decided, DECISION_VOTE),
    ARROW("suspects", suspects_peer, 0),
    ARROW("ASK", has_open_slot, false),
    HEADER("a majority|# of # voters: a majority|# of #: a majority|a majority by its own table",
           counts_voters, true),
    HEADER("no majority|# of # voters: no majority|# of #: no majority", counts_voters, false),
    HEADER("majority regained|# of # voters: majority regained", has_regained_majority, true),
    HEADER("# of # voters up", counts_voters, true),
    SET("# reach no majority|# reaches no majority|but # reach no majority|but # reaches no "
        "majority",
        EXACTLY, reaches_no_majority, 0),
    HEADER("no progress for # s", has_stalled, 0),
    SET("# voter|# voters", EXACTLY, is_voter, 0),
    SET("# see no majority|# sees no majority|but # see no majority|but # sees no majority",
        AT_LEAST, counts_no_majority, 0),
    SET("# voters refuse", EXACTLY, is_refusing_voter, 0),
    HEADER("all refuse", all_refuse, 0),
    {"no majority", PLACE_NODE, EACH, fails_because, REASON_MINORITY, NULL},
    REASON("@ is FAIL|old @ is FAIL|a primary is FAIL", fails_because, REASON_FAILED_OWNER),
    HEADER("# primaries are FAIL", has_failed_owners, 0),
    REASON("unassigned slots", fails_because, REASON_UNCOVERED),
    REASON("waits # s|the last waits # s", waits, 0),
    {"# node|# nodes|# nodes on # more sides", PLACE_HEADER, EXACTLY, is_member, 0, NULL},
    SET("# node|# nodes", AT_LEAST, is_any, 0),
    SET("# down", EXACTLY, is_failed, 0),
    SET("# down, FAIL", EXACTLY, is_down_and_flagged, FLAG_FAIL),
    SET("# down, PFAIL", EXACTLY, is_down_and_flagged, FLAG_PFAIL),
    SET("# removed", EXACTLY, is_removed, 0),
    SET("# frozen", EXACTLY, is_frozen, 0),
    SET("# refusing", EXACTLY, refuses, 0),
    SET("# FAIL", EXACTLY, is_flagged, FLAG_FAIL),
    {"# PFAIL", PLACE_HEADER | PLACE_BLOCK | PLACE_ZONE, WHOLE, NULL, FLAG_PFAIL, counts_suspected},
    SET("# primary replaced|# primaries replaced", EXACTLY, is_replaced_claimant, 0),
    SET("# primary|# primaries", AT_LEAST, is_primary, 0),
    SET("# new primary|# new primaries", AT_LEAST, is_promoted, 0),
    SET("# old primary|# old primaries", AT_LEAST, is_replaced, 0),
    SET("# demoted primary|# demoted primaries", AT_LEAST, is_demoted, 0),
    SET("# replica|# replicas", AT_LEAST, is_replica, 0),
    SET("one way only|one-way cut: packets pass only *", SOME, has_link_fault, LINK_ONE_WAY),
    HEADER("cut off|cut off from each other|# more sides", are_cut_off, 0),
    HEADER("Cut off|Cut off from every node", has_isolated_client, 0),
    HEADER("@ reaches both sides", reaches_two_sides, 0),
    HEADER("# zones", has_zones, 0),
    HEADER("#* served", matches_bar, RANGE_SERVED),
    HEADER("#* slow", matches_bar, RANGE_DEGRADED),
    HEADER("#* paused", matches_bar, RANGE_PAUSED),
    HEADER("#* waiting", matches_bar, RANGE_WAITING),
    HEADER("#* refused", matches_bar, RANGE_REFUSED),
    HEADER("earlier requests still wait", has_waiting_requests, 0),
    {"@|@ and # more", PLACE_BLOCK, WHOLE, NULL, 0, lists_members}};

/* In a header, these words introduce the shares of the slots, and claim nothing themselves. */
static const char connectives[] = "in *:|From here:|A client here would get:|worst of #:|+#";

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
    claim->named[claim->named_count] = sim_find_host(claim->truth->sim, name);
    return claim->named[claim->named_count++] != HOST_NONE;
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
    Label refusing = {.place = PLACE_HEADER};
    claim->argument = pattern->argument;
    if (pattern->quantifier == WHOLE) return pattern->whole(claim);
    if (pattern->quantifier == EACH && claim->label->place == PLACE_HEADER) {
        for (uint32_t i = 0; i < claim->state->hosts.count; i++)
            if (hosts_has(&claim->label->hosts, i) && is_refusing_voter(claim, (HostId)i))
                bitset_add(refusing.hosts.words, i);
    }
    Claim own = *claim;
    if (hosts_count(&refusing.hosts) > 0) own.label = &refusing;
    uint32_t count = count_hosts(&own, pattern->holds);
    if (pattern->quantifier == EXACTLY) return is_number(claim, 0, count);
    if (pattern->quantifier == AT_LEAST) return claim->numbers[0] <= count;
    return count > 0 && (pattern->quantifier == SOME || count == hosts_count(&own.label->hosts));
}

static LabelVerdict judge_whole(SimTruth *truth, const Label *label, const char *text)
{
    Claim claim = {truth, &truth->state, .label = label};
    if (label->place == PLACE_HEADER && match(&claim, connectives, text)) return LABEL_TRUE;
    /* A share of the slots has the same ending as a count of writes. */
    if (label->place == PLACE_HEADER && match(&claim, "#* at risk", text) && claim.words[0] &&
        !strstr(text, "write")) {
        claim.argument = RANGE_AT_RISK;
        return matches_bar(&claim) ? LABEL_TRUE : LABEL_FALSE;
    }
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
