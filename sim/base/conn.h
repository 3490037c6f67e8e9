/* conn.h -- ConnAction names the actions that a client requests on a connection, and ConnNews the events that it
 * receives. They are shared by all code that opens connections: scripts, workloads, and servers that connect to other
 * servers. */
#ifndef BASE_CONN_H
#define BASE_CONN_H

/* A connection's empty buffer is freed if it has more bytes than this, since thousands of connections may be idle. */
#define CONN_IDLE_BUFFER_MAX 1024

typedef enum ConnAction { CONN_OPEN, CONN_SEND, CONN_CLOSE } ConnAction;

typedef enum ConnNews {
    CONN_UP,
    CONN_REFUSED,
    CONN_TIMED_OUT, /* the connection attempt got no answer for two minutes */
    CONN_BYTES,     /* more bytes have arrived */
    CONN_CLOSED,    /* the server closed or reset the connection, or died */
    CONN_LATE       /* the client's own timeout has expired */
} ConnNews;

#endif
