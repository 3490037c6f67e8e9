/* reason_text.c -- the third line of a caption: the rule of the protocol that explains the other two.
 *
 * The first function of `reasons` that applies gives the line. */
#include "sim/analysis/episodes/effect.h"

#include "sim/analysis/facts/sides.h"
#include "sim/base/text/count.h"
#include "sim/config/rule.h"

#define COMPARED_OWNERS 16U           /* suspected primaries to compare; hundreds are too slow */
#define LATE_RECOVERY   (5 * SIM_SEC) /* the longest rejoin delay (protocol.md §5.7) */

/* Returns whether the run has switched this protocol rule off, for the cluster or for any node. */
static bool is_disabled(const ClientEffect *self, Rule rule)
{
    const Episodes *episodes = self->episodes;
    HostBits seen = {{0}};
    Rules initial;
    for (uint32_t i = array_until(&episodes->rule_changes, self->state->seq); i-- > 0;) {
        const RuleChange *change = &episodes->rule_changes.items[i];
        if (change->host >= HOSTS_MAX) return !rule_on(&change->rules, rule);
        if (!bitset_has(seen.words, change->host) && !rule_on(&change->rules, rule)) return true;
        bitset_add(seen.words, change->host);
    }
    return rules_of_text(trace_header(episodes->trace)->profile, &initial, NULL) &&
           !rule_on(&initial, rule);
}

static bool sentence_applies(const ClientEffect *self, Sentence sentence)
{
    if (sentence == SENTENCE_JUST_STARTED || sentence == SENTENCE_KEEPS_SLOTS)
        return !is_disabled(self, RULE_WRITABLE_DELAY);
    if (sentence == SENTENCE_REJOINING || sentence == SENTENCE_QUORUM_RESTORED)
        return !is_disabled(self, RULE_REJOIN_DELAY);
    return true;
}

static bool verb_reason_applies(const ClientEffect *self, Verb verb)
{
    if (verb == VERB_PROMOTE) return !is_disabled(self, RULE_WINNER_EPOCH);
    return verb != VERB_JOIN || !is_disabled(self, RULE_GOSSIP_SECTION);
}

bool reason_say(const ClientEffect *self, Sentence sentence, Clause clause)
{
    if (!sentence_applies(self, sentence)) return false;
    clause.seq = self->state->seq;
    clause.names_max = 3;
    template_say(self->episodes, sentence, &clause, &self->out->reason);
    return true;
}

Clause reason_quorum(const ClientEffect *self)
{
    HostId observer = effect_observer(self, HOST_NONE);
    if (observer == HOST_NONE) return (Clause){0};
    const HostState *host = &self->state->hosts.items[observer];
    return (Clause){
        .n = sides_quorum(host->size), .m = host->size, .t = host->node_timeout_ms * SIM_MS};
}

/* Returns the fault that the episode's first event starts or ends. That event must be about a fault. */
static const Fault *fault_of(const ClientEffect *self)
{
    return &self->episodes->facts->faults.all.items[self->opener->number];
}

static bool of_start(const ClientEffect *self)
{
    if (self->group != 0) return false;
    Clause quorum = reason_quorum(self);
    return quorum.m > 1 && reason_say(self, SENTENCE_PREMISES, quorum);
}

static bool of_empty_restart(const ClientEffect *self)
{
    Clause owners = {0};
    for (const RunEvent *event = self->opener; event <= self->last; event++)
        if (event->verb == VERB_EMPTY && service_claim(self->state, event->host) != SLOTS_EMPTY)
            bitset_add(owners.who.words, event->host);
    if (effect_event(self, VERB_ERASE)) return reason_say(self, SENTENCE_COPIES_EMPTY, (Clause){0});
    if (hosts_count(&owners.who) > 0 && reason_say(self, SENTENCE_KEEPS_SLOTS, owners)) return true;
    return self->emptied && reason_say(self, SENTENCE_LAST_COPY,
                                       (Clause){.who = hosts_one(self->emptied->replica),
                                                .other = hosts_one(self->emptied->host),
                                                .n = self->emptied->replica_keys});
}

static bool of_unsynced_winner(const ClientEffect *self)
{
    Sample last = samples_at(&self->episodes->unsynced, self->state->seq);
    return last.seq > 0 && last.seq >= self->opener->at.seq &&
           reason_say(
               self, SENTENCE_UNSYNCED,
               (Clause){.who = hosts_one(last.host), .other = hosts_one((HostId)last.value)});
}

