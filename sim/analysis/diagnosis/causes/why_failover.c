/* why_failover.c -- This file finds out why no replica replaces a failed primary, or why none has yet (findings.h). */
#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/analysis/diagnosis/repair/successor.h"

#include "sim/base/text/duration.h"

static void involve_shard(Findings *findings, NodeId primary)
{
    bitset_add(findings->involved, primary);
    for (EACH_REPLICA(replica, findings->survey, primary)) bitset_add(findings->involved, replica);
}

static void set_quorum(Findings *findings, const Nodes *able, const Nodes *unable)
{
    Quorum *quorum = &findings->out->quorum;
    const Member *nodes = findings->survey->nodes;
    if (quorum->needed > 0) return;
    quorum->needed = findings->survey->quorum;
    for (EACH_NODE(node, able)) array_push(NULL, &quorum->able, nodes[node].host);
    for (EACH_NODE(node, unable)) array_push(NULL, &quorum->unable, nodes[node].host);
}

static bool doubts_silence(const Survey *survey)
{
    return survey->input->lists && lists_doubt_silence(survey->input->lists);
}

static void add_too_few(Findings *findings, const Nodes *able, const Nodes *unable)
{
    const Survey *survey = findings->survey;
    Words needed = words_capital(words_number(survey->quorum));
    Words all = words_number(survey->voters.count);
    bool some_run = false, all_failed = true;
    for (EACH_NODE(node, unable)) {
        some_run |= survey->nodes[node].runs;
        all_failed &= survey->nodes[node].failed_in == 0;
    }
    const char *task = all_failed ? "vote for a replica" : "agree on FAIL";
    if (survey->voters.count == 1) {
        findings_add(findings, CAUSE_TOO_FEW_VOTERS, LASTS | DECISIVE, unable,
                     "Only primaries vote in a failover, and %s was the only one.",
                     LIST(survey, unable));
    } else {
        Cause *cause =
            findings_add(findings, CAUSE_TOO_FEW_VOTERS, LASTS | DECISIVE, unable,
                         "%s of the %s primaries must %s. ", needed.chars, all.chars, task);
        Text *text = &cause->text;
        if (!some_run && doubts_silence(survey))
            text_append(text, "No list reaches %s.", LIST(survey, unable));
        else if (able->count == 0) text_append(text, "None is left.");
        else if (some_run)
            text_append(text, "%s cannot reach %s.", LIST(survey, able), LIST(survey, unable));
        else text_append(text, "Only %s %s left.", LIST(survey, able), VERB(able, "is", "are"));
    }
    set_quorum(findings, able, unable);
}

static bool find_too_few_voters(Findings *findings)
{
    const Survey *survey = findings->survey;
    Nodes able = {0}, unable = {0};
    bool is_stuck = false;
    for (EACH_NODE(voter, &survey->voters)) {
        if (survey_is_on_main_side(survey, voter)) array_push(NULL, &able, voter);
        else array_push(NULL, &unable, voter);
        is_stuck |= survey->nodes[voter].is_lost && survey->nodes[voter].successor == NODE_NONE;
    }
    bool are_too_few = is_stuck && able.count < survey->quorum;
    if (are_too_few) add_too_few(findings, &able, &unable);
    array_deinit(NULL, &able);
    array_deinit(NULL, &unable);
    return are_too_few;
}

/* Returns whether the voter needs far longer than the node timeout to suspect the primary, as with a wrong clock. */
static bool is_blind(const Survey *survey, NodeId voter, NodeId primary)
{
    return survey_suspects_in(survey, voter, primary) > 2 * survey_timeout(survey, voter) + SIM_SEC;
}

