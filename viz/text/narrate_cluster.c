/* narrate_cluster.c -- what nodes believe and decide, as lines: failures, elections, roles, slots, copies. */
#include "viz/text/narrate_internal.h"

#include "sim/base/text/scan.h"
#include "sim/config/rule.h"
#include "sim/trace/record.h"

#include <string.h>

/* --- knowing each other, cluster state --- */

static void tell_known(Narrator *narrator, const TraceRecord *record)
{
    narrator->known.items[record->host]++;
    narrator->known_total++;
    uint32_t running = narrator->running;
    if (running < 2 || running <= narrator->announced) return;
    if (narrator->known_total != running * running) return;
    narrator->announced = running;
    Line *line = narrator_line(LINE_ALL_KNOWN);
    line->number = running;
    narrator_add(narrator, record, line);
}

static void tell_state(Narrator *narrator, const TraceRecord *record)
{
    ClusterState now = record->u.SELF_STATE.state;
    if (narrator_host(narrator, record)->state == now) return;
    /* A node without peers or slots has left the cluster, as after a reset; that is no outage. */
    if (now != STATE_OK && narrator->known.items[record->host] == 1 &&
        record->u.SELF_STATE.size == 0)
        return;
    Line *line = narrator_line(now == STATE_OK ? LINE_STATE_OK : LINE_STATE_FAIL);
    narrator_add(narrator, record, line);
}

/* --- failure detection --- */

/* Why a flag is taken away, §5.5. */
static const char *const clear_reasons[CLEAR_COUNT] = {
    [CLEAR_PFAIL] = "it replies",
    [CLEAR_REPLICA] = "it replies, and it is a replica",
    [CLEAR_NO_SLOTS] = "it replies, and it owns no slots",
    [CLEAR_NOBODY_SERVES] = "it replies, and no other node serves its slots",
};

static bool tell_failure(Narrator *narrator, const TraceRecord *record)
{
    Line *line;
    if (record->type == TRACE_SUSPECTED) {
        line = narrator_line(LINE_SUSPECTED);
        line->peer = record->u.SUSPECTED.peer;
        line->span = record->u.SUSPECTED.silence;
        narrator_close(narrator, LINE_CLEARED, line->peer);
    } else if (record->type == TRACE_FAILED) {
        line = narrator_line(record->u.FAILED.quorum > 0 ? LINE_FAILED : LINE_REPLACED);
        line->peer = record->u.FAILED.peer;
        line->number = record->u.FAILED.reports;
        line->total = record->u.FAILED.quorum;
        narrator_close(narrator, LINE_SUSPECTED, line->peer);
    } else if (record->type == TRACE_FAIL_HEARD) {
        line = narrator_line(LINE_FAIL_HEARD);
        line->peer = record->u.FAIL_HEARD.peer;
        line->other = record->u.FAIL_HEARD.from;
    } else if (record->type == TRACE_CLEARED) {
        narrator_close(narrator, LINE_SUSPECTED, record->u.CLEARED.peer);
        narrator_close(narrator, LINE_FAILED, record->u.CLEARED.peer);
        narrator_close(narrator, LINE_FAIL_HEARD, record->u.CLEARED.peer);
        narrator_add_peer(narrator, record, LINE_CLEARED, record->u.CLEARED.peer,
                          clear_reasons[record->u.CLEARED.reason]);
        return true;
    } else {
        return false;
    }
    narrator_add(narrator, record, line);
    return true;
}

/* --- elections --- */

static void tell_refused(Narrator *narrator, const TraceRecord *record)
{
    ElectRefusal reason = record->u.ELECTION_REFUSED.reason;
    if (reason != ELECT_DATA_AGE && reason != ELECT_NO_FAILOVER) return; /* the others only wait */
    narrator_add_peer(narrator, record, LINE_BARRED, NODE_NONE, elect_word(reason));
}