/* Names the nodes that had the data of `writer` when the episode began, and have since lost it by synchronizing. */
static bool say_overwritten(const ClientEffect *self, HostId writer)
{
    const DataSources *sources = &self->episodes->facts->sources;
    uint64_t before = self->episodes->groups.items[self->group].instant;
    uint32_t end = array_until(sources, self->state->seq);
    Clause clause = {0};
    for (uint32_t i = array_until(sources, before); i < end; i++) {
        const DataSource *now = &sources->items[i];
        if (now->is_lost || now->source == writer || now->source == now->host ||
            now->source == HOST_NONE || holders_source(sources, now->host, before) != writer)
            continue;
        bitset_add(clause.who.words, now->host);
        bitset_add(clause.other.words, now->source);
    }
    return hosts_count(&clause.who) > 0 && reason_say(self, SENTENCE_OVERWRITTEN, clause);
}

static bool of_fsync(const ClientEffect *self)
{
    for (const RunEvent *event = self->opener; event <= self->last; event++)
        if (event->verb == VERB_DISCARD && !event->awaited_fsync) return false;
    return effect_event(self, VERB_DISCARD) && reason_say(self, SENTENCE_EVERYSEC, (Clause){0});
}

static bool of_loss(const ClientEffect *self)
{
    const RunEvent *discard = effect_event(self, VERB_DISCARD);
    /* Do not explain lost writes again if the previous episode has: a late reply may have added to their number. */
    if (discard && effect_event(self, VERB_SERVED) &&
        groups_kind(self->episodes, self->group - 1) == EPISODE_LOSS)
        return false;
    if (discard && discard->other == HOST_NONE &&
        (effect_event(self, VERB_CRASH) || effect_event(self, VERB_POWER)))
        return reason_say(self, SENTENCE_ONLY_MEMORY, (Clause){0});
    if (discard && discard == self->opener && discard->other == HOST_NONE &&
        say_overwritten(self, discard->host))
        return true;
    return discard &&
           reason_say(self, discard->other == HOST_NONE ? SENTENCE_NO_COPY : SENTENCE_NO_MERGE,
                      (Clause){0});
}

static bool reaches_replica(const TraceState *state, HostId primary)
{
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (state_runs_node(&state->hosts.items[i]) &&
            state_host_of(state, state_own_entry(state, (HostId)i)->primary) == primary &&
            state_reachable(state, primary, (HostId)i))
            return true;
    return false;
}

static bool of_unsent_writes(const ClientEffect *self)
{
    if (self->opener->verb != VERB_CRASH || self->state->rules.count == 0) return false;
    HostId host = self->opener->host;
    const HostState *process = &self->state->hosts.items[host];
    return process->status == PROCESS_DEAD && process->observed.at_risk > 0 &&
           hosts_count(&self->outdated) == 0 &&
           !(process->observed.condition & CONDITION_DATA_ON_DISK) &&
           !reaches_replica(self->state, host) &&
           reason_say(self, SENTENCE_RETRANSMITS, (Clause){.who = hosts_one(host)});
}

/* Explains writes that could still be lost in the previous episode, and have since survived. */
static bool of_survival(const ClientEffect *self)
{
    const RunFacts *facts = self->episodes->facts;
    const TraceState *state = self->state;
    HostBits survivors = {{0}}, stopped = {{0}}, running = {{0}};
    Stretch window = {clock_since(self->opener->at.time, SHOWN_LEAD), self->time};
    uint8_t roles[HOSTS_MAX];
    discards_find_survivors(&facts->discards, window, survivors.words);
    if (hosts_count(&survivors) == 0 || hosts_count(&self->risky) > 0) return false;
    roles_at(self->episodes, state->seq, roles);
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        if (host->observed.at_risk > 0) return false;
        /* Skip a primary that restarted empty: its writes did not survive through a replica's catching up. */
        if (bitset_has(survivors.words, i) && roles[i] == HOST_OWNER &&
            reaches_replica(state, (HostId)i) &&
            !empty_restarts_last(&facts->empty_restarts, (HostId)i, state->seq))
            bitset_add(state_runs_node(host) ? running.words : stopped.words, i);
    }
    if (hosts_count(&stopped) > 0)
        return reason_say(self, SENTENCE_DELIVERED, (Clause){.who = stopped});
    if (hosts_count(&running) == 0) return false;
    /* If the whole cluster is still down, the reason for that takes precedence. */
    return (unserved_slots(&self->worst) == SLOT_COUNT && reason_of_outage(self)) ||
           reason_say(self, SENTENCE_CATCHES_UP, (Clause){.who = running});
}