static bool find_undetected(Findings *findings, NodeId primary)
{
    const Survey *survey = findings->survey;
    Nodes able = {0}, unable = {0}, named = {0};
    if (survey->nodes[primary].failed_in == 0) return false;
    array_push(NULL, &named, primary);
    for (EACH_NODE(voter, &survey->voters)) {
        bool is_present = voter != primary && survey_is_on_main_side(survey, voter);
        if (is_present && !is_blind(survey, voter, primary)) {
            array_push(NULL, &able, voter);
            continue;
        }
        array_push(NULL, &unable, voter);
        if (is_present) array_push(NULL, &named, voter);
    }
    Nodes blind = {.items = named.items + 1, .count = named.count - 1};
    bool is_undetected = able.count < survey->quorum && blind.count > 0;
    if (is_undetected) {
        for (EACH_NODE(voter, &blind)) bitset_add(findings->involved, voter);
        findings_add(
            findings, CAUSE_FAILURE_UNDETECTED, LASTS | DECISIVE, &named,
            "%s of the %s primaries must suspect %s before it is marked FAIL, but %s %s not.",
            words_capital(words_number(survey->quorum)).chars,
            words_number(survey->voters.count).chars, NAME(survey, primary), LIST(survey, &blind),
            VERB(&blind, "does", "do"));
        set_quorum(findings, &able, &unable);
    }
    array_deinit(NULL, &able);
    array_deinit(NULL, &unable);
    array_deinit(NULL, &named);
    return is_undetected;
}

/* Returns whether a primary on the majority side refuses requests because it has marked `primary` FAIL (§5.6). */
static bool stops_other_primaries(const Survey *survey, NodeId primary)
{
    for (EACH_NODE(voter, &survey->voters)) {
        if (voter == primary || !survey_is_on_main_side(survey, voter)) continue;
        if (survey_belief(survey, voter, primary)->flags & FLAG_FAIL &&
            survey_details(survey, voter)->config.require_full_coverage)
            return true;
    }
    return false;
}

static bool find_slots_left_behind(Findings *findings, NodeId primary)
{
    const Survey *survey = findings->survey;
    uint64_t slots[SLOT_WORDS] = {0};
    HostId host = successor_find_partial(survey->input, primary, slots);
    if (host == HOST_NONE) return false;
    NodeId successor = input_host(survey->input, host)->node;
    findings_add(findings, CAUSE_SLOTS_LEFT_BEHIND, LASTS | DECISIVE, NODES(primary, successor),
                 "%s has probably replaced %s without knowing all its slots, so %s still has %s.",
                 NAME(survey, successor), NAME(survey, primary), NAME(survey, primary),
                 words_slots(slots).chars);
    return true;
}

static void find_no_replica(Findings *findings, NodeId primary, bool has_voters)
{
    const Survey *survey = findings->survey;
    Nodes named = {0};
    bool has_one = false, some_run = false, all_frozen = true, all_down = true;
    array_push(NULL, &named, primary);
    for (EACH_REPLICA(replica, survey, primary)) {
        bool runs = survey->nodes[replica].runs;
        has_one |= has_voters ? survey_is_on_main_side(survey, replica) : runs;
        some_run |= runs;
        all_frozen &= survey_state(survey, replica)->status == PROCESS_IS_FROZEN;
        all_down &= !state_runs_node(input_host(survey->input, survey->nodes[replica].host));
        array_push(NULL, &named, replica);
    }
    Nodes replicas = {.items = named.items + 1, .count = named.count - 1};
    if (replicas.count == 0 && has_voters && stops_other_primaries(survey, primary)) {
        findings_add(findings, CAUSE_NO_REPLICA, LASTS | DECISIVE, &named,
                     "%s is marked FAIL and has no replica. The other primaries stop too "
                     "(`cluster-require-full-coverage yes`).",
                     NAME(survey, primary));
    } else if (replicas.count == 0) {
        findings_add(findings, CAUSE_NO_REPLICA, LASTS | DECISIVE, &named,
                     "%s has no replica that could take over its slots.", NAME(survey, primary));
    } else if (!has_one && !doubts_silence(survey)) {
        findings_add(findings, CAUSE_NO_REPLICA, LASTS | DECISIVE, &named,
                     "No replica can take over from %s: %s %s %s.", NAME(survey, primary),
                     LIST(survey, &replicas), VERB(&replicas, "is", "are"),
                     some_run     ? "cut off from the majority"
                     : all_frozen ? "frozen"
                     : all_down   ? "down too"
                                  : "unavailable");
    }
    array_deinit(NULL, &named);
}

