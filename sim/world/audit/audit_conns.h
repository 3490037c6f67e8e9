/* audit_conns.h -- one connection of a real client, for audit_conns.c and audit_ends.c. */
#ifndef WORLD_AUDIT_CONNS_H
#define WORLD_AUDIT_CONNS_H

#include "sim/world/audit/audit_internal.h"

#define OVERDUE SIM_SEC /* a longer wait is time without service, as for workloads */
/* A client that closes its connection sooner after a request has not timed out; it may still read, as netcat does. */
#define CLIENT_TIMEOUT_MIN (10 * SIM_MS)

typedef struct Sending {
    uint64_t end; /* in all bytes that the client has sent */
    SimTime time;
} Sending;

/* Each list is a queue: `done_*` elements at its front have been dealt with. */
struct AuditConn {
    Dealings *dealings;
    uint32_t number, place;
    uint8_t told_program; /* as its server knows it */
    bool has_data_replies, expects_close, was_redirected;
    Text requests;
    uint64_t requests_start, answered; /* offsets in all bytes that the client has sent */
    ARRAY_OF(Sending) sendings;
    ARRAY_OF(Receipt) receipts;
    WriteRefs writes;
    uint32_t done_sendings, done_receipts, done_writes;
    uint32_t waited_writes; /* so many of `writes` precede the last WAIT */
    Transaction transaction;
    uint64_t received;
    SimTime progress; /* the client cannot have been waiting in vain before this */
    SimTime finished; /* it has sent its FIN then; SIM_TIME_NEVER */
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
/* Takes the next request off `bytes`; false if there is no whole one. */
bool audit_parse(Sim *sim, Slice *bytes, Asked *asked);
/* The oldest request without a reply; false if there is none. */
bool audit_find_wait(Sim *sim, AuditConn *conn, Asked *asked, SimTime *since);
/* A WAIT has reported too few copies, has failed, or has got no reply. */
void audit_mark_unconfirmed(Sim *sim, AuditConn *conn);
EndedRequest audit_ended_request(AuditConn *conn, const Asked *asked, uint64_t end);
void audit_release(Sim *sim, AuditConn *conn);

#endif
