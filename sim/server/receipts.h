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
    const CommandRow *row; /* the command's entry in the table of commands; NULL if it is unknown */
    Blob error;            /* the beginning of an error reply, without the "-"; else empty */
    Lineage lineage; /* identifies the set of writes in the server's data after this request */
    RequestEffect effect;
    uint32_t client;
    uint32_t write_count; /* the number of writes that were recorded for this request */
    bool has_reply, is_queued;
    bool has_blocked; /* the request was a blocking command, and has waited for keys or replicas */
    /* The request was a WAIT or WAITAOF that reported too few acknowledgements. */
    bool is_unconfirmed;
} Receipt;

typedef struct Receipts {
    ARRAY_OF(Receipt) list;
    WriteRefs writes;
} Receipts;

typedef struct ReceiptState { /* the audit data of a client's unfinished request */
    Receipts *sink;           /* the list that gets a Receipt per finished request; NULL for none */
    uint8_t program;
    bool is_open, has_blocked, is_unconfirmed;
    uint64_t reply_bytes;
    Lineage lineage;
    RequestEffect effect;
    WriteRefs writes;
} ReceiptState;

/* Makes the server report each finished request of this client in `sink`, whose owner frees each Receipt.error. */
void server_want_receipts(Server *server, uint32_t client, uint8_t program, Receipts *sink);

/* --- inside the server --- */

/* Call before a command. If it returns true, the keys that it changes are tracked until receipts_end_command. */
bool receipts_begin_command(const Request *request);
/* Ends the tracking of the keys that a command changes. `is_dirty` says whether it has changed data. */
void receipts_end_command(const Request *request, bool is_dirty);
/* Reports a finished request to the audit. Call it before the reply is sent or (`is_muted`: CLIENT REPLY) dropped. */
void receipts_on_flush(Server *server, Client *client, bool is_muted);
/* Returns an array of WriteRef that identifies the writes which the reply to a simulated client acknowledges. It is
 * empty for real clients, whose writes are reported in Receipts. The caller frees it. */
Blob receipts_take_writes(Server *server, Client *client);

#endif