static void find_bars(Findings *findings, NodeId replica, NodeId primary, bool is_detected)
{
    const Survey *survey = findings->survey;
    const Member *member = &survey->nodes[replica];
    const Nodes *pair = NODES(replica, primary);
    if (member->bars & BAR_NO_FAILOVER) {
        findings_add(
            findings, CAUSE_NO_FAILOVER, LASTS | DECISIVE, pair,
            survey_details(survey, replica)->config.replica_no_failover == NO_FAILOVER_YES
                ? "%s has `cluster-replica-no-failover yes`, so it never asks to replace %s."
                : "%s has no data and `cluster-replica-no-failover if-empty`, so it does "
                  "not ask to replace %s. Promoting it would erase the shard.",
            NAME(survey, replica), NAME(survey, primary));
    }
    if (member->bars & BAR_NEVER_SYNCED) {
        findings_add(
            findings, CAUSE_NEVER_SYNCED, LASTS | DECISIVE, pair,
            "%s may not take over: it has not synchronized with %s since its start or demotion.",
            NAME(survey, replica), NAME(survey, primary));
    }
    bool is_stale_now = survey_is_stale(survey, replica, 0);
    if (member->bars & BAR_STALE && (is_stale_now || (is_detected && member->bars == BAR_STALE))) {
        findings_add(
            findings, CAUSE_STALE_REPLICA, LASTS | DECISIVE, pair,
            "The data of %s %s too old for it to replace %s (`cluster-replica-validity-factor`).",
            NAME(survey, replica), is_stale_now ? "is" : "will be", NAME(survey, primary));
    }
    if (member->bars & BAR_UNSEEN) {
        findings_add(
            findings, CAUSE_NOT_PROMOTED, LASTS | DECISIVE, pair,
            "%s is marked FAIL, but its replica %s has not taken over. An election takes a "
            "second or two. After that, the usual reason is a replica that has never "
            "synchronized, or whose data is too old (`cluster-replica-validity-factor`); "
            "its `INFO replication` shows which.",
            NAME(survey, primary), NAME(survey, replica));
    }
    if (member->bars & BAR_VOTES && is_detected && survey_is_on_main_side(survey, replica)) {
        if (member->votes >= survey->quorum) {
            findings_add(findings, CAUSE_VOTES_UNREACHABLE, LASTS | DECISIVE, pair,
                         "%s does not learn that %s has failed, so it never asks for votes.",
                         NAME(survey, replica), NAME(survey, primary));
            return;
        }
        findings_add(findings, CAUSE_VOTES_UNREACHABLE, LASTS | DECISIVE, pair,
                     "%s needs %s votes to replace %s, but can get %s%s. A voter must reach it, "
                     "and must have marked %s FAIL.",
                     NAME(survey, replica), words_number(survey->quorum).chars,
                     NAME(survey, primary), member->votes > 0 ? "only " : "",
                     words_number(member->votes).chars, NAME(survey, primary));
    }
}

/* Returns another node that has asked for votes in the same epoch as the replica, or NODE_NONE. */
static NodeId find_rival(const Survey *survey, NodeId replica)
{
    const HostState *own = survey_state(survey, replica);
    for (EACH_NODE(other, &survey->members)) {
        const HostState *state = survey_state(survey, other);
        if (other != replica && survey->nodes[other].has_process && own->auth_sent &&
            state->auth_epoch == own->auth_epoch)
            return other;
    }
    return NODE_NONE;
}

static void find_retry(Findings *findings, NodeId replica, NodeId primary)
{
    const Survey *survey = findings->survey;
    NodeId rival = find_rival(survey, replica);
    const HostState *state = survey_state(survey, replica);
    if (!state->auth_sent || state->votes >= survey->quorum) {
        findings_add(findings, CAUSE_ELECTION_RETRY, DECISIVE, NODES(replica, primary),
                     "%s scheduled an election recently, so it may begin one to replace %s only "
                     "after its retry delay.",
                     NAME(survey, replica), NAME(survey, primary));
        return;
    }
    if (rival == NODE_NONE) {
        findings_add(
            findings, CAUSE_ELECTION_RETRY, DECISIVE, NODES(replica, primary),
            "%s did not get enough votes to replace %s. It tries again after its retry delay.",
            NAME(survey, replica), NAME(survey, primary));
        return;
    }
    findings_add(findings, CAUSE_SPLIT_VOTE, DECISIVE, NODES(replica, rival),
                 "%s and %s asked for votes in the same epoch, and %s got too few. It tries again "
                 "after its retry delay.",
                 NAME(survey, replica), NAME(survey, rival), NAME(survey, replica));
}

