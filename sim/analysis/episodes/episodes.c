/* episodes.c -- This file reads a trace record by record, and builds its list of episodes and their captions. */
#include "sim/analysis/episodes/caption.h"

#include "sim/analysis/metrics/metrics_peers.h"
#include "sim/base/bitset_compare.h"

Episodes *episodes_create_with(const Trace *trace, Metrics *metrics)
{
    Episodes *self = mem_alloc(NULL, sizeof(*self));
    self->trace = trace;
    self->metrics = metrics;
    self->facts = metrics_facts(self->metrics);
    state_init(&self->state, NULL);
    for (uint32_t i = 0; i < TIMER_COUNT; i++) self->timers[i] = SIM_TIME_NEVER;
    array_push(NULL, &self->harms, ((Harm){.slots = 0}));
    groups_add(self, VERB_START, HOST_NONE, HOST_NONE, 0);
    episodes_update(self, self->now, false);
    return self;
}

Episodes *episodes_create(const Trace *trace)
{
    Episodes *self = episodes_create_with(trace, metrics_create_totals());
    self->owns_metrics = true;
    return self;
}

void episodes_destroy(Episodes *self)
{
    if (!self) return;
    for (uint32_t i = 0; i < self->hosts.count; i++) array_deinit(NULL, &self->hosts.items[i].map);
    verdict_deinit(&self->verdict);
    state_deinit(&self->state);
    if (self->owns_metrics) metrics_destroy(self->metrics);
    array_deinit(NULL, &self->hosts);
    array_deinit(NULL, &self->roles);
    array_deinit(NULL, &self->links);
    array_deinit(NULL, &self->writes);
    array_deinit(NULL, &self->rule_changes);
    array_deinit(NULL, &self->events);
    array_deinit(NULL, &self->groups);
    array_deinit(NULL, &self->parts);
    array_deinit(NULL, &self->list);
    array_deinit(NULL, &self->harms);
    array_deinit(NULL, &self->migrating);
    array_deinit(NULL, &self->operations);
    mem_free(NULL, self, sizeof(*self));
}

void episodes_restart(Episodes *self)
{
    array_clear(&self->events);
    array_clear(&self->groups);
    self->harms.count = 1;
    groups_add(self, VERB_START, HOST_NONE, HOST_NONE, 0);
}

/* --- reading --- */

/* Moves the reading position to `time`, and runs the delayed checks that are due. Returns whether any has run. */
static bool advance(Episodes *self, SimTime time)
{
    bool has_fired = false;
    if (time <= self->now.time) return false;
    self->instant = self->now.seq;
    for (;; has_fired = true) {
        uint32_t next = 0;
        for (uint32_t i = 1; i < TIMER_COUNT; i++)
            if (self->timers[i] < self->timers[next]) next = i;
        if (self->timers[next] > time) break;
        self->now.time = self->timers[next];
        self->timers[next] = SIM_TIME_NEVER;
        if (next == TIMER_CONDITIONS) node_events_read_conditions(self);
        else if (next == TIMER_HANDOVER) node_events_expire_handovers(self);
        else if (next == TIMER_REFUSALS) node_events_confirm_refusals(self, false);
        else if (next == TIMER_ASSESS) harm_assess(self);
        else harm_confirm(self);
    }
    self->now.time = time;
    return has_fired;
}

void episodes_read_next(Episodes *self, TraceRecord *record)
{
    trace_get(self->trace, self->now.seq + 1, record);
    /* Fetch the record again after a timer has run: it can read other records, which invalidates this one's strings. */
    bool has_fired = advance(self, record->time);
    /* Narration ends an episode, often in the instant of its fault, so that is assessed first. */
    if (record->type == TRACE_SAY && self->timers[TIMER_ASSESS] != SIM_TIME_NEVER) {
        harm_assess(self);
        has_fired = true;
    }
    if (has_fired) trace_get(self->trace, self->now.seq + 1, record);
    self->now.seq++;
    metrics_take(self->metrics, self->trace, record);
    while (self->hosts.count < self->facts->outline.hosts.count) {
        HostTrack track = {.shard = (HostId)self->hosts.count,
                           .primary = HOST_NONE,
                           .handover_at = SIM_TIME_NEVER};
        array_push(NULL, &self->hosts, track);
    }
    bool is_traffic = trace_type_level((TraceType)record->type) == 2;
    if (!is_traffic) node_events_take(self, record);
    admin_events_take(self, record);
    if (!is_traffic) client_events_take(self, record);
    if (!is_traffic) harm_take(self, record);
    roles_take(self, record);
    if (!is_traffic) replication_take(self, record);
}

