/* audit_conns.c -- This file follows each request on a connection of a real client, until it ends (audit.h).
 *
 * The server writes a receipt for each request that it executes. A request ends when the reply that its receipt
 * describes has reached the client, which acknowledges its writes, or when the connection ends. The bytes of a request
 * are kept until then, and parsed only if it fails or if an earlier failure makes that necessary. */
#include "sim/world/audit/audit_conns.h"

#include "sim/base/keyslot.h"

#include <string.h>

#define WRITES_KEPT 4096u /* the acknowledged writes kept for each connection, for a later WAIT */

#define drop_front(array, dropped)                                                                 \
    do {                                                                                           \
        (array)->count -= (dropped);                                                               \
        memmove((array)->items, (array)->items + (dropped),                                        \
                (array)->count * sizeof(*(array)->items));                                         \
    } while (0)

/* --- requests --- */

Slice audit_unanswered_bytes(const AuditConn *conn)
{
    uint32_t done = (uint32_t)(conn->answered - conn->requests_start);
    return (Slice){text_chars(&conn->requests) + done, conn->requests.size - done};
}

bool audit_parse(Sim *sim, Slice *bytes, Asked *asked)
{
    Slices *words = &sim->audit->words;
    KeyPositions keys = {0};
    Error err;
    *asked = (Asked){.slot = SLOT_COUNT};
    do {
        uint32_t used;
        if (bytes->size == 0 || resp_take_request(*bytes, words, &sim->audit->scratch, &used, &err,
                                                  sim->mem) != RESP_DONE)
            return false;
        asked->bytes = (Slice){bytes->chars, used};
        *bytes = (Slice){bytes->chars + used, bytes->size - used};
    } while (words->count == 0);
    asked->name = words->items[0];
    asked->row = command_resolve(words->items, words->count);
    if (asked->row && command_arity_ok(asked->row, words->count) &&
        command_keys(asked->row, words->items, words->count, &keys, sim->mem) && keys.count > 0) {
        asked->key = words->items[keys.items[0]];
        if (!asked->key.chars) asked->key = slice_of("");
        asked->slot = keyslot_of(asked->key.chars, asked->key.size);
    }
    array_deinit(sim->mem, &keys);
    return true;
}

static bool has_keys(const CommandRow *row)
{
    return row && (row->first > 0 || row->flags & CF_MOVABLE);
}

/* Returns true for the commands that a client library sends by itself, around the requests of the application. */
static bool is_preamble(const CommandRow *row)
{
    if (!row || has_keys(row)) return false;
    return command_is(row, COMMAND_HELLO) || command_is(row, COMMAND_AUTH) ||
           command_is(row, COMMAND_SELECT) || command_is(row, COMMAND_READONLY) ||
           command_is(row, COMMAND_ASKING) || strncmp(row->name, "client|", 7) == 0;
}

/* Returns whether the node is expected to close the connection after this command: QUIT, SYNC or PSYNC. */
static bool leads_to_close(const CommandRow *row)
{
    return command_is(row, COMMAND_QUIT) || command_is(row, COMMAND_SYNC) ||
           command_is(row, COMMAND_PSYNC);
}

static bool asks_for_topology(const CommandRow *row)
{
    return row &&
           (strcmp(row->name, "cluster|slots") == 0 || strcmp(row->name, "cluster|shards") == 0 ||
            strcmp(row->name, "cluster|nodes") == 0);
}

/* Returns when the client sent the byte just before offset `end` of the connection's byte stream. */
static SimTime sent_time(AuditConn *conn, uint64_t end)
{
    while (conn->sendings.items[conn->done_sendings].end < end) conn->done_sendings++;
    return conn->sendings.items[conn->done_sendings].time;
}

static SimTime waiting_since(const AuditConn *conn, SimTime sent)
{
    return sent > conn->progress ? sent : conn->progress;
}

bool audit_find_wait(Sim *sim, AuditConn *conn, Asked *asked, SimTime *since)
{
    Slice all = audit_unanswered_bytes(conn), rest = all;
    if (!audit_parse(sim, &rest, asked)) return false;
    *since = waiting_since(conn, sent_time(conn, conn->answered + all.size - rest.size));
    return true;
}

/* --- replies --- */

static bool is_word(Slice word, const char *other)
{
    return slice_equal(word, slice_of(other));
}

/* Returns the code of an error reply, such as "CLUSTERDOWN", or "ERR" if it has none, as errors of scripts may. */
static Slice kind_of(Slice error)
{
    uint32_t size = 0;
    while (size < error.size && error.chars[size] >= 'A' && error.chars[size] <= 'Z') size++;
    bool is_code = size > 0 && size < 20 && (size == error.size || error.chars[size] == ' ');
    return is_code ? (Slice){error.chars, size} : slice_of("ERR");
}

