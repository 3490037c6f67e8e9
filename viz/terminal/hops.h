/* hops.h -- the way of the last command of the terminal, for figures. It needs no TerminalModel. */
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
    uint16_t slot;           /* SLOT_COUNT: none */
    TerminalResult result;
    HostId target;                   /* of a redirect; HOST_NONE */
    char reply[32];                  /* "OK", "CROSSSLOT" */
    uint64_t request_seq, reply_seq; /* reply_seq is 0 while it is pending */
} TerminalHop;

typedef struct TerminalHops {
    uint64_t input_seq; /* the record of the last line, or answer to the tool; 0: none */
    bool is_running;
    TerminalHop hops[TERMINAL_HOPS_MAX]; /* the last ones of that line, in order */
    uint32_t count;
    char tool[16]; /* the subcommand of --cluster that the line has started or answers; "": none */
    HostId tool_host; /* where it started; HOST_NONE */
    uint64_t tool_seq;
    bool tool_is_running; /* also while it asks a question */
} TerminalHops;

/* Advances by one TERMINAL record. */
void terminal_hops_read(TerminalHops *hops, const Model *model, const TraceRecord *record);

#endif