/* Skips the records that list a starting process's peers, as they make no event. Returns whether there were any. */
static bool skip_peers(Episodes *self, uint64_t until)
{
    const PeerRun *run = trace_peer_run_after(self->trace, self->now.seq);
    if (!run || run->last > until) return false;
    metrics_take_peers(self->metrics, run);
    self->hosts.items[run->host].membership.peers += run->added_count;
    self->now.seq = run->last;
    return true;
}

/* --- the list --- */

/* Returns the end of the episode that consists of these event groups. Records with the same time belong together, so if
 * possible the episode ends before the time at which the next one begins. */
static Moment end_of(const Episodes *self, IndexRange groups)
{
    if (groups.end == self->groups.count) return self->now;
    Moment next = groups_opener(self, groups.end)->at,
           last = groups_opener(self, groups.end - 1)->at;
    /* An event at the time at which the next episode begins stays in this one, unless it is a detection. */
    for (const RunEvent *event = groups_opener(self, groups.end) - 1;
         event->at.time == next.time && next.time > last.time; event--)
        if (template_verb(event->verb)->kind != EPISODE_DETECTION) last = event->at;
    if (next.time > last.time)
        return (Moment){self->groups.items[groups.end].instant, next.time - 1};
    return next.seq > last.seq ? (Moment){next.seq - 1, next.time} : last;
}

static Moment end_of_instant(const Episodes *self, SimTime time, const Episode *episode)
{
    Moment moment = {trace_last_at(self->trace, time), time};
    return moment_is_after(moment, episode->end) ? episode->end : moment;
}

/* Chooses the moment at which to draw the episode: shortly before the end of the harm that has lasted longest in it,
 * since the last milliseconds already show what follows. Before a recovery, no client has recovered at that moment. */
static Moment late_moment(const Episodes *self, IndexRange groups, const Episode *episode)
{
    const RunEvent *last = &self->events.items[groups_events(self, groups, episode->end).end - 1];
    const Harm *harm = harm_longest(self, last->at, episode->end);
    if (last->verb == VERB_QUESTION) return last->at;
    SimTime begin = harm ? harm->at.time : last->at.time, end = episode->end.time;
    bool is_last = groups.end == self->groups.count;
    if (harm && harm_period(self, harm).to < end) end = harm_period(self, harm).to;
    else if (is_last && harm && self->timers[TIMER_ASSESS] != SIM_TIME_NEVER)
        end = self->changed_at; /* the harm is unknown after a change that has not been assessed */
    else if (is_last) return episode->end;
    SimSpan lead = clock_since(end, begin) / 2;
    bool recovers = !is_last && groups_kind(self, groups.end) == EPISODE_RECOVERY;
    return end_of_instant(
        self, end > begin ? end - (recovers || lead < SHOWN_LEAD ? lead : SHOWN_LEAD) : begin,
        episode);
}

static void choose_migration_moment(const Episodes *self, IndexRange groups, Episode *episode)
{
    const RunEvent *opener = groups_opener(self, groups.first);
    if (opener->verb != VERB_MIGRATE) return;
    const SlotMigration *migration = &self->facts->migrations.list.items[opener->number];
    uint32_t moved = array_until(&migration->moves, episode->end.seq);
    episode->record = migration->begin.seq;
    if (moved > 0 && groups.end == groups.first + 1)
        episode->shown =
            end_of_instant(self, migration->moves.items[(moved - 1) / 2].time, episode);
}

/* A twin with failed nodes is shown as it was copied: as soon as its harm is known, and before it recovers. */
static void choose_start_moment(const Episodes *self, IndexRange groups, Episode *episode)
{
    IndexRange events = groups_events(self, groups, episode->end);
    if (events.end == events.first + 1) return;
    SimTime time = self->events.items[events.end - 1].at.time + FAULT_DELAY;
    if (time < episode->shown.time) episode->shown = end_of_instant(self, time, episode);
}

static Episode episode_of(const Episodes *self, IndexRange groups)
{
    Episode episode = {.kind = template_verb(event_text_verb(self, groups))->kind,
                       .begin = groups_opener(self, groups.first)->at,
                       .end = end_of(self, groups)};
    uint32_t middle = (groups.first + groups.end) / 2;
    Moment handover = self->groups.items[middle].handover;
    episode.shown = late_moment(self, groups, &episode);
    if (episode.kind >= EPISODE_SAY) episode.record = episode.begin.seq;

    if (episode.kind == EPISODE_START) choose_start_moment(self, groups, &episode);
    if (episode.kind == EPISODE_MIGRATION) choose_migration_moment(self, groups, &episode);
    if (episode.kind == EPISODE_HANDOVER && handover.seq > 0)
        episode.shown = end_of_instant(self, handover.time, &episode);
    event_text_label(self, groups, &episode);
    return episode;
}