static uint32_t count_suspicions(const TraceState *state, NodeId node)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++)
        count += state_belief(state, (HostId)i, node)->flags & (FLAG_PFAIL | FLAG_FAIL) &&
                 service_claim(state, (HostId)i) != SLOTS_EMPTY;
    return count;
}

/* Says how many primaries suspect a node that is not marked FAIL yet. Of several, it picks the owner of slots with the
 * most suspicions. */
static bool say_suspicions(const ClientEffect *self)
{
    const TraceState *state = self->state;
    HostId observer = effect_observer(self, HOST_NONE), subject = HOST_NONE;
    uint32_t count = 0, owners = 0;
    for (const RunEvent *event = self->opener;
         event <= self->last && observer != HOST_NONE && owners < COMPARED_OWNERS; event++) {
        NodeId node =
            event->verb == VERB_SUSPECT ? state->hosts.items[event->host].node : NODE_NONE;
        if (node >= state->nodes.count || state_belief(state, observer, node)->flags & FLAG_FAIL)
            continue;
        if (!sides_is_voter(state_belief(state, observer, node))) {
            if (owners == 0) subject = event->host;
            continue;
        }
        uint32_t found = count_suspicions(state, node);
        if (owners++ > 0 && found <= count) continue;
        subject = event->host;
        count = found;
    }
    if (subject == HOST_NONE) return false;
    count = count_suspicions(state, state->hosts.items[subject].node);
    CountText counted = count_text(count);
    Clause clause = reason_quorum(self);
    clause.who = hosts_one(subject);
    clause.text = counted.chars;
    self->out->reason_has_count = true;
    if (count >= clause.n) return reason_say(self, SENTENCE_AWAITS_GOSSIP, clause);
    if (count > 0 && bitset_has(self->majority.words, subject))
        return reason_say(self, SENTENCE_LACKS_QUORUM, clause);
    return reason_say(self, count > 0 ? SENTENCE_NEEDS_QUORUM : SENTENCE_NO_REPORTS, clause);
}

static bool of_detection(const ClientEffect *self)
{
    if (hosts_count(&self->majority) == 0) return false;
    if (self->opener->verb == VERB_COVERAGE)
        return reason_say(self,
                          unserved_slots(&self->worst) < SLOT_COUNT ? SENTENCE_FAIL_SPREADS
                                                                    : SENTENCE_FULL_COVERAGE,
                          (Clause){0});
    const RunEvent *minority = effect_event(self, VERB_MINORITY);
    if (minority && minority->other == HOST_NONE)
        return reason_say(self, SENTENCE_STOPS_ITSELF, (Clause){0});
    return self->last->verb == VERB_SUSPECT && say_suspicions(self);
}

static bool of_takeover(const ClientEffect *self)
{
    const RunEvent *takeover = effect_event(self, VERB_TAKEOVER),
                   *election = effect_event(self, VERB_PROMOTE);
    if (takeover && !election) return reason_of_outage(self);
    return takeover && takeover->number == 0 && election > takeover &&
           reason_say(self, SENTENCE_QUORUM_RESTORED, reason_quorum(self));
}

/* Explains the FAIL of a primary that ran all along: suspicions from a partition reached a quorum once it healed. */
static bool of_pooled_suspicions(const ClientEffect *self)
{
    const Failovers *failovers = &self->episodes->facts->failovers;
    bool elects = self->opener->verb == VERB_PROMOTE;
    HostId marked = elects ? self->opener->other : self->opener->host;
    if ((!elects && self->opener->verb != VERB_COVERAGE) || marked == HOST_NONE) return false;
    bool is_behind = elects && bitset_has(self->outdated.words, marked) &&
                     groups_opener(self->episodes, self->group - 1)->verb == VERB_COVERAGE;
    const RunEvent *heal = self->opener - 1;
    while (heal > self->episodes->events.items && heal->verb != VERB_HEAL &&
           heal->verb != VERB_PROMOTE)
        heal--;
    const HostState *old = &self->state->hosts.items[marked];
    for (uint32_t i = 0; i < failovers->failures.count && heal->verb == VERB_HEAL; i++) {
        const NodeFailure *failure = &failovers->failures.items[i];
        if (failure->host == marked && state_runs_node(old) && old->since < failure->suspect &&
            failure->suspect < heal->at.time && failure->failed >= heal->at.time &&
            failure->failed <= self->opener->at.time && self->state->rules.count == 0)
            return reason_say(self, is_behind ? SENTENCE_WINNER_BEHIND : SENTENCE_POOLED,
                              (Clause){.who = self->outdated});
    }
    return false;
}

