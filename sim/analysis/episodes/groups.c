/* groups.c -- This file divides the events of a run into groups of consecutive events, from which episodes are made. */
#include "sim/analysis/episodes/internal.h"

#define MERGE_TIME SIM_SEC

EpisodeKind groups_kind(const Episodes *self, uint32_t group)
{
    return template_verb(groups_opener(self, group)->verb)->kind;
}

bool event_is_superseded(const Episodes *self, const RunEvent *event)
{
    return event->verb == VERB_HEAL && event + 1 < self->events.items + self->events.count &&
           event[1].at.time == event->at.time && event[1].verb >= VERB_CUT &&
           event[1].verb <= VERB_FIREWALL;
}

static SimSpan node_timeout(const Episodes *self)
{
    const TraceState *outline = &self->facts->outline;
    for (uint32_t i = 0; i < outline->hosts.count; i++)
        if (state_in_cluster(&outline->hosts.items[i]))
            return outline->hosts.items[i].node_timeout_ms * SIM_MS;
    return 0;
}

/* Returns whether `event` is in the shard whose rolling restart `opener` began. Each shard gets its own episode. */
static bool continues_roll(const Episodes *self, const RunEvent *opener, const RunEvent *event)
{
    return (opener->verb == VERB_ROLL || opener->verb == VERB_HANDOVER) &&
           self->hosts.items[opener->host].shard == self->hosts.items[event->host].shard;
}

/* Returns whether a failover replaces a node that was promoted in the last group. One sentence could not say both. */
static bool reverses_failover(const Episodes *self, const RunEvent *event)
{
    for (uint32_t i = groups_last(self)->first; i < self->events.count; i++)
        if (self->events.items[i].verb == event->verb && self->events.items[i].host == event->other)
            return true;
    return false;
}

static bool joins_last_group(const Episodes *self, const RunEvent *event)
{
    const RunEvent *opener = groups_opener(self, self->groups.count - 1);
    EpisodeKind last = template_verb(opener->verb)->kind, kind = template_verb(event->verb)->kind;
    SimSpan age = event->at.time - opener->at.time;
    SimSpan gap = event->at.time - self->events.items[self->events.count - 1].at.time;
    uint64_t verbs = groups_last(self)->verbs;
    bool repeats = verbs & VERB_BIT(event->verb), is_soon = age < MERGE_TIME;
    bool restarts =
        event->verb == VERB_RESTART || event->verb == VERB_EMPTY || event->verb == VERB_WIPE;
    if (last == EPISODE_START)
        return event->verb == VERB_CRASH && hosts_has(&self->starts_down, event->host);
    if (last >= EPISODE_SAY || kind >= EPISODE_SAY) return false;
    if (opener->verb == VERB_CAUSE || event->verb == VERB_CAUSE) return false;
    if (opener->verb == VERB_ROLL_BEGIN || event->verb == VERB_ROLL_BEGIN ||
        event->verb == VERB_ROLL_END)
        return false;
    if (age == 0 && kind != EPISODE_MIGRATION) return true;
    /* Keep "restarted empty" in the same group as the restart itself. */
    if (event->verb == VERB_EMPTY && gap <= STATE_DELAY) return true;
    if (event->verb == VERB_ABORT && gap <= STATE_DELAY) return true;
    if (event->verb == VERB_ROLL)
        return (last == EPISODE_FAULT && is_soon) || continues_roll(self, opener, event);
    if (verbs & VERB_BIT(VERB_ROLL) && event->verb == VERB_HANDOVER)
        return continues_roll(self, opener, event);
    if (event->verb == VERB_ACCEPT && last == EPISODE_FAILOVER) return gap <= 2 * STATE_DELAY;
    if (event->verb == VERB_ACCEPT) return repeats ? gap <= MERGE_TIME : age <= 2 * STATE_DELAY;
    if (event->verb == VERB_DEMOTE)
        return last == EPISODE_HEALING || last == EPISODE_FAILOVER ||
               (is_soon && (last != EPISODE_RECOVERY || roles_serves(self, event->other)));
    if (event->verb == VERB_MINORITY && last == EPISODE_DETECTION) return is_soon || repeats;
    if (kind == EPISODE_DETECTION && opener->verb == VERB_MINORITY && is_soon) return true;
    if (event->verb == VERB_NOREPLICAS && last == EPISODE_FAILOVER && is_soon) return true;
    if (event->verb == VERB_NOREPLICAS && last == EPISODE_FAULT && age <= STATE_DELAY) return true;
    if (event->verb == VERB_ERROR && opener->verb == VERB_FIX) return is_soon;
    if (event->verb == VERB_MIGRATE) return repeats && self->migrating.count > 1;
    if (event->verb == VERB_MIGRATED) return is_soon || (repeats && gap < MERGE_TIME);
    switch (kind) {
    case EPISODE_FAULT: return is_soon && (last == EPISODE_FAULT || opener->verb == VERB_PAUSE);
    case EPISODE_DETECTION: return last == EPISODE_DETECTION || repeats || event->verb == VERB_MARK;
    case EPISODE_OUTAGE:
        return repeats &&
               (gap <= FLAP_TIME || !(verbs & (VERB_BIT(VERB_RESUME) | VERB_BIT(VERB_ACCEPT))));
    case EPISODE_FAILOVER:
        return (repeats || last == EPISODE_FAILOVER) && gap <= node_timeout(self) &&
               !reverses_failover(self, event);
    case EPISODE_HANDOVER: return repeats && is_soon;
    case EPISODE_RECOVERY:
        if (repeats) return gap <= FLAP_TIME;
        if (event->verb == VERB_RESUME && last == EPISODE_OUTAGE) return is_soon;
        return is_soon &&
               (last == EPISODE_HEALING || last == EPISODE_RECOVERY || last == EPISODE_LOSS);
    case EPISODE_JOIN:
        return last == EPISODE_JOIN && (repeats || is_soon || verbs == VERB_BIT(VERB_NEW));
    case EPISODE_HEALING:
        return is_soon && (last == EPISODE_HEALING || (last == EPISODE_FAULT && restarts));
    case EPISODE_LOSS:
        return (repeats && gap <= FLAP_TIME) || (gap == 0 && opener->verb == VERB_PAUSE) ||
               (is_soon && (last == EPISODE_FAULT || last == EPISODE_LOSS));
    case EPISODE_START:
    case EPISODE_MIGRATION:
    case EPISODE_SAY:
    case EPISODE_QUESTION:
    case EPISODE_END: break;
    }
    return false;
}

