/* receipts.h -- what a server reports about each request of a real client, for sim/world/audit/audit.h.
 *
 * The bytes of a connection do not show which reply belongs to which request: there are pushes, subscriptions and
 * CLIENT REPLY. The server knows, and it knows what the request has changed. Nothing here changes the run. */
#ifndef SERVER_RECEIPTS_H
#define SERVER_RECEIPTS_H

#include "sim/commands/command.h"
#include "sim/server/idempotence.h"
#include "sim/store/provenance/provenance.h"

typedef struct Server Server;
typedef struct Client Client;
typedef struct Request Request;

/* A request has ended. */
typedef struct Receipt {
    uint64_t request_end;  /* in all bytes that the client has sent */
    uint64_t reply_end;    /* in all bytes that it is sent */
    const CommandRow *row; /* NULL: an unknown command */
    Blob error;            /* the beginning of an error reply, without the "-"; else empty */
    Lineage lineage;       /* of the data after its last write */
    RequestEffect effect;
    uint32_t client;
    uint32_t write_count; /* so many WriteRefs belong to it */
    bool has_reply, is_queued;
    bool has_blocked;    /* it has waited for keys or replicas, as it asked to */
    bool is_unconfirmed; /* a WAIT that reports too few copies */
} Receipt;

typedef struct Receipts {
    ARRAY_OF(Receipt) list;
    WriteRefs writes;
} Receipts;

typedef struct ReceiptState { /* of a Client */
    Receipts *sink;           /* NULL: it gets no receipts */
    uint8_t program;
    bool is_open, has_blocked, is_unconfirmed;
    uint64_t reply_bytes;
    Lineage lineage;
    RequestEffect effect;
    WriteRefs writes;
} ReceiptState;

/* This connection belongs to a real client. The owner of `sink` frees the errors in it. */
void server_want_receipts(Server *server, uint32_t client, uint8_t program, Receipts *sink);

/* --- inside the server --- */

/* Before a command of a client. True: its changes are recorded, and receipts_end_command must follow. */
bool receipts_begin_command(const Request *request);
/* `is_dirty`: it has changed data. */
void receipts_end_command(const Request *request, bool is_dirty);
/* The reply buffer of the client is about to be sent, or discarded if `is_muted`. */
void receipts_on_flush(Server *server, Client *client, bool is_muted);
/* A simulated client gets no receipts. These WriteRefs accompany its reply instead; the caller frees them. */
Blob receipts_take_writes(Server *server, Client *client);

#endif
