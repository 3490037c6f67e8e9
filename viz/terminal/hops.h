/* hops.h -- This module tracks the requests and replies ("hops") of the last command in the terminal, so that a figure
 * can draw its path. It needs no TerminalModel. */
#ifndef TERMINAL_HOPS_H
#define TERMINAL_HOPS_H

#include "viz/model/model.h"

#define TERMINAL_HOPS_MAX 4u

typedef enum TerminalResult {
    TERMINAL_RESULT_PENDING, /* no reply has arrived yet, or the command was interrupted */
    TERMINAL_RESULT_OK,
    TERMINAL_RESULT_MOVED,
    TERMINAL_RESULT_ASK,
    TERMINAL_RESULT_ERROR,
    TERMINAL_RESULT_REFUSED,
    TERMINAL_RESULT_CLOSED
} TerminalResult;

typedef struct TerminalHop { /* a request and its reply; the texts are printable */
    HostId host;             /* the server that the request was sent to */
    char name[32];           /* the command, such as "SET" or "CLUSTER NODES" */
    uint16_t slot;           /* SLOT_COUNT if the request has no key */
    TerminalResult result;
    HostId target;                   /* the target of a redirect, or HOST_NONE */
    char reply[32];                  /* the reply in short, such as "OK" or "CROSSSLOT" */
    uint64_t request_seq, reply_seq; /* reply_seq is 0 until the reply arrives */
} TerminalHop;

typedef struct TerminalHops {
    /* The record of the last line entered, which may be an answer to redis-cli --cluster; 0 if there is none. */
    uint64_t input_seq;
    bool is_running;
    TerminalHop hops[TERMINAL_HOPS_MAX]; /* the last command line's latest requests */
    uint32_t count;
    /* The redis-cli --cluster subcommand, such as "reshard", that the last entered line started or answered, or "". */
    char tool[16];
    HostId tool_host; /* the node whose address was given to redis-cli --cluster, or HOST_NONE */
    uint64_t tool_seq;
    bool tool_is_running; /* redis-cli --cluster is running, or waits for an answer */
} TerminalHops;

/* Updates the requests and replies of the last command line in *hops from the next TERMINAL record. */
void terminal_hops_read(TerminalHops *hops, const Model *model, const TraceRecord *record);

#endif
