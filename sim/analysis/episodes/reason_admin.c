/* reason_admin.c -- This file writes the caption line that explains a migration. */
#include "sim/analysis/episodes/caption.h"

#include "sim/base/text/scan.h"

static const SlotMigration *migration_of(const Captioning *self, Verb verb)
{
    return &self->episodes->facts->migrations.list.items[captioning_event(self, verb)->number];
}

static bool is_atomic(const Captioning *self, const SlotMigration *migration)
{
    return array_until(&migration->atomic, self->state->seq) > 0;
}

/* Explains a migration that stopped at an unanswered or refused SETSLOT (protocol.md §13.5), by the tool's error. */
static bool say_interruption(const Captioning *self)
{
    TraceRecord record;
    trace_get(self->episodes->trace, captioning_event(self, VERB_INTERRUPT)->at.seq, &record);
    Slice why = {0};
    if (record.type == TRACE_OPERATION_ENDED)
        why = (Slice){record.u.OPERATION_ENDED.why.chars, record.u.OPERATION_ENDED.why.size};
    if (scan_has(why, "did not reply to CLUSTER SETSLOT") && scan_has(why, " NODE "))
        return captioning_say(self, SENTENCE_INFORMS_ALL, (Clause){0}, &self->out->reason);
    if (!scan_has(why, "NOREPLICAS") || !scan_has(why, "SETSLOT"))
        return is_atomic(self, migration_of(self, VERB_INTERRUPT)) &&
               captioning_say(self, SENTENCE_NONE_LEFT_OPEN, (Clause){0}, &self->out->reason);
    return captioning_say(self, SENTENCE_SETSLOT_WAITS, (Clause){0}, &self->out->reason);
}

bool reason_text_operation(const Captioning *self, Verb verb)
{
    if (verb == VERB_INTERRUPT) return say_interruption(self);
    const SlotMigration *migration = migration_of(self, verb);
    /* If another migration has stopped in this episode, it would be unclear which of them the rule is about. */
    if (strcmp(migration->name, "fix") == 0 || captioning_event(self, VERB_INTERRUPT) ||
        (!is_atomic(self, migration) && array_until(&migration->moves, self->state->seq) == 0))
        return false;
    Clause drained = {.noun = "former primaries", .names_max = 3};
    for (uint32_t i = array_until(&migration->moves, self->state->seq); i-- > 0;) {
        const MovedSlot *move = &migration->moves.items[i];
        if (i > 0 && move[-1].from == move->from && move[-1].to == move->to) continue;
        if (state_host_of(self->state, state_own_entry(self->state, move->from)->primary) ==
            move->to)
            bitset_add(drained.who.words, move->from);
    }
    if (hosts_count(&drained.who) > 0)
        return captioning_say(self, SENTENCE_DRAINED, drained, &self->out->reason);
    return captioning_say(self,
                          is_atomic(self, migration) ? SENTENCE_BY_SNAPSHOT : SENTENCE_KEY_BY_KEY,
                          (Clause){0}, &self->out->reason);
}
