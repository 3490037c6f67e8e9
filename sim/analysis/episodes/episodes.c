/* episodes.c -- This file reads a trace record by record, and builds its list of episodes and their captions. */
#include "sim/analysis/episodes/internal.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/metrics/metrics_peers.h"

#define BRIEF_OUTAGE (100 * SIM_MS)

Episodes *episodes_create_with(const Trace *trace, Metrics *metrics)
{
    Episodes *self = mem_alloc(NULL, sizeof(*self));
    self->trace = trace;
    self->metrics = metrics;
    self->facts = metrics_facts(self->metrics);
    for (uint32_t i = 0; i < TIMER_COUNT; i++) self->timers[i] = SIM_TIME_NEVER;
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
    for (uint32_t i = 0; i < self->explanations.count; i++)
        text_deinit(&self->explanations.items[i].text);
    if (self->owns_metrics) metrics_destroy(self->metrics);
    array_deinit(NULL, &self->hosts);
    array_deinit(NULL, &self->roles);
    array_deinit(NULL, &self->candidacies);
    array_deinit(NULL, &self->rule_changes);
    array_deinit(NULL, &self->events);
    array_deinit(NULL, &self->groups);
    array_deinit(NULL, &self->parts);
    array_deinit(NULL, &self->list);
    array_deinit(NULL, &self->explanations);
    array_deinit(NULL, &self->migrating);
    array_deinit(NULL, &self->failures);
    array_deinit(NULL, &self->redirects);
    array_deinit(NULL, &self->resumptions);
    array_deinit(NULL, &self->steps);
    array_deinit(NULL, &self->thaws);
    array_deinit(NULL, &self->unsynced);
    array_deinit(NULL, &self->latencies);
    mem_free(NULL, self, sizeof(*self));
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
        else client_events_explain(self);
    }
    self->now.time = time;
    return has_fired;
}

void episodes_read_next(Episodes *self, TraceRecord *record)
{
    trace_get(self->trace, self->now.seq + 1, record);
    /* Fetch the record again after a timer has run: it can read other records, which invalidates this one's strings. */
    if (advance(self, record->time)) trace_get(self->trace, self->now.seq + 1, record);
    self->now.seq++;
    metrics_take(self->metrics, self->trace, record);
    while (self->hosts.count < self->facts->outline.hosts.count) {
        HostTrack track = {.shard = (HostId)self->hosts.count,
                           .primary = HOST_NONE,
                           .data_shard = HOST_NONE,
                           .handover_at = SIM_TIME_NEVER};
        array_push(NULL, &self->hosts, track);
    }
    bool is_traffic = trace_type_level((TraceType)record->type) == 2;
    if (!is_traffic) node_events_take(self, record);
    admin_events_take(self, record);
    if (!is_traffic) client_events_take(self, record);
    roles_take(self, record);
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
    /* If this episode has a fault at the same time at which the next episode begins, end this one after the fault. */
    for (const RunEvent *event = groups_opener(self, groups.end) - 1;
         event->at.time == next.time && next.time > last.time; event--)
        if (template_verb(event->verb)->kind == EPISODE_FAULT) last = event->at;
    if (next.time > last.time)
        return (Moment){self->groups.items[groups.end].instant, next.time - 1};
    return next.seq > last.seq ? (Moment){next.seq - 1, next.time} : last;
}

static Moment end_of_instant(const Episodes *self, SimTime time, const Episode *episode)
{
    Moment moment = {trace_last_at(self->trace, time), time};
    return moment_is_after(moment, episode->end) ? episode->end : moment;
}

/* Chooses the moment at which to draw the episode: shortly before its end, since its last milliseconds already show
 * what causes the next episode. If the next is a recovery, the moment is earlier, before any client has recovered. */
