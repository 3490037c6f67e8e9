/* exec_reply.h -- These functions rewrite a node's reply to EXEC if the transaction contains SLOTSCOPE requests, which
 * the node never sees (relay.h). Call exec_reply_begin and exec_reply_insert, or exec_reply_abort; then call
 * exec_reply_end. */
#ifndef GATEWAY_EXEC_REPLY_H
#define GATEWAY_EXEC_REPLY_H

#include "sim/base/resp/resp.h"

typedef struct ExecReply {
    Slice bytes; /* borrowed: the node's reply to EXEC, and any RESP3 pushes around it */
    bool is_found;
    bool has_run;        /* the transaction was executed: the reply to EXEC is an array */
    uint32_t start, end; /* where the reply to EXEC begins and ends in the node's output */
    uint32_t count;      /* the number of elements in the reply */
    uint32_t copied;     /* how many bytes of the node's output were copied or skipped */
    uint32_t element;    /* the index of the next element of the reply to copy */
} ExecReply;

ExecReply exec_reply_find(Slice bytes);
/* Writes the array header of the reply to EXEC, enlarged by `more` elements; nothing if the transaction has not run. */
void exec_reply_begin(ExecReply *exec, uint32_t more, Text *out);
/* Copies the node's EXEC results up to index `position`, then inserts `reply`. Positions must not decrease. */
void exec_reply_insert(ExecReply *exec, uint32_t position, Slice reply, Text *out);
/* Writes the error EXECABORT in place of the node's reply. */
void exec_reply_abort(ExecReply *exec, Text *out);
void exec_reply_end(ExecReply *exec, Text *out);

#endif