/* Explains that the election winner lacks the writes that were lost when the replaced primary went down. */
static bool of_stale_winner(const ClientEffect *self)
{
    if (self->opener->verb != VERB_PROMOTE) return false;
    /* If the cluster is still down, the reason for that takes precedence. */
    for (uint32_t i = 0; i < self->worst.ranges.count; i++)
        if (self->worst.ranges.items[i].result == RESULT_CLUSTERDOWN) return false;
    Clause clause = {.who = hosts_one(self->opener->host)};
    for (const RunEvent *event = self->opener - 1; event > self->episodes->events.items; event--) {
        if (event->host == self->opener->host && event->verb != VERB_SUSPECT) return false;
        if (event->host != self->opener->other) continue;
        if (event->verb == VERB_DISCARD) clause.n += event->number;
        if (event->verb == VERB_CRASH || event->verb == VERB_POWER)
            return clause.n > 0 && reason_say(self, SENTENCE_STALE_WINNER, clause);
    }
    return false;
}

static bool of_risk(const ClientEffect *self)
{
    return hosts_count(&self->risky) > 0 &&
           reason_say(self, self->is_replaced ? SENTENCE_SPLIT_BRAIN : SENTENCE_ASYNCHRONOUS,
                      (Clause){.who = self->risky});
}

static bool of_thaw(const ClientEffect *self)
{
    Sample thaw = samples_at(&self->episodes->thaws, self->state->seq);
    if (!effect_event(self, VERB_THAW) || !bitset_has(self->outdated.words, thaw.host))
        return false;
    uint64_t at_risk = self->state->hosts.items[thaw.host].observed.at_risk;
    return at_risk > thaw.value && effect_event(self, VERB_DEMOTE) &&
           reason_say(self, SENTENCE_WOKE_AS_OWNER,
                      (Clause){.who = hosts_one(thaw.host), .n = at_risk - thaw.value});
}

static bool of_outdated_copy(const ClientEffect *self)
{
    bool are_writers = hosts_equal(&self->holders, &self->outdated);
    return hosts_count(&self->outdated) > 0 &&
           groups_kind(self->episodes, self->group) != EPISODE_FAILOVER &&
           self->opener->verb != VERB_ADOPT &&
           reason_say(self, SENTENCE_ONLY_COPY,
                      (Clause){.who = self->holders,
                               .other = self->outdated,
                               .noun = are_writers ? template_text(SENTENCE_FORMER) : NULL});
}

/* Explains a fault that no client notices, or not yet. */
static bool of_harmless_fault(const ClientEffect *self)
{
    Clause minority = reason_quorum(self), unreplicated = {0};
    if (groups_kind(self->episodes, self->group) != EPISODE_FAULT || self->out->is_harmful)
        return false;
    for (uint32_t i = 0; i < self->state->hosts.count; i++) {
        if (service_claim(self->state, (HostId)i) == SLOTS_EMPTY) continue;
        if (!bitset_has(self->majority.words, i)) {
            if (observed_result(&self->state->hosts.items[i], ACCESS_WRITE) != RESULT_SERVED)
                return false;
            bitset_add(minority.who.words, i);
        }
        if (self->state->hosts.items[i].observed.at_risk > 0) bitset_add(unreplicated.who.words, i);
        unreplicated.n += self->state->hosts.items[i].observed.at_risk;
    }
    if (hosts_count(&minority.who) > 0) return reason_say(self, SENTENCE_NOTICES_LATER, minority);
    self->out->reason_has_count = unreplicated.n > 0;
    if (unreplicated.n > 0) return reason_say(self, SENTENCE_NO_WAIT, unreplicated);
    if (self->opener->verb == VERB_FIREWALL)
        return fault_of(self)->rule->port == PORT_BUS && self->state->rules.count == 1 &&
               reason_say(self, SENTENCE_OWN_LINKS, minority);
    return self->opener->verb != VERB_INTERRUPT && self->opener->verb != VERB_ERROR &&
           self->opener->verb != VERB_DEGRADE && self->opener->verb != VERB_SLOW &&
           reason_say(self, SENTENCE_QUORUM_INTACT, minority);
}

