/* events_admin.c -- the events of an operator's work: membership, migrations and repairs. */
#include "sim/analysis/episodes/internal.h"

#include "sim/base/resp/resp.h"
#include "sim/base/text/scan.h"
#include "sim/trace/narration/steps.h"

#include <stdio.h>

/* --- membership --- */

/* Decides whether a peer's removal from a node table was a CLUSTER FORGET, and if so adds an event. CLUSTER RESET also
 * removes peers, so this waits until time has advanced, and requires that the node still has other peers. */
static void confirm_forgetting(Episodes *self)
{
    RunEvent event = self->forgetting;
    if (event.at.seq == 0 || event.at.time == self->now.time) return;
    self->forgetting.at.seq = 0;
    HostTrack *track = &self->hosts.items[event.host];
    if (self->hosts.items[event.other].membership.peers <= 1 || track->has_left) return;
    if (track->is_forgotten && !(groups_last(self)->verbs & VERB_BIT(VERB_FORGET))) return;
    track->is_forgotten = true;
    groups_add(self, VERB_FORGET, event.host, event.other, 0);
}

static void take_removal(Episodes *self, const TraceRecord *record)
{
    HostId host = state_host_of(&self->facts->outline, record->u.PEER_REMOVED.peer);
    if (host != HOST_NONE && host != record->host)
        self->forgetting = (RunEvent){.at = self->now, .host = host, .other = record->host};
}

/* Adds a JOIN or MEET event when a node gets its first peer. Peers that it has at its start come from nodes.conf. */
static void take_peer(Episodes *self, const TraceRecord *record)
{
    HostTrack *track = &self->hosts.items[record->host];
    const HostState *host = &self->facts->outline.hosts.items[record->host];
    if (track->membership.peers != 1 || record->time == host->since ||
        record->u.PEER_ADDED.peer == host->node)
        return;
    track->has_left = track->is_forgotten = false;
    if (track->membership.has_joined && track->role == HOST_OWNER) return;
    bool joins = self->formed > 0 && track->role != HOST_OWNER;
    groups_add(self, joins ? VERB_JOIN : VERB_MEET, record->host, HOST_NONE, 0);
}

static void take_state(Episodes *self, const TraceRecord *record)
{
    HostTrack *track = &self->hosts.items[record->host];
    Membership next = track->membership;
    membership_take(&next, record);
    if (!track->membership.has_joined || next.has_joined) return;
    track->has_left = true;
    groups_add(self, VERB_LEAVE, record->host, HOST_NONE, 0);
}

static void take_role(Episodes *self, const TraceRecord *record)
{
    RoleReason reason = record->u.ROLE_CHANGED.reason;
    HostId primary = state_host_of(&self->facts->outline, record->u.ROLE_CHANGED.primary);
    if (primary != HOST_NONE && (reason == ROLE_COMMAND || reason == ROLE_MIGRATION))
        groups_add(self, reason == ROLE_COMMAND ? VERB_FOLLOW : VERB_ADOPT, record->host, primary,
                   0);
}

static void take_membership(Episodes *self, const TraceRecord *record)
{
    switch ((unsigned)record->type) {
    case TRACE_PEER_ADDED: take_peer(self, record); break;
    case TRACE_PEER_REMOVED: take_removal(self, record); break;
    case TRACE_SELF_STATE: take_state(self, record); break;
    case TRACE_ROLE_CHANGED: take_role(self, record); break;
    case TRACE_PROCESS_STARTED:
        if (!self->hosts.items[record->host].has_run && self->formed > 0 && record->time > 0)
            groups_add(self, VERB_NEW, record->host, HOST_NONE, 0);
        break;
    default: break;
    }
}

/* --- operations --- */

static bool has_open_slot(const TraceState *outline)
{
    for (uint32_t i = 0; i < outline->hosts.count; i++)
        if (outline->hosts.items[i].open_slots.count > 0) return true;
    return false;
}

/* If a fault stops an atomic migration, what is left says more than the tool's error. */
static bool stops_cleanly(const Episodes *self, const SlotMigration *migration,
                          const TraceRecord *record)
{
    return migration->atomic.count > 0 && record->type == TRACE_OPERATION_ENDED &&
           run_facts_is_stopped_by_fault(self->facts, record) &&
           !has_open_slot(&self->facts->outline);
}