/* Sets *scope to what an error code makes unavailable (shard, slot or writes). False if the request is at fault. */
static bool find_scope(Slice kind, OutageScope *scope)
{
    static const struct {
        const char *kind;
        OutageScope scope;
    } rows[] = {{"CLUSTERDOWN", OUTAGE_OF_SHARD}, {"LOADING", OUTAGE_OF_SHARD},
                {"MASTERDOWN", OUTAGE_OF_SHARD},  {"BUSY", OUTAGE_OF_SHARD},
                {"UNBLOCKED", OUTAGE_OF_SHARD},   {"TRYAGAIN", OUTAGE_OF_SLOT},
                {"READONLY", OUTAGE_OF_WRITES},   {"NOREPLICAS", OUTAGE_OF_WRITES},
                {"MISCONF", OUTAGE_OF_WRITES},    {"OOM", OUTAGE_OF_WRITES}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        *scope = rows[i].scope;
        if (is_word(kind, rows[i].kind)) return true;
    }
    return false;
}

/* Some errors never reach the application: libraries manage without HELLO and CLIENT SETINFO, and repeat a transaction
 * that a redirection has aborted. */
static bool is_handled_by_library(const AuditConn *conn, const Asked *asked, Slice kind)
{
    if (is_word(kind, "EXECABORT")) return conn->was_redirected;
    return (is_word(kind, "ERR") || is_word(kind, "NOPROTO")) &&
           (slice_is(asked->name, "client") || slice_is(asked->name, "hello"));
}

static void take_redirection(Sim *sim, AuditConn *conn, const Asked *asked, Slice kind, Slice error,
                             SimTime since)
{
    conn->was_redirected = true;
    audit_count_error(sim, conn->stats, is_word(kind, "ASK") ? REAL_ASKED : REAL_MOVED, kind, asked,
                      error);
    if (asked->slot == SLOT_COUNT) return;
    if (is_word(kind, "ASK")) recovery_note_ask(sim, conn->stats, asked->slot);
    NodeId owner = sim_owner_seen(sim, conn->stats->host, (uint16_t)asked->slot);
    HostId target = owner == NODE_NONE ? HOST_NONE : sim_node_host(sim, owner);
    if (target == HOST_NONE || target == conn->stats->host) return;
    const char *program = sim->audit->programs.items[conn->stats->program].name;
    recovery_note_moved(sim, conn->stats, asked->slot, target, since);
    outage_note_redirection(sim, audit_client_node_stats(sim, program, target), asked->slot);
}

static void take_error(Sim *sim, AuditConn *conn, const Asked *asked, Slice error, SimTime since)
{
    Slice kind = kind_of(error);
    OutageScope scope;
    if (is_word(kind, "MOVED") || is_word(kind, "ASK")) {
        take_redirection(sim, conn, asked, kind, error, since);
        return;
    }
    if (is_handled_by_library(conn, asked, kind)) return;
    bool is_outage = find_scope(kind, &scope);
    audit_count_error(sim, conn->stats, is_outage ? REAL_DENIED : REAL_REJECTED, kind, asked,
                      error);
    audit_note_attempt(sim, conn->stats, asked, is_outage ? ATTEMPT_DENIED : ATTEMPT_REJECTED);
    if (is_outage) outage_note_failure(sim, conn->stats, asked->slot, scope, since);
}

/* Counts a write whose reply was lost as acknowledged, once its retry succeeds but changes nothing (as SADD does). */
static void acknowledge_first_attempt(Sim *sim, const AuditConn *conn, const Asked *asked)
{
    const Host *host = world_host(sim, conn->stats->host);
    if (!host_has_process(host)) return;
    WriteRun *run =
        provenance_find_unacked(sim->observer.provenance, keyspace_origin(host->keys)->lineage,
                                asked->key, conn->stats->program);
    if (!run) return;
    observe_ack(sim, run, 1);
    conn->stats->acked++;
}

static void acknowledge(Sim *sim, AuditConn *conn, uint32_t count)
{
    for (uint32_t i = conn->done_writes; i < conn->done_writes + count; i++) {
        WriteRun *run = provenance_find(sim->observer.provenance, conn->writes.items[i]);
        if (run) observe_ack(sim, run, 1);
    }
    conn->stats->acked += count;
}

void audit_mark_unconfirmed(Sim *sim, AuditConn *conn)
{
    for (uint32_t i = conn->waited_writes; i < conn->done_writes; i++) {
        WriteRun *run = provenance_find(sim->observer.provenance, conn->writes.items[i]);
        if (run && run->unconfirmed < run->acked) run->unconfirmed++;
    }
    conn->waited_writes = conn->done_writes;
}