static Moment late_moment(const Episodes *self, IndexRange groups, const Episode *episode)
{
    IndexRange events = groups_events(self, groups, episode->end);
    while (events.end > events.first + 1 && self->events.items[events.end - 1].verb == VERB_MARK)
        events.end--;
    const RunEvent *last = &self->events.items[events.end - 1];
    if (last->verb == VERB_QUESTION) return last->at;
    /* Draw an outage when its cause is diagnosed; but if it outlasts a failover, later, once clients have adapted. */
    if (last->verb == VERB_CAUSE && !(self->explanations.items[last->number].needs_repair &&
                                      groups_kind(self, groups.end - 2) == EPISODE_FAILOVER))
        return last->at;
    if (groups.end == self->groups.count) return episode->end;
    SimSpan lead = (episode->end.time - last->at.time) / 2;
    bool recovers = groups_kind(self, groups.end) == EPISODE_RECOVERY;
    return end_of_instant(
        self, episode->end.time - (recovers || lead < SHOWN_LEAD ? lead : SHOWN_LEAD), episode);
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

static Episode episode_of(const Episodes *self, IndexRange groups)
{
    Episode episode = {.kind = template_verb(event_text_verb(self, groups))->kind,
                       .begin = groups_opener(self, groups.first)->at,
                       .end = end_of(self, groups)};
    uint32_t middle = (groups.first + groups.end) / 2;
    Moment handover = self->groups.items[middle].handover;
    episode.shown = late_moment(self, groups, &episode);
    if (episode.kind >= EPISODE_SAY) episode.record = episode.begin.seq;

    if (episode.kind == EPISODE_MIGRATION) choose_migration_moment(self, groups, &episode);
    if (episode.kind == EPISODE_HANDOVER && handover.seq > 0)
        episode.shown = end_of_instant(self, handover.time, &episode);
    /* In a rolling restart, draw the first shard during its planned failover, and later shards when they are done. */
    if (episode.kind == EPISODE_HANDOVER && groups_opener(self, middle)->verb == VERB_ROLL &&
        groups_opener(self, middle - 1)->verb == VERB_ROLL)
        episode.shown = end_of(self, (IndexRange){middle, middle + 1});
    episode.last_event =
        self->events.items[groups_events(self, groups, episode.shown).end - 1].at.time;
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
        array_push(
            NULL, &self->list,
            ((Episode){EPISODE_END, self->now, self->now, self->now, 0, "End", self->now.time}));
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

static void caption_clear(Caption *caption)
{
    text_clear(&caption->event);
    text_clear(&caption->effect);
    text_clear(&caption->reason);
    caption->is_harmful = caption->effect_counts_writes = caption->reason_has_count = false;
}

void episodes_caption_at(Episodes *self, const TraceState *state, SimTime time, Caption *out)
{
    Moment at = {state->seq, time};
    uint32_t group = groups_find(self, at);
    caption_clear(out);
    if (group == 0) state_text_start(self, state, &out->event);
    else event_text(self, groups_events(self, (IndexRange){group, group + 1}, at), at, &out->event);
    if (groups_kind(self, group) != EPISODE_QUESTION) effect_text(self, state, time, false, out);
}

/* Adds the duration to the caption of an outage of milliseconds, which would otherwise look as long as any other. */
static void note_brief_outage(const Episodes *self, uint32_t index, Caption *out)
{
    const Episode *episode = &self->list.items[index];
    SimSpan span = episode->end.time - episode->begin.time;
    if (episode->kind == EPISODE_OUTAGE && out->is_harmful && span < BRIEF_OUTAGE &&
        index + 1 < self->list.count && episode[1].kind == EPISODE_FAILOVER)
        template_say(self, SENTENCE_BRIEF_OUTAGE, &(Clause){.n = span / SIM_MS + 1}, &out->effect);
}

void episodes_caption_of(Episodes *self, uint32_t index, const TraceState *state, Caption *out)
{
    const Episode *episode = &self->list.items[index];
    caption_clear(out);
    if (episode->kind == EPISODE_END) {
        state_text_end(self, state, out);
        return;
    }
    IndexRange groups = self->parts.items[index];
    episodes_caption_at(self, state, episode->shown.time, out);
    note_brief_outage(self, index, out);
    bool is_merged = groups.end > groups.first + 1;
    if (is_merged || self->groups.items[groups.first].verbs & VERB_BIT(VERB_ROLL)) {
        text_clear(&out->event);
        event_text(self, groups_events(self, groups, episode->end), episode->end, &out->event);
    }
    if (is_merged && episode->kind != groups_kind(self, groups_find(self, episode->shown)) &&
        !out->is_harmful)
        text_clear(&out->reason);
    uint64_t failed =
        groups.end < self->groups.count ? self->groups.items[groups.end].failed : self->failed;
    Clause clause = {.n = failed - self->groups.items[groups.first].failed};
    if (!is_merged || clause.n == 0 || out->is_harmful) return;
    text_clear(&out->effect);
    template_say(self, SENTENCE_MEANWHILE, &clause, &out->effect);
    out->is_harmful = true;
}

void caption_deinit(Caption *caption)
{
    text_deinit(&caption->event);
    text_deinit(&caption->effect);
    text_deinit(&caption->reason);
}

/* --- the result --- */

/* Returns the outage, failed requests and lost writes up to self->now. Before the end of the trace, it must read the
 * trace again, because self->metrics knows the waiting requests only at the end. */
static ClientImpact impact_so_far(Episodes *self)
{
    if (self->now.seq < trace_count(self->trace))
        return impact_of_trace(self->trace, self->now.time);
    metrics_read(self->metrics, self->trace);
    return impact_of(self->metrics, SIM_TIME_NEVER);
}

RunResult episodes_result(Episodes *self)
{
    RunResult result = {.impact = impact_so_far(self),
                        .knows_owners = trace_header(self->trace)->level > 0,
                        .emptied_shards = roles_emptied_shards(self),
                        .failovers = self->facts->failovers.promotions.count};
    for (uint32_t i = 0; i < result.failovers; i++)
        result.handovers += self->facts->failovers.promotions.items[i].kind == FAILOVER_MANUAL;
    for (uint32_t i = 0; i < self->hosts.count; i++)
        result.emptied_slots +=
            bitpool_members(self->facts->outline.slots, self->hosts.items[i].emptied_slots);
    MigrationProgress progress = {0};
    size_t size = sizeof(HostId) * 2 * SLOT_COUNT;
    HostId *owners = mem_alloc(NULL, size);
    episodes_owners(self, owners, owners + SLOT_COUNT);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        result.new_owner_slots += owners[slot] != owners[SLOT_COUNT + slot];
    mem_free(NULL, owners, size);
    for (uint32_t i = 0; i < self->facts->migrations.list.count; i++) {
        const SlotMigration *migration = &self->facts->migrations.list.items[i];
        migration_progress(migration, self->now, &progress);
        result.migrated_slots += progress.moved;
        result.migrated_keys += progress.keys;
        result.migration_time +=
            (migration->end.seq ? migration->end.time : self->now.time) - migration->begin.time;
    }
    migration_progress_deinit(&progress);
    return result;
}

void result_append_failovers(const RunResult *result, Text *out)
{
    uint32_t unplanned = result->failovers - result->handovers;
    if (unplanned > 0) text_append(out, "%u failover%s", unplanned, unplanned == 1 ? "" : "s");
    if (result->handovers > 0)
        text_append(out, "%s%u handover%s", unplanned > 0 ? ", " : "", result->handovers,
                    result->handovers == 1 ? "" : "s");
}