static bool has_candidacy(const Episodes *episodes, HostId host, SimTime from, SimTime until)
{
    for (uint32_t i = 0; i < episodes->candidacies.count; i++) {
        const Candidacy *candidacy = &episodes->candidacies.items[i];
        if (candidacy->host == host && candidacy->time >= from && candidacy->time <= until)
            return true;
    }
    return false;
}

/* Explains that the replica with the most data asks for votes first, if the winner had a rival: another replica of its
 * primary that has scheduled an election since the previous episode began (protocol.md §6.4). */
static bool of_rivals(const ClientEffect *self)
{
    const RunEvent *won = self->opener;
    if (won->verb != VERB_PROMOTE || is_disabled(self, RULE_RANK_DELAY)) return false;
    SimTime since = groups_opener(self->episodes, self->group - 1)->at.time;
    for (uint32_t i = 0; i < self->episodes->candidacies.count; i++) {
        const Candidacy *rival = &self->episodes->candidacies.items[i];
        if (rival->primary == won->other && rival->host != won->host && rival->time >= since &&
            rival->time < won->at.time)
            return reason_say(self, SENTENCE_BY_RANK, reason_quorum(self));
    }
    return false;
}

/* Says how long failure detection and the election took. If the winner began its election late, reports that delay. */
static bool say_phases(const ClientEffect *self, const NodeFailure *failure)
{
    Sentence sentence = failure->replaced - failure->down > self->opener->number
                            ? SENTENCE_PHASES_LONGER
                            : SENTENCE_PHASES;
    SimTime until = failure->replaced;
    bool has_waited = has_candidacy(self->episodes, failure->successor, 0, failure->down) &&
                      !has_candidacy(self->episodes, failure->successor, failure->down, until);
    if (until < failure->failed + STATE_DELAY)
        sentence = has_waited ? SENTENCE_PHASES_REUSED : SENTENCE_PHASES_PROMPT;
    for (uint32_t i = 0; i < self->episodes->candidacies.count; i++) {
        const Candidacy *candidacy = &self->episodes->candidacies.items[i];
        if (candidacy->host != failure->successor || candidacy->time < failure->failed) continue;
        if (candidacy->time > failure->failed + SIM_SEC && candidacy->time <= until) {
            sentence = candidacy->why_late;
            until = candidacy->time;
        }
        break;
    }
    return reason_say(self, sentence,
                      (Clause){.who = hosts_one(failure->host),
                               .other = hosts_one(failure->successor),
                               .t = failure->failed - failure->down,
                               .text = impact_seconds(until - failure->failed).chars});
}

/* Returns whether the node failed because a long command blocked it. That is not recorded as a fault, so failure->down
 * (when the fault began) cannot be trusted then. */
static bool was_blocked(const ClientEffect *self, const NodeFailure *failure)
{
    for (const RunEvent *event = self->opener;
         event > self->episodes->events.items && event->at.time > failure->down; event--)
        if (event->verb == VERB_BLOCK && event->host == failure->host) return true;
    return false;
}

/* Explains what a client's outage had to wait for: a failover, an operator, or primaries that regained the majority.
 * The `number` of a VERB_MINORITY event is the count of nodes that reach a majority. */