static void follow_migrations(Episodes *self, const TraceRecord *record)
{
    const Migrations *migrations = &self->facts->migrations;
    for (uint32_t i = self->migrating.count; i-- > 0;) {
        uint32_t index = self->migrating.items[i];
        MigrationStatus status = migration_status(&migrations->list.items[index], self->now);
        if (status == MIGRATION_RUNNING) continue;
        array_remove(&self->migrating, i);
        bool has_stopped = status == MIGRATION_STOPPED;
        RunEvent *event = groups_add(self, has_stopped ? VERB_INTERRUPT : VERB_MIGRATED, HOST_NONE,
                                     HOST_NONE, index);
        if (has_stopped && stops_cleanly(self, &migrations->list.items[index], record))
            event->rule = SENTENCE_NONE_LEFT_OPEN;
    }
    for (; self->migration_count < migrations->list.count; self->migration_count++) {
        array_push(NULL, &self->migrating, self->migration_count);
        const SlotMigration *migration = &migrations->list.items[self->migration_count];
        if (!migration_only_assigns(migration))
            groups_add(self, VERB_MIGRATE, HOST_NONE, HOST_NONE, self->migration_count);
    }
}

/* Returns whether `--cluster fix` has work to do: a slot is open, or the claimed slots do not add up to 16384. */
static bool needs_fix(const TraceState *outline)
{
    uint32_t slots = 0;
    for (uint32_t i = 0; i < outline->hosts.count; i++)
        slots += bitpool_members(outline->slots, service_claim(outline, (HostId)i));
    return slots != SLOT_COUNT || has_open_slot(outline);
}

PlannedOperation *admin_events_operation(const Episodes *self, uint64_t seq)
{
    for (uint32_t i = self->operations.count; i-- > 0;)
        if (self->operations.items[i].seq == seq) return &self->operations.items[i];
    return NULL;
}

/* Reads the first list of an operation's steps. Only a rolling restart needs an event for that, because the others
 * begin with a new node or a migration. */
static void take_steps(Episodes *self, const TraceRecord *record)
{
    TraceText steps = record->u.OPERATION_STEPS.steps;
    PlannedOperation operation = {.seq = record->u.OPERATION_STEPS.operation,
                                  .begin = record->time};
    OperationStep step;
    TraceRecord begun;
    if (operation.seq == 0 || operation.seq >= record->seq ||
        admin_events_operation(self, operation.seq))
        return;
    for (uint32_t number = 1; steps_at(steps, number, &step); number++)
        operation.restarts += step.kind == STEP_RESTART;
    trace_get(self->trace, operation.seq, &begun);
    if (begun.type != TRACE_OPERATION_BEGUN) return;
    TraceText name = begun.u.OPERATION_BEGUN.name;
    snprintf(operation.name, sizeof(operation.name), "%.*s", (int)name.size, name.chars);
    if (!trace_text_equal(name, trace_text("rolling_restart"))) operation.restarts = 0;
    array_push(NULL, &self->operations, operation);
    if (operation.restarts > 0)
        groups_add(self, VERB_ROLL_BEGIN, HOST_NONE, HOST_NONE, operation.restarts);
}

/* Counts the start of a host for each operation whose present step is its restart. */
static void take_start(Episodes *self, HostId host)
{
    const FaultList *faults = &self->facts->faults;
    for (uint32_t i = 0; i < faults->operations.count; i++) {
        const FaultOperation *running = &faults->operations.items[i];
        PlannedOperation *operation = admin_events_operation(self, running->operation);
        TraceText steps = {text_chars(&running->steps), running->steps.size};
        OperationStep step;
        if (operation && steps_at(steps, running->step, &step) && step.kind == STEP_RESTART &&
            step.host == host)
            bitset_add(operation->restarted.words, host);
    }
}

static void take_end(Episodes *self, const TraceRecord *record)
{
    const TraceOPERATION_ENDED *end = &record->u.OPERATION_ENDED;
    const RunEvent *last = &self->events.items[self->events.count - 1];
    PlannedOperation *operation = admin_events_operation(self, end->operation);
    self->open_operations -= self->open_operations > 0;
    if (end->operation == self->creation) self->creation = 0;
    if (!end->done && (last->verb != VERB_INTERRUPT || last->at.time != record->time))
        groups_add(self, VERB_ERROR, HOST_NONE, HOST_NONE, end->operation);
    if (!operation) return;
    operation->has_failed = !end->done;
    if (end->done && operation->restarts > 0)
        groups_add(self, VERB_ROLL_END, HOST_NONE, HOST_NONE, record->time - operation->begin);
}