static void sample_usage(Sim *sim, const AuditConn *conn, const Receipt *receipt)
{
    Slice bytes = audit_unanswered_bytes(conn);
    Asked asked;
    if (!audit_samples_usage(sim) || !audit_parse(sim, &bytes, &asked)) return;
    bool writes = receipt->write_count > 0 || receipt->row->flags & CF_WRITE;
    audit_note_usage(sim, asked.slot, writes ? SLOT_ACCESS_WRITE : SLOT_ACCESS_ANY);
}

static void take_success(Sim *sim, AuditConn *conn, const Receipt *receipt, SimTime sent)
{
    acknowledge(sim, conn, receipt->write_count);
    if (has_keys(receipt->row)) {
        sample_usage(sim, conn, receipt);
        conn->has_data_replies = conn->stats->has_data_replies = true;
        sim->audit->programs.items[conn->stats->program].polling.last_success = sim->now;
    } else if (is_wait(receipt->row)) {
        if (receipt->is_unconfirmed) audit_mark_unconfirmed(sim, conn);
        conn->waited_writes = conn->done_writes;
    } else if (command_is(receipt->row, COMMAND_MULTI)) {
        conn->was_redirected = false;
    } else if (command_is(receipt->row, COMMAND_ASKING)) {
        recovery_note_asking(sim, conn->stats);
    } else if (asks_for_topology(receipt->row)) {
        outage_note_topology_request(sim, conn->stats);
    }
    if (!is_preamble(receipt->row))
        audit_count_reply(sim, conn->stats, receipt->has_blocked ? 0 : sim->now - sent);
}

static void take_reply(Sim *sim, AuditConn *conn, const Receipt *receipt)
{
    const Program *program = &sim->audit->programs.items[conn->stats->program];
    SimTime sent = sent_time(conn, receipt->request_end);
    SimTime since = receipt->has_blocked ? sim->now : waiting_since(conn, sent);
    bool has_failed = receipt->error.size > 0, is_late = sim->now - since >= OVERDUE;
    if (!has_failed) take_success(sim, conn, receipt, sent);
    else if (is_wait(receipt->row)) audit_mark_unconfirmed(sim, conn);
    bool is_sample = has_keys(receipt->row) && outage_note_reply(sim, conn->stats);
    if (!has_failed && !is_late && !is_sample && !program->failures && program->outage_count == 0)
        return;
    Slice bytes = {audit_unanswered_bytes(conn).chars,
                   (uint32_t)(receipt->request_end - conn->answered)};
    Asked asked;
    audit_parse(sim, &bytes, &asked); /* may fail: after a protocol error, `asked` is empty */
    if (is_late) outage_note_failure(sim, conn->stats, asked.slot, OUTAGE_OF_SHARD, since);
    if (has_failed) {
        take_error(sim, conn, &asked, blob_slice(receipt->error), since);
        return;
    }
    bool is_retry = audit_note_attempt(sim, conn->stats, &asked, ATTEMPT_SUCCEEDED);
    if (is_retry && receipt->write_count == 0 && asked_writes(&asked) && !receipt->is_queued)
        acknowledge_first_attempt(sim, conn, &asked);
    outage_note_success(sim, conn->stats, &asked);
}

/* Frees the data of answered requests, but only once it is half of a buffer, so long pipelines take linear time. */
static void trim(AuditConn *conn)
{
    uint32_t done = (uint32_t)(conn->answered - conn->requests_start),
             left = conn->requests.size - done;
    if (done > 0 && done >= left) {
        memmove(conn->requests.chars, conn->requests.chars + done, left);
        text_cut(&conn->requests, left);
        conn->requests_start = conn->answered;
        if (left == 0 && conn->requests.capacity > CONN_IDLE_BUFFER_MAX)
            text_deinit(&conn->requests);
        if (left == 0) conn->done_sendings = conn->sendings.count;
        drop_front(&conn->sendings, conn->done_sendings);
        conn->done_sendings = 0;
    }
    if (conn->done_receipts > 0 && conn->done_receipts >= conn->receipts.count / 2) {
        drop_front(&conn->receipts, conn->done_receipts);
        conn->done_receipts = 0;
    }
    if (conn->done_writes >= 2 * WRITES_KEPT && conn->done_writes >= conn->writes.count / 2) {
        uint32_t dropped = conn->done_writes - WRITES_KEPT;
        drop_front(&conn->writes, dropped);
        conn->done_writes -= dropped;
        conn->waited_writes -= conn->waited_writes < dropped ? conn->waited_writes : dropped;
    }
}

EndedRequest audit_ended_request(AuditConn *conn, const Asked *asked, uint64_t end)
{
    return (EndedRequest){conn->stats, &conn->transaction, asked, end, sent_time(conn, end)};
}

