/* effect_text.c -- This file selects the second sentence of a caption, and adds the share of unserved slots to the
 * first if that has changed. */
#include "sim/analysis/episodes/caption.h"

#include "sim/base/bitset_compare.h"

/* After this time, an event gives way to an obstacle that it has not caused. */
#define RECENT_TIME (3 * SIM_SEC)

/* Rounds a share that is not 0. Only the whole is 100%. */
static uint64_t percent_of(uint64_t slots)
{
    uint64_t percent = (100 * slots + SLOT_COUNT / 2) / SLOT_COUNT;
    return percent - (percent == 100 && slots < SLOT_COUNT);
}

/* Does the first sentence call a client served again, although some slots still fail for it? */
static bool limits_recovery(const Captioning *self, const Harm *harm)
{
    bool is_named =
        hosts_count(&harm->hosts) == 0 ||
        bitset_intersects(harm->hosts.words, self->out->named.words, BITSET_WORDS_HOSTS);
    return self->verbs & VERB_BIT(VERB_SERVED) && harm->slots > 0 && is_named &&
           harm_has_same_share(captioning_before(self), harm);
}

static void say_share(const Captioning *self, const Harm *harm, Text *out)
{
    Text whose = {0};
    Clause clause = {.who = harm->hosts, .n = harm->slots, .k = percent_of(harm->slots)};
    if (harm->share == SENTENCE_UNSERVED_LEAST) clause.k = percent_of(harm->unreadable);
    if (harm->share == SENTENCE_REFUSED_LEAST) clause.n = harm->unreadable;
    if (harm->slots > 0 && hosts_count(&harm->hosts) > 0)
        clause_fill(&clause, template_text(SENTENCE_FOR_CLIENTS), self->state, self->roles, &whose);
    clause.text = text_chars(&whose);
    if (harm->slots < captioning_before(self)->slots || limits_recovery(self, harm))
        template_join(self->episodes, self->at.seq, ", but ", template_text(harm->share), &clause,
                      out);
    else captioning_join(self, harm->share, clause, out);
    text_deinit(&whose);
}

static bool say_cause(const Captioning *self, const RecordedCause *cause, Text *out)
{
    if (cause->form == RECORDED_NONE) return false;
    self->out->cause = *cause;
    self->out->is_risk = !*obstacle_reason(cause->form);
    Clause clause = cause->data;
    /* The number of shards that cannot recover does not grow while their failure is detected. */
    clause.omits_counts = self->omits_counts && cause->form != RECORDED_NO_REPLICA &&
                          cause->form != RECORDED_REPLICA_AWAY;
    clause_append(&clause, recorded_template(cause->form), self->state, self->roles, out);
    return true;
}

/* Every client has an old slot map just after a failover. That is too short to be read while the run plays. */
static bool is_passing(const Captioning *self, const Harm *harm)
{
    if (harm->obstacle.form != RECORDED_STALE_MAP) return false;
    while (harm[-1].obstacle.form == RECORDED_STALE_MAP) harm--;
    return self->at.time < harm->since + CONFIRM_TIME;
}

/* Returns the harm without an obstacle that has ended since it was assessed, as far as the caption's state shows. */
static Harm confirmed(const Captioning *self, const Harm *assessed)
{
    Harm harm = *assessed;
    if (!self->is_present) return harm;
    harm.obstacle = obstacle_confirm(assessed, self->state);
    if (is_passing(self, assessed)) harm.obstacle.form = RECORDED_NONE;
    return harm;
}

void effect_text_change(const Captioning *self, const Harm *assessed)
{
    Text *out = &self->out->event;
    const Harm *last = self->is_present ? harm_at(self->episodes, self->at) : assessed;
    Harm present = confirmed(self, last);
    const Harm *harm = &present;
    bool has_share = harm->share != SENTENCE_NONE;
    hosts_add_all(&self->out->named, harm->obstacle.data.who.words);
    hosts_add_all(&self->out->named, harm->obstacle.data.other.words);
    if (has_share &&
        (!harm_has_same_share(captioning_before(self), harm) || harm_is_unexplained(harm)))
        say_share(self, harm, out);
    else if (!say_cause(self, &harm->obstacle, out))
        captioning_say(self, SENTENCE_STILL_AFFECTED, (Clause){0}, out);
}