static void find_wait(Findings *findings, NodeId primary)
{
    const Survey *survey = findings->survey;
    NodeId replica = survey->nodes[primary].successor;
    if (survey->nodes[replica].must_retry) {
        find_retry(findings, replica, primary);
    } else if (survey->nodes[primary].failed_in > 0 &&
               survey_suspects_in(survey, survey->witness, primary) == 0) {
        findings_add(
            findings, CAUSE_AWAITING_TIMEOUT, DECISIVE, NODES(primary, replica),
            "%s is suspected. Once %s primaries agree, it is marked FAIL and %s can take over.",
            NAME(survey, primary), words_number(survey->quorum).chars, NAME(survey, replica));
    } else if (survey->nodes[primary].failed_in > 0) {
        findings_add(findings, CAUSE_AWAITING_TIMEOUT, DECISIVE, NODES(primary, replica),
                     "The other nodes wait for the node timeout (%s) before they suspect %s. Then "
                     "%s can take over.",
                     duration_text(survey_timeout(survey, survey->witness), DURATION_EXACT).chars,
                     NAME(survey, primary), NAME(survey, replica));
    } else if (survey_is_stale(survey, replica, 0)) {
        findings_add(findings, CAUSE_STALE_REPLICA, DECISIVE, NODES(replica, primary),
                     "The data of %s is too old for it to replace %s. Its age is reset when %s.",
                     NAME(survey, replica), NAME(survey, primary),
                     survey_details(survey, replica)->replication.repl_link_up
                         ? "the silent link times out (`repl-timeout`)"
                         : "it has synchronized");
    } else {
        findings_add(findings, CAUSE_ELECTION, DECISIVE, NODES(replica, primary),
                     "%s is marked FAIL. Its replica %s %s.", NAME(survey, primary),
                     NAME(survey, replica),
                     survey_state(survey, replica)->auth_sent ? "is collecting votes"
                                                              : "is about to ask for votes");
    }
}

/* Returns whether one more voter could suspect the primary by chance, and so complete the quorum for FAIL. A voter
 * without its own link to the primary hears only that node's pings, which gossip can make rare (§3.9). */
static bool may_fail_by_chance(const Survey *survey, NodeId primary)
{
    uint32_t suspecting = 0, unlinked = 0;
    for (EACH_NODE(voter, &survey->voters)) {
        if (voter == primary || !survey_is_on_main_side(survey, voter)) continue;
        suspecting += survey_will_suspect(survey, voter, primary);
        unlinked += !matrix_has(&survey->links, voter, primary);
    }
    return suspecting + 1 == survey->quorum && unlinked >= survey->quorum &&
           survey->nodes[primary].first_replica != NODE_NONE;
}

void find_failover_causes(Findings *findings)
{
    const Survey *survey = findings->survey;
    if (survey->witness == NODE_NONE) return;
    bool has_voters = !find_too_few_voters(findings);
    for (EACH_NODE(primary, &survey->voters)) {
        const Member *member = &survey->nodes[primary];
        if (member->successor != NODE_NONE) {
            find_wait(findings, primary);
            findings->is_uncertain |= survey_may_adopt(survey, member->successor);
            if (member->failed_in > 2 * survey_timeout(survey, survey->witness) + SIM_SEC)
                find_undetected(findings, primary);
        }
        if (member->successor != NODE_NONE) continue;
        findings->is_uncertain |= !member->is_lost && may_fail_by_chance(survey, primary);
        if (!member->is_lost) continue;
        involve_shard(findings, primary);
        bool is_detected = has_voters && !find_undetected(findings, primary);
        if (!find_slots_left_behind(findings, primary))
            find_no_replica(findings, primary, has_voters);
        for (EACH_REPLICA(replica, survey, primary))
            find_bars(findings, replica, primary, is_detected);
    }
    if (bitset_count(findings->involved, BITSET_WORDS(NODES_MAX)) > 0) return;
    /* No shard needs a failover. If a primary will still not serve, mark it so that its own faults get the blame. */
    for (EACH_NODE(primary, &survey->voters)) {
        NodeId future_owner = survey_future_owner(survey, primary, SLOTS_EMPTY);
        if (!survey->nodes[future_owner].will_serve &&
            survey->nodes[future_owner].blocked_slot == SLOT_COUNT &&
            survey->assigned == SLOT_COUNT)
            bitset_add(findings->involved, future_owner);
    }
}

