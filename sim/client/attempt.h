/* attempt.h -- An attempt is one transmission of a command to one node. A redirect or a retry begins another. */
#ifndef CLIENT_ATTEMPT_H
#define CLIENT_ATTEMPT_H

#include <stdint.h>

typedef enum AttemptState : uint8_t {
    ATTEMPT_SENT,
    ATTEMPT_REPLIED,
    ATTEMPT_REFUSED, /* the connection was refused */
    ATTEMPT_CLOSED,  /* the node closed the connection before it replied */
    ATTEMPT_TIMED_OUT
} AttemptState;

#endif