static void tell_won(Narrator *narrator, const TraceRecord *record)
{
    Line *line = narrator_line(LINE_WON);
    uint16_t votes = narrator->votes.items[record->host];
    uint16_t size = narrator_host(narrator, record)->size;
    line->number = record->u.ELECTION_WON.epoch;
    text_append(&line->word, "%u of %u votes", votes, size);
    for (uint32_t i = 0; i < narrator->lines.count; i++) {
        Line *other = narrator->lines.items[i];
        if (other->kind == LINE_VOTED && other->number == line->number)
            narrator_close_line(narrator, other);
    }
    narrator_add(narrator, record, line);
}

static void tell_denied(Narrator *narrator, const TraceRecord *record)
{
    Line *line = narrator_line(LINE_DENIED);
    line->peer = record->u.VOTE_REFUSED.candidate;
    line->number = record->u.VOTE_REFUSED.epoch;
    text_append(&line->word, "%s", vote_word(record->u.VOTE_REFUSED.reason));
    narrator_add(narrator, record, line);
}

static void tell_delayed(Narrator *narrator, const TraceRecord *record)
{
    Line *line = narrator_line(LINE_DELAYED);
    narrator_append_role(narrator, record, &line->word);
    if (record->u.ELECTION_DELAYED.delay == 0 &&
        !failovers_is_pending(&narrator->requests.items[record->host], record->time)) {
        text_append(&line->word, " requests votes immediately%s",
                    trace_has_observations(narrator->trace) ? ": it is the best replica" : "");
    } else if (record->u.ELECTION_DELAYED.delay == 0) {
        text_append(&line->word, " requests votes immediately: this is a manual failover");
    } else {
        text_append(&line->word, " waits ");
        text_append_span(&line->word, record->u.ELECTION_DELAYED.delay);
        text_append(&line->word, " (rank %u) before requesting votes",
                    record->u.ELECTION_DELAYED.rank);
    }
    narrator_add(narrator, record, line);
}

static bool tell_election(Narrator *narrator, const TraceRecord *record)
{
    if (record->type == TRACE_ELECTION_DELAYED || record->type == TRACE_ELECTION_STARTED)
        narrator->state.hosts.items[record->host].auth_sent =
            record->type == TRACE_ELECTION_STARTED;
    if (record->type == TRACE_ELECTION_DELAYED) {
        tell_delayed(narrator, record);
    } else if (record->type == TRACE_ELECTION_STARTED) {
        narrator->votes.items[record->host] = 0;
        narrator_add_number(narrator, record, LINE_ELECTION, NODE_NONE,
                            record->u.ELECTION_STARTED.epoch);
    } else if (record->type == TRACE_ELECTION_REFUSED) {
        tell_refused(narrator, record);
    } else if (record->type == TRACE_ELECTION_EXPIRED) {
        bool has_asked = narrator->state.hosts.items[record->host].auth_sent;
        narrator_add_number(narrator, record, has_asked ? LINE_EXPIRED : LINE_MISSED, NODE_NONE,
                            record->u.ELECTION_EXPIRED.epoch);
    } else if (record->type == TRACE_ELECTION_WON) {
        tell_won(narrator, record);
    } else if (record->type == TRACE_VOTE_GRANTED) {
        narrator_add_number(narrator, record, LINE_VOTED, record->u.VOTE_GRANTED.candidate,
                            record->u.VOTE_GRANTED.epoch);
    } else if (record->type == TRACE_VOTE_REFUSED) {
        tell_denied(narrator, record);
    } else if (record->type == TRACE_VOTE_COUNTED) {
        narrator->votes.items[record->host] = record->u.VOTE_COUNTED.votes;
    } else {
        return false;
    }
    return true;
}

/* --- roles, slots, epochs, replication --- */

