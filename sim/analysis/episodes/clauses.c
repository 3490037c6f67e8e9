/* clauses.c -- This file chooses one sentence template, and its values, to describe all events of one kind (verb). */
#include "sim/analysis/episodes/internal.h"

#include <stdio.h>

#include "sim/base/text/emphasis.h"
#include "sim/base/text/scan.h"
#include "sim/trace/narration/steps.h"
#include "sim/trace/real_end.h"

#define QUOTE_MAX 60U /* the longest error of a server that a caption quotes */

static void use(EventClause *clause, Sentence sentence)
{
    clause->full = clause->brief = template_text(sentence);
}

/* Adds the event's two hosts to clause->values.pairs, sorted by the first. Events with one host keep their order. */
static void insert_pair(EventClause *clause, const RunEvent *event)
{
    uint64_t at = clause->values.n;
    for (; at > 0 && event->other != HOST_NONE && clause->values.pairs[0][at - 1] > event->host;
         at--) {
        clause->values.pairs[0][at] = clause->values.pairs[0][at - 1];
        clause->values.pairs[1][at] = clause->values.pairs[1][at - 1];
    }
    clause->values.pairs[0][at] = event->host;
    clause->values.pairs[1][at] = event->other;
}

static bool is_done(const RunEvent *event, Moment at)
{
    return event->done > 0 && event->done <= at.seq;
}

/* Gathers the hosts of all events of the kind `verb`, their count (n), and the sum (m) and maximum (t) of their
 * numbers. Returns the last event. If any handover is done at `at`, the others are left out. */
static const RunEvent *collect(const Episodes *self, Verb verb, IndexRange events, Moment at,
                               EventClause *clause)
{
    const RunEvent *last = &self->events.items[events.first];
    bool needs_done = false;
    for (uint32_t i = events.first; i < events.end && verb == VERB_HANDOVER; i++)
        needs_done |= is_done(&self->events.items[i], at);
    for (uint32_t i = events.first; i < events.end; i++) {
        const RunEvent *event = &self->events.items[i];
        if (event->verb != verb && (verb != VERB_RESTART || event->verb != VERB_RELOAD)) continue;
        if (needs_done && !is_done(event, at)) continue;
        if (clause->values.n == 0) clause->seq = event->at.seq - 1;
        if (clause->values.n < CLAUSE_NAMES_MAX) insert_pair(clause, event);
        if (event->host != HOST_NONE) bitset_add(clause->values.who.words, event->host);
        if (event->other != HOST_NONE) bitset_add(clause->values.other.words, event->other);
        else clause->lacks_other = true;
        clause->values.n++;
        clause->values.m += event->number;
        if (event->number > clause->values.t) clause->values.t = event->number;
        last = event;
    }
    clause->values.is_paired =
        hosts_count(&clause->values.who) == clause->values.n &&
        (hosts_count(&clause->values.other) == clause->values.n || verb == VERB_ROLL);
    return last;
}

/* The events of a resumed migration count the slots of all its parts. */
static void describe_resumed(const SlotMigration *migration, Verb verb, Moment at,
                             EventClause *clause)
{
    MigrationCount count = migration_count(migration, at);
    if (verb == VERB_MIGRATED && count.status != MIGRATION_FINISHED) return;
    clause->values.n = verb == VERB_MIGRATE ? migration->moved_before : count.moved;
    clause->values.m = count.planned;
    if (verb == VERB_MIGRATED) clause->full = template_text(SENTENCE_RESUMED_ENDS);
    if (verb != VERB_MIGRATE) return;
    use(clause, SENTENCE_MIGRATE_RESUMES);
    clause->label = template_text(SENTENCE_RESUMED_LABEL);
}

