/* events_losses.c -- the events of lost writes and keys, each with the way in which they were lost. */
#include "sim/analysis/episodes/internal.h"

#include "sim/analysis/diagnosis/input/input.h"

/* Returns whether `writer` lost its writes because the power failed before the fsync of `appendfsync everysec`, and has
 * kept its disk since. */
static bool awaited_fsync(const Episodes *self, HostId writer)
{
    const HostState *host = &self->facts->outline.hosts.items[writer];
    if (!(host->observed.condition & CONDITION_DATA_ON_DISK) && host->status == PROCESS_DEAD)
        return false;
    for (const RunEvent *event = self->events.items + self->events.count - 1;
         event > self->events.items; event--) {
        EpisodeKind kind = template_verb(event->verb)->kind;
        if (event->host != writer || event->verb == VERB_RELOAD || kind == EPISODE_LOSS ||
            kind == EPISODE_DETECTION || kind == EPISODE_OUTAGE)
            continue;
        if (event->verb != VERB_POWER) break;
        NodeConfig config = input_config_at(self->trace, &self->facts->outline, writer,
                                            clock_since(event->at.time, 1));
        return config.appendonly && config.appendfsync == FSYNC_EVERYSEC;
    }
    return false;
}

/* Returns why the writes of a former primary have not reached the replica that replaced it. */
static Sentence why_unreplicated(const Episodes *self, HostId writer, HostId successor)
{
    const FaultList *faults = &self->facts->faults;
    const Promotion *won = failovers_last(&self->facts->failovers, self->now.seq, successor);
    SimTime since = self->hosts.items[writer].risk_at;
    for (uint32_t i = won && won->replaced == writer ? array_until(&faults->all, won->seq) : 0;
         i-- > 0;) {
        const Fault *fault = &faults->all.items[i];
        if (fault->kind == FAULT_FREEZE && fault->host == writer && fault->to <= since &&
            since < fault->to + SIM_SEC)
            return SENTENCE_LOST_BY_FREEZE;
        if (fault->rule && fault->from <= since && since <= fault->to && since <= won->time &&
            rule_cuts_path(fault->rule, writer, successor))
            return SENTENCE_LOST_BY_CUT;
    }
    return SENTENCE_NO_MERGE;
}

/* Adds an event for lost acknowledged writes. If a full synchronization erased them, it also names the new primary. */
static void take_discard(Episodes *self, const TraceRecord *record)
{
    HostTrack *track = &self->hosts.items[record->host];
    bool has_synced =
        track->role == HOST_REPLICA && track->syncs &&
        holders_source(&self->facts->sources, record->host, self->instant) == record->host &&
        state_runs_node(&self->facts->outline.hosts.items[record->host]);
    const RunEvent *last = &self->events.items[self->events.count - 1];
    Sentence rule =
        has_synced ? why_unreplicated(self, record->host, track->primary) : SENTENCE_NO_COPY;
    if (!has_synced && last->at.time == record->time &&
        (last->verb == VERB_CRASH || last->verb == VERB_POWER))
        rule = SENTENCE_ONLY_MEMORY;
    if (track->role == HOST_OWNER && awaited_fsync(self, record->host)) rule = SENTENCE_EVERYSEC;
    groups_add(self, VERB_DISCARD, record->host, has_synced ? track->primary : HOST_NONE,
               record->u.WRITES_DISCARDED.count)
        ->rule = rule;
    if (has_synced) track->discard = self->events.items[self->events.count - 1];
}

static void take_lost_keys(Episodes *self, const TraceRecord *record)
{
    static const Sentence rules[REASON_COUNT] = {[REASON_FULL_SYNC] = SENTENCE_OVERWRITTEN,
                                                 [REASON_PROCESS_EXIT] = SENTENCE_ONLY_MEMORY,
                                                 [REASON_FILE_LOST] = SENTENCE_ONLY_FILE,
                                                 [REASON_KEYS_DROPPED] = SENTENCE_DROPPED};
    const TraceKEYS_LOST *lost = &record->u.KEYS_LOST;
    Sentence rule = rules[lost->reason_id];
    if (rule == SENTENCE_OVERWRITTEN && lost->peer == HOST_NONE) rule = SENTENCE_NO_COPY;
    if (rule != SENTENCE_OVERWRITTEN && awaited_fsync(self, record->host)) rule = SENTENCE_EVERYSEC;
    if (rule == SENTENCE_OVERWRITTEN &&
        !failovers_last(&self->facts->failovers, record->seq, lost->peer) &&
        empty_restarts_last(&self->facts->empty_restarts, lost->peer, record->seq))
        rule = SENTENCE_EMPTIED;
    /* Writes are lost with the copy in memory, but their keys only with the file, which is rewritten later. */
    const RunEvent *discard = &self->hosts.items[record->host].discard;
    if (lost->reason_id == REASON_FULL_SYNC && lost->peer == discard->other &&
        lost->count <= discard->number && discard->at.time < record->time)
        rule = SENTENCE_SAME_LOSS;
    /* A lagging replica can delete the last copies of keys that have migrated to a node that has just crashed. */
    for (uint32_t i = groups_last(self)->first; i < self->events.count && rule == SENTENCE_DROPPED;
         i++)
        if (self->events.items[i].rule == SENTENCE_ONLY_MEMORY) rule = SENTENCE_ONLY_MEMORY;
    groups_add(self, VERB_ERASE, record->host, lost->peer, lost->count)->rule = rule;
}

void loss_events_take(Episodes *self, const TraceRecord *record)
{
    HostTrack *track = &self->hosts.items[record->host];
    if (record->type == TRACE_KEYS_LOST) take_lost_keys(self, record);
    if (record->type == TRACE_WRITES_DISCARDED) take_discard(self, record);
    if (record->type == TRACE_SELF_REPL && record->u.SELF_REPL.link == REPL_SYNC)
        track->discard.number = 0;
    if (record->type != TRACE_WRITES_AT_RISK) return;
    if (!track->has_risk) track->risk_at = record->time;
    track->has_risk = record->u.WRITES_AT_RISK.count > 0;
}