static void tell_role(Narrator *narrator, const TraceRecord *record)
{
    RoleReason reason = record->u.ROLE_CHANGED.reason;
    if (reason == ROLE_COMMAND) return; /* the command has been told */
    NodeId primary = record->u.ROLE_CHANGED.primary, node = narrator_host(narrator, record)->node;
    bool was_replica = node != NODE_NONE &&
                       state_belief(&narrator->state, record->host, node)->flags & FLAG_REPLICA;
    if (primary == NODE_NONE)
        narrator_add_peer(narrator, record, reason == ROLE_RESET ? LINE_RESET : LINE_PROMOTED,
                          NODE_NONE, "");
    else if (reason == ROLE_LOST_SLOTS && was_replica)
        narrator_add_peer(narrator, record, LINE_DEMOTED, primary,
                          "the old primary has no slots left");
    else narrator_add_peer(narrator, record, LINE_DEMOTED, primary, role_word(reason));
}

/* Whether this node gets many slots one after another, so that the count of one record would mislead. */
static bool receives_many(const Narrator *narrator, const TraceRecord *record, NodeId node)
{
    const SlotMigration *migration = migrations_last(&narrator->migrations, record->seq);
    if (!migration || migration->planned < 2 || migration->atomic.count > 0) return false;
    if (migration->end.seq > 0 && record->time > migration->end.time + MIGRATION_SERIES_GAP)
        return false;
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        if (narrator->state.hosts.items[migration->plan.items[i].to].node == node) return true;
    }
    return false;
}

static void tell_slots(Narrator *narrator, const TraceRecord *record)
{
    bool is_bulk = receives_many(narrator, record, record->u.SLOTS_MOVED.peer);
    Line *line = narrator_line(LINE_SLOTS);
    line->crowd = is_bulk;
    line->peer = record->u.SLOTS_MOVED.peer;
    line->number = is_bulk ? 0 : record->u.SLOTS_MOVED.count;
    line->total = record->u.SLOTS_MOVED.epoch;
    narrator_add(narrator, record, line);
}

static void tell_update(Narrator *narrator, const TraceRecord *record)
{
    Line *line = narrator_line(LINE_CORRECTED);
    line->peer = record->u.UPDATE_WANTED.peer;
    line->other = record->u.UPDATE_WANTED.subject;
    line->number = record->u.UPDATE_WANTED.epoch;
    narrator_add(narrator, record, line);
}

bool narrator_refuses_conf(const TraceRecord *record)
{
    return record->type == TRACE_LOGGED && (scan_starts(record->u.LOGGED.text, "*** FATAL") ||
                                            scan_starts(record->u.LOGGED.text, "Fatal error"));
}

/* Appends the text with names for letters that nobody sees: one of them may be the mistake. */
static void append_visible(const char *chars, uint32_t size, Text *out)
{
    static const char *const letters[][2] = {
        {"\xEF\xBB\xBF", "<U+FEFF>"}, {"\xE2\x80\x8B", "<U+200B>"}, {"\xC2\xA0", "<U+00A0>"}};
    for (uint32_t i = 0; i < size;) {
        uint32_t used = 1;
        const char *name = NULL;
        for (uint32_t k = 0; k < ARRAY_LENGTH(letters) && !name; k++) {
            uint32_t wide = (uint32_t)strlen(letters[k][0]);
            if (size - i < wide || memcmp(chars + i, letters[k][0], wide) != 0) continue;
            name = letters[k][1];
            used = wide;
        }
        if (name) text_append(out, "%s", name);
        else text_append_bytes(out, chars + i, 1);
        i += used;
    }
}

static void tell_atomic(Narrator *narrator, const TraceRecord *record)
{
    const TraceATOMIC_MIGRATION *told = &record->u.ATOMIC_MIGRATION;
    if (told->importing) return;
    if (told->step == ATOMIC_COPIES)
        narrator_add_number(narrator, record, LINE_COPIES_SLOTS, told->peer, told->keys);
    if (told->step == ATOMIC_PAUSES)
        narrator_add_peer(narrator, record, LINE_PAUSES_WRITES, told->peer, "");
}

