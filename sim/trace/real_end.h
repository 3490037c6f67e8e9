/* real_end.h -- A RealEnd says how a request or a connection of a real client program has ended. It is the field `end`
 * of a REAL_ERRORS record.
 *
 * Only append to the enum: trace files store the numbers. */
#ifndef TRACE_REAL_END_H
#define TRACE_REAL_END_H

typedef enum RealEnd {
    REAL_DENIED,     /* an error reply that is due to the state of the node */
    REAL_REJECTED,   /* an error reply that is due to the request itself */
    REAL_UNKNOWN,    /* a write without a reply */
    REAL_UNANSWERED, /* a request other than a write that got no reply */
    REAL_MOVED,
    REAL_ASKED,
    REAL_CLOSED,  /* a connection that the node has closed */
    REAL_REFUSED, /* a connection that the node has not accepted */
    REAL_END_COUNT
} RealEnd;

#define REAL_PROGRAM_SIZE 24u /* bytes of a program's name, with its NUL */
#define REAL_PROGRAMS_MAX 64u /* client programs beyond this number count as REAL_UNNAMED */
#define REAL_UNNAMED      "clients"
#define REAL_LOST_REPLY   "lost reply" /* the error that the fault drop_reply causes */

#endif