/* Adds the events for an operation's record. A cluster creation that no event precedes is part of the first episode. */
static void take_operation(Episodes *self, const TraceRecord *record)
{
    if (record->type == TRACE_OPERATION_BEGUN) {
        TraceText name = record->u.OPERATION_BEGUN.name;
        self->open_operations++;
        self->last_operation = record->seq;
        if (trace_text_equal(name, trace_text("fix")))
            groups_add(self, VERB_FIX, HOST_NONE, HOST_NONE, 0)->rule =
                needs_fix(&self->facts->outline) ? SENTENCE_RULE_FIX : SENTENCE_NONE_OPEN;
        if (trace_text_equal(name, trace_text("create")) && self->groups.count == 1)
            self->creation = record->seq;
    } else if (record->type == TRACE_OPERATION_STEPS) {
        take_steps(self, record);
    } else if (record->type == TRACE_PROCESS_STARTED) {
        take_start(self, record->host);
    } else if (record->type == TRACE_OPERATION_ENDED) {
        take_end(self, record);
    }
}

const char *admin_events_command(TraceText line)
{
    static const char *const names[] = {"CLUSTER FAILOVER",
                                        "CLUSTER REPLICATE",
                                        "CLUSTER FORGET",
                                        "CLUSTER RESET",
                                        "CLUSTER MEET",
                                        "CLUSTER SETSLOT",
                                        "CLUSTER ADDSLOTSRANGE",
                                        "CLUSTER ADDSLOTS",
                                        "CLUSTER DELSLOTSRANGE",
                                        "CLUSTER DELSLOTS",
                                        "CONFIG SET",
                                        "REPLICAOF",
                                        "SHUTDOWN"};
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        uint32_t at = 0;
        while (at < line.size && names[i][at] && (line.chars[at] | ' ') == (names[i][at] | ' '))
            at++;
        if (!names[i][at]) return names[i]; /* the bit of a space also makes a letter lower case */
    }
    return NULL;
}

/* Adds an event if a server refuses an administrative command. An operation reports its own failure, so while one runs,
 * only a refused failover counts. */
static void take_call(Episodes *self, const TraceRecord *record)
{
    if (record->host >= self->hosts.count) return;
    HostTrack *track = &self->hosts.items[record->host];
    TraceRecord sent;
    if (record->type == TRACE_CALL_SENT) {
        track->call = record->u.CALL_SENT.call;
        track->call_seq = record->seq;
        return;
    }
    Slice reply = {record->u.CALL_REPLIED.reply.chars, record->u.CALL_REPLIED.reply.size};
    if (track->call_seq == 0 || record->u.CALL_REPLIED.call != track->call ||
        !scan_starts(reply, ERROR_REPLY))
        return;
    trace_get(self->trace, track->call_seq, &sent);
    const char *name = admin_events_command(sent.u.CALL_SENT.command);
    if (name && (self->open_operations == 0 || strcmp(name, "CLUSTER FAILOVER") == 0))
        groups_add(self, VERB_REFUSE, record->host, HOST_NONE, track->call_seq);
}

/* Adds an event for a question or narration. A SAY that only prints the reply to a command is not narration. */
static void take_narration(Episodes *self, const TraceRecord *record)
{
    if (record->type == TRACE_EXPECT) self->failed_checks += !record->u.EXPECT.held;
    if (record->type == TRACE_PREDICT) groups_add(self, VERB_QUESTION, HOST_NONE, HOST_NONE, 0);
    if (record->type == TRACE_SAY &&
        !resp_cli_is_shown((Slice){record->u.SAY.text.chars, record->u.SAY.text.size}))
        groups_add(self, VERB_SAY, HOST_NONE, HOST_NONE, 0);
}

static void take_rules(Episodes *self, const TraceRecord *record)
{
    RuleChange change = {.seq = record->seq, .host = record->host};
    if (rules_of_slice(record->u.RULES_SET.rules, &change.rules))
        array_push(NULL, &self->rule_changes, change);
}

void admin_events_take(Episodes *self, const TraceRecord *record)
{
    confirm_forgetting(self);
    follow_migrations(self, record);
    take_narration(self, record);
    if (record->type == TRACE_CALL_SENT || record->type == TRACE_CALL_REPLIED)
        take_call(self, record);
    if (record->type == TRACE_RULES_SET) take_rules(self, record);
    if (record->host < self->hosts.count && self->creation == 0) take_membership(self, record);
    /* This comes last, because it can read another record, which invalidates the strings of this one. */
    take_operation(self, record);
}