static void describe_migrations(const Episodes *self, Verb verb, IndexRange events, Moment at,
                                EventClause *clause)
{
    MigrationProgress progress = {0};
    uint64_t count = clause->values.n, planned = 0, moved = 0, keys = 0;
    SimTime begin = SIM_TIME_NEVER;
    const SlotMigration *migration = NULL;
    for (uint32_t i = events.first; i < events.end; i++) {
        const RunEvent *event = &self->events.items[i];
        if (event->verb != verb) continue;
        migration = &self->facts->migrations.list.items[event->number];
        migration_progress(migration, at, &progress);
        for (uint32_t k = 0; k < progress.pairs.count; k++) {
            bitset_add(clause->values.who.words, progress.pairs.items[k].from);
            bitset_add(clause->values.other.words, progress.pairs.items[k].to);
        }
        planned += progress.status == MIGRATION_FINISHED ? progress.moved : progress.planned;
        moved += progress.moved;
        if (verb == VERB_MIGRATED && migration_only_assigns(migration))
            use(clause, SENTENCE_FIX_ASSIGNS);
        if (verb == VERB_MIGRATE && progress.is_atomic) use(clause, SENTENCE_MIGRATE_ATOMIC);
        if (verb == VERB_MIGRATE && migration->status == MIGRATION_STOPPED)
            clause->label = template_text(SENTENCE_MIGRATE_LABEL);
        keys += progress.keys;
        if (migration->begin.time < begin) begin = migration->begin.time;
        clause->values.t = verb == VERB_MIGRATED ? clock_since(migration->end.time, begin) : 0;
    }
    clause->values.n = verb == VERB_MIGRATE ? planned : moved;
    clause->values.m = verb == VERB_MIGRATE ? count : verb == VERB_MIGRATED ? keys : planned;
    if (verb == VERB_INTERRUPT && planned == 0) use(clause, SENTENCE_INTERRUPT_UNPLANNED);
    if (verb == VERB_MIGRATE && count > 1) use(clause, SENTENCE_MIGRATE_SEVERAL);
    if (verb == VERB_MIGRATE && planned == 0) {
        use(clause, SENTENCE_MIGRATE_UNPLANNED);
        clause->label = template_text(SENTENCE_MIGRATE_LABEL);
    }
    if (count == 1 && migration && migration->earlier_parts > 0 && migration->operation > 0)
        describe_resumed(migration, verb, at, clause);
    migration_progress_deinit(&progress);
}

/* Words a fault, or a real client's outage, from its trace record. Several faults share one generic sentence. */
static void describe_record(const Episodes *self, const RunEvent *event, EventClause *clause)
{
    TraceRecord record;
    Text *text = &clause->buffer;
    trace_get(self->trace, event->at.seq, &record);
    if (record.type == TRACE_REAL_OUTAGE) {
        TraceText program = record.u.REAL_OUTAGE.program;
        emphasis_escape((Slice){program.chars, program.size}, text);
        clause->values.t = event->number;
        if (trace_text_equal(program, trace_text(REAL_UNNAMED)))
            use(clause, SENTENCE_PROGRAM_UNNAMED);
    } else if (clause->values.n > 1) {
        clause->full = clause->brief;
    } else if (!fault_host_sentence(&record, 1, text)) {
        fault_network_sentence(&record, &self->facts->outline, text);
    }
    clause->values.text = text_chars(text);
}

/* Appends a text of the operator's tool, with each node ID, even a shortened one, replaced by the name of its host. */
static void append_with_names(const TraceState *outline, Slice text, Text *out)
{
    enum { ID_PREFIX = 16 };
    uint32_t done = 0;
    for (uint32_t at = 0; at + ID_PREFIX <= text.size; at++) {
        for (uint32_t i = 0; i < outline->nodes.count && at >= done; i++) {
            const NodeState *node = &outline->nodes.items[i];
            if (node->host >= outline->hosts.count ||
                memcmp(text.chars + at, node->id, ID_PREFIX) != 0)
                continue;
            emphasis_escape((Slice){text.chars + done, at - done}, out);
            text_append(out, "%s", outline->hosts.items[node->host].name);
            for (done = at; done < text.size && strchr("0123456789abcdef.", text.chars[done]);)
                done++;
        }
    }
    emphasis_escape((Slice){text.chars + done, text.size - done}, out);
}

/* Returns the name of the operation that began with record `seq` and ends with the event. */
static TraceText operation_name(const Episodes *self, uint64_t seq, const RunEvent *end)
{
    TraceRecord begun = {0};
    if (seq > 0 && seq < end->at.seq) trace_get(self->trace, seq, &begun);
    return begun.type == TRACE_OPERATION_BEGUN ? begun.u.OPERATION_BEGUN.name : trace_text("?");
}

