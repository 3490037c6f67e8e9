/* split.h -- This scanner finds the requests of a client that the gateway must handle: SLOTSCOPE, and the commands that
 * decide how it is answered (relay.h). All other bytes, even malformed ones, go to the virtual server unchanged.
 *
 * It tracks where requests begin and end, so that a value that looks like such a request is not mistaken for one. It
 * stops looking once an HTTP request begins. */
#ifndef GATEWAY_SPLIT_H
#define GATEWAY_SPLIT_H

#include "sim/base/resp/resp.h"

#define SPLIT_LARGEST 4096u /* the largest request, in bytes, that the gateway handles itself */

typedef enum SplitState {
    SPLIT_START,  /* a request begins here */
    SPLIT_INLINE, /* in an inline command */
    SPLIT_COUNT,  /* in "*3\r\n" */
    SPLIT_DOLLAR, /* before "$5\r\n" */
    SPLIT_SIZE,   /* in "$5\r\n" */
    SPLIT_BULK,   /* in a bulk string, or in the CRLF after it */
    SPLIT_RAW     /* the client does not speak RESP, so all further bytes pass through */
} SplitState;

typedef enum SplitCommand {
    SPLIT_SLOTSCOPE,
    SPLIT_AUTH,
    SPLIT_HELLO,
    SPLIT_MULTI,
    SPLIT_EXEC,
    SPLIT_DISCARD, /* DISCARD or RESET */
    SPLIT_HTTP /* POST or Host:, at which a server closes the connection; never given to a sink */
} SplitCommand;

typedef struct Split { /* all zero at first */
    SplitState state;
    uint64_t number; /* the number that is being read, or the remaining bytes of a bulk string */
    uint32_t digits;
    uint32_t http;     /* how many characters of " HTTP/" the first line has matched */
    uint64_t values;   /* the remaining arguments, including the present one */
    uint64_t requests; /* the complete requests for the server so far */
} Split;

typedef struct SplitSink {
    void *state;
    void (*pass)(void *state, Slice bytes); /* to the server */
    /* Called when a request of this command begins, perhaps repeatedly. If it returns true, the whole request goes to
     * `take` instead of `pass`. */
    bool (*wants)(void *state, SplitCommand command);
    void (*take)(void *state, SplitCommand command, Slice request);
} SplitSink;

/* Consumes bytes until `most` more requests for the server have ended, and returns the number of bytes consumed. The
 * caller must pass the rest again, followed by any new bytes. If fewer requests have ended, the rest is the beginning
 * of a request that may be for the gateway, of at most SPLIT_LARGEST bytes. */
uint32_t split_take(Split *split, Slice bytes, uint32_t most, const SplitSink *sink);

#endif