/* Each step of an atomic slot migration has a line in the log; its reason to end is news (tell_atomic). */
static bool is_step_log(TraceText text)
{
    return scan_starts(text, "Slot migration ") && !scan_has(text, ": failed") &&
           !scan_has(text, ": cancelled");
}

/* Its first line is enough, unless it says what is wrong with a redis.conf. */
static void tell_log(Narrator *narrator, const TraceRecord *record)
{
    if (is_step_log(record->u.LOGGED.text)) return;
    Line *line = narrator_line(LINE_LOGGED);
    TraceText text = record->u.LOGGED.text;
    bool is_whole = text.size == 0 || narrator_refuses_conf(record);
    const char *end = is_whole ? NULL : memchr(text.chars, '\n', text.size);
    append_visible(text.chars, end ? (uint32_t)(end - text.chars) : text.size, &line->word);
    narrator_add(narrator, record, line);
}

/* A replica connects to the address of its primary, and so also copies a new node on that host. */
static void tell_sync(Narrator *narrator, const TraceRecord *record)
{
    const TraceREPL_SYNCED *sync = &record->u.REPL_SYNCED;
    HostId host = state_host_of(&narrator->state, sync->primary);
    NodeId node = host == HOST_NONE ? NODE_NONE : narrator->state.hosts.items[host].node;
    if (node == NODE_NONE) node = sync->primary;
    LineKind kind = sync->full && node != sync->primary ? LINE_OVERWRITTEN : LINE_SYNCED;
    narrator_add_peer(narrator, record, kind, node, sync->full ? "full" : "partial");
}

static void tell_configuration(Narrator *narrator, const TraceRecord *record)
{
    if (record->type == TRACE_ROLE_CHANGED) tell_role(narrator, record);
    else if (record->type == TRACE_SLOTS_MOVED) tell_slots(narrator, record);
    else if (record->type == TRACE_UPDATE_WANTED) tell_update(narrator, record);
    else if (record->type == TRACE_EPOCH_COLLISION)
        narrator_add_number(narrator, record, LINE_COLLISION, record->u.EPOCH_COLLISION.peer,
                            record->u.EPOCH_COLLISION.epoch);
    else if (record->type == TRACE_EPOCH_BUMPED)
        narrator_add_number(narrator, record, LINE_BUMPED, NODE_NONE, record->u.EPOCH_BUMPED.epoch);
    else if (record->type == TRACE_REPL_SYNCED) tell_sync(narrator, record);
    else if (record->type == TRACE_COPY_REFUSED)
        narrator_add_peer(narrator, record, LINE_COPY_REFUSED, record->u.COPY_REFUSED.primary,
                          record->u.COPY_REFUSED.emptied ? "; its previous keys are already deleted"
                                                         : "");
    else if (record->type == TRACE_DATA_DROPPED)
        narrator_add_number(narrator, record, LINE_DROPPED, NODE_NONE,
                            record->u.DATA_DROPPED.count);
    else if (record->type == TRACE_LOGGED) tell_log(narrator, record);
    else if (record->type == TRACE_ATOMIC_MIGRATION) tell_atomic(narrator, record);
    else if (record->type == TRACE_IDENTIFIED)
        narrator_add(narrator, record, narrator_line(LINE_IDENTIFIED));
}

void narrator_cluster(Narrator *narrator, const TraceRecord *record)
{
    if (tell_failure(narrator, record) || tell_election(narrator, record)) return;
    if (record->type == TRACE_PEER_ADDED) tell_known(narrator, record);
    else if (record->type == TRACE_PEER_REMOVED && narrator->known.items[record->host] > 0) {
        narrator->known.items[record->host]--;
        narrator->known_total--;
    } else if (record->type == TRACE_SELF_STATE) tell_state(narrator, record);
    else tell_configuration(narrator, record);
}