static bool of_recovery(const ClientEffect *self)
{
    const Failovers *failovers = &self->episodes->facts->failovers;
    if (self->opener->verb != VERB_SERVED || (hosts_count(&self->risky) > 0 && self->is_replaced))
        return false;
    SimTime end = self->opener->at.time, begin = clock_since(end, self->opener->number);
    SimTime repaired = 0;
    for (const RunEvent *event = self->opener;
         event > self->episodes->events.items && event->at.time >= begin; event--) {
        bool repairs =
            event->verb == VERB_TAKEOVER ||
            (template_verb(event->verb)->kind == EPISODE_HEALING && event->verb != VERB_DEMOTE);
        if (repairs && repaired == 0) repaired = event->at.time;
        if (event->verb == VERB_MINORITY && event->number == 0)
            return end < repaired + 2 * LATE_RECOVERY &&
                   reason_say(self, SENTENCE_REJOINING, (Clause){0});
    }
    const Promotion *last = failovers_last(failovers, self->opener->at.seq, HOST_NONE);
    if (!last || last->time <= begin ||
        groups_kind(self->episodes, self->group - 1) != EPISODE_FAILOVER)
        return false;
    if (groups_opener(self->episodes, self->group - 1)->verb != VERB_PROMOTE)
        return reason_say(self, SENTENCE_BY_OPERATOR, (Clause){0});
    for (uint32_t i = 0; i < failovers->failures.count && last->kind == FAILOVER_AUTOMATIC; i++) {
        const NodeFailure *failure = &failovers->failures.items[i];
        if (failure->failed > failure->down && failure->replaced > failure->failed &&
            failure->replaced == last->time)
            return !was_blocked(self, failure) && say_phases(self, failure);
    }
    return false;
}

/* Explains a client that is served again only long after the last repair or failover, when the nodes were long
 * ready. */
static bool of_late_recovery(const ClientEffect *self)
{
    const RunEvent *served = effect_event(self, VERB_SERVED);
    if (served &&
        served->at.time < samples_at(&self->episodes->resumptions, served->at.seq).value + SIM_SEC)
        return false;
    for (const RunEvent *event = served; event && event > self->episodes->events.items; event--) {
        EpisodeKind kind = template_verb(event->verb)->kind;
        SimSpan age = served->at.time - event->at.time;
        if (kind == EPISODE_HEALING || kind == EPISODE_FAILOVER)
            return age > LATE_RECOVERY && age < served->number &&
                   reason_say(self, SENTENCE_BACKS_OFF, (Clause){0});
        if (event->verb != VERB_SERVED && kind != EPISODE_LOSS && kind != EPISODE_SAY) break;
    }
    return false;
}

static bool of_short_fault(const ClientEffect *self)
{
    const Promotion *last =
        failovers_last(&self->episodes->facts->failovers, self->state->seq, HOST_NONE);
    return (self->opener->verb == VERB_HEAL || self->opener->verb == VERB_THAW) &&
           !self->out->is_harmful && (!last || last->seq < fault_of(self)->seq) &&
           !effect_event(self, VERB_DEMOTE) && reason_say(self, SENTENCE_NO_FAILOVER, (Clause){0});
}

static bool of_verb(const ClientEffect *self)
{
    static const struct {
        Verb verb;
        const char *text;
    } rows[] = {
#define REASON(NAME, text) {VERB_##NAME, text},
#include "sim/analysis/episodes/sentences.def"
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (!effect_event(self, rows[i].verb) || !verb_reason_applies(self, rows[i].verb)) continue;
        Clause quorum = reason_quorum(self);
        template_sentence(self->episodes, rows[i].text, &quorum, &self->out->reason);
        return true;
    }
    return false;
}

static bool of_force(const ClientEffect *self)
{
    return self->opener->verb == VERB_FORCE && of_verb(self);
}

void reason_text(const ClientEffect *self)
{
    static bool (*const reasons[])(const ClientEffect *) = {of_start,
                                                            of_empty_restart,
                                                            of_unsynced_winner,
                                                            of_fsync,
                                                            reason_of_stranded,
                                                            of_loss,
                                                            of_survival,
                                                            of_takeover,
                                                            of_pooled_suspicions,
                                                            of_detection,
                                                            of_stale_winner,
                                                            of_recovery,
                                                            of_unsent_writes,
                                                            of_risk,
                                                            reason_of_blocked_source,
                                                            reason_of_waiting_operation,
                                                            reason_of_interruption,
                                                            reason_of_stalled_migration,
                                                            of_force,
                                                            of_thaw,
                                                            reason_of_outage,
                                                            of_outdated_copy,
                                                            of_harmless_fault,
                                                            of_short_fault,
                                                            reason_of_operation,
                                                            reason_of_migration,
                                                            of_rivals,
                                                            of_verb,
                                                            reason_of_slowness,
                                                            of_late_recovery};
    if (groups_kind(self->episodes, self->group) == EPISODE_SAY) return;
    for (size_t i = 0; i < ARRAY_LENGTH(reasons) && !reasons[i](self); i++) continue;
}
