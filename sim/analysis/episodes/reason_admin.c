/* reason_admin.c -- This file writes the caption line that explains a migration or other administrative operation. */
#include "sim/analysis/episodes/effect.h"

#include "sim/base/text/emphasis.h"
#include "sim/base/text/scan.h"
#include "sim/trace/narration/steps.h"

bool reason_of_migration(const ClientEffect *self)
{
    if (self->opener->verb != VERB_MIGRATE) return false;
    const SlotMigration *migration =
        &self->episodes->facts->migrations.list.items[self->opener->number];
    bool is_atomic = array_until(&migration->atomic, self->state->seq) > 0;
    if (!is_atomic && array_until(&migration->moves, self->state->seq) == 0) return false;
    Clause drained = {.noun = template_text(SENTENCE_FORMER)};
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        const PlannedRange *range = &migration->plan.items[i];
        if (state_host_of(self->state, state_own_entry(self->state, range->from)->primary) ==
            range->to)
            bitset_add(drained.who.words, range->from);
    }
    if (hosts_count(&drained.who) > 0) return reason_say(self, SENTENCE_DRAINED, drained);
    return reason_say(self, is_atomic ? SENTENCE_BY_SNAPSHOT : SENTENCE_KEY_BY_KEY, (Clause){0});
}

/* Explains a migration that stopped at an unanswered or refused SETSLOT (protocol.md §13.5). During a network fault it
 * adds that the simulated redis-cli reaches every node, a simplification (docs/reference/fidelity.md). */
static bool say_unconfirmed_setslot(const ClientEffect *self, const RunEvent *stop)
{
    TraceRecord record;
    trace_get(self->episodes->trace, stop->at.seq, &record);
    if (record.type != TRACE_OPERATION_ENDED) return false;
    Slice why = {record.u.OPERATION_ENDED.why.chars, record.u.OPERATION_ENDED.why.size};
    if (self->out->is_harmful && scan_has(why, "did not reply to CLUSTER SETSLOT") &&
        scan_has(why, " NODE "))
        return reason_say(self, SENTENCE_INFORMS_ALL, (Clause){0});
    if (!scan_has(why, "NOREPLICAS") || !scan_has(why, "SETSLOT")) return false;
    reason_say(self, SENTENCE_SETSLOT_WAITS, (Clause){0});
    if (self->state->rules.count > 0) reason_say(self, SENTENCE_TOOL_REACHES, (Clause){0});
    return true;
}

bool reason_of_interruption(const ClientEffect *self)
{
    const RunEvent *stop = effect_event(self, VERB_INTERRUPT);
    if (!stop) return false;
    if (say_unconfirmed_setslot(self, stop)) return true;
    const SlotMigration *migration = &self->episodes->facts->migrations.list.items[stop->number];
    if (array_until(&migration->atomic, self->state->seq) > 0)
        return reason_say(self, SENTENCE_NONE_LEFT_OPEN, (Clause){0});
    uint32_t count = array_until(&migration->transfers, self->state->seq);
    if (count == 0 || self->out->is_harmful) return false;
    const SlotTransfer *last = &migration->transfers.items[count - 1];
    return reason_say_open(self, SENTENCE_LEFT_OPEN, last->from, last->slot);
}

/* Explains a migration in which no slot has moved since an owner stopped replying (protocol.md §9.7). */
bool reason_of_stalled_migration(const ClientEffect *self)
{
    const TraceState *state = self->state;
    const RunEvent *fault = self->opener;
    const SlotMigration *migration =
        migrations_last(&self->episodes->facts->migrations, state->seq);
    if ((fault->verb != VERB_FREEZE && fault->verb != VERB_POWER) || !self->out->is_harmful ||
        !migration || migration->planned == 0 ||
        migration_status(migration, (Moment){state->seq, self->time}) != MIGRATION_RUNNING ||
        array_until(&migration->atomic, state->seq) > 0)
        return false;
    uint32_t moved = array_until(&migration->moves, state->seq);
    SimTime last = moved > 0 ? migration->moves.items[moved - 1].time : 0;
    return moved > 0 && last + SIM_SEC > fault->at.time && self->time > last + 2 * SIM_SEC &&
           reason_say(self, SENTENCE_MIGRATION_STALLS, (Clause){0});
}

/* Explains a source that is blocked in MIGRATE because its target does not reply (protocol.md §9.6). */
bool reason_of_blocked_source(const ClientEffect *self)
{
    const TraceState *state = self->state;
    const RunEvent *block = effect_event(self, VERB_BLOCK);
    if (!block) return false;
    const HostState *source = &state->hosts.items[block->host];
    if (!(source->observed.condition & CONDITION_BLOCKED) || source->open_slots.count != 1)
        return false;
    HostId target = state_host_of(state, source->open_slots.items[0].peer);
    return target != HOST_NONE &&
           !(state_runs_node(&state->hosts.items[target]) &&
             state_reachable_both_ways(state, block->host, target)) &&
           reason_say_open(self, SENTENCE_MIGRATE_WAITS, block->host,
                           source->open_slots.items[0].slot);
}

bool reason_of_operation(const ClientEffect *self)
{
    const RunEvent *fix = effect_event(self, VERB_FIX);
    Purpose purpose = self->episodes->groups.items[self->group].purpose;
    if (purpose.text && purpose.known_from <= self->state->seq) {
        Clause clause = {.seq = self->state->seq};
        if (purpose.removed != HOST_NONE) clause.who = hosts_one(purpose.removed);
        template_sentence(self->episodes, purpose.text, &clause, &self->out->reason);
        return true;
    }
    const RunEvent *leave = effect_event(self, VERB_LEAVE);
    if (leave && self->last->verb == VERB_JOIN && self->last->host == leave->host)
        return reason_say(self, SENTENCE_REJOINS, (Clause){.who = hosts_one(leave->host)});
    if (fix && fix->number == 0) return reason_say(self, SENTENCE_NONE_OPEN, (Clause){0});
    return self->last->verb == VERB_ROLL && effect_event(self, VERB_SWAP) &&
           reason_say(self, SENTENCE_ROLL_ORDER, (Clause){0});
}

/* Explains a rolling restart that a fault is holding up. */
bool reason_of_waiting_operation(const ClientEffect *self)
{
    Sample step = samples_at(&self->episodes->steps, self->state->seq);
    TraceRecord record;
    if (self->opener->verb != VERB_ROLL || !self->out->is_harmful || step.seq == 0 ||
        self->time < step.value + SIM_SEC)
        return false;
    trace_get(self->episodes->trace, step.seq, &record);
    if (record.type != TRACE_OPERATION_STEP) return false;
    TraceText condition = steps_read_wait(record.u.OPERATION_STEP.waits).condition;
    self->out->reason_has_count = condition.size == 0 || condition.size > LINE_LENGTH / 2;
    if (self->out->reason_has_count)
        return reason_say(self, SENTENCE_OPERATION_STALLS, (Clause){.t = self->time - step.value});
    Text text = {0};
    emphasis_escape((Slice){condition.chars, condition.size}, &text);
    reason_say(self, SENTENCE_OPERATION_WAITS, (Clause){.text = text_chars(&text)});
    text_deinit(&text);
    return true;
}