void episodes_update(Episodes *self, Moment until, bool has_ended)
{
    TraceRecord record;
    while (self->now.seq < until.seq)
        if (!skip_peers(self, until.seq)) episodes_read_next(self, &record);
    advance(self, until.time);
    bool is_current =
        self->parts.count > 0 && self->parts.items[self->parts.count - 1].end == self->groups.count;
    if (!is_current) shorten_groups(self);
    self->list.count = is_current ? self->parts.count - 1 : 0;
    while (self->list.count < self->parts.count) {
        Episode episode = episode_of(self, self->parts.items[self->list.count]);
        array_push(NULL, &self->list, episode);
    }
    if (has_ended)
        array_push(NULL, &self->list,
                   ((Episode){EPISODE_END, self->now, self->now, self->now, 0, "End"}));
}

const Episode *episodes_list(const Episodes *self, uint32_t *count)
{
    *count = self->list.count;
    return self->list.items;
}

Moment episodes_begin_at(const Episodes *self, Moment moment)
{
    return groups_opener(self, groups_find(self, moment))->at;
}

/* --- captions --- */

static void captioning_init(Captioning *self, const Episodes *episodes, IndexRange groups,
                            Moment at)
{
    Caption *out = self->out;
    text_clear(&out->event);
    text_clear(&out->effect);
    *out = (Caption){.event = out->event, .effect = out->effect, .has_picture = out->has_picture};
    self->episodes = episodes;
    if (!self->state) self->state = &episodes->facts->outline;
    self->at = at;
    self->groups = groups;
    self->events = groups_events(episodes, groups, at);
    roles_at(episodes, at.seq, self->roles);
}

bool captioning_say(const Captioning *self, Sentence sentence, Clause clause, Text *out)
{
    clause_append(&clause, template_text(sentence), self->state, self->roles, out);
    return true;
}

void captioning_join(const Captioning *self, Sentence sentence, Clause clause, Text *out)
{
    template_join(self->episodes, self->at.seq, strstr(text_chars(out), ", and ") ? "; " : ", and ",
                  template_text(sentence), &clause, out);
}

static void write_caption(Captioning *self, Moment until)
{
    event_text(self, until);
    if (groups_kind(self->episodes, self->groups.first) != EPISODE_QUESTION) effect_text(self);
}

/* Writes the caption of a moment. Returns whether its first sentence gives a cause in place of an event. */
static bool write_present(const Episodes *self, const TraceState *state, SimTime time, Caption *out)
{
    Moment at = {state->seq, time};
    uint32_t group = groups_find(self, at);
    Captioning captioning = {.state = state, .is_present = true, .out = out};
    captioning_init(&captioning, self, (IndexRange){group, group + 1}, at);
    write_caption(&captioning, at);
    return effect_text_displace(&captioning) || groups_opener(self, group)->verb == VERB_CAUSE;
}

void episodes_caption_at(Episodes *self, const TraceState *state, SimTime time, Caption *out)
{
    write_present(self, state, time, out);
}

void episodes_caption_follow(Episodes *self, const TraceState *state, SimTime time,
                             Caption *caption)
{
    Caption present = {.has_picture = caption->has_picture};
    Moment at = {state->seq, time};
    uint32_t group = groups_find(self, at);
    EpisodeKind kind = groups_kind(self, group);
    bool is_cause = write_present(self, state, time, &present);
    /* The picture counts a loss up to this moment, so the sentence must not give another number. */
    if (!is_cause && present.lost == caption->lost) {
        /* A caption holds still unless a cause or an election begins or ends. A fault is assessed a moment late. */
        bool is_early = kind == EPISODE_FAULT &&
                        moment_is_after(groups_opener(self, group)->at, harm_at(self, at)->at);
        bool may_change = (kind >= EPISODE_DETECTION && kind <= EPISODE_FAILOVER) ||
                          present.cause.form != RECORDED_NONE ||
                          caption->cause.form != RECORDED_NONE;
        if (is_early || !may_change) {
            caption_deinit(&present);
            return;
        }
        text_clear(&present.event);
        text_append(&present.event, "%s", text_chars(&caption->event));
        present.named = caption->named;
    }
    caption_deinit(caption);
    *caption = present;
}