/* --- delays after the fault has ended --- */

static bool is_still_marked(const Survey *survey, NodeId primary)
{
    const Member *member = &survey->nodes[primary];
    if (member->is_lost || member->successor != NODE_NONE) return false;
    for (EACH_NODE(observer, &survey->members)) {
        if (matrix_has(&survey->marks, primary, observer) &&
            matrix_has(&survey->links, observer, primary) &&
            survey_belief(survey, observer, primary)->flags & FLAG_FAIL)
            return true;
    }
    return false;
}

/* Returns whether the node's table is out of date in a way that its working links will correct. */
static bool has_outdated_table(const Survey *survey, NodeId node)
{
    const HostState *state = survey_state(survey, node);
    for (uint32_t i = 0; i < state->handshakes.count; i++) {
        if (survey_handshake_partner(survey, node, &state->handshakes.items[i]) != NODE_NONE)
            return true;
    }
    for (EACH_NODE(other, &survey->members)) {
        const Member *truth = &survey->nodes[other];
        if (!matrix_has(&survey->links, node, other) || !truth->has_process) continue;
        const Belief *belief = survey_belief(survey, node, other);
        if (!belief->known || belief->flags & (FLAG_PFAIL | FLAG_FAIL) ||
            belief->slots != truth->slots || belief->primary != truth->primary)
            return true;
    }
    return state->state != STATE_OK && survey->nodes[node].will_serve;
}

void find_delays(Findings *findings)
{
    const Survey *survey = findings->survey;
    Nodes marked = {0}, waiting = {0}, behind = {0};
    for (EACH_NODE(node, &survey->voters)) {
        const Member *member = &survey->nodes[node];
        if (is_still_marked(survey, node)) array_push(NULL, &marked, node);
        ReasonId why = survey_state(survey, node)->observed.reasons[DECISION_STATE].id;
        if (member->will_serve && member->has_process && survey_rejoins_in(survey, node) > 0 &&
            (why == REASON_NONE || why == REASON_STARTING || why == REASON_REJOIN_DELAY))
            array_push(NULL, &waiting, node);
    }
    if (marked.count > 0) {
        findings_add(findings, CAUSE_STILL_MARKED, DECISIVE, &marked,
                     "%s %s again, but a primary stays marked FAIL for two node timeouts.",
                     LIST(survey, &marked), VERB(&marked, "answers", "answer"));
    }
    if (waiting.count > 0) {
        findings_add(
            findings, CAUSE_REJOIN_DELAY, DECISIVE, &waiting,
            "%s %s briefly before serving, as a primary does after a start or a partition.",
            LIST(survey, &waiting), VERB(&waiting, "waits", "wait"));
    }
    bool is_explained = diagnosis_has(findings->out, CAUSE_WRONG_OWNER) ||
                        diagnosis_find_decisive(findings->out, CAUSE_KIND_COUNT);
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        if (!is_explained && member->runs && member->has_process &&
            has_outdated_table(survey, node))
            array_push(NULL, &behind, node);
    }
    if (behind.count > 0) {
        bool is_felt = bitset_count(survey->present.writable, SLOT_WORDS) < SLOT_COUNT &&
                       bitset_count(survey->future.writable, SLOT_WORDS) == SLOT_COUNT;
        findings_add(findings, CAUSE_CONVERGING, is_felt ? DECISIVE : PASSES, &behind,
                     "%s %s not heard of the latest change yet. The next heartbeats bring it.",
                     LIST(survey, &behind), VERB(&behind, "has", "have"));
    }
    array_deinit(NULL, &marked);
    array_deinit(NULL, &waiting);
    array_deinit(NULL, &behind);
}