/* Sets clause->values.text to the start of an operation's error. Returns false if there is none, or it is too long. */
static bool read_error(const Episodes *self, const RunEvent *event, EventClause *clause)
{
    TraceRecord record;
    trace_get(self->trace, event->at.seq, &record);
    if (record.type != TRACE_OPERATION_ENDED) return false;
    TraceText why = record.u.OPERATION_ENDED.why;
    if (trace_text_equal(why, trace_text(OPERATION_KILLED))) {
        TraceText name = operation_name(self, record.u.OPERATION_ENDED.operation, event);
        clause->values.text =
            steps_is_of_redis_cli(name) ? "`redis-cli` was killed" : "its script was killed";
        return true;
    }
    uint32_t size = 0;
    char stop = why.size > LINE_LENGTH ? ':' : '\n';
    while (why.size > 0 && (*why.chars == '*' || *why.chars == ' '))
        why = (TraceText){why.chars + 1, why.size - 1};
    /* Find the end of the error text: a long one is cut after the server reply that it quotes, or at a colon. */
    for (uint32_t quotes = 0; quotes < 2 && size < why.size && why.chars[size] != '\n' &&
                              (quotes == 1 || why.chars[size] != stop);
         size++)
        quotes += why.size > LINE_LENGTH && why.chars[size] == '"';
    if (size > 0 && why.chars[size - 1] == '.') size--;
    /* The simulated tool reports "(connection closed)" even if the machine has lost power, so a caption omits it. */
    size = steps_read_failure((TraceText){why.chars, size}).brief_size;
    append_with_names(&self->facts->outline, (Slice){why.chars, size}, &clause->buffer);
    clause->values.text = text_chars(&clause->buffer);
    return size > 0 && size <= LINE_LENGTH;
}

static void describe_error(const Episodes *self, const RunEvent *event, EventClause *clause)
{
    const PlannedOperation *operation = admin_events_operation(self, event->number);
    if (!read_error(self, event, clause)) {
        clause->full = clause->brief;
    } else if (operation && operation->restarts > 0) {
        use(clause, SENTENCE_ROLL_STOPS);
        clause->values.n = hosts_count(&operation->restarted);
        clause->values.m = operation->restarts;
    }
    TraceText name = operation_name(self, event->number, event);
    snprintf(clause->name, sizeof(clause->name), "%.*s", (int)name.size, name.chars);
    clause->values.state = clause->name;
}

/* Describes the last refused command, with the first sentence of the server's error if that is short. */
static void describe_refusal(const Episodes *self, const RunEvent *event, EventClause *clause)
{
    TraceRecord record;
    trace_get(self->trace, event->number, &record);
    clause->values =
        (Clause){hosts_one(event->host), .state = admin_events_command(record.u.CALL_SENT.command)};
    trace_get(self->trace, event->at.seq, &record);
    Slice reply =
        scan_from((Slice){record.u.CALL_REPLIED.reply.chars, record.u.CALL_REPLIED.reply.size},
                  strlen(ERROR_REPLY));
    reply.size = scan_until(reply, 0, ".,\n");
    append_with_names(&self->facts->outline, reply, &clause->buffer);
    clause->values.text = text_chars(&clause->buffer);
    /* The error of CONFIG SET can quote a password. */
    if (clause->buffer.size > QUOTE_MAX || strcmp(clause->values.state, "CONFIG SET") == 0)
        clause->full = clause->brief;
}

static void describe_suspicion(EventClause *clause)
{
    if (clause->lacks_other) return;
    Sentence sentence = SENTENCE_SUSPECT_LINK;
    if (clause->values.n == 2 && hosts_equal(&clause->values.who, &clause->values.other)) {
        sentence = SENTENCE_SUSPECT_BOTH;
        clause->values.names_zones = false;
    }
    if (sentence == SENTENCE_SUSPECT_BOTH || clause->values.n == 1)
        clause->full = template_text(sentence);
}

static Profile version_at(const Episodes *self, HostId host, uint64_t seq)
{
    Rules initial;
    for (uint32_t i = array_until(&self->rule_changes, seq); i-- > 0;) {
        const RuleChange *change = &self->rule_changes.items[i];
        if (change->host == host || change->host == HOST_NONE)
            return profile_nearest(rules_release(&change->rules));
    }
    return rules_of_text(trace_header(self->trace)->profile, &initial, NULL)
               ? profile_nearest(rules_release(&initial))
               : PROFILE_COUNT;
}

