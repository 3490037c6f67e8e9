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
    SPLIT_START,  /* the scanner is at the beginning of a request */
    SPLIT_INLINE, /* the scanner is in an inline command */
    SPLIT_COUNT,  /* the scanner is in the argument count, such as "*3\r\n" */
    SPLIT_DOLLAR, /* the scanner expects the "$" that begins an argument */
    SPLIT_SIZE,   /* the scanner is in the length of an argument, such as "$5\r\n" */
    SPLIT_BULK,   /* in a bulk string, or in the CRLF after it */
    SPLIT_RAW     /* the client does not speak RESP, so all further bytes pass through */
} SplitState;

typedef enum SplitCommand {
    SPLIT_SLOTSCOPE,
    SPLIT_AUTH,
    SPLIT_HELLO,
    SPLIT_MULTI,
    SPLIT_EXEC,
    SPLIT_DISCARD, /* DISCARD or RESET, both of which end a transaction */
    SPLIT_HTTP /* "POST" or "Host:" (HTTP), at which a server disconnects; never given to a sink */
} SplitCommand;

typedef struct Split { /* the state of the scanner of requests; all zero at first */
    SplitState state;
    uint64_t number; /* the number that is being read, or the remaining bytes of a bulk string */
    uint32_t digits;
    uint32_t http;     /* characters of " HTTP/" matched in the first line, to detect HTTP */
    uint64_t values;   /* the arguments left in this request, including the current one */
    uint64_t requests; /* the complete requests for the server so far */
} Split;

typedef struct SplitSink {
    void *state;
    void (*pass)(void *state, Slice bytes); /* takes the bytes that go to the server unchanged */
    /* Asks whether the gateway intercepts a request of this command; can be called repeatedly for one request. If so,
     * the whole request goes to SplitSink.take instead of to the server. */
    bool (*wants)(void *state, SplitCommand command);
    void (*take)(void *state, SplitCommand command, Slice request);
} SplitSink;

/* Scans a client's input, and hands it to `sink`, until `most` requests for the server have ended. Returns the number
 * of bytes consumed; the caller must offer the rest again, followed by new bytes. It also stops before an incomplete
 * request that the gateway might intercept, of at most SPLIT_LARGEST bytes. */
uint32_t split_take(Split *split, Slice bytes, uint32_t most, const SplitSink *sink);

#endif