static void note_answered(Sim *sim, AuditConn *conn, const Receipt *receipt)
{
    Slice bytes = {audit_unanswered_bytes(conn).chars,
                   (uint32_t)(receipt->request_end - conn->answered)};
    if (bytes.size == 0) return;
    Asked asked = {.bytes = bytes, .row = receipt->row};
    EndedRequest request = audit_ended_request(conn, &asked, receipt->request_end);
    unanswered_note_reply(sim, &request, receipt,
                          first_write(receipt, &conn->writes, conn->done_writes));
}

static void take_replies(Sim *sim, AuditConn *conn)
{
    for (; conn->done_receipts < conn->receipts.count; conn->done_receipts++) {
        Receipt *receipt = &conn->receipts.items[conn->done_receipts];
        if (receipt->reply_end > conn->received) break;
        if (receipt->has_reply) take_reply(sim, conn, receipt);
        note_answered(sim, conn, receipt);
        conn->expects_close = conn->expects_close || leads_to_close(receipt->row);
        conn->answered = receipt->request_end;
        conn->done_writes += receipt->write_count;
        if (receipt->error.size > 0) blob_free(sim->mem, &receipt->error);
    }
    trim(conn);
}

void audit_take_receipts(Sim *sim)
{
    Receipts *receipts = &sim->audit->receipts;
    AuditConn *conn = NULL;
    uint32_t write = 0;
    for (uint32_t i = 0; i < receipts->list.count; i++) {
        Receipt *receipt = &receipts->list.items[i];
        if (!conn || conn->number != receipt->client) conn = conns_at(sim, receipt->client)->audit;
        write += receipt->write_count;
        if (!conn) {
            unanswered_note_receipt(
                sim, conns_at(sim, receipt->client), receipt,
                first_write(receipt, &receipts->writes, write - receipt->write_count));
            blob_free(sim->mem, &receipt->error);
            continue;
        }
        array_push(sim->mem, &conn->receipts, *receipt);
        for (uint32_t k = write - receipt->write_count; k < write; k++)
            array_push(sim->mem, &conn->writes, receipts->writes.items[k]);
        if (!receipt->has_reply) take_replies(sim, conn);
    }
    observe_real_writes(sim, &receipts->writes);
    array_clear(&receipts->list);
    array_clear(&receipts->writes);
}

/* --- an open connection --- */

void audit_on_open(Sim *sim, Conn *of)
{
    if (sim->audit->has_ended) return;
    AuditConn *conn = mem_alloc(sim->mem, sizeof(*conn));
    *conn = (AuditConn){.stats = audit_client_node_stats(sim, "", of->to),
                        .number = of->number,
                        .place = sim->audit->conns.count,
                        .requests.mem = sim->mem,
                        .finished = SIM_TIME_NEVER};
    array_push(sim->mem, &sim->audit->conns, conn);
    of->audit = conn;
}

void audit_release(Sim *sim, AuditConn *conn)
{
    Audit *audit = sim->audit;
    AuditConn *last = audit->conns.items[--audit->conns.count];
    last->place = conn->place;
    audit->conns.items[conn->place] = last;
    conns_at(sim, conn->number)->audit = NULL;
    for (uint32_t i = conn->done_receipts; i < conn->receipts.count; i++)
        blob_free(sim->mem, &conn->receipts.items[i].error);
    text_deinit(&conn->requests);
    array_deinit(sim->mem, &conn->sendings);
    array_deinit(sim->mem, &conn->receipts);
    array_deinit(sim->mem, &conn->writes);
    mem_free(sim->mem, conn, sizeof(*conn));
}

void audit_on_name(Sim *sim, Conn *of, const char *program)
{
    of->audit->stats = audit_client_node_stats(sim, program, of->to);
}

void audit_on_send(Sim *sim, Conn *of, Slice bytes)
{
    AuditConn *conn = of->audit;
    if (bytes.size == 0) return;
    text_append_bytes(&conn->requests, bytes.chars, bytes.size);
    array_push(sim->mem, &conn->sendings,
               (Sending){conn->requests_start + conn->requests.size, sim->now});
    audit_want_tick(sim);
}

void audit_on_input(Sim *sim, Conn *of)
{
    AuditConn *conn = of->audit;
    if (conn->server_program == conn->stats->program) return;
    conn->server_program = conn->stats->program;
    server_want_receipts(world_host(sim, of->to)->server, of->number, conn->server_program,
                         &sim->audit->receipts);
}

void audit_on_reply(Sim *sim, Conn *of, uint32_t size)
{
    AuditConn *conn = of->audit;
    if (conn->finished != SIM_TIME_NEVER && sim->now - conn->finished > CLIENT_TIMEOUT_MIN) {
        audit_release(sim, conn); /* the client half-closed too long ago to read the reply */
        return;
    }
    conn->received += size;
    take_replies(sim, conn);
    conn->progress = sim->now;
}