/* Does the first sentence already say this? */
static bool is_stated(const Captioning *self, const RecordedCause *cause)
{
    static const uint64_t verbs[RECORDED_COUNT] = {
        [RECORDED_FAILED_OWNER] = VERB_BIT(VERB_COVERAGE),
        [RECORDED_MINORITY] = VERB_BIT(VERB_MINORITY),
        [RECORDED_OOM] = VERB_BIT(VERB_OOM),
        [RECORDED_MISCONF] = VERB_BIT(VERB_MISCONF),
        [RECORDED_NOREPLICAS] = VERB_BIT(VERB_NOREPLICAS),
        [RECORDED_PAUSED] = VERB_BIT(VERB_PAUSE),
        [RECORDED_UNREACHED] = VERB_BIT(VERB_CUT),
        [RECORDED_SILENT] = VERB_BIT(VERB_CRASH) | VERB_BIT(VERB_POWER) | VERB_BIT(VERB_FREEZE)};
    return self->verbs & verbs[cause->form] || cause->form == self->out->cause.form;
}

/* Returns whether no earlier episode has had this obstacle. */
static bool is_first_time(const Captioning *self, CauseForm form)
{
    const Episodes *episodes = self->episodes;
    for (uint32_t i = 0; i <= self->groups.first; i++)
        if (episodes->harms.items[episodes->groups.items[i].before].obstacle.form == form)
            return false;
    return true;
}

/* Returns whether a cause is about the hosts that the first sentence names. One that names none is about all. */
static bool names_party(const Captioning *self, const RecordedCause *cause)
{
    const HostBits *named = &self->out->named;
    return hosts_count(named) == 0 ||
           bitset_intersects(cause->data.who.words, named->words, BITSET_WORDS_HOSTS) ||
           bitset_intersects(cause->data.other.words, named->words, BITSET_WORDS_HOSTS);
}

/* Returns whether the episode is about another fault than the obstacle. An obstacle that names no host belongs to the
 * faults that it is blamed on. */
static bool is_unrelated(const Captioning *self, const Harm *harm)
{
    const Episodes *episodes = self->episodes;
    EpisodeKind kind = groups_kind(episodes, self->groups.first);
    if (hosts_count(&harm->obstacle.data.who) > 0)
        return (kind == EPISODE_FAULT || kind == EPISODE_DETECTION || kind == EPISODE_HEALING ||
                kind == EPISODE_JOIN) &&
               !names_party(self, &harm->obstacle);
    for (uint32_t i = 0; i < harm->blame.count; i++) {
        const Fault *fault = &episodes->facts->faults.all.items[harm->blame.faults[i]];
        if (fault->seq >= episodes->events.items[self->events.first].at.seq) return false;
    }
    return kind == EPISODE_FAULT && harm->blame.count > 0;
}

/* An election is too short to be assessed, so it is read from the state. Once one is won, the caption is about that. */
static bool say_election(const Captioning *self)
{
    EpisodeKind kind = groups_kind(self->episodes, self->groups.first);
    if (!self->is_present || (kind != EPISODE_DETECTION && kind != EPISODE_OUTAGE)) return false;
    Clause clause = obstacle_find_candidates(harm_at(self->episodes, self->at), self->state);
    self->out->candidates = clause.who;
    /* The candidates of several shards come and go too quickly to be named. */
    Sentence sentence = hosts_count(&self->out->named) > 1 ? SENTENCE_ELECTIONS : SENTENCE_ELECTING;
    return hosts_count(&clause.who) > 0 &&
           captioning_say(self, sentence, clause, &self->out->effect);
}

