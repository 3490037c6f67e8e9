/* reason_text.c -- This file selects the third line of a caption, by the WHY and RULE rows of sentences.def. It derives
 * no cause itself: causes come from the diagnosis (recorded.h), and a rule belongs to a kind of event. */
#include "sim/analysis/episodes/caption.h"

#include "sim/analysis/facts/sides.h"
#include "sim/config/rule.h"

typedef enum Source { SOURCE_CAUSE, SOURCE_EVENT, SOURCE_OPERATION, SOURCE_RULE } Source;

typedef struct ReasonRow {
    Verb verb;
    Source source;
    CauseQuestion question; /* for SOURCE_CAUSE */
    Sentence rule;          /* for SOURCE_RULE */
} ReasonRow;

/* Returns whether the run has switched this protocol rule off, for the cluster or for any node. */
static bool is_disabled(const Captioning *self, Rule rule)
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

/* Returns whether a replica has been promoted since the start of a fault that was active in the episode. */
static bool has_failover(const Captioning *self)
{
    const RunFacts *facts = self->episodes->facts;
    const Promotion *last = failovers_last(&facts->failovers, self->state->seq, HOST_NONE);
    uint64_t begin = groups_opener(self->episodes, self->groups.first)->at.seq;
    for (uint32_t i = 0; last && i < array_until(&facts->faults.all, last->seq); i++)
        if (facts->faults.all.items[i].end_seq >= begin) return true;
    return false;
}

/* Writes a rule of the protocol. It can name the event's hosts, the quorum as {n}, the number of voters as {m}, and the
 * node timeout as {t}. */
static bool say_rule(const Captioning *self, Sentence rule, const RunEvent *event)
{
    if (rule == SENTENCE_NONE || (rule == SENTENCE_NO_FAILOVER && has_failover(self)) ||
        (rule == SENTENCE_RULE_PROMOTE && is_disabled(self, RULE_WINNER_EPOCH)) ||
        (rule == SENTENCE_RULE_JOIN && is_disabled(self, RULE_GOSSIP_SECTION)))
        return false;
    Clause clause = {.who = hosts_one(event->host), .other = hosts_one(event->other)};
    if (self->query.witness != HOST_NONE) {
        const HostState *witness = &self->state->hosts.items[self->query.witness];
        bool is_won = event->verb == VERB_PROMOTE || event->verb == VERB_FORCE;
        clause.m = is_won ? event->number : witness->size; /* a failover can change that number */
        clause.n = sides_quorum((uint32_t)clause.m);
        clause.t = witness->node_timeout_ms * SIM_MS;
    }
    if (clause.m < 2 && strstr(template_text(rule), "{m}")) return false;
    return captioning_say(self, rule, clause, &self->out->reason);
}

bool reason_text_cause(Captioning *self, CauseQuestion question)
{
    Caption *out = self->out;
    out->cause = recorded_find(&self->query, question);
    if (out->cause.form == RECORDED_NONE) return false;
    recorded_append(&out->cause, self->state, &out->reason);
    out->is_reason_momentary =
        out->cause.form != RECORDED_VOTE_REFUSED && out->cause.form != RECORDED_FAILOVER_TIMES;
    return true;
}

/* Returns the kind of event whose rows apply to `verb`. All lasting faults share those of a crash, and all returns of a
 * process those of a restart. */
static Verb family_of(Verb verb)
{
    if (verb >= VERB_CRASH && verb <= VERB_FIREWALL) return VERB_CRASH;
    return verb == VERB_RELOAD || verb == VERB_EMPTY || verb == VERB_THAW ? VERB_RESTART : verb;
}

/* A question is about the hosts of all statements that share the row. */
static bool say_row(Captioning *self, const ReasonRow *row, const Statement *statement)
{
    const RunEvent *event = captioning_event(self, statement->verb);
    if (!event) return false;
    HostBits subjects = {{0}};
    for (uint32_t i = 0; i < self->statement_count; i++)
        if (family_of(self->statements[i].verb) == row->verb)
            hosts_add_all(&subjects, self->statements[i].subjects.words);
    if (!hosts_equal(&subjects, &self->query.subjects))
        recorded_set_subjects(&self->query, &subjects);
    self->query.since = event->since;
    self->query.event = event->at.time;
    if (row->source == SOURCE_CAUSE) return reason_text_cause(self, row->question);
    if (row->source == SOURCE_OPERATION) return reason_text_operation(self, row->verb);
    return say_rule(self, row->source == SOURCE_EVENT ? event->rule : row->rule, event);
}

void reason_text(Captioning *self)
{
    static const ReasonRow rows[] = {
#define WHY(verb, question) {VERB_##verb, SOURCE_CAUSE, WHY_##question, SENTENCE_NONE},
#define RECORDED(verb)      {VERB_##verb, SOURCE_EVENT, WHY_COUNT, SENTENCE_NONE},
#define OPERATION(verb)     {VERB_##verb, SOURCE_OPERATION, WHY_COUNT, SENTENCE_NONE},
#define RULE(verb, text)    {VERB_##verb, SOURCE_RULE, WHY_COUNT, SENTENCE_RULE_##verb},
#include "sim/analysis/episodes/sentences.def"
    };
    for (const ReasonRow *row = rows; row < rows + ARRAY_LENGTH(rows); row++)
        for (uint32_t i = 0; i < self->statement_count; i++)
            if (row->verb == family_of(self->statements[i].verb) &&
                say_row(self, row, &self->statements[i]))
                return;
}
