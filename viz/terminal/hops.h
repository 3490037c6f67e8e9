/* hops.h -- This module tracks the requests and replies ("hops") of the last command in the terminal, so that a figure
 * can draw its path. It needs no TerminalModel. */
#ifndef TERMINAL_HOPS_H
#define TERMINAL_HOPS_H

#include "viz/model/model.h"

#define TERMINAL_HOPS_MAX 4u

typedef enum TerminalResult {
    TERMINAL_RESULT_PENDING, /* no reply so far, or interrupted */
    TERMINAL_RESULT_OK,
    TERMINAL_RESULT_MOVED,
    TERMINAL_RESULT_ASK,
    TERMINAL_RESULT_ERROR,
    TERMINAL_RESULT_REFUSED,
    TERMINAL_RESULT_CLOSED
} TerminalResult;

typedef struct TerminalHop { /* a request and its reply; the texts are printable */
    HostId host;             /* a host of the model */
    char name[32];           /* "SET", "CLUSTER NODES" */
    uint16_t slot;           /* SLOT_COUNT if the request has no key */
    TerminalResult result;
    HostId target;                   /* the target of a redirect, or HOST_NONE */
    char reply[32];                  /* "OK", "CROSSSLOT" */
    uint64_t request_seq, reply_seq; /* reply_seq is 0 until the reply arrives */
} TerminalHop;

typedef struct TerminalHops {
    /* The record of the last line entered, which may be an answer to redis-cli --cluster; 0 if there is none. */
    uint64_t input_seq;
    bool is_running;
    TerminalHop hops[TERMINAL_HOPS_MAX]; /* the last hops of that line, in order */
    uint32_t count;
    /* The subcommand of redis-cli --cluster (the "tool") that the line starts or answers; "" if there is none. */
    char tool[16];
    HostId tool_host; /* the node that the tool was started on, or HOST_NONE */
    uint64_t tool_seq;
    bool tool_is_running; /* also true while the tool asks a question */
} TerminalHops;

/* Updates *hops from the next TERMINAL record. */
void terminal_hops_read(TerminalHops *hops, const Model *model, const TraceRecord *record);

#endif