/* What is new goes before what still holds, and within each, failing requests go before data at risk. */
static void say_second(const Captioning *self, const Harm *harm)
{
    const Harm *before = captioning_before(self);
    const RunEvent *loss = event_text_loss(self->episodes, self->events);
    const RecordedCause *obstacle = &harm->obstacle, *risk = &harm->risk;
    Text *out = &self->out->effect;
    EpisodeKind kind = groups_kind(self->episodes, self->groups.first);
    bool is_fault = kind == EPISODE_FAULT;
    bool is_drawn = self->out->has_picture && obstacle->form == RECORDED_UNREACHED;
    bool has_obstacle = !harm_is_routine(obstacle->form) && !is_stated(self, obstacle) && !is_drawn;
    bool is_new = has_obstacle && obstacle->form != before->obstacle.form;
    /* The data of a stopped primary is hidden, but it is at risk only once its slots are served without it. */
    bool has_risk =
        risk->form == RECORDED_EXPOSED
            ? is_fault && harm->slots == 0
            : risk->form == RECORDED_SPLIT_BRAIN ||
                  (risk->form == RECORDED_UNREPLICATED && before->risk.form != risk->form) ||
                  (risk->form != RECORDED_NONE && harm_is_routine(obstacle->form));
    /* After a failover, a sentence about the writes of other primaries would be read as one about the replaced ones. */
    if (risk->form == RECORDED_UNREPLICATED && self->verbs & VERB_BIT(VERB_PROMOTE))
        has_risk &=
            bitset_intersects(risk->data.who.words, self->out->named.words, BITSET_WORDS_HOSTS);
    /* A fault and its detection are not followed by an old risk of other hosts. */
    if ((is_fault || kind == EPISODE_DETECTION) && harm_is_same_cause(risk, &before->risk))
        has_risk &= names_party(self, risk);
    if (loss && rule_text_of(self, loss)) return;
    if (!has_obstacle && say_election(self)) return;
    if (!has_obstacle && self->verbs & (VERB_BIT(VERB_INTERRUPT) | VERB_BIT(VERB_PROMOTE)) &&
        rule_text(self))
        return;
    if (!is_new && has_risk && !harm_is_same_cause(risk, &before->risk)) {
        say_cause(self, risk, out);
        return;
    }
    if (has_obstacle ||
        (obstacle->form == RECORDED_DETECTING && is_fault && is_first_time(self, obstacle->form)))
        say_cause(self, obstacle, out);
    else if (harm_is_unexplained(harm) &&
             self->verbs & (VERB_BIT(VERB_CAUSE) | VERB_BIT(VERB_AFFECTED)))
        captioning_say(self, SENTENCE_CAUSE_UNKNOWN, (Clause){0}, out);
    else if (!rule_text(self) && has_risk) say_cause(self, risk, out);
}

/* Returns whether the harm was assessed after the last event, which may have outdated an earlier assessment. */
static bool has_assessment(const Captioning *self, const Harm *harm)
{
    const RunEvent *last = &self->episodes->events.items[self->events.end - 1];
    bool has_handed_over = harm->at.seq < last->done && last->done <= self->at.seq;
    return !moment_is_after(last->at, harm->at) && !has_handed_over;
}

/* Returns whether the episode will give the rule for two winners, at this moment or later. */
static bool has_two_winners(const Captioning *self)
{
    const Episodes *episodes = self->episodes;
    IndexRange events = groups_events(episodes, self->groups, episodes->now);
    for (uint32_t i = events.first; i < events.end; i++)
        if (episodes->events.items[i].rule == SENTENCE_TWO_WINNERS) return true;
    return false;
}

