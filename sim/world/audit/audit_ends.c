/* audit_ends.c -- This file handles real clients' requests that are overdue, or whose connection ends (audit.h). */
#include "sim/world/audit/audit_conns.h"

#include "sim/base/text/duration.h"

#define BRIEF_GAP (500 * SIM_MS) /* the longest gap in a series of short-lived connections */

static bool may_block(const Asked *asked)
{
    return asked->row && (asked->row->flags & CF_BLOCKING || is_wait(asked->row));
}

static void note_unanswered(Sim *sim, AuditConn *conn, const char *kind)
{
    Conn *of = conns_at(sim, conn->number);
    Slice all = audit_unanswered_bytes(conn), rest = all;
    Asked asked;
    while (audit_parse(sim, &rest, &asked)) {
        EndedRequest request =
            audit_ended_request(conn, &asked, conn->answered + all.size - rest.size);
        unanswered_note_failure(sim, &request, of, kind);
        if (is_wait(asked.row)) audit_mark_unconfirmed(sim, conn);
    }
    for (uint32_t i = conn->done_receipts, write = conn->done_writes; i < conn->receipts.count;
         i++) {
        const Receipt *receipt = &conn->receipts.items[i];
        unanswered_note_receipt(sim, of, receipt, first_write(receipt, &conn->writes, write));
        write += receipt->write_count;
    }
}

/* Counts the unanswered requests as errors. A transaction counts once, with its first write as the example. */
static void count_failures(Sim *sim, const AuditConn *conn, const char *kind, SimTime since)
{
    Slice bytes = audit_unanswered_bytes(conn);
    Text detail = {0};
    Asked asked;
    bool is_queued = conn->transaction.is_open, has_writes = conn->transaction.digest != 0,
         is_counted = false;
    text_append(&detail, "no reply after %s",
                duration_text(sim->now - since, DURATION_MEASURED).chars);
    while (audit_parse(sim, &bytes, &asked)) {
        is_queued =
            command_is(asked.row, COMMAND_MULTI) || (is_queued && !ends_transaction(asked.row));
        has_writes = has_writes || asked_writes(&asked);
        if (!is_counted && (has_writes || !is_queued || bytes.size == 0)) {
            audit_count_error(sim, conn->stats, has_writes ? REAL_UNKNOWN : REAL_UNANSWERED,
                              slice_of(kind), &asked, (Slice){detail.chars, detail.size});
            is_counted = true;
        }
        if (!is_queued) is_counted = has_writes = false;
    }
    text_deinit(&detail);
}

/* Treats all unanswered requests of the connection as failed. */
static void fail_requests(Sim *sim, AuditConn *conn, const char *kind, SimTime since)
{
    Slice bytes = audit_unanswered_bytes(conn);
    Asked asked;
    count_failures(sim, conn, kind, since);
    /* Requests from before the program switched to the node that took over the slots start no new outage. */
    while (since >= conn->stats->left_at && audit_parse(sim, &bytes, &asked)) {
        audit_note_attempt(sim, conn->stats, &asked, ATTEMPT_UNANSWERED);
        outage_note_failure(sim, conn->stats, asked.slot, OUTAGE_OF_SHARD, since);
    }
    note_unanswered(sim, conn, kind);
}

/* Returns true if the node is to blame for the wait. A blocking command waits by design, and a client that does not
 * read delays its own replies. */
static bool waits_in_vain(Sim *sim, const AuditConn *conn, const Asked *asked)
{
    if (!audit_node_answers(sim, conn->stats->host)) return true;
    return !may_block(asked) && conns_at(sim, conn->number)->gate.backlog == 0;
}

/* Returns whether a request has waited for `min_wait`. If the node is to blame, all unanswered requests then fail. */
static bool fail_if_waiting(Sim *sim, AuditConn *conn, SimSpan min_wait, const char *kind)
{
    Asked asked;
    SimTime since;
    if (!audit_find_wait(sim, conn, &asked, &since) || sim->now - since < min_wait) return false;
    if (waits_in_vain(sim, conn, &asked)) fail_requests(sim, conn, kind, since);
    else if (is_wait(asked.row)) audit_mark_unconfirmed(sim, conn);
    return true;
}

static void note_brief_use(Sim *sim, const AuditConn *conn)
{
    ClientNodeStats *stats = conn->stats;
    if (!conn->has_data_replies) return;
    if (sim->now - stats->brief_time > BRIEF_GAP) stats->brief_count = 0;
    stats->brief_count++;
    stats->brief_time = sim->now;
}

void audit_on_finish(Sim *sim, Conn *of)
{
    AuditConn *conn = of->audit;
    conn->finished = sim->now;
    note_brief_use(sim, conn);
    if (fail_if_waiting(sim, conn, CLIENT_TIMEOUT_MIN, "timeout")) audit_release(sim, conn);
}

void audit_on_close(Sim *sim, Conn *of)
{
    if (of->audit->finished == SIM_TIME_NEVER) audit_on_finish(sim, of);
    if (of->audit) audit_release(sim, of->audit);
}

void audit_on_end(Sim *sim, Conn *of, ConnNews news)
{
    AuditConn *conn = of->audit;
    Asked asked;
    SimTime since;
    if (conn->finished == SIM_TIME_NEVER && !conn->expects_close) {
        bool waits = audit_find_wait(sim, conn, &asked, &since), is_refused = news == CONN_REFUSED;
        const char *kind = of->gate.dropped_reply ? REAL_LOST_REPLY
                           : is_refused           ? "connection refused"
                                                  : "connection closed";
        if (waits && may_block(&asked)) since = sim->now;
        if (waits) fail_requests(sim, conn, kind, since);
        audit_count_error(sim, conn->stats, is_refused ? REAL_REFUSED : REAL_CLOSED,
                          slice_of(waits ? "" : kind), NULL, slice_of(""));
    }
    audit_release(sim, conn);
}

void audit_end_conns(Sim *sim)
{
    while (sim->audit->conns.count > 0) {
        AuditConn *conn = sim->audit->conns.items[0];
        if (conn->finished == SIM_TIME_NEVER) fail_if_waiting(sim, conn, OVERDUE, "no reply");
        audit_release(sim, conn);
    }
}

bool audit_check_waits(Sim *sim)
{
    bool has_waits = false;
    for (uint32_t i = 0; i < sim->audit->conns.count; i++) {
        AuditConn *conn = sim->audit->conns.items[i];
        Asked asked;
        SimTime since;
        if (conn->finished != SIM_TIME_NEVER || !audit_find_wait(sim, conn, &asked, &since))
            continue;
        has_waits = true;
        if (!waits_in_vain(sim, conn, &asked)) conn->progress = sim->now;
        else if (sim->now - since >= OVERDUE)
            outage_note_wait(sim, conn->stats, asked.slot, since,
                             conn->sendings.items[conn->sendings.count - 1].time);
    }
    return has_waits;
}
