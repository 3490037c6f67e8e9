/* greeting.h -- This module finds the name of a client program in its first requests, its *greeting*: CLIENT SETNAME,
 * CLIENT SETINFO LIB-NAME or HELLO. Reports and faults refer to programs by that name. */
#ifndef GATEWAY_GREETING_H
#define GATEWAY_GREETING_H

#include "sim/base/slice.h"

#define GREETING_NAME 24u

typedef struct Greeting {
    char name[GREETING_NAME]; /* "" if the client has given no name */
    bool is_own;              /* `name` is that of the program, not of its library */
    uint32_t requests;        /* the number of greeting requests so far */
} Greeting;

/* Removes greeting requests from the front of `bytes`. If no bytes remain, more greeting requests may follow. */
void greeting_take(Greeting *greeting, Slice *bytes);

#endif
