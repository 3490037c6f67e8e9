/* receipts.h -- A Receipt is a server's account of one request of a real client, for the audit
 * (sim/world/audit/audit.h). The bytes of a connection do not show which reply belongs to which request, because of
 * pushes, subscriptions and CLIENT REPLY. Only the server knows that, and what the request has changed. Receipts do not
 * affect the run. */
#ifndef SERVER_RECEIPTS_H
#define SERVER_RECEIPTS_H

#include "sim/commands/command.h"
#include "sim/server/idempotence.h"
#include "sim/store/provenance/provenance.h"

typedef struct Server Server;
typedef struct Client Client;
typedef struct Request Request;

/* The outcome of one finished request. */
typedef struct Receipt {
    uint64_t request_end;  /* the offset at which the request ends in the client's byte stream */
    uint64_t reply_end;    /* the offset at which the reply ends in the server's byte stream */
    const CommandRow *row; /* NULL for an unknown command */
    Blob error;            /* the beginning of an error reply, without the "-"; else empty */
    Lineage lineage;       /* the lineage of the data after the request's last write */
    RequestEffect effect;
    uint32_t client;
    uint32_t write_count; /* the number of entries in Receipts.writes that belong to this request */
    bool has_reply, is_queued;
    bool has_blocked; /* the request was a blocking command, and has waited for keys or replicas */
    /* The request was a WAIT or WAITAOF that reported too few acknowledgements. */
    bool is_unconfirmed;
} Receipt;

typedef struct Receipts {
    ARRAY_OF(Receipt) list;
    WriteRefs writes;
} Receipts;

typedef struct ReceiptState { /* what a Client collects for its next receipt */
    Receipts *sink;           /* where receipts are appended; NULL if the client gets none */
    uint8_t program;
    bool is_open, has_blocked, is_unconfirmed;
    uint64_t reply_bytes;
    Lineage lineage;
    RequestEffect effect;
    WriteRefs writes;
} ReceiptState;

/* Makes the server append a receipt to `sink` for each request of this client. The owner of `sink` frees the errors. */
void server_want_receipts(Server *server, uint32_t client, uint8_t program, Receipts *sink);

/* --- inside the server --- */

/* Call before a client's command. If it returns true, changes are recorded until receipts_end_command is called. */
bool receipts_begin_command(const Request *request);
/* Ends the recording of changes. `is_dirty` says whether the command has changed data. */
void receipts_end_command(const Request *request, bool is_dirty);
/* Issues the receipt of a finished request. Call before the reply buffer is sent, or discarded if `is_muted`. */
void receipts_on_flush(Server *server, Client *client, bool is_muted);
/* Returns the WriteRefs that accompany the reply to a simulated client, which gets no receipts. The caller frees
 * them. */
Blob receipts_take_writes(Server *server, Client *client);

#endif