/* Describes a rolling restart, and names the version if all completed restarts changed to the same one. */
static void describe_restarts(const Episodes *self, IndexRange events, Moment at,
                              EventClause *clause)
{
    Profile target = PROFILE_COUNT;
    for (const RunEvent *event = self->events.items + events.first;
         event < self->events.items + events.end; event++) {
        if (event->verb != VERB_ROLL ||
            fault_is_active(&self->facts->faults.all.items[event->number], at.seq))
            continue;
        Profile version = version_at(self, event->host, at.seq);
        if (version == version_at(self, event->host, event->at.seq) ||
            (target != PROFILE_COUNT && version != target))
            return;
        target = version;
    }
    if (target == PROFILE_COUNT) return;
    clause->values.state = profile_name(target);
    use(clause, SENTENCE_ROLL_VERSION);
}

/* Describes a planned failover (CLUSTER FAILOVER). Until the replica is promoted, it is worded as a request. */
static void describe_handover(const Episodes *self, IndexRange events, const RunEvent *last,
                              Moment at, EventClause *clause)
{
    for (const RunEvent *event = last; event < self->events.items + events.end; event++)
        if (event->verb == VERB_ROLL && event->host == last->other && clause->values.n == 1)
            clause->brief = template_text(SENTENCE_HANDOVER_FIRST);
    if (!is_done(last, at)) use(clause, SENTENCE_HANDOVER_ASKED);
    if (clause->values.n > hosts_count(&clause->values.who))
        clause->times = (uint32_t)clause->values.n;
}

void clause_of(const Episodes *self, Verb verb, IndexRange events, Moment at, EventClause *clause)
{
    const VerbRow *row = template_verb(verb);
    const RunEvent *last = collect(self, verb, events, at, clause);
    clause->label = row->label;
    clause->full = row->full;
    clause->brief = row->brief ? row->brief : row->full;
    clause->values.names_zones = row->kind == EPISODE_FAULT ||
                                 (row->kind == EPISODE_HEALING && verb != VERB_DEMOTE) ||
                                 verb == VERB_SUSPECT || verb == VERB_MARK;
    /* A noun gives the roles before the first event, which a host can lose before its own process stops. */
    uint32_t end = verb <= VERB_FREEZE ? array_until(&self->roles, last->at.seq - 1) : 0;
    for (uint32_t i = array_until(&self->roles, clause->seq); i < end; i++)
        if (hosts_has(&clause->values.who, self->roles.items[i].host))
            clause->values.noun = "nodes";
    if (last->wording != SENTENCE_NONE && clause->values.n == 1) use(clause, last->wording);
    switch ((unsigned)verb) {
    case VERB_CUT:
    case VERB_ONE_WAY:
    case VERB_DEGRADE:
    case VERB_FIREWALL:
    case VERB_RELINK: clause_of_network(self, verb, events, clause); break;
    case VERB_SLOW:
    case VERB_DISK_FULL:
    case VERB_DISK_SLOW:
    case VERB_CLOCK:
    case VERB_MESSAGE:
    case VERB_RESTORE:
    case VERB_PROGRAM: describe_record(self, last, clause); break;
    case VERB_MIGRATE:
    case VERB_MIGRATED: describe_migrations(self, verb, events, at, clause); break;
    case VERB_INTERRUPT:
        if (last->rule != SENTENCE_NONE_LEFT_OPEN && read_error(self, last, clause))
            clause->full = template_text(SENTENCE_INTERRUPT_REASON);
        describe_migrations(self, verb, events, at, clause);
        break;
    case VERB_ERROR: describe_error(self, last, clause); break;
    case VERB_REFUSE: describe_refusal(self, last, clause); break;
    case VERB_DISCARD:
        clause->values.n = clause->values.m;
        clause->values.noun = "primaries"; /* as they were when they acknowledged */
        break;
    case VERB_ROLL_BEGIN: clause->values.n = last->number; break;
    case VERB_SUSPECT: describe_suspicion(clause); break;
    case VERB_HANDOVER: describe_handover(self, events, last, at, clause); break;
    case VERB_HEAL:
        if (last + 1 < self->events.items + events.end && event_is_superseded(self, last))
            use(clause, SENTENCE_HEAL_SUPERSEDED);
        break;
    case VERB_SERVED:
    case VERB_ERASE:
    case VERB_FORGET: break;
    default:
        if (verb == VERB_ROLL) describe_restarts(self, events, at, clause);
        if (last->host != HOST_NONE && clause->values.n > hosts_count(&clause->values.who))
            clause->times = (uint32_t)clause->values.n;
        break;
    }
}
