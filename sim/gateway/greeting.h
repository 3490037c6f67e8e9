/* greeting.h -- This module finds the name of a client program in its first requests, its *greeting*: CLIENT SETNAME,
 * CLIENT SETINFO LIB-NAME or HELLO. Reports and faults refer to programs by that name. */
#ifndef GATEWAY_GREETING_H
#define GATEWAY_GREETING_H

#include "sim/base/slice.h"

#define GREETING_NAME 24u

typedef struct Greeting {
    char name[GREETING_NAME]; /* "" if the client has given no name */
    bool is_own;              /* the name comes from SETNAME, and is not just the library's name */
    uint32_t requests;        /* the setup requests so far: CLIENT, HELLO, AUTH, READONLY, SELECT */
} Greeting;

/* Consumes the setup requests (CLIENT, HELLO, AUTH, READONLY, SELECT) at the front of *bytes, and notes the client's
 * name. If that leaves *bytes empty, the setup is possibly not over: call it again with the client's next bytes. */
void greeting_take(Greeting *greeting, Slice *bytes);

#endif