bool episodes_caption_holds(const Episodes *self, const TraceState *state, SimTime time,
                            const Caption *shown, const Caption *present)
{
    if (hosts_count(&shown->candidates) > 0)
        return bitset_is_subset(shown->candidates.words, present->candidates.words,
                                BITSET_WORDS_HOSTS);
    return obstacle_holds(harm_at(self, (Moment){state->seq, time}), state, &shown->cause);
}

static void write_whole(Captioning *captioning, const Episodes *self, IndexRange groups,
                        const Episode *episode)
{
    captioning_init(captioning, self, groups, episode->shown);
    bool is_whole = groups.end > groups.first + 1 ||
                    self->groups.items[groups.first].verbs & VERB_BIT(VERB_ROLL) ||
                    !captioning->out->has_picture;
    write_caption(captioning, is_whole ? episode->end : episode->shown);
}

void episodes_caption_of(Episodes *self, uint32_t index, const TraceState *state, Caption *out)
{
    const Episode *episode = &self->list.items[index];
    Captioning captioning = {.state = state, .out = out};
    if (episode->kind == EPISODE_END) episodes_verdict(self, out);
    else write_whole(&captioning, self, self->parts.items[index], episode);
}

void episodes_caption_around(Episodes *self, Moment moment, const TraceState *state, Caption *out)
{
    uint32_t group = groups_find(self, moment);
    IndexRange groups = {group, group + 1};
    Episode episode = episode_of(self, groups);
    Captioning captioning = {.state = state, .out = out};
    if (groups.end == self->groups.count) {
        episode.shown = self->now;
        captioning.omits_counts =
            episode.kind >= EPISODE_DETECTION && episode.kind <= EPISODE_FAILOVER;
    }
    write_whole(&captioning, self, groups, &episode);
}

void caption_deinit(Caption *caption)
{
    text_deinit(&caption->event);
    text_deinit(&caption->effect);
}

/* --- the result --- */

void episodes_set_sim(Episodes *self, Sim *sim)
{
    self->sim = sim;
}

void episodes_excuse_checks(Episodes *self, uint32_t count)
{
    self->excused_checks = count;
}

static bool is_same_moment(Moment a, Moment b)
{
    return a.seq == b.seq && a.time == b.time;
}

/* Returns the verdict up to self->now. Before the end of the trace, that must be read again, because self->metrics
 * knows the waiting requests only at the end. */
static const Verdict *verdict_so_far(Episodes *self)
{
    Moment end = {trace_count(self->trace), trace_end(self->trace)};
    if (self->now.seq > 0 && is_same_moment(self->judged, self->now) &&
        is_same_moment(self->judged_end, end))
        return &self->verdict;
    VerdictSubject subject = {self->trace, .state = &self->facts->outline, .time = self->now.time};
    if (self->now.seq == end.seq) {
        metrics_read(self->metrics, self->trace);
        subject = (VerdictSubject){self->trace, self->sim, .metrics = self->metrics};
    }
    verdict_judge(&self->verdict, &subject, VERDICT_BASIC);
    self->judged = self->now;
    self->judged_end = end;
    return &self->verdict;
}

void episodes_verdict(Episodes *self, Caption *out)
{
    const Verdict *verdict = verdict_so_far(self);
    Captioning captioning = {.out = out};
    captioning_init(&captioning, self, (IndexRange){0, self->groups.count}, self->now);
    closing_text(&captioning, verdict);
}

VerdictCauses episodes_causes(Episodes *self)
{
    return closing_causes(self, &verdict_so_far(self)->impact);
}

uint64_t episodes_obstacles(const Episodes *self)
{
    return self->forms;
}

SimSpan episodes_obstacle_span(const Episodes *self, CauseForm form)
{
    SimSpan span = 0;
    for (uint32_t i = 0; i < self->harms.count; i++) {
        Stretch period = harm_period(self, &self->harms.items[i]);
        if (self->harms.items[i].obstacle.form == form) span += clock_since(period.to, period.from);
    }
    return span;
}

RunResult episodes_result(Episodes *self)
{
    RunResult result = {.verdict = verdict_so_far(self),
                        .knows_owners = trace_header(self->trace)->level > 0};
    for (uint32_t i = 0; i < self->facts->migrations.list.count; i++)
        result.migrated_slots += self->facts->migrations.list.items[i].moves.count;
    return result;
}
