/* exec_reply.h -- These functions rewrite a node's reply to EXEC if the transaction contains SLOTSCOPE requests, which
 * the node never sees (relay.h). Call exec_reply_begin and exec_reply_insert, or exec_reply_abort; then call
 * exec_reply_end. */
#ifndef GATEWAY_EXEC_REPLY_H
#define GATEWAY_EXEC_REPLY_H

#include "sim/base/resp/resp.h"

typedef struct ExecReply {
    Slice bytes; /* borrowed: the reply, and any pushes before and after it */
    bool is_found;
    bool has_run;        /* the reply is an array */
    uint32_t start, end; /* of the reply in `bytes` */
    uint32_t count;      /* the number of elements in the reply */
    uint32_t copied;     /* bytes that were written or skipped */
    uint32_t element;    /* the number of the element at `copied` */
} ExecReply;

ExecReply exec_reply_find(Slice bytes);
/* Writes the head of an array with `more` further elements. It writes nothing unless the transaction has run. */
void exec_reply_begin(ExecReply *exec, uint32_t more, Text *out);
/* Writes the node's elements before `position`, and then `reply`. Positions must not decrease. */
void exec_reply_insert(ExecReply *exec, uint32_t position, Slice reply, Text *out);
/* Writes EXECABORT in place of the reply. */
void exec_reply_abort(ExecReply *exec, Text *out);
void exec_reply_end(ExecReply *exec, Text *out);

#endif
