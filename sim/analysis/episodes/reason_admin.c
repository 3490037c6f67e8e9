/* reason_admin.c -- This file writes the caption line that explains a migration or other administrative operation. */
#include "sim/analysis/episodes/caption.h"

#include "sim/base/text/emphasis.h"
#include "sim/base/text/scan.h"
#include "sim/trace/narration/steps.h"

static bool say(const Captioning *self, Sentence sentence, Clause clause)
{
    clause.names_max = 3;
    clause_append(&clause, template_text(sentence), self->state, self->roles, &self->out->reason);
    return true;
}

static const SlotMigration *migration_of(const Captioning *self, Verb verb)
{
    return &self->episodes->facts->migrations.list.items[captioning_event(self, verb)->number];
}

static bool is_atomic(const Captioning *self, const SlotMigration *migration)
{
    return array_until(&migration->atomic, self->state->seq) > 0;
}

static bool say_migration(const Captioning *self, const SlotMigration *migration)
{
    if (strcmp(migration->name, "fix") == 0 ||
        (!is_atomic(self, migration) && array_until(&migration->moves, self->state->seq) == 0))
        return false;
    Clause drained = {.noun = template_text(SENTENCE_FORMER)};
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        const PlannedRange *range = &migration->plan.items[i];
        if (state_host_of(self->state, state_own_entry(self->state, range->from)->primary) ==
            range->to)
            bitset_add(drained.who.words, range->from);
    }
    if (hosts_count(&drained.who) > 0) return say(self, SENTENCE_DRAINED, drained);
    return say(self, is_atomic(self, migration) ? SENTENCE_BY_SNAPSHOT : SENTENCE_KEY_BY_KEY,
               (Clause){0});
}

/* Explains a migration that stopped at an unanswered or refused SETSLOT (protocol.md §13.5), by the tool's error. During
 * a network fault it adds that the simulated redis-cli reaches every node (docs/reference/fidelity.md). */
static bool say_interruption(const Captioning *self)
{
    TraceRecord record;
    trace_get(self->episodes->trace, captioning_event(self, VERB_INTERRUPT)->at.seq, &record);
    Slice why = {0};
    if (record.type == TRACE_OPERATION_ENDED)
        why = (Slice){record.u.OPERATION_ENDED.why.chars, record.u.OPERATION_ENDED.why.size};
    if (scan_has(why, "did not reply to CLUSTER SETSLOT") && scan_has(why, " NODE "))
        return say(self, SENTENCE_INFORMS_ALL, (Clause){0});
    if (!scan_has(why, "NOREPLICAS") || !scan_has(why, "SETSLOT"))
        return is_atomic(self, migration_of(self, VERB_INTERRUPT)) &&
               say(self, SENTENCE_NONE_LEFT_OPEN, (Clause){0});
    say(self, SENTENCE_SETSLOT_WAITS, (Clause){0});
    return self->state->rules.count == 0 || say(self, SENTENCE_TOOL_REACHES, (Clause){0});
}

/* Explains a rolling restart that a fault is holding up. */
static bool say_waiting(const Captioning *self)
{
    Sample step = samples_at(&self->episodes->steps, self->state->seq);
    TraceRecord record;
    if (!self->out->is_harmful || step.seq == 0 || self->time < step.value + SIM_SEC) return false;
    trace_get(self->episodes->trace, step.seq, &record);
    if (record.type != TRACE_OPERATION_STEP) return false;
    TraceText condition = steps_read_wait(record.u.OPERATION_STEP.waits).condition;
    if (condition.size == 0 || condition.size > LINE_LENGTH / 2) return false;
    Text text = {0};
    emphasis_escape((Slice){condition.chars, condition.size}, &text);
    say(self, SENTENCE_OPERATION_WAITS, (Clause){.text = text_chars(&text)});
    text_deinit(&text);
    self->out->is_reason_momentary = true;
    return true;
}

bool reason_text_operation(const Captioning *self, Verb verb)
{
    Purpose purpose = self->episodes->groups.items[self->groups.first].purpose;
    if (verb == VERB_INTERRUPT) return say_interruption(self);
    if (verb == VERB_ROLL) return say_waiting(self);
    if (purpose.text && purpose.known_from <= self->state->seq) {
        clause_append(&(Clause){.who = hosts_one(purpose.removed)}, purpose.text, self->state,
                      self->roles, &self->out->reason);
        return true;
    }
    return (verb == VERB_MIGRATE || verb == VERB_MIGRATED) &&
           say_migration(self, migration_of(self, verb));
}
