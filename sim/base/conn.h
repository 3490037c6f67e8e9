/* conn.h -- the names of what happens to a client's connection and of what its opener wishes, shared
 * by all who open some: scripts, clients that work, and servers that are clients of others. */
#ifndef BASE_CONN_H
#define BASE_CONN_H

/* A larger buffer is freed when it is empty: an operation may leave thousands of connections idle. */
#define CONN_IDLE_BUFFER_MAX 1024

typedef enum ConnWish { CONN_OPEN, CONN_SEND, CONN_CLOSE } ConnWish;

typedef enum ConnNews {
    CONN_UP,
    CONN_REFUSED,
    CONN_TIMED_OUT, /* no answer to connect for two minutes */
    CONN_BYTES,     /* more bytes have come */
    CONN_CLOSED,    /* by the server, its death or a reset */
    CONN_LATE       /* the time is over for which the opener wanted to wait */
} ConnNews;

#endif
