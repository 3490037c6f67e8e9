/* rule_text.c -- This file writes the rule of the protocol, or of the operator's tool, that lies behind an event. */
#include "sim/analysis/episodes/caption.h"

#include "sim/analysis/facts/sides.h"
#include "sim/config/rule.h"
#include "sim/trace/narration/steps.h"

#include <string.h>

/* Returns whether the run has switched this protocol rule off, for the cluster or for any node. */
static bool is_disabled(const Captioning *self, Rule rule)
{
    const Episodes *episodes = self->episodes;
    HostBits seen = {{0}};
    Rules initial;
    for (uint32_t i = array_until(&episodes->rule_changes, self->at.seq); i-- > 0;) {
        const RuleChange *change = &episodes->rule_changes.items[i];
        if (change->host >= HOSTS_MAX) return !rule_on(&change->rules, rule);
        if (!bitset_has(seen.words, change->host) && !rule_on(&change->rules, rule)) return true;
        bitset_add(seen.words, change->host);
    }
    return rules_of_text(trace_header(episodes->trace)->profile, &initial, NULL) &&
           !rule_on(&initial, rule);
}

/* A migration that has stopped at an unanswered or refused SETSLOT is explained by the tool's error (§13.5). */
static Sentence rule_of_migration(const Captioning *self, const RunEvent *event)
{
    const SlotMigration *migration = &self->episodes->facts->migrations.list.items[event->number];
    bool is_atomic = array_until(&migration->atomic, self->at.seq) > 0;
    TraceRecord record;
    if (event->verb == VERB_MIGRATE && is_atomic) return SENTENCE_BY_SNAPSHOT;
    if (event->verb == VERB_MIGRATE)
        return array_until(&migration->moves, self->at.seq) > 0 ? SENTENCE_KEY_BY_KEY
                                                                : SENTENCE_NONE;
    trace_get(self->episodes->trace, event->at.seq, &record);
    if (record.type != TRACE_OPERATION_ENDED) return SENTENCE_NONE;
    StepFailureKind failure = steps_read_failure(record.u.OPERATION_ENDED.why).kind;
    if (failure == STEP_FAILURE_NODE_UNANSWERED) return SENTENCE_INFORMS_ALL;
    return failure == STEP_FAILURE_SETSLOT_NO_REPLICAS ? SENTENCE_SETSLOT_WAITS : SENTENCE_NONE;
}

bool rule_text_of(const Captioning *self, const RunEvent *event)
{
    bool migrates = event->verb == VERB_MIGRATE || event->verb == VERB_INTERRUPT;
    Sentence rule =
        migrates && event->rule == SENTENCE_NONE ? rule_of_migration(self, event) : event->rule;
    Clause clause = {hosts_one(event->host), hosts_one(event->other), .m = event->voters,
                     .n = sides_quorum(event->voters)};
    if (rule == SENTENCE_NONE || (clause.m < 2 && strstr(template_text(rule), "{m}")) ||
        (rule == SENTENCE_RULE_JOIN && is_disabled(self, RULE_GOSSIP_SECTION)))
        return false;
    return captioning_say(self, rule, clause, &self->out->effect);
}

bool rule_text(const Captioning *self)
{
    const RunEvent *all = self->episodes->events.items;
    for (const RunEvent *event = all + self->events.first; event < all + self->events.end;
         event++) {
        const RunEvent *first = event;
        while (first > all && (first[-1].verb != event->verb || first[-1].rule != event->rule))
            first--;
        if (first == all && self->verbs & VERB_BIT(event->verb) && rule_text_of(self, event))
            return true;
    }
    return false;
}