RunEvent *groups_add(Episodes *self, Verb verb, HostId host, HostId other, uint64_t number)
{
    static const Sentence rules[VERB_COUNT] = {[VERB_SUSPECT] = SENTENCE_RULE_SUSPECT,
                                               [VERB_TAKEOVER] = SENTENCE_RULE_TAKEOVER,
                                               [VERB_FORCE] = SENTENCE_RULE_FORCE,
                                               [VERB_HANDOVER] = SENTENCE_RULE_HANDOVER,
                                               [VERB_JOIN] = SENTENCE_RULE_JOIN};
    RunEvent event = {self->now, verb, host, other, number, .rule = rules[verb]};
    EpisodeKind kind = template_verb(verb)->kind;
    if (self->groups.count == 0 || !joins_last_group(self, &event)) {
        EventGroup group = {self->events.count, harm_reported(self), .instant = self->instant};
        array_push(NULL, &self->groups, group);
    }
    groups_last(self)->verbs |= VERB_BIT(verb);
    array_push(NULL, &self->events, event);
    if (verb != VERB_CAUSE) harm_note_change(self, kind == EPISODE_FAULT);
    return &self->events.items[self->events.count - 1];
}

const RunEvent *groups_event_at(const Episodes *self, uint64_t seq)
{
    uint32_t at;
    array_search(at, 0, self->events.count, self->events.items[at].at.seq < seq);
    return at < self->events.count && self->events.items[at].at.seq == seq ? &self->events.items[at]
                                                                           : NULL;
}

uint32_t groups_find(const Episodes *self, Moment moment)
{
    uint32_t at;
    array_search(at, 1, self->groups.count, !moment_is_after(groups_opener(self, at)->at, moment));
    return at - 1;
}

bool groups_fault_precedes_run(const Episodes *self, const Fault *fault)
{
    return fault->kind == FAULT_EXIT && hosts_has(&self->starts_down, fault->host) &&
           groups_find(self, (Moment){fault->seq, fault->from}) == 0;
}

IndexRange groups_events(const Episodes *self, IndexRange groups, Moment until)
{
    IndexRange events = {self->groups.items[groups.first].first, self->events.count};
    if (groups.end < self->groups.count) events.end = self->groups.items[groups.end].first;
    while (events.end > events.first + 1 &&
           moment_is_after(self->events.items[events.end - 1].at, until))
        events.end--;
    return events;
}
