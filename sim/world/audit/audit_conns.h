/* audit_conns.h -- An AuditConn holds the unanswered requests of one connection of a real client. audit_conns.c pairs
 * them with their replies, and audit_ends.c handles those that get none, so both files need this header. */
#ifndef WORLD_AUDIT_CONNS_H
#define WORLD_AUDIT_CONNS_H

#include "sim/world/audit/audit_internal.h"

/* If a real client waits this long for a reply, the wait counts as an outage, as it does for simulated workloads. */
#define OVERDUE SIM_SEC
/* A client that closes its connection less than this time after a request has not timed out. It may still read the
 * reply, as netcat does. */
#define CLIENT_TIMEOUT_MIN (10 * SIM_MS)

typedef struct Sending {
    uint64_t end; /* the total number of bytes that the client had sent at `time` */
    SimTime time;
} Sending;

/* A real client's connection as the audit sees it. Each array is a queue; its first `done_*` elements are processed. */
struct AuditConn {
    ClientNodeStats *stats;
    uint32_t number, place;
    uint8_t server_program; /* the client program's number that the server tags its writes with */
    bool has_data_replies, expects_close, was_redirected;
    Text requests;
    /* offsets in the client's byte stream: of the first byte still buffered, and of the first unanswered request */
    uint64_t requests_start, answered;
    ARRAY_OF(Sending) sendings;
    ARRAY_OF(Receipt) receipts;
    WriteRefs writes;
    uint32_t done_sendings, done_receipts, done_writes;
    /* how many of the connection's remembered writes precede the client's last WAIT command */
    uint32_t waited_writes;
    Transaction transaction;
    uint64_t received;
    /* when a reply last came, or a delay was last not the node's fault; waiting time counts only from then */
    SimTime progress;
    SimTime finished; /* when the client sent its FIN; SIM_TIME_NEVER if it has not */
};

static inline bool is_wait(const CommandRow *row)
{
    return command_is(row, COMMAND_WAIT) || command_is(row, COMMAND_WAITAOF);
}

static inline const WriteRef *first_write(const Receipt *receipt, const WriteRefs *writes,
                                          uint32_t index)
{
    return receipt->write_count > 0 ? &writes->items[index] : NULL;
}

Slice audit_unanswered_bytes(const AuditConn *conn);
/* Parses the first request of `bytes` and removes it from there. Returns false if no request is complete. */
bool audit_parse(Sim *sim, Slice *bytes, Asked *asked);
/* Finds the oldest request without a reply, and when its wait began. Returns false if there is none. */
bool audit_find_wait(Sim *sim, AuditConn *conn, Asked *asked, SimTime *since);
/* Marks the writes since the previous WAIT as unconfirmed. Call it when a WAIT reports too few replicas, fails, or gets
 * no reply. */
void audit_mark_unconfirmed(Sim *sim, AuditConn *conn);
EndedRequest audit_ended_request(AuditConn *conn, const Asked *asked, uint64_t end);
void audit_release(Sim *sim, AuditConn *conn);

#endif
