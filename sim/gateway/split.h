/* split.h -- finds the requests of a client that concern the gateway: SLOTSCOPE, and the commands that decide how it
 * is answered (relay.h). All other bytes go on to the virtual server as they are, malformed ones too.
 *
 * It follows where requests begin and end, so that a value that looks like such a request is none. Nothing is found
 * behind the beginning of an HTTP request. */
#ifndef GATEWAY_SPLIT_H
#define GATEWAY_SPLIT_H

#include "sim/base/resp/resp.h"

#define SPLIT_LARGEST                                                                              \
    4096u /* bytes of a request for the gateway; a larger one goes to the server */

typedef enum SplitState {
    SPLIT_START,  /* a request begins here */
    SPLIT_INLINE, /* in a line of words */
    SPLIT_COUNT,  /* in "*3\r\n" */
    SPLIT_DOLLAR, /* before "$5\r\n" */
    SPLIT_SIZE,   /* in it */
    SPLIT_BULK,   /* in a value, or in the two bytes behind it */
    SPLIT_RAW     /* this client does not speak the protocol: nothing is looked for any more */
} SplitState;

typedef enum SplitCommand {
    SPLIT_SLOTSCOPE,
    SPLIT_AUTH,
    SPLIT_HELLO,
    SPLIT_MULTI,
    SPLIT_EXEC,
    SPLIT_DISCARD, /* or RESET */
    SPLIT_HTTP /* POST or Host:, at which a server closes the connection; never given to a sink */
} SplitCommand;

typedef struct Split { /* all 0: nothing has come yet */
    SplitState state;
    uint64_t number; /* being read, or bytes left of a value */
    uint32_t digits;
    uint32_t http;     /* letters of " HTTP/" that the first line has had so far */
    uint64_t values;   /* left, with the present one */
    uint64_t requests; /* for the server that have ended so far */
} Split;

typedef struct SplitSink {
    void *state;
    void (*pass)(void *state, Slice bytes); /* to the server */
    /* A request of this command begins: shall it be taken whole, instead of passed? It may be asked repeatedly. */
    bool (*wants)(void *state, SplitCommand command);
    void (*take)(void *state, SplitCommand command, Slice request);
} SplitSink;

/* Takes the next bytes until `most` more requests for the server have ended, and returns how many bytes that were.
 * Those behind them come again in the next call, and new ones after them. When fewer requests have ended, they are the
 * beginning of a request that may be ours, at most SPLIT_LARGEST bytes. */
uint32_t split_take(Split *split, Slice bytes, uint32_t most, const SplitSink *sink);

#endif