void effect_text(const Captioning *self)
{
    const Episodes *episodes = self->episodes;
    const RunEvent *opener = groups_opener(episodes, self->groups.first);
    const Harm *harm = harm_at(episodes, self->at), *before = captioning_before(self);
    Caption *out = self->out;
    out->is_harmful = (harm->share != SENTENCE_NONE && harm->share != SENTENCE_MISROUTED_FEW) ||
                      harm->is_felt ||
                      (harm->risk.form != RECORDED_NONE && harm->risk.form != RECORDED_EXPOSED);
    bool is_assessed = has_assessment(self, harm) || opener->verb == VERB_SAY;
    Harm shown = confirmed(self, is_assessed ? harm : episodes->harms.items);
    bool has_ended = shown.obstacle.form != harm->obstacle.form; /* its share is outdated too */
    harm = &shown;
    /* The obstacle of another fault is left out, unless it is new, and no other episode would name it. */
    if (is_unrelated(self, harm) &&
        (harm_is_routine(shown.obstacle.form) || shown.obstacle.form == before->obstacle.form))
        shown.obstacle.form = RECORDED_NONE;
    say_second(self, harm);
    if (!out->has_picture && out->cause.form == RECORDED_IMPORT_BLOCKED && harm->stops_importer)
        captioning_say(self, SENTENCE_IMPORTER_STOPS, harm->obstacle.data, &out->effect);
    /* While a run plays, this rule would be replaced by the election before it could be read. */
    if (out->has_picture && out->effect.size == 0 && self->verbs & VERB_BIT(VERB_COVERAGE) &&
        !self->is_present)
        captioning_say(self, SENTENCE_RULE_COVERAGE, (Clause){0}, &out->effect);
    /* This rule stands for the old slot maps of clients, which pass too quickly to be read. */
    if (self->is_present && out->effect.size == 0 && harm->obstacle.form == RECORDED_NONE &&
        self->verbs == VERB_BIT(VERB_PROMOTE)) {
        if (has_two_winners(self)) return;
        captioning_say(self, SENTENCE_RULE_NEW_MAP, (Clause){0}, &out->effect);
    }
    /* A picture is seen without the captions before it, so it repeats an obstacle rather than giving none. */
    if (out->has_picture && out->effect.size == 0 && harm->share != SENTENCE_NONE &&
        !is_stated(self, &harm->obstacle))
        say_cause(self, &harm->obstacle, &out->effect);
    if (opener->verb == VERB_CAUSE) before = &episodes->harms.items[opener->number];
    bool is_stopped = harm->share == SENTENCE_NONE_SERVED && self->verbs & VERB_BIT(VERB_COVERAGE);
    if (harm->share == SENTENCE_NONE || is_stopped || has_ended) return;
    if (limits_recovery(self, harm)) say_share(self, harm, &out->event);
    if (opener->verb != VERB_SAY && harm_has_same_share(before, harm)) return;
    if (out->effect.size == 0) say_share(self, harm, &out->effect);
    else if (opener->verb != VERB_SAY && opener->verb != VERB_CAUSE && !out->has_picture)
        say_share(self, harm, &out->event);
}

bool effect_text_displace(Captioning *self)
{
    const Episodes *episodes = self->episodes;
    const Harm *assessed = harm_at(episodes, self->at);
    EpisodeKind kind = groups_kind(episodes, self->groups.first);
    Caption *out = self->out;
    bool is_progress = kind == EPISODE_FAILOVER || kind == EPISODE_HANDOVER ||
                       kind == EPISODE_RECOVERY || kind == EPISODE_JOIN || kind == EPISODE_HEALING;
    if (self->at.time < episodes->events.items[self->events.end - 1].at.time + RECENT_TIME ||
        assessed->slots == 0 || !has_assessment(self, assessed) ||
        !(is_progress || is_unrelated(self, assessed)))
        return false;
    Harm harm = confirmed(self, assessed);
    if (harm.obstacle.form == RECORDED_NONE) return false;
    text_clear(&out->event);
    text_clear(&out->effect);
    out->named = harm.obstacle.data.who;
    hosts_add_all(&out->named, harm.obstacle.data.other.words);
    say_cause(self, &harm.obstacle, &out->event);
    if (harm.stops_importer)
        captioning_say(self, SENTENCE_IMPORTER_STOPS, harm.obstacle.data, &out->effect);
    return true;
}
